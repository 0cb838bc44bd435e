package estate

import (
	"pravo.dev/pravo"
	"pravo.dev/providers/hashicorp/aws"
	"pravo.dev/providers/hashicorp/random"
	"pravo.dev/providers/hashicorp/vault"
)

// pravoc.hcl gives each value a state of its own.
_stage: "dev" | "live" @tag(stage)
_size: {
	dev: {range: "10.1", class: "db.t3.micro"}
	live: {range: "10.2", class: "db.m5.large"}
}[_stage]

$aws: aws.#Provider & {$version: ">= 6.0", region: "eu-west-1"}
$random: random.#Provider
$vault: vault.#Provider & {skip_child_token: true}

network: #Network & {name: _stage, range: _size.range}

database: #Database & {
	name:  "orders-\(_stage)"
	class: _size.class
	subnet_ids: [for subnet in network.subnets {subnet.id}]
}

endpoint: pravo.#Output & {value: database.server.endpoint}

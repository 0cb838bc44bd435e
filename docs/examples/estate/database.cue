package estate

import "encoding/json"

// A PostgreSQL server whose password is in Vault, and in no state or plan.
#Database: {
	N=name!: string
	class!:  string
	S=subnet_ids!: [...string]

	// Raise it to make a new password.
	generation: *1 | int

	generated: $random.#Ephemeral.random_password & {length: 24, special: false}

	secret: $vault.#Resource.vault_kv_secret_v2 & {
		mount: "secret"
		name:  N
		data_json_wo: json.Marshal({password: generated.result})
		data_json_wo_version: generation
	}

	// Each run generates another password, so the server takes the one that Vault has.
	stored: $vault.#Ephemeral.vault_kv_secret_v2 & {
		mount: secret.mount
		name:  secret.name
		$depends_on: [secret]
	}

	subnets: $aws.#Resource.aws_db_subnet_group & {name: N, subnet_ids: S}

	server: $aws.#Resource.aws_db_instance & {
		identifier:           N
		engine:               "postgres"
		instance_class:       class
		allocated_storage:    20
		storage_encrypted:    true
		db_subnet_group_name: subnets.name
		username:             "app"
		password_wo:          stored.data.password
		password_wo_version:  generation
		skip_final_snapshot:  true
	}
}

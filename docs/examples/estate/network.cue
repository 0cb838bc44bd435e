package estate

// A VPC with a subnet in each availability zone that the account has.
#Network: {
	name!:  string
	range!: string

	zones: $aws.#Data.aws_availability_zones & {state: "available"}

	vpc: $aws.#Resource.aws_vpc & {cidr_block: "\(range).0.0/16", tags: Name: name}
	routes: $aws.#Resource.aws_route_table & {vpc_id: vpc.id}

	subnets: {
		for i, zone in zones.names {
			(zone): $aws.#Resource.aws_subnet & {
				vpc_id:            vpc.id
				availability_zone: zone
				cidr_block:        "\(range).\(i).0/24"
			}
		}
	}

	associations: {
		for zone, subnet in subnets {
			(zone): $aws.#Resource.aws_route_table_association & {subnet_id: subnet.id, route_table_id: routes.id}
		}
	}
}

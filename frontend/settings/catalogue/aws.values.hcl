# Values that AWS refuses.
# tests/e2e/run/preflight/aws_changes.py has the changes that try them.

# Address ranges

must_be_within "subnet-in-vpc" {
  targets   = ["aws_subnet.cidr_block"]
  noun      = "range"
  severity  = "warning"
  data      = "aws_vpc"
  arguments = { id = new.vpc_id }
  contents  = found.cidr_block_associations[*].cidr_block
  parent {
    argument = "vpc_id"
    type     = "aws_vpc"
  }
  managed {
    by = ["aws_vpc.cidr_block", "aws_vpc_ipv4_cidr_block_association.cidr_block"]
  }
}

must_be_within "address-in-subnet" {
  targets = [
    "aws_efs_mount_target.ip_address",
    "aws_instance.private_ip",
    "aws_nat_gateway.private_ip",
    "aws_network_interface.private_ips",
  ]
  noun      = "address"
  severity  = "warning"
  data      = "aws_subnet"
  arguments = { id = new.subnet_id }
  contents  = [found.cidr_block]
  parent {
    argument = "subnet_id"
    type     = "aws_subnet"
  }
  managed {
    by = ["aws_subnet.cidr_block"]
  }
}

# The filter compares text, and takes 200 values. They are the ranges around this one, and patterns for those within it.
must_not_conflict "subnet-overlap" {
  targets  = ["aws_subnet.cidr_block"]
  noun     = "range"
  severity = "warning"
  data     = "aws_subnets"
  arguments = {
    filter = [
      { name = "vpc-id", values = [new.vpc_id] },
      {
        name = "cidr-block"
        values = flatten([for size in [tonumber(basename(value))] : [
          [for wider in range(16, size + 1, 1) : cidrsubnet("${dirname(value)}/${wider}", 0, 0)],
          size == 16 ? [replace(value, ".0.0/16", ".*")] :
          size <= 24 ? [for n in range(pow(2, 24 - size)) : replace(cidrsubnet(value, 24 - size, n), ".0/24", ".*")] :
          [for n in range(pow(2, 28 - size)) : "${cidrhost(value, 16 * n)}/*"],
        ]])
      },
    ]
  }
  contents = found.ids[*]
  parent {
    argument = "vpc_id"
    type     = "aws_vpc"
  }
}

must_not_conflict "subnet-ipv6-overlap" {
  targets  = ["aws_subnet.ipv6_cidr_block"]
  noun     = "range"
  severity = "warning"
  parent {
    argument = "vpc_id"
    type     = "aws_vpc"
  }
}

must_not_conflict "vpc-range-overlap" {
  targets  = ["aws_vpc.cidr_block", "aws_vpc_ipv4_cidr_block_association.cidr_block"]
  noun     = "range"
  severity = "warning"
  parent {
    argument = "vpc_id"
    type     = "aws_vpc"
  }
}

must_hold "range-size" {
  targets   = ["aws_subnet.cidr_block"]
  severity  = "warning"
  condition = basename(value) >= 16 && basename(value) <= 28
  message   = "the range `${value}` must have a prefix length from 16 to 28"
}

# Values that only one object may have

must_not_conflict "private-address" {
  targets  = ["aws_instance.private_ip", "aws_nat_gateway.private_ip", "aws_network_interface.private_ips"]
  noun     = "address"
  severity = "warning"
  parent {
    argument = "subnet_id"
    type     = "aws_subnet"
  }
}

must_not_conflict "gateway-of-vpc" {
  targets   = ["aws_internet_gateway.vpc_id"]
  noun      = "internet gateway of"
  severity  = "warning"
  data      = "aws_internet_gateway"
  arguments = { filter = [{ name = "attachment.vpc-id", values = [value] }] }
  contents  = [found.id]
}

must_not_conflict "route-table-of-subnet" {
  targets   = ["aws_route_table_association.subnet_id"]
  noun      = "route table association of"
  severity  = "warning"
  data      = "aws_route_table"
  arguments = { subnet_id = value }
  missing   = "no results|no matching"
  contents  = [for one in found.associations : one.route_table_association_id if one.subnet_id == value]
}

must_not_conflict "listener-port" {
  targets   = ["aws_alb_listener.port", "aws_lb_listener.port"]
  noun      = "port"
  severity  = "warning"
  data      = "aws_lb_listener"
  arguments = { load_balancer_arn = new.load_balancer_arn, port = value }
  contents  = [found.id]
  parent {
    argument = "load_balancer_arn"
    type     = "aws_lb"
  }
}

must_not_conflict "listener-rule-priority" {
  targets  = ["aws_alb_listener_rule.priority", "aws_lb_listener_rule.priority"]
  noun     = "priority"
  severity = "warning"
  parent {
    argument = "listener_arn"
    type     = "aws_lb_listener"
  }
}

must_not_conflict "network-acl-rule-number" {
  targets  = ["aws_network_acl_rule.rule_number"]
  noun     = "rule number"
  severity = "warning"
  key      = "${value} ${coalesce(self.egress, false)}"
  parent {
    argument = "network_acl_id"
    type     = "aws_network_acl"
  }
}

must_not_conflict "security-group-rule" {
  targets  = ["aws_security_group_rule.cidr_blocks", "aws_security_group_rule.ipv6_cidr_blocks"]
  noun     = "rule for"
  severity = "warning"
  key      = jsonencode([self.type, self.protocol, self.from_port, self.to_port, value])
  contents = [
    for rule in found[new.type] : value
    if action == "create" && rule.protocol == new.protocol
    && (rule.protocol == "-1" || rule.from_port == new.from_port && rule.to_port == new.to_port)
    && contains(flatten([rule.cidr_blocks[*], rule.ipv6_cidr_blocks[*]]), value)
  ]
  import {
    type = "aws_security_group"
    id   = new.security_group_id
  }
  parent {
    argument = "security_group_id"
    type     = "aws_security_group"
  }
}

must_not_conflict "ingress-rule" {
  targets = [
    "aws_vpc_security_group_ingress_rule.cidr_ipv4",
    "aws_vpc_security_group_ingress_rule.cidr_ipv6",
  ]
  noun     = "rule for"
  severity = "warning"
  key      = jsonencode([self.ip_protocol, self.from_port, self.to_port, value])
  contents = [
    for rule in found.ingress : value
    if action == "create" && rule.protocol == new.ip_protocol
    && (rule.protocol == "-1" || rule.from_port == new.from_port && rule.to_port == new.to_port)
    && contains(flatten([rule.cidr_blocks[*], rule.ipv6_cidr_blocks[*]]), value)
  ]
  import {
    type = "aws_security_group"
    id   = new.security_group_id
  }
  parent {
    argument = "security_group_id"
    type     = "aws_security_group"
  }
}

must_not_conflict "egress-rule" {
  targets  = ["aws_vpc_security_group_egress_rule.cidr_ipv4", "aws_vpc_security_group_egress_rule.cidr_ipv6"]
  noun     = "rule for"
  severity = "warning"
  key      = jsonencode([self.ip_protocol, self.from_port, self.to_port, value])
  contents = [
    for rule in found.egress : value
    if action == "create" && rule.protocol == new.ip_protocol
    && (rule.protocol == "-1" || rule.from_port == new.from_port && rule.to_port == new.to_port)
    && contains(flatten([rule.cidr_blocks[*], rule.ipv6_cidr_blocks[*]]), value)
  ]
  import {
    type = "aws_security_group"
    id   = new.security_group_id
  }
  parent {
    argument = "security_group_id"
    type     = "aws_security_group"
  }
}

# The import id holds the account, which a `must_not_exist` rule cannot look up.
must_not_conflict "iam-policy-name" {
  targets   = ["aws_iam_policy.name"]
  noun      = "policy name"
  severity  = "warning"
  data      = "aws_caller_identity"
  arguments = {}
  contents  = [found.id]
  import {
    type = "aws_iam_policy"
    id   = "arn:${split(":", found.arn)[1]}:iam::${found.account_id}:policy${new.path}${value}"
  }
}

# Policies

must_be_policy "identity-policy" {
  targets = [
    "aws_iam_group_policy.policy",
    "aws_iam_policy.policy",
    "aws_iam_role.inline_policy.policy",
    "aws_iam_role_policy.policy",
    "aws_iam_user_policy.policy",
  ]
  severity = "warning"
  use      = "identity"
}

must_be_policy "trust-policy" {
  targets  = ["aws_iam_role.assume_role_policy"]
  severity = "warning"
  use      = "trust"
}

must_be_policy "bucket-policy" {
  targets  = ["aws_s3_bucket_policy.policy"]
  severity = "warning"
  use      = "resource"
}

# Changes

must_hold "secret-recovery-window" {
  targets   = ["aws_secretsmanager_secret.name"]
  when      = action == "replace" && value == old.name && try(new.region == old.region, true)
  condition = coalesce(old.recovery_window_in_days, 0) == 0
  message   = "the replaced secret keeps the name `${value}` until its recovery window ends, so choose another name"
}

must_hold "storage-grows" {
  targets   = ["aws_db_instance.allocated_storage", "aws_ebs_volume.size"]
  severity  = "warning"
  when      = action == "update" && length(try(new.blue_green_update, [])) == 0
  condition = value >= try(old.size, old.allocated_storage)
  message   = "the storage cannot shrink to ${value} GiB"
}

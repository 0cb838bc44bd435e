# The rules, routes and policies that an object of hashicorp/aws lists, although other resources manage them.
# tests/e2e/run/aws/run_drift_members.py tries them with and without those resources.

# Security groups. AWS merges the rules of one port range, so there is one member for each peer.

must_be_managed "security-group-ingress" {
  targets = ["aws_security_group.ingress"]
  contents = [
    for peer in compact(flatten([
      value.cidr_blocks[*], value.ipv6_cidr_blocks[*], value.prefix_list_ids[*],
      [for id in value.security_groups[*] : basename(id)], value.self == true ? self.id : "",
    ])) : "${self.id} ingress ${peer} ${value.protocol} ${value.from_port} ${value.to_port}"
  ]
}

must_be_managed "security-group-egress" {
  targets = ["aws_security_group.egress"]
  contents = [
    for peer in compact(flatten([
      value.cidr_blocks[*], value.ipv6_cidr_blocks[*], value.prefix_list_ids[*],
      [for id in value.security_groups[*] : basename(id)], value.self == true ? self.id : "",
    ])) : "${self.id} egress ${peer} ${value.protocol} ${value.from_port} ${value.to_port}"
  ]
}

# Only four protocols have ports, and each of them has two spellings.
manages "security-group-rule" {
  targets = ["aws_security_group_rule.protocol"]
  contents = [
    for peer in compact(flatten([
      self.cidr_blocks[*], self.ipv6_cidr_blocks[*], self.prefix_list_ids[*],
      [for id in self.source_security_group_id[*] : basename(id)], self.self == true ? self.security_group_id : "",
    ])) :
    join(" ", flatten([
      self.security_group_id, self.type, peer,
      lookup({ all = "-1", 1 = "icmp", 6 = "tcp", 17 = "udp", 58 = "icmpv6" }, lower(value), lower(value)),
      can(regex("(?i)^(tcp|udp|icmp.*|1|6|17|58)$", value)) ? [self.from_port, self.to_port] : [],
    ]))
  ]
}

manages "security-group-ingress-rule" {
  targets = ["aws_vpc_security_group_ingress_rule.ip_protocol"]
  contents = [join(" ", compact(flatten([
    self.security_group_id, "ingress", self.cidr_ipv4[*], self.cidr_ipv6[*], self.prefix_list_id[*],
    [for id in self.referenced_security_group_id[*] : basename(id)],
    lookup({ all = "-1", 1 = "icmp", 6 = "tcp", 17 = "udp", 58 = "icmpv6" }, lower(value), lower(value)),
    can(regex("(?i)^(tcp|udp|icmp.*|1|6|17|58)$", value)) ? concat(self.from_port[*], self.to_port[*]) : [],
  ])))]
}

manages "security-group-egress-rule" {
  targets = ["aws_vpc_security_group_egress_rule.ip_protocol"]
  contents = [join(" ", compact(flatten([
    self.security_group_id, "egress", self.cidr_ipv4[*], self.cidr_ipv6[*], self.prefix_list_id[*],
    [for id in self.referenced_security_group_id[*] : basename(id)],
    lookup({ all = "-1", 1 = "icmp", 6 = "tcp", 17 = "udp", 58 = "icmpv6" }, lower(value), lower(value)),
    can(regex("(?i)^(tcp|udp|icmp.*|1|6|17|58)$", value)) ? concat(self.from_port[*], self.to_port[*]) : [],
  ])))]
}

# Network ACLs and route tables

must_be_managed "network-acl-ingress" {
  targets  = ["aws_network_acl.ingress.rule_no"]
  contents = ["${self.id} ingress ${value}"]
}

must_be_managed "network-acl-egress" {
  targets  = ["aws_network_acl.egress.rule_no"]
  contents = ["${self.id} egress ${value}"]
}

manages "network-acl-rule" {
  targets  = ["aws_network_acl_rule.rule_number"]
  contents = ["${self.network_acl_id} ${self.egress == true ? "egress" : "ingress"} ${value}"]
}

must_be_managed "table-routes" {
  targets  = ["aws_default_route_table.route", "aws_route_table.route"]
  contents = ["${self.id} route ${coalesce(value.cidr_block, value.ipv6_cidr_block, value.destination_prefix_list_id)}"]
}

manages "table-route" {
  targets = [
    "aws_route.destination_cidr_block",
    "aws_route.destination_ipv6_cidr_block",
    "aws_route.destination_prefix_list_id",
  ]
  contents = ["${self.route_table_id} route ${value}"]
}

# Roles

must_be_managed "role-attachments" {
  targets  = ["aws_iam_role.managed_policy_arns"]
  contents = ["role ${self.name} attached ${value}"]
}

manages "role-attachment" {
  targets  = ["aws_iam_policy_attachment.roles", "aws_iam_role_policy_attachment.role"]
  contents = ["role ${value} attached ${self.policy_arn}"]
}

manages "all-role-attachments" {
  targets  = ["aws_iam_role_policy_attachments_exclusive.role_name"]
  contents = ["role ${value} attached"]
}

must_be_managed "role-inline-policies" {
  targets  = ["aws_iam_role.inline_policy.name"]
  contents = ["role ${self.name} inline ${value}"]
}

manages "role-inline-policy" {
  targets  = ["aws_iam_role_policy.name"]
  contents = ["role ${self.role} inline ${value}"]
}

manages "all-role-inline-policies" {
  targets  = ["aws_iam_role_policies_exclusive.role_name"]
  contents = ["role ${value} inline"]
}

# Policies of resources. Some types start with a default policy, so another document is another member.

must_be_managed "resource-policies" {
  targets = [
    "aws_kms_key.policy",
    "aws_s3_bucket.policy",
    "aws_secretsmanager_secret.policy",
    "aws_sns_topic.policy",
    "aws_sqs_queue.policy",
  ]
  contents = ["${self.id} policy ${sha256(jsonencode(jsondecode(value)))}"]
}

manages "resource-policy" {
  targets = [
    "aws_s3_bucket_policy.bucket",
    "aws_secretsmanager_secret_policy.secret_arn",
    "aws_sns_topic_policy.arn",
    "aws_sqs_queue_policy.queue_url",
  ]
  contents = ["${value} policy"]
}

manages "key-policy" {
  targets  = ["aws_kms_key_policy.key_id"]
  contents = ["${basename(value)} policy"]
}

must_be_managed "bucket-public-grants" {
  targets  = ["aws_s3_bucket.grant"]
  contents = [for permission in value.permissions : "${self.id} grant ${value.uri} ${permission}" if value.type == "Group"]
}

manages "bucket-grants" {
  targets  = ["aws_s3_bucket_acl.bucket"]
  contents = ["${value} grant"]
}

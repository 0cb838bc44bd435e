# The rules, routes and policies of hashicorp/aws: which objects list them, and which resources declare or own them.
# tests/e2e/run/aws/run_drift_members.py and tests/e2e/run/parts try them on moto.

# Security groups. AWS merges the rules of one port range, so there is one member for each peer.

must_be_managed "security-group-ingress" {
  targets = ["aws_security_group.ingress"]
  scope   = ["${self.id} ingress"]
  contents = [
    for peer in compact(flatten([
      value.cidr_blocks[*], value.ipv6_cidr_blocks[*], value.prefix_list_ids[*],
      [for id in value.security_groups[*] : basename(id)], value.self == true ? self.id : "",
    ])) : "${self.id} ingress ${peer} ${value.protocol} ${value.from_port} ${value.to_port}"
  ]
}

must_be_managed "security-group-egress" {
  targets = ["aws_security_group.egress"]
  scope   = ["${self.id} egress"]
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

# The exclusive type knows rules only by their ids.
manages "security-group-ingress-rule-id" {
  targets  = ["aws_vpc_security_group_ingress_rule.security_group_id"]
  contents = ["${value} ingress-rule ${self.id}"]
}

manages "security-group-egress-rule-id" {
  targets  = ["aws_vpc_security_group_egress_rule.security_group_id"]
  contents = ["${value} egress-rule ${self.id}"]
}

owns "exclusive-security-group-rules" {
  targets = ["aws_vpc_security_group_rules_exclusive.security_group_id"]
  scope   = ["${value} ingress-rule", "${value} egress-rule"]
  contents = concat(
    [for id in self.ingress_rule_ids[*] : "${value} ingress-rule ${id}"],
    [for id in self.egress_rule_ids[*] : "${value} egress-rule ${id}"],
  )
  import_id        = value
  keeps_on_destroy = true
}

# Network ACLs and route tables

must_be_managed "network-acl-ingress" {
  targets  = ["aws_network_acl.ingress.rule_no"]
  scope    = ["${self.id} ingress"]
  contents = ["${self.id} ingress ${value}"]
}

must_be_managed "network-acl-egress" {
  targets  = ["aws_network_acl.egress.rule_no"]
  scope    = ["${self.id} egress"]
  contents = ["${self.id} egress ${value}"]
}

manages "network-acl-rule" {
  targets  = ["aws_network_acl_rule.rule_number"]
  contents = ["${self.network_acl_id} ${self.egress == true ? "egress" : "ingress"} ${value}"]
}

must_be_managed "table-routes" {
  targets  = ["aws_default_route_table.route", "aws_route_table.route"]
  scope    = ["${self.id} route"]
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
  scope    = ["role ${self.name} attached", "role ${self.id} attached"]
  contents = ["role ${self.name} attached ${value}"]
}

manages "role-attachment" {
  targets  = ["aws_iam_role_policy_attachment.role"]
  contents = ["role ${value} attached ${self.policy_arn}"]
}

manages "all-role-attachments" {
  targets  = ["aws_iam_role_policy_attachments_exclusive.role_name"]
  contents = ["role ${value} attached"]
}

must_be_managed "role-inline-policies" {
  targets  = ["aws_iam_role.inline_policy.name"]
  scope    = ["role ${self.name} inline", "role ${self.id} inline"]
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

# Users and groups. They have no attributes for their members, so `drift` reads those.

must_be_managed "user-keys" {
  targets   = ["aws_iam_user.name"]
  attribute = "access_keys"
  data      = "aws_iam_access_keys"
  arguments = { user = value }
  contents  = [for key in found.access_keys : "user ${value} key ${key.access_key_id}"]
}

manages "user-key" {
  targets  = ["aws_iam_access_key.user"]
  contents = ["user ${value} key ${self.id}"]
}

must_be_managed "group-users" {
  targets   = ["aws_iam_group.name"]
  attribute = "users"
  data      = "aws_iam_group"
  arguments = { group_name = value }
  contents  = [for user in found.users : "group ${value} user ${user.user_name}"]
}

owns "group-membership" {
  targets  = ["aws_iam_group_membership.group"]
  scope    = ["group ${value} user"]
  contents = [for name in self.users[*] : "group ${value} user ${name}"]
  read_id  = self.name
}

manages "user-membership" {
  targets  = ["aws_iam_user_group_membership.groups"]
  contents = ["group ${value} user ${self.user}"]
}

must_be_managed "user-attachments" {
  targets   = ["aws_iam_user.name"]
  attribute = "policy_arns"
  contents  = [for arn in found.policy_arns[*] : "user ${value} attached ${arn}"]
  import {
    type = "aws_iam_user_policy_attachments_exclusive"
    id   = value
  }
}

manages "user-attachment" {
  targets  = ["aws_iam_user_policy_attachment.user"]
  contents = ["user ${value} attached ${self.policy_arn}"]
}

manages "all-user-attachments" {
  targets  = ["aws_iam_user_policy_attachments_exclusive.user_name"]
  contents = ["user ${value} attached"]
}

must_be_managed "user-inline-policies" {
  targets   = ["aws_iam_user.name"]
  attribute = "policy_names"
  contents  = [for name in found.policy_names[*] : "user ${value} inline ${name}"]
  import {
    type = "aws_iam_user_policies_exclusive"
    id   = value
  }
}

manages "user-inline-policy" {
  targets  = ["aws_iam_user_policy.name"]
  contents = ["user ${self.user} inline ${value}"]
}

manages "all-user-inline-policies" {
  targets  = ["aws_iam_user_policies_exclusive.user_name"]
  contents = ["user ${value} inline"]
}

must_be_managed "group-attachments" {
  targets   = ["aws_iam_group.name"]
  attribute = "policy_arns"
  contents  = [for arn in found.policy_arns[*] : "group ${value} attached ${arn}"]
  import {
    type = "aws_iam_group_policy_attachments_exclusive"
    id   = value
  }
}

manages "group-attachment" {
  targets  = ["aws_iam_group_policy_attachment.group"]
  contents = ["group ${value} attached ${self.policy_arn}"]
}

manages "all-group-attachments" {
  targets  = ["aws_iam_group_policy_attachments_exclusive.group_name"]
  contents = ["group ${value} attached"]
}

must_be_managed "group-inline-policies" {
  targets   = ["aws_iam_group.name"]
  attribute = "policy_names"
  contents  = [for name in found.policy_names[*] : "group ${value} inline ${name}"]
  import {
    type = "aws_iam_group_policies_exclusive"
    id   = value
  }
}

manages "group-inline-policy" {
  targets  = ["aws_iam_group_policy.name"]
  contents = ["group ${self.group} inline ${value}"]
}

manages "all-group-inline-policies" {
  targets  = ["aws_iam_group_policies_exclusive.group_name"]
  contents = ["group ${value} inline"]
}

# Owners. The create of an `aws_iam_policy_attachment` only adds, but its next update detaches the policy from all others.

owns "policy-attachment" {
  targets = ["aws_iam_policy_attachment.policy_arn"]
  scope   = ["* * attached ${value}"]
  contents = concat(
    [for name in self.roles[*] : "role ${name} attached ${value}"],
    [for name in self.users[*] : "user ${name} attached ${value}"],
    [for name in self.groups[*] : "group ${name} attached ${value}"],
  )
  read_id = self.name
}

owns "exclusive-role-attachments" {
  targets          = ["aws_iam_role_policy_attachments_exclusive.role_name"]
  scope            = ["role ${value} attached"]
  contents         = [for one in self.policy_arns[*] : "role ${value} attached ${one}"]
  import_id        = value
  keeps_on_destroy = true
}

owns "exclusive-role-inline-policies" {
  targets          = ["aws_iam_role_policies_exclusive.role_name"]
  scope            = ["role ${value} inline"]
  contents         = [for one in self.policy_names[*] : "role ${value} inline ${one}"]
  import_id        = value
  keeps_on_destroy = true
}

owns "exclusive-user-attachments" {
  targets          = ["aws_iam_user_policy_attachments_exclusive.user_name"]
  scope            = ["user ${value} attached"]
  contents         = [for one in self.policy_arns[*] : "user ${value} attached ${one}"]
  import_id        = value
  keeps_on_destroy = true
}

owns "exclusive-user-inline-policies" {
  targets          = ["aws_iam_user_policies_exclusive.user_name"]
  scope            = ["user ${value} inline"]
  contents         = [for one in self.policy_names[*] : "user ${value} inline ${one}"]
  import_id        = value
  keeps_on_destroy = true
}

owns "exclusive-group-attachments" {
  targets          = ["aws_iam_group_policy_attachments_exclusive.group_name"]
  scope            = ["group ${value} attached"]
  contents         = [for one in self.policy_arns[*] : "group ${value} attached ${one}"]
  import_id        = value
  keeps_on_destroy = true
}

owns "exclusive-group-inline-policies" {
  targets          = ["aws_iam_group_policies_exclusive.group_name"]
  scope            = ["group ${value} inline"]
  contents         = [for one in self.policy_names[*] : "group ${value} inline ${one}"]
  import_id        = value
  keeps_on_destroy = true
}

# A bucket has one configuration for all of its notifications.
owns "bucket-notifications" {
  targets = ["aws_s3_bucket_notification.bucket"]
  scope   = ["bucket ${value} notifies"]
  contents = flatten([
    self.eventbridge == true ? ["bucket ${value} notifies EventBridge"] : [],
    [for one in concat(self.lambda_function[*], self.queue[*], self.topic[*]) : [
      for event in one.events[*] : join(" ", [
        "bucket ${value} notifies", coalesce(one.lambda_function_arn, one.queue_arn, one.topic_arn), event,
        "${join("", one.filter_prefix[*])}*${join("", one.filter_suffix[*])}",
      ])
    ]],
  ])
  import_id = value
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

# The provider plans no change if a canned ACL gains a grant.
manages "bucket-grants" {
  targets  = ["aws_s3_bucket_acl.bucket"]
  contents = self.acl == "private" ? [] : ["${value} grant"]
}

# What copies, publishes or expires the objects of a bucket. Each of these resources manages the whole attribute.

must_be_managed "bucket-cors" {
  targets  = ["aws_s3_bucket.cors_rule"]
  contents = ["${self.id} cors ${sha256(jsonencode(value))}"]
}

manages "bucket-cors-configuration" {
  targets  = ["aws_s3_bucket_cors_configuration.bucket"]
  contents = ["${value} cors"]
}

must_be_managed "bucket-lifecycle" {
  targets  = ["aws_s3_bucket.lifecycle_rule"]
  contents = ["${self.id} lifecycle ${sha256(jsonencode(value))}"]
}

manages "bucket-lifecycle-configuration" {
  targets  = ["aws_s3_bucket_lifecycle_configuration.bucket"]
  contents = ["${value} lifecycle"]
}

must_be_managed "bucket-logging" {
  targets  = ["aws_s3_bucket.logging"]
  contents = ["${self.id} logging ${sha256(jsonencode(value))}"]
}

manages "bucket-logging-configuration" {
  targets  = ["aws_s3_bucket_logging.bucket"]
  contents = ["${value} logging"]
}

must_be_managed "bucket-replication" {
  targets  = ["aws_s3_bucket.replication_configuration"]
  contents = ["${self.id} replication ${sha256(jsonencode(value))}"]
}

manages "bucket-replication-configuration" {
  targets  = ["aws_s3_bucket_replication_configuration.bucket"]
  contents = ["${value} replication"]
}

must_be_managed "bucket-website" {
  targets  = ["aws_s3_bucket.website"]
  contents = ["${self.id} website ${sha256(jsonencode(value))}"]
}

manages "bucket-website-configuration" {
  targets  = ["aws_s3_bucket_website_configuration.bucket"]
  contents = ["${value} website"]
}

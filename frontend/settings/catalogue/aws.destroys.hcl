# What blocks a destroy with hashicorp/aws.
# tests/e2e/run/preflight/aws_changes.py has the changes that try them.

# Protection. A rule is an error only if moto refuses the destroy too.

must_allow_destroy "database-protection" {
  targets = [
    "aws_db_instance.deletion_protection",
    "aws_dynamodb_table.deletion_protection_enabled",
    "aws_rds_cluster.deletion_protection",
  ]
  condition = !value
}

must_allow_destroy "deletion-protection" {
  targets = [
    "aws_alb.enable_deletion_protection",
    "aws_cloudtrail_event_data_store.termination_protection_enabled",
    "aws_cloudwatch_log_group.deletion_protection_enabled",
    "aws_cognito_user_pool.deletion_protection",
    "aws_docdb_cluster.deletion_protection",
    "aws_docdb_global_cluster.deletion_protection",
    "aws_dynamodb_table.replica.deletion_protection_enabled",
    "aws_dynamodb_table_replica.deletion_protection_enabled",
    "aws_eks_cluster.deletion_protection",
    "aws_emr_cluster.termination_protection",
    "aws_lb.enable_deletion_protection",
    "aws_neptune_cluster.deletion_protection",
    "aws_neptune_global_cluster.deletion_protection",
    "aws_neptunegraph_graph.deletion_protection",
    "aws_networkfirewall_firewall.delete_protection",
    "aws_pinpointsmsvoicev2_phone_number.deletion_protection_enabled",
    "aws_qldb_ledger.deletion_protection",
    "aws_rds_global_cluster.deletion_protection",
    "aws_verifiedpermissions_policy_store.deletion_protection",
  ]
  severity  = "warning"
  condition = !contains(["true", "ACTIVE", "ENABLED"], tostring(value))
}

# A provider whose instances have no `force_destroy` lifts their protection by itself.
must_allow_destroy "unforced-protection" {
  targets = [
    "aws_dsql_cluster.deletion_protection_enabled",
    "aws_instance.disable_api_termination",
    "aws_s3_bucket_object.object_lock_legal_hold_status",
    "aws_s3_object.object_lock_legal_hold_status",
    "aws_s3_object_copy.object_lock_legal_hold_status",
  ]
  severity  = "warning"
  when      = try(old.force_destroy != true, false)
  condition = !contains(["true", "ON"], tostring(value))
}

must_allow_destroy "final-snapshot" {
  targets = [
    "aws_db_instance.skip_final_snapshot",
    "aws_docdb_cluster.skip_final_snapshot",
    "aws_neptune_cluster.skip_final_snapshot",
    "aws_rds_cluster.skip_final_snapshot",
    "aws_redshift_cluster.skip_final_snapshot",
  ]
  severity  = "warning"
  condition = value || can(coalesce(old.final_snapshot_identifier))
}

# Users in the plan

must_be_unused "vpc-in-use" {
  targets = ["aws_vpc.id"]
  used_by = [
    "aws_internet_gateway.vpc_id",
    "aws_internet_gateway_attachment.vpc_id",
    "aws_network_acl.vpc_id",
    "aws_route_table.vpc_id",
    "aws_security_group.vpc_id",
    "aws_subnet.vpc_id",
    "aws_vpc_endpoint.vpc_id",
    "aws_vpn_gateway.vpc_id",
  ]
  severity = "warning"
}

must_be_unused "subnet-in-use" {
  targets = ["aws_subnet.id"]
  used_by = [
    "aws_alb.subnets",
    "aws_ec2_transit_gateway_vpc_attachment.subnet_ids",
    "aws_efs_mount_target.subnet_id",
    "aws_eks_cluster.vpc_config.subnet_ids",
    "aws_eks_node_group.subnet_ids",
    "aws_elb.subnets",
    "aws_instance.subnet_id",
    "aws_lambda_function.vpc_config.subnet_ids",
    "aws_lb.subnets",
    "aws_nat_gateway.subnet_id",
    "aws_network_interface.subnet_id",
    "aws_vpc_endpoint.subnet_ids",
  ]
  severity = "warning"
}

must_be_unused "security-group-in-use" {
  targets = ["aws_security_group.id"]
  used_by = [
    "aws_alb.security_groups",
    "aws_db_instance.vpc_security_group_ids",
    "aws_ecs_service.network_configuration.security_groups",
    "aws_efs_mount_target.security_groups",
    "aws_eks_cluster.vpc_config.security_group_ids",
    "aws_elasticache_cluster.security_group_ids",
    "aws_elasticache_replication_group.security_group_ids",
    "aws_elb.security_groups",
    "aws_instance.vpc_security_group_ids",
    "aws_lambda_function.vpc_config.security_group_ids",
    "aws_lb.security_groups",
    "aws_network_interface.security_groups",
    "aws_rds_cluster.vpc_security_group_ids",
    "aws_security_group_rule.source_security_group_id",
    "aws_vpc_endpoint.security_group_ids",
    "aws_vpc_security_group_egress_rule.referenced_security_group_id",
    "aws_vpc_security_group_ingress_rule.referenced_security_group_id",
  ]
  severity = "warning"
}

must_be_unused "elastic-ip-in-use" {
  targets  = ["aws_eip.id"]
  used_by  = ["aws_nat_gateway.allocation_id"]
  severity = "warning"
}

must_be_unused "volume-in-use" {
  targets  = ["aws_ebs_volume.id"]
  used_by  = ["aws_volume_attachment.volume_id"]
  severity = "warning"
}

must_be_unused "target-group-in-use" {
  targets = ["aws_alb_target_group.arn", "aws_lb_target_group.arn"]
  used_by = [
    "aws_alb_listener.default_action.forward.target_group.arn",
    "aws_alb_listener.default_action.target_group_arn",
    "aws_alb_listener_rule.action.forward.target_group.arn",
    "aws_alb_listener_rule.action.target_group_arn",
    "aws_lb_listener.default_action.forward.target_group.arn",
    "aws_lb_listener.default_action.target_group_arn",
    "aws_lb_listener_rule.action.forward.target_group.arn",
    "aws_lb_listener_rule.action.target_group_arn",
  ]
  severity = "warning"
}

must_be_unused "certificate-in-use" {
  targets = ["aws_acm_certificate.arn", "aws_iam_server_certificate.arn"]
  used_by = [
    "aws_alb_listener.certificate_arn",
    "aws_alb_listener_certificate.certificate_arn",
    "aws_cloudfront_distribution.viewer_certificate.acm_certificate_arn",
    "aws_lb_listener.certificate_arn",
    "aws_lb_listener_certificate.certificate_arn",
  ]
  severity = "warning"
}

must_be_unused "launch-configuration-in-use" {
  targets  = ["aws_launch_configuration.name"]
  used_by  = ["aws_autoscaling_group.launch_configuration"]
  severity = "warning"
}

must_be_unused "iam-policy-in-use" {
  targets = ["aws_iam_policy.arn"]
  used_by = [
    "aws_iam_group_policy_attachment.policy_arn",
    "aws_iam_policy_attachment.policy_arn",
    "aws_iam_role.permissions_boundary",
    "aws_iam_role_policy_attachment.policy_arn",
    "aws_iam_user.permissions_boundary",
    "aws_iam_user_policy_attachment.policy_arn",
  ]
  severity = "warning"
}

must_be_unused "iam-role-in-use" {
  targets  = ["aws_iam_role.name"]
  used_by  = ["aws_iam_role_policy.role", "aws_iam_role_policy_attachment.role"]
  severity = "warning"
  cascades = old.force_detach_policies == true
}

must_be_unused "iam-user-in-use" {
  targets = ["aws_iam_user.name"]
  used_by = [
    "aws_iam_access_key.user",
    "aws_iam_user_login_profile.user",
    "aws_iam_user_policy.user",
    "aws_iam_user_policy_attachment.user",
  ]
  severity = "warning"
}

must_be_unused "iam-group-in-use" {
  targets = ["aws_iam_group.name"]
  used_by = [
    "aws_iam_group_membership.group",
    "aws_iam_group_policy.group",
    "aws_iam_group_policy_attachment.group",
    "aws_iam_user_group_membership.groups",
  ]
  severity = "warning"
}

must_be_unused "bucket-in-use" {
  targets  = ["aws_s3_bucket.bucket"]
  used_by  = ["aws_s3_bucket_object.bucket", "aws_s3_object.bucket"]
  severity = "warning"
}

must_be_unused "hosted-zone-in-use" {
  targets  = ["aws_route53_zone.zone_id"]
  used_by  = ["aws_route53_record.zone_id"]
  severity = "warning"
}

must_be_unused "file-system-in-use" {
  targets  = ["aws_efs_file_system.id"]
  used_by  = ["aws_efs_mount_target.file_system_id"]
  severity = "warning"
}

must_be_unused "db-subnet-group-in-use" {
  targets = ["aws_db_subnet_group.name"]
  used_by = [
    "aws_db_instance.db_subnet_group_name",
    "aws_rds_cluster.db_subnet_group_name",
    "aws_rds_cluster_instance.db_subnet_group_name",
  ]
  severity = "warning"
}

must_be_unused "db-parameter-group-in-use" {
  targets  = ["aws_db_parameter_group.name"]
  used_by  = ["aws_db_instance.parameter_group_name", "aws_rds_cluster_instance.db_parameter_group_name"]
  severity = "warning"
}

must_be_unused "db-cluster-parameter-group-in-use" {
  targets  = ["aws_rds_cluster_parameter_group.name"]
  used_by  = ["aws_rds_cluster.db_cluster_parameter_group_name"]
  severity = "warning"
}

must_be_unused "db-option-group-in-use" {
  targets  = ["aws_db_option_group.name"]
  used_by  = ["aws_db_instance.option_group_name"]
  severity = "warning"
}

must_be_unused "db-cluster-in-use" {
  targets  = ["aws_rds_cluster.cluster_identifier"]
  used_by  = ["aws_rds_cluster_instance.cluster_identifier"]
  severity = "warning"
}

must_be_unused "cache-subnet-group-in-use" {
  targets = ["aws_elasticache_subnet_group.name"]
  used_by = [
    "aws_elasticache_cluster.subnet_group_name",
    "aws_elasticache_replication_group.subnet_group_name",
  ]
  severity = "warning"
}

must_be_unused "cache-parameter-group-in-use" {
  targets = ["aws_elasticache_parameter_group.name"]
  used_by = [
    "aws_elasticache_cluster.parameter_group_name",
    "aws_elasticache_replication_group.parameter_group_name",
  ]
  severity = "warning"
}

must_be_unused "ecs-cluster-in-use" {
  targets  = ["aws_ecs_cluster.name"]
  used_by  = ["aws_ecs_service.cluster"]
  severity = "warning"
  key      = basename(value)
}

must_be_unused "eks-cluster-in-use" {
  targets  = ["aws_eks_cluster.name"]
  used_by  = ["aws_eks_fargate_profile.cluster_name", "aws_eks_node_group.cluster_name"]
  severity = "warning"
}

must_be_unused "event-bus-in-use" {
  targets  = ["aws_cloudwatch_event_bus.name"]
  used_by  = ["aws_cloudwatch_event_rule.event_bus_name"]
  severity = "warning"
}

must_be_unused "event-rule-in-use" {
  targets  = ["aws_cloudwatch_event_rule.name"]
  used_by  = ["aws_cloudwatch_event_target.rule"]
  severity = "warning"
  key      = "${self.event_bus_name}/${value}"
}

must_be_unused "user-pool-in-use" {
  targets  = ["aws_cognito_user_pool.id"]
  used_by  = ["aws_cognito_user_pool_domain.user_pool_id"]
  severity = "warning"
}

# Contents that the plan does not destroy

must_be_empty "bucket-objects" {
  targets   = ["aws_s3_bucket.bucket"]
  noun      = "objects, and `force_destroy` is not set"
  severity  = "warning"
  when      = old.force_destroy != true
  data      = "aws_s3_objects"
  arguments = { bucket = value }
  missing   = "NoSuchBucket"
  contents  = [for key in found.keys[*] : "${value}/${key}"]
  managed {
    by  = ["aws_s3_bucket_object.key", "aws_s3_object.key", "aws_s3_object_copy.key"]
    key = "${self.bucket}/${trimprefix(value, "/")}"
  }

  emptied_by = ["aws_cloudformation_", "aws_lambda_invocation", "aws_elastic_beanstalk_"]
}

must_be_empty "repository-images" {
  targets   = ["aws_ecr_repository.name"]
  noun      = "images, and `force_delete` is not set"
  severity  = "warning"
  when      = old.force_delete != true
  data      = "aws_ecr_repository"
  arguments = { name = value }
  contents  = found.most_recent_image_tags[*]

  emptied_by = ["aws_cloudformation_", "aws_lambda_invocation"]
}

must_be_empty "zone-records" {
  targets   = ["aws_route53_zone.zone_id"]
  noun      = "records, and `force_destroy` is not set"
  severity  = "warning"
  when      = old.force_destroy != true
  data      = "aws_route53_records"
  arguments = { zone_id = value }
  contents = [
    for record in found.resource_record_sets : replace(trimsuffix(record.name, "."), "\\052", "*")
    if !contains(["NS", "SOA"], record.type)
  ]
  managed {
    by  = ["aws_route53_record.fqdn"]
    key = lower(trimsuffix(value, "."))
  }

  emptied_by = ["aws_cloudformation_", "aws_lambda_invocation", "aws_amplify_", "aws_route53_records_", "aws_route53_traffic_"]
}

must_be_empty "backup-recovery-points" {
  targets  = ["aws_backup_vault.recovery_points"]
  noun     = "recovery points, and `force_destroy` is not set"
  severity = "warning"
  when     = old.force_destroy != true && value > 0
  contents = [old.name]
}

must_be_empty "policy-attachments" {
  targets  = ["aws_iam_policy.arn"]
  noun     = "attachments"
  severity = "warning"
  when     = old.attachment_count > 0
  contents = [value]
  managed {
    by = [
      "aws_iam_group_policy_attachment.policy_arn",
      "aws_iam_group_policy_attachments_exclusive.policy_arns",
      "aws_iam_policy_attachment.policy_arn",
      "aws_iam_role.managed_policy_arns",
      "aws_iam_role_policy_attachment.policy_arn",
      "aws_iam_role_policy_attachments_exclusive.policy_arns",
      "aws_iam_user_policy_attachment.policy_arn",
      "aws_iam_user_policy_attachments_exclusive.policy_arns",
    ]
  }
}

must_be_empty "user-access-keys" {
  targets   = ["aws_iam_user.name"]
  noun      = "access keys, and `force_destroy` is not set"
  severity  = "warning"
  when      = old.force_destroy != true
  data      = "aws_iam_access_keys"
  arguments = { user = value }
  contents  = found.access_keys[*].access_key_id
  managed {
    by = ["aws_iam_access_key.id"]
  }

  emptied_by = ["aws_cloudformation_", "aws_lambda_invocation"]
}

must_be_empty "group-members" {
  targets   = ["aws_iam_group.name"]
  noun      = "members"
  severity  = "warning"
  data      = "aws_iam_group"
  arguments = { group_name = value }
  contents  = found.users[*].user_name
  managed {
    by = ["aws_iam_group_membership.users", "aws_iam_user.name", "aws_iam_user_group_membership.user"]
  }
}

must_be_empty "vpc-subnets" {
  targets   = ["aws_vpc.id"]
  noun      = "subnets"
  severity  = "warning"
  data      = "aws_subnets"
  arguments = { filter = [{ name = "vpc-id", values = [value] }] }
  contents  = found.ids[*]
  managed {
    by = ["aws_subnet.id"]
  }
}

must_be_empty "vpc-security-groups" {
  targets   = ["aws_vpc.id"]
  noun      = "security groups"
  severity  = "warning"
  data      = "aws_security_groups"
  arguments = { filter = [{ name = "vpc-id", values = [value] }] }
  contents  = setsubtract(found.ids, [old.default_security_group_id])
  managed {
    by = ["aws_eks_cluster.vpc_config.cluster_security_group_id", "aws_security_group.id"]
  }
}

# The plan does not show the instances of a group, so anything that leaves the subnet may account for them.
must_be_empty "subnet-instances" {
  targets   = ["aws_subnet.id"]
  noun      = "instances"
  severity  = "warning"
  data      = "aws_instances"
  arguments = { filter = [{ name = "subnet-id", values = [value] }] }
  contents  = [for id in found.ids : value]
  managed {
    by = [
      "aws_autoscaling_group.vpc_zone_identifier",
      "aws_eks_node_group.subnet_ids",
      "aws_instance.subnet_id",
      "aws_spot_instance_request.subnet_id",
    ]
  }
}

# Fixed limits from AWS's API reference and quotas, which the provider does not validate.
# tests/e2e/check/run_fixed_limits.py has a value on each side of each limit.

# Characters

must_hold "security-group-text" {
  targets = [
    "aws_security_group.description",
    "aws_security_group.egress.description",
    "aws_security_group.ingress.description",
    "aws_security_group.name",
    "aws_security_group_rule.description",
    "aws_vpc_security_group_egress_rule.description",
    "aws_vpc_security_group_ingress_rule.description",
  ]
  severity  = "warning"
  condition = length(regexall("[^a-zA-Z0-9 ._:/()#,@\\[\\]+=&;{}!$*-]", value)) == 0
  message   = "EC2 accepts only ASCII letters, digits, spaces and ._-:/()#,@[]+=&;{}!$* here"
}

must_hold "waf-description" {
  targets = [
    "aws_wafv2_ip_set.description",
    "aws_wafv2_regex_pattern_set.description",
    "aws_wafv2_rule_group.description",
    "aws_wafv2_web_acl.description",
  ]
  severity  = "warning"
  condition = length(regexall("[^\\w\\s+=:#@/,.-]", value)) == 0
  message   = "WAF accepts only ASCII letters, digits, spaces and _+=:#@/,.- in a description"
}

# It lists the refused punctuation, since the class of all letters takes milliseconds to compile.
must_hold "tag-text" {
  targets   = ["aws_iam_instance_profile.tags", "aws_iam_policy.tags", "aws_iam_role.tags", "aws_iam_user.tags"]
  severity  = "warning"
  condition = length(regexall("[!-*,;<>?\\[-^`{-~\\x{2010}-\\x{2027}]", join("", concat(keys(value), compact(values(value)))))) == 0
  message   = "IAM accepts only letters, digits, spaces and _.:/=+-@ in a tag"
}

must_hold "policy-text" {
  targets = [
    "aws_iam_group_policy.policy",
    "aws_iam_policy.policy",
    "aws_iam_role.assume_role_policy",
    "aws_iam_role_policy.policy",
    "aws_iam_user_policy.policy",
  ]
  severity  = "warning"
  condition = length(regexall("[^\\t\\n\\r -\\xFF]", value)) == 0
  message   = "IAM accepts no character above U+00FF in a policy, such as a typographic dash or quote"
}

must_hold "database-name" {
  targets   = ["aws_db_instance.db_name", "aws_rds_cluster.database_name"]
  severity  = "warning"
  condition = length(regexall("[ .-]", value)) == 0
  message   = "RDS accepts no hyphen, dot or space in the name of a database"
}

must_hold "lambda-reserved-variable" {
  targets   = ["aws_lambda_function.environment.variables"]
  severity  = "warning"
  condition = length(regexall("(?m)^AWS_(REGION|DEFAULT_REGION|ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN)$", join("\n", keys(value)))) == 0
  message   = "Lambda sets the variables for the region and the credentials itself, and refuses them here"
}

# The sizes of policies, in which white space does not count

must_hold "managed-policy-size" {
  targets   = ["aws_iam_policy.policy"]
  severity  = "warning"
  condition = length(value) <= 6144 ? true : length(replace(value, "/\\s+/", "")) <= 6144
  message   = "a managed policy can have at most 6,144 characters"
}

must_hold "role-policy-size" {
  targets   = ["aws_iam_role.inline_policy.policy", "aws_iam_role_policy.policy"]
  severity  = "warning"
  condition = length(value) <= 10240 ? true : length(replace(value, "/\\s+/", "")) <= 10240
  message   = "the inline policies of a role can have at most 10,240 characters"
}

must_hold "group-policy-size" {
  targets   = ["aws_iam_group_policy.policy"]
  severity  = "warning"
  condition = length(value) <= 5120 ? true : length(replace(value, "/\\s+/", "")) <= 5120
  message   = "the inline policies of a group can have at most 5,120 characters"
}

must_hold "user-policy-size" {
  targets   = ["aws_iam_user_policy.policy"]
  severity  = "warning"
  condition = length(value) <= 2048 ? true : length(replace(value, "/\\s+/", "")) <= 2048
  message   = "the inline policies of a user can have at most 2,048 characters"
}

must_hold "bucket-policy-size" {
  targets   = ["aws_s3_bucket_policy.policy"]
  severity  = "warning"
  condition = length(value) <= 20480 ? true : length(replace(value, "/\\s+/", "")) <= 20480
  message   = "a bucket policy can have at most 20 KB"
}

# Other sizes

must_hold "lambda-description-size" {
  targets   = ["aws_lambda_function.description"]
  severity  = "warning"
  condition = length(value) <= 256
  message   = "the description of a function can have at most 256 characters"
}

must_hold "lambda-environment-size" {
  targets   = ["aws_lambda_function.environment.variables"]
  severity  = "warning"
  condition = length(join("", concat(keys(value), compact(values(value))))) <= 4096
  message   = "the environment variables of a function can have at most 4 KB"
}

# The account may make the advanced tier its default.
must_hold "parameter-size" {
  targets   = ["aws_ssm_parameter.insecure_value", "aws_ssm_parameter.value"]
  severity  = "warning"
  condition = length(value) <= 8192
  message   = "the value of a parameter can have at most 8 KB"
}

must_hold "standard-parameter-size" {
  targets   = ["aws_ssm_parameter.insecure_value", "aws_ssm_parameter.value"]
  severity  = "warning"
  when      = new.tier == "Standard"
  condition = length(value) <= 4096
  message   = "the value of a standard parameter can have at most 4 KB"
}

# 16 KB in base64.
must_hold "launch-template-user-data-size" {
  targets   = ["aws_launch_template.user_data"]
  severity  = "warning"
  condition = length(value) <= 21848
  message   = "user data can have at most 16 KB before it is encoded"
}

must_hold "txt-string-size" {
  targets   = ["aws_route53_record.records"]
  severity  = "warning"
  when      = new.type == "TXT"
  condition = length(regexall("[^\"\\\\]{256}", value)) == 0
  message   = "a string of a TXT record can have at most 255 characters; split it with \\\"\\\""
}

#include "passes/unknowns/provider_behaviour.h"

#include <algorithm>
#include <span>

namespace pravo::passes {

namespace {

// A `*` at the start or the end of a type stands for any text.
struct TypeAttributes {
  std::string_view type;
  std::string_view names;  // separated by spaces; `*`: all
};

// Computed, but the provider fills them in while it plans.
constexpr TypeAttributes kPlannedEarly[] = {
    {"google_service_account", "email member"},
    {"helm_release", "status manifest"},
    {"kubectl_manifest", "*"},
    {"time_offset", "*"},
    {"time_rotating", "*"},
    {"time_static", "*"},
};

// Computed in every type that has them and does not take them as arguments.
constexpr TypeAttributes kComputedByName[] = {
    {"*", "id"},
    {"aws_*", "arn"},
    {"google_*", "self_link"},
};

constexpr TypeAttributes kReplacingArguments[] = {
    {"terraform_data", "triggers_replace"},
    {"null_resource", "triggers"},
    {"random_*", "*"},
    {"local_file", "*"},
    {"local_sensitive_file", "*"},
    {"time_sleep", "triggers"},
    {"time_static", "triggers"},
    {"aws_db_instance", "availability_zone kms_key_id"},
    {"aws_ebs_volume", "availability_zone kms_key_id snapshot_id"},
    {"aws_eks_cluster", "name role_arn"},
    {"aws_eks_node_group", "cluster_name node_role_arn subnet_ids"},
    {"aws_iam_openid_connect_provider", "url"},
    {"aws_iam_policy", "name"},
    {"aws_iam_role", "name"},
    {"aws_iam_role_policy_attachment", "policy_arn role"},
    {"aws_instance", "ami availability_zone subnet_id"},
    {"aws_lambda_permission", "function_name principal source_account source_arn"},
    {"aws_lb_target_group", "name vpc_id"},
    {"aws_nat_gateway", "subnet_id"},
    {"aws_route53_record", "zone_id"},
    {"aws_route_table", "vpc_id"},
    {"aws_s3_bucket", "bucket"},
    {"aws_security_group", "name vpc_id"},
    {"aws_security_group_rule", "cidr_blocks security_group_id source_security_group_id"},
    {"aws_subnet", "availability_zone cidr_block vpc_id"},
    {"aws_vpc_endpoint", "service_name vpc_id"},
    {"azurerm_*", "location resource_group_name"},
    {"azurerm_key_vault_access_policy", "key_vault_id object_id tenant_id"},
    {"azurerm_key_vault_secret", "key_vault_id name"},
    {"azurerm_private_endpoint", "subnet_id"},
    {"azurerm_role_assignment", "principal_id role_definition_id scope"},
    {"google_compute_instance", "name project zone"},
    {"google_compute_subnetwork", "name network project region"},
    {"google_container_cluster", "location name network project subnetwork"},
    {"google_container_node_pool", "cluster location project"},
    {"google_project_service", "project service"},
    {"google_service_account", "account_id project"},
    {"google_storage_bucket", "location name"},
    {"*_iam_member", "member project role"},
};

constexpr TypeAttributes kRewrittenArguments[] = {
    {"aws_*", "user_data protocol engine maintenance_window preferred_maintenance_window public_key"},
    {"aws_elasticache_*", "cluster_id name replication_group_id"},
    {"aws_route53_record", "name"},
    {"azurerm_*", "location custom_data"},
    {"google_storage_bucket", "location"},
};

bool is_type_like(std::string_view type, std::string_view pattern) {
  if (pattern.starts_with('*')) return type.ends_with(pattern.substr(1));
  return pattern.ends_with('*') ? type.starts_with(pattern.substr(0, pattern.size() - 1)) : type == pattern;
}

bool lists_attribute(std::span<const TypeAttributes> table, std::string_view type, std::string_view name) {
  return std::ranges::any_of(table, [&](const TypeAttributes& row) {
    if (!is_type_like(type, row.type)) return false;
    for (std::string_view rest = row.names; !rest.empty();) {
      const std::string_view word = rest.substr(0, rest.find(' '));
      if (word == name || word == "*") return true;
      rest.remove_prefix(std::min(rest.size(), word.size() + 1));
    }
    return false;
  });
}

}  // namespace

std::optional<Value> unknown_at_creation(std::string_view type, const SchemaBlock* schema, std::string_view attribute) {
  if (lists_attribute(kPlannedEarly, type, attribute)) return std::nullopt;
  if (type == "terraform_data" && attribute == "id") return Value::unknown(Type::string()).refine_not_null();
  const bool by_name = lists_attribute(kComputedByName, type, attribute);
  if (schema == nullptr) return by_name ? std::optional(Value::unknown(Type::string())) : std::nullopt;
  const SchemaAttribute* found = schema->attribute(attribute);
  // One that is also optional may have a default.
  if (found == nullptr || !(by_name ? found->computed : found->computed_only())) return std::nullopt;
  // Providers often plan flags, maps and objects themselves, such as `domain_validation_options` of a certificate.
  const Type& whole = found->type;
  const TypeKind kind =
      whole.kind() == TypeKind::List || whole.kind() == TypeKind::Set ? whole.element().kind() : whole.kind();
  return kind == TypeKind::String || kind == TypeKind::Number ? std::optional(Value::unknown(whole)) : std::nullopt;
}

std::optional<Value> unknown_until_read(const SchemaBlock* schema, std::string_view attribute) {
  // There is no reason to read an attribute that is neither set nor computed.
  if (schema == nullptr) return Value::unknown(attribute == "id" ? Type::string() : Type());
  const SchemaAttribute* found = schema->attribute(attribute);
  return found != nullptr && found->computed ? std::optional(Value::unknown(found->type)) : std::nullopt;
}

bool forces_replacement(std::string_view type, std::string_view argument) {
  return lists_attribute(kReplacingArguments, type, argument);
}

bool is_planned_as_given(std::string_view type, std::string_view argument, const Value& value) {
  if (value.is_null()) return false;
  if (type == "terraform_data") return true;
  if (lists_attribute(kRewrittenArguments, type, argument)) return false;
  if (value.is_compound()) return value.length() > 0 && std::ranges::none_of(value.elements(), &Value::is_null);
  if (value.kind() != ValueKind::String) return true;
  // Documents are normalized, and names and paths lose their last separator.
  const std::string_view text = value.as_string();
  return !text.empty() && text.find_first_of("{[\n") == std::string_view::npos && !text.ends_with('.') &&
         !text.ends_with('/');
}

}  // namespace pravo::passes

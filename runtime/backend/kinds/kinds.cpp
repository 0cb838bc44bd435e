#include "runtime/backend/kinds/kinds.h"

#include <array>

#include "runtime/backend/kinds/sign_in_settings.h"
#include "runtime/backend/kinds/state_names.h"

namespace pravo::remote {

namespace {

std::vector<Setting> hosted_settings(Type workspaces) {
  return {{"hostname"}, {"organization"}, {.name = "token", .secret = true}, {"workspaces", std::move(workspaces)}};
}

std::vector<Setting> s3_settings() {
  const Type flag = Type::boolean();
  const Type texts = Type::set(Type::string());
  const Type tags = Type::map(Type::string());
  const auto of_opentofu = [](std::string_view name, const Type& type) { return Setting{name, type, false, true}; };
  std::vector<Setting> all = aws::session_settings();
  all.insert(all.end(), {{"acl"},
                         {"bucket"},
                         {"dynamodb_endpoint"},
                         {"dynamodb_table"},
                         {"encrypt", flag},
                         {"endpoint"},
                         {"force_path_style", flag},
                         {"key"},
                         {"kms_key_id"},
                         {"skip_s3_checksum", flag},
                         {.name = "sse_customer_key", .secret = true},
                         {"use_lockfile", flag},
                         {"use_path_style", flag},
                         {"workspace_key_prefix"},
                         of_opentofu("assume_role_duration_seconds", Type::number()),
                         of_opentofu("assume_role_policy", Type::string()),
                         of_opentofu("assume_role_policy_arns", texts),
                         of_opentofu("assume_role_tags", tags),
                         of_opentofu("assume_role_transitive_tag_keys", texts),
                         of_opentofu("external_id", Type::string()),
                         of_opentofu("lock_tags", tags),
                         of_opentofu("role_arn", Type::string()),
                         of_opentofu("session_name", Type::string()),
                         of_opentofu("state_tags", tags)});
  return all;
}

const BackendKind& azurerm_backend() {
  static const BackendKind kind{
      "azurerm",
      azure::with_sign_in_settings({{.name = "access_key", .secret = true},
                                    {"container_name"},
                                    {"endpoint"},  // deprecated; it has no effect in Terraform or OpenTofu either
                                    {"key"},
                                    {"lookup_blob_endpoint", Type::boolean()},
                                    {"resource_group_name"},
                                    {.name = "sas_token", .secret = true},
                                    {"snapshot", Type::boolean()},
                                    {"storage_account_name"},
                                    {.name = "timeout_seconds", .type = Type::number(), .only_opentofu = true},
                                    {"use_azuread_auth", Type::boolean()}}),
      name_azurerm_state};
  return kind;
}

const BackendKind& consul_backend() {
  static const BackendKind kind{"consul",
                                {{"access_token", Type::string(), true},
                                 {"address"},
                                 {"ca_file"},
                                 {"cert_file"},
                                 {"datacenter"},
                                 {"gzip", Type::boolean()},
                                 {"http_auth", Type::string(), true},
                                 {"key_file"},
                                 {"lock", Type::boolean()},
                                 {"path"},
                                 {"scheme"}},
                                name_consul_state};
  return kind;
}

const BackendKind& gcs_backend() {
  static const BackendKind kind{"gcs",
                                {{.name = "access_token", .secret = true},
                                 {"bucket"},
                                 {.name = "credentials", .secret = true},
                                 {.name = "encryption_key", .secret = true},
                                 {"impersonate_service_account"},
                                 {"impersonate_service_account_delegates", Type::list(Type::string())},
                                 {"kms_encryption_key"},
                                 {"prefix"},
                                 {"storage_custom_endpoint"},
                                 {.name = "universe_domain", .only_opentofu = true}},
                                name_gcs_state};
  return kind;
}

const BackendKind& http_backend() {
  // An address may hold a login or a token.
  static const BackendKind kind{"http",
                                {{"address", Type::string(), true},
                                 {"client_ca_certificate_pem"},
                                 {"client_certificate_pem"},
                                 {"client_private_key_pem", Type::string(), true},
                                 {"headers", Type::map(Type::string()), true, true},
                                 {"lock_address", Type::string(), true},
                                 {"lock_method"},
                                 {"password", Type::string(), true},
                                 {"retry_max", Type::number()},
                                 {"retry_wait_max", Type::number()},
                                 {"retry_wait_min", Type::number()},
                                 {"skip_cert_verification", Type::boolean()},
                                 {"unlock_address", Type::string(), true},
                                 {"unlock_method"},
                                 {"update_method"},
                                 {"username"}},
                                name_http_state};
  return kind;
}

const BackendKind& pg_backend() {
  static const BackendKind kind{"pg",
                                {{"conn_str", Type::string(), true},
                                 {"index_name", Type::string(), false, true},
                                 {"schema_name"},
                                 {"skip_index_creation", Type::boolean()},
                                 {"skip_schema_creation", Type::boolean()},
                                 {"skip_table_creation", Type::boolean()},
                                 {"table_name", Type::string(), false, true}},
                                name_pg_state};
  return kind;
}

const BackendKind& s3_backend() {
  static const BackendKind kind{"s3", s3_settings(), name_s3_state};
  return kind;
}

const BackendKind& cloud_backend() {
  static const BackendKind kind{
      "cloud",
      hosted_settings(Type::object({{"name", Type::string()}, {"project", Type::string()}, {"tags", Type::dynamic()}})),
      name_cloud_state};
  return kind;
}

const BackendKind& remote_backend() {
  static const BackendKind kind{"remote",
                                hosted_settings(Type::object({{"name", Type::string()}, {"prefix", Type::string()}})),
                                name_remote_state};
  return kind;
}

using KindGetter = const BackendKind& (*)();
// By name, so that only the chosen backend builds its list of settings.
constexpr std::array<std::pair<std::string_view, KindGetter>, 8> kBackendKinds = {{{"azurerm", azurerm_backend},
                                                                                   {"cloud", cloud_backend},
                                                                                   {"consul", consul_backend},
                                                                                   {"gcs", gcs_backend},
                                                                                   {"http", http_backend},
                                                                                   {"pg", pg_backend},
                                                                                   {"remote", remote_backend},
                                                                                   {"s3", s3_backend}}};

}  // namespace

const BackendKind* find_backend_kind(std::string_view name) {
  for (const auto& [known, kind] : kBackendKinds)
    if (known == name) return &kind();
  return nullptr;
}

std::string backend_names() {
  std::string out = "`local`";
  for (const auto& [name, kind] : kBackendKinds) out.append(", `").append(name).append("`");
  return out;
}

StateName name_remote_backend_state(const std::string& type, const KnownSettings& settings,
                                    const std::string& workspace) {
  if (const BackendKind* kind = find_backend_kind(type)) return kind->name_state(settings, workspace);
  if (type == "kubernetes") return {type, {kAnyText}, "", workspace + '/' + settings.text("secret_suffix")};
  return {type};
}

}  // namespace pravo::remote

#include "runtime/backend/kinds/sign_in_settings.h"

#include <algorithm>

namespace pravo::remote {

namespace {

Type object_of_texts(std::initializer_list<std::string_view> names, std::vector<Type::Attribute> others = {}) {
  others.reserve(others.size() + names.size());
  for (const std::string_view name : names) others.emplace_back(name, Type::string());
  return Type::object(std::move(others));
}

}  // namespace

std::vector<Setting> aws::session_settings() {
  using Attribute = Type::Attribute;
  using namespace std::string_view_literals;
  const Type text = Type::string();
  const Type flag = Type::boolean();
  const Type texts = Type::set(text);
  const Type role =
      object_of_texts({"duration", "external_id", "policy", "role_arn", "session_name", "source_identity"},
                      {Attribute("policy_arns"sv, texts), Attribute("tags"sv, Type::map(text)),
                       Attribute("transitive_tag_keys"sv, texts)});
  const Type web_identity = object_of_texts(
      {"duration", "policy", "role_arn", "session_name", "web_identity_token", "web_identity_token_file"},
      {Attribute("policy_arns"sv, texts)});
  return {{.name = "access_key", .secret = true},
          {"allowed_account_ids", texts},
          {"assume_role", role},
          {.name = "assume_role_with_web_identity", .type = web_identity, .secret = true},
          {"custom_ca_bundle"},
          {"ec2_metadata_service_endpoint"},
          {"ec2_metadata_service_endpoint_mode"},
          {"endpoints", object_of_texts({"dynamodb", "iam", "s3", "sso", "sts"})},
          {"forbidden_account_ids", texts},
          {.name = "http_proxy", .secret = true},  // its URL may hold a password
          {.name = "https_proxy", .secret = true},
          {"iam_endpoint"},
          {"insecure", flag},
          {"max_retries", Type::number()},
          {"no_proxy"},
          {"profile"},
          {"region"},
          {"retry_mode"},
          {.name = "secret_key", .secret = true},
          {"shared_config_files", texts},
          {"shared_credentials_file"},
          {"shared_credentials_files", texts},
          {"skip_credentials_validation", flag},
          {"skip_metadata_api_check", flag},
          {"skip_region_validation", flag},
          {"skip_requesting_account_id", flag},
          {"sts_endpoint"},
          {"sts_region"},
          {.name = "token", .secret = true},
          {"use_dualstack_endpoint", flag},
          {"use_fips_endpoint", flag}};
}

std::vector<Setting> azure::with_sign_in_settings(std::vector<Setting> own) {
  own.insert(own.end(), {{"ado_pipeline_service_connection_id"},
                         {.name = "client_certificate", .secret = true},
                         {.name = "client_certificate_password", .secret = true},
                         {"client_certificate_path"},
                         {"client_id"},
                         {"client_id_file_path"},
                         {.name = "client_secret", .secret = true},
                         {"client_secret_file_path"},
                         {"environment"},
                         {"metadata_host"},
                         {"msi_endpoint"},
                         {.name = "oidc_request_token", .secret = true},
                         {"oidc_request_url"},
                         {.name = "oidc_token", .secret = true},
                         {"oidc_token_file_path"},
                         {"subscription_id"},
                         {"tenant_id"},
                         {"use_aks_workload_identity", Type::boolean()},
                         {"use_cli", Type::boolean()},
                         {"use_msi", Type::boolean()},
                         {"use_oidc", Type::boolean()}});
  std::ranges::sort(own, {}, &Setting::name);
  return own;
}

}  // namespace pravo::remote

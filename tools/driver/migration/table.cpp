#include "tools/driver/migration/table.h"

#include <algorithm>
#include <array>

namespace pravo::driver {

namespace {

// The first release of an AWS feature is not established, so these are the oldest that the tests run.
constexpr WorkingReleases kAws5 = {"5.100.0"};
constexpr WorkingReleases kAws6 = {"6.46.0"};

constexpr InPlaceArgument kubernetes_secret(std::string_view type) {
  return {.type = type,
          .argument = "data",
          // In between, creating a secret with `data_wo` fails.
          .releases = {"2.36.0", "2.38.0", "3.2.1"},
          .recomputed = "resource_version",
          .excluded_by = "binary_data binary_data_wo immutable",
          .is_map = true,
          .caveat = "The state keeps the present `data` of an existing Kubernetes secret until that is replaced."};
}

// The tests in tests/e2e/fix plan each AWS row with the real provider. Other releases are from the changelogs.
constexpr auto kInPlaceArguments = std::to_array<InPlaceArgument>({
    {"aws_db_instance", "password", kAws5},
    {"aws_docdb_cluster", "master_password", kAws5},
    {"aws_rds_cluster", "master_password", kAws5},
    {"aws_redshift_cluster", "master_password", kAws5},
    {"aws_redshiftserverless_namespace", "admin_user_password", kAws5},
    {"aws_secretsmanager_secret_version", "secret_string", kAws6, "", "", true},
    {"aws_ssm_parameter", "value", kAws5, "insecure_value version"},
    {"azurerm_key_vault_secret", "value", {"4.23.0"}, "id resource_id version"},
    {"azurerm_mssql_job_credential", "password", {"4.21.0"}},
    {"azurerm_mssql_server", "administrator_login_password", {"4.21.0"}, "", "azuread_authentication_only"},
    {"azurerm_mysql_flexible_server", "administrator_password", {"4.21.0"}},
    // From 4.21.0 on it has the argument, but does not send it in an update.
    {"azurerm_postgresql_flexible_server", "administrator_password", {"4.39.0"}},
    {"azurerm_postgresql_server", "administrator_login_password", {"4.21.0"}},
    {"google_sql_user", "password", {"6.23.0"}},
    kubernetes_secret("kubernetes_secret"),
    kubernetes_secret("kubernetes_secret_v1"),
    {"postgresql_role", "password", {"1.26.0"}},
    {"vault_kv_secret_v2", "data_json", {"5.0.0"}, "data metadata", "cas"},
});

constexpr auto kSecretStores = std::to_array<std::string_view>(
    {"aws_secretsmanager_secret_version", "aws_ssm_parameter", "azurerm_key_vault_secret", "kubernetes_secret",
     "kubernetes_secret_v1", "vault_kv_secret_v2"});

// Not aws_ssm_parameter: the data source takes a name, the ephemeral resource an ARN.
constexpr auto kEphemeralEquivalents = std::to_array<EphemeralEquivalent>({
    {"aws_ecr_authorization_token", kAws6},
    {"aws_eks_cluster_auth", kAws5},
    {"aws_secretsmanager_secret_version", kAws5},
    {"azurerm_key_vault_secret", {"4.11.0"}},
    {"google_client_config", {"7.10.0"}},
    {"google_secret_manager_secret_version", {"7.6.0"}},
    {"random_bytes", {"3.9.0"}},
    {"random_password", {"3.7.1"}},
    {"tls_private_key", {"4.1.0"}},
    // `data_json` is always `{}`, and `version` is not read.
    {"vault_kv_secret_v2", {"5.0.0"}, "data_json version"},
});

}  // namespace

const InPlaceArgument* find_in_place_argument(std::string_view type, std::string_view argument) {
  for (const InPlaceArgument& row : kInPlaceArguments)
    if (row.type == type && row.argument == argument) return &row;
  return nullptr;
}

bool is_secret_store(std::string_view type) { return std::ranges::count(kSecretStores, type) > 0; }

const EphemeralEquivalent* find_ephemeral_equivalent(std::string_view type) {
  for (const EphemeralEquivalent& row : kEphemeralEquivalents)
    if (row.type == type) return &row;
  return nullptr;
}

}  // namespace pravo::driver

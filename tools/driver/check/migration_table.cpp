#include "tools/driver/check/migration_table.h"

#include <algorithm>
#include <array>

namespace pravo::driver {

namespace {

// The tests in tests/e2e/fix plan each AWS row with the real provider.
constexpr auto kInPlaceArguments = std::to_array<InPlaceArgument>({
    {"aws_db_instance", "password", ""},
    {"aws_docdb_cluster", "master_password", ""},
    {"aws_rds_cluster", "master_password", ""},
    {"aws_redshift_cluster", "master_password", ""},
    {"aws_redshiftserverless_namespace", "admin_user_password", ""},
    {"aws_secretsmanager_secret_version", "secret_string", "", "6.46.0"},
    {"aws_ssm_parameter", "value", "insecure_value version"},
    {"azurerm_key_vault_secret", "value", "id resource_id version"},
    {"azurerm_mssql_server", "administrator_login_password", ""},
    {"azurerm_mysql_flexible_server", "administrator_password", ""},
    {"azurerm_postgresql_flexible_server", "administrator_password", ""},
    {"google_sql_user", "password", ""},
    {"vault_kv_secret_v2", "data_json", "data metadata"},
});

// Not aws_ssm_parameter: the data source takes a name, the ephemeral resource an ARN.
constexpr auto kSameArguments = std::to_array<std::string_view>({
    "aws_ecr_authorization_token",
    "aws_eks_cluster_auth",
    "aws_secretsmanager_secret_version",
    "azurerm_key_vault_secret",
    "google_client_config",
    "google_secret_manager_secret_version",
    "vault_kv_secret_v2",
});

}  // namespace

const InPlaceArgument* find_in_place_argument(std::string_view type, std::string_view argument) {
  for (const InPlaceArgument& row : kInPlaceArguments)
    if (row.type == type && row.argument == argument) return &row;
  return nullptr;
}

bool takes_same_arguments(std::string_view type) {
  return std::find(kSameArguments.begin(), kSameArguments.end(), type) != kSameArguments.end();
}

}  // namespace pravo::driver

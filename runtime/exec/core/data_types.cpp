#include "runtime/exec/core/data_types.h"

#include <algorithm>

#include "runtime/preflight/same_object.h"

namespace pravo::runtime {

namespace {

// No configuration can bring back what is in them.
constexpr std::string_view kDataTypes[] = {
    "aws_acmpca_certificate_authority",
    "aws_backup_vault",
    "aws_cloudwatch_log_group",
    "aws_cognito_user_pool",
    "aws_db_instance",
    "aws_docdb_cluster",
    "aws_dynamodb_table",
    "aws_ebs_volume",
    "aws_ecr_repository",
    "aws_efs_file_system",
    "aws_elasticache_replication_group",
    "aws_elasticsearch_domain",
    "aws_kinesis_stream",
    "aws_kms_key",
    "aws_msk_cluster",
    "aws_neptune_cluster",
    "aws_opensearch_domain",
    "aws_rds_cluster",
    "aws_redshift_cluster",
    "aws_route53_zone",
    "aws_s3_bucket",
    "aws_secretsmanager_secret",
    "aws_sqs_queue",
    "azurerm_container_registry",
    "azurerm_cosmosdb_account",
    "azurerm_key_vault",
    "azurerm_key_vault_key",
    "azurerm_log_analytics_workspace",
    "azurerm_managed_disk",
    "azurerm_mssql_database",
    "azurerm_mssql_server",
    "azurerm_mysql_flexible_database",
    "azurerm_mysql_flexible_server",
    "azurerm_postgresql_flexible_server",
    "azurerm_postgresql_flexible_server_database",
    "azurerm_storage_account",
    "azurerm_storage_container",
    "azurerm_storage_share",
    "github_repository",
    "google_artifact_registry_repository",
    "google_bigquery_dataset",
    "google_bigquery_table",
    "google_compute_disk",
    "google_filestore_instance",
    "google_firestore_database",
    "google_kms_crypto_key",
    "google_project",
    "google_secret_manager_secret",
    "google_spanner_database",
    "google_sql_database",
    "google_sql_database_instance",
    "google_storage_bucket",
    "kubernetes_namespace",
    "kubernetes_persistent_volume",
    "kubernetes_persistent_volume_claim",
    "mysql_database",
    "postgresql_database",
    "postgresql_schema",
    "vault_mount",
    "vault_namespace",
    "vault_pki_secret_backend_intermediate_cert_request",
    "vault_pki_secret_backend_key",
    "vault_pki_secret_backend_root_cert",
    "vault_transit_secret_backend_key",
};

}  // namespace

bool holds_data(std::string_view type, const PlanOptions& options) {
  return std::ranges::count(kDataTypes, preflight::without_first_version(type)) > 0 ||
         std::ranges::count(options.data_types, type) > 0;
}

}  // namespace pravo::runtime

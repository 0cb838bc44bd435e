#include "runtime/exec/core/data_types.h"

#include <algorithm>

#include <re2/re2.h>

#include "runtime/preflight/same_object.h"

namespace pravo::runtime {

namespace {

// No configuration can bring back what is in them.
constexpr std::string_view kDataTypes[] = {
    "aws_acmpca_certificate_authority",
    "aws_backup_vault",
    "aws_cloudhsm_v2_cluster",
    "aws_codeartifact_domain",
    "aws_codeartifact_repository",
    "aws_codecommit_repository",
    "aws_cognito_user_pool",
    "aws_db_cluster_snapshot",
    "aws_db_instance",
    "aws_db_snapshot",
    "aws_directory_service_directory",
    "aws_docdb_cluster",
    "aws_dynamodb_table",
    "aws_ebs_snapshot",
    "aws_ebs_volume",
    "aws_ecr_repository",
    "aws_efs_file_system",
    "aws_elasticache_replication_group",
    "aws_elasticsearch_domain",
    "aws_glacier_vault",
    "aws_grafana_workspace",
    "aws_kms_key",
    "aws_lightsail_bucket",
    "aws_lightsail_disk",
    "aws_msk_cluster",
    "aws_neptune_cluster",
    "aws_opensearch_domain",
    "aws_opensearchserverless_collection",
    "aws_organizations_account",
    "aws_rds_cluster",
    "aws_redshift_cluster",
    "aws_redshiftserverless_namespace",
    "aws_route53_zone",
    "aws_s3_bucket",
    "aws_s3tables_table",
    "aws_secretsmanager_secret",
    "aws_timestreamwrite_database",
    "aws_timestreamwrite_table",
    "azurerm_container_registry",
    "azurerm_cosmosdb_account",
    "azurerm_cosmosdb_cassandra_keyspace",
    "azurerm_cosmosdb_cassandra_table",
    "azurerm_cosmosdb_gremlin_database",
    "azurerm_cosmosdb_gremlin_graph",
    "azurerm_cosmosdb_mongo_collection",
    "azurerm_cosmosdb_mongo_database",
    "azurerm_cosmosdb_postgresql_cluster",
    "azurerm_cosmosdb_sql_container",
    "azurerm_cosmosdb_sql_database",
    "azurerm_cosmosdb_table",
    "azurerm_data_protection_backup_vault",
    "azurerm_dns_zone",
    "azurerm_key_vault",
    "azurerm_key_vault_certificate",
    "azurerm_key_vault_key",
    "azurerm_kubernetes_cluster",
    "azurerm_kusto_cluster",
    "azurerm_managed_disk",
    "azurerm_managed_redis",
    "azurerm_mariadb_database",
    "azurerm_mariadb_server",
    "azurerm_mongo_cluster",
    "azurerm_mssql_database",
    "azurerm_mssql_managed_database",
    "azurerm_mssql_managed_instance",
    "azurerm_mssql_server",
    "azurerm_mysql_database",
    "azurerm_mysql_flexible_database",
    "azurerm_mysql_flexible_server",
    "azurerm_mysql_server",
    "azurerm_netapp_volume",
    "azurerm_postgresql_database",
    "azurerm_postgresql_flexible_server",
    "azurerm_postgresql_flexible_server_database",
    "azurerm_redis_cache",
    "azurerm_redis_enterprise_cluster",
    "azurerm_search_service",
    "azurerm_snapshot",
    "azurerm_sql_database",
    "azurerm_sql_server",
    "azurerm_storage_account",
    "azurerm_storage_container",
    "azurerm_storage_data_lake_gen2_filesystem",
    "azurerm_storage_share",
    "azurerm_storage_table",
    "azurerm_synapse_sql_pool",
    "cloudflare_d1_database",
    "cloudflare_r2_bucket",
    "cloudflare_workers_kv_namespace",
    "cloudflare_zone",
    "digitalocean_database_cluster",
    "digitalocean_database_db",
    "digitalocean_volume",
    "docker_volume",
    "github_repository",
    "gitlab_project",
    "google_alloydb_cluster",
    "google_artifact_registry_repository",
    "google_bigquery_dataset",
    "google_bigquery_table",
    "google_bigtable_instance",
    "google_bigtable_table",
    "google_compute_disk",
    "google_compute_region_disk",
    "google_compute_snapshot",
    "google_dns_managed_zone",
    "google_filestore_instance",
    "google_firestore_database",
    "google_healthcare_dataset",
    "google_healthcare_fhir_store",
    "google_kms_crypto_key",
    "google_kms_crypto_key_version",
    "google_netapp_volume",
    "google_project",
    "google_redis_instance",
    "google_secret_manager_secret",
    "google_sourcerepo_repository",
    "google_spanner_database",
    "google_spanner_instance",
    "google_sql_database",
    "google_sql_database_instance",
    "google_storage_bucket",
    "hcloud_volume",
    "kubernetes_namespace",
    "kubernetes_persistent_volume",
    "kubernetes_persistent_volume_claim",
    "mongodbatlas_advanced_cluster",
    "mongodbatlas_cluster",
    "mysql_database",
    "openstack_blockstorage_volume_v3",
    "postgresql_database",
    "postgresql_extension",
    "postgresql_schema",
    "snowflake_database",
    "snowflake_schema",
    "snowflake_table",
    "vault_auth_backend",
    "vault_mount",
    "vault_namespace",
    "vault_pki_secret_backend_intermediate_cert_request",
    "vault_pki_secret_backend_key",
    "vault_pki_secret_backend_root_cert",
    "vault_ssh_secret_backend_ca",
    "vault_transit_secret_backend_key",
};

constexpr std::string_view kExpiringTypes[] = {
    "aws_cloudwatch_log_group",
    "aws_kinesis_stream",
    "aws_sqs_queue",
    "azurerm_eventhub",
    "azurerm_log_analytics_workspace",
    "azurerm_servicebus_queue",
    "azurerm_storage_queue",
    "google_pubsub_subscription",
    "kafka_topic",
    "rabbitmq_queue",
    "vault_identity_oidc_key",
    "vault_token",
};

// Their names or schemas do not tell that they generate a secret.
constexpr std::string_view kSecretTypes[] = {
    "aws_api_gateway_api_key",
    "aws_cognito_user_pool_client",
    "aws_iam_user_login_profile",
    "aws_iot_certificate",
    "consul_acl_token",
    "google_iap_client",
    "google_sql_ssl_cert",
    "random_bytes",
    "vault_approle_auth_backend_role_secret_id",
    "vault_identity_oidc_client",
};

// Their schemas have a sign of data or of a secret, but they are replaced routinely, or hold only what they declare.
constexpr std::string_view kRestorableTypes[] = {
    "aws_athena_workgroup",
    "aws_cloudwatch_event_rule",
    "aws_cloudwatch_event_target",
    "aws_default_subnet",
    "aws_default_vpc",
    "aws_dx_lag",
    "aws_dynamodb_table_replica",
    "aws_emr_cluster",
    "aws_iam_user",
    "aws_instance",
    "aws_kms_replica_key",
    "aws_neptune_cluster_instance",
    "aws_networkfirewall_firewall",
    "aws_quicksight_account_settings",
    "aws_quicksight_analysis",
    "aws_rds_cluster_instance",
    "aws_redshift_snapshot_schedule",
    "aws_s3_bucket_object",
    "aws_s3_object",
    "aws_s3_object_copy",
    "aws_service_discovery_service",
    "aws_spot_instance_request",
    "aws_transfer_server",
    "aws_verifiedpermissions_policy_store",
    "azurerm_managed_disk_sas_token",
    "consul_peering_token",
    "google_bigtable_authorized_view",
    "google_bigtable_logical_view",
    "google_bigtable_materialized_view",
    "google_cloud_run_v2_job",
    "google_cloud_run_v2_service",
    "google_cloud_run_v2_worker_pool",
    "google_compute_instance",
    "google_compute_instance_from_machine_image",
    "google_compute_instance_from_template",
    "google_dataproc_metastore_federation",
    "google_folder",
    "google_gemini_code_repository_index",
    "google_memcache_instance",
    "google_oracle_database_odb_network",
    "google_oracle_database_odb_subnet",
    "google_storage_batch_operations_job",
    "google_storage_insights_report_config",
    "google_storage_managed_folder",
    "google_workflows_workflow",
    "vault_transform_transformation",
};

// Their creates write over what others have put there.
constexpr std::string_view kOverwritingTypes[] = {
    "aws_s3_bucket_object", "aws_s3_object",   "google_storage_bucket_object",
    "vault_generic_secret", "vault_kv_secret", "vault_kv_secret_v2",
};

// A provider guards the deletion of what holds data, or offers to keep a copy.
bool has_sign_of_data(const SchemaBlock& schema) {
  static const RE2 kSign(
      "delet(e|ion)_protection(_enabled)?|termination_protection.*|deletion_allowed|force_destroy|"
      "prevent_destroy_if_not_empty|archive_on_destroy|(skip_)?final_(snapshot|backup).*|backup_retention_.*|"
      "point_in_time_recovery.*|purge_protection_enabled|soft_delete_.*|(deletion|recovery)_window_in_days|"
      "data_retention_time_in_days");
  const auto is_sign = [](const auto& member) { return RE2::FullMatch(member.name, kSign); };
  return std::ranges::any_of(schema.attributes, is_sign) || std::ranges::any_of(schema.blocks, is_sign);
}

// A type that takes a secret as an argument only stores it.
bool generates_secret(std::string_view type, const SchemaBlock& schema) {
  static const RE2 kCredential(".*_(key|token|password|credentials?|secret)");
  const auto has_secret = [&](bool is_result) {
    return std::ranges::any_of(schema.attributes, [&](const SchemaAttribute& attribute) {
      return attribute.sensitive && (is_result ? attribute.computed_only() : !attribute.computed);
    });
  };
  return RE2::FullMatch(std::string(type), kCredential) && has_secret(true) && !has_secret(false);
}

}  // namespace

std::optional<Stake> declared_stake(std::string_view type, const DestroyPolicy& policy) {
  for (const std::string_view entry : policy.data_types) {
    if (entry == type) return Stake::Data;
    if (entry.starts_with('!') && entry.substr(1) == type) return Stake::None;
  }
  return std::nullopt;
}

Stake stake_of_type(std::string_view type, const SchemaBlock* schema, const DestroyPolicy& policy) {
  if (const std::optional<Stake> declared = declared_stake(type, policy)) return *declared;
  const std::string_view name = preflight::without_first_version(type);
  const auto is_in = [&](const auto& types) { return std::ranges::count(types, name) > 0; };
  if (is_in(kDataTypes)) return Stake::Data;
  if (is_in(kExpiringTypes)) return Stake::Expiring;
  if (is_in(kSecretTypes)) return Stake::Secret;
  if (schema == nullptr || is_in(kRestorableTypes)) return Stake::None;
  if (has_sign_of_data(*schema)) return Stake::Data;
  return generates_secret(name, *schema) ? Stake::Secret : Stake::None;
}

Stake stake_of_overwrite(std::string_view type, const DestroyPolicy& policy) {
  return declared_stake(type, policy)
      .value_or(std::ranges::count(kOverwritingTypes, type) > 0 ? Stake::Data : Stake::None);
}

bool is_safe_to_create_twice(std::string_view provider) {
  return provider.ends_with("/hashicorp/local") || provider.ends_with("/hashicorp/time");
}

}  // namespace pravo::runtime

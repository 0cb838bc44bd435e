# Fixed limits from Google Cloud's API reference, which the provider does not validate.
# tests/e2e/check/run_fixed_limits.py has a value on each side of each limit.

# International characters are allowed, so this lists the ASCII characters that are not.
must_hold "google-label-text" {
  targets = [
    "google_bigquery_dataset.labels",
    "google_compute_disk.labels",
    "google_compute_instance.labels",
    "google_container_cluster.resource_labels",
    "google_project.labels",
    "google_pubsub_topic.labels",
    "google_storage_bucket.labels",
  ]
  severity  = "warning"
  condition = length(regexall("[ -,./:-^`{-~]", join("", concat(keys(value), compact(values(value)))))) == 0
  message   = "Google Cloud accepts only lowercase letters, digits, underscores and hyphens in a label"
}

must_hold "google-identity-pool-display-name" {
  targets = [
    "google_iam_workload_identity_pool.display_name",
    "google_iam_workload_identity_pool_provider.display_name",
  ]
  severity  = "warning"
  condition = length(value) <= 32
  message   = "this display name can have at most 32 characters"
}

must_hold "google-service-account-display-name" {
  targets   = ["google_service_account.display_name"]
  severity  = "warning"
  condition = length(value) <= 100
  message   = "the display name of a service account can have at most 100 bytes"
}

must_hold "google-connector-name" {
  targets   = ["google_vpc_access_connector.name"]
  severity  = "warning"
  condition = length(value) <= 25
  message   = "the name of a connector can have at most 25 characters"
}

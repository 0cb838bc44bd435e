# Pre-flight rules for hashicorp/google 7. tests/e2e/run/preflight/run_google.py tries them with the real provider on a
# mock of the APIs' documented paths. No row was tried against a real project.
#
# An id also tells whether a planned and a stored object are the same, so `basename` reduces an argument that may be a
# name or a link. The provider plans its default project, except for clusters and sinks, but often not its default
# region or zone. A row does not apply if its id fails for such an argument; `coalesce` makes "" fail as null does.
#
# No row is possible where the API denies the read of an absent object (google_project), or where the stored name is not
# the planned one (google_sql_user: the server fills in the host, and shortens the name of an IAM user).

# Compute Engine: global objects

must_not_exist "google_compute_network" {
  targets   = ["google_compute_network.name"]
  noun      = "network"
  import_id = "projects/${new.project}/global/networks/${value}"
}

must_not_exist "google_compute_firewall" {
  targets   = ["google_compute_firewall.name"]
  noun      = "firewall rule"
  import_id = "projects/${new.project}/global/firewalls/${value}"
}

must_not_exist "google_compute_route" {
  targets   = ["google_compute_route.name"]
  noun      = "route"
  import_id = "projects/${new.project}/global/routes/${value}"
}

must_not_exist "google_compute_global_address" {
  targets   = ["google_compute_global_address.name"]
  noun      = "global address"
  import_id = "projects/${new.project}/global/addresses/${value}"
}

must_not_exist "google_compute_global_forwarding_rule" {
  targets   = ["google_compute_global_forwarding_rule.name"]
  noun      = "global forwarding rule"
  import_id = "projects/${new.project}/global/forwardingRules/${value}"
}

must_not_exist "google_compute_backend_service" {
  targets   = ["google_compute_backend_service.name"]
  noun      = "backend service"
  import_id = "projects/${new.project}/global/backendServices/${value}"
}

must_not_exist "google_compute_health_check" {
  targets   = ["google_compute_health_check.name"]
  noun      = "health check"
  import_id = "projects/${new.project}/global/healthChecks/${value}"
}

must_not_exist "google_compute_url_map" {
  targets   = ["google_compute_url_map.name"]
  noun      = "URL map"
  import_id = "projects/${new.project}/global/urlMaps/${value}"
}

must_not_exist "google_compute_target_http_proxy" {
  targets   = ["google_compute_target_http_proxy.name"]
  noun      = "target HTTP proxy"
  import_id = "projects/${new.project}/global/targetHttpProxies/${value}"
}

must_not_exist "google_compute_target_https_proxy" {
  targets   = ["google_compute_target_https_proxy.name"]
  noun      = "target HTTPS proxy"
  import_id = "projects/${new.project}/global/targetHttpsProxies/${value}"
}

must_not_exist "google_compute_instance_template" {
  targets   = ["google_compute_instance_template.name"]
  noun      = "instance template"
  import_id = "projects/${new.project}/global/instanceTemplates/${value}"
}

must_not_exist "google_compute_ssl_certificate" {
  targets   = ["google_compute_ssl_certificate.name", "google_compute_managed_ssl_certificate.name"]
  noun      = "SSL certificate"
  import_id = "projects/${new.project}/global/sslCertificates/${value}"
}

# Compute Engine: objects of a region

must_not_exist "google_compute_subnetwork" {
  targets   = ["google_compute_subnetwork.name"]
  noun      = "subnetwork"
  import_id = "projects/${new.project}/regions/${basename(coalesce(new.region))}/subnetworks/${value}"
}

must_not_exist "google_compute_address" {
  targets   = ["google_compute_address.name"]
  noun      = "address"
  import_id = "projects/${new.project}/regions/${basename(coalesce(new.region))}/addresses/${value}"
}

must_not_exist "google_compute_router" {
  targets   = ["google_compute_router.name"]
  noun      = "router"
  import_id = "projects/${new.project}/regions/${basename(coalesce(new.region))}/routers/${value}"
}

must_not_exist "google_compute_router_nat" {
  targets   = ["google_compute_router_nat.name"]
  noun      = "NAT gateway"
  import_id = "${new.project}/${basename(coalesce(new.region))}/${basename(new.router)}/${value}"
}

must_not_exist "google_compute_vpn_tunnel" {
  targets   = ["google_compute_vpn_tunnel.name"]
  noun      = "VPN tunnel"
  import_id = "projects/${new.project}/regions/${basename(coalesce(new.region))}/vpnTunnels/${value}"
}

must_not_exist "google_compute_forwarding_rule" {
  targets   = ["google_compute_forwarding_rule.name"]
  noun      = "forwarding rule"
  import_id = "projects/${new.project}/regions/${basename(coalesce(new.region))}/forwardingRules/${value}"
}

must_not_exist "google_compute_region_backend_service" {
  targets   = ["google_compute_region_backend_service.name"]
  noun      = "backend service"
  import_id = "projects/${new.project}/regions/${basename(coalesce(new.region))}/backendServices/${value}"
}

must_not_exist "google_compute_region_health_check" {
  targets   = ["google_compute_region_health_check.name"]
  noun      = "health check"
  import_id = "projects/${new.project}/regions/${basename(coalesce(new.region))}/healthChecks/${value}"
}

must_not_exist "google_compute_region_network_endpoint_group" {
  targets   = ["google_compute_region_network_endpoint_group.name"]
  noun      = "network endpoint group"
  import_id = "projects/${new.project}/regions/${basename(coalesce(new.region))}/networkEndpointGroups/${value}"
}

must_not_exist "google_compute_region_instance_group_manager" {
  targets   = ["google_compute_region_instance_group_manager.name"]
  noun      = "managed instance group"
  import_id = "projects/${new.project}/regions/${basename(coalesce(new.region))}/instanceGroupManagers/${value}"
}

# Compute Engine: objects of a zone

must_not_exist "google_compute_instance" {
  targets   = ["google_compute_instance.name"]
  noun      = "instance"
  import_id = "projects/${new.project}/zones/${basename(coalesce(new.zone))}/instances/${value}"
}

must_not_exist "google_compute_disk" {
  targets   = ["google_compute_disk.name"]
  noun      = "disk"
  import_id = "projects/${new.project}/zones/${basename(coalesce(new.zone))}/disks/${value}"
}

must_not_exist "google_compute_instance_group_manager" {
  targets   = ["google_compute_instance_group_manager.name"]
  noun      = "managed instance group"
  import_id = "projects/${new.project}/zones/${basename(coalesce(new.zone))}/instanceGroupManagers/${value}"
}

# Containers and functions

must_not_exist "google_container_cluster" {
  targets   = ["google_container_cluster.name"]
  noun      = "cluster"
  missing   = "Error 404"
  import_id = "projects/${coalesce(new.project)}/locations/${coalesce(new.location)}/clusters/${value}"
}

# `cluster` is a name, or an id whose project and location take precedence.
must_not_exist "google_container_node_pool" {
  targets = ["google_container_node_pool.name"]
  noun    = "node pool"
  missing = "Error 404"
  import_id = format("%s/nodePools/%s", try(
    regex("projects/[^/]+/locations/[^/]+/clusters/[^/]+", new.cluster),
    "projects/${new.project}/locations/${coalesce(new.location)}/clusters/${new.cluster}",
  ), value)
}

# Both versions of the API serve the same services. Only the type of the first has `metadata`.
must_not_exist "google_cloud_run_v2_service" {
  targets = ["google_cloud_run_v2_service.name", "google_cloud_run_service.name"]
  noun    = "service"
  key     = "${self.project}/${self.location}/${basename(value)}"
  import_id = (contains(keys(new), "metadata")
    ? "locations/${new.location}/namespaces/${new.project}/services/${value}"
    : "projects/${new.project}/locations/${new.location}/services/${basename(value)}"
  )
}

must_not_exist "google_cloud_run_v2_job" {
  targets   = ["google_cloud_run_v2_job.name"]
  noun      = "job"
  import_id = "projects/${new.project}/locations/${new.location}/jobs/${basename(value)}"
}

must_not_exist "google_cloudfunctions2_function" {
  targets   = ["google_cloudfunctions2_function.name"]
  noun      = "function"
  import_id = "projects/${new.project}/locations/${new.location}/functions/${basename(value)}"
}

must_not_exist "google_artifact_registry_repository" {
  targets   = ["google_artifact_registry_repository.repository_id"]
  noun      = "repository"
  import_id = "projects/${new.project}/locations/${lower(coalesce(new.location))}/repositories/${value}"
}

# Storage and databases

must_not_exist "google_storage_bucket" {
  targets   = ["google_storage_bucket.name"]
  noun      = "bucket"
  global    = true
  taken     = "Error 403"
  import_id = value
}

# The create overwrites the object. The type cannot be imported.
must_not_exist "google_storage_bucket_object" {
  targets   = ["google_storage_bucket_object.name"]
  noun      = "object"
  severity  = "warning"
  data      = "google_storage_bucket_object"
  arguments = { bucket = new.bucket, name = value }
  missing   = "Error 404"
}

must_not_exist "google_sql_database_instance" {
  targets   = ["google_sql_database_instance.name"]
  noun      = "database instance"
  import_id = "projects/${new.project}/instances/${value}"
}

# While the instance is stopped, the provider answers for any name without asking for the database.
must_not_exist "google_sql_database" {
  targets   = ["google_sql_database.name"]
  noun      = "database"
  missing   = "Error 404"
  exists    = found.self_link != null
  import_id = "projects/${new.project}/instances/${new.instance}/databases/${value}"
}

must_not_exist "google_bigquery_dataset" {
  targets   = ["google_bigquery_dataset.dataset_id"]
  noun      = "dataset"
  import_id = "projects/${new.project}/datasets/${value}"
}

must_not_exist "google_bigquery_table" {
  targets   = ["google_bigquery_table.table_id"]
  noun      = "table"
  import_id = "projects/${new.project}/datasets/${new.dataset_id}/tables/${value}"
}

# Identities, keys and secrets

# The accounts of the project `example.com:app` are at `app.example.com.iam.gserviceaccount.com`.
must_not_exist "google_service_account" {
  targets = ["google_service_account.account_id"]
  noun    = "service account"
  when    = new.create_ignore_already_exists != true
  import_id = format(
    "projects/%s/serviceAccounts/%s@%s.iam.gserviceaccount.com",
    new.project, value, join(".", reverse(split(":", new.project))),
  )
}

# The create restores a deleted role.
must_not_exist "google_project_iam_custom_role" {
  targets   = ["google_project_iam_custom_role.role_id"]
  noun      = "role"
  exists    = found.deleted != true
  import_id = "projects/${new.project}/roles/${value}"
}

must_not_exist "google_iam_workload_identity_pool" {
  targets   = ["google_iam_workload_identity_pool.workload_identity_pool_id"]
  noun      = "workload identity pool"
  import_id = "projects/${new.project}/locations/global/workloadIdentityPools/${value}"
}

must_not_exist "google_kms_key_ring" {
  targets   = ["google_kms_key_ring.name"]
  noun      = "key ring"
  import_id = "projects/${new.project}/locations/${new.location}/keyRings/${value}"
}

# `key_ring` is an id, or PROJECT/LOCATION/NAME. The form LOCATION/NAME does not tell the project.
must_not_exist "google_kms_crypto_key" {
  targets = ["google_kms_crypto_key.name"]
  noun    = "key"
  import_id = format("projects/%s/locations/%s/keyRings/%s/cryptoKeys/%s", regex(
    "^(?:projects/)?([^/]+)/(?:locations/)?([^/]+)/(?:keyRings/)?([^/]+)/([^/]+)$", "${new.key_ring}/${value}",
  )...)
}

must_not_exist "google_secret_manager_secret" {
  targets   = ["google_secret_manager_secret.secret_id"]
  noun      = "secret"
  import_id = "projects/${new.project}/secrets/${value}"
}

# DNS

must_not_exist "google_dns_managed_zone" {
  targets   = ["google_dns_managed_zone.name"]
  noun      = "zone"
  import_id = "projects/${new.project}/managedZones/${value}"
}

# The create replaces the records of that name and type.
must_not_exist "google_dns_record_set" {
  targets   = ["google_dns_record_set.name"]
  noun      = "record set"
  severity  = "warning"
  import_id = "projects/${new.project}/managedZones/${basename(new.managed_zone)}/rrsets/${lower(value)}/${new.type}"
}

# Messages, schedules and logs

must_not_exist "google_pubsub_topic" {
  targets   = ["google_pubsub_topic.name"]
  noun      = "topic"
  import_id = "projects/${new.project}/topics/${basename(value)}"
}

must_not_exist "google_pubsub_subscription" {
  targets   = ["google_pubsub_subscription.name"]
  noun      = "subscription"
  import_id = "projects/${new.project}/subscriptions/${basename(value)}"
}

must_not_exist "google_cloud_scheduler_job" {
  targets   = ["google_cloud_scheduler_job.name"]
  noun      = "job"
  import_id = "projects/${new.project}/locations/${coalesce(new.region)}/jobs/${basename(value)}"
}

# A name may contain slashes, so a space ends the project.
must_not_exist "google_logging_metric" {
  targets   = ["google_logging_metric.name"]
  noun      = "metric"
  import_id = "${new.project} ${value}"
}

# The create takes over an existing sink, which is the way to manage the two that every project has.
must_not_exist "google_logging_project_sink" {
  targets   = ["google_logging_project_sink.name"]
  noun      = "sink"
  severity  = "warning"
  when      = !contains(["_Default", "_Required"], value)
  import_id = "projects/${coalesce(new.project)}/sinks/${value}"
}

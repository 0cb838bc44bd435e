# Pre-flight rules for hashicorp/kubernetes 3. tests/e2e/run/preflight/run_kubernetes.py tries them on an API server.
#
# The API refuses every second create. Types whose API version Kubernetes no longer serves have no row.

# Objects of the cluster

must_not_exist "kubernetes_namespace_v1" {
  targets = ["kubernetes_namespace_v1.metadata.name", "kubernetes_namespace.metadata.name"]
  noun    = "namespace"
}

must_not_exist "kubernetes_api_service_v1" {
  targets = ["kubernetes_api_service_v1.metadata.name", "kubernetes_api_service.metadata.name"]
  noun    = "API service"
}

must_not_exist "kubernetes_cluster_role_v1" {
  targets = ["kubernetes_cluster_role_v1.metadata.name", "kubernetes_cluster_role.metadata.name"]
  noun    = "cluster role"
}

must_not_exist "kubernetes_cluster_role_binding_v1" {
  targets = ["kubernetes_cluster_role_binding_v1.metadata.name", "kubernetes_cluster_role_binding.metadata.name"]
  noun    = "cluster role binding"
}

must_not_exist "kubernetes_csi_driver_v1" {
  targets = ["kubernetes_csi_driver_v1.metadata.name"]
  noun    = "CSI driver"
}

must_not_exist "kubernetes_ingress_class_v1" {
  targets = ["kubernetes_ingress_class_v1.metadata.name", "kubernetes_ingress_class.metadata.name"]
  noun    = "ingress class"
}

must_not_exist "kubernetes_mutating_webhook_configuration_v1" {
  targets = [
    "kubernetes_mutating_webhook_configuration_v1.metadata.name",
    "kubernetes_mutating_webhook_configuration.metadata.name",
  ]
  noun = "mutating webhook configuration"
}

must_not_exist "kubernetes_validating_webhook_configuration_v1" {
  targets = [
    "kubernetes_validating_webhook_configuration_v1.metadata.name",
    "kubernetes_validating_webhook_configuration.metadata.name",
  ]
  noun = "validating webhook configuration"
}

must_not_exist "kubernetes_validating_admission_policy_v1" {
  targets = ["kubernetes_validating_admission_policy_v1.metadata.name"]
  noun    = "validating admission policy"
}

must_not_exist "kubernetes_persistent_volume_v1" {
  targets = ["kubernetes_persistent_volume_v1.metadata.name", "kubernetes_persistent_volume.metadata.name"]
  noun    = "persistent volume"
}

must_not_exist "kubernetes_priority_class_v1" {
  targets = ["kubernetes_priority_class_v1.metadata.name", "kubernetes_priority_class.metadata.name"]
  noun    = "priority class"
}

must_not_exist "kubernetes_runtime_class_v1" {
  targets = ["kubernetes_runtime_class_v1.metadata.name"]
  noun    = "runtime class"
}

must_not_exist "kubernetes_storage_class_v1" {
  targets = ["kubernetes_storage_class_v1.metadata.name", "kubernetes_storage_class.metadata.name"]
  noun    = "storage class"
}

# Objects of a namespace

must_not_exist "kubernetes_config_map_v1" {
  targets   = ["kubernetes_config_map_v1.metadata.name", "kubernetes_config_map.metadata.name"]
  noun      = "config map"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_cron_job_v1" {
  targets   = ["kubernetes_cron_job_v1.metadata.name"]
  noun      = "cron job"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_daemon_set_v1" {
  targets   = ["kubernetes_daemon_set_v1.metadata.name", "kubernetes_daemonset.metadata.name"]
  noun      = "daemon set"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_deployment_v1" {
  targets   = ["kubernetes_deployment_v1.metadata.name", "kubernetes_deployment.metadata.name"]
  noun      = "deployment"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_endpoints_v1" {
  targets   = ["kubernetes_endpoints_v1.metadata.name", "kubernetes_endpoints.metadata.name"]
  noun      = "list of endpoints"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_horizontal_pod_autoscaler_v2" {
  targets = [
    "kubernetes_horizontal_pod_autoscaler_v2.metadata.name",
    "kubernetes_horizontal_pod_autoscaler_v1.metadata.name",
    "kubernetes_horizontal_pod_autoscaler.metadata.name",
  ]
  noun      = "horizontal pod autoscaler"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_ingress_v1" {
  targets   = ["kubernetes_ingress_v1.metadata.name"]
  noun      = "ingress"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_job_v1" {
  targets   = ["kubernetes_job_v1.metadata.name", "kubernetes_job.metadata.name"]
  noun      = "job"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_limit_range_v1" {
  targets   = ["kubernetes_limit_range_v1.metadata.name", "kubernetes_limit_range.metadata.name"]
  noun      = "limit range"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_network_policy_v1" {
  targets   = ["kubernetes_network_policy_v1.metadata.name", "kubernetes_network_policy.metadata.name"]
  noun      = "network policy"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_persistent_volume_claim_v1" {
  targets = [
    "kubernetes_persistent_volume_claim_v1.metadata.name",
    "kubernetes_persistent_volume_claim.metadata.name",
  ]
  noun      = "persistent volume claim"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_pod_v1" {
  targets   = ["kubernetes_pod_v1.metadata.name", "kubernetes_pod.metadata.name"]
  noun      = "pod"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_pod_disruption_budget_v1" {
  targets   = ["kubernetes_pod_disruption_budget_v1.metadata.name"]
  noun      = "pod disruption budget"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_replication_controller_v1" {
  targets = [
    "kubernetes_replication_controller_v1.metadata.name",
    "kubernetes_replication_controller.metadata.name",
  ]
  noun      = "replication controller"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_resource_quota_v1" {
  targets   = ["kubernetes_resource_quota_v1.metadata.name", "kubernetes_resource_quota.metadata.name"]
  noun      = "resource quota"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_role_v1" {
  targets   = ["kubernetes_role_v1.metadata.name", "kubernetes_role.metadata.name"]
  noun      = "role"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_role_binding_v1" {
  targets   = ["kubernetes_role_binding_v1.metadata.name", "kubernetes_role_binding.metadata.name"]
  noun      = "role binding"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_secret_v1" {
  targets   = ["kubernetes_secret_v1.metadata.name", "kubernetes_secret.metadata.name"]
  noun      = "secret"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_service_v1" {
  targets   = ["kubernetes_service_v1.metadata.name", "kubernetes_service.metadata.name"]
  noun      = "service"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_service_account_v1" {
  targets   = ["kubernetes_service_account_v1.metadata.name", "kubernetes_service_account.metadata.name"]
  noun      = "service account"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

must_not_exist "kubernetes_stateful_set_v1" {
  targets   = ["kubernetes_stateful_set_v1.metadata.name", "kubernetes_stateful_set.metadata.name"]
  noun      = "stateful set"
  import_id = "${coalesce(new.metadata[0].namespace, "default")}/${value}"
}

# The type has no import.
must_not_exist "kubernetes_endpoint_slice_v1" {
  targets = ["kubernetes_endpoint_slice_v1.metadata.name"]
  noun    = "endpoint slice"
  data    = "kubernetes_resources"
  arguments = {
    api_version    = "discovery.k8s.io/v1"
    kind           = "EndpointSlice"
    namespace      = coalesce(new.metadata[0].namespace, "default")
    field_selector = "metadata.name=${value}"
  }
  exists = length(found.objects) > 0
}

# `kubernetes_resource` gives no valid answer for an absent object, so this reads a list.
must_not_exist "kubernetes_manifest" {
  targets = ["kubernetes_manifest.manifest.metadata.name"]
  noun    = "object"
  data    = "kubernetes_resources"
  arguments = {
    api_version    = new.manifest.apiVersion
    kind           = new.manifest.kind
    namespace      = try(new.manifest.metadata.namespace, null)
    field_selector = "metadata.name=${value}"
  }
  # All versions of an API group serve the same objects.
  key = jsonencode([
    replace(self.manifest.apiVersion, "/[^/]+$/", ""), self.manifest.kind,
    try(self.manifest.metadata.namespace, null), value
  ])
  exists = length(found.objects) > 0
  import_id = join(",", compact([
    "apiVersion=${new.manifest.apiVersion}", "kind=${new.manifest.kind}",
    try("namespace=${new.manifest.metadata.namespace}", ""), "name=${value}"
  ]))
}

#!/usr/bin/env python3
# ctest-labels: soak
# ctest-timeout: 900
"""The catalogue for Kubernetes, with the real provider, kube-apiserver and etcd."""
import unittest

import catalogue_rows
import servers
from server_catalogue import SECRET, ServerCatalogue

LABELS = {"app": "a"}
POD = {"container": {"name": "a", "image": "a"}}
TEMPLATE = {"metadata": {"labels": LABELS}, "spec": POD}
WORKLOAD = {"selector": {"match_labels": LABELS}, "template": TEMPLATE}
JOB = {"template": {"metadata": {}, "spec": POD | {"restart_policy": "Never"}}}
RULE = {"rule": {"api_groups": [""], "resources": ["pods"], "verbs": ["get"]}}
BINDING = {"role_ref": {"api_group": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "view"},
           "subject": {"kind": "User", "name": "a"}}
NO_RESOURCE = {"api_groups": ["none.test"], "api_versions": ["v1"], "operations": ["CREATE"], "resources": ["none"]}
WEBHOOK = {"webhook": {"name": "a.example.test", "admission_review_versions": ["v1"], "side_effects": "None",
                       "client_config": {"url": "https://127.0.0.1:1"}, "rule": NO_RESOURCE}}
MATCH = {"match_constraints": {"resource_rules": [NO_RESOURCE]}}
STORAGE = {"storage": "1Gi"}
# By the name of the row. The types of one row take the same arguments.
OF_CLUSTER = {
    "namespace_v1": {},
    "api_service_v1": {"metadata": {"name": "v1.@.test"}, "spec": {
        "group": "@.test", "version": "v1", "group_priority_minimum": 1, "version_priority": 1}},
    "cluster_role_v1": RULE,
    "cluster_role_binding_v1": BINDING,
    "csi_driver_v1": {"spec": {"attach_required": False}},
    "ingress_class_v1": {"spec": {"controller": "example.test/a"}},
    "mutating_webhook_configuration_v1": WEBHOOK,
    "validating_webhook_configuration_v1": WEBHOOK,
    "validating_admission_policy_v1": {"spec": MATCH | {
        "failure_policy": "Ignore", "audit_annotations": [{"key": "a", "value_expression": "'a'"}],
        "validations": [{"expression": "true", "message": "a"}]}},
    "persistent_volume_v1": {"spec": {"access_modes": ["ReadWriteOnce"], "capacity": STORAGE,
                                      "persistent_volume_source": {"host_path": {"path": "/a"}}}},
    "priority_class_v1": {"value": 1},
    "runtime_class_v1": {"handler": "a"},
    "storage_class_v1": {"storage_provisioner": "a"},
    "manifest": {"manifest": {"apiVersion": "v1", "kind": "ConfigMap", "data": {"key": SECRET},
                              "metadata": {"name": "@", "namespace": "parent"}}},
}
OF_NAMESPACE = {
    "config_map_v1": {"metadata": {"name": "@"}},  # in `default`
    "cron_job_v1": {"spec": {"schedule": "0 0 * * *", "job_template": {"metadata": {}, "spec": JOB}}},
    "daemon_set_v1": {"spec": WORKLOAD, "wait_for_rollout": False},
    "deployment_v1": {"spec": WORKLOAD, "wait_for_rollout": False},
    "endpoint_slice_v1": {"address_type": "IPv4", "endpoint": {"addresses": ["192.0.2.1"]},
                          "port": {"port": "80", "app_protocol": "http"}},
    "endpoints_v1": {},
    "horizontal_pod_autoscaler_v2": {"spec": {"max_replicas": 2, "scale_target_ref": {
        "api_version": "apps/v1", "kind": "Deployment", "name": "a"}}},
    "ingress_v1": {"spec": {"default_backend": {"service": {"name": "a", "port": {"number": 80}}}}},
    "job_v1": {"spec": JOB, "wait_for_completion": False},
    "limit_range_v1": {},
    "network_policy_v1": {"spec": {"pod_selector": {}, "policy_types": ["Ingress"]}},
    "persistent_volume_claim_v1": {"wait_until_bound": False, "spec": {"access_modes": ["ReadWriteOnce"],
                                                                       "resources": {"requests": STORAGE}}},
    "pod_v1": {"spec": POD, "target_state": ["Pending"]},
    "pod_disruption_budget_v1": {"spec": {"max_unavailable": "1", "selector": {"match_labels": LABELS}}},
    "replication_controller_v1": {"spec": {"replicas": 0, "selector": LABELS, "template": TEMPLATE}},
    "resource_quota_v1": {},
    "role_v1": RULE,
    "role_binding_v1": BINDING,
    "secret_v1": {"data": {"key": SECRET}},
    "service_v1": {"spec": {"port": {"port": 80}}},
    "service_account_v1": {},
    "stateful_set_v1": {"spec": WORKLOAD | {"service_name": "a"}, "wait_for_rollout": False},
}


def arguments_of(row):
    name = row.name.removeprefix("kubernetes_")
    if name in OF_NAMESPACE:
        return {"metadata": {"name": "@", "namespace": "parent"}} | OF_NAMESPACE[name]
    return ({} if name == "manifest" else {"metadata": {"name": "@"}}) | OF_CLUSTER[name]


class Kubernetes(ServerCatalogue):
    providers = ("kubernetes",)
    parents = {"kubernetes_namespace_v1": {"parent": {"metadata": {"name": "parent"}}}}
    objects = {kind: arguments_of(row) for row in catalogue_rows.rows("must_not_exist", "kubernetes")
               for kind in row.types}

    def create(self, kinds):
        # The provider would wait for a controller to make a volume available.
        volumes = [kind for kind in kinds if kind.removesuffix("_v1") == "kubernetes_persistent_volume"]
        for kind in volumes:
            self.server.call("POST", "/api/v1/persistentvolumes", {
                "metadata": {"name": self.name_of(kind, "taken")},
                "spec": {"accessModes": ["ReadWriteOnce"], "capacity": STORAGE, "hostPath": {"path": "/a"}}})
        super().create([kind for kind in kinds if kind not in volumes])

    def test_catalogue(self):
        self.server = self.enterContext(servers.Kubernetes(self.enterContext(servers.Etcd())))
        self.settings = {"host": self.server.url, "token": self.server.token,
                         "cluster_ca_certificate": (self.server.path / "apiserver.crt").read_text()}
        self.check_catalogue()


if __name__ == "__main__":
    unittest.main()

"""An object of each type in the catalogue for Google Cloud. `NAME` stands for its name.

The paths are those of the `get` methods in the APIs' discovery documents, after a segment for the host (see
mock_google.py). The documents have only what the provider needs.
"""
import dataclasses
import json

# None of these is a default of the provider, so an id that leaves one out is looked up in the wrong place.
PROJECT, REGION, ZONE = "own-project", "europe-west1", "europe-west1-b"
IN_PROJECT = f"projects/{PROJECT}"
IN_LOCATION = f"{IN_PROJECT}/locations/{REGION}"
LINK = f"https://www.googleapis.com/compute/v1/{IN_PROJECT}"


@dataclasses.dataclass
class Object:
    path: str
    arguments: dict
    document: dict  # what the API has at `path`
    also_read: dict = dataclasses.field(default_factory=dict)  # documents by path, such as a parent
    empty: dict = None  # for a path that lists objects: its document while the name is free
    spelling: dict = dataclasses.field(default_factory=dict)  # other arguments that mean the same object

    def named(self, name):
        return Object(**json.loads(json.dumps(dataclasses.asdict(self)).replace("NAME", name)))


def compute(scope, collection, document=None, **arguments):
    """The API gives the region or the zone as a link, and a configuration may do so too."""
    place = {"global": {}, "region": {"region": REGION}, "zone": {"zone": ZONE}}[scope]
    within = f"{scope}s/{place[scope]}" if place else scope
    links = {name: f"{LINK}/{within}" for name in place}
    return Object(f"compute/compute/v1/{IN_PROJECT}/{within}/{collection}/NAME",
                  {"project": PROJECT, "name": "NAME"} | place | arguments,
                  {"name": "NAME", "selfLink": f"{LINK}/{within}/{collection}/NAME"} | links | (document or {}),
                  spelling=links)


def resource(api, name, document=None, argument="name", /, **arguments):
    """An object of an API whose `name` is the whole resource name."""
    return Object(f"{api}/{name}", {"project": PROJECT, argument: "NAME"} | arguments,
                  {"name": name} | (document or {}))


def changed(it, **fields):
    return dataclasses.replace(it, **fields)


NETWORK = f"{LINK}/global/networks/parent"
ROUTER = f"{LINK}/regions/{REGION}/routers/parent"
GROUP = {"base_instance_name": "a", "version": {"instance_template": f"{LINK}/global/instanceTemplates/parent"}}
GROUP_DOCUMENT = {"status": {"isStable": True, "versionTarget": {}, "stateful": {"perInstanceConfigs": {}}}}
MACHINE = {"machineType": "e2-micro", "scheduling": {}, "metadata": {}, "tags": {}}
# A refresh reads a template by its number.
TEMPLATE = {"id": "1", "name": "NAME", "selfLink": f"{LINK}/global/instanceTemplates/NAME", "properties": MACHINE}
CLUSTER = f"{IN_LOCATION}/clusters/parent"
CLUSTER_DOCUMENT = {"name": "NAME", "location": REGION, "status": "RUNNING", "legacyAbac": {}, "networkConfig": {}}
POOL = {"name": "NAME", "status": "RUNNING"}
INSTANCES = f"sqladmin/sql/v1beta4/{IN_PROJECT}/instances"
INSTANCE = {"name": "parent", "region": REGION, "databaseVersion": "POSTGRES_16",
            "settings": {"activationPolicy": "ALWAYS"}}
DATASETS = f"bigquery/bigquery/v2/{IN_PROJECT}/datasets"
ACCOUNT = f"NAME@{PROJECT}.iam.gserviceaccount.com"
IDENTITY_POOL = f"{IN_PROJECT}/locations/global/workloadIdentityPools/NAME"
KEY_RING = f"{IN_LOCATION}/keyRings/parent"
ZONES = f"dns/v1/{IN_PROJECT}/managedZones"
CONTAINER = {"containers": {"image": "a"}}

OBJECTS = {f"google_{kind}": it for kind, it in {
    "compute_network": compute("global", "networks"),
    "compute_firewall": compute("global", "firewalls", network=NETWORK, allow={"protocol": "tcp"},
                                source_ranges=["10.0.0.0/8"]),
    "compute_route": compute("global", "routes", network=NETWORK, dest_range="10.0.0.0/8", next_hop_ip="10.0.0.1"),
    "compute_global_address": compute("global", "addresses"),
    "compute_global_forwarding_rule": compute("global", "forwardingRules", target="all-apis"),
    "compute_backend_service": compute("global", "backendServices"),
    "compute_health_check": compute("global", "healthChecks", tcp_health_check={"port": 80}),
    "compute_url_map": compute("global", "urlMaps", default_service="parent"),
    "compute_target_http_proxy": compute("global", "targetHttpProxies", url_map="parent"),
    "compute_target_https_proxy": compute("global", "targetHttpsProxies", url_map="parent"),
    "compute_instance_template": changed(
        compute("global", "instanceTemplates", TEMPLATE, machine_type="e2-micro", disk={"source": "parent"}),
        also_read={f"compute/compute/v1/{IN_PROJECT}/global/instanceTemplates/1": TEMPLATE}),
    "compute_ssl_certificate": compute("global", "sslCertificates", certificate="a", private_key="a"),
    # It shares its names with the type above.
    "compute_managed_ssl_certificate": compute("global", "sslCertificates").named("NAME-managed"),
    "compute_subnetwork": compute("region", "subnetworks", network=NETWORK, ip_cidr_range="10.0.0.0/24"),
    "compute_address": compute("region", "addresses"),
    "compute_router": compute("region", "routers", network=NETWORK),
    "compute_router_nat": changed(
        compute("region", "routers", router="parent", source_subnetwork_ip_ranges_to_nat="LIST_OF_SUBNETWORKS"),
        path=f"compute/compute/v1/{IN_PROJECT}/regions/{REGION}/routers/parent", spelling={"router": ROUTER},
        document={"name": "parent", "nats": [{"name": "NAME"}]}, empty={"name": "parent", "nats": [{"name": "other"}]}),
    "compute_vpn_tunnel": compute("region", "vpnTunnels", shared_secret="a"),
    "compute_forwarding_rule": compute("region", "forwardingRules"),
    "compute_region_backend_service": compute("region", "backendServices"),
    "compute_region_health_check": compute("region", "healthChecks", tcp_health_check={"port": 80}),
    "compute_region_network_endpoint_group": compute("region", "networkEndpointGroups"),
    "compute_region_instance_group_manager": compute("region", "instanceGroupManagers",
                                                     GROUP_DOCUMENT | {"distributionPolicy": {}}, **GROUP),
    "compute_instance": compute("zone", "instances", MACHINE, machine_type="e2-micro", boot_disk={"source": "parent"},
                                network_interface={"network": NETWORK}),
    "compute_disk": compute("zone", "disks"),
    "compute_instance_group_manager": compute("zone", "instanceGroupManagers", GROUP_DOCUMENT, **GROUP),
    "container_cluster": resource("container/v1", f"{IN_LOCATION}/clusters/NAME", CLUSTER_DOCUMENT, location=REGION),
    "container_node_pool": changed(
        resource("container/v1", f"{CLUSTER}/nodePools/NAME", POOL, location=REGION, cluster="parent"),
        also_read={f"container/v1/{CLUSTER}": CLUSTER_DOCUMENT | {"name": "parent"},
                   f"container/v1/{CLUSTER}/nodePools": {"nodePools": [POOL]}},
        spelling={"cluster": CLUSTER, "project": None, "location": None}),
    "cloud_run_v2_service": resource("run/v2", f"{IN_LOCATION}/services/NAME", location=REGION, template=CONTAINER),
    # It shares its names with the type above.
    "cloud_run_service": Object(
        f"{REGION}-run/apis/serving.knative.dev/v1/namespaces/{PROJECT}/services/NAME-v1",
        {"project": PROJECT, "location": REGION, "name": "NAME-v1"},
        {"metadata": {"name": "NAME-v1", "namespace": PROJECT}, "spec": {}}),
    "cloud_run_v2_job": resource("run/v2", f"{IN_LOCATION}/jobs/NAME", location=REGION,
                                 template={"template": CONTAINER}),
    "cloudfunctions2_function": resource("cloudfunctions/v2", f"{IN_LOCATION}/functions/NAME", location=REGION),
    "artifact_registry_repository": changed(
        resource("artifactregistry/v1", f"{IN_PROJECT}/locations/europe/repositories/NAME", {}, "repository_id",
                 location="europe", format="DOCKER"), spelling={"location": "EUROPE"}),
    "storage_bucket": changed(
        resource("storage/storage/v1", "b/NAME", {"id": "NAME", "name": "NAME", "projectNumber": "1"}, location="EU"),
        spelling={"project": "another-project", "location": "US"}),
    "storage_bucket_object": Object("storage/storage/v1/b/parent/o/folder/NAME",
                                    {"bucket": "parent", "name": "folder/NAME", "content": "a"},
                                    {"bucket": "parent", "name": "folder/NAME", "generation": "1"}),
    "sql_database_instance": Object(
        f"{INSTANCES}/NAME", {"project": PROJECT, "name": "NAME", "database_version": "POSTGRES_16",
                              "settings": {"tier": "db-f1-micro"}}, INSTANCE | {"name": "NAME"}),
    "sql_database": Object(
        f"{INSTANCES}/parent/databases/NAME", {"project": PROJECT, "instance": "parent", "name": "NAME"},
        {"name": "NAME", "instance": "parent",
         "selfLink": f"https://sqladmin.googleapis.com/sql/v1beta4/{IN_PROJECT}/instances/parent/databases/NAME"},
        also_read={f"{INSTANCES}/parent": INSTANCE}),
    "bigquery_dataset": Object(f"{DATASETS}/NAME", {"project": PROJECT, "dataset_id": "NAME"},
                               {"datasetReference": {"projectId": PROJECT, "datasetId": "NAME"},
                                "selfLink": f"https://bigquery.googleapis.com/bigquery/v2/{IN_PROJECT}/datasets/NAME"}),
    "bigquery_table": Object(
        f"{DATASETS}/parent/tables/NAME", {"project": PROJECT, "dataset_id": "parent", "table_id": "NAME"},
        {"tableReference": {"projectId": PROJECT, "datasetId": "parent", "tableId": "NAME"}}),
    "service_account": resource("iam/v1", f"{IN_PROJECT}/serviceAccounts/{ACCOUNT}",
                                {"email": ACCOUNT, "projectId": PROJECT}, "account_id"),
    "project_iam_custom_role": resource("iam/v1", f"{IN_PROJECT}/roles/NAME", {}, "role_id", title="a",
                                        permissions=["iam.roles.get"]),
    "iam_workload_identity_pool": changed(
        resource("iam/v1", IDENTITY_POOL, {"state": "ACTIVE"}, "workload_identity_pool_id"),
        also_read={f"iam/v1/{IDENTITY_POOL}:listAttestationRules": {}}),
    "kms_key_ring": resource("cloudkms/v1", f"{IN_LOCATION}/keyRings/NAME", location=REGION),
    "kms_crypto_key": Object(f"cloudkms/v1/{KEY_RING}/cryptoKeys/NAME", {"key_ring": KEY_RING, "name": "NAME"},
                             {"name": f"{KEY_RING}/cryptoKeys/NAME"},
                             spelling={"key_ring": f"{PROJECT}/{REGION}/parent"}),
    "secret_manager_secret": resource("secretmanager/v1", f"{IN_PROJECT}/secrets/NAME",
                                      {"name": "projects/1/secrets/NAME"}, "secret_id", replication={"auto": {}}),
    "dns_managed_zone": Object(f"{ZONES}/NAME", {"project": PROJECT, "name": "NAME", "dns_name": "example.test."},
                               {"name": "NAME", "dnsName": "example.test."}),
    # The method `list`, with its filters.
    "dns_record_set": Object(
        f"{ZONES}/parent/rrsets?name=NAME.example.test.&type=A",
        {"project": PROJECT, "managed_zone": "parent", "name": "NAME.example.test.", "type": "A",
         "rrdatas": ["192.0.2.1"]},
        {"rrsets": [{"name": "NAME.example.test.", "type": "A"}]}, empty={"rrsets": []},
        spelling={"managed_zone": f"{IN_PROJECT}/managedZones/parent", "name": "NAME.EXAMPLE.test."}),
    "pubsub_topic": changed(resource("pubsub/v1", f"{IN_PROJECT}/topics/NAME"),
                            spelling={"name": f"{IN_PROJECT}/topics/NAME"}),
    "pubsub_subscription": resource("pubsub/v1", f"{IN_PROJECT}/subscriptions/NAME", topic="parent"),
    "cloud_scheduler_job": resource("cloudscheduler/v1", f"{IN_LOCATION}/jobs/NAME", {"state": "ENABLED"},
                                    region=REGION, http_target={"uri": "https://example.test/"}),
    "logging_metric": resource("logging/v2", f"{IN_PROJECT}/metrics/web/NAME", {"name": "web/NAME"}, name="web/NAME",
                               filter="a"),
    "logging_project_sink": resource("logging/v2", f"{IN_PROJECT}/sinks/NAME", {"name": "NAME"},
                                     destination="storage.googleapis.com/parent"),
}.items()}

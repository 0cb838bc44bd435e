"""One object for each type of the catalogue for Azure: its path in the REST API, its arguments, and what is read.

`@` stands for the object's name, and `%40` for `@` itself. Whatever an object lies in is called `parent`.
"""
import dataclasses

from mock_resource_manager import STORAGE_HOSTS, SUBSCRIPTION, TENANT, VAULT

SECRET = "SecretOfTheObject000"  # also valid as Base64
GROUP = f"/subscriptions/{SUBSCRIPTION}/resourceGroups/parent"
IN_GROUP = {"resource_group_name": "parent"}
LOCATED = IN_GROUP | {"location": "westeurope"}


@dataclasses.dataclass
class Object:
    path: str
    arguments: dict
    body: dict = dataclasses.field(default_factory=dict)
    below: dict = dataclasses.field(default_factory=dict)  # what else the provider reads, by the rest of the path
    read_at: str = ""  # if the provider finds the object in a list, or within its parent


def at(path):
    return f"{GROUP}/providers/Microsoft.{path}"


def properties(**values):
    return {"properties": values}


def empty(*paths):
    return dict.fromkeys(paths, {})


def machine(system):
    return properties(hardwareProfile={"vmSize": "Standard_B1s"}, networkProfile={"networkInterfaces": []},
                      storageProfile={"osDisk": {"osType": system, "createOption": "FromImage"}},
                      osProfile={"adminUsername": "someone"})


def scale_set(system):
    return {"sku": {"name": "Standard_B1s", "capacity": 1}} | properties(
        virtualMachineProfile={"osProfile": {f"{system}Configuration": {}}})


def app(plan, **arguments):
    return Object(at("Web/sites/@"), LOCATED | {"service_plan_id": plan, "site_config": {}} | arguments,
                  properties(serverFarmId=plan), {"/config/appsettings/list": properties(KEY=SECRET)} | empty(
                      "/config/web", "/config/authsettings/list", "/config/authsettingsV2/list", "/config/backup/list",
                      "/config/logs", "/config/azurestorageaccounts/list", "/config/connectionstrings/list",
                      "/config/slotConfigNames", "/config/publishingcredentials/list", "/config/metadata/list",
                      "/basicPublishingCredentialsPolicies/ftp", "/basicPublishingCredentialsPolicies/scm"),
                  read_at=GROUP + "/resources")


NETWORK, BALANCER = at("Network/virtualNetworks/parent"), at("Network/loadBalancers/parent")
SUBNET = NETWORK + "/subnets/parent"
POLICY, MACHINE = at("Network/firewallPolicies/parent"), at("Compute/virtualMachines/parent")
CLUSTER, STORAGE = at("ContainerService/managedClusters/parent"), at("Storage/storageAccounts/parent")
POSTGRESQL, SQL = at("DBforPostgreSQL/flexibleServers/parent"), at("Sql/servers/parent")
COSMOS = at("DocumentDB/databaseAccounts/parent")
LINUX_PLAN, WINDOWS_PLAN = at("Web/serverFarms/linux"), at("Web/serverFarms/windows")
# The plan of a function app reads its service plan, with or without pre-flight checks.
PLANS = {LINUX_PLAN: {"kind": "linux"}, WINDOWS_PLAN: {"kind": "app"}}
ENDPOINTS = properties(primaryEndpoints={service: f"https://{host}/" for service, host in STORAGE_HOSTS.items()})
PARENTS = empty(GROUP, NETWORK, POLICY, MACHINE, POSTGRESQL, SQL) | {
    BALANCER: properties(frontendIPConfigurations=[{"name": "a", "id": BALANCER + "/frontendIPConfigurations/a"}]),
    CLUSTER: properties(agentPoolProfiles=[{"name": "a", "type": "VirtualMachineScaleSets"}]),
    STORAGE: ENDPOINTS,
    f"/subscriptions/{SUBSCRIPTION}/providers/Microsoft.Storage/storageAccounts": {
        "value": [{"id": STORAGE, "name": "parent"} | ENDPOINTS]},
    COSMOS: properties(capabilities=[{"name": "EnableServerless"}])}

LOGIN = {"admin_username": "someone", "admin_password": "Pass-word-1"}
IMAGE = {"os_disk": {"caching": "None", "storage_account_type": "Standard_LRS"},
         "source_image_reference": {"publisher": "a", "offer": "a", "sku": "a", "version": "latest"}}
INTERFACES = {"network_interface_ids": [at("Network/networkInterfaces/parent")]}
VM = LOCATED | LOGIN | IMAGE | INTERFACES | {"size": "Standard_B1s"}
SCALE_SET = LOCATED | LOGIN | IMAGE | {"sku": "Standard_B1s", "instances": 1,
                                       "network_interface": {"name": "a", "ip_configuration": {"name": "a"}}}
PASSWORD = {"disable_password_authentication": False}
RECORD = IN_GROUP | {"zone_name": "parent.test", "ttl": 60}
ADDRESS = at("Network/publicIPAddresses/parent")

OBJECTS = {f"azurerm_{kind}": each for kind, each in {
    "resource_group": Object(f"/subscriptions/{SUBSCRIPTION}/resourcegroups/@", {"location": "westeurope"}),
    "management_lock": Object(NETWORK + "/providers/Microsoft.Authorization/locks/@",
                              {"scope": NETWORK, "lock_level": "ReadOnly"}),
    "user_assigned_identity": Object(at("ManagedIdentity/userAssignedIdentities/@"), LOCATED),
    "key_vault": Object(at("KeyVault/vaults/@"), LOCATED | {"sku_name": "standard", "tenant_id": TENANT},
                        properties(vaultUri=f"https://{VAULT}/")),

    "virtual_network": Object(at("Network/virtualNetworks/@"), LOCATED | {"address_space": ["10.0.0.0/16"]}),
    "subnet": Object(NETWORK + "/subnets/@",
                     IN_GROUP | {"virtual_network_name": "parent", "address_prefixes": ["10.0.0.0/24"]}),
    "virtual_network_peering": Object(NETWORK + "/virtualNetworkPeerings/@", IN_GROUP | {
        "virtual_network_name": "parent", "remote_virtual_network_id": NETWORK + "2"}),
    "virtual_network_gateway": Object(at("Network/virtualNetworkGateways/@"), LOCATED | {
        "sku": "Basic", "type": "Vpn",
        "ip_configuration": {"subnet_id": NETWORK + "/subnets/GatewaySubnet", "public_ip_address_id": ADDRESS}},
        properties(disableIPSecReplayProtection=False)),
    "public_ip": Object(at("Network/publicIPAddresses/@"), LOCATED | {"allocation_method": "Static"}),
    "network_interface": Object(at("Network/networkInterfaces/@"), LOCATED | {
        "ip_configuration": {"name": "a", "private_ip_address_allocation": "Dynamic", "subnet_id": SUBNET}}),
    "network_security_group": Object(at("Network/networkSecurityGroups/@"), LOCATED),
    "network_security_rule": Object(at("Network/networkSecurityGroups/parent/securityRules/@"), IN_GROUP | {
        "network_security_group_name": "parent", "access": "Deny", "direction": "Inbound", "priority": 100,
        "protocol": "Tcp", "source_port_range": "*", "destination_port_range": "*", "source_address_prefix": "*",
        "destination_address_prefix": "*"}),
    "route_table": Object(at("Network/routeTables/@"), LOCATED),
    "route": Object(at("Network/routeTables/parent/routes/@"), IN_GROUP | {
        "route_table_name": "parent", "address_prefix": "10.0.0.0/8", "next_hop_type": "None"}),
    "nat_gateway": Object(at("Network/natGateways/@"), LOCATED),
    "private_endpoint": Object(at("Network/privateEndpoints/@"), LOCATED | {
        "subnet_id": SUBNET, "private_service_connection": {
            "name": "a", "is_manual_connection": False, "private_connection_resource_id": STORAGE}},
        below={"/privateDnsZoneGroups": {"value": []}}),
    "bastion_host": Object(at("Network/bastionHosts/@"), LOCATED | {"sku": "Developer", "virtual_network_id": NETWORK},
                           {"sku": {"name": "Developer"}} | properties(virtualNetwork={"id": NETWORK})),
    "firewall": Object(at("Network/azureFirewalls/@"), LOCATED | {"sku_name": "AZFW_VNet", "sku_tier": "Standard"},
                       properties(additionalProperties={})),
    "firewall_policy": Object(at("Network/firewallPolicies/@"), LOCATED),
    "firewall_policy_rule_collection_group": Object(POLICY + "/ruleCollectionGroups/@",
                                                    {"firewall_policy_id": POLICY, "priority": 100}),
    "application_gateway": Object(at("Network/applicationGateways/@"), LOCATED | {
        "sku": {"name": "Standard_v2", "tier": "Standard_v2", "capacity": 1},
        "backend_address_pool": {"name": "a"}, "frontend_ip_configuration": {"name": "a"},
        "frontend_port": {"name": "a", "port": 80}, "gateway_ip_configuration": {"name": "a", "subnet_id": SUBNET},
        "backend_http_settings": {"name": "a", "port": 80, "protocol": "Http", "cookie_based_affinity": "Disabled"},
        "http_listener": {"name": "a", "frontend_ip_configuration_name": "a", "frontend_port_name": "a",
                          "protocol": "Http"},
        "request_routing_rule": {"name": "a", "rule_type": "Basic", "http_listener_name": "a", "priority": 1}},
        properties(sku={"name": "Standard_v2", "tier": "Standard_v2", "capacity": 1})),
    "lb": Object(at("Network/loadBalancers/@"), LOCATED),
    "lb_backend_address_pool": Object(BALANCER + "/backendAddressPools/@", {"loadbalancer_id": BALANCER}),
    "lb_probe": Object(BALANCER + "/probes/@", {"loadbalancer_id": BALANCER, "port": 80}, properties(port=80),
                       read_at=BALANCER),
    "lb_rule": Object(BALANCER + "/loadBalancingRules/@", {
        "loadbalancer_id": BALANCER, "frontend_ip_configuration_name": "a", "frontend_port": 80, "backend_port": 80,
        "protocol": "Tcp"}, read_at=BALANCER),

    "dns_zone": Object(at("Network/dnsZones/@.test"), IN_GROUP | {"name": "@.test"},
                       below={"/SOA/%40": properties(SOARecord={})}),
    "dns_a_record": Object(at("Network/dnsZones/parent.test/A/@"), RECORD | {"records": ["192.0.2.1"]}),
    "dns_cname_record": Object(at("Network/dnsZones/parent.test/CNAME/@"), RECORD | {"record": "a.test"}),
    "dns_txt_record": Object(at("Network/dnsZones/parent.test/TXT/@"), RECORD | {"record": {"value": "a"}}),
    "private_dns_zone": Object(at("Network/privateDnsZones/@.test"), IN_GROUP | {"name": "@.test"},
                               below={"/SOA/%40": properties(soaRecord={})}),
    "private_dns_a_record": Object(at("Network/privateDnsZones/parent.test/A/@"), RECORD | {"records": ["192.0.2.1"]}),
    "private_dns_zone_virtual_network_link": Object(
        at("Network/privateDnsZones/parent.test/virtualNetworkLinks/@"),
        IN_GROUP | {"private_dns_zone_name": "parent.test", "virtual_network_id": NETWORK}),

    "linux_virtual_machine": Object(at("Compute/virtualMachines/@"), VM | PASSWORD, machine("Linux")),
    "windows_virtual_machine": Object(at("Compute/virtualMachines/@"), VM, machine("Windows")),
    "virtual_machine": Object(at("Compute/virtualMachines/@"), LOCATED | INTERFACES | {
        "vm_size": "Standard_B1s", "storage_os_disk": {"name": "a", "create_option": "Attach"}}, machine("Linux")),
    "virtual_machine_extension": Object(MACHINE + "/extensions/@", {
        "virtual_machine_id": MACHINE, "publisher": "a", "type": "a", "type_handler_version": "1.0"}),
    "linux_virtual_machine_scale_set": Object(at("Compute/virtualMachineScaleSets/@"), SCALE_SET | PASSWORD,
                                              scale_set("linux")),
    "windows_virtual_machine_scale_set": Object(at("Compute/virtualMachineScaleSets/@"), SCALE_SET,
                                                scale_set("windows")),
    "managed_disk": Object(at("Compute/disks/@"), LOCATED | {
        "create_option": "Empty", "storage_account_type": "Standard_LRS", "disk_size_gb": 1},
        properties(publicNetworkAccess="Enabled")),
    "container_group": Object(at("ContainerInstance/containerGroups/@"), LOCATED | {
        "os_type": "Linux", "container": {"name": "a", "image": "a", "cpu": 1, "memory": 1}}),
    "container_registry": Object(at("ContainerRegistry/registries/@"), LOCATED | {"sku": "Basic"},
                                 {"sku": {"name": "Basic", "tier": "Basic"}}
                                 | properties(publicNetworkAccess="Enabled", zoneRedundancy="Disabled",
                                              adminUserEnabled=False),
                                 {"/replications": {"value": []}}),
    "kubernetes_cluster": Object(at("ContainerService/managedClusters/@"), LOCATED | {
        "dns_prefix": "a", "default_node_pool": {"name": "a", "vm_size": "a"}, "identity": {"type": "SystemAssigned"}},
        properties(agentPoolProfiles=[{"name": "a", "mode": "System"}]),
        empty("/listClusterUserCredential", "/listClusterAdminCredential")),
    "kubernetes_cluster_node_pool": Object(CLUSTER + "/agentPools/@", {"kubernetes_cluster_id": CLUSTER}),

    "service_plan": Object(at("Web/serverfarms/@"), LOCATED | {"os_type": "Linux", "sku_name": "B1"}),
    "linux_web_app": app(LINUX_PLAN),
    "windows_web_app": app(WINDOWS_PLAN),
    "linux_function_app": app(LINUX_PLAN, storage_account_name="parent"),
    "windows_function_app": app(WINDOWS_PLAN, storage_account_name="parent"),

    "storage_account": Object(at("Storage/storageAccounts/@"),
                              LOCATED | {"account_tier": "Standard", "account_replication_type": "LRS"},
                              {"kind": "StorageV2", "sku": {"name": "Standard_LRS", "tier": "Standard"}} | ENDPOINTS,
                              {"/listKeys": {"keys": [{"keyName": "key1", "permissions": "Full", "value": SECRET}]}}
                              | empty("/blobServices/default", "/fileServices/default")),
    "storage_container": Object(STORAGE + "/blobServices/default/containers/@", {"storage_account_id": STORAGE}),
    "storage_share": Object(STORAGE + "/fileServices/default/shares/@", {"storage_account_id": STORAGE, "quota": 1}),

    "postgresql_flexible_server": Object(at("DBforPostgreSQL/flexibleServers/@"), LOCATED),
    "postgresql_flexible_server_database": Object(POSTGRESQL + "/databases/@", {"server_id": POSTGRESQL}),
    "mssql_server": Object(at("Sql/servers/@"), LOCATED | {
        "version": "12.0", "administrator_login": "someone", "administrator_login_password": "Pass-word-1"},
        below=empty("/connectionPolicies/default", "/sqlVulnerabilityAssessments/default")
        | {"/restorableDroppedDatabases": {"value": []}}),
    "mssql_database": Object(SQL + "/databases/@", {"server_id": SQL}, below=empty(
        "/securityAlertPolicies/default", "/backupLongTermRetentionPolicies/default",
        "/backupShortTermRetentionPolicies/default", "/geoBackupPolicies/default")
        | {"/transparentDataEncryption/current": properties(state="Enabled"), "/replicationLinks": {"value": []}}),
    "cosmosdb_account": Object(at("DocumentDB/databaseAccounts/@"), LOCATED | {
        "offer_type": "Standard", "consistency_policy": {"consistency_level": "Session"},
        "geo_location": {"location": "westeurope", "failover_priority": 0}},
        properties(consistencyPolicy={"defaultConsistencyLevel": "Session"}, capabilities=[]),
        empty("/listKeys", "/readonlykeys", "/listConnectionStrings")),
    "cosmosdb_sql_database": Object(COSMOS + "/sqlDatabases/@", IN_GROUP | {"account_name": "parent"},
                                    properties(resource={"id": "@"})),
    "cosmosdb_sql_container": Object(COSMOS + "/sqlDatabases/parent/containers/@", IN_GROUP | {
        "account_name": "parent", "database_name": "parent", "partition_key_paths": ["/a"]},
        properties(resource={"id": "@"})),
    "redis_cache": Object(at("Cache/redis/@"), LOCATED | {"capacity": 0, "family": "C", "sku_name": "Basic"},
                          properties(hostName="a", sslPort=6380, enableNonSslPort=False, redisConfiguration={},
                                     sku={"name": "Basic", "family": "C", "capacity": 0}),
                          {"/listKeys": {"primaryKey": SECRET, "secondaryKey": SECRET}}),

    "log_analytics_workspace": Object(at("OperationalInsights/workspaces/@"), LOCATED,
                                      below={"/sharedKeys": {"primarySharedKey": SECRET}}),
    "application_insights": Object(at("Insights/components/@"), LOCATED | {"application_type": "web"},
                                   below=empty("/currentbillingfeatures")),
    "monitor_action_group": Object(at("Insights/actionGroups/@"), IN_GROUP | {"short_name": "a"}),
    "monitor_metric_alert": Object(at("Insights/metricAlerts/@"), IN_GROUP | {"scopes": [STORAGE], "criteria": {
        "metric_namespace": "a", "metric_name": "a", "aggregation": "Total", "operator": "Equals", "threshold": 1}},
        properties(criteria={"odata.type": "Microsoft.Azure.Monitor.SingleResourceMultipleMetricCriteria",
                             "allOf": []})),
    "monitor_scheduled_query_rules_alert": Object(at("Insights/scheduledQueryRules/@"), LOCATED | {
        "data_source_id": STORAGE, "frequency": 5, "time_window": 5, "query": "a", "action": {"action_group": []},
        "trigger": {"operator": "Equal", "threshold": 1}},
        properties(action={"odata.type": "Microsoft.WindowsAzure.Management.Monitoring.Alerts.Models.Microsoft."
                           "AppInsights.Nexus.DataContracts.Resources.ScheduledQueryRules.AlertingAction",
                           "severity": "1"})),
    "monitor_scheduled_query_rules_alert_v2": Object(at("Insights/scheduledQueryRules/@"), LOCATED | {
        "scopes": [STORAGE], "severity": 1, "evaluation_frequency": "PT5M", "window_duration": "PT5M",
        "criteria": {"query": "a", "operator": "Equal", "threshold": 1, "time_aggregation_method": "Count"}}),
    "monitor_diagnostic_setting": Object(NETWORK + "/providers/Microsoft.Insights/diagnosticSettings/@", {
        "target_resource_id": NETWORK, "storage_account_id": STORAGE, "enabled_log": {"category": "a"}}),
}.items()}

# Pre-flight rules for hashicorp/azurerm 4. tests/e2e/run/preflight/run_azurerm.py tries them with the real provider on
# a mock of the Resource Manager, not on Azure.
#
# Azure's PUT would overwrite an object, but the provider reads it first and refuses the create, so rows are errors.
# A name that must be unique in all of Azure, such as a storage account's, is looked for only in its resource group.
#
# Azure ignores the case of most names, and may return another than it was given. Hence each `key`.

# An import fails like this after it has found a machine of the other operating system, or one with an unmanaged disk.
read_errors "azurerm" {
  present = "resource only supports (Linux|Windows|Managed Disks)"
}

# Management and identity

must_not_exist "azurerm_resource_group" {
  targets   = ["azurerm_resource_group.name"]
  noun      = "resource group"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${value}"
  key       = lower(value)
}

must_not_exist "azurerm_management_lock" {
  targets   = ["azurerm_management_lock.name"]
  noun      = "lock"
  import_id = "${new.scope}/providers/Microsoft.Authorization/locks/${value}"
  key       = lower("${self.scope}/${value}")
}

must_not_exist "azurerm_user_assigned_identity" {
  targets   = ["azurerm_user_assigned_identity.name"]
  noun      = "managed identity"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.ManagedIdentity/userAssignedIdentities/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_key_vault" {
  targets   = ["azurerm_key_vault.name"]
  noun      = "key vault"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.KeyVault/vaults/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

# Networks

must_not_exist "azurerm_virtual_network" {
  targets   = ["azurerm_virtual_network.name"]
  noun      = "virtual network"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/virtualNetworks/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_subnet" {
  targets   = ["azurerm_subnet.name"]
  noun      = "subnet"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/virtualNetworks/${new.virtual_network_name}/subnets/${value}"
  key       = lower("${self.resource_group_name}/${self.virtual_network_name}/${value}")
}

must_not_exist "azurerm_virtual_network_peering" {
  targets   = ["azurerm_virtual_network_peering.name"]
  noun      = "peering"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/virtualNetworks/${new.virtual_network_name}/virtualNetworkPeerings/${value}"
  key       = lower("${self.resource_group_name}/${self.virtual_network_name}/${value}")
}

must_not_exist "azurerm_virtual_network_gateway" {
  targets   = ["azurerm_virtual_network_gateway.name"]
  noun      = "virtual network gateway"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/virtualNetworkGateways/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_public_ip" {
  targets   = ["azurerm_public_ip.name"]
  noun      = "public IP address"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/publicIPAddresses/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_network_interface" {
  targets   = ["azurerm_network_interface.name"]
  noun      = "network interface"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/networkInterfaces/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_network_security_group" {
  targets   = ["azurerm_network_security_group.name"]
  noun      = "network security group"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/networkSecurityGroups/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_network_security_rule" {
  targets   = ["azurerm_network_security_rule.name"]
  noun      = "security rule"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/networkSecurityGroups/${new.network_security_group_name}/securityRules/${value}"
  key       = lower("${self.resource_group_name}/${self.network_security_group_name}/${value}")
}

must_not_exist "azurerm_route_table" {
  targets   = ["azurerm_route_table.name"]
  noun      = "route table"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/routeTables/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_route" {
  targets   = ["azurerm_route.name"]
  noun      = "route"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/routeTables/${new.route_table_name}/routes/${value}"
  key       = lower("${self.resource_group_name}/${self.route_table_name}/${value}")
}

must_not_exist "azurerm_nat_gateway" {
  targets   = ["azurerm_nat_gateway.name"]
  noun      = "NAT gateway"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/natGateways/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_private_endpoint" {
  targets   = ["azurerm_private_endpoint.name"]
  noun      = "private endpoint"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/privateEndpoints/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_bastion_host" {
  targets   = ["azurerm_bastion_host.name"]
  noun      = "bastion host"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/bastionHosts/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_firewall" {
  targets   = ["azurerm_firewall.name"]
  noun      = "firewall"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/azureFirewalls/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_firewall_policy" {
  targets   = ["azurerm_firewall_policy.name"]
  noun      = "firewall policy"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/firewallPolicies/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_firewall_policy_rule_collection_group" {
  targets   = ["azurerm_firewall_policy_rule_collection_group.name"]
  noun      = "rule collection group"
  import_id = "${new.firewall_policy_id}/ruleCollectionGroups/${value}"
  key       = lower("${self.firewall_policy_id}/${value}")
}

must_not_exist "azurerm_application_gateway" {
  targets   = ["azurerm_application_gateway.name"]
  noun      = "application gateway"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/applicationGateways/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_lb" {
  targets   = ["azurerm_lb.name"]
  noun      = "load balancer"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/loadBalancers/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_lb_backend_address_pool" {
  targets   = ["azurerm_lb_backend_address_pool.name"]
  noun      = "backend pool"
  import_id = "${new.loadbalancer_id}/backendAddressPools/${value}"
  key       = lower("${self.loadbalancer_id}/${value}")
}

must_not_exist "azurerm_lb_probe" {
  targets   = ["azurerm_lb_probe.name"]
  noun      = "health probe"
  import_id = "${new.loadbalancer_id}/probes/${value}"
  key       = lower("${self.loadbalancer_id}/${value}")
}

must_not_exist "azurerm_lb_rule" {
  targets   = ["azurerm_lb_rule.name"]
  noun      = "load balancing rule"
  import_id = "${new.loadbalancer_id}/loadBalancingRules/${value}"
  key       = lower("${self.loadbalancer_id}/${value}")
}

# DNS

must_not_exist "azurerm_dns_zone" {
  targets   = ["azurerm_dns_zone.name"]
  noun      = "DNS zone"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/dnsZones/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_dns_a_record" {
  targets   = ["azurerm_dns_a_record.name"]
  noun      = "A record set"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/dnsZones/${new.zone_name}/A/${value}"
  key       = lower("${self.resource_group_name}/${self.zone_name}/${value}")
}

must_not_exist "azurerm_dns_cname_record" {
  targets   = ["azurerm_dns_cname_record.name"]
  noun      = "CNAME record set"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/dnsZones/${new.zone_name}/CNAME/${value}"
  key       = lower("${self.resource_group_name}/${self.zone_name}/${value}")
}

must_not_exist "azurerm_dns_txt_record" {
  targets   = ["azurerm_dns_txt_record.name"]
  noun      = "TXT record set"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/dnsZones/${new.zone_name}/TXT/${value}"
  key       = lower("${self.resource_group_name}/${self.zone_name}/${value}")
}

must_not_exist "azurerm_private_dns_zone" {
  targets   = ["azurerm_private_dns_zone.name"]
  noun      = "private DNS zone"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/privateDnsZones/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

# azurerm 5 replaces the zone's name and group with `private_dns_zone_id`, here and in the next row.
must_not_exist "azurerm_private_dns_a_record" {
  targets   = ["azurerm_private_dns_a_record.name"]
  noun      = "private A record set"
  when      = can(new.zone_name)
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/privateDnsZones/${new.zone_name}/A/${value}"
  key       = lower("${self.resource_group_name}/${self.zone_name}/${value}")
}

must_not_exist "azurerm_private_dns_zone_virtual_network_link" {
  targets   = ["azurerm_private_dns_zone_virtual_network_link.name"]
  noun      = "virtual network link"
  when      = can(new.private_dns_zone_name)
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Network/privateDnsZones/${new.private_dns_zone_name}/virtualNetworkLinks/${value}"
  key       = lower("${self.resource_group_name}/${self.private_dns_zone_name}/${value}")
}

# Machines and containers

must_not_exist "azurerm_virtual_machine" {
  targets = [
    "azurerm_linux_virtual_machine.name",
    "azurerm_windows_virtual_machine.name",
    "azurerm_virtual_machine.name",
  ]
  noun      = "virtual machine"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Compute/virtualMachines/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_virtual_machine_extension" {
  targets   = ["azurerm_virtual_machine_extension.name"]
  noun      = "extension"
  import_id = "${new.virtual_machine_id}/extensions/${value}"
  key       = lower("${self.virtual_machine_id}/${value}")
}

must_not_exist "azurerm_virtual_machine_scale_set" {
  targets   = ["azurerm_linux_virtual_machine_scale_set.name", "azurerm_windows_virtual_machine_scale_set.name"]
  noun      = "scale set"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Compute/virtualMachineScaleSets/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_managed_disk" {
  targets   = ["azurerm_managed_disk.name"]
  noun      = "managed disk"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Compute/disks/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_container_group" {
  targets   = ["azurerm_container_group.name"]
  noun      = "container group"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.ContainerInstance/containerGroups/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_container_registry" {
  targets   = ["azurerm_container_registry.name"]
  noun      = "container registry"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.ContainerRegistry/registries/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_kubernetes_cluster" {
  targets   = ["azurerm_kubernetes_cluster.name"]
  noun      = "Kubernetes cluster"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.ContainerService/managedClusters/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_kubernetes_cluster_node_pool" {
  targets   = ["azurerm_kubernetes_cluster_node_pool.name"]
  noun      = "node pool"
  import_id = "${new.kubernetes_cluster_id}/agentPools/${value}"
  key       = lower("${self.kubernetes_cluster_id}/${value}")
}

# App Service

must_not_exist "azurerm_service_plan" {
  targets   = ["azurerm_service_plan.name"]
  noun      = "service plan"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Web/serverFarms/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

# The read of an app that exists waits ten seconds for its credentials, which is longer than `request_timeout`.
must_not_exist "azurerm_web_app" {
  targets = [
    "azurerm_linux_web_app.name",
    "azurerm_windows_web_app.name",
    "azurerm_linux_function_app.name",
    "azurerm_windows_function_app.name",
  ]
  noun      = "app"
  data      = "azurerm_resources"
  arguments = { type = "Microsoft.Web/sites", resource_group_name = new.resource_group_name, name = value }
  exists    = length(found.resources) > 0
  import_id = found.resources[0].id
  key       = lower("${self.resource_group_name}/${value}")
}

# Storage

must_not_exist "azurerm_storage_account" {
  targets   = ["azurerm_storage_account.name"]
  noun      = "storage account"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Storage/storageAccounts/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

# With the older `storage_account_name`, a container or share belongs to the data plane, and is not checked. Its stored
# `storage_account_id` may be empty: `coalesce` then fails, so that those of two accounts are not taken for one.
must_not_exist "azurerm_storage_container" {
  targets   = ["azurerm_storage_container.name"]
  noun      = "blob container"
  when      = try(length(new.storage_account_id), 0) > 0
  import_id = "${coalesce(new.storage_account_id)}/blobServices/default/containers/${value}"
  key       = lower("${self.storage_account_id}/${value}")
}

must_not_exist "azurerm_storage_share" {
  targets   = ["azurerm_storage_share.name"]
  noun      = "file share"
  when      = try(length(new.storage_account_id), 0) > 0
  import_id = "${coalesce(new.storage_account_id)}/fileServices/default/shares/${value}"
  key       = lower("${self.storage_account_id}/${value}")
}

# Databases. PostgreSQL and Cosmos DB keep the case of the names within a server or an account.

must_not_exist "azurerm_postgresql_flexible_server" {
  targets   = ["azurerm_postgresql_flexible_server.name"]
  noun      = "PostgreSQL server"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.DBforPostgreSQL/flexibleServers/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_postgresql_flexible_server_database" {
  targets   = ["azurerm_postgresql_flexible_server_database.name"]
  noun      = "database"
  import_id = "${new.server_id}/databases/${value}"
  key       = "${lower(self.server_id)}/${value}"
}

must_not_exist "azurerm_mssql_server" {
  targets   = ["azurerm_mssql_server.name"]
  noun      = "SQL server"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Sql/servers/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_mssql_database" {
  targets   = ["azurerm_mssql_database.name"]
  noun      = "database"
  import_id = "${new.server_id}/databases/${value}"
  key       = lower("${self.server_id}/${value}")
}

must_not_exist "azurerm_cosmosdb_account" {
  targets   = ["azurerm_cosmosdb_account.name"]
  noun      = "Cosmos DB account"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.DocumentDB/databaseAccounts/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_cosmosdb_sql_database" {
  targets   = ["azurerm_cosmosdb_sql_database.name"]
  noun      = "database"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.DocumentDB/databaseAccounts/${new.account_name}/sqlDatabases/${value}"
  key       = "${lower("${self.resource_group_name}/${self.account_name}")}/${value}"
}

must_not_exist "azurerm_cosmosdb_sql_container" {
  targets   = ["azurerm_cosmosdb_sql_container.name"]
  noun      = "container"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.DocumentDB/databaseAccounts/${new.account_name}/sqlDatabases/${new.database_name}/containers/${value}"
  key       = "${lower("${self.resource_group_name}/${self.account_name}")}/${self.database_name}/${value}"
}

must_not_exist "azurerm_redis_cache" {
  targets   = ["azurerm_redis_cache.name"]
  noun      = "Redis cache"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Cache/redis/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

# Monitoring

must_not_exist "azurerm_log_analytics_workspace" {
  targets   = ["azurerm_log_analytics_workspace.name"]
  noun      = "Log Analytics workspace"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.OperationalInsights/workspaces/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_application_insights" {
  targets   = ["azurerm_application_insights.name"]
  noun      = "Application Insights component"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Insights/components/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_monitor_action_group" {
  targets   = ["azurerm_monitor_action_group.name"]
  noun      = "action group"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Insights/actionGroups/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_monitor_metric_alert" {
  targets   = ["azurerm_monitor_metric_alert.name"]
  noun      = "metric alert"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Insights/metricAlerts/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_monitor_scheduled_query_rules_alert" {
  targets = [
    "azurerm_monitor_scheduled_query_rules_alert.name",
    "azurerm_monitor_scheduled_query_rules_alert_v2.name",
  ]
  noun      = "log alert"
  import_id = "/subscriptions/${provider.subscription_id}/resourceGroups/${new.resource_group_name}/providers/Microsoft.Insights/scheduledQueryRules/${value}"
  key       = lower("${self.resource_group_name}/${value}")
}

must_not_exist "azurerm_monitor_diagnostic_setting" {
  targets   = ["azurerm_monitor_diagnostic_setting.name"]
  noun      = "diagnostic setting"
  import_id = "${new.target_resource_id}|${value}"
  key       = lower("${self.target_resource_id}/${value}")
}

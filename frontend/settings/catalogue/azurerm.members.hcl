# The parts that hashicorp/azurerm can declare both inline and as resources. Azure ignores the case of names. No row
# needs a request, because the provider refuses to create what exists. None was tried against a subscription.

must_be_managed "azure-security-rules" {
  targets  = ["azurerm_network_security_group.security_rule.name"]
  scope    = [lower("${self.resource_group_name} ${self.name} rule")]
  contents = [lower("${self.resource_group_name} ${self.name} rule ${value}")]
}

manages "azure-security-rule" {
  targets  = ["azurerm_network_security_rule.name"]
  contents = [lower("${self.resource_group_name} ${self.network_security_group_name} rule ${value}")]
}

must_be_managed "azure-routes" {
  targets  = ["azurerm_route_table.route.name"]
  scope    = [lower("${self.resource_group_name} ${self.name} route")]
  contents = [lower("${self.resource_group_name} ${self.name} route ${value}")]
}

manages "azure-route" {
  targets  = ["azurerm_route.name"]
  contents = [lower("${self.resource_group_name} ${self.route_table_name} route ${value}")]
}

must_be_managed "azure-subnets" {
  targets  = ["azurerm_virtual_network.subnet.name"]
  scope    = [lower("${self.resource_group_name} ${self.name} subnet")]
  contents = [lower("${self.resource_group_name} ${self.name} subnet ${value}")]
}

manages "azure-subnet" {
  targets  = ["azurerm_subnet.name"]
  contents = [lower("${self.resource_group_name} ${self.virtual_network_name} subnet ${value}")]
}

must_be_managed "azure-access-policies" {
  targets  = ["azurerm_key_vault.access_policy.object_id"]
  scope    = [lower("${self.id} access")]
  contents = [lower("${self.id} access ${value}")]
}

manages "azure-access-policy" {
  targets  = ["azurerm_key_vault_access_policy.object_id"]
  contents = [lower("${self.key_vault_id} access ${value}")]
}

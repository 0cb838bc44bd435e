# What blocks a destroy with hashicorp/consul 2.23.
# tests/e2e/run/preflight/consul_changes.py has the changes that try them.

# A router or splitter needs the protocol of its service, unless `proxy-defaults` sets it too.
must_be_unused "consul-protocol-in-use" {
  targets = ["consul_config_entry.name"]
  used_by = [
    "consul_config_entry.name",
    "consul_config_entry_service_router.name",
    "consul_config_entry_service_splitter.name",
  ]
  severity = "warning"
  when     = old.kind == "service-defaults" && can(regex("\"(http2?|grpc)\"", old.config_json))
  key      = contains(["service-defaults", "service-router", "service-splitter"], try(self.kind, "service-router")) ? value : null
}

# These destroys succeed, and delete objects that the plan shows as kept.

must_be_unused "consul-node-in-use" {
  targets  = ["consul_node.name"]
  used_by  = ["consul_service.node"]
  severity = "warning"
  cascades = true
}

must_be_unused "consul-auth-method-in-use" {
  targets  = ["consul_acl_auth_method.name"]
  used_by  = ["consul_acl_binding_rule.auth_method"]
  severity = "warning"
  cascades = true
}

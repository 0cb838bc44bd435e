resource "consul_acl_policy" "read" {
  name  = "read"
  rules = jsonencode({ key_prefix = { "" = { policy = "read" } } })
}

resource "consul_acl_token" "agent" {
  count    = 2
  policies = [consul_acl_policy.read.name]
}

resource "consul_acl_token" "web" {
  policies = [consul_acl_policy.read.name]
}

resource "consul_acl_token" "worker" {
  policies = [consul_acl_policy.read.name]
}

resource "consul_keys" "settings" {
  key {
    path  = "shop/colour"
    value = "green"
  }
}

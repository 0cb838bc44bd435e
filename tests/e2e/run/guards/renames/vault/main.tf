resource "vault_mount" "transit" {
  path = "transit"
  type = "transit"
}

resource "vault_transit_secret_backend_key" "orders" {
  backend          = vault_mount.transit.path
  name             = "orders"
  deletion_allowed = true
}

resource "vault_identity_entity" "robot" {
  count = 2
}

resource "vault_token" "reader" {
  policies = ["orders"]
}

resource "vault_token" "writer" {
  policies = ["orders"]
}

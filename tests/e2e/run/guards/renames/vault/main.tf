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

resource "vault_auth_backend" "machines" {
  type = "approle"
  path = "machines"
}

resource "vault_approle_auth_backend_role" "builder" {
  backend   = vault_auth_backend.machines.path
  role_name = "builder"
}

# The provider stores its unset metadata as an empty JSON object.
resource "vault_approle_auth_backend_role_secret_id" "builder" {
  backend   = vault_auth_backend.machines.path
  role_name = vault_approle_auth_backend_role.builder.role_name
}

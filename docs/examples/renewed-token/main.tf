terraform {
  required_providers {
    vault = { source = "hashicorp/vault" }
  }
}

variable "release" { type = number }

# Logs in with VAULT_TOKEN, and only issues the short-lived token.
provider "vault" {
  alias            = "issuer"
  skip_child_token = true
}

ephemeral "vault_generic_endpoint" "token" {
  provider     = vault.issuer
  path         = "auth/token/create"
  data_json    = jsonencode({ policies = ["deploy"], ttl = "10s" })
  write_fields = ["token"]
}

provider "vault" {
  token            = ephemeral.vault_generic_endpoint.token.write_data["token"]
  skip_child_token = true
}

resource "vault_policy" "before" {
  name   = "before"
  policy = "# release ${var.release}"
}

# Stands for a step that outlasts the token, such as the upgrade of a cluster.
resource "terraform_data" "upgrade" {
  triggers_replace = vault_policy.before.policy

  provisioner "local-exec" {
    command = "sleep 11"
  }
}

resource "vault_policy" "after" {
  name       = "after"
  policy     = "# release ${var.release}"
  depends_on = [terraform_data.upgrade]
}

terraform {
  required_providers {
    vault = { source = "hashicorp/vault" }
  }
}

# A saved plan does not store an ephemeral variable, so the apply can get another value.
variable "token" {
  type      = string
  ephemeral = true
}

provider "vault" {
  token            = var.token
  skip_child_token = true
}

resource "vault_policy" "app" {
  name   = "app"
  policy = <<-EOT
    path "secret/data/app" { capabilities = ["read"] }
  EOT
}

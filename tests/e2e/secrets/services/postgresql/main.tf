terraform {
  required_providers {
    postgresql = { source = "cyrilgdn/postgresql" }
    vault      = { source = "hashicorp/vault" }
  }
}

variable "port" { type = number }
variable "names" { type = set(string) }

ephemeral "vault_database_secret" "login" {
  mount = "database"
  name  = "deploy"
}

provider "postgresql" {
  host     = "127.0.0.1"
  port     = var.port
  sslmode  = "disable"
  username = ephemeral.vault_database_secret.login.username
  password = ephemeral.vault_database_secret.login.password
}

resource "postgresql_role" "team" {
  for_each = var.names
  name     = "team_${each.key}"
}

output "created" {
  value = [for role in postgresql_role.team : role.name]
}

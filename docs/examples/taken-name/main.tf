terraform {
  required_providers {
    postgresql = { source = "cyrilgdn/postgresql" }
  }
}

variable "database_port" { type = number }

variable "database_password" {
  type      = string
  ephemeral = true
}

provider "postgresql" {
  host     = "127.0.0.1"
  port     = var.database_port
  username = "admin"
  password = var.database_password
  sslmode  = "disable" # this example's server has no certificate
}

resource "postgresql_role" "orders" {
  name = "orders"
}

resource "postgresql_database" "orders" {
  name  = "orders"
  owner = postgresql_role.orders.name
}

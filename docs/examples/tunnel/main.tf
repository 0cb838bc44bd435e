terraform {
  required_providers {
    postgresql = { source = "cyrilgdn/postgresql" }
  }
}

variable "bastion" { type = string }
variable "bastion_user" { type = string }
variable "bastion_host_key" { type = string }
variable "database" { type = string }

variable "ssh_key" {
  type      = string
  ephemeral = true
}

variable "database_password" {
  type      = string
  ephemeral = true
}

ephemeral "terraform_ssh_tunnels" "bastion" {
  server       = var.bastion
  username     = var.bastion_user
  host_key     = var.bastion_host_key
  auth_methods = [{ private_key = var.ssh_key }]

  tcp_local_to_remote "database" {
    remote = var.database # as the bastion sees it
  }
}

provider "postgresql" {
  host     = ephemeral.terraform_ssh_tunnels.bastion.tcp_to_remote["database"].local_host
  port     = ephemeral.terraform_ssh_tunnels.bastion.tcp_to_remote["database"].local_port
  username = "admin"
  password = var.database_password
  sslmode  = "disable" # this example's server has no certificate
}

resource "postgresql_database" "orders" {
  name = "orders"
}

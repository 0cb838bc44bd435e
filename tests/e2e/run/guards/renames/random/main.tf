resource "random_password" "admin" {
  length = 20
}

resource "random_password" "guest" {
  length = 20
}

resource "random_id" "node" {
  count       = 3
  byte_length = 4
}

resource "terraform_data" "restart" {
  triggers_replace = random_id.node[*].hex
}

module "north" {
  source = "./tenant"
}

module "south" {
  source = "./tenant"
}

output "admin" {
  value     = random_password.admin.result
  sensitive = true
}

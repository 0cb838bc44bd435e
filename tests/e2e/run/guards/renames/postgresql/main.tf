terraform {
  required_providers {
    postgresql = { source = "cyrilgdn/postgresql" }
  }
}

resource "random_password" "user" {
  for_each = toset(["reader", "writer"])
  length   = 20
}

resource "postgresql_role" "user" {
  for_each = toset(["reader", "writer"])
  name     = each.key
  login    = true
  password = random_password.user[each.key].result
}

resource "postgresql_database" "shop" {
  name = "shop"
}

resource "postgresql_grant" "connect" {
  for_each    = postgresql_role.user
  database    = postgresql_database.shop.name
  role        = each.value.name
  object_type = "database"
  privileges  = ["CONNECT"]
}

module "database" {
  source   = "./part"
  for_each = toset(["staging", "production"])
  basis    = 1
}

module "service" {
  source   = "./part"
  for_each = toset(["staging", "production"])
  basis    = module.database[each.key].id
}

output "databases" {
  value = [for database in module.database : database.id]
}

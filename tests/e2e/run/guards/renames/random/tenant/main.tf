resource "random_uuid" "this" {}

resource "random_pet" "this" {
  keepers = { tenant = random_uuid.this.result }
}

variable "basis" {}

resource "terraform_data" "this" {
  triggers_replace = var.basis
}

resource "terraform_data" "none" {
  count = 0
}

resource "terraform_data" "other" {}

output "id" {
  value = "${terraform_data.this.id}-${length(terraform_data.none)}"
}

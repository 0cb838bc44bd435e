# Objects of names.tf with a region of their own, which needs aws 6. The provider's region is another one.

variable "region" {
  type = string
}

resource "aws_ecr_repository" "it" {
  region = var.region
  name   = "taken"
}

resource "aws_db_parameter_group" "it" {
  region = var.region
  name   = "taken"
  family = "postgres16"
}

resource "aws_secretsmanager_secret" "it" {
  region = var.region
  name   = "taken"
}

resource "aws_s3_bucket" "it" {
  region = var.region
  bucket = "taken"
}

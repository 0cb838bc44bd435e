provider "aws" {}

resource "aws_kms_key" "logs" {}

resource "aws_kms_key" "backups" {}

resource "aws_eip" "nat" {
  count  = 2
  domain = "vpc"
}

resource "aws_kms_alias" "logs" {
  name_prefix   = "alias/logs"
  target_key_id = aws_kms_key.logs.key_id
}

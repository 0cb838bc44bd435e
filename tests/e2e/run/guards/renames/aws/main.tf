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

resource "aws_vpc" "tagged" {
  cidr_block = "10.9.0.0/16"
}

# Its name is generated, and its tag is another one.
resource "aws_security_group" "tagged" {
  name_prefix = "web"
  vpc_id      = aws_vpc.tagged.id
  tags        = { Name = "web" }
}

# Unverified rows whose objects moto cannot create or the provider cannot read back. They are only planned.

resource "aws_redshift_cluster" "it" {
  cluster_identifier = "taken"
  node_type          = "ra3.large"
  master_username    = "master"
  master_password    = "Password1"
}

resource "aws_athena_workgroup" "it" {
  name = "taken"
}

resource "aws_elb" "it" {
  name    = "taken-elb"
  subnets = local.subnets
  listener {
    instance_port     = 80
    instance_protocol = "http"
    lb_port           = 80
    lb_protocol       = "http"
  }
}

resource "aws_codecommit_repository" "it" {
  repository_name = "taken"
}

resource "aws_docdb_cluster" "it" {
  cluster_identifier = "taken-documents"
}

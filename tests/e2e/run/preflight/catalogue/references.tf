# Every target of the `must_exist` rules. It is only planned.

# A value for each rule, by the rule's name.
variable "use" {
  type = map(string)
}

resource "aws_instance" "it" {
  ami                    = var.use.image
  instance_type          = var.use.instance-type
  subnet_id              = var.use.subnet
  vpc_security_group_ids = [var.use.security-group]
}

resource "aws_spot_instance_request" "it" {
  ami                    = var.use.image
  instance_type          = var.use.instance-type
  subnet_id              = var.use.subnet
  vpc_security_group_ids = [var.use.security-group]
}

resource "aws_ec2_capacity_reservation" "it" {
  instance_type     = var.use.instance-type
  instance_platform = "Linux/UNIX"
  availability_zone = "eu-west-1a"
  instance_count    = 1
}

resource "aws_launch_configuration" "it" {
  image_id      = var.use.image
  instance_type = "t3.micro"
}

resource "aws_autoscaling_group" "it" {
  min_size            = 0
  max_size            = 0
  vpc_zone_identifier = [var.use.subnet]
  launch_template {
    name = "parent"
  }
}

resource "aws_network_interface" "it" {
  subnet_id       = var.use.subnet
  security_groups = [var.use.security-group]
}

resource "aws_nat_gateway" "it" {
  subnet_id         = var.use.subnet
  connectivity_type = "private"
}

resource "aws_subnet" "it" {
  vpc_id     = var.use.vpc
  cidr_block = "10.0.9.0/24"
}

resource "aws_route_table" "it" {
  vpc_id = var.use.vpc
}

resource "aws_route_table_association" "it" {
  subnet_id      = var.use.subnet
  route_table_id = var.ids.route_table
}

resource "aws_internet_gateway" "it" {
  vpc_id = var.use.vpc
}

resource "aws_network_acl" "it" {
  vpc_id = var.use.vpc
}

resource "aws_vpc_endpoint" "it" {
  vpc_id             = var.use.vpc
  service_name       = "com.amazonaws.eu-west-1.ssm"
  vpc_endpoint_type  = "Interface"
  subnet_ids         = [var.use.subnet]
  security_group_ids = [var.use.security-group]
}

resource "aws_vpc_peering_connection" "it" {
  vpc_id      = var.use.vpc
  peer_vpc_id = "vpc-0ffffffffffffffff"
}

resource "aws_security_group" "it" {
  vpc_id = var.use.vpc
}

resource "aws_security_group_rule" "it" {
  security_group_id        = var.use.security-group
  source_security_group_id = "sg-0ffffffffffffffff"
  type                     = "ingress"
  protocol                 = "tcp"
  from_port                = 22
  to_port                  = 22
}

resource "aws_vpc_security_group_ingress_rule" "it" {
  security_group_id = var.use.security-group
  ip_protocol       = "-1"
  cidr_ipv4         = "10.0.0.0/8"
}

resource "aws_vpc_security_group_egress_rule" "it" {
  security_group_id = var.use.security-group
  ip_protocol       = "-1"
  cidr_ipv4         = "10.0.0.0/8"
}

resource "aws_lb" "it" {
  subnets         = [var.use.subnet]
  security_groups = [var.use.security-group]
}

resource "aws_lb" "mapped" {
  subnet_mapping {
    subnet_id = var.use.subnet
  }
}

resource "aws_alb" "it" {
  subnets         = [var.use.subnet]
  security_groups = [var.use.security-group]
}

resource "aws_alb" "mapped" {
  subnet_mapping {
    subnet_id = var.use.subnet
  }
}

resource "aws_lb_target_group" "it" {
  vpc_id   = var.use.vpc
  port     = 80
  protocol = "HTTP"
}

resource "aws_alb_target_group" "it" {
  vpc_id   = var.use.vpc
  port     = 80
  protocol = "HTTP"
}

resource "aws_db_subnet_group" "it" {
  subnet_ids = [var.use.subnet]
}

resource "aws_db_instance" "it" {
  vpc_security_group_ids = [var.use.security-group]
  engine                 = "postgres"
  instance_class         = "db.t3.micro"
}

resource "aws_rds_cluster" "it" {
  vpc_security_group_ids = [var.use.security-group]
  engine                 = "aurora-postgresql"
}

resource "aws_elasticache_subnet_group" "it" {
  name       = "free"
  subnet_ids = [var.use.subnet]
}

resource "aws_elasticache_replication_group" "it" {
  replication_group_id = "free"
  description          = "test"
  node_type            = "cache.t3.micro"
  security_group_ids   = [var.use.security-group]
}

resource "aws_efs_mount_target" "it" {
  file_system_id  = "fs-01234567"
  subnet_id       = var.use.subnet
  security_groups = [var.use.security-group]
}

resource "aws_eks_cluster" "it" {
  name     = "free"
  role_arn = var.ids.role
  vpc_config {
    subnet_ids         = [var.use.subnet]
    security_group_ids = [var.use.security-group]
  }
}

resource "aws_eks_node_group" "it" {
  cluster_name   = "parent"
  node_role_arn  = var.ids.role
  instance_types = [var.use.instance-type]
  subnet_ids     = [var.use.subnet]
  scaling_config {
    desired_size = 1
    max_size     = 1
    min_size     = 1
  }
}

resource "aws_ecs_service" "it" {
  name    = "free"
  cluster = "parent"
  network_configuration {
    subnets         = [var.use.subnet]
    security_groups = [var.use.security-group]
  }
}

resource "aws_lambda_function" "it" {
  function_name = "free"
  role          = var.ids.role
  package_type  = "Image"
  image_uri     = "123456789012.dkr.ecr.eu-west-1.amazonaws.com/parent:latest"
  vpc_config {
    subnet_ids         = [var.use.subnet]
    security_group_ids = [var.use.security-group]
  }
}

# No rule may refuse these.

resource "aws_instance" "resolved" {
  ami           = "resolve:ssm:/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"
  instance_type = "t3.micro"
}

resource "aws_lb_target_group" "functions" {
  target_type = "lambda"
  vpc_id      = "vpc-0ffffffffffffffff"
}

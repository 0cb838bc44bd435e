terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

# AWS_ENDPOINT_URL leads to moto_server.
provider "aws" {
  region            = var.provider_region
  access_key        = "test"
  secret_key        = "test"
  s3_use_path_style = true
  max_retries       = 1
}

# The ids of what catalogue_objects.py creates before any run.
variable "ids" {
  type = map(string)
}

variable "provider_region" {
  default = "eu-west-1"
}

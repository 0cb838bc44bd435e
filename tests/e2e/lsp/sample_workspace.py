"""A workspace that uses most of the language, for the tests of editor queries."""
import pathlib
import tempfile
import unittest

from lsp_client import Client, write_files

SECRET = "hunter2-Zq81x"
FILES = {
    "prod/main.tf": '''terraform {
  required_providers {
    random = { source = "hashicorp/random" }
    tls    = { source = "hashicorp/tls" }
  }
}

provider "random" {
  alias = "east"
}

variable "token" {
  description = "The <b>API</b> token."
  type        = string
  sensitive   = true
  default     = "''' + SECRET + '''"
}

variable "sites" {
  type = map(object({ port = number, host = optional(string) }))
}

locals {
  login = { user = "é😀", password = var.token }
  ports = [for site in var.sites : site.port]
  first = module.db["a"]
}

resource "random_password" "admin" {
  provider = random.east
  length   = 20
}

resource "terraform_data" "site" {
  for_each   = var.sites
  input      = "${each.key}:${each.value.port}:${lower(local.login.user)}"
  depends_on = [random_password.admin, module.db]
}

resource "tls_cert_request" "web" {
  private_key_pem = "x"
  dynamic "subject" {
    for_each = var.sites
    content {
      common_name = subject.value.host
    }
  }
}

module "db" {
  source    = "../modules/db"
  for_each  = var.sites
  password  = random_password.admin.result
  providers = { random.main = random.east }
}

moved {
  from = terraform_data.old
  to   = module.db["a"].terraform_data.server
}

output "urls" {
  value = <<-EOT
    %{for name, db in module.db}${name}=${db.url}%{endfor} ${local.first.url} ${local.ports[0]}
  EOT
}
''',
    "prod/terraform.tfvars": f'token = "{SECRET}"\n',
    "prod/env/eu.tfvars": 'sites = { a = { port = 1 } }\n',
    "prod/tests/main.tftest.hcl": '''variables {
  sites = {}
}

run "first" {
  variables {
    token = "x"
  }
  assert {
    condition     = output.urls != "" && length(terraform_data.site) == length(var.sites)
    error_message = "no"
  }
}
''',
    "stage/main.tf": 'module "one" {\n  source   = "../modules/db"\n  password = "x"\n}\n\n'
                     'output "url" {\n  value = module.one.url\n}\n',
    "modules/db/main.tf": '''terraform {
  required_providers {
    random = { source = "hashicorp/random", configuration_aliases = [random.main] }
  }
}

variable "password" {
  type = string
}

variable "size" {
  default = 1
}

resource "terraform_data" "server" {
  input = var.password
}

output "url" {
  description = "Where it listens."
  value       = "db:${var.size}"
}
''',
}


class WorkspaceTest(unittest.TestCase):
    def start(self, files, folders=(".",), capabilities=None):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        write_files(self.directory, files)
        self.client = Client(self.directory, folders, capabilities)
        self.addCleanup(self.client.__exit__, None)
        return self.client

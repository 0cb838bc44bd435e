#!/usr/bin/env python3
# ctest-labels: terraform
"""`tools/dev compare --order` reports an early start, and leaves the user's directory and machine alone."""
import json
import unittest

from harness import PRAVOC, SOURCE, Case, peers

MAIN = """
terraform {
  backend "local" { path = "HOME/backend.tfstate" }
}
data "local_file" "absent" { filename = "absent" }
resource "local_file" "first" {
  filename = "HOME/written"
  content  = jsondecode(data.local_file.absent.content).text
}
resource "null_resource" "other" {}
module "second" {
  source = "../second"
  other  = null_resource.other.id
  first  = local_file.first.filename # lost
}
"""
SECOND = """
variable "first" { default = "" }
variable "other" {}
resource "null_resource" "second" {
  triggers = { other = var.other, brace = "}${"{"}" } # }
  provisioner "local-exec" {
    command = <<-END
      touch HOME/created # } " ${var.first}
    END
    connection { host = "127.0.0.1" }
  }
  /* { */ provisioner local-exec {
    when    = destroy
    command = "touch HOME/destroyed"
  }
}
"""
# A pravoc that overlooks one reference.
CARELESS = f"""#!/bin/sh
cp main.tf whole && sed -i '/# lost/d' main.tf
'{PRAVOC}' "$@"
status=$?
mv whole main.tf
exit $status
"""


class Tool(Case):
    providers = ("local", "null")

    def setUp(self):
        super().setUp()
        self.terraform = peers.program("terraform-1.15")
        self.project.write({"main.tf": MAIN.replace("HOME", str(self.home)),
                            "../second/main.tf": SECOND.replace("HOME", str(self.home)),
                            "values.json": json.dumps({"data.local_file": {"content": '{"text": "x"}'}})})
        self.project.run("init", program=self.terraform)

    def compare(self, code, *arguments, pravoc=PRAVOC):
        return self.project.run("-B", SOURCE / "tools/compare/compare.py", "--order", "--pravoc", pravoc, "--terraform",
                                self.terraform, ".", *arguments, program="/usr/bin/python3", code=code).stdout

    def test_equal_order_and_no_effect(self):
        def files():
            return {path: path.read_bytes() for path in self.home.rglob("*") if path.is_file()}
        self.project.write("terraform.tfstate", "not even read")
        before = files()
        self.assertEqual(self.compare(0, "--values=values.json"),
                         ".: 6 operations, 4 of 4 direct pairs probed, 0 differences\n")
        self.assertEqual(files(), before)

    def test_early_start(self):
        careless = self.home / "careless"
        careless.write_text(CARELESS)
        careless.chmod(0o755)
        output = self.compare(1, "--values=values.json", pravoc=careless)
        second = "module.second.null_resource.second"
        self.assertIn(f"create: early: create {second} does not wait for create local_file.first\n", output)
        self.assertIn(f"create: dependencies: {second} lacks data.local_file.absent and 1 more\n", output)
        self.assertIn(f"destroy: early: delete local_file.first does not wait for delete {second}\n", output)

    def test_not_compared(self):
        self.assertIn("Terraform's plan fails: main.tf:", self.compare(2))
        self.assertIn("takes only the plan options", self.compare(2, "--", "-state=other"))
        self.project.write("more.tf", 'data "terraform_remote_state" "x" { backend = "local" }\n')
        self.assertIn("would read a real state", self.compare(2))
        self.project.remove("more.tf")
        self.project.write("more.tf.json", json.dumps(
            {"resource": {"null_resource": {"x": {"provisioner": {"local-exec": {"command": "true"}}}}}}))
        self.assertIn("`provisioner` is not supported in JSON", self.compare(2))


if __name__ == "__main__":
    unittest.main()

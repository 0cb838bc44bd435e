#!/usr/bin/env python3
"""A template calls the provider functions of the module that renders it."""
import unittest

from harness import Case

TEMPLATE = "z = ${provider::own::encode_expr(z)}"
REQUIRED = 'terraform {\n required_providers {\n own = { source = "terraform.io/builtin/terraform" }\n}\n}\n'
CALL = 'templatefile("t.tftpl", { z = ["a"] })'
OUTPUT = f'output "o" {{ value = {CALL} }}\n'


class TemplateFunctions(Case):
    def setUp(self):
        super().setUp()
        self.project.write("t.tftpl", TEMPLATE)

    def test_each_command(self):
        self.project.write({
            "main.tf": REQUIRED + OUTPUT + 'locals { t = file("t.tftpl") }\n'
            'resource "terraform_data" "a" { for_each = toset([templatestring(local.t, { z = 1 })]) }',
            "a.tftest.hcl": 'run "a" {\nassert {\ncondition = length(output.o) == 9\nerror_message = "no"\n}\n}\n'})
        for command in ("check", "validate", "test", "plan -out=saved", "apply saved"):
            self.project.says(command)
        self.assertEqual(self.project.instances("a")[0]["index_key"], "z = 1")
        self.project.write(REQUIRED)
        self.assertEqual(self.project.json("console", stdin=CALL), 'z = ["a"]')

    def test_names_belong_to_the_module(self):
        self.project.write({"m/main.tf": REQUIRED + OUTPUT,
                            "main.tf": 'module "m" { source = "./m" }\noutput "m" { value = module.m.o }'})
        self.project.apply()
        self.assertEqual(self.project.json("output", "-json", "m"), 'z = ["a"]')
        self.project.write("root.tf", OUTPUT)
        self.project.says("plan", "root.tf:1", "required_providers", code=1)

    def test_secrets(self):
        for mark, code, text in (("sensitive", 0, "1 added"), ("ephemeral", 1, "ephemeral input")):
            project = self.new_project({"t.tftpl": TEMPLATE, "main.tf": REQUIRED + f"""
                variable "z" {{ {mark} = true }}
                resource "terraform_data" "a" {{
                  provisioner "local-exec" {{ command = "echo ${{templatefile("t.tftpl", {{ z = var.z }})}}" }}
                }}"""})
            self.assertNotIn("hush", project.says("apply -auto-approve", text, code=code, TF_VAR_z="hush"))


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""The language server with `.tofu` files and computed module sources."""
import unittest

from sample_workspace import WorkspaceTest

OUTPUT = 'output "o" {\n  value = %s\n}\n'


class Dialect(WorkspaceTest):
    def codes(self, client):
        client.settle()
        return {name: codes for name, codes in client.codes().items() if codes}

    def test_tofu_files_follow_the_dialect(self):
        client = self.start({"main.tf": OUTPUT % "var.a", "main.tofu": OUTPUT % "local.b",
                             "pravoc.hcl": 'dialect = "opentofu"\n', "b.tofu": "locals {\n  b = 1\n}\n"})
        client.open("main.tofu")
        self.assertEqual(self.codes(client), {})
        found = client.ask("definition", "main.tofu", client.text("main.tofu").index(".b") + 1)
        self.assertIn(client.uri("b.tofu"), str(found))
        client.replace("main.tofu", "local.b", "local.c")
        self.assertEqual(self.codes(client)["main.tofu"], ["undeclared-local"])
        client.open("pravoc.hcl")
        client.replace("pravoc.hcl", "opentofu", "terraform")
        self.assertEqual(self.codes(client)["main.tf"], ["undeclared-variable"])

    def test_an_edit_of_a_value_selects_another_module(self):
        filler = "".join(f'resource "terraform_data" "r{i}" {{}}\n' for i in range(30))
        client = self.start({"main.tf": 'locals {\n  d = "./a"\n}\nmodule "m" {\n  source = local.d\n}\n'
                             + OUTPUT % "module.m.o" + filler, "a/main.tf": OUTPUT % "1", "b/main.tf": "\n"})
        client.open("main.tf")
        self.assertEqual(self.codes(client), {})
        client.replace("main.tf", "./a", "./b")
        self.assertEqual(self.codes(client), {"main.tf": ["undeclared-output"]})

    def test_const_is_checked_at_the_call(self):
        filler = "".join(f'resource "terraform_data" "r{i}" {{}}\n' for i in range(30))
        client = self.start({"main.tf": 'module "m" {\n  source = "./m"\n  v = terraform_data.r0.id\n}\n' + filler,
                             "m/main.tf": 'variable "v" {\n  const = false\n}\n' + OUTPUT % "var.v"})
        client.open("m/main.tf")
        self.assertEqual(self.codes(client), {})
        client.replace("m/main.tf", "false", "true")
        self.assertEqual(self.codes(client), {"main.tf": ["not-static"]})


if __name__ == "__main__":
    unittest.main()

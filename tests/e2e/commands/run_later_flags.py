#!/usr/bin/env python3
"""`state show -json`, `console -scope` and `-json-into`, which the oracles' releases do not have."""
import json
import unittest

from harness import Case

FILES = {
    "main.tf": """
        module "zone" {
          source   = "./zone"
          for_each = toset(["a", "b"])
          name     = each.key
        }
        resource "terraform_data" "top" { input = sensitive("hush") }
        output "names" { value = keys(module.zone) }""",
    "zone/main.tf": """
        variable "name" {}
        locals { upper = upper(var.name) }
        resource "terraform_data" "record" { input = local.upper }
        module "dns" {
          source = "./dns"
          record = terraform_data.record.output
        }""",
    "zone/dns/main.tf": 'variable "record" {}',
    "main.tftest.hcl": 'run "one" { command = plan }',
}


def documents(text):
    """A JSON document, or the types of a stream's lines."""
    if '"@level"' in text:
        return sorted(json.loads(line)["type"] for line in text.splitlines())
    return json.loads(text)


class Flags(Case):
    def setUp(self):
        super().setUp()
        self.project.write(FILES)
        self.project.run("init")
        self.project.apply()

    def test_state_show_json(self):
        resource = self.project.json("show", "-json")["values"]["root_module"]["resources"][0]
        self.assertEqual(resource["sensitive_values"], {"input": True, "output": True})
        self.assertEqual(self.project.json("state", "show", "-json", "terraform_data.top"),
                         {"format_version": "1.0", "resource": resource, "diagnostics": []})
        self.project.says("state show -json terraform_data.missing", "[not-in-state]", code=1)

    def console(self, scope, line, *options, code=0):
        done = self.project.run("console", f"-scope={scope}", *options, stdin=line, code=code)
        return done.stderr if code else done.stdout.strip()

    def test_console_scope(self):
        self.assertEqual(self.console('module.zone["a"]', '"${local.upper} ${path.module}"'), '"A zone"')
        self.assertEqual(self.console('module.zone["b"]', "var.name\nterraform_data.record.output"), '"B"')
        self.assertEqual(self.console('module.zone["b"].module.dns', "var.record", "-plan"), '"B"')
        self.assertIn("terraform_data.top", self.console('module.zone["a"]', "terraform_data.top", code=1))
        for scope in ("module.zone", 'module.zone["c"]', "module.other", 'module.zone["a"].module.dns[0]'):
            self.assertIn("[no-such-scope]", self.console(scope, "1", code=1))
        self.assertIn("address of a module instance", self.console("terraform_data.top", "1", code=1))

    def test_json_into_gives_both_forms(self):
        self.project.run("plan", "-out=plan", "-replace=terraform_data.top")
        for command in ("init", "get", "validate", "plan -replace=terraform_data.top", "refresh", "output", "show",
                        "output names", "show plan", "state show terraform_data.top", "workspace list", "test",
                        "apply -auto-approve -replace=terraform_data.top"):
            with self.subTest(command):
                words = command.split()
                text = self.project.run(*words).stdout
                (self.project.path / "out.json").unlink(missing_ok=True)
                self.project.run(*words, "-json-into=out.json")
                both = self.project.run(*words, "-json-into=out.json").stdout
                self.assertEqual(documents(self.project.read("out.json")),
                                 documents(self.project.run(*words, "-json").stdout))
                if words[0] not in ("init", "apply"):
                    self.assertEqual(sorted(both.splitlines()), sorted(text.splitlines()))
                self.assertEqual((self.project.path / "out.json").stat().st_mode & 0o777, 0o600)

    def test_json_into_with_a_prompt_and_with_errors(self):
        self.assertIn("Destroy complete", self.project.run("destroy", "-json-into=out.json", stdin="yes\n").stdout)
        self.assertEqual(documents(self.project.read("out.json")).count("apply_complete"), 3)
        self.assertNotIn("hush", self.project.read("out.json"))
        self.project.write("broken.tf", 'output "x" { value = var.missing }')
        self.project.says("plan -json-into=out.json", "var.missing", code=1)
        self.assertIn("diagnostic", documents(self.project.read("out.json")))

    def test_json_into_loses_nothing(self):
        self.project.run("plan", "-out=plan")
        self.project.write({"prod.json": self.project.state_text(), "notes": "name = 1", "data.json": "[1]",
                            "values.json": ""})
        (self.project.path / "link").symlink_to("main.tf")
        for name in ("terraform.tfstate", "main.tf", "plan", "prod.json", "notes", "link", "data.json", "values.json"):
            before = (self.project.path / name).read_bytes()
            self.project.says(f"plan -var-file=./values.json -json-into={name}", "would overwrite", code=1)
            self.assertEqual((self.project.path / name).read_bytes(), before)
        self.project.says("plan -out=new -json-into=new", "would overwrite", code=1)
        self.project.says("plan -json-into=missing/out.json", "cannot write", code=1)
        self.project.says("output -json-into=/dev/full", "could not be written", code=1)
        self.project.says("validate -json -json-into=out.json", "mutually exclusive", code=1)
        self.project.says("plan -lint=all", "pravoc check", code=1)


if __name__ == "__main__":
    unittest.main()

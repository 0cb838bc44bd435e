#!/usr/bin/env python3
"""The command lines of Atlantis, Terratest and terraform-exec, and the text that they search the output for."""
import json
import re
import unittest

from harness import ProjectCase

CONFIGURATION = """
variable "size" { default = 1 }
variable "label" {
  default = "a"
  validation {
    condition     = var.label != ""
    error_message = "It is empty."
  }
}
resource "terraform_data" "a" { input = var.size }
output "label" { value = var.label }
"""
DRIFTING = """
resource "local_file" "f" {
  filename = "f.txt"
  content  = "x"
}
"""
LINKS = ("terraform", "tofu")
PRODUCTS = {"terraform": ("Terraform", "1.15.5"), "tofu": ("OpenTofu", "1.11.5")}


class Version(ProjectCase):
    def test_links_report_their_product(self):
        for name, (product, version) in PRODUCTS.items():
            for link in (name, name + version, f"{name}-{version}"):
                for spelling in (["version"], ["-version"], ["--version"], ["-v"], ["-no-color", "-v"]):
                    text = self.out(*spelling, program=self.link(link))
                    self.assertRegex(text, rf"\A{product} v{re.escape(version)}\non \w+\n\(pravoc \d+\.\d+\.\d+\)\n\Z")
            for spelling in ("version", "-version", "-v"):
                report = json.loads(self.out(spelling, "-json", program=self.link(name)))
                self.assertEqual((report["terraform_version"], report["provider_selections"]), (version, {}))
                self.assertIn("pravo_version", report)

    def test_locked_providers_follow(self):
        self.write(".terraform.lock.hcl", 'provider "registry.terraform.io/a/b" {\n  version = "1.2.3"\n}\n')
        self.assertEqual(self.out("version", program=self.link("terraform")).splitlines()[2:-1],
                         ["+ provider registry.terraform.io/a/b v1.2.3"])

    def test_other_names_keep_the_own_form(self):
        for program in (None, self.link("terraform-wrapper"), self.link("1.15")):
            self.assertRegex(self.out("-version", program=program),
                             r"\Apravoc \S+ on \w+\nsupports Terraform language version 1\.15\.5\n\Z")


class Headings(ProjectCase):
    def programs(self):
        """Each in a directory without a state."""
        for name in (None, *LINKS):
            for state in self.path.glob("terraform.tfstate*"):
                state.unlink()
            yield name and self.link(name), "OpenTofu" if name == "tofu" else "Terraform"

    def test_terratest_counts_resources(self):
        self.write(CONFIGURATION)
        for program, _ in self.programs():
            def run(command, *arguments, code=0):
                return self.out(command, "-input=false", *arguments, "-no-color", "-lock=false", "--parallelism=2",
                                program=program, code=code)
            self.out("init", "-upgrade=false", "-no-color", program=program)
            self.assertIn("\nPlan: 1 to add, 0 to change, 0 to destroy.", run("plan", "-detailed-exitcode", code=2))
            self.assertIn("Apply complete! Resources: 1 added, 0 changed, 0 destroyed.", run("apply", "-auto-approve"))
            self.assertIn("No changes. Your infrastructure matches the configuration.", run("plan"))
            self.assertRegex(run("plan", "-var", "label=b"),
                             r"You can apply this plan[\s\S]+without changing any real infrastructure")
            self.assertEqual(json.loads(self.out("output", "-no-color", "-json", "label", program=program)), "a")
            self.assertIn("Destroy complete! Resources: 1 destroyed.", run("destroy", "-auto-approve"))

    def test_atlantis_plans_and_applies_in_a_workspace(self):
        self.write(CONFIGURATION)

        def run(*arguments, code=0):
            return self.out(*arguments, program=self.link("terraform1.15.5"), code=code, TF_IN_AUTOMATION="true")
        run("init", "-input=false", "-upgrade")
        self.assertEqual(run("workspace", "show"), "default\n")
        run("workspace", "select", "qa", code=1)
        run("workspace", "new", "qa")
        saved = str(self.path / "qa.tfplan")
        run("apply", "-auto-approve")
        plan = run("plan", "-input=false", "-refresh", "-out", saved, "-var", "size=2")
        # Atlantis drops everything up to the last of these lines.
        kept = plan.rpartition("Refreshing state...")[2]
        self.assertIn("Terraform will perform the following actions:\n\n  # terraform_data.a will be updated", kept)
        self.assertIn('\n  ~ resource "terraform_data" "a" {\n', kept)
        self.assertIn("\nPlan: 0 to add, 1 to change, 0 to destroy.\n", kept)
        self.assertEqual(len(json.loads(run("show", "-json", saved))["resource_changes"]), 1)
        self.assertIn("1 changed", run("apply", "-input=false", "-no-color", saved))

    def test_drift_is_noted(self):
        self.write(DRIFTING)
        for program, product in self.programs():
            self.out("apply", "-auto-approve", program=program)
            (self.path / "f.txt").unlink()
            plan = self.out("plan", "-refresh-only", program=program)
            self.assertIn(f"Note: Objects have changed outside of {product}\n", plan)
            self.assertIn("Objects have changed outside of this configuration since the last apply:\n", plan)

    def test_errors_start_as_in_terraform(self):
        self.write(CONFIGURATION)
        for link in map(self.link, LINKS):
            errors = self.pravoc("plan", "-var=label=", program=link, code=1).stderr
            self.assertRegex(errors, r"(?ms)^Error: Invalid value for variable$.*It is empty.*^\[validation-failed\]$")
            self.assertRegex(self.pravoc("plan", "-target=terraform_data.a", program=link).stderr,
                             r"(?m)^Warning: Resource targeting is in effect")
            self.assertRegex(self.pravoc("output", "none", program=link, code=1).stderr, r"\AError: ")
            self.assertRegex(self.pravoc("plan", "-nothing", program=link, code=1).stderr, r"\AError: unknown option")

    def test_prompt(self):
        self.write(CONFIGURATION)
        text = self.out("apply", program=self.link("terraform"), stdin="yes\n")
        self.assertRegex(text, r"Do you want to perform these actions\?\n.*\n\n  Enter a value: [\s\S]*1 added")

    def test_own_name_keeps_its_lines(self):
        self.write(CONFIGURATION)
        plan = self.out("plan", "-out=saved")
        self.assertIn("\nThese actions will be performed:\n", plan)
        self.assertIn("\nSaved the plan to saved. To apply it, run: pravoc apply saved\n", plan)
        self.assertTrue(self.out("plan", "-out=saved", TF_IN_AUTOMATION="1").endswith("\nSaved the plan to saved.\n"))
        self.assertRegex(self.pravoc("plan", "-var=label=", code=1).stderr, r"\Aerror: invalid value for ")


class LeftOut(ProjectCase):
    def test_commands_say_so(self):
        for command in (["login"], ["login", "example.com"], ["logout"], ["stacks", "init"], ["rpcapi"], ["env"]):
            self.fails_with(f"`{command[0]}` is not supported by pravoc; ", *command)
        self.fails_with("`login` is not supported by pravoc; ", "login", "-help")
        self.fails_with("`-install-autocomplete` is not supported by pravoc; ", "-install-autocomplete")


if __name__ == "__main__":
    unittest.main()

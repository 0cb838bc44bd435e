#!/usr/bin/env python3
# ctest-labels: core terraform
"""Module sources and backends that are computed from variables, beside OpenTofu and Terraform."""
import json
import os
import random
import unittest

from harness import PRAVOC, ProjectCase, block, needs
from site_of_packages import Site, zip_of

MANIFEST = ".terraform/modules/modules.json"
OUTPUT = block('output "n"', "value = module.m.n")


def leaf(name):
    return block('resource "terraform_data" "%s"' % name) + block('output "n"', f'value = "{name}"')


def call(source, *lines):
    return block('module "m"', f"source = {source}", *lines)


LEAVES = {f"{name}/main.tf": leaf(name) for name in "abc"}
PICKED = block('variable "d"') + call('"./${lower(var.d)}"') + OUTPUT


class Sources(ProjectCase):
    def manifest(self):
        return sorted(json.loads(self.read(MANIFEST))["Modules"], key=lambda entry: entry["Key"])

    def random_tree(self, generator, const):
        """Three levels of modules, each of which picks its callees by the value that it gets."""
        files = {f"l3{name}/main.tf": block('variable "k"', *const) + leaf(name) for name in "ab"}
        for level, name in ((0, ""), (1, "a"), (1, "b"), (2, "a"), (2, "b")):
            text = block('variable "k"', "type = number", "default = 1", "nullable = false", *const)
            text += block("locals", 'pick = element(["a", "b"], var.k)')
            up = "../" if level else "./"
            for i in range(2):
                source = generator.choice(["a", "${local.pick}", '${var.k > 1 ? "a" : "b"}'])
                value = generator.choice(["var.k + 1", "var.k", '"2"', "null" if level < 2 else "3"])
                text += block(f'module "m{i}"', f'source = "{up}l{level + 1}{source}"', f"k = {value}")
            text += block('output "n"', f'value = "{name}(${{module.m0.n}}${{module.m1.n}})"')
            files[f"l{level}{name}/main.tf" if level else "main.tf"] = text
        return files

    @needs("tofu", "terraform-1.15")
    def test_random_trees_match_the_peers(self):
        for seed in range(6):
            peer, const = (self.tofu, []) if seed % 2 else (self.terraform, ["const = true"])
            generator = random.Random(seed)
            self.fresh_directory()
            self.write(self.random_tree(generator, const))
            value = f"-var=k={generator.randrange(3)}"
            self.pravoc("init", value)
            self.pravoc("plan", value, "-out=p")
            self.pravoc("apply", "p")
            self.pravoc("ir", value)
            ours = self.manifest()
            (self.path / MANIFEST).unlink()
            peer("get", value)
            self.assertEqual(self.manifest(), ours, seed)
            peer("plan", value, "-detailed-exitcode")

    def test_values_come_from_every_source(self):
        self.write({**LEAVES, "main.tf": PICKED, "x.tfvars": 'd = "C"\n'})
        self.refused("static-value-missing", "init")
        self.refused("static-value-missing", "validate")
        self.apply(TF_VAR_d="A")
        self.assertEqual(self.outputs(), {"n": "a"})
        self.write({"terraform.tfvars": 'd = "B"\n'})
        self.apply(TF_VAR_d="A")
        self.assertEqual(self.outputs(), {"n": "b"})
        self.pravoc("-c", '"$0" apply -auto-approve -var-file=<(cat x.tfvars)', PRAVOC, program="bash")
        self.assertEqual(self.outputs(), {"n": "c"})
        self.refused("file-unreadable", "apply", "-auto-approve", "-var-file=missing.tfvars")

    def test_a_value_that_differs_from_that_of_init(self):
        self.write({**LEAVES, "main.tf": PICKED.replace('"d" {\n', '"d" {\n default = "a"\n')})
        self.pravoc("init", "-var=d=b")
        self.apply("-var=d=b")
        self.refused("module-source-changed", "apply", "-auto-approve")
        self.pravoc("check")
        self.pravoc("plan", "-var=d=b", "-out=p")
        self.refused("variable-changed", "apply", "-var=d=a", "p")
        shown = json.loads(self.out("show", "-json", "p"))
        self.assertEqual(shown["configuration"]["root_module"]["module_calls"]["m"]["source"], "./b")
        self.pravoc("graph", "-plan=p")
        self.pravoc("get")
        self.apply()
        self.assertEqual(self.names(), ["a"])

    def test_a_saved_plan_notices_swapped_modules(self):
        self.write({**LEAVES, "f": "ab", "main.tf": call('"./${substr(file("f"), 0, 1)}"')
                    + block('module "o"', 'source = "./${substr(file("f"), 1, 1)}"')})
        self.pravoc("plan", "-out=p")
        self.write({"f": "ba"})
        self.refused("plan-of-other-sources", "apply", "p")

    def test_check_without_values(self):
        self.write({**LEAVES, "main.tf": PICKED, "b/bad.tf": block('output "x"', "value = var.nope")})

        def codes(*arguments, code=0):
            answer = self.pravoc("check", "-json", *arguments, code=code)
            return [(d["severity"], d["code"]) for d in json.loads(answer.stdout)["diagnostics"]]

        self.assertEqual(codes(), [("warning", "static-value-missing")])
        self.assertEqual(codes("-var=d=a"), [])
        self.assertEqual(codes("-var=d=b", code=1), [("error", "undeclared-variable")])

    def test_what_cannot_be_computed(self):
        rest = 'resource "terraform_data" "x" {}\n' + block("locals", 'partly = { k = "a", id = terraform_data.x.id }')
        for text, diagnostic in (
            (call('"./${true ? "a" : terraform_data.x.id}"'), "not-static"),
            (call('"./${try(local.partly.id, "a")}"'), "not-static"),
            (call('"./${uuid()}"'), "not-static"),
            (call("local.loop") + block("locals", "loop = local.loop"), "not-static"),
            (call("var.v") + block('variable "v"', 'default = "./a"', block(
                "validation", 'condition = var.v != "./a"', 'error_message = "no"')), "not-static"),
            (call("var.nope"), "not-static"),
            (call('file("missing")'), "not-static"),
            (call("tostring(null)"), "unsuitable-value"),
            (call('lower("A")'), "invalid-module-source"),
            (call('"./a"', 'version = lower("1.0.0")'), "invalid-module-source"),
            (call('"a/b/c"', 'version = lower("x")'), "invalid-version-constraint"),
            (call('lower("./")'), "module-cycle"),
            (call('"./k"', "k = terraform_data.x.id"), "not-static"),
            (call('"./k"', "count = 1", "k = count.index"), "not-static"),
            (block('variable "v"', "const = true", "sensitive = true"), "secret-const-variable"),
        ):
            with self.subTest(text):
                self.write({**LEAVES, "k/main.tf": block('variable "k"', "const = true"), "main.tf": text + rest})
                self.assertIn("main.tf:", self.refused(diagnostic, "get").stderr)
        self.write(call('"${path.module}/${local.partly.k}"', "version = null") + OUTPUT + rest)
        self.apply()
        self.assertEqual(self.outputs(), {"n": "a"})

    def test_no_secret_reaches_a_file_or_a_message(self):
        inner = block('variable "v"') + call('"../${var.v}"')
        for mark in ("sensitive", "ephemeral"):
            for text in (call('"./${upper(var.s)}"'), call('"a/b/c"', "version = var.s"), call('"./w"', "v = var.s"),
                         'terraform {\n' + block('backend "local"', "path = var.s") + "}\n"):
                self.write({"main.tf": block('variable "s"', f"{mark} = true") + text, "w/main.tf": inner})
                answer = self.refused("secret-in-static-value", "init", "-var=s=canary")
                self.assertNotIn("canary", (answer.stdout + answer.stderr).lower())
                self.assertFalse((self.path / ".terraform").exists())

    @needs("tofu")
    def test_registry_versions_and_archives(self):
        site = Site(self.path / "site")
        self.addCleanup(site.close)
        for name in "ab":
            site.page(f"/{name}.zip", zip_of({"main.tf": leaf(name)}))
        site.module("acme/net/aws", {"1.0.0": f"{site.url}/a.zip", "2.0.0": f"{site.url}/b.zip"})
        services = f'services = {{ "modules.v1" = "{site.url}/modules/" }}'
        self.write({"rc": "".join(block(f'host "registry.{h}"', services) for h in ("opentofu.org", "terraform.io")),
                    "pravoc.hcl": 'dialect = "opentofu"\n',
                    "main.tf": block('variable "v"', "default = null") + call('"acme/net/aws"', "version = var.v")
                    + OUTPUT})
        self.environment |= {"TF_CLI_CONFIG_FILE": str(self.path / "rc"), "SSL_CERT_FILE": str(site.authority),
                             "SSL_CERT_DIR": os.devnull}
        self.pravoc("init")
        self.assertEqual([(e["Source"], e["Version"]) for e in self.manifest()[1:]],
                         [("registry.opentofu.org/acme/net/aws", "2.0.0")])
        self.apply()
        self.tofu("plan", "-detailed-exitcode")
        self.assertIn("installed at version 2.0.0", self.apply("-var=v=1.0.0", code=1).stderr)
        self.tofu("init", "-var=v=1.0.0")
        self.apply("-var=v=1.0.0")
        self.assertEqual(self.outputs(), {"n": "a"})

        self.write(block('variable "v"') + call(f'"{site.url}/${{var.v}}.zip"') + OUTPUT)
        self.pravoc("init", "-var=v=b")
        self.refused("module-source-changed", "apply", "-auto-approve", "-var=v=a")
        self.apply("-var=v=b")
        self.assertEqual(self.outputs(), {"n": "b"})


class Backends(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write(block('variable "e"') + block("locals", 'file = "${var.e}.tfstate"') + leaf("x")
                   + "terraform {\n" + block('backend "local"', "path = local.file") + "}\n")

    def assert_advises_same_values(self, answer):
        self.assertIn("first pass the backend's variables the same values", " ".join(answer.stderr.split()))

    @needs("tofu")
    def test_a_changed_value_never_switches_the_state(self):
        self.assertEqual(json.loads(self.out("check", "-json"))["diagnostics"], [])
        self.pravoc("validate")
        self.pravoc("init", "-backend=false")
        self.refused("static-value-missing", "init")
        self.tofu("init", "-var=e=a")
        self.pravoc("plan", "-var=e=a", "-out=p")
        self.pravoc("apply", "p")
        state = self.read("a.tfstate")
        for command in (["init"], ["apply", "-auto-approve"], ["state", "rm"], ["output"]):
            self.refused("backend-changed", *command, "-var=e=b", *["terraform_data.x"] * (command[-1] == "rm"))
        self.assert_advises_same_values(self.refused("backend-changed", "plan", "-var=e=b"))
        self.refused("static-value-missing", "state", "list")
        self.write({"broken.tf": 'module "m" {}\n'})
        self.refused("backend-changed", "taint", "-var=e=b", "terraform_data.x")
        self.remove("broken.tf")
        self.assertEqual(self.read("a.tfstate"), state)
        self.pravoc("plan", "-var=e=a", "-out=p")
        self.pravoc("init", "-migrate-state", "-force-copy", "-var=e=b")
        self.refused("backend-changed", "apply", "p")
        self.tofu("plan", "-var=e=b", "-detailed-exitcode")

    def test_an_invalid_value_selects_no_state(self):
        rule = block("validation", 'condition = var.e == "a"', 'error_message = "no"')
        self.write(self.read("main.tf").replace(block('variable "e"'), block('variable "e"', rule)))
        self.refused("not-static", "init", "-var=e=b")
        self.assertFalse((self.path / ".terraform").exists())

    def test_commands_take_values(self):
        self.write({"e.tfvars": 'e = "a"\n'})
        self.pravoc("init", "-var=e=a")
        self.apply("-var=e=a")
        self.write({"copy": self.read("a.tfstate")})
        for words, operands, shown in (
            ("output", "n", "x"), ("show", "", "terraform_data"), ("state list", "", "terraform_data.x"),
            ("state show", "terraform_data.x", "id"), ("state pull", "", "lineage"), ("state push", "copy", ""),
            ("providers", "", "required by state"), ("providers schema", "-json", "terraform_data"),
            ("graph", "-type=plan", "terraform_data.x"), ("audit", "", ""), ("taint", "terraform_data.x", ""),
            ("untaint", "terraform_data.x", ""), ("state mv", "terraform_data.x terraform_data.y", ""),
            ("state rm", "terraform_data.y", ""), ("workspace new", "w", ""), ("workspace select", "default", ""),
            ("workspace list", "", "w"), ("workspace show", "", "default"), ("workspace delete", "w", ""),
        ):
            self.assertIn(shown, self.out(*words.split(), "-var-file=e.tfvars", *operands.split()))
        self.assertNotIn("static-value-missing",
                         self.pravoc("force-unlock", "-var=e=a", "-force", "1", code=1).stderr)

    def test_a_remote_backend(self):
        site = Site(self.path / "site")
        self.addCleanup(site.close)
        self.environment |= {"SSL_CERT_FILE": str(site.authority), "SSL_CERT_DIR": os.devnull}
        self.write(block('variable "e"') + leaf("x") + "terraform {\n"
                   + block('backend "http"', f'address = "{site.url}/${{var.e}}"') + "}\n")
        self.pravoc("init", "-var=e=a")
        self.pravoc("plan", "-var=e=a")
        self.assert_advises_same_values(self.refused("backend-not-initialized", "plan", "-var=e=b"))
        self.assert_advises_same_values(self.refused("backend-changed", "init", "-var=e=b"))
        self.assertEqual({path for path, _ in site.requests}, {"/a"})


if __name__ == "__main__":
    unittest.main()

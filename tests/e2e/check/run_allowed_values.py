#!/usr/bin/env python3
# ctest-labels: golden
"""`check` judges values by the schema index. A line that ends in `# mistake [FIX]` or `# note` expects that finding."""
import json
import re
import unittest

import peers
from harness import ProjectCase, block, needs
from lsp_client import Client

IDS = {"disallowed-value": "mistake", "possibly-disallowed-value": "note"}
INDEXED = re.search(r'"aws", "([\d.]+)"', (peers.SOURCE / "ir/schema/index/aws.def").read_text())[1]


def requires(version, name="aws"):
    return block("terraform", block("required_providers", f'{name} = {{ version = "{version}" }}'))


def repository(value, *more, name="a"):
    """Its name is unknown, so that no two are duplicates."""
    return block(f'resource "aws_ecr_repository" "{name}"', "name = uuid()", f"image_tag_mutability = {value}", *more)


def call(*arguments, name="m", source="./m"):
    return block(f'module "{name}"', f'source = "{source}"', *arguments)


PINNED = requires(INDEXED)
SLIP = '"IMMUTABEL" # mistake IMMUTABLE'
VARIABLE = 'variable "v" {}\n'
MODULE = VARIABLE + repository("var.v")


class Judged(ProjectCase):
    def findings(self, *arguments, **variables):
        return self.json("check", "-json", *arguments, code=None, **variables)["diagnostics"]

    def judges(self, files, *arguments):
        """Compares the findings with the markers, and returns them."""
        files = {"main.tf": files} if isinstance(files, str) else files
        self.fresh_directory()
        (self.path / ".git").mkdir()
        self.write(files)
        wanted = [(name, number, *marker.groups("")) for name, text in files.items()
                  for number, line in enumerate(text.splitlines(), 1)
                  if (marker := re.search(r"(?:#|//) (mistake|note)(?: (\S+))?$", line))]
        found = self.findings(*arguments)
        self.assertEqual([d["summary"] for d in found if d["severity"] == "error"], [])
        found = [d for d in found if d["code"] in IDS]
        self.assertEqual(sorted((d["range"]["filename"], d["range"]["start"]["line"], IDS[d["code"]],
                                 "".join(fix["replacement"].strip('"') for fix in d.get("fixes", []))) for d in found),
                         sorted(wanted), files)
        return found


class Literals(Judged):
    def test_a_slip_fails_the_gate(self):
        self.judges(repository('"IMMUTABLE"'))
        self.pravoc("check", "-fail-on=mistake")
        self.judges(repository(SLIP))
        self.says("check -fail-on=mistake", "did you mean `IMMUTABLE`?", code=1)
        self.judges(repository('"IMMUTABEL" # pravoc:ignore disallowed-value'))

    def test_blocks_and_elements(self):
        self.judges("""
            variable "more" {}
            data "aws_iam_policy_document" "a" {
              statement {
                effect = "allow" # mistake Allow
              }
            }
            resource "aws_ecs_task_definition" "a" {
              count                    = 0
              requires_compatibilities = ["EC2",
                "FARGTAE", # mistake FARGATE
                var.more]
              dynamic "runtime_platform" {
                for_each = var.more
                content {
                  cpu_architecture = "AMR64" # mistake ARM64
                }
              }
              dynamic "runtime_platform" {
                for_each = []
                content { cpu_architecture = "AMR64" }
              }
            }
            ephemeral "aws_lambda_invocation" "a" {
              log_type = "Tial" # mistake Tail
            }""")

    def test_a_dynamic_block_without_elements_needs_a_slip(self):
        for elements, marker in ("[]", "note"), ("[1]", "mistake"):
            self.judges(PINNED + block("locals", f"all = {elements}") + repository("null", block(
                'dynamic "encryption_configuration"', "for_each = local.all",
                block("content", f'encryption_type = "QUANTUM" # {marker}'))))

    def test_the_release_decides(self):
        for version, marker in (INDEXED, "mistake"), ("~> 5.0", "mistake"), (">= 6.0", "note"):
            self.judges(requires(version) + repository(f'"SOMETIMES" # {marker}'))
        self.judges(requires("~> 99.0") + repository('"IMMUTABEL"'))
        for version, marker in ("6.999.0", "note"), (INDEXED, "mistake"):
            self.judges({"main.tf": repository(f'"SOMETIMES" # {marker}'), ".terraform.lock.hcl": block(
                'provider "registry.terraform.io/hashicorp/aws"', f'version = "{version}"')})
        # Version 6 has added this member.
        self.judges(requires("~> 5.0") + repository('"IMMUTABLE_WITH_EXCLUSION" # mistake'))
        self.judges(requires(">= 5.0") + repository('"IMMUTABLE_WITH_EXCLUSION"'))

    def test_a_later_member_is_no_slip(self):
        for value in '"python3.19" # note', '"nodejs34.x" # note', '"pyhton3.13" # mistake python3.13':
            self.judges(block('resource "aws_lambda_function" "a"', f"runtime = {value}"))

    def test_ranges_and_forms(self):
        for prefix, marker in (PINNED, "mistake"), ("", "note"):
            self.judges(prefix + block('resource "aws_sqs_queue" "a"', f"delay_seconds = 901 # {marker}",
                                       "visibility_timeout_seconds = 0") +
                        block('resource "aws_vpc" "a"', f'cidr_block = "10.0.0.0/33" # {marker}') +
                        block('resource "aws_iam_role_policy_attachment" "a"', f'policy_arn = "Admin" # {marker}'))

    def test_a_root_with_errors_and_a_json_file(self):
        self.write({"main.tf": 'output "o" { value = var.missing }\n', "a.tf.json": json.dumps(
            {"resource": {"aws_ecr_repository": {"a": {"name": "a", "image_tag_mutability": "MUTABEL"}}}})})
        self.assertIn("disallowed-value", [d["code"] for d in self.findings()])

    def test_modules(self):
        self.judges({"m/main.tf": MODULE + repository(SLIP, name="b")}, "./...")
        self.judges({"m/main.tf": repository(SLIP), "a/main.tf": requires("~> 5.0") + call(source="../m"),
                     "b/main.tf": call(source="../m")}, "./...")

    def test_an_offline_rule_is_not_repeated(self):
        self.judges(PINNED + block('resource "aws_iam_policy" "a"', 'policy = "{"'))
        self.assertEqual([d["code"] for d in self.findings()], ["apply-would-fail"])

    def test_the_editor_offers_the_fix(self):
        self.write("main.tf", block("locals", 'mode = "IMMUTABEL"') + repository("local.mode"))
        with Client(self.path) as editor:
            editor.open("main.tf")
            self.assertIn("disallowed-value", str(editor.codes()))
            self.assertIn("'newText': '\"IMMUTABLE\"'", str(editor.request("textDocument/codeAction", {
                **editor.document("main.tf"), "range": editor.range("main.tf"),
                "context": {"diagnostics": []}})))
            editor.replace("main.tf", "IMMUTABEL", "IMMUTABLE")
            self.assertNotIn("disallowed-value", str(editor.codes()))


class Evaluated(Judged):
    def test_one_environment(self):
        found, = self.judges({"main.tf": MODULE, "dev.tfvars": 'v = "MUTABLE"\n', "prod.tfvars": f"v = {SLIP}\n"})
        self.assertEqual(found["roots"][0]["environments"], ["prod"])
        self.pravoc("check", "-fail-on=mistake", code=1)
        self.write("prod.tfvars", 'v = "MUTABLE"\n')
        self.says("check -fail-on=mistake -var-file=dev.tfvars -var=v=MUTABEL", "`MUTABEL` in `var.v`", code=1)

    def test_defaults_and_arguments(self):
        self.judges(block('variable "v"', f"default = {SLIP}") + repository("var.v"))
        self.judges({"main.tf": call(f"v = {SLIP}") + call(f"v = {SLIP}", name="n"), "m/main.tf": MODULE})
        unused = block('variable "v"', 'default = "IMMUTABEL"') + repository("var.v")
        self.judges({"main.tf": call('v = "MUTABLE"'), "m/main.tf": unused})
        self.judges({"main.tf": call() + repository("module.m.o"), "m/main.tf": block('output "o"', f"value = {SLIP}")})
        self.judges({"main.tf": call("v = { a = {} }"), "m/main.tf": block(
            'variable "v"', "type = map(object({", 'mode = optional(string, "IMMUTABEL") # mistake IMMUTABLE', "}))") +
            repository("each.value.mode", "for_each = var.v")})

    def test_through_loops_and_functions(self):
        table = f'{{\na = {{ mode = "MUTABLE", name = "IMMUTABEL" }}\nb = {{\nname = "b"\nmode = {SLIP}\n}}\n}}'
        use = repository("each.value.mode", "for_each = { for k, v in merge({}, %s) : upper(k) => v }")
        self.judges(block("locals", f"all = {table}") + use % "local.all")
        self.judges({"main.tf": VARIABLE + use % "var.v", "prod.tfvars": f"v = {table}\n"})
        self.judges(block("locals", 'all = [{ type = "KMS" },', '{ type = "KSM" }] # mistake KMS') + repository(
            "null", block('dynamic "encryption_configuration"', "for_each = local.all",
                          block("content", "encryption_type = encryption_configuration.value.type"))))

    def test_a_computed_value_has_no_fix(self):
        found, = self.judges(block("locals", 'mode = upper("immutabel") # mistake') + repository("local.mode"))
        self.assertIn("`IMMUTABEL`", found["summary"])

    def test_a_number(self):
        self.judges({"main.tf": PINNED + VARIABLE + block('resource "aws_sqs_queue" "a"', "delay_seconds = var.v.wait"),
                     "prod.tfvars": "v = {\nsize = 901\nwait = 901 # mistake\n}\n"})

    def test_a_value_that_reaches_no_provider(self):
        root = VARIABLE + repository('(var.v ? "MUTABLE" :\n%s\n)')
        self.judges({"main.tf": root % '"IMMUTABEL"', "dev.tfvars": "v = true\n"})
        self.judges({"main.tf": root % SLIP, "dev.tfvars": "v = true\n", "prod.tfvars": "v = false\n"})
        self.judges(repository('false ? "IMMUTABEL" : "MUTABLE"'))
        self.judges({"main.tf": call("count = 0", 'v = "IMMUTABEL"'), "m/main.tf": MODULE})

    def test_an_installed_module(self):
        source = "git::https://example.com/m.git"
        manifest = json.dumps({"Modules": [{"Key": "m", "Source": source, "Dir": ".terraform/modules/m"}]})
        for count, marker in (0, ""), (1, " # mistake"):
            self.judges({".terraform/modules/modules.json": manifest,
                         ".terraform/modules/m/main.tf": VARIABLE + repository('"IMMUTABEL"', "count = var.v"),
                         "main.tf": f'module "m" {{{marker}\nsource = "{source}"\nv = {count}\n}}\n'})

    def test_a_secret_is_not_shown(self):
        secret = block('variable "v"', "sensitive = true")
        # A name only suggests a secret, so it does not decide the class.
        named = 'variable "db_password" {}\n' + repository("var.db_password")
        for files in (
            {"main.tf": secret + repository("var.v"), "a.tfvars": 'v = "IMMUTABEL" # note\n'},
            {"main.tf": PINNED + secret + repository("var.v"), "a.tfvars": 'v = "IMMUTABEL" # mistake\n'},
            {"main.tf": PINNED + secret + repository("upper(var.v) # mistake"), "a.tfvars": 'v = "immutabel"\n'},
            {"main.tf": PINNED + call('v = "IMMUTABEL"'), "m/main.tf": secret + repository("var.v # mistake")},
            {"main.tf": named, "a.tfvars": 'db_password = "IMMUTABEL" # mistake\n'},
        ):
            self.judges(files)
            for form in "text", "json", "github":
                result = self.pravoc("check", f"-format={form}", "-fail-on=unchecked", code=1)
                self.assertNotRegex(result.stdout + result.stderr, "(?i)immutabel|did you mean")


class Specifications(Judged):
    def test_literals_and_tags(self):
        self.judges({"main.cue": """package main

import "pravo.dev/providers/hashicorp/aws"

$aws: aws.#Provider
_stage: "dev" | "live" @tag(stage)
_modes: {
    dev:  "MUTABLE"
    live: "MUTABEL" // mistake MUTABLE
}
a: $aws.#Resource.aws_ecr_repository & {
    name:                 "a"
    image_tag_mutability: "IMMUTABEL" // mistake IMMUTABLE
    encryption_configuration: [{
        encryption_type: "KSM" // mistake KMS
    }]
}
b: $aws.#Resource.aws_ecr_repository & {name: "b", image_tag_mutability: _modes[_stage]}
#Repository: {
    mode!: string
    it: $aws.#Resource.aws_ecr_repository & {name: "c", image_tag_mutability: mode}
}
c: #Repository & {
    mode: "Mutable" // mistake MUTABLE
}
"""})


@needs("terraform-1.15")
class Installed(Judged):
    def test_after_init_and_with_the_provider(self):
        self.environment |= peers.environment("tls")
        self.judges(block('resource "tls_private_key" "a"', 'algorithm = "ECDAS" # mistake ECDSA'))
        self.pravoc("init")
        for options, wanted in ((), "disallowed-value"), (("-providers",), "provider-rejects"):
            self.assertEqual([d["code"] for d in self.findings(*options) if d["class"] in ("mistake", "failure")],
                             [wanted])
        # The provider does not see this instance, so the index still has its say.
        self.write("main.tf", block('resource "tls_private_key" "a"', "count = 1", 'algorithm = "ECDAS"',
                                    "rsa_bits = [2048][count.index + 1]"))
        self.assertIn("disallowed-value", [d["code"] for d in self.findings("-providers")])


if __name__ == "__main__":
    unittest.main()

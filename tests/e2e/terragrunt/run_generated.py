#!/usr/bin/env python3
# ctest-labels: terraform
# ctest-timeout: 400
"""Generated repositories are previewed, and then applied by Terragrunt with Terraform, which does nothing else."""
import json
import random
import re
import unittest

from harness import block, peers
from units import ROOT, RunnableUnits, dependency, hook, unit

MODULE = """variable "own" { type = string }
variable "shared" { type = string }
variable "text" { default = "" }
variable "parts" {
  type    = object({ name = string, ids = optional(list(string), []) })
  default = { name = "" }
}
variable "untyped" { default = null }
resource "terraform_data" "own" { triggers_replace = var.own }
resource "terraform_data" "text" { triggers_replace = var.text }
resource "terraform_data" "name" { input = "${var.shared}/${var.parts.name}" }
resource "terraform_data" "ids" { input = var.parts.ids }
resource "terraform_data" "untyped" { input = var.untyped }
output "id" { value = terraform_data.own.id }
output "relayed" { value = terraform_data.text.id }
output "name" { value = "name-${var.own}" }
output "all" { value = { name = var.own, ids = [terraform_data.own.id, "fixed"] } }
"""
TEXTS = ("$.id", "$.relayed", "$.name", "$.all.ids[0]", "$.all.ids[1]", '$["name"]', "md5($.id)", "upper($.name)",
         '"a-${$.relayed}"', 'try($.id, "none")', '$.id == "0" ? "same" : md5($.id)',
         'lookup($, "id", "none")', 'join(",", $.all.ids)', '"constant"')
INPUTS = {"text": ("@",), "untyped": ("@", "{ a = @ }", "$.all"),
          "parts": ("$.all", "{ name = @, ids = [@, @] }", "merge($.all, { name = @ })")}
MOCKS = 'mock_outputs = { id = "mock", relayed = "mock", name = "mock", all = { name = "mock", ids = ["mock", "b"] } }'


def generate_unit(generator, earlier):
    needed = generator.sample(earlier, min(len(earlier), generator.randint(1, 2)))
    inputs = ['own = "v0"']
    for name, forms in INPUTS.items() if needed else ():
        text = re.sub("@", lambda _: generator.choice(TEXTS), generator.choice(forms))
        text = re.sub(r"\$(?!{)", lambda _: f"dependency.{generator.choice(needed)}.outputs", text)
        inputs.append(f"{name} = {text}")
    body = "{\n" + "\n".join(inputs) + "\n}"
    return unit("m", generator.choice((body, f"merge(local.none, {body})")), block("locals", "none = {}"),
                *(dependency(name, generator.choice((MOCKS, ""))) for name in needed),
                terraform=generator.choice(("", hook("before", "true"))))


class Generated(RunnableUnits):
    seeds = range(3)

    def objects(self):
        return {(file.stem, "terraform_data." + resource["name"]): resource["instances"][0]["attributes"]
                for file in self.path.glob("state/*.tfstate") for resource in json.loads(file.read_text())["resources"]}

    def preview_and_apply(self):
        before = self.objects()
        shown = {(name, change["address"]): change["action"]
                 for name, root in self.preview().items() for change in root["changes"]}
        self.assertNotIn("mock", self.out("plan", "-markdown", "./..."))
        self.apply_all(peers.program("terraform-1.15"))
        for key, now in self.objects().items():
            old = before.get(key)
            if old != now:
                self.assertEqual(shown.get(key), "create" if not old else "update" if old["id"] == now["id"]
                                 else "replace", key)

    def history(self, seed):
        generator = random.Random(seed)
        names = [f"u{number}" for number in range(generator.randint(3, 6))]
        self.fresh_directory()
        self.start({"modules/m/main.tf": MODULE, "live/root.hcl": ROOT + 'inputs = { shared = lower("S0") }\n'} |
                   {f"live/{name}/terragrunt.hcl": generate_unit(generator, names[:number])
                    for number, name in enumerate(names)})
        self.preview_and_apply()
        self.edit(f"live/{generator.choice(names[:-1])}/terragrunt.hcl", '"v0"', '"v1"')
        if generator.random() < 0.3:
            self.edit("live/root.hcl", "S0", "S1")
        self.preview_and_apply()
        self.pravoc("plan", "-detailed-exitcode", "./...")

    def test_histories(self):
        for seed in self.seeds:
            with self.subTest(seed=seed):
                self.history(seed)


if __name__ == "__main__":
    unittest.main()

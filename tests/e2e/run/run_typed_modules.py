#!/usr/bin/env python3
# ctest-labels: core terraform
"""The instances of a repeated module have the type that Terraform gives them, so its states need no change."""
import json
import unittest

from harness import ProjectCase, block, needs


def output(name, kind, value, *more):
    return block(f'output "{name}"', *([f"type = {kind}"] if kind else []), f"value = {value}", *more)


# By name: the source, and whether the instances form a list or a map.
MODULES = {
    "none": ("", True),
    "typed": (output("a", "string", 1) + output("o", "object({ x = optional(number, 3) })", "{}"), True),
    "null": (output("a", "list(string)", "null"), True),
    "secret": (output("a", "string", 1, "sensitive = true"), True),
    "unknown": (block('resource "terraform_data" "x"') + output("a", "number", "length(terraform_data.x.id)"), True),
    "partly": (output("a", "string", 1) + output("b", None, 2), False),
    "open": (output("a", "list(any)", "[1]"), False),
    "nested": (block('module "inner"', 'source = "../typed"', "count = 1") + output("a", None, "module.inner"), False),
}
REPETITIONS = {"two": "count = 2", "zero": "count = 0", "keyed": 'for_each = toset(["k"])', "empty": "for_each = {}"}


class TypedModules(ProjectCase):
    def write_calls(self, modules):
        main = ""
        for name in modules:
            self.write({f"{name}/main.tf": MODULES[name][0]})
            for suffix, repetition in REPETITIONS.items():
                call = f"{name}_{suffix}"
                main += block(f'module "{call}"', f'source = "./{name}"', repetition)
                main += block(f'resource "terraform_data" "{call}"', f"triggers_replace = module.{call}")
        self.write(main)

    def kinds(self, module):
        return [self.instances(f"{module}_{suffix}")[0]["attributes"]["triggers_replace"]["type"][0]
                for suffix in REPETITIONS]

    def test_types(self):
        self.write_calls(MODULES)
        self.apply()
        for name, (_, typed) in MODULES.items():
            expected = ["list", "list", "map", "map"] if typed else ["tuple", "tuple", "object", "object"]
            self.assertEqual(self.kinds(name), expected, name)

    @needs("terraform-1.15")
    def test_state_of_terraform_needs_no_change(self):
        self.write_calls(MODULES)
        with open(self.path / "main.tf", "a", encoding="utf-8") as main:
            main.write(block('resource "terraform_data" "derived"', """triggers_replace = [
              module.typed_two[*].a, module.typed_zero[*].a, values(module.typed_keyed), keys(module.none_keyed),
              concat(module.typed_two, module.typed_zero), length(module.typed_two) > 5 ? module.typed_two : [],
              module.typed_two[1], module.typed_keyed.k.o, lookup(module.typed_keyed, "other", null),
              merge(module.none_keyed, module.none_empty), one(module.typed_zero), module.secret_two[*].a,
            ]"""))
            main.write(output("empty", None, "module.typed_zero"))
        self.terraform("init")
        self.terraform("apply", "-auto-approve")
        self.pravoc("validate")
        self.pravoc("plan", "-detailed-exitcode")

    def test_module_without_outputs_in_the_dialect_of_opentofu(self):
        self.write_calls(["none"])
        self.apply(program=self.link("tofu"))
        self.assertEqual(self.kinds("none"), ["tuple", "tuple", "object", "object"])

    def test_marks_stay_with_their_outputs(self):
        self.write({"m/main.tf": output("name", "string", '"n"') + output("token", "string", 1, "ephemeral = true")
                    + output("password", "string", 2, "sensitive = true")})
        call = block('module "m"', 'source = "./m"', "count = 2")
        self.write(call + output("names", None, "module.m[*].name"))
        self.apply()
        self.assertEqual(json.loads(self.out("output", "-json"))["names"],
                         {"sensitive": False, "type": ["list", "string"], "value": ["n", "n"]})
        for name, mark in (("token", "ephemeral"), ("password", "sensitive")):
            self.write(call + output("leak", None, f"module.m[*].{name}"))
            self.assertIn(mark, self.pravoc("plan", code=1).stderr)


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""`check` warns of mistakes that no run reports: repeated keys, constant comparisons and misspelt attributes."""
import unittest

from harness import Case

REPEATED, CONSTANT, MISSPELT = "repeated-key", "constant-comparison", "misspelt-attribute"
TYPES = {"l": ("list(string)", "[]"), "s": ("set(any)", "[]"), "m": ("map(string)", "{}"), "b": ("bool", "true"),
         "t": ("string", '"1"'), "a": ("any", "[]")}
VARIABLES = "".join(f'variable "{name}" {{\n  type = {kind}\n  default = {value}\n}}\n'
                    for name, (kind, value) in TYPES.items())
DISKS = 'variable "disks" { type = list(object({ size = number, encrypted = optional(bool) })) }\n'
TYPO = "{ size = 1, encrpyted = true }"


def outputs(*values):
    return "".join(f'output "o{i}" {{ value = {value} }}\n' for i, value in enumerate(values))


def call(local, argument):
    return f'locals {{ x = {local} }}\nmodule "m" {{\n  source = "./m"\n  disks = {argument}\n}}\n'


class SilentMistakes(Case):
    def lines(self, code, *arguments):
        diagnostics = self.project.json("check", "-fail-on=error", "-json", *arguments)["diagnostics"]
        return [d["range"]["start"]["line"] for d in diagnostics if d["code"] == code]

    def test_repeated_keys(self):
        self.project.write({"variables.tf": VARIABLES, "main.tf": outputs(
            "{ a = 1, b = 2, a = 3 }", '[{ x = { a = 1, "a" = 2 } }]', "{ (var.t) = 1, (var.t) = 2 }",
            "{ a = { a = 1 }, A = 2 }", "{ (uuid()) = 1, (uuid()) = 2 }", '{ (var.t) = 1, "(var.t)" = 2 }')})
        self.assertEqual(self.lines(REPEATED), [1, 2, 3])

    def test_a_misspelt_name_with_a_fallback(self):
        self.project.write({"variables.tf": VARIABLES + DISKS, "main.tf": outputs(
            "try(var.disks[0].szie, 1)", '[for d in var.disks : lookup(d, "szie", 1)]', 'can(var.disks[0]["sizes"])',
            "try(abs(try(var.disks[0].szie, 1)), 2)", "try(var.disks[0].sizes, var.disks[0].size)",
            "try(var.disks[0].other, 1)", 'lookup(var.m, "szie", 1)', "try(var.a.szie, 1)",
            'lookup(var.disks[0], "sizes", [var.disks[0].size])')})
        self.assertEqual(self.lines("misspelt-lookup"), [1, 2, 3, 4, 6])

    def test_a_misspelt_attribute_behind_lookup(self):
        for key, lines in ("a", [1]), ("b", []):
            self.project.write({"m/main.tf": DISKS,
                                "main.tf": call(f"{{ a = [{TYPO}], b = [] }}", f'lookup(local.x, "{key}", [])')})
            self.assertEqual(self.lines(MISSPELT), lines)

    def test_constant_comparisons(self):
        constant = ["var.l == []", "[] == var.s", "var.m == {}", 'var.b == "true"', "var.t == 1", "keys(var.m) == []"]
        true = ["var.a == []", "var.l != null", "[for x in var.l : x] == []", "[var.t] != []",
                "(!var.b ? [var.l][length(var.t)] : []) == []"]
        self.project.write({"variables.tf": VARIABLES, "main.tf": outputs(*constant, *true)})
        self.assertEqual(self.lines(CONSTANT), list(range(1, len(constant) + 1)))
        self.project.says("check", "always false, because a list never equals a tuple", "length(...) == 0", code=1)
        self.project.run("apply", "-auto-approve")
        values = self.project.json("output", "-json")
        self.assertEqual([values[f"o{i}"]["value"] for i in range(len(values))],
                         [False] * len(constant) + [True] * len(true))

    def test_misspelt_attributes(self):
        for local, argument in [
                (TYPO, "[local.x, local.x]"), (f"{{ a = [{TYPO}] }}", "local.x.a"),
                (f"{{ default = [{TYPO}] }}", "local.x[terraform.workspace]"), (TYPO, "[merge(local.x, { size = 2 })]"),
                (f"[for i in [1] : {TYPO}]", "true ? local.x : []"),
                (f"{{ a = {{ all = [{TYPO}] }} }}", "each.value.all\n  for_each = local.x")]:
            with self.subTest(argument=argument):
                self.project.write({"main.tf": call(local, argument), "m/main.tf": DISKS})
                self.assertEqual(self.lines(MISSPELT), [1])

    def test_a_shared_value_may_have_more_attributes(self):
        for text in [call("{ size = 1, zone = 2 }", "[local.x]"), call(f"{{ a = [{TYPO}], b = [] }}", "local.x.b"),
                     call("{ size = 1, encrypted = true, encrypter = 1 }", "[local.x]"),
                     call(TYPO, "[local.x]") + outputs("local.x.encrpyted")]:
            with self.subTest(text=text):
                self.project.write({"main.tf": text, "m/main.tf": DISKS})
                self.assertEqual(self.lines(MISSPELT), [])

    def test_a_cycle_of_locals(self):
        self.project.write({"main.tf": call("merge(local.x.a, local.x.b)", "local.x"), "m/main.tf": DISKS})
        self.project.says("check", "refers to itself", code=1)

    def test_variable_files(self):
        self.project.write({"main.tf": DISKS + outputs("var.disks", "var.disks == []", "{ a = 1, a = 2 }"),
                            "terraform.tfvars": f"disks = [{TYPO},\n{{ size = 1, canary = 1, canary = 2 }}]\n",
                            "other.json": '{\n"disks": [{"size": 1, "encrpyted": true}]}'})
        self.assertEqual((self.lines(MISSPELT), sorted(self.lines(REPEATED))), ([1], [2, 4]))
        self.assertIn(2, self.lines(MISSPELT, "-var-file=other.json"))
        answer = self.project.run("check", "-strict", code=1)
        self.assertNotRegex(answer.stdout + answer.stderr, "canary|encrpyted")
        for command in ("plan", "plan -json", "apply -auto-approve", "destroy -auto-approve"):
            answer = self.project.run(*command.split())
            self.assertNotRegex(answer.stdout + answer.stderr, "(?i)warning")

    def test_ignore_comments(self):
        self.project.write({"m/main.tf": DISKS + outputs("var.disks"), "main.tf": (
            "# tflint-ignore: terraform_map_duplicate_keys, terraform_empty_list_equality\n"
            + outputs("{ a = 1, a = range(1) == [] }") + f"# pravoc:ignore {MISSPELT}\n" + call(TYPO, "[local.x]"))})
        self.project.says("check -strict", "3 suppressed")


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""Without proof of one cause, `why` and the plan list the candidates, and the true cause is among them."""
import random
import re
import unittest

from harness import ProjectCase, block

REST = "an edit or a value that the provider read"


def replaced_by(expression, name="t"):
    return block(f'resource "terraform_data" "{name}"', f"triggers_replace = {expression}")


def variables(names, default="false"):
    return "".join(f'variable "{name}" {{ default = {default} }}\n' for name in names)


class Candidates(ProjectCase):
    def causes(self, *options):
        return dict(re.findall(r"# terraform_data\.(\w+) .*\n(?: *#.*\n)*? *# \(cause: (.*)\)$",
                               self.out("plan", *options), re.M))

    def applied(self, text):
        self.write(text)
        self.out("apply", "-auto-approve")

    def test_flags(self):
        for names, listed in (("abc", "`var.a`, `var.b`, `var.c`"), ("defghic", "7 inputs")):
            parts = ", ".join(f'var.{name} ? {{ {name} = "on" }} : {{}}' for name in names)
            self.applied(variables(names) + replaced_by(f"jsonencode(merge({parts}))"))
            self.assertEqual(self.causes("-var=c=true")["t"],
                             f"`triggers_replace` differs from the state; candidates: {listed}, {REST}")
            self.says("why -var=c=true terraform_data.t",
                      *(f"`var.{name}` " + ("may have a new value" if name == "c" else "is not set") for name in names))

    def test_another_spelling_in_the_state(self):
        self.applied(replaced_by('"nightly_job"'))
        self.write("terraform.tfstate", self.read("terraform.tfstate").replace("nightly_job", "nightly-job"))
        self.assertNotIn("cause:", self.says("plan"))
        self.says("why terraform_data.t", f"`triggers_replace` differs from the state; candidates: {REST}")

    def test_each_part_that_differs(self):
        self.applied(variables("abc", '"x"') + replaced_by("{ a = var.a, b = var.b, c = [var.c] }"))
        self.assertIn("candidates: `var.a`, `var.c`, an edit", self.causes("-var=a=y", "-var=c=y")["t"])

    def test_several_dependencies(self):
        triggers = block("lifecycle", "replace_triggered_by = [terraform_data.a, terraform_data.b]")
        self.applied(variables("abc", '"x"') + replaced_by("var.a", "a") + replaced_by("var.b", "b") +
                     replaced_by('"${terraform_data.a.id}${terraform_data.b.id}${var.c}"') +
                     block('resource "terraform_data" "triggered"', triggers))
        one, both = self.causes("-var=b=y"), self.causes("-var=a=y", "-var=b=y")
        for name in ("t", "triggered"):
            self.assertRegex(one[name], "^`terraform_data.b` is replaced: .*`var.b`")
            self.assertRegex(both[name], "candidates: the change of `terraform_data.a`.* of `terraform_data.b`")
        self.assertRegex(one["t"], "; other candidates: `var.c`$")

    def test_random_expressions(self):
        """Each is computed from variables, a literal and another resource, of which two change at a time."""
        rng = random.Random(1)
        sources = {"var.a": "`var.a`", "var.b": "`var.b`", "local.text": "an edit",
                   "terraform_data.up.input": "`terraform_data.up`"}
        forms = ['"${%s}-${%s}"', 'md5("${%s}${%s}")', '(%s == "old" ? %s : "other")', "jsonencode([%s, %s])",
                 '"${length(%s)}${%s}"', 'lookup({ old = %s }, %s, "new")']

        def expression(depth):
            if depth == 0 or rng.random() < 0.2:
                return rng.choice(list(sources))
            return rng.choice(forms) % (expression(depth - 1), expression(depth - 1))

        body = "".join(replaced_by(expression(2), f"r{n}") for n in range(60))

        def configuration(*changed):
            a, b, text, up = ('"new"' if source in changed else '"old"' for source in sources)
            return (variables("a", a) + variables("b", b) + f"locals {{ text = {text} }}\n" +
                    block('resource "terraform_data" "up"', f"input = {up}") + body)

        def causes_after(*changed):
            self.write(configuration(*changed))
            return self.causes()

        self.applied(configuration())
        alone = {source: causes_after(source) for source in sources}
        for source, label in sources.items():
            self.assertGreater(len(alone[source]), 10)
            for other in sources:
                for name, cause in causes_after(source, other).items():
                    if name in alone[source] and (other == source or name not in alone[other]):
                        self.assertIn(label, cause, f"{name} after {source} and {other}")


if __name__ == "__main__":
    unittest.main()

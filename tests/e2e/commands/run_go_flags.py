#!/usr/bin/env python3
# ctest-labels: core terraform
"""Command lines that Terraform accepts mean the same to pravoc."""
import random
import unittest

from harness import ProjectCase, needs, peers

CONFIGURATION = 'resource "terraform_data" "a" {}\nresource "terraform_data" "b" {}\n'
WORDS = ["-kQ7bw", "--Q7bw", "-_Q7bw", "-7Qbw", "-k", "-hQ7bw", "-tQ7bw", "-kQ7bw==", "-k=", "---", "-a b", "plan"]
BOOLEANS = {True: ["", "=1", "=t", "=T", "=TRUE", "=True"], False: ["=0", "=f", "=F", "=FALSE", "=False"]}


def spell(rng, name, value):
    option = rng.choice(["-", "--"]) + name
    if isinstance(value, bool):
        return [option + rng.choice(BOOLEANS[value])]
    return rng.choice([[f"{option}={value}"], [option, value]])


class Spellings(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write(CONFIGURATION)

    def test_ids_and_values_may_start_with_a_dash(self):
        rng = random.Random(1)
        for word in WORDS:
            with self.subTest(word):
                self.out("import", *spell(rng, "state", word), *spell(rng, "input", False), "terraform_data.a", word)
                (self.path / word).rename(self.path / "terraform.tfstate")
                self.assertEqual(self.instances("a")[0]["attributes"]["id"], word)
                self.remove("terraform.tfstate")

    def test_the_last_value_wins(self):
        rng = random.Random(2)
        for word in [*WORDS, "-destroy", "--"]:
            first, last = rng.choices([True, False], k=2)
            arguments = [*spell(rng, "detailed-exitcode", first), *spell(rng, "out", "other"), *spell(rng, "out", word),
                         *spell(rng, "detailed-exitcode", last), *rng.choice([[], ["--"]])]
            with self.subTest(arguments):
                self.out("plan", *arguments, code=2 if last else 0)
                self.assertIn("2 to add", self.out("show", "--", word))

    def test_addresses_may_have_the_prefix_resource(self):
        self.apply("-target=resource.terraform_data.a")
        self.assertEqual(self.names(), ["a"])
        self.assertEqual(self.out("state", "list", "resource.terraform_data.a"), "terraform_data.a\n")
        self.assertIn("1 to destroy", self.out("plan", "-replace=resource.terraform_data.a"))


@needs("terraform-1.15")
class WithTerraform(Spellings):
    def setUp(self):
        super().setUp()
        self.project.program = peers.program("terraform-1.15")


class Extensions(ProjectCase):
    def test_options_may_follow_operands(self):
        self.write(CONFIGURATION)
        self.fails_with("did you mean `-input`?", "import", "terraform_data.a", "-inptu=false", "x")
        self.fails_with("ID is required", "import", "terraform_data.a", "-input=false")
        self.out("import", "terraform_data.a", "-lock-timeout", "1s", "-kQ7bw", "-no-color")
        self.out("import", "terraform_data.b", "--", "-lock")
        self.assertEqual([self.instances(name)[0]["attributes"]["id"] for name in "ab"], ["-kQ7bw", "-lock"])


if __name__ == "__main__":
    unittest.main()

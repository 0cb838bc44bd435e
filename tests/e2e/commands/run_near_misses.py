#!/usr/bin/env python3
"""A name, an address or a setting that is almost right gets an error that leads to the right one."""
import shlex
import unittest

from harness import ProjectCase, block

WEB = block('resource "terraform_data" "web"', 'for_each = toset(["blue", "a b"])')
SPECIFICATION = """package p
import "pravo.dev/providers/hashicorp/random"
$random: random.#Provider
zones: "south-1": $random.#Resource.random_pet & {}
"""


class Addresses(ProjectCase):
    def offered(self, *arguments):
        """The address that the help shows, as a shell reads it."""
        errors = " ".join(self.fails_with("[not-an-address]", *arguments).split())
        return shlex.split(errors.partition("inside single quotes: ")[2])[0]

    def test_quotes_that_a_shell_has_removed(self):
        self.write({"main.tf": WEB + block('module "m"', 'source = "./m"', 'for_each = toset(["x"])'),
                    "m/main.tf": WEB})
        self.apply()
        for typed, meant in (("terraform_data.web[blue]", 'terraform_data.web["blue"]'),
                             ("module.m[x].terraform_data.web[a b]", 'module.m["x"].terraform_data.web["a b"]')):
            for command in ("plan -target={}", "plan -replace={}", "plan -exclude={}", "state show {}", "state list {}",
                            "state rm -dry-run {}", "taint {}"):
                self.assertEqual(self.offered(*(word.format(typed) for word in command.split())), meant, command)
                self.assertNotIn("unmatched", self.pravoc(*(word.format(meant) for word in command.split())).stderr)
        self.assertEqual(self.offered("import", "terraform_data.web[blue]", "1"), 'terraform_data.web["blue"]')
        self.assertEqual(self.offered("plan", "-target=terraform_data.web['blue']"), 'terraform_data.web["blue"]')
        self.assertNotIn("quotes", self.says("plan -target=web[blue]", code=1))

    def test_misspelt_group_of_a_specification(self):
        self.write("main.cue", SPECIFICATION)
        self.says("plan -target=zoens", "did you mean `zones`?", code=1)

    def test_misspelt_selections(self):
        self.write({"main.tf": WEB + block('module "network"', 'source = "./m"'), "m/main.tf": WEB})
        for typed, meant in (("terraform_data.wbe", "terraform_data.web"), ("terraform_dta.web", "terraform_data.web"),
                             ("module.netwrok", "module.network"),
                             ("module.netwrok.terraform_data.web", "module.network.terraform_data.web")):
            self.says(f"plan -target={typed}", f"did you mean `{meant}`?", code=1)
            self.says(f"plan -exclude={typed}", f"did you mean `{meant}`?", "could be changed", code=1)
        for typed in ("terraform_data.cache", 'terraform_data.wbe["blue"]'):
            said = self.says(f"plan -target={typed}", "available", "`terraform_data.web`", code=1)
            self.assertNotIn("did you mean", said)


class Settings(ProjectCase):
    def test_in_the_wrong_block(self):
        self.write("main.tf", "")
        for text, place in (("strict = true", "`strict` belongs in `plan { }`"),
                            (block("check", "strict = true"), "`strict` belongs in `plan { }`"),
                            (block("plan", 'mode = "off"'), "`mode` belongs in `preflight { }`"),
                            (block("plan", 'dialect = "opentofu"'), "`dialect` belongs at the top level of the file"),
                            (block('roots "."', "plan {}"), "`plan` belongs at the top level of the file"),
                            (block('environment "dev"'), "`environment` belongs in `check { }`"),
                            ("var_files = []", 'in `check { environment "..." { } }` or in `roots "..." { }`'),
                            (block("plan", "strcit = true"), "did you mean `strict`?")):
            with self.subTest(text):
                self.write("pravoc.hcl", text + "\n")
                self.says("check", place, code=1)
        self.write("pravoc.hcl", "strict = true\n")
        self.assertNotIn("Terraform", self.says("plan", "`strict` belongs in `plan { }`", code=1))

    def test_of_a_specification(self):
        self.write({"main.cue": SPECIFICATION, "pravoc.hcl": "strict = true\n"})
        self.says("plan", "`strict` belongs in `plan { }`", code=1)


class Outputs(ProjectCase):
    def error_of(self, expression, outputs):
        self.write("net/main.tf", outputs)
        self.write("app/main.tf", block('output "o"', f"value = {expression}") +
                   block("locals", "net = data.terraform_remote_state.net[0].outputs") +
                   block('data "terraform_remote_state" "net"', "count = 1", 'backend = "local"',
                         'config = { path = "../net/terraform.tfstate" }'))
        self.apply(cwd="net")
        return " ".join(self.says("plan", "[evaluation-failed]", cwd="app", code=1).split())

    def test_the_existing_outputs_are_named(self):
        for expression in "data.terraform_remote_state.net[0].outputs.subnets", "local.net.subnets", 'local.net["x"]':
            self.assertIn("available outputs: `subnet_ids`",
                          self.error_of(expression, block('output "subnet_ids"', 'value = ["a"]')))

    def test_the_list_is_short(self):
        outputs = "".join(block(f'output "name{i:03}"', "value = 1") for i in range(500))
        listed = self.error_of("local.net.name250s", outputs).partition("available outputs: ")[2]
        self.assertIn("`name250`", listed)
        self.assertLess(len(listed), 200)

    def test_the_keys_of_a_value_are_not_named(self):
        secret = block('output "tokens"', 'value = { canary = "acme" }', "sensitive = true")
        for expression in "local.net.tokens.x", 'local.net.tokens["x"]', "merge(local.net.tokens).x":
            self.assertNotIn("canary", self.error_of(expression, secret))


if __name__ == "__main__":
    unittest.main()

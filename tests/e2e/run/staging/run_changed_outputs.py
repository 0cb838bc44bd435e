#!/usr/bin/env python3
"""With `-allow-deferral`, a saved plan is refused if the outputs that it took from another root have changed."""
import unittest

from harness import block
from staged_case import STAGED, StagedCase, data

OUTPUTS = "data.terraform_remote_state.up.outputs"
# Each output keeps its form in the plan file, or an unchanged one would count as changed.
SHAPES = '{a = toset(["y", "x"]), b = [1.5, 1e30, null, {}], c = tomap({k = tolist([true])}), d = tostring(null)}'


def reader(*lines):
    return block('data "terraform_remote_state" "up"', 'backend = "local"',
                 'config = { path = "../up/terraform.tfstate" }', *lines)


class ChangedOutputs(StagedCase):
    def publish(self, **outputs):
        self.write({"up/main.tf": "".join(f'output "{n}" {{ value = {v} }}\n' for n, v in outputs.items())})
        self.apply(cwd="up")

    def save(self, text, *arguments):
        self.write({"down/main.tf": text})
        self.pravoc("plan", "-out=plan", *arguments, cwd="down")

    def is_applied(self):
        result = self.pravoc("apply", STAGED, "plan", cwd="down", code=None)
        self.assertEqual("upstream-changed" in result.stderr, result.returncode != 0, result.stderr)
        self.assertEqual("Apply complete" in result.stdout, result.returncode == 0)
        return result.returncode == 0

    def test_the_remedy(self):
        self.publish(id='"canary-old"')
        text = reader() + data("free") + data("r", f"input = {OUTPUTS}.id")
        self.save(text)
        self.publish(id='"canary-new"')
        self.assertNotIn("canary", self.fails_with("upstream-changed", "apply", STAGED, "plan", cwd="down"))
        self.assertFalse((self.path / "down/terraform.tfstate").exists())
        self.save(text)
        self.assertTrue(self.is_applied())
        self.assertIn("canary-new", self.read("down/terraform.tfstate"))

    def test_without_the_option_it_is_applied_with_a_warning(self):
        self.publish(id='"earlier"')
        self.save(reader() + data("r", f"input = {OUTPUTS}.id"))
        self.publish(id='"later"')
        self.assertRegex(self.pravoc("apply", "plan", cwd="down").stderr, r"warning: .*\[upstream-changed]")
        self.assertNotIn("later", self.read("down/terraform.tfstate"))

    def test_only_selected_outputs_count(self):
        by_name = (f"{OUTPUTS}.id", f'{OUTPUTS}["id"]', f'lookup({OUTPUTS}, "id", 0)', f"try({OUTPUTS}.id, 0)")
        for value in (*by_name, OUTPUTS, f'{OUTPUTS}[lower(var.name)]'):
            for later, is_used in (({"id": 1, "other": 2}, value not in by_name), ({"id": 2, "other": 1}, True),
                                   ({"other": 1}, True), ({"id": 1, "other": 1}, False)):
                with self.subTest(value=value, later=later):
                    self.publish(id=1, other=1, shapes=SHAPES)
                    self.save(reader() + 'variable "name" { default = "ID" }\n'
                              + data("r", f"input = [timestamp(), {value}]"))
                    self.publish(**later, shapes=SHAPES)
                    self.assertEqual(self.is_applied(), not is_used)

    def test_an_output_that_takes_the_place_of_a_default(self):
        self.publish(other=1)
        self.save(reader("defaults = { id = 0 }") + data("r", f"input = {OUTPUTS}.id"))
        self.publish(id=1)
        self.assertFalse(self.is_applied())

    def test_an_outdated_destroy_of_an_instance(self):
        text = reader() + data("r", f"count = {OUTPUTS}.n")
        self.publish(n=2)
        self.save(text)
        self.assertTrue(self.is_applied())
        self.publish(n=1)
        self.save(text)
        self.publish(n=2)
        self.assertFalse(self.is_applied())

    def test_an_import(self):
        self.publish(id='"old"')
        self.save(reader() + data("r") + block("import", "to = terraform_data.r", f"id = {OUTPUTS}.id"))
        self.publish(id='"new"')
        self.assertFalse(self.is_applied())

    def test_the_provider_of_an_orphan(self):
        text = reader() + block('provider "tls"', block("proxy", f"from_env = {OUTPUTS}.on"))
        self.publish(on="true")
        self.save(text + block('resource "tls_private_key" "k"', 'algorithm = "ED25519"'))
        self.assertTrue(self.is_applied())
        self.save(text)
        self.publish(on="false")
        self.assertFalse(self.is_applied())

    def test_changes_that_do_not_depend_on_it(self):
        text = reader() + data("r", f"input = {OUTPUTS}.id")
        self.publish(id=1)
        self.save(text)
        self.assertTrue(self.is_applied())
        for number, arguments in enumerate(((), ("-target=terraform_data.free",), ("-destroy",)), 1):
            self.publish(id=1)
            self.save(text + data("free", f"input = {number}"), *arguments)
            self.publish(id=2)
            self.assertTrue(self.is_applied(), arguments)

    def test_a_read_that_waits_for_the_apply(self):
        self.publish(id=1)
        text = data("r", f"input = {OUTPUTS}.id") + reader("depends_on = [terraform_data.first]")
        for number in (2, 3):
            self.save(text + data("first", f"input = {number}"))
            self.publish(id=number)
            self.assertTrue(self.is_applied())

    def test_a_state_that_cannot_be_read(self):
        self.publish(id=1)
        self.save(reader() + data("r", f"input = {OUTPUTS}.id"))
        (self.path / "up/terraform.tfstate").unlink()
        self.assertIn("upstream-not-checked", self.pravoc("apply", "plan", cwd="down").stderr)

    def test_a_specification(self):
        self.write({"down/main.cue": """package estate
import ("pravo.dev/pravo", "pravo.dev/providers/terraform.io/builtin/terraform")
$tf: terraform.#Provider
up: pravo.#RemoteOutputs & {state: {backend: "local", config: path: "../up/terraform.tfstate"}}
r: $tf.#Resource.terraform_data & {input: [up.outputs.id, up.outputs.shapes]}
"""})
        for later, is_applied in (({"id": 2}, False), ({"id": 1, "other": 1}, True)):
            self.publish(id=1, shapes=SHAPES)
            self.pravoc("plan", "-out=plan", cwd="down")
            self.publish(**later, shapes=SHAPES)
            self.assertEqual(self.is_applied(), is_applied)
        self.write({"down/more.cue": "package estate\n_ok: up.outputs.other & 1\nk: $tf.#Resource.terraform_data\n"})
        self.pravoc("plan", "-out=plan", cwd="down")
        self.publish(id=1, other=2, shapes=SHAPES)
        self.assertFalse(self.is_applied())


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""Which destroys are still wanted, what each view says of them, and whether the advice keeps the object."""
import shlex
import unittest

from advice import follow, last_quoted, offered
from blocks import PROTECTED, field, forgotten, imported, in_module, moved, resource, spec
from depot import RULES, Depot, item
from harness import block

NOT_PROVED = "Not proved"


def password(label):
    return resource(f"random_password.{label}", "length = 20")


def user(*labels):
    values = ", ".join(f"random_password.{label}.result" for label in labels)
    return resource("terraform_data.settings", f"input = jsonencode([{values}])")


class Verdicts(Depot):
    def change(self, before, after, rules=RULES):
        self.setUp()
        self.write("pravoc.hcl", rules)
        self.write(before)
        self.apply()
        self.write(after)

    def keeps_all(self):
        self.says("apply -strict -auto-approve", "0 added", "0 destroyed")

    def test_a_proved_loss_is_a_warning_in_every_view(self):
        for before, after in ((item("a", "x"), item("b", "x")), (spec(field("a")), spec(field("b")))):
            self.change(before, after)
            for command in ("plan -out=saved", "plan -summary", "plan -json", "show saved", "show -markdown saved",
                            "show -html saved", "show -json saved", "plan -markdown ./..."):
                text = self.says(command, "move-missing", "to keep the object", "-allow-destroy=")
                self.assertNotIn(NOT_PROVED, text)
            found, = self.json("show", "-json", "saved")["safeguards"]
            self.pravoc("plan", "-strict", *shlex.split(last_quoted(offered(found["help"], "pass `{}`"))))
            self.says("apply saved", "move-missing")

    def test_an_ordinary_destroy_or_replacement_is_no_finding(self):
        for after in ("", item("a", "y"), item("a", "x", "generation = 2"), item("b", "y"),
                      item("b", "x", kind="kind")):
            self.change(item("a", "x"), after)
            self.assertEqual(self.plan("-strict").findings, [], after)

    def test_a_name_in_another_location_is_no_proof(self):
        for zone, is_proposed in (('zone = "main"', False), ("", True)):
            self.change(item("a", "x", zone), item("b", "x", 'zone = "north"'))
            self.assertEqual(self.plan().findings, [])
            self.assertEqual(NOT_PROVED in self.says("plan"), is_proposed)

    def test_a_new_type_for_the_same_object(self):
        rules = RULES.replace('["depot_item.name"]', '["depot_item.name", "depot_kind.name"]')
        self.change(item("a", "x", kind="kind"), item("a", "x"), rules)
        offered(self.refused("move-missing", "plan", "-strict"), "and import it as `depot_item.a`")
        self.exists("x")
        self.write("keep.tf", forgotten("depot_kind.a") + imported("depot_item.a", "x"))
        self.keeps_all()

    def test_a_rename_with_an_edit_and_without_a_rule(self):
        self.change(item("a", "x"), item("b", "x", "size = 2"), rules="")
        self.says("plan -strict -generate-moves-out=moves.tf", "resembles it", "a rotation", code=1)
        self.assertIn(NOT_PROVED, self.read("moves.tf"))
        self.keeps_all()

    def test_a_generated_value_whose_user_switches(self):
        text = password("LABEL") + resource("terraform_data.user", "triggers_replace = { KEY = %s }" % (
            "random_password.LABEL.result"))
        self.change(text.replace("LABEL", "a"), text.replace("LABEL", "b").replace("KEY", "other_tenant"))
        self.assertNotIn("moved {", self.says("plan -strict", "resembles it", code=1))
        self.write(text.replace("LABEL", "b"))
        self.says("plan -generate-moves-out=moves.tf", NOT_PROVED)
        self.keeps_all()

    def test_a_generated_value_in_a_document_gets_no_move(self):
        self.change(password("a") + user("a"), password("b") + user("b"))
        self.assertNotIn("moved {", self.says("plan", "creates `random_password.b`, which resembles it",
                                              code=1))
        self.write("keep.tf", moved("random_password.a", "random_password.b"))
        self.keeps_all()

    def test_a_name_with_a_random_suffix(self):
        text = resource("random_id.LABEL", "byte_length = 4") + item("LABEL", '"x-${random_id.LABEL.hex}"')
        self.change(text.replace("LABEL", "a"), text.replace("LABEL", "b"))
        self.says("plan -strict", "creates `random_id.b`, which resembles it", code=1)
        self.write("keep.tf", moved("random_id.a", "random_id.b"))
        self.pravoc("plan", "-generate-moves-out=moves.tf")
        self.keeps_all()

    def test_an_object_at_two_addresses(self):
        self.change(item("a", "x"), item("b", "x"))
        self.pravoc("import", "depot_item.b", "x")
        self.refused("destroy-still-used", "plan", "-strict")
        self.write("keep.tf", forgotten("depot_item.a"))
        self.keeps_all()

    def test_a_new_type_at_the_same_path_of_a_specification(self):
        rules = RULES.replace('["depot_item.name"]', '["depot_item.name", "depot_kind.name"]')
        for imports_first in (False, True):
            self.change(spec(field("a", kind="kind")), spec(field("a")), rules)
            self.pravoc("plan", "-strict", *shlex.split(last_quoted(offered(self.pravoc("plan"), "pass `{}`"))))
            self.exists("x")
            if imports_first:
                self.pravoc("import", "a", "x")
            follow(self.project, self.pravoc("plan", "-strict", code=1), "first run `pravoc state rm {}`")
            self.write(spec(field("a", '$import: "x"')))
            self.keeps_all()

    def test_a_generated_value_of_a_specification(self):
        text = ('package p\nimport "pravo.dev/providers/hashicorp/random"\n$r: random.#Provider\n'
                "NAME: $r.#Resource.random_password & {length: 20}\n"
                "user: $r.#Resource.random_pet & {keepers: key: NAME.result}\n")
        self.change({"main.cue": text.replace("NAME", "a")}, {"main.cue": text.replace("NAME", "b")})
        self.says("plan -generate-moves-out=moves.cue", NOT_PROVED)
        self.keeps_all()

    def test_two_generated_values_get_no_guess(self):
        self.change(password("a") + password("b") + user("a", "b"), password("c") + password("d") + user("c", "d"))
        self.assertNotRegex(self.says("plan", "gives its user a new value", code=1), "moved {|resembles")

    def test_the_password_of_another_tenant(self):
        text = resource("random_password.p", 'for_each = toset(["%s"])', "length = 20") + resource(
            "terraform_data.all", "input = jsonencode([for one in random_password.p : one.result])")
        self.change(text % "north", text % "south")
        self.assertNotIn("moved {", self.says("plan -strict"))

    def test_a_moved_object_that_is_replaced(self):
        move = moved("depot_item.a", "depot_item.b")
        for before, after in ((item("a", "x"), item("b", "x", "generation = 2") + move),
                              (spec(field("a")), spec(field("b", 'generation: 2, $from: "a"')))):
            self.change(before, after)
            self.refused("move-replaced", "plan", "-strict")

    def test_a_data_source_reads_the_object(self):
        reader = block('data "depot_kind" "a"', 'name = "%s"')
        self.change(item("a", "x", kind="kind"), reader % "other")
        self.exists("other", "kind")
        self.assertEqual(self.plan("-strict").findings, [])
        self.write(reader % "x")
        self.refused("destroy-still-used", "plan", "-strict")
        self.write("keep.tf", forgotten("depot_kind.a"))
        self.keeps_all()

    def test_one_instance_is_handed_over(self):
        text = item("a", "each.key", "for_each = toset([%s])", kind="kind")
        self.change(text % '"x", "y"', text % '"y"' + block('data "depot_kind" "a"', 'name = "x"'))
        follow(self.project, self.pravoc("plan"), "first run `pravoc state rm {}`")
        self.keeps_all()

    def test_a_create_that_is_meant_to_overwrite(self):
        self.write({"main.tf": item("a", "x"), "pravoc.hcl": RULES.replace('noun    = "item"', 'severity = "warning"')})
        self.exists("x")
        option = last_quoted(offered(self.pravoc("plan", "-strict", code=1), "overwrite it, pass `{}`"))
        self.assertEqual(self.plan("-strict", option).findings, [("warning", "already-exists", "depot_item.a")])

    def commit(self):
        for command in ("init -q", "add -A", "-c user.name=test -c user.email=test@example.com commit -qm base"):
            self.project.run(*command.split(), program="git")

    def test_protection_in_the_base_revision(self):
        for code, setting in ((lambda more: item("a", "x", more), PROTECTED),
                              (lambda more: in_module(item("a", "x", more)), PROTECTED),
                              (lambda more: spec(field("a", more)), "$lifecycle: prevent_destroy: true")):
            for more in (setting, ""):
                self.change(code(""), code(more))
                self.commit()
                self.write(spec("") if "$" in setting else 'provider "depot" {}\n')
                text = self.says("plan -strict -since=HEAD ./...", "1 to destroy" * (not more), code=int(bool(more)))
                self.assertEqual("[protected-destroy]" in text, bool(more))
                self.assertEqual("`allow_destroy`" in text, bool(more))
                self.assertNotIn("base-not-checked", text)

    def test_a_base_revision_that_does_not_load(self):
        self.change(item("a", "x"), "resource {")
        self.commit()
        self.write('provider "depot" {}\n')
        self.says("plan -since=HEAD ./...", "[base-not-checked]")


if __name__ == "__main__":
    unittest.main()

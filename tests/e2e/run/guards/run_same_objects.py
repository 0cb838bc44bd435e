#!/usr/bin/env python3
"""What is one object, or resembles one, for a provider without rules."""
import unittest

from advice import follow, last_quoted, offered
from blocks import imported, resource
from depot import Depot, item, later
from harness import block

OFF = "-preflight=off"


def password(label, kind="password"):
    return resource(f"random_{kind}.{label}", "length = 20")


def user(kind):
    return resource("terraform_data.user", f"triggers_replace = random_{kind}.a.result")


class SameObjects(Depot):
    def change(self, before, after, *options):
        self.setUp()
        self.write("pravoc.hcl", "")
        self.write(before)
        first = self.apply(*options)
        self.write(after)
        return first

    def has(self, name, kind="blob"):
        return (self.path / "depot/main" / kind / name).exists()

    def test_one_of_two_addresses_is_removed(self):
        kept = item("a", "x", kind="blob")
        first = self.change(kept + item("b", "x", "depends_on = [depot_blob.a]", "blob"), kept, OFF)
        self.assertEqual(first.findings, [("warning", "managed-twice", "depot_blob.b")])
        refusal = self.refused("destroy-still-used", "apply", "-auto-approve", OFF, "-allow-destroy=depot_blob.b")
        setting = last_quoted(offered(refusal, "forget that address with a `removed` block that has `{}`"))
        self.write(kept + block("removed", "from = depot_blob.b", setting))
        self.apply(OFF)
        self.assertEqual((self.has("x"), self.names()), (True, ["a"]))

    def test_one_of_two_addresses_gets_another_name(self):
        def both(name):
            return item("a", "x", kind="blob") + item("b", name, "depends_on = [depot_blob.a]", "blob")
        self.change(both("x"), both("y"), OFF)
        follow(self.project, self.refused("destroy-still-used", "plan"), "first run `pravoc state rm {}`")
        self.apply()
        self.assertTrue(self.has("x") and self.has("y"))

    def test_only_the_apply_finds_the_second_address(self):
        first = "lifecycle { create_before_destroy = true }"
        self.change(item("a", "x", first, "blob") + resource("terraform_data.user", "input = depot_blob.a.id"),
                    item("b", "x", first, "blob") + resource("terraform_data.user", "input = depot_blob.b.id"))
        follow(self.project, self.says("apply -auto-approve", "[delete-refused]", code=1),
               "run `pravoc state rm {}`, and apply again")
        self.apply()
        self.assertEqual((self.has("x"), self.names()), (True, ["b", "user"]))

    def test_a_replacement_turns_out_to_be_the_old_object(self):
        text = item("a", "x", "lifecycle { create_before_destroy = true }", "blob")
        self.change(text, text)
        self.says(f"apply -auto-approve -replace=depot_blob.a {OFF}", "is the same object", "[replaced-in-place]")
        self.assertTrue(self.has("x"))
        self.pravoc("plan", "-detailed-exitcode")

    def test_the_delete_of_the_old_object_takes_its_replacement(self):
        def in_zone(zone):
            return item("a", "x", f'zone = "{zone}"\nlifecycle {{ create_before_destroy = true }}', "blob")
        self.change(in_zone("main"), in_zone("other"))
        self.assertEqual(self.apply().findings, [])
        self.write(in_zone("other/."))
        self.assertEqual(self.apply(OFF, code=1).findings, [("error", "replacement-deleted", "depot_blob.a")])
        self.says("apply -auto-approve", "1 added, 0 changed, 0 destroyed")

    def test_a_password_that_only_an_output_uses(self):
        text = password("LABEL") + block('output "o"', "value = random_password.LABEL.result", "sensitive = true")
        self.change(text.replace("LABEL", "a"), text.replace("LABEL", "b"))
        self.assertNotIn("moved {", self.says("plan -strict", "`random_password.b`, which resembles it", code=1))

    def test_a_password_goes_with_its_user(self):
        def service(name):
            return password(name) + item(name, name, f"generation = length(random_password.{name}.id)")

        self.change(service("old"), service("new"))
        self.assertEqual(self.plan("-strict").findings, [])

    def test_a_string_becomes_a_password(self):
        self.change(password("a", "string") + user("string"), password("a") + user("password"))
        self.says("plan -strict", "and import it as `random_password.a`", code=1)

    def test_an_imported_password_is_replaced(self):
        self.change("", password("a") + imported("random_password.a", "short"))
        self.refused("import-destroyed", "plan", "-strict")

    def test_a_shifted_list_is_one_finding(self):
        text = item("a", "local.names[count.index]", "count = length(local.names)", "blob")
        self.change(text + 'locals { names = ["p", "q", "r", "s"] }', text + 'locals { names = ["q", "r", "s"] }')
        said = self.says("plan", "likewise for 2 more of its instances", "`-allow-destroy=depot_blob.a`")
        self.assertEqual(said.count("[move-missing]"), 1)

    def test_another_type_waits_for_the_name(self):
        slow = block('provisioner "local-exec"', "when = destroy", 'command = "sleep 0.3; touch gone"')
        new = item("b", "x", block('provisioner "local-exec"', 'command = "test -e gone"'))
        self.change(item("a", "x", "count = 1\n" + slow, "kind"), item("a", "x", "count = 0\n" + slow, "kind") + new)
        self.apply()

    def test_two_names_from_one_unknown_attribute(self):
        self.setUp()
        name = "terraform_data.later.id"
        self.write(later("x") + resource("terraform_data.other") + item("a", name) +
                   item("b", "terraform_data.other.id"))
        self.assertEqual(self.plan().findings, [])
        self.pravoc("check", "-strict")
        self.write(later("x") + block("locals", f"name = {name}") + item("a", name) + item("b", "local.name"))
        self.assertEqual(self.plan(code=1).findings, [("error", "duplicate-identity", "depot_item.b")])
        self.says("check", "[same-unique-name]", "(known after apply)", code=1)

    def test_a_password_moves_to_another_root(self):
        self.write({"old/main.tf": password("a"), "new/main.tf": resource("terraform_data.a")})
        self.project.run("apply", "-auto-approve", "./...")
        self.write({"old/main.tf": resource("terraform_data.a"), "new/main.tf": password("a")})
        said = self.project.run("plan", "-strict", "./...", code=1).stderr
        self.assertIn("the root `new` seems to create it again", said)
        self.assertNotIn("import", said)


if __name__ == "__main__":
    unittest.main()

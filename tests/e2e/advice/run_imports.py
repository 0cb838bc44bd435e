#!/usr/bin/env python3
"""The advice of diagnostics on imports works: the object ends up in the state, and is not created again."""
import json
import unittest

from advice import follow, last_quoted, offered
from advised import Advised, field, moved, specification, table
from depot import RULES, item
from harness import block
from zones import CHILD, call, lifecycle

A = "depot_item.a"
EXISTING = {"depot/main/item/x": ""}


def importing(address, argument='id = "x"', keyword="import"):
    return block(keyword, f"to = {address}", argument)


def forgetting(address):
    return block("removed", f"from = {address}", lifecycle("destroy = false"))


class Configurations(Advised):
    def test_a_name_that_is_taken(self):
        name = 'a "b" ${c}'
        literal = json.dumps(name).replace("$", "$$")
        self.configure({"pravoc.hcl": RULES, f"depot/main/item/{name}": "", "child/main.tf": CHILD,
                        "main.tf": call("m", f"for_each = toset([{literal}])", "name = each.key")})
        found = offered(self.pravoc("plan", code=1), "import { to = {} id = {} }")
        self.write("import.tf", found[0] + "\n")
        self.assert_kept(name)

    def test_an_identity_that_is_taken(self):
        self.configure({"depot/main/key/x": "", "main.tf": item("a", "x", kind="key")})
        # The wording ends at the brace of the identity.
        self.write("import.tf", offered(self.pravoc("plan", code=None), "import { to = {} identity = {} }")[0] + "\n}")
        self.assert_kept("x")

    def test_an_undeclared_target(self):
        self.configure(EXISTING | {"main.tf": 'provider "depot" {}\n' + importing(A)})
        follow(self.project, self.pravoc("plan", code=1), "with `pravoc plan -generate-config-out=imported.tf`")
        self.assert_kept("x")
        self.assertEqual(self.addresses(), [A])

    def test_a_forgotten_object(self):
        self.deploy(item("a", "x"))
        self.write(forgetting(A))
        keyword = last_quoted(offered(self.apply(), "use an `import` block to manage one again"))
        self.write(item("a", "x") + importing(A, keyword=keyword))
        self.assert_kept("x")

    def occupied(self):
        self.deploy(EXISTING | {"main.tf": item("a", "old")})
        self.write(item("a", "x"))
        return self.pravoc("import", A, "x", code=1)

    def test_an_address_that_is_taken(self):
        follow(self.project, self.occupied(), "remove it from the state with `pravoc state rm`", A)
        self.pravoc("import", A, "x")
        self.assert_kept("old", "x")
        follow(self.project, self.occupied(), "or move it with `pravoc state mv`", A, "depot_item.b")
        self.write("more.tf", item("b", "old"))
        self.pravoc("import", A, "x")
        self.assert_kept("old", "x")

    def test_a_type_without_an_identity(self):
        self.configure(EXISTING | {"main.tf": item("a", "x") + importing(A, 'identity = { name = "x" }')})
        argument = offered(self.pravoc("plan", code=1), "import it by its {}")[1]
        self.write(item("a", "x") + importing(A, f'{argument} = "x"'))
        self.assert_kept("x")

    def test_a_move_that_the_provider_cannot_convert(self):
        self.deploy({"depot/main/blob/x": "", "main.tf": item("a", "x")})
        new = item("a", "x", kind="blob")
        said = self.plan(new + moved(A, "depot_blob.a"), code=1)
        offer = offered(said, "from the state with a `removed` block that has `lifecycle { destroy = false }`")
        body = last_quoted(offer)
        self.write(new + block("removed", f"from = {A}", " ".join(body.split())) + importing("depot_blob.a"))
        self.apply()
        self.assert_kept("x", "x")


class Specifications(Advised):
    def test_a_name_or_identity_that_is_taken(self):
        for kind in ("item", "key"):
            self.fresh_directory()
            self.write({"pravoc.hcl": RULES, f"depot/main/{kind}/x": ""})
            self.configure(specification(field("a", '"x"', kind=kind)))
            setting = offered(self.pravoc("plan", code=None), "$import: {}")[0]
            self.write(specification(field("a", '"x"', setting, kind)))
            self.assert_kept("x")

    def test_no_configuration_is_generated(self):
        self.configure(EXISTING | specification(""))
        said = self.pravoc("plan", "-generate-config-out=new.cue", code=1)
        setting = last_quoted(offered(said, "declare the resource, and give it `$import`"))
        self.write(specification(field("a", '"x"', f'{setting}: "x"')))
        self.assert_kept("x")

    def test_an_element_of_a_pending_comprehension(self):
        self.configure(EXISTING | table("a"))
        said = self.plan(table("a", element='$import: "x"'), code=1)
        self.write(table("a"))
        follow(self.project, said, "use `pravoc import`", "a.x", "x")
        self.assert_kept("keys", "x")


if __name__ == "__main__":
    unittest.main()

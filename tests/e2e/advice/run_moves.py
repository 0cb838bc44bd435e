#!/usr/bin/env python3
"""The advice of diagnostics on moving and forgetting objects works, and destroys nothing."""
import pathlib
import re
import unittest

from advice import follow, last_quoted, offered, shell
from advised import Advised, field, moved, specification, table
from depot import RULES, item
from harness import block
from zones import CHILD, call, in_each, lifecycle, zones

A, B, C = "depot_item.a", "depot_item.b", "depot_item.c"
FAR = block('provider "depot"', 'alias = "far"', 'zone = "far"')
PROTECTED = lifecycle("prevent_destroy = true")


class Configurations(Advised):
    def test_a_swap(self):
        self.deploy(item("a", "x") + item("b", "y"))
        swapped = item("a", "y") + item("b", "x")
        said = self.plan(moved(A, B) + moved(B, A), code=1)
        self.write(swapped)
        for step in ((A, C), (B, A), (C, B)):
            follow(self.project, said, "block moves; to swap two objects, use `pravoc state mv`", *step)
        self.assert_kept("x", "y")

    def blocked_move(self):
        self.deploy(item("a", "x") + item("b", "y"))
        return self.plan(item("b", "x") + moved(A, B))

    def test_a_blocked_move(self):
        follow(self.project, self.blocked_move(), "to a declared address with `pravoc state mv`", B, C)
        self.write("more.tf", item("c", "y"))
        self.assert_kept("x", "y")
        follow(self.project, self.blocked_move(), "stop managing it with `pravoc state rm`", B)
        self.assert_kept("x", "y")

    def test_a_module_that_gains_or_loses_count(self):
        for before, after in (("", "count = 1"), ("count = 1", "")):
            self.deploy({"child/main.tf": CHILD, "main.tf": call("m", before)})
            found = offered(self.plan(call("m", after)), "add a `moved` block from `{}` to `{}` to keep them")
            self.write("moved.tf", moved(*found.groups()))
            self.assert_kept("child")

    def test_a_module_move_on_which_the_dialects_differ(self):
        passed = 'providers = { depot = depot.zone["x"] }'
        self.deploy({"child/main.tf": CHILD, "main.tf": zones("x") + call("m", passed)})
        said = self.plan(zones("x") + call("m", "count = 1", passed), code=1)
        keyword = last_quoted(offered(said, "add a `moved` block, or choose a dialect"))
        self.write("moved.tf", moved("module.m", "module.m[0]", keyword))
        self.assert_kept("child")

    def untargeted_move(self, repetition, *options):
        self.deploy(item("a", '"x${each.key}"', repetition))
        after = item("b", '"x${each.key}"', repetition) + moved(A, B) + item("c", "new")
        return self.plan(after, f"-target={C}", *options, code=1)

    def test_a_move_outside_the_targets(self):
        one = "for_each = toset([\"it's\"])"
        found = offered(self.untargeted_move(one), "or add `{}`, which also plans their changes")
        shell(self.project, f"pravoc apply -target={C} {found[1]}")
        self.assert_kept("new", "xit's")
        follow(self.project, self.untargeted_move(one), "record the moves with `pravoc apply -refresh-only`")
        self.apply(f"-target={C}")
        self.assert_kept("new", "xit's")

    def test_moves_that_more_targets_cannot_cover(self):
        for count, options in ((1, ["-destroy"]), (12, [])):
            said = self.untargeted_move(f'for_each = toset(formatlist("%d", range({count})))', *options)
            follow(self.project, said, "record the moves first with `pravoc apply -refresh-only`")
            self.assertIn("0 destroyed", self.apply(f"-target={C}", *options).stdout)
            self.assertEqual(len(self.instances("b")), count)

    def test_a_move_between_provider_blocks(self):
        providers = zones("far") + FAR
        listed = item("b", '["first", "a"][count.index]', "count = %d\nprovider = depot.far")
        self.deploy(providers + in_each("a", "far") + listed % 1)
        ends = A + '["far"]', B + "[1]"
        keyword = last_quoted(offered(self.pravoc("state", "mv", *ends, code=1), "; use a `moved` block"))
        self.write(providers + listed % 2 + moved(*ends, keyword))
        self.assert_kept("a", "first")

    def test_a_name_that_another_address_gives_up(self):
        def in_use(label):
            return (item(label, "x", lifecycle("create_before_destroy = true"))
                    + block('resource "terraform_data" "user"', f"input = depot_item.{label}.id"))

        self.deploy({"pravoc.hcl": RULES, "main.tf": in_use("a")})
        said = self.plan(in_use("b"), code=1)
        holder = re.search(r"`(\S+)` gives up the name", said.stderr)[1]
        self.write("moved.tf", moved(holder, B, last_quoted(offered(said, "move it with a `moved` block"))))
        self.assert_kept("x")

    def test_a_removed_provider_block(self):
        self.deploy(FAR + item("a", "x", "provider = depot.far"))
        follow(self.project, self.plan("", code=1),
               "block until the object is destroyed, or remove the object from the state with `pravoc state rm`", A)
        self.assert_kept("x")

    def test_a_removed_provider_instance(self):
        self.deploy(zones("x", "y") + in_each("a", "x", "y"))
        said = self.plan(zones("x") + in_each("a", "x"), code=1)
        follow(self.project, said, "that instance until the object is destroyed, "
               "or remove the object from the state with `pravoc state rm`", A + '["y"]')
        self.assert_kept("a", "a")

    def test_a_protected_object_that_is_tainted(self):
        self.deploy(item("a", "x", PROTECTED))
        self.pravoc("taint", A)
        follow(self.project, self.pravoc("plan", code=1), "run `pravoc untaint` to keep it", A)
        self.assert_kept("x")

    def test_a_protection_that_needs_its_module_instance(self):
        child = 'variable "keep" { default = false }\n' + item("a", "x", lifecycle("prevent_destroy = var.keep"))
        self.deploy({"child/main.tf": child, "main.tf": 'variable "n" { default = 1 }\n' + call("m", "count = var.n")})
        said = self.pravoc("plan", "-var=n=0", code=1)
        follow(self.project, said, "run `pravoc destroy -target` for that", "module.m[0]")
        self.assert_kept(options=["-var=n=0"])


class Specifications(Advised):
    def test_a_swap(self):
        self.deploy(specification(field("a", '"x"') + field("b", '"y"')))
        said = self.plan(specification(field("a", '"y"', '$from: "b"') + field("b", '"x"', '$from: "a"')), code=1)
        self.write(specification(field("a", '"y"') + field("b", '"x"')))
        for step in ("ac", "ba", "cb"):
            follow(self.project, said, "to swap two objects, use `pravoc state mv`", *step)
        self.assert_kept("x", "y")

    def test_a_name_that_another_path_gives_up(self):
        self.deploy({"pravoc.hcl": RULES} | specification(field("a", '"x"')))
        setting = last_quoted(offered(self.plan(specification(field("b", '"X"'))), "move it with `$from`"))
        self.write(specification(field("b", '"x"', f'{setting}: "a"')))
        self.assert_kept("x")

    def test_a_removed_provider_instance(self):
        self.deploy(specification(field("a", '"x"'), '$depot: depot.#Provider & {zone: "far"}'))
        said = self.plan(specification("", "$other: depot.#Provider"), code=1)
        follow(self.project, said, "provider instance until the "
               "object is destroyed, or remove the object from the state with `pravoc state rm`", "a")
        self.assert_kept("x")

    def superseded(self):
        self.deploy(specification(field("a", '"x"')))
        return self.plan(specification(field("a", '"y"', kind="blob")))

    def test_a_path_with_another_type(self):
        follow(self.project, self.superseded(), "path with `pravoc state mv` and declare it there", "a", "old")
        self.write(specification(field("a", '"y"', kind="blob") + field("old", '"x"')))
        self.assert_kept("x", "y", added=1)
        follow(self.project, self.superseded(), "forget it with `pravoc state rm`", "a")
        self.assert_kept("x", "y", added=1)

    def test_a_path_with_another_provider(self):
        mirror = pathlib.Path(self.environment["TF_CLI_CONFIG_FILE"]).parent / "mirror/registry.terraform.io"
        (mirror / "fork").symlink_to("acme")
        self.deploy(specification(field("a", '"x"')))
        self.configure({"main.cue": self.read("main.cue").replace("acme", "fork")})
        follow(self.project, self.pravoc("plan", code=None), "another provider with `pravoc state replace-provider`",
               "acme/depot", "fork/depot")
        self.assert_kept("x")

    def renamed_table(self):
        self.deploy(table("a"))
        return self.plan(table("b", element='$from: "a.x"'), code=1)

    def test_the_elements_of_a_pending_comprehension(self):
        setting = last_quoted(offered(self.renamed_table(), "put `$from` on the struct that has the comprehension"))
        self.write(table("b", struct=f'{setting}: "a"'))
        self.assert_kept("keys", "x")
        said = self.renamed_table()
        self.write(table("b"))
        follow(self.project, said, "the comprehension, or use `pravoc state mv`", "a.x", "b.x")
        self.assert_kept("keys", "x")

    def test_objects_from_before_the_workspace_tag(self):
        stage = ["-t", "stage=live"]
        self.deploy(specification("stage: string @tag(stage)\n" + field("a", '"x"')), *stage)
        said = self.plan({"pravoc.hcl": 'workspace_tag = "stage"\n'}, *stage, code=None)
        page = follow(self.project, said, "move their state first; see `pravoc explain {}`").stdout
        shell(self.project, "\n".join(re.findall(r"^\s*((?:pravoc|rm) .*)", page, re.M)).replace("ADDRESS...", "a"))
        self.assert_kept("x", options=stage)


if __name__ == "__main__":
    unittest.main()

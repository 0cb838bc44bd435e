#!/usr/bin/env python3
# ctest-labels: terraform
"""`-allow-deferral` over files that exist: when a removed one is destroyed, and when a new one may take its name."""
import json
import os
import random
import re
import unittest

from harness import block
from staged_case import STAGED, StagedCase, data

TYPES = ("local_file", "local_sensitive_file")
SEED = data("a", 'input = ["x"]')
LATE = "for_each = toset(terraform_data.a.output)"


def file(name, filename, *lines, kind="local_file"):
    return block(f'resource "{kind}" "{name}"', f'filename = "{filename}"', 'content = "x"', *lines)


class Removals(StagedCase):
    providers = ("local", "random")

    def start(self, text):
        self.write(text)
        self.pravoc("init")
        self.converges()

    def test_a_removal_outlives_a_successor_of_any_type(self):
        self.start(file("old", "old") + file("many", "many-${count.index}", "count = 2"))
        broken = file("new", "${{ y = 1 }[each.key]}", LATE, kind=TYPES[1])
        self.write(SEED + broken + file("many", "many-${count.index}", "count = 1") + file("other", "other"))
        for targets in ((), ("-target=local_sensitive_file.new", "-target=local_file.old")):
            plan = self.staged_plan(*targets)
            self.assertEqual(self.changes(plan), {"terraform_data.a": "create"})
            self.assertEqual(self.deferred_removals(plan), {"local_file.old": "delete"})
        self.apply(STAGED, code=1)
        self.assertEqual([self.read(name) for name in ("old", "many-1")], ["x", "x"])

    def test_nothing_changes_before_a_deferred_precondition_fails(self):
        guard = block("lifecycle", block("precondition", 'condition = var.env == "prod"', 'error_message = "typo"'))
        self.start(block('variable "env"', 'default = "prod"') + data("a", 'input = [var.env]') + data("b", LATE, guard)
                   + file("log", "${var.env}")
                   + block('resource "random_password" "p"', "length = 9", "keepers = { env = var.env }"))
        password = self.instances("p")
        self.fails_with("typo", "apply", "-auto-approve", STAGED, "-var=env=prdo")
        self.assertEqual((self.read("prod"), self.instances("p")), ("x", password))

    def test_a_generated_secret_waits_alone(self):
        self.start(file("f", "f") + block('resource "random_password" "old"', "length = 9") + data("plain"))
        self.write(SEED + data("b", LATE) + file("f", "f") + file("new", "new"))
        self.assertEqual(self.changes(self.staged_plan()),
                         {"terraform_data.a": "create", "local_file.new": "create", "terraform_data.plain": "delete"})

    def test_a_removal_waits_although_a_needed_object_has_its_type(self):
        self.start(file("old", "old"))
        self.write(file("needed", "needed") + file("new", "${each.key}", "for_each = toset([local_file.needed.id])"))
        self.assertEqual(self.changes(self.staged_plan()), {"local_file.needed": "create"})

    def test_a_removal_frees_the_name_of_a_needed_object(self):
        self.start(file("old", "same") + file("user", "user", "depends_on = [local_file.old]"))
        self.write(file("needed", "same") + data("b", "for_each = toset([local_file.needed.id])"))
        self.assertEqual(self.changes(self.staged_plan()),
                         {"local_file.needed": "create", "local_file.old": "delete", "local_file.user": "delete"})
        self.converges()

    def test_the_users_of_a_needed_replacement_go_before_it(self):
        text = (file("net", "net") + file("late", "late", "count = length(local_file.net.id) > 0 ? 1 : 0")
                + file("user", "${local_file.net.id}"))
        self.start(text + file("old", "old", "depends_on = [local_file.net]"))
        self.write(text)
        text = self.converges("-replace=local_file.net")
        for user in ("user", "old"):
            self.assertLess(text.index(f"{user}: Destruction complete"), text.index("net: Destroying..."))

    def test_a_removal_outlives_a_dependency_that_no_api_knows(self):
        self.start(SEED + file("old", "old", "depends_on = [terraform_data.a]"))
        self.write(SEED + file("new", "new", LATE))
        self.assertEqual(self.changes(self.staged_plan("-replace=terraform_data.a")),
                         {"terraform_data.a": "delete/create"})

    def test_a_triggered_replacement_stays_with_its_trigger(self):
        watching = file("t", "t", block("lifecycle", "replace_triggered_by = [terraform_data.a]"))
        self.start(SEED + watching + file("old", "old"))
        self.write(SEED.replace("x", "y") + watching + data("b", LATE))
        self.assertEqual(self.changes(self.staged_plan()),
                         {"terraform_data.a": "update", "local_file.t": "delete/create"})

    def test_a_removal_that_a_deferred_block_waits_for(self):
        text = (file("f", "f-${count.index}", "count = %d")
                + block('data "local_file" "d"', 'filename = "f-0"', "depends_on = [local_file.f]"))
        self.start(text % 2)
        self.write(text % 1 + data("b", "for_each = toset([data.local_file.d.content])"))
        self.assertIn("1 added, 0 changed, 1 destroyed", self.converges())

    def test_remote_changes_wait_only_while_a_remote_object_does(self):
        late = file("late", "${each.key}", LATE)
        self.write(SEED + late + file("free", "free"))
        self.pravoc("init")
        self.assertEqual(self.changes(self.staged_plan()), {"terraform_data.a": "create", "local_file.free": "create"})
        self.converges()
        self.write(SEED.replace("x", "y") + late + file("free", "free") + data("plain")
                   + file("heir", "x", kind=TYPES[1]))
        self.assertEqual(self.changes(self.staged_plan()),
                         {"terraform_data.a": "update", "terraform_data.plain": "create"})

    def test_a_deposed_object_that_waits_is_listed(self):
        text = (file("net", "%s", block("lifecycle", "create_before_destroy = true"))
                + data("b", "for_each = toset([local_file.net.id])")
                + data("c", "for_each = toset([for b in terraform_data.b : b.id])", "input = local_file.net.id"))
        self.start(text % "one")
        self.write((text % "two").replace('content = "x"', 'content = "y"'))
        self.staged_plan()
        self.pravoc("apply", "plan")
        self.assertEqual(self.deferred_removals(self.staged_plan())["local_file.net"], "delete")
        self.assertEqual(self.read("one"), "x")
        self.converges()
        self.assertFalse((self.path / "one").exists())

    def test_a_new_type_at_a_path_of_a_specification(self):
        text = """package estate
import ("pravo.dev/providers/hashicorp/local", "pravo.dev/providers/terraform.io/builtin/terraform")
$tf: terraform.#Provider
$local: local.#Provider
a: $tf.#Resource.terraform_data & {input: "%s"}
late: (a.output): $tf.#Resource.terraform_data & {}
file: $local.#Resource.%s & {filename: "same", content: "x"}
"""
        self.write("main.cue", text % ("x", TYPES[0]))
        self.pravoc("init")
        self.converges()
        self.write("main.cue", text % ("y", TYPES[1]))
        self.assertIn("2 added, 1 changed, 2 destroyed", self.converges())


class Estate:
    """Blocks of files, whose names come from one small pool. Some get them late, and wait for another block."""

    def __init__(self, rng):
        self.rng, self.blocks, self.version = rng, {}, 0
        for _ in range(3):
            self.add()
        for name in "abcde":
            self.place(name)

    def add(self):
        number = max(self.blocks, default=0) + 1
        self.blocks[number] = {"type": self.rng.choice(TYPES), "names": set(), "late": self.rng.random() < 0.5,
                               "after": self.rng.choice([*self.blocks, None, None])}
        return number

    def place(self, name):
        for one in self.blocks.values():
            one["names"].discard(name)
        self.rng.choice(list(self.blocks.values()))["names"].add(name)

    def edit(self):
        self.version += 1
        edit = self.rng.choice(["move", "move", "rename", "remove"])
        if edit == "move":
            return self.place(self.rng.choice("abcdef"))
        old, new = self.rng.choice(list(self.blocks)), self.add()
        names = self.blocks.pop(old)["names"]
        self.blocks[new]["names"] = names if edit == "rename" else {f"n{new}"}

    def text(self):
        text = ""
        for number, one in self.blocks.items():
            names = json.dumps(sorted(one["names"]))
            if one["late"]:
                after = self.blocks.get(one["after"])
                text += data(f"k{number}", f"input = [{names}, {self.version}]",
                             after and f"depends_on = [{after['type']}.f{one['after']}]")
                names = f"terraform_data.k{number}.output[0]"
            text += file(f"f{number}", "files/${each.key}", f"for_each = toset({names})", kind=one["type"])
        return text

    def is_needed(self, number):
        return any(one["late"] and one["after"] == number for one in self.blocks.values())


class Histories(StagedCase):
    """The environment variable HISTORIES sets their number."""
    providers = ("local",)

    def round(self):
        """Applies one. Returns whether it was the last, whether it warned, and its changes as (action, block, name)."""
        warned = "created-before-deferred" in self.pravoc("plan", STAGED, "-out=plan").stderr
        plan = self.json("show", "-json", "plan")
        self.pravoc("apply", "-parallelism=1", "plan")
        changes = [(action, *re.search(r'f(\d+)\["(.*)"]', address).groups())
                   for address, action in self.changes(plan).items() if address.startswith("local")]
        return plan["complete"], warned, [(action, int(number), name) for action, number, name in changes]

    def check_rounds(self, estate):
        created, has_warned = set(), False
        for _ in range(8):
            is_last, warned, changes = self.round()
            now = {name for action, number, name in changes if action == "create" and estate.is_needed(number)}
            for action, number, name in changes:
                if action == "delete":
                    self.assertTrue(name not in created or has_warned, f"{name} was taken before it was freed")
                    self.assertTrue(is_last or estate.is_needed(number) or now, f"{name} was destroyed early")
            if is_last:
                return
            created |= {name for action, _, name in changes if action == "create"}
            has_warned |= warned
        self.fail("the rounds do not end")

    def test_no_name_is_taken_early_and_no_file_is_destroyed_early(self):
        for seed in range(int(os.environ.get("HISTORIES", "12"))):
            with self.subTest(seed=seed):
                self.fresh_directory()
                estate = Estate(random.Random(seed))
                self.write(estate.text())
                self.pravoc("init")
                self.apply(STAGED)
                for _ in range(2):
                    estate.edit()
                    estate.edit()
                    self.write(estate.text())
                    self.check_rounds(estate)
                    # As in any plan, a name that changes its type in one round is not freed first.
                    self.converges()


if __name__ == "__main__":
    unittest.main()

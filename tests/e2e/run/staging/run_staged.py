#!/usr/bin/env python3
# ctest-labels: core terraform
"""`-allow-deferral`: what is deferred, what a round may do to deferred objects, and how rounds are approved."""
import itertools
import json
import subprocess
import unittest

from harness import block, needs
from staged_case import STAGED, StagedCase, data

FIRST = block("lifecycle", "create_before_destroy = true")
KEYS = block('variable "keys"', "type = list(string)", 'default = ["x", "y"]') + data("a", "input = var.keys")
EACH = data("b", "for_each = toset(terraform_data.a.output)")
OTHER_KEYS = {"TF_VAR_keys": '["y", "z"]'}
ONE_KEY = {"TF_VAR_keys": '["y"]'}


def by_id(source, name="b", *lines):
    return data(name, f"count = length(terraform_data.{source}.id) > 0 ? 1 : 0", *lines)


class Rounds(StagedCase):
    def test_the_parallelism_setting_must_be_auto(self):
        self.write({"pravoc.hcl": block("plan", 'parallelism = "many"')})
        self.fails_with('must be "auto"', "plan")

    def test_the_error_names_the_option(self):
        self.write(KEYS + EACH)
        self.fails_with(STAGED, "plan")

    def test_the_plan_lists_blocks_dependents_and_the_path(self):
        self.write(KEYS + "locals { keys = terraform_data.a.output }\n" + data("b", "for_each = toset(local.keys)")
                   + data("c", "depends_on = [terraform_data.b]") + data("free"))
        plan = self.staged_plan()
        self.assertEqual(self.deferred(plan), {"terraform_data.b": "instance_count_unknown",
                                               "terraform_data.c": "deferred_prereq"})
        self.assertEqual(self.changes(plan), {"terraform_data.a": "create", "terraform_data.free": "create"})
        self.assertFalse(plan["complete"])
        for form in ((), ("-markdown",), ("-html",)):
            self.assertIn("local.keys", self.out("show", *form, "plan"))
        self.assertIn("defer   terraform_data.b", self.out("show", "-summary", "plan"))

    def test_what_applies_at_once_takes_one_round(self):
        self.write(KEYS + data("b", "input = terraform_data.a.id"))
        self.assertNotIn("Round", self.converges())

    def test_no_record_under_a_deferred_block_is_an_orphan(self):
        call = block('module "m"', 'source = "./m"', "for_each = toset(terraform_data.a.output)")
        self.write({"main.tf": KEYS + EACH + call + 'output "o" { value = keys(terraform_data.b) }',
                    "m/main.tf": data("stays") + data("goes")})
        self.converges()
        self.write({"m/main.tf": data("stays")})
        plan = self.staged_plan(**OTHER_KEYS)
        self.assertEqual(self.changes(plan), {"terraform_data.a": "update"})
        self.assertEqual(self.deferred_removals(plan), {f'module.m["{k}"].terraform_data.goes': "delete" for k in "xy"})
        self.pravoc("apply", "-detailed-exitcode", "plan", code=2)
        self.assertEqual(self.outputs(), {"o": ["x", "y"]})
        self.assertIn("2 added, 0 changed, 4 destroyed", self.converges(**OTHER_KEYS))

    def test_refresh_and_destroy_use_the_recorded_instances(self):
        self.write(KEYS + EACH)
        self.converges()
        self.write(data("new") + KEYS + data("b", "for_each = toset([terraform_data.new.id])"))
        self.apply("-refresh-only", STAGED)
        self.assertEqual(len(self.instances("b")), 2)
        self.pravoc("destroy", "-auto-approve", STAGED)
        self.assertEqual(self.names(), [])

    def test_a_replaced_object_outlives_its_deferred_users(self):
        self.write(data("a", FIRST) + data("b", "for_each = toset([terraform_data.a.id])"))
        self.converges()
        text = self.converges("-replace=terraform_data.a")
        self.assertIn("2 added, 0 changed, 2 destroyed", text)
        self.assertLess(text.index('"]: Destruction complete'), text.index("): Destroying..."))

    def test_a_replacement_that_may_prove_unnecessary_waits(self):
        a = data("a", "input = { keys = var.keys, size = 1 }")
        sized = data("c", "triggers_replace = terraform_data.a.output.size")
        for keys in ("terraform_data.a.output.keys", "[terraform_data.c.id]"):
            self.write(KEYS.split("resource")[0] + a + sized + data("b", f"for_each = toset({keys})"))
            self.converges()
            kept = self.instances("c")
            self.assertEqual(self.changes(self.staged_plan(**OTHER_KEYS)), {"terraform_data.a": "update"})
            self.converges(**OTHER_KEYS)
            self.assertEqual(self.instances("c"), kept)

    def test_a_dependent_is_destroyed_before_its_dependency(self):
        script = block('provisioner "local-exec"', "when = destroy", 'command = "true"')
        self.write(data("a", script) + by_id("a") + data("c", "triggers_replace = terraform_data.a.id", script))
        self.converges()
        text = self.converges("-replace=terraform_data.a")
        self.assertLess(text.index("c: Destruction complete"), text.index("a: Destroying..."))

    def test_a_dependent_that_no_api_knows_may_outlive_its_dependency(self):
        self.write(data("a", "input = 1") + by_id("a") + data("c", "triggers_replace = terraform_data.a.output"))
        self.converges()
        self.assertIn("1 added, 0 changed, 1 destroyed", self.converges("-replace=terraform_data.a"))

    def test_what_changes_in_every_plan_is_applied_once(self):
        script = block('provisioner "local-exec"', 'command = "echo ran >> log"')
        for stamp in ("timestamp()", "plantimestamp()", "uuid()"):
            self.fresh_directory()
            self.write(KEYS + EACH + f"locals {{ now = {stamp} }}\n"
                       + data("always", "triggers_replace = [terraform_data.a.output, local.now]", script))
            self.assertEqual(self.changes(self.staged_plan()), {"terraform_data.a": "create"})
            self.apply(STAGED)
            self.apply(STAGED, **OTHER_KEYS)
            self.assertEqual(self.read("log"), "ran\n" * 2)

    def test_what_a_clock_triggers_is_applied_once(self):
        self.write(KEYS + EACH + data("tick", "input = timestamp()") + data(
            "job", block('provisioner "local-exec"', 'command = "echo ran >> log"'),
            block("lifecycle", "replace_triggered_by = [terraform_data.tick]")))
        self.apply(STAGED)
        self.apply(STAGED, **OTHER_KEYS)
        self.assertEqual(self.read("log"), "ran\n" * 2)

    def test_a_replacement_waits_for_deferred_users_that_do_not_need_it(self):
        self.write(KEYS + data("net", "triggers_replace = var.keys") + data(
            "sub", "count = length(terraform_data.a.output) - 1", "triggers_replace = terraform_data.net.id"))
        self.converges()
        text = self.converges(**OTHER_KEYS)
        self.assertLess(text.index("sub[0]: Destruction complete"), text.index("net: Destroying..."))

    def test_a_name_that_passes_from_a_deferred_object(self):
        def file(name, *lines):
            return block(f'resource "local_file" "{name}"', 'filename = "x.txt"', 'content = "x"', *lines)

        user = 'for_each = toset(terraform_data.a.output)'
        old = file("old", 'count = contains(terraform_data.a.output, "x") ? 1 : 0')
        for before, after in ((old, old + file("new")),
                              (file("old") + data("b", user, "input = local_file.old.id"), file("new") + EACH)):
            self.write(KEYS + before)
            self.converges()
            self.write(KEYS + after)
            self.assertEqual(self.changes(self.staged_plan(**OTHER_KEYS)), {"terraform_data.a": "update"})
            self.converges(**OTHER_KEYS)
            self.assertEqual(self.read("x.txt"), "x")
            self.pravoc("destroy", "-auto-approve", **OTHER_KEYS)

    def test_an_orphan_outlives_the_plan_of_its_deferred_successor(self):
        self.write(block('resource "local_file" "old"', 'filename = "x.txt"', 'content = "x"'))
        self.converges()
        new = KEYS + block('resource "local_file" "new"', "for_each = toset(terraform_data.a.output)",
                           'filename = "new-${each.key}"', 'content = { x = 1, %s = 2 }[each.key]')
        self.write(new % "typo")
        self.assertEqual(self.deferred_removals(self.staged_plan()), {"local_file.old": "delete"})
        self.apply(STAGED, code=1)
        self.assertEqual(self.read("x.txt"), "x")
        self.write(new % "y")
        self.assertIn("2 added, 0 changed, 1 destroyed", self.converges())

    def test_a_rename_that_deferred_blocks_wait_for(self):
        text = (block('resource "local_file" "old"', 'filename = "x.txt"', 'content = "x"')
                + data("b", "for_each = toset([local_file.old.id])"))
        self.write(text)
        self.converges()
        self.write(text.replace("old", "new"))
        self.refused("deferral-refused", "apply", "-auto-approve", STAGED)
        self.write(text.replace("old", "new").replace("x.txt", "y.txt"))
        self.assertNotIn("created-before-deferred", self.pravoc("plan", STAGED).stderr)
        self.write(text.replace("old", "new") + block("moved", "from = local_file.old", "to = local_file.new"))
        self.assertIn("0 added, 0 changed, 0 destroyed", self.converges())
        self.write(text)
        self.apply("-target=local_file.new")
        self.converges()

    def test_a_protected_object_that_an_unknown_value_may_replace(self):
        self.write(KEYS + EACH + data("c", "triggers_replace = length(terraform_data.a.output)",
                                      block("lifecycle", "prevent_destroy = true")))
        self.converges()
        self.fails_with("keep `prevent_destroy`", "plan", STAGED, **OTHER_KEYS)
        self.apply("-target=terraform_data.a", **OTHER_KEYS)
        self.converges(**OTHER_KEYS)

    def test_nothing_is_destroyed_under_a_protected_user(self):
        effect = block('provisioner "local-exec"', 'command = "true"')
        self.write(data("a", effect) + by_id("a", "b", block("lifecycle", "prevent_destroy = true")))
        self.converges()
        self.refused("deferral-refused", "apply", "-auto-approve", STAGED, "-replace=terraform_data.a")

    def test_an_orphan_waits_for_its_deferred_user(self):
        self.write(KEYS + data("old") + data("b", "for_each = toset(terraform_data.a.output)",
                                             "input = terraform_data.old.id"))
        self.converges()
        self.write(KEYS + EACH)
        plan = self.staged_plan(**OTHER_KEYS)
        self.assertEqual(self.changes(plan), {"terraform_data.a": "update"})
        self.assertEqual(self.deferred_removals(plan), {"terraform_data.old": "delete"})
        self.assertIn('may change or destroy `terraform_data.b["x"]`', self.out("show", "plan"))
        self.converges(**OTHER_KEYS)
        self.assertEqual(self.names(), ["a", "b"])

    def test_a_forget_under_a_deferred_module_is_listed(self):
        call = block('module "m"', 'source = "./m"', "count = length(terraform_data.a.output) - 1")
        self.write({"main.tf": KEYS + call, "m/main.tf": data("r")})
        self.converges()
        self.write({"m/main.tf": block("removed", "from = terraform_data.r", block("lifecycle", "destroy = false"))})
        self.assertEqual(self.deferred_removals(self.staged_plan(**OTHER_KEYS)),
                         {"module.m[0].terraform_data.r": "forget"})
        self.assertIn("0 destroyed", self.converges(**OTHER_KEYS))

    def test_moves_are_recorded_in_the_first_round(self):
        self.write(KEYS + EACH)
        self.converges()
        kept = self.instances("b")[1]["attributes"]["id"]
        self.write(KEYS + EACH.replace('"b"', '"c"') + block(
            "moved", "from = terraform_data.b", "to = terraform_data.c"))
        self.assertIn("has moved to", json.dumps(self.staged_plan(**OTHER_KEYS)["deferred_changes"]))
        self.converges(**OTHER_KEYS)
        self.assertEqual(self.instances("c")[0]["attributes"]["id"], kept)

    def test_an_unknown_import_is_never_a_create(self):
        self.write(data("a") + data("b") + block("import", "to = terraform_data.b", "id = terraform_data.a.id"))
        self.assertEqual(self.changes(self.staged_plan()), {"terraform_data.a": "create"})
        self.assertIn("1 imported, 1 added", self.converges())

    def test_a_kill_between_rounds(self):
        self.write(KEYS + EACH)
        with subprocess.Popen([self.program, "apply", STAGED], cwd=self.path, env=self.environment, text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE) as run:
            print("yes", file=run.stdin, flush=True)
            next(line for line in run.stdout if line.startswith("Round 2"))
            self.fails_with("lock", "plan", STAGED)
            run.kill()
        self.assertIn("2 added, 0 changed, 0 destroyed", self.converges())

    def test_each_round_is_approved(self):
        self.write(KEYS + EACH)
        self.assertIn("This round was not applied", self.out("apply", STAGED, stdin="yes\nno\n", code=1))
        self.assertEqual(self.names(), ["a"])

    def test_each_round_is_judged_by_policies(self):
        self.write({"main.tf": KEYS + EACH, "../p.cue": 'resource_changes: [...{name: !="b"}]\n'})
        self.apply(STAGED, "-policy=../p.cue", code=1)
        self.assertEqual(self.names(), ["a"])

    def test_rounds_need_one_state_file(self):
        self.write(KEYS + EACH)
        self.fails_with("cannot be used with -state-out", "apply", "-auto-approve", STAGED, "-state-out=other")

    def test_a_saved_plan_approves_one_round(self):
        self.write(KEYS + EACH)
        self.staged_plan()
        self.assertIn("Apply incomplete", self.out("apply", STAGED, "plan"))
        self.assertEqual(self.names(), ["a"])
        self.assertTrue(self.staged_plan()["complete"])
        self.pravoc("apply", "-detailed-exitcode", "plan")

    def test_a_round_without_progress_is_an_error(self):
        self.write(data("a") + data("b", "for_each = toset([timestamp()])"))
        self.refused("invalid-for-each", "apply", "-auto-approve", STAGED)
        self.write(data("a", "input = timestamp()") + data("b", "for_each = toset([terraform_data.a.output])"))
        self.fails_with("deferral-stalled", "apply", "-auto-approve", STAGED)

    def test_a_round_that_changes_nothing_is_an_error(self):
        read = block('data "terraform_remote_state" "s"', 'backend = "local"', 'config = { path = "other.tfstate" }',
                     "depends_on = [terraform_data.old]")
        user = data("b", "count = length(data.terraform_remote_state.s.outputs) + 1", "input = terraform_data.old")
        self.write({"main.tf": data("old", "count = 1") + read + user,
                    "other.tfstate": '{"version": 4, "serial": 1, "lineage": "l", "outputs": {}, "resources": []}'})
        self.converges()
        self.write(data("old", "count = 0") + read + user)
        self.refused("deferral-stalled", "plan", STAGED)
        self.apply("-target=terraform_data.old")
        self.converges()

    def test_a_deferred_data_source_is_not_read(self):
        self.write(KEYS + block('data "terraform_remote_state" "s"', "for_each = toset(terraform_data.a.output)",
                                'backend = "local"', 'config = { path = "absent" }'))
        self.staged_plan()
        self.pravoc("apply", "plan")

    def test_a_changed_input_of_a_saved_plan_is_reported(self):
        self.write(KEYS + EACH)
        self.staged_plan()
        self.assertIn("variable-ignored", self.pravoc("apply", "plan", **OTHER_KEYS).stderr)


class Replacements(StagedCase):
    """Of deferred objects, by `-replace` and by triggers."""

    def watching(self, trigger, *lines):
        source = data("t", 'for_each = { x = 0, y = length(var.keys) }', "input = { n = each.value, same = 0 }")
        self.write(KEYS + source + data("b", 'for_each = toset(terraform_data.t["y"].output.n > 0 ? ["x", "y"] : [])',
                                        block("lifecycle", f"replace_triggered_by = [{trigger}]", *lines)))
        self.converges()

    def test_replace_waits_for_its_round(self):
        self.write(KEYS + EACH)
        self.converges()
        self.assertIn("2 added, 1 changed, 2 destroyed", self.converges('-replace=terraform_data.b["y"]', **OTHER_KEYS))

    def test_a_trigger_waits_for_what_it_replaces(self):
        self.write(KEYS + data("t", "input = var.keys") + data(
            "b", "for_each = toset(terraform_data.a.output)",
            block("lifecycle", "replace_triggered_by = [terraform_data.t]")))
        self.converges()
        self.assertIn("2 added, 2 changed, 2 destroyed", self.converges(**OTHER_KEYS))

    def test_a_trigger_that_cannot_wait_is_carried_over(self):
        for trigger, keys in (("terraform_data.t", "xy"), ("terraform_data.t[each.key]", "y"),
                              ('terraform_data.t["y"].input.n', "xy"), ('terraform_data.t["x"]', ""),
                              ("terraform_data.t[each.key].input.same", ""),
                              ("terraform_data.t[each.key].output", "y")):
            with self.subTest(trigger):
                self.fresh_directory()
                self.watching(trigger)
                self.assertEqual(self.staged_plan(**ONE_KEY).get("deferred_replacements", []),
                                 [f'terraform_data.b["{key}"]' for key in keys])
                text = self.converges(**ONE_KEY)
                self.assertIn(f"{len(keys)} added, 2 changed, {len(keys)} destroyed", text)
                self.assertNotIn("-replace", text)

    def test_carried_replacements_are_those_of_a_plain_plan(self):
        values = ("{ n = 1 }", "{ n = 2 }", "{ n = 1, m = 2 }", "tomap({ n = 3 })", "tomap({ m = 3 })", "[1]", "[2]",
                  'toset(["n"])')
        paths = ["", ".id"] + [f".{name}{step}" for name in ("input", "output") for step in ("", ".n", '["n"]', "[0]")]

        def watchers(value, count):
            self.write(data("t", f"input = {value}") + "".join(
                data(f"w{i}", f"count = {count}", block("lifecycle", f"replace_triggered_by = [terraform_data.t{p}]"))
                for i, p in enumerate(paths)))

        for before, after in itertools.permutations(values, 2):
            with self.subTest(before=before, after=after):
                self.fresh_directory()
                watchers(before, 1)
                self.apply()
                watchers(after, 1)
                plain = self.changes(self.staged_plan())
                watchers(after, "min(1, length(jsonencode(terraform_data.t.output)))")
                self.assertCountEqual(self.staged_plan()["deferred_replacements"],
                                      [address for address, action in plain.items() if action == "delete/create"])

    def test_a_trigger_replaces_only_targets(self):
        self.watching("terraform_data.t")
        plan = self.staged_plan('-target=terraform_data.b["y"]', **ONE_KEY)
        self.assertEqual(plan["deferred_replacements"], ['terraform_data.b["y"]'])

    def test_a_trigger_with_a_computed_index_is_reported(self):
        self.watching('terraform_data.t[lower(each.key)]')
        self.assertIn("trigger-deferred", self.pravoc("plan", STAGED, **ONE_KEY).stderr)
        both = [f'-replace=terraform_data.b["{key}"]' for key in "xy"]
        self.assertNotIn("trigger-deferred", self.pravoc("plan", STAGED, *both, **ONE_KEY).stderr)

    def test_a_trigger_of_a_protected_object(self):
        self.watching("terraform_data.t", "prevent_destroy = true")
        self.refused("deferral-refused", "apply", "-auto-approve", STAGED, **ONE_KEY)

    def test_an_apply_that_ends_early_names_what_is_pending(self):
        advice = """-replace='terraform_data.b["y"]'"""
        self.watching("terraform_data.t[each.key]")
        self.assertIn(advice, self.pravoc("apply", STAGED, stdin="yes\nno\n", code=1, **ONE_KEY).stderr)
        self.staged_plan()
        self.assertIn(advice, self.pravoc("apply", "plan").stderr)
        self.assertNotIn("replacement-deferred", self.apply(STAGED, **ONE_KEY).stderr)

    def test_a_trigger_in_a_specification(self):
        text = KeysFromResources.HEAD + """a: _data & {input: {key: "x", n: %d}}
g: (a.output.key): _data & {$lifecycle: replace_triggered_by: [a]}
"""
        for n, summary in ((1, "4 added"), (2, "1 added, 1 changed, 1 destroyed")):
            self.write("main.cue", text % n)
            self.assertIn(summary, self.converges())


class Policies(StagedCase):
    KEEPS = 'resource_changes: [...{name: string, if name =~ "^b" {change: actions: [...!="delete"]}}]\n'

    def refuses(self, policy, *options, **variables):
        self.write({"../p.cue": policy})
        before = self.out("state", "pull")
        errors = self.fails_with("p.cue", "apply", "-auto-approve", STAGED, "-policy=../p.cue", *options, **variables)
        self.assertEqual(self.out("state", "pull"), before)
        return errors

    def test_a_deferred_object_whose_dependency_is_destroyed(self):
        self.write(data("a") + by_id("a"))
        self.converges()
        self.assertIn("counts as replaced", self.refuses(self.KEEPS, "-replace=terraform_data.a"))
        self.staged_plan("-replace=terraform_data.a")
        self.fails_with("counts as replaced", "apply", "-policy=../p.cue", "plan")
        self.write(data("a", FIRST) + by_id("a"))
        self.converges("-policy=../p.cue", "-replace=terraform_data.a")

    def test_the_same_in_a_specification(self):
        self.write("main.cue", KeysFromResources.HEAD + "b: {for s in subnets {(s.id): _data}}\n")
        self.converges()
        self.assertIn("counts as replaced", self.refuses(self.KEEPS, "-replace=subnets.a"))

    def test_a_carried_replacement(self):
        self.write(KEYS + data("b", "count = min(1, length(terraform_data.a.output))", 'input = sensitive("canary")',
                               block("lifecycle", "replace_triggered_by = [terraform_data.a]")))
        self.converges()
        self.assertIn("counts as replaced", self.refuses(self.KEEPS, **ONE_KEY))
        for attribute in ("input", "output"):
            of_value = self.KEEPS.replace('actions: [...!="delete"]', f'before: {attribute}: "other"')
            self.assertNotIn("canary", self.refuses(of_value, **ONE_KEY))
        self.assertNotIn("sensitive", self.refuses("deferred_replacements: []\n", **ONE_KEY))
        self.converges("-policy=../p.cue")


class KeysFromResources(StagedCase):
    HEAD = """package estate
import "pravo.dev/providers/terraform.io/builtin/terraform"
$tf: terraform.#Provider
_data: $tf.#Resource.terraform_data
subnets: {for zone in ["a", "b"] {(zone): _data}}
"""
    ROUTES = "routes: {for s in subnets {(s.id): _data & {input: s.id}}}\n"

    def test_labels_and_conditions(self):
        self.write("main.cue", self.HEAD + self.ROUTES + 'if subnets.a.id != "" {extra: _data}\n')
        checked = self.pravoc("check", code=1)
        self.assertIn("instances-unknown", checked.stdout + checked.stderr)
        self.fails_with(STAGED, "plan")
        self.assertIn("5 added", self.converges())
        self.assertIn("2 added, 0 changed, 2 destroyed", self.converges("-replace=subnets.a"))
        self.assertIn("5 destroyed", self.out("destroy", "-auto-approve"))

    def test_a_user_of_the_keys_alone_is_not_replaced(self):
        text = ('a: _data & {input: {on: true, note: %d}}\ng: {if a.output.on {x: _data}}\n'
                "db: _data & {triggers_replace: [for k, v in g {k}]}\n")
        for note in (1, 2):
            self.write("main.cue", self.HEAD + text % note)
            self.assertIn(" 0 destroyed", self.converges())

    def test_removed_objects_that_match_a_deferred_address(self):
        other = 'import "pravo.dev/providers/hashicorp/random"\n$random: random.#Provider\n$tf:'
        text = self.HEAD.replace("$tf:", other) + self.ROUTES
        self.write("main.cue", text + "routes: {same: _data, other: $random.#Resource.random_id & {byte_length: 1}}")
        self.converges()
        self.write("main.cue", text)
        plan = self.staged_plan("-replace=subnets.a")
        self.assertEqual(self.deferred_removals(plan), {"routes.other": "delete"})
        self.assertIn("routes.same", self.out("show", "plan"))

    def test_a_protected_element_outlives_its_key(self):
        self.write("main.cue", self.HEAD + self.ROUTES.replace("input:", "$lifecycle: prevent_destroy: true, input:"))
        self.converges()
        self.fails_with("deferral-refused", "apply", "-auto-approve", STAGED, "-replace=subnets.a")
        self.pravoc("plan", "-detailed-exitcode")
        self.write("main.cue", self.HEAD + self.ROUTES)
        self.converges()
        self.converges("-replace=subnets.a")

    def test_a_secret_is_no_key(self):
        self.write("main.cue", """package estate
import "pravo.dev/providers/hashicorp/random"
$random: random.#Provider
p: $random.#Resource.random_password & {length: 20}
by: (p.result): $random.#Resource.random_id & {byte_length: 1}
""")
        self.fails_with("it is a sensitive value", "apply", "-auto-approve", STAGED)
        self.assertEqual(self.out("state", "list").split(), ["p"])


@needs("terraform")
class Specifications(StagedCase):
    providers = ("local",)

    def test_keys_from_a_read_that_waits(self):
        self.write("main.cue", """package estate
import ("pravo.dev/providers/hashicorp/local", "pravo.dev/providers/terraform.io/builtin/terraform")
$tf: terraform.#Provider
$local: local.#Provider
subnet: $tf.#Resource.terraform_data & {}
file: $local.#Resource.local_file & {filename: "id.txt", content: subnet.id}
read: $local.#Data.local_file & {filename: file.filename}
routes: {for id in [read.content] {(id): $tf.#Resource.terraform_data & {input: id}}}
""")
        self.pravoc("init")
        self.fails_with(STAGED, "plan")
        self.assertIn("3 added", self.converges())
        self.assertIn("3 added, 0 changed, 3 destroyed", self.converges("-replace=subnet"))


@needs("terraform")
class GeneratedSecrets(StagedCase):
    providers = ("random",)
    SECRET = 'ephemeral "random_password" "p" { length = 20 }\n'
    STORE = block("store", "input = ephemeral.random_password.p.result", "sensitive = true", "version = 1")

    def test_recipients_share_a_round(self):
        self.write(self.SECRET + data("a") + data("first", self.STORE) + by_id("a", "second", self.STORE))
        self.pravoc("init")
        self.assertEqual(self.changes(self.staged_plan()), {"terraform_data.a": "create"})
        self.converges()
        self.assertEqual(*(self.instances(name)[0]["attributes"]["store"] for name in ("first", "second")))

    def test_a_recipient_stays_with_one_that_cannot_wait(self):
        self.write(self.SECRET + data("first", self.STORE) + by_id("first")
                   + data("second", self.STORE, "triggers_replace = uuid()",
                          block("lifecycle", "ignore_changes = [triggers_replace]")))
        self.pravoc("init")
        self.converges()
        self.assertEqual(*(self.instances(name)[0]["attributes"]["store"] for name in ("first", "second")))

    def test_recipients_that_cannot_share_one(self):
        self.write(self.SECRET + data("first", self.STORE) + by_id("first", "second", self.STORE))
        self.pravoc("init")
        self.refused("deferral-refused", "apply", "-auto-approve", STAGED)


@needs("terraform")
class Providers(StagedCase):
    providers = ("random", "tls", "external", "null")
    # Appends how many of its kind are running.
    COUNTER = 'touch running/$$; sleep 1; ls running | wc -l >>"$1"; rm running/$$; echo {}'

    def test_a_deferred_block_is_validated_before_the_first_round(self):
        self.write(data("a") + block('resource "random_string" "s"', "count = length(terraform_data.a.id)",
                                     "length = 0"))
        self.pravoc("init")
        self.refused("provider-error", "apply", "-auto-approve", STAGED)

    def test_a_provider_that_is_unknown_in_every_plan(self):
        self.write(data("a", 'input = timestamp() != ""')
                   + block('provider "tls"', block("proxy", "from_env = terraform_data.a.output"))
                   + block('resource "tls_private_key" "k"', 'algorithm = "ED25519"'))
        self.pravoc("init")
        self.apply()
        key = self.instances("k")
        self.assertEqual(self.deferred(self.staged_plan()), {"tls_private_key.k": "provider_config_unknown"})
        self.assertIn("Apply complete", self.apply(STAGED).stdout)
        self.assertEqual(self.instances("k"), key)

    def test_a_move_to_another_type_cannot_be_deferred(self):
        self.write(block('resource "null_resource" "b"', "count = 1"))
        self.pravoc("init")
        self.apply()
        self.write(data("a") + by_id("a") + block("moved", "from = null_resource.b", "to = terraform_data.b"))
        self.refused("deferral-refused", "apply", "-auto-approve", STAGED)

    def test_auto_widens_reads_but_not_writes(self):
        self.write({"count.sh": self.COUNTER, "running/.keep": "", "main.tf": block(
            'data "external" "e"', "count = 40", 'program = ["sh", "count.sh", "reads"]') + data(
                "w", "count = 20", block('provisioner "local-exec"', 'command = "sh count.sh writes"'))})
        self.pravoc("init")
        self.apply("-parallelism=auto")
        self.assertGreater(max(map(int, self.read("reads").split())), 10)
        self.assertLessEqual(max(map(int, self.read("writes").split())), 10)


if __name__ == "__main__":
    unittest.main()

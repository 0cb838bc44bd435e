#!/usr/bin/env python3
"""`plan -summary` and `show -summary` list exactly the changes of `show -json`, destroys first and without values."""
import json
import random
import re
import unittest

import plans
from harness import Case

KINDS = {"delete": "destroy", "delete create": "replace", "create delete": "replace"}
ROW = re.compile(r" +([a-z]+) +(\S+(?: \(deposed object \w+\))?)(?: \(\w+\))?(?:: (.*?))?(?:  # (.*))?")


def has_true(tree):
    parts = tree.values() if isinstance(tree, dict) else tree if isinstance(tree, list) else []
    return tree is True or any(map(has_true, parts))


def changed_names(change, kind):
    if kind not in ("update", "replace"):
        return ""
    forcing = {path[0] for path in change.get("replace_paths", [])}
    unknown = {name for name, tree in change["after_unknown"].items() if tree is True and kind == "replace"} - forcing
    changed = {name for name, value in change["before"].items()
               if value != change["after"].get(name) or has_true(change["after_unknown"].get(name))
               or has_true(change["before_sensitive"].get(name)) != has_true(change["after_sensitive"].get(name))}
    return ", ".join([f"{name} (forces replacement)" for name in sorted(forcing)] + sorted(changed - forcing - unknown)
                     + [f"{len(unknown)} known after apply"] * bool(unknown))


def expected_rows(document, output_prefix):
    """Of each row: the kind, the address, the attributes, whether it moves and whether it imports."""
    for item in document.get("resource_changes", []):
        actions = " ".join(item["change"]["actions"])
        moves, imports = "previous_address" in item, "importing" in item["change"]
        kind = KINDS.get(actions, actions) if actions != "no-op" else "import" if imports else moves and "move"
        address = item["address"] + (f" (deposed object {item['deposed']})" if "deposed" in item else "")
        if kind:
            yield kind, address, changed_names(item["change"], kind), moves, imports
    for item in document.get("action_invocations", []):
        yield "invoke", item["address"], "", False, False
    for name, change in document.get("output_changes", {}).items():
        if change["actions"] != ["no-op"]:
            yield "output", output_prefix + name, "", False, False


def random_module(rng, is_new):
    values = ["null", "1", "sensitive(1)", '"plain-value"',
              *(f'sensitive({{ "{plans.CANARIES["key"]}" = "{plans.CANARIES[age]}" }})' for age in ("old", "new"))]
    text = 'action "local_command" "notify" {\n  config { command = "true" }\n}\n'
    for name in "abcdef":
        fate = rng.choice(["keep", "keep", "drop", "move", "forget"]) if is_new else "keep"
        if fate == "forget":
            text += f"removed {{\n  from = terraform_data.{name}\n  lifecycle {{ destroy = false }}\n}}\n"
        if fate in ("drop", "forget"):
            continue
        if fate == "move":
            text += f"moved {{\n  from = terraform_data.{name}\n  to = terraform_data.{name}2\n}}\n"
            name += "2"
        trigger = "action_trigger {\nevents = [after_create]\nactions = [action.local_command.notify]\n}"
        text += plans.data(name, f"count = {rng.randint(1, 2)}", f"input = {rng.choice(values)}",
                           f"triggers_replace = {rng.choice(values[:1] * 9 + values)}", "lifecycle {",
                           rng.choice(["", "create_before_destroy = true", trigger * is_new]), "}")
        text += f'output "{name}" {{ value = terraform_data.{name}[0].id }}\n'
        if is_new:
            text += f'data "local_file" "{name}" {{\nfilename = "empty"\ndepends_on = [terraform_data.{name}]\n}}\n'
    return text


class Summary(Case):
    maxDiff = None

    def compare(self, work, output_prefix="output."):
        """Returns the kinds of the rows."""
        text = work.show("-summary")
        self.assertEqual(plans.leaked(text), [])
        self.assertNotIn("plain-value", text)
        rows, module = [], ""
        for line in text.splitlines():
            if not line.startswith(" ") or line.endswith(":"):
                module = line.strip(" :") + "." if line.startswith(" ") else ""
                continue
            kind, address, names, notes = ROW.fullmatch(line).groups("")
            self.assertEqual(re.match(r"(module\.\w+\.)*", re.sub(r"\[\d+]", "", address))[0], module, text)
            rows.append((kind, address, names, "moved " in notes.replace("removed", ""), "imported" in notes))
        self.assertCountEqual(rows, expected_rows(json.loads(work.show("-json")), output_prefix), text)
        destroys = [row[0] in ("destroy", "replace") for row in rows]
        self.assertEqual(destroys, sorted(destroys, reverse=True), text)
        self.assertEqual(*(re.findall("^Plan: .*", view, re.M) for view in (text, work.show("-no-color"))))
        return {row[0] for row in rows}

    def test_random_plans(self):
        seen = set()
        for seed in range(10):
            with self.subTest(seed=seed):
                rng = random.Random(seed)
                work = plans.Directory(self.home, str(seed))
                work.write({"empty": "", "call.tf": 'module "m" {\n  source = "./m"\n  count = 2\n}\n'})
                work.write({name: random_module(rng, False) for name in ("main.tf", "m/main.tf")})
                work.apply()
                state = work.state()
                instances = rng.choice(state["resources"])["instances"]
                instances.append(instances[0] | {"deposed": "0000abcd"})
                rng.choice(state["resources"])["instances"][0]["status"] = "tainted"
                work.write("terraform.tfstate", json.dumps(state))
                work.write({name: random_module(rng, True) for name in ("main.tf", "m/main.tf")})
                printed = work.out("plan", "-summary", "-out=saved.plan", *["-destroy"] * (seed == 0))
                self.assertIn(work.show("-summary"), printed)
                seen |= self.compare(work)
        self.assertEqual(seen, set("destroy replace forget update create move read invoke output".split()))

    def test_imports_warnings_and_drift(self):
        work = plans.every_kind(self.home)
        self.assertIn("import", self.compare(work))
        work.says("plan -summary -preflight=warn", "Not well.", "already exists", "no longer exists")
        text = work.plan("-refresh-only").show("-summary")
        self.assertIn("  drift   local_file.motd  # deleted outside", text)
        self.assertIn("  move    terraform_data.after  # moved from terraform_data.before", text)
        self.assertIn("without changing infrastructure", text)

    def test_specification(self):
        work = plans.specification(self.home)
        self.assertEqual(self.compare(work, ""), {"destroy", "replace", "output"})
        work.says("plan -summary", "replace name (random_pet): length (forces replacement)", "Graph: planned")

    def test_keys_stay_on_their_line(self):
        work = plans.hostile(self.home)
        text = work.show("-summary")
        self.assertEqual(text.count("\n"), 2 * len(plans.hostile_strings(1)) + 5, text)
        self.assertNotRegex(text, "[\x1b\r\u202e]")

    def test_incomplete_plans(self):
        work = plans.Directory(self.home, "incomplete", depot=True)
        work.write('resource "depot_item" "a" { name = "logs" }\n' + plans.data("b"))
        work.run("init")
        work.apply()
        work.says("plan -summary -detailed-exitcode", "No changes.")
        work.write(work.read("main.tf").replace('"a"', '"c"'))
        work.says("plan -summary -minimal-refresh -detailed-exitcode", "depot_item.a -> depot_item.c",
                  "2 not read", "does not show the drift", code=2)
        work.plan("-target=depot_item.a").says("show -summary saved.plan", "this plan is incomplete")
        work.write("more.tf", plans.data("d", "input = tonumber(terraform_data.b.id)"))
        self.assertRegex(work.plan(code=1).show("-summary"), r"\APlanning failed\. These changes")

    def test_options(self):
        self.project.write(plans.data("a"))
        for command in ("plan -json", "plan -show-sensitive", "show -json", "show -html", "show -markdown"):
            self.project.says(f"{command} -summary", "mutually exclusive", code=1)
        self.project.says("apply -summary -auto-approve", "unknown option", code=1)
        self.project.says("plan -summary -json=false", "create terraform_data.a")
        self.project.says("plan -summary=false", "will be created", TF_CLI_ARGS_plan="-summary")
        self.project.says("plan -summary -json-into=events.json", "create terraform_data.a")
        self.assertIn("planned_change", self.project.read("events.json"))
        self.project.apply()
        for rest in ("", "-state", "terraform.tfstate"):
            self.project.says(f"show -summary {rest}", "-summary needs a saved plan", code=1)


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""Actions in every command that plans, applies or shows a plan, with the built-in provider for hashicorp/local."""
import hashlib
import json
import unittest

from configurations import action, resource, trigger
from harness import ProjectCase

SECRET = "correct-horse-7-battery"
NOTIFY = "action.local_command.notify"
CONFIGURATION = (action("notify", "echo ran ${terraform_data.needed.input} >> log") + resource("needed", "input = 1")
                 + resource("a", "", trigger("after_create", "notify")) + resource("other"))


class Commands(ProjectCase):
    def log(self):
        return self.read("log").splitlines() if (self.path / "log").exists() else []

    def test_target_includes_what_the_actions_need(self):
        self.write(CONFIGURATION)
        self.apply("-target=terraform_data.a")
        self.assertEqual(([row["name"] for row in self.state()["resources"]], self.log()),
                         (["a", "needed"], ["ran 1"]))
        self.assertNotIn("dependencies", self.instances("a")[0])

    def test_exclude_leaves_out_a_resource_whose_action_cannot_run(self):
        self.write(CONFIGURATION)
        self.apply("-exclude=terraform_data.needed")
        self.assertEqual((self.names(), self.log()), (["other"], []))

    def test_target_in_a_module_instance(self):
        self.write({"main.tf": 'module "m" {\nsource = "./m"\ncount = 2\n}\n', "m/main.tf": CONFIGURATION})
        self.apply("-target=module.m[1]")
        self.assertEqual({row["module"] for row in self.state()["resources"]}, {"module.m[1]"})
        self.refused("no-such-action", "apply", "-auto-approve", f"-invoke=module.m.{NOTIFY}")
        self.apply(f"-invoke=module.m[1].{NOTIFY}")
        self.assertEqual(self.log(), ["ran 1"] * 2)

    def test_saved_invoke(self):
        self.write(CONFIGURATION)
        self.apply()
        self.write(CONFIGURATION.replace("input = 1", "input = 2"))
        self.pravoc("plan", f"-invoke={NOTIFY}", "-out=p", "-detailed-exitcode", code=2)
        for other in (f"-invoke={NOTIFY}2", "-refresh-only"):
            self.pravoc("apply", other, "p", code=1)
        self.assertEqual(self.log(), ["ran 1"])
        self.assertIn("Actions: 1 invoked.", self.out("apply", f"-invoke={NOTIFY}", "p"))
        self.assertEqual(self.log(), ["ran 1"] * 2)

    def test_invoke_records_a_pending_move(self):
        self.write(CONFIGURATION)
        self.apply()
        [before] = self.instances("other")
        self.write(CONFIGURATION.replace('"other"', '"renamed"')
                   + "moved {\nfrom = terraform_data.other\nto = terraform_data.renamed\n}\n")
        self.apply(f"-invoke={NOTIFY}")
        self.assertEqual((self.log(), self.instances("renamed")), (["ran 1"] * 2, [before]))
        self.pravoc("plan", "-detailed-exitcode")

    def test_refused_options(self):
        self.write(CONFIGURATION)
        for other in ("-destroy", "-target=terraform_data.a", "-replace=terraform_data.a", f"-invoke={NOTIFY}",
                      "-target-file=/dev/null", "-exclude-file=/dev/null"):
            self.assertIn("-invoke", self.apply(f"-invoke={NOTIFY}", other, code=1).stderr)
        self.assertIn("not the address of an action", self.apply("-invoke=terraform_data.a", code=1).stderr)
        self.assertIn("use -invoke", self.apply(f"-target={NOTIFY}", code=1).stderr)
        self.assertEqual(self.log(), [])

    def rewrite_plan(self, change):
        text = change(self.read("p").rpartition('{"end":')[0])
        self.write({"p": f'{text}{{"end":"{hashlib.sha256(text.encode()).hexdigest()}"}}\n'})

    def test_only_the_planned_arguments_are_sent(self):
        self.write({"main.tf": action("notify", 'echo ${file("text")} >> log'), "text": "reviewed"})
        self.pravoc("plan", f"-invoke={NOTIFY}", "-out=p")
        self.write({"text": "edited"})
        self.pravoc("apply", "p", code=1)
        self.write({"text": "reviewed"})
        self.rewrite_plan(lambda text: text.replace("echo reviewed", "echo shown"))
        self.refused("action-changed", "apply", "p")
        self.assertEqual(self.log(), [])

    def test_every_view_shows_the_invocation_and_no_secret(self):
        self.write('variable "s" { sensitive = true }\n' + resource("a", "", trigger("before_create", "notify"))
                   + action("notify", "cat; echo; printf %s $S | base64", "",
                            "stdin = var.s\nenvironment = { S = var.s }"))
        self.environment["TF_VAR_s"] = SECRET
        for command in ("plan -out=p", "plan -json", "show p", "show -html p", "show -markdown p", "graph",
                        "graph -plan=p", "audit p", "check -prove", "apply p",
                        f"apply -auto-approve -json -invoke={NOTIFY}"):
            with self.subTest(command):
                result = self.pravoc(*command.split())
                self.assertRegex(result.stdout, r'local_command(\.|" ")notify')
                for part in ("horse", "Y29ycmVjdC1ob3Jz"):
                    self.assertNotIn(part, result.stdout + result.stderr)
        self.assertIn(f"`{NOTIFY}.stdin`, stored in saved plans", self.out("check", "-prove"))

    def test_graph_has_the_order_of_the_apply(self):
        self.write(action("first") + action("second") + action("last") + resource("base")
                   + resource("a", "input = terraform_data.base.id",
                              trigger("after_create", "last") + trigger("before_create", "first second")))
        self.pravoc("plan", "-out=p")
        nodes = json.loads(self.out("graph", "-plan=p", "-json"))["nodes"]
        names = [node["address"].split(".")[-1] for node in nodes]
        self.assertEqual({name: {names[n] for n in node["needs"]} for name, node in zip(names, nodes)},
                         {"base": set(), "first": {"base"}, "second": {"first"}, "a": {"base", "second"},
                          "last": {"a"}})

    def test_a_mock_provider_runs_no_command(self):
        self.write({"main.tf": CONFIGURATION, "mocked.tftest.hcl": 'mock_provider "local" {}\nrun "r" {}\n'})
        self.pravoc("test")
        self.assertEqual(self.log(), [])
        self.write({"mocked.tftest.hcl": 'run "r" {}\n'})
        self.pravoc("test")
        self.assertEqual(self.log(), ["ran 1"])

    def test_json_and_override_files(self):
        lifecycle = {"action_trigger": {"events": ["after_create"], "actions": ["action.local_command.j[count.index]"]}}
        self.write({"main.tf": CONFIGURATION, "more.tf.json": json.dumps(
            {"action": {"local_command": {"j": {"count": 1, "config": {"command": "sh"}}}}}),
            "override.tf.json": json.dumps({
                "action": {"local_command": {"j": {"config": {"arguments": ["-c", "echo json >> log"]}}}},
                "resource": {"terraform_data": {"a": {"count": 1, "lifecycle": lifecycle}}}})})
        self.apply()
        self.assertEqual(self.log(), ["json"])


if __name__ == "__main__":
    unittest.main()

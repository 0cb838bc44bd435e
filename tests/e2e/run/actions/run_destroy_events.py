#!/usr/bin/env python3
# ctest-labels: terraform
"""`before_destroy`, `after_destroy` and `on_failure`, with the commands of hashicorp/local."""
import unittest

from configurations import action, resource, trigger
from harness import Case

VARIABLES = 'variable "n" { default = 1 }\nvariable "step" { default = 0 }\n'
BODY = ('count = var.n\ntriggers_replace = var.step\n'
        'provisioner "local-exec" {\nwhen = destroy\ncommand = "echo destroy >>log"\n}')
APPLY = "apply -auto-approve"


def failing(event, mode):
    return trigger(event, "fails").replace("events", f"on_failure = {mode}\nevents") + trigger(event, "next")


class Events(Case):
    providers = ("local",)

    def start(self, lifecycle, code=0, more=""):
        names = "".join(action(name, f"echo {name} >>log") for name in ("before", "after", "next"))
        self.project = self.new_project({"log": "", "main.tf": VARIABLES + names + action("fails", "false") + more +
                                         resource("a", BODY, lifecycle)})
        self.project.run("init")
        self.project.apply(code=code)

    def log(self):
        words = self.project.read("log").split()
        self.project.write("log", "")
        return words

    def test_each_way_to_destroy(self):
        self.start(trigger("before_destroy", "before") + trigger("after_destroy", "after"))
        for options in (["-var=step=1"], ["-var=n=0"], ["-destroy"]):
            self.project.apply()
            self.log()
            self.assertIn("2 to invoke", self.project.run("plan", "-out=plan", *options).stdout)
            self.assertEqual(self.log(), [])
            self.project.run("apply", "plan")
            self.assertEqual(self.log(), ["before", "destroy", "after"])

    def test_a_failure_before_a_destroy(self):
        for mode, code, log in (("halt", 1, []), ("continue", 0, ["next", "destroy"])):
            self.start(failing("before_destroy", mode))
            self.project.says("destroy -auto-approve", "failed before the destroy", code=code)
            self.assertEqual((self.log(), len(self.project.instances("a"))), (log, code))

    def test_a_failure_after_a_create(self):
        for mode, code, log, status in (("halt", 1, [], None), ("continue", 0, ["next"], None),
                                        ("taint", 1, [], "tainted")):
            self.start(failing("after_create", mode), code)
            self.assertEqual((self.log(), self.project.instances("a")[0].get("status")), (log, status))

    def test_a_failure_after_a_destroy(self):
        self.start(failing("after_destroy", "halt"))
        self.project.says("destroy -auto-approve", "-invoke=action.local_command.next", "[action-missed]", code=1)
        self.assertEqual(self.log(), ["destroy"])

    def test_deposed_objects_have_the_events(self):
        self.start("create_before_destroy = true\n" + trigger("before_destroy", "guard before"),
                   more=action("guard", "test -e allowed"))
        for _ in range(2):
            self.project.says(f"{APPLY} -var=step=1", "failed before the destroy", code=1)
            self.assertEqual((self.log(), len(self.project.instances("a"))), ([], 2))
        self.project.write("allowed", "")
        self.project.says("destroy -auto-approve", "4 to invoke")
        self.assertEqual(sorted(self.log()), ["before", "before", "destroy"])

    def test_a_tainted_successor_leaves_the_old_object(self):
        guard = trigger("after_create", "guard").replace("events", "on_failure = taint\nevents")
        self.start("create_before_destroy = true\n" + guard, more=action("guard", "sleep 0.2; test ${var.step} != 1"))
        self.project.says(f"{APPLY} -var=step=1", code=1)
        self.assertEqual((self.log(), len(self.project.instances("a"))), ([], 2))
        self.project.says(f"{APPLY} -var=step=2")
        self.assertEqual(len(self.project.instances("a")), 1)

    def test_an_action_finds_what_it_refers_to(self):
        key = 'resource "local_file" "key" {\nfilename = "key${var.step}"\ncontent = "${var.step} "\n}\n'
        self.start(trigger("before_destroy", "backup"),
                   more=key + action("backup", "sleep 0.2; cat ${local_file.key.filename} >>log"))
        for command in (APPLY, "destroy -auto-approve"):
            self.project.says(f"{command} -var=step=1")
            self.assertEqual(self.log(), ["1", "destroy"])

    def test_an_unknown_configuration_is_refused(self):
        self.start(trigger("before_destroy", "late"), more=action("late", "echo ${terraform_data.a[0].id} >>log"))
        self.project.says(f"{APPLY} -var=step=1", "must be known at plan time", code=1)
        self.assertEqual(self.log(), [])
        identifier = self.project.instances("a")[0]["attributes"]["id"]
        self.project.says("destroy -auto-approve")
        self.assertEqual(self.log(), [identifier, "destroy"])


if __name__ == "__main__":
    unittest.main()

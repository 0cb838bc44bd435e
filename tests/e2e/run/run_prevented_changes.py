#!/usr/bin/env python3
"""A plan that `prevent_destroy` stops shows the refused change, and can never be applied."""
import json
import unittest

from harness import ProjectCase, block

SOURCE = (block('variable "engine"', 'default = "v15"') + block('variable "copies"', "default = 1")
          + block('resource "terraform_data" "database"', "count = var.copies",
                  'triggers_replace = { engine = var.engine, password = sensitive("hunter-${var.engine}") }',
                  "lifecycle { prevent_destroy = true }"))
# The option, the action in the JSON log, the actions in the JSON plan, and a part of the text.
CASES = [("-var=engine=v16", "replace", ["delete", "create"], '"v15" -> "v16"'),
         ("-replace=terraform_data.database[0]", "replace", ["delete", "create"], "-replace"),
         ("-var=copies=0", "delete", ["delete"], "will be destroyed"),
         ("-destroy", "delete", ["delete"], "will be destroyed")]


class PreventedChanges(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write(SOURCE)
        self.apply()

    def test_text(self):
        for option, _, _, text in CASES:
            for command in (["plan"], ["apply", "-auto-approve"]):
                result = self.refused("prevent-destroy", *command, option)
                self.assertIn(text, result.stdout)
                self.assertIn("1 to destroy", result.stdout)
                self.assertNotIn("hunter", result.stdout + result.stderr)

    def test_json_log(self):
        for option, action, _, _ in CASES:
            events = [json.loads(line) for line in self.out("plan", "-json", option, code=1).splitlines()]
            kinds = [event["type"] for event in events]
            self.assertEqual(events[kinds.index("planned_change")]["change"]["action"], action)
            self.assertLess(kinds.index("planned_change"), kinds.index("diagnostic"))

    def test_saved_plan_is_not_applicable(self):
        before = self.state_text()
        for option, _, actions, _ in CASES:
            self.pravoc("plan", "-out=saved", option, code=1)
            plan = json.loads(self.out("show", "-json", "saved"))
            self.assertEqual([change["change"]["actions"] for change in plan["resource_changes"]], [actions])
            self.assertEqual((plan["errored"], plan["applyable"]), (True, False))
            self.pravoc("apply", "saved", code=1)
            self.assertEqual(self.state_text(), before)


if __name__ == "__main__":
    unittest.main()

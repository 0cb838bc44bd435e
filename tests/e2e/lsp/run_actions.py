#!/usr/bin/env python3
"""Completion, navigation and findings for actions and their triggers."""
import unittest

from sample_workspace import WorkspaceTest

ACTION = 'action "local_command" "notify" {\n  config {\n    command = local.program\n  }\n}\n'
TRIGGER = """resource "terraform_data" "a" {
  lifecycle {
    action_trigger {
      events  = [after_create]
      actions = [action.local_command.notify]
    }
  }
}
"""
# Enough other symbols for an edit to be checked as a slice.
REST = 'locals {\n  program = "true"\n}\n' + "".join(f'resource "terraform_data" "r{n}" {{}}\n' for n in range(40))
FILES = {"action.tf": ACTION, "trigger.tf": TRIGGER, "rest.tf": REST}


class Actions(WorkspaceTest):
    def test_completion_and_definition(self):
        client = self.start(FILES)
        self.assertEqual(client.name(client.ask("definition", "trigger.tf", "local_command.|notify")[0]["uri"]),
                         "action.tf")
        for text, wanted, unwanted in [
            ('action "local_command" "b" {\n  |\n}\n', {"config", "count", "provider"}, {"command", "depends_on"}),
            ('action "local_command" "b" {\n  config {\n    |\n  }\n}\n', {"command", "environment"}, {"count"}),
            (TRIGGER.replace("events  = [after_create]", "|"), {"events", "condition"}, {"ignore_changes"}),
            (TRIGGER.replace("notify", "|"), {"notify"}, {"r1"}),
        ]:
            with self.subTest(text):
                client.open("new.tf", text.replace("|", ""))
                labels = {item["label"] for item in client.ask("completion", "new.tf", text.index("|"))["items"]}
                self.assertEqual((wanted - labels, unwanted & labels), (set(), set()))
                client.close("new.tf")

    def test_findings_follow_edits(self):
        client = self.start(FILES)
        for name in FILES:
            client.open(name)
        client.settle()
        for name, old, new, wanted in [
            ("action.tf", '"notify"', '"other"', {"undeclared-resource"}),
            ("trigger.tf", ".notify", ".other", set()),
            ("rest.tf", '"true"', "tostring(terraform.applying)", {"ephemeral-in-action"}),
            ("action.tf", "local.program", '"true"', {"unused-local"}),
        ]:
            client.replace(name, old, new)
            self.assertEqual({finding["code"] for found in client.settle().values() for finding in found}, wanted, new)


if __name__ == "__main__":
    unittest.main(warnings="ignore")

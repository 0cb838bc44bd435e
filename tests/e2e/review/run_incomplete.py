#!/usr/bin/env python3
"""No view of a plan that failed or is limited says that nothing changes."""
import json
import re
import unittest

import plans
from harness import Case

FAILING = ('data "local_file" "absent" {\n  filename = "absent"\n}\n' +
           plans.data("reader", "input = data.local_file.absent.content"))


class Incomplete(Case):
    def setUp(self):
        super().setUp()
        self.work = plans.Directory(self.home, "work")

    def assert_failed_in_every_view(self):
        work = self.work
        views = {flag: work.show(flag) for flag in ("-no-color", "-markdown")}
        self.assertTrue(views["-no-color"].startswith("Planning failed"), views)
        self.assertTrue(views["-markdown"].startswith("### Planning failed"), views)
        for text in views.values():
            self.assertNotRegex(text, "No changes|You can apply|not affected|Applying this plan")
        self.assertRegex(work.show("-html"), "<title>[^<]*Planning failed")
        document = json.loads(work.show("-json"))
        self.assertEqual([document[key] for key in ("errored", "complete", "applyable")], [True, False, False])
        return views

    def test_failure_before_any_change(self):
        for output in ("", 'output "o" {\n  value = 1\n}\n'):
            for arguments in ((), ("-refresh-only",)):
                with self.subTest(output=output, arguments=arguments):
                    self.work.write(FAILING + output)
                    self.work.plan(*arguments, code=1)
                    self.assert_failed_in_every_view()

    def test_failure_after_a_change(self):
        work = self.work
        work.write(plans.data("old", "triggers_replace = 1"))
        work.apply()
        work.write(plans.data("old", "triggers_replace = 2") + FAILING)
        self.assertEqual(work.out("plan", "-out=saved.plan", code=1).count("Planning failed"), 1)
        views = self.assert_failed_in_every_view()
        self.assertIn("terraform_data.old must be replaced", views["-no-color"])
        self.assertIn("destroys at least 1 object", views["-markdown"])
        events = [json.loads(line)["type"] for line in work.out("plan", "-json", code=1).splitlines()]
        self.assertIn("planned_change", events)
        self.assertNotIn("change_summary", events)

    def test_limited_plan(self):
        work = self.work
        work.write(plans.data("a"))
        work.apply()
        work.write(plans.data("a") + plans.data("b"))
        for flag, address in (("-target", "terraform_data.a"), ("-exclude", "terraform_data.b")):
            work.plan(f"{flag}={address}")
            self.assertIn(f"Objects that {flag} leaves out were not compared.", work.show("-no-color"))
            self.assertIn("this plan is incomplete", work.stderr)
            self.assertEqual(re.findall("No changes.*", work.show("-markdown")),
                             ["No changes to the objects that this plan is limited to."])


if __name__ == "__main__":
    unittest.main()

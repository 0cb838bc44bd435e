#!/usr/bin/env python3
"""Every view of a plan warns of an import that is then destroyed, and shows what is imported."""
import json
import tempfile
import unittest

import plans

WARNING = "this will destroy the imported resource"
IMPORT = ('import {\n  to = random_integer.port\n  id = "8443,8000,9000"\n}\n'
          'resource "random_integer" "port" {\n  min = 8000\n  max = %d\n}\n')


class Imports(unittest.TestCase):
    def views(self, configuration):
        with tempfile.TemporaryDirectory() as base:
            work = plans.Directory(base, "work")
            work.write(configuration)
            views = {"plan": work.out("plan", "-no-color", "-out=saved.plan")}
            views |= {flag: work.show(flag) for flag in ("-no-color", "-markdown", "-html")}
            events = map(json.loads, work.out("plan", "-json").splitlines())
            return views | {"events": next(event["@message"] for event in events if event["type"] == "planned_change")}

    def test_replaced(self):
        for lifecycle in ("", "  lifecycle { create_before_destroy = true }\n"):
            views = self.views((IMPORT % 9999).replace("  min", lifecycle + "  min"))
            self.assertEqual([name for name, text in views.items() if WARNING not in text], [])
            self.assertIn("# Warning: " + WARNING, views["plan"])
            self.assertIn("imports an object and then destroys it:** `random_integer.port`", views["-markdown"])

    def test_kept(self):
        views = self.views(IMPORT % 9000)
        self.assertEqual([name for name, text in views.items() if WARNING in text], [])
        for name in ("plan", "-markdown"):
            self.assertRegex(views[name], "max += 9000")


if __name__ == "__main__":
    unittest.main()

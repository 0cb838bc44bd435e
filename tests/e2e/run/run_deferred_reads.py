#!/usr/bin/env python3
"""A data source is read after the destroys of what it depends on."""
import unittest

from harness import ProjectCase

OBJECTS = """
resource "local_file" "%s" {
  count    = %d
  filename = "objects/${uuid()}"
  content  = ""
  lifecycle { ignore_changes = [filename] }
}
"""
READER = """
data "local_command" "list" {
  command    = "sh"
  arguments  = ["-c", "ls objects | wc -l"]
  depends_on = [%s]
}
output "lines" { value = tonumber(trimspace(data.local_command.list.stdout)) }
"""
KEPT = OBJECTS % ("kept", 1)


def call(name, *arguments):
    return f'module "{name}" {{\n' + "\n".join([f'source = "./{name}"', *arguments]) + "\n}\n"


class DeferredReads(ProjectCase):
    def test_only_destroys_are_pending(self):
        through_call = (call("m") + call("r", "depends_on = [module.m]") + 'output "lines" { value = module.r.lines }')
        for before, after in (
            ({"main.tf": READER % "local_file.a", "a.tf": OBJECTS % ("a", 2)}, {"a.tf": OBJECTS % ("a", 1)}),
            ({"main.tf": READER % "module.m", "m/main.tf": KEPT, "a.tf": call("m", "count = 2")},
             {"a.tf": call("m", "count = 1")}),
            ({"main.tf": READER % "module.m" + call("m"), "m/main.tf": KEPT + OBJECTS % ("a", 1)}, {"m/main.tf": KEPT}),
            ({"main.tf": through_call, "r/main.tf": READER % "", "m/main.tf": KEPT + OBJECTS % ("a", 1)},
             {"m/main.tf": KEPT}),
        ):
            with self.subTest(before):
                self.fresh_directory()
                self.write(before)
                self.apply()
                self.write(after)
                progress = self.apply().stdout
                self.assertLess(progress.index("Destruction complete"), progress.index("Reading..."))
                self.assertEqual(self.state()["outputs"]["lines"]["value"], 1)
                self.pravoc("plan", "-detailed-exitcode")


if __name__ == "__main__":
    unittest.main()

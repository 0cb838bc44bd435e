#!/usr/bin/env python3
# ctest-labels: core
"""-timings and -timings-out."""
import json
import re
import unittest

from harness import ProjectCase, block


def sleeper(name, seconds, *lines):
    return block(f'resource "terraform_data" "{name}"', *lines, *(
        block('provisioner "local-exec"', f"when = {when}", f'command = "sleep {seconds}"')
        for when in ("create", "destroy")))


def critical_path(output):
    section = output.partition("Critical path of the apply")[2].partition("\n\n")[0]
    return re.findall(r"terraform_data\.(\w+) \(provision\)", section)


class Timings(ProjectCase):
    def test_critical_path_follows_dependencies_and_not_slots(self):
        self.write(sleeper("a", 0.5) + sleeper("alone", 0.6) + "locals { id = terraform_data.a.id }\n"
                   + sleeper("b", 0.5, "input = local.id") + sleeper("c", 0.5, "depends_on = [terraform_data.b]"))
        for slots in ("-parallelism=10", "-parallelism=1"):
            output = self.apply("-timings", slots).stderr
            self.assertEqual(critical_path(output), ["a", "b", "c"], output)
            self.assertIn("terraform_data.alone (provision)", output)
            self.assertIn("provisioners, 4 calls", output)
            self.assertEqual(critical_path(self.apply("-destroy", "-timings", slots).stderr), ["c", "b", "a"])

    def test_trace_of_a_failed_run(self):
        self.write(sleeper("a", "x", r'for_each = toset(["q\"\n"])'))
        for line in self.apply("-json", "-timings", "-timings-out=trace.json", code=1).stdout.splitlines():
            json.loads(line)
        events = [one for one in json.loads(self.read("trace.json"))["traceEvents"] if one["ph"] == "X"]
        self.assertEqual([one["cat"] for one in events], ["plan", "apply", "apply"])
        self.assertEqual({one["args"]["address"] for one in events}, {r'terraform_data.a["q\"\n"]'})

    def test_trace_replaces_no_other_file(self):
        self.write(sleeper("a", 0))
        self.says("apply -auto-approve -timings-out=terraform.tfstate", "[output-path-refused]")
        self.assertEqual(self.names(), ["a"])


if __name__ == "__main__":
    unittest.main()

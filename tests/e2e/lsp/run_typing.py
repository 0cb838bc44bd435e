#!/usr/bin/env python3
"""What a keystroke in a large root costs and shows, and what follows in a pause."""
import statistics
import time
import unittest

from sample_workspace import WorkspaceTest

RESOURCE = 'resource "terraform_data" "r%d_%d" {\n  input = { name = upper(local.name), at = path.module }\n}\n'
MAIN = """resource "terraform_data" "edited" {
  input = "typed"
}
locals {
  name   = "n"
  hidden = sensitive("h")
  plain  = merge({ key = 1 })
}
"""
FILES = {"main.tf": MAIN, **{f"part{f}.tf": "".join(RESOURCE % (f, i) for i in range(100)) for f in range(30)},
         "late.tf": 'resource "terraform_data" "late" {\n  for_each = toset([terraform_data.r0_0.id])\n}\n'}


def errors(findings):
    return [one["code"] for one in findings if one["severity"] == 1]


class Typing(WorkspaceTest):
    def open_main(self, files):
        client = self.start(files, capabilities={"workspace": {"inlayHint": {"refreshSupport": True}}})
        client.open("main.tf")
        client.settle()
        return client

    def hinted_lines(self):
        hints = self.client.ask("inlayHint", "main.tf", range=self.client.range("main.tf"))
        return [hint["position"]["line"] for hint in hints]

    def test_a_root_that_cannot_be_sliced(self):
        unit = 'generate "v" {\n  path = "v.tf"\n  contents = "variable \\"stage\\" {}"\n}\n'
        client = self.open_main(FILES | {"terragrunt.hcl": unit, "o.tf": 'output "o" { value = var.stage }\n'})
        client.replace("main.tf", '"typed"', "var.absent +\n")
        self.assertEqual(len(errors(client.wait_for_version("main.tf"))), 1)
        client.replace("main.tf", " +", "")
        moved = client.wait_for_version("main.tf")
        self.assertEqual([client.excerpt("main.tf", one["range"]) for one in moved], ["hidden", "plain"])
        self.assertEqual(errors(client.settle()["main.tf"]), ["undeclared-variable"])

    def test_a_keystroke_costs_a_fraction_of_a_check(self):
        client = self.open_main(FILES)
        clock = (~client.process.pid << 3) | 2  # as clock_getcpuclockid() returns it
        full = time.clock_gettime(clock)
        for word in ("typed", '"n'):
            costs = []
            for _ in range(9):
                start = time.clock_gettime(clock)
                client.replace("main.tf", word, word + "x")
                self.assertEqual(self.hinted_lines(), [5])
                costs.append(time.clock_gettime(clock) - start)
                self.assertEqual([one["code"] for one in client.diagnostics["late.tf"]], ["instances-unknown"])
            self.assertLess(statistics.median(costs), full / 8)

    def test_facts_move_with_the_text_and_are_renewed_unasked(self):
        client = self.open_main(FILES)
        self.assertEqual(self.hinted_lines(), [5])
        client.replace("main.tf", '"typed"', "local.plain.\n")
        self.assertEqual(self.hinted_lines(), [6])
        self.assertEqual([one["label"] for one in client.ask("completion", "main.tf", "plain.|")["items"]], ["key"])
        client.replace("main.tf", "local.plain.", "local.hidden")
        client.wait_for_version("main.tf")
        while client.receive().get("method") != "workspace/inlayHint/refresh":
            pass
        self.assertEqual(self.hinted_lines(), [1, 6])

    def test_distant_errors_follow_unasked(self):
        client = self.open_main({**FILES, "output.tf": 'output "o" {\n  value = local.name\n}\n'})
        client.replace("main.tf", '"n"', "local.hidde")
        self.assertEqual(errors(client.wait_for_version("main.tf")), ["undeclared-local"])
        client.replace("main.tf", "local.hidde", "local.hidden")
        self.assertEqual(errors(client.wait_for_version("main.tf")), [])
        while "output.tf" not in client.diagnostics:
            client.receive()
        self.assertEqual(errors(client.diagnostics["output.tf"]), ["sensitive-in-output"])

    def test_a_new_call_has_no_false_error(self):
        call = 'module "%s" {\n  source = "./m"\n  v = 1\n}\n'
        client = self.open_main({**FILES, "call.tf": call % "a", "m/main.tf": 'variable "v" {}\n'})
        client.edit("main.tf", 0, 0, call % "b")
        self.assertEqual(errors(client.wait_for_version("main.tf")), [])

    def test_one_open_brace_is_one_error(self):
        text = 'variable "a" {\n  type = string\n}\n\nvariable "b" {}\n'
        client = self.open_main({"main.tf": text, "output.tf": 'output "o" {\n  value = [var.a, var.b]\n}\n'})
        for typed in ('resource "terraform_data" "new" {\n  \n', "locals {\n", "locals {\n  a = {\n  b = 1\n}\n"):
            client.change("main.tf", typed + text)
            self.assertEqual(client.codes(), {"main.tf": ["unclosed-bracket"]}, typed)


if __name__ == "__main__":
    unittest.main(warnings="ignore")

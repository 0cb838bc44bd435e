#!/usr/bin/env python3
"""`graph -format mermaid` has the nodes and edges of `graph -json`, and its labels have only inert characters."""
import json
import re
import tempfile
import unittest

import plans

LABEL = r'"((?:[A-Za-z0-9.\[\]_\x80-\U0010ffff-]|#\d+;|<br>)*)"'


def decoded(label):
    text = re.sub(r"#(\d+);", lambda code: chr(int(code[1])), label.replace("<br>", "\n"))
    assert not re.search(r"\$\$|\\n|:fa-", text), label
    return text.replace("\u2060", "")


class Mermaid(unittest.TestCase):
    def setUp(self):
        base = tempfile.TemporaryDirectory()
        self.addCleanup(base.cleanup)
        self.base = base.name

    def compare(self, work, *arguments):
        nodes = json.loads(work.run("graph", "-format=json", *arguments))["nodes"]
        first, *lines = work.run("graph", "-format", "mermaid", *arguments).removesuffix("\n").split("\n")
        self.assertEqual(first, "flowchart RL")
        module, addresses, edges = "", [], []
        for line in map(str.strip, lines):
            if found := re.fullmatch(rf"subgraph m\d+\[{LABEL}\]", line):
                module = decoded(found[1]) + "."
            elif line == "end":
                module = ""
            elif found := re.fullmatch(r"n(\d+) --> n(\d+)", line):
                edges.append((int(found[1]), int(found[2])))
            else:
                found = re.fullmatch(rf'n{len(addresses)}(?:\[{LABEL}\]|\(\("all"\)\))', line)
                self.assertTrue(found, line)
                addresses.append(found[1] and module + decoded(found[1]).rpartition("\n")[2])
        self.assertGreater(len(nodes), 2)
        self.assertEqual(addresses, [None if node["kind"] == "all" else node["address"].replace("\u202e", "\\u202e")
                                     for node in nodes])
        self.assertEqual(edges, [(node["id"], need) for node in nodes for need in node["needs"]])

    def test_hostile_names(self):
        self.compare(plans.hostile(self.base), "-plan=saved.plan")

    def test_specification(self):
        self.compare(plans.specification(self.base))

    def test_types_and_options(self):
        work = plans.every_kind(self.base)
        self.compare(work)
        self.compare(work, "-plan=saved.plan")
        self.assertIn('["close<br>ephemeral.random_password.session"]',
                      work.run("graph", "-format=mermaid", "-lifetimes", "-plan=saved.plan"))
        self.assertEqual(work.run("graph", "-format=dot"), work.run("graph"))
        for arguments in (["-format=svg"], ["-format=mermaid", "-json"]):
            self.assertEqual(work.run("graph", *arguments, code=1), "")


if __name__ == "__main__":
    unittest.main()

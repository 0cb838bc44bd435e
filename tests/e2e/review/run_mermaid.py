#!/usr/bin/env python3
"""`graph -format mermaid` has the nodes and edges of `graph -json`, and its labels have only inert characters."""
import json
import re
import unittest

import plans
from harness import Case

LABEL = r'"((?:[A-Za-z0-9.\[\]_\x80-\U0010ffff-]|#\d+;|<br>)*)"'


def decoded(label):
    text = re.sub(r"#(\d+);", lambda code: chr(int(code[1])), label.replace("<br>", "\n"))
    assert not re.search(r"\$\$|\\n|:fa-", text), label
    return text.replace("\u2060", "")


class Mermaid(Case):
    def compare(self, work, *arguments):
        nodes = json.loads(work.out("graph", "-format=json", *arguments))["nodes"]
        first, *lines = work.out("graph", "-format", "mermaid", *arguments).removesuffix("\n").split("\n")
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
        self.compare(plans.hostile(self.home), "-plan=saved.plan")

    def test_specification(self):
        self.compare(plans.specification(self.home))

    def test_types_and_options(self):
        work = plans.every_kind(self.home)
        self.compare(work)
        self.compare(work, "-plan=saved.plan")
        self.assertIn('["close<br>ephemeral.random_password.session"]',
                      work.out("graph", "-format=mermaid", "-lifetimes", "-plan=saved.plan"))
        self.assertEqual(work.out("graph", "-format=dot"), work.out("graph"))
        for arguments in (["-format=svg"], ["-format=mermaid", "-json"]):
            self.assertEqual(work.out("graph", *arguments, code=1), "")


if __name__ == "__main__":
    unittest.main()

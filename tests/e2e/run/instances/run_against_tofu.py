#!/usr/bin/env python3
# ctest-labels: core terraform
"""`enabled` and provider `for_each`: pravoc and OpenTofu go through the same steps, each in a directory of its own.

After each step the plans, the objects and the providers in the state must be equal, or both must have refused.
"""
import json
import pathlib
import unittest

from harness import block
from recordings import Recording
from zones import Case, call, in_each, item, lifecycle, zones

TOFU = Recording(pathlib.Path(__file__).with_name("against_tofu.json"), "tofu")


def switch(condition, *more):
    return lifecycle(f"enabled = {condition}", *more)


def output(value):
    return block('output "o"', f"value = {value}")


class AgainstTofu(Case):
    def results(self, program, steps, files):
        side, results = self.directory(program), []
        side.write({f"depot/{file}": "" for file in files})
        for number, step in enumerate(steps):
            text, *options = step if isinstance(step, tuple) else (step,)
            refused = text.startswith("# refused")
            side.write(text)
            if number == 0:
                side.run("init")
            plan = side.plan(*options)
            self.assertEqual(plan is None, refused, f"step {number} of {program}")
            if not refused:
                side.run("apply", "saved")
            results.append((plan, side.files(), None if refused else sorted(side.providers().items(), key=str)))
        return json.loads(json.dumps(results))

    def compare(self, *steps, files=()):
        """A step is a configuration, or one with options. One that starts with `# refused` must be refused."""
        theirs = TOFU.answer(self._testMethodName, [steps, files], lambda tofu: self.results(tofu, steps, files))
        for number, pair in enumerate(zip(self.results(self.program, steps, files), theirs, strict=True)):
            self.assertEqual(*pair, f"step {number}")

    def test_enabled(self):
        def blocks(meta, index="0"):
            return item("a", meta, name=f'"a{index}"') + call("m", f'name = "m{index}"', meta)
        values = output("[depot_item.a == null, depot_item.a[*].name, try(depot_item.a.name, 0), module.m,"
                        " module.m[*].name, try(module.m.name, 0),"
                        " [for i in [1] : depot_item.a == null ? i : depot_item.a.name]]")
        self.compare(blocks("count = 2", "${count.index}"),
                     blocks(switch('"true"')) + values,
                     "# refused\n" + item("a", switch("false", "prevent_destroy = true")) + call("m"),
                     blocks(switch("false")) + values)

    def test_enabled_dependents(self):
        def blocks(on, size):
            return (item("a", f"size = {size}", switch(on))
                    + item("b", "depends_on = [depot_item.a]", lifecycle("replace_triggered_by = [depot_item.a.size]"))
                    + block('data "depot_kind" "k"', 'name = "k"', switch(on))
                    + output("try(data.depot_kind.k.name, 0)"))
        self.compare(blocks("true", "null") + block("import", "to = depot_item.a", 'id = "a"'), blocks("true", 2),
                     blocks("false", 2), files=["main/item/a", "main/kind/k"])

    def test_provider_instances(self):
        def blocks(*keys):
            return (in_each("a", *keys)
                    + call("m", f"for_each = toset({json.dumps(keys)})",
                           "providers = { depot = depot.zone[each.key] }")
                    + block('data "depot_kind" "k"', 'provider = depot.zone["x"]', 'name = "k"'))
        self.compare(zones("x", "y") + blocks("x", "y"),
                     "# refused\n" + zones("x") + blocks("x"),
                     zones("x", "y") + blocks("x"),
                     (zones("x") + blocks("x"), "-destroy"), files=["x/kind/k"])


if __name__ == "__main__":
    unittest.main()

"""Plans and applies many independent changes in one run, and compares the findings with what the server does.

In a change, `@` stands for a name of its own, and `<TYPE.LABEL.ATTRIBUTE>` for a literal value from the first apply.
"""
import collections
import dataclasses
import json
import re

import catalogue_rows
from server_catalogue import ServerCase


@dataclasses.dataclass
class Change:
    rule: str  # that reports it; empty: there must be no finding
    after: dict = dataclasses.field(default_factory=dict)
    before: dict = dataclasses.field(default_factory=dict)
    kept: dict = dataclasses.field(default_factory=dict)
    foreign: dict = dataclasses.field(default_factory=dict)  # they exist, but not in the state
    applied: bool = True  # false: the provider retries for minutes, the server accepts it, or it is a race


def valid(*arguments, **more):
    return Change("", *arguments, **more)


def resources_of(provider):
    def resource(address, /, **arguments):
        kind, _, label = address.partition(".")
        return {(f"{provider}_{kind}", f"@{label}"): arguments}
    return resource


def number_in(address):
    return int(re.search(r"\.c(\d+)x", address)[1])


class Changes(ServerCase):
    parallelism = 20

    def declare(self, changes, resources_of_change, recorded=None):
        def literal(match):
            return recorded[match[1], match[2]][match[3]]

        resources = collections.defaultdict(dict)
        for number, change in enumerate(changes):
            for (kind, label), arguments in resources_of_change(change).items():
                text = re.sub(r"<(\w+)\.(\w+)\.(\w+)>", literal, json.dumps(arguments).replace("@", f"c{number}x"))
                resources[kind][label.replace("@", f"c{number}x")] = json.loads(text)
        self.project.write("changes.tf.json", json.dumps({"resource": resources}, indent=1))

    def check_schemas(self):
        """A built-in rule that does not fit the schema is skipped, but the same rule of a user is an error."""
        settings = self.project.read("pravoc.hcl")
        self.project.write("pravoc.hcl", catalogue_rows.other_rules(self.provider))
        with self.subTest("every rule fits the schema"):
            self.project.run("check")
        self.project.write("pravoc.hcl", settings)

    def prepare(self, changes):
        """Creates what exists before the changes, and returns its attributes."""
        self.configure({})
        self.declare(changes, lambda one: one.before | one.kept | one.foreign)
        self.check_schemas()
        with self.subTest("the first apply has no finding"):
            self.assertEqual(self.apply(f"-parallelism={self.parallelism}").findings, [])
        state = json.loads(self.project.read("terraform.tfstate"))
        self.project.run("state", "rm", *(f"{kind}.{label}".replace("@", f"c{number}x")
                                          for number, one in enumerate(changes) for kind, label in one.foreign))
        return {(each["type"], each["name"]): each["instances"][0]["attributes"] for each in state["resources"]}

    def check_changes(self, changes):
        recorded = self.prepare(changes)
        self.declare(changes, lambda one: one.after | one.kept, recorded)
        reported = collections.defaultdict(set)
        # The safeguards would refuse the losses, whatever the rules find.
        losses = [f"-allow-destroy={kind}.{name}" for kind, name in recorded]
        for (address, rule), status in self.pravoc("plan", "-preflight=warn", *losses).statuses.items():
            if status in ("warned", "not_checked"):
                reported[number_in(address)].add((rule, status))
        self.declare(changes, lambda one: (one.after if one.applied else one.before) | one.kept, recorded)
        applied = self.apply("-preflight=off", f"-parallelism={self.parallelism}", *losses, code=1)
        errors = {number_in(each["address"]): each["summary"]
                  for each in applied.diagnostics if each["severity"] == "error"}
        for number, change in enumerate(changes):
            with self.subTest("findings", change=number, rule=change.rule):
                self.assertCountEqual(reported[number], [(rule, "warned") for rule in change.rule.split()])
            with self.subTest("apply", change=number, rule=change.rule):
                self.assertEqual(number in errors, bool(change.rule) and change.applied, errors.get(number))

#!/usr/bin/env python3
# ctest-labels: soak
"""What the pre-flight checks say about 30 doomed and 30 valid changes, most of the doomed ones from public reports.

The changes were written without sight of the rules, and fixed before the first plan with checks. Do not edit them to
suit a rule. Those of one server share a root, with a module each. An apply without checks confirms every one.
"""
import json
import unittest

import reported_aws
import reported_consul
import reported_postgresql
import reported_vault
from harness import ProjectCase, block


def diagnostics(events):
    return [event["diagnostic"] for event in events if event["type"] == "diagnostic"]


def about(change, found):
    return [each for each in found if each.get("address", "").startswith(f"module.{change.name}.")]


def errors(found):
    return [each for each in found if each["severity"] == "error"]


def addresses(change, events, kind, field):
    resources = [event[field]["resource"] for event in events if event["type"] == kind]
    return {each["addr"] for each in resources if each["module"] == f"module.{change.name}"}


def verdict(change, findings):
    if change.failure:
        return "reported" if findings else "missed"
    return "refused" if errors(findings) else "warned" if findings else "accepted"


class Reported(ProjectCase):
    providers = ("aws", "consul", "postgresql", "vault")

    def events(self, *arguments):
        return [json.loads(line) for line in self.out(*arguments, "-json", code=None).splitlines()]

    def write_modules(self, changes, stage):
        self.write({f"{change.name}/main.tf": (change.kept + getattr(change, stage)).replace("@", change.name)
                    for change in changes})

    def prepare(self, data):
        server = self.enterContext(data.start())
        provider, variables = data.connect(server)
        self.environment |= variables
        self.write(provider + "".join(block(f'module "{c.name}"', f'source = "./{c.name}"') for c in data.CHANGES))
        self.write_modules(data.CHANGES, "before")
        self.pravoc("init")
        self.apply("-preflight=off")
        for change in data.CHANGES:
            if change.outside:
                change.outside(server, change.name)
        self.write_modules(data.CHANGES, "after")

    def confirm(self, change, applied):
        planned = addresses(change, applied, "planned_change", "change")
        failures = errors(about(change, diagnostics(applied)))
        self.assertTrue(planned, diagnostics(applied))
        if change.failure:
            self.assertTrue(addresses(change, applied, "apply_errored", "hook"), failures)
            self.assertIn(change.failure, " ".join(each["summary"] + each["detail"] for each in failures))
        else:
            self.assertEqual(failures, [])
            self.assertEqual(addresses(change, applied, "apply_complete", "hook"), planned)

    def measure(self, data):
        self.prepare(data)
        # The safeguards would refuse the losses, whatever the rules find.
        losses = [f"-allow-destroy=module.{change.name}" for change in data.CHANGES]
        checked = diagnostics(self.events("plan", *losses))
        applied = self.events("apply", "-auto-approve", "-preflight=off", *losses)
        # What a provider says by itself, it also says without the checks.
        findings = [each for each in checked
                    if each.get("code") != "preflight-not-checked" and each not in diagnostics(applied)]
        for change in data.CHANGES:
            with self.subTest(change.name):
                self.confirm(change, applied)
                own = about(change, findings)
                print(f"{verdict(change, own):9}{change.name}", *(each.get("code") for each in own))
                self.assertEqual(verdict(change, own), "reported" if change.failure else "accepted", own)
        self.assertEqual([each for each in findings if not each.get("address")], [])

    def test_aws(self):
        self.measure(reported_aws)

    def test_consul(self):
        self.measure(reported_consul)

    def test_postgresql(self):
        self.measure(reported_postgresql)

    def test_vault(self):
        self.measure(reported_vault)


if __name__ == "__main__":
    unittest.main()

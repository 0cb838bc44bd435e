#!/usr/bin/env python3
"""How many requests pre-flight checks make, and what happens when these fail."""
import unittest

from depot import RULES, Depot, item, later

NOT_CHECKED = ("warning", "preflight-not-checked", "")


def many(prefix, count):
    return item(prefix, f'"{prefix}${{count.index}}"', f"count = {count}")


class Requests(Depot):
    def most_at_once(self):
        running = most = 0
        for line in self.read("depot.log").splitlines():
            running += {"begin": 1, "end": -1}.get(line.split()[0], 0)
            most = max(most, running)
        return most

    def reasons(self, plan):
        return {r["message"] for r in plan.preflight["results"] if r["status"] == "not_checked"}

    def test_one_read_per_create_and_none_for_no_change(self):
        self.write(many("a", 50))
        self.assertEqual(self.apply().preflight["checked"], 50)
        self.assertEqual(self.calls(), sorted(f"item a{i}" for i in range(50)))
        self.assertIsNone(self.plan("-refresh=false").preflight)
        self.assertEqual(self.calls(), [])

    def test_concurrent_within_the_parallelism(self):
        self.write(many("slow", 13))
        self.plan("-parallelism=4")
        self.assertIn(self.most_at_once(), (2, 3, 4))

    def test_failures_never_refuse_a_plan(self):
        self.use_plugins()
        for name, reason in (("denied", "permission was denied"), ("throttled", "the API throttled the requests"),
                             ("broken", "the provider reported an error"), ("crash", "the API is unreachable")):
            self.write(item("a", name, f'kinds = ["{name}"]'))
            plan = self.plan()
            self.assertEqual((plan.findings, self.reasons(plan)), ([NOT_CHECKED], {reason}))

    def test_throttling_ends_the_requests(self):
        self.write(many("throttled", 50))
        self.assertEqual(self.plan().preflight["not_checked"], 50)
        self.assertEqual(len(self.calls()), 1)

    def test_a_silent_api_is_asked_once_and_others_are_still_checked(self):
        self.use_plugins()
        self.write("pravoc.hcl", RULES + 'preflight { request_timeout = "2s" }')
        self.exists("taken", zone="north")
        self.write(many("hung", 100) + 'provider "depot" {\n alias = "north"\n zone = "north"\n}\n'
                   + item("a", "taken", "provider = depot.north"))
        plan = self.plan(code=1)
        self.assertEqual(plan.findings, [("error", "already-exists", "depot_item.a"), NOT_CHECKED])
        self.assertEqual(plan.preflight["not_checked"], 100)
        self.assertEqual(self.reasons(plan), {"the API was slow, unreachable or throttling"})
        self.assertEqual(self.calls(), ["item hung0", "item taken", "item takenpravoqzx"])

    def test_total_timeout(self):
        self.write(many("slow", 100))
        plan = self.plan("-preflight-timeout=250ms", "-parallelism=1")
        self.assertEqual(self.reasons(plan), {"the pre-flight timeout expired"})
        self.assertLessEqual(len(self.calls()), 3)

    def test_an_apply_goes_on_without_an_answer(self):
        self.write(later("denied") + item("a", "terraform_data.later.output"))
        self.assertEqual(self.apply().findings, [NOT_CHECKED])
        self.assertEqual(self.calls("create"), ["item denied"])


if __name__ == "__main__":
    unittest.main()

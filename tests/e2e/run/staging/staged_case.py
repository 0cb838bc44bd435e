"""What the tests of staged applies and of previews share."""
from harness import ProjectCase, block

STAGED = "-allow-deferral"


def data(name, *lines):
    return block(f'resource "terraform_data" "{name}"', *lines)


class StagedCase(ProjectCase):
    def staged_plan(self, *arguments, **options):
        self.pravoc("plan", STAGED, "-out=plan", *arguments, **options)
        return self.json("show", "-json", "plan")

    def deferred(self, plan):
        return {d["resource_change"]["address"]: d["reason"] for d in plan.get("deferred_changes", [])}

    def deferred_removals(self, plan):
        actions = {d["resource_change"]["address"]: d["resource_change"]["change"]["actions"][0]
                   for d in plan["deferred_changes"]}
        return {address: action for address, action in actions.items() if action in ("delete", "forget")}

    def changes(self, plan):
        return {c["address"]: "/".join(c["change"]["actions"]) for c in plan.get("resource_changes", [])
                if c["change"]["actions"] != ["no-op"]}

    def converges(self, *arguments, **options):
        result = self.apply(STAGED, *arguments, **options)
        self.pravoc("plan", "-detailed-exitcode", **options)
        return result.stdout

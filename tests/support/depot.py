"""A configuration for the test provider `depot` (runtime/testing/providers/providers.h)."""
import json

from harness import ProjectCase

RULES = """
location "depot" {
  argument  = "zone"
  import_id = "${id}@${location}"
}
must_not_exist "item" {
  targets = ["depot_item.name"]
  noun    = "item"
  taken   = "StatusCode: 403"
}
must_exist "kind" {
  targets   = ["depot_item.kinds"]
  noun      = "kind"
  data      = "depot_kind"
  arguments = { name = value }
}
"""


def item(label, name, more="", kind="item"):
    """`name` is an expression if it has a dot, else a string."""
    return f'resource "depot_{kind}" "{label}" {{\n  name = {name if "." in name else json.dumps(name)}\n  {more}\n}}\n'


def later(text):
    """Declares `terraform_data.later.output`, which is known only after apply."""
    return f'resource "terraform_data" "later" {{\n  input = "{text}"\n}}\n'


class Output:
    """What a command printed with -json."""

    def __init__(self, answer):
        self.code, self.text = answer.returncode, answer.stdout + answer.stderr
        self.lines = [json.loads(line) for line in answer.stdout.splitlines()]
        self.diagnostics = [line["diagnostic"] for line in self.lines if line["type"] == "diagnostic"]
        self.findings = sorted((d["severity"], d["code"], d.get("address", "")) for d in self.diagnostics)
        self.preflight = next((line["preflight"] for line in self.lines if line["type"] == "preflight"), None)
        self.statuses = {(r["address"], r["rule"]): r["status"] for r in (self.preflight or {}).get("results", [])}


class Depot(ProjectCase):
    plugins = {"depot": "PRAVOC_PROVIDER"}
    in_process = True

    def setUp(self):
        super().setUp()
        self.write("pravoc.hcl", RULES)

    def exists(self, name, kind="item", zone="main", contents=""):
        self.write(f"depot/{zone}/{kind}/{name}", contents)

    def pravoc(self, *arguments, **options):
        if arguments[0] != "init" and not (self.path / ".terraform.lock.hcl").exists():
            self.pravoc("init")
        self.write("depot.log", "")
        return super().pravoc(*arguments, **options)

    def plan(self, *arguments, **options):
        return Output(self.pravoc("plan", "-json", *arguments, **options))

    def apply(self, *arguments, **options):
        return Output(self.pravoc("apply", "-json", "-auto-approve", *arguments, **options))

    def calls(self, event="begin"):
        """What the last command asked the provider, as `TYPE NAME`."""
        lines = self.read("depot.log").splitlines()
        return sorted(line.split(" ", 1)[1] for line in lines if line.startswith(event + " "))

"""What every backend promises in a repository of several roots. Each rests on the name that it gives a state."""
import json
import re
import shutil

from fixtures import BackendCase
from harness import Project, block, peers

APPLY = "apply -strict -auto-approve"
LOCK_ID = r"(?s)held by .*?,\s+id\s+(\S+)"
BOTH = 'environments = ["dev", "prod"]'


def module(name, value="var.stage"):
    return ('variable "stage" { default = "none" }\n' +
            block(f'resource "terraform_data" "{name}"', f"input = {value}") +
            block('output "stage"', f"value = terraform_data.{name}.input"))


def arguments(settings):
    return [block(name, *arguments(value)) if name == "workspaces" else f"{name} = {json.dumps(value)}"
            for name, value in settings.items()]


class RepositoryContract(BackendCase):
    def settings(self, state):
        return self.fixture.settings(self.state + state)

    def backend(self, state):
        name = self.fixture.name
        return block("terraform", block(name if name == "cloud" else f'backend "{name}"',
                                        *arguments(self.settings(state))))

    def by_environment(self, state):
        """The setting of a `roots` block that gives each environment a state."""
        states = {name: self.settings(state + name) for name in ("dev", "prod")}
        return f"backend = {json.dumps(states)}[environment]"

    def backend_of_environments(self):
        return block("terraform", f'backend "{self.fixture.name}" {{}}')

    def repository(self, files):
        own = {name: value for name, value in peers.environment().items() if not name.lower().endswith("_proxy")}
        return Project(self.top / "repository", {".git/HEAD": ""} | files,
                       environment=own | {"HOME": str(self.top), "TF_INPUT": "0"} | self.fixture.environment())

    def declared_roots(self, *names):
        return "".join(block(f'roots "{name}"', BOTH, "variables = { stage = environment }", self.by_environment(name))
                       for name in names)

    def prepare(self, *states):
        """For a backend whose states must exist before `init`."""

    def test_two_environments(self):
        self.prepare("appdev", "appprod")
        settings = self.declared_roots("app")
        project = self.repository({"app/main.tf": module("a") + self.backend_of_environments(), "pravoc.hcl": settings})
        project.says("init ./...")
        for name in ("dev", "prod"):
            project.says(f"{APPLY} -environment={name}", "1 added", cwd="app")
        project.says("plan -detailed-exitcode ./...", "2 unchanged")
        project.write("pravoc.hcl", settings.replace("appdev", "appprod"))
        for command in ("check", "init -reconfigure -environment=dev", f"{APPLY} -environment=dev"):
            project.says(command, "would share its state", cwd="app", code=1)

    def test_a_copied_root(self):
        project = self.repository({"db/main.tf": module("orders") + self.backend("db"),
                                   "dns/main.tf": module("zone") + self.backend("db")})
        project.says("init ./...")
        self.assertNotIn("[shared-state]", project.says(APPLY, cwd="db"))
        project.says("plan", "warning: the root `../db` has the same state", cwd="dns")
        project.says(APPLY, "error: the root `../db` has the same state", "[shared-state]", cwd="dns", code=1)
        project.write("pravoc.hcl", block('roots "*"', 'environments = ["prod"]'))
        project.says("check ./...", "have the same state", code=1)
        project.says("init -environment=prod", "`../db (prod)` have the same state", cwd="dns", code=1)
        project.says("apply -auto-approve -environment=prod", cwd="dns", code=1)
        project.write("dns/main.tf", module("zone") + self.backend("dns"))
        project.says("init -reconfigure ./...")
        project.says(f"{APPLY} -environment=prod", "1 added, 0 changed, 0 destroyed", cwd="dns")
        project.says("plan -detailed-exitcode ./...", "2 unchanged")
        # The other root may change after `init`.
        project.write("db/main.tf", module("orders") + self.backend("dns"))
        project.says("apply -auto-approve -environment=prod", "have the same state", cwd="dns", code=1)

    def test_a_renamed_root(self):
        project = self.repository({"a/main.tf": module("a") + self.backend("db"), "other/main.tf": self.backend("o")})
        project.says("init", cwd="a")
        project.says(APPLY, cwd="a")
        for old, new, option in (("a", "b", ""), ("b", "c", "-environment=prod"), ("c", "d", "-environment=prod")):
            # Git leaves the ignored files of a renamed directory behind.
            shutil.copytree(project.path / old, project.path / new, symlinks=True)
            project.remove(f"{old}/main.tf")
            project.write("pravoc.hcl", option and block('roots "*"', 'environments = ["prod"]'))
            project.says(f"init {option}", cwd=new)
            self.assertNotIn("[shared-state]",
                             project.says(f"{APPLY} -replace=terraform_data.a {option}", "1 destroyed", cwd=new))

    def test_a_proved_link(self):
        self.prepare("appdev", "appprod", "netdev", "netprod")
        states = json.dumps({name: self.settings("net" + name) for name in ("dev", "prod")})
        read = block('data "terraform_remote_state" "net"', f"config = {states}[var.stage]",
                     f'backend = "{self.fixture.name.replace("cloud", "remote")}"')
        backend = self.backend_of_environments()
        project = self.repository({
            "net/main.tf": module("a") + backend, "pravoc.hcl": self.declared_roots("app", "net"),
            "app/main.tf": module("a", "data.terraform_remote_state.net.outputs.stage") + backend + read})
        report = project.json("affected", "-all", "-json")
        self.assertEqual((report["order_proved"], report["levels"]), (True, [["net"], ["app"]]))
        self.assertEqual([[reason["message"] for reason in root["reasons"]] for root in report["roots"][2:]], [
            [f"`data.terraform_remote_state.net` reads the state of `net ({name})`, which is affected"]
            for name in ("dev", "prod")])
        project.says("init ./...")
        for root in ("net", "app"):
            project.says(f"{APPLY} -environment=prod", 'stage = "prod"', cwd=root)
        project.says("plan -environment=prod ./...", "2 unchanged")

    def test_the_creates_of_a_change_set_share_writes(self):
        project = self.repository({"main.tf": self.backend("db") + 'resource "terraform_data" "a" { count = 200 }'})
        for command in ("init", "plan -out=../changes ./...", "apply ../changes"):
            project.says(command)
        state = json.loads(project.run("state", "pull").stdout)
        self.assertEqual(len(state["resources"][0]["instances"]), 200)
        self.assertLess(state["serial"], 100)

    def test_a_killed_change_set_continues_in_a_new_clone(self):
        def step(name, command, *lines):
            return block(f'resource "terraform_data" "{name}"', "triggers_replace = uuid()", *lines,
                         block('provisioner "local-exec"', f'command = "{command}"'))

        files = {"app/main.tf": self.backend("db") + step("a", f"echo >>{self.top}/count") +
                 step("b", "test -e ready || { sleep 1; kill -9 $PPID; }", "depends_on = [terraform_data.a]")}
        project = self.repository(files)
        project.says("init ./...")
        for name in ("changes", "outdated"):
            project.says(f"plan -out=../{name} ./...")
        project.environment["PRAVO_LEASE_DURATION"] = "6s"
        project.says("apply ../changes", code=-9)
        shutil.rmtree(project.path / "app/.terraform")
        shutil.rmtree(self.top / ".local", ignore_errors=True)
        project = self.repository(files | {"app/ready": ""})
        project.says("init ./...")
        refusal = project.says("apply ../outdated", code=1)
        if "force-unlock" in refusal:
            self.assertIn("need `-chdir=app`", refusal)
            project.says("-chdir=app force-unlock -force " + re.search(LOCK_ID, refusal)[1])
        project.says("apply ../outdated", "[change-set-outdated]", code=1)
        project.says("apply ../changes", "app: Applied")
        project.says("apply ../changes", "app: Already applied")
        self.assertEqual((self.top / "count").read_text(), "\n")

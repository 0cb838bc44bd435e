#!/usr/bin/env python3
# ctest-labels: aws soak
# ctest-timeout: 1800
"""hashicorp/aws as pravoc and as Terraform drive it, each against a moto_server of its own: the documents of all plans and
states must be equal after ids, ARNs and times have got names (aws_names.py).

    run_aws_services.py [-v] [SERVICE...]     -v keeps the directories of both

The files of aws/ hold a service each:

    === python           makes what is there before
    === main.tf          the configuration
    === change           what the second step changes in it: lines `- ...` that `+ ...` replace
    === by hand          changes objects behind the programs' back; `s3`, `ec2`... are clients of boto3

Each step plans and applies. At the end each program goes on in the other's directory: it must plan there what the other one
does, which is nothing but where the server forgets something, and destroys all of it.
"""
import concurrent.futures
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

from aws_names import Names
from aws_server import Server
from beside_terraform import state_of
from expectations import plugin_mirror
from run_plan_json import argued, paths_that_differ, without_forgotten
from scenario import split

HERE = pathlib.Path(__file__).parent
SHOWN = 12  # differences of a document
LOSSES = {"dynamodb": ["aws_dynamodb_table.orders"], "s3": ["aws_s3_bucket.east"]}  # what the second step replaces


class Service:
    """One of the files."""

    def __init__(self, name):
        _, sections = split((HERE / "aws" / f"{name}.txt").read_text(encoding="utf-8"))
        parts = dict(sections)
        self.name = name
        self.first = parts["main.tf"]
        self.second = changed(self.first, parts.get("change", ""))
        self.before = parts.get("python", "")
        self.by_hand = parts.get("by hand", "")


def changed(text, changes):
    """The text after lines were replaced; each is found behind the one before."""
    lines, at = text.splitlines(), 0
    for change in filter(None, changes.splitlines()):
        sign, wanted = change[0], change[2:]
        if sign == "-":
            at = next(i for i in range(at, len(lines)) if lines[i].strip() == wanted)
            indent = lines[at][:len(lines[at]) - len(lines[at].lstrip())]
            del lines[at]
        else:
            lines.insert(at, indent + wanted)
            at += 1
    return "\n".join(lines) + "\n"


def without_ephemerals(holder, name):
    """Takes them out of what an object depends on: only Terraform records them."""
    kept = [address for address in holder.pop(name, []) if "ephemeral." not in address]
    if kept:
        holder[name] = kept


def without_secret_literals(configuration):
    """Takes out the constants that only Terraform shows: credentials of providers, and write-only arguments."""
    blocks = [*configuration.get("provider_config", {}).values(), *configuration.get("root_module", {}).get("resources", [])]
    for block in blocks:
        for name, expression in block.get("expressions", {}).items():
            if name in ("access_key", "secret_key") or name.endswith("_wo"):
                expression.pop("constant_value", None)


def by_address(resources):
    """The objects of a state file, each with the address that plans have for it."""
    found = []
    for resource in resources:
        address = ("data." if resource["mode"] == "data" else "") + f"{resource['type']}.{resource['name']}"
        for instance in resource["instances"]:
            key = f"[{json.dumps(instance['index_key'])}]" if "index_key" in instance else ""
            instance["sensitive_attributes"].sort(key=json.dumps)
            without_ephemerals(instance, "dependencies")
            found.append({"address": address + key, "provider": resource["provider"], "values": instance.pop("attributes"),
                          **instance})
    return found


class Run:
    """What one program does in its directory, against its server."""

    def __init__(self, name, command, directory, server):
        self.name, self.command, self.directory, self.server = name, command, directory, server
        directory.mkdir()
        settings = directory.parent / "settings.tfrc"
        settings.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{plugin_mirror()}"\n  }}\n}}\n')
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "AWS_"))} | {
            "TF_CLI_CONFIG_FILE": str(settings), "CHECKPOINT_DISABLE": "1", "TF_IN_AUTOMATION": "1",
            "TF_VAR_endpoint": server.url, "AWS_EC2_METADATA_DISABLED": "true"}
        self.names = Names()
        self.documents = {}
        self.seconds = {}

    def call(self, *arguments):
        begin = time.monotonic()
        answer = subprocess.run([self.command, *arguments], cwd=self.directory, env=self.environment, text=True,
                                capture_output=True, stdin=subprocess.DEVNULL, timeout=600)
        self.seconds[arguments[0]] = self.seconds.get(arguments[0], 0) + time.monotonic() - begin
        if answer.returncode:
            raise RuntimeError(f"{self.name} {' '.join(arguments)}: exit {answer.returncode}\n{answer.stdout[-1500:]}"
                               f"{answer.stderr[-4000:]}")
        return answer.stdout

    def note(self, what, document):
        self.documents[what] = self.names.rename(document)

    def show(self, what, *shown):
        document = json.loads(self.call("show", "-json", *shown))
        if self.name.startswith("terraform"):
            without_secret_literals(document.get("configuration", {}))
            if shown:
                without_forgotten(document)
        self.note(what, without_differences(document))

    def plan(self, what, *options):
        self.call("plan", "-out=saved", "-input=false", *options)
        self.show(what, "saved")

    def step(self, name, *options):
        self.plan(f"{name}: plan", *options)
        self.call("apply", "saved")
        state = state_of(self.directory / "terraform.tfstate", ignored=["pravo_write_only"])
        self.note(f"{name}: state file", {"outputs": state["outputs"], "resources": by_address(state["resources"])})

    def steps(self, services):
        """Everything but the end."""
        shutil.copy(HERE / "aws/provider.tf", self.directory)
        for service in services:
            self.server.run(service.before)
            (self.directory / f"{service.name}.tf").write_text(service.first)
        self.call("init", "-input=false")
        self.step("create")
        for service in services:
            (self.directory / f"{service.name}.tf").write_text(service.second)
        losses = [address for service in services for address in LOSSES.get(service.name, [])]
        self.step("change", *(f"-allow-destroy={address}" for address in losses if self.name == "pravoc"))
        for service in services:
            self.server.run(service.by_hand)
        self.step("by hand")
        self.show("state")
        self.plan("last plan")

    def leave_to(self, command):
        """Another program goes on here."""
        self.name, self.command = f"{pathlib.Path(command).name} after {self.name}", command
        before = self.documents["last plan"]
        self.plan("last plan")
        found = list(paths_that_differ(self.documents["last plan"], before))
        if found:
            raise RuntimeError("\n".join([f"{self.name} plans something else:", *found[:SHOWN]]))
        self.call("apply", "-destroy", "-auto-approve", "-input=false")
        left = json.loads((self.directory / "terraform.tfstate").read_text())["resources"]
        if left:
            raise RuntimeError(f"{self.name}: {len(left)} resources are left in the state")


def without_differences(document):
    """Takes out what differs on purpose: docs/reference/deviations.md, `JSON plans`."""
    argued(document, {})
    changes = {change["address"]: change["change"] for change in document.get("resource_changes", [])}
    drifted = {change["address"] for change in document.get("resource_drift", [])}
    for address, change in changes.items():
        if change["actions"] == ["delete"] and address in drifted:
            del change["before"], change["before_sensitive"]
    for resource in document.get("values", {}).get("root_module", {}).get("resources", []):
        without_ephemerals(resource, "depends_on")
    for resource in document.get("planned_values", {}).get("root_module", {}).get("resources", []):
        if len(changes[resource["address"]]["actions"]) == 2:
            del resource["sensitive_values"]
    return document


def compare(ours, theirs):
    """How many documents differ; says how."""
    differ = 0
    for what in theirs.documents:
        found = list(paths_that_differ(ours.documents.get(what), theirs.documents[what]))
        if found:
            differ += 1
            print(f"{what}: {len(found)} differences", *found[:SHOWN], sep="\n", flush=True)
    return differ


def main():
    pravoc, terraform = os.environ.get("PRAVOC"), shutil.which("terraform")
    for missing, there in (("pravoc is not built (PRAVOC is not set)", pravoc), ("there is no terraform", terraform),
                           ("there is no mirror with hashicorp/aws (TF_PLUGIN_MIRROR)", plugin_mirror()),
                           ("there is no moto_server", shutil.which("moto_server"))):
        if not there:
            print(f"skipped: {missing}")
            return 77
    arguments = [a for a in sys.argv[1:] if a != "-v"]
    services = [Service(name) for name in arguments or sorted(path.stem for path in (HERE / "aws").glob("*.txt"))]
    top = pathlib.Path(tempfile.mkdtemp(prefix="aws_services_"))
    failures = 0
    with Server() as first, Server() as second, concurrent.futures.ThreadPoolExecutor(2) as pool:
        ours = Run("pravoc", pravoc, top / "pravoc", first)
        theirs = Run("terraform", terraform, top / "terraform", second)

        def both(ours_work, theirs_work):
            bad = 0
            for job in [pool.submit(ours_work), pool.submit(theirs_work)]:
                try:
                    job.result()
                except RuntimeError as error:
                    bad += 1
                    print(error, flush=True)
            return bad

        failures += both(lambda: ours.steps(services), lambda: theirs.steps(services))
        failures += compare(ours, theirs)
        if "last plan" in ours.documents and "last plan" in theirs.documents:
            failures += both(lambda: ours.leave_to(terraform), lambda: theirs.leave_to(pravoc))
    for run in (ours, theirs):
        print(f"{run.name}: " + ", ".join(f"{name} {time:.1f} s" for name, time in run.seconds.items()))
    if "-v" in sys.argv:
        for run in (ours, theirs):
            for what, document in run.documents.items():
                (top / f"{run.name} {what.replace(':', '')}.json").write_text(json.dumps(document, indent=1))
        print(f"kept in {top}")
    else:
        shutil.rmtree(top)
    print(f"{failures} failures for {', '.join(service.name for service in services)}")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())

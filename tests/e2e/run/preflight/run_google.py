#!/usr/bin/env python3
# ctest-labels: services
# ctest-timeout: 600
"""Each row of the catalogue for Google Cloud, with the real provider against a mock of the APIs' documented paths.

The mock only answers reads, so nothing here shows that a second create fails. To add a row, add an object to
google_objects.py.
"""
import json
import pathlib
import re

import catalogue_rows
import expectations
import harness
import mock_google
from expectations import expect
from google_objects import INSTANCE, INSTANCES, OBJECTS

ROW_OF = {kind: row for row in catalogue_rows.rows("must_not_exist", "google") for kind in row.types}
FREE = {kind: it.named("unused") for kind, it in OBJECTS.items()}
TAKEN = {kind: it.named("claimed") for kind, it in OBJECTS.items()}
IMPORTABLE = TAKEN.keys() - {"google_storage_bucket_object"}
PROVIDER = {"google": {"project": "default-project", "region": "us-central1", "zone": "us-central1-a"}}


class Run:
    """What a command printed with -json."""

    def __init__(self, process):
        self.code = process.returncode
        lines = [json.loads(line) for line in process.stdout.splitlines()]
        self.diagnostics = [line["diagnostic"] for line in lines if line["type"] == "diagnostic"]
        self.findings = {(each.get("address"), each.get("code"), each["severity"]) for each in self.diagnostics}
        self.passed = {(result["address"], result["rule"]) for line in lines if line["type"] == "preflight"
                       for result in line["preflight"]["results"] if result["status"] == "passed"}
        self.report = f"exit {self.code}\n  {process.stderr}" + "".join(
            f"{each.get('address')}: {each['summary']} {each['detail'][:200]!r}\n  " for each in self.diagnostics)


class Project(harness.Project):
    def __init__(self, path, cloud):
        super().__init__(path, environment=cloud.environment)
        self.cloud = cloud
        self.configure(resources(FREE))
        self.run("init")

    def configure(self, resources):
        """`resources` has the arguments by address."""
        blocks = [{kind: {name: arguments}} for address, arguments in resources.items()
                  for kind, name in [address.split(".")]]
        (self.path / "main.tf.json").write_text(json.dumps({"provider": PROVIDER, "resource": blocks}, indent=1))

    def plan(self, resources):
        self.configure(resources)
        self.cloud.asked.clear()
        return Run(self.attempt("plan", "-json"))


def expect_equal(what, actual, expected, run=None):
    expect(what, actual == expected, f"lacking: {sorted(expected - actual, key=str)}\n  "
           f"unexpected: {sorted(actual - expected, key=str)}\n  {run.report if run else ''}")


def resources(objects):
    return {f"{kind}.it": it.arguments for kind, it in objects.items()}


def also_read():
    return {path: document for it in TAKEN.values() for path, document in it.also_read.items()}


def expect_asked(what, project, objects):
    unasked = {it.path for it in objects.values()} - project.cloud.asked
    expect(f"{what}: each documented path is asked for", not unasked,
           f"{sorted(unasked)}\n  asked: {sorted(project.cloud.asked - {it.path for it in objects.values()})}")


def check_free_names(project, what):
    run = project.plan(resources(FREE))
    expect(f"{what}: no finding", run.code == 0 and not run.findings, run.report)
    expect_equal(f"{what}: each row passes", run.passed, {(f"{kind}.it", ROW_OF[kind].name) for kind in FREE})


def check_taken_names(project):
    run = project.plan(resources(TAKEN))
    expect("taken names fail the plan", run.code == 1, run.report)
    expect_equal("each taken name is reported as its row says", run.findings,
                 {(f"{kind}.it", "already-exists", ROW_OF[kind].severity) for kind in TAKEN}, run)
    expect_asked("taken names", project, TAKEN)
    return run


def check_exceptions(project):
    def like(kind, name, **arguments):
        return OBJECTS[f"google_{kind}"].named(name).arguments | arguments

    role = OBJECTS["google_project_iam_custom_role"].named("deleted")
    sink = OBJECTS["google_logging_project_sink"].named("_Default")
    network = OBJECTS["google_compute_network"].named("inherited")
    email = "claimed@app.example.test.iam.gserviceaccount.com"
    account = f"projects/example.test:app/serviceAccounts/{email}"
    project.cloud.objects |= {
        OBJECTS["google_storage_bucket"].named("foreign").path: 403,
        OBJECTS["google_pubsub_topic"].named("denied").path: 403,
        role.path: role.document | {"deleted": True},
        sink.path: sink.document,
        network.path.replace("own-project", "default-project"): network.document,
        f"{INSTANCES}/stopped": INSTANCE | {"name": "stopped", "settings": {"activationPolicy": "NEVER"}},
        f"iam/v1/{account}": {"name": account, "email": email},
    }
    run = project.plan({
        "google_storage_bucket.foreign": like("storage_bucket", "foreign"),
        "google_pubsub_topic.denied": like("pubsub_topic", "denied"),
        "google_compute_network.default_project": network.arguments | {"project": None},
        "google_service_account.in_domain": like("service_account", "claimed", project="example.test:app"),
        "google_cloud_run_service.first": like("cloud_run_service", "shared"),
        "google_cloud_run_v2_service.second": like("cloud_run_v2_service", "shared-v1"),
        # These have no finding.
        "google_project_iam_custom_role.deleted": role.arguments,
        "google_logging_project_sink.built_in": sink.arguments,
        "google_service_account.adopts": like("service_account", "claimed", create_ignore_already_exists=True),
        "google_sql_database.stopped": like("sql_database", "unused", instance="stopped"),
    })
    expect_equal("the exceptions", {(address, code) for address, code, _ in run.findings}, {
        ("google_storage_bucket.foreign", "probably-taken"), (None, "preflight-not-checked"),
        ("google_compute_network.default_project", "already-exists"),
        ("google_service_account.in_domain", "already-exists"),
        ("google_cloud_run_v2_service.second", "duplicate-identity")}, run)


def check_stored_objects(project, refused):
    """The printed import blocks work, and an id is the same for what they store as for any spelling in a plan."""
    imports = project.path / "imports.tf"
    imports.write_text("".join(text + "\n" for each in refused.diagnostics
                               for _, text in re.findall(r"^( *)(import {\n.*?^\1})", each["detail"], re.M | re.S)))
    kept = {f"{kind}.it": TAKEN[kind].arguments | {"lifecycle": {"ignore_changes": "all"}} for kind in IMPORTABLE}
    project.configure(kept)
    run = Run(project.attempt("apply", "-json", "-auto-approve"))
    imports.unlink()
    expect("the printed import blocks adopt the objects", run.code == 0 and not run.findings, run.report)
    run = project.plan(kept | {f"{kind}.twin": TAKEN[kind].arguments | TAKEN[kind].spelling for kind in IMPORTABLE})
    expect_equal("a planned object is recognised as the stored one", run.findings,
                 {(f"{kind}.twin", "duplicate-identity", ROW_OF[kind].severity) for kind in IMPORTABLE}, run)


def check_catalogue(directory):
    expect_equal("google_objects.py has exactly the types of the rows", set(OBJECTS), set(ROW_OF))
    if expectations.failures:
        return
    directory = pathlib.Path(directory)
    with mock_google.cloud(directory) as cloud:
        project = Project(directory / "project", cloud)
        check_free_names(project, "free names without parents")
        cloud.objects = also_read() | {it.path: it.empty for it in FREE.values() if it.empty}
        check_free_names(project, "free names")
        expect_asked("free names", project, FREE)
        cloud.objects = also_read() | {it.path: it.document for it in TAKEN.values()}
        refused = check_taken_names(project)
        check_exceptions(project)
        check_stored_objects(project, refused)


if __name__ == "__main__":
    raise SystemExit(expectations.main(check_catalogue))

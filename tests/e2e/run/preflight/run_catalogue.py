#!/usr/bin/env python3
# ctest-labels: aws services
# ctest-timeout: 900
"""Each row of the AWS catalogue against moto_server, with hashicorp/aws 5 (TF_PLUGIN_MIRROR) and 6 (the peers).

To add a row, add a resource named `it` to catalogue/names.tf, and to catalogue_objects.py if its create is slow.
"""
import collections
import concurrent.futures
import json
import pathlib
import re
import shutil

import aws_server
import catalogue_objects
import catalogue_rows
import expectations
import harness
import peers
from expectations import expect

NAME_ROWS = catalogue_rows.rows("must_not_exist")
REFERENCE_ROWS = catalogue_rows.rows("must_exist")
ROW_OF = {f"{kind}.it": row for row in NAME_ROWS for kind in row.types}
NAMES = set(catalogue_rows.resources("names.tf"))
FINDINGS = {"already-exists", "probably-taken", "duplicate-identity", "does-not-exist", "preflight-not-checked"}
CONFLICT = re.compile(r"already|exists|duplicate|in ?use|conflict", re.I)
# The provider repeats these creates for five minutes before it gives up. run_catalogue_soak.py waits for that.
RETRIED = {"aws_lambda_function.it"}
SQS_URL = f"https://sqs.{catalogue_objects.REGION}.amazonaws.com"
MADE_UP = {"instance-type": "t12.micro", "image": "ami-0123456789abcdef0", "subnet": "subnet-0123456789abcdef0",
           "vpc": "vpc-0123456789abcdef0", "security-group": "sg-0123456789abcdef0"}


class Run:
    """What a command printed with -json."""

    def __init__(self, process):
        self.code = process.returncode
        self.text = process.stdout + process.stderr
        self.lines = [json.loads(line) for line in process.stdout.splitlines()]
        self.diagnostics = self.all("diagnostic", "diagnostic")
        self.results = [result for summary in self.all("preflight", "preflight") for result in summary["results"]]
        self.findings = [each for each in self.diagnostics if each.get("code") in FINDINGS]
        self.report = f"exit {self.code}\n  {process.stderr}" + "".join(
            f"{each.get('address')}: {each['summary']} {each['detail'][:200]}\n  " for each in self.diagnostics)

    def all(self, kind, key):
        return [line[key] for line in self.lines if line["type"] == kind]

    def about(self, address):
        return [each for each in self.diagnostics if each.get("address") == address]


class Project(harness.Project):
    """A directory with some of the fixtures and an empty state."""

    def __init__(self, path, mirror, environment, *fixtures):
        super().__init__(path, environment=environment)
        for name in ("provider.tf", "pravoc.hcl", *fixtures):
            shutil.copy(catalogue_rows.FIXTURES / name, path)
        # Some fixtures lack their parents on purpose.
        skipped = json.dumps(re.findall(r'^must_\w+ "(.*)"', catalogue_rows.other_rules("aws"), re.M))
        settings = path / "pravoc.hcl"
        settings.write_text(settings.read_text().replace("preflight {", f"preflight {{\n  skip = {skipped}"))
        self.run("init", f"-plugin-dir={mirror}")

    def plan(self, *arguments):
        return Run(self.attempt("plan", "-json", *arguments, timeout=600))

    def apply_unchecked(self, addresses):
        return Run(self.attempt("apply", "-json", "-auto-approve", "-preflight=off", "-parallelism=100",
                                *(f"-target={address}" for address in sorted(addresses)), timeout=600))

    def expect(self, what, condition, answer):
        expect(f"{self.path.parent.name}: {what}", condition, str(answer))

    def expect_equal(self, what, actual, expected):
        actual, expected = collections.Counter(actual), collections.Counter(expected)
        self.expect(what, actual == expected,
                    f"lacking: {sorted(expected - actual)}\n  unexpected: {sorted(actual - expected, key=str)}")

    def expect_passes(self, what, run, checks):
        """The plan has no finding, and each (address, rule) was really looked up."""
        self.expect(f"{what}: no finding", run.code == 0 and not run.findings, run.report)
        others = [result for result in run.results if result["status"] != "passed"]
        self.expect(f"{what}: every check passes", not others, others)
        skipped = set(checks) - {(result["address"], result["rule"]) for result in run.results}
        self.expect(f"{what}: every row is checked", not skipped, sorted(skipped))


def findings(run):
    return [(each.get("address"), each["code"], each["severity"]) for each in run.findings]


def check_coverage():
    untried = [address for address, row in ROW_OF.items() if row.verified and address not in NAMES]
    expect("a row is in names.tf or has `verified = false`", not untried, str(untried))
    targets = {(row.name, target) for row in REFERENCE_ROWS for target in row.targets}
    used = {(rule, target) for _, rule, target in catalogue_rows.references()}
    expect("references.tf has exactly the targets of the rules", used == targets, str(sorted(used ^ targets)))


def check_free_names(project):
    """With absent parents, as in the first plan of a configuration that creates them too."""
    addresses = NAMES | set(catalogue_rows.resources("unverified.tf"))
    run = project.plan("-var=parent=absent")
    project.expect_passes("free names", run, [(address, ROW_OF[address].name) for address in addresses])
    (project.path / "unverified.tf").unlink()


def create_objects(project, slow_creates):
    for create in slow_creates.values():
        create()
    run = project.apply_unchecked(NAMES - {f"{kind}.it" for kind in slow_creates})
    if run.code:
        raise RuntimeError(f"the objects were not created: {run.report}")


def check_taken_names(project):
    run = project.plan()
    project.expect("taken names fail the plan", run.code == 1, run.report)
    project.expect_equal("each taken name is reported as its row says", findings(run),
                         [(address, "already-exists", ROW_OF[address].severity) for address in NAMES])
    project.expect("what was read is not shown", "secret-of-the-parameter" not in run.text, "the parameter's value")
    check_imports(project, run, NAMES)


def check_imports(project, refused, addresses, *arguments):
    blocks = [block for each in refused.findings
              for block in re.findall(r"^( *)(import {\n.*?^\1})", each["detail"], re.M | re.S)]
    imports = project.path / "imports.tf"
    # moto puts its own address into a queue's URL, which aws 6 does not accept as an id. No request goes to that URL.
    written = "".join(text + "\n" for _, text in blocks)
    imports.write_text(written.replace(project.environment["AWS_ENDPOINT_URL"], SQS_URL))
    # An import lacks some arguments that force a replacement, which a safeguard would refuse.
    run = project.plan(*arguments, *(f"-allow-destroy={address}" for address in addresses))
    imports.unlink()
    project.expect("a plan with the printed import blocks passes", run.code == 0 and not run.findings, run.report)
    adopted = [change["resource"]["addr"] for change in run.all("planned_change", "change") if "importing" in change]
    project.expect_equal("the printed import blocks adopt the objects", adopted, addresses)


def check_creates_fail(project, addresses):
    run = project.apply_unchecked(addresses)
    for address in sorted(addresses):
        errors = [each["summary"] + each["detail"] for each in run.about(address) if each["severity"] == "error"]
        project.expect(f"the create of {address} conflicts", any(map(CONFLICT.search, errors)), errors)
    failed = [hook["resource"]["addr"] for hook in run.all("apply_errored", "hook")]
    project.expect("the apply has started", failed, run.report)
    project.expect_equal("the creates were tried", failed, addresses)


def check_references(project, ids):
    real = {"instance-type": "t3.micro", "image": ids["image"], "subnet": ids["subnet"], "vpc": ids["vpc"],
            "security-group": ids["security_group"]}
    checks = [(address, rule) for address, rule, _ in catalogue_rows.references()]
    project.expect_passes("real ids", project.plan(f"-var=use={json.dumps(real)}"), checks)
    run = project.plan(f"-var=use={json.dumps(MADE_UP)}")
    project.expect("made-up ids fail the plan", run.code == 1, run.report)
    project.expect_equal("each made-up id is an error", findings(run),
                         [(address, "does-not-exist", "error") for address, _ in checks])
    failed = [(result["address"], result["rule"]) for result in run.results if result["status"] == "failed"]
    project.expect_equal("each rule refuses its made-up id", failed, checks)


def check_regions(project):
    addresses = set(catalogue_rows.resources("regions.tf"))
    arguments = ["-var=provider_region=eu-central-1", f"-var=region={catalogue_objects.REGION}"]
    run = project.plan(*arguments)
    project.expect_equal("names are taken in the resource's region", findings(run),
                         [(address, "already-exists", "error") for address in addresses])
    check_imports(project, run, addresses, *arguments)
    run = project.plan("-var=region=us-west-2")
    project.expect_equal("in another region only a global name is taken", findings(run),
                         [("aws_s3_bucket.it", "already-exists", "error")])


def concurrently(*jobs):
    """Runs jobs (function, argument...), two at a time, and returns their results."""
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        return list(pool.map(lambda job: job[0](*job[1:]), jobs))


class Cloud:
    """A moto_server with the parents of the fixtures."""

    def __init__(self, server, directory, mirrors):
        self.directory = pathlib.Path(directory)
        self.mirrors = mirrors
        aws = catalogue_objects.clients(server.url)
        self.ids = catalogue_objects.create_parents(aws)
        self.slow_creates = catalogue_objects.slow_creates(aws, self.ids)
        kept = {name: value for name, value in peers.environment().items() if not name.lower().endswith("_proxy")}
        # S3 Control puts the account's id before the host name. As a proxy, moto gets these requests too.
        self.environment = kept | {"AWS_ENDPOINT_URL": server.url, "HTTP_PROXY": server.url, "HTTPS_PROXY": server.url,
                                   "TF_VAR_ids": json.dumps(self.ids)}

    def project(self, version, name, *fixtures):
        return Project(self.directory / version / name, self.mirrors[version], self.environment, *fixtures)

    def projects(self, name, *fixtures):
        return concurrently(*((self.project, version, name, *fixtures) for version in self.mirrors))


def check_catalogue(cloud):
    check_coverage()
    projects = cloud.projects("names", "names.tf", "unverified.tf")
    concurrently(*((check_free_names, project) for project in projects))
    create_objects(cloud.project("aws-5", "owner", "names.tf"), cloud.slow_creates)
    concurrently(*((check_taken_names, project) for project in projects))
    conflicts = {address for address in NAMES if ROW_OF[address].severity == "error"}
    concurrently(*((check_creates_fail, project, conflicts - RETRIED) for project in projects))
    concurrently(*((check_references, project, cloud.ids) for project in cloud.projects("ids", "references.tf")),
                 (check_regions, cloud.project("aws-6", "regions", "regions.tf")))


def main(check):
    mirrors = {"aws-5": peers.aws_5_mirror(), "aws-6": peers.MIRROR}
    for version, mirror in mirrors.items():
        if not mirror or not any(pathlib.Path(mirror).glob(f"*/hashicorp/aws/{version[-1]}.*")):
            peers.skip(f"there is no mirror with hashicorp/{version} (TF_PLUGIN_MIRROR, tools/dev peers)")

    def body(directory):
        with aws_server.Server() as server:
            check(Cloud(server, directory, mirrors))

    return expectations.main(body)


if __name__ == "__main__":
    raise SystemExit(main(check_catalogue))

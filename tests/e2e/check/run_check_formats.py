#!/usr/bin/env python3
"""`check -format`: SARIF against its schema and the source text, GitHub workflow commands, and JUnit XML."""
# ctest-labels: golden core services
import functools
import json
import os
import re
import sys
import urllib.parse
from xml.etree import ElementTree

import jsonschema
from harness import expect, main, peers
from lint_repository import GIVEN_PASSWORD, LEAK, Repository, call, variables

SCHEMA = peers.DIRECTORY / "sarif-schema/schema.json"
ODD_NAMES = ["a b#c?d%41.tf", "c:d,e.tf", "é😀.tf", "<x>&\"']]>.tf", "x\n::error::y.tf", "tab\t\r\x1b[31m.tf",
             "bad\udcff.tf",
             "\uffff.tf"]
WIDE = 'resource "terraform_data" "a" {}\nresource "terraform_data" "b" {\n' \
       '  /* 😀e\u0301 */ depends_on = ["terraform_data.a"]\n}\n'
FILES = {
    "envs/leak/main.tf": LEAK + call("../../modules/m"),
    "envs/stored/main.tf": GIVEN_PASSWORD,
    "envs/stored/main.tofu": "",
    "envs/wide/main.tf": WIDE,
    "envs/twice/main.tf": variables("a", "a"),
    "envs/text/main.tf": 'module "m" {\n  source = "./{0}[x](y)%0A<&\\n::error::z\\u0007"\n}\n',
    "envs/secret/main.tf": 'provider "aws" {\n  secret_key = "hunter2-hunter2" oops\n}\n',
    "modules/m/main.tf": variables("shared"),
} | {f"odd/{name}": variables(f"v{i}") for i, name in enumerate(ODD_NAMES)}


@functools.cache
def schema_validator():
    if not SCHEMA.exists():
        peers.skip("the SARIF schema is not installed (tools/dev peers)")
    schema = json.loads(SCHEMA.read_text())
    return jsonschema.validators.validator_for(schema)(schema)


def sarif(repository, *arguments, **options):
    log = json.loads(repository.check("-format", "sarif", *arguments, **options).stdout)
    if peers.enabled("services"):  # the schema comes from npm
        errors = list(schema_validator().iter_errors(log))
        expect("the log follows the schema", not errors, "\n".join(f"{list(e.path)}: {e.message}" for e in errors))
    return log["runs"][0]


def file_of(artifact):
    expect("a URI is escaped", re.fullmatch(r"(file://)?([\w/.~-]|%[0-9A-F]{2})+", artifact["uri"], re.A),
           artifact["uri"])
    return os.fsdecode(urllib.parse.unquote_to_bytes(artifact["uri"]))


def split_at(text, region):
    """The text before, in and after a region."""
    lines = text.split("\n")

    def offset(line, column):
        start = lines[line - 1].encode("utf-16-le")[:2 * (column - 1)].decode("utf-16-le")
        return sum(len(earlier) + 1 for earlier in lines[:line - 1]) + len(start)

    begin, end = offset(region["startLine"], region["startColumn"]), offset(region["endLine"], region["endColumn"])
    return text[:begin], text[begin:end], text[end:]


def marked(location):
    physical = location["physicalLocation"]
    return split_at(FILES[file_of(physical["artifactLocation"])], physical["region"])[1]


def sarif_log(top, repository, diagnostics):
    run = sarif(repository, "../...", cwd="envs")
    results = run["results"]
    expect("SARIF has every finding", sorted(r["ruleId"] for r in results) == sorted(d["code"] for d in diagnostics),
           str(results))
    for result in results:
        rule = run["tool"]["driver"]["rules"][result["ruleIndex"]]
        expect("a rule with help",
               rule["id"] == result["ruleId"] and rule["help"]["markdown"].startswith("# " + rule["id"]), str(rule))
    files = {file_of(r["locations"][0]["physicalLocation"]["artifactLocation"]) for r in results}
    expect("paths start at the repository", {f"odd/{name}" for name in ODD_NAMES} | {"modules/m/main.tf"} <= files
           and all((repository.path / file).exists() for file in files), ascii(files))
    by_rule = {result["ruleId"]: result for result in results}
    expect("UTF-16 columns", marked(by_rule["quoted-reference"]["locations"][0]) == '"terraform_data.a"', str(by_rule))
    steps = [step["location"]
             for step in by_rule["ephemeral-in-resource"]["codeFlows"][0]["threadFlows"][0]["locations"]]
    trace = next(d["trace"] for d in diagnostics if d["code"] == "ephemeral-in-resource")
    expect("a code flow", [s["message"]["text"] for s in steps] == [s["message"] for s in trace]
           and "token" in marked(steps[0]) and "codeFlows" in by_rule["secret-in-state"], str(steps))
    expect("notes", "variable" in marked(by_rule["duplicate-declaration"]["relatedLocations"][0]), str(by_rule))
    expect("no placeholder or link", r"{{0}}\[x\](y)" in by_rule["module-directory-missing"]["message"]["text"],
           str(by_rule))

    for code, file in (("quoted-reference", "envs/wide/main.tf"), ("secret-in-state", "envs/stored/main.tf")):
        text = FILES[file]
        for change in by_rule[code]["fixes"][0]["artifactChanges"]:
            for replacement in change["replacements"]:
                before, _, after = split_at(text, replacement["deletedRegion"])
                text = before + replacement["insertedContent"]["text"] + after
        report = Repository(top, {"main.tf": text}).report()
        expect(f"the fix of {code} works", report["valid"] and code not in [d["code"] for d in report["diagnostics"]],
               text)

    def fingerprints(of_run):
        return sorted(result["partialFingerprints"]["pravoc/v1"] for result in of_run["results"])

    shifted = Repository(top, {name: "\n\n# moved\n" + text.replace(" = ", "   =  ") for name, text in FILES.items()})
    expect("fingerprints are distinct and stable", len(set(fingerprints(run))) == len(results)
           and fingerprints(run) == fingerprints(sarif(shifted, "./...")), str(fingerprints(run)))


def workflow_commands(repository, diagnostics):
    answer = repository.check("-format=github", "-all", "../...", cwd="envs")
    lines = answer.stdout.split("\n")[:-1]
    commands = [re.fullmatch(r"::(error|warning|notice) ([^:]*)::([^\x00-\x1f]*)", line) for line in lines]
    expect("one command for each finding", all(commands) and len(commands) == len(diagnostics), answer)
    expect("errors come first", [c[1] for c in commands] == sorted((c[1] for c in commands),
                                                                   key=["error", "warning", "notice"].index), answer)
    properties = [dict(pair.split("=") for pair in command[2].split(",")) for command in commands]
    files = {urllib.parse.unquote(p.get("file", "")) for p in properties}
    expect("file names survive", {f"odd/{name}" for name in ODD_NAMES[:5]} <= files, ascii(files))
    expect("a leak has its path",
           "file=envs/leak/main.tf,line=9,endLine=9,col=11,endColumn=23,title=ephemeral-in-resource::"
           in answer.stdout and "%0A1. envs/leak/main.tf:1:1: " in answer.stdout and "(y)%250A" in answer.stdout,
           answer)


def junit_report(repository, diagnostics):
    suites = ElementTree.fromstring(repository.check("-format", "junit", "../...", cwd="envs").stdout)
    cases = suites.findall("testsuite/testcase")
    failing = sum(d["class"] in ("error", "failure", "mistake") for d in diagnostics)
    expect("a distinct test for each finding",
           len({(c.get("classname"), c.get("name")) for c in cases}) == len(diagnostics)
           == int(suites.get("tests")), ElementTree.tostring(suites, "unicode"))
    expect("failures", len(suites.findall(".//failure")) == failing == int(suites.get("failures")), str(suites.attrib))
    expect("file names survive", {f"odd/{name}" for name in ODD_NAMES[:4]} <= {c.get("file") for c in cases}, "")


def without_findings(top):
    clean = Repository(top, {"main.tf": "# pravoc:ignore unused-variable\n" + variables("a")})
    expect("an empty log", sarif(clean)["results"] == [], "")
    answer = clean.check("-format=junit")
    suites = ElementTree.fromstring(answer.stdout)
    expect("a passing test", (answer.returncode, suites.get("tests"), suites.get("failures")) == (0, "1", "0")
           and "1 suppressed" in answer.stderr, answer)
    expect("no commands", clean.check("-format=github").stdout == "", "")
    expect("-format json", clean.check("-format=json").stdout == clean.check("-json").stdout, "")
    for arguments in (["-format=xml"], ["-format=sarif", "-json"], ["-format=sarif", "-prove"]):
        answer = clean.check(*arguments)
        expect(f"{arguments} is refused", answer.returncode == 1 and not answer.stdout and "format" in answer.stderr,
               answer)
    expect("a missing directory", len(sarif(clean, "missing")["results"]) == 1, "")


def repository_tops(top):
    def uris(*arguments, **options):
        return [r["locations"][0]["physicalLocation"]["artifactLocation"]["uri"]
                for r in sarif(*arguments, **options)["results"]]

    plain = Repository(top, {"a/b/main.tf": variables("a")}, git=False)
    expect("no repository", uris(plain, "b", cwd="a") == ["b/main.tf"], "")
    expect("the job's workspace", uris(plain, "b", cwd="a", GITHUB_WORKSPACE=str(plain.path)) == ["a/b/main.tf"], "")
    inner = Repository(top, {"a/main.tf": call(f"../../{plain.path.name}/a/b") + variables("x")})
    found = uris(inner, f"{inner.path}/a", cwd="..")
    expect("from outside, and a file outside", sorted(found) == ["a/main.tf", (plain.path / "a/b/main.tf").as_uri()],
           str(found))


def body(top):
    repository = Repository(top, FILES)
    diagnostics = repository.report("./...")["diagnostics"]
    for name in ("sarif", "github", "junit"):
        answer = repository.check("-format", name, "./...")
        expect(f"{name} fails without a secret",
               answer.returncode == 1 and "hunter2" not in answer.stdout + answer.stderr, answer)
    sarif_log(top, repository, diagnostics)
    workflow_commands(repository, diagnostics)
    junit_report(repository, diagnostics)
    without_findings(top)
    repository_tops(top)


if __name__ == "__main__":
    sys.exit(main(body))

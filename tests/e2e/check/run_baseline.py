#!/usr/bin/env python3
"""`check -baseline`: what is recorded, what still matches after edits, and what an update keeps."""
# ctest-labels: golden
import json
import random
import shutil
import sys

from harness import expect, main
from lint_repository import STORED_PASSWORD, Repository, call, variables

USE = ("-baseline", "baseline.json")
UPDATE = (*USE, "-update-baseline")


def entries(repository):
    document = json.loads(repository.read("baseline.json"))
    return [(e["directory"], e["id"], e["in"], e["count"]) for e in document["findings"]]


def quoted_dependencies(count):
    names = ", ".join(['"terraform_data.a"'] * count)
    return f'resource "terraform_data" "a" {{}}\nresource "terraform_data" "b" {{\n  depends_on = [{names}]\n}}\n'


def contents(top):
    repository = Repository(top, {
        "a/main.tf": STORED_PASSWORD + 'locals {\n  logins = { "hunter2-key" = "hunter2-value" }\n}\n',
        "a/terraform.tfvars": 'undeclared = "hunter2"\n',
        "b/main.tf.json": json.dumps({"locals": {"logins": {"hunter2-key": 1}}}),
        "b/main.tf": quoted_dependencies(2),
        "c/main.cue": 'package main\nimport "pravo.dev/pravo"\n#Home: pravo.#Env\n'
                      'x: "hunter2-key": y: {\n\tw: 0\n\tz: 1 // pravoc:oops\n}\n'})
    answer = repository.check("-strict", *UPDATE, "./...")
    expect("an update passes", answer.returncode == 0 and "7 added, 0 removed" in answer.stderr, answer)
    expect("entries hold names only", entries(repository) == [
        ("a", "secret-in-state", "resource.aws_db_instance.main.password", 1),
        ("a", "undeclared-variable-value", "terraform.tfvars:undeclared", 1),
        ("a", "unused-local", "locals.logins", 1),
        ("b", "quoted-reference", "resource.terraform_data.b.depends_on", 2),
        ("b", "unused-local", "locals.logins", 1),
        ("c", "invalid-ignore-comment", "x.*.y.z", 1)], str(entries(repository)))

    repository.write({"b/main.tf": quoted_dependencies(3)})
    found = repository.findings(*USE, "./...")
    expect("a further duplicate is new", [code for code, _, _ in found] == ["quoted-reference"], str(found))
    repository.write({"b/main.tf": quoted_dependencies(1),
                      "pravoc.hcl": 'check {\n severity = { unused-local = "error" }\n}'})
    answer = repository.check(*USE, "./...")
    expect("raised warnings match, and fixed ones are counted",
           answer.returncode == 0 and "6 suppressed" in answer.stdout
           and "1 finding of the baseline no longer occurs" in answer.stderr, answer)


def stability(top):
    generator = random.Random(22)

    def layout(names):
        """The same declarations in another order, spacing and set of files."""
        files = {f"envs/ä b/f{i}.tf": "" for i in range(3)}
        for name in generator.sample(names, len(names)):
            gap = " " * generator.randint(1, 4)
            label = generator.choice([name, f'"{name}"'])
            text = f"variable{gap}{label}{gap}{{}}\n" if name[0] == "v" else f"locals {{\n{gap}{name}{gap}={gap}1\n}}\n"
            files[generator.choice(list(files))] += generator.choice(["", "\n\n", "# note\n"]) + text
        return {name: text.replace("\n", generator.choice(["\n", "\r\n"])) for name, text in files.items()}

    names = [f"{kind}{i}" for kind in "vl" for i in range(10)]
    repository = Repository(top, layout(names))
    repository.check(*UPDATE, "./...")
    recorded = (repository.path / "baseline.json").read_bytes()
    repository.path = repository.path.rename(repository.path.with_name("moved"))
    (repository.path.parent / "link").symlink_to(repository.path)
    places = [(".", "baseline.json", "./..."), ("envs/ä b", "../../baseline.json", "."),
              ("..", "link/baseline.json", "moved/..."), ("envs", str(repository.path / "baseline.json"), "ä b/")]
    for round_number in range(12):
        new = f"{generator.choice('vl')}_new"
        repository.write(layout(generator.sample(names, 19) + [new]))
        cwd, baseline, directory = places[round_number % len(places)]
        report = repository.report("-baseline", baseline, directory, cwd=cwd)
        expect("only the new finding is reported", [new in d["summary"] for d in report["diagnostics"]] == [True]
               and report["suppressed_count"] == 19, json.dumps(report))
    repository.write(layout(names))
    repository.check(*UPDATE, "./...")
    expect("an update is reproducible", (repository.path / "baseline.json").read_bytes() == recorded, "")


def partial_updates(top):
    repository = Repository(top, {"a/main.tf": variables("a") + call("../m"),
                                  "b/main.tf": variables("b") + call("../m"),
                                  "a/inner/main.tf": variables("i"), "m/main.tf": variables("m"),
                                  "gone/main.tf": variables("g")})

    def recorded_after(*arguments):
        repository.check(*UPDATE, *arguments)
        return [(anchor.removeprefix("variable."), count) for _, _, anchor, count in entries(repository)]

    expect("a shared module counts once", recorded_after("./...") == [(name, 1) for name in "aibgm"],
           str(entries(repository)))
    shutil.rmtree(repository.path / "gone")
    repository.write({"a/main.tf": variables("x") + call("../m")})
    expect("unchecked directories stay", recorded_after("a") == [(name, 1) for name in "xibm"],
           str(entries(repository)))
    repository.write({"b/main.tf": "resource {\n"})
    expect("a new error removes nothing",
           recorded_after("./...") == [(name, 1) for name in ("x", "i", "resource", "b", "m")],
           str(entries(repository)))


def invalid_files(top):
    repository = Repository(top, {"main.tf": variables("a")})
    for arguments, words in ((USE, "does not exist"), (("-update-baseline",), "needs `-baseline FILE`"),
                             (("-baseline=",), "name of a file"), (("-baseline=.",), "cannot read"),
                             (("-baseline=no/such/b.json", "-update-baseline"), "cannot write")):
        answer = repository.check(*arguments)
        expect(str(arguments), answer.returncode == 1 and words in answer.stderr, answer)
    repository.check(*UPDATE)
    good = repository.read("baseline.json")
    for text, words in (('{"version": 4, "resources": []}', "`pravoc_baseline` is missing"),
                        (good.replace('baseline": 1', 'baseline": 2'), "newer pravoc"),
                        (good.replace('"count": 1', '"count": -1'), "line 4: `count` must be"),
                        (good.replace('"id"', '"rule"'), "line 4: an entry needs"),
                        (good.replace("    {", "<<<<<<< HEAD\n    {"), "merge conflict"),
                        (good[:-9], "line 4"), (good + "x", "line 7"), (variables("a"), "line 1")):
        repository.write({"baseline.json": text})
        answer = repository.check(*UPDATE)
        expect(f"{words}: the file is refused and kept", answer.returncode == 1 and words in answer.stderr
               and repository.read("baseline.json") == text, answer)
    repository.write({"baseline.json": "\ufeff" + json.dumps(json.loads(good), indent=8,
                                                             sort_keys=True).replace("\n", "\r\n")})
    expect("a reformatted baseline", repository.findings(*USE) == [], "")


def body(top):
    for part in (contents, stability, partial_updates, invalid_files):
        part(top)


if __name__ == "__main__":
    sys.exit(main(body))

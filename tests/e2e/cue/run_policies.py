#!/usr/bin/env python3
"""Policies judge the plans of both languages before anything is saved or changed, and never show a marked value."""
import json
import pathlib
import sys

from harness import expect, main
from spec_directory import Directory

SECRET = "Zq8xK3vP9mW2tY7r"
TERRAFORM = f"""
variable "password" {{
  default   = "{SECRET}"
  sensitive = true
}}
resource "local_sensitive_file" "note" {{
  filename = "note.txt"
  content  = var.password
}}
"""
SPECIFICATION = f"""package estate

import "pravo.dev/providers/hashicorp/local"

$local: local.#Provider
note: $local.#Resource.local_sensitive_file & {{filename: "note.txt", content: "{SECRET}"}}
"""
KEEP = '@pravo(policy)\n\nresource_changes: [...{change: actions: [...!="delete"]}]\n'

# What is required of each entry of resource_changes, and the refusal; None if the plan passes.
RULES = (
    ('change: after: filename: =~"txt$"', None),
    ('change: after: filename: =~"md$"', '`change.after.filename` is "note.txt"'),
    ('change: after: null | {filename: "a"}', '`change.after.filename` is "note.txt"'),
    ('change: after: {other: 1} | {filename: "note.txt"}', None),
    ("change: after: source: string", "`change.after.source` is null"),
    ('change: after: file_name: "note.txt"', "`change.after.file_name` is not in the plan document"),
    ("change: after: file_name!: string", "`change.after.file_name` is not in the plan document"),
    ('previous_address?: "a"', None),
    ("change: after: id: _", None),
    ('change: after: id: "a"', "`change.after.id` is not known until apply"),
    ('change: after: id?: !="a"', "`change.after.id` is not known until apply"),
    ('change: after: [=~"^id$"]: string', "`change.after.id` is not known until apply"),
    ('change: _\nif change.after.id == "a" {mode: "data"}', "it cannot be checked"),
    ('change: _\n_same: (change.after.id == "a") & true', "it cannot be checked"),
    ('change: _\n_ok: change.after.id & =~"^ok"', "it cannot be checked"),
    ('change: _\n_ok: change.after.id & ("a" | "b")', "it cannot be checked"),
    ('change: _\nif change.after.id != _|_ {_no: error("set")}', "it cannot be checked"),
    ('change: _\n_y: {_z: change.after.nosuch}', "it cannot be checked"),
    ('change: after: matchN(1, [{id: "a"}])', ""),
    ('change: _\n_copy: change.after', None),
    ('type: string\nif type != "local_file" {error("no \\(type)")}', "no local_sensitive_file"),
    (f'change: after: content: =~"^{SECRET[:2]}"', None),
    ('change: after: content: "a"', "`change.after.content` has a sensitive value that is not allowed"),
    ('change: _\n_upper: strings.ToUpper(change.after.content) & "a"', ""),
    ('change: _\nif change.after.content != "" {error(change.after.content)}', ""),
    ('change: _\nif change.after.content != "" {(change.after.content): 1}', "it lacks a field"),
    ("change: after: null", "`change.after` has a value that is not allowed"),
)


def expect_no_secret(what: str, text: str) -> None:
    expect(f"{what} shows no secret", SECRET.lower() not in text.lower(), text)


def rules(work: Directory, address: str) -> None:
    for rule, refusal in RULES:
        imports = 'import "strings"\n' if "strings." in rule else ""
        work.write("rules/rule.cue", f"{imports}resource_changes: [...{{\n{rule}\n}}]\n")
        if refusal is None:
            work.says("plan -policy rules/rule.cue", "Policy rules/rule.cue is satisfied.")
            continue
        text = work.says("plan --policy=rules", f"policy `rules/rule.cue` refuses `{address}`: {refusal}",
                         "policy-refused", "rules/rule.cue:", code=1)
        expect_no_secret(rule, text)


def other_sections(work: Directory) -> None:
    for policy, words in (
        ('planned_values: root_module: resources: [...{values: content: "a"}]',
         "`values.content` has a sensitive value"),
        ("resource_change: []", "refuses the plan: `resource_change` is not in the plan document"),
        ("resource_changes: _\n_count: len(resource_changes) & <1", "refuses the plan"),
        ("errored: _\n_broken: 1 / 0", "policy-failed"),
        ("resource_changes: [", "rules/rule.cue:1"),
    ):
        work.write("rules/rule.cue", policy + "\n")
        expect_no_secret(policy, work.says("plan -policy rules", words, code=1))
    work.says("plan -policy missing.cue", "policy-unreadable", code=1)
    (work.path / "empty").mkdir()
    work.says("plan -policy empty", "policy-unreadable", code=1)


def moments(work: Directory) -> None:
    work.write("policy/keep.cue", KEEP)
    work.says("plan -destroy", "Policy policy/keep.cue is satisfied.")
    work.says("apply -auto-approve", "Policy policy/keep.cue is satisfied.")
    work.says("plan -destroy -out=refused", '`change.actions[0]` is "delete"', "1 to destroy", code=1)
    work.remove("policy/keep.cue")
    work.says("apply refused", "plan-incomplete", code=1)
    work.run("plan", "-destroy", "-out=saved")
    work.write("policy/keep.cue", KEEP)
    for command in ("apply saved", "destroy -auto-approve", "apply -destroy -auto-approve"):
        work.says(command, "policy-refused", code=1)
    lines = [json.loads(line) for line in work.run("apply", "-json", "saved", code=1).stdout.splitlines()]
    expect("programs get the refusal", lines[-1].get("diagnostic", {}).get("code") == "policy-refused", str(lines))
    expect("nothing was destroyed", (work.path / "note.txt").exists(), "it was")
    work.remove("policy/keep.cue")
    work.says("apply saved", "1 destroyed")


def saved_refusals(work: Directory) -> None:
    work.write("rules/rule.cue", 'resource_changes: [...{change: after: content: "a"}]\n')
    for roots in ("", "./..."):
        expect_no_secret("plan", work.says(f"plan -policy=rules -out=refused {roots}", "policy-refused", code=1))
        for form in ("-summary", "-markdown", "-html"):
            expect_no_secret(form, work.says(f"show {form} refused", "policy-refused", code=None))
        work.says("apply refused", "plan-incomplete", code=1)


def deployments_and_refresh(work: Directory) -> None:
    work.says("plan -out=changes ./...")
    work.write("policy/none.cue", "@pravo(policy)\n\nerrored: true\n")
    for command in ("apply changes", "apply -auto-approve ./...", "refresh"):
        work.says(command, "policy-refused", code=1)
    expect("nothing was created", not (work.path / "note.txt").exists(), "it was")
    work.remove("policy/none.cue")


def beside_terraform(work: Directory) -> None:
    for policy in ('variables: password: value: "a"', 'configuration: root_module: variables: password: default: "a"'):
        work.write("rules/rule.cue", policy + "\n")
        expect_no_secret(policy, work.says("plan -policy rules", "has a sensitive value", code=1))
    work.write("policy/other.cue", "// Not marked with @pravo(policy).\npackage policy\n\nof another tool {\n")
    answer = work.run("plan")
    expect("another tool's file changes nothing", "olicy" not in answer.stdout + answer.stderr, answer)
    (work.path / "policy/linked.cue").symlink_to("missing")
    work.says("plan", "policy-unreadable", code=1)


def beside_a_specification(work: Directory) -> None:
    work.write("policy/plain.cue", 'package policy\n\nerrored: true\n')
    work.says("plan", "policy `policy/plain.cue` refuses the plan: `errored` is false", code=1)
    work.write("cue.mod/module.cue", 'module: "example.test/mine"\nlanguage: version: "v0.16.0"\n')
    work.write("uses.cue", 'package estate\n\nimport "example.test/mine/policy"\n\nused: policy.errored\n')
    expect("an imported package is no policy", "Policy" not in work.says("plan"), "it was judged")


def body(directory: str) -> None:
    for name, text, address, own in (("main.tf", TERRAFORM, "local_sensitive_file.note", beside_terraform),
                                     ("main.cue", SPECIFICATION, "note", beside_a_specification)):
        work = Directory(pathlib.Path(directory) / name.replace(".", "-"))
        work.write(name, text)
        rules(work, address)
        other_sections(work)
        moments(work)
        saved_refusals(work)
        deployments_and_refresh(work)
        own(work)


if __name__ == "__main__":
    sys.exit(main(body))

#!/usr/bin/env python3
"""Ignore comments, tflint's annotations compared with tflint, and the `check` block of pravoc.hcl."""
# ctest-labels: golden core terraform
import json
import pathlib
import random
import sys

from harness import expect, main
from lint_repository import LEAK, STORED_PASSWORD, Repository, call, variables
from recordings import Recording

# The declarations whose names start with `shown` are reported.
PLACES = """\
# pravoc:ignore unused-variable why
variable "above" {}
variable "shown_next" {}
variable "same" {} // pravoc:ignore unused-variable: why
variable "shown_after_trailing" {}
/* pravoc:ignore unused-variable */ variable "inline" {}
/*
 * pravoc:ignore unused-local, unused-variable, because of old callers
 */

# another comment
variable "far" {}
variable "closing" {
  type = string
} # pravoc:ignore unused-variable
# pravoc:ignore unused-local another id
variable "shown_other_id" {}
# see pravoc:ignore unused-variable
# pravoc ignores nothing here
# pravoc: is prose
variable "shown_prose" {}
# pravoc:ignore unused-local the whole block
locals {
  a = <<-EOT
    }
    %{if true}${"}"}%{else}x%{endif}
  EOT
  b = 2
}
locals { # pravoc:ignore unused-local
  c = 1
}
locals {
  shown_string = "# pravoc:ignore unused-local"
  shown_heredoc = <<EOT
# pravoc:ignore-file unused-local
// pravoc:ignore nonsense
EOT
  # pravoc:ignore unused-local
  d = [
    1,
  ]
  shown_sibling = "${1} // pravoc:ignore unused-local"
  e = [
    1,
  ] # pravoc:ignore unused-local
  shown_last = 1
}
"""

MALFORMED = {
    "# pravoc:ignore unused-varible why": "did you mean `unused-variable`?",
    "# pravoc:ignore unused_variable": "did you mean `unused-variable`?",
    "# pravoc:ignore because I can": "`pravoc explain` lists all ids",
    "# pravoc:ignore": "pravoc:ignore ID reason",
    "# pravoc:ignore: unused-variable": "pravoc:ignore ID reason",
    "# pravoc: ignore unused-variable": "did you mean `pravoc:ignore`?",
    "# pravoc-ignore: unused-variable": "did you mean `pravoc:ignore`?",
    "# Pravoc:ignore unused-variable": "did you mean `pravoc:ignore`?",
    "# pravoc:ingore unused-variable": "did you mean `pravoc:ignore`?",
    "# pravoc:ignore_file unused-variable": "did you mean `pravoc:ignore-file`?",
    "# pravoc:disable unused-variable": "pravoc:ignore ID reason",
    "# pravoc:ignore unused-local unused-variable": "separate ids with commas",
}

INVALID_SETTINGS = {
    'severity = { unused-varible = "off" }': "did you mean `unused-variable`?",
    'severity = { unused-variable = "ignore" }': '"note" or "off"',
    'severity = { ephemeral-in-resource = "warning" }': "stops a plan",
    'severity = { moved-still-declared = "off" }': "stops a plan",
    'severity = { unused-local = "off", "unused-local" = "note" }': "set twice",
    'severity = "off"': "must map ids",
    'exclude = "a"': "must be a list",
    'exclude = ["../a"]': "stay inside",
    'exclude = ["/a"]': "stay inside",
    'exclude = ["a/..."]': "takes no",
    'exclude = ["[a"]': "invalid `[...]`",
    'exclude = [""]': "is empty",
}


def shown_lines(text):
    return [number for number, line in enumerate(text.split("\n"), 1) if "shown" in line]


def comments(top):
    for text in (PLACES, PLACES.replace("\n", "\r\n"), "\ufeff" + PLACES):
        found = Repository(top, {"main.tf": text}).findings()
        expect("the scope of comments", sorted(line for _, _, line in found) == shown_lines(PLACES), str(found))
    answer = Repository(top, {"main.tf": PLACES}).check()
    expect("the summary counts", "8 warnings, 10 suppressed." in answer.stdout, answer)

    repository = Repository(top, {
        "a.tf": variables("a") + "# pravoc:ignore-file unused-variable an interface\n",
        "b.tf.json": json.dumps({"variable": {"b": {}}, "//": "pravoc:ignore-file unused-variable generated"}),
        "c.tf": variables("c")})
    expect("a whole file", repository.findings() == [("unused-variable", "c.tf", 1)], str(repository.findings()))

    two = STORED_PASSWORD.replace("= random_password.db.result", '= "${random_password.db.result}${var.pepper}"')
    two += 'variable "pepper" {\n  sensitive = true\n}\n'
    reported = len(Repository(top, {"main.tf": two}).findings())
    report = Repository(top, {"main.tf": two, "pravoc.hcl": 'check {\n  exclude = ["."]\n}\n'}).report()
    expect("as many are suppressed as would be reported", report["suppressed_count"] == reported, json.dumps(report))

    ignored = STORED_PASSWORD.replace(".result", ".result # pravoc:ignore secret-in-state the state is encrypted")
    for text, count in ((STORED_PASSWORD, 1), (ignored, 0)):
        found = Repository(top, {"main.tf": text}).findings()
        expect("a stored secret", [code for code, _, _ in found].count("secret-in-state") == count, str(found))


def malformed_comments(top):
    files = {f"f{i}.tf": f"{comment}\n" + variables(f"v{i}") for i, comment in enumerate(MALFORMED)}
    diagnostics = Repository(top, files).report()["diagnostics"]
    for i, (comment, help_text) in enumerate(MALFORMED.items()):
        own = [d for d in diagnostics if d["range"]["filename"] == f"f{i}.tf"]
        expect(comment, [d["code"] for d in own] == ["invalid-ignore-comment", "unused-variable"]
               and help_text in own[0]["detail"], str(own))
    found = Repository(top, {"main.tf": 'variable "a" {\n  # pravoc:ignore unused-variable\n}\n'}).findings()
    expect("a comment before no code", ("invalid-ignore-comment", "main.tf", 2) in found, str(found))


def specifications(top):
    text = """package main

import "pravo.dev/pravo"

#Home: pravo.#Env
// pravoc:ignore unused-varible
a: "// pravoc:ignore in-a-string"
b: #\"\"\"
    // pravoc:ignore in-a-string \\#(a)
    \"\"\"#
c: 1 @note(a="// pravoc:ignore in-an-attribute") // pravoc:ingore
// pravoc:ignore invalid-ignore-comment covers the field with its continuation
d: {
    // pravoc:ignore in-a-struct
    x: 1
} &
    {
        y: 2 // pravoc:ignore in-a-continuation
    }
e: 1 // pravoc:ignore after-the-field
"""
    found = [f for f in Repository(top, {"main.cue": text}).findings() if f[0] == "invalid-ignore-comment"]
    expect("comments in CUE", [line for _, _, line in found] == [6, 11, 20], str(found))


def errors_stay(top):
    moved = 'resource "terraform_data" "b" {}\nmoved {\n  from = terraform_data.b\n  to = terraform_data.c\n}\n'
    for text, code in ((LEAK, "ephemeral-in-resource"), (moved, "moved-still-declared")):
        repository = Repository(top, {"main.tf": f"# tflint-ignore-file: all\n# pravoc:ignore-file {code} no\n{text}"})
        codes = [found[0] for found in repository.findings()]
        expect(f"a comment on {code}", codes == sorted([code, "invalid-ignore-comment"]), str(codes))
        repository.write({"pravoc.hcl": 'check {\n  exclude = ["*.tf"]\n}\n'})
        codes = [found[0] for found in repository.findings()]
        expect(f"an exclusion of {code}", codes == [code], str(codes))
        codes = [found[0] for found in repository.findings("-baseline=b.json", "-update-baseline")]
        expect(f"a baseline with {code}", codes == ([code] if text == LEAK else []), str(codes))


def errors_of_roots_only(top):
    output = 'variable "a" {\n  sensitive = true\n}\noutput "a" {\n  value = var.a\n}\n'
    ignored = output.replace("output", "# pravoc:ignore sensitive-in-output\noutput")
    repository = Repository(top, {"modules/a/main.tf": output, "modules/b/main.tf": ignored, "root/main.tf": ignored})
    expect("a warning in a library", len(repository.findings("modules/a")) == 1, "")
    found = [file for code, file, _ in repository.findings("./...") if code == "sensitive-in-output"]
    expect("a comment works only in a library", found == ["modules/a/main.tf", "root/main.tf"], str(found))
    codes = [code for code, _, _ in repository.findings("root")]
    expect("the comment in a root is reported", codes == ["invalid-ignore-comment", "sensitive-in-output"], str(codes))


def settings(top):
    repository = Repository(top, {
        "pravoc.hcl": """check {
          exclude  = ["./examples/", "**/generated_*.tf", "vendor"]
          severity = { unused-variable = "error", "unused-local" = "off" }
        }""",
        "envs/a/main.tf": variables("a") + call("../../modules/m") + "locals {\n  x = 1\n}\n",
        "envs/a/generated_x.tf": variables("g"),
        "envs/a/pravoc.hcl": 'preflight {\n  mode = "warn"\n}\n',
        "envs/b/main.tf": variables("b") + call("../../modules/m"),
        "envs/b/pravoc.hcl": 'check {\n  severity = { unused-variable = "note" }\n}\n',
        "envs/c/main.tf": "# pravoc:ignore unused-variable\n" + variables("c") + call("../../vendor/v"),
        "modules/m/main.tf": variables("m") + "locals {\n  y = 1\n}\n",
        "vendor/v/main.tf": variables("v"),
        "examples/broken/main.tf": "resource {\n",
        "examples-2/main.tf": variables("e")})
    wanted = [("envs/a/main.tf", "error"), ("envs/b/main.tf", "note"), ("examples-2/main.tf", "error"),
              ("modules/m/main.tf", "error")]
    for cwd, pattern, prefix in ((".", "./...", ""), ("..", f"{repository.path}/...", f"{repository.path}/")):
        report = repository.report(pattern, cwd=cwd)
        found = sorted((d["range"]["filename"].removeprefix(prefix), d["severity"]) for d in report["diagnostics"])
        expect("settings of a monorepo", found == wanted and report["suppressed_count"] == 5, json.dumps(report))
    answer = repository.check("-strict", cwd="envs/c")
    expect("settings above the working directory", answer.returncode == 0 and "2 suppressed" in answer.stdout, answer)
    expect("a named directory is checked", repository.check("examples/broken").returncode == 1, "")
    answer = repository.check("examples/...")
    expect("everything is excluded", answer.returncode == 0 and "Nothing to check" in answer.stderr, answer)
    repository.run("plan", "-input=false", cwd="envs/b")  # a run accepts the block

    repository.write({"nested/.git": "gitdir: elsewhere\n", "nested/main.tf": "locals {\n  z = 1\n}\n"})
    expect("the search ends with the repository", len(repository.findings("nested")) == 1, "")


def invalid_settings(top):
    repository = Repository(top, {"a/main.tf": variables("a"), "b/main.tf": variables("b")})
    for line, words in INVALID_SETTINGS.items():
        repository.write({"pravoc.hcl": f"check {{\n  {line}\n}}\n"})
        errors = [d for d in repository.report("./...")["diagnostics"] if d["severity"] == "error"]
        expect(line, [(d["code"], d["range"]["filename"], d["range"]["start"]["line"]) for d in errors]
               == [("invalid-check-setting", "pravoc.hcl", 2)] and words in errors[0]["summary"] + errors[0]["detail"],
               str(errors))
    for text in ("chek {}\n", "check {\n", "check {}\ncheck {}\n", "check {\n  excludes = []\n}\n"):
        for name in ("pravoc.hcl", "a/pravoc.hcl"):
            report = Repository(top, {"a/main.tf": variables("a"), name: text}).report("a")
            expect(f"{text!r} in {name} is one error", report["error_count"] == 1, json.dumps(report))
    repository.write({"pravoc.hcl": 'backend "http" { password = "hunter2-hunter2" oops }\n'})
    answer = repository.check("a")
    expect("no secret of a parent's file", answer.returncode == 1 and "hunter2" not in answer.stderr, answer)


def settings_of_roots(top):
    repository = Repository(top, {"a/main.tf": "", "b/main.tf": "",
                                  "pravoc.hcl": 'dialect = "tofu"\ncheck {}\npreflight {\n  mode = "warn"\n}\n'})
    found = [(d["code"], d["severity"], d["range"]["start"]["line"]) for d in repository.report("./...")["diagnostics"]]
    expect("settings that no root reads", found == [("setting-not-inherited", "warning", n) for n in (1, 3)],
           str(found))
    repository.write({"main.tf": ""})
    expect("the directory is a root too", not repository.report("./...")["diagnostics"], "")


def like_tflint(top):
    rule = "terraform_unused_declarations"
    generator = random.Random(22)

    def annotation(keyword):
        rules = generator.choice([rule, rule, "all", f"other, {rule}", f"{rule},other", "other", rule.title(),
                                  f"{rule} # why", f"{rule} why", f"other {rule}"])
        form = generator.choice(["# {}", "#{}", "// {}", "/* {} */", "/*\n{}\n*/", "# see {}"])
        return form.format(keyword + generator.choice([": ", ": ", ":  ", ":"]) + rules)

    files = {"j.tf.json": json.dumps({"//": f"tflint-ignore-file: {rule}", "variable": {"j": {}}})}
    for file in range(30):
        lines = [annotation("tflint-ignore-file")] if file % 3 == 0 else []
        for name in (f"n{file}_{i}" for i in range(12)):
            lines += generator.choice([[], [], [annotation("tflint-ignore")], [annotation("tflint-ignore"), ""]])
            trailing = generator.choice(["", "", " " + annotation("tflint-ignore")])
            lines.append(generator.choice([f'variable "{name}" {{}}{trailing}',
                                           f"locals {{{trailing}\n  {name} = 1\n}}",
                                           f'locals {{\n  {name} = "# tflint-ignore: all"\n}}']))
        files[f"f{file}.tf"] = "\n".join(lines) + "\n"
    repository = Repository(top, files)

    def ask(tflint):
        report = repository.json("--only", rule, "--format", "json", program=tflint, code=None,
                                 TFLINT_DISABLE_VERSION_CHECK="1")
        return sorted(f"{i['range']['filename']}:{i['range']['start']['line']}" for i in report["issues"])

    theirs = set(Recording(pathlib.Path(__file__).with_name("tflint.json"), "tflint").answer(rule, files, ask))
    ours = {f"{file}:{line}" for _, file, line in repository.findings()}
    expect("the same findings as tflint", ours == theirs and 100 < len(theirs) < 300, f"{len(theirs)}: {ours ^ theirs}")

    text = 'provider "null" { # tflint-ignore: terraform_required_providers\n  version = "3.0.0"\n}\n'
    for content, count in ((text, 0), (text.replace("tflint", "other"), 1)):
        codes = [code for code, _, _ in Repository(top, {"main.tf": content}).findings()]
        expect("terraform_required_providers", codes.count("provider-version-argument") == count, str(codes))


def body(top):
    for part in (comments, malformed_comments, specifications, errors_stay, errors_of_roots_only, settings,
                 invalid_settings, settings_of_roots, like_tflint):
        part(top)


if __name__ == "__main__":
    sys.exit(main(body))

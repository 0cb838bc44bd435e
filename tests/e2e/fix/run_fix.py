#!/usr/bin/env python3
"""`check -fix` and `-diff` with the safe fixes: what they change, and what they must leave alone."""
import json
import os
import random
import re
import sys
import threading

from harness import expect, main, peers
from projects import Sources
from sampling import few_in_core

UNUSED = 'locals {\n  spare = "x"\n}\n'
QUOTED = 'resource "terraform_data" "a" {}\nresource "terraform_data" "b" {\n  depends_on = ["terraform_data.a"]\n}\n'
BEFORE = '''# Header

locals {
  # About used
  used        = 1 # one
  only_by_far = 2
  far         = local.only_by_far # stays

  alone = <<-EOT
    text
  EOT

  last = [
    1,
  ]
}

locals {
  a = 1
  b = 2

  c = 3
}

resource "terraform_data" "a" {
  input = local.used
  lifecycle {
    ignore_changes = ["input"] # why
  }
  provisioner "local-exec" {
    when    = "destroy"
    command = "true"
  }
}
'''
AFTER = '''# Header

locals {
  # About used
  used = 1 # one
  # stays
}

''' + BEFORE[BEFORE.index("resource"):].replace('"input"', "input").replace('"destroy"', "destroy")


def fixes_to(root, what, before, after, *arguments):
    project = Sources(root, before)
    answer = project.check(*(arguments or ["-fix"]))
    expect(what, project.contents() == {**before, **after}, f"{project.contents()}\n{answer.stderr}")
    return project, answer


def stays(root, what, files, phrase, *arguments):
    _, answer = fixes_to(root, what, files, {}, *arguments)
    expect(f"{what}: the reason", phrase in answer.stderr, answer)


def safe_fixes(root):
    for name, change in [("LF", str), ("CRLF", lambda text: text.replace("\n", "\r\n")), ("BOM", "\ufeff{}".format)]:
        project, answer = fixes_to(root, name, {"main.tf": change(BEFORE)}, {"main.tf": change(AFTER)})
        expect(f"{name}: the summary", answer.returncode == 0 and "no warnings" in answer.stdout and
               "Fixed 2 quoted-reference, 7 unused-local in 1 file." in answer.stderr, answer)
        answer = project.check("-fix")
        expect(f"{name}: a second run does nothing", "No fix to apply." in answer.stderr, answer)
    untidy = QUOTED.replace("  depends_on = ", "\tdepends_on=")
    fixes_to(root, "other layouts stay", {"main.tf": "locals { a = 1 }\n\n" + untidy},
             {"main.tf": untidy.replace('"terraform_data.a"', "terraform_data.a")})
    fixes_to(root, "an id selects", {"a.tf": UNUSED, "b.tf": QUOTED}, {"a.tf": ""}, "-fix=unused-local")
    fixes_to(root, "-fix=false", {"a.tf": UNUSED}, {}, "-fix", "-fix=false")
    old = 'variable "v" {\n  type = %s\n}\nresource "terraform_data" "a" {}\nresource "terraform_data" "b" {\n' \
          '  input      = var.v\n  depends_on = [terraform_data.a%s]\n  lifecycle {\n    ignore_changes = %s\n  }\n}\n'
    _, answer = fixes_to(root, "outdated forms", {"main.tf": old % ('"list"', ".id", '["*"]')},
                         {"main.tf": old % ("list(string)", "", "all")})
    expect("the exit code is that of the fixed files", answer.returncode == 0, answer)
    in_json = '{"resource": {"terraform_data": {"a": {"lifecycle": {"ignore_changes": %s}}}}}'
    fixes_to(root, "JSON", {"main.tf.json": in_json % '["*"]'}, {"main.tf.json": in_json % '"all"'})
    call = 'module "m" {\n  source = "../m"\n}\n'
    _, answer = fixes_to(root, "a shared module", {"a/main.tf": call, "b/main.tf": call, "m/main.tf": UNUSED},
                         {"m/main.tf": ""}, "-fix", "./...")
    expect("it is fixed once", "Fixed 1 unused-local" in answer.stderr, answer)


def unsafe_fixes(root):
    output = 'variable "v" {\n  default   = "a"\n  sensitive = true\n}\noutput "o" {\n%s  value%s = var.v\n}\n'
    guesses = {"a/main.tf": 'variable "name" {}\noutput "o" {\n  value = var.nane\n}\n', "b/main.tf": output % ("", ""),
               "c/main.tf": 'variable "spare" {}\ndata "terraform_remote_state" "r" {\n  backend = "local"\n}\n'}
    stays(root, "guesses and interfaces", guesses, "No fix to apply.", "-fix", "./...")
    _, answer = fixes_to(root, "by id", {"main.tf": (output % ("", "")).replace("\n", "\r\n")},
                         {"main.tf": (output % ("  sensitive = true\n", "    ")).replace("\n", "\r\n")},
                         "-fix=sensitive-in-output")
    expect("it says what follows", "warning: The output is hidden" in answer.stderr, answer)
    call = {"main.tf": 'variable "v" { ephemeral = true }\nmodule "m" {\n  source = "./m"\n  v      = var.v\n}\n'}
    variable = 'variable "v" {\n%s  nullable  = false\n}\n'
    fixes_to(root, "a module's variable", call | {"m/main.tf": variable % ""},
             call | {"m/main.tf": variable % "  ephemeral = true\n"}, "-fix=ephemeral-in-argument")
    stays(root, "an unknown id", {"main.tf": UNUSED}, "unknown diagnostic `nope`", "-fix=unused-local,nope")
    stays(root, "an id without a fix", {"main.tf": UNUSED}, "has no fix", "-fix=unused-variable")


def locals_that_stay(root):
    for value in ["{ dev = 1 }[terraform.workspace]", 'coalesce(terraform.workspace, "")']:
        stays(root, value, {"main.tf": f"locals {{\n  a = {value}\n}}\n"}, "may be meant to stop a plan")
    stays(root, "a comment inside", {"main.tf": "locals {\n  a = [\n    1, # why\n  ]\n}\n"}, "contains a comment")
    test = 'run "a" {\n  assert {\n    condition     = local.spare == "x"\n    error_message = "no"\n  }\n}\n'
    for name, text in [("tests/a.tftest.hcl", test), ("x.tofu", 'output "o" {\n  value = local.spare\n}\n'),
                       ("override.tf", UNUSED), ("b.tf", "# value = local.spare\n")]:
        fixes_to(root, f"a use in {name}", {"main.tf": UNUSED, name: text}, {}, "-fix", "-no-tests")
    for argument in ("a", "b", "./..."):
        project = Sources(root, {"a/shared.tf": UNUSED, "b/main.tf": "", "c/main.tf": "# uses it\n"})
        for other in "bc":
            (project.path / other / "shared.tf").symlink_to("../a/shared.tf")
        answer = project.check("-fix", argument)
        expect(f"a linked file, from {argument}", project.contents()["a/shared.tf"] == UNUSED, answer)


def comments_that_stay(root):
    for line in ["depends_on = [terraform_data.a /* why */ .output]", "depends_on = [terraform_data.a # why\n.output]",
                 "depends_on = [terraform_data.a.output[/* why */ 0]]",
                 'lifecycle {\nignore_changes = [\n"*", # why\n]\n}']:
        files = {"main.tf": QUOTED.replace('depends_on = ["terraform_data.a"]', line)}
        stays(root, line, files, "not fixed: the edit would delete a comment")
        found = json.loads(Sources(root, files).check("-json").stdout)["diagnostics"]
        expect(f"{line}: JSON has no fix", len(found) == 1 and not found[0].get("fixes"), str(found))
    plain = QUOTED.replace('"terraform_data.a"', "terraform_data.a")
    fixes_to(root, "a `#` in a string is no comment", {"main.tf": plain.replace(".a]", '.a.output["#"]]')},
             {"main.tf": plain})


def skipped_blocks(root):
    declared = 'variable "v" {}\nlocals {\n  a = 1\n  ab = 2\n}\ndata "a_b" "c" {}\n'
    uses = "[local.a, var.v, data.a_b.c.id]"
    for name, text in [
        ("b.tf", f'action "a_b" "c" {{\n  config {{\n    x = {uses}\n  }}\n}}\n'),
        ("b.tf", f'resource "a_b" "d" {{\n  lifecycle {{\n    action_trigger {{\n      condition = {uses} == []\n'
                 '      events = [after_create]\n      actions = [action.a_b.c]\n    }\n  }\n}\naction "a_b" "c" {}\n'),
        ("b.tf.json", json.dumps({"action": {"a_b": {"c": {"config": {"x": f"${{{uses}}}"}}}}})),
    ]:
        files = {"main.tf": declared + 'module "m" {\n  source = "./m"\n}\n', "m/main.tf": "locals {\n  a = 1\n}\n",
                 name: text}
        answer = Sources(root, files).check("-all", "-compact")
        unused = re.findall(r"^(\S+?):.* `(\S+)` is .*not used", answer.stdout + answer.stderr, re.M)
        expect(f"used in {text[:12]}", sorted(unused) == [("m/main.tf", "a"), ("main.tf", "ab")], answer)


def masks(root):
    for value, shown in [
        ('"postgres://u:hunter@h/db"', "postgres://u:...@h/db"), ('"https://hunter@h/x"', "https://...@h/x"),
        ('"pg://u:hun/ter@h"', "pg://u:...@h"), ('"pg://u:hun@ter@h"', "pg://u:...@h"),
        ('"pg://u:hun${path.root}ter@h"', "pg://u:...${path.root}...@h"),
        ('"https://h/?a=b&token=hunter&c=d"', "https://h/?a=b&token=...&c=d"),
        ('"https://h:443/a@b"', "https://h:443/a@b"), ('"ssh://git@h/a"', "ssh://git@h/a"),
        ('{ password = "hunter" }', '{ password = "..." }'), ('"hun7x9k2ter"', '"..."'),
        ('1\n  db_password = "hunter"', 'db_password = "..."'),
    ]:
        project = Sources(root, {"main.tf": f"locals {{\n  a = {value}\n}}\n"})
        diff, snippets = project.check("-all", "-diff"), project.check("-json")
        outputs = [diff.stdout, diff.stderr,
                   str([found["snippet"]["code"] for found in json.loads(snippets.stdout)["diagnostics"]])]
        expect(f"masked: {value}", all(shown in text and not re.search("hun|ter[@&\"]", text) for text in outputs),
               "\n".join(outputs))


def files_that_stay(root):
    call = 'module "m" {\n  source = "%s"\n}\n'
    for data in (".terraform", "data"):
        manifest = json.dumps({"Modules": [{"Key": "m", "Source": "git::https://example.com/m.git",
                                            "Dir": f"{data}/modules/m"}]})
        files = {"main.tf": call % "git::https://example.com/m.git", f"{data}/modules/modules.json": manifest,
                 f"{data}/modules/m/main.tf": QUOTED}
        for argument in (".", f"{data}/modules/m"):
            project = Sources(root, files)
            answer = project.check("-fix", argument, TF_DATA_DIR=data)
            expect(f"{data} from {argument}", project.contents() == files and "installed" in answer.stderr, answer)
    stays(root, "another directory", {"a/main.tf": call % "../m", "m/main.tf": QUOTED}, "outside of", "-fix", "a")
    for comment in ("pravoc:ignore unused-local needed", "tflint-ignore: terraform_unused_declarations"):
        stays(root, comment, {"main.tf": UNUSED.replace("  spare", f"  # {comment}\n  spare")}, "No fix")
    project = Sources(root, {"a.tf": UNUSED})
    project.check("-baseline", "known.json", "-update-baseline")
    project.write("b.tf", UNUSED.replace("spare", "new"))
    answer = project.check("-baseline", "known.json", "-fix")
    expect("the baseline", [project.contents()[name] for name in ("a.tf", "b.tf")] == [UNUSED, ""], answer)
    # Without its quotes, this name starts a `for` expression.
    breaking = 'resource "a_b" "c" {\n  lifecycle {\n    ignore_changes = ["for"]\n  }\n}\n'
    _, answer = fixes_to(root, "a new error", {"a.tf": breaking, "b.tf": QUOTED}, {})
    expect("a new error is told", answer.returncode == 1 and "no file was changed" in answer.stderr, answer)


def links_and_modes(root):
    project = Sources(root, {"shared/a.txt": QUOTED})
    link = project.path / "a.tf"
    link.symlink_to("shared/a.txt")
    link.chmod(0o640)
    with open(link) as reader:
        answer = project.check("-fix")
        expect("a reader keeps the old file", reader.read() == QUOTED != link.read_text(), answer)
    expect("the link and the mode stay", link.is_symlink() and link.stat().st_mode & 0o777 == 0o640, answer)
    project = Sources(root, {"a/main.tf": "", "b/main.tf": QUOTED})
    (project.path / "a/link.tf").symlink_to("../b/main.tf")
    answer = project.check("-fix", "a")
    expect("no fix follows a link out of the directory", project.read("b/main.tf") == QUOTED, answer)


def changed_meanwhile(root):
    """The variable file is a pipe, which holds each check until the test has had its turn."""
    project = Sources(root, {"a.tf": UNUSED, "b.tf": QUOTED})
    pipe = project.path / "values.tfvars"
    os.mkfifo(pipe)

    def serve():
        for _ in range(2):
            with open(pipe, "w"):
                # The next check opens a new pipe, so it cannot be confused with this one.
                os.mkfifo(project.path / "next")
                os.replace(project.path / "next", pipe)
                project.write("b.tf", QUOTED + "# edited\n")

    threading.Thread(target=serve, daemon=True).start()
    answer = project.check("-fix", "-var-file=values.tfvars")
    expect("a file that changes is not overwritten, nor any other", answer.returncode == 1 and
           "has changed" in answer.stderr and project.contents() == {"a.tf": UNUSED, "b.tf": QUOTED + "# edited\n"},
           answer)


def previews(root):
    project, answer = fixes_to(root, "-diff writes nothing", {"main.tf": BEFORE}, {}, "-fix", "-diff")
    expect("-diff alone is the same", project.check("-diff").stdout.split("---")[1] == answer.stdout.split("---")[1]
           and "Would fix" in answer.stderr, answer)
    project.run("-sp1", program=peers.program("patch"), stdin=answer.stdout)
    expect("the diff is the fix", project.contents() == {"main.tf": AFTER}, answer)
    secrets = 'variable "v" { default = "x" }\nlocals {\n  db_password = "hunter2"\n  spare = sensitive(<<E\n' \
              'hunter3\nE\n)\n  other = "zq8Xw3Lp0"\n  shown = "plain"\n}\nprovider "aws" { secret_key = "hunter4" }\n'
    answer = Sources(root, {"main.tf": secrets}).check("-diff")
    expect("secret literals are masked", '-  shown = "plain"' in answer.stdout and 'secret_key = "..."' in answer.stdout
           and not re.search("hunter|zq8", answer.stdout), answer)
    project = Sources(root, {"main.tf": UNUSED})
    expect("-diff is text", project.check("-diff", "-json").returncode == 1, "")
    answer = project.check("-diff", "-baseline", "b.json", "-update-baseline")
    expect("-diff writes no baseline", answer.returncode == 1 and "-update-baseline" in answer.stderr and
           project.contents() == {"main.tf": UNUSED}, answer)
    sarif = json.loads(project.check("-format", "sarif").stdout)
    expect("SARIF has the fix", "remove local" in sarif["runs"][0]["results"][0]["fixes"][0]["description"]["text"], "")
    expect("JSON stays valid", json.loads(project.check("-fix", "-json").stdout)["warning_count"] == 0, "")


def random_locals(root):
    """Exactly the locals that no output needs go; comments, the format and the plan stay."""
    for seed in range(few_in_core(25)):
        chance = random.Random(seed)
        lines, uses = ["locals {"], []
        for i in range(chance.randint(1, 30)):
            uses.append(chance.sample(range(i), min(i, chance.randint(0, 2))))
            items = [f"local.n{j}" for j in uses[i]] + [str(i)]
            lines += chance.choice([[], [], [""], [f"# above {i}"], ["}", "", "locals {"] if i else []])
            end = chance.choice(["]", "]", f"] # at {i}"])
            lines.append(f"n{i} = [" + chance.choice([", ", ",\n"]).join(items) + end)
        needed = set(chance.sample(range(len(uses)), min(len(uses), 2)))
        lines += ["}", "", 'output "o" {', "value = [" + ", ".join(f"local.n{i}" for i in needed) + "]", "}", ""]
        for i in reversed(range(len(uses))):
            needed |= set(uses[i]) if i in needed else set()
        project = Sources(root, {"main.tf": "\n".join(lines)})
        project.run("fmt")
        before, plan = project.contents()["main.tf"], project.run("plan").stdout
        answer = project.check("-fix")
        after = project.contents()["main.tf"]
        expect(f"seed {seed}", set(map(int, re.findall(r"n(\d+) +=", after))) == needed and "\n\n\n" not in after and
               re.findall("#.*", before) == re.findall("#.*", after) and "{\n}" not in after and "o = " in plan and
               project.run("plan").stdout == plan, f"{before}\n{after}\n{answer.stderr}")
        project.run("fmt", "-check")


def body(root):
    for part in (safe_fixes, unsafe_fixes, locals_that_stay, files_that_stay, changed_meanwhile, previews,
                 comments_that_stay, skipped_blocks, masks, links_and_modes, random_locals):
        part(root)


sys.exit(main(body))

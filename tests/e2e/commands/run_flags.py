#!/usr/bin/env python3
"""Options that contradict each other are refused before anything is done, -chdir in each spelling works in the
directory it names, and help says what there is."""
# ctest-labels: golden
import itertools
import json
import os
import pathlib
import subprocess
import sys

from expectations import ONE_RESOURCE, PRAVOC, expect, main


def run(*arguments, cwd=None, **environment):
    return subprocess.run([PRAVOC, *arguments], capture_output=True, text=True, cwd=cwd, stdin=subprocess.DEVNULL,
                          timeout=60, env={**os.environ, "TF_WORKSPACE": "", **environment})


def contradictions(root):
    path = pathlib.Path(root, "contradictions")
    path.mkdir()
    (path / "main.tf").write_text(ONE_RESOURCE)
    assert run("apply", "-auto-approve", cwd=path).returncode == 0
    state = path / "terraform.tfstate"
    before = state.read_text()
    replace = "-replace=terraform_data.a"
    refused = [{"-destroy", "-refresh-only"}, {"-refresh-only", "-refresh=false"}, {"-destroy", replace},
               {"-refresh-only", replace}]
    flags = ["-destroy", "-refresh-only", "-refresh=false", replace]
    for command in ("plan", "apply"):
        for chosen in (set(c) for n in (2, 3, 4) for c in itertools.combinations(flags, n)):
            if not any(pair <= chosen for pair in refused):
                continue
            more = ["-auto-approve"] if command == "apply" else []
            answer = run(command, *sorted(chosen), *more, cwd=path)
            expect(f"{command} {sorted(chosen)} is refused", answer.returncode == 1 and "are mutually exclusive" in
                   answer.stderr and answer.stdout == "" and f"pravoc {command} -help" in answer.stderr, answer)
    for flag in ("-destroy", "-refresh-only", replace):
        answer = run("destroy", flag, "-auto-approve", cwd=path)
        expect(f"destroy {flag} is refused", answer.returncode == 1 and "`destroy` does not accept " + flag.split("=")[0] in
               answer.stderr and answer.stdout == "", answer)
        expect("and not offered", flag.split("=")[0] + " " not in run("destroy", "-help").stdout, answer)
    expect("the state is as it was", state.read_text() == before, answer)
    # What goes together, and what is said to be off.
    for arguments in (["plan", "-destroy", "-refresh=false"], ["plan", "-refresh=false", replace],
                      ["plan", "-destroy=false", "-refresh-only"], ["plan", "-refresh-only=false", replace]):
        answer = run(*arguments, cwd=path)
        expect(" ".join(arguments), answer.returncode == 0, answer)

    # A saved plan is what it is.
    assert run("plan", "-out=p", "-var=v=2", cwd=path).returncode == 0
    for flag, words in (("-destroy", "was not planned with -destroy"), (replace, f"was not planned with {replace}"),
                        ("-refresh-only", "was not planned with -refresh-only")):
        answer = run("apply", flag, "p", cwd=path)
        expect(f"apply {flag} PLAN", answer.returncode == 1 and words in answer.stderr and state.read_text() == before,
               answer)
    assert run("plan", "-out=d", "-destroy", cwd=path).returncode == 0
    answer = run("apply", "-destroy", "d", cwd=path)
    expect("a plan to destroy is one", answer.returncode == 0 and "1 destroyed" in answer.stdout, answer)


def flags_of_scripts(root):
    """What Terraform takes, and calls in scripts have."""
    path = pathlib.Path(root, "scripts")
    (path / "elsewhere").mkdir(parents=True)
    text = ONE_RESOURCE + """
check "c" {
  assert {
    condition     = var.v != 1
    error_message = "it is 1"
  }
}
output "o" {
  value = 1
}
"""
    (path / "main.tf").write_text(text)
    for command in (["plan"], ["apply", "-auto-approve"], ["refresh"]):
        answer = run(*command, "-compact-warnings", "-parallelism=0", cwd=path)
        warnings = [line for line in answer.stderr.splitlines() if line]
        expect(f"{command} with short warnings", answer.returncode == 0 and warnings and all(
            line.startswith("warning: ") and "it is 1" in line and "(main.tf:" in line for line in warnings), answer)
    answer = run("output", "-raw", "-json", "o", cwd=path)
    expect("output has one form", answer.returncode == 1 and answer.stdout == "" and "are mutually exclusive" in answer.stderr,
           answer)
    (path / "main.tf").rename(path / "elsewhere/main.tf")
    answer = run("import", "-config=elsewhere", "-parallelism=2", "-ignore-remote-version", "terraform_data.a", "x", cwd=path)
    expect("import is refused for the object alone", answer.returncode == 1 and "already" in answer.stderr, answer)
    # Modules are where `init` has run, as for Terraform: here, and not beside the configuration.
    source = "git::https://example.com/m.git"
    (path / "elsewhere/main.tf").write_text(f'module "m" {{\n  source = "{source}"\n}}\n')
    for place, name in ((path, "here"), (path / "elsewhere", "there")):
        module = place / ".terraform/modules/m"
        module.mkdir(parents=True)
        (module / "main.tf").write_text(f'resource "terraform_data" "{name}" {{}}\n')
        (module.parent / "modules.json").write_text(json.dumps({"Modules": [
            {"Key": "", "Source": "", "Dir": "."}, {"Key": "m", "Source": source, "Dir": ".terraform/modules/m"}]}))
    for name, code in (("here", 0), ("there", 1)):
        answer = run("import", "-config=elsewhere", f"module.m.terraform_data.{name}", "x", cwd=path)
        expect(f"a module's object that is {name}", answer.returncode == code, answer)


def directories(root):
    path = pathlib.Path(root, "directories")
    for name, value in (("here", 1), ("here/dev", 2)):
        (path / name).mkdir(parents=True)
        (path / name / "main.tf").write_text(f'output "o" {{\n  value = "of {value}"\n}}\n')
    here = path / "here"
    for option in (["-chdir=dev"], ["--chdir=dev"], ["-chdir", "dev"], ["--chdir", "dev"]):
        for arguments in ([*option, "plan"], ["plan", *option]):
            answer = run(*arguments, cwd=here)
            expect(" ".join(arguments), answer.returncode == 0 and "of 2" in answer.stdout, answer)
    answer = run("plan", cwd=here, TF_CLI_ARGS_plan="-chdir dev")
    expect("-chdir of the environment", answer.returncode == 0 and "of 2" in answer.stdout, answer)
    answer = run("-chdir", "dev", "plan", cwd=here, TF_CLI_ARGS_plan="-no-such-option")
    expect("the command is not the directory", "no-such-option" in answer.stderr, answer)
    for arguments, words in ((["plan", "-chdir"], "requires a directory"), (["-chdir=", "plan"], "requires a directory"),
                             (["-chdir", "-no-color", "plan"], "requires a directory"),
                             (["-chdir=dev", "-chdir=dev", "plan"], "can only be specified once"),
                             (["-chdir", "nope", "plan"], "`nope`")):
        answer = run(*arguments, cwd=here)
        expect(" ".join(arguments), answer.returncode == 1 and words in answer.stderr and answer.stdout == "", answer)
    answer = run("-help")
    expect("help shows the form", "-chdir=DIR" in answer.stdout, answer)


def help_of_commands():
    whole = run("-help")
    for arguments in (["help"], []):
        answer = run(*arguments)
        expect(f"{arguments} is the help", answer.returncode == 0 and answer.stdout == whole.stdout, answer)
    listed = whole.stdout.split("Main commands:")[1].splitlines()
    commands = [line.split()[0] for line in listed if line[:2] == "  " and line[2:3].isalpha()]
    expect("the main commands are first", commands[:5] == ["init", "check", "plan", "apply", "destroy"], whole)
    expect("each command is listed once", len(commands) == len(set(commands)), whole)
    expect("lines are short", max(map(len, whole.stdout.splitlines())) <= 100, whole)
    expect("the commands are listed", {"plan", "help", "eval", "version"} <= set(commands), whole)
    for command in commands:
        if command == "help":
            continue
        answer = run("help", command)
        direct = run(command, "-help")
        expect(f"help {command}", answer.returncode == 0 and answer.stdout == direct.stdout
               and f"Usage: pravoc {command}" in answer.stdout, answer)
        expect(f"the form of {command}", not any(form in answer.stdout for form in ("TEXT", "{false}", "UINT", " --")),
               answer)
        expect(f"lines of {command} are short", max(map(len, answer.stdout.splitlines())) <= 100, answer)
    answer = run("help", "ir")
    expect("nothing is lost where lines are broken", "one of parse, lower, mark-propagate, mark-check, fold, unused, advise"
           in " ".join(answer.stdout.split()), answer)
    answer = run("help", "plam")
    expect("help of what is no command", answer.returncode == 1 and "did you mean `plan`?" in answer.stderr, answer)
    answer = run("help", "plan")
    expect("the main options are first", " DIR\n\nMain options:\n  -out=FILE " in answer.stdout, answer)
    expect("options of no group are last", "-parallelism=N" in answer.stdout.partition("Other options:")[2], answer)
    for part in ("-lock=false ", "-refresh=false ", "-out=FILE ", "-var=NAME=VALUE ", "(default: 10)"):
        expect(f"plan has {part}", part in " ".join(answer.stdout.split()), answer)


def small_mistakes(root):
    path = pathlib.Path(root, "mistakes")
    path.mkdir()
    (path / "main.tf").write_text(ONE_RESOURCE)
    for cwd, file, directory in ((path, "main.tf", "."), (root, "mistakes/main.tf", "mistakes")):
        answer = run("check", file, cwd=cwd)
        expect("check of a file names its directory",
               answer.returncode == 1 and f"pass `{directory}` instead" in answer.stdout + answer.stderr, answer)
    answer = run("check", "nope", cwd=path)
    expect("what is not there was not checked", answer.returncode == 1 and answer.stdout == "", answer)
    answer = run("check", "nope", ".", cwd=path)
    expect("what is there was", answer.returncode == 1 and "Checked 1 module," in answer.stdout, answer)
    for value in ("=1", " =1"):
        answer = run("plan", f"-var={value}", cwd=path)
        expect("a variable has a name", answer.returncode == 1 and "there is no name" in answer.stderr
               and "``" not in answer.stderr, answer)
    answer = run("ir", "-only=nope", "-only=v", cwd=path)
    expect("a value that is not there", answer.returncode == 1 and "no value named `%nope`" in answer.stderr
           and "%v" in answer.stdout and "`%v`" not in answer.stderr, answer)
    for expression, value in (("-(2-1)", "-1"), ("-1", "-1"), ("-var.v", "-1"), ("-length([1, 2])", "-2"),
                              ("--1", "1"), ("- 1", "-1")):
        for arguments in ([expression], [expression, "-no-color"], ["-var", "v=1", expression]):
            answer = run("eval", *arguments, cwd=path)
            expect(f"eval {arguments}", answer.returncode == 0 and answer.stdout == value + "\n", answer)
    answer = run("eval", "-jsn", "1", cwd=path)
    expect("an option with a mistake is one", answer.returncode == 1 and "-jsn" in answer.stderr, answer)

    lines = run("explain").stdout.splitlines()
    ids = [line.split()[0] for line in lines]
    expect("explain has a title for each id", len(ids) > 200 and all(
        len(line.split()) > 2 and line.split()[1] != line.split()[0] for line in lines), run("explain"))


def lint(root):
    path = pathlib.Path(root, "lint")
    path.mkdir()
    (path / "main.tf").write_text(ONE_RESOURCE + 'variable "unused" {\n  default = 1\n}\n'
                                  'variable "e" {\n  default   = "x"\n  ephemeral = true\n}\n'
                                  'resource "terraform_data" "c" {\n  lifecycle {\n    precondition {\n'
                                  '      condition     = var.e != ""\n      error_message = "not ${var.e}"\n    }\n  }\n}\n')
    answer = run("check", "-all", cwd=path)
    expect("check has lint", all(f"[{i}]" in answer.stderr for i in ("unused-variable", "ephemeral-in-message")), answer)
    answer = run("validate", cwd=path)
    expect("validate, too", "[unused-variable]" in answer.stderr, answer)
    for arguments in (["plan", "-out=p"], ["apply", "p"], ["apply", "-auto-approve", "-var=v=2"],
                      ["destroy", "-auto-approve"]):
        answer = run(*arguments, cwd=path)
        expect(f"{arguments[0]} has none", answer.returncode == 0 and answer.stderr == "", answer)
    (path / "x.auto.tfvars").write_text("nobody = 1\n")
    answer = run("plan", cwd=path)
    expect("what concerns the run is said", "[undeclared-variable-value]" in answer.stderr
           and answer.stderr.count("warning:") == 1, answer)


def init_of_faults(root):
    path = pathlib.Path(root, "init")
    (path / "m").mkdir(parents=True)
    (path / "m" / "main.tf").write_text('output "o" {\n  value = var.no\n}\n')
    main = path / "main.tf"
    manifest = path / ".terraform" / "modules" / "modules.json"
    call = 'module "m" {\n  source = "./m"\n  nope   = 1\n}\n'
    main.write_text(call + 'output "o" {\n  value = var.nope\n}\n')
    answer = run("init", cwd=path)
    expect("faults of others are not init's", answer.returncode == 0 and "error" not in answer.stderr
           and '"Dir":"m"' in manifest.read_text() and "has errors" in answer.stdout, answer)
    expect("validate has them", "[unknown-module-argument]" in run("validate", cwd=path).stderr, answer)
    for text, words in ((call + "output {{\n", "error:"), (call + 'output "o" {\n}\n', "[missing-argument]"),
                        (call + 'resource "terraform_data" "x" {\n  lifecycle {\n    nope = 1\n  }\n}\n', "[unknown-argument]"),
                        ('module "m" {\n  source = "./n"\n}\n', "module-directory-missing"),
                        (call + 'module "n" {\n  source = var.x\n}\n', "error:"), ('module "n" {\n}\n', "error:"),
                        ('terraform {\n  required_version = ">= 99"\n}\n', "unsupported-version")):
        main.write_text(text)
        manifest.unlink(missing_ok=True)
        answer = run("init", cwd=path)
        expect(f"{text} keeps init from it", answer.returncode == 1 and words in answer.stderr
               and not manifest.exists(), answer)


def empty_and_repeated(root):
    """What unset variables of a shell, and TF_CLI_ARGS, make of a command line."""
    path = pathlib.Path(root, "empty-values")
    path.mkdir()
    (path / "main.tf").write_text('resource "terraform_data" "a" {}\nresource "terraform_data" "b" {}\n')
    assert run("apply", "-auto-approve", cwd=path).returncode == 0
    state = path / "terraform.tfstate"
    before = state.read_text()
    for arguments in (["destroy", "-auto-approve="], ["apply", "-auto-approve", "-destroy="],
                      ["destroy", "-target=", "-auto-approve"], ["destroy", "-auto-approve", "-target", ""],
                      ["destroy", "-auto-approve", "-target={}"], ["destroy", "-auto-approve", "-target=[]"],
                      ["state", "rm", "-dry-run=", "terraform_data.a"], ["plan", "-out=./terraform.tfstate"]):
        answer = run(*arguments, cwd=path)
        expect(f"{arguments} is refused", answer.returncode == 1 and state.read_text() == before, answer)
    answer = run("destroy", "-auto-approve", cwd=path, TF_CLI_ARGS="-backup 'b -target=terraform_data.a")
    expect("an open quote is refused", "TF_CLI_ARGS has an unclosed quote" in answer.stderr and state.read_text() == before, answer)
    answer = run("plan", cwd=path, TF_CLI_ARGS="-out=general", TF_CLI_ARGS_plan="-out=default")
    expect("the general variable wins", (path / "general").exists(), answer)
    answer = run("plan", "-out=typed", "-parallelism=3", cwd=path, TF_CLI_ARGS_plan="-out=default -parallelism=2")
    expect("what is typed wins", (path / "typed").exists() and not (path / "default").exists(), answer)
    (path / "link").symlink_to("typed")
    answer = run("plan", "-destroy", "-out=link", cwd=path)
    expect("a plan is written through a link", "2 to destroy" in run("show", "typed", cwd=path).stdout, answer)
    answer = run("destroy", "-auto-approve", "-backup=", "-target=terraform_data.a", cwd=path)
    expect("an empty value takes no other option", run("state", "list", cwd=path).stdout == "terraform_data.b\n", answer)


def json_without_extension(root):
    path = pathlib.Path(root, "json-values")
    path.mkdir()
    (path / "main.tf").write_text('variable "x" {}\noutput "x" { value = var.x }\n')
    for dialect, name, is_json in (("opentofu", "v", True), ("opentofu", "v.tfvars", False), ("terraform", "v", False)):
        (path / name).write_text(' {"x": "given"}')
        answer = run("plan", f"-dialect={dialect}", f"-var-file={name}", cwd=path)
        expect(f"JSON in `{name}` for {dialect}", ('x = "given"' in answer.stdout) == is_json, answer)


def everything(root):
    json_without_extension(root)
    empty_and_repeated(root)
    contradictions(root)
    flags_of_scripts(root)
    directories(root)
    small_mistakes(root)
    lint(root)
    init_of_faults(root)
    help_of_commands()


if __name__ == "__main__":
    sys.exit(main(everything))

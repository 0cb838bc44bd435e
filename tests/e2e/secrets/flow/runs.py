"""What pravoc says of a configuration, and what happens when it runs."""
import json
import os
import pathlib
import re
import subprocess

import canaries
from commands import command_lines
from configurations import VARIABLES, assignments

EPHEMERAL = [name for name, (_, flags, value) in VARIABLES.items() if "ephemeral" in flags and value is not None]
EPHEMERAL += ["maybe", "result", "private"]
SENSITIVE = [name for name, (_, flags, _) in VARIABLES.items() if flags == "sensitive"] + ["kept"]
# What says at run time that a value is where it must not be.
VIOLATION = re.compile(r"\[ephemeral-(?!stored)[a-z-]*\]|internal error: ")
IN_EPHEMERALS = canaries.Search(EPHEMERAL)
IN_SENSITIVES = canaries.Search(SENSITIVE)
ENVIRONMENT = {**{k: v for k, v in os.environ.items() if not k.startswith("TF_")}, "SAFE_SECRET": canaries.secret("result"),
               "SAFE_PRIVATE": canaries.secret("private"), "JUDGE_MARKS": "1", "TF_IN_AUTOMATION": "1"}
# No object satisfies it, so the refusal quotes whatever it may.
POLICY = """@pravo(policy)
resource_changes: [...{change: after: [string]: 0}]
output_changes: [string]: after: 0
"""
TEST = """run "fails" {
  assert {
    condition     = jsonencode(%s) == ""
    error_message = "it is ${jsonencode(%s)}"
  }
}
"""
ENCRYPTION = """terraform {
  encryption {
    key_provider "external" "k" { command = ["./${jsonencode(%s)}"] }
    method "aes_gcm" "m" { keys = key_provider.external.k }
    state { method = method.aes_gcm.m }
  }
}
"""


def write(configuration, directory):
    """Writes the files of a configuration; their lines, by path."""
    texts, lines = configuration.files()
    for name, text in texts.items():
        path = pathlib.Path(directory, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    return lines


def check(program, root, names):
    """The errors that `check` has for configurations in directories below `root`, by directory: (file, line, code, message)."""
    answer = subprocess.run([program, "check", "-json", *names], cwd=root, capture_output=True, text=True, timeout=600,
                            stdin=subprocess.DEVNULL, env=ENVIRONMENT)
    found = {name: [] for name in names}
    for diagnostic in json.loads(answer.stdout)["diagnostics"]:
        possible = diagnostic.get("code", "").startswith("sensitive-in-") and diagnostic["code"] != "sensitive-in-message"
        if diagnostic["severity"] != "error" and not possible and "a plan fails only" not in json.dumps(diagnostic):
            continue
        place = diagnostic.get("range", {"filename": "", "start": {"line": 0}})
        name, _, file = place["filename"].partition("/")
        found[name].append((file, place["start"]["line"], diagnostic.get("code", ""), diagnostic["summary"]))
    return found


def calm(lines, errors):
    """Puts something harmless where errors are. False: somewhere there is nothing to put."""
    done = True
    for file, number in {(file, number) for file, number, _, _ in errors}:
        done &= number > 0 and lines[file][number - 1].calm()
    return done


def prints_stored_values(arguments):
    """Documents for programs hold sensitive values, as Terraform's do."""
    return "pull" in arguments or (arguments[0] in ("show", "test") and "-json" in arguments)


class Fault(Exception):
    """Something that must not happen."""


class Runs:
    """One configuration that `check` accepts, planned and applied with each assignment in turn."""

    def __init__(self, program, directory, values):
        self.program = program
        self.directory = pathlib.Path(directory)
        self.values = values
        self.good = 0

    def run(self, *arguments):
        answer = subprocess.run([self.program, *arguments], cwd=self.directory, capture_output=True, timeout=120,
                                stdin=subprocess.DEVNULL, env=ENVIRONMENT)
        output = answer.stdout + answer.stderr
        text = output.decode(errors="replace")
        what = " ".join(arguments)
        # Commands that run nothing repeat the warnings of `check`.
        text = text if arguments[0] in ("plan", "apply") else re.sub(r"(?m)^warning: .*", "", text)
        if answer.returncode not in (0, 3 if arguments[0] == "fmt" else 1) or VIOLATION.search(text):
            raise Fault(f"{what}: exit {answer.returncode}: {text[-3000:]}")
        self.search(f"{what}: the output", output, IN_EPHEMERALS)
        if not prints_stored_values(arguments):
            self.search(f"{what}: the output", output, IN_SENSITIVES)
        for file in self.directory.rglob("*"):
            if file.is_file() and file.suffix not in (".tf", ".tfvars"):
                self.search(f"{what}: {file.relative_to(self.directory)}", file.read_bytes(), IN_EPHEMERALS)
        return answer.returncode == 0

    @staticmethod
    def search(what, data, search):
        for name in search.found(data):
            # The context is no secret: these are random letters.
            raise Fault(f"{what} has the secret `{name}`: {data[-3000:].decode(errors='replace')}")

    def everything(self):
        """Raises a Fault, or says how many assignments could be applied."""
        for number, values in enumerate(self.values):
            file = self.directory / f"{number}.tfvars"
            file.write_text("".join(f"{name} = {json.dumps(value)}\n" for name, value in values.items()))
            given = f"-var-file={file.name}"
            if number == 0:
                if self.run("plan", "-no-color", "-out=saved.tfplan", given):
                    self.run("show", "-json", "saved.tfplan")
                    if not self.run("show", "-html", "saved.tfplan"):
                        raise Fault("show -html fails")
                    self.good += self.run("apply", "-no-color", given, "saved.tfplan")
            else:
                more = {1: ["-json"], 2: ["-eager-ephemeral"], 3: ["-lazy-ephemeral"]}.get(number, [])
                self.good += self.run("apply", "-no-color", "-auto-approve", *more, given)
        return self.good

    def every_command(self):
        """After everything(): all commands, then a policy and a key provider that fail on the variables."""
        (self.directory / "0.tfvars").rename(self.directory / "terraform.tfvars")
        variables = "[" + ", ".join(f"var.{name}" for name in self.values[0]) + "]"
        (self.directory / "a.tftest.hcl").write_text(TEST % (variables, variables))
        listed = subprocess.run([self.program, "state", "list"], cwd=self.directory, capture_output=True, text=True,
                                env=ENVIRONMENT).stdout.splitlines()
        for line in command_lines(listed[0] if listed else "terraform_data.none", variables):
            self.run(*line)
        for name, text in (("policy/p.cue", POLICY), ("encryption.tf", ENCRYPTION % variables)):
            (self.directory / name).parent.mkdir(exist_ok=True)
            (self.directory / name).write_text(text)
            planned = self.run("plan")
            self.run("plan", "-json")
            if planned and name == "encryption.tf":
                raise Fault("a plan succeeds without its key")


def declared(configuration, values):
    """What of an assignment the configuration has variables for."""
    return {name: value for name, value in values.items() if configuration.mentions(f'variable "{name}" {{')}


def values_of(seed, number, configuration):
    return [declared(configuration, values) for values in assignments(seed, number, canaries.secret)]

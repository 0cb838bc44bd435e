"""Terraform's word on many configurations at once: each is a module of one root, which gives it its variables.

Planning them one by one would take a second each. As modules they may do what they may as roots, but for provider blocks, which
are left out: nothing is refused there. Configurations with faults of another kind are taken out, since Terraform plans nothing
as long as there is one.
"""
import json
import os
import pathlib
import platform
import re
import shutil
import subprocess

import canaries

import peers

SYSTEM = "linux_" + {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())
PROGRAM = "terraform-1.15"
ABOUT_EPHEMERAL = re.compile(r"ephemeral (value|output|variable)|(value|output)s? .*\bephemeral\b", re.IGNORECASE)
# What Terraform refuses and docs/reference/marks.md argues with: the message of a condition that fails, which pravoc withholds.
ARGUED = re.compile(r"Error message refers to ephemeral values", re.IGNORECASE)


def terraform():
    """The path of the version that is compared with, or None."""
    return peers.optional(PROGRAM)


class Batch:
    """`configurations` are texts of files by path, by name."""

    def __init__(self, directory, configurations, plugin):
        self.work = pathlib.Path(directory, "work")
        self.work.mkdir(parents=True)
        self.names = set(configurations)
        self.variables = {}
        for name, files in configurations.items():
            for file, text in files.items():
                path = self.work / name / file
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(text)
        package = pathlib.Path(directory, "mirror/registry.terraform.io/hashicorp/safe/1.0.0", SYSTEM)
        package.mkdir(parents=True)
        shutil.copy2(plugin, package / "terraform-provider-safe_v1.0.0")
        settings = pathlib.Path(directory, "settings.tfrc")
        settings.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{directory}/mirror"\n  }}\n}}\n')
        self.environment = {**{k: v for k, v in os.environ.items() if not k.startswith("TF_")},
                            "TF_CLI_CONFIG_FILE": str(settings), "CHECKPOINT_DISABLE": "1", "TF_IN_AUTOMATION": "1",
                            "GOGC": "800",  # with the default, garbage collection takes a third of Terraform's time
                            "SAFE_SECRET": canaries.secret("result"), "SAFE_PRIVATE": canaries.secret("private")}

    def write(self, values):
        """The root, with the values that each configuration gets."""
        lines = []
        for name in sorted(self.names):
            lines += [f'module "{name}" {{', f'  source = "./{name}"',
                      *(f"  {key} = {json.dumps(value)}" for key, value in values[name].items()), "}"]
        (self.work / "main.tf").write_text("\n".join(lines) + "\n")

    def run(self, *arguments):
        return subprocess.run([terraform(), *arguments], cwd=self.work, capture_output=True, text=True, timeout=1200,
                              stdin=subprocess.DEVNULL, env=self.environment)

    def refused(self, diagnostics):
        """What is refused for ephemeral values: message by name. The names of others with errors."""
        about, others = {}, set()
        for diagnostic in diagnostics:
            if diagnostic["severity"] != "error":
                continue
            name = diagnostic.get("range", {}).get("filename", "").partition("/")[0]
            words = f"{diagnostic['summary']}: {diagnostic.get('detail', '')}"
            if ABOUT_EPHEMERAL.search(words):
                if not ARGUED.search(words):
                    about.setdefault(name, f"{diagnostic['range']['filename']}:{diagnostic['range']['start']['line']}: {words}")
            others.add(name)
        return about, others

    def refusals(self, assignments):
        """By name, what Terraform has against the use of ephemeral values under one of the assignments: each is values of
        variables by the configuration's name."""
        self.write(assignments[0])
        answer = self.run("init", "-input=false", "-no-color")
        if answer.returncode:
            raise RuntimeError(f"terraform init: {answer.stdout}{answer.stderr}")
        found = {}
        while self.names:
            about, others = self.refused(json.loads(self.run("validate", "-json").stdout)["diagnostics"])
            found |= about
            if not others:
                break
            if not others & self.names:
                raise RuntimeError(f"terraform validate: errors elsewhere: {others}")
            self.names -= others
            self.write(assignments[0])
        self.planned = len(self.names)
        for values in assignments:
            self.write(values)
            lines = [json.loads(line) for line in self.run("plan", "-json", "-input=false").stdout.splitlines()]
            found |= self.refused([line["diagnostic"] for line in lines if line["type"] == "diagnostic"])[0]
        return found

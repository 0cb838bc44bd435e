#!/usr/bin/env python3
# ctest-labels: golden aws core services
# ctest-timeout: 1800
"""What `check` and `validate` say of arguments and blocks, beside what Terraform 1.15.5 said of the same providers.

    run_schemas.py [CASE...]             compares with the answers in schemas/*.txt
    run_schemas.py --record [CASE...]    asks terraform, and writes its answers into the files

`shapes.txt` is about terraform-provider-fake with the schemas of tests/support/schemas/server.json; `aws.txt` about
hashicorp/aws, for which a filesystem mirror is needed (TF_PLUGIN_MIRROR).

A case is `=== NAME`, the text of main.tf, perhaps other files, and below `--- terraform` the places of errors. Words
behind the name say more:

    provider   the provider itself refuses the configuration, so `check` finds nothing
    strict     Terraform accepts what `check` refuses, or finds it only at plan; a line `--- because` argues it
    structure  with `strict`: no plan accepts it, so `validate` refuses it too
    dormant    a missing attribute in code that may not run, of which both commands warn
"""
import concurrent.futures
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys

import peers
from expectations import PRAVOC, expect, main, plugin_mirror

HERE = pathlib.Path(__file__).resolve().parent
SYSTEM = "linux_amd64" if os.uname().machine == "x86_64" else "linux_arm64"


class Case:
    def __init__(self, header, text):
        self.name, *self.words = header.split()
        parts = re.split(r"^--- (.*)\n", text, flags=re.M)
        self.files = {"main.tf": parts[0].strip("\n") + "\n"}
        self.answer = self.because = None
        for title, body in zip(parts[1::2], parts[2::2]):
            if title.startswith("file "):
                self.files[title[5:]] = body.strip("\n") + "\n"
            elif title == "terraform":
                self.answer = [line for line in body.splitlines() if line]
            elif title.startswith("because "):
                self.because = title[8:]

    def text(self):
        out = "=== " + " ".join([self.name, *self.words]) + "\n"
        for name, text in self.files.items():
            out += text if name == "main.tf" else f"--- file {name}\n{text}"
        if self.because:
            out += f"--- because {self.because}\n"
        return out + "--- terraform\n" + "".join(line + "\n" for line in self.answer)

    def write(self, directory):
        directory.mkdir()
        for name, text in self.files.items():
            (directory / name).parent.mkdir(exist_ok=True)
            if text.strip():
                (directory / name).write_text(text)


def read_cases(path):
    parts = re.split(r"^=== (.*)\n", path.read_text(), flags=re.M)
    return [Case(header, text) for header, text in zip(parts[1::2], parts[2::2])]


def places(answer):
    """Errors as FILE:LINE:COLUMN, and a few words."""
    out = []
    for d in answer["diagnostics"]:
        if d["severity"] != "error":
            continue
        start = (d.get("range") or {}).get("start", {})
        name = (d.get("range") or {}).get("filename", "-")
        out.append((f"{name}:{start.get('line', 0)}:{start.get('column', 0)}", d["summary"]))
    return sorted(set(out))


class Suite:
    """The cases about one provider, each in a directory of its own that shares what `init` has installed."""

    def __init__(self, base, name, provider, mirror, **variables):
        self.path = pathlib.Path(base, name)
        self.path.mkdir()
        settings = self.path / "settings.tfrc"
        settings.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{mirror}"\n  }}\n}}\n')
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "AWS_"))}
        self.environment |= {"PRAVO_CACHE_DIR": str(self.path / "cache"), "TF_CLI_CONFIG_FILE": str(settings),
                             "CHECKPOINT_DISABLE": "1"} | variables
        self.installed = self.path / "installed"
        self.installed.mkdir()
        (self.installed / "main.tf").write_text(
            f'terraform {{\n  required_providers {{\n    {provider} = {{ source = "hashicorp/{provider}" }}\n  }}\n}}\n')
        answer = self.run(self.installed, PRAVOC, "init")
        expect(f"{name}: init", answer.returncode == 0, answer)
        self.file = HERE / "schemas" / f"{name}.txt"
        self.cases = read_cases(self.file)

    def run(self, directory, *command):
        return subprocess.run(command, cwd=directory, env=self.environment, capture_output=True, text=True,
                              stdin=subprocess.DEVNULL, timeout=600)

    def place(self, case):
        directory = self.path / case.name
        case.write(directory)
        shutil.copy(self.installed / "main.tf", directory / "versions.tf")
        shutil.copy(self.installed / ".terraform.lock.hcl", directory)
        (directory / ".terraform").mkdir()
        (directory / ".terraform/providers").symlink_to(self.installed / ".terraform/providers")
        return directory

    def record(self, case):
        directory = self.place(case)
        if len(case.files) > 1:
            self.run(directory, peers.program("terraform-1.15"), "get")
        run = self.run(directory, peers.program("terraform-1.15"), "validate", "-json")
        case.answer = [f"{place} {summary}" for place, summary in places(json.loads(run.stdout))]

    def compare(self, case):
        directory = self.place(case)
        if any(name.endswith("/main.tf") for name in case.files):
            self.run(directory, PRAVOC, "get")
        wanted = {line.split(" ", 1)[0] for line in case.answer}
        for command in ("check", "validate"):
            run = self.run(directory, PRAVOC, command, "-json")
            answer = json.loads(run.stdout)
            found = {place for place, _ in places(answer)}
            what = f"{self.file.name}: {case.name}: {command}"
            shown = f"terraform: {case.answer}\n  pravoc:    {places(answer)}"
            expect(f"{what} knows the provider", "unknown_providers" not in answer, shown)
            if "dormant" in case.words:
                warned = [d["severity"] for d in answer["diagnostics"] if d["code"] == "no-such-attribute"]
                expect(f"{what} warns of it", warned == ["warning"], answer)
            if "strict" in case.words and (command == "check" or "structure" in case.words):
                expect(f"{what} refuses it", found, shown)
            elif "provider" in case.words and command == "check":
                expect(f"{what} finds nothing", not found, shown)
            else:
                expect(f"{what} has Terraform's errors", self.same(case, wanted, found), shown)

    @staticmethod
    def same(case, wanted, found):
        """Terraform shows the `{` of a block where it cannot find what a provider speaks of; pravoc may know better."""
        if wanted == found:
            return True
        coarse = {place for place in wanted - found
                  if case.files[place.rsplit(":", 2)[0]].splitlines()[int(place.split(":")[1]) - 1].endswith("{")}
        return bool(found) and wanted - found == coarse and (bool(coarse) or not found - wanted)


def suites(base):
    plugin = os.environ.get("FAKE_PLUGIN")
    if plugin and pathlib.Path(plugin).exists():
        mirror = pathlib.Path(base, "mirror")
        package = mirror / "registry.terraform.io/hashicorp/fake/1.0.0" / SYSTEM
        package.mkdir(parents=True)
        shutil.copy2(plugin, package / "terraform-provider-fake_v1.0.0")
        yield Suite(base, "shapes", "fake", mirror, FAKE_SCHEMAS=str(HERE.parents[2] / "support/schemas/server.json"))
    if not peers.enabled("services"):
        return
    if plugin_mirror():
        yield Suite(base, "aws", "aws", plugin_mirror())
    else:
        print("skipped: aws.txt, since there is no mirror with hashicorp/aws (TF_PLUGIN_MIRROR)")


def run(base):
    arguments = sys.argv[1:]
    record = "--record" in arguments
    chosen = [a for a in arguments if a != "--record"]
    for suite in suites(base):
        cases = [case for case in suite.cases if not chosen or case.name in chosen]
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            list(pool.map(suite.record if record else suite.compare, cases))
        if record:
            suite.file.write_text("\n".join(case.text() for case in suite.cases))


if __name__ == "__main__":
    raise SystemExit(main(run))

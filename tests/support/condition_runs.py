"""Compares runs of the programs of condition_programs.py with `cue export`."""
import collections
import json
import pathlib
import shutil
import sys

import condition_programs
import harness
import soak
from harness import SOURCE, Project, expect, peers
from recordings import Recording
from spec_directory import Directory

RECORDED_SEEDS = 150
RECORDING = Recording(SOURCE / "tests/e2e/cue/conditions.json", "cue")
PROVIDERS = "cue.mod/pkg/pravo.dev/providers"


def oracle(directory, seed, program):
    """`encoded` with constants in place of the pending values; None for an error."""
    def ask(cue):
        files = json.dumps({"text": program.text, "words": program.words})
        project = Project(directory, {
            "main.cue": program.source,
            "cue.mod/module.cue": 'module: "example.test"\nlanguage: version: "v0.16.0"\n',
            "cue.mod/pkg/pravo.dev/pravo/pravo.cue":
                f'package pravo\n#Env: {{name: string, value: "{program.text}"}}\n#Output: value: _\n',
            f"{PROVIDERS}/hashicorp/local/local.cue":
                f"package local\n#Provider: #Data: local_file: {{filename: string, content: {files}[filename]}}\n",
            f"{PROVIDERS}/terraform.io/builtin/terraform/terraform.cue":
                'package terraform\n#Provider: #Resource: terraform_data: {input?: _, output: "blue"}\n'})
        answer = project.run("export", program=cue, code=None, CUE_REGISTRY="none")
        return json.loads(answer.stdout)["encoded"] if answer.returncode == 0 else None

    if seed >= RECORDED_SEEDS:
        return ask(peers.program("cue"))
    return RECORDING.answer(f"{seed:03}", [program.source, program.text, program.words], ask)


def state_of(project):
    return {file.name: file.read_bytes() for file in (project.path / "pravo.state").rglob("*.cue")}


def run(project, program):
    if program.mode != "saved":
        return project.apply(*program.mode.split(), code=None, TEXT=program.text)
    planned = project.run("plan", "-out=saved", code=None, TEXT=program.text)
    return planned if planned.returncode != 0 else project.run("apply", "saved", code=None, TEXT=program.text)


def compare(directory, seed):
    program = condition_programs.generate(seed)
    expected = oracle(directory / "oracle", seed, program)
    shutil.rmtree(directory / "run", ignore_errors=True)
    project = Directory(shutil.copytree(directory / "applied", directory / "run"))
    project.write({"main.cue": program.source, "text": program.text, "words": program.words})
    before = state_of(project)
    done = run(project, program)
    if expected is None or done.returncode != 0:
        expect(f"{program.summary} stops before any change", done.returncode == 1 and state_of(project) == before, done)
        if expected is not None:
            print(f"refused: {program.summary}: {done.stderr[done.stderr.find('error'):].splitlines()[:1]}")
        return "error" if expected is None else "refused"
    if "-destroy" in program.mode:
        expect(f"{program.summary} destroys", "note" not in project.run("state", "list").stdout.split(), done)
    elif program.mode != "-refresh-only":
        actual = project.json("output", "-json")["result"]["value"]
        expect(f"{program.summary} gives {expected}", actual == expected, actual)
    return "value"


def main(count, first):
    """The command line may give another count and first seed."""
    count = int(sys.argv[1]) if len(sys.argv) > 1 else count
    first = int(sys.argv[2]) if len(sys.argv) > 2 else first

    def body(directory):
        applied = Directory(pathlib.Path(directory) / "applied")
        applied.write({"main.cue": condition_programs.specification(), "text": "blue", "words": "blue"})
        applied.apply(TEXT="blue")
        expect("the state has records", state_of(applied), "")
        outcomes = collections.Counter(compare(pathlib.Path(directory), seed) for seed in range(first, first + count))
        print(", ".join(f"{name}: {outcomes[name]}" for name in ("value", "error", "refused")))
        expect("many programs have a value, many an error, and few are refused",
               count < 100 or soak.is_round()
               or min(outcomes["value"], outcomes["error"]) > count // 5 >= 4 * outcomes["refused"], "")

    return harness.main(body)

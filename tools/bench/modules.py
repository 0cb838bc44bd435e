#!/usr/bin/env python3
"""Measures the life of real root modules with hashicorp/aws against moto_server: pravoc, Terraform 1.15, OpenTofu and
a bare client, which repeats pravoc's recorded provider calls and does nothing else.

Each DIR is copied with the local modules that it calls, and gets a local backend. Providers come from the peers'
mirror (`tools/dev peers`). The programs take turns, each from empty caches and an empty cloud. A cell has the median
processor seconds, with those of the provider, and the elapsed seconds in brackets.
"""
import argparse
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "tests/support"))
sys.dont_write_bytecode = True
import peers  # noqa: E402
from aws_server import Server  # noqa: E402
from execution import Failed, Run, execute  # noqa: E402
from report import medians, print_table, ratio, seconds  # noqa: E402

AWS = "registry.terraform.io/hashicorp/aws"
# The first plan pays for whatever `init` has not cached.
STEPS = {
    "init": ["init"],
    "first plan": ["plan"],
    "plan": ["plan", "-out=saved"],
    "apply": ["apply", "saved"],
    "plan, no changes": ["plan"],
    "destroy": ["apply", "-destroy", "-auto-approve"],
}
REPLAYED = list(STEPS)[2:]
Figures = dict[str, dict[str, dict[str, float]]]  # by step, program and measure


def local_modules(root: pathlib.Path) -> set[pathlib.Path]:
    """The root and the directories that it reaches through relative sources."""
    found, pending = {root}, [root]
    while pending:
        directory = pending.pop()
        for file in directory.glob("*.tf"):
            for source in re.findall(r'\bsource\s*=\s*"(\.\.?(?:/[^"]*)?)"', file.read_text(errors="replace")):
                called = (directory / source).resolve()
                if called.is_dir() and called not in found:
                    found.add(called)
                    pending.append(called)
    return found


class Contender:
    """One program with a fresh copy of a module and empty caches."""

    def __init__(self, options: argparse.Namespace, server: Server, root: pathlib.Path, home: pathlib.Path) -> None:
        self.options, self.home = options, home
        shutil.rmtree(home, ignore_errors=True)
        top = pathlib.Path(os.path.commonpath(list(local_modules(root))))
        shutil.copytree(top, home / "source", ignore=shutil.ignore_patterns(".git", ".terraform*", "*.tfstate*"))
        self.directory = home / "source" / root.relative_to(top)
        (self.directory / "zz_bench_override.tf").write_text('terraform {\n  backend "local" {}\n}\n')
        # With a home of its own, the provider finds no real credentials.
        self.environment = peers.environment("aws") | {
            "HOME": str(home), "XDG_CACHE_HOME": str(home / "cache"), "PRAVO_CACHE_DIR": str(home / "cache"),
            "TF_IN_AUTOMATION": "1", "TF_INPUT": "0", "AWS_ENDPOINT_URL": server.url, "AWS_REGION": "eu-west-1",
            "AWS_ACCESS_KEY_ID": "bench", "AWS_SECRET_ACCESS_KEY": "bench"}
        server.reset()

    def run(self, words: list[str], **variables: str) -> Run:
        try:
            run = execute(words, self.directory, self.environment | variables, self.options.timeout)
        except Failed as failure:
            raise Failed(f"{os.path.basename(words[0])} {words[1]}: {failure}") from None
        if run.over:
            raise Failed(f"{os.path.basename(words[0])} {words[1]} took over {self.options.timeout:g} s")
        return run

    def instances(self) -> int:
        state = json.loads((self.directory / "terraform.tfstate").read_text())
        return sum(len(resource["instances"]) for resource in state["resources"] if resource["mode"] == "managed")

    def barerun(self, command: str, calls: pathlib.Path) -> list[str]:
        provider = self.home / "provider.json"
        executable = max(peers.MIRROR.glob(f"{AWS}/*/*/terraform-provider-aws*"))
        provider.write_text(json.dumps({"address": AWS, "executable": str(executable)}))
        return [self.options.barerun, command, str(provider), str(calls)]


def record(contender: Contender, recordings: dict[str, pathlib.Path]) -> int:
    """Records pravoc's provider calls in each step. Returns the number of objects that the module creates."""
    pravoc, objects = contender.options.pravoc, 0
    contender.run([pravoc, "init"])
    for step, calls in recordings.items():
        with subprocess.Popen(contender.barerun("record", calls), env=contender.environment, text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE) as proxy:
            assert proxy.stdout is not None
            contender.run([pravoc, *STEPS[step]], TF_REATTACH_PROVIDERS=proxy.stdout.readline())
        if proxy.returncode != 0:
            raise Failed(f"the calls of `{step}` could not be recorded")
        if step == "apply":
            objects = contender.instances()
    return objects


def measure(options: argparse.Namespace, server: Server, root: pathlib.Path, work: pathlib.Path) -> tuple[int, Figures]:
    recordings = {step: work / f"calls-{number}" for number, step in enumerate(REPLAYED)}
    objects = record(Contender(options, server, root, work / "home"), recordings)
    programs = {"pravoc": options.pravoc, "Terraform": options.terraform, "OpenTofu": options.tofu}
    runs: dict[str, dict[str, list[Run]]] = {step: {} for step in STEPS}
    for _ in range(options.repeats):
        bare = Contender(options, server, root, work / "home")
        for step, calls in recordings.items():
            runs[step].setdefault("bare", []).append(bare.run(bare.barerun("replay", calls)))
        for name, program in programs.items():
            if program == "none":
                continue
            contender = Contender(options, server, root, work / "home")
            for step, words in STEPS.items():
                runs[step].setdefault(name, []).append(contender.run([program, *words]))
                expected = {"apply": objects, "destroy": 0}.get(step)
                if expected is not None and contender.instances() != expected:
                    raise Failed(f"{name} has {contender.instances()} objects after `{step}`, not {expected}")
    return objects, {step: {name: medians(each) for name, each in by_name.items()} for step, by_name in runs.items()}


def report(figures: Figures) -> None:
    names = ["bare", "pravoc", "Terraform", "OpenTofu"]
    ratios = [("pravoc", "bare"), ("Terraform", "pravoc"), ("OpenTofu", "pravoc")]
    print_table(["Step", *names, *(f"{a} / {b}" for a, b in ratios)], [
        [step,
         *(f"{seconds(of[name]['cpu'])} ({seconds(of[name]['wall'])})" if name in of else "-" for name in names),
         *(f"{ratio(of[a], of[b], 'cpu'):.2f}" if a in of and b in of else "-" for a, b in ratios)]
        for step, of in figures.items()])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--barerun", required=True, help="the program")
    parser.add_argument("--terraform", help="the program (default: the peer), or `none`")
    parser.add_argument("--tofu", help="the program (default: the peer), or `none`")
    parser.add_argument("--repeats", type=int, default=3, help="runs of each step (default 3)")
    parser.add_argument("--timeout", type=float, default=900, help="seconds for one run (default 900)")
    parser.add_argument("--json", type=pathlib.Path, metavar="FILE", help="also write the figures there")
    parser.add_argument("roots", nargs="+", type=pathlib.Path, metavar="DIR",
                        help="a root module that sets no endpoints or credentials and needs no variables")
    options = parser.parse_args()
    options.pravoc, options.barerun = os.path.abspath(options.pravoc), os.path.abspath(options.barerun)
    options.terraform = options.terraform or peers.program("terraform-1.15")
    options.tofu = options.tofu or peers.program("tofu")
    peers.program("moto_server")
    for root in options.roots:
        if not any(root.glob("*.tf")):
            parser.error(f"{root} has no .tf files")
    results = {}
    with Server() as server, tempfile.TemporaryDirectory(prefix="pravo-bench-") as work:
        for root in options.roots:
            try:
                objects, figures = measure(options, server, root.resolve(), pathlib.Path(work))
            except Failed as failure:
                sys.exit(f"{root}: {failure}")
            print(f"\n{root}: {objects} objects\n")
            report(figures)
            results[str(root)] = {"objects": objects, "steps": figures}
    if options.json:
        options.json.write_text(json.dumps(results, indent=1))


if __name__ == "__main__":
    main()

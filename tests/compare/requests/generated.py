"""Compares the requests of pravoc and Terraform for configurations generated from the schemas of providers.

Each configuration is created, edited twice and destroyed. Terraform starts slowly, so a batch of them shares a root
module. With the same seed and batch size, `--first INDEX --count 1 --keep DIR` shows the one named cINDEX.
"""
import argparse
import concurrent.futures
import contextlib
import functools
import json
import multiprocessing
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tools/compare"))
import peers  # noqa: E402
import plugins  # noqa: E402
import simulated  # noqa: E402
import soak  # noqa: E402
from comparison import Comparison, NotCompared, Settings  # noqa: E402
from generator import Configuration, block_form, indented  # noqa: E402

PROVIDERS = ("aws", "google", "azurerm", "kubernetes", "ledger")
VERSIONS = 3
MOST_SCHEMA_BYTES = 100_000  # a few types nest thousands of blocks


@functools.cache
def load_schemas(name):
    with tempfile.TemporaryDirectory() as scratch:
        if name == "ledger":
            program = shutil.copy(os.environ["PRAVOC_PROVIDER"], f"{scratch}/terraform-provider-ledger")
        else:
            program = next(peers.MIRROR.glob(f"registry.terraform.io/*/{name}/*/*/terraform-provider-*"))
        with contextlib.closing(plugins.Plugin(program, scratch, peers.environment())) as plugin:
            return plugin.schemas


@functools.cache
def type_names(schemas, kind):
    return sorted(name for name, encoded in getattr(schemas.response, kind).items() if len(encoded) < MOST_SCHEMA_BYTES)


def features(block):
    """The kinds of nesting in a schema."""
    for member in block.values():
        if member.required or member.optional:
            yield "block form" if block_form(member) else (member.is_block, member.nesting)
            yield from features(member.inside)


def choose_type(schemas, rng):
    """Of a few types, the one with most kinds of nesting: most types are flat."""
    kind = "resource_schemas" if rng.random() < 0.88 else "data_source_schemas"

    def interest(name):
        found = set(features(schemas.block(kind, name)))
        return len(found) + 3 * ("block form" in found)
    return kind, max(rng.choices(type_names(schemas, kind), k=rng.choice((2, 6, 30))), key=interest)


class Batch:
    def __init__(self, arguments, indexes):
        self.arguments, self.number = arguments, indexes[0] // arguments.batch
        self.provider = arguments.providers[self.number % len(arguments.providers)]
        self.schemas = load_schemas(self.provider)
        self.types = {index: choose_type(self.schemas, random.Random(f"{arguments.seed} {index}")) for index in indexes}
        self.providers = {f"registry.terraform.io/hashicorp/{self.provider}":
                          simulated.Simulated(simulated.only(self.schemas, self.types.values()))}
        self.settings = Settings(arguments.pravoc, peers.program("terraform-1.15"), peers.environment(), True, 300)
        self.equal, self.findings, self.rejected = 0, [], []

    def write(self, directory, version):
        seed = self.arguments.seed
        files = {}
        for index, (kind, type) in self.types.items():
            configuration = Configuration(f"{seed} {index}", f"c{index}", version, self.schemas.block(kind, type))
            files |= configuration.files("resource" if kind == "resource_schemas" else "data", type)
        provider = Configuration(f"{seed} {self.number}", "", version, self.schemas.block("provider"), True)
        files["provider.tf"] = indented([f'provider "{self.provider}" {{', *provider.body(provider.block, "", 0), "}"])
        for path in directory.glob("*.tf"):
            path.unlink()
        for path, text in files.items():
            (directory / path).parent.mkdir(exist_ok=True)
            (directory / path).write_text(text)
        subprocess.run([self.settings.terraform, "get"], cwd=directory, env=self.settings.environment,
                       capture_output=True)

    def options(self, directory, step):
        """Also taints some objects."""
        if step == 0:
            return []
        options = ["-destroy"] if step == VERSIONS else []
        if random.Random(f"{self.arguments.seed} {self.number} {step}").random() < 0.2:
            options.append("-refresh=false")
        file = directory / "terraform.tfstate"
        state = json.loads(file.read_text())
        for resource in state["resources"]:
            if resource["mode"] != "managed" or resource["type"] == "terraform_data":
                continue
            luck = random.Random(f"{self.arguments.seed} {resource['name']} {step}").random()
            if luck < 0.05:
                resource["instances"][0]["status"] = "tainted"
            elif luck < 0.1 and step < VERSIONS:
                options.append(f"-replace={resource['type']}.{resource['name']}")
        file.write_text(json.dumps(state))
        return options

    def compare(self, directory, step):
        """A configuration that Terraform fails on leaves the batch, and the step is repeated without it."""
        while True:
            if step < VERSIONS:
                self.write(directory, step)
            options = self.options(directory, step)
            if self.arguments.keep:
                shutil.copytree(directory, self.arguments.keep / f"{self.number}-{step}", dirs_exist_ok=True)
            comparison = Comparison(directory, self.providers, self.settings)
            try:
                comparison.run(options, apply=True)
                return
            except NotCompared as error:
                named = {int(index) for index in re.findall(r"\bc(\d+)\b", str(error))} & self.types.keys()
                if not named or step == VERSIONS:
                    raise
                self.rejected += [f"{index} step {step}: {str(error)[:700]}" for index in named]
                self.types = {index: type for index, type in self.types.items() if index not in named}
            finally:
                self.equal += comparison.outcome.equal
                self.findings += [f"step {step}: {finding}" for finding in comparison.outcome.findings]


def run_batch(arguments, indexes):
    batch = Batch(arguments, indexes)
    with tempfile.TemporaryDirectory() as scratch:
        try:
            for step in range(VERSIONS + 1):
                batch.compare(pathlib.Path(scratch), step)
                if not pathlib.Path(scratch, "terraform.tfstate").exists():
                    break  # pravoc's first plan has failed, which is among the findings
        except NotCompared as error:
            batch.findings.append(f"batch from {indexes[0]}: {error}")
    return batch.equal, batch.findings, batch.rejected


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pravoc", default=os.environ.get("PRAVOC"), required="PRAVOC" not in os.environ,
                        type=os.path.abspath)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--first", type=int, default=0)
    parser.add_argument("--count", type=int, default=50)
    parser.add_argument("--batch", type=int, default=10, help="configurations per root module; providers take turns")
    parser.add_argument("--providers", nargs="+", choices=PROVIDERS, default=PROVIDERS)
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--keep", type=pathlib.Path, help="copy the directory of each step here")
    arguments = parser.parse_args()
    batches = {}
    for index in range(arguments.first, arguments.first + arguments.count):
        batches.setdefault(index // arguments.batch, []).append(index)
    peers.environment(*set(arguments.providers) - {"ledger"})
    peers.program("terraform-1.15")
    total = failures = left_out = 0
    # gRPC does not survive a fork.
    with concurrent.futures.ProcessPoolExecutor(arguments.jobs, multiprocessing.get_context("spawn")) as pool:
        for equal, findings, rejected in pool.map(functools.partial(run_batch, arguments), batches.values()):
            total, failures, left_out = total + equal, failures + len(findings), left_out + len(rejected)
            for line in [f"FAILED {finding}" for finding in findings] + [f"left out {reason}" for reason in rejected]:
                print(line, flush=True)
    print(f"{arguments.count} configurations of seed {arguments.seed}, of which Terraform fails on {left_out}: "
          f"{total} equal requests, {failures} differences")
    too_few = left_out > 0.05 * arguments.count or total < 10 * arguments.count
    return 1 if failures or (too_few and not soak.is_round()) else 0


if __name__ == "__main__":
    sys.exit(main())

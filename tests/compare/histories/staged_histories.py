"""Random histories of configurations whose instances are unknown, and of roots that read each other's outputs."""
import argparse
import concurrent.futures
import itertools
import json
import os
import pathlib
import random
import re
import subprocess
import tempfile

import peers
from harness import Project, block, require

SPECIFICATION = """package estate
import ("list", "pravo.dev/providers/terraform.io/builtin/terraform")
$tf: terraform.#Provider
_data: $tf.#Resource.terraform_data
_unused: list.Sum([])
"""


class Graph:
    """Blocks whose keys and inputs come from earlier ones. No id reaches a value, so that states can be compared."""

    def __init__(self, rng):
        self.rng = rng
        self.blocks = {}
        for number in range(rng.randint(3, 5)):
            self.add(number)

    def add(self, number):
        rng, earlier = self.rng, [n for n in self.blocks if n < number] or [None]
        self.blocks[number] = {"keys": rng.choice(earlier), "uses": rng.choice(earlier + [None]), "version": 0,
                               "form": rng.choice(["count", "for_each", "module"]), "first": rng.random() < 0.3,
                               "size": rng.randint(1, 2), "watches": rng.random() < 0.3}

    def edit(self):
        number = self.rng.choice(list(self.blocks))
        edit = self.rng.choice(["size", "size", "version", "add", "remove"])
        if edit == "add":
            self.add(max(self.blocks) + 1)
        elif edit == "remove" and len(self.blocks) > 2 and all(b["keys"] != number for b in self.blocks.values()):
            del self.blocks[number]
        elif edit == "version":
            self.blocks[number]["version"] += 1
        else:
            self.blocks[number]["size"] += 1

    def target(self, number):
        return f"module.b{number}" if self.is_module(number) else f"terraform_data.b{number}"

    def is_module(self, number):
        return self.blocks[number]["form"] == "module" and self.blocks[number]["keys"] in self.blocks

    def total(self, number):
        """An expression: a number from the outputs of all instances of a block."""
        if self.blocks[number]["keys"] not in self.blocks:
            return f"{self.target(number)}.output"
        return f"sum(concat([0], [for one in {self.target(number)} : one.output]))"

    def files(self, numbers, total):
        text = ""
        for number in numbers:
            b = self.blocks[number]
            used = total(b["uses"]) if b["uses"] in self.blocks else 0
            lines = [f"input = {b['size']} + {used}",
                     f"triggers_replace = {b['version']}" + f" + 0 * {used}" * b["watches"]]
            if b["keys"] in self.blocks:
                count = f"{total(b['keys'])} % 3"
                lines.append(f"count = {count}" if b["form"] == "count" else
                             f'for_each = toset([for i in range({count}) : "k${{i}}"])')
            if self.is_module(number):
                text += block(f'module "b{number}"', 'source = "./m"', *lines)
            else:
                text += block(f'resource "terraform_data" "b{number}"', *lines,
                              "lifecycle { create_before_destroy = true }" * b["first"])
            text += f'output "b{number}" {{ value = {self.total(number)} }}\n'
        return {"main.tf": text, "m/main.tf": 'variable "input" {}\nvariable "triggers_replace" {}\n' + block(
            'resource "terraform_data" "r"', "input = var.input", "triggers_replace = var.triggers_replace")
            + 'output "output" { value = terraform_data.r.output }\n'}

    def specification(self):
        """The same objects, at `bN` or `bN.kI`."""
        def total(number):
            if self.blocks[number]["keys"] not in self.blocks:
                return f"b{number}.output"
            return f"list.Sum([for one in b{number} {{one.output}}])"

        text = SPECIFICATION
        for number, b in self.blocks.items():
            used = total(b["uses"]) if b["uses"] in self.blocks else 0
            value = (f"_data & {{input: {b['size']} + {used}, triggers_replace: {b['version']}"
                     + f" + 0 * {used}" * b["watches"]
                     + ", $lifecycle: create_before_destroy: true" * (b["first"] and not self.is_module(number)) + "}")
            if b["keys"] in self.blocks:
                value = f'{{for i in [0, 1] if i < mod({total(b["keys"])}, 3) {{"k\\(i)": {value}}}}}'
            text += f"b{number}: {value}\n"
        return text


def objects(project):
    return {(r.get("module"), r["name"], i.get("index_key"), i.get("deposed")): i["attributes"]
            for r in project.state()["resources"] if r["mode"] == "managed" for i in r["instances"]}


def contents(project):
    return ({key: (a["input"], a["triggers_replace"]) for key, a in objects(project).items()},
            {name: output["value"] for name, output in project.state()["outputs"].items()})


def destroyed(text):
    return text.count(": Destruction complete")


def values(project):
    """Of either language: the arguments of the objects, by block and position."""
    found, modules = {}, [project.json("show", "-json")["values"]["root_module"]]
    while modules:
        modules += modules[0].get("child_modules", [])
        for r in modules.pop(0).get("resources", []):
            found[tuple(re.findall(r"\d+", r["address"]))] = (r["values"]["input"], r["values"]["triggers_replace"])
    return found


def apply_in_rounds(project, is_killed):
    """Returns the output. The kill comes while the second round waits for its approval."""
    text = ""
    if is_killed:
        with subprocess.Popen([project.program, "apply", "-allow-deferral"], cwd=project.path, env=project.environment,
                              text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL) as run:
            os.write(run.stdin.fileno(), b"yes\n")
            text = "".join(itertools.takewhile(lambda line: not line.startswith("Round 2"), run.stdout))
            run.kill()
    return text + project.apply("-allow-deferral").stdout


def staged(seed, base, peer):
    """Rounds end where successive `-target` runs do, and destroy no more, also after a kill in between."""
    rng = random.Random(seed)
    graph = Graph(rng)
    ours, theirs, in_cue = Project(base / "ours"), Project(base / "theirs"), Project(base / "cue")
    theirs.program = peer or theirs.program
    for step in range(2):
        for project in (ours, theirs):
            project.write(graph.files(graph.blocks, graph.total))
        if peer:
            theirs.run("get")
        lost = 0
        for number in [*graph.blocks, None]:
            done = theirs.apply(code=None)
            if done.returncode == 0:
                break
            require(f"seed {seed}: the peer can go on", number is not None, done)
            done = theirs.apply(f"-target={graph.target(number)}")
            lost += destroyed(done.stdout)
        lost += destroyed(done.stdout)
        in_cue.write({"main.cue": graph.specification()})
        is_killed = rng.random() < 0.5
        for project in (ours, in_cue):
            text = apply_in_rounds(project, is_killed)
            require(f"seed {seed}, step {step}: no further destroy", destroyed(text) <= lost, text)
            project.run("plan", "-detailed-exitcode")
        for what, found, wanted in (("the state", contents(ours), contents(theirs)),
                                    ("the specification", values(in_cue), values(ours))):
            require(f"seed {seed}, step {step}: {what}", found == wanted, f"{found}\n  is not\n{wanted}")
        for _ in range(rng.randint(1, 3)):
            graph.edit()


def previewed(seed, base, peer):
    """Every change that applying the roots in order makes was in the preview."""
    rng = random.Random(seed)
    graph = Graph(rng)
    project = Project(base / "roots")
    homes = {}
    for step in range(3):
        for number in graph.blocks:
            homes.setdefault(number, min(3, max(homes.values(), default=0) + rng.randint(0, 1)))
        for home in sorted(set(homes.values())):
            read = set()

            def total(number):
                if homes[number] == home:
                    return graph.total(number)
                read.add(homes[number])
                return f"data.terraform_remote_state.r{homes[number]}.outputs.b{number}"
            files = graph.files([n for n in graph.blocks if homes[n] == home], total)
            files["main.tf"] += 'resource "terraform_data" "always" {}\n' + "".join(block(
                f'data "terraform_remote_state" "r{other}"', 'backend = "local"',
                f'config = {{ path = "../r{other}/terraform.tfstate" }}') for other in sorted(read))
            project.write({f"r{home}/{name}": text for name, text in files.items()})
        names = [f"r{home}" for home in sorted(set(homes.values()))]
        shown = {r["directory"]: r["changes"] for r in project.json("plan", "-json", *names, names[0])["roots"]}
        for name in names:
            planned = {(c["address"], c["action"]) for c in shown[name]}
            for line in map(json.loads, project.apply("-allow-deferral", "-json", cwd=name).stdout.splitlines()):
                if line["type"] != "planned_change":
                    continue
                address, action = line["change"]["resource"]["addr"], line["change"]["action"]
                covering = {(address, action.replace("delete", "destroy")), (address, "replace"), (address, "defer"),
                            (re.sub(r"\[.*?]", "", address), "defer")}
                require(f"seed {seed}, step {step}: {action} of {address} in {name} was shown",
                        covering & planned, planned)
        for _ in range(rng.randint(1, 3)):
            graph.edit()


def main(count, with_terraform, first=0):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--first", type=int, default=first)
    parser.add_argument("--count", type=int, default=count)
    parser.add_argument("--with-terraform", type=int, default=with_terraform,
                        help="how many of them; in the others, pravoc makes the `-target` runs")
    options = parser.parse_args()

    def check(seed):
        peer = peers.program("terraform-1.15") if seed - options.first < options.with_terraform else None
        for oracle in (staged, previewed):
            with tempfile.TemporaryDirectory() as base:
                oracle(seed, pathlib.Path(base), peer)
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        list(pool.map(check, range(options.first, options.first + options.count)))
    print(f"{options.count} histories hold both oracles")

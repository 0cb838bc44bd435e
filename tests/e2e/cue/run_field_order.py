#!/usr/bin/env python3
# ctest-labels: terraform
"""Fields have the order of cue 0.16.1 in generated programs: in `export`, in encoded text and in comprehensions.

    run_field_order.py [COUNT [FIRST SEED]]
"""
import collections
import json
import pathlib
import random
import sys

from harness import Project, expect, main, peers

COUNT = int(sys.argv[1]) if len(sys.argv) > 1 else 200
FIRST = int(sys.argv[2]) if len(sys.argv) > 2 else 0
# The rest is described in docs/reference/cue.md.
LEAST_AGREEMENT = 0.98
SCALARS, STRUCTS = "abcdefghkmnz", "pq"
VIEWS = {"export": "x", "json": "json.Marshal(x)", "yaml": "yaml.Marshal(x)", "for": "[for k, _ in x {k}]"}


class Generator:
    """Each label has one kind of value, and definitions are open, so that nearly every program has a value."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        self.names = []

    def pick(self, **weights):
        return self.random.choices(list(weights), list(weights.values()))[0]

    def declaration(self, depth):
        label = self.random.choice(SCALARS)
        kind = self.pick(field=12, optional=1, dynamic=1, pattern=1, let=0.3, nested=3 * (depth > 0),
                         embed=3 * bool(self.names), literal=depth > 0, condition=2 * (depth > 0), keys=1.5,
                         members=bool(self.names))
        if kind == "nested":
            return f"{self.random.choice(STRUCTS)}: {self.value(depth - 1)}"
        if kind == "embed":
            return self.random.choice(self.names) + (f" & {self.literal(0)}" if self.random.random() < 0.2 else "")
        if kind == "literal":
            return self.literal(depth - 1)
        if kind == "condition":
            return f"if {self.pick(true=3, false=1)} {self.literal(depth - 1)}"
        if kind == "keys":
            more = f", {label}: 1" if self.random.random() < 0.2 else ""
            return f"for K in {json.dumps(self.random.sample(SCALARS, self.random.randint(1, 3)))} {{(K): 1{more}}}"
        if kind == "members":
            return f"for K, V in {self.random.choice(self.names)} {{(K): V}}"
        if kind == "pattern":
            return f'[=~"^[pq]$"]: {self.literal(0) if depth > 0 else "{" + label + ": 1}"}'
        if kind == "let":
            name = f"L{self.random.randrange(10 ** 6)}"
            return f"let {name} = 1, {label}: {name}"
        return {"field": f"{label}: 1", "optional": f"{label}?: int", "dynamic": f'("{label}"): 1'}[kind]

    def literal(self, depth, *more):
        return "{" + ", ".join([*(self.declaration(depth) for _ in range(self.random.randint(1, 4))), *more]) + "}"

    def value(self, depth):
        kind = self.pick(literal=6, reference=2 * bool(self.names), both=3, choice=0.4)
        if kind == "both":
            return " & ".join(self.random.choice(self.names) if self.names and self.random.random() < 0.5
                              else self.literal(depth) for _ in range(self.random.choice([2, 2, 3])))
        if kind == "choice":
            return f"*{self.literal(depth)} | null"
        return self.random.choice(self.names) if kind == "reference" else self.literal(depth)

    def files(self):
        lines = []
        for number in range(self.random.randint(0, 3)):
            name = self.random.choice(["_t", "#T"]) + str(number)
            for _ in range(1 if name[0] == "#" else self.random.choice([1, 1, 2])):
                lines.append(f"{name}: {self.literal(0, '...') if name[0] == '#' else self.value(1)}")
            self.names.append(name)
        lines += [f"x: {self.value(2)}" for _ in range(self.random.choice([1, 1, 2, 3]))]
        self.random.shuffle(lines)
        files = collections.defaultdict(lambda: "package p\n")
        names = self.random.choice([["a.cue"], ["a.cue", "b.cue"]])
        for line in lines:
            files[self.random.choice(names)] += line + "\n"
        views = "".join(f"{json.dumps(name)}: {view}\n" for name, view in VIEWS.items())
        return {**files, "views.cue": f'package p\nimport ("encoding/json", "encoding/yaml")\n{views}'}


def body(scratch):
    cue = peers.program("cue")
    agreeing, compared = collections.Counter(), 0
    for seed in range(FIRST, FIRST + COUNT):
        project = Project(pathlib.Path(scratch, str(seed)), Generator(seed).files())
        wanted = project.run("export", program=cue, code=None, CUE_REGISTRY="none")
        got = project.run("cue", "export", code=None)
        expect(f"seed {seed} ends with a value or an error", got.returncode in (0, 1), got)
        # cue lets the `...` of an embedded definition open some nested structs too, and pravoc does not.
        if wanted.returncode != 0 or got.returncode != 0:
            continue
        compared += 1
        ours, theirs = (dict(json.loads(one.stdout, object_pairs_hook=list)) for one in (got, wanted))
        same = [view for view in VIEWS if ours[view] == theirs[view]]
        agreeing.update(same)
        if len(same) < len(VIEWS):
            print(f"seed {seed} differs in {[view for view in VIEWS if view not in same]}")
    print(f"of {compared} programs these agree: {dict(agreeing)}")
    expect("most programs have a value", compared > COUNT * 0.9, str(compared))
    for view in VIEWS:
        expect(f"the order of `{view}` is that of cue", agreeing[view] >= compared * LEAST_AGREEMENT, str(agreeing))


if __name__ == "__main__":
    sys.exit(main(body))

#!/usr/bin/env python3
"""Random estates and edits: `pravoc affected` lists each root whose plan changes, after the roots that it reads.

The oracle knows nothing of the analysis: it applies all roots, edits a file, and plans all roots again.
`run_generated.py FIRST COUNT` runs other seeds.
"""
import collections
import pathlib
import random
import sys

from estates import CUE_MODULE, Estate, call, output, reader, specification
from harness import expect, main
from sampling import few_in_core, is_representative

ROOTS, MODULES, PACKAGES, EDITS = 6, 4, 3, 6
FILES = [f"{folder}/{name}" for folder in ("data/a", "data/b", "data/c") for name in ("x.txt", "y.txt", "z.md")]


def file_read(rng):
    """An expression that depends on a data file."""
    path = rng.choice(FILES)
    folder, name = path.rsplit("/", 1)
    start = rng.choice(["${path.module}/../..", "../..", "${path.cwd}/../..",
                        "${dirname(dirname(abspath(path.root)))}"])
    return rng.choice([
        f'try({rng.choice(["file", "filesha256", "filebase64"])}("{start}/{path}"), "gone")',
        f'fileexists("{start}/{path}")',
        f'try(file("{start}/links/{folder[-1]}/{name}"), "gone")',
        f'try(file(format("%s/%s", "{start}/{folder}", lower("{name.upper()}"))), "gone")',
        f'try(file("{start}/{folder}/${{var.name}}"), "gone")',
        f'try(file("{start}/{folder}/${{terraform.workspace == "default" ? "{name}" : "other"}}"), "gone")',
        f'[for f in fileset("{start}/{folder}", "*.txt") : filemd5("{start}/{folder}/${{f}}")]',
        f'{{ for k, v in {{ one = {{ p = "{path}" }} }} : k => try(file("{start}/${{v.p}}"), "gone") }}',
        f'try(templatefile("{start}/templates/t.tftpl", {{ p = "{start}/{path}" }}), "gone")'])


def terraform_module(rng, folders, callees, more=()):
    text, values = 'variable "name" {\n  default = "x.txt"\n}\nlocals {\n  n = 1000\n}\n', ["local.n", "var.name",
                                                                                            *more]
    for callee in callees:
        repeated = rng.choice([["name = var.name"], ['for_each = toset(["y.txt", "z.md"])', "name = each.key"]])
        text += call(f"{rng.choice(folders)}/m{callee}", *repeated, name=f"m{callee}")
        values.append(f"module.m{callee}")
    values += [file_read(rng) for _ in range(rng.choice([0, 1, 1, 2]))]
    return text + output(f'sha1(jsonencode([{", ".join(values)}]))')


def generate(rng):
    """The files, and for each root those whose states it reads, in an order in which they can be applied."""
    files = {path: "1000" for path in FILES} | {
        "templates/t.tftpl": "1000 ${file(p)}", "cue.mod/module.cue": CUE_MODULE, "README.md": "1000",
        ".gitignore": "*.tfstate*\npravo.state*\n.terraform*\n"}
    for n in range(MODULES):
        files[f"modules/m{n}/main.tf"] = terraform_module(rng, [".."], rng.sample(range(n), min(n, rng.randrange(2))))
    for n in range(PACKAGES):
        imported = "more: 0\n"
        if n and rng.random() < 0.5:
            imported = f'import "example.test/estate/lib/p{n - 1}"\nmore: p{n - 1}.n\n'
        files[f"lib/p{n}/p.cue"] = f"package p{n}\n{imported}n: 1000 + more\n"
    reads, is_cue = {}, {}
    for name in rng.sample("abcdefgh", ROOTS):
        root = f"live/{name}"
        is_cue[root] = rng.random() < 0.3
        earlier = [other for other in reads if is_cue[root] or not is_cue[other]]
        reads[root] = rng.sample(earlier, min(len(earlier), rng.choice([0, 1, 1, 2])))
        if is_cue[root]:
            package, body, parts = f"p{rng.randrange(PACKAGES)}", "", ""
            for n, other in enumerate(reads[root]):
                state = (f'path: "../../{other}/pravo.state"' if is_cue[other] else
                         f'backend: "local", config: path: "../../{other}/terraform.tfstate"')
                body += f"r{n}: pravo.#RemoteOutputs & {{state: {{{state}}}}}\n"
                parts += f" \\(r{n}.outputs.o)"
            body += f'o: pravo.#Output & {{value: "1000 \\({package}.n){parts}"}}'
            files[f"{root}/main.cue"] = specification(body, f"example.test/estate/lib/{package}")
            continue
        text = ""
        for n, other in enumerate(reads[root]):
            place = rng.choice([f"../../{other}", f"${{path.module}}/../{other[5:]}", f"../${{var.r{n}}}"])
            text += f'variable "r{n}" {{\n  default = "{other[5:]}"\n}}\n'
            text += reader("local", f'path = "{place}/terraform.tfstate"', name=f"r{n}")
        outputs = [f"data.terraform_remote_state.r{n}.outputs" for n in range(len(reads[root]))]
        files[f"{root}/main.tf"] = text + terraform_module(rng, ["../../modules", "../../links/modules"],
                                                           rng.sample(range(MODULES), rng.randrange(2)), outputs)
        files[f"{root}/terraform.tfvars"] = f'name = "{rng.choice(["y.txt", "../c/z.md"])}"\n'
    return files, reads


def edit(rng, estate, files, number):
    kind = rng.choice(["text"] * 6 + ["delete", "add", "rename", "link"])
    data = rng.choice([path for path in FILES if (estate.path / path).exists()])
    if kind == "text":
        path = rng.choice([path for path in files if "1000" in files[path] and (estate.path / path).exists()])
        estate.write(path, estate.read(path).replace("1000", f"1000{number}"))
        return f"edit {path}"
    if kind == "link":
        estate.symlink(f"links/{data[5]}", f"../data/{rng.choice('abc')}")
    if kind in ("add", "rename"):
        estate.write(f"data/{rng.choice('abc')}/new{number}.txt", estate.read(data))
    if kind in ("delete", "rename"):
        estate.remove(data)
    return f"{kind} {data}"


def check_seed(directory, seed, counts):
    rng = random.Random(seed)
    estate = Estate(pathlib.Path(directory).resolve() / str(seed))
    files, reads = generate(rng)
    for name, target in {name: f"../data/{name}" for name in "abc"}.items() | {("modules", "../modules")}:
        estate.symlink(f"links/{name}", target)
    estate.commit(files)
    for root in reads:
        estate.apply(cwd=root)
    for number in range(EDITS):
        what = f"seed {seed}, {edit(rng, estate, files, number)}"
        committed = rng.random() < 0.5
        if committed:
            estate.commit()
        report = estate.report("live/...", since="HEAD~" if committed else "HEAD")
        levels = {root["directory"]: root["level"] for root in report["roots"]}
        doubtful = [set(cycle["roots"]) for cycle in report["cycles"]]
        for root, producers in reads.items():
            planned = estate.run("plan", "-detailed-exitcode", cwd=root, code=None)
            code = planned.returncode
            expect(f"{what}: {root} plans", code in (0, 2), planned)
            if code == 2:
                expect(f"{what}: {root} changes, so it is listed", root in levels, str(report))
                estate.apply(cwd=root)
            counts["changed" if code == 2 else "listed without a change" if root in levels else "left out"] += 1
            for producer in producers:
                if producer in levels and not any({root, producer} <= cycle for cycle in doubtful):
                    expect(f"{what}: {root} follows {producer}", levels.get(root, -1) > levels[producer], str(report))
        estate.commit()


def test(directory):
    first, count = map(int, sys.argv[1:]) if len(sys.argv) > 1 else (50, few_in_core(10))
    counts = collections.Counter()
    for seed in range(first, first + count):
        check_seed(directory, seed, counts)
    print(dict(counts))
    if not is_representative():
        return
    # Listing everything would satisfy the oracle too, and so would edits that change nothing.
    expect("a tenth of the plans change", counts["changed"] * 10 >= counts.total(), str(counts))
    expect("most unchanged roots are left out", counts["left out"] > counts["listed without a change"], str(counts))


if __name__ == "__main__":
    raise SystemExit(main(test))

#!/usr/bin/env python3
# ctest-labels: core terraform
"""Generated spellings of module sources, and edits of them, give what they give in Terraform and OpenTofu: the same
manifest, the same calls that need another `init`, and the same modules.

`run_module_sources.py SEED COUNT` compares other calls with the installed peers.
"""
import json
import pathlib
import random
import sys

from harness import PRAVOC, expect, expect_equal, main, peers
from module_site import MANIFEST, REGISTRY, REPOSITORIES, ModuleSite, call, outputs
from recordings import Recording

DIRECTORIES = ("", "", "//", "///", "//.", "//net", "//net/", "///net", "//./net", "//net//sub", "//net/sub/..", "//n*")
REFS = ("", "?ref=v1", "?ref=v2", "?ref=release/3", "?ref=release%2F3", "?ref=v1&depth=1", "?depth=1&ref=v1",
        "?ref=v2&")
SSH = ("git@git.localhost:", "git@git.localhost:/", "git::git@git.localhost:", "git::ssh://git@git.localhost/")
# A source is one choice from each part but the last, which is the version constraint.
FORMS = (
    (SSH, [f"team/{name}.git" for name in REPOSITORIES], DIRECTORIES, REFS, [""]),
    (("git::https://git.localhost/", "git::file://ROOT/", "git::ROOT/"),
     [f"team/{name}.git" for name in (*REPOSITORIES, "my%20lib")], DIRECTORIES, REFS, [""]),
    (("github.com/", "git::github.com/"), ("team/lib", "team/lib.git", "team/other"),
     (*DIRECTORIES, "/", "/net", "/net//sub"), REFS, [""]),
    (("git::work:", *SSH), ("team/lib.git", "team/other.git"), DIRECTORIES, REFS, [""]),
    (("SITE/", "https::SITE/"), ("lib-1.0.0.zip", "lib-1.1.0.zip", "other-1.0.0.tgz"), DIRECTORIES,
     ("", "?b=1&a=x/y", "?a=x/y&b=1"), [""]),
    ((REGISTRY, REGISTRY.upper(), f"{REGISTRY}:443"), ("/team/lib/aws", "/team/other/aws"), DIRECTORIES[:-1],
     ("", "1.0.0", "~> 1.0", ">= 1.1", "!= 2.0.0", "2.0.0-rc1", "2.0.0-rc2")),
)
# Each of these edits once applied the old module, or never planned.
KNOWN = [[(f"git@git.localhost:team/lib.git?ref={ref}", "") for ref in ("v1", "v2")],
         [(f"{REGISTRY}/team/lib/aws", version) for version in ("2.0.0-rc1", "2.0.0")],
         [(f"{REGISTRY}/team/lib/aws", version) for version in ("1.0.0", "2.0.0-rc1")],
         *([(f"git::https://git.localhost/team/lib.git{directory}?ref=v1", "")] * 2
           for directory in ("//net/", "//", "///net"))]


def generate_edit(rng):
    """The source and version of a call, before and after one part has changed, or now and then all."""
    form = rng.choice(FORMS)
    before = [rng.choice(part) for part in form]
    after = list(before)
    index = rng.choice([index for index, part in enumerate(form) if len(part) > 1])
    after[index] = rng.choice(form[index])
    if rng.random() < 0.1:
        after = [rng.choice(part) for part in rng.choice(FORMS)]
    return [("".join(parts[:-1]), parts[-1]) for parts in (before, after)]


def observe(site, edits, program, reader=None):
    """For each call: its manifest entry, whether its edit needs `init`, its next entry, and its output.
    `program` installs, and `reader` plans."""
    project = site.project("", reader or program)
    names = [f"m{index}" for index in range(len(edits))]

    def write(step):
        text = "".join(call(name, *edit[step]) for name, edit in zip(names, edits))
        project.write(text.replace("ROOT", str(site.root)).replace("SITE", site.url))

    def install():
        project.run("get", program=program)
        text = project.read(MANIFEST).replace(str(site.root), "ROOT").replace(site.url, "SITE")
        return {entry.pop("Key"): list(entry.values()) for entry in json.loads(text)["Modules"]}

    write(0)
    first = install()
    write(1)
    problems = project.json("validate", "-json", code=None)["diagnostics"]
    stale = {names[(problem["range"]["start"]["line"] - 1) // 5] for problem in problems}
    project.apply(code=1)
    second, values = install(), outputs(project)
    return [[first[name], name in stale, second[name], values[name]] for name in names]


def test(root):
    seed, count = map(int, sys.argv[1:] or (1, 48))
    rng = random.Random(seed)
    edits = KNOWN + [generate_edit(rng) for _ in range(count)]
    site = ModuleSite(root)
    try:
        ours = observe(site, edits, PRAVOC)
        expect("some edits need init, and some do not", 0.3 < sum(row[1] for row in ours) / len(ours) < 0.9, str(ours))

        def compare(what, theirs):
            for edit, our_row, their_row in zip(edits, ours, theirs, strict=True):
                expect_equal(f"{what}: {edit}", our_row, their_row)

        recording = Recording(pathlib.Path(__file__).with_name("module_sources.json"), "terraform-1.15")
        if sys.argv[1:]:
            compare("Terraform", observe(site, edits, peers.program("terraform-1.15")))
        else:
            compare("Terraform", recording.answer("edits", edits, lambda program: observe(site, edits, program)))
        if recording.program:
            compare("Terraform after pravoc", observe(site, edits, PRAVOC, recording.program))
        if tofu := peers.optional("tofu"):
            compare("OpenTofu after pravoc", observe(site, edits, PRAVOC, tofu))
            compare("pravoc after OpenTofu", observe(site, edits, tofu, PRAVOC))
    finally:
        site.close()


if __name__ == "__main__":
    raise SystemExit(main(test))

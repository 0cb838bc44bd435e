#!/usr/bin/env python3
"""After each random edit, the diagnostics of `pravoc lsp` equal those of a fresh `check` of the same text.

    run_random_edits.py [--seed N] [--seeds COUNT] [--edits COUNT] [DIR...]

Most comparisons are made before the full check that follows a pause, so that they test the slices. With directories,
it edits copies of them instead of generated workspaces. Their roots may be too large for slices, so until the full
check it only requires that each new error is one that `check` reports.
"""
import argparse
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile
import urllib.parse

import random_workspace
from lsp_client import Client, write_files
from sampling import few_in_core, is_representative

LEVELS = {"error": 1, "warning": 2, "note": 3}
MOST_OPEN_FILES = 16
EDITS_PER_PAUSE = 10
ROWS = [row for path in (pathlib.Path(__file__).resolve().parents[3] / "ir/diagnostics").glob("*.def")
        for row in re.sub(r"(?m)^//.*", "", path.read_text()).split("\nPRAVO_DIAG(")[1:]]
AFTER_PAUSE = {row.split('"')[1] for row in ROWS if "kWholeRoot" in row and "Error" not in row.split('"')[2]}


def plain(message, directory):
    """Without the escapes of SARIF and of control characters, and without the name of the copy."""
    return re.sub(r"\\x[0-9a-fA-F]{2}|\\[nrt]|[\x00-\x20{}\\]", "", message.replace(str(directory), ""))


def check_findings(directory):
    # The WebAssembly server words its advice as the static program does.
    program = os.environ["PRAVOC_STATIC" if "PRAVOC_LSP" in os.environ else "PRAVOC"]
    answer = subprocess.run([program, "check", "-format=sarif", f"{directory}/..."], cwd=directory,
                            capture_output=True, text=True, check=False)
    assert answer.returncode in (0, 1) and answer.stdout, answer.stderr
    run = json.loads(answer.stdout)["runs"][0]
    top = run["originalUriBaseIds"]["%SRCROOT%"]["uri"]

    def place(location):
        physical = location["physicalLocation"]
        url = urllib.parse.urljoin(top, physical["artifactLocation"]["uri"])
        region = physical.get("region", {})
        return (os.path.relpath(urllib.parse.unquote(urllib.parse.urlsplit(url).path), directory),
                *(region.get(key, 1) - 1 for key in ("startLine", "startColumn", "endLine", "endColumn")))

    findings = []
    for result in run["results"]:
        own = place(result["locations"][0])
        message, _, help_ = result["message"]["text"].partition("\nhelp: ")
        message, *notes = message.split("\nnote: ")
        steps = result["codeFlows"][0]["threadFlows"][0]["locations"] if "codeFlows" in result else []
        # The server analyses each root alone, so it has no need to name it.
        related = [(own, note) for note in notes if not note.startswith("found in the root")]
        related += [(place(one), one["message"]["text"]) for one in result.get("relatedLocations", [])]
        related += [(place(step["location"]) if "physicalLocation" in step["location"] else own,
                     f"{number}. {step['location']['message']['text']}") for number, step in enumerate(steps, 1)]
        findings.append((own, result["ruleId"], LEVELS[result["level"]], plain(message, directory),
                         plain(help_, directory), tuple(sorted((at, plain(text, directory)) for at, text in related))))
    return findings


def server_findings(client):
    def place(name, range_):
        return (name, *(range_[side][key] for side in ("start", "end") for key in ("line", "character")))

    findings = []
    for name, diagnostics in client.diagnostics.items():
        for one in diagnostics:
            message, _, help_ = one["message"].partition("\nhelp: ")
            related = [(place(client.name(info["location"]["uri"]), info["location"]["range"]),
                        plain(info["message"], client.directory)) for info in one.get("relatedInformation", [])]
            findings.append((place(name, one["range"]), one["code"], one["severity"], plain(message, client.directory),
                             plain(help_, client.directory), tuple(sorted(related))))
    return findings


class Session:
    """The server sees `client.directory` and the open documents; `mirror` has the same text on disk."""

    def __init__(self, rng, client, mirror, modules):
        self.rng, self.client, self.mirror, self.modules = rng, client, mirror, modules
        self.undo = []  # the careless edits that are not yet taken back
        self.added = []
        self.codes = set()
        self.shown = set()  # the files and ids of the last comparison

    def set_text(self, name, text):
        old = self.client.texts[name]
        begin = len(os.path.commonprefix([old, text]))
        kept = len(os.path.commonprefix([old[begin:][::-1], text[begin:][::-1]]))
        self.client.edit(name, begin, len(old) - kept, text[begin:len(text) - kept])
        write_files(self.mirror, {name: text})

    def add_or_remove_file(self, name):
        """A copy of a block, in a file that exists only in the editor or only on disk."""
        client, rng = self.client, self.rng
        if self.added:
            name = self.added.pop()
            (self.mirror / name).unlink()
            self.undo = [entry for entry in self.undo if entry[0] != name]
            if name in client.texts:
                return client.close(name)
            (client.directory / name).unlink()
            return client.changed_on_disk(name)
        block = rng.choice(random_workspace.BLOCK.findall(client.texts[name]) or [client.texts[name]])
        new = str(pathlib.Path(name).with_stem(rng.choice(["added", "added", "added_override"])))
        text = re.sub(r'" \{', rng.choice(['" {', '_2" {']), block, count=1)
        self.added.append(new)
        write_files(self.mirror, {new: text})
        if rng.random() < 0.5:
            return client.open(new, text)
        write_files(client.directory, {new: text})
        return client.changed_on_disk(new)

    def edit(self):
        client, rng = self.client, self.rng
        name = rng.choice(sorted(client.texts))
        text, directory = client.texts[name], os.path.dirname(name)
        module = self.modules.get(directory) if name.endswith(".tf") else None
        chance = rng.random()
        if self.undo and chance < 0.35 + 0.15 * len(self.undo):
            return self.set_text(*self.undo.pop())
        chance = rng.random()
        if chance < (0.3 if self.added else 0.02) and name.endswith((".tf", ".cue")):
            return self.add_or_remove_file(name)
        if chance > 0.99 and name not in self.added:
            return client.save(name)
        if module and chance < 0.65:
            new = module.append(text) if chance < 0.1 else module.rewrite(text) or text
            if not any(entry[0] == name for entry in self.undo) and rng.random() < 0.7:
                return self.set_text(name, new)
        else:
            others = [other for path, other in client.texts.items() if os.path.dirname(path) == directory]
            new = random_workspace.mutate(rng, text, others)
        self.undo.append((name, text))
        return self.set_text(name, new)

    def differences(self, paused, exact):
        if paused:
            self.client.settle()
        else:
            self.client.ask("documentSymbol", min(self.client.texts))
        found, expected = server_findings(self.client), check_findings(self.mirror)
        self.codes |= {finding[1] for finding in expected}
        # `check` puts a finding without a location at its root, and the server at an open document.
        for finding in [one for one in expected if (self.mirror / one[0][0]).is_dir()]:
            same = [one for one in found if one[1:5] == finding[1:5] and one[0][1:] == (0, 0, 0, 0)]
            if same:
                found.remove(same[0])
                expected.remove(finding)
        shown, self.shown = self.shown, {(one[0][0], one[1]) for one in found}
        if not paused and not exact:
            return [f"only the server: {one}" for one in found if one[2] == LEVELS["error"]
                    and (one[0][0], one[1]) not in shown and not any(one[:3] == other[:3] for other in expected)]
        if not paused:
            found, expected = ([one for one in side if one[1] not in AFTER_PAUSE] for side in (found, expected))
        if sorted(found) == sorted(expected):
            return []
        return ([f"only the server: {one}" for one in found if found.count(one) > expected.count(one)] +
                [f"only check: {one}" for one in expected if expected.count(one) > found.count(one)])


def documents_to_open(rng, directory):
    """One file of each directory, so that every root is checked, and some more."""
    names = sorted(str(path.relative_to(directory)) for path in directory.rglob("*") if not path.is_symlink())
    names = [name for name in names if re.search(r"\.(tf|cue|tftest\.hcl)$|/(terraform\.tfvars|pravoc\.hcl)$", name)
             and not re.search(r"(^|/)(\.|cue\.mod)", name)]
    first = {os.path.dirname(name): name for name in names if name.endswith((".tf", ".cue"))}
    return sorted({*first.values(), *rng.sample(names, min(len(names), MOST_OPEN_FILES))})


def run_session(label, seed, edits, fill, exact=True):
    """`fill(rng, directory)` writes the workspace and returns its generators. Returns the ids that were seen."""
    rng = random.Random(seed)
    with tempfile.TemporaryDirectory() as temporary:
        disk, mirror = (pathlib.Path(temporary, side, "workspace").resolve() for side in ("disk", "mirror"))
        modules = fill(rng, disk)
        shutil.copytree(disk, mirror, symlinks=True)
        with Client(disk, allNotes=True) as client:
            for name in documents_to_open(rng, disk):
                client.open(name)
            session = Session(rng, client, mirror, modules)
            before = dict(client.texts)
            for step in range(edits + 1):
                try:
                    differences = session.differences(step % EDITS_PER_PAUSE == 0, exact)
                except AssertionError as error:
                    differences = [str(error)]
                if differences:
                    kept = tempfile.mkdtemp(prefix="pravoc-random-edits-")
                    write_files(pathlib.Path(kept, "before"), before)
                    write_files(pathlib.Path(kept, "after"), client.texts)
                    sys.exit("\n".join([f"{label}, seed {seed}, edit {step} (see {kept}):", *differences[:10]]))
                before = dict(client.texts)
                # Several edits without a pause cancel each other's analyses.
                for _ in range(rng.choice([1, 1, 1, 1, 3])):
                    session.edit()
            return session.codes


def fill_terraform(rng, directory):
    modules, files = random_workspace.terraform_workspace(rng)
    write_files(directory, files)
    return modules


def fill_specification(rng, directory):
    write_files(directory, random_workspace.specification_workspace(rng))
    return {}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("directories", nargs="*", type=pathlib.Path, metavar="DIR")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--seeds", type=int, default=few_in_core(4, few=1))
    parser.add_argument("--edits", type=int, default=60)
    options = parser.parse_args()
    codes = set()
    for seed in range(options.seed, options.seed + options.seeds):
        for source in options.directories:
            def fill_copy(_, directory, source=source):
                shutil.copytree(source, directory, symlinks=True, copy_function=shutil.copyfile,
                                ignore=shutil.ignore_patterns(".git"))
                for path, _, _ in os.walk(directory):
                    os.chmod(path, 0o755)
                return {}
            codes |= run_session(source, seed, options.edits, fill_copy, exact=False)
        if not options.directories:
            codes |= run_session("modules", seed, options.edits, fill_terraform)
            codes |= run_session("specifications", seed, options.edits // 4, fill_specification)
    print("compared:", *sorted(codes))
    needed = {"unused-local", "secret-in-state", "sensitive-in-output", "undeclared-resource"}
    if is_representative() and not options.directories:
        assert needed <= codes, f"the edits never caused {needed - codes}"


if __name__ == "__main__":
    main()

"""Runs clang-tidy on batches of files, and remembers each file that has passed."""
import hashlib
import json
import math
import os
import pathlib
import re
import shlex
import subprocess
import tempfile
from collections.abc import Iterator

import changes

CLANG_TIDY = "clang-tidy-22"
# clang-tidy spends much of its time in the library headers, once for each translation unit.
BATCH = 48
# All checkouts share it, as they share ccache.
PASSED = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "pravo-lint"
# With its default of 225,000 steps for each function, the static analyzer takes three quarters of the lint's time.
ANALYZER_LIMIT = ["-Xclang", "-analyzer-config", "-Xclang", "max-nodes=20000"]


def compiler_flags(build: pathlib.Path) -> list[str]:
    """The include folders and macros of all targets. Sources are compiled in batches, so few have their own entry."""
    # First, so that it hides the headers that Clang cannot read (PravoDependencies.cmake).
    flags = {f"-isystem{build}/generated/antlr-runtime": None}
    for folder in re.findall(r"^PRAVO_GCC_FOLDER:\w+=(.+)$", (build / "CMakeCache.txt").read_text(), re.M):
        flags[f"--gcc-install-dir={folder}"] = None
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = iter(shlex.split(entry["command"]))
        for word in words:
            if word == "-isystem":
                flags[word + next(words)] = None
            elif word.startswith(("-I", "-D", "-std=")):
                flags[word] = None
    return list(flags)


class Tidy:
    def __init__(self, root: pathlib.Path, flags: list[str], linted: list[str]) -> None:
        """Only findings in the files `linted` count."""
        self.root, self.flags, self.linted = root, ["-xc++", "-w", *flags], set(linted)
        version = self.run([CLANG_TIDY, "--version"]).stdout.partition("\n")[0]
        self.settings = version + (root / ".clang-tidy").read_text() + " ".join(ANALYZER_LIMIT)
        self.records: dict[str, pathlib.Path] = {}

    def record(self, path: str) -> pathlib.Path:
        """Exists if the file has passed with this text and these headers of the project."""
        if path not in self.records:
            digest = hashlib.sha256((self.settings + path).encode())
            for name in sorted(changes.with_includes(self.root, path)):
                if (self.root / name).is_file():
                    digest.update(f"\0{name in self.linted}".encode() + (self.root / name).read_bytes())
            self.records[path] = PASSED / digest.hexdigest()
        return self.records[path]

    def batches(self, files: list[str]) -> Iterator[list[str]]:
        """The sources, and the headers that none of them includes, in groups of one layer; without what has passed."""
        sources = [path for path in files if path.endswith(".cpp")]
        included = {name for path in sources for name in changes.direct_includes(self.root, path)}
        groups: dict[tuple[str, bool], list[str]] = {}
        for path in sorted(files, key=os.path.split):
            if path not in included and not self.record(path).exists():
                groups.setdefault((path.split("/")[0], path.endswith("_test.cpp")), []).append(path)
        for group in groups.values():
            size = math.ceil(len(group) / math.ceil(len(group) / BATCH))
            yield from (group[first:first + size] for first in range(0, len(group), size))

    def check(self, batch: list[str]) -> str:
        """The findings. A batch that does not compile is split, since private names may clash."""
        reported = json.dumps([{"name": f"/{path}"} for path in self.linted.intersection(
            name for member in batch for name in changes.with_includes(self.root, member))])
        # The static analyzer looks into included sources only if the main file has this name.
        with tempfile.NamedTemporaryFile("w", prefix="UnifiedSource", suffix=".cpp") as unit:
            unit.writelines(f'#include "{self.root / path}"\n' for path in batch)
            unit.flush()
            if len(batch) > 1 and self.run(["clang++-22", "-fsyntax-only", "-ferror-limit=1", *self.flags,
                                            unit.name]).returncode:
                half = len(batch) // 2
                return "\n".join(filter(None, map(self.check, (batch[:half], batch[half:]))))
            result = self.run([CLANG_TIDY, "--quiet", f"--config-file={self.root}/.clang-tidy", "--header-filter=.*",
                               f"--line-filter={reported}", unit.name if len(batch) > 1 else str(self.root / batch[0]),
                               "--", *ANALYZER_LIMIT, *self.flags])
        found = re.split(r"^(?=/.*:\d+:\d+: error: )", result.stdout, flags=re.M)[1:]
        if result.returncode and (result.returncode != 1 or not found or "Error while processing" in result.stdout):
            return f"{result.stdout}{CLANG_TIDY} exited with {result.returncode}"
        # The filters let a finding in another file through when one of its notes is in ours.
        findings = "".join(one for one in found if os.path.relpath(one.partition(":")[0], self.root) in self.linted)
        # Also the files of notes: the analyzer may have reached a finding only from there.
        faulty = {os.path.relpath(path, self.root) for path in re.findall(r"^(/.*?):\d+:\d+: ", findings, re.M)}
        PASSED.mkdir(parents=True, exist_ok=True)
        for path in batch:
            if not faulty & changes.with_includes(self.root, path):
                self.record(path).touch()
        return findings.rstrip()

    def run(self, command: list[str]) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=self.root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

#!/usr/bin/env python3
"""resume_tests.py SOURCE BUILD CTEST_ARGUMENT...: runs the tests that have not yet passed with their present inputs.

The inputs of a test are the built programs, its own script, and the files that tests share. A test of the sources, the
manual or the development tools has all files as inputs. BUILD/passed has a record of each pass.
"""
import hashlib
import json
import os
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterable

SCRIPT = re.compile(r"^tests/(?:.*/)?(run_\w+)\.(?:py|sh)$")
IMPORT = re.compile(r"^ *(?:from|import) (\w+)", re.M)
NOT_SHARED = re.compile(r"^(?!tests/).*\.(cpp|h|md)$|^(tools/(lint/|dev$)|\.ci/|\.github/)")
READS_ALL = re.compile(r"^(checks|dev|package)\.")
READS_MANUAL = re.compile(r"""["'/]docs\b|\.md["']""")
PASS = re.compile(r"^ *\d+/\d+ Test +#\d+: (\S+) \.* +Passed ")
VARIABLES = ("PRAVO_TIER", "PRAVO_SHARED", "PRAVOC_UPDATE", "PEERS")


def digest(files: Iterable[pathlib.Path], *texts: str) -> str:
    parts = [f"{file} {hashlib.sha256(file.read_bytes()).hexdigest()}" for file in sorted(files) if file.is_file()]
    return hashlib.sha256(json.dumps([parts, texts]).encode()).hexdigest()


def input_digests(source: pathlib.Path, build: pathlib.Path, commands: dict[str, list[str]]) -> dict[str, str]:
    listed = subprocess.check_output(["git", "ls-files", "-z", "-co", "--exclude-standard"], cwd=source, text=True)
    paths = [path for path in listed.split("\0") if (source / path).is_file()]
    code = {path: (source / path).read_text() for path in paths if re.match(r"tests/.*\.(py|sh)$", path)}
    imported = set(IMPORT.findall("\n".join(code.values())))
    private = {path for path in code if (script := SCRIPT.match(path)) and script[1] not in imported}
    programs = digest((build / "bin").iterdir(), *(os.environ.get(name, "") for name in VARIABLES))
    everything = digest((source / path for path in paths), programs)
    shared = digest((source / path for path in paths if path not in private and not NOT_SHARED.search(path)), programs)
    digests = {}
    for name, command in commands.items():
        path = os.path.relpath(command[-1], source)
        own = code.get(path, "")
        neighbours = [code.get(f"{os.path.dirname(path)}/{module}.py", "") for module in IMPORT.findall(own)]
        reads_all = READS_ALL.match(name) or any(map(READS_MANUAL.search, [own, *neighbours]))
        digests[name] = digest([], everything if reads_all else shared, own, *command)
    return digests


def main(source: pathlib.Path, build: pathlib.Path, arguments: list[str]) -> int:
    ctest = ["ctest", "--test-dir", str(build), *arguments]
    tests = json.loads(subprocess.check_output([*ctest, "--show-only=json-v1"]))["tests"]
    digests = input_digests(source, build, {test["name"]: test["command"] for test in tests})
    (build / "passed").mkdir(exist_ok=True)
    records = {name: build / "passed" / f"{name}-{inputs}" for name, inputs in digests.items()}

    def remaining() -> list[str]:
        return [name for name, record in records.items() if not record.exists()]

    todo = remaining()
    print(f"{len(tests) - len(todo)} of {len(tests)} tests have passed with the same programs and files", flush=True)
    if tests and not todo:
        return 0
    selection = ["-R", f"^({'|'.join(map(re.escape, todo))})$"] if len(todo) < len(tests) else []
    with subprocess.Popen(ctest + selection, stdout=subprocess.PIPE, text=True, errors="replace") as run:
        for line in run.stdout or ():
            print(line, end="", flush=True)
            if (passed := PASS.match(line)) and passed[1] in records:
                records[passed[1]].touch()
    if remaining():
        print("left for the next run:", *remaining())
    return run.returncode


if __name__ == "__main__":
    try:
        sys.exit(main(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]), sys.argv[3:]))
    except KeyboardInterrupt:
        sys.exit("interrupted; the next run resumes here")

#!/usr/bin/env python3
"""Measure what the tarball's launcher adds to `pravoc check` of the demo, with the host's glibc and the bundled one.

The programs run turn by turn, and medians are compared. For the bundled glibc, a copy of the launcher looks for the
host's loader under a name that does not exist.
"""
import argparse
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time

TOOLS = pathlib.Path(__file__).resolve().parents[1]


def milliseconds(program: pathlib.Path) -> float:
    start = time.perf_counter()
    done = subprocess.run([program, "check", TOOLS / "demo/leak"], capture_output=True, text=True)
    elapsed = time.perf_counter() - start
    if "Checked" not in done.stdout:
        sys.exit(f"{program} failed:\n{done.stderr}")
    return elapsed * 1000


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("build", type=pathlib.Path, help="the build tree")
    parser.add_argument("--repeats", type=int, default=200, help="runs of each program (default 200)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        tarball = subprocess.check_output([sys.executable, "-B", TOOLS / "package/tarball.py", options.build, work])
        subprocess.run(["tar", "--extract", "--strip-components=1", "--file", tarball.strip()], cwd=work, check=True)
        launcher, copy = pathlib.Path(work, "bin/pravoc"), pathlib.Path(work, "bin/copy")
        copy.write_bytes(launcher.read_bytes().replace(b"/ld-linux", b"/no-linux"))
        copy.chmod(0o755)
        direct = pathlib.Path(work, "lib/pravoc/pravoc")
        programs = {"no launcher": direct, "host's glibc": launcher, "bundled glibc": copy}
        turns = [list(map(milliseconds, programs.values())) for _ in range(options.repeats)]
    medians = [statistics.median(times) for times in zip(*turns)]
    for name, median in zip(programs, medians):
        print(f"{name:<18}{median:6.1f} ms {median - medians[0]:+5.1f} ms {median / medians[0]:5.2f}x")


if __name__ == "__main__":
    main()

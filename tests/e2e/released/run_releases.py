#!/usr/bin/env python3
"""What a released version stored and offered still works: each folder here, and each of PRAVO_SHARED/cases/released.

A case holds when its try.sh, run in a copy of the folder, exits with 0.
"""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

import peers

HERE = pathlib.Path(__file__).resolve().parent


def cases():
    folders = [HERE]
    if shared := os.environ.get("PRAVO_SHARED"):
        folders.append(pathlib.Path(shared, "cases/released"))
    return [script.parent for folder in folders for script in sorted(folder.glob("*/try.sh"))]


def holds(case, environment):
    with tempfile.TemporaryDirectory() as scratch:
        work = shutil.copytree(case, pathlib.Path(scratch, "case"))
        subprocess.run(["chmod", "-R", "u+w", work], check=True)
        result = subprocess.run(["bash", "try.sh"], cwd=work, env=environment, stdin=subprocess.DEVNULL, timeout=180,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    print(f"FAILED {case}\n{result.stdout[-3000:]}" if result.returncode else f"ok {case}")
    return result.returncode == 0


def main():
    pravoc = os.environ.get("PRAVOC") or peers.skip("pravoc is not built (PRAVOC is not set)")
    environment = {**peers.environment(), "PRAVOC": os.path.abspath(pravoc)}
    results = [holds(case, environment) for case in cases()]
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/env python3
# ctest-labels: wasm
"""run_package.py [FILE]: npm installs the package outside the checkout, and each of its commands works there.

Without a FILE it packs the build. It needs no native pravoc, so the release workflow also runs it on macOS.
"""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

from lsp_client import Client

SOURCE = pathlib.Path(__file__).resolve().parents[3]


def pack(directory):
    build = pathlib.Path(os.environ["PRAVOC_WASM"]).parents[1]
    script = SOURCE / "tools/package/npm.py"
    return subprocess.check_output([sys.executable, script, build, directory], text=True).strip()


def test(directory):
    package = os.path.abspath(sys.argv[1]) if sys.argv[1:] else pack(directory)
    prefix = directory / "the prefix"
    subprocess.run(["npm", "install", "--global", "--prefix", prefix, "--offline", "--no-audit", "--no-fund", package],
                   check=True, stdin=subprocess.DEVNULL)
    program = prefix / "bin/pravoc"
    notices = {path.stem for path in (program.resolve().parent / "third-party").iterdir()}
    assert {"openssl", "re2", "llvm", "musl", "libboost1.74-dev"} <= notices, notices
    work = shutil.copytree(SOURCE / "tools/demo", directory / "work")

    def says(code, text, *arguments):
        done = subprocess.run([program, *arguments], cwd=work, capture_output=True, text=True)
        assert done.returncode == code and text in done.stdout + done.stderr, done

    says(1, "[ephemeral-in-resource]", "check", "leak")
    says(0, "no errors", "-chdir=fixed", "check")
    (work / "slip").mkdir()
    (work / "slip/main.tf").write_text('output "o" { value = { a = 1, a = 2 } }\n')
    says(1, "[repeated-key]", "check", "slip")
    says(0, 'variable "headers" ephemeral', "ir", "fixed")
    says(0, "write-only", "explain", "ephemeral-in-resource")
    says(1, "needs pravoc for Linux", "apply")
    (work / "new.tf").write_text("locals {\na=1\n}\n")
    says(0, "new.tf", "fmt")
    assert (work / "new.tf").read_text() == "locals {\n  a = 1\n}\n"
    with Client(work / "leak", command=[program, "lsp"]) as client:
        client.open("main.tf")
        assert "ephemeral-in-resource" in client.codes()["modules/service/main.tf"], client.diagnostics


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        test(pathlib.Path(scratch).resolve())

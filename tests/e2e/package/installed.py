"""Installs the build tree under test, as a user would."""
import os
import pathlib
import subprocess
import sys

SOURCE = pathlib.Path(__file__).resolve().parents[3]
BUILD = pathlib.Path(os.environ.get("PRAVO_BINARY_DIR", SOURCE / "build/dev"))


def output(*command, **options):
    """What a command prints. Ends the test if it fails."""
    result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options)
    if result.returncode != 0:
        raise SystemExit(f"FAILED {command} exits with {result.returncode}\n{result.stdout}")
    return result.stdout


def install(directory, component):
    """The prefix is moved afterwards, since nothing may depend on where it was installed."""
    output("cmake", "--install", BUILD, "--component", component, "--prefix", directory / "first")
    return (directory / "first").rename(directory / "the prefix")


def pack(script, source, directory):
    """The release file that a script of tools/package makes."""
    return pathlib.Path(output(sys.executable, SOURCE / "tools/package" / script, source, directory).splitlines()[-1])

#!/usr/bin/env python3
"""Instances and module calls that multiply have a limit, and running out of memory is an error that loses nothing."""
# ctest-labels: limits
import os
import pathlib
import resource
import subprocess
import sys
import tempfile

PRAVOC = os.environ["PRAVOC"]
MEMORY = 1200 << 20


def run(directory, *arguments, memory=None):
    def limit():
        if memory:
            resource.setrlimit(resource.RLIMIT_AS, (memory, memory))

    return subprocess.run([PRAVOC, *arguments], cwd=directory, capture_output=True, text=True, preexec_fn=limit,
                          timeout=120, check=False)


def write(directory, name, text):
    (directory / name).mkdir(exist_ok=True)
    (directory / name / "main.tf").write_text(text)


def call(name, source, more=""):
    return f'module "{name}" {{\n  source = "{source}"\n  {more}\n}}\n'


def fails_with(result, phrase):
    assert result.returncode == 1 and phrase in " ".join(result.stderr.split()), (phrase, result)


def counts_multiply(directory):
    write(directory, ".", call("a", "./a", "count = 2"))
    write(directory, "a", call("b", "../b", "count = 100000"))
    write(directory, "b", "".join(f'resource "terraform_data" "r{i}" {{}}\n' for i in range(20)))
    fails_with(run(directory, "plan"), "more than 2000000 resource and module instances")


def calls_double(directory):
    levels = 30
    write(directory, ".", call("a", "./m0") + "moved {\n  from = module.old\n  to = module.a\n}\n")
    for i in range(levels):
        write(directory, f"m{i}", call("a", f"../m{i + 1}") + call("b", f"../m{i + 1}"))
    write(directory, f"m{levels}", 'resource "terraform_data" "r" {}\n')
    for command in ("check", "validate", "plan", "graph"):
        result = run(directory, command)
        fails_with(result, "[module-tree-too-large]")
        assert result.stderr.count("error") == 1, result


def memory_runs_out(directory):
    if run(directory, "version", memory=MEMORY).returncode != 0:
        print("a build with a sanitizer cannot run with limited address space")
        return
    # The id is known only during the apply, after the first object has been created.
    texts = "".join(f'  text{i} = "{i}${{local.t21}}"\n' for i in range(30))
    doubling = "".join(f'  t{i + 1} = "${{local.t{i}}}${{local.t{i}}}"\n' for i in range(21))
    first = 'resource "terraform_data" "first" {}\n'
    write(directory, ".", f"{first}locals {{\n  t0 = terraform_data.first.id\n{doubling}{texts}}}\n"
          + "".join(f'output "o{i}" {{\n  value = local.text{i}\n}}\n' for i in range(30)))
    result = run(directory, "apply", "-auto-approve", memory=MEMORY)
    fails_with(result, "error: out of memory")
    assert "Creation complete" in result.stdout, result
    write(directory, ".", first)
    result = run(directory, "apply", "-auto-approve")
    assert result.returncode == 0 and "0 added, 0 changed, 0 destroyed" in result.stdout, result


def main():
    for test in (counts_multiply, calls_double, memory_runs_out):
        with tempfile.TemporaryDirectory() as directory:
            test(pathlib.Path(directory))
    return 0


if __name__ == "__main__":
    sys.exit(main())

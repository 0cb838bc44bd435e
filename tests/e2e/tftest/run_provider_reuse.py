#!/usr/bin/env python3
"""The runs of a test file share the process of each `provider` block, unless it has crashed or was told to stop."""
import os
import pathlib
import shlex

from harness import Project, expect, main
from mock_schemas import environment
from suites import block, data, plan, run, variable, variables

PROVIDER = block('provider "fake"')
MODULE = (variable("name") + variable("command", default='"true"') +
          data("step", block('provisioner "local-exec"', command="var.command"), triggers_replace="var.name") +
          block('resource "fake_object" "a"', name="var.name", depends_on="[terraform_data.step]") +
          block('resource "fake_object" "stays"', name='"stays"'))
# The provisioner's shell is a child of pravoc.
TERMINATE = '"kill -TERM $PPID; exec sleep 600"'
KILL_PROVIDER = ('"p=$(tail -n 1 starts); kill -KILL $p; '
                 'while grep -qs ^State:.[RSD] /proc/$p/task/*/status; do sleep 0.01; done"')


def named(name, command='"true"', **arguments):
    return run(name, variables(name=f'"{name}"', command=command), **arguments)


class Suite(Project):
    def __init__(self, base, name, shared, files):
        super().__init__(base / name, {"main.tf": MODULE, "cloud/.keep": ""} | files, environment=shared)
        self.run("init")

    def test(self, **more):
        """The result, and the number of processes beside the one that validates."""
        (self.path / "starts").write_text("")
        done = self.run("test", code=None, PRAVO_CACHE_DIR="", **more)
        left = [path.name for path in (self.path / "cloud").iterdir() if path.name != ".keep"]
        expect("the clean-up destroys all objects", not left, done)
        return done, len((self.path / "starts").read_text().split()) - 1


def count_starts(base):
    plugin = next((base / "mirror/registry.terraform.io").rglob("terraform-provider-fake*"))
    plugin.write_text("#!/bin/sh\necho $$ >> starts\necho earlier-output >&2\n"
                      f"exec {shlex.quote(os.environ['FAKE_PLUGIN'])}\n")


def check(directory):
    base = pathlib.Path(directory)
    shared = environment(base)
    del shared["FAKE_SCHEMAS"]
    count_starts(base)

    runs = named("a") + plan("b", variables(name='"b"')) + named("c")
    suite = Suite(base, "serial", shared, {"a.tftest.hcl": PROVIDER + runs})
    done, starts = suite.test()
    expect(f"{starts} starts: one process serves all runs and the clean-up", (done.returncode, starts) == (0, 1), done)
    done, starts = suite.test(TF_LOG="error")
    expect(f"{starts} starts: with a log, each plan and apply has its own", (done.returncode, starts) == (0, 7), done)
    suite.write({"b.tftest.hcl": PROVIDER + runs})
    done, starts = suite.test()
    expect(f"{starts} starts: files share none", (done.returncode, starts) == (0, 2), done)

    parallel = "".join(named(f"r{i}", state_key=f'"{i}"', parallel="true") for i in range(4))
    done, starts = Suite(base, "parallel", shared, {"a.tftest.hcl": PROVIDER + parallel}).test(CLOUD_DELAY="20")
    expect(f"{starts} starts: parallel runs need at most one each", done.returncode == 0 and starts <= 4, done)

    def second_run(name, command):
        return Suite(base, name, shared, {"a.tftest.hcl": PROVIDER + named("a") + named("b", command)}).test()

    done, starts = second_run("crash", KILL_PROVIDER)
    expect(f"{starts} starts: a process that has crashed is replaced", starts == 2, done)
    expect("the output of earlier runs is not reported", "earlier-output" not in done.stderr, done)

    done, starts = second_run("stop", TERMINATE)
    expect(f"{starts} starts: a process that was told to stop is replaced", (done.returncode, starts) == (1, 2), done)


if __name__ == "__main__":
    raise SystemExit(main(check))

#!/usr/bin/env python3
# ctest-labels: terraform
"""Unusual pipes, temporary directories and disks, as containers and CI runners have them."""
import os
import select
import subprocess
import unittest

from harness import PRAVOC, Case
from waiting import wait_until_blocked


class Pipes(Case):
    def test_a_slow_reader_of_a_non_blocking_pipe_gets_everything(self):
        self.project.write('output "o" { value = [for n in range(1000) : sha512(n)] }\n')
        self.project.apply()
        for command in (["output", "-json"], ["state", "pull"], ["show"]):
            reader, writer = os.pipe()
            os.set_blocking(writer, False)
            with subprocess.Popen([PRAVOC, *command], cwd=self.project.path, env=self.project.environment,
                                  stdout=writer) as process, open(reader) as pipe:
                os.close(writer)
                select.select([reader], [], [])
                wait_until_blocked(process.pid)
                self.assertEqual((pipe.read(), process.wait()), (self.project.run(*command).stdout, 0))


class Directories(Case):
    providers = ("time",)

    def use_plugin(self):
        self.project.write({"main.tf": 'resource "time_static" "a" {}\n', "scratch/.keep": ""})

    def test_a_relative_temporary_directory(self):
        self.use_plugin()
        self.project.says("init", "Ready", TMPDIR="scratch")
        self.project.says("apply -auto-approve", "1 added", TMPDIR="scratch")

    def test_a_missing_temporary_directory_is_named(self):
        self.use_plugin()
        self.assertNotIn("Ready", self.project.says("init", "`pravoc validate` shows why", TMPDIR="/missing"))
        self.project.says("validate", "`/missing`, which does not exist; set TMPDIR", code=1, TMPDIR="/missing")

    def test_an_empty_directory_is_not_ready(self):
        self.assertNotIn("Ready", self.project.says("init", "empty directory"))

    def test_a_full_disk_is_no_reason_to_skip_the_lock(self):
        script = 'mount -t tmpfs -o nr_inodes=2 none "$PWD" && cd "$PWD" && touch main.tf && exec "$0" apply'
        said = self.project.run("-rm", "sh", "-c", script, PRAVOC, program="unshare", code=1).stderr
        self.assertIn("free some space", said)
        self.assertNotIn("-lock=false", said)


if __name__ == "__main__":
    unittest.main()

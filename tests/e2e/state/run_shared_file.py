#!/usr/bin/env python3
# ctest-labels: core terraform
"""A local state is written in place: a Terraform that waits for it sees all work, and no kill loses any."""
import json
import random
import re
import shutil
import subprocess
import unittest

import peers
from harness import PRAVOC, ProjectCase, needs
from waiting import PATIENCE, read_until, wait_until

# Each create is logged. The object with the number $GATE waits for the file `go`.
COUNTED = """
variable "size" {}
variable "note" { default = "" }
resource "terraform_data" "a" {
  count = var.size
  input = var.note
  provisioner "local-exec" {
    command = "echo ${count.index} >>made; [ ${count.index} != \\"$GATE\\" ] || until [ -e go ]; do sleep 0.02; done"
  }
}
"""


class SharedFile(ProjectCase):
    def start(self, program, *arguments, stdin=subprocess.DEVNULL, **variables):
        process = subprocess.Popen([program, *arguments], cwd=self.path, env=self.environment | variables, stdin=stdin,
                                   stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        self.addCleanup((self.path / "go").touch)
        return process

    def waiting_terraform(self, *arguments):
        process = self.start(peers.program("terraform-1.15"), "apply", "-auto-approve", "-no-color",
                             f"-lock-timeout={PATIENCE}s", *arguments)
        read_until(process.stdout, "Acquiring state lock")
        return process

    def made(self):
        return self.read("made").split() if (self.path / "made").exists() else []

    @needs("terraform-1.15")
    def test_histories_with_a_terraform_that_waits(self):
        for seed in range(3):
            chance = random.Random(seed)
            self.fresh_directory()
            self.write(COUNTED)
            earlier, size = chance.choice([0, 2]), chance.randint(4, 6)
            if earlier:
                self.apply(f"-var=size={earlier}")
            gate = str(chance.randrange(earlier, size))
            ours = self.start(PRAVOC, "apply", "-auto-approve", "-parallelism=1", f"-var=size={size}", GATE=gate)
            wait_until(lambda: gate in self.made(), "the apply reaches the gate")
            theirs = self.waiting_terraform(f"-var=size={size + 1}")
            self.write("go", "")
            self.assertEqual((ours.wait(PATIENCE), theirs.wait(PATIENCE)), (0, 0), f"seed {seed}")
            self.assertEqual(sorted(self.made()), [str(n) for n in range(size + 1)], f"seed {seed}")
            self.assertEqual(len(self.instances("a")), size + 1, f"seed {seed}")

    @needs("terraform-1.15")
    def test_terraform_fails_if_the_file_that_it_waited_for_is_removed(self):
        self.write(COUNTED)
        ours = self.start(PRAVOC, "apply", "-var=size=1", stdin=subprocess.PIPE)
        read_until(ours.stdout, "Plan: 1 to add")
        theirs = self.waiting_terraform("-var=size=1")
        ours.communicate(b"no\n")
        self.assertEqual(theirs.wait(PATIENCE), 1)
        self.assertEqual(self.made(), [])

    def traced(self, *options, arguments):
        files = [f"-P{folder}terraform.tfstate{end}" for folder in ("", f"{self.path}/") for end in ("", ".writing")]
        return self.pravoc("-qq", "-o", self.home / "trace", *files, *options, PRAVOC, *arguments, program="strace",
                           code=None)

    def kill_at_each_call(self, *arguments):
        """Yields after each kill, in a copy of the directory as it is now."""
        start = self.home / "start"
        shutil.copytree(self.path, start, dirs_exist_ok=True)
        self.assertEqual(self.traced(arguments=arguments).returncode, 0)
        calls = re.findall(r"^(\w+)\(", (self.home / "trace").read_text(), re.M)
        self.assertLessEqual({"write", "fdatasync", "ftruncate", "unlink"}, set(calls))
        for index, call in enumerate(calls):
            if call in ("read", "close", "lseek") or "stat" in call:
                continue  # a kill there leaves what the one at the next call does
            shutil.rmtree(self.path)
            shutil.copytree(start, self.path)
            killed = self.traced(f"-einject={call}:signal=KILL:when={calls[:index + 1].count(call)}",
                                 arguments=arguments)
            self.assertIn(killed.returncode, (0, -9), killed.stderr)
            if self.state_text().strip():
                json.loads(self.state_text())
            yield

    def test_a_kill_at_any_call_loses_no_operation(self):
        for first, second in ("short", "a longer note" * 500), ("a longer note" * 500, "short"):
            self.fresh_directory()
            self.write(COUNTED)
            self.apply("-var=size=1", f"-var=note={first}")
            options = "-var=size=2", f"-var=note={second}"
            for _ in self.kill_at_each_call("apply", "-auto-approve", *options):
                again = self.apply(*options).stdout
                # A create whose provisioner had not ended is repeated.
                self.assertEqual(self.made().count("1"), 1 + ("tainted" in again and self.made().count("1") > 1), again)
                self.pravoc("plan", "-detailed-exitcode", *options)
                self.assertEqual([file.name for file in self.path.glob("*writing*")], [])

    def test_a_kill_leaves_a_command_done_or_not_begun(self):
        self.write(COUNTED)
        self.apply("-var=size=2")
        seen = set()
        for _ in self.kill_at_each_call("state", "mv", "terraform_data.a", "terraform_data.b"):
            seen.add(self.out("state", "list").replace("\n", " "))
        self.assertEqual(seen, {f"terraform_data.{name}[0] terraform_data.{name}[1] " for name in "ab"})

    def test_half_a_write_is_read_whole_and_then_completed(self):
        self.write(COUNTED)
        self.apply("-var=size=1")
        old = self.state_text()
        self.apply("-var=size=3")
        new = self.state_text()
        torn = new[:len(old) // 2] + old[len(old) // 2:].ljust(len(new), "\t")
        self.write({"terraform.tfstate": torn, "terraform.tfstate.writing": new})
        self.assertEqual(len(self.out("state", "list").split()), 3)
        self.pravoc("plan", "-detailed-exitcode", "-var=size=3")
        self.assertEqual(self.state_text(), new)
        # Terraform has written the state since the kill, so the copy is outdated.
        self.write({"terraform.tfstate": old, "terraform.tfstate.writing": new})
        self.pravoc("plan", "-detailed-exitcode", "-var=size=1")
        self.assertFalse((self.path / "terraform.tfstate.writing").exists())


if __name__ == "__main__":
    unittest.main()

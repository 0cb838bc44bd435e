#!/usr/bin/env python3
"""The advice of diagnostics after kills, damaged states and failed operations works, and loses no object."""
import json
import os
import re
import shutil
import signal
import subprocess
import time
import unittest

from advice import follow, last_quoted, offered, shell
from advised import Advised, field, local_backend, specification
from depot import item
from harness import block

A = "depot_item.a"
STATE = "terraform.tfstate"


def afterwards(command):
    """Runs a command once `depot_item.a` is created. The parent of its shell is pravoc."""
    return block('resource "terraform_data" "afterwards"', f"depends_on = [{A}]",
                 block('provisioner "local-exec"', f'command = "{command}"'))


class Journals(Advised):
    def kill(self, state=STATE, text=item("a", "x")):
        """Leaves `depot_item.a` in the journal alone."""
        self.deploy(local_backend(state) | {"main.tf": item("first", "first")})
        before = self.read(state)
        self.write({"a.tf": text, "kill.tf": afterwards("kill -KILL $PPID")})
        self.apply(code=-9)
        self.remove("kill.tf")
        self.write(state, before)  # a slow run may have reached a checkpoint

    def assert_recovered(self):
        addresses = self.addresses()
        self.assertIn(A, addresses)
        if "terraform_data.afterwards" in addresses:
            self.pravoc("state", "rm", "terraform_data.afterwards")
        self.assert_kept("first", "x")

    def test_a_journal_that_is_only_read(self):
        self.kill()
        follow(self.project, self.pravoc("show"), "the changes; `pravoc apply` writes them to the state")
        self.assert_recovered()
        self.kill()
        follow(self.project, self.pravoc("plan"), "the next `pravoc apply` writes them to the state")
        self.assert_recovered()

    def pending(self):
        self.kill()
        return self.pravoc("taint", "-lock=false", "depot_item.first", code=1)

    def test_a_journal_that_blocks_a_write(self):
        follow(self.project, self.pending(), "`pravoc apply` recovers the changes;")
        self.assert_recovered()
        follow(self.project, self.pending(), "`pravoc apply -refresh-only` recovers them")
        self.assert_recovered()

    def test_a_journal_that_blocks_a_migration(self):
        self.kill()
        self.write(local_backend("new.tfstate"))
        command = ["init", "-migrate-state", "-lock=false"]
        command.remove(offered(self.pravoc(*command, code=1), "repeat the command without `{}`")[1])
        self.pravoc(*command)
        self.assert_recovered()

    def test_a_journal_of_another_state(self):
        state = "team's states/main.tfstate"
        self.kill(state)
        self.write(state, re.sub(r'"lineage": "', r"\g<0>other", self.read(state)))
        said = self.pravoc("plan", code=1)
        follow(self.project, said, "run `mv {} {}.old`")
        self.pravoc("import", *re.search(r"not in the state: created `?([\w.]+).*id\W+(\w+)", said.stderr).groups())
        self.assert_recovered()

    def test_the_only_record_of_a_secret(self):
        password = block('resource "terraform_data" "password"', 'input = sensitive("Kw82nVx5TqLr")')
        self.kill(text=password + item("a", "x", "depends_on = [terraform_data.password]"))
        self.write({"a.tf": item("a", "x"), STATE: json.dumps(self.state() | {"serial": self.state()["serial"] + 1})})
        lines = self.read(STATE + ".journal").splitlines(keepends=True)
        self.write(STATE + ".journal", "".join(line for line in lines if '{"state":' not in line))
        follow(self.project, self.apply(), "or pass its address to `pravoc state dismiss`", "terraform_data.password")
        self.assert_recovered()


class Interrupts(Advised):
    in_process = False  # the run ends while its plugin hangs

    def test_an_exit_after_the_second_interrupt(self):
        """Reading a pipe holds the provider, even when it is asked to stop."""
        held = block('data "depot_kind" "held"', 'name = "pipe"', f"depends_on = [{A}]")
        self.configure(item("a", "x") + held)
        pipe = self.path / "depot/main/kind/pipe"
        pipe.parent.mkdir(parents=True)
        os.mkfifo(pipe)
        with subprocess.Popen([self.program, "apply", "-auto-approve"], cwd=self.path, env=self.environment, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process, pipe.open("w"):
            for awaited in ("Interrupted:", "Interrupted again"):
                process.send_signal(signal.SIGINT)
                said = next(line for line in process.stdout if awaited in line)
                time.sleep(0.05)  # two signals within 30 ms count as one
            process.send_signal(signal.SIGINT)
            process.wait()
        self.write(item("a", "x"))
        applied = follow(self.project, said, "the next `pravoc apply` recovers completed changes")
        self.assertIn("0 added, 0 changed, 0 destroyed", applied.stdout)
        self.assertIn(A, self.addresses())


class States(Advised):
    def test_a_damaged_file(self):
        for state in (STATE, "live.tfstate"):
            self.deploy(local_backend(state) | {"main.tf": item("a", "x")})
            self.write("output.tf", 'output "o" { value = 1 }\n')
            self.apply()
            self.write(state, self.read(state)[:100])
            backup = last_quoted(offered(self.pravoc("plan", code=1), "a local state, `{}.backup`"))
            self.write(state, self.read(backup))
            self.assert_kept("x")

    def test_a_damaged_directory(self):
        self.deploy(specification(field("a", '"x"')))
        self.apply("-replace=a")
        for file in self.path.glob("pravo.state/**/*.cue"):
            file.write_text("{")
        said = self.pravoc("plan", code=1)
        shutil.move(self.path / "pravo.state", self.home / "damaged")
        backup = last_quoted(offered(said, "a copy, such as `{}.backup`"))
        follow(self.project, said, "move the directory away and `pravoc state push`", backup)
        self.assert_kept("x")

    def test_a_damaged_document(self):
        self.deploy(specification(field("a", '"x"')))
        self.apply("-replace=a")
        self.write("copy", self.out("state", "pull")[:-40])
        shutil.rmtree(self.path / "pravo.state")
        said = self.pravoc("state", "push", "copy", code=1)
        self.pravoc("state", "push", last_quoted(offered(said, "use an intact copy, such as `pravo.state.backup`")))
        self.assert_kept("x")

    def test_an_older_state_is_pushed(self):
        self.deploy(item("a", "x"))
        self.write("older", self.state_text())
        self.pravoc("taint", A)
        option = last_quoted(offered(self.pravoc("state", "push", "older", code=1), "`-force` pushes it anyway"))
        self.pravoc("state", "push", option, "older")
        self.assert_kept("x")


class Refreshes(Advised):
    def lose_object(self, zone):
        """The object is deleted, and the next plan does not know the provider's zone."""
        self.deploy('variable "n" { default = 1 }\nresource "terraform_data" "zone" { input = ["main", var.n] }\n' +
                    block('provider "depot"', f"zone = {zone}") + item("a", "x"))
        self.remove("depot/main/item/x")

    def use_object(self):
        return self.plan({"user.tf": item("user", '"of-${depot_item.a.id}"')}, "-var=n=2", code=1)

    def test_an_ignored_refresh(self):
        self.lose_object("terraform_data.zone.output[0]")
        follow(self.project, self.pravoc("plan", "-var=n=2"), "no longer exists, remove it with `pravoc state rm`", A)
        self.apply("-var=n=2")
        self.assert_kept("x", options=["-var=n=2"])

    def test_a_refresh_that_waits_for_a_change(self):
        self.lose_object("terraform_data.zone.output[0]")
        targets = offered(self.use_object(), "apply with `{}`, and then without")[1]
        shell(self.project, f"pravoc apply -var=n=2 {targets}")
        self.assert_kept("of-x", "x", added=2, options=["-var=n=2"])

    def test_a_refresh_that_no_plan_can_make(self):
        self.lose_object('timestamp() == "" ? "none" : "main"')
        follow(self.project, self.use_object(), "remove a deleted object with `pravoc state rm`", A)
        self.apply()
        self.assertEqual(self.objects(), ["of-x", "x"])


if __name__ == "__main__":
    unittest.main()

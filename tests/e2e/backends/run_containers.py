#!/usr/bin/env python3
# ctest-labels: terraform
"""A hardened container: a read-only checkout with a remote state, which another user has initialized."""
import os
import shutil

import fixture_http
import fixture_s3
from harness import PRAVOC
from working_directory import WorkingDirectory, main

HTTP, S3 = fixture_http.Fixture(), fixture_s3.Fixture()
KILLER = """resource "terraform_data" "last" {
  depends_on = [terraform_data.a, terraform_data.b]
  provisioner "local-exec" { command = "[ -z \\"$KILL\\" ] || kill -9 $PPID" }
}
"""


class ReadOnly(WorkingDirectory):
    def setUp(self):
        super().setUp()
        self.environment.pop("XDG_STATE_HOME", None)
        self.environment["TMPDIR"] = str(self.home)
        self.temporary = self.home / "pravo-0"
        self.write("killer.tf", KILLER)
        self.use(HTTP, lock_address=None, unlock_address=None)
        self.ok("init")

    def read_only(self, command, code=0, **variables):
        script = 'mount --bind -o ro "$PWD" "$PWD" && cd "$PWD" && exec "$@"'
        done = self.call(["-rm", "sh", "-c", script, "sh", PRAVOC, *command.split()], code, program="unshare",
                         **variables)
        return " ".join((done.stdout + done.stderr).split())

    def test_a_killed_apply_is_recovered_from_the_home_directory(self):
        self.assertIn(".local/state/pravo/journals", self.read_only("apply -auto-approve", -9, KILL="1"))
        self.project.path = self.path.rename(self.home / "another job")
        self.assertEqual((self.home / ".local/state/pravo").stat().st_mode & 0o777, 0o700)
        self.assertIn("1 to add", self.ok("plan"))
        self.assertIn("1 added", self.read_only("apply -auto-approve"))
        self.assertEqual(list(self.home.rglob("*.journal")), [])
        self.assertNotIn("journal", self.call("apply -auto-approve -var=v=two", 0).stderr)

    def test_without_a_home_directory(self):
        self.read_only("apply -auto-approve", -9, KILL="1", HOME=str(self.path))
        self.assertTrue(list(self.temporary.rglob("*.journal")))
        self.assertIn("1 added", self.read_only("apply -auto-approve", HOME=str(self.path)))

    def test_a_directory_that_others_can_write_is_not_used(self):
        self.temporary.mkdir()
        self.temporary.chmod(0o777)
        said = self.read_only("apply -auto-approve", 1, HOME=str(self.path))
        self.assertRegex(said, "read-only file system.*nothing was changed.*XDG_STATE_HOME")
        self.read_only("apply -auto-approve", HOME=str(self.path), XDG_STATE_HOME=str(self.home))

    def test_a_journal_in_the_checkout_is_not_ignored(self):
        self.call("apply -auto-approve", -9, KILL="1")
        self.assertIn("1 to add", self.read_only("plan"))
        self.assertIn(".terraform/journals", self.read_only("apply -auto-approve", 1))
        self.assertIn("1 added", self.ok("apply -auto-approve"))

    def test_other_commands(self):
        self.read_only("apply -auto-approve")
        self.assertIn("`-backup=FILE`", self.read_only("state rm terraform_data.b", 1))
        for command in ("init", f"plan -var=v=two -out={self.home}/saved", f"apply {self.home}/saved", "output",
                        "taint terraform_data.b", f"state rm -backup={self.home}/backup terraform_data.b",
                        "destroy -auto-approve"):
            self.read_only(command)

    def test_a_journal_beside_the_state_needs_no_warning(self):
        self.use(S3)
        self.ok("init -reconfigure")
        self.assertNotIn("journal", self.read_only("apply -auto-approve"))
        self.assertIn("set TF_WORKSPACE=live", self.read_only("workspace new live", 1))
        self.assertIn("3 added", self.read_only("apply -auto-approve", TF_WORKSPACE="live"))


class AnotherUser(WorkingDirectory):
    def setUp(self):
        super().setUp()
        self.address = HTTP.settings(self.name)["address"]
        self.environment |= {"TF_HTTP_USERNAME": "ci", "TF_HTTP_PASSWORD": HTTP.password}

    def test_only_a_record_with_credentials_is_private(self):
        for settings, mode in (({}, 0o644), ({"password": HTTP.password}, 0o600), ({}, 0o644),
                               ({"address": self.address + "?token=abc"}, 0o600),
                               ({"address": self.address.replace("//", f"//ci:{HTTP.password}@")}, 0o600)):
            self.backend("http", {"address": self.address} | settings)
            self.ok("init -reconfigure")
            self.assertEqual(self.record.stat().st_mode & 0o777, mode, list(settings))

    if os.geteuid() == 0:
        def test_root_initializes_and_nobody_applies(self):
            self.home.chmod(0o777)
            self.path.chmod(0o755)
            apply = ["--reuid=65534", "--regid=65534", "--clear-groups", shutil.copy(PRAVOC, self.home), "apply",
                     "-auto-approve"]
            self.backend("http", {"address": self.address})
            self.ok(f"init -backend-config=password={HTTP.password}")
            self.assertIn("`-reconfigure`", self.refused("state-unreadable", apply, program="setpriv"))
            self.ok("init -reconfigure")
            self.assertIn("2 added", self.ok(apply, program="setpriv"))


if __name__ == "__main__":
    main(HTTP, S3)

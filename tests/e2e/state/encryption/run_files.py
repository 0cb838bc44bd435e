#!/usr/bin/env python3
"""No file that a run writes holds plain text, and no file that cannot be decrypted is overwritten."""
import json
import os
import signal
import subprocess
import time
import unittest

from encrypted import (EXTERNAL, KEY_PROGRAM, METHOD, PASSPHRASE, PLAIN, PLAN, RESOURCE, SECRET, SETTINGS, STATE,
                       Encrypted, block, pbkdf2, with_fallback)
from harness import PRAVOC

LAST = """
resource "terraform_data" "last" {
  depends_on = [terraform_data.a]
  provisioner "local-exec" { command = "%s" }
}
"""


class Files(Encrypted):
    def test_state_backup_and_plan(self):
        self.configure(SETTINGS)
        self.apply()
        salt = self.metadata()
        self.pravoc("plan", "-out=p", "-var=n=1")
        self.assertIn(SECRET, self.out("show", "p"))
        self.pravoc("apply", "p")
        self.assertEqual(self.metadata(), salt)
        self.assertEqual(self.out("output", "-raw", "n"), "1")
        self.assertIn(SECRET, self.out("state", "pull"))
        self.pravoc("taint", "terraform_data.a")
        self.pravoc("state", "mv", "terraform_data.a", "terraform_data.b")
        self.assertEqual(self.out("state", "list", "-state=terraform.tfstate.backup"), "terraform_data.a\n")
        self.pravoc("workspace", "new", "-state=terraform.tfstate", "other")
        self.assertEqual(self.out("state", "list"), "terraform_data.b\n")
        self.assert_nothing_in_clear()

    def test_plain_files_are_reported(self):
        self.configure(pbkdf2() + METHOD)
        self.assertIn("no `state` block [not-encrypted]", " ".join(self.pravoc("plan").stderr.split()))
        self.configure(pbkdf2() + METHOD + STATE)
        self.assertNotIn("not-encrypted", self.pravoc("plan", "-out=p").stderr)

    def test_kill_and_recovery(self):
        self.configure(SETTINGS, RESOURCE + LAST % "touch reached; while [ -e reached ]; do sleep 0.1; done")
        with subprocess.Popen([PRAVOC, "apply", "-auto-approve"], cwd=self.path, env=self.environment,
                              stdout=subprocess.DEVNULL, start_new_session=True) as run:
            deadline = time.monotonic() + 60
            while not (self.path / "reached").exists() and run.poll() is None and time.monotonic() < deadline:
                time.sleep(0.01)
            os.killpg(run.pid, signal.SIGKILL)
        self.remove("reached")
        self.assertIn("encrypted_data", next(self.path.glob("*journal*")).read_text())
        self.assert_nothing_in_clear()
        self.configure(SETTINGS.replace(PASSPHRASE, PASSPHRASE + "x"))
        self.pravoc("apply", "-auto-approve", code=1)
        self.configure(SETTINGS)
        self.assertIn("0 added", self.apply().stdout)
        self.assertEqual(self.out("state", "list"), "terraform_data.a\n")
        self.assert_nothing_in_clear()

    def test_errored_state_is_pushed(self):
        self.configure(SETTINGS)
        self.apply()
        (self.path / "first").write_text(self.state_text())
        self.apply("-var=n=1")
        self.configure(SETTINGS, RESOURCE + LAST % "cat first > terraform.tfstate")
        self.assertIn("[state-saved-elsewhere]", self.apply("-var=n=2", code=1).stderr)
        self.assert_nothing_in_clear()
        self.pravoc("state", "push", "errored.tfstate")
        self.assertEqual(self.out("state", "list"), "terraform_data.a\nterraform_data.last\n")
        self.assert_nothing_in_clear()

    def test_pulled_state_is_pushed(self):
        self.configure(SETTINGS)
        self.apply()
        pulled = json.loads(self.out("state", "pull"))
        self.write({"edited": json.dumps(pulled | {"serial": 9})})
        self.pravoc("state", "push", "edited")
        self.remove("edited")
        self.assertGreaterEqual(self.state()["serial"], 9)
        self.assert_nothing_in_clear()

    def test_tofu_file_applies_even_if_such_files_are_ignored(self):
        self.write({"main.tf": RESOURCE, "e.tofu": block(SETTINGS)})
        self.apply("-dialect=terraform")
        self.pravoc("taint", "terraform_data.a")
        self.assert_nothing_in_clear()
        self.fresh_directory()
        self.write({"main.tf": RESOURCE, "e.tofu": block(SETTINGS)[:-3]})
        self.apply("-dialect=terraform", code=1)
        self.assertEqual(self.state_text(), "")

    def test_remote_state_data_source(self):
        self.configure(SETTINGS)
        self.apply("-var=n=7")
        other = self.state_text()
        for source in ("default", 'remote_state_data_source "other"'):
            self.fresh_directory()
            self.write({"other.tfstate": other})
            sources = f"remote_state_data_sources {{\n {source} {{ method = method.aes_gcm.m }}\n}}\n"
            self.configure(pbkdf2() + METHOD + sources, """
                data "terraform_remote_state" "other" {
                  backend = "local"
                  config  = { path = "other.tfstate" }
                }
                output "n" { value = data.terraform_remote_state.other.outputs.n }""")
            self.apply()
            self.assertEqual(self.state()["outputs"]["n"]["value"], "7")


class Migration(Encrypted):
    def test_an_apply_without_changes_rewrites_the_state(self):
        self.write(RESOURCE)
        self.apply()
        self.configure(SETTINGS)
        self.assertIn("fallback", self.refused("decryption-failed", "apply", "-auto-approve").stderr)
        self.configure(pbkdf2() + METHOD + PLAIN + with_fallback("aes_gcm.m", "unencrypted.plain"))
        self.assertIn("0 added, 0 changed", self.apply().stdout)
        self.assert_nothing_in_clear()

        new = pbkdf2('"another PASSPHRASE"', "new") + 'method "aes_gcm" "new" { keys = key_provider.pbkdf2.new }\n'
        self.configure(pbkdf2() + METHOD + new + with_fallback("aes_gcm.new", "aes_gcm.m"))
        self.apply()
        self.assertEqual(list(self.metadata()), ["key_provider.pbkdf2.new"])
        before = self.state_text()
        self.apply()
        self.assertEqual(self.state_text(), before)

        self.configure(new + PLAIN + with_fallback("unencrypted.plain", "aes_gcm.new"))
        self.apply()
        self.assertEqual(len(self.instances("a")), 1)


class Failures(Encrypted):
    def test_what_cannot_be_decrypted_stays(self):
        self.configure(pbkdf2() + METHOD + PLAIN + with_fallback("aes_gcm.m", "unencrypted.plain"))
        self.apply()
        text, good = self.state_text(), self.state()
        data = good["encrypted_data"]
        for damaged, reason in (
            (text[:len(text) // 2], "truncated"),
            (text[:100], "truncated"),
            (good | {"encrypted_data": data[:40] + ("A" if data[40] != "A" else "B") + data[41:]}, "damaged"),
            (good | {"encrypted_data": data[:8]}, "truncated"),
            (good | {"encryption_version": "v1"}, "`encryption_version` is unknown"),
            (good | {"meta": {}}, "another name"),
        ):
            self.write({"terraform.tfstate": damaged if isinstance(damaged, str) else json.dumps(damaged)})
            result = self.refused("decryption-failed", "apply", "-auto-approve")
            self.assertIn(reason, " ".join(result.stderr.split()))
        self.write({"terraform.tfstate": text, "plain": '{"version": 4, "serial": 9, "lineage": "x"}'})
        for settings in (SETTINGS.replace(PASSPHRASE, PASSPHRASE + "x"), ""):
            self.configure(settings)
            for command in (["apply", "-auto-approve"], ["taint", "terraform_data.a"], ["state", "push", "plain"]):
                self.refused("decryption-failed", *command)

    def test_no_change_without_a_key(self):
        self.configure(EXTERNAL + 'method "aes_gcm" "m" { keys = key_provider.external.e }\n' + STATE,
                       RESOURCE + LAST % "touch reached")
        for program in (KEY_PROGRAM + "sys.exit('PASSPHRASE')", "print('PASSPHRASE')",
                        KEY_PROGRAM.replace("urandom(32)", "urandom(5)"), KEY_PROGRAM.replace('"keys"', '"other"')):
            self.write({"keys.py": program})
            self.refused("encryption-failed", "apply", "-auto-approve")
            self.assertFalse((self.path / "reached").exists())


class PassphraseVariable(Encrypted):
    def use(self, plan, declaration="sensitive = true"):
        self.configure(pbkdf2("local.p") + METHOD + STATE + plan,
                       RESOURCE + f'variable "p" {{ {declaration} }}\nlocals {{ p = var.p }}\n')

    def test_a_plain_plan_would_store_it(self):
        self.use(PLAIN + "plan { method = method.unencrypted.plain }\n")
        self.apply(f"-var=p={PASSPHRASE}")
        self.assertIn("plain", self.refused("encryption-failed", "plan", "-out=p", TF_VAR_p=PASSPHRASE).stderr)
        self.assert_nothing_in_clear()

    def test_ephemeral(self):
        self.use("", "ephemeral = true")
        self.pravoc("plan", "-out=p", TF_VAR_p=PASSPHRASE)
        self.assertNotIn(b"PASSPHRASE", (self.path / "p").read_bytes())
        self.pravoc("apply", "p", TF_VAR_p=PASSPHRASE)
        self.assertEqual(self.out("state", "list", TF_VAR_p=PASSPHRASE), "terraform_data.a\n")

    def test_an_encrypted_plan_needs_it_again(self):
        self.use(PLAN)
        self.pravoc("plan", "-out=p", f"-var=p={PASSPHRASE}")
        self.refused("encryption-variable-missing", "apply", "p")
        self.pravoc("apply", f"-var=p={PASSPHRASE}", "p")
        self.refused("encryption-variable-missing", "state", "list")
        self.assert_nothing_in_clear()


if __name__ == "__main__":
    unittest.main()

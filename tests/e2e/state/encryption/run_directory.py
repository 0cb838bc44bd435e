#!/usr/bin/env python3
# ctest-labels: core
"""The encrypted local state of a specification."""
import unittest

from encrypted import METHOD, PLAIN, SECRET, SETTINGS, Encrypted, pbkdf2, with_fallback

HEAD = """package estate
import "pravo.dev/providers/terraform.io/builtin/terraform"
$tf: terraform.#Provider
"""
OBJECT = HEAD + 'a: $tf.#Resource.terraform_data & {input: "%s"}\n' % SECRET
OUTPUT = OBJECT.replace("\n$tf", '\nimport "pravo.dev/pravo"\n$tf') + 'n: pravo.#Output & {value: "eleven"}\n'
KILLED = OBJECT.replace("\n$tf", '\nimport "pravo.dev/providers/hashicorp/local"\n$tf') + """$local: local.#Provider
stop: $local.#Data.local_command & {command: "sh", arguments: ["-c", "kill -9 $PPID", a.id]}
"""
READER = """package reader
import "pravo.dev/pravo"
up: pravo.#RemoteOutputs & {state: path: "../up/pravo.state"}
n: pravo.#Output & {value: up.outputs.n}
"""
KEYS = pbkdf2() + METHOD + PLAIN


class Directory(Encrypted):
    def files(self):
        return {file.name for file in (self.path / "pravo.state").rglob("[!.]*") if file.is_file()}

    def test_a_new_state(self):
        self.environment["TF_ENCRYPTION"] = SETTINGS
        self.write("main.cue", OBJECT)
        self.apply()
        self.assertIn("0 added", self.apply().stdout)
        self.assertEqual(self.files(), {"encrypted.json", "manifest"})
        self.assertEqual(self.out("state", "list"), "a\n")
        self.pravoc("state", "rm", "a")
        self.assert_nothing_in_clear()
        self.refused("decryption-failed", "plan", TF_ENCRYPTION="")
        self.refused("decryption-failed", "state", "list", TF_ENCRYPTION="")

    def test_there_and_back(self):
        self.write("main.cue", OBJECT)
        self.apply()
        plain = self.files()
        self.assertEqual(self.out("state", "list", TF_ENCRYPTION=SETTINGS), "a\n")
        self.says("apply -auto-approve", "[encryption-not-supported]", '"old" {}`', code=1, TF_ENCRYPTION=SETTINGS)
        self.apply(TF_ENCRYPTION=KEYS + with_fallback("aes_gcm.m", "unencrypted.plain"))
        self.assertEqual(self.files(), {"encrypted.json", "manifest"})
        self.assert_nothing_in_clear()
        self.pravoc("plan", "-detailed-exitcode", TF_ENCRYPTION=SETTINGS)
        self.apply(TF_ENCRYPTION=KEYS + with_fallback("unencrypted.plain", "aes_gcm.m"))
        self.assertEqual(self.files(), plain)
        self.pravoc("plan", "-detailed-exitcode")

    def test_a_damaged_file_is_no_empty_state(self):
        self.environment["TF_ENCRYPTION"] = SETTINGS
        self.write("main.cue", OBJECT)
        self.apply()
        for name in ("manifest", "encrypted.json"):
            text = self.read("pravo.state/" + name)
            (self.path / "pravo.state" / name).unlink()
            self.refused("state-damaged", "plan")
            self.write("pravo.state/" + name, text)

    def test_the_journal_of_a_killed_apply(self):
        self.environment["TF_ENCRYPTION"] = SETTINGS
        self.environment["PRAVO_OWN_PROVIDERS"] = "local"
        self.write("main.cue", KILLED)
        self.pravoc("apply", "-auto-approve", code=-9)
        self.assertIn("run.journal", self.files())
        self.assert_nothing_in_clear()
        self.write("main.cue", OBJECT)
        self.assertIn("0 added", self.apply().stdout)
        self.assert_nothing_in_clear()

    def test_remote_outputs(self):
        self.write({"up/main.cue": OUTPUT, "down/main.cue": READER})
        self.apply(cwd="up", TF_ENCRYPTION=SETTINGS)
        self.says("-chdir=down plan", "is encrypted", "remote_state_data_sources", code=1)
        reading = "remote_state_data_sources {\n default { method = method.aes_gcm.m }\n}\n"
        self.apply(cwd="down", TF_ENCRYPTION=KEYS + reading)
        self.assertEqual(self.out("output", "-raw", "n", cwd="down"), "eleven")


if __name__ == "__main__":
    unittest.main()

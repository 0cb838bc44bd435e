#!/usr/bin/env python3
# ctest-labels: core
"""An encrypted state notices a changed secret without a second key, and nothing copies it in plain text."""
import json
import unittest

from encrypted import METHOD, PASSPHRASE, PLAIN, STATE, Encrypted, pbkdf2, with_fallback
from harness import block

LOGIN = 'variable "word" { ephemeral = true }\nvariable "revision" { default = 1 }\n' + block(
    'resource "safe_item" "a"', "secret_wo = var.word", "secret_wo_version = var.revision")
NEW_KEY = pbkdf2('"another-phrase-0123456789"', "n") + 'method "aes_gcm" "n" { keys = key_provider.pbkdf2.n }\n'


class Digests(Encrypted):
    plugins = {"safe": "PRAVOC_PROVIDER"}

    def start(self):
        self.configure(pbkdf2() + METHOD + STATE, LOGIN)
        self.pravoc("init")
        self.pravoc("plan", "-out=saved", "-var=word=first")
        self.pravoc("apply", "-var=word=first", "saved")

    def expect_compared(self):
        self.assertNotIn("write-only", self.says("plan -detailed-exitcode -var=word=first"))
        self.refused("write-only-stale", "apply", "-auto-approve", "-var=word=second")

    def test_the_key_lasts(self):
        self.start()
        self.expect_compared()
        before = self.state_text()
        self.apply("-var=word=first")
        self.assertEqual(self.state_text(), before)
        self.configure(pbkdf2() + METHOD + NEW_KEY + with_fallback("aes_gcm.n", "aes_gcm.m"), LOGIN)
        self.apply("-var=word=first")
        self.configure(NEW_KEY + "state { method = method.aes_gcm.n }\n", LOGIN)
        self.expect_compared()
        self.apply("-var=word=second", "-var=revision=2")

    def test_no_way_of_sending_reaches_only_one_recipient(self):
        self.configure(pbkdf2() + METHOD + STATE, LOGIN + 'variable "job" { ephemeral = true }\n' + block(
            'resource "safe_item" "b"', "secret_wo = var.word", "secret_wo_version = 1"))
        self.pravoc("init")
        self.environment |= {"TF_VAR_word": "first", "TF_VAR_job": "one"}
        self.apply()
        for option in ("-replace=safe_item.a", "-var=revision=2"):
            self.refused("write-only-stale", "apply", "-auto-approve", option, TF_VAR_word="second")
            self.pravoc("plan", "-out=saved", option)
            self.refused("variable-changed", "apply", "saved", TF_VAR_word="second")
            self.pravoc("apply", "saved", TF_VAR_job="two")

    def test_a_decrypted_state_lacks_the_key(self):
        self.start()
        key = json.loads(json.loads(self.out("state", "pull"))["pravo_applies"])["write_only_key"]
        self.assertIn("encrypted_data", json.loads(key))
        self.configure(pbkdf2() + METHOD + PLAIN + with_fallback("unencrypted.plain", "aes_gcm.m"), LOGIN)
        self.apply("-var=word=first")
        self.assertNotIn("write_only_key", self.read("terraform.tfstate"))
        self.says("plan -var=word=second", "[write-only-uncompared]")

    def test_a_saved_plan_is_never_plain_text(self):
        self.configure(pbkdf2() + METHOD + STATE)
        self.assertNotIn("warning", self.says("plan -out=saved"))
        self.assert_nothing_in_clear()
        self.says("show saved", "1 to add")
        self.says("apply saved", "1 added")
        self.assertNotIn("not-encrypted", self.says("plan -out=../changes ./..."))
        self.configure(pbkdf2() + METHOD + PLAIN + STATE + "plan { method = method.unencrypted.plain }\n")
        self.says("plan -out=saved", "remove the `plan` block", code=1)
        self.assert_nothing_in_clear()

    def test_a_provisioner_that_prints_its_environment(self):
        self.write(block('resource "terraform_data" "a"', 'provisioner "local-exec" { command = "env" }'))
        said = self.says("apply -auto-approve", "TF_ENCRYPTION=", TF_ENCRYPTION=pbkdf2() + METHOD + STATE)
        self.assertNotIn(PASSPHRASE, said)


if __name__ == "__main__":
    unittest.main()

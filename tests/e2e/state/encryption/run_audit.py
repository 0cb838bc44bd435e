#!/usr/bin/env python3
# ctest-labels: core
"""`check` and `audit` fail on secrets in plaintext, advise encryption, and pass once the state is encrypted."""
import json
import unittest

from encrypted import METHOD, PLAIN, SETTINGS, Encrypted, pbkdf2, with_fallback

SECRETS = """
resource "tls_private_key" "signing" { algorithm = "ED25519" }
resource "random_password" "login" { length = 20 }
resource "terraform_data" "config" { input = random_password.login.result }
"""
MIGRATION = pbkdf2() + METHOD + PLAIN + with_fallback("aes_gcm.m", "unencrypted.plain")


class Audit(Encrypted):
    def setUp(self):
        super().setUp()
        self.environment["PRAVO_OWN_PROVIDERS"] = "all"

    def test_from_plaintext_to_a_passing_gate(self):
        self.write(SECRETS)
        self.apply()
        self.says("audit -strict", "in plaintext", "encrypt the state", code=1)
        self.configure(MIGRATION, SECRETS)
        self.says("audit -strict", "in plaintext", code=1)
        self.apply()
        for file in ("", "terraform.tfstate"):
            self.assertNotIn("encrypt the state", self.says(f"audit -strict {file}", "stored encrypted"))
        self.assertEqual({one["encrypted"] for one in json.loads(self.out("audit", "-json"))["secrets"]}, {True})

    def test_a_plan_is_judged_by_its_own_file(self):
        for settings, code in (("", 1), (MIGRATION, 0), (SETTINGS, 0)):
            self.configure(settings, SECRETS)
            self.apply()
            self.pravoc("plan", "-out=saved")
            self.pravoc("audit", "-strict", "saved", code=code)

    def test_check_knows_the_method_that_writes(self):
        decrypts = pbkdf2() + METHOD + PLAIN + with_fallback("unencrypted.plain", "aes_gcm.m")
        for settings, advises in ((MIGRATION, False), (SETTINGS, False), ("state { enforced = true }\n", False),
                                  (decrypts, True), (pbkdf2() + METHOD + "plan { method = method.aes_gcm.m }\n", True)):
            self.configure(settings, SECRETS)
            self.assertEqual("[secret-stays-in-state]" in self.says("check -all"), advises, settings)


if __name__ == "__main__":
    unittest.main()

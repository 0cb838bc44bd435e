#!/usr/bin/env python3
"""Errors in the encryption settings have a position, and show no passphrase."""
import json
import unittest

from encrypted import METHOD, PASSPHRASE, PLAIN, RESOURCE, SETTINGS, STATE, Encrypted, block, pbkdf2, with_fallback

USED = METHOD + STATE


class Check(Encrypted):
    def test_what_only_the_settings_use_is_used(self):
        declarations = 'variable "p" { ephemeral = true }\nvariable "q" {}\nlocals { p = var.p }\n'
        settings = pbkdf2('"${local.p}${var.q}"') + USED
        for files, environment in (({"e.tf": block(settings)}, ""), ({"e.tofu": block(settings), "e.tf": ""}, ""),
                                   ({}, settings)):
            self.fresh_directory()
            self.write({"main.tf": declarations, **files})
            self.assertNotIn("warning:", self.pravoc("check", "-all", TF_ENCRYPTION=environment).stderr)
        self.assertIn("[unused-variable]", self.pravoc("check", "-all").stderr)

    def test_errors(self):
        for settings, diagnostic, line in (
            (SETTINGS.replace("passphrase", "pasphrase"), "unknown-argument", 4),
            ('key_provider "static" "k" {}\n', "unsupported-encryption", 3),
            ('method "external" "m" {}\n', "unsupported-encryption", 3),
            (STATE, "invalid-encryption", 3),
            (pbkdf2("var.none") + USED, "invalid-encryption", 4),
            (PLAIN + PLAIN, "duplicate-block", 4),
        ):
            with self.subTest(settings):
                self.configure(settings)
                self.assertIn(f"encryption.tf:{line}:", self.refused(diagnostic, "check").stderr)

    def test_two_blocks(self):
        self.configure(SETTINGS, block(""))
        self.refused("invalid-encryption", "check")

    def test_syntax_errors(self):
        for value in (f'"{PASSPHRASE}', f'"{PASSPHRASE}" x', f'"{PASSPHRASE}\\q"', f'"{PASSPHRASE}",'):
            with self.subTest(value):
                self.configure(pbkdf2(value) + USED)
                self.pravoc("check", code=1)
                self.pravoc("validate", "-json", code=1)
                self.configure("")
                self.pravoc("check", code=1, TF_ENCRYPTION=pbkdf2(value) + USED)
        self.configure(SETTINGS.replace("passphrase", "pass=phrase"))
        self.pravoc("check", code=1)

    def test_json_on_one_line(self):
        settings = {"key_provider": {"pbkdf2": {"k": {"passphrase": PASSPHRASE, "other": 1}}}}
        self.write({"main.tf.json": json.dumps({"terraform": {"encryption": settings}})})
        self.refused("unknown-argument", "check")


class Values(Encrypted):
    def test_errors(self):
        for settings, reason in (
            (pbkdf2('"PASSPHRASE"') + USED, "at least 16"),
            (pbkdf2(PASSPHRASE) + USED, "only variables"),
            (pbkdf2(f'tonumber("{PASSPHRASE}")') + USED, "this expression fails"),
            (pbkdf2(f'["{PASSPHRASE}"]') + USED, "`passphrase`"),
            (pbkdf2("uuid()") + USED, "different in each run"),
            (pbkdf2("terraform_data.a.id") + USED, "only variables"),
            (SETTINGS.replace("200000", "199999"), "from 200000"),
            (SETTINGS.replace("sha256", "md5"), "`sha256` or `sha512`"),
            (pbkdf2(more="key_length = 20") + USED, "16, 24 or 32"),
            (pbkdf2(more="salt_length = -1") + USED, "`salt_length`"),
            (pbkdf2("null", more="chain = key_provider.pbkdf2.k") + USED, "chained to itself"),
            (pbkdf2(name="j") + pbkdf2(more="chain = key_provider.pbkdf2.j") + USED, "exclude each other"),
            (pbkdf2() + STATE + 'method "aes_gcm" "m" {}\n', "needs `keys`"),
            (pbkdf2() + STATE + 'method "aes_gcm" "m" {\n keys = key_provider.pbkdf2.k\n aad = [256]\n}\n', "`aad`"),
            ("state { enforced = true }\n", "enforced"),
            (pbkdf2() + METHOD + PLAIN + with_fallback("aes_gcm.m", "unencrypted.plain", "enforced = true"),
             "enforced"),
        ):
            with self.subTest(settings):
                self.configure(settings)
                result = self.refused("invalid-encryption", "apply", "-auto-approve")
                self.assertIn(reason, " ".join(result.stderr.split()))
                self.assertIn("encryption.tf:", result.stderr)
                self.configure("")
                result = self.refused("invalid-encryption", "apply", "-auto-approve", TF_ENCRYPTION=settings)
                self.assertIn("<TF_ENCRYPTION>:", result.stderr)

    def test_the_environment_cannot_lift_enforcement(self):
        self.configure("state { enforced = true }\n", RESOURCE)
        self.refused("invalid-encryption", "apply", "-auto-approve",
                     TF_ENCRYPTION=PLAIN + "state {\n method = method.unencrypted.plain\n enforced = false\n}\n")


if __name__ == "__main__":
    unittest.main()

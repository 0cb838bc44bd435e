#!/usr/bin/env python3
# ctest-labels: core terraform
"""What a plugin logs and gets wrong, as other programs read it: TF_LOG=json, and the error that Terratest retries."""
import json
import shlex
import unittest

from harness import SYSTEM, ProjectCase, built, peers

CONFIGURATION = """
variable "password" { sensitive = true }
variable "pin" {
  type      = number
  sensitive = true
}
variable "token" { ephemeral = true }
resource "fake_object" "a" { name = "a" }
"""
PASSWORD, PIN, TOKEN = 'pa"ss\\wörd-7f3a91', 73519046, "token-5c20e8d4"
VALUES = (f"-var=password={PASSWORD}", f"-var=pin={PIN}", f"-var=token={TOKEN}")
LOGGED = [
    json.dumps({"@level": "warn", "@message": f"logs in with {PASSWORD}", "attempt": 2, "pin": PIN, TOKEN: True,
                "nested": {"list": [PASSWORD, TOKEN]}, "http.response.body": "of an earlier run"}),
    f"2026/01/01 00:00:00 [TRACE] plain \x1b[31m {TOKEN}",
    json.dumps({"@message": "cut short", "a": PASSWORD, "b": "x" * 5000}),
]


class Plugin(ProjectCase):
    def setUp(self):
        super().setUp()
        plugin = built("FAKE_PLUGIN")
        name = f"mirror/registry.terraform.io/hashicorp/fake/1.0.0/{SYSTEM}/terraform-provider-fake"
        lines = " ".join(map(shlex.quote, LOGGED))
        self.write(name, f"#!/bin/sh\nprintf '%s\\n' {lines} >&2\nexec {shlex.quote(plugin)}\n")
        (self.path / name).chmod(0o755)
        self.write(CONFIGURATION)
        (self.home / "cloud").mkdir()
        self.environment["CLOUD"] = str(self.home / "cloud")
        self.out("init", "-plugin-dir=mirror")

    def entries(self, text):
        for secret in ("7f3a91", str(PIN), "5c20e8d4", "earlier run", "\x1b"):
            self.assertNotIn(secret, text)
        entries = [json.loads(line) for line in text.splitlines()]
        for entry in entries:
            self.assertIn(entry["@level"], ("trace", "debug", "info", "warn", "error"))
            self.assertRegex(entry["@timestamp"], r"^\d{4}-\d\d-\d\dT[\d:.]+Z$")
            self.assertIsInstance(entry["@message"], str)
        return entries

    def test_the_log_hides_an_undeclared_secret(self):
        for name, is_shown in (("greeting", True), ("api_token", False)):
            for text in (f'variable "{name}" {{ default = "cut short" }}', f'locals {{ {name} = "cut short" }}'):
                self.write("more.tf", text)
                self.assertEqual("cut short" in self.pravoc("plan", *VALUES, TF_LOG="trace").stderr, is_shown, text)

    def test_json_log(self):
        entries = self.entries(self.pravoc("apply", "-auto-approve", *VALUES, TF_LOG="json").stderr)
        self.assertRegex(entries[0]["@message"], r"^pravoc \S+, command `apply`$")
        self.assertEqual(entries[-1]["@message"], "exiting with code 0")
        login = next(entry for entry in entries if entry["@message"].startswith("logs in with"))
        self.assertEqual((login["@level"], login["@module"], login["attempt"]), ("warn", "provider.fake", 2))
        self.assertTrue(any(entry["@level"] == "trace" and "plain" in entry["@message"] for entry in entries))

    def test_log_file_and_the_two_logs(self):
        for settings, modules in (({"TF_LOG": "JSON"}, {"pravoc", "provider.fake"}),
                                  ({"TF_LOG_CORE": "json"}, {"pravoc"}),
                                  ({"TF_LOG": "json", "TF_LOG_CORE": "off"}, {"provider.fake"}),
                                  ({"TF_LOG": "info", "TF_LOG_PROVIDER": "json"}, {"pravoc", "provider.fake"})):
            log = self.home / "log"
            self.assertEqual(self.pravoc("plan", *VALUES, TF_LOG_PATH=str(log), **settings).stderr, "")
            self.assertEqual({entry["@module"] for entry in self.entries(log.read_text())}, modules)
            self.assertEqual(log.stat().st_mode & 0o777, 0o600)
            log.unlink()

    def test_a_rounded_number(self):
        for size, shown in ((PIN, True), ("var.pin", False)):
            self.write(CONFIGURATION.replace('{ name = "a" }', f'{{\nname = "a"\nsize = {size}\n}}'))
            errors = self.fails_with("invalid result during plan", "plan", *VALUES, FAKE_FAULT="rounds")
            self.assertEqual(str(PIN // 10000 * 10000) in errors, shown, errors)

    def test_inconsistent_result(self):
        for program in filter(None, (peers.optional("terraform-1.15"), self.link("terraform"))):
            self.fails_with("Error: Provider produced inconsistent result after apply", "apply", "-auto-approve",
                            "-no-color", *VALUES, program=program, FAKE_FAULT="other-result")


if __name__ == "__main__":
    unittest.main()

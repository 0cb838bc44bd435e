"""A project with encryption settings."""
import base64
import json
import sys

from harness import ProjectCase

PASSPHRASE = "PASSPHRASE-0123456789"
SECRET = "MARKED-SECRET"
RESOURCE = """
variable "n" { default = 0 }
resource "terraform_data" "a" { input = "%s-${var.n}" }
output "n" { value = var.n }
""" % SECRET
METHOD = 'method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }\n'
PLAIN = 'method "unencrypted" "plain" {}\n'
STATE = "state { method = method.aes_gcm.m }\n"
PLAN = "plan { method = method.aes_gcm.m }\n"


def pbkdf2(passphrase=f'"{PASSPHRASE}"', name="k", more=""):
    """The cheapest derivation that is allowed."""
    return (f'key_provider "pbkdf2" "{name}" {{\n passphrase = {passphrase}\n iterations = 200000\n'
            f' hash_function = "sha256"\n {more}\n}}\n')


def with_fallback(method, fallback, more=""):
    return f"state {{\n {more}\n method = method.{method}\n fallback {{ method = method.{fallback} }}\n}}\n"


def block(settings):
    return f"terraform {{\n encryption {{\n{settings} }}\n}}\n"


SETTINGS = pbkdf2() + METHOD + STATE + PLAN

# Wraps a new key by reversing it.
KEY_PROGRAM = """
import base64, json, os, sys
print(json.dumps({"magic": "OpenTofu-External-Key-Provider", "version": 1}), flush=True)
stored = (json.load(sys.stdin) or {}).get("external_data")
key = base64.b64encode(os.urandom(32)).decode()
keys = {"encryption_key": key, **({"decryption_key": stored["wrapped"][::-1]} if stored else {})}
print(json.dumps({"keys": keys, "meta": {"external_data": {"wrapped": key[::-1]}}}))
"""
EXTERNAL = f'key_provider "external" "e" {{ command = ["{sys.executable}", "-S", "keys.py"] }}\n'


class Encrypted(ProjectCase):
    def configure(self, settings, rest=RESOURCE):
        self.write({"encryption.tf": block(settings), "main.tf": rest})

    def pravoc(self, *arguments, **options):
        result = super().pravoc(*arguments, **options)
        self.assertNotIn("PASSPHRASE", result.stdout + result.stderr)
        return result

    def take_turns(self, **variables):
        """Each program reads what the other wrote, and they write the same kind of metadata."""
        def shape():
            return {name: sorted(entry) for name, entry in self.metadata().items()}, sorted(self.state())

        self.tofu("apply", "-auto-approve", "-var=n=1", **variables)
        theirs = shape()
        self.assertIn("0 added, 1 changed", self.apply("-var=n=2", **variables).stdout)
        self.assertEqual(shape(), theirs)
        self.assert_nothing_in_clear()
        self.assertEqual(self.tofu("output", "-raw", "n", **variables).stdout, "2")

    def metadata(self):
        return {name: json.loads(base64.b64decode(entry)) for name, entry in self.state()["meta"].items()}

    def assert_nothing_in_clear(self):
        written = [file for file in self.path.rglob("*")
                   if file.is_file() and not file.name.endswith((".tf", ".tf.json", ".tofu", ".tfvars", ".cue"))]
        self.assertTrue(written)
        for file in written:
            for marker in (SECRET, "PASSPHRASE"):
                self.assertNotIn(marker.encode(), file.read_bytes(), file.name)

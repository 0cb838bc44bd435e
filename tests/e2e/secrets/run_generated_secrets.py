#!/usr/bin/env python3
"""A plan names the recipients that keep an old secret, and opens no ephemeral resource before its dependencies."""
import json
import unittest

from harness import ProjectCase, block

KEY = 'ephemeral "tls_private_key" "key" {\n  %s\n  algorithm = "ED25519"\n}\n'
FROM_FILE = """
resource "local_file" "key" {
  filename = "key.pem"
  content  = var.key
}
ephemeral "local_command" "key" {
  command   = "cat"
  arguments = [%s]
  %s
}
variable "key" {}
"""


def request(name, host="a.test", version=1, key="ephemeral.tls_private_key.key.private_key_pem", more=""):
    return block(f'resource "tls_cert_request" "{name}"', more, f"private_key_pem_wo = {key}",
                 f"private_key_pem_wo_version = {version}", f'dns_names = ["{host}"]')


class Recipients(ProjectCase):
    def divergences(self, text, *options):
        self.write(text)
        lines = map(json.loads, self.out("plan", "-json", *options, code=None).splitlines())
        return [line["diagnostic"]["summary"] for line in lines
                if line.get("diagnostic", {}).get("code") == "secret-diverges"]

    def test_only_some_are_rewritten(self):
        self.assertEqual(self.divergences(KEY % "" + request("inner") + request("outer")), [])
        self.apply()
        message = ["`ephemeral.tls_private_key.key` generates a new value for `tls_cert_request.outer`, "
                   "but `tls_cert_request.inner` keeps the old one"]
        for outer in (request("outer", "b.test"), request("outer", version=2)):
            self.assertEqual(self.divergences(KEY % "" + request("inner") + outer), message)
        self.pravoc("plan", "-out=saved", code=1)
        self.assertIn(message[0], self.pravoc("show", "saved").stderr)
        for page in ("-markdown", "-html"):
            self.assertIn("keeps the old one [secret-diverges]", self.out("show", page, "saved"))
        self.refused("secret-diverges", "apply", "-auto-approve")
        both = KEY % "" + request("inner", version=2) + request("outer", version=2)
        self.assertEqual(self.divergences(both), [])
        self.assertEqual(self.divergences(both, "-target=tls_cert_request.outer"), message)
        self.says("plan -target=tls_cert_request.outer", "must leave out no recipient", code=1)
        self.assertEqual(self.divergences(KEY % "" + request("outer", version=2)), [])

    def test_an_apply_fails_between_two_recipients(self):
        gate = block('resource "terraform_data" "gate"', "triggers_replace = tls_cert_request.inner.id",
                     'provisioner "local-exec" { command = "%s" }')
        for version, command, code in ((1, "true", 0), (2, "false", 1)):
            self.write(KEY % "" + request("inner", version=version) + gate % command
                       + request("outer", version=version, more="depends_on = [terraform_data.gate]"))
            self.assertEqual(self.apply(code=code).stderr.count("`tls_cert_request.outer` keeps the old one"), code)

    def test_each_key_has_its_own_secret(self):
        def pairs(keys, host):
            each = f"for_each = toset({json.dumps(keys)})"
            key = "ephemeral.tls_private_key.key[each.key].private_key_pem"
            return KEY % each + request("inner", key=key, more=each) + request("outer", host, key=key, more=each)

        self.write(pairs(["x"], "a.test"))
        self.apply()
        self.assertEqual(self.divergences(pairs(["x", "y"], "a.test")), [])
        (found,) = self.divergences(pairs(["x", "y"], "b.test"))
        self.assertIn('`tls_cert_request.inner["x"]` keeps', found)


class Deferral(ProjectCase):
    def new_key(self):
        self.fresh_directory()
        self.write('resource "tls_private_key" "a" { algorithm = "ED25519" }')
        self.apply()
        self.environment["TF_VAR_key"] = self.instances("a")[0]["attributes"]["private_key_pem"]
        self.fresh_directory()

    def test_a_lazy_plan_opens_what_a_store_block_compares(self):
        self.write(block('ephemeral "local_command" "key"', 'command = "echo"', 'arguments = ["constant"]') +
                   block('resource "terraform_data" "kept"',
                         block("store", "input = ephemeral.local_command.key.stdout", "replace = true")))
        self.apply()
        self.assertIn("No changes", self.out("plan", "-lazy-ephemeral"))

    def test_a_write_only_argument_waits_for_the_dependency(self):
        for source in (FROM_FILE % ('"key.pem"', "depends_on = [local_file.key]"),
                       FROM_FILE % ("local_file.key.filename", "")):
            self.new_key()
            self.write(source + request("a", key="ephemeral.local_command.key.stdout"))
            self.assertIn("2 added", self.apply().stdout)
            self.assertIn("ephemeral.local_command.key: open started", self.out("plan", "-json", "-detailed-exitcode"))

    def test_a_provider_waits_in_opentofus_dialect(self):
        self.new_key()
        proxy = block("proxy", 'url = "http://127.0.0.1:1"', 'username = "u"',
                      "password = ephemeral.local_command.key.stdout")
        self.write(FROM_FILE % ('"key.pem"', "depends_on = [local_file.key]") + block('provider "tls"', proxy) +
                   'resource "tls_private_key" "host" { algorithm = "ED25519" }')
        self.apply(code=1, PRAVO_DIALECT="terraform")
        self.assertIn("2 added", self.apply(PRAVO_DIALECT="opentofu").stdout)


if __name__ == "__main__":
    unittest.main()

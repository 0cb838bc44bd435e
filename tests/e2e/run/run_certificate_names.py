#!/usr/bin/env python3
# ctest-labels: terraform
"""The built-in tls provider writes the same alternative names into a certificate as the released one."""
import subprocess
import unittest

from harness import ProjectCase

CERTIFICATE = """
resource "tls_private_key" "k" { algorithm = "ED25519" }
resource "tls_self_signed_cert" "a" {
  private_key_pem       = tls_private_key.k.private_key_pem
  validity_period_hours = 5
  allowed_uses          = []
  %s
}
"""


class Names(ProjectCase):
    providers = ("tls",)

    def start(self, arguments, released):
        self.fresh_directory()
        self.write(CERTIFICATE % arguments)
        if released:
            self.pravoc("init")

    def test_names_are_normalized(self):
        names = []
        for released in (False, True):
            self.start('uris = ["HTTPS://a/ü", "spiffe://a/b c"]\nip_addresses = ["::ffff:10.0.0.1", "::1"]', released)
            self.apply()
            names.append(subprocess.check_output(["openssl", "x509", "-noout", "-ext", "subjectAltName"], text=True,
                                                 input=self.instances("a")[0]["attributes"]["cert_pem"]).split("\n")[1])
        self.assertEqual(names[0], names[1])

    def test_malformed_names_are_refused(self):
        for arguments in ('dns_names = ["münchen.example"]', 'ip_addresses = ["10.0.0.01"]'):
            for released in (False, True):
                self.start(arguments, released)
                self.apply(code=1)


if __name__ == "__main__":
    unittest.main()

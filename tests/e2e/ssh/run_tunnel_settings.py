#!/usr/bin/env python3
# ctest-labels: terraform
"""The logins and host keys that a tunnel takes, and the results of wrong settings."""
import getpass
import json
import subprocess
import unittest

from ssh_case import SshCase
from sshd import Agent
from tunnels import HOLDER


class Logins(SshCase):
    def keygen(self, *arguments):
        subprocess.run(["ssh-keygen", "-q", *arguments], cwd=self.sshd.path, check=True, capture_output=True)

    def method(self, key, **more):
        return json.dumps({"private_key": self.sshd.key(key), **more})

    def test_certificates_and_passphrases(self):
        (self.sshd.path / "authorized").write_text("cert-authority " + self.sshd.key("other.pub"))
        for kind, form in (("ed25519", "RFC4716"), ("rsa", "PEM"), ("ecdsa", "PKCS8")):
            with self.subTest(kind):
                self.keygen("-t", kind, "-m", form, "-N", "open sesame", "-f", kind)
                self.keygen("-s", "other", "-I", "test", "-n", getpass.getuser(), f"{kind}.pub")
                method = self.method(kind, passphrase="open sesame", certificate=self.sshd.key(f"{kind}-cert.pub"))
                self.assertTrue(self.reaches(self.tunnel(auth_methods=f"[{method}]")))
                wrong = self.tunnel(auth_methods=f"[{method.replace('sesame', 'barley')}]")
                self.assertIn("the passphrase is wrong", wrong.finish(1))

    def test_null_and_unreadable_methods_give_way_to_the_next(self):
        self.keygen("-t", "ed25519", "-N", "open sesame", "-f", "locked")
        with Agent(self.sshd.path / "user") as variables:
            methods = f"[null, {self.method('locked')}, {{ agent = true }}]"
            apply = self.apply(self.block(auth_methods=methods) + HOLDER, **variables)
            self.assertIn("Skipping an authentication method: cannot read", apply.finish())

    def test_an_empty_key_is_named_if_no_other_login_works(self):
        for methods in ('{ private_key = "" }', '{ private_key = "" }, { password = "wrong" }'):
            self.assertIn("`private_key` is empty", self.tunnel(auth_methods=f"[{methods}]").finish(1))
        self.assertIn("private key is empty", self.tunnel(auth_methods='[{ private_key = "\\n" }]').finish(1))
        self.assertNotIn("empty", self.tunnel(auth_methods=f"[{self.method('other')}]").finish(1))
        self.assertNotIn("empty", self.tunnel(auth_methods=f'[{{ private_key = "" }}, {self.method("user")}]').finish())

    def test_an_empty_key_of_a_provisioner(self):
        def provision(more, **variables):
            connection = self.sshd.connection(more, key=None).replace("60s", "1s")
            return self.apply(f'resource "terraform_data" "a" {{{connection}'
                              'provisioner "remote-exec" { inline = ["true"] }\n}\n', **variables)

        self.assertRegex(provision('private_key = ""').finish(1), "error: .*`private_key` is empty")
        bastion = 'bastion_host = "127.0.0.1"\nbastion_private_key = '
        self.assertIn("bastion host: authentication failed: `bastion_private_key` is empty",
                      provision(bastion + '""').finish(1))
        self.assertNotIn("empty", provision(f'private_key = ""\n{bastion}file("{self.sshd.path}/other")').finish(1))
        with Agent(self.sshd.path / "user") as variables:
            self.assertNotIn("empty", provision('private_key = ""', **variables).finish())

    def test_an_unknown_attribute_is_named(self):
        output = self.tunnel(auth_methods=f"[{self.method('user', certficate='x')}]").finish()
        self.assertIn("certficate`: this attribute is not supported", output)

    def test_wrong_settings_fail_the_plan(self):
        for name, value in (("auth_methods", "[null]"), ("auth_methods", "[]"), ("timeout", "30"), ("server", '""'),
                            ("server", '"me@127.0.0.1"'), ("server", '"127.0.0.1:99999"'), ("username", '""'),
                            ("keepalive_timeout", '"0s"')):
            with self.subTest(name=name, value=value):
                output = self.tunnel(**{name: value}).finish(1)
                self.assertIn(f"error: `{name}`", output)
                self.assertNotIn("Creating", output)
        self.assertIn("tcp_local_to_remote.bad.remote`: it must", self.tunnel({"bad": "http"}).finish(1))

    def test_a_secret_address_is_not_shown(self):
        self.relay.refusals = 1000
        secret = 'variable "server" { sensitive = true }\n'
        apply = self.apply(secret + self.block(server="var.server", timeout='"1s"') + HOLDER,
                           TF_VAR_server=f"127.0.0.1:{self.relay.port}")
        self.assertNotIn(str(self.relay.port), apply.finish(1))


class HostKeys(SshCase):
    def test_the_output_of_keyscan(self):
        scan = subprocess.run(["ssh-keyscan", "-p", str(self.sshd.port), "127.0.0.1"], text=True, check=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout
        for text in (scan, "\ufeff" + (self.sshd.key("other.pub") + scan).replace("\n", "\r\n")):
            self.assertTrue(self.reaches(self.tunnel(host_key=json.dumps(text))))
        for text in ("SHA256:abc", "# a comment\n", "@revoked * " + self.sshd.key("host.pub")):
            self.assertIn("not a valid public key", self.tunnel(host_key=json.dumps(text)).finish(1))

    def test_a_first_key_is_trusted_only_on_request(self):
        self.assertIn("`accept_new_host_key = true`", self.tunnel(host_key="null").finish(1))
        known = {".ssh/known_hosts": f"[127.0.0.1]:{self.relay.port} {self.sshd.key('other.pub')}"}
        changed = self.apply(self.block(host_key="null", accept_new_host_key="true") + HOLDER, files=known)
        self.assertIn("does not match the one in known_hosts", changed.finish(1))
        self.assertNotIn("Accepted", self.sshd.said())

    def test_a_reconnection_needs_the_same_key(self):
        apply = self.tunnel(host_key="null", accept_new_host_key="true")
        self.assertTrue(self.reaches(apply))
        other = self.new_server()
        (other.path / "authorized").write_text(self.sshd.key("user.pub"))
        self.relay.target = other.port
        self.relay.cut()
        self.assertFalse(self.reaches(apply))
        self.assertIn("could not reconnect: the host key does not match", apply.finish())
        self.assertNotIn("Accepted", other.said())


if __name__ == "__main__":
    unittest.main()

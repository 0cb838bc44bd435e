#!/usr/bin/env python3
# ctest-labels: terraform
"""Host certificates: `@cert-authority` beside `ssh`, and an authority as `host_key` beside Terraform."""
import base64
import hashlib
import itertools
import json
import subprocess
import unittest

import peers
from host_case import HostCase
from tcp_relay import Relay

TRUST = "@cert-authority HOST <ca>\n"
VALID = ["-h", "-n", "web,127.0.0.1", "-V", "-1h:+1h"]


def fields(*parts):
    return b"".join(len(part).to_bytes(4, "big") + part for part in parts)


class Rotation(Relay):
    """A load balancer."""

    def __init__(self, ports):
        self.ports = itertools.cycle(ports)
        super().__init__(None)

    def carry(self, near):
        self.target = next(self.ports)
        super().carry(near)


class CertificateCase(HostCase):
    def sign(self, name, options=VALID, authority="ca"):
        self.key(name)
        self.key(authority)
        self.keygen("-s", authority, "-I", "test", *options, f"{name}.pub")

    def certified(self, name="host", options=VALID, authority="ca", settings=""):
        self.sign(name, options, authority)
        return self.server(name, settings=settings)

    def check(self, server, text, *result):
        self.expect(server, self.home(self.fill(text, server)), *result)


class KnownHosts(CertificateCase):
    def rewrite_certificate(self, change):
        kind, text = self.key("host-cert").split()
        changed = base64.b64encode(change(base64.b64decode(text))).decode()
        (self.keys / "host-cert.pub").write_text(f"{kind} {changed}\n")

    def test_lines(self):
        self.sign("host")
        certificate = self.key("host-cert")
        server = self.server("host")
        for text, *result in (
                (TRUST, "known"), ("@cert-authority * <other>\r\n@cert-authority 127.0.0.*\t<ca> a note\r\n", "known"),
                (TRUST + "HOST <other>\n", "known"), (TRUST + "HOST <other_rsa>\n@revoked * <other>\n", "known"),
                ("@cert-authority * <other>\nHOST <host>\n", "known"),
                ("@cert-authority * <other>\n", "new"), ("@cert-authority web <ca>\n", "new"),
                ("HOST <ca>\n", "refused"),
                (TRUST + "@revoked * <host>\n", "refused", "the host key is marked as revoked"),
                (TRUST + f"@revoked * {certificate}\n", "refused", "the host key is marked as revoked"),
                (TRUST + "@revoked * <ca>\n", "refused", "authority of the host certificate is marked as revoked"),
                ("HOST <host>\n@revoked * <ca>\n", "refused", "authority of the host certificate")):
            with self.subTest(text):
                self.check(server, text, *result)

    def test_types_of_keys_and_authorities(self):
        for host, authority, options in (("host_rsa", "ca_ecdsa", []), ("host_ecdsa", "ca_rsa", []),
                                         ("host_p384", "ca_p521", []), ("host_p521", "ca_p384", []),
                                         ("host", "ca_rsa", ["-t", "rsa-sha2-256"])):
            with self.subTest(host=host, authority=authority):
                server = self.certified(host, VALID + options, authority)
                self.check(server, f"@cert-authority * <{authority}>\n", "known")

    def test_only_one_of_the_keys_has_a_certificate(self):
        self.sign("host_rsa")
        self.check(self.server("host", "host_rsa"), TRUST, "known")

    def test_invalid_certificates(self):
        for options, error in ((["-n", "127.0.0.1"], "it is a user certificate"),
                               (["-h", "-n", "web,127.0.0.11"], "the host name is not among its principals"),
                               (["-h", "-V", "-2h:-1h"], "it has expired"),
                               (["-h", "-V", "+1h:+2h"], "it is not valid yet"),
                               (["-h", "-O", "critical:unknown=1"], "it has a critical option"),
                               (["-h", "-t", "ssh-rsa"], "its signature is wrong, or uses SHA-1")):
            with self.subTest(error):
                server = self.certified("host", options, "ca_rsa")
                self.check(server, "@cert-authority * <ca_rsa>\n", "new", error)
                self.check(server, "@cert-authority * <ca_rsa>\nHOST <other>\n", "refused", error)

    def test_no_principals_mean_every_host(self):
        self.check(self.certified(options=["-h"]), TRUST, "known")

    def test_an_authority_on_a_security_key(self):
        """ssh-keygen would need the device, so this signs as PROTOCOL.u2f of OpenSSH describes."""
        def openssl(*arguments):
            return subprocess.run(["openssl", *arguments], cwd=self.keys, check=True, capture_output=True).stdout

        kind, flags_and_counter = b"sk-ssh-ed25519@openssh.com", b"\1\0\0\0\7"
        openssl("genpkey", "-algorithm", "ed25519", "-out", "device")
        authority = fields(kind, openssl("pkey", "-in", "device", "-pubout", "-outform", "DER")[-32:], b"ssh:")

        def sign_again(certificate):
            former = fields(base64.b64decode(self.key("ca").split()[1]))
            body = certificate[:certificate.index(former)] + fields(authority)
            (self.keys / "message").write_bytes(
                hashlib.sha256(b"ssh:").digest() + flags_and_counter + hashlib.sha256(body).digest())
            signature = openssl("pkeyutl", "-sign", "-rawin", "-inkey", "device", "-in", "message")
            return body + fields(fields(kind, signature) + flags_and_counter)

        self.sign("host")
        self.rewrite_certificate(sign_again)
        line = f"@cert-authority * {kind.decode()} {base64.b64encode(authority).decode()}"
        self.check(self.server("host"), line, "known")

    def test_methods_of_key_exchange(self):
        for method in ("curve25519-sha256@libssh.org", "ecdh-sha2-nistp256", "ecdh-sha2-nistp384", "ecdh-sha2-nistp521",
                       "diffie-hellman-group14-sha256", "diffie-hellman-group16-sha512",
                       "diffie-hellman-group18-sha512", "diffie-hellman-group-exchange-sha256"):
            with self.subTest(method):
                server = self.certified(settings=f"KexAlgorithms {method}")
                self.assertEqual(self.tunnel(server, self.home(self.fill(TRUST, server))), "")

    def test_a_server_that_offers_only_its_certificate_is_refused(self):
        server = self.certified(settings="HostKeyAlgorithms ssh-ed25519-cert-v01@openssh.com")
        self.check(server, TRUST, "refused", "only with a certificate, which libssh cannot negotiate", "known")

    def test_machines_behind_a_load_balancer(self):
        first, second, uncertified = self.certified("first"), self.certified("second"), self.server("third")
        home = self.home(f"@cert-authority * {self.key('ca')}\n")
        with Rotation([first.port, second.port]) as relay:
            self.assertEqual(self.tunnel(first, home, port=relay.port), "")
        # The certificate of one machine does not vouch for the key of another.
        with Rotation([uncertified.port, *[first.port] * 8]) as relay:
            self.assertIn("has no certificate", self.tunnel(uncertified, home, port=relay.port))


class HostKeyArgument(CertificateCase):
    def test_tunnels_and_provisioners_agree_with_terraform(self):
        valid, expired = self.certified(), self.certified(options=["-h", "-V", "-2h:-1h"])
        for server, key, error in ((valid, "ca", ""), (valid, "other", "does not match the expected one"),
                                   (expired, "ca", "it has expired"), (self.server("host"), "ca", "does not match")):
            with self.subTest(key=key, error=error):
                key = json.dumps(self.key(key))
                for errors in (self.tunnel(server, self.directory(), host_key=key),
                               self.provision(server, f"host_key = {key}")):
                    self.assertTrue(error in errors if error else not errors, errors)
                errors = self.provision(server, f"host_key = {key}", program=peers.program("terraform"))
                self.assertEqual(bool(errors), bool(error), errors)

    def test_the_key_itself_needs_no_certificate(self):
        server = self.certified(options=["-h", "-V", "-2h:-1h"])
        with Relay(server.port) as relay:
            key = json.dumps(self.key("host"))
            self.assertEqual(self.tunnel(server, self.directory(), port=relay.port, host_key=key), "")
            self.assertEqual(relay.accepted, 1)

    def test_through_a_bastion(self):
        bastion, machine = self.certified("bastion", authority="outer"), self.certified()
        for inner, outer, error in (("ca", "outer", ""), ("outer", "outer", "failed: the host key does not match"),
                                    ("ca", "ca", "bastion host: the host key does not match")):
            errors = self.provision(machine, f'host_key = "{self.key(inner)}"\nbastion_host = "127.0.0.1"\n'
                                             f'bastion_port = {bastion.port}\nbastion_host_key = "{self.key(outer)}"')
            self.assertTrue(error in errors if error else not errors, errors)


if __name__ == "__main__":
    unittest.main()

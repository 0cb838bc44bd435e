#!/usr/bin/env python3
# ctest-labels: terraform
"""A tunnel and `ssh` read the same known_hosts files, with and without leave to accept a new host."""
import subprocess
import unittest

from harness import built
from host_case import HostCase
from sshd import with_mounts

CHANGED, REVOKED, UNREADABLE = "does not match the one in known_hosts", "is marked as revoked", "cannot read line 1 of"

# With the server's key in place of KEY the host is known, and with another key it is refused.
PINS = ["HOST KEY\n", "HOST KEY\r\n", "HOST\tKEY\n", " \t HOST  KEY \t\n", "HOST KEY", "HOST KEY root@web # a note\r\n",
        "# a note\n\n  # HOST <other>\nweb <other>\nHOST KEY\n", "web,HOST,[::1]:22 KEY\n", "[127.0.0.?]:* KEY\n",
        "* KEY\n", "[127.*]:PORT,![127.0.0.2]:PORT KEY\n", "web junk\n@unknown web <other>\nHOST KEY\n",
        "HOST ssh-ed25519 junk\nHOST KEY\n"]

# The file, the verdict, a part of the error, and the verdict of ssh if it differs.
FILES = [
    ("", "new", "not in known_hosts"),
    ("#HOST <other>\n", "new"),
    ("[127.0.0.1]:1 <host>\n[127.0.0.11]:PORT <host>\n", "new"),
    ("[127.*]:PORT,!HOST <other>\n", "new"),
    ("web junk\n", "new"),
    # A line without a port can vouch for the key, but may be about another server.
    ("127.0.0.1 <host>\n", "known"),
    ("127.0.0.1 <other>\n", "new"),
    ("127.0.0.1 <host>\nHOST <other>\n", "refused", "remove line 2 of ~/.ssh/known_hosts"),
    # The server has an Ed25519, an ECDSA and an RSA key.
    ("HOST <other>\nHOST <host>\n", "known"),
    ("HOST <host_rsa>\n", "known"),
    ("HOST <host_ecdsa>\r\n", "known"),
    ("HOST <other_rsa>\nHOST <host>\n", "known"),
    ("HOST <host_rsa>\nHOST <other>\n", "refused", CHANGED),
    ("HOST <other_rsa>\n", "refused", CHANGED),
    ("HOST <other_p384>\n", "refused", CHANGED),
    ("HOST <host>\n@revoked * <host>\n", "refused", REVOKED),
    ("@revoked HOST <host>\r\n", "refused", REVOKED),
    ("HOST <host>\n@revoked * <other>\n@revoked web <host>\n", "known"),
    ("HOST <host_rsa>\n@revoked * <host>\n", "known"),
    ("@cert-authority HOST <host>\n", "new", "has no certificate from a `@cert-authority`"),
    # ssh skips these lines, and then accepts any key.
    ("HOST\n", "refused", UNREADABLE, "new"),
    ("HOST ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGFh\n", "refused", UNREADABLE, "new"),
    ("@revoke HOST <host>\n", "refused", UNREADABLE, "new"),
    ("web, HOST <other>\n", "refused", UNREADABLE, "new"),
    ("web <other>HOST <other>\n", "refused", UNREADABLE, "new"),
    ("|1|cut <other>\n", "refused", UNREADABLE, "new"),
    ("\ufeffHOST <other>\n", "refused", CHANGED, "new"),
    ("@revoked 127.0.0.1 <host>\n", "refused", REVOKED, "new"),
]


class KnownHosts(HostCase):
    def setUp(self):
        super().setUp()
        self.sshd = self.server("host", "host_ecdsa", "host_rsa")

    def home_with(self, text):
        return self.home(self.fill(text, self.sshd))

    def require_mounts(self):
        if subprocess.run([*with_mounts({self.keys: "/etc/ssh"}), "true"], capture_output=True).returncode:
            print("skipped: own files in /etc, which need root and a mount namespace")
            self.skipTest("no mount namespace")

    def test_the_pinned_key_decides(self):
        for text in PINS:
            with self.subTest(text):
                self.expect(self.sshd, self.home_with(text.replace("KEY", "<host>")), "known")
                self.expect(self.sshd, self.home_with(text.replace("KEY", "<other>")), "refused", CHANGED)

    def test_a_provisioner_refuses_only_a_contradiction(self):
        script = self.sshd.connection("").replace("60s", "2s") + 'provisioner "remote-exec" { inline = ["true"] }'
        resource = 'resource "terraform_data" "a" {%s\n}\n' % script
        for text, error in ("", ""), ("HOST <host>\n", ""), ("HOST <other>\n", CHANGED):
            errors = self.pravoc(self.home_with(text), resource, "apply", "-auto-approve")
            self.assertEqual((bool(errors), error in errors), (bool(error), True), errors)
        machine = 'terraform {\nrequired_providers { depot = { source = "acme/depot" } }\n}\n'
        machine += 'resource "depot_item" "machine" { name = "a" }\n'
        machine += resource.replace("{", "{\ndepends_on = [depot_item.machine]\n", 1)
        home, program = self.home_with("HOST <other>\n"), built("PRAVOC_WITH_TEST_PROVIDER")
        self.assertEqual(self.pravoc(home, machine, "apply", "-auto-approve", program=program), "")

    def test_files(self):
        for text, *result in FILES:
            with self.subTest(text):
                self.expect(self.sshd, self.home_with(text), *result)

    def test_hashed_names(self):
        for text, verdict in (("HOST <host>\n", "known"), ("HOST <other>\n", "refused"), ("web <other>\n", "new")):
            with self.subTest(text):
                home = self.home_with(text)
                self.keygen("-H", "-f", home / ".ssh/known_hosts")
                self.assertTrue((home / ".ssh/known_hosts").read_text().startswith("|1|"))
                self.expect(self.sshd, home, verdict)

    def test_a_new_key_is_not_written(self):
        text = f"web {self.key('other')}"
        home = self.home(text)
        self.assertEqual(self.tunnel(self.sshd, home, accept_new_host_key="true"), "")
        self.assertEqual((home / ".ssh/known_hosts").read_text(), text)

    def test_unreadable_files(self):
        error = "cannot read ~/.ssh/known_hosts, which"
        wide = self.fill("HOST <other>\r\n", self.sshd).encode("utf-16")
        self.expect(self.sshd, self.home(wide), "refused", "cannot read line 1 of ~/.ssh/known_hosts, which", "new")
        # A mode would not stop root.
        home = self.directory()
        (home / ".ssh/known_hosts").mkdir(parents=True)
        self.expect(self.sshd, home, "refused", error, "new")
        (home / ".ssh/known_hosts2").write_text(self.fill("HOST <host>\n", self.sshd))
        self.expect(self.sshd, home, "known")
        self.expect(self.sshd, self.directory(), "new")

    def test_global_files(self):
        self.require_mounts()
        for name, text, own, verdict in (("ssh_known_hosts", "HOST\t<host>\r\n", "HOST <other>\n", "known"),
                                         ("ssh_known_hosts", "@revoked * <host>\n", "HOST <host>\n", "refused"),
                                         ("ssh_known_hosts2", "HOST <other>\n", "", "refused")):
            with self.subTest(text):
                home = self.home_with(own)
                (home / "etc").mkdir()
                (home / "etc" / name).write_text(self.fill(text, self.sshd))
                self.expect(self.sshd, home, verdict, prefix=with_mounts({home / "etc": "/etc/ssh"}))

    def test_a_name_with_an_underscore(self):
        self.require_mounts()
        home = self.home_with("[WEB_1]:PORT <host>\n")
        (home / "hosts").write_text("127.0.0.1 web_1\n")
        prefix = with_mounts({home / "hosts": "/etc/hosts"})
        self.assertEqual(self.tunnel(self.sshd, home, prefix, server=f'"Web_1:{self.sshd.port}"'), "")
        for more in ("", 'bastion_host = "web_1"'):
            self.assertEqual(self.provision(self.sshd, more, host="127.0.0.1" if more else "web_1", prefix=prefix), "")


if __name__ == "__main__":
    unittest.main()

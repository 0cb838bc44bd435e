"""Servers with several host keys and certificates, and the verdicts of a tunnel and of `ssh` on them."""
import functools
import getpass
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import peers
from harness import PRAVOC
from sshd import Server
from tunnels import tunnel_block
from waiting import PATIENCE

KEY_TYPES = {"rsa": ["rsa", "-b", "2048"], "ecdsa": ["ecdsa"], "p384": ["ecdsa", "-b", "384"],
             "p521": ["ecdsa", "-b", "521"]}

GENERATED = tempfile.TemporaryDirectory()


@functools.cache
def generated_key(name):
    """The private and the public file. The tests of a script share them, since an RSA key takes long to find."""
    file = pathlib.Path(GENERATED.name, name)
    kind = KEY_TYPES.get(name.split("_")[-1], ["ed25519"])
    subprocess.run(["ssh-keygen", "-q", "-t", *kind, "-N", "", "-f", file], check=True)
    return file, f"{file}.pub"


class HostCase(unittest.TestCase):
    """A key has the type that its name ends with, or else Ed25519."""

    def setUp(self):
        peers.program("sshd")
        self.keys = self.directory()

    def directory(self):
        return pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def keygen(self, *arguments):
        subprocess.run(["ssh-keygen", "-q", *arguments], cwd=self.keys, check=True, capture_output=True)

    def key(self, name):
        """As "TYPE BASE64"."""
        if not (self.keys / f"{name}.pub").exists():
            for file in generated_key(name):
                shutil.copy(file, self.keys)
        return " ".join((self.keys / f"{name}.pub").read_text().split()[:2])

    def server(self, *keys, settings=""):
        """It has these host keys, and the certificates that they have now."""
        home = self.directory()
        for name in keys:
            self.key(name)
            if (certificate := self.keys / f"{name}-cert.pub").exists():
                settings += f"\nHostCertificate {certificate.rename(home / certificate.name)}"
        server = Server(home, settings=settings, host_keys=[self.keys / name for name in keys])
        # One user key opens all servers of a test.
        self.key("user")
        for name, copy in (("user", "user"), ("user.pub", "user.pub"), ("user.pub", "authorized")):
            shutil.copy(self.keys / name, server.path / copy)
        self.addCleanup(server.stop)
        return server

    def home(self, known_hosts):
        home = self.directory()
        (home / ".ssh").mkdir()
        (home / ".ssh/known_hosts").write_bytes(known_hosts if isinstance(known_hosts, bytes) else known_hosts.encode())
        return home

    def pravoc(self, home, configuration, *command, prefix=(), program=None):
        """The errors, or "" after a success."""
        (home / "main.tf").write_text(configuration)
        answer = subprocess.run([*prefix, program or PRAVOC, *command], cwd=home, capture_output=True, text=True,
                                timeout=PATIENCE, env=peers.environment() | {"HOME": str(home), "SSH_AUTH_SOCK": ""})
        self.assertIn(answer.returncode, (0, 1), answer.stderr)
        return " ".join(answer.stderr.split()) if answer.returncode else ""

    def tunnel(self, server, home, /, prefix=(), port=None, **arguments):
        block = tunnel_block(server, port or server.port, {"self": server.port}, **{"host_key": "null"} | arguments)
        logins = server.said().count("Accepted")
        errors = self.pravoc(home, block, "plan", "-eager-ephemeral", prefix=prefix)
        if errors:
            self.assertEqual(server.said().count("Accepted"), logins, "it logged in before it refused")
        return errors

    def provision(self, server, more, host="127.0.0.1", **options):
        connection = server.connection(more).replace("60s", "2s").replace("127.0.0.1", host, 1)
        script = 'provisioner "remote-exec" { inline = ["true"] }'
        resource = f'resource "terraform_data" "a" {{{connection}{script}\n}}\n'
        return self.pravoc(self.directory(), resource, "apply", "-auto-approve", **options)

    def ssh_connects(self, server, home, accepts_new):
        options = {"BatchMode": "yes", "UpdateHostKeys": "no", "IdentityAgent": "none",
                   "StrictHostKeyChecking": "accept-new" if accepts_new else "yes",
                   "UserKnownHostsFile": f"{home}/.ssh/known_hosts {home}/.ssh/known_hosts2",
                   "GlobalKnownHostsFile": f"{home}/etc/ssh_known_hosts {home}/etc/ssh_known_hosts2"}
        answer = subprocess.run(["ssh", "-F", "none", "-i", server.path / "user", "-p", str(server.port),
                                 *(f"-o{name}={value}" for name, value in options.items()),
                                 f"{getpass.getuser()}@127.0.0.1", "true"],
                                stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=PATIENCE)
        self.assertTrue(answer.returncode == 0 or "Host key verification failed" in answer.stderr, answer.stderr)
        return answer.returncode == 0

    def expect(self, server, home, verdict, error="", ssh=None, prefix=()):
        """A verdict is "known", "refused", or "new" (accepted on request). `ssh` is OpenSSH's, if it differs."""
        names = {(True, True): "known", (False, True): "new", (False, False): "refused"}
        strict, lenient = (self.tunnel(server, home, prefix, accept_new_host_key=flag) for flag in ("false", "true"))
        self.assertEqual(names.get((not strict, not lenient)), verdict, strict or lenient)
        self.assertIn(error, strict)
        self.assertEqual(names.get(tuple(self.ssh_connects(server, home, flag) for flag in (False, True))),
                         ssh or verdict, "the verdict of ssh")

    def fill(self, text, server):
        """Replaces HOST with the server's name, and <NAME> with that key."""
        text = text.replace("HOST", "[127.0.0.1]:PORT").replace("PORT", str(server.port))
        return re.sub(r"<([\w-]+)>", lambda name: self.key(name[1]), text)

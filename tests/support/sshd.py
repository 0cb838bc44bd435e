"""A real sshd on loopback, for tests. Whoever runs them may log in with a key; where the test is root, there is also a user with a
password, whom only this server knows: it sees other files in place of /etc/passwd and /etc/shadow."""
import getpass
import os
import pathlib
import shutil
import socket
import subprocess
import time

import peers
from ports import reserved_port

SSHD = peers.optional("sshd")
# As in the configuration that the tunnels come from: also a name and a password with spaces have to do.
USER, PASSWORD = "not really my username", "not really my password"
PAM = "auth required pam_unix.so\naccount required pam_permit.so\nsession required pam_permit.so\n"


def with_mounts(mounts):
    """The start of a command that alone sees each file or directory of `mounts` at the path that it maps to."""
    script = " && ".join([*(f"mount --bind {own} {name}" for own, name in mounts.items()), 'exec "$@"'])
    return ["unshare", "--mount", "sh", "-c", script, "sh"]


class Server:
    """`asks`: it does not take a password by itself, but asks questions, of which the password is the answer."""

    def __init__(self, directory, port=None, asks=False, settings="", host_keys=()):
        self.path = pathlib.Path(directory) / ("asking-server" if asks else "server")
        self.path.mkdir()
        for name in ("host", "user", "other"):
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.path / name], check=True)
        shutil.copy(self.path / "user.pub", self.path / "authorized")
        self.port = port or reserved_port()
        if os.geteuid() == 0:
            pathlib.Path("/run/sshd").mkdir(exist_ok=True)  # where sshd wants one, a start as a service makes it
        command = [SSHD, "-D", "-e", "-f", str(self.path / "config")]
        inside = self.with_user(command)
        self.has_passwords = subprocess.run(self.with_user(["true"]), stderr=subprocess.DEVNULL, check=False).returncode == 0
        if not self.has_passwords:
            print("skipped: logins by password, which need root and a mount namespace")
        key_lines = "\n".join(f"HostKey {key}" for key in host_keys or [self.path / "host"])
        (self.path / "config").write_text(f"""
ListenAddress 127.0.0.1:{self.port}
{key_lines}
AuthorizedKeysFile {self.path}/authorized
PidFile none
StrictModes no
UsePAM {"yes" if asks else "no"}
PasswordAuthentication {"yes" if self.has_passwords and not asks else "no"}
KbdInteractiveAuthentication {"yes" if self.has_passwords and asks else "no"}
PermitRootLogin yes
MaxStartups 100
LoginGraceTime 300
{settings}
""")
        self.log = open(self.path / "log", "w+", encoding="utf-8")
        self.process = subprocess.Popen(inside if self.has_passwords else command, stderr=self.log, stdout=self.log)
        limit = time.monotonic() + 60
        while time.monotonic() < limit and self.process.poll() is None:
            with socket.socket() as s:
                if s.connect_ex(("127.0.0.1", self.port)) == 0:
                    return
            time.sleep(0.05)

    def with_user(self, command):
        """The command, with files of its own that have one more user."""
        known = subprocess.run(["openssl", "passwd", "-6", "-stdin"], input=PASSWORD, capture_output=True, text=True, check=True)
        # No password of the machine is copied: whoever runs this logs in with a key.
        users = pathlib.Path("/etc/passwd").read_text(encoding="utf-8")
        files = {"/etc/passwd": f"{users}{USER}:x:54321:54321::/tmp:/bin/sh\n",
                 "/etc/shadow": f"{getpass.getuser()}:*:19000::::::\n{USER}:{known.stdout.strip()}:19000::::::\n"}
        mounts = {}
        for name, text in files.items():
            own = self.path / pathlib.Path(name).name
            own.write_text(text, encoding="utf-8")
            mounts[own] = name
        (self.path / "pam").write_text(PAM)
        if pathlib.Path("/etc/pam.d/sshd").exists():
            mounts[self.path / "pam"] = "/etc/pam.d/sshd"
        return [*with_mounts(mounts), *command]

    def stop(self):
        self.process.terminate()
        self.process.wait()
        self.log.close()

    def said(self):
        return (self.path / "log").read_text(encoding="utf-8", errors="replace")

    def key(self, name):
        return (self.path / name).read_text()

    def known_hosts(self):
        return f"[127.0.0.1]:{self.port} {self.key('host.pub')}"

    def connection(self, more="", key="user", port=None, user=None):
        """A `connection` block."""
        key = f'private_key = file("{self.path}/{key}")' if key else ""
        return f"""
  connection {{
    host    = "127.0.0.1"
    port    = {port or self.port}
    user    = "{user or getpass.getuser()}"
    timeout = "60s"
    {key}
    {more}
  }}
"""


class Agent:
    """An ssh-agent that has a key, while its `with` does; gives the variables that name it."""

    def __init__(self, key):
        self.key = key

    def __enter__(self):
        said = subprocess.run(["ssh-agent", "-s"], capture_output=True, text=True, check=True).stdout
        self.variables = dict(part.strip().split("=", 1) for part in said.replace("\n", ";").split(";") if "=" in part)
        subprocess.run(["ssh-add", "-q", self.key], env={**os.environ, **self.variables}, check=True)
        return {"SSH_AUTH_SOCK": self.variables["SSH_AUTH_SOCK"]}

    def __exit__(self, *_):
        os.kill(int(self.variables["SSH_AGENT_PID"]), 15)

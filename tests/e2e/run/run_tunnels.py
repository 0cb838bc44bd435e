#!/usr/bin/env python3
# ctest-labels: terraform
# ctest-timeout: 300
"""`terraform_ssh_tunnels` against a real sshd on loopback: what goes through, and who is let in."""
import getpass
import hashlib
import socket
import sys
import threading

from harness import Project, expect, main
from sshd import PASSWORD, SSHD, USER, Agent, Server

# Sends what it is given, ends its direction, and reads the answer to its end: many times at once.
CLIENT = """
import hashlib, os, socket, sys, threading
host, port = os.environ["ADDRESS"].rsplit(":", 1)
data = os.urandom(int(sys.argv[2]))
wrong = []
def once():
    with socket.create_connection((host, int(port)), 20) as s:
        threading.Thread(target=lambda: (s.sendall(data), s.shutdown(socket.SHUT_WR))).start()
        answer = b"".join(iter(lambda: s.recv(65536), b""))
    if answer != data + hashlib.sha256(data).hexdigest().encode():
        wrong.append(len(answer))
threads = [threading.Thread(target=once) for _ in range(int(sys.argv[1]))]
for t in threads: t.start()
for t in threads: t.join()
print("through", len(threads) - len(wrong), "of", len(threads))
sys.exit(1 if wrong else 0)
"""


class Echo:
    """Answers with what it got, and when that has ended with its hash."""

    def __init__(self):
        self.socket = socket.create_server(("127.0.0.1", 0), backlog=200)
        self.port = self.socket.getsockname()[1]
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        while True:
            connection, _ = self.socket.accept()
            threading.Thread(target=self.answer, args=(connection,), daemon=True).start()

    @staticmethod
    def answer(connection):
        known = hashlib.sha256()
        with connection:
            for part in iter(lambda: connection.recv(65536), b""):
                known.update(part)
                connection.sendall(part)
            connection.sendall(known.hexdigest().encode())


class Place(Project):
    def __init__(self, directory, server, echo):
        super().__init__(f"{directory}/tunnel", {"client.py": CLIENT, "home/.ssh/known_hosts": server.known_hosts()})
        self.server, self.echo, self.known_hosts = server, echo, self.path / "home/.ssh/known_hosts"
        self.environment["HOME"] = str(self.path / "home")
        self.environment.pop("SSH_AUTH_SOCK", None)

    def through(self, command, login, port=None, user=None, host_key="", **variables):
        self.write(f"""
ephemeral "terraform_ssh_tunnels" "main" {{
  server       = "127.0.0.1:{self.server.port}"
  host_key     = "{host_key}"
  username     = "{user or getpass.getuser()}"
  auth_methods = [{login}]
  tcp_local_to_remote "echo" {{
    remote = "127.0.0.1:{port or self.echo.port}"
  }}
}}
resource "terraform_data" "through" {{
  triggers_replace = timestamp()
  provisioner "local-exec" {{
    command     = "{command}"
    environment = {{ ADDRESS = ephemeral.terraform_ssh_tunnels.main.tcp_to_remote["echo"].local }}
  }}
}}
""")
        return self.apply(code=None, **variables)


def body(directory):
    server = Server(directory)
    try:
        key = f'{{ private_key = file("{server.path}/user") }}'
        place = Place(directory, server, Echo())
        for name, count, size in (("many connections", 60, 20_000), ("much data", 2, 30_000_000)):
            answer = place.through(f"python3 client.py {count} {size}", key)
            expect(name, answer.returncode == 0, answer)
        answer = place.through("true", f'{{ private_key = file("{server.path}/other") }}, {key}')
        expect("the second way to log in", answer.returncode == 0, answer)
        answer = place.through("true", '{ password = "wrong" }')
        expect("nobody is let in", answer.returncode == 1 and "cannot connect to" in answer.stderr, answer)
        one = "python3 client.py 1 1000"
        with Agent(server.path / "user") as variables:
            answer = place.through(one, "{ agent = true }", **variables)
            expect("a login by the agent", answer.returncode == 0, answer)
        if server.has_passwords:
            answer = place.through(one, f'{{ password = "{PASSWORD}" }}', user=USER)
            expect("a login by password", answer.returncode == 0, f"{answer}\n{server.said()}")
            answer = place.through(one, f'{{ agent = true }}, {{ password = "wrong" }}, {{ password = "{PASSWORD}" }}', user=USER)
            expect("the third way to log in", answer.returncode == 0, f"{answer}\n{server.said()}")
        else:
            print("passwords are not tried: a server with users of its own needs root and mount namespaces")
        answer = place.through("python3 client.py 1 10 || echo refused", key, 1)
        expect("nobody listens there", answer.returncode == 0 and "nonexistent channel" not in server.said(), answer)
        known = place.known_hosts.read_text()
        place.known_hosts.write_text("")
        answer = place.through("true", key)
        expect("an unknown host", answer.returncode == 1 and "not in known_hosts" in answer.stderr, answer)
        for name, code in (("host.pub", 0), ("other.pub", 1)):
            answer = place.through("true", key, host_key=server.key(name).strip())
            expect(f"host_key is {name}", answer.returncode == code, answer)
        place.known_hosts.write_text(known.replace(server.key("host.pub").split()[1], server.key("other.pub").split()[1]))
        answer = place.through("true", key)
        expect("another host", answer.returncode == 1 and "host key does not match" in answer.stderr, answer)
    finally:
        server.stop()


if __name__ == "__main__":
    if SSHD is None:
        print("skipped: there is no sshd (Debian: openssh-server)")
        sys.exit(77)
    sys.exit(main(body))

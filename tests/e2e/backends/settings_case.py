"""For tests of one backend's own settings: working directories with any backend block, and TLS certificates."""
import json
import os
import ssl
import subprocess

import fixtures
from fixtures import peers

TOFU = "tofu"
RELEASE = f"""
variable "release" {{
  default = "r0"
}}
resource "terraform_data" "rollout" {{
  triggers_replace = var.release
  {fixtures.GATE}
}}
output "release" {{
  value = var.release
}}
"""


class SettingsCase(fixtures.BackendCase):
    def directory(self, program=None, environment=None, **changes):
        """Not yet initialised. `program` names a peer. A change to None removes an argument."""
        settings = self.fixture.settings(self.state) | changes
        arguments = "".join(f"{name} = {json.dumps(value)}\n" for name, value in settings.items() if value is not None)
        path = peers.program(program) if program else os.path.abspath(os.environ["PRAVOC_WITH_TEST_PROVIDER"])
        checkout = fixtures.Checkout(self.top, path, environment or {}, [] if program else self.fixture.secrets)
        checkout.write({"main.tf": RELEASE,
                        "backend.tf": f'terraform {{\nbackend "{self.fixture.name}" {{\n{arguments}}}\n}}\n'})
        return checkout

    def ready(self, program=None, environment=None, **changes):
        checkout = self.directory(program, environment, **changes)
        checkout.run("init")
        return checkout

    def assert_init_fails(self, words, environment=None, **changes):
        self.assertIn(words, self.directory(None, environment, **changes).run("init", code=1).output)

    def assert_turn(self, writer, reader, release):
        writer.apply(f"-var=release={release}")
        self.assertEqual(reader.run("output", "-raw", "release").output, release)

    def assert_excludes(self, holder, other, release):
        """Returns what the refused program says."""
        run = self.hold(holder, f"-var=release={release}")
        refusal = other.run("plan", code=1).output
        self.assertIn("lock", refusal)
        self.open_gate(holder)
        run.finish()
        return refusal

    def certificate(self, name):
        """The paths of a new self-signed certificate for 127.0.0.1 and of its key."""
        certificate, key = self.top / f"{name}.pem", self.top / f"{name}.key"
        subprocess.run([peers.program("openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt",
                        "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}", "-addext",
                        "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate],
                       check=True, capture_output=True)
        return certificate, key

    def mutual_tls(self):
        """A server's context, its certificate, and the certificate and the key that it asks of clients."""
        server, client = self.certificate("server"), self.certificate("client")
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=client[0])
        context.verify_mode = ssl.CERT_REQUIRED
        context.load_cert_chain(*server)
        return context, server[0], *client

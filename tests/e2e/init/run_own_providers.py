#!/usr/bin/env python3
# ctest-labels: core terraform
# ctest-timeout: 900
"""The providers of runtime/builtin. Terraform installs `pravoc-provider` from a mirror and drives it over protocol 6; pravoc
has the same providers in its own process. Each case goes through its steps in both, and has to leave the same states, but for
what is drawn at random. Ephemeral resources are seen through the provider `echo`, and leases in the directory of their service.
"""
import concurrent.futures
import json
import os
import pathlib
import platform
import re
import shutil
import signal
import socket
import socketserver
import ssl
import subprocess
import threading
import time

from beside_terraform import Pair, TERRAFORM, run, skip_without_terraform
from expectations import PRAVOC, expect, main

PROVIDER = os.environ.get("PRAVOC_PROVIDER")
TEST_PROGRAM = os.environ.get("PRAVOC_WITH_TEST_PROVIDER")
SYSTEM = "linux_" + {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())

# What is drawn anew in each run, by type. Only its form is compared.
RANDOM = {
    "random_id": "id b64_url b64_std hex dec", "random_bytes": "base64 hex", "random_string": "id result",
    "random_password": "result bcrypt_hash", "random_pet": "id", "random_integer": "id result",
    "random_shuffle": "result", "random_uuid": "id result", "random_uuid4": "id result", "random_uuid7": "id result",
    "null_resource": "id", "null_data_source": "random",
    "tls_private_key": "id private_key_pem private_key_pem_pkcs8 private_key_openssh public_key_pem public_key_openssh "
                       "public_key_fingerprint_md5 public_key_fingerprint_sha256",
    "tls_cert_request": "id cert_request_pem", "tls_self_signed_cert": "id cert_pem validity_start_time validity_end_time",
    "tls_locally_signed_cert": "id cert_pem validity_start_time validity_end_time",
}

KEY = """-----BEGIN PRIVATE KEY-----
MC4CAQAwBQYDK2VwBCIEIJ+DYvh6SEqVTm50DFtMDoQikTmiCqirVv9mWG9qfSnF
-----END PRIVATE KEY-----
"""
USES = 'allowed_uses = ["digital_signature", "server_auth", "cert_signing"]'
SUBJECT = 'subject {\n    common_name = "example.com"\n    organization = "ACME, Inc"\n    street_address = ["1 Road", "Town"]\n  }'
SELF_SIGNED = f"""
resource "tls_self_signed_cert" "main" {{
  private_key_pem       = var.key
  validity_period_hours = 24
  is_ca_certificate     = true
  dns_names             = ["example.com", "localhost"]
  ip_addresses          = ["127.0.0.1", "::1"]
  uris                  = ["spiffe://example/a"]
  {USES}
  {SUBJECT}
}}
"""

# Each case: configurations that are applied one after the other, and ids to import before the second of them.
CASES = {
    "random_id": (['resource "random_id" "a" { byte_length = 8 }', 'resource "random_id" "a" {\n  byte_length = 8\n  prefix = "x-"\n}'],
                  {"random_id.b": "web-,p-9hUg"}),
    "random_bytes": (['resource "random_bytes" "a" { length = 16 }'], {"random_bytes.b": "8/fu3q+2DcgSJ19i0jZ5Cw=="}),
    "random_string": (['resource "random_string" "a" {\n  length = 8\n  special = false\n  min_upper = 2\n}',
                       'resource "random_string" "a" {\n  length = 9\n  numeric = false\n}'], {"random_string.b": "imported"}),
    "random_password": (['resource "random_password" "a" {\n  length = 80\n  override_special = "é_"\n}'],
                        {"random_password.b": "imported"}),
    "random_pet": (['resource "random_pet" "a" { keepers = { v = "1" } }',
                    'resource "random_pet" "a" {\n  keepers = { v = "2", w = null }\n  length = 3\n}'], {}),
    "random_integer": (['resource "random_integer" "a" {\n  min = -5\n  max = 5\n  seed = "s"\n}'], {"random_integer.b": "3,1,5,s"}),
    "random_shuffle": (['resource "random_shuffle" "a" {\n  input = ["a", "b", "c"]\n  result_count = 5\n}',
                        'resource "random_shuffle" "a" { input = [] }'], {}),
    "random_uuid": (['resource "random_uuid" "a" {}'], {"random_uuid.b": "AABBCCDD-eeff-0011-2233-445566778899"}),
    "random_uuid4": (['resource "random_uuid4" "a" {}'], {}),
    "random_uuid7": (['resource "random_uuid7" "a" {}'], {}),
    "null_resource": (['resource "null_resource" "a" {}', 'resource "null_resource" "a" { triggers = { a = 1 } }'], {}),
    "null_data_source": (['data "null_data_source" "a" { inputs = { a = "b" } }'], {}),
    "local_file": (['resource "local_file" "a" {\n  filename = "made/a.txt"\n  content = "one"\n}',
                    'resource "local_file" "a" {\n  filename = "made/a.txt"\n  content_base64 = "AP8="\n  file_permission = "0640"\n}',
                    'resource "local_file" "a" {\n  filename = "b.txt"\n  source = "main.tf"\n}'], {}),
    "local_sensitive_file": (['resource "local_sensitive_file" "a" {\n  filename = "a.txt"\n  content = "secret"\n}'], {}),
    "data local_file": (['data "local_file" "a" { filename = "main.tf" }\ndata "local_sensitive_file" "a" { filename = "main.tf" }'], {}),
    "data local_command": (['data "local_command" "a" {\n  command = "sh"\n  arguments = ["-c", "cat; echo e >&2; exit 3", null]\n'
                            '  stdin = "in"\n  allow_non_zero_exit_code = true\n}'], {}),
    "function direxists": (['terraform {\n  required_providers {\n    local = { source = "hashicorp/local" }\n  }\n}\n'
                            'resource "null_resource" "a" { triggers = { a = provider::local::direxists("."), b = provider::local::direxists("b") } }'],
                           {}),
    "tls_private_key": (['resource "tls_private_key" "a" { algorithm = "RSA" }',
                         'resource "tls_private_key" "a" {\n  algorithm = "ECDSA"\n  ecdsa_curve = "P384"\n}'], {}),
    "tls_cert_request": ([f'resource "tls_cert_request" "a" {{\n  private_key_pem = var.key\n  {SUBJECT}\n}}',
                          'resource "tls_cert_request" "a" {\n  private_key_pem_wo = var.secret\n  private_key_pem_wo_version = 1\n}'], {}),
    "tls_self_signed_cert": ([SELF_SIGNED, SELF_SIGNED.replace("private_key_pem ", "private_key_pem_wo ")
                              .replace("var.key", "var.secret\n  private_key_pem_wo_version = 1"),
                              SELF_SIGNED.replace("= 24", "= 24\n  early_renewal_hours = 1")], {}),
    "tls_locally_signed_cert": ([SELF_SIGNED + f"""
resource "tls_cert_request" "a" {{
  private_key_pem = var.key
  dns_names       = ["example.org"]
}}
resource "tls_locally_signed_cert" "a" {{
  cert_request_pem              = tls_cert_request.a.cert_request_pem
  ca_cert_pem                   = tls_self_signed_cert.main.cert_pem
  ca_private_key_pem_wo         = var.secret
  ca_private_key_pem_wo_version = 1
  validity_period_hours         = 12
  {USES}
}}
"""], {}),
    "data tls": (['data "tls_public_key" "a" { private_key_pem = var.key }\n'
                  'data "tls_certificate" "a" { content = var.certificate }'], {}),
}
SERVER = """
provider "tls" {
  proxy {
    url      = "http://127.0.0.1:${var.proxy_port}"
    username = "me"
    password = "hunter2"
  }
}
data "tls_certificate" "through_proxy" { url = "https://localhost:${var.port}" }
data "tls_certificate" "direct" {
  url          = "tls://localhost:${var.port}"
  verify_chain = false
}
variable "port" {}
variable "proxy_port" {}
"""
VARIABLES = """
variable "key" {}
variable "certificate" {}
variable "secret" { ephemeral = true }
"""


def package(mirror, program, name):
    target = mirror / f"registry.terraform.io/hashicorp/{name}/1.0.0/{SYSTEM}/terraform-provider-{name}"
    target.parent.mkdir(parents=True)
    shutil.copy2(program, target)


def make_mirror(root):
    """A mirror of all of them, and the CLI configuration that installs from there alone."""
    mirror = root / "mirror"
    answer = subprocess.run([PROVIDER, "mirror", mirror], capture_output=True, text=True)
    expect("mirror", answer.returncode == 0 and len(answer.stdout.splitlines()) == 4, answer)
    for name in ("echo", "lease"):
        package(mirror, PROVIDER, name)
    settings = root / "settings.tfrc"
    settings.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{mirror}"\n  }}\n}}\n')
    return str(settings)


def form_of(value):
    """Of a random value what stays the same: the number of elements, or the kind of text."""
    if isinstance(value, list):
        return len(value)
    text = str(value)
    return re.sub(r"[0-9]+", "0", text.splitlines()[0]) if text.startswith("-----") else bool(text)


def comparable(path):
    """The resources of a state without random parts, and what differs only in its form."""
    if not path.exists():
        return None
    found = {}
    for resource in json.loads(path.read_text())["resources"]:
        random = RANDOM.get(resource["type"], "").split()
        if resource["mode"] == "data" and resource["type"].startswith("tls_"):
            random = []
        for instance in resource["instances"]:
            attributes = {k: form_of(v) if k in random and v is not None else v for k, v in instance["attributes"].items()}
            # It depends on a certificate that is made anew.
            for name in ("ca_cert_pem", "cert_request_pem"):
                if resource["type"] == "tls_locally_signed_cert":
                    attributes[name] = bool(attributes[name])
            sensitive = sorted(json.dumps(p) for p in instance.get("sensitive_attributes", []))
            found[f"{resource['mode']}.{resource['type']}.{resource['name']}"] = (
                instance.get("schema_version"), attributes, sensitive)
    return found


def serve(handler):
    """A server on a port of its own, until the program ends."""
    server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler)
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return str(server.server_address[1])


def tls_server(root, certificate):
    """Shows its certificate, and wants nothing else."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    (root / "server.pem").write_text(KEY + certificate)
    context.load_cert_chain(root / "server.pem")

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            try:
                with context.wrap_socket(self.request, server_side=True) as connection:
                    if connection.recv(4096):
                        connection.sendall(b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n")
            except OSError:
                pass

    return serve(Handler)


class Proxy(socketserver.StreamRequestHandler):
    """CONNECT, for whoever has the password."""
    logins = []

    def handle(self):
        target = self.rfile.readline().split()[1].decode()
        headers = dict(line.decode().strip().lower().split(": ", 1) for line in iter(self.rfile.readline, b"\r\n"))
        Proxy.logins.append(headers.get("proxy-authorization"))
        host, port = target.split(":")
        with socket.create_connection((host, int(port))) as upstream:
            self.wfile.write(b"HTTP/1.1 200 Connection established\r\n\r\n")
            back = threading.Thread(target=self.copy, args=(upstream, self.connection), daemon=True)
            back.start()
            self.copy(self.connection, upstream)
            back.join(5)

    @staticmethod
    def copy(source, target):
        try:
            while data := source.recv(65536):
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)
        except OSError:
            pass


def servers(root, settings, certificate):
    """What servers show, by way of a proxy and without."""
    (root / "authority.pem").write_text(certificate)
    CASES["server"] = ([SERVER], {})
    more = {"TF_VAR_port": tls_server(root, certificate), "TF_VAR_proxy_port": serve(Proxy), "SSL_CERT_FILE": str(root / "authority.pem")}
    run_case(root, "server", settings, certificate, **more)
    expect("the proxy's password", Proxy.logins and set(Proxy.logins) == {"basic bwu6ahvudgvymg=="}, str(Proxy.logins))


class Case(Pair):
    def __init__(self, root, name, settings, certificate, **more):
        source = root / "source"
        source.mkdir(exist_ok=True)
        super().__init__(root, name.replace(" ", "-"), source)
        self.variables = {"TF_VAR_key": KEY, "TF_VAR_secret": KEY, "TF_VAR_certificate": certificate, **more}
        self.settings = settings

    def call(self, tool, *arguments):
        return run(tool, self.directories[tool], *arguments, TF_CLI_CONFIG_FILE=self.settings if tool == TERRAFORM else "/dev/null",
                   **self.variables)

    def write(self, text):
        self.both(lambda directory: (directory / "main.tf").write_text(VARIABLES + text))

    def both_do(self, *arguments):
        answers = {tool: self.call(tool, *arguments) for tool in self.tools}
        told = "\n".join(f"{pathlib.Path(tool).name}: {a.returncode}\n{a.stdout[-1500:]}{a.stderr[-1500:]}" for tool, a in answers.items())
        what = f"{self.name}: {' '.join(arguments)}"
        expect(what, all(a.returncode == 0 for a in answers.values()), told)
        ours, theirs = (comparable(directory / "terraform.tfstate") for directory in self.directories.values())
        expect(f"{what}: the same state", ours == theirs, f"{json.dumps(ours, indent=1)}\n---\n{json.dumps(theirs, indent=1)}\n{told}")
        return answers

    def has_no_changes(self):
        for tool in self.tools:
            answer = self.call(tool, "plan", "-detailed-exitcode", "-no-color")
            expect(f"{self.name}: {pathlib.Path(tool).name} plans nothing more", answer.returncode == 0, answer)


def run_case(root, name, settings, certificate, **more):
    steps, imports = CASES[name]
    case = Case(root, name, settings, certificate, **more)
    case.write(steps[0])
    if name == "tls_private_key":  # its second step replaces the key
        case.both(lambda directory: (directory / "pravoc.hcl").write_text('plan { data_types = ["!tls_private_key"] }'))
    answer = case.call(TERRAFORM, "init")
    expect(f"{name}: terraform init", answer.returncode == 0, answer)
    for tool in case.tools:
        answer = case.call(tool, "validate")
        expect(f"{name}: {pathlib.Path(tool).name} validate", answer.returncode == 0, answer)
    for step in steps:
        case.write(step)
        case.both_do("apply", "-auto-approve", "-no-color")
        if "command" not in name:
            case.has_no_changes()
    for address, identity in imports.items():
        kind, label = address.split(".")
        case.write(steps[-1] + "\n" + steps[0].replace('"a"', f'"{label}"', 1))
        case.both_do("import", address, identity)
    case.both_do("destroy", "-auto-approve", "-no-color")
    left = {str(f.relative_to(d)) for d in case.directories.values() for f in d.rglob("*.txt")}
    expect(f"{name}: nothing is left", not left, str(left))


EPHEMERAL = """
ephemeral "random_password" "a" { length = 12 }
ephemeral "random_bytes" "a" { length = 4 }
ephemeral "tls_private_key" "a" { algorithm = "ED25519" }
ephemeral "tls_public_key" "a" { private_key_openssh = ephemeral.tls_private_key.a.private_key_openssh }
ephemeral "local_command" "a" {
  command   = "printf"
  arguments = ["hunter2-%s", "marker"]
}
ephemeral "lease_token" "a" { ttl_ms = 600 }
provider "echo" {
  data = {
    password = ephemeral.random_password.a.result
    bytes    = ephemeral.random_bytes.a.hex
    same_key = ephemeral.tls_public_key.a.public_key_openssh == ephemeral.tls_private_key.a.public_key_openssh
    stdout   = ephemeral.local_command.a.stdout
  }
}
resource "echo" "a" {}
provider "tls" {
  proxy {
    url      = "http://127.0.0.1:1"
    username = "pravo"
    password = ephemeral.local_command.a.stdout
  }
}
resource "tls_self_signed_cert" "a" {
  private_key_pem_wo         = ephemeral.tls_private_key.a.private_key_pem
  private_key_pem_wo_version = 1
  validity_period_hours      = 24
  allowed_uses               = ["digital_signature"]
}
provider "lease" {
  alias = "service"
}
provider "lease" {
  token = ephemeral.lease_token.a.token
  alias = "user"
}
resource "lease_object" "a" {
  provider = lease.user
  name     = "a"
  takes_ms = 2000
}
"""


def ephemeral(root, settings, tool):
    """An apply that takes longer than three lives of its token succeeds, since the token is renewed; then it is revoked."""
    name = pathlib.Path(tool).name
    place = root / f"ephemeral-{name}"
    service = root / f"service-{name}"
    place.mkdir()
    (place / "main.tf").write_text(EPHEMERAL)

    def do(*arguments):
        answer = run(tool, place, *arguments, TF_CLI_CONFIG_FILE=settings, LEASE_DIR=str(service))
        expect(f"ephemeral, {name}: {arguments[0]}", answer.returncode == 0, answer)

    do("init")
    do("apply", "-auto-approve", "-no-color")
    state = json.loads((place / "terraform.tfstate").read_text())
    data = next(r for r in state["resources"] if r["type"] == "echo")["instances"][0]["attributes"]["data"]["value"]
    expect("ephemeral: what was opened", data["stdout"] == "hunter2-marker" and data["same_key"] and len(data["password"]) == 12
           and len(data["bytes"]) == 8, str(data))
    certificate = next(r for r in state["resources"] if r["type"] == "tls_self_signed_cert")["instances"][0]["attributes"]
    expect("write-only: the key is not in the state", certificate["private_key_pem_wo"] is None and "PRIVATE KEY" not in
           json.dumps(state), json.dumps(certificate))
    words = [line.split()[1] for line in (service / "log").read_text().splitlines()]
    expect("lease: renewed and revoked", words.count("renew") >= 3 and words.count("open") == words.count("revoke") == 2
           and words[-1] == "revoke" and "refused" not in words, str(words))
    taken_name(name, root, service, settings)
    do("destroy", "-auto-approve", "-no-color")
    expect("lease: nothing is left", not any((service / "objects").iterdir()), "an object is")


def taken_name(name, root, service, settings):
    """A plan finds out that a name is taken, before anything is created."""
    place = root / f"taken-{name}"
    place.mkdir()
    (place / "main.tf").write_text('resource "lease_object" "mine" { name = "a" }')
    environment = {"LEASE_DIR": str(service)}
    answers = [run(TEST_PROGRAM, place, "plan", **environment)]
    run(TERRAFORM, place, "init", TF_CLI_CONFIG_FILE=settings)
    answers.append(run(TERRAFORM, place, "plan", "-no-color", TF_CLI_CONFIG_FILE=settings, **environment))
    for answer in answers:
        expect("a plan says that the name is taken", answer.returncode == 1 and "an object named `a` exists already" in
               answer.stderr, answer)


def covers_everything(root, settings):
    """Each type that a provider has is in some case."""
    place = root / "schemas"
    place.mkdir()
    (place / "main.tf").write_text("".join(f'provider "{name}" {{}}\n' for name in ("local", "null", "random", "tls")))
    run(TERRAFORM, place, "init", TF_CLI_CONFIG_FILE=settings)
    answer = run(TERRAFORM, place, "providers", "schema", "-json", TF_CLI_CONFIG_FILE=settings)
    text = EPHEMERAL + "".join(step for steps, _ in CASES.values() for step in steps)
    kinds = {"resource_schemas": "resource", "data_source_schemas": "data", "ephemeral_resource_schemas": "ephemeral"}
    for provider in json.loads(answer.stdout)["provider_schemas"].values():
        for schemas, word in kinds.items():
            for kind in provider.get(schemas, {}):
                expect(f"{word} {kind} is tested", f'{word} "{kind}"' in text, "add a case")


def choice(root, settings):
    """Which provider is used: an installed one, else pravoc's own; never another than the lock file or a version says."""
    place = root / "choice"
    (place / "nothing").mkdir(parents=True)
    offline = place / "offline.tfrc"
    offline.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{place / "nothing"}"\n  }}\n}}\n')

    def write(version):
        (place / "main.tf").write_text(f"""
terraform {{
  required_providers {{
    random = {{
      source  = "hashicorp/random"
      version = "{version}"
    }}
  }}
}}
resource "random_pet" "a" {{}}
""")

    def do(what, exit_code, text, *arguments, **environment):
        answer = run(PRAVOC, place, *arguments, **{"TF_CLI_CONFIG_FILE": str(offline), **environment})
        expect(f"choice: {what}", answer.returncode == exit_code and text in answer.stdout + answer.stderr, answer)

    lock = place / ".terraform.lock.hcl"
    write("~> 2.0")
    do("another version is asked for", 1, "no-acceptable-version", "plan")
    do("and cannot be installed", 1, "provider-not-found", "init")
    write("~> 3.0")
    do("no init is needed", 0, "1 to add", "plan")
    do("a lock file that is insisted on", 1, "lock-file-changes", "init", "-lockfile=readonly")
    do("init finds nothing", 0, "random 3.9.0: using the built-in provider", "init")
    expect("choice: nothing is locked", not lock.exists(), "there is a lock file")
    do("init installs", 0, "Installed hashicorp/random v3.9.0", "init", TF_CLI_CONFIG_FILE=settings)
    locked = lock.read_text()
    do("the installed one", 0, "1 to add", "plan")
    do("a typo in the choice", 1, "`randm` in PRAVO_OWN_PROVIDERS is not a built-in provider; did you mean `random`?", "plan",
       PRAVO_OWN_PROVIDERS="tls,randm")
    do("on demand ours", 0, "by PRAVO_OWN_PROVIDERS", "init", PRAVO_OWN_PROVIDERS="tls, hashicorp/random")
    expect("choice: the lock file stays", lock.read_text() == locked, lock.read_text())
    shutil.rmtree(place / ".terraform")
    do("locked, and not installed", 1, "provider-missing", "plan")
    do("but ours on demand", 0, "1 to add", "plan", PRAVO_OWN_PROVIDERS="all")


def blocks_in_json(root):
    """In JSON only a schema tells a block from an argument."""
    place = root / "json"
    place.mkdir()
    request = {"private_key_pem": KEY, "subject": [{"common_name": "example.com"}]}
    (place / "main.tf.json").write_text(json.dumps({"resource": {"tls_cert_request": {"a": request}}}))
    answer = run(PRAVOC, place, "apply", "-auto-approve", PRAVO_OWN_PROVIDERS="all")
    expect("blocks in JSON", answer.returncode == 0 and "1 added" in answer.stdout, answer)


def killed(root, settings):
    """What exists in the state alone cannot have been left behind, whether pravoc makes it or a plugin."""
    for own in ("", "tls"):
        place = root / f"killed{own}"
        place.mkdir()
        (place / "main.tf").write_text('resource "tls_private_key" "a" {\n  count = 30\n  algorithm = "RSA"\n  rsa_bits = 4096\n}\n')
        environment = {"TF_CLI_CONFIG_FILE": settings, "PRAVO_OWN_PROVIDERS": own}
        run(PRAVOC, place, "init", **environment)
        process = subprocess.Popen([PRAVOC, "apply", "-auto-approve", "-parallelism=2"], cwd=place, env=os.environ | environment,
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        journal = place / "terraform.tfstate.journal"
        while process.poll() is None and (not journal.exists() or b"tls_private_key" not in journal.read_bytes()):
            time.sleep(0.01)
        process.kill()
        expect("killed: while it works", process.wait() == -signal.SIGKILL, "it had ended")
        (place / "main.tf").write_text("")
        answer = run(PRAVOC, place, "apply", "-auto-approve", **environment)
        expect("killed: nothing is missing", answer.returncode == 0 and "will be destroyed" in answer.stdout
               and "possibly" not in answer.stderr, answer)


def without_configuration(root):
    """What the state says is enough to read and to destroy; in the order that it records."""
    place = root / "without-configuration"
    place.mkdir()
    (place / "main.tf").write_text("""
resource "random_pet" "name" {}
resource "null_resource" "user" {
  triggers = { name = random_pet.name.id }
}
resource "local_file" "made" {
  filename = "made.txt"
  content  = null_resource.user.triggers.name
}
""")
    answer = run(PRAVOC, place, "apply", "-auto-approve")
    expect("apply", answer.returncode == 0 and (place / "made.txt").exists(), answer)
    (place / "main.tf").unlink()
    answer = run(PRAVOC, place, "destroy", "-auto-approve")
    gone = re.findall(r"^(\w+\.\w+): Destruction complete", answer.stdout, re.M)
    expect("destroyed without configuration", gone == ["local_file.made", "null_resource.user", "random_pet.name"], answer)
    expect("the file is gone", not (place / "made.txt").exists(), answer)


def body(directory):
    root = pathlib.Path(directory)
    without_configuration(root)
    if skip_without_terraform("providers driven by terraform"):
        return
    settings = make_mirror(root)
    choice(root, settings)
    blocks_in_json(root)
    killed(root, settings)
    covers_everything(root, settings)
    # A certificate to read, as text.
    maker = root / "maker"
    maker.mkdir()
    (maker / "main.tf").write_text(VARIABLES + SELF_SIGNED)
    environment = {"TF_CLI_CONFIG_FILE": settings, "TF_VAR_key": KEY, "TF_VAR_secret": "", "TF_VAR_certificate": ""}
    run(TERRAFORM, maker, "init", **environment)
    answer = run(TERRAFORM, maker, "apply", "-auto-approve", **environment)
    expect("a certificate", answer.returncode == 0, answer)
    state = json.loads((maker / "terraform.tfstate").read_text())
    certificate = state["resources"][0]["instances"][0]["attributes"]["cert_pem"]
    # Programs wait for each other most of the time.
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda name: run_case(root, name, settings, certificate), list(CASES)))
    servers(root, settings, certificate)
    for tool in (TERRAFORM, PRAVOC):
        ephemeral(root, settings, tool)


if __name__ == "__main__":
    raise SystemExit(main(body))

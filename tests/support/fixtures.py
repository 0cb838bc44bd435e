"""What the suites for all backends share: a proxy in front of a fixture, and working directories that use it."""
import base64
import concurrent.futures
import contextlib
import dataclasses
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import unittest
import uuid

import peers
from provider_sources import declare_providers
from proxy import HttpConnection, PgConnection, Proxy
from waiting import PATIENCE, wait_until

PEER = "terraform-1.15"
PLATFORM = f"{sys.platform}_{'amd64' if os.uname().machine == 'x86_64' else 'arm64'}"
STATE_START = '{\n  "version": 4,\n'


def proxy_for(fixture, latency=0.0):
    return Proxy(PgConnection if fixture.name == "pg" else HttpConnection, fixture.port, latency)


def mentions(data, text):
    """PostgreSQL's clients may send bytes in hex, and a transaction of Consul has its values in base64."""
    return (text.encode() in data or text.encode().hex().encode() in data or
            any(text.encode() in base64.b64decode(value) for value in re.findall(rb'"Value": ?"([\w+/=]+)"', data)))


def holds_state(data):
    """Whether a request or a reply carries a state."""
    return mentions(data, STATE_START)


def backend_block(fixture, state, port=None):
    arguments = "".join(f"  {name} = {json.dumps(value)}\n" for name, value in fixture.settings(state, port).items())
    return f'backend "{fixture.name}" {{\n{arguments}}}\n'


def instances(document):
    """The address and the attributes of each object in a state, deposed ones too."""
    return [(f"{resource['type']}.{resource['name']}" + (f"[{json.dumps(one['index_key'])}]" if "index_key" in one
                                                         else ""), one["attributes"])
            for resource in json.loads(document or "{}").get("resources", []) for one in resource["instances"]]


@dataclasses.dataclass
class Result:
    command: list
    code: int
    output: str  # both streams

    def __str__(self):
        return f"`{' '.join(self.command)}` exited with {self.code}:\n{self.output[-4000:]}"

    def diagnostics(self, severity):
        return re.findall(rf"^{severity}: .*\[([a-z0-9-]+)\]$", self.output, re.M)

    @property
    def has_lost_lock(self):
        """It stopped because its lock was gone, or because another run had written the state in that time."""
        return bool({"state-lock-lost", "state-replaced"} & set(self.diagnostics("error")))

    @property
    def lock_id(self):
        found = re.search(r"held by .*?,\s+id\s+(\S+)", self.output, re.S)
        assert found, f"no holder is named: {self}"
        return found[1]


class Run:
    """A command that has been started."""

    def __init__(self, command, checkout, variables):
        self.secrets = checkout.secrets
        self.result = None
        self.log = tempfile.TemporaryFile()
        self.process = subprocess.Popen(command, cwd=checkout.path, env=checkout.environment | variables,
                                        stdin=subprocess.DEVNULL, stdout=self.log, stderr=self.log,
                                        start_new_session=True)

    def has_ended(self):
        return self.process.poll() is not None

    def awaited_id(self):
        """That of the run for whose sign of life this one waits, or None."""
        text = os.pread(self.log.fileno(), 1 << 20, 0).decode()
        found = re.findall(r"for\s+a\s+sign\s+of\s+life\s.*?\(id\s+(\S+)\)", text, re.S)
        return found[-1] if found else None

    def finish(self, code=0):
        """With None, any exit code will do."""
        if self.result is None:
            with self.log:
                with contextlib.suppress(subprocess.TimeoutExpired):
                    self.process.wait(PATIENCE)
                self.send_kill()
                self.process.wait()
                self.log.seek(0)
                self.result = Result(self.process.args, self.process.returncode, self.log.read().decode())
        assert not any(secret in self.result.output for secret in self.secrets), f"a credential is shown: {self.result}"
        assert code in (None, self.result.code), f"expected the exit code {code}: {self.result}"
        return self.result

    def send_kill(self):
        if not self.has_ended():
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.process.pid, signal.SIGKILL)

    def kill(self):
        self.send_kill()
        return self.finish(None)


class Checkout:
    """A working directory on a machine of its own. Only `objects`, those of the provider `ledger`, are shared."""

    def __init__(self, top, program, environment, secrets):
        self.path = pathlib.Path(tempfile.mkdtemp(dir=top))
        self.program, self.secrets = program, secrets
        (top / "objects").mkdir(exist_ok=True)
        (self.path / "objects").symlink_to(top / "objects")
        # `ledger` is built into the program, but `init` wants a package of it.
        package = top / "mirror/registry.terraform.io/acme/ledger/1.0.0" / PLATFORM
        package.mkdir(parents=True, exist_ok=True)
        (package / "terraform-provider-ledger_v1.0.0").touch(0o755)
        mirror = f'provider_installation {{\n  filesystem_mirror {{\n    path = "{top / "mirror"}"\n  }}\n}}\n'
        self.write({"settings.tfrc": mirror})
        own = {name: value for name, value in peers.environment().items() if not name.lower().endswith("_proxy")}
        self.environment = own | {"TF_CLI_CONFIG_FILE": str(self.path / "settings.tfrc"), "TF_INPUT": "0",
                                  "HOME": str(self.path), "PRAVO_CACHE_DIR": str(top / "cache")} | environment

    def write(self, files):
        for name, text in files.items():
            (self.path / name).write_text(text)
        declare_providers(self.path, files)

    def start(self, *arguments, **variables):
        return Run([self.program, *arguments], self, variables)

    def run(self, *arguments, code=0, **variables):
        return self.start(*arguments, **variables).finish(code)

    def apply(self, *arguments, **options):
        return self.run("apply", "-auto-approve", *arguments, **options)


class BackendCase(unittest.TestCase):
    """A subclass sets `make_fixture`. Each test has a state and a proxy of its own."""

    make_fixture = None

    @classmethod
    def setUpClass(cls):
        cls.fixture = cls.enterClassContext(cls.make_fixture())

    def setUp(self):
        self.top = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.state = "s" + uuid.uuid4().hex[:10]
        self.proxy = self.new_proxy()

    def new_proxy(self):
        return self.enterContext(proxy_for(self.fixture))

    def checkout(self, files, port=None, peer=False):
        """A string is main.tf. Requests go through `self.proxy`, or to `port`."""
        port = port or self.proxy.port
        program = peers.program(PEER) if peer else os.path.abspath(os.environ["PRAVOC_WITH_TEST_PROVIDER"])
        checkout = Checkout(self.top, program, self.fixture.environment(port), [] if peer else self.fixture.secrets)
        block = backend_block(self.fixture, self.state, port)
        files = {"main.tf": files} if isinstance(files, str) else files
        checkout.write(files | ({"pravoc.hcl": block} if "main.cue" in files
                                else {"backend.tf": f"terraform {{\n{block}}}\n"}))
        checkout.run("init")
        return checkout

    def stored(self, workspace="default"):
        return self.fixture.stored(self.state, workspace)

    def real_objects(self):
        """The label of each object of `ledger`, by its id. To the provider, an empty file is no object."""
        texts = {file.name: file.read_text() for file in (self.top / "objects").iterdir()}
        return {name: json.loads(text)["label"] for name, text in texts.items() if text}

    def recorded_objects(self):
        return {attributes["id"]: address for address, attributes in instances(self.stored())
                if address.startswith("ledger_object.")}

    def hold(self, checkout, *arguments, lease="18s"):
        """Starts an apply, and returns it once it waits in GATE. A short lease spares contenders a long wait."""
        for name in ("held", "go"):
            (checkout.path / name).unlink(missing_ok=True)
        run = checkout.start("apply", "-auto-approve", *arguments, HOLD="1", PRAVO_LEASE_DURATION=lease)
        self.addCleanup(run.kill)
        self.addCleanup(self.open_gate, checkout)
        wait_until(lambda: (checkout.path / "held").exists() or run.has_ended(), "the apply reaches the gate")
        assert not run.has_ended(), str(run.finish(None))
        return run

    @staticmethod
    def open_gate(checkout):
        (checkout.path / "go").touch()

    def kill_at(self, checkout, condition, *arguments):
        """Kills a command while it waits for the first reply that meets the condition, if there is one."""
        started = concurrent.futures.Future()

        def kill(exchange):
            if condition(exchange):
                started.result().send_kill()

        before, self.proxy.after = self.proxy.after, kill
        started.set_result(checkout.start(*arguments))
        result = started.result().finish(None)
        self.proxy.after = before
        return result

    def after_kill(self, checkout, *arguments, code=0):
        """Runs a command, and uses `force-unlock` if the lock or the lease of a dead run is in its way."""
        run = checkout.start(*arguments, *["-lock-timeout=60s"] * (not self.fixture.lock_outlives_holder))
        wait_until(lambda: run.has_ended() or run.awaited_id(), "the run ends or waits")
        if not run.has_ended():
            checkout.run("force-unlock", "-force", run.awaited_id(), code=None)
        if "state-locked" not in run.finish(None).diagnostics("error"):
            return run.finish(code)
        # The first `force-unlock` may have worked just after the run's last look.
        checkout.run("force-unlock", "-force", run.result.lock_id, code=None)
        return checkout.run(*arguments, code=code)


# For a resource block. The shell also ends when the test removes its directory.
GATE = """
  provisioner "local-exec" {
    command = "[ -z \\"$HOLD\\" ] || { touch held; while [ -e held ] && [ ! -e go ]; do sleep 0.05; done; }"
  }
"""

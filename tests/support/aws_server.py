"""A moto_server: the services of AWS as a program, for tests and benchmarks that want real providers."""
import atexit
import os
import pathlib
import subprocess
import time
import urllib.request

import peers
from ports import reserved_port

CLIENTS = ["dynamodb", "ec2", "iam", "lambda", "logs", "rds", "route53", "s3", "secretsmanager", "sns", "sqs", "ssm"]
SITE = pathlib.Path(__file__).with_name("moto_site")


# moto takes seconds to start and to load a service, so a script keeps its servers for its next tests.
idle = []


def stop(process):
    process.terminate()
    process.wait()


class Server:
    """Is empty when its `with` begins, and serves nobody else until that ends."""

    def __init__(self, port=None):
        self.port = port

    def __enter__(self):
        if idle and not self.port:
            self.process, self.url = idle.pop()
        else:
            port = self.port or reserved_port()
            self.url = f"http://127.0.0.1:{port}"
            self.process = subprocess.Popen([peers.program("moto_server"), "-p", str(port)], stdout=subprocess.DEVNULL,
                                            stderr=subprocess.DEVNULL, env=os.environ | {"PYTHONPATH": str(SITE)})
            atexit.register(stop, self.process)
        for _ in range(600):
            try:
                self.reset()
                return self
            except OSError:
                time.sleep(0.1)
        raise RuntimeError("moto_server does not answer")

    def __exit__(self, *_):
        if self.port:
            stop(self.process)
        else:
            idle.append((self.process, self.url))

    def reset(self):
        """Forgets all objects."""
        urllib.request.urlopen(urllib.request.Request(f"{self.url}/moto-api/reset", method="POST"), timeout=30).close()

    def run(self, code):
        """Runs a program that has a client for each service: `s3`, `ec2`... (and `function` for Lambda)."""
        if not code.strip():
            return
        import boto3  # pylint: disable=import-outside-toplevel
        clients = {}
        for name in CLIENTS:
            short = name.replace("lambda", "function")
            if short + "." in code:
                clients[short] = boto3.client(name, region_name="eu-west-1", endpoint_url=self.url,
                                              aws_access_key_id="x", aws_secret_access_key="y")
        exec(code, clients)  # pylint: disable=exec-used

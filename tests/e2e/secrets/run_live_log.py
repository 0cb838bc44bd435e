#!/usr/bin/env python3
# ctest-labels: terraform
"""A trace log with the real aws and vault providers explains a run that hangs, and holds no secret."""
import json
import os
import signal
import subprocess
import unittest

import aws_server
import servers
from canaries import Search, secret
from harness import PRAVOC, ProjectCase
from waiting import wait_until

NAMES = ("variable", "stored", "ephemeral", "key", "session")
CONFIGURATION = """
variable "password" { sensitive = true }
provider "aws" { region = "eu-west-1" }
data "vault_kv_secret_v2" "stored" {
  mount = "secret"
  name  = "stored"
}
ephemeral "vault_kv_secret_v2" "it" {
  mount = "secret"
  name  = "ephemeral"
}
resource "vault_generic_secret" "it" {
  path      = "secret/${var.password}"
  data_json = jsonencode({ password = var.password })
}
resource "aws_ssm_parameter" "long" {
  name  = "long"
  type  = "SecureString"
  value = join(" ", [for i in range(150) : data.vault_kv_secret_v2.stored.data.value])
}
resource "aws_ssm_parameter" "write_only" {
  name             = "write-only"
  type             = "SecureString"
  value_wo         = ephemeral.vault_kv_secret_v2.it.data.value
  value_wo_version = 1
}
data "external" "stuck" {
  program    = ["sh", "-c", "until [ -e release ]; do sleep 0.1; done; echo {}", var.password]
  depends_on = [vault_generic_secret.it, aws_ssm_parameter.long, aws_ssm_parameter.write_only]
}
"""


class LiveLog(ProjectCase):
    providers = ("aws", "vault", "external")

    def checked_log(self):
        text = self.read("log")
        self.assertEqual(Search(NAMES).found(text.encode()), [])
        self.assertNotIn(self.environment["VAULT_TOKEN"], text)
        self.assertNotIn("hvs.", text)
        return text

    def test_killed_and_complete_runs(self):
        vault, aws = self.enterContext(servers.Vault()), self.enterContext(aws_server.Server())
        for name in ("stored", "ephemeral"):
            vault.call("POST", f"secret/data/{name}", {"data": {"value": secret(name)}})
        self.write({"main.tf": CONFIGURATION, "log": ""})
        self.pravoc("init")
        self.environment |= vault.variables() | {
            "AWS_ENDPOINT_URL": aws.url, "AWS_ACCESS_KEY_ID": "id", "AWS_SECRET_ACCESS_KEY": secret("key"),
            "AWS_SESSION_TOKEN": secret("session"), "TF_VAR_password": secret("variable"), "TF_LOG": "trace",
            "TF_LOG_PATH": "log"}
        with subprocess.Popen([PRAVOC, "apply", "-auto-approve"], cwd=self.path, env=self.environment,
                              stdout=subprocess.DEVNULL, start_new_session=True) as run:
            try:
                wait_until(lambda: "Executing external program" in self.read("log") or run.poll() is not None,
                           "the log shows the call", pause=0.5)
            finally:
                os.killpg(run.pid, signal.SIGKILL)
                self.write("release", "")
        log = self.checked_log()
        self.assertRegex(log, r"aws_ssm_parameter.long: \S+/aws: ApplyResourceChange: done after \d+ ms")
        self.assertRegex(log, r"data.external.stuck: \S+/external: ReadDataSource: started")
        self.assertNotRegex(log, "data.external.stuck: read: done")
        self.assertRegex(log, "GetParameter.* api_error_code=ParameterNotFound")

        self.write("log", "")
        self.assertRegex(self.apply("-timings", "-timings-out=trace", TF_LOG="json").stderr, r"/vault, \d+ calls")
        self.assertEqual(Search(NAMES).found(self.read("trace").encode()), [])
        self.assertTrue(any("http.url" in json.loads(line) for line in self.checked_log().splitlines()))


if __name__ == "__main__":
    unittest.main()

"""Applies of real AWS types are killed at random moments, and a run from a fresh directory adopts every object."""
import collections
import os
import random
import re
import signal
import subprocess
import time
import urllib.request

import soak
from aws_server import Server
from harness import PRAVOC, ProjectCase

MAIN = """
terraform {
  backend "s3" {
    bucket         = "states"
    key            = "app.tfstate"
    region         = "us-east-1"
    use_path_style = true
    use_lockfile   = true
  }
}
provider "aws" {
  region            = "us-east-1"
  s3_use_path_style = true
}
resource "aws_s3_bucket" "a" { bucket = "assets" }
resource "aws_sns_topic" "a" { name = "events" }
resource "aws_ecr_repository" "a" { name = "images" }
resource "aws_cloudwatch_event_bus" "a" { name = "orders" }
resource "aws_cloudwatch_log_group" "a" {
  count = 2
  name  = "log-${count.index}"
}
resource "aws_cloudwatch_log_stream" "a" {
  name           = "stream"
  log_group_name = aws_cloudwatch_log_group.a[0].name
}
resource "aws_dynamodb_table" "a" {
  name         = "carts"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"
  attribute {
    name = "id"
    type = "S"
  }
}
resource "aws_iam_role" "a" {
  name = "app"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}
resource "aws_iam_role_policy" "a" {
  name = "publish"
  role = aws_iam_role.a.id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sns:Publish", Resource = aws_sns_topic.a.arn }]
  })
}
resource "aws_ssm_parameter" "a" {
  name  = "/app/${aws_s3_bucket.a.id}"
  type  = "String"
  value = aws_iam_role.a.arn
}
"""
OBJECTS = 11


class KilledApplies(ProjectCase):
    providers = ("aws",)
    kills = 0
    seed = 1

    def checkout(self):
        self.fresh_directory()
        self.write(MAIN)
        self.pravoc("init")

    def kill_apply(self, chance):
        """Whether the kill came before the end."""
        self.checkout()
        with subprocess.Popen([PRAVOC, "apply", "-auto-approve", f"-parallelism={chance.choice([2, 10])}"],
                              cwd=self.path, env=self.environment | {"PRAVO_LEASE_DURATION": "9s"},
                              stdout=subprocess.PIPE, text=True, start_new_session=True) as run:
            begun = (line for line in run.stdout if "Creating..." in line)
            for _ in range(chance.randint(1, OBJECTS)):
                next(begun)
            time.sleep(chance.random() ** 2 * 0.3)
            os.killpg(run.pid, signal.SIGKILL)
        return run.returncode == -signal.SIGKILL

    def test_every_named_object_is_adopted(self):
        moto = self.enterContext(Server())
        self.environment |= {"AWS_ENDPOINT_URL": moto.url, "AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test"}
        # S3 Control puts the account's id before the host name. As a proxy, moto gets these requests too.
        for name in [name for name in self.environment if name.lower().endswith("_proxy")]:
            del self.environment[name]
        self.environment |= {"HTTP_PROXY": moto.url, "HTTPS_PROXY": moto.url, "NO_PROXY": "localhost"}
        chance, counts = random.Random(self.seed), collections.Counter()
        while counts["kills"] < self.kills:
            moto.reset()
            urllib.request.urlopen(urllib.request.Request(f"{moto.url}/states", method="PUT")).close()
            if not self.kill_apply(chance):
                continue
            counts["kills"] += 1
            self.checkout()
            result = self.apply(code=None)
            counts["creates under way"] += result.stderr.count("may have been created")
            if re.search(r"\[(create-unconfirmed|possibly-unfinished)\]", result.stderr):
                creates = [one for one in self.json("recover", "-json")["creates"] if one["status"] != "settled"]
                self.pravoc("recover", *(f"-adopt={one['address']}" for one in creates))
                counts.update(one["status"] for one in creates)
                result = self.apply(code=None)
            # The pre-flight checks report any object that exists and is not in the state.
            self.assertEqual(result.returncode, 0, result.stderr)
            self.assertNotRegex(result.stderr, r"\[(possibly-.*|already-exists|preflight-not-checked)\]")
            self.assertEqual(len(self.out("state", "list").split()), OBJECTS)
        print(dict(counts))
        if not soak.is_round():
            self.assertGreater(counts["creates under way"], 0)

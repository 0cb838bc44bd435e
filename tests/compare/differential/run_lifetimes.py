#!/usr/bin/env python3
# ctest-labels: core services
# ctest-timeout: 1200
"""How long tokens and secrets are open, in pravoc's runs and in Terraform's, for the same configurations: never more opens, and
never longer than the operations that need them. Both programs say what they begin and when.

    run_lifetimes.py [-v] [CASE...]     -v prints opens and seconds of both
"""
import contextlib
import datetime
import json
import sys

import peers
from aws_server import Server
from expectations import PRAVOC, expect, main, plugin_mirror
from leases import PLUGIN, Place

TERRAFORM = peers.optional("terraform") if peers.enabled("services") else None
TOKEN = 'ephemeral "lease_token" "%s" { ttl_ms = 60000 }\n'
SLOW = 'resource "lease_object" "%s" {\n  name = "%s"\n  takes_ms = %d\n%s}\n'


def token(name):
    return TOKEN % name


def thing(name, milliseconds=100, more=""):
    more += "; token_wo_version = 1" * ("token_wo" in more)
    return SLOW % (name, name, milliseconds, "".join(f"  {line}\n" for line in more.split("; ") if line))


def uses(name):
    return f"token_wo = ephemeral.lease_token.{name}.token"


LAST = thing("last", 500, "depends_on = [lease_object.x]")
AWS = """
variable "endpoint" {}
provider "aws" {
  region                      = "eu-west-1"
  access_key                  = "x"
  secret_key                  = "y"
  skip_credentials_validation = true
  skip_requesting_account_id  = true
  skip_metadata_api_check     = true
  endpoints {
    secretsmanager = var.endpoint
    ssm            = var.endpoint
    sts            = var.endpoint
  }
}
"""
PARAMETER = """
resource "aws_ssm_parameter" "%s" {
  name             = "/%s"
  type             = "SecureString"
  value_wo_version = 1
  %s
}
"""


def parameter(name, *lines):
    return PARAMETER % (name, name, "\n  ".join(lines))


# By name: the configuration, what an apply of a change adds, and what happens in pravoc's first apply, in this order.
CASES = {
    "unused": (token("a") + thing("x"), "", "create x"),
    "used once": (token("a") + thing("x", more=uses("a")), "", "open a, create x, close a"),
    "late": (token("a") + thing("first", 700) + thing("x", more=uses("a") + "; depends_on = [lease_object.first]"), "",
             "create first, open a, create x, close a"),
    "early": (token("a") + thing("x", more=uses("a")) + LAST, "", "open a, create x, close a, create last"),
    "two in a row": (token("a") + token("b") + thing("x", 300, uses("a")) +
                     thing("y", 300, uses("b") + "; depends_on = [lease_object.x]"), "",
                     "open a, create x, close a, open b, create y, close b"),
    "one of two changes": (token("a") + token("b") + thing("x", more=uses("a")), thing("y", more=uses("b")),
                           "open a, create x, close a"),
    "through a local": (token("a") + "locals { t = ephemeral.lease_token.a.token }\n" +
                        thing("x", more="token_wo = local.t") + LAST, "", "open a, create x, close a, create last"),
    "through a module": ('module "m" { source = "./m" }\n' + thing("x", more="token_wo = module.m.token") + LAST, "",
                         "open inner, create x, close inner, create last"),
    "for each": ('ephemeral "lease_token" "a" {\n  for_each = toset(["x", "y"])\n  ttl_ms = 60000\n}\n' +
                 thing("x", more='token_wo = ephemeral.lease_token.a["x"].token') + LAST, "",
                 "open a[x], create x, close a[x], create last"),
    "of a provider": ('provider "lease" { alias = "open" }\n' +
                      'ephemeral "lease_token" "a" {\n  provider = lease.open\n  ttl_ms   = 60000\n}\n' +
                      'provider "lease" { token = ephemeral.lease_token.a.token }\n' + thing("x") + LAST, "",
                      "open a, create x, create last, close a"),
    "aws: a password": (AWS + 'ephemeral "aws_secretsmanager_random_password" "a" {}\n' +
                        parameter("x", "value_wo = ephemeral.aws_secretsmanager_random_password.a.random_password") +
                        parameter("last", 'value_wo = "plain"', "depends_on = [aws_ssm_parameter.x]"), "",
                        "open a, create x, close a, create last"),
    "aws: a secret": (AWS + 'ephemeral "aws_secretsmanager_secret_version" "a" { secret_id = "found" }\n' +
                      'provider "lease" { token = ephemeral.lease_token.b.token }\nprovider "lease" { alias = "open" }\n' +
                      'ephemeral "lease_token" "b" {\n  provider = lease.open\n  ttl_ms   = 60000\n}\n' + thing("first", 700) +
                      parameter("x", "value_wo = ephemeral.aws_secretsmanager_secret_version.a.secret_string",
                                "depends_on = [lease_object.first]"), "",
                      "open b, create first, close b, open a, create x, close a"),
}
MODULE = token("inner") + 'output "token" {\n  value = ephemeral.lease_token.inner.token\n  ephemeral = true\n}\n'


def events_of(lines):
    """(time, word, object) of what began, and `opened` for what was open from then on."""
    found = []
    for message in map(json.loads, lines.splitlines()):
        hook = message.get("hook", {})
        kind = message["type"]
        if kind not in ("apply_start", "ephemeral_op_start") and (kind, hook.get("action")) != ("ephemeral_op_complete", "open"):
            continue
        resource = hook["resource"]
        key = "" if resource["resource_key"] is None else f"[{resource['resource_key']}]"
        found.append((datetime.datetime.fromisoformat(message["@timestamp"].replace("Z", "+00:00")).timestamp(),
                      hook["action"] if kind.endswith("_start") else "opened", resource["resource_name"] + key))
    return found


def apply_of(place, what):
    """What happened in an apply alone, without its plan: events in their order, opens, and seconds open."""
    answer = place.run("plan", "-out=saved")
    expect(f"{what}: plan", answer.returncode == 0, answer)
    answer = place.run("apply", "-json", "saved")
    expect(f"{what}: apply", answer.returncode == 0, answer)
    events = events_of(answer.stdout)
    opened = {name: time for time, word, name in events if word == "opened"}
    closed = {name: time for time, word, name in events if word == "close"}
    expect(f"{what}: all are closed", opened.keys() == closed.keys() and not place.live_leases(), answer)
    order = ", ".join(f"{word} {name}" for _, word, name in events if word != "opened")
    return order, len(opened), sum(closed.get(name, 0) - time for name, time in opened.items())


def check(base, name, verbose, server):
    configuration, change, order = CASES[name]
    found = {}
    for tool in filter(None, (PRAVOC, TERRAFORM)):
        program = "pravoc" if tool == PRAVOC else "terraform"
        place = Place(base, f"{name.replace(' ', '-').replace(':', '')}-{program}", "", tool,
                      mirrors=[plugin_mirror()] if "aws" in name else [])
        if "aws" in name:
            server.reset()
            server.run('secretsmanager.create_secret(Name="found", SecretString="kept in a secret")')
            place.environment |= {"TF_VAR_endpoint": server.url, "AWS_EC2_METADATA_DISABLED": "true"}
        (place.path / "m").mkdir()
        (place.path / "m/main.tf").write_text(MODULE.replace("ephemeral \"lease", "terraform {\n  required_providers {\n    "
                                              "lease = { source = \"pravo/lease\" }\n  }\n}\nephemeral \"lease", 1))
        place.configure(configuration)
        place.run("init")
        found[program] = [apply_of(place, f"{name}, {program}")]
        if change:
            place.configure(configuration + change)
            found[program].append(apply_of(place, f"{name}, changed, {program}"))
    if verbose:
        print(f"{name:20}", *(f"{program}: " + ", ".join(f"{count} opens {span:.2f} s" for _, count, span in runs)
                              for program, runs in found.items()), sep="   ", flush=True)
    expect(f"{name}: the order", found["pravoc"][0][0] == order, str(found))
    for ours, theirs in zip(found["pravoc"], found.get("terraform", ())):
        expect(f"{name}: never more opens than Terraform", ours[1] <= theirs[1], str(found))


def body(directory):
    arguments = sys.argv[1:]
    verbose = "-v" in arguments
    names = [a for a in arguments if a != "-v"] or list(CASES)
    with contextlib.ExitStack() as stack:
        server = None
        if peers.enabled("services") and peers.optional("moto_server") and plugin_mirror():
            server = stack.enter_context(Server())
        else:
            if peers.enabled("services"):
                print("skipped: the AWS cases, which need hashicorp/aws (TF_PLUGIN_MIRROR) and moto_server")
            names = [name for name in names if not name.startswith("aws")]
        for name in names:
            check(directory, name, verbose, server)


if __name__ == "__main__":
    if not PLUGIN:
        peers.skip("pravoc-provider is not built (PRAVOC_PROVIDER is not set)")
    raise SystemExit(main(body))

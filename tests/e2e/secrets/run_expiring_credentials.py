#!/usr/bin/env python3
# ctest-labels: core services golden
# ctest-timeout: 1800
"""`-ephemeral-max-age`, retried renewals, and the order of closing and destroying, judged by the issuer's log."""
import random
import re
import signal
import subprocess
import unittest

from harness import ProjectCase, block
from sampling import sample
from waiting import wait_until

ISSUER = block('provider "lease"', 'alias = "issuer"')
AT_ONCE = "-ephemeral-max-age=1ms"
SPECIFICATION = """package estate
import "pravo.dev/providers/hashicorp/lease"
$issuer: lease.#Provider
login: $issuer.#Ephemeral.lease_token & {ttl_ms: 600000}
$main: lease.#Provider & {token: "\\(login.token)"}
first: $main.#Resource.lease_object & {name: "first", takes_ms: 50}
second: $main.#Resource.lease_object & {name: "after-\\(first.id)"}
"""


def token(name, *more, ttl=600_000, issuer="issuer"):
    """A token, and the provider of the same name that it configures."""
    return (block(f'ephemeral "lease_token" "{name}"', f"provider = lease.{issuer}", f"ttl_ms = {ttl}", *more)
            + block("locals", f"{name} = {{ token = trimspace(ephemeral.lease_token.{name}.token) }}")
            + block('provider "lease"', f'alias = "{name}"', f"token = local.{name}.token"))


def thing(name, *more, provider="main", after=None, ms=0):
    return block(f'resource "lease_object" "{name}"', f"provider = lease.{provider}", f'name = "{name}"',
                 f"takes_ms = {ms}", after and f"depends_on = [{after}]", *more)


def two_users(between, *more, **options):
    step = block('resource "terraform_data" "step"', "depends_on = [lease_object.first]",
                 f'provisioner "local-exec" {{ command = "{between}" }}')
    return ISSUER + token("main", *more, **options) + thing("first") + step + thing("last", after="terraform_data.step")


class LeaseCase(ProjectCase):
    plugins = {"lease": "PRAVOC_PROVIDER"}

    def prepare(self, files, *options):
        """Saves a plan, so that the log has only the apply."""
        self.write(files)
        self.pravoc("init")
        self.pravoc("plan", "-out=saved", *options)
        self.write("leases/log", "")

    def log(self, word):
        return re.findall(rf"^\d+ {word} (\S+)", self.read("leases/log"), re.M)

    def applied(self, *options, code=0):
        output = " ".join(self.says(" ".join(["apply", *options, "saved"]), code=code).split())
        self.assertCountEqual(self.log("open"), self.log("revoke"))
        self.assertNotRegex(output, "token-[0-9a-f]{8}|internal error")
        return output

    def start(self, *options):
        process = subprocess.Popen([self.program, "apply", *options, "saved"], cwd=self.path, env=self.environment,
                                   stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                   text=True)
        self.addCleanup(process.kill)
        return process


class MaxAge(LeaseCase):
    def test_the_error_names_the_token_and_its_advice_works(self):
        text = two_users("sleep 5", "renewable = false", ttl=4000)
        self.prepare(text)
        self.assertRegex(self.applied(code=1), r"has expired.*`ephemeral.lease_token.main`, which was opened \d+s ago"
                                               r".*-ephemeral-max-age")
        self.assertEqual(len(self.log("open")), 1)
        self.fresh_directory()
        self.prepare(text)
        self.assertIn("3 added", self.applied("-ephemeral-max-age=1s"))

    def test_the_setting_and_the_option_that_overrides_it(self):
        for options, tokens in (([], 2), (["-ephemeral-max-age=0s"], 1), (["-ephemeral-max-age=1h"], 1)):
            self.fresh_directory()
            self.prepare({"main.tf": two_users("sleep 0.1"), "pravoc.hcl": 'plan { ephemeral_max_age = "1ms" }'})
            self.applied(*options)
            self.assertEqual(len(set(self.log("use"))), tokens)
        self.says("apply -ephemeral-max-age=5", "not a valid duration", code=None)

    def test_a_specification(self):
        self.prepare({"main.cue": SPECIFICATION})
        self.applied(AT_ONCE)
        self.assertEqual(len(set(self.log("use"))), 2)

    def test_a_running_operation_keeps_its_token_and_holds_no_other_back(self):
        self.prepare(two_users("sleep 0.1") + thing("slow", ms=600_000))
        process = self.start(AT_ONCE)
        wait_until((self.path / "leases/objects/last").exists, "the last object is created")
        wait_until(lambda: len(self.log("use")) == 5, "all operations have started")
        (running,) = {lease for lease in self.log("use") if self.log("use").count(lease) % 2}
        self.assertNotIn(running, self.log("revoke"))
        process.send_signal(signal.SIGINT)
        output = process.communicate()[0]
        self.assertIn("the call was cancelled", output)
        self.assertNotIn("Interrupt again", output)
        self.assertCountEqual(self.log("open"), self.log("revoke"))

    def test_a_value_that_a_resource_uses_stays(self):
        self.prepare(two_users("touch leases/objects/last") +
                     thing("copy", "token_wo = local.main.token", "token_wo_version = 1"))
        self.assertIn("not opened again, because `lease_object.copy` uses its block", self.applied(AT_ONCE, code=1))
        self.assertEqual(len(self.log("open")), 1)

    def test_a_failed_reopening_stops_its_users(self):
        self.prepare(two_users("echo open >leases/refuse; sleep 0.1"))
        output = self.applied(AT_ONCE, code=1)
        self.assertIn("refuses to open", output)
        self.assertNotIn("last: Creating", output)
        self.write("leases/refuse", "")
        self.assertIn("1 added", self.apply(AT_ONCE).stdout)

    def test_each_new_value_must_meet_the_postcondition(self):
        condition = block("postcondition", 'condition = contains(["lease-1", "lease-2"], self.lease_id)',
                          'error_message = "Another lease."')
        self.prepare(two_users("sleep 0.1", block("lifecycle", condition)))
        self.assertIn("Another lease.", self.applied(AT_ONCE, code=1))
        self.assertLessEqual(set(self.log("use")), {"lease-2"})

    def test_random_chains_of_credentials(self):
        """The service refuses a token that was revoked before the end of an operation."""
        for seed in sample(60, few=2, parts=30):
            rng, text, names = random.Random(seed), ISSUER, []
            for number in range(rng.randint(1, 4)):
                from_other = names and rng.random() < 0.4
                ttl = f"600000 + length(local.{rng.choice(names)}.token)" if from_other else 600_000
                text += token(f"t{number}", ttl=ttl, issuer=rng.choice(["issuer", *names]))
                names.append(f"t{number}")
            for number in range(6):
                text += thing(f"o{number}", rng.random() < 0.1 and
                              f"token_wo = local.{rng.choice(names)}.token\ntoken_wo_version = 1",
                              provider=rng.choice(names), ms=rng.choice([0, 30, 150]),
                              after=number and rng.random() < 0.6 and f"lease_object.o{rng.randrange(number)}")
            self.fresh_directory()
            # A plan is refused if only some recipients of a token get the new one.
            recipients = re.findall(r'"(o\d)" {[^}]*token_wo =', text)
            replaced = [f"-replace=lease_object.{name}" for name in sorted({"o0", "o3", *recipients})]
            for options in ([], replaced, ["-destroy"]):
                with self.subTest(seed=seed, options=options):
                    self.prepare(text, *options)
                    self.applied(f"-ephemeral-max-age={rng.choice([20, 80])}ms", f"-parallelism={rng.choice([1, 10])}")
                    self.assertEqual(self.log("refused"), [])
            self.assertEqual(self.names(), [])


class Leases(LeaseCase):
    def test_a_refused_renewal_is_retried(self):
        wait = "until grep -q '%s' leases/log; do sleep 0.02; done"
        outage = f"echo renew >leases/refuse; {wait % 'refused'}; rm leases/refuse; {wait % 'renew lease'}"
        self.prepare(two_users(outage, ttl=8000))
        self.assertRegex(self.applied(), "Renewal failed, retrying.*Renewal complete.*3 added")

    def test_a_token_is_closed_before_its_dependency_is_destroyed(self):
        access = block('resource "terraform_data" "access"',
                       block('provisioner "local-exec"', "when = destroy", 'command = "echo revoke >leases/refuse"'))
        text = (ISSUER + access + token("outer", "depends_on = [terraform_data.access]")
                + token("main", issuer="outer") + thing("table"))
        self.prepare(text)
        self.applied()
        self.prepare(text, "-destroy")
        self.assertRegex(self.applied(), "main: Closing complete.*outer: Closing complete.*access: Destroying")


if __name__ == "__main__":
    unittest.main()

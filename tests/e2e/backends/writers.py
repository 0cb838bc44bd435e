"""Several programs, half of them Terraform, add objects to one state at the same time."""
import concurrent.futures
import json
import re
import threading

import soak
from fixtures import BackendCase, instances

CONFIGURATION = """
resource "terraform_data" "update" {
  count = %d
  input = count.index
}
"""
FAULT_RATE = 0.1
ATTEMPTS = 10


class Writers(BackendCase):
    writers = 4
    updates = 2  # of each writer
    seed = 1

    def add(self, checkout, index, may_lose_lock):
        """The id of the object, and how often the apply had to be repeated."""
        output = ""
        for repeats in range(ATTEMPTS):
            result = checkout.apply("-no-color", "-lock-timeout=150s", f"-target=terraform_data.update[{index}]",
                                    code=None)
            output += result.output
            if result.code == 0:
                return re.findall(r"\[id=([0-9a-f-]+)\]", output)[-1], repeats
            # Terraform stops waiting if the lock is released just before it asks who holds it.
            gave_up = "\nError: Error acquiring the state lock" in "\n" + result.output
            self.assertTrue(gave_up or (may_lose_lock and result.has_lost_lock), result)
        self.fail(str(result))

    def compete(self, is_faulty):
        theirs = self.new_proxy()
        if self.fixture.name == "s3":
            # S3 checks a condition and writes in one step, and moto in two.
            theirs.turn = self.proxy.turn = threading.Lock()
        total = self.writers * self.updates
        checkouts = [self.checkout(CONFIGURATION % total, theirs.port if n % 2 else None, peer=n % 2 == 1)
                     for n in range(self.writers)]
        if is_faulty:
            self.proxy.make_faulty(self.seed, FAULT_RATE)
            # Terraform is spared what it does not survive alone: on s3 it is shut out by its own lock after a lost
            # reply, and on pg it does not notice that its lock ended with a connection.
            theirs.make_faulty(self.seed, FAULT_RATE,
                               spared=lambda exchange: self.fixture.name == "pg" or exchange.reply is not None)

        def write(n):
            return [(index, *self.add(checkouts[n], index, is_faulty and self.fixture.name == "pg"))
                    for index in range(n, total, self.writers)]

        with concurrent.futures.ThreadPoolExecutor(self.writers) as pool:
            added = [update for updates in pool.map(write, range(self.writers)) for update in updates]
        self.assertEqual({address: attributes["id"] for address, attributes in instances(self.stored())},
                         {f"terraform_data.update[{index}]": identifier for index, identifier, _ in added})
        self.assertGreaterEqual(json.loads(self.stored())["serial"], total)
        print(f"\n{self.fixture.name}: {total} updates by {self.writers} writers, {sum(a[2] for a in added)} repeated; "
              f"faults for pravoc: {dict(self.proxy.faults)}, for Terraform: {dict(theirs.faults)}")

    def test_writers_lose_no_update(self):
        self.compete(is_faulty=False)

    def test_writers_and_faults_lose_no_update(self):
        self.compete(is_faulty=True)
        self.assertTrue(self.proxy.faults or soak.is_round())

#!/usr/bin/env python3
# ctest-labels: terraform
"""Signals while a real provider creates an object."""
import os
import signal
import subprocess
import time
import unittest

from harness import PRAVOC, ProjectCase
from waiting import read_until, wait_until

# The program runs inside the provider's read, so its file shows that the call is under way.
WAITING = """
resource "terraform_data" "first" {}
data "external" "slow" {
  program    = ["sh", "-c", "touch started; until [ -s release ]; do sleep 0.05; done; cat release"]
  depends_on = [terraform_data.first]
}
"""


class Signals(ProjectCase):
    providers = ("time", "external")

    def start(self, configuration):
        self.write(configuration)
        self.pravoc("init")
        # Without a terminal, the first SIGINT already stops the providers.
        terminal = os.openpty()
        for end in terminal:
            self.addCleanup(os.close, end)
        run = subprocess.Popen([PRAVOC, "apply", "-auto-approve"], cwd=self.path, env=self.environment, text=True,
                               stdin=terminal[1], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                               start_new_session=True, preexec_fn=lambda: signal.signal(signal.SIGHUP, signal.SIG_DFL))
        self.addCleanup(run.kill)
        return run

    def start_waiting(self):
        run = self.start(WAITING)
        wait_until(lambda: (self.path / "started").exists() or run.poll() is not None, "the program runs")
        self.assertIsNone(run.poll())
        return run

    def test_one_sigterm_stops_the_provider(self):
        run = self.start_waiting()
        run.terminate()
        run.communicate(timeout=60)
        self.assertEqual((run.returncode, len(self.instances("first"))), (1, 1))

    def test_a_signal_to_the_group_lets_the_call_finish(self):
        for number in (signal.SIGHUP, signal.SIGINT):
            with self.subTest(number):
                self.fresh_directory()
                run = self.start_waiting()
                os.killpg(run.pid, number)
                read_until(run.stdout, "Interrupted:")
                self.write({"release": '{"done": "yes"}'})
                output = run.communicate(timeout=60)[0]
                self.assertEqual([i["attributes"]["result"] for i in self.instances("slow")], [{"done": "yes"}], output)

    def test_a_hang_up_does_not_lose_a_created_object(self):
        run = self.start('resource "time_sleep" "slow" { create_duration = "3s" }')
        next(line for line in run.stdout if line.startswith("time_sleep.slow: "))
        os.killpg(run.pid, signal.SIGHUP)
        output = run.communicate(timeout=60)[0]
        self.assertEqual([i.get("status") for i in self.instances("slow")], [None], output)

    def test_a_killed_sleep_is_no_unconfirmed_object(self):
        run = self.start('resource "time_sleep" "slow" { create_duration = "60s" }')
        next(line for line in run.stdout if line.startswith("time_sleep.slow: "))
        time.sleep(0.3)
        run.kill()
        run.wait()
        self.assertNotIn("possibly-created", self.says("plan", "1 to add"))


if __name__ == "__main__":
    unittest.main()

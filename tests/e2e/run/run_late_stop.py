#!/usr/bin/env python3
"""One SIGTERM ends a create that has missed the request to stop."""
import signal
import subprocess
import time
import unittest

from harness import ProjectCase


class LateStop(ProjectCase):
    plugins = {"fake": "FAKE_PLUGIN"}

    def test_the_request_is_repeated(self):
        self.write('resource "fake_object" "a" { name = "late" }')
        self.pravoc("init")
        journal = self.path / "terraform.tfstate.journal"
        with subprocess.Popen([self.project.program, "apply", "-auto-approve"], cwd=self.path, text=True,
                              env=self.project.environment, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as run:
            while run.poll() is None and not (journal.exists() and '"intent"' in journal.read_text()):
                time.sleep(0.01)
            run.send_signal(signal.SIGTERM)
            try:
                _, errors = run.communicate(timeout=60)
            finally:
                run.kill()
        self.assertIn("the call was cancelled", errors)
        self.fails_with("[create-unconfirmed]", "plan")


if __name__ == "__main__":
    unittest.main()

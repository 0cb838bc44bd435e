#!/usr/bin/env python3
"""The demo is short, ends with its proof, and prints the leak that the README shows."""
import re
import unittest

import pages
from harness import PRAVOC, SOURCE, Case


class Demo(Case):
    def test_the_story(self):
        script = str(SOURCE / "tools/demo/run.sh")
        printed = self.project.run("-c", 'bash "$0" 2>&1', script, program="bash", PRAVOC=PRAVOC).stdout
        leak = re.search(r"```console\n(.*?)Checked", (SOURCE / "README.md").read_text(), re.S)[1]
        self.assertTrue(pages.matches(f"...{leak}...2 added...The token is in no file...", printed), printed)
        self.assertLess(len(printed.splitlines()), 80)


if __name__ == "__main__":
    unittest.main()

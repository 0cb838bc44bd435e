#!/usr/bin/env python3
# ctest-labels: core terraform
"""The demo is short, ends with its proof, and prints what the README shows. Terraform misses the README's mistake."""
import re
import shutil
import unittest

import pages
from harness import PRAVOC, SOURCE, ProjectCase, needs


class Demo(ProjectCase):
    def test_the_story(self):
        script = str(SOURCE / "tools/demo/run.sh")
        printed = self.project.run("-c", 'bash "$0" 2>&1', script, program="bash", PRAVOC=PRAVOC).stdout
        readme = re.sub(r" in [\d.]+ ms:", " in ...:", (SOURCE / "README.md").read_text())
        mistake, leak = re.findall(r"```console\n(.*?)```", readme, re.S)
        story = f"...{mistake}...{leak}...2 added...The token is in no file..."
        self.assertTrue(pages.matches(story, printed), printed)
        self.assertLess(len(printed.splitlines()), 90)

    @needs("terraform-1.15")
    def test_terraform_fails_only_in_the_plan_of_production(self):
        shutil.copytree(SOURCE / "tools/demo/servers", self.path, dirs_exist_ok=True)
        self.assertIn("The configuration is valid", self.terraform("validate").stdout)
        self.assertIn("1 to add", self.terraform("plan", "-var-file=dev.tfvars").stdout)
        self.assertIn('attribute named "disk"', self.terraform("plan", "-var-file=prod.tfvars", code=1).stderr)


if __name__ == "__main__":
    unittest.main()

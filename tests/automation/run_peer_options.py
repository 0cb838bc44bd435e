#!/usr/bin/env python3
# ctest-labels: cli soak
"""Every command and option in the help of Terraform 1.15 and OpenTofu is accepted, or refused with a reason."""
import re
import subprocess
import unittest

from workspace_case import WorkspaceCase, peers

LEFT_OUT = {"login", "logout", "stacks"}


class PeerOptions(WorkspaceCase):
    def commands(self, peer, words=()):
        """Yields the words and the options of each."""
        text = subprocess.run([peer, *words, "-help"], env=self.environment, cwd=self.work, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout
        yield words, set(re.findall(r"(?m)^ {1,4}(-[a-z][-a-z]+)(?:[= ]|$)", text)) - {"-help", "-chdir", "-version"}
        listing = re.split(r"Main commands:|Subcommands:", text)[1:]
        for name in re.findall(r"(?m)^ {2,4}([a-z][-a-z]+)  ", "".join(listing)):
            if name not in LEFT_OUT:
                yield from self.commands(peer, (*words, name))

    def test_options(self):
        missing = []
        count = 0
        for peer in map(peers.program, ("terraform-1.15", "tofu")):
            for words, options in self.commands(peer):
                self.assertIn("Usage: pravoc", self.out(*words, "-help"))
                for option in options:
                    count += 1
                    # The first unknown option keeps the command from running.
                    result = subprocess.run([self.link("pravoc"), *words, "-0", f"{option}=false"], cwd=self.work,
                                            env=self.environment, capture_output=True, text=True)
                    self.assertEqual(result.returncode, 1)
                    if re.search(rf"(unknown option|unexpected argument).*`{option}`", result.stdout + result.stderr):
                        missing.append(" ".join((*words, option)))
        self.assertGreater(count, 300)
        self.assertEqual(sorted(set(missing)), [])


if __name__ == "__main__":
    unittest.main()

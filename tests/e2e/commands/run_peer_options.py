#!/usr/bin/env python3
# ctest-labels: soak
"""Every command and option in the help of Terraform 1.15 and OpenTofu is accepted, or refused with a reason."""
import re
import subprocess
import unittest

from harness import ProjectCase, peers

LEFT_OUT = {"login", "logout", "stacks"}


class PeerOptions(ProjectCase):
    def commands(self, peer, words=()):
        """Yields the words and the options of each."""
        text = subprocess.run([peer, *words, "-help"], env=self.environment, cwd=self.path, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout
        yield words, set(re.findall(r"(?m)^ {1,4}(-[a-z][-a-z]+)(?:[= ]|$)", text)) - {"-help", "-chdir", "-version"}
        listing = re.split(r"Main commands:|Subcommands:", text)[1:]
        for name in re.findall(r"(?m)^ {2,4}([a-z][-a-z]+)  ", "".join(listing)):
            if name not in LEFT_OUT:
                yield from self.commands(peer, (*words, name))

    def complaint(self, *arguments):
        """The unknown option keeps the command from running."""
        result = self.pravoc(*arguments, "-zzzz", code=1)
        return result.stdout + result.stderr

    def test_options(self):
        missing = []
        count = 0
        for peer in map(peers.program, ("terraform-1.15", "tofu")):
            for words, options in self.commands(peer):
                usage = re.search(r"Usage: pravoc.*", self.out(*words, "-help"))[0]
                if not options:
                    continue
                required = ["x" for _ in re.findall(r" [A-Z]+\b", usage)]
                if "-json is required" in self.complaint(*words, *required):
                    required.append("-json")
                self.assertIn("zzzz", self.complaint(*words, *required))
                count += len(options)
                missing += [" ".join((*words, option)) for option in options if re.search(
                    rf"(unknown option|unexpected argument).*`{option}`",
                    self.complaint(*words, *required, f"{option}=false"))]
        self.assertGreater(count, 300)
        self.assertEqual(sorted(set(missing)), [])


if __name__ == "__main__":
    unittest.main()

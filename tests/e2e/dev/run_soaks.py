#!/usr/bin/env python3
"""`tools/dev soak` keeps to its time, gives each round a new seed, and names what has failed or was left out."""
import os
import re
import shlex
import sys
import unittest

from harness import SOURCE, ProjectCase

SCRIPT = """
import os, signal, sys, soak
name, action = sys.argv[1:]
with open("log", "a") as log:
    print(name, soak.cases(10)["first"] if soak.is_round() else os.getpid(), file=log)
exec(action)
"""
HANGS = "signal.pause()"


class Soaks(ProjectCase):
    def define(self, seeded={}, fixed={}, timeout=600):
        """The arguments map the name of each soak to its code."""
        self.write("script.py", SCRIPT)
        self.write("CTestTestfile.cmake", "".join(
            f'add_test({name} "{sys.executable}" -S script.py {name} "{action}")\n'
            f'set_tests_properties({name} PROPERTIES LABELS "soak{";seeded" * (name in seeded)}" TIMEOUT {timeout}'
            f' ENVIRONMENT "PYTHONPATH={SOURCE}/tests/support")\n' for name, action in (seeded | fixed).items()))

    def soak(self, arguments, code=0):
        self.write("log", "")
        done = self.project.run(SOURCE / "tools/scripts/soaks.py", "--build=.", "--jobs=2", *shlex.split(arguments),
                                program=sys.executable, code=code)
        return done.stdout + done.stderr

    def logged(self, name):
        return sorted(map(int, re.findall(rf"^{name} (\d+)$", self.read("log"), re.M)))

    def test_without_minutes_each_runs_once_from_the_seed(self):
        self.define({"a": "pass"}, {"x": "pass", "package.arm64": "pass"})
        self.assertIn("the first seed is 5\n", self.soak("--seed 5"))
        self.assertEqual(self.logged("a"), [50])
        self.assertEqual([len(self.logged(name)) for name in ("x", "package.arm64")], [1, 1])

    def test_a_slice_takes_what_fits_its_time_in_the_order_of_the_seed(self):
        self.define({"a": "pass"}, {"x": "pass", "y": "pass", "long": "pass", "package.arm64": "pass"})
        self.write("CTestTestfile.cmake", self.read("CTestTestfile.cmake") + (
            'set_tests_properties(long PROPERTIES COST 100)\n'
            f'add_test(sampled "{sys.executable}" "{self.path}/sampled.py")\n'
            'set_tests_properties(sampled PROPERTIES LABELS "core;services" TIMEOUT 600)\n'
            f'add_test(service "{sys.executable}" -c "assert False")\n'
            'set_tests_properties(service PROPERTIES LABELS services TIMEOUT 600)\n'))
        self.write("sampled.py", "from sampling import sample\n")
        output = self.soak("--slice --minutes 1 --seed 5", code=1)
        self.assertNotIn("sampled", output)
        self.assertEqual([len(self.logged(name)) for name in ("a", "x", "y", "long", "package.arm64")], [1, 1, 1, 0, 0])
        self.assertIn("To repeat it: tools/dev test --tier services -R '^(service)$'", output)

    def test_without_time_each_seeded_soak_still_runs(self):
        self.define(dict.fromkeys("abc", "pass"), {"x": "pass"})
        output = self.soak("--minutes 0 --seed 7")
        self.assertEqual([self.logged(name) for name in "abcx"], [[70], [70], [70], []])
        self.assertRegex(output, r"not run +0 s  x\n")
        self.soak(re.search("To run them: tools/dev soak (.*)", output)[1] + " --seed 7")
        self.assertEqual([len(self.logged(name)) for name in "ax"], [0, 1])

    def test_a_failure_names_its_seed_and_can_be_repeated(self):
        self.define({"a": "assert soak.seed() != 9, 'nine'", "b": "assert soak.seed() != 12"})
        output = self.soak("--minutes 60 --seed 7", code=1)
        self.assertIn("AssertionError: nine", output)
        self.assertEqual(self.logged("b")[:6], [70, 80, 90, 100, 110, 120])
        self.soak(re.search("a has failed. To repeat it: tools/dev soak (.*)", output)[1], code=1)
        self.assertEqual(self.read("log"), "a 90\n")

    def test_the_deadline_ends_a_fixed_soak_and_the_seed_selects_its_turn(self):
        self.define({"a": "pass"}, dict.fromkeys(("x", "y", "z", "package.arm64"), HANGS))
        for seed, first, last in ((3, "x", "z"), (4, "y", "x")):
            output = self.soak(f"--minutes 0.02 --seed {seed}")
            self.assertRegex(output, rf"not finished +\d+ s  {first}\n")
            for name in (last, "package.arm64"):
                self.assertRegex(output, rf"not run +0 s  {name}\n")
            for pid in self.logged(first):
                self.assertRaises(ProcessLookupError, os.kill, pid, 0)

    def test_a_round_that_hangs_fails_and_a_skip_is_shown(self):
        self.define({"a": HANGS}, timeout=0.2)
        self.assertIn("the time limit is exceeded\na, seed 1: FAILED", self.soak("--minutes 0 --seed 1", code=1))
        self.define({"a": "print('skipped: no peer') or sys.exit(77)"})
        self.assertIn("skipped: no peer\na, seed 1: skipped", self.soak("--minutes 60 --seed 1"))

    def test_a_mistake_runs_nothing(self):
        self.define({"a": "pass"})
        for arguments in ("--minute 1", "--minutes -1", "-R b"):
            self.soak(f"--seed 1 {arguments}", code=2)
            self.assertEqual(self.read("log"), "")

    def test_a_script_has_the_label_if_it_takes_a_seed(self):
        texts = {path: path.read_text() for path in (SOURCE / "tests").rglob("run_*.py") if not path.samefile(__file__)}
        labelled = [path for path in texts if re.search(r"^# ctest-labels:.* soak seeded\b", texts[path], re.M)]
        self.assertTrue(labelled)
        self.assertEqual(labelled, [path for path in texts if re.search(r"\bsoak\.(seed|cases)\(", texts[path])])


if __name__ == "__main__":
    unittest.main()

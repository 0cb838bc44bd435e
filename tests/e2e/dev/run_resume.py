#!/usr/bin/env python3
"""`tools/dev test --all` repeats a test until it has passed with the present programs and files."""
import sys
import unittest

from harness import SOURCE, Case

NAMES = ["a", "b", "guide"]


class Resume(Case):
    def setUp(self):
        super().setUp()
        self.project.run("init", program="git")
        tests = "".join(f"add_test(e2e.{name} sh {self.project.path}/tests/run_{name}.sh)\n" for name in NAMES)
        self.project.write({".gitignore": "build\n", "build/bin/pravoc": "1", "build/CTestTestfile.cmake":
                            tests + "set_tests_properties(e2e.b PROPERTIES SKIP_RETURN_CODE 77)\n"})
        self.script("a")
        self.script("b")
        self.script("guide", "page='docs/guide.md'")

    def script(self, name, more=""):
        self.project.write(f"tests/run_{name}.sh", f"echo {name} >>ran\n{more}\n")

    def ran(self, code=0):
        self.project.write("build/ran", "")
        self.project.run(SOURCE / "tools/scripts/resume_tests.py", self.project.path, self.project.path / "build",
                         program=sys.executable, code=code)
        return sorted(self.project.read("build/ran").split())

    def test_failed_and_skipped_tests_run_again(self):
        self.script("a", "exit 1")
        self.script("b", "exit 77")
        self.assertEqual(self.ran(8), NAMES)
        self.assertEqual(self.ran(8), ["a", "b"])

    def test_a_killed_run(self):
        self.script("b", "if mkdir once; then kill -9 $PPID; fi")
        self.assertEqual(self.ran(None), ["a", "b"])
        self.assertEqual(self.ran(), ["b", "guide"])
        self.assertEqual(self.ran(), [])

    def test_changed_inputs(self):
        self.ran()
        for path, expected in (("build/bin/pravoc", NAMES), ("tests/support/shared.py", NAMES),
                               ("tests/cases/x.scenario", NAMES), ("docs/guide.md", ["guide"])):
            self.project.write(path, "2")
            self.assertEqual(self.ran(), expected, path)
        self.script("a", "true")
        self.assertEqual(self.ran(), ["a", "guide"])


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""A session fails for each expectation that does not hold."""
import sys
import unittest

from harness import SOURCE, ProjectCase


class Sessions(ProjectCase):
    def test_each_expectation_can_fail(self):
        start = "=== file a\none\ntwo\n=== case a\n=== env WORD=three\n=== run\n$ cat a; echo $WORD; exit 2\n"
        for lines, code in [("? 2\none two three\n! four", 0), ("one", 1), ("? 2\nfour", 1), ("? 2\n! two", 1),
                            ("? 2\n=== runs", 1), ("? 2\n=== case b", 1), ("? 2\n# four", 1),
                            ("? 2\n=== run", 1), ("? 2\n=== run true", 1), ("? 2\n=== env A=b\n$ false", 1),
                            ("? 2\n=== case b\n$ false\n=== run\n$ true", 1), ("? 2\n=== use echo", 1),
                            ("? 2\n=== file b\n$ pravoc plan", 1), ("? 2\n=== file b\n===run", 1)]:
            with self.subTest(lines):
                self.write("a.session", f"{start}{lines}\n")
                self.pravoc(SOURCE / "tests/support/sessions.py", "a.session", program=sys.executable, code=code)

    def test_a_session_without_a_case_fails(self):
        for text, *selected in [("=== run\n$ true\n",), ("=== cas a\n=== run\n$ true\n",),
                                ("=== case a\n=== run\n$ true\n", "b")]:
            with self.subTest(text):
                self.write("a.session", text)
                done = self.pravoc(SOURCE / "tests/support/sessions.py", "a.session", *selected,
                                   program=sys.executable, code=1)
                self.assertIn("has no `=== case", done.stderr)


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""The lint looks at what has changed, and at everything when it cannot tell."""
import sys
import unittest

from harness import SOURCE, Case

sys.path.insert(0, str(SOURCE / "tools/lint"))
import changes  # noqa: E402

FILES = {"a/low.h": "", "a/high.h": '#include "a/low.h"\n', "a/near.cpp": '#include "a/low.h"\n',
         "b/far.cpp": '#include "a/high.h"\n#include "generated.inc"\n', "b/alone.cpp": "#include <map>\n"}


class Changes(Case):
    def setUp(self):
        super().setUp()
        self.git = self.new_project(FILES | {".gitignore": "tools\n"}, "git")
        self.git.run("init")
        self.commit()
        self.git.write("tools/lint/baseline.txt", "# passed\n" + self.git.run("rev-parse", "HEAD").stdout)

    def commit(self):
        self.git.run("add", "-A")
        self.git.run("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-m", "change")

    def changed(self):
        return changes.changed_files(self.git.path, (".clang-tidy",))

    def test_committed_edited_and_new_files(self):
        self.assertEqual(self.changed(), set())
        self.git.run("mv", "b/alone.cpp", "b/moved.cpp")
        self.commit()
        self.git.write({"a/low.h": "int a;", "b/new file.cpp": ""})
        self.assertEqual(self.changed(), {"b/alone.cpp", "b/moved.cpp", "a/low.h", "b/new file.cpp"})

    def test_a_file_that_is_no_longer_exempt(self):
        self.git.write(changes.EXEMPT, "a/low.h\nb/alone.cpp\n")
        self.git.run("add", "--force", changes.EXEMPT)
        self.commit()
        self.git.write("tools/lint/baseline.txt", self.git.run("rev-parse", "HEAD").stdout)
        self.git.write(changes.EXEMPT, "a/low.h\n")
        self.assertEqual(self.changed(), {changes.EXEMPT, "b/alone.cpp"})

    def test_the_sources_of_a_header(self):
        self.assertEqual(changes.with_includers(self.git.path, FILES, {"a/low.h"}),
                         ["a/low.h", "a/high.h", "a/near.cpp"])
        self.assertEqual(changes.with_includes(self.git.path, "b/far.cpp"),
                         {"b/far.cpp", "a/high.h", "a/low.h", "generated.inc"})

    def test_a_changed_setting(self):
        self.git.write(".clang-tidy", "")
        self.assertIsNone(self.changed())

    def test_a_checkout_without_the_baseline(self):
        self.git.write("tools/lint/baseline.txt", "1" * 40)
        self.assertIsNone(self.changed())


if __name__ == "__main__":
    unittest.main()

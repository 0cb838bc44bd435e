#!/usr/bin/env python3
# ctest-labels: core terraform
"""`fmt` formats the CUE files of specifications with `cue`, and leaves those of other tools alone."""
import os
import unittest

from harness import Case, peers

HEADER = 'package site\n\nimport "pravo.dev/pravo"\n\n'
UNTIDY, TIDY = "o:   pravo.#Output&{value:1}\n", "o: pravo.#Output & {value: 1}\n"
PLAIN = "package lib\n\na:    1\n"
CUE = peers.optional("cue")


class Format(Case):
    def setUp(self):
        super().setUp()
        self.project.write("main.cue", HEADER + UNTIDY)
        self.project.environment["PATH"] = os.path.dirname(CUE) if CUE else os.devnull

    def fmt(self, *arguments, **options):
        return self.project.run("fmt", *arguments, **options)


class WithoutCue(Format):
    def test_it_says_so(self):
        self.project.write("more.cue", PLAIN)
        for arguments in ([], ["-check"]):
            self.assertIn("warning: skipped `main.cue` and 1 more", self.fmt(*arguments, PATH=os.devnull).stderr)
        self.assertIn("`cue` is not installed", self.fmt("main.cue", code=2, PATH=os.devnull).stderr)
        self.assertEqual(self.project.read("main.cue"), HEADER + UNTIDY)

    def test_the_checked_files_decide(self):
        for text, code, listed in (("a = 1\n", 0, ""), ("a=1\n", 3, "net/main.tf\n")):
            self.project.write("net/main.tf", text)
            done = self.fmt("-check", "-recursive", code=code, PATH=os.devnull)
            self.assertEqual(done.stdout, listed)
            self.assertIn("CUE files was not checked", done.stderr)

    def test_files_of_other_tools(self):
        self.project.remove("main.cue")
        self.project.write({"main.tf": "", "a.cue": PLAIN, "k8s/b.cue": "broken {", "policy/p.cue": PLAIN})
        done = self.fmt("-check", "-recursive")
        self.assertEqual(done.stdout + done.stderr, "")
        self.assertIn("not part of a specification", self.fmt("-check", "k8s").stderr)

    def test_under_the_name_of_terraform(self):
        terraform = self.project.link("terraform")
        done = self.fmt("-check", "-recursive", program=terraform)
        self.assertEqual(done.stdout + done.stderr, "")
        self.assertIn("only .tf,", self.fmt("main.cue", program=terraform, code=2).stderr)


class WithCue(Format):
    def test_options(self):
        self.assertEqual(self.fmt("-check", code=3).stdout, "main.cue\n")
        self.assertEqual(self.fmt("-check", "-list=false", code=3).stdout, "")
        self.assertIn(f"-{UNTIDY}+{TIDY}", self.fmt("-diff", "-write=false").stdout)
        self.assertEqual(self.fmt("-write=false", "-list=false", "main.cue").stdout, HEADER + TIDY)
        self.assertEqual(self.project.read("main.cue"), HEADER + UNTIDY)
        self.assertEqual(self.fmt().stdout, "main.cue\n")
        self.assertEqual(self.project.read("main.cue"), HEADER + TIDY)
        self.fmt("-check")

    def test_which_files(self):
        self.project.apply()
        self.project.apply("-state=elsewhere")
        self.project.remove("main.cue")
        kept = ["cue.mod/gen/a/a.cue", "pravo.state/resources/a.cue", "elsewhere/resources/a.cue", ".hidden/a.cue"]
        odd = ["-s.cue", "lib/$(touch x) a;b.cue", "lib/json: ...cue"]
        self.project.write({name: PLAIN for name in kept + odd} | {"site/main.cue": HEADER + UNTIDY})
        (self.project.path / "lib/link.cue").symlink_to("../pravo.state/resources/a.cue")
        self.assertEqual(self.fmt("-recursive").stdout.splitlines(), [*odd, "site/main.cue"])
        self.assertEqual(self.fmt(*kept[:3]).stderr.count("note: skipped"), 3)
        self.assertEqual({self.project.read(name) for name in kept}, {PLAIN})

    def test_links_and_modes_stay(self):
        self.project.write("shared/a.cue", "package site\n\na:    1\n")
        link = self.project.path / "a.cue"
        link.symlink_to("shared/a.cue")
        link.chmod(0o640)
        with open(link) as reader:
            self.fmt()
            self.assertIn("a:    1", reader.read())
        self.assertIn("a: 1", link.read_text())
        self.assertEqual((link.is_symlink(), link.stat().st_mode & 0o777), (True, 0o640))

    def test_a_result_that_does_not_parse(self):
        source = 'package site\n\nimport ("strings", "list")\n\na: strings.Join(list.Repeat(["a"], 2), "")\n'
        self.project.write("a.cue", source)
        self.assertIn("would give it a syntax error", self.fmt(code=2).stderr)
        self.assertEqual(self.project.read("a.cue"), source)

    def test_files_that_cannot_be_formatted(self):
        broken = {"a.cue": 'package site\npassword: 1 "hunter2"\n', "b.cue": "// A comment.\rb: 1\r"}
        self.project.write(broken)
        errors = self.fmt(code=2).stderr
        self.assertIn("cannot format `a.cue`: line 2", errors)
        self.assertIn("cannot format `b.cue`", errors)
        self.assertNotIn("hunter2", errors)
        self.assertEqual({name: (self.project.path / name).read_bytes().decode() for name in broken}, broken)
        self.assertEqual(self.project.read("main.cue"), HEADER + TIDY)


if __name__ == "__main__":
    unittest.main(defaultTest=None if CUE else "WithoutCue")

#!/usr/bin/env python3
"""Which changes `pravoc affected` takes from Git, what it prints, and how it fails."""
import json
import os
import re
import shutil
import unittest

from estates import EMPTY, Estate, EstateCase, backend, call, guide_block, output, s3, s3_reader
from harness import PRAVOC


class Changes(EstateCase):
    def test_commits_since_the_merge_base_and_the_working_tree(self):
        names = "committed ignored on-main staged touched unstaged untracked".split()
        self.estate.commit({f"{name}/main.tf": EMPTY for name in names} | {".gitignore": "*.log\n"})
        self.estate.git("branch", "topic")
        self.estate.commit({"on-main/more.tf": ""})
        self.estate.git("checkout", "-q", "topic")
        self.estate.commit({"committed/more.tf": ""})
        self.estate.write("staged/more.tf", "")
        self.estate.git("add", "staged")
        self.estate.write({"unstaged/main.tf": "", "untracked/new/x": "", "ignored/x.log": ""})
        os.utime(self.estate.path / "touched/main.tf", (1, 1))
        self.estate.git("config", "status.showUntrackedFiles", "no")
        self.assertEqual(self.estate.roots(since="main"), ["committed", "staged", "unstaged", "untracked"])
        self.assertEqual(self.estate.roots("../...", since="main", cwd="staged"),
                         [".", "../committed", "../unstaged", "../untracked"])

    def test_deletions_and_both_sides_of_a_rename(self):
        self.estate.commit({f"{name}/main.tf": "" for name in "abcd"} | {"a/x.tf": EMPTY, "c/y.tf": EMPTY})
        self.estate.git("mv", "a/x.tf", "b/x.tf")
        self.estate.remove("c/y.tf")
        self.assertEqual(self.estate.roots(), ["a", "b", "c"])
        self.estate.commit()
        self.assertEqual(self.estate.roots(since="HEAD~"), ["a", "b", "c"])

    def test_submodules(self):
        Estate(self.estate.path / "vendor").commit({"m/main.tf": EMPTY, "other": ""})
        self.estate.commit({"a/main.tf": call("../vendor/m"), "b/main.tf": EMPTY})
        self.check_reach({"vendor/m/main.tf": "a", "vendor/other": ""})
        self.estate.git("commit", "-q", "--allow-empty", "-m", "next", cwd="vendor")
        self.assertEqual(self.estate.roots(), ["a"])

    def test_names_are_data(self):
        names = ["-x", "a b", "line\nbreak", 'q"$(touch ran)', "ü*"]
        self.estate.commit()
        self.estate.write({f"{name}/main.tf": EMPTY for name in names})
        for since in ("HEAD", "HEAD~"):
            self.assertEqual(self.estate.roots(since=since), ["./-x", *names[1:]])
            self.assertEqual(len(self.estate.run("affected", "-since", since).stdout.splitlines()), len(names))
            self.estate.commit()

    def test_git_runs_no_program_of_the_settings_and_writes_nothing(self):
        self.estate.commit({"a/main.tf": EMPTY, "b/main.tf": EMPTY,
                            ".gitattributes": "a/* filter=x=y diff=d\nb/* filter=p\n"})
        ran, script = self.home / "ran", self.home / "hooks/post-index-change"
        script.parent.mkdir()
        script.write_text(f"#!/bin/sh\ntouch {ran}\nexit 1\n")
        script.chmod(0o755)
        for name in ("core.fsmonitor", "core.pager", "diff.external", "diff.d.command", "diff.d.textconv",
                     "filter.x=y.clean",
                     "filter.p.process"):
            self.estate.git("config", name, str(script))
        self.estate.git("config", "filter.p.required", "true")
        self.estate.git("config", "core.hooksPath", str(script.parent))
        self.estate.write("a/main.tf", EMPTY.replace('"a"', '"b"'))
        os.utime(self.estate.path / "b/main.tf", (1, 1))
        index = (self.estate.path / ".git/index").read_bytes()
        self.assertEqual(self.estate.roots(), ["a"])
        self.assertFalse(ran.exists())
        self.assertEqual((self.estate.path / ".git/index").read_bytes(), index)
        self.estate.git("diff", code=None)
        self.assertTrue(ran.exists(), "the settings are ones that Git follows")


class Errors(EstateCase):
    def fails(self, text, *arguments, **options):
        done = self.estate.run("affected", *arguments, code=1, **options)
        self.assertIn(text, " ".join(done.stderr.split()))
        self.assertEqual(done.stdout, "")

    def test_references(self):
        self.estate.write("main.tf", EMPTY)
        self.fails("has no commit yet", "-since=main")
        self.estate.commit()
        self.fails("-since needs a Git reference")
        self.fails("-matrix cannot be combined", "-since=HEAD", "-matrix", "-json")
        self.fails("-since needs a Git reference", "-since=")
        for name in ("nothing", "--output=ran", "--all", "$(touch ran)", "HEAD:main.tf", "HEAD..HEAD", "^HEAD"):
            self.fails(f"`{name}` names no commit", "-json", f"-since={name}")
        self.assertFalse((self.estate.path / "ran").exists())
        self.estate.git("checkout", "-q", "--orphan", "apart")
        self.estate.commit({"other": ""})
        self.fails("`main` and HEAD have no merge base", "-since=main")

    def test_places(self):
        self.estate.commit({"a/main.tf": EMPTY})
        self.fails("no configuration files found in or below `typo`", "-since=HEAD", "typo/...")
        self.fails("no configuration files found in `.`", "-since=HEAD", ".")
        self.fails("`..` is outside the Git repository", "-since=HEAD", "a", "../...")
        self.fails("this command needs Git: program `git` not found", "-since=HEAD", PATH=str(self.home))
        shutil.rmtree(self.estate.path / ".git")
        self.fails("`.` is not in a Git repository", "-since=HEAD")

    def test_shallow_clone(self):
        self.estate.commit({"a/main.tf": EMPTY})
        self.estate.git("checkout", "-q", "-b", "topic")
        self.estate.commit({"a/more.tf": ""})
        self.estate.git("clone", "-q", "--depth=1", "--no-single-branch", self.estate.path.as_uri(), "../clone")
        self.fails("no merge base; this clone is shallow", "-since=origin/main", cwd="../clone")
        self.estate.git("fetch", "-q", "--unshallow", cwd="../clone")
        self.assertEqual(self.estate.roots(since="origin/main", cwd="../clone"), ["a"])


class Output(EstateCase):
    def setUp(self):
        super().setUp()
        self.estate.commit({"net/main.tf": s3("net") + output('file("../cidr")'), "app/main.tf": s3_reader("net")})

    def test_text(self):
        self.assertEqual(self.estate.says("affected -since HEAD"), "")
        self.estate.write("cidr", "")
        self.assertEqual(self.estate.says("affected -since HEAD"), "net\napp\n")
        self.assertEqual(self.estate.says("affected -since HEAD -reasons").splitlines(), [
            "net", "  `cidr` changed, and `file` at net/main.tf:8 reads it",
            "app", "  `data.terraform_remote_state.r` reads the state of `net`, which is affected"])

    def test_json(self):
        self.assertEqual(self.estate.report(), {
            "format_version": "1.0", "merge_base": self.estate.git("rev-parse", "HEAD").strip(), "count": 0,
            "roots": [], "order_proved": True, "abandoned": [],
            "levels": [], "matrix": {"include": []}, "deleted": [], "omitted": [], "cycles": []})
        self.estate.write({f"app/{n:02}.tf": "" for n in range(12)})
        root, = self.estate.report()["roots"]
        self.assertEqual(root["reasons"][0], {"kind": "file", "message": "`app/00.tf` changed", "file": "app/00.tf"})
        self.assertEqual((len(root["reasons"]), root["more_reasons"]), (10, 2))

    def test_after_keeps_uncertain_dependencies_that_order(self):
        writers = {f"w{n}/main.tf": backend("s3") for n in range(12)}
        self.estate.commit(writers | {"reader/main.tf": s3_reader("other")})
        reader, = (root for root in self.estate.json("affected", "-since=HEAD~", "-json")["roots"]
                   if root["directory"] == "reader")
        self.assertEqual((len(reader["after"]), reader["more_after"]), (12, 0))

    def test_many_roots_without_keys(self):
        self.estate.commit({f"r{n}/main.tf": backend("s3") + s3_reader("other") + s3_reader("net", "net")
                            for n in range(260)} | {"cidr": ""})
        done = self.estate.run("affected", "-since=HEAD~", "-json")
        self.assertLess(len(done.stdout), 260 * 400)
        self.assertIn("`matrix` has 262 jobs", done.stderr)
        roots = json.loads(done.stdout)["roots"]
        self.assertEqual((roots[-1]["after"], roots[-1]["more_after"]), (["net"], 259))
        jobs = self.estate.json("affected", "-since=HEAD~", "-matrix")["include"]
        self.assertEqual(len(jobs), 256)
        self.assertEqual([line for job in jobs for line in job["directories"].splitlines()],
                         [root["directory"] for root in roots])

    def test_the_workflow_of_the_guide(self):
        workflow = guide_block("yaml", "pravoc affected")
        listing, planning = re.findall(r"run: \|\n((?: {10}.*\n)+)", workflow)
        self.estate.git("update-ref", "refs/remotes/origin/main", "HEAD")
        self.estate.commit({"cidr": ""})
        variables = {"GITHUB_OUTPUT": str(self.home / "out"), "PATH": f"{os.path.dirname(PRAVOC)}:{os.environ['PATH']}"}
        self.estate.run("-ec", listing, program="bash", GITHUB_BASE_REF="main", **variables)
        self.estate.run("-ec", listing, program="bash", GITHUB_BASE_REF="missing", code=1, **variables)
        line, = (self.home / "out").read_text().splitlines()
        self.assertEqual(json.loads(line.removeprefix("matrix=")),
                         {"include": [{"name": name, "directories": name} for name in ("net", "app")]})
        self.assertEqual(self.estate.report(since="HEAD~")["matrix"], {"include": [
            {"directory": "net", "kind": "terraform", "level": 0},
            {"directory": "app", "kind": "terraform", "level": 1}]})
        self.estate.write({"broken/main.tf": "{{", "a b/main.tf": EMPTY})
        for roots, code in (("a b", 0), ("broken\na b", 1)):
            done = self.estate.run("-ec", planning, program="bash", ROOTS=roots, code=code, **variables)
            self.assertIn("1 to add", done.stdout)


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
# ctest-labels: core services
"""What `DIR/...` and the guards leave out: nested work trees, and what Git ignores."""
import pathlib
import random
import re
import shutil
import unittest

from estates import EMPTY, EstateCase, backend

import peers
from harness import block
from lsp_client import Client
from sampling import sample


class Searches(EstateCase):
    def listed(self, *arguments):
        return set(self.estate.run("affected", "-all", *arguments).stdout.split())

    def known_to_git(self):
        files = self.estate.git("ls-files", "--cached", "--others", "--exclude-standard", "*.tf").split()
        return {str(pathlib.Path(name).parent) for name in files}

    def test_generated_rules_beside_git(self):
        names = ["a", "b", "ab"]
        parts = [*names, "*", "**", "a*", "?", "[!a]", "*.tf", "main.tf", "\\a"]
        directories = [*names, *(f"{x}/{y}" for x in names for y in names), "a/b/ab", "b/a/a", "a/a/b/b"]
        self.estate.commit({"main.tf": ""})
        self.estate.write({f"{name}/main.tf": "" for name in directories})
        for seed in sample(200, parts=3):
            rng = random.Random(seed)
            rules = {file: "".join(
                rng.choice(["", "", "!", "/", "!/", "#"]) + "/".join(rng.choices(parts, k=rng.randint(1, 3))) +
                rng.choice(["\n", "\n", "/\n", " \n", "\r\n"]) for _ in range(rng.randint(0, 3)))
                for file in (".gitignore", "a/.gitignore", ".git/info/exclude")}
            self.estate.write(rules)
            self.assertEqual(self.listed(), self.known_to_git(), rules)

    def test_a_tracked_root_is_never_left_out(self):
        long = "a" * 200
        self.estate.write({"env/prod/main.tf": "", f"env/{long}/main.tf": "", "env/local/main.tf": "", "main.tf": "",
                           ".gitignore": "env/\n"})
        wanted = {".", "env/prod", f"env/{long}"}
        for algorithm in ("sha1", "sha256"):
            shutil.rmtree(self.estate.path / ".git")
            self.estate.git("init", f"--object-format={algorithm}")
            self.estate.git("add", "-f", "env/prod", f"env/{long}")
            for step in ("commit -m x", "add -N main.tf", "update-index --index-version=4"):
                self.estate.git(*step.split())
                self.assertEqual(self.listed(), wanted, (algorithm, step))
        index = self.estate.path / ".git/index"
        whole = index.read_bytes()
        self.estate.git("update-index", "--split-index")
        self.assertLessEqual(wanted, self.listed())
        for length in range(0, len(whole), 13):
            index.write_bytes(whole[:length])
            self.assertLessEqual(wanted, self.listed())

    def test_a_named_directory_counts(self):
        self.estate.write({"app/main.tf": "", "out/x/main.tf": "{{", "gen/x/main.tf": "{{",
                           "node_modules/x/main.tf": "{{", ".gitignore": "out\ngen/*\n"})
        self.estate.says("check ./...")
        with Client(self.estate.path) as editor:
            editor.open("app/main.tf")
            self.assertNotIn("x/main.tf", str(editor.settle()))
            editor.open("out/x/main.tf")
            self.assertIn("out/x/main.tf", str(editor.settle()))
        for argument in ("out/x", "out/...", "gen/...", "node_modules/..."):
            self.estate.says(f"check {argument}", "x/main.tf:1", code=1)
        for pattern, found in (("**", []), ("out/*", ["out/x"]), ("gen/*", ["gen/x"]), ("gen/x", ["gen/x"])):
            self.estate.write("pravoc.hcl", block(f'roots "{pattern}"'))
            self.assertEqual(self.listed(), {"app", *found})

    def test_an_ignored_root_with_a_state_is_named(self):
        self.estate.commit({"live/main.tf": EMPTY, ".gitignore": "generated/\n*.gen.tf\n"})
        self.estate.write({"generated/module/main.tf": EMPTY, "generated/node_modules/x/main.tf": backend("local")})
        commands = ("check -strict", "init", "validate", "plan -strict", "drift", "affected -all")
        self.estate.apply(cwd="live")
        self.assertNotIn("Git ignores", self.estate.says("plan ./..."))
        for root, files in (("generated/app", {"main.tf": backend("local")}), ("other", {"a.gen.tf": backend("local")}),
                            ("generated/app", {"main.tf": "", "terraform.tfstate": ""})):
            self.estate.write({f"{root}/{name}": text for name, text in files.items()})
            for command in commands:
                self.assertEqual(self.estate.says(f"{command} ./...").count(f"`{root}` (Git ignores it"), 1, command)
            self.assertEqual(self.estate.json("affected", "-all", "-json")["omitted"],
                             [{"directory": root, "reason": "ignored"}])
            self.assertNotIn("Git ignores", self.estate.says(f"check ./... {root}"))
            self.estate.write("pravoc.hcl", f'exclude = ["{root}"]\n')
            self.assertNotIn("Git ignores", self.estate.says("check ./..."))
            self.estate.remove("pravoc.hcl")
            shutil.rmtree(self.estate.path / root)

    def test_a_large_ignored_tree_is_not_walked(self):
        self.estate.commit({"live/main.tf": EMPTY, ".gitignore": "env/\nout/\n"})
        self.estate.write({f"env/{i}/{j}/file": "" for i in range(60) for j in range(60)} |
                          {"env/0/0/far/main.tf": backend("local"), "out/main.tf": backend("local")})
        self.estate.says("check ./...", "not checked: `out` (")

    def test_a_nested_work_tree_is_no_twin(self):
        self.estate.commit({"app/main.tf": EMPTY + backend("local", f'path = "{self.home}/state"'),
                            "pravoc.hcl": block('roots "**"', 'environments = ["prod"]')})
        self.estate.git("worktree", "add", "trees/fix")
        self.estate.git("clone", ".", "clone")
        for directory in ("app", "trees/fix/app"):
            self.estate.apply("-environment=prod", cwd=directory)
        for command in ("check", "init", "plan", "drift", "affected -since=HEAD"):
            self.assertNotRegex(self.estate.says(f"{command} ./..."), "trees|clone")
        self.assertEqual(self.listed("trees/fix/..."), {"trees/fix/app", "prod"})

    def test_a_submodule_belongs_to_the_repository(self):
        self.estate.commit({"app/main.tf": ""})
        self.estate.git("-c", "protocol.file.allow=always", "submodule", "add", "./", "part")
        self.assertEqual(self.listed(), {"app", "part/app"})

    def test_a_star_does_not_hide_a_secret_below_it(self):
        self.estate.write({"main.tf": 'variable "db_password" {}\n',
                           "envs/prod.tfvars": 'db_password = "Zq7vK2xw9Rt4Lm8p"\n'})
        for rule, is_reported in (("/*.tfvars", True), ("*.tfvars", False)):
            self.estate.write(".gitignore", rule)
            self.assertEqual("[hard-coded-secret]" in self.estate.says("check"), is_reported)

    def opened(self, *arguments):
        trace = self.estate.run("-f", "-e", "trace=openat", self.estate.program, *arguments,
                                program=peers.program("strace")).stderr
        return re.findall(r'([^/"]+)", O_RDONLY', trace)

    def test_a_run_reads_no_more_than_it_needs(self):
        self.estate.write({"app/main.tf": EMPTY, "net/other.tf": 'output "o" { value = file("data.txt") }\n',
                           "net/data.txt": "", "names.json": '["a", "b", "c"]'})
        self.assertNotIn("other.tf", self.opened("-chdir=app", "apply", "-auto-approve"))
        self.estate.write("pravoc.hcl", block('roots "*"', 'environments = jsondecode(file("${top}/names.json"))',
                                              "workspace = environment"))
        files = self.opened("-chdir=app", "apply", "-auto-approve", "-environment=a")
        self.assertEqual([files.count(name) for name in ("other.tf", "data.txt", "names.json")], [1, 0, 2])
        for command in ("init", "plan"):
            self.assertEqual(self.opened(command, "./...").count("names.json"), 2)


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
# ctest-labels: wasm
"""What Node.js has to provide to the WebAssembly program: streams, terminals, directories, files and other programs."""
import os
import pty
import re
import shutil
import subprocess
import time
import unittest

from harness import PRAVOC, SOURCE, Case, failures, peers
from twins import WASM, expect_same

UNFORMATTED = 'variable "a" {\ndefault=1\n}\n'
FORMATTED = 'variable "a" {\n  default = 1\n}\n'


class Commands(Case):
    def setUp(self):
        super().setUp()
        self.project.program = WASM

    def tearDown(self):
        self.assertEqual(failures, [])

    def test_each_other_command_says_what_it_needs(self):
        def commands(program):
            return set(re.findall(r"^  ([a-z][a-z-]*) ", self.project.run("-help", program=program).stdout, re.M))

        self.assertEqual(commands(WASM), {"check", "fmt", "explain", "ir", "lsp", "version", "help"})
        for command in commands(PRAVOC) - commands(WASM):
            self.project.says(f"{command} -json", f"`{command}` needs pravoc for Linux, or its container image", code=1)
        self.project.says("-chdir=. init", "`terraform init`", "-load-schemas", code=1)
        self.project.says("check -providers", "needs pravoc for Linux", code=1)
        self.assertEqual(list(self.project.path.iterdir()), [])

    def test_explain_and_errors_of_the_system(self):
        for arguments in (["explain", "unused-variable"], ["explain"], ["check", "missing"], ["-chdir=none", "check"],
                          ["check", "-var-file=."], ["fmt", "missing.tf"], ["check", "-typo"]):
            expect_same(self.project.path, *arguments)

    def test_directory_and_environment(self):
        self.project.write("é 1/main.tf", 'variable "n" { type = number }\n'
                           'output "o" { value = slice([path.cwd], 0, var.n) }\n')
        self.project.run("-chdir=é 1", "check", "-strict", "-var=n=1")
        self.assertIn("main.tf", self.project.run("-chdir=é 1", "check", "-strict", "-var=n=2", code=1).stderr)
        self.project.says("fmt -check", "-typo", TF_CLI_ARGS_fmt="-typo", code=1)

    def test_links_and_special_files(self):
        self.project.write({"real/main.tf": 'variable "n" { type = number }\n', "root/main.tf":
                            'module "m" {\n  source = "../link"\n  m = 1\n}\n'})
        self.project.write({f"real/{'é' * 100}{number}.tf": f"locals {{ a{number} = 1 }}\n" for number in range(200)})
        (self.project.path / "link").symlink_to("real")
        (self.project.path / "root/dangling.tfvars").symlink_to("missing")
        os.mkfifo(self.project.path / "real/pipe.tfvars")
        for target in ("link", "link/...", "root", "./..."):
            self.assertRegex(expect_same(self.project.path, "check", "-all", target), "a199|`n` of module")
        self.assertIn("a number is required", expect_same(self.project.path, "check", "-var-file=/dev/stdin", "real",
                                                          stdin=b'n = "x"\n'))

    def test_schemas_from_a_pipe(self):
        self.project.write(FORMATTED)
        shown = expect_same(self.project.path, "check", "-schemas=/dev/stdin", stdin=b'{"provider_schemas": {}}')
        self.assertIn("exit 0", shown)

    def test_a_name_that_is_not_utf8_is_reported(self):
        self.project.write({"caf\udce9/main.tf": FORMATTED, "other/main.tf": FORMATTED})
        self.project.says("check -all -fail-on=error ./...", "caf", "is not read")
        self.assertNotIn("caf", self.project.run("check", "-all", "-fail-on=error", "other/...").stderr)

    def test_slow_pipes(self):
        """Another process may have made them non-blocking."""
        (source, feed), (drain, sink) = os.pipe(), os.pipe()
        os.set_blocking(source, False)
        os.set_blocking(sink, False)
        with subprocess.Popen([WASM, "fmt", "-"], stdin=source, stdout=sink) as process:
            os.close(source)
            os.close(sink)
            time.sleep(1)
            with open(feed, "w") as file:
                file.write(UNFORMATTED * 10000)
            time.sleep(1)
            with open(drain) as file:
                self.assertEqual(file.read(), FORMATTED * 10000)
        self.assertEqual(process.returncode, 0)

    def test_lost_output_is_an_error(self):
        with open("/dev/full", "w") as full:
            done = subprocess.run([WASM, "explain"], stdout=full, stderr=subprocess.PIPE, text=True)
        self.assertEqual((done.returncode, "output-not-written" in done.stderr), (1, True))

    def test_colours_only_in_a_terminal(self):
        self.project.write('output "o" { value = var.missing }\n')
        terminal, other_end = pty.openpty()
        subprocess.run([WASM, "check"], cwd=self.project.path, stdout=other_end, stderr=other_end,
                       env={"PATH": os.environ["PATH"]})
        self.assertIn(b"\x1b[", os.read(terminal, 65536))
        self.assertNotIn("\x1b", self.project.run("check", code=1, NO_COLOR="").stderr)

    def test_rewritten_files_keep_links_and_modes(self):
        self.project.write("shared/real.tf", UNFORMATTED)
        real = self.project.path / "shared/real.tf"
        real.chmod(0o640)
        (self.project.path / "main.tf").symlink_to("shared/real.tf")
        self.project.run("fmt")
        self.assertEqual((real.read_text(), real.stat().st_mode & 0o777), (FORMATTED, 0o640))
        self.assertTrue((self.project.path / "main.tf").is_symlink())
        self.assertEqual(list(real.parent.iterdir()), [real])

    def test_a_read_only_file_stays(self):
        self.project.write(UNFORMATTED)
        (self.project.path / "main.tf").chmod(0o444)
        for folder in (self.home, self.project.path):
            folder.chmod(0o777)
        copy = shutil.copytree(os.path.dirname(WASM), self.home / "bin")
        done = subprocess.run([copy / "pravoc.js", "fmt"], cwd=self.project.path, capture_output=True, text=True,
                              user="nobody" if os.geteuid() == 0 else None)
        self.assertIn("permission denied", done.stderr)
        self.assertEqual(self.project.read("main.tf"), UNFORMATTED)

    def test_fixes_and_baselines_are_written(self):
        self.project.write('locals {\n  unused = 1\n}\nvariable "v" {}\n')
        self.project.run("check", "-fix")
        self.assertNotIn("unused", self.project.read("main.tf"))
        self.project.run("check", "-strict", code=1)
        self.project.run("check", "-baseline=baseline.json", "-update-baseline")
        for program in (WASM, PRAVOC):
            self.project.run("check", "-strict", "-baseline=baseline.json", program=program)

    def test_cue_is_started_unless_the_workspace_is_untrusted(self):
        peers.program("cue")
        shutil.copytree(SOURCE / "docs/examples/estate", self.project.path, dirs_exist_ok=True)
        name = str(next(self.project.path.rglob("*.cue")))
        self.project.write(name, self.project.read(name) + "\n_x:   1\n")
        self.project.says(f"fmt {name}", "not trusted", code=2, PRAVO_UNTRUSTED_WORKSPACE="1")
        self.project.run("fmt", name)
        self.assertTrue(self.project.read(name).endswith("\n_x: 1\n"))

    def test_deep_input_gets_the_native_error(self):
        self.project.write({"hcl/main.tf": "locals { a = %s1%s }\n" % ("[" * 100000, "]" * 100000),
                            "sum/main.tf": "output \"a\" { value = %s1 }\n" % ("1 + " * 100000),
                            "cue/main.cue": "package main\na0: 1\n" + "".join(
                                f"a{i}: a{i - 1} + 1\n" for i in range(20000, 0, -1))})
        for directory in ("hcl", "sum", "cue"):
            expect_same(self.project.path / directory, "check", "-compact")


if __name__ == "__main__":
    unittest.main()

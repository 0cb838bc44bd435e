#!/usr/bin/env python3
# ctest-labels: terraform services
"""`pravoc compare` with the real peers. To make a difference, the peer plans an edited twin of the root."""
import json
import pathlib
import random
import signal
import subprocess
import time
import unittest

from harness import PRAVOC, Case, peers

TERRAFORM = peers.program("terraform")
SECRET, OTHER_SECRET = "Kw82nVx5TqLr", "Zp47mBc9YdHs"


def data(name, *lines):
    return f'resource "terraform_data" "{name}" {{\n' + "".join(f"  {line}\n" for line in lines) + "}\n"


def files_in(directory):
    return {path: path.read_bytes() for path in directory.rglob("*") if path.is_file()}


def wait_for(condition):
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.01)


class CompareCase(Case):
    def applied(self, text, *options, peer=TERRAFORM):
        self.project.write(text)
        self.project.run("init", *options, program=peer)
        self.project.apply(*options, program=peer)

    def compare(self, *options, peer=TERRAFORM, **more):
        (root,) = self.project.json("compare", f"-with={peer}", "-json", *options, **more)["roots"]
        return root

    def twin(self, text, state=None):
        twin = self.new_project({"main.tf": text, "terraform.tfstate": state or self.project.state_text()})
        twin.write("peer", f'#!/bin/sh\ncd "{twin.path}" && exec "{TERRAFORM}" "$@"\n')
        (twin.path / "peer").chmod(0o755)
        return twin.path / "peer"

    def differences(self, theirs, ours, *options, state=None):
        self.project.write(ours)
        root = self.compare(*options, peer=self.twin(theirs, state), code=2)
        self.assertFalse([d for d in root["differences"] if "deviation" in d])
        return [(d["kind"], d["address"] + d.get("path", ""), d["peer"], d["pravoc"]) for d in root["differences"]]


class Refused(CompareCase):
    def test_a_plan_that_loses_data_is_compared(self):
        self.project.write("pravoc.hcl", 'plan {\n  data_types = ["terraform_data"]\n}\n')
        self.applied(data("a", "count = 1"))
        self.project.write(data("a", 'for_each = toset(["x"])'))
        self.project.run("plan", code=1)
        root = self.compare()
        self.assertEqual((root["result"], root["needs_allow_destroy"]), ("equal", ["terraform_data.a[0]"]))


class Equal(CompareCase):
    TEXT = 'variable "v" {}\noutput "o" { value = terraform_data.c.output }\n' + data(
        "a", r'for_each = toset(["a\"b", "é\n\u00a0", "c (destroy)"])', "triggers_replace = var.v",
        "lifecycle { create_before_destroy = true }") + data(
        "b", "count = 2", "triggers_replace = terraform_data.a") + data("c", "input = terraform_data.b[*].id")

    def test_every_mode_with_both_peers_changes_no_file(self):
        for peer, name in ((TERRAFORM, "Terraform"), (peers.program("tofu"), "OpenTofu")):
            self.project = self.new_project({"targets": "terraform_data.a\n"})
            self.applied(self.TEXT, "-var=v=1", peer=peer)
            before = files_in(self.project.path)
            for options, operations in (("-var v=1", 0), ("-var=v=2 -lock=false -parallelism=3 -preflight=off", 11),
                                        ("-var=v=1 -destroy", 6), ("-var=v=2 -refresh-only", 0),
                                        ("-var=v=1 -replace=terraform_data.b[0] -refresh=false", 3),
                                        ("-var=v=2 -target-file=targets", 6), ("-var-file=/dev/stdin", 11)):
                root = self.compare(*options.split(), peer=peer, stdin='v = "3"\n', TMPDIR=str(self.project.path),
                                    TF_LOG="trace", TF_LOG_PATH=str(self.home / "log"))
                self.assertEqual((root["result"], root["peer"]["name"], root["compared"]["operations"]),
                                 ("equal", name, operations), options)
                self.assertGreater(min(root["peer"]["seconds"], root["pravoc"]["seconds"]), 0)
            self.assertEqual(files_in(self.project.path), before)
            self.assertNotIn("terraform_data", (self.home / "log").read_text())

    def test_options_in_the_environment(self):
        self.applied(self.TEXT, "-var=v=1")
        for variable in ("TF_CLI_ARGS", "TF_CLI_ARGS_plan", "TF_CLI_ARGS_compare"):
            self.assertEqual(self.compare(**{variable: "-var=v=2 -detailed-exitcode"})["compared"]["operations"], 11)

    def test_the_time_of_the_plan_is_no_difference(self):
        text = data("a", 'input = "at ${plantimestamp()}"')
        self.project.write(text)
        peer = self.twin(text)
        peer.write_text(peer.read_text().replace("cd ", '[ "$1" != plan ] || sleep 1\ncd ', 1))
        self.compare(peer=peer)

    def test_a_variable_that_selects_a_module(self):
        self.applied({"main.tf": 'variable "s" {\n  const = true\n}\nmodule "m" { source = "./${var.s}" }\n',
                      "m/main.tf": data("a", "count = 2")}, "-var=s=m")
        self.assertEqual(self.compare("-var=s=m", "-destroy")["compared"]["operations"], 2)

    def test_chdir_keeps_the_original_directory(self):
        self.project.write({"name": "a", "root/main.tf": data("a", 'input = file("${path.cwd}/name")')})
        self.project.says(f"-chdir=root compare -with={TERRAFORM}", ".: equal")

    def test_a_mistyped_workspace_is_not_created(self):
        self.applied(data("a"))
        self.project.run("workspace", "new", "live", program=TERRAFORM)
        self.assertIn("workspace does not exist", self.compare(code=1, TF_WORKSPACE="life")["reason"])
        self.assertFalse((self.project.path / "terraform.tfstate.d/life").exists())

    def test_a_mistyped_state_is_not_compared(self):
        self.applied(data("a"))
        self.assertIn("-state does not exist", self.compare("-state=typo", code=1)["reason"])
        self.compare("-state=terraform.tfstate")

    def test_a_state_that_was_left_behind_is_not_compared(self):
        self.applied(data("a"))
        self.project.write("backend.tf", 'terraform {\n  backend "local" { path = "new" }\n}\n')
        self.project.run("init", "-reconfigure")
        self.assertIn("lacks the state", self.compare(code=1)["reason"])

    def test_terragrunt_units_are_named(self):
        self.project.write({"m/main.tf": data("a"), "a/terragrunt.hcl": 'terraform { source = "../m" }',
                            "b/terragrunt.hcl": "", "b/main.tf": data("b")})
        self.project.says(f"compare -with={TERRAFORM} ./...", "a: not compared", "b: not compared", "terragrunt run",
                          "3 roots: 1 equal", code=1)
        command = ("compare", f"-with={TERRAFORM}")
        self.assertIn("terragrunt run", self.project.run(*command, cwd="b", code=1).stdout)
        if terragrunt := peers.optional("terragrunt"):
            through = self.project.run("run", "--", *command, cwd="b", program=terragrunt,
                                       TG_TF_PATH=str(self.project.link("terraform")))
            self.assertIn(": equal", through.stdout + through.stderr)

    def test_helper_modules_of_tests_are_no_roots(self):
        self.project.write({"a/main.tf": data("a"), "a/tests/setup/main.tf": data("s"),
                            "a/tests/a.tftest.hcl": 'run "r" {\n  module { source = "./tests/setup" }\n}\n'})
        self.assertNotIn("setup", self.project.says(f"compare -with={TERRAFORM} ./...", "a: equal"))
        # A directory that has a state is a root, whoever else uses it.
        self.project.apply(program=TERRAFORM, cwd="a/tests/setup")
        self.project.says(f"compare -with={TERRAFORM} ./...", "a/tests/setup: equal", "2 roots: 2 equal")

    def test_several_roots(self):
        self.project.write({"a/main.tf": data("a"), "b/main.tf": 'module "m" { source = "../modules/m" }\n',
                            "modules/m/main.tf": data("m"), "modules/unused/main.tf": 'variable "v" {}\n'})
        command = f"compare -with={TERRAFORM} ./..."
        self.project.says(command, "./a: equal", "./b: not compared", "Module not installed; run", "init` first",
                          "2 roots: 1 equal, 0 different, 1 not compared", "./modules/unused: left out", code=1)
        self.project.run("init", program=TERRAFORM, cwd="b")
        self.project.says(command, "2 roots: 2 equal")
        self.project.says(f"compare -with={TERRAFORM} -exclude=terraform_data.a a", "has no option -exclude", code=1)


class Different(CompareCase):
    def test_actions(self):
        self.applied(data("a") + data("b") + data("c"))
        moved = "moved {\n  from = terraform_data.c\n  to = terraform_data.d\n}\n"
        self.assertEqual(self.differences(data("a") + data("b") + data("d") + moved,
                                          data("a", "triggers_replace = 1") + data("d")), [
            ("action", "terraform_data.a", "no-op", "delete, create"),
            ("value", "terraform_data.a.triggers_replace", "null", "1"),
            ("action", "terraform_data.b", "no-op", "delete"), ("action", "terraform_data.c", "no-op", "delete"),
            ("action", "terraform_data.d", "move from terraform_data.c, no-op", "create")])

    def test_another_state(self):
        self.applied(data("a"))
        own = self.project.instances("a")[0]["attributes"]["id"]
        self.assertEqual(self.differences("", "", "-destroy", state=self.project.state_text().replace(own, "other")),
                         [("action", "terraform_data.a", 'delete the id "other"', f'delete the id "{own}"')])

    def test_values(self):
        long = "é" * 200
        found = self.differences(
            data("a", f'input = {{a = [1], big = 100000000000000000001, k = "1", long = "{long}x", u = uuid()}}'),
            data("a", f'input = {{a = [1, 2], big = 100000000000000000002, k = 1, long = "{long}y", '
                      'u = null, z = {}}'))
        self.assertEqual([(where.removeprefix("terraform_data.a.input"), *rest) for _, where, *rest in found], [
            (".a[1]", "(absent)", "2"), (".big", "100000000000000000001", "100000000000000000002"), (".k", '"1"', "1"),
            (".long", f'..."{long[:30]}x"', f'..."{long[:30]}y"'), (".u", "(known after apply)", "null"),
            (".z", "(absent)", "(an object of 0)")])

    def test_outputs_and_sensitivity(self):
        self.assertEqual(self.differences(
            'output "a" { value = 1 }\noutput "b" { value = 1 }\n' + data("s", 'input = sensitive("x")'),
            'output "a" { value = 2 }\n' + data("s", 'input = "x"')), [
                ("sensitivity", "terraform_data.s.input", "sensitive", "not sensitive"),
                ("output", "output.a", "1", "2"), ("output", "output.b", "create", "no-op")])

    def test_no_marked_value_is_printed(self):
        def text(secret, mark):
            return (data("a", f'input = {mark}("{secret}")') + data("b", f"input = sensitive({{{secret} = 1}})")
                    + data("c", f'input = [[sensitive("{secret}")], {{{secret} = 1}}, base64encode("{secret}")]')
                    + f'output "o" {{\n  value = "{secret}"\n  sensitive = true\n}}\n')
        for theirs, ours in (("sensitive", ""), ("", "sensitive")):
            self.project.write(text(SECRET, ours))
            for option in ("", "-json"):
                said = self.project.says(f"compare -with={self.twin(text(OTHER_SECRET, theirs))} {option}", "output.o",
                                         "terraform_data.a", "terraform_data.b", "(sensitive value)", code=2)
                self.assertNotRegex(said, f"{SECRET}|{OTHER_SECRET}|S3c4Mm5W")

    def test_no_output_of_another_state_is_printed(self):
        other = self.new_project({"main.tf": f'output "o" {{\n  value = "{SECRET}"\n  sensitive = true\n}}\n'})
        other.apply()
        text = ('data "terraform_remote_state" "r" {\n  backend = "local"\n'
                f'  config = {{ path = "{other.path}/terraform.tfstate" }}\n}}\n'
                + data("a", 'input = "${data.terraform_remote_state.r.outputs.o}@one"'))
        self.assertEqual(self.differences(text, text.replace("@one", "@two")),
                         [("value", "terraform_data.a.input", '"(sensitive value)@one"', '"(sensitive value)@two"')])

    def test_order(self):
        waiting = data("a") + data("b", "depends_on = [terraform_data.a]")
        self.assertEqual(self.differences(waiting, data("a", "depends_on = [terraform_data.b]") + data("b")), [
            ("order", "terraform_data.b", "create after the create of terraform_data.a", "create before it")])
        self.applied(data("a") + data("b"))
        self.assertEqual(self.differences(waiting, data("a") + data("b"), "-destroy"), [
            ("order", "terraform_data.a", "delete after the delete of terraform_data.b",
             "delete without waiting for it")])
        self.project.write(waiting)
        self.compare("-destroy", peer=self.twin(data("a") + data("b")))

    def test_order_in_random_graphs(self):
        def text(graph):
            return "".join(data(f"r{n}", f"depends_on = [{', '.join(f'terraform_data.r{m}' for m in needs)}]")
                           for n, needs in enumerate(graph))

        def ancestors(graph):
            found = []
            for needs in graph:
                found.append(set(needs).union(*(found[need] for need in needs)))
            return found
        for seed in range(3):
            choose = random.Random(seed)
            theirs = [choose.sample(range(n), min(n, 2)) for n in range(150)]
            ours = [[need for need in needs if choose.random() < 0.9] for needs in theirs]
            required, awaited = ancestors(theirs), ancestors(ours)
            direct = [set(needs).difference(*(required[need] for need in needs)) for needs in theirs]
            found = {int(later.rpartition("r")[2]): int(earlier.rpartition("r")[2])
                     for _, later, earlier, _ in self.differences(text(theirs), text(ours))}
            self.assertLessEqual({n for n in range(150) if direct[n] - awaited[n]}, set(found))
            self.assertTrue(all(earlier in required[later] - awaited[later] for later, earlier in found.items()))


class Documented(CompareCase):
    def deviations(self, *options):
        return {d["address"]: d.get("deviation") for d in self.compare(*options, code=2)["differences"]}

    def test_a_mark_that_the_peer_loses(self):
        self.applied(data("a", f'input = sensitive("{SECRET}")') + data("b", "input = terraform_data.a.output"))
        self.assertIn("records a sensitive mark", self.deviations()["terraform_data.b"])
        self.assertNotIn(SECRET, self.project.says(f"compare -with={TERRAFORM}", "documented deviation: ", code=2))

    def test_the_way_back_from_such_a_mark(self):
        self.applied(data("a", 'input = sensitive("x")') + data("b", "input = terraform_data.a.output")
                     + data("c", "lifecycle { replace_triggered_by = [terraform_data.b] }"))
        self.project.apply()
        found, before = self.deviations(), self.project.instances("c")
        self.assertIn("removes a sensitive mark", found["terraform_data.b"])
        self.assertIn("triggers no replacement", found["terraform_data.c"])
        self.project.apply("-target=terraform_data.b", program=TERRAFORM)
        self.project.run("plan", "-detailed-exitcode", program=TERRAFORM)
        self.assertEqual(self.project.instances("c")[0]["attributes"], before[0]["attributes"])

    def test_a_change_of_sensitivity_as_a_trigger(self):
        follower = data("b", "lifecycle { replace_triggered_by = [terraform_data.a] }")
        self.applied(data("a", 'input = "x"') + follower)
        self.project.write(data("a", 'input = sensitive("x")') + follower)
        self.assertIn("triggers no replacement", self.deviations()["terraform_data.b"])

    def test_partial_plans(self):
        users = data("b", "input = terraform_data.a[*].id") + data("c", "input = terraform_data.a[*].id")
        self.applied(data("a", "count = 2") + users)
        self.project.write(data("a", "count = 1") + users)
        self.assertIn("keeps an object", self.deviations("-target=terraform_data.b")["terraform_data.a[1]"])


class Interrupted(CompareCase):
    providers = ("external",)

    def test_the_peer_releases_its_lock_and_leaves_no_plan(self):
        self.applied('terraform {\n  required_providers { external = {} }\n}\n' + data("a", f'input = "{SECRET}"'))
        # The second read, which is the peer's, waits.
        script = "if ! mkdir ../first; then touch ../held; while [ -e ../held ]; do sleep 0.02; done; fi; echo {}"
        self.project.write("slow.tf", f'data "external" "a" {{ program = {json.dumps(["sh", "-c", script])} }}\n')
        before, lock = files_in(self.project.path), pathlib.Path(self.project.path, ".terraform.tfstate.lock.info")
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGKILL):
            with subprocess.Popen([PRAVOC, "compare", f"-with={TERRAFORM}"], cwd=self.project.path, text=True,
                                  env=self.project.environment | {"TMPDIR": str(self.project.path)},
                                  stdout=subprocess.PIPE) as process:
                wait_for((self.home / "held").exists)
                self.assertTrue(lock.exists())
                process.send_signal(number)
                said = process.communicate(timeout=120)[0]
            if number != signal.SIGKILL:
                self.assertEqual((process.returncode, said, lock.exists()),
                                 (1, ".: not compared: interrupted\n", False))
            (self.home / "held").unlink()
            wait_for(lambda: not lock.exists())
            (self.home / "first").rmdir()
            self.assertEqual({path: text for path, text in files_in(self.project.path).items()
                              if ".terraform" not in path.parts or path in before}, before)


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
# ctest-labels: core terraform
"""How the dialect is chosen, and what follows from it, beside OpenTofu and Terraform."""
import json
import random
import re
import shutil
import unittest

from harness import ProjectCase, block, needs, peers

LOCK = ".terraform.lock.hcl"
KEPT = 'resource "terraform_data" "kept" {}\n'
OLD = 'resource "terraform_data" "old" {}\n'
NULL = 'resource "null_resource" "n" {}\n'
REMOVED = "removed {\n  from = terraform_data.old\n}\n"


def lock_file(writer, *hosts):
    header = f'# This file is maintained automatically by "{writer} init".\n' if writer else ""
    return header + "".join(block(f'provider "registry.{host}/hashicorp/time"', 'version = "0.13.1"') for host in hosts)


TOFU_LOCK = lock_file("tofu", "opentofu.org")
TERRAFORM_LOCK = lock_file("terraform", "terraform.io")


class Removed(ProjectCase):
    def start(self, files):
        self.fresh_directory()
        self.write(KEPT + OLD)
        self.apply()
        self.write({"main.tf": KEPT + REMOVED, **files})

    def test_choice(self):
        setting = {"pravoc.hcl": 'dialect = "opentofu"\n'}
        for name, files, flags, variables, result, reason in (
            ("pravoc", {}, [], {}, "destroy", "Terraform (the default)"),
            ("pravoc", {LOCK: TERRAFORM_LOCK}, [], {}, "destroy", "the lock file is Terraform's"),
            ("pravoc", {LOCK: TOFU_LOCK}, [], {}, "forget", "the lock file is OpenTofu's"),
            ("pravoc", {LOCK: lock_file("", "opentofu.org")}, [], {}, "forget", "the lock file is OpenTofu's"),
            ("pravoc", {LOCK: TERRAFORM_LOCK, **setting}, [], {}, "forget", "pravoc.hcl"),
            ("pravoc", setting, [], {"PRAVO_DIALECT": "terraform"}, "destroy", "PRAVO_DIALECT"),
            ("pravoc", {}, ["-dialect=opentofu"], {"PRAVO_DIALECT": "terraform"}, "forget", "-dialect"),
            ("pravoc", {LOCK: TOFU_LOCK, "a.tofu": ""}, ["-dialect", "terraform"], {}, "destroy", "-dialect"),
            ("pravoc", {}, [], {"PRAVO_CALLED_AS": "opentofu"}, "destroy", "the default"),
            ("tofu", {}, [], {}, "forget", "called as `tofu`"),
            ("terraform", {}, [], {}, "destroy", "called as `terraform`"),
            ("terraform", {LOCK: TOFU_LOCK}, [], {}, "refuse", "called as `terraform`"),
            ("tofu", {LOCK: TERRAFORM_LOCK}, [], {}, "refuse", "called as `tofu`"),
            ("pravoc", {LOCK: lock_file("terraform", "opentofu.org", "terraform.io")}, [], {}, "refuse", "both"),
            ("pravoc", {LOCK: lock_file("tofu", "opentofu.org", "terraform.io")}, [], {}, "refuse", "registry"),
            ("pravoc", {LOCK: TERRAFORM_LOCK, "a.tofu": ""}, [], {}, "refuse", "`.tofu` files"),
            ("pravoc", {"a.tf": block('resource "terraform_data" "e"', "lifecycle { enabled = false }")}, [], {},
             "refuse", "`enabled`"),
        ):
            with self.subTest(name=name, files=files, flags=flags):
                self.start(files)
                answer = self.apply(*flags, program=self.link(name), code=int(result == "refuse"), **variables)
                self.assertIn(reason, " ".join(answer.stderr.split()))
                self.assertEqual(self.names(), ["kept", "old"] if result == "refuse" else ["kept"])
                self.assertIn({"destroy": "1 destroyed.", "forget": "0 destroyed, 1 forgotten.",
                               "refuse": "[dialect-in-doubt]"}[result], answer.stdout + answer.stderr)

    @needs("tofu")
    def test_a_state_of_opentofu_is_doubt_until_a_choice_is_made(self):
        self.write({"main.tf": 'module "m" {\n source = "./m"\n count = 1\n}\n', "m/main.tf": OLD})
        self.tofu("get")
        self.tofu("apply", "-auto-approve")
        self.write({"m/main.tf": OLD + KEPT})
        self.pravoc("plan", "-out=p")
        self.assertEqual(self.pravoc("apply", "p").stderr, "")
        self.write({"m/main.tf": KEPT + REMOVED})
        self.assertIn("module.m[0].terraform_data.old",
                      self.refused("dialect-in-doubt", "apply", "-auto-approve").stderr)
        self.refused("dialect-in-doubt", "plan", "-out=p")
        self.refused("plan-incomplete", "apply", "p")
        self.apply("-target=module.m[0].terraform_data.kept")
        self.write({"m/main.tf": KEPT + block("removed", "from = terraform_data.old", "lifecycle { destroy = true }")})
        self.assertIn("1 destroyed", self.apply().stdout)

    @needs("tofu")
    def test_summary_is_that_of_opentofu(self):
        self.start({"main.tf": REMOVED})

        def summary(answer):
            event = next(e for e in map(json.loads, answer.stdout.splitlines()) if e["type"] == "change_summary")
            return event["@message"], [event["changes"][key] for key in ("add", "change", "remove", "forget")]

        ours = self.pravoc("plan", "-json", "-dialect=opentofu")
        self.assertEqual(summary(ours), summary(self.tofu("plan", "-json")))
        self.assertIn("removed-without-destroy", self.pravoc("check", "-dialect=opentofu").stderr)

    def test_a_saved_plan_keeps_its_dialect(self):
        self.start({"extra.tofu": 'resource "terraform_data" "extra" {}\n'})
        self.pravoc("plan", "-dialect=opentofu", "-out=p")
        self.refused("plan-of-other-dialect", "apply", "-dialect=terraform", "p")
        self.assertIn("1 to forget", self.out("show", "p"))
        self.assertIn("configuration", json.loads(self.out("show", "-json", "p")))
        self.assertIn("1 added, 0 changed, 0 destroyed, 1 forgotten", self.out("apply", "p"))

    def test_an_invalid_choice_stops_every_command(self):
        self.start({})
        for command in (["plan"], ["state", "rm", "terraform_data.old"], ["init"]):
            self.refused("invalid-dialect", *command, PRAVO_DIALECT="opentufu")
        self.assertIn("-dialect only accepts", self.pravoc("plan", "-dialect=x", code=1).stderr)
        self.write({"pravoc.hcl": 'dialect = "Tofu"\n'})
        self.assertIn("pravoc.hcl:1:11", self.refused("invalid-dialect", "plan").stderr)
        self.refused("invalid-dialect", "taint", "terraform_data.old")


class Files(ProjectCase):
    @needs("tofu")
    def test_precedence_on_random_sets_of_files(self):
        """Each file has an output of its own, and each override file sets a shared one."""
        generator = random.Random(23)
        for _ in range(6):
            self.fresh_directory()
            files = {"base.tf": block('output "last"', 'value = "base"') + block('module "m"', 'source = "./m"')
                     + block('output "m"', "value = module.m"), "m/base.tf": block('output "last"', 'value = "base"')}
            for folder in ("", "m/"):
                for stem in ("a", "b", "override", "a_override"):
                    for ending in generator.sample([".tf", ".tofu", ".tf.json", ".tofu.json"], generator.randrange(4)):
                        name = stem + ending
                        output = "last" if "override" in stem else name.replace(".", "_")
                        files[folder + name] = (json.dumps({"output": {output: {"value": name}}}) if "json" in ending
                                                else block(f'output "{output}"', f'value = "{name}"'))
            self.write(files)
            self.apply("-dialect=opentofu")
            self.pravoc("get", "-dialect=opentofu")
            self.tofu("plan", "-detailed-exitcode")

    def test_commands_read_tofu_files(self):
        self.write({"root/main.tofu": 'output "a" {\nvalue = var.nope\n}\n',
                    "root/a.tftest.hcl": "broken {", "root/a.tofutest.hcl": 'run "a" {\nnope = 1\n}\n'})
        found = json.loads(self.out("check", "-json", "./...", code=1))["diagnostics"]
        self.assertEqual({(d["range"]["filename"], d["code"]) for d in found},
                         {("root/main.tofu", "undeclared-variable"), ("root/a.tofutest.hcl", "unknown-argument")})
        self.remove("root/a.tftest.hcl")
        self.assertEqual(self.out("fmt", "-recursive").split(), ["root/a.tofutest.hcl", "root/main.tofu"])
        if peers.optional("tofu"):
            self.tofu("fmt", "-check", "-recursive")
        self.write({"root/main.tofu": 'output "a" {\n  value = 1\n}\n', "root/a.tftest.hcl": "broken {",
                    "root/a.tofutest.hcl": block('run "a"', block("assert", "condition = output.a == 1",
                                                                  'error_message = "no"'))})
        self.assertIn("1 passed, 0 failed", self.out("-chdir=root", "test"))

    def test_ignored_tofu_tests_do_not_pass_silently(self):
        self.write({"main.tf": "", "tests/a.tofutest.hcl": 'run "a" {}\n'})
        self.refused("tofu-file", "test")
        self.assertIn("0 passed", self.out("test", "-dialect=terraform"))
        self.write({"tests/b.tftest.hcl": 'run "b" {}\n'})
        self.assertIn("[tofu-file]", self.pravoc("test").stderr)
        self.assertIn("2 passed", self.out("test", "-dialect=opentofu"))

    def test_a_saved_plan_covers_tofu_files(self):
        self.write({"main.tf": KEPT, "main.tofu": OLD, LOCK: TOFU_LOCK})
        self.pravoc("plan", "-out=p")
        self.write({"main.tofu": OLD + KEPT})
        self.refused("plan-of-other-sources", "apply", "p")

    def test_doubt_in_opentofu_stops_only_a_destructive_plan(self):
        self.write({"main.tf": KEPT + OLD, "main.tofu": KEPT + OLD + NULL, LOCK: TOFU_LOCK})
        self.apply(program=self.link("terraform"))
        self.assertEqual(self.names(), ["kept", "n", "old"])
        self.write({"main.tofu": KEPT + NULL})
        self.assertIn("[tofu-file-differs]", self.apply(program=self.link("terraform"), code=1).stderr)
        self.says("apply -auto-approve", "PRAVO_IGNORE_TOFU_FILES is set", code=1, PRAVO_IGNORE_TOFU_FILES="1")
        self.assertEqual(self.names(), ["kept", "n", "old"])

    @needs("tofu")
    def test_ignored_files_stop_an_update_only_with_evidence_for_opentofu(self):
        files = {"main.tf": block('resource "terraform_data" "a"', "input = var.n"),
                 "vars.tf": block('variable "n"', 'default = "dev"'),
                 "vars.tofu": block('variable "n"', 'default = "prod"')}
        self.write(files)
        self.tofu("apply", "-auto-approve")
        state = self.state_text()
        self.refused("tofu-file-differs", "apply", "-auto-approve")
        self.assertEqual(self.state_text(), state)
        self.write({"vars.tofu": files["vars.tf"]})
        self.assertIn("1 changed", self.apply().stdout)

        self.fresh_directory()
        self.write({**files, LOCK: TERRAFORM_LOCK})
        self.apply()
        self.assertIn("1 changed", self.apply("-var=n=other").stdout)
        self.assertIn("[tofu-file-differs]", self.apply(program=self.link("tofu"), code=1).stderr)

    @needs("tofu")
    def test_an_ignored_backend_is_not_a_reason_to_migrate(self):
        self.write({"main.tf": KEPT, "backend.tofu": block("terraform", block('backend "local"', 'path = "prod"'))})
        self.tofu("init")
        self.tofu("apply", "-auto-approve")
        for command in (["state", "list"], ["init"]):
            self.assertRegex(" ".join(self.refused("backend-changed", *command).stderr.split()),
                             "(?=.*are ignored: backend.tofu).*first choose the dialect")
        self.assertIn("terraform_data.kept", self.out("state", "list", "-dialect=opentofu"))

    def test_an_override_is_not_called_a_declaration(self):
        for files, words in (({"main_override.tofu": KEPT}, "is overridden for OpenTofu only"),
                             ({"override.tf": KEPT, "override.tofu": ""}, "is not overridden for OpenTofu"),
                             ({"extra.tofu": OLD}, "is declared for OpenTofu only")):
            self.fresh_directory()
            self.write({"main.tf": KEPT, **files})
            self.assertIn(words, " ".join(self.refused("tofu-file-differs", "destroy", "-auto-approve").stderr.split()))

    def test_secret_literals_are_masked(self):
        self.write({"main.tofu": block('variable "p"', "sensitive = true", "type = number", 'default = "hunter2"')})
        self.assertNotIn("hunter2", self.pravoc("check", code=1).stderr)


@needs("tofu", "terraform-1.15")
class Turns(ProjectCase):
    providers = ("null", "time")

    def test_taking_turns_changes_neither_the_lock_file_nor_the_state(self):
        for peer, host in ((self.tofu, "opentofu.org"), (self.terraform, "terraform.io")):
            self.fresh_directory()
            self.write(NULL + KEPT)
            peer("init")
            peer("apply", "-auto-approve")
            lock, state = self.read(LOCK), self.state_text()
            shutil.rmtree(self.path / ".terraform")
            self.assertEqual("dialect: OpenTofu" in self.pravoc("init").stderr, peer == self.tofu)
            self.apply()
            self.assertEqual((self.read(LOCK), self.state_text()), (lock, state))
            self.write(NULL + KEPT + 'resource "null_resource" "more" {}\n')
            self.apply()
            state = self.state_text()
            self.assertEqual(state.count(f"registry.{host}/hashicorp/null"), 2)
            peer("apply", "-auto-approve")
            self.assertEqual(self.read(LOCK), lock)
            # Terraform adds this to an object without an identity; pravoc keeps it, but does not add it.
            added = re.compile(r',\s*"identity_schema_version": 0|"serial": \d+' if peer == self.terraform else "^$")
            # Both drop the record of hidden values, and the log.
            state = re.sub(r',\s*"pravo_(hidden|log)": ?"(\\.|[^"\\])*"', "", state)
            self.assertEqual(added.sub("", self.state_text()), added.sub("", state))

    def test_moving_to_opentofu(self):
        self.write(NULL + OLD + 'resource "null_resource" "orphan" {}\n')
        self.pravoc("init")
        self.apply()
        self.write(NULL + OLD)
        shutil.copytree(self.path, self.path / "peer")
        self.tofu("-chdir=peer", "init")
        self.assertIn("keeping version", self.out("init", "-dialect=opentofu"))
        self.assertEqual(self.read(LOCK), self.read(f"peer/{LOCK}"))
        self.assertIn("triggers", self.out("show", "-json"))
        self.write(NULL + REMOVED)
        self.assertIn("state has providers", " ".join(self.refused("dialect-in-doubt", "plan").stderr.split()))
        self.write(NULL + OLD)
        self.assertIn("0 added, 0 changed, 1 destroyed", self.apply().stdout)
        self.assertNotIn("registry.terraform.io", self.state_text())

    def test_a_state_with_addresses_of_opentofu_is_doubt(self):
        self.write(NULL + OLD)
        self.apply("-dialect=opentofu")
        self.write({"terraform.tfstate": json.dumps(self.state(), indent=2), "main.tf": NULL + REMOVED})
        self.project.says("apply -auto-approve", "[dialect-in-doubt]", "OpenTofu's registry", code=1)

    def test_a_state_that_init_has_not_seen_keeps_its_registry(self):
        self.write(NULL)
        self.tofu("init")
        self.tofu("apply", "-auto-approve")
        before = self.state_text()
        self.project.remove(LOCK)
        self.pravoc("init", "-backend=false")
        self.pravoc("init")
        self.project.says("plan -detailed-exitcode -strict -out=saved", "warning: ", "[registry-in-doubt]")
        self.pravoc("drift")
        self.refused("registry-in-doubt", "apply", "saved")
        self.refused("registry-in-doubt", "apply", "-auto-approve")
        self.refused("registry-in-doubt", "refresh")
        self.write(NULL + OLD)
        self.refused("registry-in-doubt", "import", "terraform_data.old", "id")
        self.pravoc("plan", "-dialect=terraform")
        self.write({"main.tf": NULL, "pravoc.hcl": 'dialect = "opentofu"\n'})
        self.pravoc("init")
        self.apply()
        self.assertEqual(self.state_text(), before)
        self.tofu("plan", "-detailed-exitcode")

    def test_a_fresh_checkout_without_a_lock_file(self):
        for peer in (self.tofu, self.terraform):
            self.fresh_directory()
            self.write(NULL)
            peer("init")
            peer("apply", "-auto-approve")
            before = self.read(LOCK), self.state_text()
            shutil.rmtree(self.path / ".terraform")
            self.project.remove(LOCK)
            self.assertEqual("dialect: OpenTofu (the state's" in self.pravoc("init").stderr, peer == self.tofu)
            self.apply()
            self.assertEqual((self.read(LOCK), self.state_text()), before)

    def test_a_module_with_only_tofu_files(self):
        self.write({"main.tf": block('module "m"', 'source = "./m"', "a = 1") + 'output "o" { value = module.m.o }',
                    "m/main.tofu": 'variable "a" {}\noutput "o" { value = var.a }\n'})
        for command in ("check", "validate", "plan"):
            self.assertEqual(self.project.says(command, "tofu-file-differs", "-dialect", code=1).count("error:"), 1)
            self.pravoc(command, "-dialect=opentofu")

    def test_cli_configuration(self):
        """Terraform's file names an empty mirror."""
        def mirror(path, *lines):
            return "provider_installation {\n" + block("filesystem_mirror", f'path = "{path}"', *lines) + "}\n"

        self.write({"main.tf": 'resource "time_static" "t" {}\n', "empty/.keep": "",
                    "home/.terraformrc": mirror(self.path / "empty"),
                    "home/.tofurc": mirror(peers.MIRROR, 'include = ["hashicorp/time"]')})
        home = {"HOME": str(self.path / "home"), "TF_CLI_CONFIG_FILE": ""}
        self.pravoc("init", code=1, **home)
        self.pravoc("init", "-dialect=opentofu", **home)
        self.assertIn('provider "registry.opentofu.org/hashicorp/time"', self.read(LOCK))


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""`DIR`, `DIR/...` and `-environment` mean the same in every command that takes them."""
import json
import re
import shutil
import unittest
from xml.etree import ElementTree

from advice import follow, offered, shell
from harness import ProjectCase, block

COMMANDS = ("check", "validate", "fmt", "test", "init", "plan", "drift", "audit")  # run_compare.py has `compare`
ROOT = block('resource "terraform_data" "a"', "input = basename(path.cwd)")
BROKEN = block('output "o"', "value = var.missing")
SIZED = block('variable "size"', "type = number") + block('output "o"', 'value = ["a", "b"][var.size]')
PROVIDER = 'package e\nimport "pravo.dev/providers/hashicorp/random"\n$random: random.#Provider\n'
PROTECTED = "db: $random.#Resource.random_pet & {$lifecycle: prevent_destroy: true}\n"
TAGGED = '''package e
import "pravo.dev/pravo"
_stage: "dev" | "prod" @tag(stage)
o: pravo.#Output & {value: _stage & "dev"}
'''


def asserts(condition):
    return block('run "r"', block("assert", f"condition = {condition}", 'error_message = "no"'))


def named(name):
    return asserts(f'terraform_data.a.input == "{name}"')


class Directories(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write({"app/main.tf": ROOT, "app/tests/a.tftest.hcl": named("app"),
                    "net/main.tf": ROOT, "net/a.tftest.hcl": named("net")})

    def test_a_directory_is_not_searched_and_a_pattern_is(self):
        self.apply("./...")
        self.write({"app/deep/main.tf": "resource {", "app/deep/a.tftest.hcl": named("deep")})
        for command in COMMANDS:
            for arguments in (["app"], ["./app/"], [str(self.path / "app")], ["app", "net"], ["net/...", "app"]):
                with self.subTest(command=command, arguments=arguments):
                    self.pravoc(command, *arguments)
            for argument, culprit in (("app/...", "deep"), ("./...", "deep"), ("nope", "nope"), ("nope/...", "nope")):
                with self.subTest(command=command, argument=argument):
                    self.says(f"{command} {argument}", culprit, code=2 if command == "fmt" else 1)
        self.write("pravoc.hcl", 'exclude = ["app/deep"]')
        for command in COMMANDS:
            self.says(f"{command} ./...")

    def test_a_directory_may_have_the_name_of_a_command(self):
        for name in ("test", "schema", "destroy"):
            self.write({f"{name}/main.tf": ROOT, f"{name}/a.tftest.hcl": named(name)})
            self.apply(cwd=name)
            for command in COMMANDS:
                self.assertNotIn("no configuration", self.says(f"{command} {name}"))

    def test_one_directory_gets_an_ordinary_plan(self):
        said = self.says("plan -out=saved -target=terraform_data.a app", '+ input = "app"')
        self.assertTrue((self.path / "saved").exists())
        shell(self.project, offered(said, "To apply it, run: {}")[1])
        for arguments in ("app", "app/...", "-chdir=net ../app"):
            self.says(f"plan -detailed-exitcode {arguments}")
        self.says("plan -destroy app", "1 to destroy")
        self.says("apply -auto-approve net/", "lacks its file name", "write `net`", code=1)
        self.says("apply -auto-approve -target=terraform_data.a net", "1 added")

    def test_the_offered_apply_works_where_the_plan_was_typed(self):
        # `path.cwd` is in the plan, so an apply that selects the root in another way fails.
        selections = (["-chdir=my live/app"], ["my live/app"], ["-chdir=my live", "app"],
                      ["-chdir=net", str(self.path / "my live/app")], ["-chdir=my live", "./..."])
        for number, selection in enumerate(selections):
            with self.subTest(selection=selection):
                self.write("my live/app/main.tf", ROOT.replace("basename(path.cwd)", f"[path.cwd, {number}]"))
                planned = self.pravoc("plan", "-out=it's saved", *selection)
                if "./..." in selection:
                    follow(self.project, planned, "Review it with `{}`")
                    follow(self.project, planned, "apply it with `{}`")
                else:
                    shell(self.project, offered(planned, "To apply it, run: {}")[1])
                self.pravoc("plan", "-detailed-exitcode", *selection)

    def test_an_output_does_not_replace_a_file_of_another_root(self):
        self.apply("./...")
        for name in ("net/terraform.tfstate", "net/main.tf"):
            before = self.read(name)
            self.says(f"plan -out={name} app", "[output-path-refused]", "relative to `app`", code=1)
            self.says(f"test -junit-xml={name} app", "would overwrite", code=1)
            self.assertEqual(self.read(name), before)
        for _ in range(2):
            self.says("plan -out=plan.tfstate app")

    def test_roots_inherit_strict_plans(self):
        self.write({"app/db.tf": block('resource "terraform_data" "db"', "lifecycle { prevent_destroy = true }"),
                    "app/id.tf": block('resource "random_pet" "old"'),
                    "pravoc.hcl": "plan { strict = true }\n", "spec/main.cue": PROVIDER + PROTECTED})
        self.says("check -strict ./...")
        self.apply("./...")
        self.write({"app/db.tf": "", "spec/main.cue": PROVIDER})
        for root in ("app", "spec"):
            for command in (f"plan {root}", f"apply -auto-approve {root}/...", f"-chdir={root} apply -auto-approve"):
                self.says(command, "[protected-destroy]", code=1)
        self.write("app/id.tf", block('resource "random_pet" "new"'))
        plan = "plan -allow-destroy=terraform_data.db"
        self.says(f"{plan} app", "[move-missing]", code=1)
        self.says(f"{plan} -strict=false app", "2 to destroy")
        for file, text in (("app/pravoc.hcl", "plan { strict = false }"), ("main.tf", "")):
            self.write(file, text)
            self.says(f"{plan} app", "2 to destroy")
            self.remove(file)
        self.write("pravoc.hcl", 'plan { strict = "yes" }')
        self.says("plan net", "../pravoc.hcl:1", code=1)
        self.write("pravoc.hcl", block("plan", "strict = true", "incremental = true"))
        self.says("check net", "`incremental` has no effect", "1 warning", code=1)

    def test_a_saved_plan_applies_where_it_was_asked_for(self):
        self.pravoc("init", "-q", program="git")
        ways = [(".", "app", ".", "saved"), (".", "app", "app", "../saved"), (".", "app", ".", "app saved"),
                ("net", "../app", "net", "../saved"), (".", str(self.path / "app"), ".", "saved")]
        self.write("app/app/main.tf", ROOT)
        for number, (start, root, cwd, arguments) in enumerate(ways):
            self.write("app/main.tf", ROOT.replace("basename(path.cwd)", f"[path.cwd, {number}]"))
            self.says(f"plan -out={self.path}/saved {root}", cwd=start)
            self.assertIn("configuration", self.json("show", "-json", *arguments.split(), cwd=cwd))
            self.says(f"apply {arguments}", "Apply complete", cwd=cwd)
            self.says("plan -detailed-exitcode app")
        self.assertEqual([path.parent.name for path in self.path.glob("**/*.tfstate")], ["app"])
        self.says("apply app/... saved", "either the file or the directories", code=1)

    def test_a_plan_is_refused_in_a_root_with_the_same_sources(self):
        self.write({f"{name}/app/main.tf": ROOT for name in ("dev", "prod")})
        self.says("plan -out=saved app")
        self.says("apply net saved", "made for the root `app`", code=1)
        self.pravoc("init", "-q", program="git")
        for cwd, arguments in ("dev", "-out=../saved app"), ("dev/app", "-out=../../saved"):
            self.says(f"plan {arguments}", cwd=cwd)
            self.says("apply prod/app saved", "made for the root `./dev/app`", code=1)
        self.says("plan -out=../saved app", cwd="dev")
        self.says("apply ../saved", "not for `./prod/app`", cwd="prod", code=1)
        self.says("audit prod/app", "There is no state")
        self.says("apply dev/app saved", "1 added")

    def test_a_plan_does_not_lead_from_a_second_clone_into_the_first(self):
        self.says(f"plan -out=saved {self.path}/app")
        clone = shutil.copytree(self.path, self.home / "clone")
        first, self.project.path = self.path, clone
        self.says("apply saved", "1 added")
        self.assertEqual([(top / "app/terraform.tfstate").exists() for top in (first, clone)], [False, True])

    def test_apply_takes_several_roots(self):
        for arguments in "app net", "app/... net/...":
            self.assertRegex(self.says(f"apply -auto-approve {arguments}"), "(?s)app.*net")
            for root in "app", "net":
                self.says(f"destroy -auto-approve {root}", "1 destroyed")

    def test_commands_of_one_root_take_its_directory_first(self):
        self.write("net/more.tf", block('output "app"', 'value = "of net"'))
        self.apply("./...")
        for command in ("output {}", "output {} app", "output -raw {} app", "state list {}", "state pull {}",
                        "audit {}", "show {}", "graph {}", "workspace show {}", "state show {} terraform_data.a"):
            self.assertEqual(self.says(command.format("net")), self.says(command.format(""), cwd="net"), command)
        self.says("refresh ./...", "works on one root", code=1)
        self.says("refresh net app", "unexpected argument", code=1)
        self.says("destroy net -auto-approve -target terraform_data.absent", "[target-unmatched]", code=1)
        self.write("copy", self.out("state", "pull", "net"))
        self.says("state rm net terraform_data.a")
        self.says("state push -force net copy")
        self.says("destroy -auto-approve -json-into=events net", "1 destroyed")
        self.assertIn("apply_complete", self.read("events"))
        self.says("state list app", "terraform_data.a")

    def test_a_name_in_a_state_wins_over_a_directory(self):
        self.write({"net/more.tf": block('output "app"', 'value = "of net"'),
                    "net/app/main.tf": block('output "o"', 'value = "below"')})
        self.apply("net", "net/app")
        self.says("output app", "of net", cwd="net")
        self.says("output -state=net/terraform.tfstate app", "of net")
        self.says("output ./app", "below", cwd="net")

    def test_audit_reads_every_root_and_environment(self):
        self.write({"pravoc.hcl": block('roots "app"', 'environments = ["dev", "prod"]', "workspace = environment"),
                    "app/more.tf": block('resource "terraform_data" "b"',
                                         'count = terraform.workspace == "dev" ? 0 : 1',
                                         'triggers_replace = sensitive("Kw82nVx5")')})
        self.apply("./...")
        said = self.says("audit -strict ./...", "Root app (prod):\nterraform_data.b[0]", "Root net:\nNo secrets",
                         code=1)
        self.assertNotIn("Kw82nVx5", said)
        self.says("audit -strict -environment=dev ./...")
        self.write("net/terraform.tfstate", "{")
        self.assertEqual([(root["directory"], root["environment"], root["errored"], len(root["secrets"]))
                          for root in self.json("audit", "-json", "./...", code=1)["roots"]],
                         [("app", "dev", False, 0), ("app", "prod", False, 1), ("net", "", True, 0)])
        self.says("audit .", "`DIR/...`", code=1)

    def test_a_zipped_change_set_is_not_called_a_plan_of_terraform(self):
        self.says("plan -out=changes ./...")
        shutil.make_archive(self.path / "artifact", "zip", self.path, "changes")
        self.assertNotIn("Terraform", self.says("apply artifact.zip", "unpack it", code=1))

    def test_advice_names_the_directory(self):
        self.says("check", "`DIR/...`", code=1)
        for command in ("plan", "drift", "validate ."):
            self.says(command, "`DIR/...`", code=1)
        self.says("init app", "`pravoc plan app`")
        self.says("plan -out=saved app")
        self.says("apply ../saved", "made in the directory `app`", cwd="net", code=1)

    def test_a_variable_file_of_the_starting_directory_is_not_passed_over_silently(self):
        self.write({"app/more.tf": SIZED, "app/dev.tfvars": "size = 0"})
        self.assertNotIn("starts in", self.says("plan -var-file=dev.tfvars app"))
        self.says("plan -var-file=app/dev.tfvars app", "starts in `app`", code=1)
        self.write("dev.tfvars", "size = 1")
        self.says("plan -var-file=dev.tfvars app", "starts in `app`", 'o = "a"')
        self.assertNotIn("starts in", self.says(f"plan -var-file={self.path}/dev.tfvars app", 'o = "b"'))

    def test_tests_that_run_nothing_do_not_pass(self):
        self.says("test .", "`DIR/...`", code=1)
        self.says("test -filter=net/a.tftest.hcl ./...", "starts in the module", code=1)
        self.says("test -filter=a.tftest.hcl -filter=b.tftest.hcl ./...", "`b.tftest.hcl`", code=1)
        self.says("test -filter=a.tftest.hcl ./...", "1 passed")
        for arguments in ("-chdir=net", "net", "./..."):
            self.says(f"test -test-directory=slow {arguments}", "[invalid-test-option]", code=1)
        self.write("app/slow/a.tftest.hcl", named("app"))
        self.says("test -test-directory=slow ./...", "1 passed")

    def test_policies_above_a_root_apply_wherever_the_command_starts(self):
        self.write({"policy/p.cue": "@pravo(policy)\nerrored: true\n", "policy/other_tool.cue": "a: 1\n",
                    "spec/a.cue": 'package e\nimport "pravo.dev/pravo"\no: pravo.#Output & {value: 1}\n'})
        cached = "unit/.terragrunt-cache/clone"
        self.write({f"{cached}/.git/HEAD": "", f"{cached}/main.tf": ROOT})
        for command in ("plan app", "plan ./...", "-chdir=app plan", "apply -auto-approve app", "plan spec",
                        f"-chdir={cached} plan"):
            self.says(command, "[policy-refused]", code=1)
        self.write("policy/p.cue", "@pravo(policy)\nerrored: false\n")
        for command in ("plan app", "plan spec", "plan -policy=policy/p.cue app"):
            self.assertEqual(self.says(command).count("is satisfied"), 1)

    def test_policies_of_another_root_or_work_tree_do_not_apply(self):
        refusing = "@pravo(policy)\nerrored: true\n"
        self.write({"app/policy/p.cue": refusing, "app/inner/main.tf": ROOT, "outer/policy/p.cue": refusing,
                    "outer/clone/.git/HEAD": "", "outer/clone/main.tf": ROOT})
        self.says("plan app/inner")
        self.says("plan outer/clone")

    def test_a_change_set_does_not_ignore_the_encryption_of_plans(self):
        settings = (block('key_provider "pbkdf2" "k"', 'passphrase = "sixteen characters"') +
                    block('method "aes_gcm" "m"', "keys = key_provider.pbkdf2.k"))
        self.write("app/main.tf", block('resource "terraform_data" "a"', 'input = "internal.test"'))
        for enforced, code in (("false", 0), ("true", 1)):
            self.environment["TF_ENCRYPTION"] = settings + block(
                "plan", "method = method.aes_gcm.m", f"enforced = {enforced}")
            self.assertNotIn("not-encrypted", self.says("plan ./..."))
            self.says("plan -out=saved ./...", "[not-encrypted]", code=code)
            self.assertEqual("internal.test" in self.read("saved"), code == 0)

    def test_validate_goes_on_after_an_error_and_prints_one_document(self):
        self.write("app/more.tf", BROKEN)
        self.says("validate ./...", "app/more.tf:2", "net: Success!", code=1)
        found = self.json("validate", "-json", "./...", code=1)
        self.assertEqual((found["valid"], [d["range"]["filename"] for d in found["diagnostics"]]),
                         (False, ["app/more.tf"]))

    def test_fmt_leaves_out_what_git_ignores(self):
        self.pravoc("init", "-q", program="git")
        self.write({".gitignore": "vendor/\n", "vendor/a.tf": "a=1\n", "envs/a.tfvars": "a=1\n"})
        listed = self.says("fmt -check ./...", "envs/a.tfvars", code=3)
        self.assertNotIn("vendor", listed)
        self.says("fmt -check -recursive", "vendor/a.tf", code=3)

    def test_reports_of_tests_name_each_module(self):
        self.write({"bad/main.tf": "resource {", "bad/a.tftest.hcl": "", "untested/main.tf": "resource {",
                    "app/tests/setup.tf": "", "net/unit/a.tftest.hcl": ""})
        self.says("test -junit-xml=r.xml -json-into=r.json ./...", "failed in `bad`;", "`net/unit`", code=1)
        self.assertEqual({suite.get("name"): suite.get("errors") for suite in ElementTree.XML(self.read("r.xml"))},
                         {"app/tests/a.tftest.hcl": "0", "bad": "1", "net/a.tftest.hcl": "0"})
        events = map(json.loads, self.read("r.json").splitlines())
        self.assertEqual([e["test_module"]["directory"] for e in events if "test_module" in e], ["app", "bad", "net"])
        self.says("test untested/...", "no selected module has test files", code=1)

    def test_each_tested_module_gets_an_ephemeral_input_and_no_command_does(self):
        for name in ("app", "net"):
            self.write(f"{name}/more.tf", block('variable "token"', "ephemeral = true") + block(
                'resource "terraform_data" "b"', block('provisioner "local-exec"', 'command = "env > seen"')))
        self.pravoc("test", "./...", TF_VAR_token="Kw82nVx5")
        self.assertNotIn("Kw82nVx5", self.read("app/seen") + self.read("net/seen"))

    def test_a_failed_clean_up_is_found_again(self):
        self.write("net/more.tf", block('resource "terraform_data" "b"', block(
            'provisioner "local-exec"', "when = destroy", 'command = "test -e allowed"')))
        said = self.says("test ./...", "terraform_data.b", code=1)
        self.says("test -cleanup ./...", "terraform_data.b", code=1)
        self.write("net/allowed", "")
        self.assertIn("Cleaned up 1 state", follow(self.project, said, "or `pravoc test -cleanup {}`").stdout)

    def test_an_interrupt_starts_no_further_module(self):
        self.write("app/more.tf", block('resource "terraform_data" "b"', block(
            'provisioner "local-exec"', 'command = "kill -INT $PPID"')))
        self.assertNotIn("Module net", self.says("test ./...", "interrupted before the tests of `net`", code=1))


class Environments(ProjectCase):
    def declare(self, *lines):
        self.write("pravoc.hcl", block('roots "app"', *lines, "workspace = environment"))

    def test_check_uses_only_the_values_of_that_one(self):
        self.declare('environments = ["dev", "prod", "qa", "pr-*"]', 'var_files = ["${environment}.tfvars"]')
        self.write({"app/main.tf": SIZED, "app/dev.tfvars": "size = 1", "app/prod.tfvars": "size = 2",
                    "app/pr-7.tfvars": "size = 7", "app/pr-8.tfvars": ""})
        for arguments, cwd in (("", "app"), ("app", "."), ("./...", ".")):
            self.says(f"check -strict -environment=dev {arguments}", cwd=cwd)
            for name, finding in (("prod", "plan-would-fail"), ("pr-7", "plan-would-fail"), ("qa", "qa.tfvars"),
                                  ("pr-8", "environment-lacks-value"), ("dve", "`dev`, `pr-*`, `prod`")):
                self.says(f"check -strict -environment={name} {arguments}", finding, code=1, cwd=cwd)
        self.says("check app", "qa.tfvars", code=1, PRAVO_ENVIRONMENT="dev")
        self.says("check -environment=dev -baseline=b -update-baseline app", "other environments", code=1)
        self.says("test -environment=dev app", "-var-file", code=1)

    def test_init_offers_the_plan_of_its_environment(self):
        self.declare('environments = ["dev", "prod"]')
        self.write("app/main.tf", ROOT)
        offer = re.search(r"`(pravoc plan.*?)`", self.says("init -environment=dev app"))[1]
        self.assertIn("1 to add", shell(self.project, offer).stdout)

    def test_tags_of_a_specification(self):
        self.declare('environments = ["dev", "prod"]', "tags = { stage = environment }")
        self.write("app/main.cue", TAGGED)
        for command in ("check", "validate"):
            for arguments, cwd in (("", "app"), ("./...", ".")):
                self.says(f"{command} -environment=dev {arguments}", cwd=cwd)
                self.says(f"{command} -environment=prod {arguments}", "[cue-conflict]", code=1, cwd=cwd)
                self.says(f"{command} -environment=dve {arguments}", "`dev`, `prod`", code=1, cwd=cwd)


if __name__ == "__main__":
    unittest.main()

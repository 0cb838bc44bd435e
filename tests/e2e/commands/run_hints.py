#!/usr/bin/env python3
# ctest-labels: terraform services
"""An ordinary mistake gets a hint, and following the hint corrects it."""
import re
import unittest

from advice import follow
from harness import PRAVOC, ProjectCase, block, peers

HEADER = '''package e
import (
    "pravo.dev/pravo"
    "pravo.dev/providers/hashicorp/local"
    "pravo.dev/providers/hashicorp/tls"
)
$local: local.#Provider
$tls: tls.#Provider
home: pravo.#Env & {name: "HOME"}
'''
FILE = 'f: $local.#Resource.local_file & {filename: "a", content: %s}\n'


class Hints(ProjectCase):
    providers = ("aws", "tls", "local")

    def test_all_instances_of_a_block(self):
        self.write("m/main.tf", 'output "id" { value = 1 }')
        for repetition in ("count = 2", 'for_each = toset(["x", "y"])'):
            blocks = block('resource "terraform_data" "a"', repetition) + block(
                'module "m"', 'source = "./m"', repetition)
            for address in ("terraform_data.a", "module.m"):
                self.write(blocks + block('output "o"', f"value = {address}.id"))
                splat = re.search(r"`(\S+\[\*\])`", self.says("check", code=1))[1]
                self.write(blocks + block('output "o"', f"value = {splat}.id"))
                self.apply()
                self.assertEqual(len(self.outputs()["o"]), 2)

    def test_slips_in_a_specification(self):
        site = '#Site: {p: local.#Provider, f: p.#Resource.local_file & {filename: "a", content: "b"}}\n'
        for wrong, hint, right in [
            (site + "s: #Site & {p: $tls}", "two different providers", site + "s: #Site & {p: $local}"),
            (FILE.replace("& ", "") % '"b"', "add `&`", FILE % '"b"'),
            (FILE.replace("$", "") % '"b"', "not to its package", FILE % '"b"'),
            (FILE % '"b", source: string', "delete it", FILE % '"b"'),
            (FILE % '"b", owner: "x"', "`pravoc schema TYPE`", FILE % '"b"'),
            *[(FILE % use, "`home.value`", FILE % use.replace("home", "home.value"))
              for use in ("home", r'"\(home)"', '"a" + home')],
        ]:
            with self.subTest(wrong):
                self.write("main.cue", HEADER + wrong)
                self.says("plan", hint, code=1)
                self.write("main.cue", HEADER + right)
                self.says("plan", "1 to add")

    def test_a_missing_import_of_pravo(self):
        self.write({"main.cue": HEADER + FILE % '"b"', "more.cue": "package e\no: pravo.#Output & {value: 1}"})
        line = re.search(r"add `(import .*?)`", self.says("plan", code=1))[1]
        self.write("more.cue", self.read("more.cue").replace("\n", f"\n{line}\n", 1))
        self.says("plan", "1 to add")

    def test_a_misspelt_setting_of_roots(self):
        self.write({"app/main.tf": "", "pravoc.hcl": block('roots "app"', 'environments = ["a"]', "var_file = []")})
        self.says("plan ./...", "did you mean `var_files`?", code=1)

    def test_a_sensitive_output_of_another_root(self):
        self.write({"net/main.cue": HEADER + 'key: pravo.#Output & {value: "abc", sensitive: true}',
                    "main.cue": HEADER + 'n: pravo.#RemoteOutputs & {state: path: "net/pravo.state"}\n' +
                    FILE % "n.outputs.key"})
        self.apply(cwd="net")
        self.says("plan", "main.cue:11:", "leaves out sensitive outputs", code=1)

    def test_a_release_without_the_write_only_argument(self):
        for file, start, request in [
            ("main.tf", block('ephemeral "tls_private_key" "k"', 'algorithm = "ED25519"'),
             block('resource "tls_cert_request" "r"', "private_key_pem_wo_version = 1",
                   "private_key_pem_wo = ephemeral.tls_private_key.k.private_key_pem")),
            ("main.cue", HEADER + 'k: $tls.#Ephemeral.tls_private_key & {algorithm: "ED25519"}\n',
             "r: $tls.#Resource.tls_cert_request & {private_key_pem_wo: k.private_key_pem\n"
             "private_key_pem_wo_version: 1}"),
        ]:
            self.fresh_directory()
            self.write(file, start)
            self.pravoc("init")
            self.write(file, start + request)
            for command in ("check", "plan"):
                said = self.says(command, "not write-only", "PRAVO_OWN_PROVIDERS=tls", code=1)
                self.assertNotIn("did you mean", said)
            self.says("plan", "1 to add", PRAVO_OWN_PROVIDERS="tls")

    def test_a_generated_value_that_fails_validation(self):
        self.write('data "aws_iam_policy_document" "d" {}\n' +
                   block('resource "aws_iam_role" "r"', "assume_role_policy = data.aws_iam_policy_document.d.json") +
                   block('resource "aws_config_configuration_recorder" "c"', "role_arn = aws_iam_role.r.arn"))
        self.pravoc("init")
        mocks = [block('mock_data "aws_iam_policy_document"', 'defaults = { json = "{}" }'),
                 block('mock_resource "aws_iam_role"', 'defaults = { arn = "arn:aws:iam::123456789012:role/r" }')]
        for count, (text, code) in enumerate([("`defaults`", 1), ("`defaults`", 1), ("1 passed", 0)]):
            self.write("a.tftest.hcl", block('mock_provider "aws"', *mocks[:count]) + 'run "r" {}')
            self.says("test", text, code=code)

    def test_a_rename_inside_one_instance_of_a_module(self):
        resource = block('resource "random_pet" "old"', 'prefix = "db"') + \
            block('resource "local_file" "old"', 'filename = terraform.workspace', 'content = "x"')
        self.write({"m/main.tf": resource,
                    "main.tf": block('module "m"', 'source = "./m"', "for_each = toset([terraform.workspace])")})
        for workspace in ("dev", "prod"):
            self.pravoc("workspace", "new", workspace)
            self.apply()
        self.write("m/main.tf", resource.replace('"old"', '"new"'))
        self.says("plan", "put the block into the module", "does not stop an apply")
        self.assertNotIn("does not stop", self.says("plan -strict", code=1))
        self.write("m/moves.tf", "".join(block("moved", f"from = {kind}.old", f"to = {kind}.new")
                                         for kind in ("random_pet", "local_file")))
        for workspace in ("dev", "prod"):
            self.says("plan -strict", "0 to destroy", TF_WORKSPACE=workspace)

    def test_an_empty_host_key_does_not_accept_any_key(self):
        for key, text, code in (('""', "it is empty", 1), ("null", "Success", 0)):
            self.write(block('ephemeral "terraform_ssh_tunnels" "t"', 'server = "127.0.0.1:1"', 'username = "u"',
                             "auth_methods = [{ agent = true }]", f"host_key = {key}", "accept_new_host_key = true",
                             'tcp_local_to_remote "a" { remote = "127.0.0.1:1" }'))
            self.says("validate", text, code=code)

    def test_a_stored_secret_before_init(self):
        self.write(block('variable "p"', "sensitive = true") + block('resource "acme_user" "u"', "password = var.p"))
        self.says("check", "may also find write-only arguments")

    def test_the_fix_of_a_secret_from_the_top_of_a_repository(self):
        variable = block('variable "p"', "type = string", "sensitive = true")
        self.write({"app/main.tf": variable + block('module "db"', 'source = "../db"', "p = var.p"),
                    "db/main.tf": variable + block('resource "aws_db_instance" "d"', 'instance_class = "x"',
                                                   "password = var.p")})
        self.assertIn("password_wo", follow(self.project, self.says("check app"), "preview it with {}").stdout)

    def test_a_warning_names_the_directory_of_its_command(self):
        for name, argument in (("a", "a"), ("b", "b/...")):
            self.write(f"{name}/main.tf", 'provider "local" {}')
            self.says(f"init {argument}", "pravoc providers lock", f"need `-chdir={name}`")

    def test_a_tested_module_that_needs_init(self):
        self.write({"app/main.tf": block('module "m"', 'source = "../m"'),
                    "m/main.tf": 'resource "aws_vpc" "v" {}', "m/a.tftest.hcl": 'mock_provider "aws" {}\nrun "r" {}'})
        self.says("init ./...")
        follow(self.project, self.says("test ./...", "[provider-missing]", code=1), "as in `pravoc init {}`")
        self.says("test ./...", "1 passed")

    def test_only_tools_get_the_summaries_of_terraform(self):
        self.write("main.tf", 'output "o" { value = var.v }')
        title = "Reference to undeclared input variable"
        shell = self.home / "terragrunt"
        shell.symlink_to("/bin/sh")
        for command in ("validate", "plan"):
            self.assertNotIn(title, self.says(command, "[undeclared-variable]", code=1))
            self.says(command, f"Error: {title}", program=self.project.link("terraform"), code=1)
            self.assertIn(f"in Terraform: {title}",
                          self.project.run("-c", f'"$0" {command}; true', PRAVOC, program=shell).stderr)

    def test_terragrunt_without_a_link(self):
        self.write({"main.tf": 'output "o" { value = 1 }', "terragrunt.hcl": ""})
        self.assertTrue(self.out("-version").startswith("pravoc "))
        shell = self.home / "terragrunt"
        shell.symlink_to("/bin/sh")
        self.assertTrue(self.out("-c", '"$0" -version; true', PRAVOC, program=shell).startswith("Terraform v1."))
        if terragrunt := peers.optional("terragrunt"):
            self.apply(program=terragrunt, TG_TF_PATH=PRAVOC)
            self.assertEqual(self.out("output", "-raw", "o", program=terragrunt, TG_TF_PATH=PRAVOC), "1")


if __name__ == "__main__":
    unittest.main()

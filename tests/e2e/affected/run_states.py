#!/usr/bin/env python3
"""`pravoc affected` follows remote state and Terragrunt's dependencies, and orders the roots by them."""
import shutil
import unittest

from estates import EMPTY, EstateCase, backend, call, output, reader, s3, s3_reader, specification


class States(EstateCase):
    def test_order_and_reasons(self):
        self.estate.commit({
            "net/main.tf": s3("net"), "db/main.tf": s3("db") + s3_reader("net"), "other/main.tf": s3("other"),
            "app/main.tf": s3("app") + call("../lib", 'key = "db"') + s3_reader("net"), "cdn/main.tf": s3_reader("net"),
            "lib/main.tf": 'variable "key" {}\n' + s3_reader("${var.key}")})
        self.check_reach({"net/main.tf": "net cdn db app", "db/main.tf": "db app", "other/main.tf": "other"})
        self.estate.write("net/more.tf", EMPTY)
        report = self.estate.report()
        self.assertEqual(report["levels"], [["net"], ["cdn", "db"], ["app"]])
        self.assertEqual(report["roots"][3]["after"], ["db", "net"])
        self.assertIn({"kind": "state", "root": "db",
                       "message": "`module.m.data.terraform_remote_state.r` reads the state "
                       "of `db`, which is affected"}, report["roots"][3]["reasons"])
        self.assertEqual(self.estate.report("app", "net")["levels"], [["net"], ["app"]])

    def test_a_change_passes_through_a_root_that_is_not_selected(self):
        self.estate.commit({"live/z/main.tf": s3("z"), "global/main.tf": s3("g") + s3_reader("z"),
                            "live/a/main.tf": s3_reader("g")})
        self.check_reach({"live/z/main.tf": "live/z live/a", "global/main.tf": "live/a"}, "live/...")

    def test_each_backend(self):
        for kind, settings in {"gcs": ['bucket = "b"', 'prefix = "NAME"'], "consul": ['path = "NAME"'],
                               "azurerm": ['storage_account_name = "s"', 'container_name = "c"', 'key = "NAME"'],
                               "pg": ['schema_name = "NAME"'], "http": ['address = "https://example.test/NAME"'],
                               "local": ['path = "../states/NAME"']}.items():
            with self.subTest(kind):
                self.estate.commit({f"{name}/main.tf": backend(kind, *settings).replace("NAME", name)
                                    for name in "xy"} |
                                   {"a/main.tf": reader(kind, ", ".join(settings)).replace("NAME", "x")})
                self.check_reach({"x/main.tf": "x a", "y/main.tf": "y"})

    def test_workspaces(self):
        self.estate.commit({
            "x/main.tf": s3("x"), "a/main.tf": s3_reader("env:/live/x"), "y/main.tf": EMPTY,
            "b/main.tf": reader("local", 'workspace_dir = "../y/terraform.tfstate.d"',
                                "workspace = terraform.workspace"),
            "z/main.tf": 'terraform {\n  cloud {\n    organization = "o"\n    workspaces { name = "z" }\n  }\n}\n',
            "c/main.tf": reader("remote", 'organization = "o", workspaces = { name = "z" }'),
            "d/main.tf": 'data "tfe_outputs" "z" {\n  workspace = "z"\n}\n',
            "e/main.tf": 'data "tfe_outputs" "z" {\n  workspace = "other"\n}\n'})
        self.check_reach({"x/main.tf": "x a", "y/main.tf": "y b", "z/main.tf": "z c d"})

    def test_partial_and_computed_addresses(self):
        variable = 'variable "v" { default = "dev" }\n'
        self.estate.commit({
            "partial/main.tf": backend("s3"), "known/main.tf": s3("live/net"), "unread/main.tf": s3("live/dns"),
            "gcs/main.tf": backend("gcs"), "computed/main.tf": variable + s3("${var.v}/db"),
            "a/main.tf": s3_reader("live/net"), "b/main.tf": variable + s3_reader("${var.v}/net"),
            "c/main.tf": s3_reader("live/db")})
        self.check_reach({"partial/main.tf": "partial b c", "known/main.tf": "known a b", "unread/main.tf": "unread",
                          "gcs/main.tf": "gcs", "computed/main.tf": "computed c"})

    def test_specifications(self):
        self.estate.commit({
            "x/x.cue": specification(""), "y/y.cue": specification(""), "z/main.tf": s3("z"),
            "y/pravoc.hcl": 'backend "s3" {\n  bucket = "b"\n  key = "y"\n}\n',
            "a/a.cue": specification('r: pravo.#RemoteOutputs & {state: path: "../x/pravo.state"}'),
            "b/b.cue": specification('for k in ["y", "z"] {(k): pravo.#RemoteOutputs & '
                                     '{state: {backend: "s3", config: {bucket: "b", key: k}}}}')})
        self.check_reach({"x/x.cue": "x a", "y/pravoc.hcl": "y b", "z/main.tf": "z b"})

    def test_an_edit_that_breaks_the_backend(self):
        self.estate.commit({"x/main.tf": s3("x"), "a/main.tf": s3_reader("x")})
        self.estate.write("x/main.tf", "{{")
        self.assertEqual(self.estate.roots(), ["x", "a"])

    def test_a_cycle_is_reported_and_loses_no_root(self):
        self.estate.commit({"z/main.tf": s3("z"), "b/main.tf": s3("b") + s3_reader("c") + s3_reader("z", "z"),
                            "c/main.tf": s3("c") + s3_reader("b"), "a/main.tf": s3_reader("c")})
        self.estate.write("z/more.tf", EMPTY)
        report = self.estate.report()
        self.assertEqual(report["levels"], [["z"], ["b", "c"], ["a"]])
        self.assertEqual(report["cycles"], [{"roots": ["b", "c"], "certain": True}])
        self.estate.says("affected -since HEAD", "warning: `b`, `c` depend on each other in a cycle")

    def test_certain_dependencies_order_a_doubtful_cycle(self):
        self.estate.commit({"z/main.tf": s3("z") + 'variable "v" {}\n' + s3_reader("${var.v}"),
                            "a/main.tf": s3("a") + s3_reader("z")})
        self.estate.write("a/more.tf", EMPTY)
        report = self.estate.report()
        self.assertEqual((report["levels"], report["cycles"]),
                         ([["z"], ["a"]], [{"roots": ["a", "z"], "certain": False}]))

    def test_deleted_roots(self):
        self.estate.commit({"old/main.tf": s3("old") + call("../lib"), "lib/main.tf": EMPTY,
                            "a/main.tf": s3_reader("old"),
                            "b/main.tf": s3("b"), "c/main.tf": s3_reader("b"), "spec/s.cue": specification(""),
                            "data/d.cue": "package data\n", "unit/terragrunt.hcl": ""})
        for name in ("old", "lib", "spec", "data", "unit"):
            shutil.rmtree(self.estate.path / name)
        for since in ("HEAD", "HEAD~"):
            report = self.estate.report(since=since)
            self.assertEqual((report["deleted"], report["levels"]), (["old", "spec", "unit"], [["a"]]))
            self.assertEqual(self.estate.report("old/...", since=since)["deleted"], ["old"])
            done = self.estate.run("affected", "-since", since)
            self.assertEqual(done.stdout, "a\n")
            self.assertIn("warning: the root `old` was deleted", done.stderr)
            self.estate.commit()


INCLUDE = 'include "root" {\n  path = find_in_parent_folders("root.hcl")\n  expose = true\n}\n'


def source(text):
    return f'terraform {{\n  source = "{text}"\n}}\n'


class Units(EstateCase):
    def test_sources_includes_and_dependencies(self):
        self.estate.commit({
            "live/root.hcl": 'locals {\n  env = read_terragrunt_config(find_in_parent_folders("env.hcl"))\n'
                             '  modules = "${get_repo_root()}/stacks"\n}\nremote_state {\n  backend = "s3"\n'
                             '  config = { bucket = "b", key = "${path_relative_to_include()}/state" }\n}\n',
            "live/eu/env.hcl": 'locals {\n  name = "eu"\n}\n', "live/us/env.hcl": 'locals {\n  name = "us"\n}\n',
            "live/eu/net/terragrunt.hcl": INCLUDE + source("../../../stacks//net"),
            "live/us/net/terragrunt.hcl": INCLUDE + source("${include.root.locals.modules}//net") +
            'inputs = yamldecode(file("../../../data/${include.root.locals.env.locals.name}.yaml"))\n',
            "live/eu/db/terragrunt.hcl": INCLUDE + source("tfr:///example/db/aws?version=1.0.0") +
            'dependency "net" {\n  config_path = "../net"\n}\n',
            "live/eu/app/terragrunt.hcl": INCLUDE + 'dependencies {\n  paths = ["../db"]\n}\n'
            'terraform {\n  extra_arguments "v" {\n'
            '    arguments = ["-var-file=${get_terragrunt_dir()}/../app.tfvars"]\n  }\n}\n',
            "live/eu/app/main.tf": output("local.generated") +
            'resource "aws_vpc" "v" {\n  provider = aws.generated\n}\n',
            "stacks/net/main.tf": backend("s3") + call("../label"),
            "stacks/label/main.tf": EMPTY, "plain/main.tf": s3_reader("us/net/state")})
        europe = "live/eu/net live/eu/db live/eu/app"
        everything = "live/eu/net live/us/net live/eu/db plain live/eu/app"
        self.check_reach({
            "stacks/label/main.tf": everything, "live/root.hcl": everything, "live/eu/env.hcl": europe,
            "live/eu/root.hcl": europe, "live/eu/db/terragrunt.hcl": "live/eu/db live/eu/app",
            "live/eu/app.tfvars": "live/eu/app", "data/us.yaml": "live/us/net plain", "data/eu.yaml": "",
            "stacks/net/README.md": ""})

    def test_an_included_terragrunt_file_is_no_unit(self):
        self.estate.commit({"terragrunt.hcl": "", "a/main.tf": EMPTY,
                            "a/terragrunt.hcl": "include {\n  path = find_in_parent_folders()\n}\n"})
        self.check_reach({"terragrunt.hcl": "a"})

    def test_doubt(self):
        self.estate.commit({"a/terragrunt.hcl": source('${get_env("SOURCE")}'), "b/terragrunt.stack.hcl": "",
                            "envs/x/terragrunt.hcl": "",
                            "c/terragrunt.hcl": 'dependency "d" {\n  config_path = "../envs/${get_env("E")}"\n}\n'})
        self.check_reach({"any/thing": "a b", "envs/x/terragrunt.hcl": "a b envs/x c", "README.md": ""})

    def test_a_computed_name_is_looked_for_in_each_directory_above(self):
        self.estate.commit({"live/a/terragrunt.hcl":
                            'inputs = yamldecode(file(find_in_parent_folders("vars/${get_env("E")}.yaml")))\n'})
        self.check_reach({"vars/x.yaml": "live/a", "live/vars/x.yaml": "live/a", "other/x.yaml": ""})

    def test_broken_units_and_commands(self):
        self.estate.commit({"a/terragrunt.hcl": "{{", "b/terragrunt.hcl": INCLUDE,
                            "c/terragrunt.hcl": source("../gone"),
                            "d/terragrunt.hcl": 'locals {\n  x = run_cmd("touch", "../ran")\n}\n'})
        self.assertEqual(self.estate.roots(), ["a", "b", "c"])
        self.assertFalse((self.estate.path / "ran").exists())


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""`pravoc affected` follows modules, imports, symbolic links, file functions and arguments to the changed files."""
import unittest

from estates import CUE_MODULE, EMPTY, EstateCase, backend, call, output, s3, specification


class Modules(EstateCase):
    def test_modules_are_followed_also_outside_the_arguments(self):
        self.estate.commit({
            "live/a/main.tf": call("../../lib/outer"), "live/b/main.tf": call("../../lib/inner"),
            "live/c/main.tf": EMPTY,
            "live/d/main.tf": call("example/remote/aws"), "lib/outer/main.tf": call("../inner"),
            "lib/inner/main.tf": EMPTY,
            "modules/unused/main.tf": EMPTY})
        expected = {"lib/inner/main.tf": "live/a live/b", "lib/outer/new.tf": "live/a", "live/c/main.tf": "live/c",
                    "lib/outer/scripts/run.sh": "live/a", "modules/unused/main.tf": "", "app/main.go": ""}
        self.check_reach(expected, "live/...")
        self.check_reach(expected)
        self.check_reach({"lib/inner/main.tf": "lib/outer live/b"}, "lib/outer", "live/b")

    def test_a_called_directory_with_a_backend_is_a_root_too(self):
        self.estate.commit({"a/main.tf": call("../b"), "b/main.tf": s3("b")})
        self.check_reach({"b/main.tf": "a b"})

    def test_settings_count_and_documents_and_tests_do_not(self):
        self.estate.commit({
            "a/main.tf": 'variable "v" { default = 1 }\n' + EMPTY, "a/nested/main.tf": backend("s3"),
            "b/main.tf": EMPTY,
            "a/tests/a.tftest.hcl": 'run "r" {\n  module {\n    source = "./tests/setup"\n  }\n}\n',
            "a/tests/setup/main.tf": EMPTY})
        self.check_reach({
            "a/terraform.tfvars": "a", "a/envs/prod.tfvars": "a", "a/.terraform.lock.hcl": "a", "b/pravoc.hcl": "b",
            "a/policy/p.cue": "a", "a/nested/x.auto.tfvars": "a/nested", "pravoc.hcl": "a a/nested b",
            "envs/prod.tfvars": "a", "envs/prod.tfbackend": "a/nested", "a/README.md": "", "a/docs/picture.svg": "",
            "a/b.tftest.hcl": "", "a/tests/a.tftest.hcl": "", "a/tests/setup/main.tf": "", "README.md": ""})

    def test_variable_files_beside_shared_declarations(self):
        self.estate.symlink("a/variables.tf", "../shared/variables.tf")
        self.estate.commit({"a/main.tf": EMPTY, "shared/variables.tf": 'variable "v" {}\n'})
        self.check_reach({"shared/live/common.tfvars": "a"}, "a")

    def test_the_directory_above_a_linked_module(self):
        self.estate.symlink("a/m", "../lib/m")
        self.estate.commit({"a/main.tf": call("./m"),
                            "lib/m/main.tf": 'data "local_file" "f" {\n  filename = "${path.module}/../x"\n}\n'})
        self.check_reach({"lib/x": "a", "lib/y": ""})
        self.estate.symlink("lib/x", "y")
        self.estate.commit()
        self.estate.symlink("lib/x", "z")
        self.assertEqual(self.estate.roots(), ["a"])

    def test_symbolic_links(self):
        self.estate.write({
            "a/main.tf": call("../current"), "b/main.tf": EMPTY, "c/main.tf": output('fileset("../data", "**/*.json")'),
            "lib/v1/main.tf": EMPTY, "lib/v2/main.tf": EMPTY, "common/versions.hcl": "", "far/x.json": "1",
            "rules/p.cue": ""})
        for name, target in {"current": "stable", "stable": "lib/v1", "b/versions.tf": "../common/versions.hcl",
                             "b/policy": "../rules", "data/more": "../far", "data/loop": ".",
                             "data/self": "self"}.items():
            self.estate.symlink(name, target)
        self.estate.commit()
        self.check_reach({"lib/v1/main.tf": "a", "lib/v2/main.tf": "", "common/versions.hcl": "b", "common/other": "",
                          "rules/q.cue": "b", "far/y.json": "c", "far/y.txt": ""}, "a", "b", "c")
        self.estate.symlink("stable", "lib/v2")
        self.estate.remove("data/more")
        self.assertEqual(self.estate.roots("a", "b", "c"), ["a", "c"])

    def test_a_computed_source_may_be_any_module(self):
        variable = 'variable "v" {\n  default = "one"\n  const = true\n}\n'
        self.estate.commit({"a/main.tf": variable + call("../modules/${var.v}"), "modules/one/main.tf": EMPTY,
                            "b/main.tf": variable + call("git::https://example.test/m?ref=${var.v}"),
                            "modules/two/main.tf": EMPTY})
        self.check_reach({"modules/two/main.tf": "a", "README.md": ""})

    def test_a_root_that_does_not_load_is_affected(self):
        self.estate.commit({"syntax/main.tf": "resource {{", "missing/main.tf": call("../gone"), "fine/main.tf": EMPTY,
                            "name/main.tf": output("local.nothing"), "x/main.tf": call("../y"),
                            "y/main.tf": call("../x"),
                            "pinned/main.tf": 'terraform {\n  required_version = "= 1.2.3"\n}\n'})
        roots = self.estate.report()["roots"]
        self.assertEqual([root["directory"] for root in roots], ["missing", "name", "syntax", "x", "y"])
        self.assertEqual({reason["kind"] for root in roots for reason in root["reasons"]}, {"error"})
        self.assertIn("[module-directory-missing] at missing/main.tf:2", roots[0]["reasons"][0]["message"])


class Reads(EstateCase):
    def check_read(self, text, reached, spared, files=None):
        self.estate.commit({"a/main.tf": text} | (files or {}))
        self.check_reach(dict.fromkeys(reached.split(), "a") | dict.fromkeys(spared.split(), ""), "a")

    def test_each_function(self):
        for function in ("file", "filebase64", "filebase64sha256", "filebase64sha512", "fileexists", "filemd5",
                         "filesha1",
                         "filesha256", "filesha512", "core::file"):
            self.check_read(output(f'{function}("${{path.module}}/../data/x")'), "data/x", "data/y")

    def test_a_document_that_is_read(self):
        self.check_read(output('[file("README.md"), file("tests/x")]'), "a/README.md a/tests/x", "a/other.md")

    def test_paths_that_are_computed_from_constants(self):
        for expression in ('format("%s/../%s/x", path.root, "data")', 'join("/", [path.cwd, "..", "data", "x"])',
                           '"${dirname(abspath(path.module))}/data/x"',
                           'lookup({ k = "${path.root}/../data/x" }, "k", "z")',
                           '"../data/${replace(basename(path.cwd), "a", "x")}"', '1 > 2 ? "../data/y" : "../data/x"'):
            with self.subTest(expression):
                self.check_read(f"locals {{\n  p = {expression}\n}}\n" + output("file(local.p)"), "data/x", "data/y")

    def test_paths_through_modules_and_loops(self):
        module = ('variable "o" {\n  type = object({ name = string, extra = optional(string, "d") })\n}\n' +
                  output('file("${path.module}/files/${var.o.name}.md")') + output('"${path.module}/../data/out"', "p"))
        self.check_read(call("../m", 'for_each = toset(["x", "y"])', "o = { name = each.key }") +
                        output('file(module.m["x"].p)'), "m/files/x.md m/files/y.md data/out",
                        "m/files/z.md data/other",
                        {"m/main.tf": module})
        self.check_read(call("../m", 'for_each = toset(["x"])', "o = { name = each.key }"), "data/d", "other/d",
                        {"m/more.tf": output('file("../data/${var.o.extra}")', "q")})

    def test_path_cwd_with_and_without_chdir(self):
        self.check_read(output('file("${path.cwd}/data/x.md")'), "data/x.md a/data/x.md", "data/y.md")

    def test_a_unit_with_cr_line_endings_is_always_listed(self):
        self.estate.commit({"a/terragrunt.hcl": '# unit\rterraform {\r  source = "../m"\r}\r'})
        self.estate.write({"m/x.txt": ""})
        self.assertEqual(self.estate.roots(), ["a"])

    def test_filesets(self):
        self.check_read(output('fileset("../data/*", "*.txt")'), "data/x/a.txt", "data/x/a.json")
        self.check_read(output('[for f in fileset("../data", "*.{yaml,yml}") : file("../data/${f}")]'),
                        "data/x.yaml data/y.yml", "data/x.json data/deep/x.yaml other/x.yaml")
        self.check_read(output('fileset("../data", "**/[ab]?.txt")'), "data/a1.txt data/x/y/b2.txt", "data/a1.json")

    def test_unknown_parts(self):
        variable = 'variable "v" {}\n'
        self.check_read(variable + output('file("../envs/${var.v}.json")'), "envs/p.json envs/eu/p.json",
                        "envs/p.yaml other/p.json")
        self.check_read(variable + output('file("${var.v}/c.json")'), "c.json any/where/c.json", "any/d.json")
        self.check_read(variable + output('file("../envs/${var.v}/../c.json")'), "c.json", "d.json")
        self.check_read(output('file("../envs/${terraform.workspace}.json")'), "envs/p.json", "envs/eu/p.json")
        for expression in ("var.v", '"${path.module}/${var.v}"', 'jsondecode(file("x.json")).path'):
            self.check_read(variable + output(f"file({expression})"), "any/thing README.md", "")

    def test_a_value_of_a_variable_may_leave_the_directory(self):
        self.check_read('variable "v" { default = "../one/x" }\n' + output('file("../envs/${var.v}")'),
                        "envs/x one/x two/x", "three/x", {"a/terraform.tfvars": 'v = "../two/x"\n'})

    def test_files_that_a_template_reads(self):
        self.check_read(output('templatefile("../t/outer.tftpl", { d = "../data" })'), "t/outer.tftpl data/x data/y",
                        "t/other.tftpl data/z",
                        {"t/outer.tftpl": '%{ for n in ["x", "y"] }${file("${d}/${n}")}%{ endfor }'})

    def test_arguments(self):
        archive = 'data "archive_file" "z" {\n  source_dir = "${path.module}/../src"\n  output_path = "z.zip"\n}\n'
        function = 'resource "aws_lambda_function" "f" {\n  filename = data.archive_file.z.output_path\n}\n'
        self.check_read(archive + function, "src/app/main.py src/README.md", "src2/main.py")
        self.check_read('resource "docker_image" "i" {\n  build {\n    context = "../image"\n  }\n}\n',
                        "image/Dockerfile", "x")
        self.check_read(call("example/lambda/aws", 'source_path = [{ path = "../fn" }]'), "fn/index.js", "x")
        self.check_read('data "external" "e" {\n  program = ["sh", "../bin/e.sh"]\n}\n', "bin/e.sh", "bin/f.sh")
        self.check_read('resource "terraform_data" "a" {\n  provisioner "local-exec" {\n    working_dir = "../bin"\n'
                        '    command = "sh ../lib/x.sh --all"\n  }\n}\n', "bin/y lib/x.sh", "lib/y.sh")
        self.check_read('variable "v" {}\ndata "local_file" "f" {\n  filename = var.v\n}\n', "any/thing", "")
        self.check_read('variable "v" {}\nresource "aws_iam_role" "r" {\n  path = var.v\n}\n', "", "any/thing")

    def test_no_marked_value_decides_the_output(self):
        outputs = []
        for secret in ("first", "second"):
            self.estate.commit({"a/main.tf": f'variable "v" {{\n  sensitive = true\n  default = "{secret}"\n}}\n'
                                'locals {\n  a = file("../keys/${var.v}")\n'
                                f'  b = file("../more/${{sensitive("{secret}")}}")\n}}\n'})
            self.estate.write({"keys/first": secret, "more/first": secret})
            outputs.append(self.estate.run("affected", "-since=HEAD", "-reasons", TF_VAR_v=secret).stdout)
        self.assertEqual(outputs[0], outputs[1])
        self.assertEqual(outputs[0].count("may read it"), 2)


class Specifications(EstateCase):
    def test_imports_and_files_of_the_directories_above(self):
        self.estate.commit({
            "cue.mod/module.cue": CUE_MODULE,
            "live/a/a.cue": specification("x: outer.n", "example.test/estate/lib/outer"),
            "live/b/b.cue": specification("x: v.n", "other.test/v"),
            "cue.mod/pkg/other.test/v/v.cue": "package v\nn: 1\n",
            "lib/outer/o.cue": 'package outer\nimport "example.test/estate/lib/inner"\nn: inner.n\n',
            "lib/inner/i.cue": "package inner\nn: 1\n", "lib/unused/u.cue": "package unused\n",
            "lib/rules/r.cue": "package rules\n#R: _\n", "tf/main.tf": EMPTY,
            "tf/policy/p.cue": '@pravo(policy)\nimport "example.test/estate/lib/rules"\nrules.#R\n',
            "live/policy/p.cue": "@pravo(policy)\nerrored: false\n"})
        self.check_reach({"lib/inner/i.cue": "live/a", "lib/inner/new.cue": "live/a", "lib/unused/u.cue": "",
                          "lib/inner/README.md": "", "cue.mod/pkg/other.test/v/v.cue": "live/b",
                          "lib/rules/r.cue": "tf", "live/policy/p.cue": "live/a live/b",
                          "live/shared.cue": "live/a live/b", "cue.mod/module.cue": "live/a live/b tf"})

    def test_arguments(self):
        self.estate.commit({"a/a.cue": specification(
            'p: local.#Provider\ne: pravo.#Env & {name: "E"}\n'
            'f: p.#Data.local_file & {filename: "../data/\\(e.value).txt"}',
            "pravo.dev/providers/hashicorp/local")})
        self.check_reach({"data/x.txt": "a", "data/x.json": ""})

    def test_what_only_a_tag_selects(self):
        self.estate.commit({
            "cue.mod/module.cue": CUE_MODULE, "lib/big/b.cue": "package big\nn: 1\n",
            "a/live.cue": '@if(live)\npackage main\nimport "example.test/estate/lib/big"\nx: big.n\n',
            "a/a.cue": specification('p: local.#Provider\n_s: *"dev" | string @tag(s)\n'
                                     'f: p.#Data.local_file & {filename: "../data/\\(_s).txt"}',
                                     "pravo.dev/providers/hashicorp/local")})
        self.check_reach({"lib/big/b.cue": "a", "data/live.txt": "a", "other/live.txt": ""})


if __name__ == "__main__":
    unittest.main()

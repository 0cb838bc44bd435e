#!/usr/bin/env python3
"""Hover shows values by environment and instance, and hints count instances. Neither shows a secret or an old value."""
import itertools
import json
import re
import unittest

from harness import block
from sample_workspace import WorkspaceTest
from specifications import complete

CANARY = "canary"
STAGES = {"dev": 1, "test": 1, "prod": 3}
ENVIRONMENTS = {
    "pravoc.hcl": block("check", *(block(f'environment "{s}"', f'var_files = ["{s}.tfvars"]') for s in STAGES)),
    "variables.tf": 'variable "stage" {}\nvariable "size" {}\nvariable "zone" { default = "a" }\n',
    **{f"{stage}.tfvars": f'stage = "{stage}"\nsize = {size}\n' for stage, size in STAGES.items()}}
NODES = block('resource "terraform_data" "node"', "count = var.size", 'input = "n${count.index}"')


class Hovered(WorkspaceTest):
    name = "main.tf"

    def edit(self, text, others):
        self.start({self.name: text} | others).open(self.name)

    def hover(self, where, name=None):
        return self.client.ask("hover", name or self.name, where)["contents"]["value"]

    def values(self, where, name=None):
        return self.hover(where, name).replace("**", "").split("\n\n")[1:]

    def hints(self, name=None):
        name = name or self.name
        return [hint["label"] for hint in self.client.ask("inlayHint", name, range=self.client.range(name))]

    def assert_no_canary(self, name):
        for word in re.finditer(r"\w+", self.client.text(name)):
            answer = json.dumps(self.client.ask("hover", name, word.start()))
            self.assertNotIn(CANARY, answer.lower(), self.client.text(name)[word.start():][:60])


class Values(Hovered):
    def test_a_table_with_a_column_of_passwords(self):
        self.edit(block("locals", 'users = csvdecode(file("u.csv"))'), {"u.csv": f"name,password\nalice,{CANARY}\n"})
        self.assert_no_canary("main.tf")
        self.assertIn("alice", self.hover("users"))

    def test_equal_values_are_merged(self):
        self.edit(block("locals", 'name = "${var.stage}-${var.zone}"', "twice = var.size * 2"), ENVIRONMENTS)
        merged = ["dev, test: `2`, from `dev.tfvars:2`, `test.tfvars:2`", "prod: `6`, from `prod.tfvars:2`"]
        self.assertEqual(self.values("twice"), merged)
        self.assertEqual(self.values("zone")[0], 'dev, test, prod: `"a"`, from `variables.tf:3`')
        self.assertIn('prod: `"prod-a"`, from `prod.tfvars:1`, `variables.tf:3`', self.values("name"))
        self.assertIn("prod: `3`, from `prod.tfvars:2`", self.values("size", "dev.tfvars"))

    def test_errors_elsewhere(self):
        self.edit(NODES + 'module "m" { source = "./absent" }\nlocals { a = var.absent }\n',
                  ENVIRONMENTS | {"test.tfvars": "size = "})
        self.assertEqual(self.hints(), ["dev 1, test ?, prod 3"])
        self.assertIn("test: unknown, waits for `var.size`", self.values("size"))

    def test_an_unfinished_line_takes_away_only_what_it_affects(self):
        text = NODES + block("locals", "twice = var.size * 2", "next = local.typed")
        self.edit(text, ENVIRONMENTS)
        wanted = self.values("twice")
        for typed in 'output "x" { value = [var.size, "a"] }', 'locals {\n  typed = merge({ a = "b" }, {})\n}':
            for length in range(len(typed)):
                self.client.change(self.name, text + typed[:length])
                self.assertEqual(self.values("twice"), wanted, typed[:length])
                self.assertEqual(self.hints(), ["dev 1, test 1, prod 3"], typed[:length])
        self.client.change(self.name, text + block("locals", "typed = [1, , 3]"))
        self.assertEqual(self.values("next"), ["dev, test, prod: unknown"])

    def test_an_open_bracket_leaves_the_next_line(self):
        self.edit(block("locals", "a = upper(", 'next = "two"'), {})
        self.assertEqual(self.values("next"), ['Value: `"two"`'])

    def test_an_unfinished_use_of_a_secret_reveals_nothing(self):
        text = 'variable "seed" {}\n' + block(
            'resource "aws_db_instance" "d"', "password = %s") + block("locals", "x = %s")
        self.edit(text % ("local.x", "var.seed"), {"terraform.tfvars": f'seed = "{CANARY}"'})
        for typed in "trimspace(var.seed", "var.seed x", '"${var.seed', "var.seed.", "[var.seed":
            for parts in (typed, "1"), ("local.x", typed):
                self.client.change(self.name, text % parts)
                self.assert_no_canary(self.name)

    def test_a_variable_file_does_not_tell_the_state(self):
        self.name = "app/main.tf"
        self.edit(block('data "terraform_remote_state" "r"', 'backend = "s3"', 'workspace = "default"',
                        'config = { bucket = "b", key = "net" }') +
                  block("locals", "got = data.terraform_remote_state.r.outputs.n"),
                  {"net/main.tf": block("terraform", block('backend "s3"', 'bucket = "b"', 'key = "net"')) +
                   'variable "n" { default = 1 }\noutput "n" { value = var.n }\n', "net/prod.tfvars": "n = 3"})
        self.assertIn("unknown", self.values("got")[0])
        self.client.replace(self.name, "default", "prod")
        self.assertRegex(self.hover("got"), r"(?s)`3`.*`net \(prod\)`")

    def test_guessed_environments_are_labelled(self):
        self.edit(block("locals", "here = { dev = 1, prod = 3 }[terraform.workspace]"), {})
        self.assertEqual(self.values("here")[:2], ["dev: `1`", "prod: `3`"])
        self.assertIn("are guessed", self.hover("here"))
        self.client.change(self.name, block("locals", "here = lookup({ prod = 3 }, terraform.workspace, 1)"))
        self.assertIn("other workspaces: not evaluated", self.values("here")[1])

    def test_production_is_among_many_callers(self):
        callers = {f"{name}/main.tf": block('module "m"', 'source = "../m"', f"size = {len(name)}")
                   for name in [*"abcdefghijklo", "prod"]}
        self.start(callers | {"m/main.tf": NODES + 'variable "size" {}\n'}).open("m/main.tf")
        self.assertIn("prod in `module.m`: `4`", self.values("size", "m/main.tf")[1])
        self.assertIn("prod 4", self.hints("m/main.tf")[0])

    def test_arguments_and_outputs_before_init(self):
        self.edit(block('data "aws_iam_role" "d"', 'name = "old"') +
                  block('resource "aws_iam_role" "r"', 'name = "new"') +
                  block('module "far"', 'source = "a/b/c"') + block('output "whole"', "value = aws_iam_role.r") +
                  block("locals", 'both = "${data.aws_iam_role.d.name}-${aws_iam_role.r.name}"', "x = module.far.out") +
                  'resource "postgresql_role" "p" {}\nresource "google_project_iam_member" "g" {}\n', {})
        self.assertIn('"old-new"', self.hover("both"))
        self.assertIn("not installed", self.hover("far.o|ut"))
        self.assertIn("/resources/postgresql_role)", self.hover("postgresql_role"))
        self.assertIn("/latest/docs)", self.hover("google_project"))

    def test_the_outputs_of_another_root(self):
        self.name = "app/main.tf"
        files = {"net/main.tf": block("terraform", 'backend "s3" {}') + 'variable "n" {}\n' +
                 block('output "cidr"', 'value = "10.${var.n}.0.0/16"') +
                 block('output "marked"', f'value = "{CANARY}"', "sensitive = true") +
                 block('output "password"', f'value = "{CANARY}"')}
        for stage, n in STAGES.items():
            files |= {f"net/{stage}.tfvars": f"n = {n}", f"net/{stage}.tfbackend": f'bucket = "b"\nkey = "{stage}/net"'}
        self.edit(block('data "terraform_remote_state" "r"', 'backend = "s3"',
                        'config = { bucket = "b", key = "prod/net" }') +
                  block("locals", "all = data.terraform_remote_state.r.outputs",
                        "half = cidrsubnet(local.all.cidr, 1, 1)", "loud = upper(local.all.marked)"), files)
        self.assertIn('"10.3.128.0/17"', self.hover("half"))
        self.assertIn("An output of the root `net`", self.hover("all.c|idr"))
        offered = self.client.ask("completion", self.name, "all.|cidr")["items"]
        self.assertCountEqual([item["label"] for item in offered], ["cidr", "marked", "password"])
        self.assert_no_canary(self.name)
        self.client.replace(self.name, "prod/net", "qa/net")
        self.assertIn("unknown", self.hover("half"))

    def test_an_encrypted_file_is_not_replaced_by_defaults(self):
        self.edit('variable "a" { default = 1 }\nlocals { unused = var.a }\n', {"terraform.tfvars": "\0GITCRYPT\0a"})
        self.assertIn("not evaluated", self.hover("unused"))
        self.client.actions(self.name, "unused")
        self.assertIn("not evaluated", self.hover("unused"))

    def test_instances(self):
        self.edit(NODES + block('resource "terraform_data" "late"', "for_each = toset(terraform_data.node[*].id)"),
                  ENVIRONMENTS)
        self.assertEqual(self.hints(), ["dev 1, test 1, prod 3"])
        self.assertIn('prod in `terraform_data.node[2]`: `"n2"`', self.values("input")[2])
        self.client.replace(self.name, "var.size", "var.size * 1000")
        self.assertIn("Further instances", self.hover("input"))
        self.assertLess(len(self.hover("input")), 3000)

    def test_a_disabled_block(self):
        self.edit(NODES + block('resource "terraform_data" "b"', "count = var.size > 1 ? 1 : 0",
                                "triggers_replace = terraform_data.node[1].input"), ENVIRONMENTS)
        self.assertEqual(self.values("triggers_replace")[0], "dev, test: not evaluated, since no instance needs it")
        self.assertIn('**prod**: `"n1"`', self.hover("triggers_replace"))
        self.assertIn("dev, test: `0`", self.values("count = var.size >")[0])

    def test_callers(self):
        calls = (block('module "a"', 'source = "./m"', "for_each = { x = 1, y = 2 }", "size = each.value") +
                 block('module "b"', 'source = "./m"'))
        self.edit(calls, {"m/main.tf": 'variable "size" { default = 0 }\n' + NODES})
        self.assertEqual(self.values("var.s|ize", "m/main.tf")[:3], [
            '`module.a["x"]`: `1`, from `main.tf:4`', '`module.a["y"]`: `2`, from `main.tf:4`',
            "`module.b`: `0`, from `m/main.tf:1`"])
        self.assertEqual((self.hints(), self.hints("m/main.tf")), (["2 instances"], ["0 to 2 instances"]))

    def test_roots_and_terragrunt_units(self):
        module = {".git/HEAD": "", "m/main.tf": 'variable "size" { type = number }\n' + NODES}
        for name, text in (("main.tf", 'module "m" {\n  source = "../m"\n  size = %d\n}\n'),
                           ("terragrunt.hcl", 'terraform { source = "../m" }\ninputs = { size = %d }\n')):
            self.start(module | {f"dev/{name}": text % 1, f"prod/{name}": text % 3})
            self.assertEqual(self.hints("m/main.tf"), ["dev 1, prod 3"])
            self.assertIn(f"`3`, from `prod/{name}", self.hover("var.s|ize", "m/main.tf"))

    def test_the_variable_file_of_a_unit(self):
        unit = 'terraform { source = "../m" }\ninputs = { size = 4 }\n'
        self.start({".git/HEAD": "", "m/main.tf": 'variable "size" {}\n' + NODES, "dev/terragrunt.hcl": unit,
                    "prod/terragrunt.hcl": unit, "prod/terraform.tfvars": "size = 9\n"})
        self.assertEqual(self.hints("m/main.tf"), ["dev 4, prod 9"])

    def test_roots_that_share_a_linked_file(self):
        self.start({"common.tf": 'variable "size" { default = 2 }\n'} | {f"r{i}/main.tf": NODES for i in range(6)})
        for i in range(6):
            (self.directory / f"r{i}/common.tf").symlink_to("../common.tf")
        self.assertEqual(self.hints("r5/main.tf"), ["2 instances"])

    def test_unknown_values_name_their_cause(self):
        causes = {"local.both.a": "aws_vpc.v.id", '"${var.open}!"': "var.open", "upper(timestamp())": "timestamp()",
                  "true ? data.aws_region.r.name : var.open": "data.aws_region.r.name", "module.far.x": "module.far",
                  "module.m.id": "module.m.terraform_data.a.id", "terraform.workspace": "terraform.workspace"}
        self.edit(block("locals", "both = { a = aws_vpc.v.id, b = aws_vpc.v.arn }", "net = aws_vpc.v.cidr_block",
                        *(f"x{i} = {text}" for i, text in enumerate(causes))) +
                  'variable "open" {}\nresource "aws_vpc" "v" { cidr_block = "10.0.0.0/8" }\ndata "aws_region" "r" {}\n'
                  'module "m" { source = "./m" }\nmodule "far" { source = "a/b/c" }\n',
                  {"m/main.tf": 'resource "terraform_data" "a" {}\noutput "id" { value = terraform_data.a.id }\n'})
        for i, cause in enumerate(causes.values()):
            self.assertEqual(self.values(f"x{i}"), [f"defaults: unknown, waits for `{cause}`"])
        self.assertEqual(self.values("net ="), ['defaults: `"10.0.0.0/8"`'])

    def test_loops_and_failures(self):
        self.edit(block("locals", "all = [{ n = 1, on = true }, { n = 2, on = false }, { n = 3, on = true }]",
                        "some = [for e in local.all : e.n if e.on]", "bad = local.all[var.size].n"), ENVIRONMENTS)
        self.assertEqual(self.values("e.|n"), ["dev, test, prod: `1`", "dev, test, prod: `3`"])
        self.assertEqual(self.values("e.|on"), ["dev, test, prod: `true`", "dev, test, prod: `false`"])
        self.assertIn("prod: its evaluation fails", self.values("bad")[1])

    def test_no_value_is_from_before_an_edit(self):
        large = {"large.tf": "# padding\n" * 5000, "text": "old"}
        self.edit(NODES + block("locals", 'read = file("text")'), ENVIRONMENTS | large)
        self.assertIn('"old"', self.hover("read"))
        self.client.open("prod.tfvars")
        self.client.replace("prod.tfvars", "3", "4")
        self.assertIn(self.hints(), ([], ["dev 1, test 1, prod 4"]))
        self.assertIn("**prod**: `4`", self.hover("size"))
        (self.directory / "dev.tfvars").write_text('stage = "dev"\nsize = 17\n')
        (self.directory / "text").write_text("new")
        self.assertIn("**dev**: `17`", self.hover("size"))
        self.assertIn('"new"', self.hover("read"))

    def test_secrets(self):
        names = ["marked", "brief", "db_password", "login", "handed", "filed"]
        self.edit(
            block('variable "marked"', "sensitive = true", f'default = {{ {CANARY} = "{CANARY}" }}') +
            block('variable "brief"', "ephemeral = true") + "".join(f'variable "{name}" {{}}\n' for name in names[2:]) +
            block("locals", *(f'of_{i} = upper("x${{var.{name}}}")' for i, name in enumerate(names[1:])),
                  "loop = [for k, v in var.marked : [upper(k), v]]", f'wrapped = sensitive(lower("{CANARY}"))',
                  'mixed = { host = "db", inner = var.brief }') +
            block('resource "aws_db_instance" "a"', "password = var.login") +
            block('resource "aws_ssm_parameter" "a"', 'type = "String"', "value = local.mixed.host") +
            block('resource "aws_ssm_parameter" "b"', 'type = "SecureString"', f'value = "{CANARY}"') +
            block('module "m"', 'source = "./m"', "x = var.handed") +
            block('output "o"', "sensitive = true", f'value = ["{CANARY}"]'),
            {"terraform.tfvars": "".join(f'{name} = "{CANARY}"\n' for name in names[1:-1]),
             "secrets.auto.tfvars": f'filed = "{CANARY}"\n', "m/main.tf": 'variable "x" { sensitive = true }\n'})
        for name in self.name, "terraform.tfvars", "secrets.auto.tfvars", "m/main.tf":
            self.assert_no_canary(name)
        self.assertRegex(self.hover("mixed"), r'host += "db"\s+inner = \(sensitive')
        self.assertIn('"db"', self.hover("mixed.h|ost"))
        self.assertIn("withheld", self.hover("of_0"))
        self.client.replace(self.name, "ephemeral = true", "ephemeral = tr")
        self.assertIn("not evaluated", self.values("of_0")[0])
        self.assert_no_canary(self.name)

    def test_secret_parts(self):
        self.edit(
            'variable "users" {}\nvariable "seed" {}\nvariable "env" { default = "production" }\n' +
            block("locals", 'raw = file("c.yaml")', "all = merge({}, yamldecode(local.raw))", "copy = local.all",
                  'licence = sensitive(lookup(local.all, "lic", ""))') +
            block('resource "aws_db_instance" "a"', "for_each = { for u in var.users : u.who => u }",
                  "password = each.value.word") +
            block('resource "aws_secretsmanager_secret_version" "a"',
                  "secret_string = jsonencode({ signing = var.seed, at = var.env, m = local.all.db[0].master })"),
            {"terraform.tfvars": f'users = [{{ who = "al", word = "{CANARY}" }}]\nseed = "{CANARY}"\n',
             "c.yaml": f"lic: {CANARY}\ndb: [{{master: {CANARY}, size: large}}]\n"})
        self.assert_no_canary(self.name)
        for where, public in ("copy", '"large"'), ("users", '"al"'), ("env", '"production"'):
            self.assertIn(public, self.hover(where))

    def test_a_wrong_guess_can_be_corrected(self):
        self.edit(block("locals", 'secrets = ["db", "api"]') +
                  block('resource "terraform_data" "a"', "for_each = toset(local.secrets)"), {})
        self.assertEqual(self.hints(), ["2 instances"])
        self.client.replace(self.name, '["db", "api"]', 'nonsensitive(["db", "api"])')
        self.assertIn('"api"', self.hover("secrets"))

    def test_a_value_stays_text(self):
        self.edit(block("locals", 'x = "` ![a](https://example.com/a)"'), {})
        self.assertEqual(self.values("x ="), ['Value: `` "` ![a](https://example.com/a)" ``'])


class SpecificationValues(Hovered):
    name = "main.cue"
    HEADER = """package p
import ("strings", "pravo.dev/pravo", "pravo.dev/providers/hashicorp/random")
$random: random.#Provider
_stage: *"dev" | "prod" @tag(stage)
_loud: strings.ToUpper(_stage)
home: pravo.#Env & {name: "HOME"}
"""

    def test_the_default_of_a_sensitive_input(self):
        self.edit(self.HEADER + f'_d: "{CANARY}"\na: pravo.#Env & {{name: "A", sensitive: true, default: _d}}\n'
                  '_e: "shown"\nb: pravo.#Env & {name: "B", default: _e}\n', {})
        self.assert_no_canary("main.cue")
        self.assertIn("shown", self.hover("_e"))

    def test_tags_and_environments(self):
        self.edit(self.HEADER, {})
        self.assertEqual(self.values("_loud"), ['defaults: `"DEV"`', '-t stage=prod: `"PROD"`'])
        self.edit(self.HEADER, {".git/HEAD": "", "pravoc.hcl": block(
            'roots "."', 'environments = ["live", "trial"]', 'tags = environment == "live" ? { stage = "prod" } : {}')})
        self.assertEqual(self.values("_loud"), ['live: `"PROD"`', 'trial: `"DEV"`'])
        self.client.replace(self.name, "ToUpper", "ToTitle")
        self.assertIn('"Prod"', self.hover("_loud"))

    def test_instances_and_unknown_values(self):
        self.edit(self.HEADER + """#Site: {words: int, pet: $random.#Resource.random_pet & {length: words + 1}}
for key, n in {a: 1, b: 2} {(key): #Site & {words: n}}
sites: one: #Site & {words: 1}
_late: "x\\(sites.one.pet.id)"
_read: {size: sites.one.pet.length}
""", {})
        self.assertIn("in `b.pet`: `3`", self.hover("length"))
        self.assertIn("in `b.pet`: `2`, from `main.cue:8`", self.hover("w|ords + 1"))
        self.assertIn("unknown, waits for `sites.one.pet.id`", self.hover("_late"))
        self.assertIn("size: 2", self.hover("_read"))

    def test_secrets(self):
        self.edit(self.HEADER + """_db: {host: "db", password: "canary-a"}
_shout: strings.ToUpper(_db.password)
_parts: strings.Split(_shout, "-")
_first: _parts[0]
_each: [for part in _parts {"x\\(part)"}]
_joined: strings.Join([for v in _db {v}], "")
_copy: _db
let api_token = "canary-b"
_header: "t \\(api_token)"
_plain: "canary-c"
out: pravo.#Output & {value: _plain, sensitive: true}
_secrets: {one: "canary-d"}
_alias: _secrets
_url: "https://\\(_copy.host)"
""", {})
        self.assert_no_canary(self.name)
        self.assertIn('"https://db"', self.hover("_url"))
        self.assertRegex(self.hover("_copy"), r'host: +"db"')

    def test_secrets_of_other_environments(self):
        self.edit(self.HEADER + """_db: {dev: "canary-a", prod: "canary-b", unlisted: "canary-c"}
_sites: {dev: {size: "small", db: "canary-d"}, prod: dev, unlisted: {size: "large", db: "canary-e"}}
_chosen: site: _sites[_stage]
_only: "canary-f"
_fixed: {a: "canary-g", b: "beside"}
_uses: [{password: _db[_stage]}, {password: _chosen.site.db}, {password: _fixed["a"]}]
if _stage == "prod" {out: pravo.#Output & {value: _only, sensitive: true}}
""", {})
        self.assert_no_canary(self.name)
        self.assertIn('"large"', self.hover("_sites"))
        self.assertIn('"beside"', self.hover("_fixed"))

    def test_files_of_secrets(self):
        self.edit("@extern(embed)\n" + self.HEADER + """_config: _ @embed(file=secrets.yaml)
_text: _ @embed(file=db_password.txt)
_bytes: _ @embed(file=db_password.txt,type=binary)
_word: _ @embed(file=word.txt)
_many: _ @embed(glob=secrets/*.txt)
_open: _ @embed(file=sizes.yaml)
_all: "\\(_config.db) \\(_stripe)"
_again: ["\\(_bytes)", _stripe, _config]
""", {"secrets.yaml": "db: canary-a\nregion: west\n", "db_password.txt": "canary b\n", "word.txt": "canary-word\n",
            "secrets/a.txt": "canary-c", "sizes.yaml": "db: large\n",
            "secrets.cue": 'package p\n_stripe: "canary-d"\npet: $random.#Resource.random_pet & {separator: "and"}\n'})
        self.assert_no_canary(self.name)
        self.assertIn("withheld", self.hover("_bytes"))
        self.assertIn('"west"', self.hover("_config"))
        self.assertIn('"large"', self.hover("_open"))
        self.assertIn('"and"', self.hover("separator", "secrets.cue"))


class BothLanguages(Hovered):
    """Each way of each constant to each secret argument. A pair has the Terraform language first, and then CUE."""
    CONSTANTS = [('"canary"', "@v"), ('{dev: "canary-a", qa: "canary-b"}', "@v[@stage]"),
                 ('{dev: {one: "canary-a"}, qa: {one: "canary-b"}}', "@v[@stage].one"), ('["canary"]', "@v[0]"),
                 ('{dev: {one: "canary-a"}, qa: {one: "canary-b"}}', "ENCODE(@v[@stage])"),
                 (r'"{\"one\": \"canary\"}"', "DECODE(@v).one")]
    WAYS = ["%s", "TRIM(%s)", "BASE64%s)", "ENCODE({conn: %s, stage: @stage, where: @stage})", "ENCODE([%s, LATE])"]
    SINKS = [("aws_secretsmanager_secret_version", {"secret_id": '"s"', "secret_string": "%s"}),
             ("aws_ssm_parameter", {"name": '"n"', "type": '"SecureString"', "value": "%s"}),
             ("aws_sqs_queue", {"policy": "ENCODE({password: %s})"})]
    WORDS = {"@": ("local.", "_"), "ENCODE": ("jsonencode", "json.Marshal"), "DECODE": ("jsondecode", "json.Unmarshal"),
             "TRIM": ("trimspace", "strings.TrimSpace"), "BASE64": ("base64encode(", "base64.Encode(null, "),
             "LATE": ("aws_ssm_parameter.plain.arn", "plain.arn")}
    PLAIN = ("aws_ssm_parameter", {"name": '"p"', "type": '"String"', "value": "@stage"})

    def texts(self, constant, sink, value):
        terraform = block("locals", 'stage = "dev"', 'shown = "app-${local.stage}"', f"v = {constant}")
        cue = f'$aws: aws.#Provider\n_stage: "dev"\n_shown: "app-\\(_stage)"\n_v: {constant}\n'
        cue += "out: pravo.#Output & {value: _shown}\n"
        for name, (kind, arguments) in {"plain": self.PLAIN, "sink": sink}.items():
            terraform += block(f'resource "{kind}" "{name}"', *map(" = ".join, arguments.items()))
            cue += block(f"{name}: $aws.#Resource.{kind} &", *map(": ".join, arguments.items()))
        terraform, cue = (re.sub("|".join(self.WORDS), lambda word: self.WORDS[word[0]][i], text.replace("%s", value))
                          for i, text in enumerate((terraform, cue)))
        return {"tf/main.tf": terraform, "cue/main.cue": complete('import "pravo.dev/providers/hashicorp/aws"\n' + cue)}

    def test_the_same_uses_make_a_secret(self):
        self.start(self.texts('""', self.PLAIN, ""))
        for (constant, read), way, sink in itertools.product(self.CONSTANTS, self.WAYS, self.SINKS):
            for name, text in self.texts(constant, sink, way % read).items():
                with self.subTest(text):
                    (self.client.change if name in self.client.texts else self.client.open)(name, text)
                    for word in re.finditer(r"v\b|conn|one", text):
                        self.assertNotIn(CANARY, json.dumps(self.client.ask("hover", name, word.start())))
                    self.assertIn('"app-dev"', self.hover("shown", name))


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
# ctest-labels: core terraform
"""A plan fails or warns if a change reaches a write-only argument that is not sent again, and is quiet otherwise."""
import json
import unittest

import servers
from harness import ProjectCase, block, needs

DATABASES = """
variable "host" { default = "one" }
variable "revision" { default = 1 }
resource "terraform_data" "db" {
  for_each         = { a = var.host, b = "fixed" }
  input            = { host = each.value, port = "5432" }
  triggers_replace = each.value
}
"""
MODULE = 'variable "in" {}\noutput "out" { value = var.in }\n'
# NAME stands for a new name, and VALUE for the source: (declarations, expression).
ROUTES = [
    ("", "VALUE"), ("", '"postgres://${VALUE}/app"'), ("", "jsonencode({ host = VALUE })"),
    ("", '{ used = VALUE, unused = terraform_data.db["a"].id }.used'),
    ("", 'var.revision > 0 ? VALUE : terraform_data.db["a"].id'), ("", 'join(",", [for x in [VALUE] : upper(x)])'),
    ("locals { NAME = VALUE }\n", "local.NAME"),
    (block('module "NAME"', 'source = "./pass"', "in = VALUE"), "module.NAME.out"),
    ('ephemeral "safe_secret" "NAME" { name = VALUE }\n', "ephemeral.safe_secret.NAME.value"),
    ('data "safe_lookup" "NAME" { query = VALUE }\n', "data.safe_lookup.NAME.answer"),
]
SOURCES = {'terraform_data.db["a"].output.host': True, 'terraform_data.db["a"].input.host': True,
           'terraform_data.db["a"].input.port': False, 'terraform_data.db["b"].output.host': False}
SPECIFICATION = """package estate
import "pravo.dev/providers/hashicorp/safe"
import "pravo.dev/providers/hashicorp/lease"
$safe: safe.#Provider
$lease: lease.#Provider
db: $lease.#Resource.lease_object & {name: "%s"}
login: $safe.#Resource.safe_item & {secret_wo: "host=\\(db.id)", secret_wo_version: %d}
"""
HOST = 'terraform_data.db["a"].output.host'


def item(name, value, *more):
    return block(f'resource "safe_item" "{name}"', *more, f"secret_wo = {value}", "secret_wo_version = var.revision")


class WarningCase(ProjectCase):
    def start(self, files):
        self.write(files)
        self.pravoc("init")
        self.apply()

    def warnings(self, *options, code="write-only-stale"):
        """By address."""
        lines = map(json.loads, self.out("plan", "-json", *options, code=None).splitlines())
        found = [line["diagnostic"] for line in lines if line.get("diagnostic", {}).get("code") == code]
        self.errors = {one["address"] for one in found if one["severity"] == "error"}
        return {one["address"]: one["summary"] for one in found}


class Routes(WarningCase):
    plugins = {"safe": "PRAVOC_PROVIDER", "lease": "PRAVOC_PROVIDER"}

    def test_each_source_on_each_route(self):
        text, stale = DATABASES, set()
        for i, (declarations, expression) in enumerate(ROUTES):
            for j, (source, changes) in enumerate(SOURCES.items()):
                text += (declarations + item("NAME", expression)).replace("NAME", f"r{i}s{j}").replace("VALUE", source)
                stale |= {f"safe_item.r{i}s{j}"} if changes else set()
        self.start({"main.tf": text, "pass/main.tf": MODULE})
        self.assertEqual(self.warnings(), {})
        self.assertEqual(set(self.warnings("-var=host=two")), stale)
        self.assertEqual(set(self.warnings("-var=host=two", "-target=terraform_data.db")), stale)
        self.assertEqual(self.warnings("-var=host=two", "-var=revision=2"), {})
        self.assertEqual(self.warnings("-var=host=two", "-destroy"), {})

    def test_only_a_proved_change_is_an_error(self):
        known = 'terraform_data.db["a"].input.host'
        proved = {"known": known, "encoded": f"jsonencode([{known}])", "generated": "random_password.p.result"}
        doubted = {"unknown": HOST, "lossy": f"length({known})", "compared": f'{known} == "x" ? "a" : "b"'}
        text = DATABASES + block('resource "random_password" "p"', "length = 20", "keepers = { a = var.host }")
        self.start(text + "".join(item(*pair) for pair in (proved | doubted).items()) +
                   item("ignored", known, "lifecycle { ignore_changes = [secret_wo] }"))
        self.assertEqual(set(self.warnings("-var=host=two")), {f"safe_item.{name}" for name in proved | doubted})
        self.assertEqual(self.errors, {f"safe_item.{name}" for name in proved})
        self.refused("write-only-stale", "apply", "-auto-approve", "-var=host=two")
        self.apply("-var=host=two", "-var=revision=2")

    def test_only_partners_of_a_generated_secret_are_an_error(self):
        new = "ephemeral.random_password.p.result"
        self.start(DATABASES + 'variable "n" { default = 1 }\nephemeral "random_password" "p" { length = 20 }\n' +
                   "".join(item(name, new, "count = var.n", f'label = "{name}${{count.index}}"')
                           for name in ("role", "store")) +
                   item("other", f'var.n > 5 ? {new} : "fixed"', 'label = "other"'))
        self.says("plan -var=n=2", "[secret-diverges]")
        self.assertNotIn("safe_item.other", self.says(
            "plan -replace=safe_item.role[0]", "raise `secret_wo_version` of `safe_item.store[0]`", code=1
        ).partition("error:")[2])
        self.assertNotIn("secret-diverges", self.says("plan -replace=safe_item.role[0] -var=revision=2"))

    def test_a_target_cannot_leave_out_a_partner(self):
        new = "random_password.p.result"
        self.start(DATABASES + block('resource "random_password" "p"', "length = 20", "keepers = { a = var.host }") +
                   item("role", new) + item("store", new))
        options = ("apply", "-auto-approve", "-var=host=two", "-var=revision=2")
        self.refused("write-only-stale", *options, "-target=safe_item.role")
        self.pravoc(*options)

    def test_a_variable_that_a_stored_argument_also_gets(self):
        self.start(DATABASES + block('variable "word"', "sensitive = true", 'default = "first"') +
                   block('resource "safe_item" "role"', "label = var.word") + item("store", "var.word") +
                   item("other", '"fixed"'))
        self.assertEqual(set(self.warnings("-var=word=second")), {"safe_item.store"})
        self.assertEqual(self.errors, {"safe_item.store"})
        self.assertEqual(self.warnings("-var=word=second", "-var=revision=2"), {})

    def test_a_replacement_sends_a_variable_again(self):
        self.environment["TF_VAR_word"] = "first"
        self.start(DATABASES + 'variable "word" { ephemeral = true }\n' + item("a", "var.word") + item("b", "var.word"))
        self.assertEqual((set(self.warnings("-replace=safe_item.a")), self.errors), ({"safe_item.b"}, set()))
        self.write("new.tf", item("c", "var.word"))
        self.assertEqual(self.warnings(), {})

    def test_only_the_instance_that_reads_the_change(self):
        values = {"each": "each.value.output.host", "key": "terraform_data.db[lower(each.key)].input.host",
                  "loop": "{ for k, db in terraform_data.db : k => db.output.host }[each.key]"}
        self.start(DATABASES + "".join(item(*pair, "for_each = terraform_data.db") for pair in values.items()))
        self.assertEqual(set(self.warnings("-var=host=two")), {f'safe_item.{name}["a"]' for name in values})

    def test_a_module_that_the_plan_leaves_out(self):
        call = block('module "m"', 'source = "./m"', "for_each = terraform_data.db", "in = each.value.output.host")
        self.start({"main.tf": DATABASES + call, "m/main.tf": DATABASES + MODULE + item("login", "var.in")})
        self.assertEqual(set(self.warnings("-var=host=two", "-target=terraform_data.db")),
                         {'module.m["a"].safe_item.login'})

    def test_a_removed_instance(self):
        text = (DATABASES + 'variable "n" { default = 2 }\n'
                + block('resource "terraform_data" "c"', "count = var.n")
                + block('resource "terraform_data" "e"', 'for_each = toset(slice(["a", "b"], 0, var.n))')
                + block('module "m"', 'source = "./m"', "count = var.n"))
        stale = ["terraform_data.c[*].id", "[for e in terraform_data.e : e.id]", "module.m[*].host",
                 'try(terraform_data.c[1].id, "")', "keys(terraform_data.e)", "length(terraform_data.c)",
                 'var.n > 1 ? terraform_data.c[1].id : "external"']
        same = ["terraform_data.c[0].id", "each.key", "each.value.id", "module.m[0].host",
                "{ for k, e in terraform_data.e : k => e.id }[each.key]", "(terraform_data.c[*].id)[0]"]
        text += "".join(item(f"i{i}", f"jsonencode({value})", "for_each = terraform_data.e")
                        for i, value in enumerate(stale + same))
        self.start({"main.tf": text, "m/main.tf": DATABASES + f'output "host" {{ value = {HOST} }}\n'})
        self.assertEqual(set(self.warnings("-var=n=1")), {f'safe_item.i{i}["a"]' for i in range(len(stale))})

    def test_every_view_names_the_version(self):
        self.start(DATABASES + f"locals {{ url = {HOST} }}\n" + item("login", "local.url", "label = var.host"))
        message = "`secret_wo` of `safe_item.login` keeps its old value unless `secret_wo_version` is raised"
        self.says("plan -var=host=two -out=saved", message, "through `local.url`")
        self.says("show saved", message)
        for page in ("-markdown", "-html"):
            self.says(f"show {page} saved", "[write-only-stale]")
        self.says("plan -var=host=two -incremental", message)
        self.says("plan -var=host=two -target=terraform_data.db", message, "leaves the object out")

    def test_a_nested_argument_without_a_version(self):
        self.start(DATABASES + block('resource "safe_item" "login"', block("entry", f"key_wo = {HOST}")))
        self.says("plan -var=host=two", "`entry.key_wo` of `safe_item.login`", "is updated or replaced")
        self.assertEqual(self.warnings("-var=host=two", "-replace=safe_item.login"), {})

    def test_the_output_of_another_root(self):
        self.write("db/main.tf", DATABASES + f'output "host" {{ value = {HOST} }}\noutput "port" {{ value = 1 }}\n')
        self.apply(cwd="db")
        self.start(DATABASES + block('data "terraform_remote_state" "db"', 'backend = "local"',
                                     'config = { path = "db/terraform.tfstate" }')
                   + "".join(item(name, f"data.terraform_remote_state.db.outputs.{name}") for name in ("host", "port")))
        self.assertEqual(self.warnings(), {})
        self.apply("-var=host=two", cwd="db")
        self.assertEqual(set(self.warnings()), {"safe_item.host"})

    def test_a_specification(self):
        self.start({"main.cue": SPECIFICATION % ("one", 1)})
        for host, version, warns in (("one", 1, False), ("two", 1, True), ("two", 2, False)):
            self.write("main.cue", SPECIFICATION % (host, version))
            self.assertEqual("[write-only-stale]" in self.says("plan"), warns)

    def test_a_generator_of_any_type(self):
        command = block('ephemeral "local_command" "new"', 'command = "date"')
        self.start(DATABASES + command + "".join(item(name, "ephemeral.local_command.new.stdout") for name in "xy"))
        self.assertEqual(self.warnings(code="secret-diverges"), {})
        self.assertIn("may generate", self.warnings("-replace=safe_item.x", code="secret-diverges")["safe_item.x"])

    def test_a_single_recipient_of_a_repeated_generator(self):
        self.start(DATABASES + block('ephemeral "random_password" "p"', "count = 2", "length = 20")
                   + item("each", "ephemeral.random_password.p[count.index].result", "count = 2")
                   + item("one", "ephemeral.random_password.p[0].result"))
        for replaced, warns in ((["one"], True), (["each[0]", "each[1]"], True), (["each[1]"], False)):
            options = [f"-replace=safe_item.{name}" for name in replaced]
            self.assertEqual(bool(self.warnings(*options, code="secret-diverges")), warns)


@needs("vault")
class InVault(WarningCase):
    providers = ("vault",)

    def setUp(self):
        super().setUp()
        self.vault = self.enterContext(servers.Vault())
        self.environment |= self.vault.variables()

    @staticmethod
    def secret(name, value, version="1"):
        return block(f'resource "vault_kv_secret_v2" "{name}"', 'mount = "secret"', f'name = "{name}"',
                     f"data_json_wo = jsonencode({{ host = {value} }})", f"data_json_wo_version = {version}")

    def test_raising_the_version_sends_the_new_host(self):
        self.start(DATABASES + self.secret("login", HOST, "var.revision"))
        for revision, stored in ((1, "one"), (2, "two")):
            output = self.says(f"apply -auto-approve -var=host=two -var=revision={revision}")
            self.assertEqual("`data_json_wo_version` is raised" in output, revision == 1)
            self.assertEqual(self.vault.call("GET", "secret/data/login")["data"]["data"], {"host": stored})

    def test_the_mark_of_a_write_only_value_is_no_change(self):
        self.start(self.secret("login", '"plain"'))
        self.write(self.secret("login", 'sensitive("plain")'))
        self.says("plan", "No changes")

    def test_a_generated_secret_that_is_read_back(self):
        self.start(DATABASES + 'ephemeral "random_password" "p" { length = 20 }\n'
                   + self.secret("store", "ephemeral.random_password.p.result", "var.revision")
                   + block('ephemeral "vault_kv_secret_v2" "store"', 'mount = "secret"',
                           "name = vault_kv_secret_v2.store.name")
                   + self.secret("x", "ephemeral.vault_kv_secret_v2.store.data.host"))
        self.refused("write-only-stale", "apply", "-auto-approve", "-var=revision=2")

    def test_a_secret_that_is_read_back(self):
        for link in ('name = vault_kv_secret_v2.store.name', 'name = "store"\ndepends_on = [vault_kv_secret_v2.store]'):
            self.start(DATABASES + self.secret("store", "var.host", "var.revision")
                       + block('ephemeral "vault_kv_secret_v2" "store"', 'mount = "secret"', link)
                       + "".join(self.secret(name, "ephemeral.vault_kv_secret_v2.store.data.host") for name in "xy"))
            self.assertEqual(set(self.warnings("-var=revision=2")), {"vault_kv_secret_v2.x", "vault_kv_secret_v2.y"})
            self.assertEqual(self.errors, set())
            self.assertEqual(self.warnings("-replace=vault_kv_secret_v2.x", code="secret-diverges"), {})


if __name__ == "__main__":
    unittest.main()

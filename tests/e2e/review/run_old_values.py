#!/usr/bin/env python3
"""What the state records of hidden values, the weaker rule without that record, and the list of sources."""
import json
import unittest

from harness import ProjectCase, block
from plans import data

SECRET = "mormat glacier"
PASSWORD = 'variable "db_password" {}\n'
SPECIFICATION = 'package app\nimport "pravo.dev/providers/terraform.io/builtin/terraform"\n$tf: terraform.#Provider\n'


class Reviewed(ProjectCase):
    def setUp(self):
        super().setUp()
        self.environment["TF_VAR_db_password"] = SECRET

    def comment(self, *arguments, **options):
        self.pravoc("plan", "-out=saved", *arguments, **options)
        text = self.out("show", "-markdown", "saved")
        self.assertNotIn("mormat", text + self.out("show", "-html", "saved"))
        return text


class Records(Reviewed):
    def test_a_record_has_only_what_the_review_shows(self):
        self.write(PASSWORD + data("a", 'input = "as ${var.db_password}"') + data("b", 'input = "plain"'))
        self.apply()
        self.assertEqual([json.loads(self.instances(name)[0]["pravo_hidden"]) for name in "ab"],
                         [{"input": "as (withheld)"}, {}])

    def test_it_follows_a_move_and_an_ignored_change(self):
        self.write(PASSWORD + data("a", "input = var.db_password"))
        self.apply()
        self.write(data("b", 'input = "other"', block("lifecycle", "ignore_changes = [input]")) +
                   block("moved", "from = terraform_data.a", "to = terraform_data.b"))
        self.apply()
        self.write("")
        self.assertIn("terraform_data.b", self.comment())

    def test_a_copy_of_an_ignored_argument(self):
        self.write(PASSWORD + data("a", 'input = "as ${var.db_password}"', "lifecycle { ignore_changes = [input] }"))
        self.apply()
        self.write("b.tf", data("b", "input = terraform_data.a.output"))
        self.assertIn("terraform_data.b", self.comment(TF_VAR_db_password="rotated since"))

    def test_a_copy_that_only_the_apply_computes(self):
        self.write(PASSWORD + data("b", "input = var.db_password") +
                   data("c", "input = base64gzip(terraform_data.b.output)"))
        self.apply()
        self.write("")
        self.assertNotIn("H4sI", self.comment())

    def test_a_declared_secret_that_is_read_back(self):
        self.write('variable "db_password" { sensitive = true }\n' + data("a", "input = data.local_file.f.content") +
                   block('resource "local_file" "f"', 'filename = "f"', 'content = "as ${var.db_password}"') +
                   block('data "local_file" "f"', "filename = local_file.f.filename"))
        self.apply()
        for option in ("-destroy", "-replace=terraform_data.a", "-var=db_password=mormat-rotated"):
            self.assertIn("terraform_data.a", self.comment(option))

    def test_short_secrets_in_computed_attributes_and_keys(self):
        self.write(PASSWORD + data("a", "input = { (var.db_password) = 1 }") +
                   block('resource "random_pet" "p"', 'prefix = sensitive("mormat")'))
        self.apply(TF_VAR_db_password="mormat")
        self.write("")
        self.assertIn("2 to destroy", self.comment())

    def test_a_secret_that_is_named_after_its_apply(self):
        self.write('variable "x" { default = "mormat" }\n' + data("a", 'input = "as ${var.x}"'))
        self.apply()
        self.write("pravoc.hcl", 'secret_names = ["x"]\n')
        self.comment("-destroy")
        self.comment("-var=x=rotated")
        self.apply()
        self.write("")
        self.assertIn("as (withheld 1)", self.comment())

    def test_a_declared_secret_hides_no_equal_argument_elsewhere(self):
        text = data("a", 'input = sensitive("production")') + data("b", 'triggers_replace = "%s"')
        self.write(text % "in production")
        self.apply()
        self.write(text % "retired")
        self.assertIn('"in production" -> "retired"', self.comment())

    def test_a_template_that_only_the_apply_completes(self):
        self.write({"t.tpl": "former line\nenter ${p}\nat ${id}\n", "main.tf": PASSWORD + data("first") + data(
            "a", 'input = base64encode(templatefile("t.tpl", { p = var.db_password, id = terraform_data.first.id }))')})
        self.apply()
        self.write("")
        self.assertRegex(self.comment(), r"former line\s+-? *enter \(withheld 1\)")

    def test_a_root_with_only_outputs(self):
        self.write(PASSWORD + block('output "o"', "value = var.db_password") + block('output "p"', 'value = "Blue42"'))
        self.apply()
        self.write("")
        self.assertIn("Blue42", self.comment())

    def test_a_guess_hides_no_equal_text_elsewhere(self):
        text = data("a", 'input = file("read-secrets.json")') + data(
            "b", 'input = jsonencode({ Version = "2012-10-17", Action = "%s" })')
        self.write({"read-secrets.json": '{\n  "Version": "2012-10-17"\n}\n', "main.tf": text % "former"})
        self.apply()
        self.write(text % "latter")
        self.assertIn('"former" -> "latter"', self.comment())
        self.assertNotIn("<details>", self.comment())


class WithoutRecord(Reviewed):
    def apply_as_terraform(self, text):
        self.write(text)
        self.apply()
        state = self.state()
        for resource in state["resources"]:
            del resource["instances"][0]["pravo_hidden"]
        for output in state["outputs"].values():
            del output["pravo_hidden"]
        self.write("terraform.tfstate", json.dumps(state, indent=2) + "\n")

    def test_both_sides_of_a_secret_are_hidden(self):
        text = PASSWORD + data("a", 'input = { a = var.db_password, b = "%s" }')
        self.apply_as_terraform(text % "former")
        self.write(text % "latter")
        self.assertIn('"former" -> "latter"', self.comment(TF_VAR_db_password="mormat rotated"))

    def test_a_key_and_an_output_that_are_renamed_with_a_rotation(self):
        text = PASSWORD + data("a", 'input = { NAME = "as ${var.db_password}" }') + block(
            'output "NAME"', 'value = "to ${var.db_password}"')
        self.apply_as_terraform(text.replace("NAME", "x"))
        self.write(text.replace("NAME", "y"))
        self.assertIn("to (withheld", self.comment(TF_VAR_db_password="rotated since"))

    def test_a_password_that_is_deleted_with_its_variable(self):
        self.environment["TF_VAR_db_password"] = "mormat&7"
        self.apply_as_terraform(PASSWORD + data("a", 'input = [var.db_password, "former2"]'))
        self.write(data("a", 'input = ["latter"]'))
        self.assertIn("former2", self.comment())

    def test_an_output_that_a_targeted_apply_has_skipped(self):
        text = PASSWORD + data("a", "input = %d") + block('output "%s"', "value = var.db_password")
        self.apply_as_terraform(text % (1, "x"))
        self.write(text % (2, "x"))
        self.apply("-target=terraform_data.a")
        self.write(text % (2, "y"))
        self.assertIn("(withheld", self.comment(TF_VAR_db_password="rotated since"))

    def test_a_destroy_shows_only_what_identifies_the_object(self):
        self.apply_as_terraform(PASSWORD + data("a", "input = { endpoint = var.db_password }"))
        self.write("")
        self.assertRegex(self.comment(), r"(?s)id += \"[0-9a-f-]{36}.*1 as old values")

    def test_the_next_change_records_all_objects(self):
        self.apply_as_terraform(data("a", 'input = "former value"'))
        before = self.state_text()
        self.apply()
        self.assertEqual(self.state_text(), before)
        self.write("b.tf", data("b"))
        self.apply()
        self.write("")
        self.assertIn("former value", self.comment())


class OwnSecrets(Reviewed):
    """A set of blocks is marked as a whole, because each block has the sensitive attribute `secret`."""
    plugins = {"ledger": "PRAVOC_PROVIDER"}
    in_process = True

    def write_blocks(self, *lines, type="ledger_blocks"):
        self.write(block(f'resource "{type}" "a"', 'label = "a"', *lines))
        (self.path / "objects").mkdir()
        self.pravoc("init")

    def test_the_attribute_names_of_a_marked_set_hide_no_other_block(self):
        self.write_blocks('set_block { secret = "mormat-set" }', 'single_block { pinned = "in plain view" }')
        self.assertIn("in plain view", self.comment())
        self.assertIn("in plain view", self.out("plan"))

    def test_a_map_key_inside_a_marked_set_is_a_secret_of_its_object(self):
        # The provider repeats each `text` in `derived`.
        self.write_blocks(
            'set_attr = [{ text = "x", secret = "mormat-set", map_attr = { the-own-key = { text = "y" } } }]',
            'list_block { text = "the-own-key" }', 'list_block { text = "another-key" }', type="ledger_tree")
        self.apply()
        comment = self.comment("-destroy")
        self.assertNotIn("derived for the-own-key", comment)
        self.assertIn("derived for another-key", comment)

    def test_the_keys_of_a_value_without_a_schema_stay_hidden(self):
        self.write(data("a", 'input = sensitive({ "mormat-key" = true })'))
        self.apply()
        self.assertNotIn("mormat", self.out("plan", "-destroy"))
        self.comment("-destroy")

    def test_a_saved_plan_and_a_direct_apply_record_the_same_copies(self):
        records = []
        for is_saved in (True, False):
            self.fresh_directory()
            # The provider derives `chosen` from `text` in both blocks. The plan of an update knows the results.
            self.write_blocks('set_block { text = "shared-text" }', 'single_block { text = "shared-text" }')
            self.apply()
            self.write(self.read("main.tf").replace('label = "a"', 'label = "a"\n  setting = 1'))
            if is_saved:
                self.pravoc("plan", "-out=saved")
            self.apply(*["saved"] * is_saved)
            records.append(self.instances("a")[0]["pravo_hidden"])
        self.assertIn("(withheld)", records[0])
        self.assertEqual(records[0], records[1])


class Sources(Reviewed):
    def test_a_preview_hides_each_kind_of_guess_in_both_languages(self):
        self.write({
            "tf/secrets.auto.tfvars": 'a = "mormat-file"\n', "tf/terraform.tfvars": 'b = "mormat-use"\n',
            "tf/main.tf": PASSWORD + 'variable "a" {}\nvariable "b" {}\n' + data(
                "a", 'input = ["file ${var.a}", "use ${var.b}", "name ${var.db_password}", { password = var.b }]'),
            "cue/secrets.yaml": "a: mormat-file\n", "cue/main.cue": "@extern(embed)\n" + SPECIFICATION + (
                '_f: _ @embed(file=secrets.yaml)\n_b: "mormat-use"\n_db_password: "mormat-name"\n'
                "a: $tf.#Resource.terraform_data & "
                '{input: ["file \\(_f.a)", "use \\(_b)", "name \\(_db_password)", {password: _b}]}\n')})
        comment = self.out("plan", "-markdown", "-out=saved", "./...")
        for word in ("file", "use", "name"):
            self.assertEqual(comment.count(f'"{word} (withheld'), 2, comment)
        self.assertNotIn("mormat", comment + self.read("saved") + self.says("plan -json ./..."))

    def test_a_variable_that_is_used_as_a_secret(self):
        self.write({"terraform.tfvars": f'mail = "{SECRET}"\n', "m/main.tf": 'variable "v" { sensitive = true }\n'})
        for use in (data("b", "input = { password = var.mail }"), block('module "m"', 'source = "./m"', "v = var.mail"),
                    data("b", "input = { password = one(compact(flatten([var.mail]))) }")):
            self.write('variable "mail" {}\n' + data("a", 'input = "relay ${var.mail}"') + use)
            self.assertRegex(self.comment(), r"(?s)relay \(withheld 1\).*Taken for secrets: .*`mail`")

    def test_the_settings_correct_each_guess_that_a_review_names(self):
        self.write({"REVISION": "release-candidate\n", "secrets.auto.tfvars": 'tier = "platinum"\n', "main.tf": (
            f'variable "page_token" {{ default = "first-page" }}\nvariable "tier" {{}}\nlocals {{ x = "{SECRET}" }}\n' +
            data("a", 'input = [var.page_token, trimspace(file("REVISION")), var.tier, local.x]')),
            "pravoc.hcl": 'secret_names = ["x"]\n'})
        self.assertIn("`REVISION`, `page_token`, `secrets.auto.tfvars`", self.comment())
        self.write("pravoc.hcl",
                   'secret_names = ["x"]\npublic_names = ["REVISION", "page_token", "secrets.auto.tfvars"]')
        self.assertRegex(self.comment(), "(?s)first-page.*release-candidate.*platinum")

    def test_only_the_guesses_that_reach_a_change_are_named(self):
        self.write(PASSWORD + 'variable "api_token" { default = "mormat" }\n' + data("a", "input = var.api_token"))
        self.apply()
        self.write("b.tf", data("b", "input = var.db_password"))
        self.assertIn("Taken for secrets: `db_password`.", self.comment())

    def test_a_number_of_tokens_and_the_columns_of_a_table(self):
        self.write({"users.csv": f"name,password\nalice,{SECRET}\n", "main.tf": data(
            "a", 'input = [{ name = "MAX_TOKENS", value = "4096" }, csvdecode(file("users.csv")), file("users.csv")]')})
        self.assertRegex(self.comment(), "(?s)4096.*alice")

    def test_a_secret_key_in_a_summary(self):
        self.write(data("a", "for_each = toset([nonsensitive(var.db_password)])") +
                   'variable "db_password" { sensitive = true }')
        self.comment()
        self.assertIn('terraform_data.a["..."]', self.out("show", "-summary", "saved"))

    def test_no_setting_shows_a_declared_secret(self):
        self.write({"pravoc.hcl": 'public_names = ["db_password", "output"]\n',
                    "main.tf": 'variable "db_password" { sensitive = true }\n' + data("a", "input = var.db_password")})
        self.apply()
        self.write("b.tf", data("b", "input = terraform_data.a.output"))
        self.assertIn("terraform_data.b", self.comment())

    def test_the_settings_correct_a_specification(self):
        self.write({"pravoc.hcl": 'secret_names = ["_x"]\n', "main.cue": SPECIFICATION + (
            f'_page_token: "first-page"\n_x: "{SECRET}"\n'
            'a: $tf.#Resource.terraform_data & {input: ["at \\(_page_token)", "as \\(_x)"]}\n')})
        self.assertNotIn("first-page", self.comment())
        self.assertIn("Taken for secrets: `_page_token`", self.comment())
        self.write("pravoc.hcl", 'secret_names = ["_x"]\npublic_names = ["_page_token"]\n')
        self.assertIn("at first-page", self.comment())

    def test_a_tag_and_a_list_of_keys(self):
        self.write("main.cue", SPECIFICATION + '_x: string @tag(api_token)\n_api_keys: ["mormat-key"]\n'
                   'a: $tf.#Resource.terraform_data & {input: ["as \\(_x)", _api_keys[0]]}\n')
        self.assertIn("`api_token`", self.comment("-t", "api_token=mormat-tag"))

    def test_the_id_of_an_import(self):
        self.write(PASSWORD + data("a") + block("import", "to = terraform_data.a", 'id = "app/${var.db_password}"'))
        self.assertIn("terraform_data.a", self.comment())
        self.assertNotIn("mormat", self.out("show", "-summary", "saved"))

    def test_a_secret_that_a_root_passes_on(self):
        def reader(name):
            return block('data "terraform_remote_state" "up"', 'backend = "local"',
                         f'config = {{ path = "../{name}/terraform.tfstate" }}') + (
                "locals { up = data.terraform_remote_state.up.outputs }\n")

        self.write({"c/main.tf": reader("b") + data("a", "input = local.up.o"),
                    "b/m/main.tf": 'variable "v" {}\noutput "a" { value = var.v.a }\n',
                    "a/main.tf": 'variable "p" { sensitive = true }\noutput "host" { value = "h" }\n' +
                    block('output "p"', "value = var.p", "sensitive = true")})
        for value in ("urlencode(A)", "length(B) > 1 ? A : null", '{ for k in ["a"] : k => A }', "module.m.a",
                      "merge({ a = A }, { b = B }).a", "[{ a = A, b = B }][*].a", "[A, sha256(B)]"):
            for first, second in (("p", "host"), ("host", "p")):
                text = block('output "o"', f"value = {value}") + block('module "m"', 'source = "./m"', "v = {a=A, b=B}")
                self.write("b/main.tf", reader("a") + text.replace("A", f"local.up.{first}").replace(
                    "B", f"local.up.{second}"))
                self.assertEqual("c/main.tf" in self.says("check -compact ./..."), first == "p", value)

    def test_a_message_keeps_the_words_of_an_ephemeral_resource(self):
        self.write("main.cue", 'package shop\nimport "pravo.dev/providers/hashicorp/vault"\n$v: vault.#Provider\n'
                   'login: $v.#Ephemeral.vault_kv_secret_v2 & {mount: "secret", name: "orders"}\n' + "".join(
                       f'{name}: $v.#Resource.vault_kv_secret_v2 & {{mount: "apps", name: "shared"}}\n'
                       for name in ("orders", "billing")))
        self.assertNotIn("...", self.says("check -compact", "`orders` and `billing`", code=None))


if __name__ == "__main__":
    unittest.main()

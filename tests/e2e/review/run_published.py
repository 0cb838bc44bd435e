#!/usr/bin/env python3
"""What reviews and findings withhold, and what they keep."""
import itertools
import json
import re
import unittest

from harness import ProjectCase, block
from plans import data

SECRET = "marmot-glacier-quilt"
PASSWORD = 'variable "db_password" {}\n'
READER = block('data "terraform_remote_state" "up"', 'backend = "local"', 'config = { path = "up/terraform.tfstate" }')
OUTPUTS = "data.terraform_remote_state.up.outputs"
ECHO = ('variable "one" { sensitive = true }\nvariable "two" { sensitive = true }\n' +
        block('data "null_data_source" "echo"', "inputs = { one = var.one, two = var.two }"))
UNMARKED = {f"var.{name}": f"data.null_data_source.echo.outputs.{name}" for name in ("one", "two")}


class Published(ProjectCase):
    def setUp(self):
        super().setUp()
        self.environment["TF_VAR_db_password"] = SECRET

    def comment(self, *arguments, **options):
        self.pravoc("plan", "-out=saved", *arguments, **options)
        text = self.out("show", "-markdown", "saved")
        self.assertNotIn("marmot", (text + self.out("show", "-html", "saved")).lower())
        return text

    def test_a_guess_changes_only_what_is_shown(self):
        self.write(PASSWORD + data("a", 'input = [issensitive(var.db_password), "pg://u:${var.db_password}@db"]') +
                   'output "o" { value = var.db_password }')
        comment = self.comment()
        for text in ('"pg://u:(withheld 1)@db"', "2 as likely secrets"):
            self.assertIn(text, comment)
        self.assertNotIn(SECRET, self.out("show", "saved"))
        self.assertIn(SECRET, self.out("show", "-show-sensitive", "saved"))
        self.pravoc("apply", "saved")
        self.assertEqual(self.instances("a")[0]["sensitive_attributes"], [])
        self.assertIs(self.instances("a")[0]["attributes"]["input"]["value"][0], False)
        self.comment("-destroy")

    def test_the_neighbour_in_a_document_keeps_its_old_value(self):
        text = PASSWORD + data("a", 'input = jsonencode([{ image = "shop:%d", env = [{ value = var.db_password }] }])')
        self.write(text % 1)
        self.apply()
        self.write(text % 2)
        self.assertIn('"shop:1" -> "shop:2"', self.comment())
        self.assertIn('"(withheld 1)" -> "(withheld 2)"', self.comment(TF_VAR_db_password=SECRET + "s"))

    def test_an_edit_of_an_encoded_script(self):
        text = PASSWORD + data("a", r'input = base64encode("set -e\nrun app:v%d\nenter ${var.db_password}\n")')
        self.write(text % 1)
        self.apply()
        self.write(text % 2)
        self.assertRegex(self.comment(TF_VAR_db_password=SECRET + "s"), r"(?s)- +run app:v1.*\+ +run app:v2")

    def test_secrets_in_files(self):
        self.write(data("a", 'input = file("app.conf")'))
        for text in ("SECRET_KEY_BASE=%s", "MAIL_KEY=%s-9f3k2j1h", "DSN=app:%s@tcp(db)/x", "password: |\n  %s",
                     "passwords:\n- one\n- %s", "<password>%s</password>", "- name: API_TOKEN\n  value: %s",
                     "Authorization: Bearer %s", "app --password %s", "curl -u admin:%s", "USER a PASSWORD '%s'"):
            self.write("app.conf", text % SECRET + "\nlevel: verbose\n")
            self.assertIn("level: verbose", self.comment(), text)
        self.write(data("a", f'input = ["--password", "{SECRET}", "--level", "verbose"]'))
        self.assertIn("verbose", self.comment())

    def test_a_secret_file_that_changes_as_its_reader_goes(self):
        for source in ('locals { s = trimspace(file("token.txt")) }\n',
                       'data "local_file" "f" { filename = "token.txt" }\nlocals { s = data.local_file.f.content }\n'):
            self.write({"token.txt": SECRET, "main.tf": source + data("a", 'input = "enter ${local.s}"')})
            self.comment()
            self.apply()
            self.write({"token.txt": "another", "main.tf": source})
            self.assertNotIn("adds to the state", self.comment())
            self.apply()

    def test_a_password_that_is_deleted_with_its_variable(self):
        for password in ("Marmot26", "Marmot_Prod_2024!", "Marmot.2025", "marmot2", "marmot-db-2024", "mar&marmot"):
            self.write(PASSWORD + data("a", 'input = [var.db_password, "production-database on t3.micro"]'))
            self.apply(TF_VAR_db_password=password)
            self.write("")
            self.assertIn("production-database on t3.micro", self.comment())

    def test_what_is_removed_beside_an_unchanged_secret(self):
        text = PASSWORD + data("a", r'triggers_replace = ["pg://u:${var.db_password}@db%s", '
                                    r'"set -e\n%senter ${var.db_password}\n"]')
        self.write(text % ("?sslmode=require", r"ufw enable\n"))
        self.apply()
        self.write(text % ("", ""))
        self.assertRegex(self.comment(), r"(?s)u:\(withheld 1\)@db\?sslmode=require.*ufw enable")
        self.assertNotIn("withheld 2", self.comment())
        self.assertIn("ufw", self.comment(TF_VAR_db_password="rotated"))

    def test_an_old_password_that_extends_a_public_word(self):
        self.write(PASSWORD + data("a", 'input = ["admin", var.db_password]'))
        self.apply(TF_VAR_db_password="admin123")
        self.assertNotIn("admin123", self.comment())

    def test_no_digest_lets_a_reader_try_passwords(self):
        for variable in (PASSWORD, 'variable "db_password" { sensitive = true }\n'):
            self.write(variable + block('resource "local_file" "a"', 'filename = "a"',
                                        'content = "p ${var.db_password}"'))
            self.apply()
            self.assertNotRegex(self.comment("-replace=local_file.a"), "[0-9a-f]{32}")

    def test_a_destroy_lists_no_empty_string(self):
        self.write(data("a", 'input = ""'))
        self.apply()
        self.write(data("a"))
        self.assertIn('"" -> null', self.comment())
        self.assertNotIn('""', self.comment("-destroy"))

    def test_nonsensitive_corrects_a_guess(self):
        text = 'variable "page_token" { default = "first-page" }\n' + data("a", "input = { token = %s }")
        self.write(text % "var.page_token")
        self.assertNotIn("first-page", self.comment())
        self.write(text % "nonsensitive(var.page_token)")
        self.assertNotIn("withheld", self.comment())

    def test_settings_and_ids_are_shown(self):
        values = {"http_tokens": "optional", "subnet_key": "subnet-0a1b2c3d4e5f", "commit": "9fceb02d0ae5" * 3 + "98e9",
                  "secrets": [{"name": "DB", "valueFrom": "arn:aws:ssm:eu-west-1:1:parameter/db"}],
                  "attached": "AmazonEC2ContainerRegistryReadOnly", "script": "TOKEN=$(curl meta)\nrun $TOKEN\n"}
        self.write(f"locals {{ all = {json.dumps(values)} }}\n" + data("a", "input = local.all"))
        self.assertNotIn("withheld", self.comment())

    def test_an_unread_sensitive_output_hides_no_old_value(self):
        text = READER + data("a", f'input = [{OUTPUTS}.vpc, "%s reader"]') + data("b", 'input = "%s other"')
        self.write({"up/main.tf": 'output "vpc" { value = "main network" }\n', "main.tf": text % ("former", "former")})
        self.apply(cwd="up")
        self.apply()
        self.write(text % ("new", "new"))
        self.assertNotIn("withheld", self.comment())
        self.write("up/more.tf", block('output "o"', f'value = "{SECRET}"', "sensitive = true"))
        self.apply(cwd="up")
        self.assertNotIn("withheld", self.comment())

    def test_only_added_secrets_are_listed(self):
        self.write(data("a", 'input = sensitive("one")'))
        self.apply()
        self.write("b.tf", data("b", 'input = sensitive("two")'))
        self.assertRegex(self.comment(), r"adds to the state \(1\).*\n\n- `terraform_data.b.input`")

    def test_a_stored_copy_has_an_index_in_a_list_but_not_in_a_set(self):
        one, two = UNMARKED.values()
        self.write(ECHO +
                   data("a", f'input = {{ list = ["middle", {one}], set = toset(["middle", {one}, {two}]),'
                             f' blocks = [toset([{{ v = "middle" }}, {{ v = {two} }}])] }}'))
        expected = [(".input.blocks[0][*].v", "var.two"), (".input.list[1]", "var.one"),
                    (".input.set[*]", "var.one"), (".input.set[*]", "var.two")]
        for first, second in ("az", "za"):
            comment = self.comment(f"-var=one={first}-{SECRET}", f"-var=two={second}-{SECRET}")
            self.assertEqual(re.findall(r"`terraform_data\.a(.*)`: `contains (.*)`", comment), expected)
            audited = json.loads(self.out("audit", "-json", "saved"))["secrets"]
            self.assertEqual([(each["path"], each["copy_of"]) for each in audited
                              if each["address"] == "terraform_data.a"], expected)

    def test_secrets_that_join_and_leave_a_set(self):
        subsets = [set(each) for size in range(3) for each in itertools.combinations(UNMARKED, size)]
        self.environment.update(TF_VAR_one=f"a-{SECRET}", TF_VAR_two=f"z-{SECRET}")
        before = set()
        for step, after in enumerate(itertools.chain(*itertools.product(subsets, repeat=2))):
            elements = ", ".join([f'"middle {step}"', *(UNMARKED[name] for name in after)])
            self.write(ECHO + data("a", f"triggers_replace = toset([{elements}])"))
            added = re.findall(r"`terraform_data\.a.*`: `contains (.*)`", self.comment())
            self.assertEqual(added, sorted(after - before), (before, after))
            audited = json.loads(self.out("audit", "-json", "saved"))["secrets"]
            self.assertCountEqual([each["copy_of"] for each in audited if each["address"] == "terraform_data.a"],
                                  before | after, (before, after))
            self.pravoc("apply", "saved")
            before = after

    def test_every_failure_gives_a_comment(self):
        text = PASSWORD + data("a", "triggers_replace = %s", block("lifecycle", "prevent_destroy = true"))
        self.write(text % 1)
        self.apply()
        policy = '@pravo(policy)\nresource_changes: [...{change: after: input: null}]\n'
        for files, error in (({"main.tf": text % 2}, r"main.tf:\d: .*\[prevent-destroy\]"),
                             ({"main.tf": text % "var.absent"}, r"main.tf:3: .*\[undeclared-variable\]"),
                             ({"main.tf": text % 1 + data("b", "input = var.db_password"), "policy/p.cue": policy},
                              r"policy/p.cue:2: .*\[policy-refused\]")):
            self.write(files)
            self.assertRegex(self.comment(code=1), error)
            self.assertRegex(self.out("plan", "-markdown", "./...", code=1), error)
            for form in ("-no-color", "-summary", "-html"):
                self.assertRegex(self.says(f"show {form} saved"), error)
            self.refused("plan-incomplete", "apply", "saved")

    def test_a_refused_plan_is_encrypted_too(self):
        self.write({"main.tf": data("a"), "policy/p.cue": "@pravo(policy)\nerrored: true\n"})
        self.says("plan -out=saved", "[policy-refused]", code=1, TF_ENCRYPTION=(
            f'key_provider "pbkdf2" "k" {{ passphrase = "{SECRET}" }}\n'
            'method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }\nstate { method = method.aes_gcm.m }\n'))
        self.assertNotIn(b"terraform_data", (self.path / "saved").read_bytes())

    def test_a_failure_overwrites_no_file(self):
        self.write({"main.tf": "invalid", "notes": "kept"})
        for name in ("notes", "new.tf", "terraform.tfstate"):
            self.pravoc("plan", f"-out={name}", code=1)
        self.assertEqual({file.name: file.read_text() for file in self.path.iterdir()},
                         {"main.tf": "invalid", "notes": "kept"})

    def test_a_message_starts_no_workflow_command(self):
        self.write(block('variable "db_password"', block(
            "validation", 'condition = var.db_password == ""', r'error_message = "no\n::add-mask::x\n ::error::y"')))
        done = self.pravoc("plan", "./...", code=1)
        self.assertIn("::add-mask::x", done.stderr)
        self.assertNotRegex(done.stdout + done.stderr, r"(?m)^\s*::")

    def test_an_error_of_check_hides_a_secret_attribute(self):
        self.write(block('variable "db"', "type = any", block(
            "validation", "condition = var.db.size > 9", "error_message = jsonencode(var.db)")))
        self.assertNotIn(SECRET, self.says("check", "validation-failed", code=1,
                                           TF_VAR_db=f'{{ size = 5, password = "{SECRET}" }}'))

    def test_no_failure_quotes_a_literal_secret(self):
        sources = ("local.password", "var.api_token", "local.env[0].value", "local.url", "local.secrets.mail",
                   f'"pg://u:{SECRET}@db"', f'{{ password = "{SECRET}" }}.password', f'"DB_PASSWORD={SECRET}1"')
        failures = ("tonumber(%s)", "{ a = 1 }[%s]", "file(%s)", "cidrhost(%s, 1)", "1 + %s", "var.m[%s]",
                    "{ for x in [1, 2] : (%s) => x }", 'lookup(var.m, "${var.n}${%s}")')
        head = block("locals", f'password = "{SECRET}"', f'url = "pg://u:{SECRET}@db"',
                     f'env = [{{ name = "DB_PASSWORD", value = "{SECRET}" }}]', f'secrets = {{ mail = "{SECRET}" }}')
        head += f'variable "api_token" {{ default = "{SECRET}" }}\n'
        head += 'variable "m" { default = { a = 1 } }\nvariable "n" { default = 1 }\n'
        for source, failure in itertools.product(sources, failures):
            with self.subTest(failure % source):
                self.write(head + data("a", "input = " + failure % source))
                self.assertNotIn("marmot", self.says("check -all", "main.tf:11", code=None))
                self.comment(code=1)

    def test_a_finding_keeps_names_and_ids(self):
        self.write({"t.tpl": "${p} ${log_level}", "main.tf": f'locals {{ password = "{SECRET}" }}\n' +
                    data("a", 'input = templatefile("t.tpl", { p = local.password })')})
        self.says("check", "log_level", code=1)
        self.write('variable "subnet_key" { default = "privat" }\n' + data(
            "a", 'for_each = toset(["subnet-0a1b2c3d4e5f"])', "input = { private = 1 }[var.subnet_key]"))
        self.says("check -compact", "`privat`", 'a["subnet-0a1b2c3d4e5f"]', code=1)

    def test_a_proof_says_that_other_roots_can_read_an_output(self):
        self.write('variable "s" { sensitive = true }\n' + block('output "o"', "value = var.s", "sensitive = true"))
        self.says("check -prove", "`terraform_remote_state` reads it without its mark")


if __name__ == "__main__":
    unittest.main()

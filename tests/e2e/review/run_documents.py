#!/usr/bin/env python3
"""What a review shows of a document around a declared secret, and of instance keys; the text of a destroy."""
import unittest

from harness import ProjectCase, block
from plans import data

VARIABLES = 'variable "word" { sensitive = true }\nvariable "host" { default = "staging.internal" }\n'
DOCUMENT = "jsonencode({ host = var.host, login = var.word })"
MOVE = "-var=host=production.internal"


class Case(ProjectCase):
    def setUp(self):
        super().setUp()
        self.environment |= {"TF_VAR_word": "mormat glacier", "PRAVO_OWN_PROVIDERS": "all"}

    def comment(self, *arguments, **options):
        self.pravoc("plan", "-out=saved", *arguments, **options)
        text = self.out("show", "-markdown", "saved")
        self.assertNotIn("mormat", text + self.out("show", "-html", "saved"))
        return text


class Documents(Case):
    def test_both_hosts_are_shown(self):
        for value in (DOCUMENT, '"pg://app:${var.word}@${var.host}"', f"{{ env = {DOCUMENT} }}",
                      'format("%s %q", var.host, var.word)', "yamlencode({ host = var.host, login = var.word })",
                      DOCUMENT.replace("var.word", "random_password.p.result")):
            self.fresh_directory()
            self.write(VARIABLES + data("a", f"triggers_replace = {value}") +
                       'resource "random_password" "p" { length = 20 }')
            self.apply()
            comment = self.comment(MOVE, "-var=word=mormat rotated")
            self.assertRegex(comment, "(?s)staging.internal.*production.internal", value)
            self.assertNotIn(self.instances("p")[0]["attributes"]["result"], comment)
            self.assertRegex(self.out("show", "saved"), "(?s)staging.internal.*production.internal")
            self.write(VARIABLES)
            self.assertIn("staging.internal", self.comment())

    def test_a_public_part_is_no_secret_elsewhere(self):
        self.write(VARIABLES + data("a", f"input = {DOCUMENT}") + data("b", "input = var.host"))
        self.apply()
        self.assertIn('output = "staging.internal"', " ".join(self.comment(MOVE).split()))

    def test_what_is_sensitive_as_a_whole_stays_hidden(self):
        module = {"m/main.tf": 'variable "whole" { sensitive = true }\nvariable "part" {}\n'
                  'output "whole" { value = var.whole }\n' +
                  block('output "part"', "value = var.part", "sensitive = true")}
        stored = block('resource "local_sensitive_file" "f"', 'filename = "f"', f"content = {DOCUMENT}")
        for value, more in (
                (f"sensitive({DOCUMENT})", ""), (f'"as ${{sensitive({DOCUMENT})}}"', ""), ("1", stored),
                (f'[sensitive({DOCUMENT}), "as ${{var.word}}"]', ""), ("local_sensitive_file.f.content", stored),
                ('jsondecode(sensitive(jsonencode({ u = "pg://app:Kw82nVx5@${var.host}" }))).u', ""),
                ("module.m.whole", block('module "m"', 'source = "./m"', f"whole = {DOCUMENT}", "part = 1")),
                ("module.m.part", block('module "m"', 'source = "./m"', f"part = {DOCUMENT}", "whole = 1"))):
            self.fresh_directory()
            self.write({**module, "main.tf": VARIABLES + data("a", f"triggers_replace = {value}") + more})
            self.pravoc("init")
            self.apply()
            self.assertNotIn(".internal", self.comment(MOVE) + self.comment("-destroy"), value)

    def test_an_old_document_without_a_record_stays_hidden(self):
        self.write(VARIABLES + data("a", f"triggers_replace = {DOCUMENT}"))
        self.apply()
        self.write("terraform.tfstate", self.read("terraform.tfstate").replace("pravo_hidden", "other"))
        self.assertNotRegex(self.comment(MOVE), "staging.internal|no longer sensitive")


class Keys(Case):
    def test_a_name_in_a_stored_login_is_no_secret(self):
        text = block('resource "local_sensitive_file" "f"', "for_each = toset([%s])", "filename = each.key",
                     "content = jsonencode({ username = each.key, password = var.word })", "lifecycle { %s }")
        self.write(VARIABLES + text % ('"ledger-service", "mailer-service"', ""))
        self.apply()
        self.write(VARIABLES + text % ('"ledger-service"', ""))
        self.assertIn('f["mailer-service"]', self.comment())
        self.write("terraform.tfstate", self.read("terraform.tfstate").replace("pravo_hidden", "other"))
        self.assertIn('f["mailer-service"]', self.comment())
        self.write(VARIABLES + text % ('"ledger-service"', "prevent_destroy = true"))
        self.assertIn('`local_sensitive_file.f["ledger-service"]`', self.comment("-destroy", code=1))

    def test_the_names_of_a_sensitive_map(self):
        self.write('variable "logins" {\n sensitive = true\n default = { ledger-service = "mormat glacier" }\n}\n' +
                   data("a", "for_each = nonsensitive(toset(keys(var.logins)))", "input = var.logins[each.key]"))
        self.assertIn('a["ledger-service"]', self.comment())

    def test_a_declared_secret_is_hidden(self):
        self.write(VARIABLES + data("a", 'for_each = toset([replace(nonsensitive(var.word), " ", "-"), "guest"])'))
        self.assertRegex(self.comment(), r'(?s)a\["guest"].*a\["..."]')
        self.apply()
        self.write("")
        self.assertIn('a["..."]', self.comment())


class Destroys(Case):
    def test_a_copy_in_another_object(self):
        self.write(VARIABLES + data("a", "input = var.word") + data("b", 'input = "other"'))
        self.apply()
        self.write("terraform.tfstate", self.read("terraform.tfstate").replace("other", "as mormat glacier")
                   .replace("pravo_hidden", "other"))
        text = self.out("plan", "-destroy")
        self.assertNotIn("mormat", text)
        self.assertIn("-show-sensitive", text)
        self.assertIn("as mormat", self.out("plan", "-destroy", "-show-sensitive"))

    def test_a_secret_behind_nonsensitive(self):
        self.write(VARIABLES + data("a", "input = nonsensitive(var.word)") +
                   data("b", 'input = "as ${nonsensitive(var.word)}"'))
        self.apply()
        self.assertNotIn("mormat", self.out("plan", "-destroy"))


if __name__ == "__main__":
    unittest.main()

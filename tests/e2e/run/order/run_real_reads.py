#!/usr/bin/env python3
# ctest-labels: terraform
"""With real providers: files that a data source writes are read after it, and a takeover or refresh changes nothing."""
import json
import unittest

from both import OrderCase, block, call, condition, reader, thing, with_terraform

BUILD = ('variable "package" { default = "dist/package" }\n' +
         block('data "external" "build"', 'program = ["sh", "-c", "mkdir -p dist; cp code dist/package; echo {}"]'))
AFTER = "depends_on = [data.external.build]"
READS = {
    "for_each": thing("a", 'for_each = fileset("dist", "*")', "input = file(var.package)", AFTER),
    "another argument": thing("a", "input = [filemd5(var.package), data.external.build.id]"),
    "local": "locals { hash = [filemd5(var.package), data.external.build.id] }\n" + thing("a", "input = local.hash"),
    "module": call("m", "v = file(var.package)", AFTER),
}


class Reads(OrderCase):
    providers = ("external", "local", "tls")

    def test_a_file_is_read_after_the_dependencies_of_its_block(self):
        for name, user in READS.items():
            with self.subTest(name):
                self.start({"main.tf": BUILD + user, "code": "1",
                            "m/main.tf": 'variable "v" {}\n' + thing("a", "input = var.v")})
                self.apply()
                self.remove("dist/package")
                self.assertEqual(self.planned(), {})
                self.write("code", "2")
                self.assertEqual(list(self.planned().values()), ["update"])

    def test_a_refresh_does_not_have_the_provider_validate(self):
        self.start('variable "mode" {}\n' + block('resource "local_file" "a"', 'filename = "a"', 'content = "a"',
                                                  "file_permission = var.mode"))
        self.apply("-var=mode=0644")
        self.pravoc("plan", "-var=mode=private", code=1)
        self.apply("-refresh-only", "-var=mode=private")

    def test_outputs_of_a_refresh_omit_deleted_objects(self):
        self.start('variable "keys" {}\n' +
                   block('resource "local_file" "a"', 'for_each = toset(split(",", var.keys))', "filename = each.key",
                         'content = "there"') +
                   block('output "o"', 'value = [keys(local_file.a), try(local_file.a["a"].content, "none")]'))
        self.apply("-var=keys=a,b,c,d")
        self.remove("a")
        self.remove("d")
        self.apply("-refresh-only", "-var=keys=a,b")
        self.assertEqual(json.loads(self.pravoc("output", "-json", "o").stdout), [["b", "c"], "none"])

    def test_the_condition_of_an_ephemeral_resource_stops_a_destroy_and_a_refresh(self):
        for kind in ("precondition", "postcondition"):
            self.start('variable "good" {}\n' + thing("a") +
                       block('ephemeral "tls_private_key" "a"', 'algorithm = "ED25519"',
                             block("lifecycle", condition(kind, "var.good"))))
            self.apply("-var=good=true")
            for mode in ("-destroy", "-refresh-only"):
                self.fails_with("Refused by the guard", "plan", mode, "-var=good=false")

    def test_a_mark_that_terraform_lacks_replaces_nothing(self):
        self.start(block('resource "tls_private_key" "a"', 'algorithm = "ED25519"') +
                   block('resource "tls_cert_request" "a"', "private_key_pem = tls_private_key.a.private_key_pem",
                         block('dynamic "subject"', 'for_each = sensitive("licence") == "" ? [] : [1]',
                               block("content", 'common_name = "site.example"'))) +
                   reader("r", "depends_on = [tls_cert_request.a]") +
                   thing("server", "triggers_replace = data.terraform_remote_state.r.outputs"))
        self.terraform("apply", "-auto-approve")
        self.assertLessEqual(set(self.planned()), {"tls_cert_request.a"})


class BothPrograms(OrderCase):
    def test_the_advice_on_a_mark_keeps_terraform_from_replacing(self):
        others = thing("a", 'input = sensitive("s")') + thing(
            "c", block("lifecycle", "replace_triggered_by = [terraform_data.b]"))
        self.start(others + thing("b", "input = terraform_data.a.output"))
        self.assertIn("[mark-on-trigger]", self.pravoc("plan").stderr)
        self.terraform("apply", "-auto-approve")
        self.assertIn("[mark-on-trigger]", self.pravoc("plan", "-replace=terraform_data.a").stderr)
        self.assertIn("[mark-on-trigger]", self.pravoc("plan").stderr)
        self.write(others + thing("b", "input = sensitive(terraform_data.a.output)"))
        self.assertIn("0 destroyed", self.apply().stdout)
        self.terraform("plan", "-detailed-exitcode")
        self.assertEqual(self.pravoc("plan", "-replace=terraform_data.a").stderr, "")


ReadsInTerraform = with_terraform(Reads)

if __name__ == "__main__":
    unittest.main()

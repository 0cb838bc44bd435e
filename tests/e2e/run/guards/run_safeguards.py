#!/usr/bin/env python3
# ctest-labels: core terraform
"""The safeguards of a plan as a user meets them, in both languages. runtime/exec/guards has their tables."""
import json
import shlex
import unittest

from advice import follow, last_quoted, offered
from blocks import PROTECTED, field, forgotten, imported, in_module, moved, resource, spec
from depot import Depot, item
from harness import block, needs

BANNER = "Warning: this plan destroys objects that had `prevent_destroy`"
GUARDED = "$lifecycle: prevent_destroy: true"


class Safeguards(Depot):
    def change(self, before, after):
        self.setUp()
        self.write(before)
        self.apply()
        self.write(after)

    def retire(self, output):
        self.apply("-strict", *shlex.split(last_quoted(offered(output, "`-allow-destroy={}`"))))
        self.assertFalse((self.path / "depot/main/item/x").exists())

    def test_deleted_protection_is_first_in_every_view(self):
        for before, after in ((item("a", "x", PROTECTED), ""), (spec(field("a", GUARDED)), spec(""))):
            self.change(before, after)
            for command in ("plan -out=saved", "plan -summary", "show saved", "plan -destroy"):
                text = self.out(*command.split(), code=int(command.startswith("plan")))
                self.assertRegex(text, f"(?s){BANNER}.*(will be destroyed|Destroys and)")
            for view in ("-markdown", "-html"):
                self.assertIn("at the last apply", self.out("show", view, "saved"))
            self.refused("plan-incomplete", "apply", "saved")
            self.retire(self.refused("protected-destroy", "apply", "-auto-approve"))

    def test_dropped_element_is_retired_in_one_step(self):
        loop = "for k in %s { " + field("g: (k)", GUARDED, name="k") + "}\n"
        for code in (lambda keys: item("a", "each.key", f"for_each = toset({keys})\n{PROTECTED}"),
                     lambda keys: spec(loop % keys)):
            self.change(code('["x", "y"]'), code('["y"]'))
            self.retire(self.refused("prevent-destroy", "plan"))

    def test_declared_protection_is_not_overridden(self):
        for address, before, after in (("depot_item.a", item("a", "x", PROTECTED), item("a", "y", PROTECTED)),
                                       ("a", spec(field("a", GUARDED)), spec(field("a", GUARDED, name='"y"')))):
            self.change(before, after)
            for mode in ("-destroy", "-refresh=true"):
                refusal = self.refused("prevent-destroy", "plan", mode, f"-allow-destroy={address}")
            self.write(spec(field("a", name='"y"')) if address == "a" else item("a", "y"))
            self.retire(refusal)

    def test_an_empty_plan_tells_of_protection_that_is_not_recorded(self):
        note = "does not record the current `prevent_destroy`"
        for code, setting in ((lambda more: item("a", "x", more), PROTECTED),
                              (lambda more: spec(field("a", more)), GUARDED)):
            self.change(code(""), code(""))
            for more in (setting, ""):
                self.write(code(more))
                for option in ("-detailed-exitcode", "-incremental", "-incremental", "-detailed-exitcode ./..."):
                    self.says(f"plan {option}", note)
                self.says("plan -detailed-exitcode -markdown -out=changes ./...", "1 with changes", note, code=2)
                self.says("show changes", note)
                self.says("apply ./...", "Type `yes`", "Deployment complete", stdin="yes\n")
                self.assertNotIn(note, self.says("apply ./...", "nothing to apply") + self.says("plan"))
                self.write(code(""))
                self.assertEqual(BANNER in self.says("plan -destroy", code=int(bool(more))), bool(more))

    def test_an_empty_apply_records_protection_for_every_kind_of_plan(self):
        for code, setting in ((lambda label, more: item(label, "x", more), PROTECTED),
                              (lambda label, more: spec(field(label, more)), GUARDED)):
            self.change(code("a", ""), code("a", setting))
            self.apply()
            self.write(code("b", ""))
            self.apply("-refresh-only")
            for option in ("-preflight=off", "-incremental", "-refresh=false", "./..."):
                self.refused("protected-destroy", "plan", option)

    def test_an_imported_object_is_kept_without_preflight_and_in_a_preview(self):
        for before, after in ((item("a", "x"), item("b", "x") + imported("depot_item.b", "x")),
                              (spec(field("a")), spec(field("b", '$import: "x"')))):
            self.change(before, after)
            for option in ("-preflight=off", "./..."):
                self.refused("import-id-invalid", "plan", option)

    def test_settings(self):
        self.change('variable "on" { default = true }\n' + item("a", "x", PROTECTED.replace("true", "var.on")), "")
        self.refused("protected-destroy", "plan", "-strict=false")
        self.write("pravoc.hcl", block("plan", "strict = true", 'allow_destroy = ["depot_item.a"]'))
        self.assertEqual(self.apply().findings, [])
        self.says("plan", "[allow-destroy-unused]")

    @needs("terraform-1.15", "tofu")
    def test_peers_read_the_record(self):
        self.write(resource("terraform_data.a", PROTECTED))
        self.apply()
        self.assertTrue(self.instances("a")[0]["prevent_destroy"])
        self.write("terraform.tfstate", json.dumps(self.state() | {"pravo_unconfirmed": "{}\n"}))
        self.terraform("plan", "-detailed-exitcode")
        self.tofu("plan", "-detailed-exitcode")

    def test_generated_moves_keep_a_renamed_object(self):
        for before, after, name in ((item("a", "x"), item("b", "x", PROTECTED), "moves.tf"),
                                    (spec(field("a")), spec(field("g: b", GUARDED)), "moves.cue"),
                                    (spec(field("a")), spec("g: [{}, {%s}]" % field('"b.c"', GUARDED)), "moves.cue")):
            self.change(before, after)
            self.refused("protected-destroy", "plan", "-strict", f"-generate-moves-out={name}")
            self.refused("output-path-refused", "plan", f"-generate-moves-out={name}")
            self.says("apply -strict -auto-approve", "0 added, 0 changed, 0 destroyed")

    def test_keys_move_with_their_certificates(self):
        text = resource("tls_private_key.k", "count = 2", 'algorithm = "ED25519"') + resource(
            "tls_self_signed_cert.c", "count = 2", "private_key_pem = tls_private_key.k[count.index].private_key_pem",
            "validity_period_hours = 1", "allowed_uses = []", 'subject { common_name = "ca${count.index}" }')
        self.change(text, in_module(text))
        self.pravoc("plan", "-generate-moves-out=moves.tf")
        self.says("plan", "0 to add, 0 to change, 0 to destroy")

    def test_strict_refuses_a_forgotten_move(self):
        self.change(in_module(item("a", "x")), in_module(item("a", "x"), more='for_each = toset(["k"])'))
        self.pravoc("plan")
        self.refused("move-missing", "plan", "-strict")
        self.apply("-strict", "-allow-destroy=module.app")

    def test_typo_in_a_move(self):
        for before, after in ((item("a", "x"), item("b", "x") + moved("depot_item.a", "depot_item.c")),
                              (spec(field("a")), spec(field("b", '$from: "c"')))):
            self.change(before, after)
            self.says("plan", "[move-unmatched]")
            self.refused("move-unmatched", "plan", "-strict")

    def test_import_in_place_of_a_move(self):
        self.change(item("a", "x"), item("b", "x") + imported("depot_item.b", "x"))
        offered(self.refused("import-id-invalid", "apply", "-auto-approve"), "use a `moved` block from that address")
        self.write("moves.tf", moved("depot_item.a", "depot_item.b"))
        self.assertEqual(self.apply().findings, [])

    def test_import_under_another_type_of_a_specification(self):
        self.change(spec(field("a", kind="blob")), spec(field("b", '$import: "x"')))
        self.exists("x")
        follow(self.project, self.pravoc("plan"), "to keep the object, first run `pravoc state rm {}`")
        self.assertEqual(self.apply("-strict").findings, [])

    def test_import_at_a_taken_address(self):
        self.change(item("a", "first"), item("a", "first") + imported("depot_item.a", "second"))
        self.assertEqual(self.plan().findings, [("warning", "import-ignored", "depot_item.a")])
        self.write(item("a", "first") + imported("depot_item.a", "first@main"))
        self.assertEqual(self.plan().findings, [])

    def test_dropped_type_is_forgotten_without_its_values(self):
        self.change(item("a", "sesame", kind="blob") + item("b", "y"), item("b", "y"))
        self.write("terraform.tfstate", self.state_text().replace("depot_blob", "depot_gone"))
        offered(self.pravoc("plan", code=1), "or forget the object with a `removed` block")
        self.write("removed.tf", forgotten("depot_gone.a"))
        for command in ("plan -out=saved", "plan -json", "show saved", "show -markdown saved",
                        "show -html saved", "apply saved"):
            self.assertNotIn("sesame", self.says(command, *["depot_gone.a"] * (command != "apply saved")))
        self.assertIs(self.json("show", "-json", "saved")["resource_changes"][0]["change"]["before_sensitive"], True)
        self.assertEqual(self.names(), ["b"])

    def test_dropped_type_of_a_specification(self):
        self.change(spec(field("a", kind="blob")), spec(""))
        self.write("edited", self.out("state", "pull").replace("depot_blob", "depot_gone"))
        self.pravoc("state", "push", "-force", "edited")
        follow(self.project, self.pravoc("plan", code=1), "or forget the object with `pravoc state rm {}`")
        self.pravoc("plan", "-detailed-exitcode")

    def test_object_that_another_account_shares_is_checked_at_apply(self):
        self.write("pravoc.hcl", self.read("pravoc.hcl").replace('"depot_kind"', '"depot_kind"\npreexisting = true'))
        for owner, code in (("", 1), ("provider = depot.owner", 0)):
            self.write('provider "depot" { alias = "owner" }\n' + item("share", "s", owner)
                       + item("a", "x", 'kinds = ["k"]\ndepends_on = [depot_item.share]'))
            self.assertEqual(self.plan("-strict", code=code).statuses["depot_item.a", "kind"],
                             "failed" if code else "waiting")

    def test_a_round_reads_each_object_once(self):
        kept = item("a", "x") + item("b", "y")
        self.change(kept + item("c", "z"), kept.replace('"y"', '"y"\nsize = 1') + resource("terraform_data.k")
                    + resource("terraform_data.each", "for_each = toset([terraform_data.k.id])"))
        self.plan("-allow-deferral")
        self.assertEqual(self.calls().count("item x"), 1)
        self.assertEqual(len(self.calls()), len(set(self.calls())))

    def test_password_rotates_under_a_protected_deferred_object(self):
        for number in (1, 2):
            self.write(resource("random_password.p", "length = 20", f"keepers = {{ a = {number} }}") + resource(
                "terraform_data.user", 'count = random_password.p.result != "" ? 1 : 0', PROTECTED))
            self.apply("-allow-deferral")
        self.pravoc("plan", "-detailed-exitcode")


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""The `store` block of terraform_data records its write-only input on purpose, and nothing else does."""
import json
import random
import unittest

from harness import Case
from sampling import few_in_core

FIRST, SECOND = "First-Secret-0123456789", "Second-Secret-0123456789"
VARIABLES = """
variable "token" {
  type      = string
  ephemeral = true
  default   = null
}
variable "generation" { default = null }
variable "hidden" { default = true }
variable "replace" { default = false }
variable "other" { default = 0 }
"""
STORE = """
resource "terraform_data" "kept" {
  input = var.other
  store {
    input     = var.token
    version   = var.generation
    sensitive = var.hidden
    replace   = var.replace
  }
}
"""
WHOLE = """
resource "terraform_data" "plain" { input = 1 }
resource "terraform_data" "follower" { triggers_replace = [terraform_data.plain, jsonencode(terraform_data.plain)] }
"""


class Store(Case):
    def attributes(self, name="kept"):
        return self.project.instances(name)[0]["attributes"]

    def stored(self):
        """The values of `output` and `sensitive_output`."""
        store = self.attributes()["store"]
        self.assertIsNone(store["input"])
        return tuple((store[name] or {}).get("value") for name in ("output", "sensitive_output"))

    def test_the_value_of_the_apply_is_stored_and_never_shown(self):
        self.project.write("main.tf", VARIABLES + STORE + """
            resource "terraform_data" "reader" { input = terraform_data.kept.store.sensitive_output }""")
        shown = [self.project.run("plan", "-out=plan", TF_VAR_token=FIRST)]
        self.assertNotIn(FIRST.encode(), (self.project.path / "plan").read_bytes())
        shown += [self.project.run("show", "plan"), self.project.run("apply", "plan", TF_VAR_token=SECOND)]
        self.assertEqual(self.stored(), (None, SECOND))
        self.assertEqual(self.attributes("reader")["input"]["value"], SECOND)
        shown += [self.project.run(*command.split(), TF_VAR_token=FIRST) for command in (
            "show", "state show terraform_data.kept", "plan", "audit", "destroy -auto-approve")]
        self.assertIn("sensitive_output = (sensitive value)", shown[3].stdout)
        self.assertIn("store.sensitive_output", shown[6].stdout)
        for done in shown:
            self.assertNotIn("-Secret-", done.stdout + done.stderr)

    def test_check_and_prove_show_the_declassifier(self):
        self.project.write("main.tf", VARIABLES + STORE)
        self.project.says("check", "[ephemeral-stored]", "`var.token` is declared ephemeral", "1 warning")
        self.project.says("check -prove", "`terraform_data.kept.store.input`, stored in state", "declassified")
        self.project.run("plan", "-out=plan", TF_VAR_token=FIRST)
        self.assertNotIn("never stored", self.project.run("show", "-markdown", "plan").stdout)

    def test_a_sensitive_input_needs_the_sensitive_output(self):
        self.project.write("main.tf", VARIABLES + STORE.replace("var.token", "{ a = sensitive(var.token) }"))
        self.project.says("apply -auto-approve -var=hidden=false", "[store-not-sensitive]", code=1, TF_VAR_token=FIRST)
        self.project.apply(TF_VAR_token=FIRST)
        self.assertEqual(self.stored(), (None, {"a": FIRST}))

    def test_adding_and_removing_it_changes_no_other_object(self):
        self.project.write("main.tf", VARIABLES + WHOLE)
        self.project.apply()
        self.assertNotIn("store", self.attributes("plain"))
        bare = 'resource "terraform_data" "kept" { input = 0 }'
        changed = "0 added, 1 changed"
        for more, summary in ((STORE, "1 added, 0 changed"), (bare, changed), (STORE, changed)):
            self.project.write("main.tf", VARIABLES + WHOLE + more)
            self.project.says("apply -auto-approve", f"{summary}, 0 destroyed", TF_VAR_token=FIRST)
            self.assertEqual(FIRST in self.project.state_text(), more == STORE)
            self.project.run("plan", "-detailed-exitcode", TF_VAR_token=FIRST)

    def test_a_saved_plan_shows_its_removal_but_not_the_value(self):
        self.project.write("main.tf", VARIABLES + STORE)
        self.project.apply(TF_VAR_token=FIRST)
        self.project.write("main.tf", 'resource "terraform_data" "kept" { input = 0 }')
        for command in ("plan -out=plan", "show plan", "show -markdown plan"):
            shown = self.project.run(*command.split()).stdout
            self.assertIn("store", shown, command)
            self.assertNotIn(FIRST, shown, command)
        change = self.project.json("show", "-json", "plan")["resource_changes"][0]["change"]
        self.assertTrue(change["before_sensitive"]["store"]["sensitive_output"])
        self.project.run("apply", "plan")
        self.assertNotIn(FIRST, self.project.state_text())

    def test_no_plan_shows_a_value_that_was_sensitive(self):
        self.project.write("main.tf", VARIABLES + STORE + 'output "kept" { value = terraform_data.kept.store.output }')
        self.project.apply(TF_VAR_token=FIRST)
        self.assertNotIn(FIRST, self.project.run("plan", "-out=plan", "-var=hidden=false").stdout)
        self.project.run("apply", "plan")
        self.assertEqual(self.stored(), (FIRST, None))

    def test_no_plan_shows_a_value_that_becomes_sensitive(self):
        self.project.write("main.tf", VARIABLES + STORE)
        self.project.apply("-var=hidden=false", TF_VAR_token=FIRST)
        self.project.write("rule.cue", "prior_state: values: root_module: resources: [{values: store: output: 0}]\n")
        self.assertNotIn(FIRST, self.project.says("plan -policy=rule.cue", "[policy-refused]", code=1))
        for command in ("plan -replace=terraform_data.kept", "plan -var=generation=2", "plan -out=plan", "show plan",
                        "show -markdown plan", "show -html plan", "apply plan"):
            self.assertNotIn(FIRST, self.project.says(command), command)
        self.assertEqual(self.stored(), (None, FIRST))
        self.project.run("plan", "-detailed-exitcode")

    def test_audit_finds_the_plain_output_and_its_copies(self):
        self.project.write("main.tf", VARIABLES + STORE + 'output "a" { value = terraform_data.kept.store.output }')
        self.project.apply("-var=hidden=false", TF_VAR_token=FIRST)
        self.assertNotIn(FIRST, self.project.says("audit -strict", ".store.output: kept by", "output.a", code=1))

    def test_a_version_may_be_given_as_a_string(self):
        self.project.write("main.tf", VARIABLES.replace('"generation" { default = null', '"generation" { default = 1') +
                           STORE)
        self.project.apply(TF_VAR_token=FIRST)
        self.project.apply("-var=generation=1", TF_VAR_token=SECOND)
        self.assertEqual(self.stored(), (None, FIRST))

    def test_losing_the_value_warns(self):
        self.project.write("main.tf", VARIABLES + STORE)
        self.project.apply(TF_VAR_token=FIRST)
        self.project.says("plan -replace=terraform_data.kept", "`store` gets no value")
        self.project.says("plan -var=generation=2", "`store` gets no value")
        self.assertNotIn("no value", self.project.says("plan -var=other=1"))

    def test_a_version_that_is_known_after_apply(self):
        self.project.write("main.tf", VARIABLES + STORE.replace("var.generation", "terraform_data.v.output[0]") +
                           'resource "terraform_data" "v" { input = [var.generation, var.other] }')
        self.project.apply("-var=generation=1", TF_VAR_token=FIRST)
        self.project.apply("-var=generation=1", "-var=other=1")
        self.project.apply("-var=generation=1", "-var=other=2", TF_VAR_token=SECOND)
        self.assertEqual(self.stored(), (None, FIRST))
        self.project.apply("-var=generation=2", TF_VAR_token=SECOND)
        self.assertEqual(self.stored(), (None, SECOND))

    def test_an_apply_keeps_the_value_if_its_plan_does(self):
        self.project.write("main.tf", VARIABLES + STORE)
        self.project.apply(TF_VAR_token=FIRST)
        self.project.run("plan", "-out=plan", "-var=other=1", "-var=replace=true", TF_VAR_token=FIRST)
        self.project.run("apply", "plan", TF_VAR_token=SECOND)
        self.assertEqual(self.stored(), (None, FIRST))
        self.project.apply(TF_VAR_token=SECOND)
        self.assertEqual(self.stored(), (None, SECOND))

    def test_a_stored_variable_is_not_advised_to_be_ephemeral(self):
        self.project.write("main.tf", VARIABLES.replace("ephemeral =", "sensitive =") + STORE)
        self.assertNotIn("could-be-ephemeral", self.project.says("check"))

    def test_instances_with_and_without_the_attribute(self):
        self.project.write("main.tf", 'resource "terraform_data" "kept" { count = 2 }')
        self.project.apply()
        self.project.write("main.tf", VARIABLES + STORE.replace("input = var.other", "count = 2"))
        self.project.apply("-target=terraform_data.kept[1]", TF_VAR_token=FIRST)
        for command in ("show", "state show terraform_data.kept[0]", "state show terraform_data.kept[1]", "audit",
                        "state mv terraform_data.kept[1] terraform_data.moved", "show", "refresh"):
            self.assertNotIn(FIRST, self.project.says(command))
        self.assertEqual(self.attributes("moved")["store"]["sensitive_output"]["value"], FIRST)
        self.assertTrue(self.project.json("state", "show", "-json", "terraform_data.moved")
                        ["resource"]["sensitive_values"]["store"]["sensitive_output"])

    def test_ignored_changes_keep_the_value(self):
        for ignored in ("all", "[store]", "[store.input]"):
            text = STORE.replace("  input = var.other", f"lifecycle {{ ignore_changes = {ignored} }}")
            self.project = self.new_project({"main.tf": VARIABLES + text})
            self.project.apply(TF_VAR_token=FIRST)
            self.project.apply(TF_VAR_token=SECOND)
            self.assertEqual(self.stored(), (None, FIRST))

    def test_other_ways_to_write_it(self):
        block = {"resource": {"terraform_data": {"kept": {"store": {"input": [1, "a"]}}}}}
        dynamic = 'resource "terraform_data" "kept" {\ndynamic "store" {\nfor_each = [1]\n' \
                  'content { input = [store.value, "a"] }\n}\n}'
        for files in ({"main.tf.json": json.dumps(block)}, {"main.tf": dynamic}):
            self.project = self.new_project(files)
            self.project.apply()
            self.assertEqual(self.stored(), ([1, "a"], None))
            self.project.run("plan", "-detailed-exitcode")

    def test_histories(self):
        for seed in range(few_in_core(6)):
            chance = random.Random(seed)
            self.project = self.new_project({"main.tf": VARIABLES + STORE})
            value = version = identifier = None
            for step in range(12):
                token = chance.choice([FIRST, SECOND, None])
                given = {"generation": chance.choice([version, version, None, step]), "other": chance.randint(0, 1),
                         "hidden": chance.random() < 0.7, "replace": chance.random() < 0.3}
                self.project.write("terraform.tfvars.json", json.dumps(given))
                environment = {"TF_VAR_token": token} if token else {}
                self.project.run("plan", "-out=plan", *chance.choice([[], ["-incremental"]]), **environment)
                self.project.run("apply", "plan", **environment)
                takes = step == 0 or given["generation"] != version or (version is None and token is not None)
                old, value, version = value, token if takes else value, given["generation"]
                self.assertEqual(self.stored(), (None, value) if given["hidden"] else (value, None), (seed, step))
                before, identifier = identifier, self.attributes()["id"]
                self.assertEqual(before != identifier, step == 0 or (given["replace"] and old != value), (seed, step))
                self.project.run("plan", "-detailed-exitcode", **environment)


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""Commands use the state that the user means, or say that they may not."""
import json
import shutil

import fixture_gcs
import fixture_http
from dialogue import converse
from working_directory import WorkingDirectory, encryption, main

HTTP, GCS = fixture_http.Fixture(), fixture_gcs.Fixture()


class WhichState(WorkingDirectory):
    def fresh_checkout(self):
        shutil.rmtree(self.path / ".terraform")

    def answering(self, answer, command, code=0):
        exit_code, output = converse(self.project, command.split(), lambda _: answer)
        self.assertEqual(exit_code, code, output)
        return output

    def test_state_out_without_changes(self):
        self.ok("apply -auto-approve -state=0 -state-out=1")
        self.ok("apply -auto-approve -state=1 -state-out=2")
        self.ok("refresh -state=2 -state-out=3")
        self.ok("plan -state=3 -out=p")
        self.ok("apply -state=3 -state-out=4 p")
        self.assertEqual(self.project.read("4"), self.project.read("1"))

    def test_state_out_keeps_what_it_overwrites(self):
        self.ok("apply -auto-approve -state=other -var v=theirs")
        theirs = self.project.read("other")
        self.ok("apply -auto-approve -state-out=other")
        self.ok("apply -auto-approve -state-out=other -backup=-")
        self.assertEqual(self.project.read("other.backup"), theirs)

    def test_approval_names_the_workspace(self):
        self.assertNotIn("workspace", self.ok("apply", stdin="yes\n"))
        self.ok("workspace new production")
        for program in (None, self.project.link("terraform")):
            for command in ("apply", "destroy"):
                self.assertIn(' in workspace "production"?', self.ok(command, stdin="yes\n", program=program))

    def test_a_record_without_a_configuration_only_reads(self):
        for kind, settings in (("http", HTTP.settings(self.name)), ("local", {"path": "../shared"})):
            self.backend(kind, settings)
            self.write('resource "terraform_data" "a" {}')
            self.ok("init -reconfigure")
            self.ok("apply -auto-approve")
            self.write("pulled", self.ok("state pull"))
            self.project.remove("main.tf")
            self.project.remove("backend.tf")
            self.ok("init")
            for command in ("destroy -auto-approve", "plan -destroy", "refresh", "state rm terraform_data.a",
                            "taint terraform_data.a", "state push -force pulled"):
                self.refused("backend-not-initialized", command)
            self.assertEqual(self.ok("state pull"), self.project.read("pulled"))
            self.ok("state rm -state=pulled terraform_data.a")

    def test_mistyped_workspace(self):
        for kind, settings in (("gcs", GCS.settings(self.name)), ("local", {"workspace_dir": "states"})):
            self.backend(kind, settings)
            self.ok("init -reconfigure")
            self.ok("workspace new production")
            self.assertEqual(self.call("plan").stderr, "")
            self.environment["TF_WORKSPACE"] = "prod"
            self.assertIn("[workspace-overridden]", self.answering("2", "init", code=1))
            self.answering("prod", "init")
            self.assertRegex(self.call("init", 0).stderr, r"`production`.*\[new-workspace\]")
            for command in ("plan", "apply -auto-approve", "destroy -auto-approve"):
                self.assertRegex(self.call(command, 1).stderr, r"(?s)\[workspace-missing\].*`production`")
            self.refused("workspace-overridden", "workspace select -or-create other")
            for _ in range(2):
                self.ok("workspace select -or-create prod")
            self.assertEqual(self.call("apply -auto-approve", 0).stderr, "")
            del self.environment["TF_WORKSPACE"]
            self.ok("workspace select default")
            self.fresh_checkout()

    def test_the_first_workspace_needs_no_command(self):
        self.assertIn("[new-workspace]", self.call("apply -auto-approve", 0, TF_WORKSPACE="first").stderr)

    def test_backend_settings_without_a_backend_block(self):
        self.refused("backend-arguments-unused", "init -backend-config=bucket=states")
        self.ok("apply -auto-approve")
        self.assertIn("[backend-arguments-unused]", self.call("init -backend-config=bucket=states", 0).stderr)

    def test_an_empty_name_selects_no_state(self):
        self.ok("apply -auto-approve")
        for arguments in (["destroy", "-auto-approve", "-state="], ["destroy", "-auto-approve", "-state", ""],
                          ["apply", "-auto-approve", "-state-out="]):
            self.assertIn("requires a file", self.project.run(*arguments, code=1).stderr)

    def test_saved_plan_of_another_local_file(self):
        self.backend("local", {})
        self.ok("init")
        self.ok("plan -out=plain")
        self.ok("init -reconfigure -backend-config=path=volume/live")
        self.refused("plan-of-other-state", "apply plain")
        self.ok("plan -out=p")
        self.fresh_checkout()
        self.refused("plan-of-other-state", "apply p")
        self.ok("init -backend-config=path=./volume/live")
        self.ok("apply p")
        self.assertEqual(self.ok("output -raw -state=volume/live v"), "one")

    def test_saved_plan_without_init(self):
        self.use(HTTP)
        self.ok("init -backend-config=retry_max=1")
        self.ok("plan -out=partial")
        self.ok("init -reconfigure")
        self.ok("plan -out=complete")
        self.fresh_checkout()
        self.refused("backend-not-initialized", "apply partial")
        self.ok("apply complete")
        self.assertIn(b'"one"', HTTP.stored(self.name))

    def test_required_version(self):
        self.ok("apply -auto-approve")
        self.write({"versions.tf": 'terraform { required_version = "~> 1.9.0" }', "copy": self.project.state_text()})
        for command in ("taint terraform_data.a", "untaint terraform_data.a", "state rm terraform_data.a",
                        "state mv terraform_data.a terraform_data.c", "state rm -state=copy terraform_data.a",
                        "state push copy", "state replace-provider -auto-approve a/b a/c",
                        "init -force-copy"):
            self.refused("unsupported-version", command)
        self.assertEqual(self.project.state_text(), self.project.read("copy"))
        for command in ("state list", "output", "workspace list"):
            self.ok(command)
        self.ok("taint terraform_data.a", PRAVO_ACCEPT_VERSION="1.9.0")
        self.write("pravoc.hcl", 'accept_version = "1.9.0"\n')
        self.ok("state rm terraform_data.a")

    def test_missing_argument(self):
        settings = GCS.settings(self.name)
        bucket = settings.pop("bucket")
        self.backend("gcs", settings)
        self.assertIn("[invalid-backend-setting]", self.answering(bucket, "init -input=false", code=1))
        self.assertIn("bucket", self.answering(bucket, "init"))
        self.assertNotIn("Enter a value", self.answering("other", "init"))
        self.ok("apply -auto-approve")
        self.assertIsNotNone(GCS.stored(self.name))

    def test_the_question_names_both_states(self):
        self.use(HTTP, "-production")
        self.ok("init")
        self.ok("apply -auto-approve")
        self.use(HTTP, "-staging")
        self.assertRegex(self.refused("backend-changed", "init"), "(?s)-reconfigure.*-migrate-state")
        output = self.answering("y", "init -migrate-state", code=1)
        self.assertRegex(output, r"from \S+-production \(2 resources.*\n +to \S+-staging \(empty\)")
        self.assertIsNone(HTTP.stored(self.name + "-staging"))

    def test_a_state_that_appears_during_the_question_is_kept(self):
        self.ok("apply -auto-approve")
        self.backend("local", {"path": "new"})
        theirs = json.dumps(self.project.state() | {"lineage": "other"})
        _, output = converse(self.project, ["init"], lambda _: self.write("new", theirs) or "yes")
        self.assertIn("[state-in-the-way]", output)
        self.assertEqual(self.project.read("new"), theirs)

    def test_other_names_of_one_file(self):
        self.ok("apply -auto-approve")
        state = self.project.state_text()
        (self.path / "link").symlink_to("terraform.tfstate")
        for path in ("./terraform.tfstate", "link", str(self.path / "terraform.tfstate")):
            self.backend("local", {"path": path})
            self.ok("init -force-copy")
            self.assertEqual(self.project.state_text(), state)
            self.fresh_checkout()

    def test_migration_keeps_earlier_arguments(self):
        self.backend("local", {})
        self.ok("init -backend-config=path=live")
        self.ok("apply -auto-approve")
        self.ok("init -force-copy")
        self.assertEqual((self.project.state_text(), self.ok("output -raw v")), ("", "one"))

    def test_advice_repeats_the_arguments(self):
        self.ok("apply -auto-approve -state=production")
        self.ok("apply -auto-approve")
        self.backend("local", {"path": "staging"})
        advice = self.refused("state-in-the-way", "init -migrate-state -backend-config=path=production")
        for option in ("-reconfigure", "-force-copy"):
            self.assertIn(f"`pravoc init {option} -backend-config=...`", " ".join(advice.split()))
            self.call(f"init {option} -backend-config=...", 1)
        self.ok("init -force-copy -backend-config=path=production")
        self.assertFalse((self.path / "staging").exists())

    def test_an_edited_block_asks_for_the_earlier_arguments(self):
        self.backend("gcs", GCS.settings(self.name))
        self.ok("init -backend-config=prefix=production")
        self.backend("gcs", GCS.settings(self.name + "-staging"))
        self.assertIn("had `-backend-config`", self.refused("backend-changed", "init"))
        self.ok("init -backend-config=prefix=production")
        self.project.remove("backend.tf")
        self.assertNotIn("-backend-config", self.refused("backend-changed", "init"))
        self.backend("local", {})
        self.ok("init -reconfigure -backend-config=path=production")
        self.backend("local", {"workspace_dir": "states"})
        for command in ("init", "plan"):
            self.assertIn("had `-backend-config`", self.refused("backend-changed", command))

    def test_a_local_backend_without_init_and_state(self):
        self.backend("local", {})
        for command in ("plan", "apply -auto-approve"):
            self.refused("backend-not-initialized", command)
        self.ok("init -backend-config=path=production")
        self.assertEqual(self.call("plan", 0).stderr, "")

    def test_a_late_migration_names_the_state_that_it_leaves(self):
        self.ok("apply -auto-approve")
        self.use(HTTP)
        for option in ("-reconfigure", "-migrate-state", "-force-copy"):
            self.assertIn("[state-left-behind]", self.call(f"init {option}", 0).stderr)
        self.assertIn("[state-left-behind]", self.call("plan", 0).stderr)
        self.ok("state push terraform.tfstate")
        self.assertEqual(self.call("plan -detailed-exitcode", 0).stderr, "")

    def test_damaged_record_of_a_local_backend(self):
        self.backend("local", {})
        self.ok("init -backend-config=path=live")
        self.record.write_text(self.record.read_text()[:80])
        for command in ("plan", "init"):
            self.refused("state-damaged", command)
        self.ok("init -reconfigure")

    def test_encrypted_local_state_with_a_journal(self):
        self.environment["TF_ENCRYPTION"] = encryption()
        self.ok("apply -auto-approve")
        (self.path / "terraform.tfstate").chmod(0o660)
        self.kill_an_apply()
        self.backend("local", {"path": "new"})
        self.refused("journal-pending", "init -migrate-state -lock=false")
        self.answering("yes", "init")
        self.assertIn("terraform_data.slow", self.ok("state list"))
        self.assertEqual((self.path / "new").stat().st_mode & 0o777, 0o660)
        for name in ("new", "terraform.tfstate.backup"):
            self.assertIn("encrypted_data", self.project.read(name))


if __name__ == "__main__":
    main(HTTP, GCS)

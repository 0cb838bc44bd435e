#!/usr/bin/env python3
# ctest-labels: core services
"""`init -migrate-state`, `-force-copy` and `-reconfigure` between the local backend, http and s3."""
import json

import fixture_http
import fixture_s3
import peers
from harness import needs
from working_directory import WorkingDirectory, block, encryption, main

HTTP, S3 = fixture_http.Fixture(), fixture_s3.Fixture() if peers.enabled("terraform") else None
LOCK = json.dumps({"ID": "other", "Who": "somebody"}).encode()


class Migration(WorkingDirectory):
    def tearDown(self):
        HTTP.intercept = lambda request: None

    def on_http(self, suffix="", value="one"):
        self.use(HTTP, suffix)
        self.ok("init -reconfigure")
        self.ok(f"apply -auto-approve -var v={value}")

    @needs("moto_server")
    def test_all_workspaces_there_and_back(self):
        self.ok("apply -auto-approve")
        self.ok("workspace new empty")
        self.ok("workspace new w")
        self.ok("apply -auto-approve -var v=two")
        local = (self.path / "terraform.tfstate").read_bytes()
        self.use(HTTP)
        self.refused("workspaces-not-supported", "init -migrate-state")
        self.assertIsNone(HTTP.stored(self.name))
        self.use(S3)
        self.refused("backend-changed", "init")
        self.assertIn("Copied 2 states", self.ok("init -migrate-state"))
        self.assertEqual(S3.stored(self.name), local)
        self.assertEqual((self.path / "terraform.tfstate.backup").read_bytes(), local)
        self.assertEqual(self.ok("workspace list").split(), ["default", "empty", "*", "w"])
        self.use(S3, "-next")
        self.ok("init -migrate-state")
        self.backend("local", {"path": "new/state", "workspace_dir": "spaces"})
        self.ok("init -migrate-state")
        self.assertEqual((self.path / "new/state").read_bytes(), local)
        self.ok("plan -detailed-exitcode -var v=two")
        self.assertEqual([key for key in S3.keys() if self.name in key and not key.endswith(".tfstate")], [])

    def test_another_state_is_in_the_way(self):
        self.on_http("-target", "theirs")
        theirs = HTTP.stored(self.name + "-target")
        self.on_http()
        record = self.record.read_bytes()
        self.use(HTTP, "-target")
        self.refused("state-in-the-way", "init -migrate-state")
        self.assertEqual((HTTP.stored(self.name + "-target"), self.record.read_bytes()), (theirs, record))
        self.ok("init -force-copy")
        self.assertEqual(self.ok("output -raw v"), "one")
        self.assertEqual([file.read_bytes() for file in self.path.glob("*.backup")], [theirs])
        self.assertEqual(HTTP.locks, {})

    def test_there_and_back(self):
        self.ok("apply -auto-approve")
        self.use(HTTP)
        self.ok("init -migrate-state")
        self.ok("apply -auto-approve -var v=two")
        (self.path / "backend.tf").unlink()
        self.ok("init -migrate-state")
        self.assertFalse(self.record.exists())
        self.assertEqual(self.ok("output -raw v"), "two")

    def test_a_leftover_file_does_not_undo_a_destroy(self):
        self.ok("apply -auto-approve")
        self.use(HTTP)
        self.ok("init -migrate-state")
        self.ok("destroy -auto-approve")
        destroyed = HTTP.stored(self.name)
        self.record.unlink()
        self.ok("init")
        self.record.unlink()
        (self.path / "terraform.tfstate.backup").replace(self.path / "terraform.tfstate")
        self.project.says("init -migrate-state", "[state-in-the-way]", "the destination is a newer version", code=1)
        self.ok("init -force-copy")
        self.assertEqual(HTTP.stored(self.name), destroyed)

    def test_force_copy_between_local_files(self):
        self.ok("apply -auto-approve -state=other -var v=theirs")
        theirs = (self.path / "other").read_bytes()
        self.ok("apply -auto-approve")
        self.backend("local", {"path": "other"})
        self.ok("init -force-copy")
        self.assertEqual(self.ok("output -raw v"), "one")
        self.assertEqual([file.read_bytes() for file in self.path.glob("other.*.backup")], [theirs])

    def test_reconfigure_copies_nothing(self):
        self.ok("apply -auto-approve")
        self.use(HTTP)
        self.ok("init -reconfigure")
        self.assertIsNone(HTTP.stored(self.name))

    def test_both_configurations_name_one_state(self):
        self.on_http()
        stored = HTTP.stored(self.name)
        self.use(HTTP, retry_max=1)
        self.ok("init -migrate-state")
        self.assertEqual(HTTP.stored(self.name), stored)
        self.ok("plan -detailed-exitcode")

    def test_failures_leave_the_record(self):
        self.on_http()
        record = self.record.read_bytes()
        self.use(HTTP, "-target")
        for name in (self.name, self.name + "-target"):
            HTTP.locks[name] = LOCK
            self.refused("state-locked", "init -migrate-state")
            self.assertEqual(HTTP.locks.pop(name), LOCK)
        for status in (403, 200):  # a refusal, and a server that only pretends to store
            HTTP.intercept = lambda request: (status, b"", {}) if request.method == "POST" else None
            self.refused("state-write-failed", "init -migrate-state")
        self.assertEqual((self.record.read_bytes(), HTTP.locks), (record, {}))

    @needs("moto_server")
    def test_a_partial_migration_does_not_advise_deleting_the_source(self):
        self.ok("apply -auto-approve")
        self.ok("workspace new w")
        self.write("terraform.tfstate.d/w/terraform.tfstate", "{")
        self.use(S3)
        answer = self.call("init -migrate-state", code=1)
        self.assertIn("Copied 1 state; the migration is incomplete", answer.stdout)
        self.assertNotIn("Initializing modules", answer.stdout)

    @needs("moto_server")
    def test_journal_and_unconfirmed_objects(self):
        self.ok("apply -auto-approve")
        self.kill_an_apply()
        lineage = json.loads((self.path / "terraform.tfstate").read_text())["lineage"]
        lost = {"address": "terraform_data.lost", "begun": "2025-01-31T12:00:00Z", "who": "ci", "lineage": lineage}
        self.write("terraform.tfstate.unconfirmed", json.dumps(lost) + "\n")
        self.use(S3)
        self.refused("journal-pending", "init -migrate-state -lock=false")
        self.ok("init -migrate-state")
        self.assertIn(b'"slow"', S3.stored(self.name))
        self.assertIn("terraform_data.lost may exist", self.call("recover").stdout)
        self.refused("nothing-to-dismiss", "state dismiss terraform_data.a")
        self.ok("state dismiss terraform_data.lost")
        self.assertNotIn("possibly-created", self.call("plan").stderr)

    @needs("moto_server")
    def test_specification(self):
        self.specification()
        self.ok("apply -auto-approve")
        self.ok("workspace new w")
        self.ok("apply -auto-approve")
        value = self.ok("output -raw v")
        self.write("pravoc.hcl", block("s3", S3.settings(self.name)))
        self.refused("backend-not-initialized", "plan -preflight=off")
        self.refused("backend-changed", "init")
        self.assertIn("Copied 2 states", self.ok("init -migrate-state"))
        self.assertIn(value.encode(), S3.stored(self.name, "w"))
        self.ok("plan -detailed-exitcode")
        self.ok("state rm b")
        (self.path / "pravoc.hcl").unlink()
        self.refused("backend-changed", "plan")
        self.project.says("init -migrate-state", "[state-in-the-way]", "the destination is an older version",
                          "help: run `pravoc init -force-copy`", code=1)
        self.ok("init -force-copy")
        self.assertEqual((self.ok("state list"), self.ok("output -raw v")), ("a\n", value))

    def test_specification_into_an_encrypted_state(self):
        self.specification()
        self.ok("apply -auto-approve")
        self.environment["TF_ENCRYPTION"] = encryption()
        self.refused("encryption-not-supported", "apply -auto-approve")
        self.write("pravoc.hcl", block("http", HTTP.settings(self.name)))
        self.ok("init -migrate-state")
        self.assertIn("encrypted_data", json.loads(HTTP.stored(self.name)))
        self.ok("plan -detailed-exitcode -out=p")
        self.ok("apply p")


if __name__ == "__main__":
    main(HTTP, S3)

#!/usr/bin/env python3
# ctest-labels: core services
"""The commands on a remote or encrypted state: locks, saved plans, state commands and workspaces."""
import json
import signal

import fixture_http
import fixture_s3
import peers
from fixtures import wait_until
from harness import needs
from working_directory import WorkingDirectory, block, encryption, main

HTTP, S3 = fixture_http.Fixture(), fixture_s3.Fixture() if peers.enabled("terraform") else None
PROVIDER = "terraform.io/builtin/terraform"


class OnHttp(WorkingDirectory):
    def setUp(self):
        super().setUp()
        self.use(HTTP)
        self.ok("init")
        self.ok("apply -auto-approve")

    def tearDown(self):
        HTTP.intercept = lambda request: None
        self.assertNotIn(self.name, HTTP.locks)

    def test_one_read(self):
        for command in ("plan", "apply -auto-approve -var v=two", "plan -out=p", "apply p"):
            HTTP.requests.clear()
            self.ok(command)
            methods = [request.method for request in HTTP.requests]
            # This backend compares before each write.
            self.assertEqual(methods.count("GET") - methods.count("POST"), 1, command)

    def test_state_commands(self):
        first = HTTP.stored(self.name)
        self.assertEqual(self.ok("state pull").encode(), first)
        self.ok("state mv terraform_data.b terraform_data.c")
        [backup] = self.path.glob("terraform.tfstate.*.backup")
        self.assertEqual((backup.read_bytes(), backup.stat().st_mode & 0o777), (first, 0o600))
        self.ok("taint terraform_data.c")
        self.assertIn(b"tainted", HTTP.stored(self.name))
        self.ok("state mv -state-out=moved terraform_data.c terraform_data.d")
        self.assertEqual(self.ok("state list -state=moved"), "terraform_data.d\n")
        self.assertEqual(self.ok("state list"), "terraform_data.a\n")
        self.call(f"state push {backup.name}", code=1)
        self.ok(f"state push -force {backup.name}")
        self.ok("plan -detailed-exitcode")
        for command in ("show", "audit", "graph -type=plan", "providers"):
            self.assertTrue(self.ok(command))
        self.assertIn("one", self.ok("console", stdin="terraform_data.a.output\n"))
        self.assertFalse((self.path / "terraform.tfstate").exists())

    def test_options_that_name_a_file(self):
        before = HTTP.stored(self.name)
        for command in ("plan -state=f", "apply -auto-approve -state-out=f", "taint -state-out=f terraform_data.a"):
            self.refused("state-unsupported", command)
        self.assertEqual((HTTP.stored(self.name), (self.path / "f").exists()), (before, False))

    def test_no_workspaces(self):
        self.refused("workspaces-not-supported", "workspace new w")
        self.refused("workspaces-not-supported", "plan", TF_WORKSPACE="w")

    def test_plan_of_another_backend(self):
        self.ok("plan -out=p -var v=two")
        self.assertNotIn(HTTP.password, (self.path / "p").read_text())
        self.assertIn("configuration", json.loads(self.ok("show -json p")))
        self.ok("graph -plan=p")
        copy = HTTP.settings(self.name + "-copy")
        self.ok(["init", "-migrate-state", *(f"-backend-config={name}={value}" for name, value in copy.items())])
        self.refused("plan-of-other-state", "apply p")
        self.ok("init -reconfigure")
        self.ok("apply p")

    def test_force_unlock(self):
        self.kill_an_apply()
        lock = json.loads(HTTP.locks[self.name])["ID"]
        self.assertIn(lock, self.refused("state-locked", "plan"))
        for answer in ("", "no\n"):
            self.call(f"force-unlock {lock}", stdin=answer, code=1)
        self.refused("cannot-unlock", "force-unlock -force another")
        self.assertIn(self.name, HTTP.locks)
        self.ok(f"force-unlock {lock}", stdin="yes\n")

    def test_waiting_for_the_lock_is_interruptible(self):
        HTTP.locks[self.name] = json.dumps({"ID": "other"}).encode()
        for command in ("plan -lock-timeout=10m", "state rm -lock-timeout=10m terraform_data.a"):
            HTTP.requests.clear()
            process = self.start(command)
            wait_until(lambda: len(HTTP.requests) > 1, "it asks for the lock again")
            process.send_signal(signal.SIGINT)
            self.assertEqual(process.wait(20), 1)
        del HTTP.locks[self.name]

    def test_signals_release_the_lock(self):
        before = HTTP.stored(self.name)
        for command in ("apply -var v=two", f"state replace-provider {PROVIDER} example.com/a/b"):
            for number in (signal.SIGINT, signal.SIGTERM):
                process, shown = self.start(command), ""
                while not shown.endswith("confirm: ") and process.poll() is None:
                    shown += process.stdout.read(1)
                self.assertIn(self.name, HTTP.locks)
                process.send_signal(number)
                self.assertEqual(process.wait(20), 1)
                self.assertNotIn(self.name, HTTP.locks)
        self.assertEqual(HTTP.stored(self.name), before)

    def test_failed_release(self):
        HTTP.intercept = lambda request: (403, b"", {}) if request.method == "UNLOCK" else None
        for command in ("plan -detailed-exitcode -var v=two", "apply -auto-approve", "state rm terraform_data.b"):
            self.refused("state-unlock-failed", command)
            del HTTP.locks[self.name]


class Others(WorkingDirectory):
    @needs("moto_server")
    def test_workspaces(self):
        self.use(S3)
        self.ok("init")
        self.ok("workspace new w")
        self.assertEqual(json.loads(S3.stored(self.name, "w"))["serial"], 1)
        self.refused("workspace-exists", "workspace new w")
        self.ok("apply -auto-approve")
        self.write("pulled", self.ok("state pull"))
        self.ok("workspace new -state=pulled copy")
        self.assertEqual(self.ok("output -raw v"), "one")
        self.refused("workspace-missing", "apply -auto-approve", TF_WORKSPACE="implied")
        self.ok("workspace new implied", TF_WORKSPACE="implied")
        self.ok("workspace select -or-create made")
        self.assertEqual(self.ok("workspace list").split(), ["default", "copy", "implied", "*", "made", "w"])
        self.refused("workspace-missing", "workspace select absent")
        self.refused("workspace-not-empty", "workspace delete w")
        self.ok("workspace delete -force w")
        self.assertEqual(S3.keys("env:/w/"), [])
        self.assertFalse((self.path / "terraform.tfstate.d").exists())

    def test_specification(self):
        self.specification()
        self.write("pravoc.hcl", block("http", {}) + "must_hold {}\n")
        self.ok(["init", *(f"-backend-config={name}={value}" for name, value in HTTP.settings(self.name).items())])
        self.ok("apply -auto-approve -preflight=off")
        self.assertIn("apply", self.ok("state log"))
        self.assertFalse((self.path / "pravo.state").exists())
        (self.path / "main.cue").unlink()
        self.assertEqual(self.ok("state list"), "a\nb\n")
        self.assertIn("2 destroyed", self.ok("destroy -auto-approve"))

    def test_encryption(self):
        self.environment["TF_ENCRYPTION"] = encryption()
        self.ok("plan -out=p -var v=hidden")
        self.assertIn("hidden", self.ok("show p"))
        self.ok("audit p")
        self.ok("graph -plan=p")
        self.ok("apply p")
        self.use(HTTP)
        self.ok("init -migrate-state")
        self.call("state push -force terraform.tfstate", code=1)  # the migration has emptied it
        (self.path / "terraform.tfstate.backup").replace(self.path / "terraform.tfstate")
        self.assertIn("hidden", self.ok("show terraform.tfstate"))
        self.write("pulled", self.ok("state pull"))
        for name in ("pulled", "terraform.tfstate"):
            self.ok("state rm terraform_data.b")
            self.ok(f"state push -force {name}")
            self.assertIn("terraform_data.b", self.ok("state list"))
        for data in (HTTP.stored(self.name), *(file.read_bytes() for file in self.path.glob("*.backup"))):
            self.assertIn("encrypted_data", json.loads(data))
        self.refused("output-path-refused", "plan -out=terraform.tfstate", TF_ENCRYPTION=encryption("x" * 20))
        self.refused("decryption-failed", "plan", TF_ENCRYPTION=encryption("x" * 20))
        self.refused("decryption-failed", "plan -out=p", TF_ENCRYPTION="")
        self.refused("plan-incomplete", "apply p", TF_ENCRYPTION="")
        self.assertIn("encrypted_data", (self.path / "terraform.tfstate").read_text())
        self.assertNotIn(self.name, HTTP.locks)


if __name__ == "__main__":
    main(HTTP, S3)

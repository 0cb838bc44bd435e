#!/usr/bin/env python3
# ctest-labels: core services
"""`init` with a remote backend: its settings, its record, and taking turns with Terraform and OpenTofu."""
import json
import shutil

import fixture_http
import fixture_s3
import peers
from harness import needs
from working_directory import WorkingDirectory, block, main

HTTP, S3 = fixture_http.Fixture(), fixture_s3.Fixture() if peers.enabled("terraform") else None


class Record(WorkingDirectory):
    def test_init_is_demanded(self):
        self.use(HTTP)
        for command in ("plan", "apply -auto-approve", "output", "state list", "workspace list", "force-unlock x"):
            self.refused("backend-not-initialized", command)
        self.ok("check")
        self.ok("validate")
        self.ok("init -backend=false")
        self.assertFalse(self.record.exists())
        self.ok("init")
        self.assertEqual(self.record.stat().st_mode & 0o777, 0o600)
        self.assertIsNone(HTTP.stored(self.name))
        self.ok("apply -auto-approve")
        self.use(HTTP, "-other")
        self.refused("backend-not-initialized", "plan")
        self.assertIn("`address`", self.refused("backend-changed", "init"))
        (self.path / "backend.tf").unlink()
        for command in ("plan", "output", "init"):
            self.refused("backend-changed", command)
        (self.path / "main.tf").unlink()
        self.refused("backend-not-initialized", "destroy -auto-approve")

    def test_syntax_error_does_not_hide_the_backend(self):
        self.write("backend.tf", 'terraform { {\n backend "http" {}\n}\n')
        self.call("output -json", code=1)

    def test_backend_config(self):
        settings = HTTP.settings(self.name)
        self.backend("http", {"address": "http://127.0.0.1:1/overridden"})
        self.write("a.hcl", f'username = "ci"\npassword = "{HTTP.password}"\nretry_max = 9\n')
        self.write("b.json", json.dumps({"address": settings["address"]}))
        self.ok("init -backend-config=a.hcl -backend-config=b.json -backend-config=retry_max=3")
        self.assertEqual(json.loads(self.record.read_text())["backend"]["config"]["retry_max"], 3)
        before = self.record.stat().st_ino
        self.ok("init")
        self.assertEqual(self.record.stat().st_ino, before)
        self.ok("apply -auto-approve")
        self.assertIsNotNone(HTTP.stored(self.name))

    def test_credentials_change_without_migration(self):
        self.use(HTTP)
        self.ok("init")
        self.ok("apply -auto-approve")
        self.record.write_text(self.record.read_text().replace(HTTP.password, "expired"))
        self.refused("state-unreadable", "output")
        self.ok(f"init -backend-config=password={HTTP.password}")
        self.assertEqual(self.ok("output -raw v"), "one")
        before = self.record.read_bytes()
        self.refused("state-unreadable", "init -backend-config=password=wrong")
        self.assertEqual(self.record.read_bytes(), before)

    def test_credentials_that_lead_to_another_state(self):
        self.use(HTTP)
        self.ok("init")
        self.ok("apply -auto-approve")
        self.addCleanup(setattr, HTTP, "intercept", HTTP.intercept)
        HTTP.intercept = lambda request: None if HTTP.login in request.headers["Authorization"] else (404, b"", {})
        self.refused("backend-changed", "init -backend-config=username=other")

    def test_a_credential_with_wrong_quotes_is_redacted(self):
        for line in ("secret_key = hunter2", "secret_key = wJal/hunter2+K7", 'password = "hunter2', "token = 9hunter2",
                     "conn_str = postgres://ci:hunter2@db/states", 'address = "https://ci:hunter2@db/"x'):
            with self.subTest(line):
                self.write("backend.tf", f'terraform {{\n  backend "s3" {{\n    {line}\n  }}\n}}\n')
                answer = self.call("init", code=1)
                self.assertIn("backend.tf:3:", answer.stderr)
                self.assertNotIn("hunter2", answer.stdout + answer.stderr)

    def test_invalid_settings(self):
        self.use(HTTP, pasword=HTTP.password)
        self.assertIn("backend.tf:8:", self.refused("invalid-backend-setting", "init"))
        self.use(HTTP, retry_max=HTTP.password)
        self.refused("invalid-backend-setting", "init")
        self.use(HTTP, address=f"ftp://ci:{HTTP.password}@127.0.0.1/")
        self.assertIn("backend.tf:3:", self.refused("invalid-backend-setting", "init"))
        self.use(HTTP)
        self.refused("invalid-backend-setting", f"init -backend-config=retry_max={HTTP.password}")
        self.write("bad.hcl", f'retry_max = "{HTTP.password}"\n')
        self.assertIn("bad.hcl:1:", self.refused("invalid-backend-setting", "init -backend-config=bad.hcl"))
        self.write("backend.tf", f'terraform {{\n backend "http" {{ password = "{HTTP.password}" }}\n}}\n')
        self.refused("backend-not-initialized", "plan")
        (self.path / "backend.tf").unlink()
        self.write("b.tf.json", json.dumps({"terraform": {"backend": {"http": {"password": HTTP.password}}}}))
        self.refused("backend-not-initialized", "plan")
        self.assertFalse(self.record.exists())

    def test_other_backends(self):
        for text in ('backend "kubernetes" {}', 'backend "oss" {}'):
            self.write("backend.tf", f"terraform {{\n{text}\n}}\n")
            self.refused("backend-not-supported", "init")
            self.refused("backend-not-supported", "plan")
            self.ok("validate")

    def test_damaged_record(self):
        self.use(HTTP)
        self.ok("init")
        self.record.write_text(self.record.read_text()[:80])
        self.refused("backend-not-initialized", "plan")
        self.refused("state-damaged", "init")
        self.ok("init -reconfigure")
        self.ok("plan")

    def test_settings_file_of_a_terraform_directory(self):
        self.write("pravoc.hcl", block("http", HTTP.settings(self.name)))
        for command in ("check", "init", "plan", "plan -preflight=off", "state list"):
            self.refused("unknown-block", command)


@needs("terraform-1.15", "tofu")
class Peers(WorkingDirectory):
    def recorded(self, program, arguments):
        shutil.rmtree(self.path / ".terraform", ignore_errors=True)
        self.ok(["init", *arguments], **program)
        return json.loads(self.record.read_text())["backend"]

    def take_turns(self, *arguments):
        terraform, tofu = ({"program": peers.program(name)} for name in ("terraform-1.15", "tofu"))
        ours = self.recorded({}, arguments)
        self.ok("apply -auto-approve")
        self.assertEqual(self.ok("output -raw v", **terraform), "one")
        for peer in (terraform, tofu):
            theirs = self.recorded(peer, arguments)
            if peer is terraform:
                self.assertEqual(ours, theirs)
            before = self.record.read_bytes()
            self.ok("init")
            self.ok("apply -auto-approve")
            self.assertEqual(self.record.read_bytes(), before)

    def test_texts_and_numbers(self):
        settings = HTTP.settings(self.name)
        self.backend("http", {"retry_max": "2", "retry_wait_max": 12345678901, "skip_cert_verification": False,
                              "password": 'q"\\\n\t\x01\x7f é\u00a0\u200b\U0001f600<', "address": settings["address"]})
        self.take_turns("-backend-config=username=ci", f"-backend-config=password={HTTP.password}")

    @needs("moto_server")
    def test_objects_lists_and_maps(self):
        settings = S3.settings(self.name)
        key = settings.pop("key")
        role = {"role_arn": "arn:aws:iam::123456789012:role/r", "tags": {"b": "1", "a": "2"},
                "transitive_tag_keys": ["b", "a"]}
        self.backend("s3", {**settings, "assume_role": role, "shared_config_files": ["/dev/null"], "max_retries": 3})
        self.take_turns(f"-backend-config=key={key}", '-backend-config=allowed_account_ids=["123456789012"]')


if __name__ == "__main__":
    main(HTTP, S3)

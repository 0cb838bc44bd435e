#!/usr/bin/env python3
# ctest-labels: core terraform
"""What is particular to the `gcs` backend: generations, checksums, keys, and Google's credentials."""
import base64
import json
import time

from cloud_gateway import HOST, json_reply, verified_jwt
from cloud_project import APPLY, PRAVOC, PROGRAMS, CloudTest, damage_reply, damage_request, lose_reply, main
from mock_google_identity import ACCOUNT, NO_TOKEN, Fixture
from ports import reserved_port


def writes(suffix):
    return lambda request: request.method == "POST" and request.query.get("name", "").endswith(suffix)


class Store(CloudTest):
    def lock(self):
        return self.fixture.storage.objects.get(f"{self.state}/default.tflock")

    def test_names_and_pages(self):
        self.state = "a b/c+d%é&"
        project = self.root(prefix="/a b//c+d%é&/.", storage_custom_endpoint=None).apply()
        self.assertEqual(self.value(), "first")
        for name in ("a", "b", "c", "d/nested", "e"):
            self.fixture.store(self.state, self.fixture.stored(self.state), name)
        self.fixture.storage.put(self.state + "/f.tflock", b"{}")
        self.assertEqual(project.run("workspace", "list").output.split(), ["*", "default", "a", "b", "c", "e"])

    def test_documented_form_of_the_endpoint(self):
        self.root(storage_custom_endpoint=self.fixture.gateway.url + "/storage/v1/b").apply()
        self.assertEqual(self.value(), "first")

    def test_missing_bucket_is_no_empty_state(self):
        project = self.root().apply()
        bucket, self.fixture.storage.bucket = self.fixture.storage.bucket, "another"
        self.addCleanup(setattr, self.fixture.storage, "bucket", bucket)
        self.assertIn("the bucket does not exist", project.fail("plan", "-lock=false"))

    def test_lost_replies(self):
        project = self.root().apply()
        for value, matches in {"lock": writes(".tflock"), "state": writes(".tfstate"),
                               "unlock": lambda request: request.method == "DELETE"}.items():
            with self.once(matches, lose_reply):
                project.run(*APPLY, f"-var=value={value}")
            self.assertEqual((self.value(), self.lock()), (value, None))

    def test_checksums(self):
        project = self.root().apply()
        with self.once(lambda request: request.path.endswith(".tfstate"), damage_reply):
            self.assertIn("first", project.run("output", "value").output)
        with self.once(writes(".tfstate"), damage_request):
            project.run(*APPLY, "-var=value=second")
        self.assertEqual(self.value(), "second")

    def test_write_is_conditional(self):
        project = self.root().apply()
        other = self.fixture.stored(self.state).replace(b"first", b"other")
        with self.once(writes(".tfstate"), lambda _, serve: self.fixture.store(self.state, other) or serve()):
            project.fail(*APPLY, "-var=value=second")
        self.assertEqual(self.value(), "other")

    def test_id_of_the_lock_is_its_generation(self):
        project = self.root().apply()
        self.fixture.storage.put(f"{self.state}/default.tflock", b'{"ID": "other", "Who": "someone@else"}')
        generation = self.lock().generation
        self.assertIn(str(generation), project.fail("plan"))
        project.fail("force-unlock", "-force", str(generation - 1))
        project.run("force-unlock", "-force", str(generation))
        self.assertIsNone(self.lock())

    def test_keys(self):
        key, other = (base64.b64encode(byte * 32).decode() for byte in (b"k", b"o"))
        self.fixture.secrets += [key, other]
        self.root(encryption_key=key).apply()
        self.assertEqual(self.fixture.storage.objects[f"{self.state}/default.tfstate"].key, key)
        self.root({"GOOGLE_ENCRYPTION_KEY": self.fixture.file("csek", key + "\n")}).apply("second")
        for wrong in (other, None):
            self.assertIn("`encryption_key` is not the key", self.root(encryption_key=wrong).refusal())
        kms_key = "projects/p/locations/l/keyRings/r/cryptoKeys/k"
        self.root(kms_encryption_key=kms_key, prefix="kms").apply()
        self.assertEqual(self.fixture.storage.objects["kms/default.tfstate"].kms_key, kms_key)

    def test_invalid_settings(self):
        for settings, expected in [({"bucket": None}, "`bucket` is required"),
                                   ({"bucket": "gs://b"}, "without `gs://`"),
                                   ({"encryption_key": "c2hvcnQ="}, "32 bytes"),
                                   ({"encryption_key": "a", "kms_encryption_key": "b"}, "cannot both be set"),
                                   ({"storage_custom_endpoint": HOST}, "must be a URL")]:
            self.assertIn(expected, self.root(**settings).refusal())


class Credentials(CloudTest):
    def test_each_kind(self):
        """Terraform applies with a workforce login too. run_cloud_turns.py has it sign in with the other kinds."""
        for name, (settings, variables, grants) in self.fixture.ways().items():
            for program in PROGRAMS if name == "workforce" else [PRAVOC]:
                with self.subTest(value := f"{name} with {program}"):
                    self.fixture.grants.clear()
                    self.root(variables, **settings).apply(value, program)
                    self.assertEqual((self.value(), set(self.fixture.grants)), (value, set(grants)))

    def test_renewal(self):
        self.fixture.lifetime = 2
        self.addCleanup(delattr, self.fixture, "lifetime")
        project = self.root(NO_TOKEN).apply()
        statuses = set()
        with self.intercepted(lambda _, serve: statuses.add((reply := serve())[0]) or reply):
            with project.paused_apply() as process:
                time.sleep(2.5)
        project.finish(process)
        self.assertEqual(self.value(), "paused")
        self.assertNotIn(401, statuses)

    def test_impersonation_is_renewed_without_a_new_exchange(self):
        project = self.root(self.fixture.ways()["external URL"][1]).apply()
        self.fixture.grants.clear()
        with self.once(writes(".tfstate"), lambda request, serve: self.fixture.tokens.pop(request.bearer) and serve()):
            project.run(*APPLY, "-var=value=second")
        self.assertEqual(self.fixture.grants, ["exchange", "impersonate", "impersonate"])

    def test_reason_of_a_denial(self):
        reason = "ci@example.com lacks storage.objects.get"
        with self.intercepted(lambda *_: json_reply({"error": {"message": reason}}, 403)):
            self.assertIn(reason, self.root().refusal())

    def test_quota_project(self):
        login = self.fixture.file("quota.json", json.dumps(self.fixture.user() | {"quota_project_id": "billed"}))
        for program in PROGRAMS:
            with self.once(lambda request: request.headers["X-Goog-User-Project"] == "billed",
                           lambda _, serve: serve()):
                self.root({**NO_TOKEN, "GOOGLE_APPLICATION_CREDENTIALS": login}).run("init", program=program)

    def test_key_provider(self):
        keys = {}

        def kms(request, serve):
            if request.host != "cloudkms.googleapis.com" or request.bearer != self.fixture.token:
                return serve()
            if request.path == "/v1/projects/p/cryptoKeys/k:decrypt":
                return json_reply(keys[json.loads(request.body)["ciphertext"]])
            keys[name := f"{len(keys):04}"] = json.loads(request.body)
            return json_reply({"ciphertext": name})

        settings = ('key_provider "gcp_kms" "k" {\nkms_encryption_key = "projects/p/cryptoKeys/k"\nkey_length = 32\n}\n'
                    'method "aes_gcm" "m" { keys = key_provider.gcp_kms.k }\nstate { method = method.aes_gcm.m }\n')
        with self.intercepted(kms):
            self.root({"TF_ENCRYPTION": settings}).apply().says("output value", "first")
        entry = json.loads(self.fixture.stored(self.state))["meta"]["key_provider.gcp_kms.k"]
        self.assertIn(json.loads(base64.b64decode(entry))["ciphertext"], keys)

    def test_revoked_token_is_replaced(self):
        project = self.root(NO_TOKEN).apply()
        with self.once(writes(".tfstate"), lambda request, serve: self.fixture.tokens.pop(request.bearer) and serve()):
            project.run(*APPLY, "-var=value=second")
        self.assertEqual(self.value(), "second")

    def test_key_signs_its_own_token_in_another_universe(self):
        def admit(request, serve):
            if verified_jwt(request.bearer, self.fixture.key_file)[1]["sub"] == ACCOUNT:
                self.fixture.tokens[request.bearer] = float("inf")
            return serve()

        with self.intercepted(admit):
            self.root({**NO_TOKEN, "GOOGLE_CREDENTIALS": json.dumps(self.fixture.service_account())},
                      universe_domain="example.invalid").apply()
        self.assertEqual(self.value(), "first")

    def test_refusals_show_no_secret(self):
        fixture, wrong = self.fixture, "wr0ng-s3cret"
        fixture.secrets.append(wrong)
        for credentials, expected in [
                ({**fixture.user(), "refresh_token": wrong}, "invalid_grant: revoked"),
                ({**fixture.service_account(), "private_key": wrong}, "not an unencrypted key"),
                (fixture.external({"executable": {"command": wrong}}), "ALLOW_EXECUTABLES=1"),
                ({"type": "gdch_service_account"}, "`gdch_service_account` is not supported"),
                (wrong, "cannot read the file that `credentials` names"), ('{"a": "' + wrong, "not a JSON object")]:
            text = credentials if isinstance(credentials, str) else json.dumps(credentials)
            self.assertIn(expected, self.root({**NO_TOKEN, "GOOGLE_CREDENTIALS": text}).refusal())
        self.assertIn("denied access (401)", self.root(access_token=wrong).refusal())
        nobody = f"{HOST}:{reserved_port()}"
        self.assertIn("no Google credentials", self.root({**NO_TOKEN, "GCE_METADATA_HOST": nobody}).refusal())


if __name__ == "__main__":
    main(Fixture())

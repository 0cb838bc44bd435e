#!/usr/bin/env python3
# ctest-labels: services
"""What is particular to the `azurerm` backend: leases, metadata, snapshots, and Azure's credentials."""
import base64
import itertools
import re
import time

from cloud_project import APPLY, PRAVOC, PROGRAMS, CloudTest, damage_reply, damage_request, lose_reply, main
from fixture_azurerm import ACCOUNT, BLOB_HOSTS, CLOUDS
from mock_entra import APPLICATION, STORAGE, TENANT, Fixture

LOCK_ENTRY = "x-ms-meta-terraformlockid"
UUID = r"[0-9a-f]{8}-[0-9a-f-]{27}"


def writes_state(request):
    return request.method == "PUT" and bool(request.body)


def leases(action):
    return lambda request: request.headers["x-ms-lease-action"] == action


class Store(CloudTest):
    def call(self, method, query="", **more):
        return self.fixture.azurite.call(method, self.fixture.blob(self.state), query, **more)

    def assert_unlocked(self):
        headers = self.call("HEAD")[1]
        self.assertEqual((headers["x-ms-lease-status"], headers.get(LOCK_ENTRY)), ("unlocked", None))

    def test_names_and_pages(self):
        self.state = "a b/c+d%é&"
        project = self.root().apply()
        for name in ("a", "b", "c", "d/nested", "e"):
            self.fixture.store(self.state, self.fixture.stored(self.state), name)
        self.fixture.store(self.state, b"", "placeholder")
        self.assertEqual(project.run("workspace", "list").output.split(), ["*", "default", "a", "b", "c", "e"])
        markers = set()

        def small_pages(request, serve):
            markers.add(request.query.get("marker"))
            request.target += "&maxresults=2"
            return serve()

        # A shared access signature does not cover the query.
        project.environment.update(ARM_ACCESS_KEY="", ARM_SAS_TOKEN="?" + self.fixture.azurite.sas())
        with self.intercepted(small_pages):
            self.assertEqual(project.run("workspace", "list").output.split(), ["*", "default", "a", "b", "c", "e"])
        self.assertEqual(len(markers), 3)

    def test_missing_container_is_no_empty_state(self):
        project = self.root({"ARM_ACCESS_KEY": None, "ARM_SAS_TOKEN": self.fixture.azurite.sas()}).apply()

        def elsewhere(request, serve):
            request.target = request.target.replace("/states", "/missing")
            return serve()

        with self.intercepted(elsewhere):
            self.assertIn("the container does not exist", project.fail("plan", "-lock=false"))
            self.assertIn("the container does not exist", project.fail("plan"))
        with self.intercepted(lambda *_: (404, {}, b"")):
            self.assertIn("404", project.fail("plan", "-lock=false"))

    def test_placeholder_is_no_state(self):
        self.fixture.store(self.state, b"")
        self.root().apply()
        self.assertEqual(self.value(), "first")

    def test_lost_replies(self):
        project = self.root().apply()
        for value, matches in {"info": lambda request: request.query.get("comp") == "metadata", "state": writes_state,
                               "lock": leases("acquire"), "unlock": leases("release")}.items():
            with self.once(matches, lose_reply):
                project.run(*APPLY, f"-var=value={value}")
            self.assertEqual(self.value(), value)
            self.assert_unlocked()

    def test_run_that_dies_while_locking_leaves_a_known_id(self):
        project = self.root().apply()
        with self.once(leases("acquire"), lambda _, serve: serve() and process.kill()):
            process = project.start("plan")
            project.finish(process, False)
        with project.start("plan") as waiting:
            lock = next(found.group() for line in waiting.stdout if (found := re.search(UUID, line)))
            waiting.terminate()
        self.assertIn(lock, project.fail("force-unlock", "-force", "00000000" + lock[8:]))
        project.fail(*APPLY, "-lock=false", "-var=value=second")
        project.run("force-unlock", "-force", lock)
        self.assert_unlocked()
        self.assertEqual(self.value(), "first")

    def test_races_for_the_lease(self):
        project, rival = self.root().apply(), self.root().apply()
        # A whole run between the lock info and the lease makes that info stale, so it is written again.
        with self.once(leases("acquire"), lambda _, serve: rival.run(*APPLY, "-var=value=rival") and serve()):
            with project.paused_apply() as process:
                self.assertIn(LOCK_ENTRY, self.call("HEAD")[1])
        self.assertIn('"rival" -> "paused"', project.finish(process))
        # Terraform takes the lease first.
        acquire = {"x-ms-lease-action": "acquire", "x-ms-lease-duration": "-1"}
        with self.once(leases("acquire"), lambda _, serve: self.call("PUT", "comp=lease", headers=acquire) and serve()):
            lock = re.search(UUID, project.fail(*APPLY)).group()
        self.assertIn("az storage blob lease break", project.fail("force-unlock", "-force", lock))
        self.assertEqual(self.value(), "paused")
        self.fixture.break_lock(self.state)
        project.run(*APPLY)
        self.assert_unlocked()

    def test_checksums(self):
        project = self.root({"ARM_ACCESS_KEY": None, "ARM_SAS_TOKEN": self.fixture.azurite.sas()}).apply()
        with self.once(lambda request: request.method == "GET" and request.path.endswith(".tfstate"), damage_reply):
            self.assertIn("first", project.run("output", "value").output)
        with self.once(writes_state, damage_request):
            project.run(*APPLY, "-var=value=second")
        self.assertEqual(self.value(), "second")

    def test_write_is_conditional(self):
        project = self.root().apply()
        other = self.fixture.stored(self.state).replace(b"first", b"other")
        with self.once(writes_state, lambda _, serve: self.fixture.store(self.state, other) or serve()):
            project.fail(*APPLY, "-var=value=second")
        self.assertEqual(self.value(), "other")

    def test_metadata_is_kept(self):
        project = self.root().apply()
        metadata = {"x-ms-meta-a1": "one two", "x-ms-meta-a_b": "three"}
        self.assertEqual(self.call("PUT", "comp=metadata", headers=metadata)[0], 200)
        with self.once(writes_state, lambda sent, serve: serve() if LOCK_ENTRY in sent.headers else (400, {}, b"")):
            project.run(*APPLY, "-var=value=second")
        self.assertEqual({k: v for k, v in self.call("HEAD")[1].items() if k.startswith("x-ms-meta-")}, metadata)

    def test_snapshot(self):
        project = self.root(snapshot=True).apply()
        project.run(*APPLY, "-var=value=second")
        query = f"restype=container&comp=list&include=snapshots&prefix={self.state}"
        names = re.findall("<Snapshot>(.+?)<", self.fixture.azurite.call("GET", "", query)[2].decode())
        earlier = [self.call("GET", f"snapshot={name}")[2] for name in names]
        self.assertTrue(all(earlier) and any(b"first" in text for text in earlier), earlier)
        self.assertEqual(self.value(), "second")

    def test_invalid_settings(self):
        for settings, expected in [({"key": None}, "`key` is required"),
                                   ({"environment": "german"}, "must be `public`"),
                                   ({"storage_account_name": "Not_One"}, "lower-case letters"),
                                   ({"access_key": "!"}, "is not base64"),
                                   ({"lookup_blob_endpoint": True}, "`resource_group_name` is required")]:
            self.assertIn(expected, self.root(**settings).refusal())


class Credentials(CloudTest):
    def setUp(self):
        super().setUp()
        self.with_secret = {**APPLICATION, "ARM_CLIENT_SECRET": self.fixture.secret}

    def check(self, name, project, grants, program=PRAVOC):
        with self.subTest(name):
            self.fixture.grants.clear()
            self.fixture.hosts.clear()
            project.apply(name, program)
            self.assertEqual((self.value(), set(self.fixture.grants)), (name, set(grants)))

    def test_each_kind(self):
        for name, (settings, variables, grants) in self.fixture.ways().items():
            self.check(name, self.root(variables, **settings), grants)
        url = self.fixture.environment()["ARM_MSI_ENDPOINT"]
        hosted = {**APPLICATION, "IDENTITY_ENDPOINT": url, "IDENTITY_HEADER": self.fixture.job_token}
        self.check("App Service", self.root(hosted, use_msi=True, use_azuread_auth=True), ["managed"])

    def test_cli(self):
        for resource, direct in [(STORAGE, True), ("https://management.azure.com", False)]:
            project = self.root({"ARM_ACCESS_KEY": None, "ARM_USE_CLI": None}, use_azuread_auth=direct,
                                resource_group_name="group")
            self.assertIn("`az` not found", project.refusal())
            self.fixture.install_cli(project.path / "bin", "https://another.invalid")
            self.assertIn("az login", project.refusal())
            self.fixture.install_cli(project.path / "bin", resource)
            self.check(resource, project, [] if direct else ["key"])

    def test_az_with_a_managed_identity_must_be_in_the_tenant(self):
        """Terraform ignores `tenant_id` then, and uses the token of whichever tenant `az` is signed in to."""
        for program, tenant in itertools.product(PROGRAMS, (None, TENANT, "another")):
            project = self.root({"ARM_ACCESS_KEY": None, "ARM_USE_CLI": None}, use_azuread_auth=True, tenant_id=tenant)
            self.fixture.install_cli(project.path / "bin", STORAGE)
            if (program, tenant) == (PRAVOC, "another"):
                self.assertIn("az login", project.refusal())
            else:
                self.check(f"{program} in {tenant}", project, [], program)

    def test_key_is_fetched_in_each_cloud(self):
        for name, (suffix, *hosts) in CLOUDS.items():
            project = self.root(self.with_secret, environment=name, resource_group_name="group")
            self.check(name, project, ["secret", "key"])
            self.assertEqual(self.fixture.hosts, {f"{ACCOUNT}.blob.{suffix}", *hosts})

    def test_addresses_are_looked_up(self):
        project = self.root(self.with_secret, metadata_host=CLOUDS["public"][2], resource_group_name="group")
        self.check("cloud", project, ["secret", "key"])
        self.assertIn(f"{ACCOUNT}.blob.{CLOUDS['china'][0]}", self.fixture.hosts)
        project = self.root(self.with_secret, lookup_blob_endpoint=True, resource_group_name="group")
        self.check("zone", project, ["secret", "key"])
        self.assertEqual(self.fixture.hosts & set(BLOB_HOSTS), {BLOB_HOSTS[-1]})

    def test_renewal(self):
        self.fixture.lifetime = 2
        self.addCleanup(delattr, self.fixture, "lifetime")
        project = self.root(self.with_secret, use_azuread_auth=True).apply()
        statuses = set()
        with self.intercepted(lambda _, serve: statuses.add((reply := serve())[0]) or reply):
            with project.paused_apply() as process:
                time.sleep(2.5)
        project.finish(process)
        self.assertEqual(self.value(), "paused")
        self.assertNotIn(401, statuses)

    def test_refusals_show_no_secret(self):
        wrong = base64.b64encode(b"wrong secret").decode()
        self.fixture.secrets.append(wrong)
        entra = {"use_azuread_auth": True}
        for settings, expected in [
                ({"access_key": wrong}, "denied access (403)"),
                ({"sas_token": re.sub("sig=.*", f"sig={wrong}", self.fixture.azurite.sas())}, "denied access (403)"),
                ({**entra, "client_secret": wrong}, "invalid_client (AADSTS7000215): ***"),
                ({**entra, "client_certificate_path": str(self.fixture.path / "client.pfx"),
                  "client_certificate_password": wrong}, "the password is wrong"),
                ({**entra, "client_secret": wrong, "client_secret_file_path": self.fixture.file("other", "x")},
                 "differs"),
                ({"client_secret": self.fixture.secret, "resource_group_name": "other"}, "ResourceGroupNotFound"),
                (entra, "no Azure credentials")]:
            self.assertIn(expected, self.root(APPLICATION, **settings).refusal())


if __name__ == "__main__":
    main(Fixture())

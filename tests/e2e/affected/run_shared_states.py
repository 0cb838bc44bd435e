#!/usr/bin/env python3
"""Two roots with one state are found from their backend blocks and settings, and no others are suspected."""
import json
import unittest

from estates import CUE_MODULE, EMPTY, EstateCase, backend, reader, specification

import fixture_http
from harness import block

REPLACE = "plan -strict -replace=terraform_data.a"
SHARED = backend("local", 'path = "../states/one"', 'workspace_dir = "../states"')
S3 = {"bucket": "b", "key": "k"}
AZURE = {"storage_account_name": "s", "container_name": "c", "key": "k"}
CONSUL = {"address": "localhost:8500", "path": "p"}
PG = {"conn_str": "postgres://a:hunter2@db/x"}
HOSTED = {"organization": "o", "workspaces": {"name": "w"}}
# A backend, its settings, changes that keep the state, and changes after which it is not proved to be the same.
SPELLINGS = [
    ("s3", S3, [{"profile": "p"}, {"workspace_key_prefix": "x"}], [{"key": "K"}, {"endpoint": "https://other"}]),
    ("s3", S3 | {"endpoint": "https://Store:443/"}, [{"endpoints": {"s3": "store"}}], [{"bucket": "c"}]),
    ("azurerm", AZURE, [{"environment": "public"}, {"resource_group_name": "g"}],
     [{name: "x"} for name in AZURE] + [{"environment": "china"}]),
    ("gcs", {"bucket": "b", "prefix": "a/b"}, [{"prefix": "/a//b/"}], [{"prefix": "a"}]),
    ("gcs", {"bucket": "b"}, [{"prefix": "/"}], [{"prefix": "a"}]),
    ("consul", CONSUL, [{"address": "http://127.0.0.1:8500"}], [{"datacenter": "d"}, {"address": "localhost:1"}]),
    ("pg", PG, [{"conn_str": "host=db port=5432 dbname=x user=b"}, {"schema_name": "terraform_remote_state"}],
     [{"conn_str": "postgres://db/y"}, {"conn_str": "postgres://a.project@db/x"}, {"table_name": "t"}]),
    ("http", {"address": "https://h/s"}, [{"address": "https://u:hunter2@h/s/"}],
     [{"address": "https://h/s?id=2"}, {"address": "https://g/s"}]),
    ("remote", HOSTED, [{"hostname": "app.terraform.io"}], [{"organization": "p"}, {"workspaces": {"name": "v"}}]),
    ("local", {"path": "../s"}, [{"path": "../a/./../s"}], [{"path": "../t"}])]


class Declared(EstateCase):
    def is_refused(self, kind, first, second, roots=("a", "b")):
        self.estate.write({"a/main.tf": backend(kind), "b/main.tf": backend(kind), "pravoc.hcl": "".join(
            block(f'roots "{root}"', f'environments = ["{name}"]', f"backend = {json.dumps(settings)}")
            for root, name, settings in zip(roots, ("dev", "prod"), (first, second)))})
        found = self.estate.says("check ./...", code=None)
        self.assertNotIn("hunter2", found)
        self.assertNotEqual("[environment-conflict]" in found,
                            self.estate.json("affected", "-all", "-json")["order_proved"], found)
        return "[environment-conflict]" in found

    def test_roots_and_environments_agree_on_each_spelling(self):
        for kind, settings, same, other in SPELLINGS:
            for change in [{}, *same, *other]:
                for roots in (("a", "b"), ("a", "a")):
                    self.assertEqual(self.is_refused(kind, settings, settings | change, roots), change not in other,
                                     (kind, change, roots))

    def test_an_unknown_part_proves_nothing(self):
        for kind, settings in (("consul", {"path": "p"}), ("pg", {"schema_name": "s"}), ("s3", {"key": "k"}),
                               ("pg", {"conn_str": "dbname=x"}), ("http", {})):
            self.assertFalse(self.is_refused(kind, settings, settings), kind)
            # `-environment` alone must select the state.
            self.assertTrue(self.is_refused(kind, settings, settings, ("a", "a")), kind)

    def test_a_prefix_and_a_workspace_prove_the_order(self):
        hosted = backend("remote", 'organization = "o"', 'workspaces { prefix = "%s-" }')
        self.estate.write({
            "net/main.tf": hosted % "net", "app/main.tf": hosted % "app" + reader(
                "remote", 'organization = "o", workspaces = { name = "net-${terraform.workspace}" }'),
            "pravoc.hcl": block('roots "*"', 'environments = ["dev", "prod"]', "workspace = environment")})
        report = self.estate.json("affected", "-all", "-json")
        self.assertEqual((report["order_proved"], report["levels"]), (True, [["net"], ["app"]]))


class Undeclared(EstateCase):
    def setUp(self):
        super().setUp()
        self.estate.write({"db/main.tf": EMPTY, "db/backend.tf": SHARED})
        self.db("init")
        self.db("apply -auto-approve")

    def db(self, *arguments, **options):
        return self.estate.says(*arguments, cwd="db", **options)

    def assert_quiet(self, command=REPLACE, **variables):
        self.assertNotIn("[shared-state]", self.db(command, "1 to destroy", **variables))

    def test_each_form_of_a_block_is_found(self):
        as_json = json.dumps({"terraform": [{"backend": {"local": {"path": "../states/one"}}}]})
        for files in ({"x.tf.json": as_json}, {"x.tofu": SHARED}, {"x.tf": "\ufeff" + SHARED.replace("\n", "\r\n")},
                      {"x.tf": SHARED.replace(" {", " /* why */ {")}, {"x.tf": backend("s3"), "override.tf": SHARED},
                      {"x.tf": SHARED, "broken.tf": "{{"}):
            self.estate.write({f"copy/{name}": text for name, text in files.items()})
            self.db(REPLACE, "`../copy`", "[shared-state]", code=1)
            for name in files:
                self.estate.remove(f"copy/{name}")
        self.estate.write({"a/x.tf": f"/*\n{SHARED}*/\n", "b/x.tf": SHARED, "b/override.tf": backend("s3")})
        self.assert_quiet()

    def test_every_view_has_the_warning_and_each_advice_works(self):
        self.estate.write("copy/main.tf", SHARED)
        self.db("plan -destroy -out=saved", "[shared-state]")
        self.db("show -markdown saved", "has the same state")
        self.estate.says("plan -markdown -lock=false ./...", "has the same state")
        self.db("destroy -strict -auto-approve", "[shared-state]", code=1)
        self.assert_quiet(REPLACE + " -allow-destroy=terraform_data.a")
        for settings in ('exclude = ["copy"]\n', block('roots "copy"', 'backend = { path = "own" }')):
            self.estate.write("pravoc.hcl", settings)
            self.assert_quiet()

    def test_a_saved_plan_repeats_the_warning_and_data_stops_it(self):
        self.estate.write("copy/main.tf", SHARED)
        self.estate.write("pravoc.hcl", block("plan", 'data_types = ["terraform_data"]'))
        self.db("destroy -auto-approve", "[shared-state]", "-allow-destroy=terraform_data.a", code=1)
        self.estate.remove("pravoc.hcl")
        self.db("plan -destroy -out=saved")
        self.assertEqual(json.loads(self.db("show -json saved"))["safeguards"][0]["code"], "shared-state")
        self.db("apply saved", "[shared-state]")

    def test_a_declared_copy_is_refused_by_each_kind_of_apply(self):
        self.estate.write("pravoc.hcl", block('roots "*"', 'environments = ["prod"]'))
        self.estate.says("init ./...")
        self.db("plan -environment=prod -destroy -out=saved")
        self.estate.write("db/main.tf", "")
        self.estate.says("plan -out=changes ./...", "1 to destroy")
        self.estate.write("copy/main.tf", SHARED)
        before = self.estate.read("states/one")
        for command in ("-chdir=db apply saved", "apply -auto-approve ./...", "apply -auto-approve db/...",
                        "apply -auto-approve -only=db ./...", "apply changes"):
            self.estate.says(command, "have the same state", code=1)
        self.assertEqual(self.estate.read("states/one"), before)

    def test_the_state_that_the_run_opens_counts(self):
        self.estate.write("copy/main.tf", SHARED)
        self.db("init -force-copy -backend-config=path=../states/two")
        self.assert_quiet()
        self.estate.write("copy/main.tf", SHARED.replace("one", "two"))
        self.db(REPLACE, "[shared-state]", code=1)

    def test_workspaces(self):
        self.estate.write("copy/main.tf", SHARED)
        self.db("workspace new prod")
        self.db("apply -auto-approve")
        self.db(REPLACE, "in the workspace `prod`", code=1)
        self.estate.says("workspace new dev", cwd="copy")
        self.db(REPLACE, "warning: the root `../copy`")
        self.estate.write("pravoc.hcl", block('roots "copy"', 'environments = ["dev"]', "workspace = environment"))
        self.assert_quiet()

    def test_links_and_generated_copies_are_no_roots(self):
        self.estate.write({"shared/backend.tf": SHARED, "build/main.tf": SHARED, ".gitignore": "build\n"})
        self.estate.symlink("db/backend.tf", "../shared/backend.tf")
        self.estate.symlink("alias", "db")
        self.assert_quiet()

    def test_the_neighbour_of_an_ignored_root(self):
        self.estate.write({"gen/a/main.tf": SHARED + EMPTY, "gen/b/main.tf": SHARED, ".gitignore": "gen/\n"})
        self.estate.says("init", cwd="gen/a")
        self.estate.apply(cwd="gen/a")
        self.estate.says("plan -strict", "`../a`", "[shared-state]", cwd="gen/b", code=1)

    def test_a_copied_specification(self):
        server = self.enterContext(fixture_http.Fixture())
        settings = block('backend "http"', *(f'{name} = "{text}"' for name, text in server.settings("s").items()))
        self.estate.write({"cue.mod/module.cue": CUE_MODULE, "a/pravoc.hcl": settings, "b/pravoc.hcl": settings,
                           "b/main.cue": specification(""), "a/main.cue": specification(
                               "$r: random.#Provider\nname: $r.#Resource.random_pet",
                               "pravo.dev/providers/hashicorp/random")})
        self.estate.environment["PRAVO_OWN_PROVIDERS"] = "random"
        self.estate.says("init ./...")
        self.estate.apply(cwd="a")
        self.estate.says("apply -strict -auto-approve", "`../a`", "[shared-state]", cwd="b", code=1)
        self.estate.write("pravoc.hcl", block('roots "*"', 'environments = ["prod"]'))
        for command in ("check ./...", "-chdir=b init -environment=prod", "apply -auto-approve ./..."):
            self.estate.says(command, "have the same state", code=1)


if __name__ == "__main__":
    unittest.main()

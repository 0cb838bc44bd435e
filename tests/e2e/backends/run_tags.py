#!/usr/bin/env python3
# ctest-labels: core services
"""Tags in remote states: the record survives migration, and `workspace_tag` selects the state."""
import json

import fixture_http
import fixture_s3
import peers
from harness import needs
from working_directory import SPECIFICATION, WorkingDirectory, block, main

HTTP = fixture_http.Fixture()
S3 = fixture_s3.Fixture() if peers.enabled("terraform") else None
STAGE = '_stage: *"dev" | "live" @tag(stage)\nstage: pravo.#Output & {value: _stage}\n'
READER = """package reader

import "pravo.dev/pravo"

_stage: string @tag(stage)
other: pravo.#RemoteOutputs & {state: {backend: "s3", workspace: _stage, config: %s}}
seen: pravo.#Output & {value: other.outputs.stage}
"""


class Tags(WorkingDirectory):
    def setUp(self):
        super().setUp()
        self.environment["PRAVO_OWN_PROVIDERS"] = "all"
        self.specification()
        self.write("main.cue", SPECIFICATION + STAGE)

    def expect_record(self):
        self.assertIn("`stage` was `live`", self.call("plan", 0).stderr)

    def test_migration(self):
        self.ok("apply -auto-approve -t stage=live")
        self.write("pravoc.hcl", block("http", HTTP.settings(self.name)))
        self.ok("init -migrate-state")
        self.ok("state rm b")
        self.expect_record()
        (self.path / "pravoc.hcl").unlink()
        self.ok("init -force-copy")
        self.expect_record()

    def test_a_backend_without_workspaces(self):
        self.write("pravoc.hcl", 'workspace_tag = "stage"\n' + block("http", HTTP.settings(self.name)))
        self.ok("init")
        self.refused("workspaces-not-supported", "plan -t stage=live")

    @needs("moto_server")
    def test_environments(self):
        self.write("pravoc.hcl", 'workspace_tag = "stage"\n')
        self.ok("apply -auto-approve -t stage=dev")
        self.write("pravoc.hcl", 'workspace_tag = "stage"\n' + block("s3", S3.settings(self.name)))
        self.ok("init -migrate-state")
        self.ok("plan -detailed-exitcode -t stage=dev")
        self.ok("plan -out=saved -t stage=live")
        self.assertIn("2 added", self.ok("apply saved"))
        self.refused("workspace-tag", "output")
        self.write("reader/main.cue", READER % json.dumps(S3.settings(self.name)))
        for stage in ("dev", "live"):
            self.assertIn(self.ok(f"output -raw v -t stage={stage}").encode(), S3.stored(self.name, stage))
            self.assertIn(f'"{stage}"', self.ok(f"plan -t stage={stage}", cwd="reader"))


if __name__ == "__main__":
    main(HTTP, S3)

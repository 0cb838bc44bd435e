#!/usr/bin/env python3
"""The state records the tags of the last apply, and `workspace_tag` gives each environment a state."""
import json
import re
import shutil
import subprocess
import unittest

from fixtures import wait_until
from harness import Case, built

SECRET = "Zq8xK3vP9mW2tY7r"
SPECIFICATION = f"""package site

import "pravo.dev/pravo"
import rnd "pravo.dev/providers/hashicorp/random"

$random: rnd.#Provider
_stage: *"test" | "dev" | "live" @tag(stage,short=live)
_text: *"" | string @tag(text)
_password: *"none" | "{SECRET}" @tag(password)
name: $random.#Resource.random_pet & {{prefix: _stage}}
spare: $random.#Resource.random_id & {{byte_length: 2}}
id: pravo.#Output & {{value: name.id}}
"""
READER = """package reader

import "pravo.dev/pravo"

_stage: string @tag(stage)
site: pravo.#RemoteOutputs & {state: path: "../pravo.state.d/\\(_stage)/pravo.state"}
seen: pravo.#Output & {value: site.outputs.id}
"""
SLOW = """package site

import "pravo.dev/providers/hashicorp/safe"

$safe: safe.#Provider
slow: $safe.#Resource.safe_item & {label: name.id, takes_ms: 60000}
"""
SETTING = 'workspace_tag = "stage"\n'
FORGOTTEN = "`stage` was `live` and is now not set"


class Site(Case):
    def setUp(self):
        super().setUp()
        self.project.environment["PRAVO_OWN_PROVIDERS"] = "all"
        self.project.write({"main.cue": SPECIFICATION, "extra.cue": "@if(extra)\npackage site\n"})
        self.says = self.project.says

    def out(self, command, **options):
        return self.project.run(*command.split(), **options).stdout


class Record(Site):
    def quiet(self, command):
        self.assertNotIn("tags-changed", self.says(command))

    def test_other_tags_are_named_first(self):
        self.quiet("apply -auto-approve -t stage=live")
        self.quiet("plan -t live")
        for command in ("plan -out=saved", "plan -destroy", "show saved", "apply -input=false", "destroy -input=false"):
            text = self.project.run("-c", f'"$0" {command} 2>&1', self.project.program, program="sh", code=None).stdout
            self.assertRegex(" ".join(text.split()), f"^(note: [^:]*)?warning: the tags differ [^`]*{FORGOTTEN}")
        self.says("plan -t stage=dev -t extra",
                  "`extra` was not set and is now set; `stage` was `live` and is now `dev`")
        for command in ("plan -json", "show -json saved"):
            self.assertEqual(json.loads(self.out(command))["changed_tags"], ["stage"])
        self.assertIn(FORGOTTEN, self.out("show -html saved"))
        self.assertIn("tags differ", self.out("show -markdown saved"))
        self.project.write("rules/tags.cue", "changed_tags: []\n")
        self.says("plan -policy=rules", "policy-refused", code=1)
        self.says("plan -policy=rules -t live", "is satisfied")
        events = [json.loads(line) for line in self.out("apply -json saved").splitlines()]
        self.assertEqual(events[1]["diagnostic"]["code"], "tags-changed")
        self.quiet("plan")
        self.says("plan -t live", "`stage` was not set and is now `live`")

    def test_only_a_complete_apply_replaces_the_record(self):
        self.says("apply -auto-approve -t stage=live")
        for command in ("refresh", "apply -auto-approve -target=spare", "taint spare", "state mv spare other",
                        "state rm other"):
            self.says(command)
            self.says("plan", FORGOTTEN)
        self.project.write("pulled", self.out("state pull"))
        shutil.rmtree(self.project.path / "pravo.state")
        self.says("state push pulled")
        self.says("destroy -auto-approve", FORGOTTEN)
        self.quiet("plan")

    def test_a_killed_apply(self):
        self.project.program = built("PRAVOC_WITH_TEST_PROVIDER")
        self.project.write("slow.cue", SLOW)
        journal = self.project.path / "pravo.state/run.journal"
        with subprocess.Popen([self.project.program, "apply", "-auto-approve", "-t", "live"], cwd=self.project.path,
                              env=self.project.environment, stdout=subprocess.DEVNULL) as process:
            try:
                wait_until(lambda: journal.exists() and '"slow"' in journal.read_text(), "the last creation begins")
            finally:
                process.kill()
        self.project.remove("slow.cue")
        self.says("plan", FORGOTTEN)
        self.says("taint name")
        self.says("state log", "recovery")
        self.says("plan", FORGOTTEN)

    def test_values_that_may_be_secrets(self):
        tags = f"-t text={SECRET} -t password={SECRET}"
        said = self.says(f"apply -auto-approve {tags}")
        first = self.project.read("pravo.state/meta.cue")
        self.quiet(f"apply -auto-approve {tags}")
        self.assertEqual(self.project.read("pravo.state/meta.cue"), first)
        # Two values have the same check once in 65,536 salts.
        self.project.write("pulled", re.sub(r'check: *"[^"]*"', 'check: "salt:0000"', self.out("state pull")))
        self.says("state push -force pulled")
        said += self.says(f"plan -out=saved {tags}", "`password` has another value; `text` has another value")
        said += self.says("plan", "`text` was set and is now not set")
        said += "".join(self.says(f"show {form} saved") for form in ("", "-json", "-html", "-markdown"))
        self.assertNotIn(SECRET, said + first + self.out("state pull") + self.project.read("pravo.state.backup"))

    def test_a_state_without_a_record(self):
        self.project.remove("extra.cue")
        self.project.write("main.cue", re.sub(r" @tag\(.*", "", SPECIFICATION))
        self.says("apply -auto-approve")
        self.assertNotIn("tags", self.project.read("pravo.state/meta.cue"))
        self.project.write("main.cue", SPECIFICATION)
        self.quiet("apply -auto-approve -t stage=test")
        self.says("plan -t live", "`stage` was `test` and is now `live`")


class Environments(Site):
    def setUp(self):
        super().setUp()
        self.project.write("pravoc.hcl", SETTING)

    def test_each_command_follows_the_tag(self):
        self.says("init")
        self.says("apply -auto-approve -t stage=dev", "2 added")
        self.says("plan -out=saved -t stage=live", "2 to add")
        self.says("apply saved", "2 added")
        self.assertEqual(self.out("workspace list"), "  default\n  dev\n  live\n")
        for stage in ("dev", "live"):
            self.says(f"plan -detailed-exitcode -t stage={stage}")
            for command in ("output -raw id", "show", "state show name", "state pull"):
                self.assertIn(f"{stage}-", self.out(f"{command} -t stage={stage}"))
            self.assertEqual(self.out(f"workspace show -t stage={stage}"), stage + "\n")
        self.project.write({"reader/main.cue": READER, "reader/pravoc.hcl": SETTING})
        self.says("apply -auto-approve -t stage=live", '"live-', cwd="reader")
        for command in ("taint name", "untaint name", "state mv spare other", "state rm other", "graph -type=plan"):
            self.says(f"{command} -t stage=dev")
        self.says("destroy -auto-approve -t stage=dev", "1 destroyed")
        self.says("workspace delete dev")
        self.assertEqual(self.out("state list -t stage=live"), "name\nspare\n")
        self.assertFalse((self.project.path / "pravo.state").exists())

    def test_no_command_guesses(self):
        self.says("apply -auto-approve -t stage=dev")
        for command in ("plan", "destroy -auto-approve", "refresh", "import spare AAA", "output", "show", "state list",
                        "state rm name", "state mv name a", "taint name", "force-unlock a", "graph -type=plan",
                        "plan -t live", "plan -t stage=dev -t stage=live", "output -t stage=../a", "output -t stage=",
                        "workspace new a", "workspace select dev", "workspace show",
                        "plan -t stage=live -state=pravo.state.d/dev/pravo.state",
                        "output -t stage=live -state=pravo.state.d/dev/pravo.state"):
            self.says(command, "[workspace-tag]", code=1)
        self.says("plan -t stage=live", "TF_WORKSPACE", code=1, TF_WORKSPACE="dev")
        self.project.write({".terraform/environment": "dev", "pulled": self.out("state pull -t stage=dev")})
        self.says("plan -t stage=live", "2 to add")
        self.says("state push -t stage=live pulled")
        self.says("destroy -auto-approve -t stage=live", "applied with another value of the tag `stage`", code=1)

    def test_the_setting(self):
        for text in ('workspace_tags = "stage"', 'workspce_tag = "stage"', 'workspace_tag = "stage=dev"',
                     'workspace_tag = ""', "workspace_tag = stage", 'workspace_tag = "stage'):
            self.project.write("pravoc.hcl", text + "\n")
            for command in ("destroy -auto-approve -t stage=dev", "state list -t stage=dev", "check"):
                self.says(command, "pravoc.hcl:1", code=1)
        self.project.remove("pravoc.hcl")
        self.says("output -t stage=dev", "`-t` has no effect", code=1)
        terraform = self.new_project({"main.tf": "", "pravoc.hcl": SETTING})
        terraform.says("plan", "only a specification has tags", code=1)

    def test_an_earlier_state(self):
        self.project.remove("pravoc.hcl")
        self.says("apply -auto-approve -t stage=live")
        self.project.write("pravoc.hcl", SETTING)
        self.says("plan -t stage=live", "[default-workspace-in-use]")
        self.project.write("pulled", self.out("state pull -t stage=default"))
        self.says("state push -t stage=live pulled")
        self.says("plan -detailed-exitcode -t stage=live")
        self.says("state rm -t stage=default name spare")
        self.assertNotIn("warning", self.says("plan -t stage=dev"))


if __name__ == "__main__":
    unittest.main()

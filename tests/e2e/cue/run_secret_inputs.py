#!/usr/bin/env python3
"""The secrets of a specification stay out of its plans and out of Git."""
import subprocess
import unittest

from harness import ProjectCase

SECRET = "marmot-glacier-quilt"
HEAD = ('package estate\nimport ("pravo.dev/pravo", "pravo.dev/providers/terraform.io/builtin/terraform")\n'
        "$tf: terraform.#Provider\n")
SERVICE = HEAD + ('given: pravo.#Env & {name: "DB_PASSWORD"%s}\n'
                  'service: $tf.#Resource.terraform_data & {input: "start \\(given.value)"}\n')


class SecretInputs(ProjectCase):
    plugins = {"safe": "PRAVOC_PROVIDER"}

    def setUp(self):
        super().setUp()
        self.environment["DB_PASSWORD"] = SECRET
        self.write("main.cue", SERVICE % "")

    def untracked(self):
        subprocess.run(["git", "init", "-q"], cwd=self.path, check=True)
        return subprocess.check_output(["git", "ls-files", "-o", "--exclude-standard"], cwd=self.path, text=True)

    def test_a_sensitive_input(self):
        self.write("main.cue", SERVICE % ", sensitive: true")
        self.assertNotIn(SECRET, self.out("plan", "-out=saved") + self.out("apply", "saved") + self.out("show"))
        self.write("main.cue", SERVICE % ", sensitive: true" + "o: pravo.#Output & {value: given.value}\n")
        self.fails_with("`given` is declared sensitive", "check")

    def test_reviews_hide_a_sensitive_input(self):
        self.write("main.cue", (SERVICE % ", sensitive: true").replace("DB_PASSWORD", "GREETING"))
        self.environment["GREETING"] = SECRET
        self.pravoc("plan", "-out=saved")
        for view in ("-markdown", "-html"):
            self.assertNotIn(SECRET, self.out("show", view, "saved"))

    def test_a_preview_refuses_a_leak(self):
        self.write("main.cue", (SERVICE % "").replace("#Env", "#SecretEnv"))
        self.fails_with("ephemeral-in-resource", "plan", "./...")

    def test_an_input_is_judged_by_its_variable(self):
        self.says("check -all", "secret-stays-in-state")
        self.assertNotIn(SECRET, self.out("plan", "-out=saved"))
        self.assertIn('"start (withheld 1)"', self.out("show", "-markdown", "saved"))

    def test_an_optional_secret_is_null(self):
        text = ('package estate\nimport ("pravo.dev/pravo", "pravo.dev/providers/hashicorp/safe")\n'
                '$safe: safe.#Provider\ngiven: pravo.#SecretEnv & {name: "NEW", optional: %s}\n'
                "item: $safe.#Resource.safe_item & {if given.value != null {secret_wo: given.value}}\n"
                "item: secret_wo_version: 1\n")
        self.write("main.cue", text % "false")
        self.pravoc("init")
        self.fails_with("is not set", "plan")
        self.write("main.cue", text % "true")
        self.apply(NEW=SECRET)
        self.says("plan", "No changes")

    def test_git_ignores_a_new_state_and_its_backups(self):
        self.write(".gitignore", "*.log")
        self.apply()
        self.apply(DB_PASSWORD="rotated")
        self.pravoc("state", "rm", "service")
        self.assertNotIn("pravo.state", self.untracked())
        self.assertEqual(self.read(".gitignore"), "*.log\n/pravo.state*.backup\n")

    def test_git_ignores_the_state_of_an_environment(self):
        self.write("main.cue", SERVICE % "" + "_stage: string @tag(stage)\n")
        self.write("pravoc.hcl", 'workspace_tag = "stage"\n')
        self.apply("-t", "stage=dev")
        self.apply("-t", "stage=dev", DB_PASSWORD="rotated")
        self.assertTrue((self.path / "pravo.state.d/dev/pravo.state.backup").exists())
        self.assertNotIn("dev/pravo.state", self.untracked())

    def test_a_new_state_is_private(self):
        self.apply()
        state = self.path / "pravo.state"
        files = [state / "manifest", *state.rglob("*.cue")]
        self.assertEqual({file.stat().st_mode & 0o777 for file in files}, {0o600})

    def test_a_private_state_stays_private(self):
        self.apply()
        subprocess.run(["chmod", "-R", "go-rwx", "pravo.state"], cwd=self.path, check=True)
        self.write("main.cue", SERVICE % "" + "added: $tf.#Resource.terraform_data\n")
        self.apply(DB_PASSWORD="rotated")
        files = [self.path / "pravo.state.backup", *(self.path / "pravo.state").rglob("*")]
        self.assertEqual([file for file in files if file.stat().st_mode & 0o077], [])

    def test_a_committed_state_stays_visible(self):
        self.apply()
        self.remove("pravo.state/.gitignore")
        self.apply(DB_PASSWORD="rotated")
        self.assertIn("pravo.state/resources/service.cue", self.untracked())

    def test_an_unwritable_ignore_file_loses_no_state(self):
        (self.path / ".gitignore").mkdir()
        self.says("apply -auto-approve", "[state-not-ignored]")
        self.says("plan", "No changes")


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
# ctest-labels: core
"""A request that a run or a state command cannot carry out is an error with an id, and changes nothing."""
import json
import unittest

from harness import Case

RESOURCE = 'resource "terraform_data" "a" {}\n'
IMPORT = 'import {\n  to = terraform_data.b\n  id = "b"\n}\n'


class RefusedRequests(Case):
    def refuses(self, command, identifier, **variables):
        before = self.project.state_text()
        self.project.says(command, f"[{identifier}]", code=1, **variables)
        self.assertEqual(self.project.state_text(), before)

    def events(self, *arguments, **options):
        return [json.loads(line) for line in self.project.run(*arguments, "-json", **options).stdout.splitlines()]

    def test_without_a_configuration(self):
        self.refuses("plan", "nothing-to-run")
        self.refuses("compare ./...", "nothing-to-run")

    def test_arguments(self):
        self.project.write(RESOURCE)
        self.project.apply()
        self.project.run("plan", "-out=saved")
        for command, identifier in (
                ("plan -target=1", "not-an-address"),
                ("plan -replace=module.m", "not-an-address"),
                ("plan -invoke=terraform_data.a", "not-an-address"),
                ("why 1", "not-an-address"),
                ("import 1 x", "not-an-address"),
                ("state replace-provider a/b/c/d a/b", "not-an-address"),
                ("plan -target=action.a.b", "action-as-target"),
                ("why terraform_data.other", "nothing-to-explain"),
                ("apply -destroy saved", "option-not-planned"),
                ("destroy -input=false", "approval-required"),
                ("state replace-provider terraform.io/builtin/terraform a/b", "approval-required"),
                ("import data.a.b x", "invalid-import-argument"),
                ("test -test-directory=..", "invalid-test-option"),
                ("state push -", "nothing-to-push"),
                ("plan -out=main.tf", "output-path-refused"),
                ("plan -out=terraform.tfstate", "output-path-refused"),
                ("plan -generate-config-out=main.tf", "output-path-refused")):
            with self.subTest(command):
                self.refuses(command, identifier)
        self.assertEqual(self.project.read("main.tf"), RESOURCE)

    def test_files_that_cannot_be_written(self):
        self.project.write(RESOURCE)
        self.refuses("test -junit-xml=absent/report.xml", "output-not-written")
        self.project.write({"a.tftest.hcl": 'run "a" {}\n'})
        for command in ("plan", "console -plan", "test"):
            self.project.says(command, "warning: cannot write the log", TF_LOG="debug", TF_LOG_PATH="absent/log")
        self.project.write(IMPORT)
        self.refuses("plan -generate-config-out=absent/new.tf", "output-not-written")

    def test_json_has_the_id(self):
        self.project.write(RESOURCE)
        diagnostic = self.events("plan", "-replace=1", code=1)[-1]["diagnostic"]
        self.assertEqual([diagnostic[field] for field in ("severity", "summary", "detail", "code")],
                         ["error", "`1` is not the address of a resource instance", "", "not-an-address"])


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
"""A change set fixes the scripts and policies of its plan, and gives nothing away that it hides."""
import json
import unittest

from harness import block
from roots import Roots, data, runs

POLICY = '@pravo(policy)\nresource_changes: [...{type: !="%s"}]\n'


class Scripts(Roots):
    def start(self, text, files):
        self.fresh_directory()
        self.write({"app/old.tf": data("old")})
        self.apply("./...")
        self.write({"app/main.tf": text} | files)
        self.approve()

    def test_each_way_to_name_a_script(self):
        for provisioner in (runs("sh ${path.module}/bin/go.sh"),
                            runs("sh '${abspath(path.module)}/bin/go.sh' ${self.id}"),
                            runs("cd bin && sh go.sh"), runs("sh $PWD/bin/go.sh"),
                            block('provisioner "local-exec"', 'command = "sh $S"', 'environment = { S = "bin/go.sh" }'),
                            runs("ID=${self.id} sh ../app/bin/go.sh > log"),
                            block('provisioner "local-exec"', 'command = "sh go.sh"', 'working_dir = "bin"'),
                            block('provisioner "local-exec"', 'command = "bin/go.sh"', 'interpreter = ["sh"]'),
                            block('provisioner "local-exec"', 'command = file("bin/go.sh")')):
            with self.subTest(provisioner):
                self.start(data("a", "count = 2", provisioner), {"app/bin/go.sh": "true\n"})
                self.write("app/bin/go.sh", "touch ran\n")
                self.says("apply changes", "`bin/go.sh` has other contents", code=1)
                self.write("app/bin/go.sh", "true\n")
                self.assertEqual(self.deploy(), {"app": "applied"})

    def test_the_script_of_an_instance_that_goes(self):
        text = data("a", "count = %d", block('provisioner "local-exec"', "when = destroy",
                                             'command = "sh ${path.module}/go.sh ${self.id}"'))
        self.start(text % 1, {"app/go.sh": "true\n"})
        self.deploy()
        self.write("app/main.tf", text % 0)
        self.approve()
        self.write("app/go.sh", "touch ran\n")
        self.says("apply changes", "`go.sh` has other contents", code=1)

    def test_a_file_behind_a_write_only_argument(self):
        self.environment["PRAVO_OWN_PROVIDERS"] = "tls"
        text = block('resource "tls_cert_request" "a"', 'private_key_pem_wo = file("key")',
                     "private_key_pem_wo_version = 1")
        self.start(text, {"app/key": "one"})
        self.write("app/key", "two")
        self.says("apply changes", "`key` has other contents", code=1)

    def test_logs_credentials_and_generated_scripts_may_differ(self):
        self.environment["PRAVO_OWN_PROVIDERS"] = "local"
        files = ("app/log", "app/out.yaml", "app/kubeconfig.yaml", "app/made.sh", "app/unused.sh")
        self.start(block('resource "local_file" "a"', 'filename = "made.sh"', 'content = "true"') + data(
            "a", "depends_on = [local_file.a]", runs("cat log kubeconfig.yaml > out.yaml; /bin/sh made.sh")),
            dict.fromkeys(files, "true\n"))
        self.write(dict.fromkeys(files, "true # of another job\n"))
        self.assertEqual(self.deploy(), {"app": "applied"})

    def test_a_policy_may_be_added_but_not_edited_or_dropped(self):
        self.write({"app/main.tf": data("a"), "one.cue.d/a.cue": POLICY % "one", "policy/b.cue": POLICY % "two"})
        self.commit()
        self.approve("-policy=one.cue.d")
        self.says("apply changes", "a policy of its plan has changed or is missing", code=1)
        self.write("policy/b.cue", POLICY % "other")
        self.says("apply -policy=one.cue.d changes", "a policy of its plan", code=1)
        self.write({"policy/b.cue": POLICY % "two", "policy/c.cue": POLICY % "three"})
        self.deploy("-policy=one.cue.d")

    def test_a_hidden_value_has_no_checksum_without_a_key(self):
        self.write({"app/code.txt": "4711", "app/main.tf": 'variable "code" {}\nvariable "size" {}\n' + data(
            "a", "input = var.size", block('provisioner "local-exec"', 'command = "true"',
                                           'environment = { A = var.code, B = file("code.txt") }'))})
        options = ("-var=code=4711", "-var=size=large")
        self.assertIn("another value of: app: code, code.txt", " ".join(self.approve(*options).stdout.split()))
        basis = json.loads(self.read("changes"))["contents"]["roots"][0]["basis"]
        self.assertEqual((basis["inputs"]["code"], basis["checksums"]), ("", {}))
        self.says("apply -var=code= -var=size=large changes", "`code` has another value", code=1)
        self.assertNotIn("no state yet", self.says(f"apply -auto-approve {' '.join(options)} ./..."))


if __name__ == "__main__":
    unittest.main()

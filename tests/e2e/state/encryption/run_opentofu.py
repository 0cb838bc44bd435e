#!/usr/bin/env python3
# ctest-labels: terraform
"""pravoc and OpenTofu take turns on an encrypted state."""
import json
import unittest

from encrypted import (EXTERNAL, KEY_PROGRAM, METHOD, PASSPHRASE, PLAN, RESOURCE, SETTINGS, STATE, Encrypted, block,
                       pbkdf2)
from harness import peers


class Turns(Encrypted):
    def test_defaults(self):
        self.configure(f'key_provider "pbkdf2" "k" {{ passphrase = "{PASSPHRASE}" }}\n' + METHOD + STATE)
        self.apply()
        ours = self.metadata()["key_provider.pbkdf2.k"]
        self.take_turns()
        theirs = self.metadata()["key_provider.pbkdf2.k"]
        self.assertEqual(ours | {"salt": len(ours["salt"])}, theirs | {"salt": len(theirs["salt"])})

    def test_options(self):
        options = 'key_length = 24\n salt_length = 17\n encrypted_metadata_alias = "other name"'
        self.configure(pbkdf2(f'"{PASSPHRASE}-e\u0301"', more=options) + STATE +
                       'method "aes_gcm" "m" {\n keys = key_provider.pbkdf2.k\n aad = [0, 1, 255]\n}\n')
        self.take_turns()
        self.assertEqual(list(self.metadata()), ["other name"])

    def test_external(self):
        self.write({"keys.py": KEY_PROGRAM})
        self.configure(EXTERNAL + 'method "aes_gcm" "m" { keys = key_provider.external.e }\n' + STATE)
        self.take_turns()

    def test_chain(self):
        self.write({"keys.py": KEY_PROGRAM})
        self.configure(EXTERNAL + pbkdf2().replace(f'passphrase = "{PASSPHRASE}"', "chain = key_provider.external.e")
                       + METHOD + STATE)
        self.take_turns()

    def test_variables_locals_and_functions(self):
        self.write({"terraform.tfvars": 'file = "from a file"', "part.txt": "text\n"})
        self.configure(pbkdf2("local.joined") + METHOD + STATE, RESOURCE + """
            variable "environment" { sensitive = true }
            variable "file" {}
            variable "preset" { default = ["x"] }
            locals {
              parts  = [var.environment, var.file, var.preset[0], trimspace(file("${path.module}/part.txt"))]
              joined = join("-", local.parts)
            }""")
        self.take_turns(TF_VAR_environment=PASSPHRASE)

    def test_environment_overrides_arguments(self):
        self.configure(pbkdf2('"this one is replaced"') + "state { enforced = true }\n")
        self.take_turns(TF_ENCRYPTION=f'key_provider "pbkdf2" "k" {{ passphrase = "{PASSPHRASE}" }}\n' + METHOD + STATE)
        self.assertEqual(self.metadata()["key_provider.pbkdf2.k"]["iterations"], 200000)

    def test_json(self):
        keys = {"key_provider": {"pbkdf2": {"k": {"passphrase": PASSPHRASE, "iterations": 200000}}}}
        rest = {"method": {"aes_gcm": {"m": {"keys": "${key_provider.pbkdf2.k}"}}},
                "state": {"method": "method.aes_gcm.m"}}
        self.write({"main.tf": RESOURCE, "e.tf.json": json.dumps({"terraform": {"encryption": rest}})})
        self.take_turns(TF_ENCRYPTION=json.dumps(keys))

    def test_tofu_and_override_files(self):
        self.write({"main.tf": RESOURCE, "e.tf": block(pbkdf2('"the twin is not read"') + METHOD + STATE),
                    "e.tofu": block(SETTINGS),
                    "a_override.tf": block('key_provider "pbkdf2" "k" { key_length = 16 }\n' + PLAN)})
        self.take_turns()
        self.assertEqual(self.metadata()["key_provider.pbkdf2.k"]["key_length"], 16)


if __name__ == "__main__":
    peers.program("tofu")
    unittest.main()

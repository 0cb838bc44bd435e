#!/usr/bin/env python3
"""`check` has the validations of variables judge the values that there are: in files, in the environment, in `-var`."""
# ctest-labels: golden
import json
import os
import pathlib
import subprocess
import sys
import tempfile

from expectations import PRAVOC, expect, main

CONFIGURATION = """
variable "env" {
  type = string
  validation {
    condition     = contains(["dev", "prod"], var.env)
    error_message = "There is no ${var.env}."
  }
}
variable "pin" {
  type      = string
  sensitive = true
  default   = "1234"
  validation {
    condition     = length(var.pin) == 4
    error_message = "The pin ${var.pin} has not four digits."
  }
}
variable "size" {
  type    = number
  default = 1
}
module "m" {
  source = "./m"
  size   = var.size
}
output "all" {
  value     = [var.env, var.pin, module.m.size]
  sensitive = true
}
"""
MODULE = """
variable "size" {
  type = number
  validation {
    condition     = var.size < 10
    error_message = "Too large."
  }
}
output "size" {
  value = var.size
}
"""


def everything(_):
    with tempfile.TemporaryDirectory() as name:
        root = pathlib.Path(name)
        (root / "m").mkdir()
        (root / "main.tf").write_text(CONFIGURATION)
        (root / "m/main.tf").write_text(MODULE)

        def errors(*arguments, **variables):
            environment = dict(os.environ, **variables)
            answer = subprocess.run([PRAVOC, "check", "-json", *arguments], cwd=name, env=environment,
                                    capture_output=True, text=True, timeout=60)
            found = [d for d in json.loads(answer.stdout)["diagnostics"] if d["severity"] == "error"]
            return [(d["code"], d["range"]["filename"], d["range"]["start"]["line"], d["summary"]) for d in found], answer

        def one(what, found, answer, code, file, line, words):
            fits = len(found) == 1 and found[0][:3] == (code, file, line) and words in found[0][3]
            expect(what, fits, answer)

        found, answer = errors()
        expect("without values there is nothing to judge", found == [], answer)
        found, answer = errors("-var=env=dev", "-var=pin=4321", "-var=size=2")
        expect("values that are taken", found == [], answer)
        one("a value of -var", *errors("-var=env=prodd"), "validation-failed", "main.tf", 5, "There is no prodd.")
        one("one of the environment", *errors(TF_VAR_env="prodd"), "validation-failed", "main.tf", 5, "There is no prodd.")
        one("one that a module refuses", *errors("-var=env=dev", "-var=size=20"), "argument-refused", "main.tf", 24, "Too large.")
        found, answer = errors("-var=env=dev", "-var=pin=98765")
        one("a secret is not shown", found, answer, "validation-failed", "main.tf", 14, "sensitive")
        expect("nor anywhere else", "98765" not in answer.stdout + answer.stderr, answer)
        (root / "terraform.tfvars").write_text('env = "prodd"\n')
        one("a file has the place", *errors(), "validation-failed", "terraform.tfvars", 1, "There is no prodd.")
        found, answer = errors("-var=env=dev")
        expect("what another value replaces does not count", found == [], answer)


if __name__ == "__main__":
    sys.exit(main(everything))

#!/usr/bin/env python3
# ctest-labels: core terraform
"""In which order an apply does things, where values alone do not say it. Terraform, where it is there, keeps each rule too."""
import json
import os
import pathlib
import subprocess
import sys
import tempfile

import peers

PRAVOC = os.environ["PRAVOC"]
ENVIRONMENT = {**os.environ, "TF_CLI_CONFIG_FILE": os.devnull, "CHECKPOINT_DISABLE": "1"}
SLOW = 'provisioner "local-exec" {\n    command = "sleep 0.3"\n  }'
MODULE = 'resource "terraform_data" "x" {}\noutput "id" {\n  value = terraform_data.x.id\n}\n'

CREATED_FIRST = """
resource "terraform_data" "c" {
  input = terraform_data.b.id
  lifecycle {
    create_before_destroy = true
  }
}
"""

# name, configuration, what is applied one after the other with `v` counting up from 1 (a tuple fills the configuration in),
# and what holds of the last apply:
# (this event, comes before that one). An event is an address with what happens to it.
CASES = [
    ("through what has no instance", f"""
resource "terraform_data" "cluster" {{
  {SLOW}
}}
resource "terraform_data" "gate" {{
  count      = 0
  depends_on = [terraform_data.cluster]
}}
module "none" {{
  source     = "./m"
  count      = 0
  depends_on = [terraform_data.cluster]
}}
resource "terraform_data" "declared" {{
  depends_on = [terraform_data.gate]
}}
resource "terraform_data" "by_value" {{
  input = terraform_data.gate[*].id
}}
resource "terraform_data" "by_module" {{
  input = module.none[*].id
}}
""", [1], [(("terraform_data.cluster", "create", "done"), (f"terraform_data.{user}", "create", "begun"))
           for user in ("declared", "by_value", "by_module")]),
    ("through what does not change", f"""
variable "v" {{}}
resource "terraform_data" "cluster" {{
  triggers_replace = var.v
  {SLOW}
}}
resource "terraform_data" "gate" {{
  depends_on = [terraform_data.cluster]
}}
resource "terraform_data" "app" {{
  input = [terraform_data.gate.id, var.v]
}}
""", [1, 2], [(("terraform_data.cluster", "create", "done"), ("terraform_data.app", "update", "begun"))]),
    ("after what triggers a replacement", f"""
variable "v" {{}}
resource "terraform_data" "z" {{
  triggers_replace = var.v
  {SLOW}
}}
resource "terraform_data" "b" {{
  lifecycle {{
    replace_triggered_by = [terraform_data.z]
  }}
}}
""", [1, 2], [(("terraform_data.z", "create", "done"), ("terraform_data.b", "create", "begun"))]),
    ("an update after the destroy of what used it", """
variable "v" {}
resource "terraform_data" "a" {
  input = var.v
}
resource "terraform_data" "user" {
  count = var.v == "1" ? 1 : 0
  input = terraform_data.a.id
  provisioner "local-exec" {
    when    = destroy
    command = "sleep 0.3"
  }
}
""", [1, 2], [(("terraform_data.user[0]", "delete", "done"), ("terraform_data.a", "update", "begun"))]),
    ("an old object after all who used it, directly or not", f"""
variable "v" {{}}
resource "terraform_data" "a" {{
  triggers_replace = var.v
  lifecycle {{
    create_before_destroy = true
  }}
}}
resource "terraform_data" "b" {{
  input = terraform_data.a.id
}}
resource "terraform_data" "x" {{
  triggers_replace = var.v
  {SLOW}
}}
resource "terraform_data" "c" {{
  input = [terraform_data.b.output, terraform_data.x.id]
}}
""", [1, 2], [(("terraform_data.c", "update", "done"), ("terraform_data.a", "delete", "begun"))]),
    ("what a failed replacement left after the next one", """
variable "v" {}
resource "terraform_data" "a" {
  triggers_replace = var.v
  provisioner "local-exec" {
    command = "[ ${var.v} != 2 ]"
  }
  lifecycle {
    create_before_destroy = true
  }
}
""", [1, 2, 3], [(("terraform_data.a", "create", "done"), ("terraform_data.a", "delete", "begun"))]),
    ("an object that is created first from now on", """
variable "v" {}
resource "terraform_data" "a" {
  count            = var.v == "1" ? 2 : 1
  triggers_replace = var.v
}
resource "terraform_data" "b" {
  input = terraform_data.a[*].id
}
%s
""", [("",), (CREATED_FIRST,)], [(("terraform_data.a[0]", "create", "done"), ("terraform_data.b", "update", "begun"))]),
]
# Terraform sees a cycle here: `q`, which is created first from now on, does not need `a` any more.
OURS = [
    ("what is needed no more", """
variable "v" {}
resource "terraform_data" "a" {
  triggers_replace = var.v
}
resource "terraform_data" "q" {
  triggers_replace = %s
  lifecycle {
    create_before_destroy = %s
  }
}
""", [("terraform_data.a.id", "false"), ('"x"', "true")],
     [(("terraform_data.q", "create", "done"), ("terraform_data.q", "delete", "begun")),
      (("terraform_data.q", "delete", "done"), ("terraform_data.a", "delete", "begun"))]),
]
BEGUN, DONE = "apply_start", "apply_complete"


def events(program, directory, value, last=True):
    run = subprocess.run([program, "apply", "-json", "-auto-approve", f"-var=v={value}"], cwd=directory, env=ENVIRONMENT,
                         capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)
    if run.returncode != 0 and last:
        return None
    lines = [json.loads(line) for line in run.stdout.splitlines() if line.startswith("{")]
    return [(line["hook"]["resource"]["addr"], line["hook"]["action"], {BEGUN: "begun", DONE: "done"}[line["type"]])
            for line in lines if line.get("type") in (BEGUN, DONE)]


def faults_of(program, name, configuration, steps, rules):
    with tempfile.TemporaryDirectory() as directory:
        root = pathlib.Path(directory)
        (root / "m").mkdir()
        (root / "m" / "main.tf").write_text(MODULE)
        seen = []
        for number, step in enumerate(steps, start=1):
            text = configuration % step if isinstance(step, tuple) else configuration
            (root / "main.tf").write_text(text if 'variable "v"' in text else 'variable "v" {}\n' + text)
            if number == 1:
                subprocess.run([program, "init"], cwd=root, env=ENVIRONMENT, capture_output=True, check=True)
            seen = events(program, root, number, number == len(steps))
        if seen is None:
            yield f"{name}: the last apply failed"
            return
        for first, second in rules:
            if first not in seen or second not in seen:
                yield f"{name}: {first} or {second} did not happen: {seen}"
            elif seen.index(first) > seen.index(second):
                yield f"{name}: {' '.join(second)} before {' '.join(first)}"


def main():
    programs = [PRAVOC]
    terraform = peers.optional("terraform")
    if terraform:
        programs.append(terraform)
    problems = []
    for program in programs:
        for case in CASES + (OURS if program == PRAVOC else []):
            problems += [f"{pathlib.Path(program).name}: {fault}" for fault in faults_of(program, *case)]
    print("\n".join([*problems, f"{len(CASES) + len(OURS)} cases, {len(problems)} problems"]))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/env python3
# ctest-labels: core terraform
# ctest-timeout: 300
"""Under the name `terraform`, an error has the summary that Terraform gives it: each row is run by both programs."""
import contextlib
import pathlib
import re
import shutil

from beside_terraform import held_lock, run
from expectations import PRAVOC, expect, main
from place_of_plugin import SYSTEM
from recordings import Recording

SOURCE = pathlib.Path(__file__).parents[3] / "tools/pravoc/report/terraform_titles.cpp"
TERRAFORM = Recording(pathlib.Path(__file__).with_name("terraform_titles.json"), "terraform")
DATA = 'resource "terraform_data" "a" {\n%s\n}\n'
ONE = 'variable "v" {\n  default = 1\n}\n'
SECRET = 'variable "v" {\n  default = "x"\n  %s = true\n}\n'
TEST = '=== a.tftest.hcl\nrun "a" {\n  %s\n}\n'
VALIDATE, PLAN, APPLY = ("validate",), ("plan",), ("apply", "-auto-approve")

# A lock file that is older than the configuration, beside a package that nobody starts.
LOCKED = """terraform {
  required_providers {
    x = {
      source  = "acme/x"
      version = "2.0"
    }
  }
}
=== .terraform.lock.hcl
provider "registry.terraform.io/acme/x" {
  version = "1.0.0"
}
"""

REQUIRED = 'terraform {\n  required_providers {\n    x = { source = "acme/%s" }\n  }\n}\n'
OTHER_CHECKSUM = ('provider "registry.terraform.io/acme/x" {\n  version = "1.0.0"\n  hashes = ["h1:%s="]\n}\n'
                  % ("A" * 43))
# These need a provider that misbehaves: tests/e2e/commands/run_providers_output.py compares them.
ELSEWHERE = {"Provider produced inconsistent result after apply"}
# So do these, which only the acceptance tests of terraform-provider-corner match (docs/internals/measurements.md).
ELSEWHERE |= {"Import returned a non-null value for a write-only attribute", "Invalid resource state upgrade",
              "Provider produced invalid object", "Provider produced invalid plan", "Provider returned invalid value"}

# The configuration, then what is run: the last command is compared. `locked`: while another program has the state.
ROWS = [
    (DATA % "inptu = 1", VALIDATE),
    ('module "m" {\n  source = "./m"\n  a = 1\n  b = 1\n}\n', ("init",), VALIDATE),
    ('module "m" {\n  source = "./m"\n}\n', ("init",), VALIDATE),
    (DATA % "inputs { }", VALIDATE),
    ('data "terraform_remote_state" "r" { }\n', VALIDATE),
    ('data "terraform_remote_state" "r" {\n  backend = {}\n}\n', VALIDATE),
    (DATA % "input = terraform_data.b.id", VALIDATE),
    (DATA % "input = var.b", VALIDATE),
    (DATA % "input = local.b", VALIDATE),
    (DATA % "input = module.b.x", VALIDATE),
    (DATA % "input = terraform_data.b.x\n}\nresource \"terraform_data\" \"b\" {", VALIDATE),
    (DATA % "input = nothing(1)", VALIDATE),
    ('variable "v" {\n  default = true\n}\n' + DATA % "input = var.v ? [1] : {}", VALIDATE),
    (SECRET % "sensitive" + 'output "o" {\n  value = var.v\n}\n', PLAN),
    (SECRET % "sensitive" + DATA % "for_each = toset([var.v])", VALIDATE),
    (SECRET % "ephemeral" + DATA % "for_each = toset([var.v])", VALIDATE),
    (SECRET % "ephemeral" + DATA % "count = var.v == 1 ? 1 : 0", VALIDATE),
    (SECRET % "ephemeral" + DATA % "input = var.v", VALIDATE),
    (SECRET % "ephemeral" + 'output "o" {\n  value = var.v\n}\n', VALIDATE),
    (DATA % 'count = terraform_data.b.id == "" ? 1 : 0\n}\nresource "terraform_data" "b" {', PLAN),
    ('variable "v" { }\n', PLAN),
    ('variable "v" {\n  default = 1\n  validation {\n    condition = var.v > 1\n    error_message = "Too small."\n  }\n}\n', PLAN),
    ('check "c" {\n  assert {\n    condition = terraform_data.a.id == ""\n    error_message = "Late."\n  }\n}\n' + DATA % "", APPLY),
    (ONE + DATA % 'triggers_replace = var.v\n  lifecycle {\n    prevent_destroy = true\n  }', APPLY, (*PLAN, "-var=v=2")),
    (ONE + DATA % 'lifecycle {\n    precondition {\n      condition = var.v == 2\n      error_message = "Late."\n    }\n  }', APPLY),
    (DATA % 'lifecycle {\n    postcondition {\n      condition = self.id == ""\n      error_message = "Late."\n    }\n  }', APPLY),
    (ONE + 'output "o" {\n  value = 1\n  precondition {\n    condition = var.v == 2\n    error_message = "Late."\n  }\n}\n', PLAN),
    (DATA % 'for_each = toset(["x"])' + 'import {\n  to = terraform_data.a["y"]\n  id = "1"\n}\n', PLAN),
    (DATA % "", APPLY, ("import", "terraform_data.a", "1")),
    (DATA % "" + DATA.replace('"a"', '"b"') % "", (*APPLY, "-target=terraform_data.a")),
    (DATA % "", APPLY, ("locked", *PLAN)),
    (LOCKED, PLAN),
    (ONE + TEST % 'assert {\n    condition = var.v == 2\n    error_message = "No."\n  }', ("test",)),
    (ONE + TEST % "expect_failures = [var.v]", ("test",)),
    ('module "m" {\n  source = "a/b/c"\n}\n', PLAN),
    ('module "m" {\n  source = "git::file:///nonexistent/m"\n}\n', ("get",)),
    (REQUIRED % "y", ("init", "-plugin-dir=m")),
    (REQUIRED % "x" + '=== .terraform.lock.hcl\n' + OTHER_CHECKSUM, ("init", "-plugin-dir=packages")),
    (DATA % "", APPLY, ("plan", "-destroy", "-out=saved"), ("apply", "saved"), ("apply", "saved")),
    (DATA % 'input = parseint("x", 10)', VALIDATE),
    (DATA % 'input = jsondecode("{")', VALIDATE),
]


def titles(answer):
    """What Terraform's messages start with."""
    text = re.sub(r"\x1b\[[0-9;]*m", "", answer.stdout + answer.stderr)
    return set(re.findall(r"^(?:│ )?(?:Error|Warning): (.*)$", text, re.M))


def last_answer(tool, place, row):
    configuration, *commands = row
    configuration, _, lock = configuration.partition("=== .terraform.lock.hcl\n")
    configuration, _, test = configuration.partition("=== a.tftest.hcl\n")
    (place / "m").mkdir(parents=True)
    (place / "main.tf").write_text(configuration)
    if test:
        (place / "a.tftest.hcl").write_text(test)
    if lock:
        (place / ".terraform.lock.hcl").write_text(lock)
        package = place / ".terraform/providers/registry.terraform.io/acme/x/1.0.0" / SYSTEM
        package.mkdir(parents=True)
        (package / "terraform-provider-x").write_text("")
        shutil.copytree(place / ".terraform/providers", place / "packages")
    (place / "m/main.tf").write_text('variable "a" { }\n')
    for command in commands:
        locked = command[0] == "locked"
        with held_lock(place / "terraform.tfstate") if locked else contextlib.nullcontext():
            answer = run(tool, place, *command[locked:])
        # Terraform's `init` already refuses wrong module arguments.
        if command == ("init",) and answer.returncode != 0:
            break
    return answer


def compare(root, number, row, known):
    theirs = set(TERRAFORM.answer(f"row {number:02}", row, lambda terraform: sorted(
        titles(last_answer(terraform, root / f"{number}-terraform", row)))))
    answer = last_answer(str(root / "terraform"), root / f"{number}-pravoc", row)
    ours = titles(answer) & known
    expect(f"row {number}: Terraform says {sorted(theirs)}, and pravoc {sorted(ours)}",
           theirs and theirs == ours, answer)
    return theirs


def body(directory):
    root = pathlib.Path(directory)
    (root / "terraform").symlink_to(PRAVOC)
    known = set(re.findall(r'(?:kind, |return |[?:] )"([A-Z][^"]+)"', SOURCE.read_text())) - ELSEWHERE
    found = set().union(*(compare(root, number, row, known) for number, row in enumerate(ROWS, 1)))
    expect("every title was compared", len(known) > 20 and known <= found, str(sorted(known - found)))


if __name__ == "__main__":
    raise SystemExit(main(body))

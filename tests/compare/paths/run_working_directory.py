#!/usr/bin/env python3
# ctest-labels: core terraform
"""`path.*`, `abspath` and the directories of child processes agree with Terraform however a root is reached."""
import json
import pathlib
import re

from harness import PRAVOC, Project, built, expect_equal, main, mirror_environment
from recordings import Recording

PATHS = '[path.cwd, path.root, path.module, abspath(path.module), abspath("../x"), fileset(path.module, "../*.txt")]'
FILES = {
    "real/infra/main.tf": f"""
module "linked" {{ source = "./linked" }}
locals {{ paths = jsonencode([{PATHS}, module.linked.paths]) }}
resource "terraform_data" "a" {{
  triggers_replace = local.paths
  provisioner "local-exec" {{ command = "echo seen=$(pwd),$(pwd -P)" }}
  provisioner "local-exec" {{
    working_dir = "linked/.."
    command     = "echo seen=$(pwd),$(tr '\\\\0' '\\\\n' </proc/$$/environ | grep -w ^PWD)"
  }}
}}
output "paths" {{ value = local.paths }}
""",
    "real/infra/same.tftest.hcl": """
variable "applied" { type = string }
run "same" {
  command = plan
  assert {
    condition     = output.paths == var.applied
    error_message = "a test sees other paths"
  }
}
""",
    "lib/m/main.tf": f'module "next" {{ source = "../n" }}\noutput "paths" {{ value = [{PATHS}, module.next.paths] }}',
    "lib/n/main.tf": f'output "paths" {{ value = {PATHS} }}',
    "lib/lib.txt": "", "real/real.txt": "", "top.txt": "",
}
LINKS = {"link": "real", "current": "real/infra", "real/infra/linked": "../../lib/m"}
# The directory in which the command starts, $PWD, and -chdir. `@` is the top of the tree.
WAYS = [("real/infra", "@/real/infra", ""), ("current", "@/current", ""), ("current", "@//link/./infra/", ""),
        ("current", "@/lib", ""), ("current", ".", ""), ("link", "@/link", "infra"), ("current", "@/current", "."),
        ("current", "@/current", "../infra/"), ("lib", "", "@/current")]


def make_project(base, program, files=FILES, environment=None):
    project = Project(base / ("ours" if program == PRAVOC else "peer"), files, program, environment)
    for name, target in LINKS.items():
        (project.path / name).symlink_to(target)
    return project


def run(project, way, *arguments, **options):
    start, pwd, chdir = (part.replace("@", str(project.path)) for part in way)
    return project.run(*[f"-chdir={chdir}"] * bool(chdir), *arguments, "-no-color", cwd=start, PWD=pwd, **options)


def observe(base, program, way):
    project = make_project(base, program)
    run(project, way, "init")
    seen = re.findall(r"seen=(/\S*)", run(project, way, "apply", "-auto-approve").stdout)
    paths = json.loads(project.read("real/infra/terraform.tfstate"))["outputs"]["paths"]["value"]
    run(project, way, "test", TF_VAR_applied=paths)
    console = run(project, way, "console", stdin="local.paths\n").stdout
    expect_equal(f"{program} {way}: console", json.loads(console), paths)
    return [text.replace(str(project.path), "@").replace(str(base), "@/..") for text in (paths, *seen)]


def apply_elsewhere(base, program, way):
    """Whether a plan of `current` applies, and an object is created, when the root is reached in another way."""
    project = make_project(base, program)
    run(project, WAYS[1], "init")
    run(project, WAYS[1], "plan", "-out=saved")
    start, pwd, chdir = (part.replace("@", str(project.path)) for part in way)
    done = project.run(f"-chdir={chdir or '.'}", "apply", "saved", cwd=start, PWD=pwd, code=None)
    return [done.returncode, "seen=/" in done.stdout]


def provider_directory(base, program, way):
    files = {"real/infra/main.tf": 'provider "fake" {}'}
    base.mkdir(exist_ok=True)
    wrapper = base / "wrapper"
    wrapper.write_text(f"#!/bin/sh\necho $(pwd),$(tr '\\0' '\\n' </proc/$$/environ | grep ^PWD=) >seen\n"
                       f"exec {built('FAKE_PLUGIN')}\n")
    wrapper.chmod(0o755)
    project = make_project(base, program, files, mirror_environment(base, {"fake": wrapper}))
    run(project, way, "init")
    run(project, way, "providers", "schema", "-json")
    return project.read("real/infra/seen").replace(str(project.path), "@")


def test(directory):
    recording = Recording(pathlib.Path(__file__).with_name("working_directory.json"), "terraform")
    for scenario, numbers in ((observe, range(len(WAYS))), (apply_elsewhere, (0, 1, 5)), (provider_directory, (1, 5))):
        for number in numbers:
            name, way = f"{scenario.__name__}{number}", WAYS[number]
            base = pathlib.Path(directory).resolve() / name
            wanted = recording.answer(name, [FILES, LINKS, way], lambda peer: scenario(base, peer, way))
            expect_equal(f"{scenario.__name__} {way}", scenario(base, PRAVOC, way), wanted)


if __name__ == "__main__":
    raise SystemExit(main(test))

#!/usr/bin/env python3
# ctest-labels: core terraform
"""JSON and overrides that have no equivalent in one native file. Terraform must give the same results."""
import tempfile

from effects import expand, plugin_environment
from harness import PRAVOC, Project, expect_equal, main, peers
from notation import native

TREE = '{"resource": {"ledger_blocks": {"t": {"label": "t", %s}}}}'
REFUSED = [
    ('{"output": {"o": {"value": {"a": 1, "a": 2}}}}', "duplicate-argument"),
    ('{"variable": {"v": {"default": {"a": 1, "a": 2}}}}', "invalid-constant"),
    ('{"module": {"m": {"source": "./m", "a": 1, "a": 2}}}', "duplicate-argument"),
    (TREE % '"list_block": {"text": "a", "text": "b"}', "duplicate-argument"),
    (TREE % '"list_block": ["a"]', "block-shape"),
    ("terraform { provider_meta terraform { a = var.v } }; resource terraform_data a {}", "invalid-provider-meta"),
]
BASE = 'type = object({ k = optional(string, "base") })'
OVER = 'type = object({ k = optional(string, "over") })'
# The variable, its override, the given value, and the result.
VARIABLES = [
    (BASE, OVER, "{}", {"k": "base"}),
    (BASE, OVER + "; default = {}", None, {"k": "over"}),
    ("", OVER, "{}", {"k": None}),
    (BASE, "type = any", "{}", {"k": "base"}),
    (BASE, "type = map(string)", "{}", {"k": "base"}),
    (BASE, "type = list(string)", "[1]", ["1"]),
    (BASE, "default = {}", None, {"k": "base"}),
    ("type = string; default = 1", "type = any", None, "1"),
    ('type = set(string); default = ["b", "a"]', "type = list(string)", None, ["a", "b"]),
]


def check_variables(new_project):
    files = {"main.tf": "", "override.tf": "", "terraform.tfvars": ""}
    for n, (declared, overridden, given, _) in enumerate(VARIABLES):
        files["main.tf"] += native(expand(f"variable v{n} {{ {declared} }}; output o{n} {{ value = var.v{n} }}"))
        files["override.tf"] += native(expand(f"variable v{n} {{ {overridden} }}"))
        files["terraform.tfvars"] += f"v{n} = {given}\n" if given else ""
    project = new_project(files)
    project.apply()
    for n, row in enumerate(VARIABLES):
        expect_equal(f"{project.program}: {row}", project.state()["outputs"][f"o{n}"]["value"], row[-1])


def test(base):
    environment = plugin_environment(base)
    for program in filter(None, (PRAVOC, peers.optional("terraform-1.15"))):
        def new_project(files):
            project = Project(tempfile.mkdtemp(dir=base), files | {"m/main.tf": "variable a {}"}, program, environment)
            project.run("init", code=None)
            return project

        for text, diagnostic in REFUSED:
            project = new_project({"main.tf.json": text} if text[0] == "{" else {"main.tf": native(expand(text))})
            project.says("validate", f"[{diagnostic}]" if program == PRAVOC else "Error", code=1)
        new_project({"main.tf.json": TREE % '"list_block": null, "single_block": null'}).says("plan", "1 to add")
        check_variables(new_project)


if __name__ == "__main__":
    raise SystemExit(main(test))

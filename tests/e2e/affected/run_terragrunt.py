#!/usr/bin/env python3
# ctest-labels: services
"""With the recipe of the CI guide, Terragrunt plans the affected units and no others, in their order."""
import json
import os
import unittest

from estates import EstateCase, guide_block
from harness import PRAVOC, peers

UNITS = {"network": ("network", []), "database": ("service", ["network"]), "api": ("service", ["database"]),
         "apart": ("service", []), "api/docs site": ("service", [])}
MODULE = 'variable "name" {}\nresource "terraform_data" "a" { input = var.name }\noutput "id" { value = var.name }\n'


def unit(name, module, needed):
    return ('include "root" { path = find_in_parent_folders("root.hcl") }\n'
            f'terraform {{ source = "${{get_repo_root()}}/modules//{module}" }}\ninputs = {{ name = "{name}" }}\n' +
            "".join(f'dependency "{other}" {{\n  config_path = "../{other}"\n  skip_outputs = true\n}}\n'
                    for other in needed))


class Recipe(EstateCase):
    def planned(self):
        report = self.home / "report.json"
        report.unlink(missing_ok=True)
        programs = (PRAVOC, peers.program("terragrunt"), peers.program("jq"))
        self.estate.run("-c", guide_block("sh", "terragrunt run"), program="bash", TG_NON_INTERACTIVE="true",
                        TG_REPORT_FILE=str(report), TG_PARALLELISM="1",
                        PATH=os.pathsep.join([*map(os.path.dirname, programs), os.environ["PATH"]]))
        runs = json.loads(report.read_text()) if report.exists() else []
        return [run["Name"] for run in sorted(runs, key=lambda run: run["Ended"]) if run["Result"] == "succeeded"]

    def test_recipe(self):
        (self.home / "pravoc-bin").mkdir()
        (self.home / "pravoc-bin/terraform").symlink_to(PRAVOC)
        self.estate.commit({f"live/{name}/terragrunt.hcl": unit(name, *row) for name, row in UNITS.items()} | {
            "live/root.hcl": "", "modules/network/main.tf": MODULE, "modules/service/main.tf": MODULE,
            ".gitignore": ".terragrunt-cache\n.terraform*\n"})
        self.estate.git("update-ref", "refs/remotes/origin/main", "HEAD")
        self.estate.commit({"README.md": ""})
        self.assertEqual(self.planned(), [])
        self.estate.commit({"modules/network/more.tf": ""})
        self.assertEqual(self.planned(), ["live/network", "live/database", "live/api"])
        self.estate.commit({"live/root.hcl": "\n"})
        self.assertCountEqual(self.planned(), [f"live/{name}" for name in UNITS])


if __name__ == "__main__":
    unittest.main()

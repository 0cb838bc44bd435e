#!/usr/bin/env python3
"""`init DIR/...` downloads each package once, and still holds each root to its lock file."""
import re
import shutil
import unittest

from beside_init import requirements
from harness import Case
from module_site import REGISTRY, ModuleSite, call


class ManyRoots(Case):
    def test_packages_are_shared(self):
        site = ModuleSite(self.home)
        self.addCleanup(site.close)
        site.mirror(REGISTRY, "acme", "widget", ["1.0.0"])
        with (self.home / ".terraformrc").open("a") as settings:
            settings.write(f'provider_installation {{\n  network_mirror {{ url = "{site.url}/mirror/" }}\n}}\n')
        text = requirements(("widget", f"{REGISTRY}/acme/widget", "")) + call("m", f"{REGISTRY}/team/lib/aws//net")
        project = self.new_project({f"{name}/main.tf": text for name in "abc"})
        project.environment = site.variables
        self.assertEqual(project.run("init", "./...").stderr.count("[lock-file-one-platform]"), 1)
        self.assertEqual(site.count(".zip"), 2)
        lock, = {project.read(f"{name}/.terraform.lock.hcl") for name in "abc"}

        for directory in list(project.path.glob("**/.terraform")):
            shutil.rmtree(directory)
        project.write("b/.terraform.lock.hcl", re.sub("h1:....", "h1:AAAA", lock))
        project.says("init ./...", "[provider-checksum]", "failed in `b` [roots-failed]", code=1)
        self.assertFalse((project.path / "b/.terraform/providers" / REGISTRY).exists())
        self.assertIn("2.0.0", project.read("c/.terraform/modules/m/net/main.tf"))
        self.assertEqual(project.read(f"c/.terraform/providers/{REGISTRY}/acme/widget/1.0.0/linux_amd64/README.md"),
                         "1.0.0")

    def test_options_for_one_root_are_refused(self):
        self.project.write("a/main.tf", "")
        self.project.says("init -migrate-state ./...", "for one root", code=1)
        self.project.says("init ./...", "cannot share TF_DATA_DIR", code=1, TF_DATA_DIR=str(self.home / "data"))


if __name__ == "__main__":
    unittest.main()

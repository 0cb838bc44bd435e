#!/usr/bin/env python3
"""`affected -groups` gives a pipeline the roots that the preview shows, in an order that is proved."""
import unittest

from estates import EstateCase, output, s3, s3_reader
from harness import block


class Groups(EstateCase):
    def stages(self, *arguments):
        return [[job["directories"].split() for job in stage] for stage in self.estate.json("affected", *arguments)]

    def test_stages_and_groups(self):
        self.estate.commit({
            "dns/main.tf": s3("dns"), "dev/net/main.tf": s3("net") + s3_reader("dns"), "dev/solo/main.tf": s3("solo"),
            "dev/app/main.tf": s3("app") + s3_reader("net"), "prod/db/main.tf": s3("db") + s3_reader("net"),
            "alerts/main.tf": s3("alerts") + s3_reader("solo"),
            "pravoc.hcl": "".join(block(f'roots "{name}/*"', f'environments = ["{name}"]')
                                  for name in ("dev", "prod"))})
        self.assertEqual(self.stages("-all", "-groups=dev,prod"),
                         [[["dns"]], [["dev/solo"], ["dev/net", "dev/app"]], [["alerts"], ["prod/db"]]])
        self.estate.says("affected -all -groups=prod,dev", "whose environment comes later", code=1)
        self.estate.says("affected -all -groups=dev", "does not list the environment of `prod/db (prod)`", code=1)

    def test_more_groups_than_jobs(self):
        self.estate.commit({f"r{i}/main.tf": s3(f"r{i}") for i in range(300)})
        jobs, _ = self.stages("-all", "-groups=dev")
        self.assertEqual((len(jobs), len(set(sum(jobs, [])))), (256, 300))

    def test_only_a_reached_root_that_does_not_load_stops_a_deployment(self):
        self.estate.commit({"old/main.tf": s3("old") + output("var.gone"), "app/main.tf": s3("app")})
        self.estate.write("app/more.tf", output("1"))
        self.assertEqual(self.stages("-since=HEAD", "-groups=dev"), [[["app"]], []])
        self.assertTrue(self.estate.report()["order_proved"])
        self.estate.write("old/more.tf", "# an edit")
        self.estate.says("affected -since=HEAD -groups=dev", "`old`: it does not load", "is not proved", code=1)

    def test_an_example_is_in_no_list(self):
        self.estate.commit({"app/main.tf": output("1"), "examples/a/main.tf": 'resource "terraform_data" "a" {}',
                            "pravoc.hcl": block("check", 'exclude = ["examples"]')})
        for command in (["affected", "-all"], ["plan"], ["plan", "-only=app"]):
            self.assertEqual([root["directory"] for root in self.estate.json(*command, "-json", "./...")["roots"]],
                             ["app"])
        self.estate.says("plan -only=ap ./...", "is not among the roots", code=1)


if __name__ == "__main__":
    unittest.main()

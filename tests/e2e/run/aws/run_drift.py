#!/usr/bin/env python3
# ctest-labels: aws terraform
"""`drift` reports the changes by hand that concern the configuration, and no others."""
import unittest

import interrupted_network
import peers
from harness import block

MODULE = (block('resource "aws_iam_role" "a"', 'for_each = toset(["read"])', "name = each.key",
                'assume_role_policy = "{}"', block("lifecycle", "ignore_changes = all")) +
          'output "roles" { value = aws_iam_role.a }\n')
ROOT = ('variable "edit" { default = "one" }\nmodule "m" { source = "./m" }\n'
        'output "o" { value = [for role in module.m.roles : role.description] }\n' +
        block('resource "aws_ssm_parameter" "p"', 'for_each = toset(["set", "gone", "kept"])', "name = each.key",
              'type = "String"', 'value = "first"', "tags = { edit = var.edit }"))
PROVIDER = block('provider "aws"', block("default_tags", "tags = %s"))


class Drift(interrupted_network.OnSlowNetwork):
    providers = ()

    def found(self, *arguments, code):
        root, = self.json("drift", "-json", "-all", *arguments, code=code)["roots"]
        return [{one["address"]: one["attributes"] or one["change"] for one in root[key]}
                for key in ("drift", "others")]

    def test_both_directions(self):
        mirror = peers.aws_5_mirror() or peers.skip("there is no mirror with hashicorp/aws 5")
        self.environment["TF_CLI_ARGS_init"] = f"-plugin-dir={mirror}"
        self.start("")
        self.write({"main.tf": ROOT, "provider.tf": PROVIDER % '{ team = "a" }', "m/main.tf": MODULE})
        self.pravoc("init")
        self.says("drift", "it has no state", code=1)
        self.apply()
        self.assertEqual(self.found("-var=edit=two", code=0), [{}, {}])
        self.write("provider.tf", PROVIDER % "{ team = timestamp() }")
        self.assertEqual(self.found(code=0), [{}, {}])
        self.write("provider.tf", PROVIDER % '{ team = "a" }')

        role = 'module.m.aws_iam_role.a["read"]'
        self.client("iam").tag_role(RoleName="read", Tags=[{"Key": "by", "Value": "hand"}])
        self.assertNotIn(role, self.says("drift", "which are no drift: 1"))
        self.client("iam").update_role_description(RoleName="read", Description="by hand")
        self.client("ssm").put_parameter(Name="set", Type="String", Value="marmot", Overwrite=True)
        self.client("ssm").delete_parameter(Name="gone")
        files = {path: path.stat().st_mtime_ns for path in self.path.rglob("*")}
        self.assertEqual(self.found(code=2), [
            {'aws_ssm_parameter.p["gone"]': "deleted", 'aws_ssm_parameter.p["set"]': ["value"], role: ["description"]},
            {'aws_ssm_parameter.p["set"]': ["version"], role: ["tags", "tags_all"]}])
        for form in ("", "-markdown"):
            self.assertNotIn("marmot", self.says(f"drift -all {form}", '"by hand"', code=2))
        self.assertEqual({path: path.stat().st_mtime_ns for path in self.path.rglob("*")}, files)

        self.write("broken/main.tf", "invalid")
        self.says("drift ./...", "1 with drift, 0 clean, 1 not read completely", code=1)


if __name__ == "__main__":
    unittest.main()

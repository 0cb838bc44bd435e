#!/usr/bin/env python3
# ctest-labels: soak
# ctest-timeout: 1800
"""Staged applies and `-parallelism=auto` with real providers and servers."""
import unittest

import servers
from fixture_s3 import Moto
from harness import block
from staged_case import STAGED, StagedCase, data

MANIFESTS = """locals {
  manifests = {
    definition = {
      apiVersion = "apiextensions.k8s.io/v1", kind = "CustomResourceDefinition"
      metadata   = { name = "things.example.test" }
      spec = {
        group = "example.test", scope = "Cluster", names = { kind = "Thing", plural = "things" }
        versions = [{ name = "v1", served = true, storage = true, schema = { openAPIV3Schema = {
          type = "object", properties = { spec = { type = "object", properties = { size = { type = "string" } } } }
        } } }]
      }
    }
    thing = { apiVersion = "example.test/v1", kind = "Thing", metadata = { name = "one" }, spec = { size = "s" } }
  }
}
resource "kubernetes_manifest" "definition" { manifest = local.manifests.definition }
resource "kubernetes_manifest" "thing" {
  manifest   = local.manifests.thing
  depends_on = [kubernetes_manifest.definition]
}
"""


class Servers(StagedCase):
    providers = ("kubernetes", "vault", "aws", "postgresql")

    def test_a_custom_resource_and_its_definition(self):
        server = self.enterContext(servers.Kubernetes(self.enterContext(servers.Etcd())))
        for host in (f'"{server.url}"', "terraform_data.cluster.output"):
            self.write(MANIFESTS + data("cluster", f'input = "{server.url}"') + block(
                'provider "kubernetes"', f"host = {host}", f'token = "{server.token}"', "insecure = true"))
            self.pravoc("init")
            self.fails_with(STAGED, "plan")
            self.converges()
            self.assertEqual(server.call("GET", "/apis/example.test/v1/things/one")["spec"], {"size": "s"})
            self.pravoc("destroy", "-auto-approve")
            self.assertEqual(server.call("GET", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions")["items"], [])

    def use_kubernetes(self, manifests):
        server = self.enterContext(servers.Kubernetes(self.enterContext(servers.Etcd())))
        self.write({"main.tf": manifests, "provider.tf": block(
            'provider "kubernetes"', f'host = "{server.url}"', f'token = "{server.token}"', "insecure = true")})
        self.pravoc("init")
        self.converges()

    def test_a_custom_resource_is_replaced_with_its_definition(self):
        self.use_kubernetes(MANIFESTS)
        self.apply("-replace=kubernetes_manifest.definition", "-replace=kubernetes_manifest.thing")
        self.pravoc("plan", "-detailed-exitcode")

    def test_a_definition_is_not_replaced_under_a_deferred_object(self):
        loose = MANIFESTS.replace("depends_on = [kubernetes_manifest.definition]", "")
        self.use_kubernetes(loose)
        first = MANIFESTS.replace("{ manifest = local.manifests.definition }", block(
            "", "manifest = local.manifests.definition", block("lifecycle", "create_before_destroy = true")))
        for text in (loose, MANIFESTS, first):
            self.write(text.replace("things", "gadgets").replace("Thing", "Gadget"))
            self.assertIn("is not safe", self.refused("deferral-refused", "apply", "-auto-approve", STAGED).stderr)
        self.write(loose.replace('kind = "Thing", metadata', 'kind = "Gadget", metadata') + block(
            'resource "kubernetes_manifest" "successor"', "manifest = jsondecode(replace(replace("
            'jsonencode(local.manifests.definition), "things", "gadgets"), "Thing", "Gadget"))'))
        self.assertIn("2 added, 0 changed, 1 destroyed", self.converges())

    def test_a_replacement_waits_while_a_provider_defers(self):
        def config_map(name):
            return block('resource "kubernetes_config_map_v1" "c"', block("metadata", f'name = "{name}"'))

        self.use_kubernetes(config_map("old"))
        existing = self.instances("c")
        misspelt = MANIFESTS.replace('kind = "Thing", metadata', 'kind = "Typo", metadata')
        self.write(config_map("new") + MANIFESTS)
        self.assertEqual(self.changes(self.staged_plan()), {"kubernetes_manifest.definition": "create"})
        self.write(config_map("new") + MANIFESTS + data("user", "input = kubernetes_config_map_v1.c.id"))
        self.assertEqual(self.changes(self.staged_plan()), {"kubernetes_manifest.definition": "create"})
        self.write(config_map("new") + misspelt)
        self.fails_with("shows the provider's error", "apply", "-auto-approve", STAGED)
        self.fails_with("no matches for kind", "plan")
        self.assertEqual(self.instances("c")[0]["attributes"]["id"], existing[0]["attributes"]["id"])
        self.write(config_map("new") + MANIFESTS)
        self.assertIn("2 added, 0 changed, 1 destroyed", self.converges())

    def test_two_api_versions_name_one_object(self):
        both = MANIFESTS.replace('{ name = "v1", served = true, storage = true',
                                 'for v in ["v1", "v2"] : { name = v, served = true, storage = v == "v1"')
        self.use_kubernetes(both)
        for text in (both.replace("example.test/v1", "example.test/v2"), both.replace('"thing" {', '"renamed" {')):
            self.write(text)
            self.assertRegex(self.converges(), "(?s)Destruction complete.*Creating")

    def test_a_provider_defers_beside_existing_objects(self):
        def config_map(name, value):
            return block(f'resource "kubernetes_config_map_v1" "{name}"', block("metadata", f'name = "{name}"'),
                         f'data = {{ v = "{value}" }}')

        server = self.enterContext(servers.Kubernetes(self.enterContext(servers.Etcd())))
        provider = block('provider "kubernetes"', f'host = "{server.url}"', f'token = "{server.token}"',
                         "insecure = true")
        self.write(provider + config_map("kept", 1) + config_map("old", 1))
        self.pravoc("init")
        self.apply()
        self.write(provider + config_map("kept", 2) + MANIFESTS)
        plan = self.staged_plan()
        # The provider does not say what it misses, so no create or update waits.
        self.assertEqual(self.changes(plan),
                         {"kubernetes_manifest.definition": "create", "kubernetes_config_map_v1.kept": "update"})
        self.assertEqual(self.deferred_removals(plan), {"kubernetes_config_map_v1.old": "delete"})
        self.assertIn("2 added, 1 changed, 1 destroyed", self.converges())

    def test_a_token_that_the_run_creates(self):
        vault, other = self.enterContext(servers.Vault()), self.enterContext(servers.Vault())
        address = f'"http://{vault.address}"'
        self.environment |= other.variables()
        self.write(
            block('provider "vault"', f"address = {address}", f'token = "{vault.token}"')
            + block('resource "vault_token" "t"', 'policies = ["root"]', 'ttl = "1h"')
            + data("address", f"input = {address}")
            + block('provider "vault"', 'alias = "new"', "address = terraform_data.address.output",
                    "token = vault_token.t.client_token")
            + block('resource "vault_policy" "p"', "provider = vault.new", 'name = "p"',
                    'policy = "path \\"a\\" { capabilities = [\\"read\\"] }"'))
        self.pravoc("init")
        self.converges()
        # With an unknown address, the provider would look for the policy on the other server.
        plan = self.staged_plan("-replace=terraform_data.address")
        self.assertEqual(self.deferred(plan), {"vault_policy.p": "provider_config_unknown"})
        self.assertNotIn("vault_policy.p", [c["address"] for c in plan.get("resource_drift", [])])
        self.assertIn("1 added, 0 changed, 1 destroyed", self.converges("-replace=terraform_data.address"))
        self.assertIn("p", vault.call("GET", "sys/policy")["policies"])
        self.pravoc("destroy", "-auto-approve")
        self.assertNotIn("p", vault.call("GET", "sys/policy")["policies"])

    def test_a_mount_path_that_passes_from_a_deferred_object(self):
        vault = self.enterContext(servers.Vault())
        self.environment |= vault.variables()
        for version in (1, 2):
            self.write(data("a", f"input = {version}") + "".join(
                block(f'resource "vault_mount" "{name}"', f"count = {count} ? 1 : 0", 'path = "m"', 'type = "kv"')
                for name, count in (("old", "terraform_data.a.output == 1"), ("new", f"{version} == 2"))))
            self.pravoc("init")
            self.converges("-allow-destroy=vault_mount.old")
            self.assertIn("m/", vault.call("GET", "sys/mounts"))

    def use_moto(self):
        moto = self.enterContext(Moto())
        self.environment |= {"AWS_ENDPOINT_URL": f"http://{servers.HOST}:{moto.port}", "AWS_REGION": "us-east-1",
                             "AWS_ACCESS_KEY_ID": "a", "AWS_SECRET_ACCESS_KEY": "b",
                             "AWS_EC2_METADATA_DISABLED": "true"}

    def test_a_tag_that_moves_into_its_object(self):
        def network(tags):
            return block('resource "aws_vpc" "v"', 'cidr_block = "10.0.0.0/16"', tags)

        def tag(*lines):
            return block('resource "aws_ec2_tag" "t"', "resource_id = aws_vpc.v.id", 'key = "Owner"', 'value = "old"',
                         *lines)

        self.use_moto()
        late = data("a") + data("b", "for_each = toset([terraform_data.a.id])")
        needs_network = late.replace('"a" {', '"a" {\n  input = aws_vpc.v.id')
        for rest in (late, data("a") + tag("count = length(terraform_data.a.id) > 0 ? 0 : 1"), needs_network):
            self.fresh_directory()
            self.write(network("") + tag("count = 1"))
            self.pravoc("init")
            self.apply()
            self.write(network('tags = { Owner = "new" }') + rest)
            if rest is needs_network:
                self.assertIn("updated-before-deferred", self.pravoc("plan", STAGED, "-out=plan").stderr)
                self.assertIn("updated-before-deferred", self.out("show", "-markdown", "plan"))
                self.apply("-target=aws_ec2_tag.t")
            self.converges()

    def test_only_a_likely_holder_of_a_name_is_destroyed_early(self):
        def estate(subnet, parameter, name):
            return (block('resource "aws_vpc" "v"', 'cidr_block = "10.0.0.0/16"') + data(subnet)
                    + block(f'resource "aws_subnet" "{subnet}"', "vpc_id = aws_vpc.v.id", 'cidr_block = "10.0.1.0/24"')
                    + block(f'resource "aws_ssm_parameter" "{parameter}"', f'name = "/{name}"', 'type = "String"',
                            'insecure_value = "x"'))

        self.use_moto()
        self.write(estate("old", "old", "p"))
        self.pravoc("init")
        self.apply()
        self.write(estate("new", "new", "p${terraform_data.new.id}")
                   + data("b", "for_each = toset([aws_subnet.new.id, aws_ssm_parameter.new.id])"))
        plan = self.staged_plan()
        self.assertEqual(self.deferred_removals(plan), {"aws_ssm_parameter.old": "delete"})
        self.assertEqual(self.changes(plan)["aws_subnet.old"], "delete")
        self.converges()

    def test_for_each_over_new_subnets(self):
        self.use_moto()
        self.write(block('resource "aws_vpc" "v"', 'cidr_block = "10.0.0.0/16"')
                   + block('resource "aws_subnet" "s"', "count = 2", "vpc_id = aws_vpc.v.id",
                           'cidr_block = "10.0.${count.index}.0/24"')
                   + block('resource "aws_ssm_parameter" "p"', "for_each = toset(aws_subnet.s[*].id)",
                           'name = "/${each.key}"', 'type = "String"', "insecure_value = each.key"))
        self.pravoc("init")
        self.assertIn("5 added", self.converges())
        self.assertIn("5 destroyed", self.out("destroy", "-auto-approve"))

    def test_wide_reads_within_a_connection_limit(self):
        server = self.enterContext(servers.PostgreSQL())
        # The limit does not bind a superuser.
        server.query("CREATE ROLE ci LOGIN CREATEROLE CREATEDB PASSWORD 'ci' CONNECTION LIMIT 24")
        self.write(block('provider "postgresql"', f'host = "{servers.HOST}"', f"port = {server.port}",
                         'username = "ci"', 'password = "ci"', 'sslmode = "disable"', "superuser = false",
                         "max_connections = 0")
                   + block('resource "postgresql_role" "r"', "count = 200", 'name = "r${count.index}"'))
        self.pravoc("init")
        self.apply("-parallelism=auto")
        self.fails_with("too many connections", "plan", "-parallelism=128")
        self.pravoc("plan", "-parallelism=auto", "-detailed-exitcode")


if __name__ == "__main__":
    unittest.main()

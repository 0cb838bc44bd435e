"""Roots whose objects have parts, and the walk that replaces each object in turn."""
import collections
import json

import botocore.session

import aws_server
import servers
from harness import ProjectCase, block
from slow_network import SlowNetwork


def resource(address, *lines):
    return block('resource "{}" "{}"'.format(*address.split(".")), *lines)


def policy(target, **more):
    return json.dumps(json.dumps({"Version": "2012-10-17", "Statement": [
        {"Effect": "Allow", "Action": "*", "Resource": target, **more}]}))


ROLE = resource("aws_iam_role.a", 'name = "orders"', "assume_role_policy = " + json.dumps(json.dumps({
    "Version": "2012-10-17", "Statement": [
        {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}}]})))
FUNCTION = ROLE + resource("aws_lambda_function.a", 'function_name = "orders"', "role = aws_iam_role.a.arn",
                           'package_type = "Image"', 'image_uri = "123456789012.dkr.ecr.eu-west-1.amazonaws.com/a:1"',
                           "lifecycle { ignore_changes = [image_config, logging_config, ephemeral_storage] }")
BUCKET = resource("aws_s3_bucket.a", 'bucket = "assets"')


def permission(*more, statement='"gateway"', function="aws_lambda_function.a.function_name"):
    return resource("aws_lambda_permission.a", f"statement_id = {statement}", 'action = "lambda:InvokeFunction"',
                    f"function_name = {function}", 'principal = "apigateway.amazonaws.com"', *more)


BUCKET_PARTS = BUCKET + resource(
    "aws_s3_bucket_public_access_block.a", "bucket = aws_s3_bucket.a.bucket", "block_public_acls = true") + resource(
    "aws_s3_bucket_policy.a", "bucket = aws_s3_bucket_public_access_block.a.bucket",
    "policy = " + policy("${aws_s3_bucket.a.arn}/*", Principal={"AWS": "arn:aws:iam::123456789012:root"})) + resource(
    "aws_s3_object.a", "count = 2", "bucket = aws_s3_bucket.a.bucket", 'key = "k${count.index}"', 'content = "x"')
AWS = FUNCTION + permission() + BUCKET_PARTS.replace('"assets"', '"assets"\n  force_destroy = true') + resource(
    "aws_iam_role_policy.a", 'name = "own"', "role = aws_iam_role.a.name", "policy = " + policy("*")) + resource(
    "aws_ecr_repository.a", 'name = "images"') + resource(
    "aws_ecr_repository_policy.a", "repository = aws_ecr_repository.a.name",
    "policy = " + policy("*", Principal="*").replace(r', \"Resource\": \"*\"', "")) + resource(
    "aws_cloudwatch_log_group.a", 'name = "jobs"') + resource(
    "aws_cloudwatch_log_stream.a", 'name = "one"', "log_group_name = aws_cloudwatch_log_group.a.name")
VAULT = resource("vault_mount.a", 'path = "apps"', 'type = "kv"') + resource(
    "vault_kv_secret.a", 'for_each = toset(["x", "y"])', 'path = "${vault_mount.a.path}/${each.key}"',
    "data_json = jsonencode({ name = each.key })") + resource(
    "vault_auth_backend.a", 'type = "approle"', 'path = "ci"') + resource(
    "vault_policy.a", 'name = "read"', 'policy = "path \\"a\\" { capabilities = [\\"read\\"] }"') + resource(
    "vault_approle_auth_backend_role.a", "backend = vault_auth_backend.a.path", 'role_name = "build"',
    "token_policies = [vault_policy.a.name]")
POSTGRESQL = resource("postgresql_role.team", 'name = "team"') + resource(
    "postgresql_role.member", 'name = "member"', "roles = [postgresql_role.team.name]") + resource(
    "postgresql_database.a", 'name = "shop"') + resource(
    "postgresql_schema.a", 'name = "sales"', "database = postgresql_database.a.name") + resource(
    "postgresql_grant.a", "database = postgresql_schema.a.database", "schema = postgresql_schema.a.name",
    'role = "reader"', 'object_type = "schema"', 'privileges = ["USAGE"]')
KUBERNETES = resource("kubernetes_service_account_v1.a", 'metadata { name = "build" }') + resource(
    "kubernetes_config_map_v1.a", 'metadata { name = "settings" }', "lifecycle { ignore_changes = [data] }") + resource(
    "kubernetes_config_map_v1_data.a", block("metadata", "name = kubernetes_config_map_v1.a.metadata[0].name"),
    'data = { level = "debug" }') + resource(
    "kubernetes_annotations.a", 'api_version = "v1"', 'kind = "ServiceAccount"',
    'annotations = { "kubernetes.io/a" = "b" }',
    block("metadata", "name = kubernetes_service_account_v1.a.metadata[0].name", 'namespace = "default"'))


class OnServers(ProjectCase):
    def use_moto(self, relayed=False):
        self.moto = self.enterContext(aws_server.Server())
        url = self.moto.url
        self.network = self.enterContext(SlowNetwork(url)) if relayed else None
        # S3 Control puts the account's id before the host name. As a proxy, moto gets these requests too.
        self.environment |= {"AWS_ENDPOINT_URL": self.network.url if relayed else url, "HTTP_PROXY": url,
                             "HTTPS_PROXY": url}
        self.write("provider.tf", block('provider "aws"', 'region = "eu-west-1"', 'access_key = "x"',
                                        'secret_key = "x"', "s3_use_path_style = true", "max_retries = 1"))

    def client(self, service):
        return botocore.session.get_session().create_client(
            service, region_name="eu-west-1", endpoint_url=self.moto.url, aws_access_key_id="x",
            aws_secret_access_key="x")

    def use_vault(self):
        self.vault = self.enterContext(servers.Vault())
        self.environment |= self.vault.variables()

    def use_postgresql(self):
        server = self.enterContext(servers.PostgreSQL())
        server.query("CREATE ROLE reader")
        self.write("provider.tf", block(
            'provider "postgresql"', f'host = "{servers.HOST}"', f"port = {server.port}", f'username = "{server.user}"',
            f'password = "{server.password}"', 'sslmode = "disable"'))

    def use_kubernetes(self):
        server = self.enterContext(servers.Kubernetes(self.enterContext(servers.Etcd())))
        self.write("provider.tf", block('provider "kubernetes"', f'host = "{server.url}"', f'token = "{server.token}"',
                                        f'cluster_ca_certificate = file("{server.path / "apiserver.crt"}")'))

    def start(self, text):
        self.write(text)
        self.pravoc("init")
        self.apply()

    def is_settled(self):
        self.pravoc("plan", "-detailed-exitcode")

    def replace_each(self):
        """The next plan is empty, or the first was refused. A refused one is confirmed, and must then do the same."""
        counts = collections.Counter()
        for address in self.out("state", "list").splitlines():
            if "data." in address:
                continue
            with self.subTest(address):
                before = self.state_text()
                done = self.apply(f"-replace={address}", code=None)
                if done.returncode != 0:
                    self.assertEqual(self.state_text(), before, done.stderr)
                    counts["refused"] += 1
                    if "-allow-destroy" not in done.stderr:
                        continue
                    done = self.apply(f"-replace={address}", f"-allow-destroy={address}")
                counts.update(replaced=1, restored=(done.stdout + done.stderr).count("[part-restored]"))
                self.is_settled()
        print(dict(counts), flush=True)
        self.assertGreater(counts["restored"], 0)

"""Servers with an object `data`, in which a test leaves a mark that no configuration can bring back."""
import boto3

import aws_server
import servers
from harness import block


class Vault:
    def __init__(self, stack):
        self.server = stack.enter_context(servers.Vault())
        self.provider = block('provider "vault"', f'address = "http://{self.server.address}"',
                              f'token = "{self.server.token}"', "max_retries = 0")
        self.variables = {}

    def mark(self):
        self.server.call("POST", "data/mark", {"a": 1})

    def is_intact(self):
        return self.server.call("GET", "data/mark") is not None


class PostgreSQL:
    def __init__(self, stack):
        self.server = server = stack.enter_context(servers.PostgreSQL())
        self.provider = block('provider "postgresql"', f'host = "{servers.HOST}"', f"port = {server.port}",
                              f'username = "{server.user}"', f'password = "{server.password}"', 'sslmode = "disable"')
        self.variables = {}

    def mark(self):
        self.server.query("COMMENT ON DATABASE data IS 'mark'")

    def is_intact(self):
        return bool(self.server.query("SELECT 1 FROM pg_shdescription WHERE description = 'mark'"))


class Aws:
    def __init__(self, stack):
        url = stack.enter_context(aws_server.Server()).url
        self.provider = block('provider "aws"', 'region = "eu-west-1"', 'access_key = "x"', 'secret_key = "x"',
                              "s3_use_path_style = true", "max_retries = 1")
        # S3 Control puts the account's id before the host name. As a proxy, moto gets these requests too.
        self.variables = {"AWS_ENDPOINT_URL": url, "HTTP_PROXY": url, "HTTPS_PROXY": url}
        self.s3, self.tables = (boto3.client(name, region_name="eu-west-1", endpoint_url=url, aws_access_key_id="x",
                                             aws_secret_access_key="x") for name in ("s3", "dynamodb"))

    def has_table(self):
        return "data" in self.tables.list_tables()["TableNames"]

    def mark(self):
        if self.has_table():
            self.tables.put_item(TableName="data", Item={"k": {"S": "mark"}})
        else:
            self.s3.put_object(Bucket="data", Key="mark", Body=b"")

    def is_intact(self):
        """A bucket must also have its guard."""
        if self.has_table():
            return self.tables.scan(TableName="data")["Count"] == 1
        try:
            self.s3.get_public_access_block(Bucket="data")
            return bool(self.s3.head_object(Bucket="data", Key="mark"))
        except self.s3.exceptions.ClientError:
            return False


STORES = {"vault": Vault, "postgresql": PostgreSQL, "aws": Aws}

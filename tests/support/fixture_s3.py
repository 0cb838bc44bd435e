"""The s3 backend on moto: `Fixture` locks with an object, `DynamoFixture` with a table."""
import hashlib
import os
import secrets
import socket

import aws_server
import peers
import servers
from ports import reserved_port

try:
    import botocore.config
    import botocore.session
except ImportError:
    botocore = None

BUCKET = "states"
TABLE = "locks"
REGION = "us-east-1"


class Moto(servers.Server):
    def __init__(self):
        self.program = peers.program("moto_server")
        self.port = reserved_port()

    def command(self):
        self.environment |= {"AWS_EC2_METADATA_DISABLED": "true", "PYTHONPATH": str(aws_server.SITE)}
        return [self.program, "-H", servers.HOST, "-p", str(self.port)]

    def ready(self):
        socket.create_connection((servers.HOST, self.port)).close()
        return True


class Fixture:
    name = "s3"
    has_workspaces = True
    lock_outlives_holder = True
    peer_can_use = True
    locking = {"use_lockfile": True}

    def __init__(self):
        if botocore is None:
            peers.skip("botocore is not installed")
        self.access_key = "AKIA" + secrets.token_hex(8).upper()
        self.secret_key = secrets.token_hex(20)
        self.secrets = [self.secret_key]
        self.server = self.make_server()
        self.port = self.server.port

    def make_server(self):
        return Moto()

    def __enter__(self):
        self.server.__enter__()
        try:
            self.prepare()
        except BaseException:
            self.server.__exit__()
            raise
        return self

    def __exit__(self, *_):
        self.server.__exit__()

    def prepare(self):
        self.s3 = self.client("s3")
        self.s3.create_bucket(Bucket=BUCKET)

    def client(self, service):
        config = botocore.config.Config(proxies={}, s3={"addressing_style": "path"})
        return botocore.session.Session().create_client(
            service, REGION, endpoint_url=self.url(), aws_access_key_id=self.access_key,
            aws_secret_access_key=self.secret_key, config=config)

    def url(self, port=None):
        return f"http://{servers.HOST}:{port or self.port}"

    def settings(self, state, port=None):
        return {"bucket": BUCKET, "key": self.key(state), "region": REGION, "use_path_style": True,
                "skip_metadata_api_check": True, **self.locking,
                "endpoints": {service: self.url(port) for service in ("s3", "dynamodb", "sts", "iam")}}

    def environment(self, port=None):
        return {"AWS_ACCESS_KEY_ID": self.access_key, "AWS_SECRET_ACCESS_KEY": self.secret_key,
                "AWS_ENDPOINT_URL": self.url(port), "AWS_EC2_METADATA_DISABLED": "true",
                "AWS_CONFIG_FILE": os.devnull, "AWS_SHARED_CREDENTIALS_FILE": os.devnull}

    @staticmethod
    def key(state, workspace="default"):
        return f"{state}.tfstate" if workspace == "default" else f"env:/{workspace}/{state}.tfstate"

    def keys(self, prefix=""):
        pages = self.s3.get_paginator("list_objects_v2").paginate(Bucket=BUCKET, Prefix=prefix)
        return sorted(entry["Key"] for page in pages for entry in page.get("Contents", []))

    def stored(self, state, workspace="default"):
        try:
            return self.s3.get_object(Bucket=BUCKET, Key=self.key(state, workspace))["Body"].read()
        except self.s3.exceptions.NoSuchKey:
            return None

    def store(self, state, data, workspace="default"):
        self.s3.put_object(Bucket=BUCKET, Key=self.key(state, workspace), Body=data)

    def break_lock(self, state):
        self.s3.delete_object(Bucket=BUCKET, Key=self.key(state) + ".tflock")


class UnlockedFixture(Fixture):
    lock_outlives_holder = False
    locking = {}


class DynamoFixture(Fixture):
    locking = {"dynamodb_table": TABLE}

    def prepare(self):
        super().prepare()
        self.dynamodb = self.client("dynamodb")
        self.dynamodb.create_table(TableName=TABLE, BillingMode="PAY_PER_REQUEST",
                                   KeySchema=[{"AttributeName": "LockID", "KeyType": "HASH"}],
                                   AttributeDefinitions=[{"AttributeName": "LockID", "AttributeType": "S"}])

    def item(self, key, attribute):
        found = self.dynamodb.get_item(TableName=TABLE, Key={"LockID": {"S": f"{BUCKET}/{key}"}})
        return found["Item"][attribute]["S"] if "Item" in found else None

    def set_item(self, key, attribute, text):
        self.dynamodb.put_item(TableName=TABLE, Item={"LockID": {"S": f"{BUCKET}/{key}"}, attribute: {"S": text}})

    def store(self, state, data, workspace="default"):
        super().store(state, data, workspace)
        self.set_item(self.key(state, workspace) + "-md5", "Digest", hashlib.md5(data).hexdigest())

    def break_lock(self, state):
        self.dynamodb.delete_item(TableName=TABLE, Key={"LockID": {"S": f"{BUCKET}/{self.key(state)}"}})

"""Changes to AWS, as moto has it, for run_reported_soak.py."""
import json
import urllib.request

import aws_server
from harness import block
from reported_change import CREATE_FIRST, NO_REPORT, Change, resource

TERRAFORM = "https://github.com/hashicorp/terraform/"
PROVIDER = "https://github.com/hashicorp/terraform-provider-aws/"


def start():
    return aws_server.Server()


def connect(server):
    provider = block('provider "aws"', 'region = "eu-west-1"', 'access_key = "x"', 'secret_key = "y"',
                     "max_retries = 1", "s3_use_path_style = true", "skip_metadata_api_check = true")
    # S3 Control puts the account before the name of the host. As the proxy, moto gets those requests too.
    return provider, {"AWS_ENDPOINT_URL": server.url, "HTTP_PROXY": server.url, "NO_PROXY": "127.0.0.1"}


def call(code):
    return lambda server, name: server.run(code.replace("@", name))


def unprotect_table(server, name):
    """Debian's botocore is older than this parameter."""
    headers = {"X-Amz-Target": "DynamoDB_20120810.UpdateTable", "Content-Type": "application/x-amz-json-1.0",
               "Authorization": "AWS4-HMAC-SHA256 Credential=x/20260101/eu-west-1/dynamodb/aws4_request"}
    body = json.dumps({"TableName": name, "DeletionProtectionEnabled": False}).encode()
    urllib.request.urlopen(urllib.request.Request(server.url, body, headers), timeout=30).close()


def document(**statement):
    return json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", **statement}]})


def network(cidr, label="this"):
    return resource(f"aws_vpc.{label}", cidr_block=cidr)


def subnet(cidr, *lines, label="this", vpc="this"):
    return resource(f"aws_subnet.{label}", f"vpc_id = aws_vpc.{vpc}.id", *lines, cidr_block=cidr)


def logs(*lines, **settings):
    return resource("aws_cloudwatch_log_group", *lines, name="/aws/eks/@/cluster", **settings)


def policy(label="this"):
    return resource(f"aws_iam_policy.{label}", name="@", policy=document(Action="sqs:ListQueues", Resource="*"))


def attachment(arn, *lines):
    return resource("aws_iam_role_policy_attachment", "role = aws_iam_role.this.name", *lines, policy_arn=arn)


def table(protected):
    return resource("aws_dynamodb_table", block("attribute", 'name = "id"', 'type = "S"'), name="@", hash_key="id",
                    billing_mode="PAY_PER_REQUEST", deletion_protection_enabled=protected)


ROLE = resource("aws_iam_role", name="@",
                assume_role_policy=document(Action="sts:AssumeRole", Principal={"Service": "lambda.amazonaws.com"}))
LOG_GROUP = call("logs.create_log_group(logGroupName='/aws/eks/@/cluster')")
UPLOAD = call("s3.put_object(Bucket='@', Key='notes', Body=b'1')")

CHANGES = [
    Change("log-group-taken", "https://github.com/terraform-aws-modules/terraform-aws-eks/issues/411",
           outside=LOG_GROUP, after=logs(), failure="ResourceAlreadyExists"),
    Change("log-group-created-first", TERRAFORM + "issues/23309", before=logs(log_group_class="STANDARD"),
           after=logs(CREATE_FIRST, log_group_class="INFREQUENT_ACCESS"), failure="ResourceAlreadyExists"),
    Change("policy-declared-twice", PROVIDER + "issues/7939", kept=policy(), after=policy("second"),
           failure="EntityAlreadyExists"),
    Change("bucket-not-empty", TERRAFORM + "issues/1977", before=resource("aws_s3_bucket", bucket="@"),
           outside=UPLOAD, failure="BucketNotEmpty"),
    Change("table-protected", "https://github.com/ekristen/aws-nuke/issues/350", before=table(True), failure="protect"),
    Change("policy-path-left-out", TERRAFORM + "issues/31748", failure="NoSuchEntity",
           after=ROLE + attachment("arn:aws:iam::aws:policy/AWSLambdaVPCAccessExecutionRole")),
    Change("subnet-of-other-network", TERRAFORM + "issues/35531", failure="InvalidSubnet.Range",
           after=network("10.1.0.0/16") + network("10.2.0.0/16", "second") + subnet("10.1.8.0/28", vpc="second")),
    Change("subnet-over-another", TERRAFORM + "issues/33470", kept=network("10.3.0.0/16") + subnet("10.3.1.0/24"),
           after=subnet("10.3.1.0/24", label="second"), failure="InvalidSubnet.Conflict"),

    Change("log-group-in-other-region", NO_REPORT, outside=LOG_GROUP, after=logs(region="eu-west-2")),
    Change("log-group-replaced", TERRAFORM + "issues/23309", before=logs(log_group_class="STANDARD"),
           after=logs(log_group_class="INFREQUENT_ACCESS")),
    Change("bucket-emptied", TERRAFORM + "issues/1977", outside=UPLOAD,
           before=resource("aws_s3_bucket", bucket="@", force_destroy=True)),
    Change("table-unprotected-by-hand", NO_REPORT, before=table(True),
           outside=unprotect_table),
    Change("policy-named-by-literal", NO_REPORT, after=ROLE + policy() + attachment(
        "arn:aws:iam::123456789012:policy/@", "depends_on = [aws_iam_policy.this]")),
    Change("subnet-in-added-range", TERRAFORM + "issues/21256", kept=network("10.4.0.0/16"),
           after=resource("aws_vpc_ipv4_cidr_block_association", "vpc_id = aws_vpc.this.id", cidr_block="10.5.0.0/16")
           + subnet("10.5.0.0/24", "depends_on = [aws_vpc_ipv4_cidr_block_association.this]")),
    Change("subnet-widened", NO_REPORT, kept=network("10.6.0.0/16"), before=subnet("10.6.0.0/24"),
           after=subnet("10.6.0.0/23")),
    Change("same-range-in-two-networks", NO_REPORT,
           after=network("10.7.0.0/16") + network("10.7.0.0/16", "second") + subnet("10.7.0.0/24")
           + subnet("10.7.0.0/24", label="second", vpc="second")),
]

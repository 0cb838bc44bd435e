"""Applies of a VPC and IAM stack are killed or cancelled. After `recover` and one apply, the state equals the API."""
import collections
import itertools
import random
import re
import signal

import botocore.session

import soak
from aws_server import Server
from harness import ProjectCase
from slow_network import SlowNetwork

STACK = """
resource "aws_vpc" "a" {
  cidr_block           = "10.1.0.0/16"
  enable_dns_hostnames = true
}
resource "aws_subnet" "a" {
  count      = 2
  vpc_id     = aws_vpc.a.id
  cidr_block = "10.1.${count.index}.0/24"
}
resource "aws_internet_gateway" "a" { vpc_id = aws_vpc.a.id }
resource "aws_route_table" "a" {
  count  = 2
  vpc_id = aws_vpc.a.id
  tags   = { Name = "table-${count.index}" }
}
resource "aws_route" "a" {
  count                  = 2
  route_table_id         = aws_route_table.a[count.index].id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.a.id
}
resource "aws_route_table_association" "a" {
  count          = 2
  route_table_id = aws_route_table.a[count.index].id
  subnet_id      = aws_subnet.a[count.index].id
}
resource "aws_security_group" "a" {
  count       = 2
  name        = count.index == 0 ? "sealed" : null
  name_prefix = count.index == 0 ? null : "generated-"
  vpc_id      = aws_vpc.a.id
}
resource "aws_iam_role" "a" {
  count = 2
  name  = "app-${count.index}"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}
resource "aws_iam_policy" "a" {
  name   = "read"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "s3:GetObject", Resource = "*" }]
  })
}
resource "aws_iam_role_policy_attachment" "a" {
  count      = 2
  role       = aws_iam_role.a[count.index].name
  policy_arn = aws_iam_policy.a.arn
}
"""
CHANGE = re.compile("Action=(Create|Attach|Associate|Modify|Revoke)")
CHANGES = 20  # requests of a whole apply, at least


class OnSlowNetwork(ProjectCase):
    providers = ("aws",)

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.moto = cls.enterClassContext(Server())

    def setUp(self):
        super().setUp()
        self.network = self.enterContext(SlowNetwork(self.moto.url))
        self.environment |= {"AWS_ENDPOINT_URL": self.network.url, "AWS_REGION": "eu-west-1",
                             "AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test"}

    def start(self, text):
        self.moto.reset()
        self.fresh_directory()
        self.write(text)
        self.pravoc("init")

    def client(self, service):
        return botocore.session.get_session().create_client(
            service, region_name="eu-west-1", endpoint_url=self.moto.url, aws_access_key_id="test",
            aws_secret_access_key="test")


def decision(create):
    """What an engineer concludes from the output of `recover` alone."""
    fitting = [one for one in create["candidates"] if "obstacle" not in one and not any(
        difference["forces_replacement"] or difference["argument"] == "tags" for difference in one["differences"])]
    if not fitting:
        return f"-dismiss={create['address']}"
    # No read shows whether the create has revoked the default rule.
    action = "replace" if create["address"].startswith("aws_security_group") else "adopt"
    return f"-{action}={create['address']}={fitting[0]['id']}"


class InterruptedNetwork(OnSlowNetwork):
    interruptions = 0
    seed = 1

    def in_api(self):
        ec2, iam = self.client("ec2"), self.client("iam")
        tables = [table for table in ec2.describe_route_tables()["RouteTables"]
                  if not any(one["Main"] for one in table["Associations"])]
        groups = [one for one in ec2.describe_security_groups()["SecurityGroups"] if one["GroupName"] != "default"]
        self.assertEqual([group for group in groups if group["IpPermissionsEgress"]], [])
        roles = [one["RoleName"] for one in iam.list_roles()["Roles"]]
        return [*(one["VpcId"] for one in ec2.describe_vpcs()["Vpcs"] if not one["IsDefault"]),
                *(one["SubnetId"] for one in ec2.describe_subnets()["Subnets"] if not one["DefaultForAz"]),
                *(one["InternetGatewayId"] for one in ec2.describe_internet_gateways()["InternetGateways"]),
                *(table["RouteTableId"] for table in tables), *(group["GroupId"] for group in groups), *roles,
                *(one["RouteTableAssociationId"] for table in tables for one in table["Associations"]),
                *(table["RouteTableId"] + one["GatewayId"] for table in tables for one in table["Routes"]
                  if one["GatewayId"] != "local"),
                *(one["Arn"] for one in iam.list_policies(Scope="Local")["Policies"]),
                *(role + one["PolicyArn"] for role in roles
                  for one in iam.list_attached_role_policies(RoleName=role)["AttachedPolicies"])]

    def in_state(self):
        keys = {"aws_route": ("route_table_id", "gateway_id"), "aws_iam_role_policy_attachment": ("role", "policy_arn")}
        return ["".join(instance["attributes"][key] for key in keys.get(resource["type"], ["id"]))
                for resource in self.state()["resources"] for instance in resource["instances"]]

    def interrupt_and_recover(self, chance, counts):
        how, numbers = chance.choice([signal.SIGKILL, signal.SIGTERM]), itertools.count()
        first = chance.randrange(max(1, CHANGES - 3 - len(self.in_state())))
        losses = random.Random(chance.random())

        def loses(text):
            if CHANGE.search(text) and next(numbers) >= first:
                return losses.choice(["request", "reply", "reply"])
            return None
        if not self.network.interrupt(self.project, loses, how):
            return False
        creates = self.json("recover", "-json")["creates"]
        options = [decision(create) for create in creates if create["status"] != "settled"]
        counts.update(["interruptions", how.name, *(create["status"] for create in creates),
                       *(option.split("=")[0] for option in options)])
        if options:
            self.assertIn("Nothing is left to recover", self.out("recover", *options))
        return True

    def test_the_state_equals_the_api(self):
        chance, counts = random.Random(self.seed), collections.Counter()
        while counts["interruptions"] < self.interruptions:
            self.start(STACK)
            self.assertTrue(self.interrupt_and_recover(chance, counts))
            while counts["interruptions"] < self.interruptions and chance.random() < 0.7:
                if not self.interrupt_and_recover(chance, counts):
                    break
            self.assertNotRegex(self.apply().stderr, r"\[(possibly-|already-exists)")
            self.assertCountEqual(self.in_state(), self.in_api())
            self.assertEqual(len(self.in_state()), 17)
            self.pravoc("plan", "-detailed-exitcode")
            counts["stacks"] += 1
            print(dict(counts), flush=True)
        if not soak.is_round():
            self.assertGreater(counts["-adopt"], 0)

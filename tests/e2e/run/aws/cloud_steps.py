"""What the scenarios create in moto beforehand, and what they require of it afterwards."""
import botocore.session

from harness import require


class Cloud:
    def __init__(self, url, project):
        self.url, self.project = url, project
        self.session = botocore.session.get_session()
        self.session.set_credentials("x", "y")

    def client(self, service, region="eu-west-1"):
        return self.session.create_client(service, region, endpoint_url=self.url)

    def create_bucket(self, name, region="eu-west-1", **tags):
        s3 = self.client("s3", region)
        location = {} if region == "us-east-1" else {"CreateBucketConfiguration": {"LocationConstraint": region}}
        s3.create_bucket(Bucket=name, **location)
        if tags:
            s3.put_bucket_tagging(Bucket=name, Tagging={"TagSet": [{"Key": k, "Value": v} for k, v in tags.items()]})

    def buckets(self):
        return [bucket["Name"] for bucket in self.client("s3").list_buckets()["Buckets"]]

    def before_bucket_exists(self):
        self.create_bucket("taken-name", Owner="someone")
        self.create_bucket("taken-east", "us-east-1", Owner="someone")

    def before_import_command(self):
        self.create_bucket("pre-red", Colour="red")
        self.create_bucket("pre-blue")
        self.client("ssm").put_parameter(Name="/pre/param", Value="found", Type="String")

    def check_import_command(self):
        require("no bucket is left", self.buckets() == [])

    def check_removed_blocks(self):
        require("the forgotten bucket is left", self.buckets() == ["kept"])
        names = sorted(parameter["Name"] for parameter in self.client("ssm").describe_parameters()["Parameters"])
        require("the forgotten and the new parameter are left", names == ["/kept/module", "/other"], names)

    def check_rds_password_wo(self):
        secret = self.client("secretsmanager").get_secret_value(SecretId="db/password")["SecretString"]
        require("the secret is the generated password", len(secret) == 30 and secret.isalnum())
        require("the password is not in the state", secret not in self.project.read("terraform.tfstate"))
        instances = self.client("rds").describe_db_instances(DBInstanceIdentifier="app")["DBInstances"]
        require("the database has its user", instances[0]["MasterUsername"] == "app")

    def check_ssm_write_only(self):
        ssm, parameter = self.client("ssm"), {"Name": "/app/db/password", "WithDecryption": True}
        value = ssm.get_parameter(**parameter)["Parameter"]["Value"]
        require("the value is the generated password", value[:3] == "pw-" and len(value) == 27 and value[3:].isalnum())
        history = [version["Value"] for version in ssm.get_parameter_history(**parameter)["Parameters"]]
        require("no password is written twice", len(set(history)) == len(history))
        require("each version is written once", len(history) == self.project.state()["outputs"]["version"]["value"])
        for file in self.project.path.glob("terraform.tfstate*"):
            require(f"no password is in {file.name}", not any(old[3:] in file.read_text() for old in history))

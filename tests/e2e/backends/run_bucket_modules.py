#!/usr/bin/env python3
"""Modules from S3 (moto) and GCS (the mock): pravoc installs what Terraform installs, and discloses no credential."""
# ctest-labels: core services
# ctest-timeout: 600
import hashlib
import json
import os
import pathlib

from beside_init import difference, tree_of
from cloud_gateway import Gateway
import fixture_gcs
import fixture_s3
from harness import Project, expect, main, peers
from site_of_packages import tar_gz_of, zip_of

TERRAFORM = peers.optional("terraform-1.15")
BUCKET = fixture_s3.BUCKET
GCS = f"www.googleapis.com/storage/v1/{BUCKET}"
MODULE = {"main.tf": 'module "inner" { source = "./sub" }\n', "sub/main.tf": 'output "v" { value = 1 }\n',
          "a b+é.txt": "text"}
OBJECTS = {"m.zip": zip_of(MODULE), "a b+c/m.tar.gz": tar_gz_of(MODULE), "unnamed": zip_of(MODULE), "tree/sub/": b"",
           **{f"tree/{name}": text.encode() for name, text in MODULE.items()},
           "siblings/net/main.tf": b"", "siblings/net-old/main.tf": b"",
           "escape/main.tf": b"", "escape/../../../out.tf": b""}


class Directory(Project):
    def __init__(self, root, name, sources, environment):
        super().__init__(root / name, environment={"PATH": os.environ["PATH"], "HOME": str(root),
                                                   "CHECKPOINT_DISABLE": "1", **environment})
        self.call(sources)

    def call(self, sources):
        self.write("".join(f'module "m{number}" {{\n  source = "{source}"\n}}\n'
                           for number, source in enumerate(sources)))

    def manifest(self):
        return self.read(".terraform/modules/modules.json")

    def modules(self):
        """Terraform makes the objects of a prefix writable for everybody."""
        files = {name: text.replace("666", "644", 1) if text.startswith("666") else text
                 for name, text in tree_of(self.path / ".terraform/modules").items()}
        return {**files, "modules.json": str(sorted(map(str, json.loads(self.manifest())["Modules"])))}


def beside_terraform(root, name, sources, environment):
    ours, theirs = (Directory(root, f"{name}-{side}", sources, environment) for side in ("ours", "theirs"))
    ours.run("get")
    if TERRAFORM:
        theirs.run("get", program=TERRAFORM)
        found = difference(ours.modules(), theirs.modules())
        expect(f"{name}: the same modules", not found, found)


def prefixes_and_errors(root, name, base, environment, secrets):
    directory = Directory(root, f"{name}-sibling", [f"{base}/siblings/net"], environment)
    answer = directory.run("get")
    expect(f"{name}: a prefix is a whole directory name", sorted(tree_of(directory.path / ".terraform/modules"))
           == ["m0", "m0/main.tf", "modules.json"], answer)
    directory.call([f"{base}/tree"])
    answer = directory.run("plan", code=1)
    expect(f"{name}: another source needs init", "was installed from" in answer.stderr, answer)
    errors = {"escape": "outside the module's directory", "none.zip": "does not exist", "none": "no objects below",
              "tree?version=1" if name == "s3" else "tree#1": "applies only to an archive",
              "m.zip//none": "no directory `none`", f"m.zip?checksum=md5:{'0' * 32}": "checksum"}
    for number, (path, words) in enumerate(errors.items()):
        directory = Directory(root, f"{name}-error-{number}", [f"{base}/{path}"], environment)
        answer = directory.run("get", code=1)
        expect(f"{name}: {path}", words in answer.stderr and "main.tf:2" in answer.stderr
               and not any(secret in answer.stdout + answer.stderr for secret in secrets), answer)
        expect(f"{name}: {path} leaves nothing", list(directory.path.rglob("*.tf")) == [directory.path / "main.tf"],
               answer)


def s3(root, store, recorder):
    store.s3.put_bucket_versioning(Bucket=BUCKET, VersioningConfiguration={"Status": "Enabled"})
    old = store.s3.put_object(Bucket=BUCKET, Key="m.zip", Body=zip_of({"main.tf": "# old"}))["VersionId"]
    for key, data in OBJECTS.items():
        store.s3.put_object(Bucket=BUCKET, Key=key, Body=data)
    base, environment = f"s3::{store.url()}/{BUCKET}", {**store.environment(), **recorder.variables()}
    checksum = hashlib.sha256(OBJECTS["m.zip"]).hexdigest()
    beside_terraform(root, "s3", [f"{base}/{path}" for path in (
        "m.zip", "m.zip//sub", f"m.zip?version={old}", "a%20b+c/m.tar.gz?region=eu-west-1", "unnamed?archive=zip",
        "tree", "tree/", "tree//sub", f"m.zip?checksum=sha256:{checksum}")], environment)
    prefixes_and_errors(root, "s3", base, environment, store.secrets)


def s3_hosts_and_keys(root, recorder, requests):
    """AWS's own hosts, with the recorder as their endpoint."""
    (root / "credentials").write_text("[other]\naws_access_key_id = PROFILE\naws_secret_access_key = unsent\n")
    environment = {"AWS_ACCESS_KEY_ID": "AMBIENT", "AWS_SECRET_ACCESS_KEY": "unsent",
                   "AWS_SESSION_TOKEN": "ambient-token",
                   "AWS_ENDPOINT_URL": recorder.url, "AWS_EC2_METADATA_DISABLED": "true", "AWS_REGION": "ap-south-1",
                   "AWS_SHARED_CREDENTIALS_FILE": str(root / "credentials"), **recorder.variables()}
    keys = "aws_access_key_id=INLINEID&aws_access_key_secret=inlinesecret&aws_access_token=inlinetoken"
    rows = (("s3.amazonaws.com/b-1/m.zip", "AMBIENT", "us-east-1", "ambient-token"),
            ("b-1.s3-eu-west-1.amazonaws.com/m.zip", "AMBIENT", "eu-west-1", "ambient-token"),
            ("b-1.s3.eu-west-2.amazonaws.com/m.zip//sub/?aws_profile=other", "PROFILE", "eu-west-2", None),
            (f"b-1.s3.amazonaws.com/m.zip?{keys}", "INLINEID", "us-east-1", "inlinetoken"),
            (f"s3::{recorder.url}/b-1/m.zip?region=local&{keys}", "INLINEID", "local", "inlinetoken"))
    for number, (source, key, region, token) in enumerate(rows):
        requests.clear()
        directory = Directory(root, f"host-{number}", [source], environment)
        before = directory.run("check", code=None)
        answer = directory.run("init")
        sent = [(request.path, request.headers["Authorization"].split("=")[1].split("/")[:3:2],
                 request.headers["X-Amz-Security-Token"]) for request in requests]
        expect(f"{source} sent {sent}", sent == [("/b-1/m.zip", [key, region], token)], answer)
        directory.run("plan")
        if keys not in source:
            if TERRAFORM:  # it accepts the manifest
                directory.run("validate", program=TERRAFORM)
            continue
        described = directory.run("show", "-json", "-config")
        expect(f"{source} is described", "m.zip" in described.stdout, described)
        directory.call([source.replace("m.zip", "denied.zip")])
        runs = before, answer, described, directory.run("init", code=1), directory.run("init", "-json", code=1)
        shown = directory.manifest() + "".join(run.stdout + run.stderr for run in runs)
        expect(f"{source} shows no key", "AccessDenied" in shown and "inline" not in shown.lower(), shown)
    for number, rest in enumerate((f"&{keys}", "?aws_session_token=inlinetoken", "?versionId=1")):
        requests.clear()
        directory = Directory(root, f"misspelt-{number}", [f"s3::{recorder.url}/b-1/m.zip{rest}"], environment)
        answer = directory.run("init", code=1)
        expect(f"{rest} is refused", "parameter" in answer.stderr and not requests
               and "inline" not in (answer.stdout + answer.stderr).lower(), answer)


def gcs(root, store):
    for key, data in OBJECTS.items():
        store.storage.put(key, data)
    generation = store.storage.objects["m.zip"].generation
    beside_terraform(root, "gcs", [f"{GCS}/m.zip", f"{GCS}/tree//sub"] + [f"gcs::https://{GCS}/{path}" for path in (
        "m.zip//sub", f"m.zip#{generation}", "a%20b+c/m.tar.gz", "unnamed?archive=zip", "tree")], store.environment())
    prefixes_and_errors(root, "gcs", GCS, store.environment(), store.secrets)
    for number, (source, token, words) in enumerate((
            (f"{GCS}/m.zip#1", store.token, "in generation 1"), (f"{GCS}/m.zip", "wrong-token", "401"),
            (f"gcs::{store.gateway.url}/storage/v1/{BUCKET}/m.zip", store.token, "must have the form"))):
        directory = Directory(root, f"gcs-refused-{number}", [source], store.environment())
        answer = directory.run("get", code=1, GOOGLE_OAUTH_ACCESS_TOKEN=token)
        expect(source, words in answer.stderr and token not in answer.stderr, answer)


def body(root):
    root, requests = pathlib.Path(root), []

    def record(request):
        requests.append(request)
        if request.path.endswith("/m.zip"):
            return 200, {}, OBJECTS["m.zip"]
        token = request.headers["X-Amz-Security-Token"]
        return 403, {}, f"<Error><Code>AccessDenied</Code><Message>{token}</Message></Error>".encode()

    with Gateway(record, ["localhost"]) as recorder:
        if peers.enabled("services"):
            with fixture_s3.Fixture() as store:
                s3(root, store, recorder)
        s3_hosts_and_keys(root, recorder, requests)
    with fixture_gcs.Fixture() as store:
        gcs(root, store)


if __name__ == "__main__":
    raise SystemExit(main(body))

#!/usr/bin/env python3
# ctest-labels: golden
"""The warnings that the schema index gives before `init`, and the names of other releases that it leaves alone."""
import re
import sys

from harness import expect, expect_equal, main, peers
from lint_repository import GIVEN_PASSWORD, Repository, call
from secret_fixtures import block, schema_file

AWS = "registry.terraform.io/hashicorp/aws"
INDEXED = re.search(r'"aws", "([\d.]+)"', (peers.SOURCE / "ir/schema/index/aws.def").read_text())[1]
MAJOR = int(INDEXED.split(".")[0])
BOOT = block('variable "boot"', type="string", ephemeral="true")
KEY = block('resource "aws_iam_access_key" "ci"', user='"ci"')
JOB = 'resource "aws_glue_job" "b" {\n  %s\n  source_control_details { auth_token = "a" }\n}\n'
SECRET = "aws_iam_access_key.ci.secret"
IDS = {"misspelt-type", "misspelt-argument", "unknown-write-only", "likely-sensitive-output", "assumed-write-only"}


def instance(body):
    return f'resource "aws_instance" "web" {{\n{body}\n}}\n'


def requires(version, name="aws"):
    return f'terraform {{\n  required_providers {{\n    {name} = {{ version = "{version}" }}\n  }}\n}}\n'


def found(parent, files, *arguments):
    """The id of each error and of each finding of the index, with the text of its fix if it has one."""
    return [" ".join([d["code"], *(fix["replacement"].strip() for fix in d.get("fixes", []))])
            for d in Repository(parent, files).report(*arguments)["diagnostics"]
            if d["code"] in IDS or d["severity"] == "error"]


def names(parent):
    for text, wanted in [
        ('resource "aws_sqs_qeueu" "a" {}\n', "misspelt-type aws_sqs_queue"),
        ('data "aws_caler_identity" "a" {}\n', "misspelt-type aws_caller_identity"),
        ('resource "google_storage_buckett" "a" {}\n', "misspelt-type google_storage_bucket"),
        (instance('instance_tpye = "a"'), "misspelt-argument instance_type"),
        (instance('instance-type = "a"'), "misspelt-argument instance_type"),
        (instance("for_eahc = {}"), "misspelt-argument for_each"),
        (instance("lifecyle {}"), "misspelt-argument lifecycle"),
        (instance("root_block_devise {}"), "misspelt-argument root_block_device"),
        (instance("root_block_device { volume_siez = 1 }"), "misspelt-argument volume_size"),
        (instance('dynamic "ebs_block_device" {\nfor_each = []\ncontent { encryptd = true }\n}'),
         "misspelt-argument encrypted"),
        ('resource "aws_security_group" "a" {\ningress { from_prot = 1 }\n}\n', "misspelt-argument from_port"),
        ('provider "aws" { regoin = "a" }\n', "misspelt-argument region"),
        ({"main.tf.json": '{"resource": {"aws_instance": {"a": {"instance_typ": "a"}}}}'},
         "misspelt-argument instance_type"),
        # Another release may have these.
        ('resource "aws_novelty" "a" {}\n', None),
        ('data "aws_sqs_queue_policy" "a" {}\n', None),
        ('resource "aws_ecs_addon" "a" {}\n', None),
        ('resource "kubernetes_secret_v2" "a" {}\n', None),
        (instance("cpu_core_count = 1\nipv4_address_count = 1"), None),
        (instance('subnet_id = "a"\nsubnet_ids = []'), None),
        (instance("novelty { instance_tpye = 1 }"), None),
        ('terraform {\nrequired_providers {\naws = { source = "other/aws" }\n}\n}\n' + instance("amii = 1"), None),
    ]:
        expect_equal(str(text), found(parent, text), [wanted] if wanted else [])


def releases(parent):
    """A plural, and a write-only argument, count as mistakes only where the release cannot explain them."""
    text = BOOT + instance("tag = {}\nuser_data_wo = var.boot")
    proved, later = ["misspelt-argument tags", "unknown-write-only"], ["assumed-write-only"]
    for constraint, wanted in [(">= 1", []), (f"~> {MAJOR}.0.0", proved), (f"~> {MAJOR - 1}.0", proved),
                               (f"< {MAJOR}", proved), (f"> {INDEXED}", []), (f"~> {MAJOR + 2}.0", later)]:
        expect_equal(constraint, found(parent, requires(constraint) + text), wanted)
    for version, wanted in [(INDEXED, proved), (f"{MAJOR - 1}.1.0", proved), (f"{MAJOR}.999.0", [])]:
        files = {"main.tf": text, ".terraform.lock.hcl": block(f'provider "{AWS}"', version=f'"{version}"')}
        expect_equal(f"locked at {version}", found(parent, files), wanted)
    beta = BOOT + block('resource "google_storage_bucket" "a"', provider="google-beta", key_wo="var.boot")
    expect_equal("google-beta has more than google", found(parent, beta), later)
    attributes = {"amii": {"type": "string", "optional": True}}
    schemas = schema_file(AWS, resource={"aws_instance": {"attributes": attributes}})
    expect_equal("the provider's own schema decides",
                 found(parent, {"main.tf": instance('amii = "a"'), "s.json": schemas}, "-schemas", "s.json"), [])


def verdicts(parent, text):
    """`M` for each mistake of the index, and `n` for each note."""
    codes = [d["code"] for d in Repository(parent, text).report()["diagnostics"]]
    return "".join("n" if code == "possible-mismatch" else "M" for code in codes
                   if code in IDS | {"schema-mismatch", "possible-mismatch"})


def mismatches(parent):
    """With a pinned release, an ended major version, the current one, and no constraint."""
    constraints = [requires(INDEXED), requires(f"~> {MAJOR - 1}.0"), requires(f"~> {MAJOR}.0"), ""]
    dynamic = 'dynamic "root_block_device" {\nfor_each = []\ncontent {}\n}\n'
    slips = [instance("") + block('output "o"', value=f"aws_instance.web.{name}") for name in ("arnn", "ran", "di")] + [
        instance("count = 1") + block('output "o"', value="aws_instance.web[*].pubilc_ip"),
        'resource "aws_iam_role" "a" { assume_role_polcy = "a" }\n']
    others = ['resource "aws_iam_role" "a" {}\n', instance("ebs_block_device {}"), instance('arn = "a"'),
              instance("tags {}"), instance("root_block_device = {}"), instance("root_block_device {}\n" * 2),
              instance('ami = ["a"]'), instance('root_block_device { volume_size = "big" }'),
              'resource "aws_novelty" "a" {}\n', instance("novelty = 1"),
              instance("") + block('output "o"', value="aws_instance.web.novelty")]
    valid = [instance(dynamic * 2 + 'arn = null\nami = 1\nmonitoring = "true"\ntags = { a = 1 }'),
             'resource "aws_security_group" "a" {\ningress { from_port = 1 }\negress = []\n}\n']
    for texts, wanted in (slips, "MMMM"), (others, "MMnn"), (valid, ["", "", "", ""]):
        for text in texts:
            expect_equal(text, [verdicts(parent, one + text) for one in constraints], list(wanted))


def providers(parent):
    for source, version, kind in [
        ("hashicorp/helm", "~> 2.0", "helm_release"), ("hashicorp/azuread", "~> 2.0", "azuread_group"),
        ("integrations/github", "~> 5.0", "github_repository"), ("cloudflare/cloudflare", "2.8.0", "cloudflare_zone"),
        ("cyrilgdn/postgresql", "1.25.0", "postgresql_role"), ("hashicorp/azurerm", "3.50.0", "azurerm_resource_group"),
    ]:
        requirement = requires(f'{version}", source = "{source}', source.split("/")[1])
        expect_equal(kind, verdicts(parent, requirement + block(f'resource "{kind}" "a"', novelty="1")), "M")
    secret = GIVEN_PASSWORD[:GIVEN_PASSWORD.index("resource")] + block(
        'resource "azurerm_key_vault_secret" "a"', name='"a"', key_vault_id='"a"', value="var.password")
    for version, is_behind in ("3.116.0", True), ("4.30.0", False):
        finding, = Repository(parent, requires(version, "azurerm") + secret).diagnostics("secret-in-state")
        expect_equal(f"the advice for {version}", "major version 3, so upgrade" in finding["detail"], is_behind)


def other_releases(parent):
    def indexed(text):
        return [row[0] for row in Repository(parent, text).findings() if row[0] in IDS | {"schema-mismatch"}]

    removed, added = instance("cpu_core_count = 1"), instance('region = "a"')
    for constraint, wanted in [("~> 5.0", ["", "M"]), (INDEXED, ["M", ""]), ("~> 6.0", ["n", ""]),
                               (f">= 5.0, <= {INDEXED}", ["n", ""]), ("~> 2.0", ["", ""]), ("6.1.0", ["n", ""]),
                               ("~> 5.0, ~> 6.0", ["", ""])]:
        expect_equal(constraint, [verdicts(parent, requires(constraint) + text) for text in (removed, added)], wanted)
    roots = {f"{major}/main.tf": requires(f"~> {major}.0") + call("../m") for major in (5, 6)}
    expect_equal("a shared module", found(parent, roots | {"m/main.tf": instance("amii = 1")}, "./..."),
                 ["misspelt-argument ami"])
    note, = Repository(parent, requires("~> 6.0") + instance("novelty = 1")).diagnostics("possible-mismatch")
    expect("the note names the release", INDEXED in note["summary"] and note["class"] == "unchecked", note)
    between = requires("3.113.0", "azurerm") + block('resource "azurerm_resource_group" "a"', novelty="1")
    note, = Repository(parent, between).diagnostics("possible-mismatch")
    expect("the note knows of the next release", "the releases between it and 4." in note["summary"], note)
    request = BOOT + block('resource "tls_cert_request" "r"', private_key_pem_wo="var.boot",
                           private_key_pem_wo_version="1")
    for pin in ("", requires(">= 4.3", "tls")):
        expect_equal("a later tls has write-only keys", indexed(pin + request), [])
    expect("4.3.0 has none", "unknown-write-only" in indexed(requires("4.3.0", "tls") + request), "")


def write_only(parent):
    for text, wanted in [
        (block('resource "aws_ssm_parameter" "a"', value_wo="var.boot"), []),
        ('resource "google_monitoring_uptime_check_config" "a" {\nhttp_check {\nauth_info { password_wo = var.boot }\n}'
         "\n}\n", []),
        (block('resource "vault_pki_external_ca_secret_backend_acme_account" "a"', eab_key="var.boot"), []),
        (block('resource "aws_novelty" "a"', value_wo="var.boot"), ["assumed-write-only"]),
        (block('resource "aws_ssm_parameter" "a"', value="var.boot"), ["ephemeral-in-resource"]),
    ]:
        expect_equal(text, found(parent, BOOT + text), wanted)
    work = Repository(parent, block('variable "token"', type="string", sensitive="true") + block(
        'resource "aws_ssm_parameter" "token"', name='"/jobs/token"', type='"SecureString"', value="var.token"))
    work.check("-fix=secret-in-state")
    expect("the migration", "value_wo" in (work.path / "main.tf").read_text(), "")
    expect_equal("its remedy is not doubted", [row for row in work.findings() if row[0] in IDS], [])


def quoted_booleans(parent):
    for text, wanted in ("ture", ["true"]), ("False", ["false"]), ("yes", []), ("true", []):
        report = Repository(parent, instance(f'monitoring = "{text}"')).report()["diagnostics"]
        expect_equal(text, [d["fixes"][0]["replacement"] for d in report if d["class"] == "mistake"], wanted)


def outputs(parent):
    reported = ["likely-sensitive-output sensitive = true"]
    for files, wanted in [
        (KEY + block('output "o"', value=SECRET), reported),
        (KEY + block("locals", a=f'"x${{{SECRET}}}"') + block('output "o"', value="[local.a]"), reported),
        ({"main.tf": call("./m") + block('output "o"', value="module.m.key"),
          "m/main.tf": KEY + block('output "key"', value=SECRET)}, reported),
        ({"main.tf": KEY + block('module "m"', source='"./m"', a=SECRET) + block('output "o"', value="module.m.a"),
          "m/main.tf": 'variable "a" {}\n' + block('output "a"', value="var.a")}, reported),
        (KEY + block('output "o"', value="aws_iam_access_key.ci"), reported),
        (KEY.replace("{", "{\n  count = 1") + block('output "o"', value="aws_iam_access_key.ci[0].secret"), reported),
        (KEY + instance(f"ami = {SECRET}") + block('output "o"', value="aws_instance.web.ami"), reported),
        (KEY + instance(f"ami = {SECRET}") + block('output "o"', value="aws_instance.web.id"), []),
        ('data "aws_ecr_authorization_token" "t" {}\n' +
         block('output "o"', value="data.aws_ecr_authorization_token.t.password"), reported),
        ('resource "aws_mq_broker" "b" {\n  user { password = "a" }\n}\n' +
         block('output "o"', value="aws_mq_broker.b.user"), reported),
        *((JOB % repeats + block('output "o"', value=value % f"source_control_details[*].{name}"), wanted)
          for name, wanted in (("owner", []), ("auth_token", reported))
          for repeats, value in (("", "aws_glue_job.b.%s"), ("count = 1", "aws_glue_job.b[0].%s"),
                                 ('for_each = toset(["a"])', "[for b in aws_glue_job.b : one(b.%s)]"))),
        ({"main.tf": call("./m"), "m/main.tf": KEY + block('output "key"', value=SECRET)}, []),
        (KEY + block('output "o"', value="aws_iam_access_key.ci.id"), []),
        (KEY + block('output "o"', value=f"nonsensitive({SECRET})"), []),
        (KEY + block('output "o"', value=SECRET, sensitive="true"), []),
        (KEY + block('output "o"', value=f"sensitive({SECRET})"), ["sensitive-in-output"]),
    ]:
        expect_equal(str(files), found(parent, files), wanted)


def exit_codes_and_fixes(parent):
    text = (requires(INDEXED) + BOOT + KEY + 'resource "aws_sqs_qeueu" "jobs" {}\n' +
            block('output "key"', value=SECRET) + instance('amii = "a"\nuser_data_wo = var.boot'))
    work = Repository(parent, text)
    expect_equal("all four", {row[0] for row in work.findings()} & IDS, IDS - {"assumed-write-only"})
    expect("they fail the gate, but are no errors",
           work.check().returncode == 1 and work.check("-fail-on=error").returncode == 0, "")
    expect("the summary agrees", "not fully checked for aws" in work.check().stdout, "")
    work.check("-fix")
    expect_equal("-fix applies no guess", (work.path / "main.tf").read_text(), text)
    work.check("-fix=likely-sensitive-output")
    expect("a fix by id", "likely-sensitive-output" not in [row[0] for row in work.findings()], "")
    slip = Repository(parent, block('resource "aws_db_instance" "a"', pssword='"hunter2Xk29"'))
    expect("a misspelt secret is not quoted", "hunter2" not in slip.says("check", "did you mean `password`?", code=1),
           "")
    expect_equal("suppression", found(parent, instance("# pravoc:ignore misspelt-argument\namii = 1")), [])


def body(parent):
    for test in (names, releases, mismatches, providers, other_releases, write_only, quoted_booleans, outputs,
                 exit_codes_and_fixes):
        test(parent)


if __name__ == "__main__":
    sys.exit(main(body))

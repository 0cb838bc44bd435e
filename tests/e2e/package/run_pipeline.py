#!/usr/bin/env python3
# ctest-labels: aws terraform
# ctest-timeout: 1200
"""The example pipeline under `act`, on moto: seven levels of roots with partial s3 backends, in two environments."""
import json
import re
import unittest

import boto3

import aws_server
from harness import PRAVOC, SOURCE, Case, block, peers

ENVIRONMENTS = ("dev", "prod")
LEVELS = ("vpc", "db", "app", "l4", "l5", "l6", "l7")
SETTINGS = block('roots "live/*"', 'environments = ["dev", "prod"]', 'var_files = ["${top}/${environment}.tfvars"]',
                 'backend_files = ["${top}/s3.tfbackend"]',
                 'backend = { bucket = "states-${environment}", key = basename(root) }')
GH = """#!/bin/bash
cd "$(dirname "$0")"
case "$*" in
  api*/approvals) cat approvals ;;
  api*/artifacts*) [ -f "${6#name=}" ] && echo '{"total_count": 1, "artifacts": [{"workflow_run": {"id": 7}}]}' ||
                     echo '{"total_count": 0, "artifacts": []}' ;;
  "run download 7 "*) cp "$5" "$7/changes.json" ;;
  "pr comment "*) cp "${@: -1}" comment ;;
  *) exit 1 ;;
esac
"""


def root(name, source, text):
    """It appends its text to the output of the source. Only `db` needs a provider."""
    out = 'variable "env" {}\n' + block("terraform", 'backend "s3" {}')
    value = f'"${{{"data.terraform_remote_state.up.outputs.o" if source else "var.env"}}} {text}"'
    if source:
        out += block('data "terraform_remote_state" "up"', 'backend = "s3"',
                     f'config = {{ bucket = "states-${{var.env}}", key = "{source}", use_path_style = true }}')
    if name == "db":
        out += 'data "aws_ssm_parameter" "gate" { name = "gate-${var.env}" }\n' + block(
            'resource "aws_ssm_parameter" "a"', "name = var.env", 'type = "String"', f"insecure_value = {value}")
    return {f"live/{name}/main.tf": out + f'output "o" {{ value = {value} }}\n'}


class Pipeline(Case):
    def setUp(self):
        super().setUp()
        url = self.enterContext(aws_server.Server()).url
        self.s3, self.ssm = (boto3.client(name, "us-east-1", endpoint_url=url, aws_access_key_id="x",
                                          aws_secret_access_key="y") for name in ("s3", "ssm"))
        for name in ENVIRONMENTS:
            self.s3.create_bucket(Bucket=f"states-{name}")
            self.put(f"gate-{name}", "open")
        mirror = peers.aws_5_mirror() or peers.skip("there is no mirror with hashicorp/aws 5")
        self.project.environment |= {
            "AWS_ENDPOINT_URL": url, "AWS_REGION": "us-east-1", "AWS_ACCESS_KEY_ID": "x", "AWS_SECRET_ACCESS_KEY": "y",
            "AWS_EC2_METADATA_DISABLED": "true", "TF_CLI_ARGS_init": f"-plugin-dir={mirror}", "HTTPS_PROXY": url,
            "ACT_DISABLE_VERSION_CHECK": "1", "XDG_CACHE_HOME": str(self.home / "cache")}
        # run_setup.py tests the set-up action, and `gh` and artifacts need GitHub.
        self.tools = self.new_project({"gh": GH, "linger": "trap '[ $? = 0 ] || sleep 1' EXIT\n"})
        (self.tools.path / "gh").chmod(0o755)
        (self.tools.path / "pravoc").symlink_to(PRAVOC)
        self.reviewers_approve("prod")
        self.project.environment["PATH"] = f"{self.tools.path}:{self.project.environment['PATH']}"
        # `act` loses the outputs of steps in the inputs of a composite action, and with them the name.
        artifact = f"{self.home}/artifact-$PRAVO_ENVIRONMENT"
        for name, script in {"setup": f'echo {self.tools.path} >>"$GITHUB_PATH"',
                             "upload": f"cp ${{{{ inputs.path }}}} {artifact}",
                             "download": f"cp {artifact} ${{{{ inputs.path }}}}/changes.json"}.items():
            self.tools.write(f"{name}/action.yml", json.dumps({
                "name": "stand-in", "description": "", "inputs": {"name": {}, "path": {}},
                "runs": {"using": "composite", "steps": [{"shell": "sh", "run": script}]}}))
        origin = f"{self.home}/origin"
        self.shell(f"git init -qb main; git init -q --bare {origin}; git remote add origin {origin}")
        self.commit({f".github/workflows/{file.name}": file.read_text()
                     for file in (SOURCE / "docs/examples/pipeline").glob("*.yml")})
        self.shell("git push -q origin HEAD:refs/tags/applied")

    def shell(self, script):
        return self.project.run("-ec", script, program="sh").stdout

    def put(self, name, value):
        self.ssm.put_parameter(Name=name, Type="String", Value=value, Overwrite=True)

    def commit(self, files):
        self.project.write(files)
        self.shell("git add -A; git -c user.name=test -c user.email=test@example.test commit -qm change")

    def reviewers_approve(self, *names):
        self.tools.write("approvals", json.dumps([
            {"state": "approved", "environments": [{"name": name}]} for name in names]))

    def act(self, event, code=0, **inputs):
        self.tools.write("event.json", json.dumps({
            "pull_request": {"pull_request": {"number": 1, "base": {"ref": "main"}, "head": {"ref": "w"}}},
            "workflow_dispatch": {"inputs": inputs}}.get(event, {})))
        # `act` copies this clone where GitHub would make a new one.
        self.shell("git fetch -q --force --prune --prune-tags --tags origin")
        action, = set(re.findall(r"OWNER/pravo@\S+", self.project.read(".github/workflows/deploy.yml")))
        done = self.project.run(
            event, "-P", "ubuntu-latest=-self-hosted", "--no-cache-server", "--container-daemon-socket=-",
            "--artifact-server-addr=127.0.0.1", f"--local-repository={action}={self.tools.path}/setup",
            *[f"--local-repository=actions/{name}-artifact@{version}={self.tools.path}/{name}"
              for name, version in (("upload", "v7"), ("download", "v8"))],
            *[f"--eventpath={self.tools.path}/event.json"] * (event in ("pull_request", "workflow_dispatch")),
            *["--workflows=.github/workflows/deploy.yml"] * (event == "workflow_dispatch"),
            # `act` would take a tag of the commit for the branch.
            f"--env=GITHUB_REF={self.shell('git symbolic-ref HEAD').strip()}",
            # `act` does not wait for the last output of a step that fails.
            f"--env=BASH_ENV={self.tools.path}/linger",
            program=peers.program("act"), code=code)
        return done.stdout

    def unapproved(self, gate, log):
        """Keeps the artifact of a run that the gate refused, as GitHub would. Returns the digest in the message."""
        found = re.search(f"Nobody has approved '{gate}'.* by hand.* 'approve' set to ([0-9a-f]{{64}})", log)
        self.assertTrue(found, log)
        environment = {"destroy": "dev", "shared": ""}.get(gate, gate)
        self.shell(f"cp {self.home}/artifact-{environment} {self.tools.path}/changes-$(git rev-parse HEAD)-{found[1]}")
        return found[1]

    def deployed(self, name="app"):
        return [json.load(self.s3.get_object(Bucket=f"states-{one}", Key=name)["Body"])["outputs"]["o"]["value"]
                for one in ENVIRONMENTS]

    def test_from_a_clone_to_production(self):
        for source, name in zip(LEVELS[2:], LEVELS[3:]):
            self.project.write(root(name, source, "."))
        self.commit(root("vpc", "", "v1") | root("db", "vpc", "d1") | root("app", "db", "a1") |
                    {f"{name}.tfvars": f'env = "{name}"\n' for name in ENVIRONMENTS} |
                    {"s3.tfbackend": "use_path_style = true\nuse_lockfile = true\n"})
        self.assertIn("the order of the affected roots is not proved", self.act("push", code=1))
        self.assertEqual(self.s3.list_objects_v2(Bucket="states-prod")["KeyCount"], 0)
        self.commit({"pravoc.hcl": SETTINGS})
        self.act("push")
        self.assertEqual(self.deployed("l7"), ["dev v1 d1 a1 . . . .", "prod v1 d1 a1 . . . ."])
        self.shell("git push -q origin main")

        self.commit(root("vpc", "", "v2"))
        self.commit(root("app", "db", "a2"))
        self.s3.put_object(Bucket="states-prod", Key="db.tflock", Body=b'{"ID": "another run"}')
        self.act("pull_request")
        self.assertRegex(self.tools.read("comment"), r"(?s)live/app \(prod\).*prod v2 d1 a2")
        self.s3.delete_object(Bucket="states-prod", Key="db.tflock")

        self.ssm.delete_parameter(Name="gate-dev")
        self.act("push", code=1)
        self.assertEqual(self.deployed("vpc"), ["dev v1", "prod v1"])
        self.put("gate-dev", "open")
        self.act("push")
        self.assertEqual(self.deployed(), ["dev v2 d1 a2", "prod v2 d1 a2"])
        self.assertEqual(self.shell("git ls-remote --tags origin").split(),
                         [self.shell("git rev-parse HEAD").strip(), "refs/tags/applied"])

        self.assertIn("0 with drift, 14 clean", self.act("schedule"))
        self.put("prod", "by hand")
        self.assertRegex(self.act("schedule", code=1), r"(?s)1 with drift.*live/db \(prod\): aws_ssm_parameter.a")

        self.shell("git reset -q --hard origin/main")
        self.assertRegex(self.act("push", code=1), "❗.*A later commit has been deployed")  # the log also quotes scripts
        self.assertEqual(self.deployed("vpc"), ["dev v2", "prod v2"])

    def start_small(self, files):
        self.commit(files | {f"{name}.tfvars": f'env = "{name}"\n' for name in ENVIRONMENTS} | {
            "s3.tfbackend": "use_path_style = true\n",
            "pravoc.hcl": SETTINGS + block("check", 'exclude = ["**/examples"]')})

    def test_two_unchanged_pull_requests_destroy_nothing_unseen(self):
        self.start_small(root("app", "", "${length(terraform_data.mount)}") | {
            "live/app/mount.tf": block('resource "terraform_data" "mount"', "count = local.a || local.b ? 1 : 0",
                                       block('provisioner "local-exec"', "when = destroy", 'command = "true"'))} | {
            f"live/app/{name}.tf": f"locals {{ {name} = true }}\n" for name in "ab"})
        self.act("push")
        self.shell("git push -q origin main")
        for name in "ab":
            self.shell("git reset -q --hard origin/main")
            self.commit({f"live/app/{name}.tf": f"locals {{ {name} = false }}\n"})
            self.act("pull_request")
            self.assertIn("2 unchanged", self.tools.read("comment"))
        self.commit({"live/app/a.tf": "locals { a = false }\n"})
        log = self.act("push", code=1)
        self.assertIn("destroy terraform_data.mount", log)
        self.assertEqual(self.deployed(), ["dev 1", "prod 1"])
        self.act("workflow_dispatch", code=1, approve=self.unapproved("destroy", log))
        self.assertEqual(self.deployed(), ["dev 0", "prod 1"])
        self.reviewers_approve("destroy", "prod")
        self.act("push")
        self.assertEqual(self.deployed(), ["dev 0", "prod 0"])

    def test_without_required_reviewers_a_manual_run_approves(self):
        def applied():
            return self.shell("git ls-remote origin refs/tags/applied").split()[0]

        self.reviewers_approve()
        before = applied()
        self.start_small(root("app", "", "a") | {
            "dns/main.tf": 'output "o" { value = 1 }\n' + block("terraform", block(
                'backend "s3"', 'bucket = "states-dev"', 'key = "dns"', "use_path_style = true"))})
        shared = self.unapproved("shared", self.act("push", code=1))
        self.assertIn("no change set 0123", self.act("workflow_dispatch", code=1, approve=f"{shared} 0123"))
        self.assertEqual(self.s3.list_objects_v2(Bucket="states-dev")["KeyCount"], 0)

        # The digest of one group approves no other.
        prod = self.unapproved("prod", self.act("workflow_dispatch", code=1, roots="live/app", approve=shared))
        self.assertEqual([one["Key"] for one in self.s3.list_objects_v2(Bucket="states-dev")["Contents"]], ["app"])
        # Nor does it approve another file under the same name.
        self.shell(f"echo >> {self.tools.path}/changes-$(git rev-parse HEAD)-{prod}")
        prod = self.unapproved("prod", self.act("workflow_dispatch", code=1, roots="live/app", approve=prod))
        self.assertEqual(self.s3.list_objects_v2(Bucket="states-prod")["KeyCount"], 0)
        reviewed = (self.home / "artifact-prod").read_bytes()
        self.act("workflow_dispatch", roots="live/app", approve=prod)
        self.assertEqual((self.home / "artifact-prod").read_bytes(), reviewed)
        self.assertEqual((self.deployed(), applied()), (["dev a", "prod a"], before))

        self.act("workflow_dispatch", approve=shared)
        self.s3.head_object(Bucket="states-dev", Key="dns")
        self.assertEqual(applied(), self.shell("git rev-parse HEAD").strip())
        self.assertRegex(self.act("workflow_dispatch", roots="./..."), "stages=.*dns.*live/app")

        self.shell("git switch -qc unmerged")
        self.assertRegex(self.act("workflow_dispatch", code=1, roots="./..."), "❗.*Only main is deployed")

    def test_dev_replaces_a_trigger_unasked_but_keeps_its_data(self):
        def release(number, *lines):
            return {"live/app/step.tf": block('resource "terraform_data" "a"', f"triggers_replace = {number}") +
                    "".join(lines)}

        logs = block('resource "aws_cloudwatch_log_group" "a"', "name = var.env")
        self.start_small(root("app", "", "a") | release(1, logs))
        self.act("push")
        self.commit(root("app", "", "b") | release(2, logs))
        self.act("push")
        self.assertEqual(self.deployed(), ["dev b", "prod b"])
        self.commit(release(2))
        self.unapproved("destroy", self.act("push", code=1))

    def test_one_group_does_not_destroy_what_another_imports(self):
        self.start_small(root("db", "", "a"))
        self.act("push")
        self.commit({"live/db/main.tf": root("app", "", "a")["live/app/main.tf"],
                     "live/app/main.tf": root("db", "", "a")["live/db/main.tf"] +
                     block("import", "to = aws_ssm_parameter.a", "id = var.env")})
        self.assertRegex(self.act("push", code=1), r"❗.*aws_ssm_parameter.a.*\[destroy-still-used\]")
        self.assertNotIn("applying", self.shell("git ls-remote --tags origin"))

    def test_a_failed_apply_in_dev_stops_prod_and_no_example_is_deployed(self):
        def runs(command):
            return block('resource "terraform_data" "a"', block('provisioner "local-exec"', f'command = "{command}"'))

        self.start_small(root("app", "", "a") | {
            "live/app/step.tf": runs(f"touch {self.home}/ran-${{var.env}}; false"),
            "modules/queue/examples/basic/main.tf": runs(f"touch {self.home}/ran-example"),
            "demo/main.tf": runs(f"touch {self.home}/ran-demo")})
        self.assertIn("its state would be lost with the runner", self.act("push", code=1))
        self.assertEqual([path.name for path in self.home.glob("ran-*")], ["ran-dev"])


if __name__ == "__main__":
    unittest.main()

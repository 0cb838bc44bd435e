#!/usr/bin/env python3
# ctest-labels: core terraform
"""Each source of AWS credentials, their order and their renewal, against a mock on loopback."""
import contextlib
import hashlib
import json
import os
import pty
import unittest

import aws_mock
import s3_case
from s3_case import PRAVOC, PROGRAMS

ROLE = f"arn:aws:iam::{aws_mock.ACCOUNT}:role/"
SSO_ROLE = f"sso_account_id = {aws_mock.ACCOUNT}\nsso_role_name = Admin\n"
SSO_PORTAL = "sso_start_url = https://portal.invalid/start\nsso_region = eu-north-1\n"


class Credentials(s3_case.MockCase):
    def setUp(self):
        super().setUp()
        self.use(aws_mock.AwsMock())

    def keys_text(self, identity, lifetime=None):
        names = ("aws_access_key_id", "aws_secret_access_key", "aws_session_token")
        return "".join(f"{name} = {value}\n" for name, value in zip(names, self.mock.issue(identity, lifetime)))

    def check_identity(self, expected, **settings):
        self.init(**settings)
        self.mock.requests.clear()
        self.ok("plan")
        self.assertEqual({one.identity for one in self.requests("s3")}, {expected})

    def enable_instance(self):
        self.environment.update(AWS_EC2_METADATA_SERVICE_ENDPOINT=self.mock.url, AWS_EC2_METADATA_DISABLED="false")

    def cache_sso_token(self, key, **token):
        return self.write(f".aws/sso/cache/{hashlib.sha1(key.encode()).hexdigest()}.json", json.dumps(token))

    def test_order(self):
        self.refuses("found no AWS credentials")
        self.enable_instance()
        self.refuses("found no AWS credentials", skip_metadata_api_check=True)
        self.assertEqual(self.mock.requests, [])
        self.check_identity("instance:v2")
        self.environment.update(AWS_CONTAINER_CREDENTIALS_FULL_URI=self.mock.url + "/container",
                                AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=str(self.write("pod-token", "pod\n")))
        self.check_identity("container:pod")
        self.write(".aws/credentials", f"[default]\n{self.keys_text('default')}[dev]\n{self.keys_text('dev')}")
        self.check_identity("default")
        self.environment["AWS_PROFILE"] = "dev"
        self.check_identity("dev")
        self.environment.update(AWS_ROLE_ARN=ROLE + "ci", AWS_WEB_IDENTITY_TOKEN_FILE=str(self.write("jwt", "jwt\n")))
        self.check_identity("jwt>ci")
        self.export_keys("environment", 3600)
        self.check_identity("environment")
        self.assertEqual(self.requests("sts"), [])
        self.check_identity("default", profile="default")
        self.defaults.update(profile="default",
                             assume_role_with_web_identity={"role_arn": ROLE + "own", "web_identity_token": "given"})
        self.check_identity("given>own")
        access_key, secret_key, token = self.mock.issue("block", 3600)
        self.check_identity("block", access_key=access_key, secret_key=secret_key, token=token)

    def test_assume_role(self):
        self.export_keys("user")
        self.check_identity("user>state", sts_region="us-west-2", assume_role={
            "role_arn": ROLE + "state", "session_name": "ci", "external_id": "a&b=c", "duration": "1h30m",
            "policy": '{"Version": "2012-10-17"}', "policy_arns": ["arn:p"], "tags": {"team": "a b+c"},
            "transitive_tag_keys": ["team"], "source_identity": "me"})
        [call] = self.requests("sts")
        self.assertEqual(call.region, "us-west-2")
        self.assertEqual(call.form, {
            "Action": "AssumeRole", "Version": "2011-06-15", "RoleArn": ROLE + "state", "RoleSessionName": "ci",
            "ExternalId": "a&b=c", "DurationSeconds": "5400", "Policy": '{"Version": "2012-10-17"}',
            "PolicyArns.member.1.arn": "arn:p", "Tags.member.1.Key": "team", "Tags.member.1.Value": "a b+c",
            "TransitiveTagKeys.member.1": "team", "SourceIdentity": "me"})
        self.check_identity("user>older", role_arn=ROLE + "older", assume_role_duration_seconds=900)
        self.assertEqual(self.requests("sts")[0].form["DurationSeconds"], "900")
        self.refuses("between `15m` and `12h`", assume_role={"role_arn": ROLE + "state", "duration": "1m"})
        self.refuses("`assume_role.role_arn` is required", assume_role={"session_name": "ci"})

    def test_role_chains(self):
        self.enable_instance()
        self.write("keys", f"[base]\n{self.keys_text('user')}[own]\n{self.keys_text('self')}")
        roles = {"middle": "source_profile = base", "top": "source_profile = middle", "own": "source_profile = own",
                 "ec2": "credential_source = Ec2InstanceMetadata", "web": "web_identity_token_file = ~/jwt",
                 "a": "source_profile = b", "b": "source_profile = a", "lost": "source_profile = absent",
                 "mfa": "source_profile = base\nmfa_serial = arn:mfa"}
        self.write("jwt", "jwt")
        self.write("config", "".join(f"[profile {name}]\nrole_arn = {ROLE}{name}\n{source}\n"
                                     for name, source in roles.items()))
        self.defaults.update(shared_credentials_file="~/keys", shared_config_files=["$HOME/config"])
        self.check_identity("user>middle>top>last", profile="top", assume_role={"role_arn": ROLE + "last"})
        self.check_identity("self>own", profile="own")
        self.check_identity("instance:v2>ec2", profile="ec2")
        self.check_identity("jwt>web", profile="web")
        self.refuses("a -> b -> a", profile="a")
        self.refuses("`absent` is not defined", profile="lost")
        self.refuses("`typo` is not defined", profile="typo")
        self.refuses("has `mfa_serial`", profile="mfa")

    def test_region_and_endpoint_of_a_profile(self):
        self.environment.pop("AWS_ENDPOINT_URL")
        self.write(".aws/config", f"[default]\nregion = ap-south-1\nservices = local\n{self.keys_text('user')}"
                                  f"[services local]\ns3 =\n  endpoint_url = {self.mock.url}\n")
        # The proxy keeps the request on loopback, should the endpoint be missed.
        self.check_identity("user", region=None, https_proxy=self.mock.url)
        self.assertEqual({one.region for one in self.mock.requests}, {"ap-south-1"})

    def test_credential_process(self):
        self.write("my keys", json.dumps({"Version": 1, **self.mock.temporary("process", "SessionToken")}))
        self.write(".aws/config", '[default]\ncredential_process = cat "$HOME/my keys"\n'
                                  '[profile failing]\ncredential_process = cat "$HOME/my keys" >&2; exit 3\n'
                                  '[profile cut]\ncredential_process = head -c 150 "$HOME/my keys"\n')
        self.check_identity("process")
        self.refuses("exit code 3", profile="failing")
        self.refuses("did not print a JSON object", profile="cut")

    def test_role_is_renewed_without_the_first_login(self):
        self.environment.update(AWS_ROLE_ARN=ROLE + "ci", AWS_WEB_IDENTITY_TOKEN_FILE=str(self.write("jwt", "jwt")))
        self.mock.intercept = lambda request: setattr(self.mock, "lifetime", 3 if request.service else 3600)
        self.init(assume_role={"role_arn": ROLE + "state"})
        self.apply(command="rm ~/jwt; sleep 4")
        self.assertEqual(list(self.mock.objects), ["state"])

    def test_login_is_renewed_by_the_cli(self):
        def cached(identity, lifetime):
            keys = dict(zip(("accessKeyId", "secretAccessKey", "sessionToken"), self.mock.issue(identity, lifetime)))
            return json.dumps({"accessToken": keys | {"expiresAt": aws_mock.utc(lifetime)}})

        self.write(".aws/config", "[default]\nlogin_session = me\n")
        cache = self.write(f".aws/login/cache/{hashlib.sha256(b'me').hexdigest()}.json", cached("old", -5))
        self.write("bin/aws", f"#!/bin/sh\ncp ~/renewed {cache}\n").chmod(0o700)
        self.environment["PATH"] = f"{self.home}/bin:{self.environment['PATH']}"
        self.refuses("have expired")
        self.write("renewed", cached("new", 900))
        self.check_identity("new")

    def test_roots_share_a_process_unless_it_reads_their_files(self):
        self.configure()
        text = self.project.read("main.tf")
        self.project.remove("main.tf")
        for root in "abc":
            self.project.write({f"{root}/main.tf": text.replace('"state"', f'"{root}"'), f"{root}/keys": json.dumps(
                {"Version": 1, **self.mock.temporary(root, "SessionToken")})})
        for file, identities in (("~/work/a/keys", "aaa"), ("keys", "abc")):
            self.write(".aws/config", f"[default]\ncredential_process = echo >>~/runs; cat {file}\n")
            self.ok("init", "./...")
            runs = self.write("runs", "")
            self.mock.requests.clear()
            self.ok("plan", "./...")
            self.assertEqual(len(runs.read_text()), len(set(identities)))
            self.assertEqual({(one.key[0], one.identity) for one in self.requests("s3") if one.key},
                             set(zip("abc", identities)))

    def test_credential_process_prompts_at_a_terminal(self):
        self.write("keys", json.dumps({"Version": 1, **self.mock.temporary("process", "SessionToken")}))
        self.write(".aws/config", '[default]\ncredential_process = printf Code: >&2 && read -r code && '
                                  '[ "$code" = 123 ] && cat "$HOME/keys"\n')
        for program in PROGRAMS:
            with self.running(program):
                self.refuses("exit code 1" if program == PRAVOC else "credential_process: exit status 1")
                self.configure()
                self.mock.requests.clear()
                self.assertIn("Code:", self.init_at_a_terminal(program))
                self.assertEqual({one.identity for one in self.requests("s3")}, {"process"})

    def init_at_a_terminal(self, program):
        """Answers each prompt for a code, and returns what the terminal showed."""
        child, terminal = pty.fork()
        if child == 0:
            os.chdir(self.work)
            os.execve(program, [program, "init"], self.environment)
        shown = b""
        with contextlib.suppress(OSError), open(terminal, "r+b", buffering=0) as screen:
            while part := screen.read(4096):
                screen.write(b"123\n" * ((shown + part).count(b"Code:") - shown.count(b"Code:")))
                shown += part
        self.assertEqual(os.waitpid(child, 0)[1], 0, shown)
        return self.project.guard(shown.decode())

    def test_sso_without_a_session(self):
        self.write(".aws/config", f"[default]\n{SSO_PORTAL}{SSO_ROLE}")
        self.refuses("aws sso login --profile default")
        self.cache_sso_token("https://portal.invalid/start", accessToken="old", expiresAt="2020-01-01T00:00:00UTC")
        self.refuses("the SSO session has expired")
        self.cache_sso_token("https://portal.invalid/start", accessToken="valid", expiresAt=aws_mock.utc(3600))
        self.check_identity(f"sso:valid:{aws_mock.ACCOUNT}:Admin")

    def test_sso_token_is_refreshed(self):
        self.write(".aws/config", f"[default]\nsso_session = corp\n{SSO_ROLE}[sso-session corp]\n{SSO_PORTAL}")
        path = self.cache_sso_token("corp", accessToken="old", expiresAt=aws_mock.utc(-10), clientId="client",
                                    clientSecret="client-secret", refreshToken="first-refresh", other=[1])
        self.check_identity(f"sso:refreshed:{aws_mock.ACCOUNT}:Admin")
        cached = json.loads(path.read_text())
        self.assertEqual([cached[name] for name in ("accessToken", "refreshToken", "clientSecret", "other")],
                         ["refreshed", "second-refresh", "client-secret", [1]])
        self.assertGreater(cached["expiresAt"], aws_mock.utc(3000))

    def test_instance_without_tokens(self):
        self.enable_instance()
        self.mock.intercept = lambda request: (405, "", {}) if request.path == "/latest/api/token" else None
        self.check_identity("instance:v1")
        self.environment["AWS_EC2_METADATA_V1_DISABLED"] = "true"
        self.refuses("found no AWS credentials")

    def test_renewal_before_expiry(self):
        self.mock.lifetime = 4
        token = self.write("jwt", "first")
        self.init(assume_role_with_web_identity={"role_arn": ROLE + "ci", "web_identity_token_file": str(token)})
        self.mock.requests.clear()
        accepted = []
        self.mock.intercept = accepted.append
        self.apply(command=f"echo second > {token}; sleep 4.5")
        self.assertEqual(accepted, self.mock.requests)
        self.assertEqual([self.requests("s3")[at].identity for at in (0, -1)], ["first>ci", "second>ci"])

    def test_renewal_after_expired_token(self):
        keys = self.write(".aws/credentials", "[default]\n" + self.keys_text("before", 3600))
        login = self.write("login", "[default]\n" + self.keys_text("after", 3600))
        self.mock.intercept = lambda request: (
            aws_mock.error(400, "ExpiredToken") if request.identity == "before" and not login.exists() else None)
        self.init()
        self.apply(command=f"mv {login} {keys}")
        self.assertEqual(self.mock.requests[-1].identity, "after")
        self.assertEqual(list(self.mock.objects), ["state"])

    def test_expired_keys_are_reported_without_the_token(self):
        self.export_keys("user", -1)
        self.refuses("ExpiredToken (*** has expired)")

    def test_account_guards(self):
        self.export_keys("user")
        self.refuses("is not in `allowed_account_ids`", allowed_account_ids=["999999999999"])
        self.refuses("is in `forbidden_account_ids`", forbidden_account_ids=[aws_mock.ACCOUNT])
        self.assertEqual(self.requests("s3"), [])
        self.check_identity("user>state", allowed_account_ids=[aws_mock.ACCOUNT],
                            assume_role={"role_arn": ROLE + "state"})
        self.assertEqual([one.identity for one in self.requests("sts")], ["user", "user>state"])


if __name__ == "__main__":
    unittest.main()

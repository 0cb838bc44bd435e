#!/usr/bin/env python3
# ctest-labels: services
"""The key provider `aws_kms` against moto_server, in turns with OpenTofu."""
import json
import unittest
import urllib.request

import aws_server
from encrypted import STATE, Encrypted
from harness import peers


def create_key(url):
    request = urllib.request.Request(url, b"{}", {
        "X-Amz-Target": "TrentService.CreateKey", "Content-Type": "application/x-amz-json-1.1",
        "Authorization": "AWS4-HMAC-SHA256 Credential=test/20240101/us-east-1/kms/aws4_request, Signature=0"})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as response:
        return json.load(response)["KeyMetadata"]["KeyId"]


class AwsKms(Encrypted):
    def use_key(self, key, url):
        self.configure(f"""
            key_provider "aws_kms" "k" {{
              kms_key_id                  = "{key}"
              key_spec                    = "AES_256"
              region                      = "us-east-1"
              access_key                  = "test"
              secret_key                  = "PASSPHRASE-of-aws"
              skip_credentials_validation = true
              skip_requesting_account_id  = true
              endpoints {{ sts = "{url}" }}
            }}
            method "aes_gcm" "m" {{ keys = key_provider.aws_kms.k }}
            {STATE}""")

    def test_turns_and_a_missing_key(self):
        with aws_server.Server() as kms:
            self.environment |= {"AWS_ENDPOINT_URL": kms.url, "AWS_ENDPOINT_URL_KMS": kms.url}
            self.use_key("00000000-0000-0000-0000-000000000000", kms.url)
            result = self.refused("encryption-failed", "apply", "-auto-approve")
            self.assertNotIn("Creat", result.stdout)
            self.use_key(create_key(kms.url), kms.url)
            self.take_turns()


if __name__ == "__main__":
    peers.program("tofu")
    peers.program("moto_server")
    unittest.main()

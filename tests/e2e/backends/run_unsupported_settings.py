#!/usr/bin/env python3
"""Settings of later releases that pravoc lacks are refused by name, before any request."""
import unittest

from harness import ProjectCase, block


class UnsupportedSettings(ProjectCase):
    def setUp(self):
        super().setUp()
        self.environment |= {"HTTPS_PROXY": "http://127.0.0.1:1", "AWS_EC2_METADATA_DISABLED": "true",
                             "GOOGLE_OAUTH_ACCESS_TOKEN": "t", "PRAVO_DIALECT": "opentofu"}

    def test_azurerm(self):
        def write(*lines):
            self.write(block("terraform", block('backend "azurerm"', 'storage_account_name = "a"', 'key = "k"',
                                                'container_name = "c"', 'metadata_host = "127.0.0.1:1"',
                                                'access_key = "YQ=="', *lines)))

        for name in ("encryption_scope", "customer_provided_key", "ado_service_connection_id"):
            write(f'{name} = "hush"')
            self.fails_with(f"`{name}`", "init")
            write()
            self.assertNotIn("hush", self.fails_with(f"`{name}`", "init", f"-backend-config={name}=hush"))
        for name in ("ARM_ENCRYPTION_SCOPE", "ARM_CUSTOMER_PROVIDED_KEY"):
            self.assertNotIn("hush", self.fails_with(name, "init", **{name: "hush"}))

    def test_oci_modules(self):
        self.write('module "m" { source = "oci://localhost/m" }\n')
        self.project.says("init", "`oci://localhost/m`, is not supported", "`tofu init`", code=1)

    def test_key_providers(self):
        for kind, name in (("aws_kms", "encryption_context"), ("gcp_kms", "additional_authenticated_data"),
                           ("openbao", "associated_data")):
            self.write(block("terraform", block("encryption", f'key_provider "{kind}" "k" {{ {name} = "a" }}',
                                                f'method "aes_gcm" "m" {{ keys = key_provider.{kind}.k }}',
                                                "state { method = method.aes_gcm.m }")))
            self.fails_with(f"`{name}`", "plan")


if __name__ == "__main__":
    unittest.main()

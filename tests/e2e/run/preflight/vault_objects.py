"""The resources with which run_servers.py tries the catalogue for Vault. No address in them is ever contacted."""
import json

from server_catalogue import SECRET

NOWHERE = "127.0.0.1:1"
ENGINES = "alicloud aws consul database kubernetes kv ldap mongodbatlas nomad pki rabbitmq ssh terraform transit"
METHODS = "alicloud approle aws azure cert cf gcp github jwt kubernetes ldap oci okta"
DATA = json.dumps({"key": SECRET})
LDIF = "dn: cn=a\nchangetype: delete\n"
PARENTS = {
    "vault_mount": {kind: {"path": kind, "type": kind} for kind in ENGINES.split()},
    "vault_auth_backend": {kind: {"type": kind} for kind in METHODS.split()},
    "vault_identity_oidc_key": {"parent": {"name": "parent"}},
}


def objects(certificate, accessor, entity, group, method):
    """The last arguments are ids of an auth method, an entity, an external group and an MFA method."""
    directory = {"binddn": "cn=a", "bindpass": SECRET, "url": f"ldap://{NOWHERE}"}
    found = {
        "mount": {"path": "@", "type": "kv"},
        "ad_secret_backend": {"backend": "@", **directory},
        "aws_secret_backend": {"path": "@"},
        "azure_secret_backend": {"path": "@", "subscription_id": "a", "tenant_id": "a"},
        "consul_secret_backend": {"path": "@", "address": NOWHERE, "token": SECRET},
        "database_secrets_mount": {"path": "@"},
        "gcp_secret_backend": {"path": "@"},
        "kubernetes_secret_backend": {"path": "@", "kubernetes_host": f"https://{NOWHERE}"},
        "ldap_secret_backend": {"path": "@", **directory},
        "nomad_secret_backend": {"backend": "@", "address": f"http://{NOWHERE}", "token": SECRET},
        "rabbitmq_secret_backend": {"path": "@", "connection_uri": f"http://{NOWHERE}", "username": "a",
                                    "password": SECRET, "verify_connection": False},
        "terraform_cloud_secret_backend": {"backend": "@", "address": f"http://{NOWHERE}", "token": SECRET},
        "auth_backend": {"path": "@", "type": "userpass"},
        "gcp_auth_backend": {"path": "@"},
        "github_auth_backend": {"path": "@", "organization": "a", "organization_id": 1,
                                "base_url": f"http://{NOWHERE}/"},
        "jwt_auth_backend": {"path": "@", "jwt_validation_pubkeys": [certificate]},
        "ldap_auth_backend": {"path": "@", "url": f"ldap://{NOWHERE}"},
        "oci_auth_backend": {"path": "@", "home_tenancy_id": "a"},
        "okta_auth_backend": {"path": "@", "organization": "a"},
        "audit": {"path": "@", "type": "file", "options": {"file_path": "discard"}},
        "policy": {"name": "@", "policy": 'path "a" { capabilities = ["read"] }'},
        "password_policy": {"name": "@", "policy": 'length = 8\nrule "charset" { charset = "abcdefgh" }'},
        "quota_rate_limit": {"name": "@", "path": "transit/", "rate": 1000},
        "generic_secret": {"path": "kv/@", "data_json": DATA},
        "kv_secret": {"path": "kv/@", "data_json": DATA},
        "kv_secret_v2": {"mount": "secret", "name": "@", "data_json": DATA},
        "transit_secret_backend_key": {"backend": "transit", "name": "@"},
        "ssh_secret_backend_ca": {"backend": "ssh", "generate_signing_key": True, "key_type": "ed25519"},
        "alicloud_secret_backend_role": {"mount": "alicloud", "name": "@", "role_arn": "acs:ram::1:role/a"},
        "aws_secret_backend_role": {"backend": "aws", "name": "@", "credential_type": "assumed_role",
                                    "role_arns": ["arn:aws:iam::123456789012:role/a"]},
        "consul_secret_backend_role": {"backend": "consul", "name": "@", "consul_policies": ["a"]},
        "database_secret_backend_connection": {"backend": "database", "name": "@", "verify_connection": False,
                                               "postgresql": {"connection_url": f"postgres://{NOWHERE}/a"}},
        "database_secret_backend_role": {"backend": "database", "name": "@", "db_name": "a",
                                         "creation_statements": ["SELECT 1"]},
        "kubernetes_secret_backend_role": {"backend": "kubernetes", "name": "@", "service_account_name": "a",
                                           "allowed_kubernetes_namespaces": ["a"]},
        "ldap_secret_backend_dynamic_role": {"mount": "ldap", "role_name": "@", "creation_ldif": LDIF,
                                             "deletion_ldif": LDIF},
        "mongodbatlas_secret_role": {"mount": "mongodbatlas", "name": "@", "roles": ["ORG_MEMBER"],
                                     "organization_id": "a"},
        "nomad_secret_role": {"backend": "nomad", "role": "@", "policies": ["a"]},
        "pki_secret_backend_role": {"backend": "pki", "name": "@"},
        "rabbitmq_secret_backend_role": {"backend": "rabbitmq", "name": "@", "tags": "a"},
        "ssh_secret_backend_role": {"backend": "ssh", "name": "@", "key_type": "otp", "default_user": "a"},
        "terraform_cloud_secret_role": {"backend": "terraform", "name": "@", "user_id": "a"},
        "alicloud_auth_backend_role": {"role": "@", "arn": "acs:ram::1:role/@"},
        "approle_auth_backend_role": {"role_name": "@"},
        "aws_auth_backend_cert": {"cert_name": "@", "aws_public_cert": certificate},
        "aws_auth_backend_role": {"role": "@", "auth_type": "ec2", "bound_account_ids": ["123456789012"]},
        "aws_auth_backend_sts_role": {"account_id": "@", "sts_role": "arn:aws:iam::123456789012:role/a"},
        "azure_auth_backend_role": {"role": "@", "bound_service_principal_ids": ["a"]},
        "cert_auth_backend_role": {"name": "@", "certificate": certificate},
        "cf_auth_backend_role": {"mount": "cf", "name": "@"},
        "gcp_auth_backend_role": {"role": "@", "type": "iam", "bound_service_accounts": ["*"]},
        "github_team": {"team": "@", "policies": ["a"]},
        "github_user": {"user": "@", "policies": ["a"]},
        "jwt_auth_backend_role": {"role_name": "@", "role_type": "jwt", "user_claim": "a", "bound_audiences": ["a"]},
        "kubernetes_auth_backend_role": {"role_name": "@", "bound_service_account_names": ["a"],
                                         "bound_service_account_namespaces": ["a"]},
        "ldap_auth_backend_group": {"groupname": "@", "policies": ["a"]},
        "ldap_auth_backend_user": {"username": "@", "policies": ["a"]},
        "oci_auth_backend_role": {"name": "@", "ocid_list": ["a"]},
        "okta_auth_backend_group": {"path": "okta", "group_name": "@", "policies": ["a"]},
        "okta_auth_backend_user": {"path": "okta", "username": "@", "policies": ["a"]},
        "token_auth_backend_role": {"role_name": "@"},
        "identity_entity": {"name": "@"},
        "identity_group": {"name": "@"},
        "identity_entity_alias": {"name": "@", "mount_accessor": accessor, "canonical_id": entity},
        "identity_group_alias": {"name": "@", "mount_accessor": accessor, "canonical_id": group},
        "identity_mfa_login_enforcement": {"name": "@", "mfa_method_ids": [method], "identity_entity_ids": [entity]},
        "identity_oidc_key": {"name": "@"},
        "identity_oidc_role": {"name": "@", "key": "parent"},
        **{f"identity_oidc_{kind}": {"name": "@"} for kind in ("assignment", "client", "provider", "scope")},
    }
    return {f"vault_{kind}": arguments for kind, arguments in found.items()}

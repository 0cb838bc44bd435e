# What blocks a destroy with hashicorp/vault 5.
# tests/e2e/run/preflight/vault_changes.py has the changes that try them.

must_allow_destroy "vault-key-protection" {
  targets   = ["vault_transit_secret_backend_key.deletion_allowed"]
  condition = value
}

must_allow_destroy "vault-enterprise-protection" {
  targets   = ["vault_keymgmt_key.deletion_allowed", "vault_transform_transformation.deletion_allowed"]
  severity  = "warning"
  condition = value
}

must_be_unused "vault-oidc-key-in-use" {
  targets  = ["vault_identity_oidc_key.name"]
  used_by  = ["vault_identity_oidc_client.key", "vault_identity_oidc_role.key"]
  severity = "warning"
}

must_be_unused "vault-oidc-assignment-in-use" {
  targets  = ["vault_identity_oidc_assignment.name"]
  used_by  = ["vault_identity_oidc_client.assignments"]
  severity = "warning"
}

must_be_unused "vault-oidc-scope-in-use" {
  targets  = ["vault_identity_oidc_scope.name"]
  used_by  = ["vault_identity_oidc_provider.scopes_supported"]
  severity = "warning"
}

must_be_unused "vault-mfa-method-in-use" {
  targets = [
    "vault_identity_mfa_duo.method_id",
    "vault_identity_mfa_okta.method_id",
    "vault_identity_mfa_pingid.method_id",
    "vault_identity_mfa_totp.method_id",
  ]
  used_by  = ["vault_identity_mfa_login_enforcement.mfa_method_ids"]
  severity = "warning"
}

# These destroys succeed, and delete objects that the plan shows as kept.

must_be_unused "vault-mount-in-use" {
  targets = [
    "vault_ad_secret_backend.backend",
    "vault_aws_secret_backend.path",
    "vault_azure_secret_backend.path",
    "vault_consul_secret_backend.path",
    "vault_database_secrets_mount.path",
    "vault_gcp_secret_backend.path",
    "vault_kmip_secret_backend.path",
    "vault_kubernetes_secret_backend.path",
    "vault_ldap_secret_backend.path",
    "vault_mount.path",
    "vault_nomad_secret_backend.backend",
    "vault_rabbitmq_secret_backend.path",
    "vault_terraform_cloud_secret_backend.backend",
  ]
  used_by = [
    "vault_aws_secret_backend_role.backend",
    "vault_consul_secret_backend_role.backend",
    "vault_database_secret_backend_connection.backend",
    "vault_database_secret_backend_role.backend",
    "vault_kubernetes_secret_backend_role.backend",
    "vault_kv_secret_v2.mount",
    "vault_pki_secret_backend_role.backend",
    "vault_pki_secret_backend_root_cert.backend",
    "vault_rabbitmq_secret_backend_role.backend",
    "vault_ssh_secret_backend_ca.backend",
    "vault_ssh_secret_backend_role.backend",
    "vault_transit_secret_backend_key.backend",
  ]
  severity = "warning"
  key      = trim(value, "/")
  cascades = true
}

must_be_unused "vault-auth-method-in-use" {
  targets = [
    "vault_auth_backend.path",
    "vault_gcp_auth_backend.path",
    "vault_github_auth_backend.path",
    "vault_jwt_auth_backend.path",
    "vault_ldap_auth_backend.path",
    "vault_oci_auth_backend.path",
    "vault_okta_auth_backend.path",
    "vault_saml_auth_backend.path",
  ]
  used_by = [
    "vault_approle_auth_backend_role.backend",
    "vault_aws_auth_backend_role.backend",
    "vault_azure_auth_backend_role.backend",
    "vault_cert_auth_backend_role.backend",
    "vault_gcp_auth_backend_role.backend",
    "vault_github_team.backend",
    "vault_github_user.backend",
    "vault_jwt_auth_backend_role.backend",
    "vault_kubernetes_auth_backend_role.backend",
    "vault_ldap_auth_backend_group.backend",
    "vault_ldap_auth_backend_user.backend",
  ]
  severity = "warning"
  key      = trim(value, "/")
  cascades = true
}

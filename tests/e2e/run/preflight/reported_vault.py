"""Changes to Vault for run_reported_soak.py."""
import servers
from harness import block
from reported_change import NO_REPORT, Change, resource

PROVIDER = "https://github.com/hashicorp/terraform-provider-vault/"
VAULT = "https://github.com/hashicorp/vault/"


def start():
    return servers.Vault()


def connect(server):
    return block('provider "vault"', "max_retries = 0", "max_retries_ccc = 0"), server.variables()


def mounted(kind):
    return lambda server, name: server.call("POST", f"sys/mounts/{name}", {"type": kind})


def enabled(kind):
    return lambda server, name: server.call("POST", f"sys/auth/{name}", {"type": kind})


def logged_in(server, name):
    """A first login makes an entity and its alias."""
    server.call("POST", f"auth/{name}/users/ada", {"password": "example"})
    server.call("POST", f"auth/{name}/login/ada", {"password": "example"})


def mount(path, kind="kv", label="this"):
    return resource(f"vault_mount.{label}", path=path, type=kind)


def key(**settings):
    return resource("vault_transit_secret_backend_key", "backend = vault_mount.this.path", name="@", **settings)


def alias(method):
    return resource("vault_identity_entity", name="@") + resource(
        "vault_identity_entity_alias", f"mount_accessor = vault_auth_backend.{method}.accessor",
        "canonical_id = vault_identity_entity.this.id", name="ada")


USERPASS = resource("vault_auth_backend", type="userpass", path="@")
LDAP = resource("vault_ldap_auth_backend", path="@", url="ldap://127.0.0.1", binddn="cn=vault", bindpass="example")
APPROLE = resource("vault_approle_auth_backend_role", backend="@", role_name="build", token_policies=["not-written"])

CHANGES = [
    Change("mount-taken", PROVIDER + "issues/1255", outside=mounted("database"), after=mount("@", "database"),
           failure="already in use"),
    Change("ldap-path-taken", PROVIDER + "issues/1004", outside=enabled("ldap"), after=LDAP, failure="already in use"),
    Change("mount-inside-mount", VAULT + "issues/6216", kept=mount("@"), after=mount("@/test/pki", "pki", "inner"),
           failure="already in use"),
    Change("mount-moved-onto-taken", NO_REPORT, before=mount("@-old"), outside=mounted("kv"), after=mount("@"),
           failure="already in use"),
    Change("alias-taken", PROVIDER + "pull/1693", kept=USERPASS, outside=logged_in, after=alias("this"),
           failure="already exists"),
    Change("key-not-deletable", "https://github.com/hashicorp/vault-guides/pull/270",
           before=mount("@", "transit") + key(), failure="deletion is not allowed"),
    Change("role-without-engine", PROVIDER + "pull/91", failure="no handler for route",
           after=resource("vault_consul_secret_backend_role", backend="@", name="web", consul_policies=["web"])),
    # The report is about App ID, which AppRole has replaced.
    Change("role-without-method", VAULT + "issues/1436", after=APPROLE, failure="no handler for route"),

    Change("mounts-side-by-side", VAULT + "issues/22031", kept=mount("@/pki", "pki"),
           after=mount("@/pki-issuing", "pki", "second")),
    Change("method-named-as-mount", NO_REPORT, outside=mounted("kv"), after=LDAP),
    Change("mount-replaced-below-itself", NO_REPORT, before=mount("@"), after=mount("@/keys", "transit")),
    Change("mount-moved-with-new-key", VAULT + "pull/14314", before=mount("@-old", "transit"),
           after=mount("@", "transit") + key()),
    Change("alias-on-second-method", PROVIDER + "pull/1693", outside=logged_in, after=alias("second"),
           kept=USERPASS + resource("vault_auth_backend.second", type="userpass", path="@-2")),
    Change("key-deletable", VAULT + "issues/4490", before=mount("@", "transit") + key(deletion_allowed=True)),
    Change("engine-named-by-literal", "https://github.com/hashicorp/vault-guides/pull/270",
           after=mount("@", "transit") + resource("vault_transit_secret_backend_key", "depends_on = [vault_mount.this]",
                                                  backend="@", name="@")),
    Change("role-on-unmanaged-method", PROVIDER + "issues/1247", outside=enabled("approle"), after=APPROLE),
]

#!/usr/bin/env python3
# ctest-labels: terraform
"""The real postgresql and consul providers log in with a credential that a real Vault issues for each run.

Their servers refuse a client without one. No credential may be in a state, a plan, a temporary file or any output.
"""
import pathlib

import servers
from harness import require
from real_project import RealProject
from waiting import wait_until

HERE = pathlib.Path(__file__).resolve().parent


def life_cycle(project, existing, issued):
    """existing() lists the server's objects, issued() the secrets that Vault has made so far."""
    known = set()

    def step(*arguments, leaves):
        project.run(*arguments)
        require(f"{arguments} leaves {leaves}", existing() == leaves, existing())
        require(f"{arguments} gets a new credential", set(issued()) - known)
        known.update(issued())

    both, one = '-var=names=["blue","red"]', '-var=names=["red"]'
    project.run("init")
    project.run("validate")
    step("plan", "-out=saved.plan", both, leaves=[])
    project.run("show", "-json", "saved.plan")
    step("apply", "saved.plan", leaves=["team_blue", "team_red"])
    step("plan", "-detailed-exitcode", "-json", both, leaves=["team_blue", "team_red"])
    project.run("show", "-json")
    step("apply", "-auto-approve", one, leaves=["team_red"])
    step("destroy", "-auto-approve", one, leaves=[])
    require("the state is empty", project.run("state", "list").stdout == "")

    for place in ("work/saved.plan", "work/terraform.tfstate", "the output"):
        require(f"the search reads {place}", any(found.startswith(place) for found in project.places_of("team_red")))
    for secret in (*known, project.environment["VAULT_TOKEN"]):
        require("no secret is stored or shown", not project.places_of(secret), project.places_of(secret))


def logins_end_with_their_token(vault, project, logins):
    earlier = logins()
    token = vault.call("POST", "auth/token/create", {"ttl": "1h"})["auth"]["client_token"]
    errors = project.run("apply", "-auto-approve", '-var=names=["red"]', VAULT_TOKEN=token).stderr
    require("one note says that the logins stay valid", errors.count("[login-stays-valid]") == 1, errors)
    require("and they do", logins() - earlier)
    vault.call("POST", "auth/token/revoke", {"token": token})
    wait_until(lambda: not logins() - earlier, "the revocation of the token has ended them")


def postgresql(vault):
    with RealProject(HERE / "postgresql", "vault", "postgresql") as project, servers.PostgreSQL() as database:
        database.query("CREATE TABLE issued (password text)")
        vault.call("POST", "sys/mounts/database", {"type": "database"})
        vault.call("POST", "database/config/main", {
            "plugin_name": "postgresql-database-plugin", "allowed_roles": "deploy",
            "connection_url": "postgresql://{{username}}:{{password}}@"
                              f"{servers.HOST}:{database.port}/postgres?sslmode=disable",
            "username": database.user, "password": database.password})
        vault.call("POST", "database/roles/deploy", {"db_name": "main", "creation_statements": [
            """CREATE ROLE "{{name}}" SUPERUSER LOGIN PASSWORD '{{password}}'""",
            "INSERT INTO issued VALUES ('{{password}}')"]})
        project.environment.update(vault.variables(), TF_VAR_port=str(database.port))
        life_cycle(project,
                   existing=lambda: database.query("SELECT rolname FROM pg_roles WHERE rolname ~ '^team_' ORDER BY 1"),
                   issued=lambda: database.query("SELECT password FROM issued"))
        logins_end_with_their_token(vault, project, lambda: set(database.query(
            "SELECT rolname FROM pg_roles WHERE rolname ~ '^v-'")))


def consul(vault):
    with RealProject(HERE / "consul", "vault", "consul") as project, servers.Consul(acl=True) as agent:
        agent.call("PUT", "acl/policy", {"Name": "deploy", "Rules": 'key_prefix "team_" { policy = "write" }\n'
                                                                    'agent_prefix "" { policy = "read" }'})
        vault.call("POST", "sys/mounts/consul", {"type": "consul"})
        vault.call("POST", "consul/config/access", {"address": agent.address, "token": agent.token})
        vault.call("POST", "consul/roles/deploy", {"consul_policies": ["deploy"]})
        project.environment.update(vault.variables(), TF_VAR_address=agent.address)
        life_cycle(project,
                   existing=lambda: [key.split("/")[0] for key in agent.call("GET", "kv/team_?keys") or []],
                   issued=lambda: [agent.call("GET", f"acl/token/{token['AccessorID']}")["SecretID"]
                                   for token in agent.call("GET", "acl/tokens") if "Vault" in token["Description"]])


if __name__ == "__main__":
    with servers.Vault() as server:
        for test in (postgresql, consul):
            test(server)
            print(f"ok {test.__name__}")

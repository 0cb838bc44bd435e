#!/usr/bin/env python3
# ctest-labels: services
"""A provider's token passes through a resource that the run replaces, and the old token is revoked already.

The run also destroys an object of that provider, which works only with the new token.
"""
import pathlib

import servers
from harness import require
from real_project import RealProject

HERE = pathlib.Path(__file__).resolve().parent


def main():
    with RealProject(HERE / "rotation", "vault", "local") as project, servers.Vault() as vault:
        def teams():
            return [name for name in ("blue", "red") if vault.call("GET", f"sys/policies/acl/{name}")]

        old, new = (vault.call("POST", "auth/token/create", {})["auth"]["client_token"] for _ in range(2))
        # While the new token is unknown, the plan refreshes with the one in the environment.
        project.environment.update(vault.variables(), TF_VAR_token=old, TF_VAR_teams='["blue","red"]')
        project.run("init")
        project.apply()
        require("both policies are created", teams() == ["blue", "red"], teams())

        vault.call("POST", "auth/token/revoke", {"token": old})
        project.environment.update(TF_VAR_token=new, TF_VAR_teams='["red"]')
        project.apply()
        require("one policy is destroyed", teams() == ["red"], teams())
        project.run("plan", "-detailed-exitcode")
        project.run("destroy", "-auto-approve")
        require("no policy is left", teams() == [], teams())


if __name__ == "__main__":
    main()

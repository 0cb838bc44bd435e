#!/usr/bin/env python3
# ctest-labels: soak
"""The migration of `secret-in-state` updates a Kubernetes secret in place, with the real provider and API server."""
import base64
import tempfile

import servers
from harness import require
from on_moto import planned
from projects import Sources
from real_project import RealProject

SECRET = '''variable "user" {}

variable "pw" {
  sensitive = true
}

resource "kubernetes_secret_v1" "s" {
  metadata {
    name = "s"
  }
  data = { user = var.user, password = var.pw }
}
'''

with servers.Etcd() as etcd, servers.Kubernetes(etcd) as server, tempfile.TemporaryDirectory() as source, \
        RealProject(source, "kubernetes") as project:
    def held():
        data = server.call("GET", "/api/v1/namespaces/default/secrets/s")["data"]
        return {key: base64.b64decode(value).decode() for key, value in data.items()}

    project.environment |= {"KUBE_HOST": server.url, "KUBE_TOKEN": server.token, "KUBE_INSECURE": "true",
                            "TF_VAR_user": "one", "TF_VAR_pw": "first-canary"}
    project.write(SECRET)
    project.run("init")
    project.apply()
    # The installed release updates a secret with `data_wo` but cannot create one, so its lock file would stop the fix.
    unlocked = Sources(source, {"main.tf": SECRET})
    unlocked.check("-fix=secret-in-state")
    project.write(unlocked.read("main.tf"))
    require("it is updated", [change["actions"] for change in planned(project).values()] == [["update"]])
    project.run("apply", "plan")
    require("it has the same data", held() == {"user": "one", "password": "first-canary"} and not planned(project))
    project.apply(TF_VAR_user="two", TF_VAR_pw="second-canary")
    require("a change of another input writes it", held() == {"user": "two", "password": "second-canary"}, held())
    require("the state keeps the old data only, as the caveat says",
            "first-canary" in project.state_text() and not project.places_of("second-canary"))

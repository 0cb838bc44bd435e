#!/usr/bin/env python3
# ctest-labels: core services
"""`plan DIR/...`, and the check of a saved plan's upstream outputs, on remote backends."""
import json
import pathlib
import sys

import fixture_http
import fixture_pg
import fixture_s3
from harness import expect_equal, main, peers
from reading import Root, data, state


def configuration(server, name, version, upstream=None):
    settings = "".join(f"{key} = {json.dumps(value)}\n" for key, value in server.settings(name).items())
    trigger = f"data.terraform_remote_state.{upstream}.outputs.id" if upstream else "0"
    return (f'terraform {{\nbackend "{server.name}" {{\n{settings}}}\n}}\n'
            + (data(upstream, server) if upstream else "")
            + f'resource "terraform_data" "r" {{ triggers_replace = [{version}, {trigger}] }}\n'
            + 'output "id" { value = terraform_data.r.id }\n')


def check_chain(estate, server):
    def statuses():
        return {r["directory"]: r["status"] for r in json.loads(estate.run("plan", "-json", "./...").stdout)["roots"]}

    for name, upstream in (("net", None), ("app", "net"), ("other", None)):
        estate.write(f"{name}/main.tf", configuration(server, name, 1, upstream))
        estate.says(f"-chdir={name} init")
    expect_equal(f"{server.name}: before the first apply", set(statuses().values()), {"changes"})
    for name in ("net", "app", "other"):
        estate.says(f"-chdir={name} apply -auto-approve")
    expect_equal(f"{server.name}: after it", set(statuses().values()), {"unchanged"})
    estate.write("net/main.tf", configuration(server, "net", 2))
    expect_equal(f"{server.name}: a replacement", statuses(),
                 {"net": "changes", "app": "changes", "other": "unchanged"})
    estate.says("-chdir=app plan -out=saved -replace=terraform_data.r")
    estate.says("-chdir=net apply -auto-approve")
    estate.says("-chdir=app apply -allow-deferral saved", "upstream-changed", code=1)
    estate.says("-chdir=app plan -out=saved")
    estate.says("-chdir=app apply saved", "1 added")


def check_module_instances(root, server):
    """No plan stores the address of an http backend, so it is evaluated again for each instance."""
    config = json.dumps(server.settings("NAME"), indent=2).replace("NAME", "${var.prefix}${each.key}")
    root.write("m/main.tf", 'variable "prefix" {}\ndata "terraform_remote_state" "s" {\nfor_each = toset(["x", "y"])\n'
               f'backend = "http"\nconfig = {config}\n}}\nresource "terraform_data" "r" {{\n'
               'for_each = toset(["x", "y"])\ninput = data.terraform_remote_state.s[each.key].outputs.id\n}\n')
    root.write("main.tf", 'module "m" {\nsource = "./m"\nfor_each = toset(["a", "b"])\nprefix = each.key\n}\n')
    for name in ("ax", "ay", "bx", "by"):
        server.store(name, state(id=name))
    root.says("init")
    root.says("plan -out=saved")
    server.store("by", state(id="new"))
    text = root.says("apply -allow-deferral saved", 'module.m["b"].data.terraform_remote_state.s["y"]', code=1)
    expect_equal("one state has changed", text.count("[upstream-"), 1)
    server.store("by", state(id="by"))
    root.says("apply saved", "4 added")
    root.expect_no_secrets()


def check_all(temporary):
    for module in (fixture_http, *(fixture_s3, fixture_pg) * peers.enabled("services")):
        with module.Fixture() as server:
            check_chain(Root(pathlib.Path(temporary, server.name), server), server)
    with fixture_http.Fixture() as server:
        check_module_instances(Root(pathlib.Path(temporary, "modules"), server), server)


if __name__ == "__main__":
    sys.exit(main(check_all))

#!/usr/bin/env python3
# ctest-labels: core services
# ctest-timeout: 600
"""terraform_remote_state and #RemoteOutputs on remote backends: what they read, how often, and what they keep."""
import json
import pathlib
import sys
import threading

import fixture_http
import fixture_pg
import fixture_s3
from harness import expect, main, peers
from reading import Root, data, output, state

SPECIFICATION = 'package estate\n\nimport "pravo.dev/pravo"\n\n'
PUBLISHER = SPECIFICATION + """"api-url": pravo.#Output & {value: "https://a.test"}
site: zones: pravo.#Output & {value: ["a", "b"]}
key: pravo.#Output & {value: "hunter2", sensitive: true}
"""
ENCRYPTION = """key_provider "pbkdf2" "k" {
  passphrase = "%s"
  iterations = 200000
}
method "aes_gcm" "m" {
  keys = key_provider.pbkdf2.k
}
"""


def fetches(server):
    """The paths that were requested since the last call."""
    requests, server.requests = server.requests, []
    expect("a read takes no lock and writes nothing", all(r.method == "GET" for r in requests), str(requests))
    return sorted(request.path for request in requests)


def check_outputs(root, server):
    server.store("net", state(cidr="10.0.0.0/16", password="hunter2"))
    text = data("net", server, extra='defaults = { cidr = "none", ipv6 = false }') + output("net", "outputs")
    expected = {"cidr": "10.0.0.0/16", "ipv6": False, "password": "hunter2"}
    if server.has_workspaces:
        server.store("net", state(cidr="10.9.0.0/16"), "staging")
        text += data("staging", server, "net", 'workspace = "staging"') + output("staging", "outputs.cidr")
    root.write("main.tf", text)
    root.says("apply -auto-approve")
    root.expect_output("net", expected)
    if server.has_workspaces:
        root.expect_output("staging", "10.9.0.0/16")
    root.expect_no_secrets()
    root.says("destroy -auto-approve")
    root.write("main.tf", data("net", server, extra='workspace = "other"\ndefaults = { cidr = "none" }'))
    root.says("plan", "`workspace`", "remote state not found" if server.has_workspaces else "no workspaces", code=1)
    root.write("main.tf", data("absent", server, extra='defaults = { cidr = "none" }'))
    root.says("plan", "remote state not found", code=1)


def check_specifications(root, server):
    publisher = Root(root.path / "publisher", server)
    publisher.write("main.cue", PUBLISHER)
    publisher.says("apply -auto-approve")
    document = publisher.run("state", "pull").stdout.encode()
    server.store("spec", document)
    server.store("cut", document[:document.index(b"-- transactions")])
    server.store("net", state(cidr="10.0.0.0/16", password="hunter2"))

    def remote(name):
        return json.dumps({"backend": server.name, "config": server.settings(name)})

    def reader(**states):
        return SPECIFICATION + "".join(f"_{name}: {text}\n{name}_root: pravo.#RemoteOutputs & {{state: _{name}}}\n"
                                       f"{name}: pravo.#Output & {{value: {name}_root.outputs}}\n"
                                       for name, text in states.items())

    root.write("main.cue", reader(near='{path: "publisher/pravo.state"}', far=remote("spec"), net=remote("net")))
    root.says("plan -out=saved")
    root.says("apply saved")
    for name in ("near", "far"):
        root.expect_output(name, {"api-url": "https://a.test", "site.zones": ["a", "b"]})
    root.expect_output("net", {"cidr": "10.0.0.0/16"})
    root.expect_no_secrets()
    expect("sensitive outputs are withheld", not root.holders("hunter2", "saved", "pravo.state"), "")
    root.says("plan -detailed-exitcode")
    root.write("main.cue", reader(cut=remote("cut")))
    root.says("plan", "cannot read the remote state", code=1)


def check_specification_mistakes(root, server):
    login = "postgres://ci:opensesame@127.0.0.1/states"
    server.secrets.append("opensesame")
    for text, message in [("{}", "spec-invalid-object"), ('{path: "a", backend: "http"}', "spec-invalid-object"),
                          ('{backend: "oss"}', "backend `oss` is not available"),
                          (f'{{backend: "pg", config: {{conn_str: "{login}", schema: "x"}}}}', "no argument `schema`")]:
        root.write("main.cue", SPECIFICATION + f"base: pravo.#RemoteOutputs & {{state: {text}}}\n")
        root.says("plan", message, code=1)


def check_one_fetch(root, server):
    for name in "ab":
        server.store(name, state(x=name))
    root.write("module/main.tf", data("a", server, extra="count = 3") + output("a", "outputs.x", "[2]"))
    root.write("main.tf", data("a", server, extra='workspace = "default"') + data("b", server) + """
module "m" {
  source = "./module"
  count  = 4
}
output "all" { value = module.m[*].a }
""")
    root.says("init")
    root.says("validate")
    expect("`init` and `validate` make no request", fetches(server) == [], "")
    for command, expected in [("plan -out=saved", ["/a", "/b"]), ("apply saved", []),
                              ("apply -auto-approve -parallelism=1", ["/a", "/b"])]:
        root.says(command)
        found = fetches(server)
        expect(f"`{command}` fetches {expected}", found == expected, str(found))
    root.expect_output("all", ["a"] * 4)


def check_concurrency(root, server):
    parallelism, count = 3, 6
    barrier, mutex, serve = threading.Barrier(parallelism, timeout=60), threading.Lock(), server.handle
    running = []
    most = 0

    def handle(request):
        nonlocal most
        with mutex:
            running.append(request)
            most = max(most, len(running))
        try:
            barrier.wait()
        except threading.BrokenBarrierError:
            return 400, b"", {}
        finally:
            with mutex:
                running.remove(request)
        return serve(request)

    for i in range(count):
        server.store(f"s{i}", state(x="x"))
    root.write("main.tf", "".join(data(f"s{i}", server) for i in range(count)))
    server.handle = handle
    root.says(f"plan -parallelism={parallelism}")
    expect(f"{parallelism} reads run at once", most == parallelism and not barrier.broken, str(most))


def check_deferred_reads(root, server):
    """The server answers with the file that the provisioners write."""
    root.write("now", "planned")
    server.intercept = lambda request: (200, state(x=(root.path / "now").read_text()), {})
    text = data("early", server, "net") + output("early", "outputs.x")
    for name, after in [("first", "early"), ("second", "first")]:
        text += f"""resource "terraform_data" "{name}" {{
  depends_on = [data.terraform_remote_state.{after}]
  provisioner "local-exec" {{ command = "printf {name} > now" }}
}}
""" + data(name, server, "net", f"count = 3\ndepends_on = [terraform_data.{name}]") + output(name, "outputs.x", "[1]")
    root.write("main.tf", text)
    root.says("plan -out=saved", "will be read during apply")
    root.says("show -json saved")
    fetches(server)
    root.says("apply -auto-approve")
    for name, expected in [("early", "planned"), ("first", "first"), ("second", "second")]:
        root.expect_output(name, expected)
    found = fetches(server)
    expect("one fetch for the plan, and one after each change", found == ["/net"] * 3, str(found))
    root.expect_no_secrets()


def check_failures(root, server):
    whole = state(x="x")
    settings = {**server.settings("net"), "retry_max": 1, "retry_wait_min": 0, "retry_wait_max": 0}
    root.write("main.tf", data("net", server, extra='count = 3\ndefaults = { x = "none" }', settings=settings))
    echo = server.password.encode()
    cut = {"Content-Length": len(whole), "Connection": "close"}
    for answer, requests in [((403, echo, {}), 1), ((503, echo, {}), 2), ((200, whole[:-9], cut), 2),
                             ((200, whole[:-9], {}), 1), ((200, echo, {}), 1), ((200, b"{}", {}), 1),
                             ((200, b"-- meta.cue --\n", {}), 1)]:
        server.intercept = lambda request, answer=answer: answer
        root.says("plan", "cannot read the remote state", code=1)
        found = fetches(server)
        expect(f"{answer[:2]} takes {requests} requests", len(found) == requests, str(found))
    server.intercept = lambda request: (200, b"", {})
    root.says("plan", "remote state not found", code=1)
    answers = [(200, whole, {}), (503, b"", {})]
    server.intercept = lambda request: answers.pop()
    root.says("plan")


def check_settings(root, server):
    later = 'resource "terraform_data" "a" {}\n'
    for backend, config, messages in [("http", f'{{ pasword = "{server.password}" }}', ["`config`", "`password`?"]),
                                      ("http", "{ retry_max = [] }", ["`config`", "`retry_max`"]),
                                      ("oss", f'{{ token = "{server.password}" }}',
                                       ["backend `oss` is not available"])]:
        for extra in ("", "depends_on = [terraform_data.a]"):
            root.write("main.tf", f'{later}data "terraform_remote_state" "a" {{\nbackend = "{backend}"\n'
                                  f'config = (\n{config}\n)\n{extra}\n}}\n')
            for command in ("validate", "plan"):
                root.says(command, *messages, code=1)
    root.write("main.tf", data("a", server, settings={}))
    root.says("validate")
    root.says("plan", "`config`", "`address` is required", code=1)
    expect("wrong settings lead to no request", fetches(server) == [], "")
    server.store("a", state(x="x"))
    root.says("plan", **{f"TF_HTTP_{name.upper()}": value for name, value in server.settings("a").items()})


def check_excerpts(root, server):
    arguments = {"backend": "http", "config": {"pasword": server.password}}
    root.write("json/main.tf.json", json.dumps({"data": {"terraform_remote_state": {"a": arguments}}}))
    scoped = data("a", server, settings=arguments["config"]).replace("{\n  ", "{")
    root.write("check/main.tf", 'check "c" {\n' + scoped +
               'assert {\ncondition = data.terraform_remote_state.a.outputs.x\nerror_message = "no"\n}\n}\n')
    for directory in ("json", "check"):
        root.says(f"-chdir={directory} validate", '"pasword"', "did you mean `password`?", code=1)


def check_copied_credential(root, server):
    server.store("net", state(x="x"))
    root.write("main.tf", data("net", server) + """resource "terraform_data" "copy" {
  input = data.terraform_remote_state.net.config
}
""")
    root.says("plan -out=saved", "(sensitive value)")
    root.says("apply saved")
    recorded = json.loads((root.path / "terraform.tfstate").read_text())["resources"]
    passwords = [resource["instances"][0]["attributes"][name]["value"]["password"]
                 for resource, name in zip(recorded, ["config", "input"])]
    expect("only the copy is recorded", passwords == [None, server.password], str(passwords))
    root.says("plan -detailed-exitcode")


def check_turns_with_terraform(root, server):
    server.store("net", state(x="x"))
    root.write("main.tf", data("net", server) + 'resource "terraform_data" "other" {}\n'
               'resource "terraform_data" "a" { input = data.terraform_remote_state.net.outputs.x }\n')
    root.terraform("apply", "-auto-approve")
    expect("Terraform records the password", root.holders(server.password, "terraform.tfstate"), "")
    for command in ("show", "state show data.terraform_remote_state.net"):
        expect(f"`{command}` redacts the password", server.password not in root.says(command), "")
    for options in ("", "-target=terraform_data.other", "-refresh=false", "-refresh-only"):
        root.says(f"plan -detailed-exitcode -out=saved {options}")
        expect(f"`plan {options}` saves no password", not root.holders(server.password, "saved"), "")
    root.says("apply -auto-approve -replace=terraform_data.other")
    root.expect_no_secrets()
    root.terraform("plan", "-detailed-exitcode")


def check_encryption(root, server):
    keys, wrong = ENCRYPTION % "correct-horse-battery", ENCRYPTION % "another-long-passphrase"
    reading = "remote_state_data_sources {\n  default {\n    method = method.aes_gcm.m\n  }\n}\n"
    publisher = Root(root.path / "publisher", server)
    publisher.write("main.tf", 'output "x" { value = "opened" }\n')
    publisher.says("apply -auto-approve", TF_ENCRYPTION=keys + "state {\n  method = method.aes_gcm.m\n}\n")
    server.store("net", (publisher.path / "terraform.tfstate").read_bytes())
    local = data("net", server, settings={"path": "publisher/terraform.tfstate"}, backend="local")
    for text in (data("net", server), local):
        root.write("main.tf", text + output("net", "outputs.x"))
        root.says("plan", "is encrypted", "remote_state_data_sources", code=1)
        root.says("plan", "cannot read the remote state", code=1, TF_ENCRYPTION=wrong + reading)
        root.says("plan", '"opened"', TF_ENCRYPTION=keys + reading)


def check_all(temporary):
    everywhere = (check_outputs, check_specifications)
    for check in (*everywhere, check_specification_mistakes, check_one_fetch, check_concurrency, check_deferred_reads,
                  check_failures, check_settings, check_excerpts, check_copied_credential, check_encryption,
                  *[check_turns_with_terraform] * peers.enabled("terraform")):
        with fixture_http.Fixture() as server:
            check(Root(pathlib.Path(temporary, check.__name__), server), server)
    for module in (fixture_s3, fixture_pg) if peers.enabled("services") else ():
        with module.Fixture() as server:
            for check in everywhere:
                check(Root(pathlib.Path(temporary, f"{check.__name__}_{server.name}"), server), server)


if __name__ == "__main__":
    sys.exit(main(check_all))

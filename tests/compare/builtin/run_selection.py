#!/usr/bin/env python3
# ctest-labels: terraform
"""When a built-in provider runs in place of the released one, and that a run says so."""
import json
import pathlib
import shutil
import socket

from arguments import BUILTIN_ONLY
from harness import expect, main
from sides import Side, resource

NOTICE = "note: using pravoc's built-in provider for hashicorp/tls"
LOCK = ".terraform.lock.hcl"
KEY = resource("tls_private_key", "key", {})
OPENTOFU_LOCK = 'provider "registry.opentofu.org/hashicorp/tls" {\n  version = "4.3.0"\n}\n'


def directory(root, name, text=KEY):
    side = Side(root, name)
    (side.path / "providers.tf").unlink()
    side.environment = {k: v for k, v in side.environment.items() if not k.lower().endswith("_proxy")}
    side.start(text)
    return side


def install_from(side, method):
    settings = side.path / "settings.tfrc"
    settings.write_text(f"provider_installation {{\n{method}\n}}\n")
    side.environment["TF_CLI_CONFIG_FILE"] = str(settings)


def check_notice(root):
    side = directory(root, "notice")
    for command in ("validate", "validate -json", "providers schema -json", "plan -json", "plan -out=p", "apply p",
                    "plan -detailed-exitcode", "refresh", "apply -auto-approve -json"):
        answer = side.attempt(*command.split())
        expect(f"{command} names the provider once",
               answer.returncode == 0 and answer.stderr.count("note:") == 1 and NOTICE in answer.stderr, answer)
        if "-json" in command:
            documents = [answer.stdout] if "validate" in command else answer.stdout.splitlines()
            expect(f"{command} has no warning", all(not json.loads(d).get("diagnostic") and
                                                    not json.loads(d).get("warning_count") for d in documents), answer)
    side.must("init")
    expect("no notice for an installed provider", side.attempt("plan").stderr == "", "there is one")
    side.environment["PRAVO_OWN_PROVIDERS"] = "tls"
    expect("a notice for a selected provider", NOTICE in side.attempt("plan").stderr, "there is none")
    side = directory(root, "state-only")
    side.must("apply", "-auto-approve")
    (side.path / "main.tf").unlink()
    answer = side.attempt("destroy", "-auto-approve")
    expect("a notice for a provider of the state", answer.returncode == 0 and NOTICE in answer.stderr, answer)


def check_opentofu(root):
    side = directory(root, "opentofu")

    def expect_refusal(what):
        answer = side.attempt("apply", "-auto-approve")
        expect(what, "[provider-missing]" in answer.stderr and NOTICE not in answer.stderr and not side.resources(),
               answer)

    (side.path / ".terraform/providers/registry.opentofu.org/hashicorp/tls").mkdir(parents=True)
    expect_refusal("installed by OpenTofu, and the lock file is lost")
    shutil.rmtree(side.path / ".terraform")
    install_from(side, 'filesystem_mirror { path = "./directory" }')
    side.must("init")
    (side.path / LOCK).write_text(OPENTOFU_LOCK)
    expect_refusal("locked by OpenTofu after init chose the built-in provider")
    answer = side.attempt("init")
    expect("init does not replace OpenTofu's entry by the built-in provider",
           answer.returncode == 1 and side.read(LOCK) == OPENTOFU_LOCK, answer)
    side.environment["PRAVO_OWN_PROVIDERS"] = "tls"
    side.must("init")
    side.environment["PRAVO_OWN_PROVIDERS"] = ""
    expect_refusal("PRAVO_OWN_PROVIDERS leaves OpenTofu's entry")


def check_outage(root):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        down = f'network_mirror {{ url = "https://127.0.0.1:{closed.getsockname()[1]}/" }}'
        side = directory(root, "outage")
        install_from(side, down)
        answer = side.attempt("init")
        expect("an outage fails init", answer.returncode == 1 and "PRAVO_OWN_PROVIDERS=tls" in answer.stderr
               and not (side.path / ".terraform/providers-of-pravoc").exists(), answer)
        install_from(side, 'filesystem_mirror { path = "./unmounted" }')
        answer = side.attempt("init")
        expect("a missing mirror fails init", answer.returncode == 1 and "unmounted" in answer.stderr, answer)
        side = directory(root, "upgrade")
        side.must("init")
        locked = side.read(LOCK)
        for method in (down, 'filesystem_mirror { path = "./directory" }'):
            install_from(side, method)
            answer = side.attempt("init", "-upgrade")
            expect(f"an upgrade keeps the lock entry: {method}",
                   answer.returncode == 1 and side.read(LOCK) == locked, answer)


def check_extra_arguments(root):
    """`init` does not break a configuration with arguments that the released provider lacks."""
    key = "tls_private_key.key.private_key_pem"
    text = (KEY + resource("tls_self_signed_cert", "authority", {"private_key_pem": key})
            + resource("tls_cert_request", "request", {"private_key_pem": key, "subject.common_name": '"a"'})
            + "locals {\nauthority = tls_self_signed_cert.authority.cert_pem\n"
              "request = tls_cert_request.request.cert_request_pem\n}\n")
    for type_name, argument in BUILTIN_ONLY.items():
        for suffix, changes in (("_wo", {argument: "null", f"{argument}_wo": key, f"{argument}_wo_version": "1"}),
                                ("_wo_version", {argument: key, f"{argument}_wo_version": "1"})):
            side = directory(root, type_name + suffix, 'module "m" { source = "./directory" }\n')
            (side.path / "directory/main.tf").write_text(text + resource(type_name, "a", changes)
                                                         + resource("random_pet", "b", {}))
            side.must("apply", "-auto-approve")
            expect("init says why it keeps the built-in provider", argument + suffix in side.must("init"), type_name)
            answer = side.attempt("plan", "-detailed-exitcode")
            expect(f"{type_name}.{argument}{suffix} after init",
                   answer.returncode == 0 and NOTICE in answer.stderr and "random" not in answer.stderr, answer)


def check_unreplaced_pem(root):
    """Neither provider compares PEM with CRLF line ends; the built-in one warns of it."""
    def request(key):
        pem = f'replace(tls_private_key.{key}.private_key_pem, "\\n", "\\r\\n")'
        return KEY + resource("tls_private_key", "other", {}) + resource("tls_cert_request", "a",
                                                                         {"private_key_pem": pem})

    side = directory(root, "crlf", request("key"))
    side.must("apply", "-auto-approve")
    expect("no warning for the same key", "warning" not in side.attempt("plan").stderr, "there is one")
    side.write(request("other"))
    answer = side.attempt("plan")
    expect("a warning for another key", "does not replace this object" in answer.stderr, answer)


def body(path):
    for check in (check_notice, check_opentofu, check_outage, check_extra_arguments, check_unreplaced_pem):
        check(pathlib.Path(path))


if __name__ == "__main__":
    raise SystemExit(main(body))

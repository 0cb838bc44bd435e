#!/usr/bin/env python3
# ctest-labels: services
"""The built-in providers against the released ones. pravoc drives both, so only the provider differs.

Objects are created by each provider and planned by both: with each argument changed from each value in arguments.py to
each other, and with states as older releases wrote them. Schemas, imports, data sources and validation are compared
too.
"""
import copy
import hashlib
import json
import pathlib
import re
import socketserver
import ssl
import subprocess
import threading

from arguments import BUILTIN_ONLY, DATA_SOURCES, DOUBTFUL, DRAWN, IMPORT_IDS, NOT_CREATED, PROXIES, RESOURCES
from harness import expect, main, peers
from sides import Side, block, resource

UNKNOWN = "jsondecode(terraform_data.later.id)"
LATER = 'resource "terraform_data" "later" {}\n'
ALL_USES = '["digital_signature", "cert_signing", "server_auth"]'
# Certificates that neither provider can make: options of `openssl req`.
FOREIGN_CERTIFICATES = [
    ["-subj", '/CN=a "b" \\\\ é\u00a0/CN=second/DC=x/DC=y/emailAddress=a@b.test/title=#t,/O=1/O=2', "-utf8"],
    ["-subj", "/OU=u+O=o/serialNumber=1/serialNumber=2", "-multivalue-rdn", "-sha512"],
    ["-subj", "/CN=a", "-addext", "basicConstraints=CA:TRUE,pathlen:0", "-addext", "keyUsage=digitalSignature"],
    ["-subj", "/CN=a", "-addext", "basicConstraints=CA:FALSE", "-sha1"],
    ["-subj", "/CN=a", "-sigopt", "rsa_padding_mode:pss", "-sigopt", "rsa_pss_saltlen:digest", "-sha384"],
    ["-subj", "/CN=a", "-sigopt", "rsa_padding_mode:pss", "-sigopt", "rsa_pss_saltlen:7"],
    ["-subj", "/CN=a", "-sha224"],
]


def flatten(value, path=""):
    if isinstance(value, dict) and value:
        return {k: v for key, part in value.items() for k, v in flatten(part, f"{path}/{key}").items()}
    if isinstance(value, list) and value and isinstance(value[0], dict):
        return flatten(dict(enumerate(value)), path)
    return {path: value}


def expect_same(what, released, builtin):
    theirs, ours = flatten(released), flatten(builtin)
    differences = [f"{key}: released {theirs.get(key)!r:.150}, built-in {ours.get(key)!r:.150}"
                   for key in sorted(theirs.keys() | ours.keys()) if theirs.get(key) != ours.get(key)]
    expect(what, not differences, "\n  ".join(differences))


def attributes(record):
    return record["instances"][0]["attributes"]


def without_drawn(values):
    """Keeps of a random value only whether it is null or empty, and the first line of PEM."""
    if values.get("seed"):
        return values
    return {key: (str(value).startswith("-----") and value.splitlines()[0] or bool(str(value)))
            if key in DRAWN and value is not None else value for key, value in values.items()}


def check_schemas(sides):
    schemas = [json.loads(side.must("providers", "schema", "-json"))["provider_schemas"] for side in sides]
    extra = "|".join(f"/{t}/block/attributes/{key}(_wo/|_wo_version/|/optional|/required)"
                     for t, key in BUILTIN_ONLY.items())
    # The released providers enforce `max_items` in their validation. pravoc has no actions.
    ignored = re.compile(f"/(description|description_kind|deprecation_message|summary|max_items)$|/action_|{extra}")
    expect_same("schemas", *({k: v for k, v in flatten(s).items() if not ignored.search(k)} for s in schemas))
    tested = {("resource_schemas", t): set(edits) for t, (_, edits) in RESOURCES.items()}
    tested |= {("data_source_schemas", t): {key for case in cases for key in case} for t, cases in DATA_SOURCES.items()}
    tested["data_source_schemas", "tls_certificate"] = {"content", "url", "verify_chain"}
    tested["data_source_schemas", "tls_public_key"] = {"private_key_pem", "private_key_openssh"}
    for path in flatten(schemas[0]):
        found = re.search(r"/(resource_schemas|data_source_schemas)/(\w+)/block/(?:block_types/(\w+)/block/)?"
                          r"attributes/(\w+)/(optional|required)$", path)
        if found:
            name = f"{found[3]}.{found[4]}" if found[3] else found[4]
            expect(f"{found[2]}.{name} is tested", name in tested.get((found[1], found[2]), ()), "see arguments.py")


def make_inputs(sides):
    """Keys, a certificate and a request, as locals of both directories."""
    key = {"private_key_pem": "tls_private_key.key.private_key_pem", "subject.common_name": '"authority"'}
    made = sides[0].apply(resource("tls_private_key", "key", {"algorithm": '"ED25519"'})
                          + resource("tls_private_key", "other_key", {})
                          + resource("tls_self_signed_cert", "authority", key | {"allowed_uses": ALL_USES})
                          + resource("tls_cert_request", "request", key))
    names = {"key": "private_key_pem", "other_key": "private_key_pem", "authority": "cert_pem",
             "request": "cert_request_pem"}
    values = {name: attributes(made[name])[attribute] for name, attribute in names.items()}
    for side in sides:
        (side.path / "inputs.tf.json").write_text(json.dumps({"locals": values}))


def create_objects(sides):
    """Returns (maker, type, changed arguments, state record) for each value of each argument, from each provider."""
    wanted = [(t, changes) for t, (_, edits) in RESOURCES.items()
              for changes in [{}] + [{key: value} for key, values in edits.items() for value in values]]
    texts = [resource(t, f"o{i}", changes) for i, (t, changes) in enumerate(wanted)]
    made = [sides[0].apply("".join(text for text, wish in zip(texts, wanted) if wish not in NOT_CREATED)),
            sides[1].apply("".join(texts))]
    for i, (t, changes) in enumerate(wanted):
        if (t, changes) not in NOT_CREATED:
            expect_same(f"create {t} {changes}", *(without_drawn(attributes(records[f"o{i}"])) for records in made))
    return [(side.name, t, changes, records[f"o{i}"]) for side, records in zip(sides, made)
            for i, (t, changes) in enumerate(wanted) if f"o{i}" in records]


def with_own_file(side, record, name):
    """The record under another name. pravoc replaces no file that a second address manages, so each has a copy."""
    copy = json.loads(json.dumps(record).replace(f"made/{record['name']}", f"made/{name}")) | {"name": name}
    if file := attributes(copy).get("filename"):
        (side.path / file).unlink(missing_ok=True)
        (side.path / file).hardlink_to(side.path / attributes(record)["filename"])
    return copy


def compare_plans(sides, cases):
    """Plans (description, type, changed arguments, state record) with both. Returns the built-in provider's actions."""
    records = [with_own_file(sides[0], case[3], f"c{i}") for i, case in enumerate(cases)]
    text = LATER + "".join(resource(t, f"c{i}", changes) for i, (_, t, changes, _) in enumerate(cases))
    plans = [side.plan(text, records) for side in sides]
    for i, (what, _, _, record) in enumerate(cases):
        changes = [plan[f"c{i}"] for plan in plans]
        for change in changes:
            # Which of several changed arguments is named as the cause does not matter.
            change.pop("replace_paths", None)
            for values in filter(None, (change["before"], change["after"])):
                # An upgrade draws these anew where they are missing or wrong.
                for key in {"bcrypt_hash", "private_key_openssh"} & values.keys():
                    if values[key] and values[key] != attributes(record).get(key):
                        values[key] = "new"
        expect_same(what, *({k: {a: b for a, b in v.items() if "_pem_wo" not in a} if isinstance(v, dict) else v
                             for k, v in change.items()} for change in changes))
    return [plans[1][f"c{i}"]["actions"] for i in range(len(cases))]


def check_switching(sides, objects):
    """Changing the provider changes nothing, except for a certificate that is due anyway."""
    cases = [(f"{t} {changes} made by {maker}", t, changes, record) for maker, t, changes, record in objects]
    for (what, _, _, record), actions in zip(cases, compare_plans(sides, cases)):
        expect(what, actions == ["no-op"] or attributes(record).get("ready_for_renewal"), str(actions))


def check_edits(sides, objects):
    cases = []
    for maker, t, changes, record in objects:
        edits = RESOURCES[t][1]
        # From the base object, where a block may be absent and a file has another kind of content, to every value.
        for key in changes or edits:
            # The released provider fails on unknown hours, or plans `ready_for_renewal` wrongly.
            values = edits[key] + [UNKNOWN] * (not key.endswith("_hours"))
            # The makers' states are equal but for what is drawn, so each takes half of the edits.
            for value in values[maker == "released"::2]:
                cases.append((f"{t} made by {maker}: {changes} to {key} = {value}", t, {key: value}, record))
    compare_plans(sides, cases)


def older_records(type_name, record):
    """Yields (description, record): each schema version, with attributes missing, empty or hashed."""
    current = record["instances"][0]["schema_version"]
    values = attributes(record)
    variants = {"unchanged": {}}
    for key, value in values.items():
        variants[f"without {key}"] = {key: None}
        if value is None:
            empty = {"keepers": {}, "triggers": {}, "dns_names": [], "ip_addresses": [], "uris": [], "result_count": 0,
                     "max_path_length": -1}.get(key, "")
            variants[f"with empty {key}"] = {key: empty}
        elif key.endswith("_pem") and key in RESOURCES[type_name][0]:
            variants[f"with hashed {key}"] = {key: hashlib.sha1(value.strip().encode()).hexdigest()}
    variants["with a retired attribute"] = {"retired": "x"}
    if "numeric" in values:
        variants["imported"] = dict.fromkeys(set(values) - DRAWN) | {"result": "ab§"}
        variants["without digits"] = {"number": False, "numeric": None}
    # The released provider cannot upgrade version 0 of random_string.
    for version in range(type_name == "random_string", current + 1):
        for what, changes in variants.items():
            if is_impossible(version, current, changes):
                continue
            old = copy.deepcopy(record)
            old["instances"][0] |= {"schema_version": version, "sensitive_attributes": [],
                                    "attributes": {k: v for k, v in (values | changes).items() if v is not None}}
            yield f"version {version} {what}", old


def is_impossible(version, current, changes):
    """Whether the released provider fails on such a state, or replaces a key where ours fills in the defaults."""
    missing = {key for key, value in changes.items() if value is None}
    if version < current and missing & {"private_key_pem", "rsa_bits", "ecdsa_curve"}:
        return True
    return "early_renewal_hours" in missing or (version, current) == (2, 3) and "bcrypt_hash" in missing


def check_old_states(sides, objects):
    cases = [(f"{t}, {what}", t, changes, old) for maker, t, changes, record in objects
             if maker == "released" and changes in ({}, {"ecdsa_curve": '"P256"'})
             for what, old in older_records(t, record)]
    compare_plans(sides, cases)


def check_imports(sides):
    for type_name, ids in IMPORT_IDS.items():
        for text in ids:
            results = []
            for side in sides:
                side.start(resource(type_name, "a", {}))
                imported = side.attempt("import", "--", f"{type_name}.a", text).returncode == 0
                results.append(attributes(side.resources()["a"]) | {"bcrypt_hash": None} if imported else "refused")
            expect_same(f"import {type_name} {text}", *results)


def check_validation(sides):
    texts = [resource(t, "a", changes) for t, changes in DOUBTFUL]
    texts += [f'provider "tls" {{\nproxy {{\n{proxy}\n}}\n}}\n' + resource("tls_private_key", "a", {})
              for proxy in PROXIES]
    for text in texts:
        codes = []
        for side in sides:
            side.start(text)
            codes.append(side.attempt("apply", "-auto-approve").returncode)
        expect_same(f"exit code of {' '.join(text.split())}", *codes)


def serve_chain(path):
    """A TLS server on loopback. Returns its port."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(path)

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            try:
                with context.wrap_socket(self.request, server_side=True) as connection:
                    if connection.recv(4096):
                        connection.sendall(b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n")
            except OSError:
                pass

    server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler)
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_address[1]


def check_data_sources(root, sides, objects):
    made = [attributes(record) for _, _, _, record in objects]
    keys = [values for values in made if "private_key_pem_pkcs8" in values]
    rsa = next(values["private_key_pem"] for values in keys if values["algorithm"] == "RSA")
    (root / "key.pem").write_text(rsa)
    (root / "empty.cnf").write_text("")
    foreign = [subprocess.run([peers.program("openssl"), "req", "-config", "empty.cnf", "-x509", "-key", "key.pem",
                               *options], cwd=root, check=True, capture_output=True, text=True).stdout
               for options in FOREIGN_CERTIFICATES]
    (root / "chain.pem").write_text(rsa + foreign[0] + foreign[2])
    port = serve_chain(root / "chain.pem")
    certificates = [values["cert_pem"] for values in made if "cert_pem" in values] + foreign + [foreign[0] + foreign[1]]
    cases = [(t, arguments) for t, listed in DATA_SOURCES.items() for arguments in listed]
    cases += [("tls_certificate", {"content": json.dumps(text)}) for text in certificates]
    cases += [("tls_certificate", {"url": f'"{scheme}://127.0.0.1:{port}"', "verify_chain": "false"})
              for scheme in ("tls", "https")]
    cases += [("tls_public_key", {name.removesuffix("_pkcs8"): json.dumps(values[name])}) for values in keys
              for name in ("private_key_pem", "private_key_pem_pkcs8", "private_key_openssh") if values[name]]
    text = 'provider "tls" {\nproxy { from_env = false }\n}\n'
    text += "".join(block("data", t, f"d{i}", arguments) for i, (t, arguments) in enumerate(cases))
    read = [side.apply(text) for side in sides]
    for i, (t, arguments) in enumerate(cases):
        expect_same(f"data {t} {arguments!s:.100}", *(attributes(r[f"d{i}"]) | {"random": None} for r in read))


def body(directory):
    root = pathlib.Path(directory)
    sides = [Side(root, "released"), Side(root, "built-in")]
    check_schemas(sides)
    make_inputs(sides)
    objects = create_objects(sides)
    check_switching(sides, objects)
    check_edits(sides, objects)
    check_old_states(sides, objects)
    check_data_sources(root, sides, objects)
    check_imports(sides)
    check_validation(sides)


if __name__ == "__main__":
    raise SystemExit(main(body))

#!/usr/bin/env python3
"""`init` gets providers from registries, mirrors and caches on loopback, and leaves what Terraform leaves; whatever goes
wrong is told at the place that needs the provider, and nothing half-installed stays."""
# ctest-labels: core terraform
# ctest-timeout: 1800
import hashlib
import json
import os
import pathlib
import re
import resource
import shutil
import signal
import subprocess
import sys
import threading

from beside_init import TERRAFORM, Pair, requirements, tree_of
from expectations import PRAVOC, expect, main, plugin_mirror
from site_of_packages import PLATFORM, Site, provider_files, zip_of
from waiting import PATIENCE, read_until, wait_until


def sources(root, site):
    """A CLI configuration with every kind of source."""
    settings = root / "settings.tfrc"
    settings.write_text(f"""
provider_installation {{
  network_mirror {{
    url     = "{site.url}/mirror/"
    include = ["example.com/*/*"]
  }}
  filesystem_mirror {{
    path    = "packages"
    include = ["local.test/*/*"]
  }}
  direct {{
    exclude = ["example.com/*/*", "local.test/*/*"]
  }}
}}
""")
    return {"TF_CLI_CONFIG_FILE": str(settings)}


def add_packages(directory):
    """A filesystem mirror with one packed and one unpacked provider."""
    packed = directory / "packages/local.test/acme/packed"
    packed.mkdir(parents=True)
    (packed / f"terraform-provider-packed_1.0.0_{PLATFORM}.zip").write_bytes(zip_of(provider_files("packed", "1.0.0")))
    loose = directory / f"packages/local.test/acme/loose/1.0.0/{PLATFORM}"
    loose.mkdir(parents=True)
    for name, text in provider_files("loose", "1.0.0").items():
        (loose / name).write_text(text)
        (loose / name).chmod(0o755)


def every_source(root, site):
    environment = sources(root, site)
    pair = Pair(root, site, "sources", {"main.tf": requirements(
        ("one", f"{site.host}/acme/one", "~> 1"), ("two", f"{site.host}/acme/two", ""),
        ("net", "example.com/acme/net", ">=1.0, != 1.1.0"), ("bare", "example.com/acme/bare", "<= 2,>0.1,>= 0.1"),
        ("packed", "local.test/acme/packed", "= 1.0.0"), ("loose", "local.test/acme/loose", "1.0"))})
    pair.each(add_packages)
    answer = pair.both("init", **environment)
    expect("all installed", answer.returncode == 0 and "acme/one v1.2.0" in answer.stdout, answer)
    expect("how each was verified", all(words in answer.stdout for words in (
        "one v1.2.0 (self-signed, key ID ", "(verified checksum)", "loose v1.0.0 (unauthenticated)")), answer)
    expect("checksums of one platform", "[lock-file-one-platform]" in answer.stderr
           and "example.com/acme/net" in answer.stderr and "acme/one" not in answer.stderr, answer)

    site.requests.clear()
    answer = pair.run(PRAVOC, pair.ours, "init", **environment)
    expect("the second time nobody is asked", answer.returncode == 0 and not site.requests,
           f"{site.requests}\n{answer.stdout}{answer.stderr}")
    for arguments in (["version"], ["version", "-json"]):
        answer = pair.run(PRAVOC, pair.ours, *arguments)
        expect(f"{arguments} names providers", f"{site.host}/acme/one" in answer.stdout and "1.2.0" in answer.stdout, answer)

    # Other constraints, which the locked version does not satisfy.
    pair.write({"main.tf": requirements(("one", f"{site.host}/acme/one", "= 2.0.0-beta1"))})
    answer = pair.both("init", **environment)
    expect("a locked version stays", "[locked-version-refused]" in answer.stderr and "main.tf:3:" in answer.stderr
           and "-upgrade" in answer.stderr, answer)
    pair.both("init", "-upgrade", **environment)
    pair.write({"main.tf": ""})
    pair.both("init", **environment)
    expect("nothing is locked any more", "provider" not in pair.lock(), pair.lock())


def merged_requirements(root, site):
    """Of all modules, of the state, and of resources that nothing declares."""
    one = f"{site.host}/acme/one"
    pair = Pair(root, site, "merged", {
        "main.tf": requirements(("one", one, ">= 1.0")) + 'module "m" {\n  source = "./m"\n}\n',
        "m/main.tf": requirements(("other", one, "< 2"), ("two", f"{site.host}/acme/two", "")),
        "terraform.tfstate": json.dumps({
            "version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "x", "outputs": {}, "resources": [
                {"mode": "managed", "type": "old_thing", "name": "x",
                 "instances": [{"schema_version": 0, "attributes": {"id": "1"}, "sensitive_attributes": []}],
                 "provider": f'provider["{site.host}/acme/old"]'}]})})
    answer = pair.both("init")
    expect("constraints of all", 'constraints = ">= 1.0.0, < 2.0.0"' in pair.lock(), pair.lock())
    pair.write({"m/main.tf": requirements(("other", one, ">= 2.0, < 2.0"))})
    (pair.ours / ".terraform.lock.hcl").unlink()
    answer = pair.run(PRAVOC, pair.ours, "init")
    expect("who asks for what, and what there is", answer.returncode == 1 and "[no-acceptable-version]" in answer.stderr
           and "m/main.tf:3" in answer.stderr and "main.tf:3" in answer.stderr and "1.2.0" in answer.stderr, answer)


def caches(root, site):
    cache = root / "cache"
    cache.mkdir()
    pair = Pair(root, site, "caches", {"main.tf": requirements(("one", f"{site.host}/acme/one", ""))})
    environment = {"TF_PLUGIN_CACHE_DIR": str(cache)}
    pair.both("init", **environment)
    link = pair.ours / f".terraform/providers/{site.host}/acme/one/2.0.0/{PLATFORM}"
    expect("a link to the cache", os.readlink(link) == f"{cache}/{site.host}/acme/one/2.0.0/{PLATFORM}", str(link))
    pair.each(lambda directory: shutil.rmtree(directory / ".terraform"))
    site.requests.clear()
    answer = pair.both("init", **environment)
    expect("nothing is fetched again", not [path for path, _ in site.requests if path.startswith("/files/")],
           str(site.requests))


def read_only(root, site):
    one, two = f"{site.host}/acme/one", f"{site.host}/acme/two"
    pair = Pair(root, site, "read-only", {"main.tf": requirements(("one", one, ""))})
    pair.both("init")
    full = pair.lock()
    pair.write({".terraform.lock.hcl": re.sub(r'    "zh:.*\n', "", full)})
    pair.both("init", "-lockfile=readonly")
    pair.write({"main.tf": requirements(("one", one, ">= 1"))})
    answer = pair.both("init", "-lockfile=readonly")
    expect("constraints are no choice", answer.returncode == 0, answer)
    for rows in ([("one", one, ""), ("two", two, "")], []):
        pair.write({"main.tf": requirements(*rows)})
        answer = pair.both("init", "-lockfile=readonly", compare=False)
        expect("a changed choice", "[lock-file-changes]" in answer.stderr, answer)
    answer = pair.both("init", "-lockfile=readonly", "-upgrade")
    expect("a contradiction", answer.returncode == 1 and "-upgrade" in answer.stderr, answer)


def bad_locks(root, site):
    one = f"{site.host}/acme/one"
    pair = Pair(root, site, "bad-locks", {"main.tf": requirements(("one", one, ""))})
    pair.both("init")
    good = pair.lock()
    pair.each(lambda directory: shutil.rmtree(directory / ".terraform"))
    pair.write({".terraform.lock.hcl": re.sub(r'"(h1|zh):..', r'"\1:00', good)})
    answer = pair.both("init")
    expect("a package that the lock file does not know", "[provider-checksum]" in answer.stderr
           and "main.tf:3" in answer.stderr, answer)
    # Either scheme is enough, and the others are added.
    for scheme in ("h1", "zh"):
        pair.write({".terraform.lock.hcl": re.sub(rf'    "{scheme}:.*\n', "", good)})
        pair.both("init")
        expect("complete again", pair.lock() == good, pair.lock())
        pair.each(lambda directory: shutil.rmtree(directory / ".terraform"))
    for old, new in (('"2.0.0"', '"2.0"'), ('"2.0.0"', "2"), ("hashes", "hash"), ("provider ", "module_ "),
                     (f'"{site.host}/acme/one"', '"acme/one"'), ("  ]\n", ""), ('= "2.0.0"', '= "2.0.0'),
                     ('    "h1:', '    "h1')):
        pair.write({".terraform.lock.hcl": good.replace(old, new, 1)})
        answer = pair.both("init", compare=False)
        expect(f"a lock file with {new!r} for {old!r}", answer.returncode == 1 and ".terraform.lock.hcl:" in answer.stderr
               and ("[invalid-lock-file]" in answer.stderr or "[settings-syntax]" in answer.stderr), answer)


def told_faults(root, site):
    """Faults of servers and packages: a message at the requirement, and no trace in the directory."""
    def publish(name, **changes):
        site.provider("bad", name, ["1.0.0"])
        path = f"/providers/bad/{name}/1.0.0/download/linux/amd64"
        document = json.loads(site.pages[path][2])
        document.update(changes)
        site.json(path, document)
        return f"/files/bad/{name}/1.0.0/terraform-provider-{name}_1.0.0_{PLATFORM}.zip"

    def answer_with(status, headers, body):
        return lambda handler: (status, dict(headers), body)

    archive = publish("truncated")
    whole = site.pages[archive][2]
    site.pages[archive] = answer_with(200, {"Truncate": str(len(whole) // 2)}, whole)
    site.page(publish("damaged"), whole[:-30])
    publish("othersum", shasum="0" * 64)
    junk = b"this is no archive"
    archive = publish("junk", shasum=hashlib.sha256(junk).hexdigest())
    site.page(archive, junk)
    sums = f"{hashlib.sha256(junk).hexdigest()}  {archive.rsplit('/', 1)[1]}\n".encode()
    site.signed_page("/files/bad/junk/1.0.0/SHA256SUMS", sums)
    escaping = zip_of({"../../../../../../../../escaped": "x", **provider_files("escape", "1.0.0")})
    archive = publish("escape", shasum=hashlib.sha256(escaping).hexdigest())
    site.page(archive, escaping)
    site.signed_page("/files/bad/escape/1.0.0/SHA256SUMS",
                     f"{hashlib.sha256(escaping).hexdigest()}  {archive.rsplit('/', 1)[1]}\n".encode())
    site.provider("bad", "elsewhere", ["1.0.0"], platforms=("windows_amd64",))
    site.json("/providers/bad/secret/versions", {"errors": ["unauthorized"]}, status=401)
    site.page("/providers/bad/words/versions", b"<html>")
    site.json("/providers/bad/empty/versions", {"versions": []})
    cases = (("truncated", "provider-not-installed", ""), ("damaged", "provider-checksum", ""),
             ("othersum", "provider-not-installed", "checksum"), ("junk", "provider-not-installed", "archive"),
             ("escape", "provider-not-installed", "is outside the target directory"),
             ("elsewhere", "provider-platform", "windows_amd64"),
             ("secret", "provider-not-found", "requires authentication"), ("words", "provider-not-found", "JSON"),
             ("empty", "no-acceptable-version", ""), ("absent", "provider-not-found", "not found in the registry"))
    for name, code, words in cases:
        directory = root / f"fault-{name}"
        directory.mkdir()
        (directory / "main.tf").write_text(requirements((name, f"{site.host}/bad/{name}", "")))
        before = tree_of(directory)
        pair = Pair(root, site, f"unused-{name}", {})
        answer = pair.run(PRAVOC, directory, "init")
        expect(f"{name} is told at its place", answer.returncode == 1 and f"[{code}]" in answer.stderr
               and words in answer.stderr and "main.tf:3:" in answer.stderr, answer)
        expect(f"{name} leaves nothing", set(tree_of(directory)) - set(before) <= {".terraform"},
               str(sorted(tree_of(directory))))
    expect("nothing escaped", not pathlib.Path("/escaped").exists(), "/escaped")
    # No network: nobody listens there.
    directory = root / "no-network"
    directory.mkdir()
    (directory / "main.tf").write_text(requirements(("one", "localhost:1/acme/one", "")))
    answer = pair.run(PRAVOC, directory, "init")
    expect("no network", answer.returncode == 1 and "connect" in answer.stderr and "[provider-not-found]" in answer.stderr,
           answer)
    answer = pair.run(PRAVOC, directory, "init", SSL_CERT_FILE="/dev/null")
    expect("an authority that nobody knows", answer.returncode == 1, answer)


def tokens(root, site):
    """Tokens go to the host that they are for, and nowhere else; no output holds them."""
    site.provider("acme", "guarded", ["1.0.0"])
    guarded = site.pages["/providers/acme/guarded/versions"]
    site.pages["/providers/acme/guarded/versions"] = lambda handler: (
        guarded if handler.headers.get("Authorization") == "Bearer very-secret" else (401, {}, b"{}"))
    settings = root / "tokens.tfrc"
    settings.write_text(f'credentials "{site.host}" {{\n  token = "very-secret"\n}}\n')
    pair = Pair(root, site, "tokens", {"main.tf": requirements(("guarded", f"{site.host}/acme/guarded", ""))})
    answer = pair.run(PRAVOC, pair.ours, "init")
    expect("without a token", answer.returncode == 1 and "401" in answer.stderr, answer)
    site.requests.clear()
    answer = pair.both("init", TF_CLI_CONFIG_FILE=str(settings))
    expect("with a token", answer.returncode == 0 and "very-secret" not in answer.stdout + answer.stderr, answer)
    given = [path for path, headers in site.requests if path.startswith("/files") and "Authorization" in headers]
    expect("archives get no token", not given, str(given))
    settings.write_text(f'credentials "{site.host}" {{\n  token = "very-secret\n}}\n')
    answer = pair.run(PRAVOC, pair.ours, "init", TF_CLI_CONFIG_FILE=str(settings))
    expect("a damaged file is told without its text", answer.returncode == 1 and "[settings-syntax]" in answer.stderr
           and "very-secret" not in answer.stdout + answer.stderr, answer)


def cli_configuration(root, site):
    pair = Pair(root, site, "settings", {"main.tf": requirements(("one", f"{site.host}/acme/one", ""))})
    settings = root / "odd.tfrc"
    for text, code in (("plugin_cache_dir = 1\n", "invalid-setting"), ("nonsense = true\n", "unknown-setting"),
                       ("provider_installation {\n  elsewhere {}\n}\n", "invalid-setting"),
                       ("provider_installation {\n  network_mirror {\n    url = \"http://x/\"\n  }\n}\n", "invalid-setting"),
                       ("provider_installation {\n  direct {\n    include = [\"a/b/c/d\"]\n  }\n}\n", "invalid-setting")):
        settings.write_text(text)
        answer = pair.run(PRAVOC, pair.ours, "init", TF_CLI_CONFIG_FILE=str(settings))
        expect(f"{text!r}", f"[{code}]" in answer.stderr and "odd.tfrc:" in answer.stderr, answer)
    answer = pair.run(PRAVOC, pair.ours, "init", TF_CLI_CONFIG_FILE=str(root / "none.tfrc"))
    expect("a file that is not there", answer.returncode == 0 and "[settings-unreadable]" in answer.stderr, answer)
    settings.write_text(f'provider_installation {{\n  dev_overrides {{\n    "{site.host}/acme/one" = "/tmp"\n  }}\n'
                        "  direct {}\n}\n")
    answer = pair.run(PRAVOC, pair.ours, "init", TF_CLI_CONFIG_FILE=str(settings))
    expect("what is being developed is not installed", answer.returncode == 0 and "/tmp" in answer.stdout, answer)
    shutil.rmtree(pair.ours / ".terraform")
    (pair.ours / ".terraform.lock.hcl").unlink()
    # JSON is the same, and the file in the home directory is found.
    (pair.home / ".terraformrc").write_text(json.dumps({"plugin_cache_dir": str(root / "home-cache")}))
    (root / "home-cache").mkdir()
    answer = pair.both("init")
    expect("the cache of ~/.terraformrc", any((root / "home-cache").iterdir()), answer)
    (pair.home / ".terraformrc").unlink()


def one_after_the_other(root, site):
    """Two at once: the second waits, and both end well. One that is interrupted or killed leaves nothing in the way."""
    pair = Pair(root, site, "together", {"main.tf": requirements(("slow", f"{site.host}/acme/slow", ""))})
    site.provider("acme", "slow", ["1.0.0"])
    archive = f"/files/acme/slow/1.0.0/terraform-provider-slow_1.0.0_{PLATFORM}.zip"
    page = site.pages[archive]
    released = threading.Event()

    def slow(handler):
        released.wait(PATIENCE)
        return page

    site.pages[archive] = slow
    environment = site.environment(pair.home)

    def start():
        return subprocess.Popen([PRAVOC, "init"], cwd=pair.ours, env=environment, stdout=subprocess.PIPE,
                                stderr=subprocess.PIPE, text=True)

    def fetching():
        wait_until(lambda: any(path == archive for path, _ in site.requests), "the download starts")

    for how in (signal.SIGINT, signal.SIGKILL):
        site.requests.clear()
        program = start()
        fetching()
        program.send_signal(how)
        out, err = program.communicate(timeout=60)
        expect(f"{how.name} ends it", program.returncode != 0, out + err)
        expect(f"{how.name} leaves no package and no lock file", not (pair.ours / ".terraform.lock.hcl").exists()
               and not list(pair.ours.glob(".terraform/providers/*/*/*/*")), str(sorted(tree_of(pair.ours))))
    site.requests.clear()
    first = start()
    fetching()
    second = start()
    read_until(second.stdout, "Waiting")
    released.set()
    answers = [program.communicate(timeout=120) for program in (first, second)]
    expect("both end well", first.returncode == 0 == second.returncode, str(answers))
    expect("nothing staged stays", not list(pair.ours.glob(".terraform/**/.new-*")), str(sorted(tree_of(pair.ours))))


def other_platforms(root, site):
    pair = Pair(root, site, "platforms", {"main.tf": requirements(("one", f"{site.host}/acme/one", "~> 1"))})
    pair.both("providers", "lock", f"-platform={PLATFORM}", "-platform=darwin_arm64")
    answer = pair.both("providers", "lock", "-platform=windows_amd64")
    expect("a platform that it is not made for", "[provider-platform]" in answer.stderr, answer)
    pair.both("providers", "mirror", f"-platform={PLATFORM}", "-platform=darwin_arm64", "mirror")
    answer = pair.run(PRAVOC, pair.ours, "init", "-plugin-dir=mirror")
    expect("the mirror can be installed from", answer.returncode == 0, answer)
    pair.each(lambda directory: shutil.rmtree(directory / ".terraform", ignore_errors=True))
    pair.both("init")
    ours, theirs = (pair.run(tool, directory, "providers") for tool, directory in pair.tools[:1] * 2)
    if TERRAFORM:
        theirs = pair.run(TERRAFORM, pair.theirs, "providers")
    expect("the same tree", ours.stdout == theirs.stdout, ours.stdout + theirs.stdout)


def local_backends(root, site):
    """Terraform plans only where it finds the backend that it expects."""
    def block(text):
        return f'terraform {{\n  backend "local" {{\n{text}  }}\n}}\nresource "terraform_data" "x" {{}}\n'

    for number, text in enumerate(("", '    path = "a<b>.tfstate"\n', '    path = "x"\n    workspace_dir = "w\\"é\\\\"\n')):
        pair = Pair(root, site, f"backend-{number}", {"main.tf": block(text)})
        pair.both("init")
        if TERRAFORM:
            answer = pair.run(TERRAFORM, pair.ours, "plan", "-input=false")
            expect("Terraform goes on", answer.returncode == 0, answer)
    pair.write({"main.tf": block('    path = "y"\n')})
    answer = pair.both("init")
    expect("a state would stay behind", "[backend-changed]" in answer.stderr and "`x`" in answer.stderr
           and "`y`" in answer.stderr, answer)
    pair.both("init", "-reconfigure")
    if TERRAFORM:
        # What the block leaves open and Terraform was told.
        told = Pair(root, site, "backend-told", {"main.tf": block("")})
        expect("a backend that is told", told.run(TERRAFORM, told.ours, "init", "-backend-config=path=told").returncode == 0,
               "init fails")
        for command in (["init"], ["apply", "-auto-approve"]):
            answer = told.run(PRAVOC, told.ours, *command)
            expect(f"{command} goes on", answer.returncode == 0, answer)
        expect("the state is where Terraform has it", "terraform_data.x" in
               told.run(TERRAFORM, told.ours, "state", "list").stdout, answer)
    backend_arguments(root, site, block)
    # States that go along, each workspace's.
    moved = Pair(root, site, "backend-moved", {"main.tf": block('    path = "one"\n')})
    for command in (["init"], ["apply", "-auto-approve"], ["workspace", "new", "w"], ["apply", "-auto-approve"]):
        answer = moved.run(PRAVOC, moved.ours, *command)
        expect(f"{command}", answer.returncode == 0, answer)
    moved.write({"main.tf": block('    path = "deep/two"\n    workspace_dir = "others"\n')})
    answer = moved.run(PRAVOC, moved.ours, "apply", "-auto-approve")
    expect("nothing is made twice", answer.returncode == 1 and "[backend-changed]" in answer.stderr, answer)
    (moved.ours / "others/w").mkdir(parents=True)
    shutil.copy(moved.ours / "one", moved.ours / "others/w/terraform.tfstate")
    answer = moved.run(PRAVOC, moved.ours, "init", "-migrate-state")
    expect("nothing is written over", answer.returncode == 1 and "[state-in-the-way]" in answer.stderr, answer)
    (moved.ours / "others/w/terraform.tfstate").unlink()
    answer = moved.run(PRAVOC, moved.ours, "init", "-migrate-state", "-force-copy")
    expect("states go along", answer.returncode == 0, answer)
    for workspace, old, new in (("default", "one", "deep/two"),
                                ("w", "terraform.tfstate.d/w/terraform.tfstate", "others/w/terraform.tfstate")):
        answer = moved.run(PRAVOC, moved.ours, "plan", "-detailed-exitcode", TF_WORKSPACE=workspace)
        expect(f"{workspace} has its state", answer.returncode == 0
               and (moved.ours / old).read_bytes() == (moved.ours / new).read_bytes(), answer)
    if TERRAFORM:
        answer = moved.run(TERRAFORM, moved.ours, "plan", "-detailed-exitcode")
        expect("for Terraform, too", answer.returncode == 0, answer)
    (pair.ours / ".terraform/terraform.tfstate").unlink()
    answer = subprocess.run([PRAVOC, "init"], cwd=pair.ours, capture_output=True, text=True, timeout=60,
                            env=site.environment(pair.home),
                            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0)))
    expect("no room for it", answer.returncode == 1 and "[backend-not-recorded]" in answer.stderr, answer)


def backend_arguments(root, site, block):
    """What `init` is told beyond the block: both programs take the same, and record it alike."""
    pair = Pair(root, site, "backend-arguments", {
        "main.tf": block(""), "both.hcl": 'path = "of-file"\nworkspace_dir = "spaces"\n', "one.json": '{"path": "of-json"}',
        "odd.hcl": 'path = "x"\ncolour = "blue"\n', "computed.hcl": "path = var.x\n"})

    def init(*arguments, code=0, says=""):
        answer = pair.run(PRAVOC, pair.ours, "init", *arguments)
        expect(f"init {arguments}", answer.returncode == code and says in answer.stderr, answer)
        if TERRAFORM:
            theirs = pair.run(TERRAFORM, pair.theirs, "init", "-input=false", *arguments)
            expect(f"Terraform with {arguments}", theirs.returncode == code, theirs)
            ours, other = (json.loads((place / ".terraform/terraform.tfstate").read_text()) for place in (pair.ours, pair.theirs))
            expect(f"the record after {arguments}", ours == other, f"{ours} {other}")
        return answer

    init("-backend-config=path=told")
    answer = pair.run(PRAVOC, pair.ours, "apply", "-auto-approve")
    expect("the state is there", answer.returncode == 0 and (pair.ours / "told").exists(), answer)
    if TERRAFORM:
        pair.run(TERRAFORM, pair.theirs, "apply", "-auto-approve")
    init()
    init("-backend-config=path=told")
    for arguments in (["-backend-config=path=elsewhere"], ["-backend-config=both.hcl"]):
        init(*arguments, code=1, says="[backend-changed]")
    init("-backend-config=", code=1, says="requires a value")
    init("-backend-config=colour=blue", code=1, says="[unknown-argument]")
    init("-backend-config=path=", code=1, says="[unsuitable-value]")
    init("-backend-config=odd.hcl", code=1, says="odd.hcl:2")
    init("-backend-config=computed.hcl", code=1, says="computed.hcl:1")
    init("-backend-config=none.hcl", code=1, says="[file-unreadable]")
    init("-backend-config=both.hcl", "-backend-config=path=later", "-migrate-state", "-force-copy")
    expect("the state went along", (pair.ours / "later").read_bytes() == (pair.ours / "told").read_bytes(), "it differs")
    init("-reconfigure", "-backend-config=one.json")
    init("-reconfigure")
    pair.write({"main.tf": 'resource "terraform_data" "x" {}\n'})
    answer = pair.run(PRAVOC, pair.ours, "init", "-backend-config=path=x")
    expect("there is no block", "[backend-arguments-unused]" in answer.stderr, answer)


def no_room_for_the_lock(root, site):
    """Linking a package takes no file, writing the lock file does."""
    pair = Pair(root, site, "no-room", {"main.tf": requirements(("loose", "local.test/acme/loose", ""))})
    add_packages(pair.ours)
    answer = subprocess.run([PRAVOC, "init"], cwd=pair.ours, capture_output=True, text=True, timeout=60,
                            env=site.environment(pair.home, **sources(root, site)),
                            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0)))
    expect("no room for the lock file", answer.returncode == 1 and "[lock-file-not-written]" in answer.stderr, answer)


def full_disk(root, site):
    """A disk without room, which takes a mount namespace."""
    place = root / "small"
    place.mkdir()
    pair = Pair(root, site, "unused-disk", {})
    site.provider("acme", "large", ["1.0.0"])
    script = f"mount -t tmpfs -o size=64k none {place} && cp main.tf {place} && cd {place} && head -c 40000 /dev/zero > x; " \
             f"{PRAVOC} init; echo code $?; ls -A; ls -A .terraform/providers 2>/dev/null"
    (pair.ours / "main.tf").write_text(requirements(("large", f"{site.host}/acme/large", "")))
    random = os.urandom(60000)
    body = zip_of({**provider_files("large", "1.0.0"), "data": random})
    name = f"terraform-provider-large_1.0.0_{PLATFORM}.zip"
    path = "/providers/acme/large/1.0.0/download/linux/amd64"
    site.page(f"/files/acme/large/1.0.0/{name}", body)
    site.json(path, {**json.loads(site.pages[path][2]), "shasum": hashlib.sha256(body).hexdigest()})
    site.signed_page("/files/acme/large/1.0.0/SHA256SUMS", f"{hashlib.sha256(body).hexdigest()}  {name}\n".encode())
    answer = subprocess.run(["unshare", "-rm", "sh", "-c", script], cwd=pair.ours, capture_output=True, text=True,
                            env=site.environment(pair.home))
    if "code" not in answer.stdout:
        print("skipped: a full disk needs a mount namespace: " + answer.stderr.strip()[:200])
        return
    expect("a full disk", "code 1" in answer.stdout and "space" in answer.stderr and ".terraform.lock.hcl" not in answer.stdout,
           answer)


def real_mirror(root, site):
    """The real provider of a local mirror: what `terraform init` leaves, and each goes on with what the other left."""
    mirror = plugin_mirror()
    if not mirror:
        print("skipped: there is no mirror of real providers (TF_PLUGIN_MIRROR)")
        return
    settings = root / "real.tfrc"
    settings.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{mirror}"\n  }}\n}}\n')
    environment = {"TF_CLI_CONFIG_FILE": str(settings)}
    pair = Pair(root, site, "real", {"main.tf": requirements(("aws", "hashicorp/aws", "~> 5.0")) + """
provider "aws" {
  region                      = "us-east-1"
  access_key                  = "x"
  secret_key                  = "y"
  skip_credentials_validation = true
  skip_requesting_account_id  = true
  skip_metadata_api_check     = true
}
resource "aws_sqs_queue" "q" {
  name = "q"
}
"""})
    pair.both("init", **environment)
    if not TERRAFORM:
        return
    answer = pair.run(TERRAFORM, pair.ours, "plan", "-input=false", **environment)
    expect("Terraform plans where pravoc has installed", answer.returncode == 0 and "1 to add" in answer.stdout, answer)
    before = tree_of(pair.theirs)
    answer = pair.run(PRAVOC, pair.theirs, "init", **environment)
    expect("pravoc finds all in place where Terraform has installed", answer.returncode == 0 and "previously-installed" in answer.stdout
           and tree_of(pair.theirs) == before, answer)


PARTS = (every_source, merged_requirements, caches, read_only, bad_locks, told_faults, tokens, cli_configuration,
         one_after_the_other, other_platforms, local_backends, no_room_for_the_lock)


def body(root, parts=PARTS):
    root = pathlib.Path(root)
    site = Site(root / "site")
    if not site.key:
        print("skipped: comparing with Terraform, which wants signatures: gpg is not on the PATH")
        import beside_init
        beside_init.TERRAFORM = None
    site.provider("acme", "one", ["1.0.0", "1.2.0", "2.0.0-beta1", "2.0.0"])
    site.provider("acme", "two", ["0.9.0"])
    site.provider("acme", "old", ["1.0.0"])
    site.mirror("example.com", "acme", "net", ["1.0.0", "1.1.0"])
    site.mirror("example.com", "acme", "bare", ["1.0.0"], hashes=False)
    chosen = sys.argv[1:]
    try:
        for part in parts:
            if not chosen or part.__name__ in chosen:
                part(root, site)
    finally:
        site.close()


if __name__ == "__main__":
    sys.exit(main(body))

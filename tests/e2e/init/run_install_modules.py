#!/usr/bin/env python3
"""`init` and `get` fetch modules from registries, git, archives and directories, and leave what Terraform leaves."""
# ctest-labels: core terraform
# ctest-timeout: 1800
import hashlib
import json
import pathlib
import shutil
import subprocess
import sys

from beside_init import TERRAFORM, Pair
from expectations import PRAVOC, expect, main
from site_of_packages import Site, tar_gz_of, zip_of

PACKAGE = {"main.tf": 'module "z" {\n  source = "./m"\n}\n', "m/main.tf": 'output "a" {\n  value = 1\n}\n'}
DEEP = 'output "v" {\n  value = "deep"\n}\n'


def git(directory, *arguments):
    subprocess.run(["git", "-c", "user.name=t", "-c", "user.email=t@example.com", "-c", "init.defaultBranch=main",
                    *arguments], cwd=directory, check=True, capture_output=True)
    return subprocess.run(["git", "rev-parse", "HEAD"], cwd=directory, capture_output=True, text=True).stdout.strip()


def make_repository(root):
    """Two commits: `v1` calls modules of its own, the second and `feature` do not."""
    repository = root / "repository"
    (repository / "sub/deep").mkdir(parents=True)
    (repository / "main.tf").write_text('module "inner" {\n  source = "./sub/deep"\n}\n')
    (repository / "sub/deep/main.tf").write_text(DEEP)
    (repository / "sub/main.tf").write_text('module "up" {\n  source = "../sub/deep"\n}\n')
    git(repository, "init")
    git(repository, "add", ".")
    first = git(repository, "commit", "-m", "1")
    git(repository, "tag", "v1")
    (repository / "main.tf").write_text('output "v" {\n  value = "two"\n}\n')
    git(repository, "commit", "-am", "2")
    git(repository, "branch", "feature")
    # Servers let a commit be fetched by its name only when told so.
    git(repository, "config", "uploadpack.allowAnySHA1InWant", "true")
    return repository, first


def calls(modules):
    """{"name": source} or {"name": (source, version)} as blocks."""
    out = ""
    for name, source in modules.items():
        source, version = source if isinstance(source, tuple) else (source, "")
        out += f'module "{name}" {{\n  source = "{source}"\n' + (f'  version = "{version}"\n' if version else "") + "}\n"
    return out


def every_source(root, site):
    repository = site.repository
    pair = Pair(root, site, "sources", {
        "l/main.tf": 'module "n" {\n  source = "../k"\n}\n', "k/main.tf": "", "main.tf": calls({
            "local": "./l", "git": f"git::file://{repository}", "gitref": f"git::file://{repository}?ref=v1",
            "gitsub": f"git::file://{repository}//sub?ref=v1", "branch": f"git::file://{repository}?ref=feature&depth=1",
            "zip": f"{site.url}/archives/m.zip", "tgz": f"{site.url}/archives/m.tar.gz",
            "zipsub": f"{site.url}/archives/m.zip//m", "glob": f"{site.url}/archives/top.tgz//*",
            "globsub": f"{site.url}/archives/top.tgz//t*/m",
            **{name: f"{site.url}/archives/m.zip?checksum={name}:{hashlib.new(name, site.pages['/archives/m.zip'][2]).hexdigest()}"
               for name in ("md5", "sha1", "sha256", "sha512")},
            "forced": f"{site.url}/archives/plain?archive=tar.gz", "get": f"{site.url}/get", "meta": f"{site.url}/meta",
            "abs": str(repository), "reg": ("reg.example.com/acme/net/aws", "~> 1.0"),
            "regsub": ("reg.example.com/acme/net/aws//m", "1.0.0"), "old": ("reg.example.com/acme/net/aws", "0.9.0"),
            "rc": ("reg.example.com/acme/net/aws", "2.0.0-rc1"), "newest": "reg.example.com/acme/net/aws"})})
    answer = pair.both("init", **site.settings)
    expect("all fetched", answer.returncode == 0, answer)
    site.requests.clear()
    answer = pair.run(PRAVOC, pair.ours, "init", **site.settings)
    expect("the second time nobody is asked", answer.returncode == 0 and not site.requests, str(site.requests))
    answer = pair.run(PRAVOC, pair.ours, "check")
    expect("check reads all of them", "[module-not-installed]" not in answer.stderr and answer.returncode == 0, answer)
    if TERRAFORM:
        answer = pair.run(TERRAFORM, pair.ours, "plan", "-input=false", **site.settings)
        expect("Terraform plans with what pravoc has fetched", answer.returncode == 0, answer)
        answer = pair.run(PRAVOC, pair.theirs, "plan", **site.settings)
        expect("pravoc plans with what Terraform has fetched", answer.returncode == 0, answer)
    # Other constraints and sources are fetched again, the rest stays.
    pair.write({"main.tf": calls({"reg": ("reg.example.com/acme/net/aws", "<= 1.0"), "local": "./k",
                                  "git": f"git::file://{repository}?ref=v1"})})
    pair.both("get", **site.settings)
    pair.write({"main.tf": calls({"reg": ("reg.example.com/acme/net/aws", ">= 1.0")})})
    answer = pair.both("get", **site.settings)
    expect("what will do stays", '"Version":"1.0.0"' in (pair.ours / ".terraform/modules/modules.json").read_text(), answer)
    answer = pair.both("get", "-update", **site.settings)
    expect("-update takes the newest", '"Version":"1.1.0"' in (pair.ours / ".terraform/modules/modules.json").read_text(),
           answer)


def symbolic_links(root, site):
    """A linked module calls what is beside the link's target, and `path.module` is that target."""
    def module(value):
        return f'output "v" {{\n  value = {value}\n}}\n'

    pair = Pair(root, site, "links", {
        "main.tf": calls({"m": "./m"}) + module("module.m.v"), "n/main.tf": module('"the wrong module"'),
        "lib/m/main.tf": calls({"n": "../n"}) + module('"${path.module} ${module.n.v}"'),
        "lib/n/main.tf": module("path.module")})
    pair.each(lambda directory: (directory / "m").symlink_to("lib/m"))
    pair.both("init")
    for tool, directory in pair.tools:
        answer = pair.run(tool, directory, "plan", "-no-color")
        expect(f"{tool} follows the link", '"lib/m lib/n"' in answer.stdout, answer)


def commits(root, site):
    """What Terraform cannot: a commit with a depth."""
    pair = Pair(root, site, "commits", {"main.tf": calls({"a": f"git::file://{site.repository}?ref={site.commit}&depth=1"})})
    answer = pair.run(PRAVOC, pair.ours, "init")
    expect("a commit", answer.returncode == 0 and "inner" in (pair.ours / ".terraform/modules/a/main.tf").read_text(), answer)


def of_tests(root, site):
    pair = Pair(root, site, "tests", {
        "main.tf": "", "setup/main.tf": 'module "q" {\n  source = "../k"\n}\n', "k/main.tf": "",
        "a.tftest.hcl": 'run "one" {\n  module {\n    source = "./k"\n  }\n}\n',
        "tests/main.tftest.hcl": 'run "setup" {\n  module {\n    source = "./setup"\n  }\n}\n'
                                 'run "reg" {\n  module {\n    source  = "reg.example.com/acme/net/aws"\n'
                                 '    version = "1.0.0"\n  }\n}\n'})
    pair.both("init", **site.settings)
    answer = pair.run(PRAVOC, pair.ours, "test", **site.settings)
    expect("runs use the installed modules", "Success! 3 passed" in answer.stdout, answer)


def told_faults(root, site):
    site.pages["/archives/refused.zip"] = (403, {}, b"")
    site.page("/archives/damaged.zip", zip_of(PACKAGE)[:-40])
    site.page("/archives/escape.tar.gz", tar_gz_of({"main.tf": "", "../../../x": ""}))
    site.page("/archives/below.tar.gz", tar_gz_of({"main.tf": "", "a/b": ""}, links=[("a", ".")]))
    site.page("/nowhere", b"<html></html>")
    site.pages["/round"] = (200, {"X-Terraform-Get": f"{site.url}/round"}, b"")
    repository, net = site.repository, "reg.example.com/acme/net/aws"
    cases = (
        (f"git::file://{repository}?ref=nope", "", "module-not-fetched", "nope"),
        (f"git::file://{repository}?ref=--upload-pack=x", "", "module-not-fetched", "dash"),
        (f"git::file://{root}/nothing", "", "module-not-fetched", "git:"),
        (f"git::file://{repository}//nothing", "", "module-not-fetched", "no directory `nothing`"),
        (f"{site.url}/archives/none.zip", "", "module-not-fetched", "404"),
        (f"{site.url}/archives/refused.zip", "", "module-not-fetched", "403"),
        (f"{site.url}/archives/damaged.zip", "", "module-not-fetched", "archive"),
        (f"{site.url}/archives/escape.tar.gz", "", "module-not-fetched", "is outside the target directory"),
        (f"{site.url}/archives/m.zip?checksum=sha256:{'0' * 64}", "", "module-not-fetched", "checksum"),
        (f"{site.url}/nowhere", "", "module-not-fetched", "X-Terraform-Get"),
        (f"{site.url}/round", "", "module-not-fetched", "too many redirects"),
        ("https://someone:very-secret@localhost:1/x.zip", "", "module-not-fetched", "connect"),
        (f"hg::{site.url}/repository", "", "cannot-fetch-module", "terraform init"),
        (net, "> 5", "no-acceptable-module-version", "1.1.0"),
        ("reg.example.com/acme/none/aws", "", "module-not-fetched", "not found in the registry"),
        ("localhost.example.invalid/acme/none/aws", "", "module-not-fetched", "resolve"),
    )
    for number, (source, version, code, words) in enumerate(cases):
        pair = Pair(root, site, f"fault-{number}", {"main.tf": "\n" + calls({"m": (source, version) if version else source})})
        answer = pair.run(PRAVOC, pair.ours, "init", **site.settings)
        expect(f"{source} is told at its place", answer.returncode == 1 and f"[{code}]" in answer.stderr
               and words in answer.stderr and "main.tf:3:" in answer.stderr, answer)
        said = "\n".join(line for line in answer.stderr.splitlines() if "source = " not in line) + answer.stdout
        expect("passwords are not repeated", "very-secret" not in said, answer)
        expect(f"{source} leaves nothing", not list(pair.ours.glob(".terraform/modules/*/*"))
               and not list(pair.ours.glob(".terraform/modules/.new-*")), str(list(pair.ours.rglob("*"))))
    # One that fails does not take the others along.
    pair = Pair(root, site, "some", {"main.tf": calls({"bad": f"{site.url}/archives/none.zip",
                                                       "good": f"{site.url}/archives/m.zip"})})
    answer = pair.run(PRAVOC, pair.ours, "init")
    entries = json.loads((pair.ours / ".terraform/modules/modules.json").read_text())["Modules"]
    expect("the good one is there", answer.returncode == 1 and [e["Key"] for e in entries] == ["", "good"], str(entries))
    # A module that fetches itself, for ever.
    (root / "self").mkdir()
    (root / "self/main.tf").write_text(calls({"again": f"{root}/self"}))
    pair = Pair(root, site, "endless", {"main.tf": calls({"m": f"{root}/self"})})
    answer = pair.run(PRAVOC, pair.ours, "init")
    expect("a module that calls itself", answer.returncode == 1 and "[module-cycle]" in answer.stderr, answer)
    answer = pair.run(PRAVOC, pair.ours, "init", PATH="/nonexistent")
    pair = Pair(root, site, "no-git", {"main.tf": calls({"m": f"git::file://{repository}"})})
    answer = pair.run(PRAVOC, pair.ours, "init", PATH="/nonexistent")
    expect("without git", answer.returncode == 1 and "program `git` not found" in answer.stderr, answer)


def left_to_validate(root, site):
    """What is about values does not keep from installing."""
    module = f'module "m" {{\n  source  = "{site.url}/archives/m.zip"\n  unknown = 1\n}}\n'
    for name, text in (("argument", module), ("output", calls({"m": f"{site.url}/archives/m.zip"})
                                              + 'output "o" {\n  value     = 1\n  ephemeral = true\n}\n')):
        pair = Pair(root, site, f"faulty-{name}", {"main.tf": text})
        # Terraform 1.15 stops at the argument (docs/reference/deviations.md).
        answer = pair.run(PRAVOC, pair.ours, "init") if name == "argument" else pair.both("init")
        expect(f"init with a faulty {name}", answer.returncode == 0 and (pair.ours / ".terraform/modules/m/main.tf").exists(), answer)
        pair.both("validate", compare=False)


def flags(root, site):
    pair = Pair(root, site, "flags", {"main.tf": calls({"m": f"{site.url}/archives/m.zip"})})
    answer = pair.run(PRAVOC, pair.ours, "init", "-get=false")
    expect("-get=false fetches nothing", not (pair.ours / ".terraform").exists(), answer)
    answer = pair.run(PRAVOC, pair.ours, "init", "-json")
    lines = [json.loads(line) for line in answer.stdout.splitlines()]
    expect("-json", answer.returncode == 0 and answer.stderr == "" and lines[0]["type"] == "version"
           and any("- m in " in line["@message"] for line in lines), answer)
    pair.write({"main.tf": calls({"m": f"{site.url}/archives/none.zip"})})
    answer = pair.run(PRAVOC, pair.ours, "init", "-json")
    found = [json.loads(line) for line in answer.stdout.splitlines() if '"diagnostic"' in line]
    expect("-json of a fault", answer.returncode == 1 and any(
        line["diagnostic"].get("code") == "module-not-fetched" and line["diagnostic"]["range"]["start"]["line"] == 2
        for line in found), answer)

    for name, source in (("from-archive", f"{site.url}/archives/m.zip"), ("from-git", f"git::file://{site.repository}?ref=v1"),
                         ("from-directory", str(site.repository))):
        pair = Pair(root, site, name, {})
        answer = pair.run(PRAVOC, pair.ours, "init", f"-from-module={source}")
        expect(f"-from-module={source}", answer.returncode == 0 and (pair.ours / "main.tf").exists(), answer)
        answer = pair.run(PRAVOC, pair.ours, "init", f"-from-module={source}")
        expect("only into an empty directory", answer.returncode == 1 and "empty" in answer.stderr, answer)


def body(root):
    root = pathlib.Path(root)
    if not shutil.which("git"):
        print("skipped: git is not on the PATH")
        sys.exit(77)
    site = Site(root / "site")
    site.repository, site.commit = make_repository(root)
    site.page("/archives/m.zip", zip_of(PACKAGE))
    site.page("/archives/m.tar.gz", tar_gz_of(PACKAGE))
    site.page("/archives/top.tgz", tar_gz_of({f"top/{name}": text for name, text in PACKAGE.items()}))
    site.page("/archives/plain", tar_gz_of(PACKAGE))
    site.pages["/get"] = (200, {"X-Terraform-Get": f"{site.url}/archives/m.zip"}, b"")
    site.page("/meta", f'<html><head><meta name="terraform-get" content="{site.url}/archives/m.zip"></head></html>'.encode())
    site.module("acme/net/aws", {"1.0.0": f"{site.url}/archives/m.zip", "1.1.0": "/archives/m.tar.gz",
                                 "2.0.0-rc1": f"git::file://{site.repository}?ref=v1",
                                 "0.9.0": f"git::file://{site.repository}//sub?ref=v1"})
    settings = root / "hosts.tfrc"
    settings.write_text(f'host "reg.example.com" {{\n  services = {{\n    "modules.v1" = "{site.url}/modules/"\n  }}\n}}\n')
    site.settings = {"TF_CLI_CONFIG_FILE": str(settings)}
    chosen = sys.argv[1:]
    try:
        for part in (every_source, symbolic_links, commits, of_tests, told_faults, left_to_validate, flags):
            if not chosen or part.__name__ in chosen:
                part(root, site)
    finally:
        site.close()


if __name__ == "__main__":
    sys.exit(main(body))

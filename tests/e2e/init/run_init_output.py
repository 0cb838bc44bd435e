#!/usr/bin/env python3
"""The progress lines, JSON events and flags of `init` and `providers`, beside Terraform 1.15."""
# ctest-labels: terraform
# ctest-timeout: 600
import json
import pathlib
import re
import shutil

from beside_init import Pair, requirements
from harness import PRAVOC, expect, main, peers
from site_of_packages import Site, zip_of

# Two explanations that only Terraform gives, and pravoc's remark that the scripts of the site are no plugins.
OMITTED = ("Partner and community providers", "terraform.io/builtin/terraform", "- the provider `")
PROGRESS = re.compile(r"^(?:- (?!Obtained)|Downloading |Initializing |Upgrading ).*"
                      r"|^Successfully configured the backend \S+!"
                      r"|^Terraform has been successfully initialized!|(?<=Error: )Failed to [\w ]*", re.M)


class Both(Pair):
    """pravoc is called `terraform`, and each program has a plugin cache of its own."""

    def __init__(self, root, site, name, files):
        super().__init__(root, site, name, {})
        self.theirs.mkdir(exist_ok=True)
        self.tools = [(root / "terraform", self.ours), (peers.program("terraform-1.15"), self.theirs)]
        self.write(files)
        self.each(lambda directory: directory.with_suffix(".cache").mkdir())

    def same(self, view, *arguments):
        answers = [self.run(tool, directory, *arguments, "-no-color",
                            TF_PLUGIN_CACHE_DIR=str(directory.with_suffix(".cache")))
                   for tool, directory in self.tools]
        ours, theirs = ((answer.returncode, view(answer)) for answer in answers)
        expect(f"{self.name}: {' '.join(arguments)}", ours == theirs and ours[1],
               f"pravoc:    {ours}\n  terraform: {theirs}\n{answers[0].stderr}")

    def forget(self):
        self.each(lambda directory: shutil.rmtree(directory / ".terraform"))


def events(answer):
    """Without their order, since providers are installed concurrently."""
    lines = [json.loads(line) for line in answer.stdout.splitlines()]
    assert lines[0]["type"] == "version" and not answer.stderr, answer
    return sorted((line["type"], line["@level"], line.get("message_code") or line["@message"] * (line["type"] == "log"))
                  for line in lines if line["type"] != "version" and not line["@message"].startswith(OMITTED))


def progress(answer):
    return sorted(line for line in PROGRESS.findall(answer.stdout + answer.stderr)
                  if not any(words in line for words in OMITTED))


def configuration(site, version, state):
    registry = site.host.replace("localhost", "127.0.0.1")  # the host of a module needs a dot
    return {"local/main.tf": "", "main.tf": (
        requirements(("a", f"{site.host}/acme/a", ""), ("b", f"{site.host}/acme/b", version))
        + f'terraform {{\n  backend "local" {{ path = "{state}" }}\n}}\nmodule "l" {{ source = "./local" }}\n'
        + f'module "r" {{ source = "{registry}/acme/m/aws" }}\nmodule "z" {{ source = "{site.url}/m.zip" }}\n')}


def life_of_directory(root, site, name, view, *flags):
    both = Both(root, site, name, configuration(site, "~> 1.0", "first"))
    both.same(view, "init", *flags)
    both.same(view, "init", "-ignore-remote-version", *flags)
    both.forget()
    both.same(view, "init", "-backend=false", *flags)
    both.same(view, "init", *flags)
    both.write(configuration(site, "2.0.0", "second"))
    # Terraform lists the local modules again.
    both.same(lambda answer: [line for line in view(answer) if "- l in" not in str(line)], "init", "-upgrade",
              "-force-copy", *flags)


def failures(root, site):
    def titles(answer):
        return [line for line in progress(answer) if line.startswith("Failed")]

    del site.pages["/files/acme/gone/1.0.0/terraform-provider-gone_1.0.0_linux_amd64.zip"]
    for name, text in (("unknown", requirements(("a", f"{site.host}/acme/none", ""))),
                       ("version", requirements(("a", f"{site.host}/acme/a", "9"))),
                       ("package", requirements(("a", f"{site.host}/acme/gone", ""))),
                       ("module", f'module "m" {{ source = "{site.url}/none.zip" }}\n')):
        Both(root, site, name, {"main.tf": text}).same(titles, "init")
    Both(root, site, "empty", {}).same(lambda answer: "output_init_empty_message" in answer.stdout, "init", "-json")


def providers_flags(root, site):
    both = Both(root, site, "providers", {
        "main.tf": requirements(("b", f"{site.host}/acme/b", "1.0.0")),
        "helper/main.tf": requirements(("a", f"{site.host}/acme/a", "")),
        "checks/x.tftest.hcl": 'run "plain" {}\nrun "helped" {\n  module {\n    source = "./helper"\n  }\n}\n'})
    both.same(progress, "init", "-test-directory=checks")
    both.same(lambda answer: answer.stdout.strip(), "providers", "-test-directory=checks")
    both.same(progress, "providers", "lock", "-test-directory=checks", "-platform=darwin_arm64")
    expect("the same lock file", both.lock() == (both.theirs / ".terraform.lock.hcl").read_text(), both.lock())
    for flags, downloads in (([], True), (["-enable-plugin-cache"], False)):
        site.requests.clear()
        answer = both.run(PRAVOC, both.ours, "providers", "lock", *flags,
                          TF_PLUGIN_CACHE_DIR=str(both.ours.with_suffix(".cache")))
        expect(f"providers lock {flags}", answer.returncode == 0
               and any(path.endswith(".zip") for path, _ in site.requests) == downloads, answer)
    both.write({"main.tf": requirements(("b", f"{site.host}/acme/b", ""))})
    for flags, version in (([], "1.0.0"), (["-lock-file=false"], "2.0.0")):
        for tool, directory in both.tools:
            answer = both.run(tool, directory, "providers", "mirror", *flags, version)
            expect(f"providers mirror {flags}", [path.name for path in directory.glob(f"{version}/*/*/b/*.zip")]
                   == [f"terraform-provider-b_{version}_linux_amd64.zip"], answer)


def body(root):
    root = pathlib.Path(root)
    peers.program("gpg")
    (root / "terraform").symlink_to(pathlib.Path(PRAVOC).resolve())
    site = Site(root / "site")
    try:
        for kind, versions in (("a", ["1.0.0"]), ("b", ["1.0.0", "2.0.0"]), ("gone", ["1.0.0"])):
            site.provider("acme", kind, versions)
        site.page("/m.zip", zip_of({"main.tf": 'module "inner" { source = "./sub" }', "sub/main.tf": ""}))
        site.module("acme/m/aws", {"1.0.0": f"{site.url}/m.zip"})
        life_of_directory(root, site, "json", events, "-json")
        life_of_directory(root, site, "text", progress)
        failures(root, site)
        providers_flags(root, site)
    finally:
        site.close()


if __name__ == "__main__":
    raise SystemExit(main(body))

#!/usr/bin/env python3
# ctest-labels: core terraform
# ctest-timeout: 600
"""No provider runs but the one that the lock file has, and that the configuration asks for: what was changed after `init` is
refused with what to do about it, as Terraform refuses it."""
import os
import re
import shutil
import subprocess
import time

from beside_terraform import TERRAFORM
from expectations import expect, main
from place_of_plugin import PLUGIN, SYSTEM, Place

CONFIGURATION = """
terraform {
  required_providers {
    fake = {
      source  = "hashicorp/fake"
      version = "~> 1.0"
    }
  }
}
resource "fake_object" "a" {
  name = "a"
}
"""
LOCK = ".terraform.lock.hcl"
PACKAGE = f".terraform/providers/registry.terraform.io/hashicorp/fake/1.1.0/{SYSTEM}"


def replace(path, pattern, text):
    path.write_text(re.sub(pattern, text, path.read_text()))


def own_copy(place):
    """The package is a link to the mirror; from now on it is a directory."""
    package = place / PACKAGE
    files = shutil.copytree(package.resolve(), place / "copy")
    package.unlink()
    files.rename(package)
    return package


def change_program(place):
    with (own_copy(place) / "terraform-provider-fake_v1.1.0").open("ab") as file:
        file.write(b"!")


# What changes after `init`, and what each command says then: an id and words of its help, or nothing where all is well.
# `validate` is Terraform's, which does not mind versions; a prompt needs no provider.
CASES = {
    "nothing": (lambda place: None, {"plan": "", "validate": "", "providers schema -json": "", "console": ""}),
    "another constraint": (lambda place: replace(place / "main.tf", "~> 1.0", "~> 2.0"), {
        "plan": "[locked-version-refused] init -upgrade", "apply -auto-approve": "[locked-version-refused]",
        "refresh": "[locked-version-refused]", "destroy -auto-approve": "[locked-version-refused]",
        "import fake_object.a x": "[locked-version-refused]", "providers schema -json": "[locked-version-refused]",
        "graph -type=plan": "[locked-version-refused]", "validate": ""}),
    "a constraint that holds, too": (lambda place: replace(place / "main.tf", "~> 1.0", ">= 1.1"), {"plan": ""}),
    "no lock file": (lambda place: (place / LOCK).unlink(), {"plan": "[provider-missing] has no entry for this provider; run `pravoc init`",
                                                             "validate": "[provider-missing]"}),
    "an empty lock file": (lambda place: (place / LOCK).write_text(""), {"plan": "[provider-missing]", "validate": "[provider-missing]"}),
    "a damaged lock file": (lambda place: (place / LOCK).write_text("provider {"), {"plan": LOCK, "validate": LOCK}),
    "nothing installed": (lambda place: shutil.rmtree(place / ".terraform"), {
        "plan": "[provider-missing] selects version 1.1.0, which is not installed;", "validate": "[provider-missing]"}),
    "a provider that nothing uses yet": (lambda place: replace(place / "main.tf", "required_providers {", 'required_providers {\n    more = { source = "acme/more" }'), {
        "plan": "[provider-missing]", "validate": "[provider-missing]"}),
    "another program": (change_program, {"plan": "[provider-error] run `pravoc init`", "validate": "[provider-error]"}),
    "no checksums": (lambda place: replace(place / LOCK, r"(?s)  hashes = .*?\]\n", ""), {"plan": "", "validate": ""}),
    "checksums of a later time": (lambda place: replace(place / LOCK, "h1:", "h9:"), {"plan": ""}),
}


def refusals(base):
    place = Place(base, "refusals", ("1.0.0", "1.1.0"), CONFIGURATION)
    answer = place.run("apply", "-auto-approve")
    expect("apply", answer.returncode == 0, answer)
    first = place.path.rename(place.path.with_name("first"))
    for what, (change, commands) in CASES.items():
        # The same place each time: what is remembered of the package before the change must not help it.
        shutil.rmtree(place.path, ignore_errors=True)
        shutil.copytree(first, place.path, symlinks=True)
        change(place.path)
        for command, words in commands.items():
            answer = place.run(*command.split())
            said = " ".join(answer.stderr.split())
            told = words.split(" ", 1) if words else []
            expect(f"{what}: {command}", answer.returncode == (1 if words else 0) and all(part in said for part in told), answer)
            if TERRAFORM and "graph" not in command:
                theirs = subprocess.run([TERRAFORM, *command.split()], cwd=place.path, capture_output=True, text=True,
                                        stdin=subprocess.DEVNULL, env=place.environment | {"CHECKPOINT_DISABLE": "1"}, timeout=120)
                expect(f"{what}: {command}: as Terraform", answer.returncode == theirs.returncode, theirs)


def changed_package_of_a_specification(base):
    place = Place(base, "specification", ("1.1.0",), CONFIGURATION)
    (place.path / "main.tf").unlink()
    (place.path / "main.cue").write_text('package a\nimport "pravo.dev/providers/hashicorp/fake"\n'
                                         'p: fake.#Provider\na: p.#Resource.fake_object & {name: "a"}\n')
    answer = place.run("plan", "-out=p")
    expect("specification: is planned", answer.returncode == 0, answer)
    change_program(place.path)
    for command in ("plan", "plan ./...", "apply p"):
        answer = place.run(*command.split())
        expect(f"specification: {command}", answer.returncode == 1 and "do not match the checksums" in answer.stderr
               and not place.objects(), answer)


def remembered(base):
    """The checksum of a package is remembered for as long as none of its files changes."""
    place = Place(base, "remembered", ("1.1.0",), CONFIGURATION)
    package = own_copy(place.path)
    time.sleep(2.1)
    for _ in range(2):
        answer = place.run("plan")
        expect("remembered: as it was", answer.returncode == 0, answer)
    expect("remembered", any((place.path / "cache/packages").iterdir()), "nothing is")
    (package / "beside").write_text("a")
    expect("remembered: one file more", place.run("plan").returncode == 1, "it ran")
    (package / "beside").unlink()
    program = package / "terraform-provider-fake_v1.1.0"
    before = program.stat()
    with program.open("r+b") as file:
        file.seek(-1, os.SEEK_END)
        file.write(b"!")
    os.utime(program, ns=(before.st_atime_ns, before.st_mtime_ns))
    answer = place.run("plan")
    expect("remembered: another program of the same size and time", answer.returncode == 1 and "[provider-error]" in answer.stderr, answer)


def advice(base):
    """What the errors say to do is enough."""
    place = Place(base, "advice", ("1.0.0", "1.1.0", "2.0.0"), CONFIGURATION)
    for what, change, remedy in (("version", CASES["another constraint"][0], ("init", "-upgrade")),
                                 ("lock file", lambda path: (path / LOCK).unlink(), ("init",)),
                                 ("packages", lambda path: shutil.rmtree(path / ".terraform"), ("init",))):
        change(place.path)
        expect(f"advice: {what}: refused", place.run("plan").returncode == 1, "it was planned")
        answer = place.run(*remedy)
        expect(f"advice: {what}: {remedy}", answer.returncode == 0, answer)
        answer = place.run("plan")
        expect(f"advice: {what}: it plans", answer.returncode == 0, answer)


def saved_plans(base):
    """A plan is carried out by the provider that made it, or not at all."""
    place = Place(base, "saved", ("1.1.0",), CONFIGURATION.replace("~> 1.0", ">= 1.0"))
    lock = place.path / LOCK
    first = lock.read_text()

    def expect_apply(what, good, **variables):
        answer = place.run("apply", "p", **variables)
        if good:
            expect(f"saved plan: {what}", answer.returncode == 0 and place.objects() == ["a"], answer)
            expect(f"saved plan: {what}: undone", place.run("destroy", "-auto-approve", **variables).returncode == 0, "not destroyed")
        else:
            expect(f"saved plan: {what}", answer.returncode == 1 and "[plan-of-other-provider]" in answer.stderr
                   and "hashicorp/fake" in answer.stderr and place.objects() == [], answer)

    def plan():
        answer = place.run("plan", "-out=p")
        expect("saved plan: is saved", answer.returncode == 0, answer)

    plan()
    place.release("2.0.0")
    expect("saved plan: upgrade", place.run("init", "-upgrade").returncode == 0, "no upgrade")
    expect_apply("another version", False)
    lock.write_text(first)
    expect("saved plan: back again", place.run("init").returncode == 0, "no way back")
    expect_apply("its own version", True)
    plan()
    replace(lock, "hashes = \\[", 'hashes = [\n    "h1:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",')
    expect_apply("one more platform in the lock file", True)
    lock.write_text(first)
    plan()
    with (own_copy(place.path) / "terraform-provider-fake_v1.1.0").open("ab") as file:
        file.write(b"!")
    replace(lock, '"h1:.*"', '"h1:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="')
    expect_apply("another package of its version", False)
    overridden = place.path / "overridden.tfrc"
    overridden.write_text(f'provider_installation {{\n  dev_overrides {{\n    "hashicorp/fake" = "{place.path / PACKAGE}"\n  }}\n}}\n')
    expect_apply("a provider that is being worked on", True, TF_CLI_CONFIG_FILE=str(overridden))


def constraints(base):
    """What may be written as the version of a provider, and what it means."""
    place = Place(base, "constraints", ("1.0.0", "1.1.0", "2.0.0"), CONFIGURATION)
    for text, chosen in (("v1.0.0", ""), (">= v1.0", ""), ("1.0.0.0", ""), ("1.0.0+x", ""), ("!= 2.0.0+x", "2.0.0"), (">= 1.0.0+x, < 2", "1.1.0"),
                         ("~> 1", "1.1.0"), ("1", "1.0.0"), (" =1.0", "1.0.0")):
        (place.path / LOCK).unlink(missing_ok=True)
        (place.path / "main.tf").write_text(CONFIGURATION.replace("~> 1.0", text))
        answer = place.run("init")
        found = re.findall(r' version .*"(.*)"', (place.path / LOCK).read_text()) if (place.path / LOCK).exists() else []
        expect(f"constraint `{text}`", found == [chosen] * bool(chosen) and answer.returncode == int(not chosen), answer)
        if TERRAFORM:
            (place.path / LOCK).unlink(missing_ok=True)
            theirs = subprocess.run([TERRAFORM, "init"], cwd=place.path, capture_output=True, text=True, timeout=120,
                                    stdin=subprocess.DEVNULL, env=place.environment | {"CHECKPOINT_DISABLE": "1"})
            expect(f"constraint `{text}`: as Terraform", theirs.returncode == answer.returncode, theirs)


def overrides(base):
    """A program that is being worked on is used as it is, which is told; the lock file is for others."""
    place = Place(base, "overrides", ("1.1.0",), CONFIGURATION)
    locked = (place.path / LOCK).read_text()
    settings = place.path / "overrides.tfrc"
    settings.write_text(f'provider_installation {{\n  dev_overrides {{\n    "hashicorp/fake" = "{place.path}/build"\n  }}\n}}\n')
    place.environment["TF_CLI_CONFIG_FILE"] = str(settings)
    for command in ("plan", "validate", "apply -auto-approve"):
        answer = place.run(*command.split())
        expect(f"overrides: {command}: nothing was built", answer.returncode == 1 and "[override-missing]" in answer.stderr
               and "terraform-provider-fake" in answer.stderr, answer)
    (place.path / "build").mkdir()
    shutil.copy2(PLUGIN, place.path / "build/terraform-provider-fake")
    (place.path / "main.tf").write_text(CONFIGURATION.replace("~> 1.0", "~> 9.0"))
    for command in ("plan", "validate", "apply -auto-approve"):
        answer = place.run(*command.split())
        expect(f"overrides: {command}", answer.returncode == 0 and answer.stderr.count("[provider-in-development]") == 1, answer)
    typo = place.path / "typo.tfrc"
    typo.write_text(settings.read_text().replace("dev_overrides", "dev_overides"))
    answer = place.run("providers", "schema", "-json", TF_CLI_CONFIG_FILE=str(typo))
    expect("overrides: a typo in the settings is told", "warning: `dev_overides`" in answer.stderr and "typo.tfrc:2" in answer.stderr, answer)
    answer = place.run("init")
    expect("overrides: init leaves the lock file alone", answer.returncode == 0 and (place.path / LOCK).read_text() == locked, answer)


def bad_packages(base):
    """What a mirror has need not be a provider."""
    place = Place(base, "packages", ("1.1.0",), CONFIGURATION)
    program = place.path / f"mirror/registry.terraform.io/hashicorp/fake/1.1.0/{SYSTEM}/terraform-provider-fake_v1.1.0"

    def expect_words(what, command, good, *words):
        (place.path / LOCK).unlink(missing_ok=True)
        answer = place.run("init")
        if command != "init":
            answer = place.run(command)
        said = " ".join((answer.stdout + answer.stderr).split())
        expect(f"package: {what}", answer.returncode == int(not good) and all(word in said for word in words), answer)

    program.chmod(0o644)
    expect_words("no permission", "plan", False, "Permission denied", "chmod +x", "terraform-provider-fake_v1.1.0")
    program.write_bytes(b"\x7fELF of another machine")
    program.chmod(0o755)
    expect_words("another machine", "plan", False, "Exec format error", "is not an executable for this platform")
    program.rename(program.with_name("README"))
    expect_words("no program", "init", False, "[provider-not-installed]", "has no executable `terraform-provider-fake`")


def own_providers(base):
    """Ours need no lock file, and do not come in the place of one that was installed."""
    place = Place(base, "own")
    (place.path / "main.tf").write_text('resource "random_pet" "a" {}\n')
    expect("own: no init is needed", place.run("plan").returncode == 0, "refused")
    (place.path / ".terraform/providers/registry.terraform.io/hashicorp/random/3.0.0").mkdir(parents=True)
    answer = place.run("plan")
    expect("own: an installed one is not in the lock file", answer.returncode == 1 and "[provider-missing]" in answer.stderr, answer)
    answer = place.run("init")
    expect("own: init is content with ours", answer.returncode == 0 and "using the built-in provider" in answer.stdout, answer)
    answer = place.run("plan")
    expect("own: so it plans", answer.returncode == 0, answer)
    (place.path / "main.tf").write_text('resource "random_pet" "a" {\n  lenght = 3\n}\n')
    answer = place.run("check")
    expect("own: and `check` knows their arguments", answer.returncode == 1 and "lenght" in answer.stderr + answer.stdout, answer)
    shutil.rmtree(place.path / ".terraform")
    answer = place.run("check", "-fail-on=error")
    expect("own: which it does not before `init`", answer.returncode == 0, answer)


def body(base):
    if not PLUGIN or not os.path.exists(PLUGIN):
        expect("terraform-provider-fake is built", False, str(PLUGIN))
        return
    refusals(base)
    changed_package_of_a_specification(base)
    remembered(base)
    advice(base)
    saved_plans(base)
    constraints(base)
    overrides(base)
    bad_packages(base)
    own_providers(base)


if __name__ == "__main__":
    raise SystemExit(main(body))

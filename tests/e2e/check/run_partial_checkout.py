#!/usr/bin/env python3
"""What depends on the machine or the clone is a warning in `check`: version pins, submodules and git-crypt."""
from harness import expect_equal, main
from lint_repository import Repository, variables

PIN = 'terraform {\n  required_version = "~> 1.9.0"\n}\n'
ENCRYPTED = "\0GITCRYPT\0" + bytes(range(256)).decode(errors="surrogateescape") * 4
CALL = """module "m" {
  source = "%s"
  name   = var.name
}
output "id" {
  value = module.m.id
}
"""


def version_pins(top):
    repository = Repository(top, {"main.tf": PIN + variables("spare")})
    expect_equal("a pin hides nothing", repository.findings(),
                 [("unsupported-version", "main.tf", 2), ("unused-variable", "main.tf", 4)])
    repository.run("check")
    repository.run("check", "-strict", code=1)
    for command in ("validate", "plan", "init"):
        repository.says(command, "unsupported-version", code=1)

    repository.write(PIN)
    repository.run("check", "-baseline", "b.json", "-update-baseline")
    repository.run("check", "-baseline", "b.json", "-strict")
    for files in ({"main.tf": "# pravoc:ignore unsupported-version we run 1.9\n" + PIN},
                  {"main.tf": PIN, "pravoc.hcl": 'check {\n  severity = { unsupported-version = "off" }\n}\n'}):
        repository = Repository(top, files)
        expect_equal("it can be suppressed", repository.findings(), [])
        repository.says("plan", "unsupported-version", code=1)


def submodules(top):
    for source in ("./shared/modules/db", "./shared"):
        repository = Repository(top, {"main.tf": CALL % source + variables("name", "spare"),
                                      ".gitmodules": '[submodule "shared"]\n\tpath = shared\n\turl = ../shared\n'})
        (repository.path / "shared").mkdir()
        expect_equal(source, repository.findings(),
                     [("module-directory-missing", "main.tf", 2), ("unused-variable", "main.tf", 11)])
        repository.says("check -all", "git submodule update --init")
        repository.run("validate", code=1)
        repository.write("shared/README", "checked out")
        repository.run("check", code=1)
    repository.remove("shared/README")
    for name, wanted in ("shared/boot.sh", []), ("shared-too/boot.sh", [("missing-file", "main.tf", 1)]):
        repository.write(f'output "o" {{ value = file("{name}") }}\n')
        expect_equal(name, repository.findings(), wanted)
    repository.write(CALL % "./shared-too" + variables("name"))
    repository.says("check", "module-directory-missing", code=1)


def downloaded_packages(top):
    inside = CALL % "./.terraform/modules/all/db" + variables("name")
    repository = Repository(top, {"main.tf": 'module "all" { source = "git::https://example.com/a.git" }\n' + inside})
    repository.says("check -all", "module `all` is not installed [module-directory-missing]")
    repository.says("check", "module-directory-missing", code=1, TF_DATA_DIR="elsewhere")
    repository.write(inside)
    repository.says("check", "module-directory-missing", code=1)


def git_crypt(top):
    repository = Repository(top, {"main.tf": variables("spare"), "terraform.tfvars": ENCRYPTED})
    expect_equal("a variable file", [code for code, _, _ in repository.findings()],
                 ["file-not-text", "unused-variable"])
    repository.says("check -all", "git-crypt unlock")
    repository.says("plan", "file-not-text", code=1)
    repository.write("terraform.tfvars", ENCRYPTED.replace("GITCRYPT", "WHATEVER"))
    repository.says("check", "file-not-text", code=1)

    repository = Repository(top, {"main.tf": "locals {\n  used_there = 1\n}\n", "secret.tf": ENCRYPTED})
    expect_equal("nothing is called unused", [code for code, _, _ in repository.findings()], ["file-not-text"])
    repository.run("check")

    repository = Repository(top, {"main.tf": 'output "key" {\n  value = file("key.pem")\n}\n', "key.pem": ENCRYPTED})
    expect_equal("a file that a function reads", repository.findings(), [])
    repository.says("validate", "not UTF-8", code=1)
    repository.write("key.pem", ENCRYPTED.replace("GITCRYPT", "WHATEVER"))
    repository.says("check", "certain-failure", code=1)


def body(top):
    for part in (version_pins, submodules, downloaded_packages, git_crypt):
        part(top)


if __name__ == "__main__":
    raise SystemExit(main(body))

#!/usr/bin/env python3
"""`check DIR/...`: which directories are roots, libraries, each finding once, and the order of the text output."""
# ctest-labels: golden
import ctypes
import json
import os
import random
import re
import subprocess
import sys

from harness import PRAVOC, expect, main
from lint_repository import Repository

UNUSED = "locals {\n  spare = 1\n}\n"
SECRET_OUTPUT = """
resource "random_id" "it" {
  byte_length = 4
}
output "generated" {
  value = sensitive(random_id.it.hex)
}
"""


def call(source, name="m"):
    return f'module "{name}" {{\n  source = "{source}"\n}}\n'


class Tree(Repository):
    def __init__(self, top, name, files, links=None):
        self.name = name
        super().__init__(top, files, name=re.sub(r"\W+", "-", name))
        for path, target in (links or {}).items():
            (self.path / path).parent.mkdir(parents=True, exist_ok=True)
            os.symlink(target, self.path / path)

    def finds(self, wanted, *arguments, **options):
        """`wanted` has (id, path) for each finding that is not about stored secrets."""
        found = [(d["code"], d.get("range", {}).get("filename"))
                 for d in self.report(*arguments, **options)["diagnostics"]
                 if d["code"] != "secret-in-state"]
        expect(f"{self.name}: check {' '.join(arguments)} finds {wanted}", sorted(found) == sorted(wanted), str(found))


def paths(top):
    tree = Tree(top, "shared module", {"east/main.tf": call("../common"), "deep/west/main.tf": call("../../common"),
                                       "common/main.tf": UNUSED})
    for arguments in (["./..."], ["..."], ["east", "deep/west/"], ["east", "east"], ["east/../..."]):
        tree.finds([("unused-local", "common/main.tf")], *arguments)
    tree.finds([("unused-local", "../common/main.tf")], cwd="east")
    tree.finds([("unused-local", f"{tree.path}/common/main.tf")], f"{tree.path}/east", f"{tree.path}/deep/...")
    text = tree.check("-all", "./...")
    expect("the text has the finding once, with its source line",
           text.stderr.count("spare = 1") == 1 and "--> common/main.tf:2:3" in text.stderr and
           "2 configurations" in text.stdout and "1 warning." in text.stdout, text)

    tree = Tree(top, "linked module", {"east/main.tf": call("./common"), "west/main.tf": call("../common"),
                                       "common/main.tf": UNUSED}, {"east/common": "../common", "alias": "west"})
    tree.finds([("unused-local", "common/main.tf")], "./...")
    text = tree.check("./...")
    expect("a link to a root is not another root", "2 configurations" in text.stdout, text)

    tree = Tree(top, "linked file",
                {"shared/locals.hcl": UNUSED, "c/main.tf": 'output "o" {\n  value = local.spare\n}\n'},
                {f"{root}/locals.tf": "../shared/locals.hcl" for root in "abc"})
    tree.finds([], "./...")
    tree.finds([("unused-local", "shared/locals.hcl")], "a", "b")
    finding = tree.report("a", "b")["diagnostics"][0]
    expect("the finding names the link, and offers no edit that would break another root",
           "`a/locals.tf`" in finding["notes"][0]["message"] and not finding["fixes"], str(finding))
    text = tree.check("-all", "a", "b")
    expect("a linked file has an excerpt", "spare = 1" in text.stderr, text)

    tree = Tree(top, "message with a path", {"a/main.tf": call("../m"), "b/c/main.tf": call("../../m"),
                                             "m/main.tf": call("./gone")})
    tree.finds([("module-directory-missing", "m/main.tf")], "./...")

    wrong = 'module "m" {\n  source = "../m"\n  extra  = 1\n}\n'
    tree = Tree(top, "errors of callers", {"a/main.tf": wrong, "b/main.tf": wrong, "m/main.tf": ""})
    tree.finds([("unknown-module-argument", "a/main.tf"), ("unknown-module-argument", "b/main.tf")], "./...")


def copies(top):
    """Equal files are parsed once, but each has its own findings, syntax errors too."""
    tree = Tree(top, "copies", {f"r{i}/{name}": text for i in range(6) for name, text in
                                [(f"a{n}.tf", f"# {n}\n") for n in range(i)] + [("main.tf", UNUSED)]})
    tree.finds([("unused-local", f"r{i}/main.tf") for i in range(6)], "./...")
    tree = Tree(top, "broken copies", {f"r{i}/main.tf": "locals {\n  a = \n}\n" for i in range(6)})
    expect("each copy has its syntax error", tree.report("./...")["error_count"] == 6, tree.check("./..."))


def roots(top):
    tree = Tree(top, "cycle", {"a/main.tf": call("../b"), "b/main.tf": call("../a")})
    expect("directories that call each other are checked", tree.check("./...").returncode == 1, tree.check("./..."))
    hidden = 'module "m" {\n  source = /* not found by a search of the text */ "../%s"\n}\n'
    tree = Tree(top, "hidden cycle", {"a/main.tf": hidden % "b", "b/main.tf": hidden % "a"})
    expect("so are those whose calls are hard to see", tree.check("./...").returncode == 1, tree.check("./..."))
    tree = Tree(top, "hidden call", {"z/main.tf": hidden % "m", "m/main.tf": SECRET_OUTPUT})
    tree.finds([], "./...")
    tree = Tree(top, "call in a comment", {"a/main.tf": '# source = "../m"\n', "m/main.tf": SECRET_OUTPUT})
    tree.finds([("sensitive-in-output", "m/main.tf")], "./...")


def generated(top):
    """In any acyclic call graph, the roots are the directories without a caller, and every finding appears once."""
    for seed in range(12):
        rng = random.Random(seed)
        names = [f"{'x/' * rng.randrange(3)}d{i}" for i in range(rng.randint(2, 12))]
        rng.shuffle(names)
        files, called = {}, set()
        for i, name in enumerate(names):
            callees = [other for other in names[i + 1:] if rng.random() < 0.25]
            called.update(callees)
            sources = {f"m{n}": "./" + os.path.relpath(other, name) for n, other in enumerate(callees)}
            files[f"{name}/main.tf"] = UNUSED
            if sources and rng.random() < 0.3:
                files[f"{name}/calls.tf.json"] = json.dumps({"module": {m: {"source": s} for m, s in sources.items()}})
            else:
                files[f"{name}/main.tf"] += "".join(call(source, m) for m, source in sources.items())
        tree = Tree(top, f"graph {seed}", files)
        tree.finds([("unused-local", f"{name}/main.tf") for name in names], "./...")
        text = tree.check("./...")
        counted = re.search(r"Checked (\d+) configurations", text.stdout)
        expect(f"graph {seed} has {len(names) - len(called)} roots",
               (int(counted[1]) if counted else 1) == len(names) - len(called), text)


def uninstalled(top):
    remote = "example.com/sample/thing/aws"
    tree = Tree(top, "uninstalled", {
        "a/main.tf": call(remote, "one") + call(remote, "two") + call("../common"),
        "b/main.tf": call("../common"), "c/main.tf": call("../common"), "common/main.tf": call(remote, "inner")})
    tree.finds([("module-not-installed", f"{root}/main.tf") for root in "abc"], "./...")
    first, second, _ = tree.report("./...")["diagnostics"]
    expect("the finding names every call", "`one`" in first["summary"] and
           [re.search("`(.*)`", note["message"])[1] for note in first["notes"]] == ["two", "inner"], str(first))
    expect("and locates one in a module", second["notes"][0]["range"]["filename"] == "common/main.tf", str(second))


def libraries(top):
    def outcome(name, files, directory, *flags):
        tree = Tree(top, name, files)
        document = tree.report(*flags, directory)
        return ([d["severity"] for d in document["diagnostics"] if d["code"] != "secret-in-state"],
                document.get("libraries", []), tree.check("-all", *flags, directory))

    library = {"modules/account/main.tf": SECRET_OUTPUT}
    severities, named, text = outcome("library", library, "./...")
    expect("a library passes, and keeps the finding as a warning",
           severities == ["warning"] and named == ["./modules/account"] and text.returncode == 0 and
           "Treated as a library module" in text.stdout and "-as-module" in text.stderr, text)
    severities, named, text = outcome("forced", {"a/main.tf": SECRET_OUTPUT}, "a", "-as-module")
    expect("-as-module removes it", severities == [] and named == ["a"] and text.returncode == 0, text)

    signs_of_a_root = {
        "backend.tf": 'terraform {\n  backend "local" {}\n}\n',
        "provider.tf": 'provider "tls" {\n  proxy {\n    from_env = true\n  }\n}\n',
        "import.tf": 'import {\n  to = random_id.it\n  id = "x"\n}\n',
        "prod.tfvars": "", "terraform.tfstate": "", "terragrunt.hcl": ""}
    for name, content in signs_of_a_root.items():
        severities, named, text = outcome(name, {**library, f"modules/account/{name}": content}, "./...")
        expect(f"a directory with {name} is a root", "error" in severities and not named, text)
    for directory in ("live/prod", "modules/account/examples/basic"):
        severities, named, text = outcome(directory, {f"{directory}/main.tf": SECRET_OUTPUT}, "./...")
        expect(f"{directory} is a root", severities == ["error"] and not named, text)
    severities, named, text = outcome("modules", {"live/main.tf": SECRET_OUTPUT}, "./...")
    expect("the name of the repository is no sign", severities == ["error"], text)

    only_in_roots = """
ephemeral "random_password" "it" {
  length = 16
}
output "password" {
  value     = ephemeral.random_password.it.result
  ephemeral = true
  sensitive = true
}
resource "random_id" "it" {
  provider    = random.passed
  byte_length = 4
}
""" + UNUSED
    tree = Tree(top, "root errors", {"modules/m/main.tf": only_in_roots})
    tree.finds([(code, "modules/m/main.tf") for code in
                ("ephemeral-root-output", "provider-not-configured", "unused-local")], "./...")
    expect("these are warnings in a library", tree.check("./...").returncode == 0, tree.check("./..."))
    tree.finds([("unused-local", "modules/m/main.tf")], "-as-module", "./...")
    for flags in ([], ["-as-module"]):
        leak = only_in_roots.replace("  ephemeral = true\n", "")
        severities, _, text = outcome(f"leak {flags}", {"modules/m/main.tf": leak}, "./...", *flags)
        expect("an error of any module stays one", severities.count("error") == 1 and text.returncode == 1, text)


def listing(top):
    secret = """
variable "token" {
  type      = string
  sensitive = true
}
ephemeral "random_password" "it" {
  length           = 16
  override_special = var.token
}
"""
    tree = Tree(top, "listing", {
        "a/main.tf": "".join(f'variable "v{i}" {{}}\n' for i in range(11)) + UNUSED,
        **{f"s{i}/main.tf": secret for i in range(11)}, "z/main.tf": 'output "o" {\n  value = var.none\n}\n'})

    def ids(*flags):
        return re.findall(r"\[([a-z-]+)\]$", tree.check(*flags, "./...").stderr, re.M)

    expect("errors and secrets come first, and advice is not listed",
           ids() == ["undeclared-variable"] + ["could-be-ephemeral"] * 11, str(ids()))
    text = tree.check("./...")
    expect("they are counted", re.search(r"12  advice +11 unused-variable, 1 unused-local", text.stderr) and
           "`-all`" in text.stderr and "23 warnings" in text.stdout, text)
    for flag in ("-all", "-strict"):
        expect(f"{flag} lists every finding", len(ids(flag)) == 24, str(ids(flag)))
    expect("-json lists every finding", len(tree.report("./...")["diagnostics"]) == 24, "")

    tree = Tree(top, "masked", {"main.tf": 'locals { spare = sensitive("Zq7xKw93mVb") }\n'})
    for flags in (["-all"], ["-json"]):
        text = tree.check(*flags)
        said = text.stdout + text.stderr
        expect("the excerpt of a bulk warning has no secret", "sensitive(" in said and "Zq7x" not in said, text)


def unused_provider(top):
    block = 'provider "tls" {\n  alias = "old"\n  proxy {\n    url = data.tls_certificate.gone.url\n  }\n}\n'
    user = 'resource "tls_private_key" "k" {\n  provider  = tls.old\n  algorithm = "RSA"\n}\n'
    tree = Tree(top, "unused provider", {"unused/main.tf": block, "used/main.tf": block + user})
    tree.finds([("unused-provider", "unused/main.tf"), ("latent-fault", "unused/main.tf"),
                ("undeclared-resource", "used/main.tf"), ("secret-stays-in-state", "used/main.tf")], "./...")


def memory(top):
    """Many more roots must not need much more memory."""
    root = "".join(f'resource "terraform_data" "r{i}" {{\n  input = {{ a = "x{i}", b = [1, 2, 3] }}\n}}\n'
                   for i in range(500))
    count = os.cpu_count() * 2
    tree = Tree(top, "memory", {f"{group}/{i}/main.tf": root
                                for group, size in (("few", count), ("many", count + 60)) for i in range(size)})

    def without_huge_pages():
        """Whether the kernel finds huge pages for a thread's heap is chance, and changes the peak by half."""
        pr_set_thp_disable = 41
        ctypes.CDLL(None).prctl(pr_set_thp_disable, 1, 0, 0, 0)

    def peak(pattern):
        environment = {**tree.environment, "ASAN_OPTIONS": "quarantine_size_mb=1"}
        process = subprocess.Popen([PRAVOC, "check", pattern], cwd=tree.path, stdout=subprocess.DEVNULL,
                                   env=environment, preexec_fn=without_huge_pages)
        _, status, usage = os.wait4(process.pid, 0)
        expect(f"{pattern} passes", status == 0, str(status))
        return usage.ru_maxrss

    few, many = peak("few/..."), peak("many/...")
    expect("memory does not grow with the number of roots", many < few * 1.5, f"{few} kB, then {many} kB")


def all_cases(top):
    for case in (paths, copies, roots, generated, uninstalled, libraries, listing, unused_provider, memory):
        case(top)


if __name__ == "__main__":
    sys.exit(main(all_cases))

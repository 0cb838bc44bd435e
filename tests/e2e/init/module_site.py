"""Git repositories, archives and a registry with the same module in several revisions, all on this machine."""
import json
import pathlib
import subprocess
import tempfile

from harness import PRAVOC, Project
from site_of_packages import Site, tar_gz_of, zip_of

REVISIONS = ("v1", "v2", "release/3")
REPOSITORIES = ("lib", "other", "my lib")
VERSIONS = ("1.0.0", "1.1.0", "2.0.0-rc1", "2.0.0-rc2", "2.0.0")
REGISTRY = "reg.localhost"
MANIFEST = ".terraform/modules/modules.json"


def package(name):
    """Each directory is a module whose output `id` says where it came from and where it is."""
    return {f"{directory}main.tf": f'output "id" {{ value = "{name} ${{path.module}}" }}\n'
            for directory in ("", "net/", "net/sub/")}


def call(name, source, version=""):
    """A call and its output, in five lines."""
    constraint = f'version = "{version}"' if version else ""
    return (f'module "{name}" {{\n  source = {json.dumps(source)}\n  {constraint}\n}}\n'
            f'output "{name}" {{ value = module.{name}.id }}\n')


def outputs(project):
    project.apply()
    return {name: output["value"] for name, output in project.state()["outputs"].items()}


class ModuleSite(Site):
    def __init__(self, root):
        self.root = pathlib.Path(root)
        super().__init__(self.root / "site")
        # Git reads local directories in place of these hosts, and may use no other protocol.
        hosts = ("https://git.localhost/", "ssh://git@git.localhost/", "https://github.com/", "work:")
        (self.root / ".gitconfig").write_text(
            f'[user]\nname = test\nemail = test@example.com\n[init]\ntemplateDir =\n[url "file://{root}/"]\n'
            + "".join(f"insteadOf = {host}\n" for host in hosts))
        self.variables = self.environment(root, GIT_ALLOW_PROTOCOL="file", PRAVO_CACHE_DIR=f"{root}/cache")
        (self.root / ".terraformrc").write_text(
            f'host "{REGISTRY}" {{\n  services = {{ "modules.v1" = "{self.url}/modules/" }}\n}}\n')
        for name in REPOSITORIES:
            self._commit_revisions(name)
        for name in ("lib", "other"):
            for version in VERSIONS:
                self.page(f"/{name}-{version}.zip", zip_of(package(f"{name} {version}")))
                self.page(f"/{name}-{version}.tgz", tar_gz_of(package(f"{name} {version}")))
            self.module(f"team/{name}/aws", {version: f"/{name}-{version}.zip" for version in VERSIONS})

    def _commit_revisions(self, name):
        repository = Project(self.root / f"team/{name}.git", program="git", environment=self.variables)
        repository.run("init", "-b", "main")
        for revision in REVISIONS:
            repository.write(package(f"{name} {revision}"))
            for command in (["add", "."], ["commit", "-m", revision], ["tag", revision]):
                repository.run(*command)

    def serve_repository(self, name, authorization):
        """Over Git's dumb HTTP protocol, at /NAME.git."""
        directory = self.root / f"team/{name}.git/.git"
        subprocess.run(["git", "update-server-info"], cwd=directory, env=self.variables, check=True)
        for file in filter(pathlib.Path.is_file, directory.rglob("*")):
            path = f"/{name}.git/{file.relative_to(directory)}"
            self.page(path, file.read_bytes())
            self.require_login(path, authorization)

    def require_login(self, path, authorization):
        page, refusal = self.pages[path], (401, {"WWW-Authenticate": 'Basic realm="modules"'}, b"")
        self.pages[path] = lambda request: page if request.headers["Authorization"] == authorization else refusal

    def project(self, configuration, program=PRAVOC):
        return Project(tempfile.mkdtemp(dir=self.root), {"main.tf": configuration}, program, self.variables)

    def count(self, path):
        return sum(requested.split("?")[0].endswith(path) for requested, _ in self.requests)

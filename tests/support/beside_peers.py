"""A project in which pravoc takes turns with OpenTofu and Terraform."""
import pathlib
import subprocess
import tempfile

from project import PRAVOC, Project, peers

LOCK = ".terraform.lock.hcl"


def block(header, *lines):
    return header + " {\n" + "".join(f"  {line}\n" for line in lines) + "}\n"


class SharedProject(Project):
    # With the mirror, no `init` asks a registry.
    providers = ("null",)

    def execute(self, program, *arguments, code=0, **variables):
        result = subprocess.run([program, *arguments], cwd=self.path, env=self.environment | variables, timeout=300,
                                stdin=subprocess.DEVNULL, capture_output=True, text=True)
        self.assertEqual(result.returncode, code, f"{program} {arguments}\n{result.stdout}\n{result.stderr}")
        return result

    def tofu(self, *arguments, **options):
        return self.execute(peers.program("tofu"), *arguments, **options)

    def terraform(self, *arguments, **options):
        return self.execute(peers.program("terraform-1.15"), *arguments, **options)

    def called_as(self, name, *arguments, **options):
        with tempfile.TemporaryDirectory() as directory:
            link = pathlib.Path(directory) / name
            link.symlink_to(PRAVOC)
            return self.execute(link, *arguments, **options)

    def read(self, name):
        return (self.path / name).read_text()

    def outputs(self):
        return {name: output["value"] for name, output in self.state()["outputs"].items()}

    def names(self):
        return sorted(resource["name"] for resource in self.state()["resources"])

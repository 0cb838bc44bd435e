"""The blocks and commands that the tests of change sets share."""
import json
import re

from harness import ProjectCase, block


def data(name, *lines):
    return block(f'resource "terraform_data" "{name}"', *lines)


def runs(command):
    return block('provisioner "local-exec"', f'command = "{command}"')


def output(value, *lines):
    return block('output "o"', f"value = {value}", *lines)


def reads(root):
    """Declares `local.up`, which is the output `o` of that root."""
    return block('data "terraform_remote_state" "up"', 'backend = "local"',
                 f'config = {{ path = "../{root}/terraform.tfstate" }}') + block(
        "locals", "up = data.terraform_remote_state.up.outputs.o")


class Roots(ProjectCase):
    def approve(self, *arguments, name="changes", **options):
        return self.pravoc("plan", f"-out={name}", *arguments, "./...", **options)

    def deploy(self, *arguments, name="changes", **options):
        """Returns the status of each root, and keeps the diagnostics as `errors`."""
        roots = self.json("apply", "-json", *arguments, name, **options)["roots"]
        self.errors = "\n".join(error for root in roots for error in root["errors"])
        return {root["directory"]: root["status"] for root in roots}

    def commit(self):
        self.write(".gitignore", "terraform.tfstate*\n.terraform*\nchanges\n")
        self.pravoc("-ec", "git init -q; git add -A; git -c user.name=t -c user.email=t@t commit -qm.", program="sh")


class LedgerRoots(Roots):
    plugins = {"ledger": "PRAVOC_PROVIDER"}

    def labels(self, root):
        return {path.name: json.loads(text)["label"]
                for path in (self.path / root / "objects").iterdir() if (text := path.read_text())}

    def received(self, root, earlier):
        """The provider's log, its objects, and what the provisioners wrote, with labels in place of ids."""
        labels = earlier | self.labels(root)
        files = [*(self.path / root).glob("objects/*"), *(self.path / root).glob("seen-*")]
        texts = self.read(f"{root}/ledger.log").splitlines() + [path.read_text() for path in files]
        return sorted(re.sub(r"[\w-]+", lambda word: labels.get(word[0], word[0]), text) for text in texts)

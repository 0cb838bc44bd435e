"""Follows a page of docs/guide: saves its files and runs its commands.

A code block is a file if the text before it says "Save this as `NAME`", and extends one after "Add this to `NAME`".
In a `console` block, a command must print what the page shows, apart from white space. `...` stands for any text.
A command must exit with 1 if the page shows an error or a failed gate, and otherwise with 0. Other blocks are not run.
"""
import os
import re
import shlex
import subprocess

from expectations import PRAVOC, expect, failures

ENDPOINT = "http://127.0.0.1:5000"
NO_SERVER = "http://127.0.0.1:1"
# Each code block, with the text before it.
BLOCK = re.compile(r"(.*?)^```(\w+)\n(.*?)^```$", re.M | re.S)
FAILURE = re.compile(r"^([Ee]rror:|\d+ findings? fails? the gate)", re.M)


def matches(shown, printed):
    pattern = ".*".join(re.escape("".join(part.split())) for part in shown.split("..."))
    return re.fullmatch(pattern, "".join(printed.split()))


class Reader:
    """Someone who does what the page says, with the moto_server at `url`. `programs` are paths by command name."""

    def __init__(self, root, url, environment, **programs):
        self.url = url
        self.directory = root / "estate"
        self.directory.mkdir()
        (root / "bin").mkdir()
        for name, path in {"pravoc": PRAVOC, **programs}.items():
            (root / "bin" / name).symlink_to(os.path.abspath(path))
        self.environment = {**environment, "PATH": f"{root}/bin{os.pathsep}{os.environ['PATH']}",
                            "PRAVO_CACHE_DIR": str(root / "cache"),
                            "AWS_CONFIG_FILE": os.devnull, "AWS_SHARED_CREDENTIALS_FILE": os.devnull}
        if url == NO_SERVER:
            self.environment["AWS_ENDPOINT_URL"] = url

    def follow(self, page):
        blocks = BLOCK.findall(page.read_text().replace(ENDPOINT, self.url))
        expect(f"{page.name} has commands", any(language == "console" for _, language, _ in blocks), "")
        for before, language, text in blocks:
            if language == "console":
                self.enter(before, text)
            elif named := re.findall(r"(save this as|add this to) `(.*?)`", " ".join(before.split()), re.I):
                verb, name = named[-1]
                file = self.directory / name
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_text(text if verb.endswith("as") else f"{file.read_text()}\n{text}")
            if failures:
                return

    def enter(self, before, block):
        for entry in re.split(r"^\$ ", block, flags=re.M)[1:]:
            command, shown = entry.split("\n", 1)
            if command.startswith("export "):
                self.environment.update(word.split("=", 1) for word in shlex.split(command)[1:])
            elif re.fullmatch(r"cd \S+", command):
                self.directory = (self.directory / command.split()[1]).resolve()
            elif not failures:
                self.run(command, shown)

    def start(self, command, stdin=subprocess.DEVNULL):
        # Without this variable, the command would call AWS itself.
        assert self.environment["AWS_ENDPOINT_URL"] == self.url
        return subprocess.Popen(["bash", "-c", command], cwd=self.directory, env=self.environment, text=True,
                                stdin=stdin, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def run(self, command, shown):
        """Returns what the command printed."""
        return self.finish(command, self.start(command), shown)

    def finish(self, command, process, shown, typed=None):
        try:
            printed = process.communicate(typed, timeout=300)[0]
        finally:
            process.kill()
        fails = FAILURE.search(shown) is not None and not command.endswith('echo "exit $?"')
        expect(f"`{command}` prints what the page shows", process.returncode == fails and matches(shown, printed),
               f"exit {process.returncode}\n{printed}")
        return printed

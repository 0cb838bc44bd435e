"""A directory in which a test writes CUE files and runs pravoc."""
import os
import pathlib
import subprocess
from typing import Mapping, Optional

from expectations import PRAVOC, expect


class Directory:
    """Without an `environment`, the built-in providers run and nothing is installed."""

    def __init__(self, path: pathlib.Path, environment: Optional[Mapping[str, str]] = None) -> None:
        self.path = path
        path.mkdir(parents=True, exist_ok=True)
        if environment is None:
            environment = {**{name: value for name, value in os.environ.items() if not name.startswith("TF_")},
                           "TF_CLI_CONFIG_FILE": os.devnull, "PRAVO_OWN_PROVIDERS": "all"}
        self.environment = {**environment, "NO_COLOR": "1", "PRAVO_CACHE_DIR": str(path.parent / "cache")}

    def write(self, name: str, text: str) -> None:
        (self.path / name).parent.mkdir(parents=True, exist_ok=True)
        (self.path / name).write_text(text)

    def remove(self, name: str) -> None:
        (self.path / name).unlink()

    def run(self, *arguments: str, status: int = 0, **variables: str) -> subprocess.CompletedProcess[str]:
        answer = subprocess.run([str(PRAVOC), *arguments], cwd=self.path, env={**self.environment, **variables},
                                stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=300, check=False)
        expect(f"{self.path.name}: `{' '.join(arguments)}` exits with {status}", answer.returncode == status, answer)
        return answer

    def says(self, command: str, *parts: str, status: int = 0, **variables: str) -> str:
        """Runs a command whose output must hold each of `parts`, and returns that output."""
        answer = self.run(*command.split(), status=status, **variables)
        text = answer.stdout + answer.stderr
        for part in parts:
            expect(f"{self.path.name}: `{command}` says {part!r}", part in text, answer)
        return text

    def holders(self, text: str, *names: str) -> list[str]:
        """The files in and below `names` that hold a text."""
        files = [file for name in names for file in [self.path / name, *(self.path / name).rglob("*")]]
        return [str(file.relative_to(self.path)) for file in files
                if file.is_file() and text.encode() in file.read_bytes()]

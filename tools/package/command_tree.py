"""The commands and options of pravoc, read from its help, so that the man page and completions cannot drift from it."""
import os
import re
import subprocess
from collections.abc import Iterator
from typing import NamedTuple

# Help prints a name at column 2 and its description at column 28; after a longer name, on the next line.
DESCRIPTION_COLUMN = 28


class Entry(NamedTuple):
    name: str
    description: str


class Option(NamedTuple):
    names: list[str]  # without the dash
    value: str  # FILE, DIR, `false` for a switch that is on by default; empty for a flag
    description: str

    @property
    def choices(self) -> list[str]:
        if self.value == "false":
            return ["false", "true"]
        listed = re.search(r"; one of (.*)$", self.description)
        return listed[1].split(", ") if listed else []


class Command(NamedTuple):
    words: tuple[str, ...]  # empty for pravoc itself
    description: str
    usage: str
    positionals: list[Entry]
    options: list[Option]
    commands: list["Command"]

    @property
    def takes_paths(self) -> bool:
        return any(re.search("FILE|DIR|PATH|PLAN", entry.name) for entry in self.positionals)

    def walk(self) -> Iterator["Command"]:
        yield self
        for command in self.commands:
            yield from command.walk()


def sections(text: str) -> dict[str, list[Entry]]:
    found: dict[str, list[Entry]] = {}
    entries: list[Entry] = []
    for line in filter(str.strip, text.splitlines()):
        if not line.startswith(" "):
            entries = found.setdefault(line.rstrip(":"), [])
        elif line.startswith(" " * DESCRIPTION_COLUMN):
            entries[-1] = Entry(entries[-1].name, f"{entries[-1].description} {line.strip()}".strip())
        elif line[DESCRIPTION_COLUMN - 1:DESCRIPTION_COLUMN] == " ":
            entries.append(Entry(line[:DESCRIPTION_COLUMN].strip(), line[DESCRIPTION_COLUMN:].strip()))
        else:
            entries.append(Entry(line.strip(), ""))
    return found


def parse_option(entry: Entry) -> Option:
    match = re.fullmatch(r"(-[\w-]+(?:, -[\w-]+)*)(?:=(\S+))?", entry.name)
    if match is None:
        raise ValueError(f"unexpected option in the help: {entry.name}")
    return Option([name[1:] for name in match[1].split(", ")], match[2] or "", entry.description)


def read(pravoc: list[str], words: tuple[str, ...] = ()) -> Command:
    # Settings such as TF_CLI_ARGS must not reach the program.
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("TF_", "PRAVO"))}
    text = subprocess.run([*pravoc, *words, "-help"], env=environment, stdout=subprocess.PIPE, text=True,
                          check=True).stdout
    description, _, rest = text.partition("Usage: ")
    usage, _, rest = rest.partition("\n")
    found = sections(rest)
    positionals = found.pop("Positionals", [])
    commands = [entry for title in list(found) if title.endswith("commands") for entry in found.pop(title)]
    return Command(
        words,
        "\n\n".join(" ".join(paragraph.split()) for paragraph in description.strip().split("\n\n")),
        usage,
        positionals,
        [parse_option(entry) for entries in found.values() for entry in entries],
        [Command((*words, "help"), entry.description, "pravoc help [COMMAND...]", [], [], [])
         if entry.name == "help" else read(pravoc, (*words, entry.name)) for entry in commands],
    )

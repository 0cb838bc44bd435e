"""Scenarios: text files that say what a user does step by step, and what Terraform answered to each step.

    Text before the first section says what the scenario is about.

    === file main.tf            a file as it is from now on; files stay until they are written anew or deleted
    === delete OLD.tf ...       files that go
    === python                  a program that runs in the directory, e.g. to damage a state
    === plan ARGUMENT...        plans into saved.tfplan
    === apply ARGUMENT...       the same, and applies that file
    === run WORD...             any other command
    === expect                  what was observed; written by `run_scenarios.py --record`
    === pravoc differs          the argument, then lines `- ...` that pravoc does not have and `+ ...` that it has instead;
                                `@ ...` is a line of Terraform's answer after which the next `+ ...` stands

Lines below plan, apply and run:

    env NAME=VALUE              a variable of the environment, for this step
    then ARGUMENT...            arguments of the `apply` of the saved plan
    shows FILE                  the text of FILE after the step is part of what is observed
    mentions TEXT               what the step writes must hold TEXT (white space and case aside)
    hides TEXT                  and must not hold TEXT
"""
import dataclasses
import pathlib
import shlex

STEPS = ("plan", "apply", "run")
MARK = "=== "


@dataclasses.dataclass
class Step:
    kind: str
    words: list
    before: list  # (section, argument, text): files, deletions and programs since the step before
    env: dict = dataclasses.field(default_factory=dict)
    then: list = dataclasses.field(default_factory=list)
    shows: list = dataclasses.field(default_factory=list)
    mentions: list = dataclasses.field(default_factory=list)
    hides: list = dataclasses.field(default_factory=list)
    expected: list = dataclasses.field(default_factory=list)
    argued: list = dataclasses.field(default_factory=list)  # lines of `pravoc differs`
    section: int = 0  # of `sections`, where the step is

    def expected_of_pravoc(self):
        """What is expected of pravoc: Terraform's answer but for what is argued. Raises ValueError
        where `pravoc differs` names a line that is not there."""
        lines = list(self.expected)
        at = len(lines)
        for text in self.argued:
            if text.startswith(("- ", "@ ")):
                if text[2:] not in lines:
                    raise ValueError(f"`pravoc differs` names what is not expected: {text[2:]}")
                at = lines.index(text[2:])
                if text[0] == "-":
                    del lines[at]
                else:
                    at += 1
            elif text.startswith("+ "):
                lines.insert(at, text[2:])
                at += 1
        return lines


class Scenario:
    """A scenario as read from `path`; `steps` and `about` are what it says, `sections` is the text itself."""

    def __init__(self, path):
        self.path = pathlib.Path(path)
        self.name = self.path.stem
        self.about, self.sections = split(self.path.read_text(encoding="utf-8"))
        self.steps = []
        before = []
        for number, (head, text) in enumerate(self.sections):
            kind, _, rest = head.partition(" ")
            if kind in STEPS:
                step = Step(kind, shlex.split(rest), before, section=number)
                before = []
                read_lines(step, text, self.path)
                self.steps.append(step)
            elif kind == "expect":
                self.steps[-1].expected = text.splitlines()
            elif head == "pravoc differs":
                self.steps[-1].argued = text.splitlines()
            elif kind in ("file", "delete", "python"):
                before.append((kind, rest, text))
            else:
                raise ValueError(f"{self.path}: no section is named `{kind}`")
        if not self.steps:
            raise ValueError(f"{self.path}: there is no step")

    def record(self, answers):
        """Writes the file anew with `answers`, a list of lines for each step, as what is expected."""
        found = {step.section: lines for step, lines in zip(self.steps, answers)}
        text = [self.about.rstrip("\n") + "\n\n"]
        for number, (head, body) in enumerate(self.sections):
            if head == "expect":
                continue
            text.append(MARK + head + "\n" + body)
            if number in found:
                text.append(MARK + "expect\n" + "".join(line + "\n" for line in found[number]))
        self.path.write_text("".join(text), encoding="utf-8")


def split(text):
    """(text before the first section, [(head, body)])"""
    about, sections = [], []
    for line in text.splitlines(keepends=True):
        if line.startswith(MARK):
            sections.append((line[len(MARK):].strip(), []))
        else:
            (sections[-1][1] if sections else about).append(line)
    return "".join(about), [(head, "".join(body)) for head, body in sections]


def read_lines(step, text, path):
    for line in filter(None, map(str.strip, text.splitlines())):
        word, _, rest = line.partition(" ")
        if word == "env":
            name, _, value = rest.partition("=")
            step.env[name] = value
        elif word == "then":
            step.then += shlex.split(rest)
        elif word in ("shows", "mentions", "hides"):
            getattr(step, word).append(rest)
        else:
            raise ValueError(f"{path}: nothing is named `{word}` below a step")

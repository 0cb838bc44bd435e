"""Scenarios: text files that say what a user does step by step, and what Terraform answered to each step.

    Text before the first section names the subject of the file.

    === case NAME               starts a scenario in an empty directory; the text below says what it is about
    === probe NAME              the same for one that is kept for its coverage, and is run only serially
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
import re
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
    """A scenario of the file `path`; `steps` is what it says, `sections` is the text itself."""

    def __init__(self, path, sections):
        self.path, self.sections = path, sections
        self.kind, self.name = sections[0][0].split()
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
            elif number > 0:
                raise ValueError(f"{self.path}: no section is named `{kind}`")
        if not self.steps:
            raise ValueError(f"{self.path}: {self.name} has no step")

    def record(self, answers):
        """Takes `answers`, a list of lines for each step, as what is expected, and writes that into the file."""
        found = {step.section: lines for step, lines in zip(self.steps, answers)}
        sections = []
        for number, (head, body) in enumerate(self.sections):
            if head != "expect":
                sections.append((head, body))
            if number in found:
                sections.append(("expect", "".join(line + "\n" for line in found[number])))
        text = self.path.read_text(encoding="utf-8")
        if join(self.sections) not in text:
            raise ValueError(f"{self.path}: {self.name} was edited meanwhile, or has a space at the end of a `===` line")
        self.path.write_text(text.replace(join(self.sections), join(sections)), encoding="utf-8")


def read(path):
    """The scenarios of a file. The empty line before each belongs to none."""
    subject, *texts = re.split(rf"^\n?(?={MARK}(?:case|probe) )", path.read_text(encoding="utf-8"), flags=re.M)
    if split(subject)[1]:
        raise ValueError(f"{path}: the first section must be `case NAME`")
    return [Scenario(path, split(text)[1]) for text in texts if text]


def join(sections):
    return "".join(f"{MARK}{head}\n{body}" for head, body in sections)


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

"""Runs a row of a table of arguments in each form, and looks for the sign that its subject took effect."""
import dataclasses
import pathlib
import re
import shlex
import tempfile

from harness import PRAVOC, Project, built, expect_equal, mirror_environment
from notation import as_json, baseline, native, override, parse

FORMS = ("baseline", "native", "json", "override")
APPLY = "apply -auto-approve"
CHANGE = f"{APPLY} -var=v=0; plan"


@dataclasses.dataclass
class Row:
    text: str  # see notation.py; R stands for `resource terraform_data`
    sign: str  # matches the transcript only with the subject or, after `not `, only without it
    commands: str = "plan"
    override: str = "applied"  # in an override file; or "ignored", "refused", or "" where that makes no sense
    peer: str = "terraform-1.15"  # "" if none has the feature
    files: dict = dataclasses.field(default_factory=dict)
    kind: str = "tf"

    @property
    def items(self):
        return expand(self.text)


def plugin_environment(base):
    """The test providers, behind scripts: every command hashes its plugins, and the programs are large."""
    scripts = {name: pathlib.Path(base, name) for name in ("depot", "ledger", "safe", "fake")}
    for name, script in scripts.items():
        program = built("FAKE_PLUGIN" if name == "fake" else "PRAVOC_PROVIDER")
        script.write_text(f"#!/bin/bash\nexec -a terraform-provider-{name} {shlex.quote(program)}\n")
        script.chmod(0o755)
    return mirror_environment(base, scripts) | {"FAKE_FAULT": "actions", "SAFE_SECRET": "a-secret",
                                                "TF_DISABLE_PLUGIN_TLS": "1", "GOGC": "800"}


def expand(text):
    return parse(re.sub(r"\bR ", "resource terraform_data ", text))


def files_of(row, form):
    files = {"v.tf": "variable v { default = 1 }"} | row.files
    files = {name: native(expand(text)) if name.endswith((".tf", ".hcl")) else text for name, text in files.items()}
    if form == "json":
        return files | {f"main.{row.kind}.json": as_json(row.items)}
    name = "main.tf" if row.kind == "tf" else f"main.{row.kind}.hcl"
    files[name] = native(row.items if form == "native" else baseline(row.items))
    return files | ({"override.tf": native(override(row.items))} if form == "override" else {})


def transcript(row, form, program, base, environment):
    """The output and exit code of each command up to the first that fails, then the state and the logs, in one line."""
    files = files_of(row, form)
    dialect = {"PRAVO_DIALECT": "opentofu"} if row.peer == "tofu" else {}
    project = Project(tempfile.mkdtemp(dir=base), files, program, environment | dialect | {"TF_INPUT": "0"})
    (project.path / "cloud").mkdir()
    with (project.path / "pravoc.hcl").open("a") as settings:
        settings.write('\npublic_names = ["secret"]\n')  # of `depot_kind`, which many rows print
    installs = re.search("module|backend|depot|fake|safe|ledger", "".join(files.values()))
    text = ""
    for command in ["init"] * bool(installs) + row.commands.split("; "):
        name, *options = command.split()
        done = project.run(name, "-no-color", *options, code=None)
        text += f"{done.stdout} {done.stderr} {name} {'failed' if done.returncode else 'passed'} "
        if done.returncode:
            break
    text += project.state_text() + "".join(path.read_text() for path in project.path.glob("*.log"))
    return " ".join(text.split())


def has_form(row, form):
    return form != "override" or (row.override and row.kind == "tf")


def fault(row, form, program, base, environment):
    """What the program did, if the row says otherwise."""
    wanted = {"baseline": "absent", "override": row.override}.get(form, "applied")
    text = transcript(row, form, program, base, environment)
    shows = bool(re.search(row.sign.removeprefix("not "), text)) != row.sign.startswith("not ")
    if wanted == "refused":
        holds = re.search(r"(?i)error.*overrid.* failed", text)
    else:
        holds = shows == (wanted == "applied")
        # A failure must be the sign, so that a broken row proves nothing.
        holds &= not re.search(r"\b(init|plan|apply|test|query) failed", text) or (
            "failed" in row.sign and shows != row.sign.startswith("not "))
        holds &= program != PRAVOC or ("[override-ignored]" in text) == (wanted == "ignored")
    return "" if holds else f"expected {wanted}, by /{row.sign}/, in: {text[-1500:]}"


def check(row, form, program, base, environment):
    if has_form(row, form):
        expect_equal(f"{program}, {form}: {row.text}", fault(row, form, program, base, environment), "")

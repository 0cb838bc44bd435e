#!/usr/bin/env python3
"""What keeps a saved plan from being applied, and a state from being used: each with its id, and nothing changed."""
# ctest-labels: golden
import hashlib
import json
import pathlib
import sys

from harness import Project, expect, failures, main


INSTANCES = """
resource "terraform_data" "a" {
  for_each = toset(split(",", trimspace(file("keys.txt"))))
  input    = each.key
}
"""
VARIABLES = """
variable "token" {
  type      = string
  ephemeral = true
  default   = null
}
variable "size" {
  type    = number
  default = 1
}
resource "terraform_data" "a" {
  input = var.size
}
"""


class Directory(Project):
    def __init__(self, root, name, **files):
        super().__init__(pathlib.Path(root, name))
        self.put(**{"main_tf": INSTANCES, "keys_txt": "x", **files})

    def put(self, **files):
        self.write({name.replace("_", "."): text for name, text in files.items()})

    def plan(self, *arguments):
        self.run("plan", "-out=p", *arguments)

    def refuses(self, identifier, *arguments, words=(), keeps_state=True, **environment):
        """The command fails with this one error, and says these words; the state stays as it is."""
        before = self.state_text()
        answer = self.attempt(*arguments, **environment)
        ids = [line.rsplit("[", 1)[1].rstrip("]") for line in answer.stderr.splitlines() if line.startswith("error: ")]
        for what, holds in ((f"exit code 1, not {answer.returncode}", answer.returncode == 1),
                            (f"[{identifier}], not {ids}", ids == [identifier]),
                            ("the state stays", not keeps_state or self.state_text() == before),
                            *((f"says `{word}`", word in answer.stderr) for word in words)):
            if not holds:
                failures.append(f"{self.path.name}: {' '.join(arguments)}: {what}\n{answer.stderr[:1500]}")


def sources(root):
    d = Directory(root, "sources")
    d.plan()
    d.put(main_tf=INSTANCES + "\n# another text\n")
    d.refuses("plan-of-other-sources", "apply", "p")
    (d.path / "main.tf").unlink()
    d.refuses("plan-of-other-sources", "apply", "p")


def workspace(root):
    d = Directory(root, "workspace")
    d.plan()
    d.refuses("plan-of-other-workspace", "apply", "p", words=["`default`", "`blue`"], TF_WORKSPACE="blue")
    d.refuses("invalid-workspace-name", "plan", words=["`../blue`"], TF_WORKSPACE="../blue")


def states(root):
    d = Directory(root, "states")
    d.attempt("apply", "-auto-approve")
    d.plan()
    (d.path / "terraform.tfstate").unlink()
    d.attempt("apply", "-auto-approve")
    d.refuses("plan-of-other-state", "apply", "p")
    d.put(keys_txt="x,y")
    d.plan()
    d.attempt("apply", "-auto-approve")
    d.refuses("plan-stale", "apply", "p")


def first_state(root):
    d = Directory(root, "first_state")
    d.plan()
    assert d.attempt("apply", "p").returncode == 0
    d.refuses("plan-stale", "apply", "p")


def replacements(root):
    d = Directory(root, "replacements")
    d.attempt("apply", "-auto-approve")
    for address, known in (("terraform_data.a", False), ('terraform_data.a["y"]', False), ("terraform_data.b", False),
                           ('terraform_data.a["x"]', True)):
        answer = d.attempt("plan", f"-replace={address}")
        if (answer.returncode, "[replace-unmatched]" in answer.stderr) != (int(not known), not known):
            failures.append(f"-replace={address}: {answer.stdout}{answer.stderr}")
    d.put(main_tf=INSTANCES + 'resource "terraform_data" "z" {}\n')
    answer = d.attempt("plan", "-target=terraform_data.z", '-replace=terraform_data.a["x"]')
    expect("-target leaves out what is to be replaced", answer.returncode == 0 and "[replace-unmatched]" in answer.stderr
           and "`-target`" in answer.stderr, answer)


def rewrite_plan(d, change):
    """Passes each record of the plan through `change`, and seals it again."""
    kept = "".join(map(change, (d.path / "p").read_text().splitlines(True)[:-1]))
    d.put(p=kept + '{"end":"%s"}\n' % hashlib.sha256(kept.encode()).hexdigest())


def instances(root):
    # A file that a function reads is no source: the apply keeps to what it decided at plan. A plan that has lost that is
    # refused, though what is still there may be done before that shows.
    for planned, later, refusal in (("x", "x,y", "not-in-plan"), ("x,y", "x", "gone-from-config")):
        kept, lost = (Directory(root, f"{name}-{refusal}", keys_txt=planned) for name in ("kept", "lost"))
        for d in (kept, lost):
            d.plan()
            d.put(keys_txt=later)
        answer = kept.attempt("apply", "p")
        expect(f"the planned instances {planned} are made", answer.returncode == 0 and
               kept.attempt("state", "list").stdout.split() == [f'terraform_data.a["{key}"]' for key in planned.split(",")], answer)
        rewrite_plan(lost, lambda record: "" if record.startswith('{"expansion"') else record)
        lost.refuses(refusal, "apply", "p", words=['`terraform_data.a["y"]`'], keeps_state=False)


def inconsistent(root):
    # An earlier version may have saved a wrong plan.
    d = Directory(root, "inconsistent")
    d.plan()
    rewrite_plan(d, lambda record: record * 2 if record.startswith('{"change"') else record)
    d.refuses("inconsistent-plan", "apply", "p", words=["more than one change"])


def invariant(root):
    # Only an apply that does not evaluate the configuration can take an edited plan for it.
    for name, value, taken in (("invariant", 'upper("x")', True), ("varying", 'upper(file("keys.txt"))', False)):
        d = Directory(root, name, main_tf=f'resource "terraform_data" "a" {{ input = {value} }}\n')
        d.plan()
        rewrite_plan(d, lambda record: record.replace('"X"', '"edited"'))
        answer = d.attempt("apply", "p")
        expect(f"{name}: taken from the plan is {taken}", (answer.returncode == 0, "edited" in d.state_text()) == (taken, taken), answer)


def unfinished(root):
    """Whatever comes of `plan -out=p`, `apply p` never does what an earlier plan said."""
    d = Directory(root, "unfinished", main_tf=VARIABLES + """
resource "terraform_data" "b" {
  input = terraform_data.a.id
  lifecycle {
    precondition {
      condition     = var.size < 3
      error_message = "too large"
    }
  }
}
""")
    d.plan()
    d.refuses("condition-failed", "plan", "-out=p", "-var=size=3")
    d.refuses("plan-incomplete", "apply", "p", words=["`p`"])
    answer = d.attempt("show", "-json", "p")
    expect("it can be looked at", answer.returncode == 0 and json.loads(answer.stdout)["errored"] is True, answer)
    answer = d.attempt("show", "p")
    expect("and says what it is", answer.returncode == 0 and "cannot be applied" in answer.stderr, answer)
    d.plan()
    good = (d.path / "main.tf").read_text()
    d.put(main_tf=good + "\nresource {")
    d.attempt("plan", "-out=p")
    d.put(main_tf=good)
    d.refuses("plan-incomplete", "apply", "p")
    d.put(notes="not a plan")
    d.put(main_tf=good + "\nresource {")
    d.attempt("plan", "-out=notes")
    expect("what is no plan stays", (d.path / "notes").read_text() == "not a plan", "it is gone")


def files(root):
    d = Directory(root, "files")
    d.refuses("plan-unreadable", "apply", "none", words=["`none`"])
    d.put(p="{}")
    d.refuses("plan-damaged", "apply", "p")
    d.plan()
    text = (d.path / "p").read_text()
    d.put(p=text.replace('"x"', '"y"', 1))
    d.refuses("plan-damaged", "apply", "p")
    d.put(p=text[:len(text) // 2])
    d.refuses("plan-damaged", "apply", "p")
    current = json.loads(text.split("\n", 1)[0])["pravo_plan"]
    for version in (2, current - 1, current + 1):
        d.put(p=text)
        rewrite_plan(d, lambda record, v=version: record.replace(f'"pravo_plan":{current}', f'"pravo_plan":{v}'))
        d.refuses("plan-version", "apply", "p", words=[f"version {version}", "plan again"])
        shown = d.attempt("show", "p")
        expect(f"`show` and a plan of version {version}", (shown.returncode == 0) == (version == current - 1), shown)
    d.refuses("plan-write-failed", "plan", "-out=no/such/directory/p")


def variables(root):
    d = Directory(root, "variables", main_tf=VARIABLES)
    d.plan("-var=token=hunter2")
    if "hunter2" in (d.path / "p").read_text() or hashlib.sha256(b"hunter2").hexdigest() in (d.path / "p").read_text():
        failures.append("the plan holds an ephemeral value")
    d.refuses("ephemeral-variable-missing", "apply", "p", words=["`token`"])
    d.refuses("variable-changed", "apply", "-var=token=x", "-var=size=2", "p", words=["`size`"])
    d.plan()
    d.refuses("ephemeral-variable-new", "apply", "-var=token=hunter2", "p", words=["`token`"])
    answer = d.attempt("apply", "p", TF_VAR_size="4711")
    expect("an ignored value is reported once, and not shown", answer.returncode == 0
           and answer.stderr.count("[variable-ignored]") == 1 and "4711" not in answer.stderr, answer)


def data_of_checks(root):
    # Read when the plan is made, and again when it is done: what is there in between decides each time.
    d = Directory(root, "data_of_checks", main_tf="""
resource "terraform_data" "x" {
  input = 1
}
check "c" {
  data "terraform_remote_state" "r" {
    backend = "local"
    config  = { path = "other.tfstate" }
  }
  assert {
    condition     = data.terraform_remote_state.r.outputs.a == 1
    error_message = "a is not 1"
  }
}
""")
    other = {"version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "00000000-0000-0000-0000-000000000000",
             "outputs": {"a": {"value": 1, "type": "number"}}, "resources": []}
    missing, wrong = "[provider-warning]", "[check-failed]"

    def put(value):
        if value is None:
            (d.path / "other.tfstate").unlink(missing_ok=True)
        else:
            other["outputs"]["a"]["value"] = value
            d.put(other_tfstate=json.dumps(other))

    def warnings(answer):
        return [i for i in (missing, wrong) if i in answer.stderr]

    for at_plan, at_apply, expected in ((None, None, ([missing], [missing])), (None, 1, ([missing], [])),
                                        (1, None, ([], [missing])), (1, 2, ([], [wrong])), (2, 1, ([wrong], []))):
        put(at_plan)
        planned = d.attempt("plan", "-out=p")
        text = d.attempt("show", "-json", "p").stdout
        put(at_apply)
        applied = d.attempt("apply", "p")
        expect(f"{at_plan} at plan, {at_apply} at apply", (warnings(planned), warnings(applied)) == expected
               and planned.returncode == 0 and applied.returncode == 0 and '"read_because_check_nested"' in text,
               planned.stderr + applied.stderr)
        status = "fail" if expected[1] else "pass"
        record = json.loads(d.state_text())["check_results"]
        expect(f"the state says {status}", [r["status"] for r in record] == [status] or expected[1] == [missing],
               json.dumps(record))
    put(None)
    answer = d.attempt("plan", "-refresh-only")
    expect("-refresh-only plans no reads", answer.returncode == 0 and "will be read" not in answer.stdout, answer.stdout)
    answer = d.attempt("destroy", "-auto-approve")
    expect("destroy reads nothing", answer.returncode == 0 and answer.stderr == "", answer.stderr)


def unwritable(root):
    d = Directory(root, "unwritable")
    before = d.attempt("apply", "-auto-approve", "-lock=false", "-state-out=main.tf/s")
    ids = [line.rsplit("[", 1)[1].rstrip("]") for line in before.stderr.splitlines() if line.startswith("error: ")]
    # Where nothing can be recorded nothing is changed.
    if ids != ["journal-write-failed"] or before.returncode != 1 or (d.path / "errored.tfstate").exists() or \
            "Creating" in before.stdout:
        failures.append(f"unwritable: {ids}\n{before.stderr}")
    (d.path / "directory").mkdir()
    d.refuses("state-unreadable", "plan", "-lock=false", "-state=directory")
    d.refuses("state-lock-failed", "plan", "-state=main.tf/s")


def backend(root):
    d = Directory(root, "backend", main_tf='terraform {\n  backend "oss" {\n    bucket = "b"\n  }\n}\n')
    for command in (["plan"], ["apply", "-auto-approve"], ["destroy", "-auto-approve"]):
        d.refuses("backend-not-supported", *command, words=["main.tf:2:3", "`oss`"])


def everything(root):
    for check in (sources, workspace, states, first_state, replacements, instances, invariant, unfinished, files, variables,
                  data_of_checks, unwritable, backend, inconsistent):
        check(root)


if __name__ == "__main__":
    sys.exit(main(everything))

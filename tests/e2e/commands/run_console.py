#!/usr/bin/env python3
# ctest-labels: golden
"""`pravoc console` at a terminal and behind a pipe, `pravoc eval`, `pravoc functions`."""
import json
import os
import pathlib
import pty
import re
import select
import signal
import subprocess
import sys
import tempfile
import time

from waiting import exit_code, wait_until_computing

PRAVOC = os.environ["PRAVOC"]
CONFIGURATION = """
variable "name" {
  type    = string
  default = "box"
}
variable "missing" {
  type = string
}
variable "token" {
  type      = string
  default   = "hunter2"
  ephemeral = true
}
variable "password" {
  type      = string
  default   = "swordfish"
  sensitive = true
}
locals {
  broken = tonumber("x${var.name}")
  length = length(var.name)
  planned = plantimestamp()
}
resource "terraform_data" "one" {
  input = var.name
}
resource "terraform_data" "many" {
  count = 2
  input = count.index
}
resource "terraform_data" "keyed" {
  for_each = toset(["a", "b"])
  input    = { key = each.key, secret = var.password }
}
module "inner" {
  source = "./inner"
  size   = local.length
}
"""
INNER = """
variable "size" {}
output "double" {
  value = var.size * 2
}
output "hidden" {
  value     = "x${var.size}"
  sensitive = true
}
"""
failures = []


def expect(what, condition, found):
    if not condition:
        failures.append(f"{what}\n  found: {found!r}")


def run(*arguments, cwd, stdin="", env=None):
    return subprocess.run([PRAVOC, *arguments], capture_output=True, text=True, cwd=cwd, input=stdin, timeout=60,
                          env={**os.environ, **(env or {})})


class Prompt:
    """A console at a terminal of its own."""

    def __init__(self, directory, *arguments, env=None):
        self.pid, self.fd = pty.fork()
        if self.pid == 0:
            signal.signal(signal.SIGINT, signal.SIG_DFL)  # whoever runs tests in the background ignores it
            os.chdir(directory)
            os.environ.update({"TERM": "dumb", "INPUTRC": "/dev/null", **(env or {})})
            os.execv(PRAVOC, [PRAVOC, "console", *arguments])
        self.status = None

    def until(self, end, timeout=20):
        """What is shown up to `end`, or one of several."""
        shown = ""
        limit = time.monotonic() + timeout
        while not shown.endswith(end) and time.monotonic() < limit:
            if not select.select([self.fd], [], [], 0.1)[0]:
                continue
            try:
                shown += os.read(self.fd, 4096).decode()
            except OSError:
                break
        return re.sub(r"\x1b\[\?2004[hl]\r?", "", shown).replace("\r\n", "\n")

    def type(self, text):
        os.write(self.fd, text.encode())

    def answer(self, line, prompt="> "):
        """What comes between the echo of a line and the next prompt."""
        self.type(line + "\n")
        shown = self.until(prompt)
        return shown.split("\n", 1)[1].removesuffix(prompt).rstrip("\n") if "\n" in shown else shown

    def end(self):
        """Its exit code, and what it still showed; a program that goes on is killed."""
        shown = self.until("\0", 2)
        code = exit_code(self.pid)
        os.close(self.fd)
        return code, shown


def at_a_terminal(directory):
    prompt = Prompt(directory)
    expect("a prompt", prompt.until("> ").endswith("> "), "")
    expect("a sum", prompt.answer("1 + 2") == "3", "")
    for expression, wanted in [
        ("var.name", '"box"'), ("local.length * 2", "6"), ("module.inner.double", "6"), ("var.token", "(ephemeral value)"),
        ("var.password", "(sensitive value)"), ("module.inner.hidden", "(sensitive value)"), ("var.missing", "(known after apply)"), ("", ""),
        ("type([1])", "tuple([\n    number,\n])"),
    ]:
        found = prompt.answer(expression)
        expect(expression, found == wanted, found)
    found = prompt.answer("var.nope")
    expect("an error with its place", "<console-input>:1:1" in found and "undeclared-variable" in found, found)
    for _ in range(2):
        found = prompt.answer("local.broken")
        expect("a fault of the configuration, each time", "main.tf:20:" in found, found)
    expect("an open bracket goes on", prompt.answer("[1,", ": ") == "", "")
    found = prompt.answer("2]")
    expect("and ends", found == "[\n  1,\n  2,\n]", found)
    prompt.answer("<<EOT", ": ")
    prompt.answer("a ${var.name}", ": ")
    found = prompt.answer("EOT")
    expect("a heredoc", found == "<<EOT\na box\n\nEOT", found)

    prompt.type("local.le\t\n")
    found = prompt.until("> ")
    expect("the tab key completes a name", "local.length\n3\n" in found, found)
    prompt.type("\x1b[A\n")
    found = prompt.until("> ")
    expect("the arrow key brings the last input back", "local.length\n3\n" in found, found)

    prompt.type("[1,\n")
    prompt.until(": ")
    prompt.type("\x03")
    expect("Ctrl-C leaves an input", prompt.until("> ").endswith("> "), "")
    prompt.type("nonsense")
    prompt.until("nonsense")
    prompt.type("\x03")
    expect("and a line", prompt.until("> ").endswith("> "), "")
    expect("nothing of it is left", prompt.answer("4") == "4", "")
    for _ in range(2):
        prompt.type("\x03")
        found = prompt.until("\n> ")
        expect("a single Ctrl-C on an empty line does not end the session", "again" in found, found)
        expect("nor do two with something between them", prompt.answer("4") == "4", "")
    prompt.type("exit\n")
    status, _ = prompt.end()
    expect("exit ends with 0", status == 0, status)

    for what, keys in (("Ctrl-D", "\x04"), ("Ctrl-C twice", "\x03\x03")):
        prompt = Prompt(directory)
        prompt.until("> ")
        for key in keys:
            prompt.type(key)
            if key == "\x03":
                prompt.until("\n> ", 1)
        status, _ = prompt.end()
        expect(f"{what} on an empty line ends with 0", status == 0, status)

    prompt = Prompt(directory, "-var", "name=crate")
    prompt.until("> ")
    expect("-var", prompt.answer("var.name") == '"crate"', "")
    prompt.type("exit\n")
    prompt.end()


def interrupts(directory):
    prompt = Prompt(directory)
    prompt.until("> ")
    endless = 'length([for a in range(1000) : length([for b in range(1000) : length([for c in range(1000) : sha512("${a}${b}")])])])'
    for what, expression in (("an evaluation", endless), ("a template", "templatefile(\"loop.tmpl\", { n = range(1000) })")):
        prompt.type(expression + "\n")
        wait_until_computing(prompt.pid)
        prompt.type("\x03")
        found = prompt.until("\n> ", 5)
        expect(f"Ctrl-C ends {what}, without a word", found.replace("\n> ", "").endswith("^C"), found)
        expect("and the prompt goes on", prompt.answer("local.length") == "3", "")
    prompt.type("[for a in range(1000) : [for b in range(1000) : a]]\n")
    prompt.until("    0,\r\n" * 3)
    prompt.type("\x03")
    found = prompt.until("\n> ", 10)
    expect("Ctrl-C ends a long answer", found.endswith("\n> ") and len(found) < 1_000_000, (len(found), found[-100:]))
    prompt.type("\x1b[A\x1b[A\n")
    found = prompt.until("\n> ")
    expect("history is still there", "local.length\n3\n" in found, found)
    prompt.type("exit\n")
    status, _ = prompt.end()
    expect("exit still ends with 0", status == 0, status)


COMPLETED = """
variable "vpcs" {
  type    = map(object({ cidr = string, name = string }))
  default = { prod = { cidr = "10.0.0.0/8", name = "p" }, test = { cidr = "10.0.0.0/8", name = "t" } }
}
variable "users" {
  type    = list(object({ mail = string, name = string }))
  default = [{ mail = "a@b", name = "a" }]
}
variable "secret" {
  default   = { hidden = 1 }
  sensitive = true
}
locals {
  default_tags = { cost = "1", team = "x" }
  words        = { "a b" = 1 }
}
resource "terraform_data" "x" {
  count = 2
  input = { deep = 1 }
}
resource "terraform_data" "y" {
  for_each = toset(["a"])
}
module "net" {
  source   = "./inner"
  for_each = toset(["prod"])
  size     = 1
}
"""


def completion(_):
    with tempfile.TemporaryDirectory() as work:
        directory = pathlib.Path(work)
        (directory / "main.tf").write_text(COMPLETED)
        (directory / "inner").mkdir()
        (directory / "inner/main.tf").write_text(INNER)
        answer = run("apply", "-auto-approve", cwd=directory)
        expect("completion: applied", answer.returncode == 0, answer)
        prompt = Prompt(directory)
        prompt.until("> ")
        for typed, offered in [
            ("terraform_data.x[0].", "id input output triggers_replace"), ("terraform_data.x[0].input.", "deep"),
            ('module.net["prod"].', "double hidden"), ("var.users[0].", "mail name"), ("var.vpcs.", "prod test"),
            ("var.vpcs.prod.", "cidr name"), ('var.vpcs["prod"].', "cidr name"), ("local.default_tags.", "cost team"),
            ("upper(local.default_tags.", "cost team"), ("[1, var.users[0].", "mail name"), ("var.secret.", ""),
            ("terraform_data.x.", "[0] [1]"), ("terraform_data.y.", '["a"]'), ("module.net.", '["prod"]'), ("local.words.", '["a b"]'), ("1 + var.nope.", ""),
        ]:
            prompt.type(typed + "\x1b?")  # M-?: all that it may become
            shown = prompt.until(("> " + typed, "\a"))
            prompt.type("\x03")
            prompt.until("^C\r\n> ")
            listed = shown.split("\n")[1:-1]
            words = [word for line in listed for word in re.split(r"\s{2,}", line.strip()) if word]
            found = " ".join(re.search(r"(\[[^\[]*\]|[\w-]+)$", word).group() for word in words)
            expect(f"completion of {typed}", found == offered, (found, shown))
        prompt.type("local.default_tags.te\t\n")
        found = prompt.until("\n> ")
        expect("a key is completed", 'local.default_tags.team\n"x"\n' in found, found)
        prompt.type("terraform_data.x[1].inp\t\n")
        found = prompt.until("\n> ")
        expect("an attribute behind an index is completed", "terraform_data.x[1].input\n{" in found, found)

        for typed, place, meant in [
            ("var.vpcs.prod.nmae", 14, "name"), ("var.vpcs.prdo.cidr", 9, "prod"), ('var.vpcs["prdo"].cidr', 10, "prod"),
            ("[for v in var.vpcs : v.nmae]", 23, "name"), ("local.default_tags.taem", 19, "team"), ('upper(module.net["prod"].duoble)', 25, "double"),
        ]:
            found = prompt.answer(typed)
            expect(f"{typed}: what was meant", f"did you mean `{meant}`?" in found, found)
            expect(f"{typed}: its place", f"<console-input>:1:{place}\n" in found, found)
        found = prompt.answer("local.default_tags.owner")
        expect("what there is, where nothing is alike", "available names: `cost`, `team`" in found, found)
        found = prompt.answer("var.secret.hiddne")
        expect("not of a secret", "did you mean" not in found and "`hidden`" not in found, found)
        prompt.type("exit\n")
        prompt.end()


def history(directory):
    with tempfile.TemporaryDirectory() as home:
        prompt = Prompt(directory, env={"HOME": home})
        prompt.until("> ")
        prompt.answer("1 + 1")
        prompt.type("exit\n")
        prompt.end()
        expect("nothing is kept unasked", os.listdir(home) == [], os.listdir(home))

        path = pathlib.Path(home, "history")
        prompt = Prompt(directory, env={"PRAVOC_CONSOLE_HISTORY": str(path)})
        prompt.until("> ")
        for line in ("1 + 1", 'sensitive("typed")', "upper(var.token)", "nope"):
            prompt.answer(line)
        prompt.type("exit\n")
        prompt.end()
        expect("kept when asked, but for what is marked or fails", path.read_text() == "1 + 1\n", path.read_text())
        expect("for its owner alone", path.stat().st_mode & 0o777 == 0o600, oct(path.stat().st_mode))
        prompt = Prompt(directory, env={"PRAVOC_CONSOLE_HISTORY": str(path)})
        prompt.until("> ")
        prompt.type("\x1b[A\n")
        found = prompt.until("> ")
        expect("and comes back", "1 + 1\n2\n" in found, found)
        prompt.type("exit\n")
        prompt.end()


def behind_a_pipe(directory):
    for stdin, out, status in [("1\n2\n", "2\n", 0), ("", "\n", 0), ("1\nexit\n3\n", "", 0), ("1\nfoo\n3\n", "", 1),
                               ("[1,\n2\n", "", 1), ("1\n\n", "\n", 0), ("  var.name \n", '"box"\n', 0)]:
        answer = run("console", cwd=directory, stdin=stdin)
        expect(f"console with {stdin!r}", (answer.stdout, answer.returncode) == (out, status),
               (answer.stdout, answer.returncode, answer.stderr))


def evaluate(directory):
    def value(*arguments, stdin=""):
        answer = run("eval", *arguments, cwd=directory, stdin=stdin)
        return answer.stdout if answer.returncode == 0 else f"exit code {answer.returncode}"

    for arguments, wanted in [
        (("1 + 1",), "2\n"), (("-var", "name=x", "var.name"), '"x"\n'), (("--var=name=x", "var.name"), '"x"\n'),
        (("var.name", "-var-file=crate.tfvars"), '"crate"\n'), (("-json", "1 + 1"), None), (("nope",), "exit code 1"),
        (("terraform_data.one.input",), '"recorded"\n'), (("terraform_data.many",), None),
        (("terraform_data.many[1].input",), "1\n"), (("terraform_data.many[5].input",), "exit code 1"),
        (("[for m in terraform_data.many : m.input]",), "[\n  0,\n  1,\n]\n"),
        (("terraform_data.keyed[\"a\"].input",), '{\n  "key" = "a"\n  "secret" = (sensitive value)\n}\n'),
        (("-state=other.tfstate", "terraform_data.one.input"), "(known after apply)\n"),
        (("terraform.workspace",), '"default"\n'), (("path.module",), '"."\n'), (('"a\tb"',), None),
        (("plantimestamp()",), "exit code 1"),
        (("[formatdate(\"YYYY\", core::plantimestamp())]",), "exit code 1"), (("\"plantimestamp()\"",), '"plantimestamp()"\n'),
        (("length(local.planned)",), "20\n"),
    ]:
        found = value(*arguments)
        if wanted is not None:
            expect(f"eval {arguments}", found == wanted, found)
    expect("an expression from standard input", value(stdin="var.name\n") == '"box"\n', "")
    expect("a heredoc from standard input", value(stdin="<<EOT\n${var.name}\nEOT\n") == '<<EOT\nbox\n\nEOT\n',
           value(stdin="<<EOT\n${var.name}\nEOT\n"))
    answer = run("-chdir=" + str(directory), "eval", "local.length", cwd="/")
    expect("-chdir", answer.stdout == "3\n", answer)

    answer = run("eval", "-lines", "-through-ir", cwd=directory, stdin="1\ncan(plantimestamp())\n")
    expect("a prompt plans nothing", answer.stdout == "1\nERROR\n" and "there is no function `plantimestamp`" in
           answer.stderr, answer.stderr)
    answer = run("eval", "-lines", "-through-ir", cwd=directory, stdin="[for v in [1] : v if can()]\n")
    expect("`can` without an argument in a loop", answer.stdout == "ERROR\n" and "takes one argument" in answer.stderr,
           answer.stderr)
    answer = run("eval", "upper(var.nope)", cwd=directory)
    expect("the place of a fault, on standard error", answer.stdout == "" and answer.returncode == 1 and
           "<console-input>:1:7" in answer.stderr, answer.stderr)
    answer = run("eval", 'tonumber(var.password)', cwd=directory)
    expect("no marked value in a message", answer.returncode == 1 and "swordfish" not in answer.stderr, answer.stderr)

    document = json.loads(value("-json", '{ n = 1, p = var.password, t = var.token, u = var.missing }'))
    expect("JSON: the value", document["value"] == {"n": 1, "p": "swordfish", "t": None}, document)
    expect("JSON: what is unknown", document["value_unknown"] == {"u": True}, document)
    expect("JSON: what is sensitive", document["value_sensitive"] == {"p": True} and document["ephemeral"] is True, document)
    expect("JSON: the ephemeral value is nowhere", "hunter2" not in json.dumps(document), document)
    document = json.loads(value("-json", "{ n = [1 / 0, log(0, 2)] }"))
    expect("JSON: infinite numbers", document["value"] == {"n": ["+Inf", "-Inf"]}, document)
    answer = run("eval", "-json", "var.nope", cwd=directory)
    [diagnostic] = json.loads(answer.stdout)["diagnostics"]
    expect("JSON: a fault", diagnostic["code"] == "undeclared-variable" and answer.returncode == 1 and
           diagnostic["range"]["filename"] == "<console-input>" and answer.stderr == "", answer)

    answer = run("eval", "-lines", cwd=directory, stdin='var.name\nnope\n"a\\tb\\\\"\n<<x\n[1]\n')
    expect("one answer a line", answer.stdout == '"box"\nERROR\n"a\\\\tb\\\\\\\\"\nERROR\n[\\n  1,\\n]\n', answer.stdout)
    expect("faults with their line", "line 2: <console-input>:1:1: error:" in answer.stderr, answer.stderr)
    for way in ((), ("-through-ir",)):
        answer = run("eval", "-lines", "-null", *way, cwd=directory, stdin='1\0(<<EOT\na\nEOT\n)\0nope\0')
        expect("expressions of several lines", answer.stdout == '1\n<<EOT\\na\\n\\nEOT\nERROR\n', answer)
    process = subprocess.Popen([PRAVOC, "eval", "-lines"], cwd=directory, text=True, stdin=subprocess.PIPE,
                               stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    for number in (1, 2):
        process.stdin.write(f"{number} + 1\n")
        process.stdin.flush()
        found = process.stdout.readline()
        expect("each answer comes before the next line", found == f"{number + 1}\n", found)
    process.communicate()
    begin = os.times()
    answer = run("eval", "-lines", cwd=directory, stdin="upper(\"x${local.length}\")\n" * 20000)
    end = os.times()
    seconds = end.children_user + end.children_system - begin.children_user - begin.children_system
    expect("many lines in one process", answer.stdout == '"X3"\n' * 20000, answer.stderr)
    expect("in little CPU time", seconds < 10, seconds)

    for arguments, word in ((("-lines", "1"), "-lines"), (("-null", "1"), "-null"), (("-through-ir", "1"), "-through-ir")):
        answer = run("eval", *arguments, cwd=directory)
        expect(f"eval {arguments} is refused", answer.returncode == 1 and word in answer.stderr, answer)


def functions(directory):
    document = json.loads(run("functions", "-json", cwd=directory).stdout)
    signatures = document["function_signatures"]
    expect("functions -json", document["format_version"] == "1.0" and len(signatures) == 2 * len(set(
        name.removeprefix("core::") for name in signatures)), len(signatures))
    found = {k: v for k, v in signatures["lookup"].items() if k not in ("description", "since")}
    expect("a signature", found == {
        "return_type": "dynamic", "parameters": [{"name": "inputMap", "type": "dynamic"}, {"name": "key", "type": "string"}],
        "variadic_parameter": {"name": "default", "is_nullable": True, "type": "dynamic"}}, found)
    text = run("functions", cwd=directory).stdout
    expect("functions as text", "cidrhost(prefix string, hostnum number) string\n" in text, text[:300])
    answer = run("functions", "cidrhosts", cwd=directory)
    expect("a name that was probably meant", answer.returncode == 1 and "`cidrhost`" in answer.stderr, answer)
    answer = run("functions", "core::upper", cwd=directory)
    expect("a function by its other name", answer.stdout == run("functions", "upper", cwd=directory).stdout != "", answer)
    for name in ("upper", "core::upper"):
        found = json.loads(run("functions", "-json", name, cwd=directory).stdout)["function_signatures"]
        expect("JSON of one function", found == {name: signatures["upper"]}, found)
    answer = run("functions", "-json", "uper", cwd=directory)
    expect("JSON of none", answer.returncode == 1 and answer.stdout == "" and "`upper`" in answer.stderr, answer)


def main():
    with tempfile.TemporaryDirectory() as work:
        directory = pathlib.Path(work)
        # A local that fails cannot be applied, also where nothing needs it; expressions may come to it.
        working = CONFIGURATION.replace('tonumber("x${var.name}")', "1")
        assert working != CONFIGURATION
        (directory / "main.tf").write_text(working)
        (directory / "inner").mkdir()
        (directory / "inner/main.tf").write_text(INNER)
        (directory / "loop.tmpl").write_text("%{ for a in n }%{ for b in n }%{ for c in n }x%{ endfor }%{ endfor }%{ endfor }")
        (directory / "crate.tfvars").write_text('name = "crate"\n')
        answer = run("apply", "-auto-approve", "-var=missing=x", "-var=name=recorded", cwd=directory)
        (directory / "main.tf").write_text(CONFIGURATION)
        expect("the state is there", (directory / "terraform.tfstate").exists(), answer)
        for test in (behind_a_pipe, evaluate, functions, at_a_terminal, interrupts, completion, history):
            test(directory)
    for failure in failures:
        print(failure)
    print(f"{len(failures)} failures")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())

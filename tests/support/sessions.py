"""sessions.py FILE [CASE...]: runs the cases of a .session file, each in a scratch directory.

    === file main.tf             Sections before the first case belong to every case.
    variable "name" {}
    === case a variable is missing
    === use vault                Real providers for `init`. vault, postgresql and aws also get their server, by the
                                 provider's environment variables. Outside the tier `terraform` the case is off.
    === env TF_VAR_size=2        For the commands that follow.
    === run
    $ pravoc plan                A line for bash, where a comment can follow. `pravoc` is the program under test.
    ? 1                          Its exit code; 0 unless stated.
    [missing-variable]           Its output has this text, wherever lines are wrapped.
    ! No changes                 Its output lacks this text.

A later `=== file` writes its file again. `init` finds the test providers (docs/internals/testing.md).
"""
import pathlib
import re
import sys
import unittest

import aws_server
import peers
import servers
from harness import ProjectCase, require


class Session(ProjectCase):
    plugins = dict.fromkeys(["depot", "echo", "lease", "ledger", "safe"], "PRAVOC_PROVIDER")

    def use(self, provider):
        if provider == "vault":
            self.environment |= self.enterContext(servers.Vault()).variables()
        elif provider == "postgresql":
            server = self.enterContext(servers.PostgreSQL())
            self.environment |= {"PGHOST": servers.HOST, "PGPORT": str(server.port), "PGUSER": server.user,
                                 "PGPASSWORD": server.password, "PGSSLMODE": "disable"}
        elif provider == "aws":
            self.environment |= {"AWS_ENDPOINT_URL": self.enterContext(aws_server.Server()).url,
                                 "AWS_REGION": "eu-west-1", "AWS_ACCESS_KEY_ID": "x", "AWS_SECRET_ACCESS_KEY": "x"}

    def run_commands(self, text):
        before, *commands = re.split(r"^\$ ", text, flags=re.M)
        require("a run must start with a command", not before.strip(), before)
        for command, *lines in map(str.splitlines, commands):
            lines = [line for line in lines if line]
            code = next((int(line[2:]) for line in lines if line.startswith("? ")), 0)
            done = self.pravoc("-eo", "pipefail", "-c", command, program="bash", code=None)
            require(f"`{command}` must exit with {code}", done.returncode == code, done)
            output = " ".join((done.stdout + done.stderr).split())
            for line in (line for line in lines if not line.startswith("? ")):
                part = " ".join(line.removeprefix("! ").split())
                require(f"`{command}` must {'not ' * line.startswith('! ')}print {part!r}",
                        (part in output) != line.startswith("! "), done)

    def play(self, sections):
        self.environment["PATH"] = f"{pathlib.Path(self.link('pravoc')).parent}:{self.environment['PATH']}"
        require("a case must run a command", any(kind == "run" for kind, _, _ in sections))
        for kind, argument, text in sections:
            if kind == "file":
                self.write(argument, text)
            elif kind == "env":
                self.environment.update([argument.split("=", 1)])
            elif kind == "use":
                for provider in argument.split():
                    self.use(provider)
            else:
                require(f"`=== {kind}` is no section", kind == "run")
                self.run_commands(text)


def cases_of(text):
    """By name, the sections of each case."""
    parts = re.split(r"^=== (\w+) ?(.*)\n", text, flags=re.M)[1:]
    shared, cases = [], {}
    sections = shared
    for kind, argument, body in zip(parts[::3], parts[1::3], parts[2::3]):
        require(f"`=== {kind} {argument}` must be followed by another section",
                kind in ("file", "run") or not body.strip(), body)
        require("`=== run` must have its commands on the lines below", kind != "run" or (body.strip() and not argument))
        require(f"`=== {kind} {argument}` has a line of another section",
                not re.search(r"^(\$ pravoc |===\w)" if kind == "file" else r"^===", body, re.M), body)
        require("a test provider needs no `=== use`", kind != "use" or not set(argument.split()) & set(Session.plugins))
        if kind == "case":
            require(f"the case `{argument}` is repeated", argument not in cases)
            sections = cases[argument] = list(shared)
        else:
            sections.append((kind, argument, body))
    return cases


def providers_of(sections):
    return {name for kind, argument, _ in sections if kind == "use" for name in argument.split()}


def main(file, *selected):
    cases = {name: sections for name, sections in cases_of(pathlib.Path(file).read_text()).items()
             if not selected or any(word in name for word in selected)}
    if not cases:
        sys.exit(f"FAILED {file} has no `=== case {' or '.join(selected) or 'NAME'}`")
    for name in [name for name in cases if providers_of(cases[name]) and not peers.enabled("terraform")]:
        print(f"only the tier `terraform` runs the case `{name}`")
        del cases[name]
    Session.providers = sorted(set().union(*map(providers_of, cases.values())))
    for name, sections in cases.items():
        setattr(Session, f"test: {name}", lambda self, sections=sections: self.play(sections))
    print(file, flush=True)
    unittest.main(argv=[file])


if __name__ == "__main__":
    main(*sys.argv[1:])

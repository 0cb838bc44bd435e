#!/usr/bin/env python3
# ctest-labels: services
"""The hooks of .pre-commit-hooks.yaml, installed by pre-commit from a local repository and run by `git commit`."""
import os
import pathlib
import re
import sys

from harness import PRAVOC, SOURCE, expect, main, peers
from lint_repository import LEAK, Repository, call, variables


def body(top):
    pre_commit = peers.program("pre-commit")
    environment = {
        "PATH": f"{pathlib.Path(PRAVOC).parent}:{os.environ['PATH']}", "PRE_COMMIT_HOME": f"{top}/cache",
        "GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_SYSTEM": os.devnull,
        **{f"GIT_{role}_{key}": "test" for role in ("AUTHOR", "COMMITTER") for key in ("NAME", "EMAIL")}}

    def run(repository, program, *arguments):
        return repository.run(*arguments, program=program, code=None, **environment)

    def commit(repository, files):
        repository.write(files)
        run(repository, "git", "add", "-A")
        return run(repository, "git", "commit", "-m", "Change")

    hooks, user = Repository(top, {}, git=False), Repository(top, {}, git=False)
    for repository in (hooks, user):
        run(repository, "git", "init")
    commit(hooks, {".pre-commit-hooks.yaml": (SOURCE / ".pre-commit-hooks.yaml").read_text()})
    guide = (SOURCE / "docs/reference/ci.md").read_text()
    gate = re.search(r"```yaml\n(# \.pre-commit-config.*?)```", guide, re.S)[1]
    gate = gate.replace("URL_OF_THE_PRAVO_REPOSITORY", str(hooks.path))
    gate = gate.replace("COMMIT", repr(run(hooks, "git", "rev-parse", "HEAD").stdout.strip()))
    user.write({".pre-commit-config.yaml": gate})
    run(user, pre_commit, "install")

    answer = commit(user, {"-a b.tf": 'variable "a" {\ndefault=1\n}\n', "x.tf.json": "{}", "m/main.tf": variables("m"),
                           "envs/p/main.tf": call("../../m").replace("\n}", "\n  m      = 2\n}")})
    expect("fmt stops the commit", answer.returncode == 1 and user.read("-a b.tf") == variables("a"),
           answer)
    answer = commit(user, {})
    expect("advice passes by default", answer.returncode == 0 and answer.stderr.count("Passed") == 2, answer)
    answer = commit(user, {"m/main.tf": variables("renamed")})
    expect("an unchanged caller is checked", answer.returncode == 1 and "envs/p/main.tf" in answer.stderr, answer)
    answer = commit(user, {"m/main.tf": variables("m") + LEAK.replace("ephemeral = true",
                                                                      'ephemeral = true\n  default   = ""')})
    expect("a leak stops the commit", answer.returncode == 1 and "ephemeral-in-resource" in answer.stderr, answer)
    mistake = variables("m") + 'output "o" {\n  value = { a = 1, a = 2 }\n}\n'
    for hook in "pravoc-check", "pravoc-gate":
        answer = commit(user, {"m/main.tf": mistake, ".pre-commit-config.yaml": gate.replace("pravoc-check", hook)})
        expect(f"{hook} is a gate", answer.returncode == 1 and "[repeated-key]" in answer.stderr, answer)
    expect("advice passes it", commit(user, {"m/main.tf": variables("m", "n")}).returncode == 0, "")


if __name__ == "__main__":
    sys.exit(main(body))

#!/usr/bin/env python3
# ctest-timeout: 300
"""Provisioners on this machine: what they get, what is shown of them, and what becomes of the object when they fail, are
interrupted, or the run is killed.
"""
import json
import os
import pathlib
import signal
import subprocess
import sys
import time

from expectations import PRAVOC, expect, main

APPLY = ("apply", "-auto-approve", "-no-color")


def fresh(directory, name, text):
    path = pathlib.Path(directory) / name
    path.mkdir()
    (path / "main.tf").write_text(text)
    return path


def run(path, *arguments, **variables):
    return subprocess.run([PRAVOC, *arguments], cwd=path, env={**os.environ, **variables}, capture_output=True, text=True,
                          timeout=120)


def instances(path):
    state = json.loads((path / "terraform.tfstate").read_text())
    return {r["name"]: i for r in state["resources"] for i in r["instances"]}


def wait_until(condition):
    limit = time.monotonic() + 60
    while not condition() and time.monotonic() < limit:
        time.sleep(0.02)
    return condition()


def is_running(process):
    try:
        return pathlib.Path(f"/proc/{process}/stat").read_text().split()[2] != "Z"
    except OSError:
        return False


def what_commands_get(directory):
    path = fresh(directory, "commands", """
variable "token" {
  ephemeral = true
}
variable "plain" {}
resource "terraform_data" "a" {
  input = "value"
  provisioner "local-exec" {
    command     = "printf 'self %s\\n' ${self.input}; echo to stderr >&2; echo $ADDED; echo token=$TF_VAR_token plain=$TF_VAR_plain; printf unfinished"
    environment = { ADDED = "from the configuration", NOTHING = null }
  }
  provisioner "local-exec" {
    quiet       = true
    interpreter = ["/usr/bin/env", "python3", "-c"]
    working_dir = "sub"
    command     = "import os, sys; print(os.path.basename(os.getcwd()), repr(sys.stdin.read()))"
  }
  provisioner "local-exec" {
    command     = "echo the token is $T"
    environment = { T = var.token }
  }
  provisioner "local-exec" {
    command = "printf 'red \\\\033[31m\\n10%%\\r20%%\\r\\n'; sleep 300 >/dev/null 2>&1 & echo $! > left"
  }
}
""")
    (path / "sub").mkdir()
    answer = run(path, *APPLY, TF_VAR_token="hunter2", TF_VAR_plain="seen")
    said = [line.split(": ", 1)[1] for line in answer.stdout.splitlines() if "(local-exec): " in line]
    expect("what commands get and put out", answer.returncode == 0 and said == [
        said[0], "self value", "to stderr", "from the configuration", "token= plain=seen", "unfinished",
        "sub ''",
        "(output hidden because the provisioner's configuration contains sensitive or ephemeral values)",
        said[8], "red \u241b[31m", "10%", "20%"], answer)
    expect("a command is shown", said[0].startswith('Executing: ["/bin/sh" "-c" "printf'), answer)
    expect("no token anywhere", "hunter2" not in answer.stdout + answer.stderr + (path / "terraform.tfstate").read_text(),
           answer)
    expect("a job with redirected output is left running", is_running(int((path / "left").read_text())), answer)
    os.kill(int((path / "left").read_text()), signal.SIGTERM)


FAILS = """
resource "terraform_data" "fails" {
  provisioner "local-exec" {
    command = "exit 3"
  }
  provisioner "local-exec" {
    command = "touch never"
  }
}
resource "terraform_data" "goes_on" {
  provisioner "local-exec" {
    command    = "exit 4"
    on_failure = continue
  }
  provisioner "local-exec" {
    command = "touch second"
  }
}
resource "terraform_data" "uses" {
  input = terraform_data.fails.id
}
"""


def failures_of_commands(directory):
    path = fresh(directory, "fails", FAILS)
    answer = run(path, *APPLY)
    objects = instances(path)
    expect("a failing command", answer.returncode == 1 and "provisioner-failed" in answer.stderr
           and "exited with status 3" in answer.stderr and "exited with status 4" not in answer.stderr, answer)
    expect("taints its object and nothing else",
           objects["fails"].get("status") == "tainted" and "status" not in objects["goes_on"] and "uses" not in objects,
           str(objects))
    expect("which provisioners ran", (path / "second").exists() and not (path / "never").exists(), answer)
    (path / "main.tf").write_text(FAILS.replace("exit 3", "true"))
    answer = run(path, *APPLY)
    expect("the next apply makes it anew", answer.returncode == 0 and "2 added, 0 changed, 1 destroyed" in answer.stdout
           and (path / "never").exists(), answer)
    for what, block, words in (("an empty command", 'command = ""', "`command` is empty"),
                               ("no directory", 'command = "true"\nworking_dir = "nowhere"', "`working_dir`"),
                               ("no program", 'command = "true"\ninterpreter = ["nosuchprogram"]', "cannot start the command")):
        (path / "main.tf").write_text(
            'resource "terraform_data" "x" {\nprovisioner "local-exec" {\n' + block + "\n}\n}\n")
        answer = run(path, *APPLY)
        expect(what, answer.returncode == 1 and words in answer.stderr, answer)


DESTROYS = """
variable "n" {
  default = 2
}
variable "modules" {
  type    = set(string)
  default = ["x", "y"]
}
resource "terraform_data" "a" {
  count = var.n
  input = "v${count.index}"
  provisioner "local-exec" {
    when    = destroy
    command = "echo ${count.index} ${self.output} ${terraform.workspace} >> log"
  }
}
module "m" {
  for_each = var.modules
  source   = "./m"
}
"""
INNER = """
resource "terraform_data" "b" {
  for_each = toset(["k"])
  provisioner "local-exec" {
    when    = destroy
    command = "test ! -e refuse && echo ${path.module} ${each.key} >> log"
  }
}
"""


def at_destroy(directory):
    path = fresh(directory, "destroys", DESTROYS)
    (path / "m").mkdir()
    (path / "m/main.tf").write_text(INNER)
    expect("set up", run(path, "init").returncode == 0 and run(path, *APPLY).returncode == 0, "")
    (path / "refuse").touch()
    answer = run(path, *APPLY, "-var", "n=1", "-var", 'modules=["x"]')
    lines = sorted((path / "log").read_text().splitlines()) if (path / "log").exists() else []
    expect("an instance that has gone from its count", lines == ["1 v1 default"], str(lines))
    expect("a command that fails keeps its object", answer.returncode == 1 and "provisioner-failed" in answer.stderr
           and 'module.m["y"]' in run(path, "state", "list").stdout, answer)
    (path / "refuse").unlink()
    answer = run(path, "destroy", "-auto-approve", "-no-color")
    lines = sorted((path / "log").read_text().splitlines())
    expect("a destroy, of a module too",
           answer.returncode == 0 and lines == ["0 v0 default", "1 v1 default", "m k", "m k"], str(lines) + answer.stderr)


SLOW = """
resource "terraform_data" "slow" {
  provisioner "local-exec" {
    command = "trap 'echo stopped > stopped; exit 1' INT; echo $$ > begun; for i in $(seq 600); do sleep 0.1; done"
  }
}
"""


def stopped(directory):
    path = fresh(directory, "interrupted", SLOW)
    process = subprocess.Popen([PRAVOC, *APPLY], cwd=path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                               stdin=subprocess.DEVNULL)
    wait_until((path / "begun").exists)
    process.send_signal(signal.SIGINT)
    out, err = process.communicate(timeout=60)
    expect("an interrupt reaches the command", process.returncode == 1 and (path / "stopped").exists()
           and "interrupted" in err and instances(path)["slow"].get("status") == "tainted", out + err)

    path = fresh(directory, "stubborn", SLOW.replace("'echo stopped > stopped; exit 1' INT", "'' INT TERM")
                 .replace("600", "6000"))
    process = subprocess.Popen([PRAVOC, *APPLY], cwd=path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                               stdin=subprocess.DEVNULL)
    wait_until(lambda: (path / "begun").exists() and (path / "begun").read_text().endswith("\n"))
    while process.poll() is None:  # those that come too close together are one
        process.send_signal(signal.SIGINT)
        time.sleep(0.3)
    process.communicate(timeout=60)
    command = int((path / "begun").read_text())
    expect("no command outlives the third interrupt", process.returncode == -signal.SIGINT
           and wait_until(lambda: not is_running(command)), str(process.returncode))

    path = fresh(directory, "killed", SLOW)
    process = subprocess.Popen([PRAVOC, *APPLY], cwd=path, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                               stdin=subprocess.DEVNULL)
    wait_until(lambda: (path / "begun").exists() and (path / "begun").read_text().endswith("\n"))
    process.kill()
    process.wait()
    os.kill(int((path / "begun").read_text()), signal.SIGKILL)
    (path / "main.tf").write_text(SLOW.replace("seq 600", "seq 1"))
    answer = run(path, *APPLY)
    expect("an object whose provisioners were not done is made anew", answer.returncode == 0
           and "1 added, 0 changed, 1 destroyed" in answer.stdout, answer)


BACKGROUND = """
resource "terraform_data" "build" {
  provisioner "local-exec" {
    command = "(for i in $(seq 600); do [ -e go ] && break; sleep 0.1; done; echo built; touch image) &"
  }
  provisioner "local-exec" {
    command = "test -e image"
  }
}
"""


def background_jobs(directory):
    for interrupted in (False, True):
        path = fresh(directory, f"background-{interrupted}", BACKGROUND)
        process = subprocess.Popen([PRAVOC, *APPLY], cwd=path, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                   text=True, stdin=subprocess.DEVNULL)
        expect("the wait is explained", any("Waiting for a background job" in line for line in process.stdout), "")
        if interrupted:
            process.send_signal(signal.SIGINT)
            process.wait(timeout=30)
        (path / "go").touch()
        rest = process.communicate(timeout=60)[0]
        outcome = process.returncode, instances(path)["build"].get("status"), "): built" in rest
        expect("a job finishes unless the run is interrupted",
               outcome == ((1, "tainted", False) if interrupted else (0, None, True)), rest)


def what_others_were_told(directory):
    """A command that was told nothing may still find a secret where another one left it."""
    path = fresh(directory, "found", """
variable "token" {
  ephemeral = true
}
resource "terraform_data" "writes" {
  provisioner "local-exec" {
    command     = "printf 'token: %s\\n' \\"$TOKEN\\" > found"
    environment = { TOKEN = var.token }
  }
}
resource "terraform_data" "reads" {
  depends_on = [terraform_data.writes]
  provisioner "local-exec" {
    command = "cat found; base64 found; echo the rest is shown"
  }
}
""")
    answer = run(path, *APPLY, TF_VAR_token="hunter2-hunter3")
    expect("a secret in a file", answer.returncode == 0 and "token: (sensitive value)" in answer.stdout
           and "the rest is shown" in answer.stdout and "hunter" not in answer.stdout
           and "aHVudGVy" not in answer.stdout and "odW50ZXIyLW" not in answer.stdout, answer.stdout + answer.stderr)


def for_programs(directory):
    path = fresh(directory, "json", FAILS)
    answer = run(path, "apply", "-auto-approve", "-json")
    lines = [json.loads(line) for line in answer.stdout.splitlines()]
    kinds = [line["type"] for line in lines if line["type"].startswith("provision_")
             and line["hook"]["resource"]["resource_name"] == "goes_on"]
    expect("events", kinds == ["provision_start", "provision_progress", "provision_errored", "provision_start",
                               "provision_progress", "provision_complete"], str(kinds))


def body(directory):
    what_commands_get(directory)
    failures_of_commands(directory)
    at_destroy(directory)
    stopped(directory)
    background_jobs(directory)
    what_others_were_told(directory)
    for_programs(directory)


if __name__ == "__main__":
    sys.exit(main(body))

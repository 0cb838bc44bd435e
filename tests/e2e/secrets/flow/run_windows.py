#!/usr/bin/env python3
# ctest-labels: core services
"""run_windows.py [FIRST COUNT]: random configurations whose ephemeral resources are needed in every way, through every kind of run.

They are valid, so each run has to succeed. What it opens it closes, and nothing is opened or made after an ephemeral resource was
closed that its own arguments name. A configuration depends on its number alone.
"""
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile

from sampling import sample

PRAVOC = os.environ.get("PRAVOC_WITH_TEST_PROVIDER")
APPLY = "apply -auto-approve"
RUNS = [APPLY, APPLY, "plan -refresh-only", f"{APPLY} -var=v=2 -parallelism=1", f"{APPLY} -var=v=3 -lazy-ephemeral",
        f"{APPLY} -var=v=4 -eager-ephemeral", "destroy -auto-approve"]
EVENT = re.compile(r"^(\S+): (open|close|create|update) started", re.MULTILINE)


def block(header, *lines):
    return "\n".join([header + " {", *filter(None, lines), "}"])


def condition(kind, value):
    return block(kind, f'condition = {value} != "never"', 'error_message = "It is never."')


def provisioned(name, value, *lines):
    return block(f'resource "terraform_data" "{name}"', "triggers_replace = var.v", *lines,
                 block('provisioner "local-exec"', 'command = "true"', f"environment = {{ X = {value} }}"))


MODULE = "\n".join([
    block('variable "v"'), block('variable "plain"'),
    block('variable "secret"', "ephemeral = true", condition("validation", '"${var.secret}${var.plain}"')),
    block('ephemeral "safe_secret" "own"', "name = var.plain"),
    provisioned("d", "var.secret", "input = var.plain"),
    block('output "plain"', "value = terraform_data.d.output"),
    block('output "secret"', "ephemeral = true", "value = { a = var.secret, b = ephemeral.safe_secret.own.value }",
          condition("precondition", '"${var.secret}${terraform_data.d.id}"')), ""])


class Configuration:
    def __init__(self, number):
        self.random = random.Random(number)
        self.blocks = [block('variable "v"', "default = 1"), block('ephemeral "safe_secret" "first"')]
        self.secrets, self.plains, self.nodes = ["ephemeral.safe_secret.first.value"], ['"p"'], ["ephemeral.safe_secret.first"]
        self.needs = {}  # by address, the instance that an argument is an attribute of
        kinds = [self.ephemeral, self.ephemeral, self.counted, self.local, self.command, self.item, self.module, self.data,
                 self.check, self.output, self.provider]
        for index in range(self.random.randint(4, 9)):
            self.blocks.append(self.random.choice(kinds)(f"n{index}"))

    def plain(self):
        return self.random.choice(self.plains[-3:])

    def secret(self, user=None):
        a, b, plain = self.random.choice(self.secrets[-3:]), self.random.choice(self.secrets), self.plain()
        text = self.random.choice([a] * 4 + [f'try({a}, "x")', f'({plain} == "p" ? {a} : {b})', f'({a} == "p" ? {plain} : {b})',
                                             f'md5("${{{a}}}${{{plain}}}")', f'[for x in [{plain}] : {a} if x != ""][0]'])
        if user and text == a and a.startswith("ephemeral."):
            self.needs[user] = a.rpartition(".")[0]
        return text

    def after(self):
        return self.random.choice(["", "", f"depends_on = [{self.random.choice(self.nodes)}]"])

    def lifecycle(self):
        kind = self.random.choice(["", "", "precondition", "postcondition"])
        return kind and block("lifecycle", condition(kind, self.secret()))

    def ephemeral(self, name):
        address = f"ephemeral.safe_secret.{name}"
        value = self.secret(address) if self.random.random() < 0.7 else self.plain()
        text = block(f'ephemeral "safe_secret" "{name}"', f"name = {value}", self.after(), self.lifecycle())
        self.secrets.append(f"{address}.name")
        self.nodes.append(address)
        return text

    def counted(self, name):
        address = f"ephemeral.safe_secret.{name}"
        text = block(f'ephemeral "safe_secret" "{name}"', "count = 2", f"name = {self.secret(address + '[1]')}", self.lifecycle())
        text += "\n" + provisioned(name, f"{address}[count.index].name", "count = 2", f"input = {self.plain()}")
        self.secrets.append(f"{address}[1].name")
        self.plains.append(f"terraform_data.{name}[0].output")
        return text

    def local(self, name):
        text = block("locals", f"{name} = {{ p = {self.plain()}, s = {self.secret()} }}")
        self.secrets.append(f"local.{name}.s")
        self.plains.append(self.random.choice([f"local.{name}.p", f"ephemeralasnull(local.{name}).p"]))
        return text

    def command(self, name):
        address = f"terraform_data.{name}"
        text = provisioned(name, self.secret(address), f"input = {self.plain()}", self.after(), self.lifecycle())
        self.plains.append(f"{address}.output")
        self.nodes.append(address)
        return text

    def item(self, name, *lines):
        text = block(f'resource "safe_item" "{name}"', *lines, f"label = {self.plain()}", "secret_wo_version = var.v",
                     f"secret_wo = {self.secret(f'safe_item.{name}')}", self.after(), self.lifecycle())
        self.plains.append(f"safe_item.{name}.label")
        return text

    def module(self, name):
        key = self.random.choice(["", "[1]"])
        text = block(f'module "{name}"', 'source = "./m"', key and "count = 2", f"v = {self.random.choice(['1', 'var.v'])}",
                     f"plain = {self.plain()}", f"secret = {self.secret()}", self.after())
        self.secrets.append(f"module.{name}{key}.secret.{self.random.choice('ab')}")
        self.plains.append(f"module.{name}{key}.plain")
        self.nodes.append(f"module.{name}")
        return text

    def data(self, name):
        text = block(f'data "safe_lookup" "{name}"', f"query = {self.plain()}", self.after(), self.lifecycle())
        self.plains.append(f"data.safe_lookup.{name}.answer")
        return text

    def check(self, name):
        return block(f'check "{name}"', condition("assert", self.secret()))

    def output(self, name):
        return block(f'output "{name}"', f"value = {self.plain()}", condition("precondition", self.secret()))

    def provider(self, name):
        return block('provider "safe"', f'alias = "{name}"', f"password = {self.secret()}") + "\n" + self.item(name, f"provider = safe.{name}")


def fault_of_windows(output, needs):
    """Of one phase."""
    open_now, closed = [], set()
    for address, event in EVENT.findall(output):
        if event == "close":
            open_now.remove(address)
            closed.add(address)
        elif needs.get(address) in closed.difference(open_now):
            return f"{event} {address} after {needs[address]} was closed"
        elif event == "open":
            open_now.append(address)
    return f"{open_now} stay open" if open_now else None


def fault_of(configuration, directory):
    (directory / "m").mkdir()
    (directory / "m/main.tf").write_text(MODULE)
    (directory / "main.tf").write_text("\n".join(configuration.blocks) + "\n")
    for command in RUNS:
        answer = subprocess.run([PRAVOC, *command.split(), "-json"], cwd=directory, stdin=subprocess.DEVNULL, capture_output=True,
                                text=True, timeout=120, env=os.environ | {"SAFE_SECRET": "Zq81hunterXy77", "JUDGE_MARKS": "1"})
        if answer.returncode:
            return f"{command}: exit {answer.returncode}\n{answer.stdout}{answer.stderr}"
        messages = "\n".join(json.loads(line)["@message"] for line in answer.stdout.splitlines())
        for phase in re.split(r"^(?:Plan: |No changes)", messages, flags=re.MULTILINE):
            if fault := fault_of_windows(phase, configuration.needs):
                return f"{command}: {fault}\n{phase}"
    return None


def main(first=sample(100).start, count=len(sample(100))):
    if not PRAVOC:
        print("skipped: pravoc_with_test_provider is not built (PRAVOC_WITH_TEST_PROVIDER is not set)")
        return 77
    faults = 0
    for number in range(first, first + count):
        configuration = Configuration(number)
        with tempfile.TemporaryDirectory() as directory:
            if fault := fault_of(configuration, pathlib.Path(directory)):
                faults += 1
                print(f"FAILED {number} {fault}", *configuration.blocks, sep="\n")
    print(f"{count} configurations, {faults} faults")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))

"""Builds configurations whose actions are commands of hashicorp/local, and reads the events of a run."""
import json
import random

EVENTS = ("before_create", "after_create", "before_update", "after_update")


def action(name, script="true", meta="", arguments=""):
    return (f'action "local_command" "{name}" {{\n{meta}\nconfig {{\ncommand = "sh"\n'
            f'arguments = ["-c", "{script}"]\n{arguments}\n}}\n}}\n')


def trigger(events, actions, condition=""):
    names = ", ".join(f"action.local_command.{name}" for name in actions.split())
    condition = condition and f"condition = {condition}"
    return f"action_trigger {{\nevents = [{events}]\nactions = [{names}]\n{condition}\n}}\n"


def resource(name, body="", lifecycle=""):
    return f'resource "terraform_data" "{name}" {{\n{body}\nlifecycle {{\n{lifecycle}}}\n}}\n'


def generate(seed, failures):
    """Resources that refer to earlier ones, and actions that refer to any. `var.step` updates and replaces some."""
    chance = random.Random(seed)
    size = chance.randint(2, 6)
    text = 'variable "step" { default = 0 }\n'
    for n in range(4):
        named = f" ${{length(terraform_data.r{chance.randrange(size)}[0].id)}}" if chance.random() < 0.4 else ""
        text += action(f"a{n}", ("false" if failures and chance.random() < 0.2 else "true") + named)
    for n in range(size):
        parent = f"terraform_data.r{chance.randrange(n)}[0].id" if n and chance.random() < 0.6 else "null"
        body = f"count = {chance.randint(1, 2)}\ninput = [{parent}, {chance.choice(('var.step', '0'))}]\n"
        body += "triggers_replace = var.step" if chance.random() < 0.4 else ""
        lifecycle = "create_before_destroy = true\n" if chance.random() < 0.2 else ""
        for _ in range(chance.randint(0, 2)):
            lifecycle += trigger(", ".join(chance.sample(EVENTS, chance.randint(1, 2))),
                                 " ".join(f"a{chance.randrange(4)}" for _ in range(chance.randint(1, 2))),
                                 chance.choice(("", "", "var.step == 0", "var.step > 0")))
        text += resource(f"r{n}", body, lifecycle)
    return text


def lines(output):
    return [json.loads(line) for line in output.splitlines()]


def histories(output):
    """By resource instance, what `apply -json` did to it and invoked for it, in order."""
    out = {}
    for line in lines(output):
        hook = line.get("hook", {})
        if line["type"] in ("apply_start", "apply_complete"):
            out.setdefault(hook["resource"]["addr"], []).append((line["type"], hook["action"]))
        elif line["type"] in ("action_start", "action_complete", "action_errored"):
            place = hook["lifecycle"]
            out.setdefault(place["resource"]["addr"], []).append(
                (line["type"], place["trigger_event"], place["trigger_index"], place["actions_index"]))
    return out

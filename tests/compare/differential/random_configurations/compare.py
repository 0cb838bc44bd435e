"""Runs one random configuration through a program, step by step, and tells where two such runs differ."""
import json
import re

from harness import Project

UUID = re.compile(r"[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}")
HASH = re.compile(r"\b[0-9a-f]{40}\b|\b[0-9A-F]{40}\b")
CYCLE = "a cycle"  # Terraform's own, of objects that are created before others are destroyed


class Program(Project):
    """One of the two, with a directory of its own."""

    def __init__(self, command, directory):
        super().__init__(directory, program=command)
        self.ids = {}  # UUID -> the address of the object that has it

    def show(self, *arguments):
        return self.json("show", "-json", *arguments)

    def learn_ids(self, state):
        def visit(module):
            for resource in module.get("resources", []):
                self.ids.setdefault(resource["values"].get("id"), resource["address"])
            for child in module.get("child_modules", []):
                visit(child)
        visit(state.get("values", {}).get("root_module", {}))

    def named(self, value):
        """The value with addresses for random ids, and a word for what was made of one."""
        if isinstance(value, dict):
            return {key: self.named(inner) for key, inner in value.items()}
        if isinstance(value, list):
            return [self.named(inner) for inner in value]
        if isinstance(value, str):
            value = UUID.sub(lambda m: self.ids.get(m.group(0).lower(), "UUID"), value)
            return HASH.sub("HASH", value)
        return value

    def plan(self, *arguments):
        """What the plan says of each object and output."""
        answer = self.attempt("plan", "-out=plan.bin", *arguments)
        if answer.returncode:
            return {"plan failed": True}, answer.stdout + answer.stderr
        shown = self.show("plan.bin")
        found = {}
        for change in shown.get("resource_changes", []):
            deltas = change["change"]
            found[change["address"] + (" deposed" if change.get("deposed") else "")] = self.named(
                {"actions": deltas["actions"], "reason": change.get("action_reason"), "after": deltas.get("after"),
                 "was": change.get("previous_address"),
                 "before": deltas.get("before"), "unknown": deltas.get("after_unknown"),
                 "replace": deltas.get("replace_paths")})
        for name, change in shown.get("output_changes", {}).items():
            found["output " + name] = self.named({"actions": change["actions"], "after": change.get("after"),
                                                  "unknown": change.get("after_unknown")})
        return found, answer.stdout + answer.stderr

    def apply_plan(self):
        answer = self.attempt("apply", "plan.bin")
        if answer.returncode:
            return {"apply failed": True}, answer.stdout + answer.stderr
        state = self.show()
        self.learn_ids(state)
        found = {}

        def visit(module):
            for resource in module.get("resources", []):
                depends = sorted(resource.get("depends_on", []))
                found[resource["address"]] = self.named({"values": resource["values"], "depends": depends})
            for child in module.get("child_modules", []):
                visit(child)
        values = state.get("values", {})
        visit(values.get("root_module", {}))
        for name, output in values.get("outputs", {}).items():
            found["output " + name] = self.named(output)
        return found, answer.stdout + answer.stderr


def differences(ours, theirs):
    out = []
    for key in sorted({*ours, *theirs}):
        # Terraform takes `module.m[*].o` for a use of all outputs of the module.
        if key in ours and key in theirs and isinstance(ours[key], dict) and "depends" in ours[key]:
            if set(ours[key]["depends"]) <= set(theirs[key].get("depends", [])):
                ours[key]["depends"] = theirs[key]["depends"]
        if ours.get(key) != theirs.get(key):
            out.append(f"  {key}\n    terraform {json.dumps(theirs.get(key), sort_keys=True)}\n"
                       f"    pravoc    {json.dumps(ours.get(key), sort_keys=True)}")
    return out


def history(versions, command, directory):
    """Plans and applies each version, and destroys. Returns the name, findings and errors of each step."""
    program, steps = Program(command, directory), []
    for version, files in enumerate(versions):
        for path in program.path.rglob("*.tf"):
            path.unlink()
        program.write(files)
        program.run("init", "-input=false")
        todo = [(f"plan {version}", program.plan), (f"apply {version}", program.apply_plan),
                (f"plan {version} again", program.plan)]
        if version + 1 == len(versions):
            todo += [("plan -destroy", lambda: program.plan("-destroy")), ("destroy", program.apply_plan)]
        for what, step in todo:
            found, said = step()
            steps.append([what, found, said])
            if "plan failed" in found:
                return steps
    return steps


def verdict(seed, ours, theirs):
    """Compares two histories. None when all is equal, CYCLE when that ended it, else a text."""
    for (what, a, said), (_, b, expected) in zip(ours, theirs):
        if "plan failed" in b and "Error: Cycle" in expected and "plan failed" not in a:
            return CYCLE
        if found := differences(a, b):
            return f"seed {seed}, {what}:\n" + "\n".join(found[:6]) + f"\n{said[-1500:]}\n---\n{expected[-800:]}"
    return None

"""Runs the steps of a scenario with a tool that has Terraform's verbs, and writes what it did as lines of text.

Ids of objects are random: an id reads `<ADDRESS@STEP>`, the object that first appeared at ADDRESS in step STEP.
"""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

UUID = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}")
COLOUR = re.compile(r"\x1b\[[0-9;]*m")
FILE = r"[\w./-]+\.(?:tf|json|tfvars)"
PLACE = re.compile(rf"(?:\bon |\bat |--> |note: )({FILE})(?: line |:)(\d+)")
# Attributes by type: each must be in a planned value or be unknown.
ATTRIBUTES = {
    "terraform_data": {"id", "input", "output", "triggers_replace"},
    "terraform_remote_state": {"backend", "config", "defaults", "outputs", "workspace"},
}
TAKES_INPUT = {"plan", "apply", "destroy", "refresh"}
PRINTS = {"output", "state list", "workspace list", "workspace show"}
BOX = set("╷│╵")  # Terraform writes warnings there, too
LIMIT = 600


class Number(str):
    """A number as it is written."""


def read_json(text):
    return json.loads(text, parse_float=Number, parse_int=Number)


def write_json(value):
    if isinstance(value, Number):
        return "0" if value == "-0" else str(value)  # the same number, and Terraform writes now this, now that
    if isinstance(value, dict):
        return "{" + ", ".join(f"{json.dumps(k, ensure_ascii=False)}: {write_json(v)}" for k, v in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(write_json, value)) + "]"
    return json.dumps(value, ensure_ascii=False)


def squash(text):
    """Without colours, boxes, white space, kind of quotes and case, which the tools may choose."""
    return re.sub(r"[\s│╷╵|]+", "", COLOUR.sub("", text)).lower().replace("`", '"')


def true_paths(value, at=""):
    """The paths of all `true` in the shape of `after_unknown` and `sensitive_values`."""
    if value is True:
        return [at or "all"]
    if isinstance(value, dict):
        return sorted(path for key, part in value.items() for path in true_paths(part, f"{at}.{key}" if at else key))
    if isinstance(value, list):
        return [path for number, part in enumerate(value) for path in true_paths(part, f"{at}[{number}]")]
    return []


def own(paths):
    """Without the marks that pravoc puts on `output` of terraform_data because `input` has them. Terraform forgets those
    and shows the secret; to say so in every scenario would be noise."""
    repeated = ["output" + path[len("input"):] for path in paths if path.startswith("input")]
    return [path for path in paths if not any(one.startswith(path) or path.startswith(one) for one in repeated)]


def entry(name, parts):
    """One line, or one for each part when that gets too long."""
    parts = [part for part in parts if part]
    line = f"  {name}: " + " ".join(parts)
    if len(line) <= 110:
        return [line]
    return [f"  {name}:"] + ["    " + part for part in parts]


def listed(word, paths):
    return f"{word}({', '.join(paths)})" if paths else ""


def changed_parts(before, after):
    """`name=value` for what is not as before; what is null and was absent is nothing new."""
    if not isinstance(after, dict):
        return [write_json(after)]
    before = before if isinstance(before, dict) else {}
    return [f"{name}={write_json(value)}" for name, value in sorted(after.items()) if before.get(name) != value]


def planned_change(resource):
    """What a plan says of one resource, as parts of a line."""
    change = resource["change"]
    actions, after = change["actions"], change.get("after")
    new = "create" in actions or "read" in actions
    parts = ["+".join(actions), listed("because", [resource["action_reason"]] if "action_reason" in resource else [])]
    parts.append(listed("replaced-by", sorted(write_json(path) for path in change.get("replace_paths", []))))
    if "previous_address" in resource:
        parts.append(f"was({resource['previous_address']})")
    if change.get("importing"):
        parts.append(f"importing({write_json(change['importing'])})")
    sensitive = own(true_paths(change.get("after_sensitive")))
    was_sensitive = own(true_paths(change.get("before_sensitive")))
    if new or isinstance(after, dict):
        parts += changed_parts(None if new else change.get("before"), after)
        unknown = true_paths(change.get("after_unknown"))
        parts += [listed("unknown", unknown), listed("sensitive", sensitive)]
        parts.append(listed("lacks", sorted(ATTRIBUTES.get(resource["type"], set()) - set(after or {}) - set(unknown))))
    if not new and sensitive != was_sensitive:
        parts.append(listed("was-sensitive", was_sensitive) or "was-not-sensitive")
    return parts


def planned_output(change):
    actions = change["actions"]
    parts = ["+".join(actions)]
    if actions != ["delete"]:
        parts.append("" if true_paths(change.get("after_unknown")) == ["all"] else write_json(change.get("after")))
        parts.append(listed("unknown", true_paths(change.get("after_unknown"))))
    parts.append(listed("sensitive", true_paths(change.get("after_sensitive"))))
    if true_paths(change.get("before_sensitive")) != true_paths(change.get("after_sensitive")):
        parts.append(listed("was-sensitive", true_paths(change.get("before_sensitive"))) or "was-not-sensitive")
    return parts


def verdicts(document):
    """What checks and conditions say, with the messages of those that failed: [(name, parts of a line)]"""
    found = []
    for check in document.get("checks") or []:
        instances = check.get("instances") or []
        for one in instances or [{"address": check["address"], "status": check["status"]}]:
            messages = sorted(write_json(problem.get("message", "")) for problem in one.get("problems") or [])
            found.append(("checked " + one["address"]["to_display"], [one["status"]] + messages))
    return sorted(found)


def plan_lines(plan):
    """The text of a plan in the shape of `show -json PLAN`."""
    lines, same = [], []
    for resource in plan.get("resource_drift") or []:
        change = resource["change"]
        lines += entry("drift " + resource["address"], ["+".join(change["actions"])] + changed_parts(change.get("before"), change.get("after")))
    for resource in plan.get("resource_changes") or []:
        name = resource["address"] + (" (deposed)" if resource.get("deposed") else "")
        parts = planned_change(resource)
        if [part for part in parts if part] == ["no-op"]:
            same.append(name)
        else:
            lines += entry(name, parts)
    for name, change in (plan.get("output_changes") or {}).items():
        parts = planned_output(change)
        if parts[0] == "no-op":
            same.append("output." + name)
        else:
            lines += entry("output." + name, parts)
    if same:
        lines.append("  as before: " + ", ".join(same))
    variables = {name: value.get("value") for name, value in (plan.get("variables") or {}).items()}
    if variables:
        lines += entry("variables", [f"{name}={write_json(value)}" for name, value in sorted(variables.items())])
    if not plan.get("applyable"):
        lines.append("  nothing to apply")
    return lines + [line for name, parts in verdicts(plan) for line in entry(name, parts)]


def address_of(resource, instance):
    address = (resource["module"] + "." if resource.get("module") else "") + ("data." if resource.get("mode") == "data" else "")
    address += f"{resource['type']}.{resource['name']}"
    key = instance.get("index_key")
    if key is not None:
        address += f"[{key}]" if isinstance(key, Number) else f"[{json.dumps(key, ensure_ascii=False)}]"
    return address + (" (deposed)" if instance.get("deposed") else "")


def path_text(path):
    return "".join("." + step["value"] if step["type"] == "get_attr" else f"[{write_json(step['value'].get('value'))}]" for step in path).lstrip(".")


def type_of(value):
    """The type that JSON text shows by itself."""
    if isinstance(value, Number):
        return "number"
    if isinstance(value, list):
        return ["tuple", [type_of(part) for part in value]]
    if isinstance(value, dict):
        return ["object", {name: type_of(part) for name, part in value.items()}]
    return {str: "string", bool: "bool"}.get(type(value), "dynamic")


def type_text(kind):
    if isinstance(kind, str):
        return kind
    word, of, *optional = kind
    if word == "tuple":
        return f"tuple([{', '.join(map(type_text, of))}])"
    if word == "object":
        return f"object({{{', '.join(f'{name}={type_text(part)}' for name, part in of.items())}}})" + "".join(map(write_json, optional))
    return f"{word}({type_text(of)})"


def typed(value, kind):
    """The value, with its type where the text does not show it."""
    return write_json(value) + ("" if kind in (None, type_of(value)) else " of " + type_text(kind))


class Observer:
    """A directory in which a scenario runs step by step."""

    def __init__(self, tool, serial=True):
        self.serial = serial
        self.tool = tool
        self.top = tempfile.TemporaryDirectory(prefix="pravo-scenario-")
        self.work = pathlib.Path(self.top.name, "work")
        self.work.mkdir()
        self.ids = {}
        self.objects = {}  # address -> (id, the parts of its line) as last seen
        self.state_text = None
        self.initialised = None
        self.number = 0

    def close(self):
        self.top.cleanup()

    def call(self, words, env=None):
        """(exit code, stdout, stderr)"""
        environment = {name: value for name, value in os.environ.items() if not name.startswith("TF_")}
        environment.update(TF_CLI_CONFIG_FILE="/dev/null", CHECKPOINT_DISABLE="1", TF_IN_AUTOMATION="1", **(env or {}))
        if words[0] in TAKES_INPUT:
            words = [words[0], "-input=false", "-no-color", "-parallelism=1" if self.serial and words[0] != "refresh" else "-lock=true", *words[1:]]
        try:
            run = subprocess.run([*self.tool, *words], cwd=self.work, env=environment, stdin=subprocess.DEVNULL, capture_output=True, timeout=LIMIT)
        except subprocess.TimeoutExpired as expired:
            raise RuntimeError(f"`{' '.join(words)}` ran for more than {LIMIT} seconds") from expired
        return run.returncode, run.stdout.decode("utf-8", "replace"), run.stderr.decode("utf-8", "replace")

    def named(self, text):
        return UUID.sub(lambda found: self.ids.get(found.group(), "<new id>"), text)

    def place(self, before):
        for kind, name, text in before:
            path = self.work / name
            if kind == "file":
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(text, encoding="utf-8")
            elif kind == "delete":
                for one in name.split():
                    target = self.work / one
                    shutil.rmtree(target) if target.is_dir() else target.unlink()
            else:
                subprocess.run([sys.executable, "-c", text], cwd=self.work, check=True, timeout=LIMIT)

    def needs_init(self):
        """What `init` looks at: calls of modules, backends and providers. Terraform takes long for it, so it runs only when that changed."""
        found = []
        for path in sorted(self.work.rglob("*.tf*")):
            if path.is_file() and ".terraform" not in path.parts and path.name.endswith((".tf", ".tf.json")):
                text = path.read_text(encoding="utf-8")
                found += re.findall(r'module"?:? *[{"].*|source.*|backend.*|required_.*|provider .*', text)
                found.append(str(path.parent))
        found = sorted(set(found))
        changed, self.initialised = found != self.initialised, found
        return changed

    def step(self, step):
        """(lines of what was observed, all that the tool wrote)"""
        self.number += 1
        self.place(step.before)
        lines, written = [], ""
        if self.needs_init():
            code, out, err = self.call(["init", "-input=false", "-no-color"], step.env)
            if code:
                lines.append(f"init fails with {code}")
                written += out + err
        if step.kind == "run":
            code, out, err = self.call(step.words, step.env)
            written += out + err
            lines.append(f"exits with {code}")
            if any(" ".join(step.words).startswith(name) for name in PRINTS):
                lines += ["prints " + line for line in COLOUR.sub("", out).splitlines() if line.strip() and line[0] not in BOX]
        else:
            saved = self.work / "saved.tfplan"
            saved.unlink(missing_ok=True)
            code, out, err = self.call(["plan", "-out=saved.tfplan", *step.words], step.env)
            written += out + err
            if code not in (0, 2):
                lines.append(f"plan fails with {code}")
            else:
                lines.append("plan" if code == 0 else f"plan exits with {code}")
                shown, text, wrong = self.call(["show", "-json", "saved.tfplan"], step.env)
                lines += [self.named(line) for line in plan_lines(read_json(text))] if shown == 0 else ["  show fails: " + text + wrong]
                if step.kind == "apply":
                    code, out, err = self.call(["apply", *step.then, "saved.tfplan"], step.env)
                    written += out + err
                    lines.append("apply" if code == 0 else f"apply fails with {code}")
        lines += self.state_lines(step.env)
        for name in step.shows:
            path = self.work / name
            lines += [f"{name}: {line}" for line in path.read_text(encoding="utf-8").splitlines()] if path.exists() else [f"{name} is absent"]
        return [self.named(line) for line in lines], written

    def state_path(self):
        chosen = self.work / ".terraform/environment"
        workspace = chosen.read_text(encoding="utf-8").strip() if chosen.exists() else "default"
        return self.work / ("terraform.tfstate" if workspace == "default" else f"terraform.tfstate.d/{workspace}/terraform.tfstate")

    def state_lines(self, env):
        """What is new, different or gone in the state since it was looked at last."""
        path = self.state_path()
        text = path.read_text(encoding="utf-8") if path.exists() else None
        if text == self.state_text:
            return []
        self.state_text = text
        try:
            state = read_json(text) if text else {}
        except ValueError:
            return ["  the state is damaged"]
        shown, out, err = self.call(["show", "-json"], env)
        document = read_json(out) if shown == 0 else {}
        values = {}
        collect_values((document.get("values") or {}).get("root_module") or {}, values)
        lines, objects = [], {}
        if shown:
            lines.append("  show fails: " + out + err)
        instances = {}
        for resource in state.get("resources", []):
            instances.update((address_of(resource, instance), instance) for instance in resource.get("instances", []))
        for address, instance in instances.items():
            identity = (instance.get("attributes") or {}).get("id")
            if isinstance(identity, str) and UUID.fullmatch(identity):
                self.ids.setdefault(identity, f"<{address}@{self.number}>")
        for address, instance in instances.items():
            objects[address] = self.described(instance, values.pop(address, None))
        for name in values:
            lines.append(f"  {name} is shown and not in the state")
        for name, output in state.get("outputs", {}).items():
            objects["output." + name] = (None, [self.named(typed(output["value"], output["type"])), "sensitive" if output.get("sensitive") else ""])
        objects.update((name, (None, parts)) for name, parts in verdicts(document))
        for name in sorted(set(self.objects) - set(objects)):
            lines.append(f"  {name} is gone")
        for name, (identity, parts) in objects.items():
            old_identity, old_parts = self.objects.get(name, (None, None))
            if identity != old_identity or parts != old_parts:
                fresh = identity and self.ids.get(identity) == f"<{name}@{self.number}>"
                same = identity and identity == old_identity
                shown_identity = ["new"] if fresh else [] if same or not identity else [f"id={write_json(identity)}"]
                lines += entry(name, shown_identity + parts)
        self.objects = objects
        return lines

    def described(self, instance, shown):
        """(id, parts of the line) of an object. `shown` is what `show -json` has of it."""
        raw = instance.get("attributes") or {}
        identity = raw.get("id")
        if shown is None:
            return identity, ["is not shown"]
        parts = [instance["status"]] if instance.get("status") else []
        if bool(shown.get("tainted")) != (instance.get("status") == "tainted"):
            parts.append("taint is shown otherwise")
        for name, value in sorted((shown.get("values") or {}).items()):
            if value is None or name == "id":
                continue
            kind = raw.get(name, {}).get("type") if isinstance(raw.get(name), dict) else None
            parts.append(f"{name}={self.named(typed(value, kind))}")
        marked = own(sorted(map(path_text, instance.get("sensitive_attributes") or [])))
        parts.append(listed("sensitive", marked))
        also = [path for path in own(true_paths(shown.get("sensitive_values"))) if path not in marked]
        parts.append(listed("shown-sensitive", also))
        parts.append(listed("after", sorted(instance.get("dependencies") or [])))
        parts.append("create_before_destroy" if instance.get("create_before_destroy") else "")
        return identity, parts


def collect_values(module, found):
    for resource in module.get("resources") or []:
        found[resource["address"] + (" (deposed)" if resource.get("deposed_key") else "")] = resource
    for child in module.get("child_modules") or []:
        collect_values(child, found)


def places(written):
    """The places in sources that messages point at, as `FILE:LINE`."""
    return list(dict.fromkeys(f"{name}:{line}" for name, line in PLACE.findall(COLOUR.sub("", written))))

"""Configurations as trees, which can be written in native syntax and in JSON.

`parse` reads native syntax with bare labels and `;` between items. An item that starts with `!` is the subject of a
test: `!a = 1` is absent from the baseline, and `!a = 1 <- 2` is 2 there. Constants must be valid in both syntaxes.
"""
import dataclasses
import itertools
import json
import re

# Arguments whose JSON strings hold an expression, not a template.
STATIC = set("type provider from to when on_failure iterator language edition mode override_during target depends_on "
             "ignore_changes replace_triggered_by events actions experiments expect_failures replace method".split())
# Properties that cannot be written as a template.
CONSTANT = set("default description deprecated sensitive nullable create_before_destroy prevent_destroy source "
               "alias labels single_block group_block list_block set_block".split())
HEADER = re.compile(r"[\s;]*(!?)([\w\- ]+?) *([={])")


@dataclasses.dataclass
class Item:
    name: str
    value: object  # the text of an expression, or the items of a block
    labels: tuple = ()
    subject: bool = False
    baseline: str = ""

    @property
    def is_block(self):
        return isinstance(self.value, list)

    def with_value(self, value):
        return dataclasses.replace(self, value=value)


def parse(text):
    items, end = parse_body(text, 0)
    assert not text[end:].strip(), text[end:]
    return items


def parse_body(text, at):
    items = []
    while header := HEADER.match(text, at):
        name, *labels = header[2].split()
        at, other = header.end(), ""
        if header[3] == "{":
            value, at = parse_body(text, at)
            at = text.index("}", at) + 1
        else:
            depth = 0
            while depth or text[at] not in ";\n}":
                depth += (text[at] in "([{") - (text[at] in ")]}")
                at += 1
            value, _, other = text[header.end():at].strip().partition(" <- ")
        items.append(Item(name, value, tuple(labels), bool(header[1]), other))
    return items, at


def native(items):
    return "".join(" ".join([item.name, *map(json.dumps, item.labels), f"{{\n{native(item.value)}}}\n"])
                   if item.is_block else f"{item.name} = {item.value}\n" for item in items)


def json_value(item, parent, chance):
    text = item.value
    if parent == "required_providers":
        return text
    if item.name == "providers":
        return json.dumps(dict(re.findall(r"([\w.]+) = ([\w.]+)", text)))
    if (item.name in STATIC and parent != "connection") or (parent, item.name) == ("run", "command"):
        return json.dumps(re.findall(r"[^, ]+", text[1:-1]) if text.startswith("[") else text)
    try:
        json.loads(text)
    except ValueError:
        return json.dumps("${%s}" % text)
    if item.name == "default":
        return text.replace("$${", "${").replace("%%{", "%{")
    return json.dumps("${%s}" % text) if chance and item.name not in CONSTANT and chance.random() < 0.3 else text


def as_json(items, chance=None, parent=""):
    """`chance` chooses among equivalent spellings: arrays or repeated properties, comments, templates."""
    def maybe():
        return chance and chance.random() < 0.3

    def block(item):
        text = as_json(item.value, chance, item.name)
        for label in reversed(item.labels):
            text = "{%s: %s}" % (json.dumps(label), f"[{text}]" if maybe() else text)
        return text

    properties = [("//", json.dumps(chance.choice(["${", "${no.such}"])))] if maybe() else []
    for (name, is_block), group in itertools.groupby(items, lambda item: (item.name, item.is_block)):
        values = [block(item) if is_block else json_value(item, parent, chance) for item in group]
        properties += [(name, value) for value in ([f"[{', '.join(values)}]"] if is_block and maybe() else values)]
    return "{%s}" % ",\n".join(f"{json.dumps(name)}: {value}" for name, value in properties)


def baseline(items):
    return [item.with_value(baseline(item.value) if item.is_block else item.baseline or item.value)
            for item in items if item.baseline or not item.subject]


def subject_path(items):
    """The subject, after the blocks around it."""
    for item in items:
        if item.subject:
            return [item]
        if item.is_block and (inner := subject_path(item.value)):
            return [item, *inner]
    return []


def override(items):
    """The override file that turns the baseline into `items`."""
    item = subject_path(items)[0]
    if item.subject or item.name not in ("resource", "data", "ephemeral", "action", "module", "variable", "output",
                                         "provider", "terraform", "locals", "lifecycle"):
        return [item]
    # An alias identifies its block, and Terraform crashes on the override of an action without `config`.
    kept = [inner for inner in item.value if inner.name in ("alias", "config") and not subject_path([inner])]
    return [item.with_value(kept + override(item.value))]

"""Generates a resource or data source from its schema, in successive versions.

Each choice depends on the seed and on its place in the configuration, so the next version differs in some places and
keeps the others.
"""
import json
import random

import protocol

META_ARGUMENTS = {"count", "for_each", "depends_on", "provider", "lifecycle", "connection", "provisioner", "locals"}
STRINGS = ("a", "b", "B", "", "two words", "10", "é")
NUMBERS = ("0", "1", "2", "443", "-1", "0.5", "0.1", "18446744073709551617")
DYNAMIC_TYPES = ("string", "number", ["list", "string"], ["map", "number"], ["set", "string"],
                 ["object", {"a": "string", "b": ["list", "bool"]}], ["tuple", ["string", "number"]])
MOST_DEPTH = 4


def type_text(type):
    if isinstance(type, str):
        return "any" if type == "dynamic" else type
    kind, inner = type[:2]
    if kind == "object":
        return "object({" + ", ".join(f"{name} = {type_text(part)}" for name, part in inner.items()) + "})"
    return f"tuple([{', '.join(map(type_text, inner))}])" if kind == "tuple" else f"{kind}({type_text(inner)})"


def block_form(member):
    """What an attribute is as blocks, or None if it cannot be written so."""
    if member.nesting or member.type[0] not in ("list", "set") or member.type[1][0] != "object":
        return None
    inside = {name: protocol.Member(type) for name, type in member.type[1][1].items()}
    return protocol.Member(member.type, False, member.type[0], inside)


def has_nested_attributes(block):
    return any(has_nested_attributes(member.inside) if member.is_block else member.nesting for member in block.values())


class Configuration:
    def __init__(self, seed, name, version, block, known=False):
        self.seed, self.name, self.version, self.block, self.known = seed, name, version, block, known
        self.has_block_forms = not has_nested_attributes(block)
        self.later = []  # expressions whose values are unknown during the plan
        self.outputs = []  # types and values of the outputs of its module
        self.paths = []  # for ignore_changes: of a member, and of it or a part
        self.never_ignored = set()
        self.placeholders = 0  # around what is being generated
        self.has_sensitive_blocks = random.Random(f"{seed} sensitive blocks").random() < 0.1
        self.repetition = self.random("repetition").choice(("", "count", "for_each"))

    def random(self, place):
        changed = [version for version in range(1, self.version + 1)
                   if random.Random(f"{self.seed} {place} changes {version}").random() < 0.2]
        return random.Random(f"{self.seed} {place} {changed}")

    # Values

    def unknown(self, expression):
        if self.known:
            return expression
        self.later.append(expression)
        return f"terraform_data.{self.name}.output.u{len(self.later) - 1}"

    def literal(self, type, place, depth, part=None):
        """`part` makes the elements; without it the value has no reference."""
        rng = self.random(f"{place} literal")
        part = part or (lambda *where: self.literal(*where))
        if type == "dynamic":
            return self.literal(rng.choice(DYNAMIC_TYPES), f"{place} typed", depth)
        if isinstance(type, str):
            return rng.choice({"string": [json.dumps(text, ensure_ascii=False) for text in STRINGS], "number": NUMBERS,
                               "bool": ("true", "false")}[type])
        kind, inner = type[:2]
        if kind == "object":
            return "{" + ", ".join(f"{json.dumps(name)} = {part(attribute, f'{place}.{name}', depth + 1)}"
                                   for name, attribute in inner.items()) + "}"
        if kind == "tuple":
            return "[" + ", ".join(part(item, f"{place}[{i}]", depth + 1) for i, item in enumerate(inner)) + "]"
        count = 0 if depth > MOST_DEPTH else rng.choice((0, 1) if protocol.has_dynamic(inner) else (0, 1, 1, 2, 3))
        if kind == "map":
            return "{" + ", ".join(f"{key} = {part(inner, f'{place}.{key}', depth + 1)}"
                                   for key in rng.sample("abcd", count)) + "}"
        return "[" + ", ".join(part(inner, f"{place}[{i}]", depth + 1) for i in range(count)) + "]"

    def value(self, type, place, depth, nullable=True):
        rng = self.random(f"{place} value")
        how = rng.choices(("literal", "null", "unknown", "sensitive", "output", "converted", "refined", "untyped"),
                          (14, 2 * nullable, 2, 1, 0 if self.known else 1, 1, 1, 1))[0]
        if how == "null":
            return rng.choice(("null", "null", "sensitive(null)", self.unknown("null")))
        if how == "unknown":
            return self.unknown(self.literal(type, place, depth))
        if how == "untyped":
            return f"jsondecode({self.unknown(f'jsonencode({self.literal(type, place, depth)})')})"
        if how == "output" and "dynamic" not in json.dumps(type):
            self.outputs.append((type_text(type), self.literal(type, place, depth)))
            instance = {"": "", "count": "[0]", "for_each": '["k"]'}[self.repetition]
            return f"module.{self.name}{instance}.o{len(self.outputs) - 1}"
        if how == "output" and type == "dynamic":
            self.outputs.append(("string", '"typed"'))
            return f"module.{self.name}"
        if how == "converted" and isinstance(type, str):
            return {"string": rng.choice(("1.50", "true")), "number": '"12"', "bool": '"true"'}.get(type, "toset([])")
        if how == "refined" and type == "string":
            return '"prefix-${%s}"' % self.unknown('"x"')
        if how == "refined" and type != "dynamic":
            literal = self.literal(type, place, depth)
            return f"({self.unknown('true')} ? {literal} : {literal})"
        literal = self.literal(type, place, depth, self.value)
        return f"sensitive({literal})" if how == "sensitive" else literal

    def nested_value(self, member, place, depth):
        """Of an attribute with nested attributes, in which optional ones may be left out."""
        def element(where):
            chosen = self.chosen(member.inside, where, depth + 1)
            return "{" + ", ".join(f"{name} = {self.attribute(member.inside[name], f'{where}.{name}', depth + 1)}"
                                   for name in chosen) + "}"
        rng = self.random(f"{place} nested")
        count = rng.choice((0, 1) if protocol.has_dynamic(member.type) else (0, 1, 1, 2))
        if member.nesting == "single":
            text = element(place)
        elif member.nesting == "map":
            text = "{" + ", ".join(f"{key} = {element(f'{place}.{key}')}" for key in rng.sample("abc", count)) + "}"
        else:
            text = "[" + ", ".join(element(f"{place}[{i}]") for i in range(count)) + "]"
        how = rng.choices(("plain", "null", "sensitive", "unknown"), (10, not member.required, 1, 1))[0]
        return {"plain": text, "null": "null", "sensitive": f"sensitive({text})",
                "unknown": f"[{text}][{self.unknown('0')}]"}[how]

    def attribute(self, member, place, depth):
        if member.nesting:
            return self.nested_value(member, place, depth)
        return self.value(member.type, place, depth, not member.required)

    # Blocks

    def chosen(self, block, place, depth):
        """Compound members are where the programs can differ, so they are chosen more often."""
        for name, member in block.items():
            if not (member.required or member.optional) or (depth == 0 and name in META_ARGUMENTS) or name == "dynamic":
                continue
            weight = 2.5 if isinstance(member.type, str) else 7 - depth * 1.5
            share = weight / max(len(block), 6) ** 0.8 / (1.5 + len(block) / 20 * (depth > 0))
            if member.required or member.min_items or self.random(f"{place}.{name} set").random() < share:
                yield name

    def body(self, block, place, depth, iterator=None, path=""):
        """`path` leads to this body in ignore_changes; None where nothing does."""
        chosen = list(self.chosen(block, place, depth))
        # A deviation: pravoc refuses a write-only argument without its version.
        versions = [name + end for name in chosen for end in ("_version", "_revision")
                    if block[name].write_only and name + end in block]
        lines = [f"{name} = 1" for name in versions]
        for name in (name for name in chosen if name not in versions):
            member, where = block[name], f"{place}.{name}"
            rng = self.random(f"{where} form")
            form = block_form(member) if self.has_block_forms else None
            if member.is_block or (form and rng.random() < 0.75):
                step = {"list": "[0].", "single": ".", "group": "."}.get((form or member).nesting)
                inner_path = path + name + step if step and path is not None else None
                written = self.blocks(name, form or member, member.required, where, depth, inner_path)
            elif iterator and member.type == "string" and rng.random() < 0.5:
                written = [f'{name} = "${{{iterator}.key}}-${{{iterator}.value}}"']
            else:
                written = [f"{name} = {self.attribute(member, where, depth)}"]
            if path is not None:
                self.note_paths(path + name, member, "\n".join(written))
            lines += written
        return lines

    def note_paths(self, path, member, text):
        """Leaves out the deviations: what is ignored becomes sensitive, is an unknown map, or has untyped blocks."""
        is_map = member.type[0] == "map"
        may_be_unknown = "terraform_data" in text and (member.is_block or not text.partition(" = ")[2].startswith("{"))
        is_untyped_map = member.nesting == "map" and member.type == "dynamic"
        if "sensitive(" in text or (is_map and may_be_unknown) or is_untyped_map:
            self.never_ignored.add(path)
        self.paths += [(path, path)] + [(path, f'{path}["{key}"]') for key in "ab" if is_map]

    def blocks(self, name, member, required, place, depth, path):
        rng = self.random(f"{place} blocks")
        least = max(member.min_items, required)
        most = 1 if member.nesting in ("single", "group") else member.max_items or max(least, 3)
        left = rng.randint(least, max(least, min(most, 3 if depth < 2 else 1)))
        lines = []
        for index in range(left + 2):
            where = f"{place}[{index}]"
            rng = self.random(f"{where} kind")
            keyed = member.nesting == "map"
            if left and (rng.random() < 0.5 or (self.placeholders and least)):
                inside, left = self.body(member.inside, where, depth + 1, None, path), left - 1
                lines += [f'{name} "s{index}" {{' if keyed else f"{name} {{", *inside, "}"]
                continue
            count = left if index > left else rng.randint(0, left)
            if count == 0 and lines and rng.random() < 0.7:
                continue
            items = [json.dumps(item) for item in rng.sample("wxyzWXYZ", count)]
            pairs = ", ".join(f"{item} = {position}" for position, item in enumerate(items))
            source = rng.choice((f"[{', '.join(items)}]", f"toset([{', '.join(items)}])", f"{{{pairs}}}"))
            how = rng.choices(("plain", "unknown", "sensitive"), (8, 2, 4 * self.has_sensitive_blocks))[0]
            # For an unknown collection Terraform plans one placeholder block, and fails if there are more or fewer.
            has_placeholder = not member.is_block or member.nesting in ("single", "group")
            is_unknown = how == "unknown" and (count == 1 or not (has_placeholder or keyed))
            # A deviation: inside a placeholder, pravoc does not evaluate `for_each`.
            if self.placeholders and not is_unknown:
                continue
            if is_unknown:
                source = self.unknown(source)
            elif how == "sensitive":
                source = f"sensitive({source})"
            iterator = f"i{depth}"
            label = f"d{index}" if is_unknown else f"d{index}-${{{iterator}.key}}"
            labels = [f'labels = ["{label}"]'] if keyed else []
            self.placeholders += is_unknown and has_placeholder
            inside = self.body(member.inside, where, depth + 1, iterator, path)
            self.placeholders -= is_unknown and has_placeholder
            lines += [f'dynamic "{name}" {{', f"for_each = {source}", f"iterator = {iterator}", *labels, "content {",
                      *inside, "}", "}"]
            left -= count
        return lines

    def lifecycle(self):
        rng = self.random("lifecycle")
        lines = ["create_before_destroy = true"] if rng.random() < 0.15 else []
        # A deviation: pravoc marks such blocks as a whole, which would be an update where Terraform has none.
        if self.has_sensitive_blocks:
            self.unknown("null")
            lines.append(f"replace_triggered_by = [terraform_data.{self.name}]")
        if rng.random() < 0.15 and not self.never_ignored:
            lines.append("ignore_changes = all")
        elif rng.random() < 0.5:
            paths = sorted({path for member, path in self.paths if member not in self.never_ignored})
            lines.append(f"ignore_changes = [{', '.join(rng.sample(paths, min(len(paths), rng.randint(1, 4))))}]")
        return ["lifecycle {", *lines, "}"] if lines else []

    def files(self, mode, type):
        lines = [f'{mode} "{type}" "{self.name}" {{', *self.body(self.block, "", 0)]
        lines += [*(self.lifecycle() if mode == "resource" else []), "}"]
        if mode == "resource" and random.Random(f"{self.seed} import").random() < 0.15:
            lines += ["import {", f"to = {type}.{self.name}", f'id = "{self.name}"', "}"]
        readable = [name for name, member in self.block.items() if not member.write_only]
        read = self.random("read").choice(readable)
        lines += [f'output "{self.name}" {{', f"value = {'data.' * (mode == 'data')}{type}.{self.name}.{read}",
                  "sensitive = true", "}"]
        if self.later:
            lines += [f'resource "terraform_data" "{self.name}" {{', "input = {", f"version = {self.version}",
                      *(f"u{index} = {text}" for index, text in enumerate(self.later)), "}", "}"]
        files = {}
        if self.outputs:
            repetition = {"": "", "count": "count = 2", "for_each": 'for_each = toset(["k", "l"])'}[self.repetition]
            lines += [f'module "{self.name}" {{', f'source = "./{self.name}"', repetition, "}"]
            files[f"{self.name}/main.tf"] = indented(
                line for index, (constraint, value) in enumerate(self.outputs)
                for line in (f'output "o{index}" {{', f"type = {constraint}", f"value = {value}", "}"))
        return {**files, f"{self.name}.tf": indented(lines)}


def indented(lines):
    depth, text = 0, ""
    for line in filter(None, lines):
        depth -= line == "}"
        text += "  " * depth + line + "\n"
        depth += line.endswith("{")
    return text

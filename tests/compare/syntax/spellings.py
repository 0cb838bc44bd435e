"""Generates a configuration, and splits it over override files without changing its meaning."""
import json

from notation import Item, as_json, native, parse

TEXTS = ["gp3", "", 'a "b" c', "back\\slash", "two\nlines", "é😀", "$${aws:name}", "%%{ if }", "<&>", "//", "dynamic"]
EXPRESSIONS = ["var.v", '"n-${var.v}"', '"${var.v}"', '{ (var.v) = 1 }', '{ "k${var.v}" = "$${a}" }', "{ clé = 1 }",
               '{ "$${k}" = 1 }', "{ 1 = 2 }", '[for k, v in { a = 1 } : "${k}\\t${v}"]', "{ clé = 2 }.clé",
               '"%{ for x in [1, 2] ~} ${x} %{ endfor }"', '{"//": "${var.v}"}', '{"${var.v}": null}', "-1.5e3"]
BLOCKS = ("single_block", "group_block", "list_block", "set_block", "map_block")
IGNORED = ["[]", "all", "[input]", "[triggers_replace]", "[input.a]", '[input["a"]]', '[input.b["c"]]',
           '[input.m["k"]]', '[input.l[0], input.b.d]', '[input.l["a"]]', '[input["absent"]]', '[input.a["x"]]']
INPUT = "{ a = var.v, b = { c = var.v, d = var.v }, m = tomap({ k = var.v, j = var.v }), l = [var.v, var.v] }"
CHILD = "variable dynamic {}; variable a {}; output o { value = [var.dynamic, var.a] }"
# What an override replaces.
STALE = {"count": "3", "for_each": '{"stale": 1}', "source": '"./absent"', "ignore_changes": "[input]",
         "create_before_destroy": "false", "default": "null", "sensitive": "false"}


class Generator:
    def __init__(self, chance):
        self.chance = chance

    def some(self, *items):
        return [item for item in items if self.chance.random() < 0.5]

    def text(self):
        return json.dumps(self.chance.choice(TEXTS), ensure_ascii=False)

    def constant(self, depth=2):
        if not depth or self.chance.random() < 0.4:
            return self.chance.choice([self.text(), self.text(), "1", "0.25", "true", "null", "[]"])
        if self.chance.random() < 0.5:
            return f"[{self.constant(depth - 1)}, {self.constant(depth - 1)}]"
        return f"{{{self.text()}: {self.constant(depth - 1)}}}"

    def expression(self):
        return self.chance.choice([self.constant(), self.chance.choice(EXPRESSIONS), f"upper({self.text()})"])

    def repetition(self):
        return self.some(self.chance.choice([Item("count", "2"), Item("for_each", '{"a": 1, "b": 2}')]))

    def nested(self, depth, text):
        items = [Item("text", text)]
        for name in self.some(*BLOCKS) if depth else ():
            for n in range(1 if name in BLOCKS[:2] else self.chance.randint(1, 3)):
                labels = (f"k{n}",) if name == "map_block" else ()
                if self.chance.random() < 0.6:
                    items.append(Item(name, self.nested(depth - 1, self.text()), labels))
                    continue
                iterator = self.some(Item("iterator", "it"))
                content = Item("content", self.nested(depth - 1, f"{'it' if iterator else name}.value"))
                items.append(Item("dynamic", [Item("for_each", f"[{self.text()}]"), *iterator, content,
                                              *(Item("labels", f'["{label}"]') for label in labels)], (name,)))
        self.chance.shuffle(items)
        return items

    def group(self, n):
        optional = (f"object({{ clé = optional(string, {self.text()}), "
                    f"m = optional(map(string), {{ {self.text()} = {self.text()}, né = 1 }}) }})")
        lifecycle = [Item("ignore_changes", self.chance.choice(IGNORED)),
                     *self.some(Item("create_before_destroy", "true"))]
        local = f"l{n}" if n else "dynamic"
        return [
            Item("variable", [Item("default", self.constant())], (f"plain{n}",)),
            Item("variable", [Item("type", optional), Item("default", "{}")], (f"typed{n}",)),
            Item("locals", [Item(local, self.expression())]),
            Item("module", [Item("source", '"./m"'), Item("dynamic", self.expression()), Item("a", self.expression()),
                            *self.repetition()], (f"m{n}",)),
            Item("resource", [Item("input", INPUT), Item("triggers_replace", self.expression()), *self.repetition(),
                              Item("lifecycle", lifecycle)], ("terraform_data", f"d{n}")),
            Item("resource", [Item("label", f'"t{n}"'), *self.nested(2, "var.v")], ("ledger_blocks", f"t{n}")),
            Item("output", [Item("value", f"[var.plain{n}, var.typed{n}, local.{local}, module.m{n}]"),
                            *self.some(Item("sensitive", "true"))], (f"o{n}",)),
        ]

    def configuration(self, groups):
        return parse('variable v { default = "1" }') + [item for n in range(groups) for item in self.group(n)]

    def split(self, block, json_override):
        """A block and its override, which also has settings that Terraform ignores there."""
        base, over, members = [], [], {}
        for item in block.value:
            members.setdefault(item.labels[0] if item.labels and item.name == "dynamic" else item.name, []).append(item)
        for name, items in members.items():
            if name == "lifecycle":
                kept, moved = self.split(items[0], json_override)
                base.append(kept)
                over.append(moved)
            elif name == "type" or (name, items[0].value) == ("ignore_changes", "[]") or self.chance.random() < 0.5:
                base += items
                over += self.some(*self.without_effect(name, items[0], json_override))
            else:
                over += items
                base.append(Item(name, [Item("text", '"stale"')], ("stale",) * (name == "map_block"))
                            if name in BLOCKS else Item(name, STALE.get(name, '"stale"')))
        return block.with_value(base), block.with_value(over)

    def without_effect(self, name, item, json_override):
        if name in BLOCKS[:4] and json_override:
            return [Item(name, self.chance.choice(["null", "[]"]))]
        return {"count": [Item("for_each", '{"ignored": 1}'), Item("depends_on", "[]")],
                "ignore_changes": [Item(name, "[input]" if item.value == "all" else "[]"),
                                   Item("replace_triggered_by", "[ledger_blocks.t0]")]}.get(name, [])

    def file(self, stem, items, in_json):
        return {f"{stem}.tf.json": as_json(items, self.chance)} if in_json else {f"{stem}.tf": native(items)}

    def with_overrides(self, items):
        files = {}
        for stem in ("override", "a_override"):  # the last one to apply is split off first
            in_json = self.chance.random() < 0.5
            items, over = zip(*(self.split(block, in_json) for block in items))
            files |= self.file(stem, over, in_json)
        return files | self.file("main", items, self.chance.random() < 0.5)

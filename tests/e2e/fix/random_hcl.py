"""Random files in valid native syntax, with white space and comments wherever they are allowed."""
import random

NAMES = ["a", "bb", "long_name", "x-y", "größe", "名前", "type", "in"]
OPERATORS = ["+", " -", "*", " / ", "%", "==", "!=", "< ", ">", "<=", ">=", "&&", "||"]
TEXTS = ["", "text", " a  b ", "é", "e\u0301", "👍🏽", "$${x}", "%%{y}", "$ ", "% ", "\\n", "#", "/*"]
TYPES = ["list", "map", "set", "string", '"string"', '"list"', '"map"', '"set"', '"${a}"', "list( string )"]
LABELS = [" bare", '"x"', '""', '"a b"', '"\\u0041\\t"', '"\\u00a0é"', '"e\u0301"', " é"]


class Writer:
    def __init__(self, seed):
        self.chance = random.Random(seed)
        self.pick = self.chance.choice
        self.newline = self.pick(["\n", "\n", "\n", "\r\n"])

    def gap(self, lines=False):
        if lines and self.chance.random() < 0.15:
            return self.end()
        return self.pick(["", "", "", " ", " ", "  ", "\t"] * 5 + [" /* c */ ", " /* c\n d */"])

    def end(self):
        ending = self.pick(["", "", "", "", " ", " # c ", "\t// é", " /* c */", self.newline, self.newline + "# c"])
        return ending + self.newline + self.pick(["", " ", "    ", "\t"])

    def join(self, lines, *parts):
        return "".join(part + self.gap(lines) for part in parts[:-1]) + parts[-1]

    def several(self, make, most=3):
        return [make() for _ in range(self.chance.randint(0, most))]

    def sequence(self, sign, *parts):
        return self.join(False, sign + self.pick(["{", "{", "{~"]), *parts, self.pick(["}", "}", "~}"]))

    def template(self, depth):
        def part():
            kind = self.chance.randrange(6 if depth else 1)
            if kind == 1:
                return self.sequence("%", "if ", self.expression(depth - 1, True)) + self.template(depth - 1) + \
                    self.pick(["", self.sequence("%", "else") + "no"]) + self.sequence("%", "endif")
            if kind == 2:
                return self.sequence("%", "for ", "v in ", self.expression(depth - 1, True)) + "x" + \
                    self.sequence("%", "endfor")
            return self.sequence("$", self.expression(depth - 1, True)) if kind > 3 else self.pick(TEXTS)

        return "".join(self.several(part))

    def heredoc(self, depth):
        lines = [self.pick(["", "  "]) + self.template(depth) for _ in range(2)]
        return self.newline.join([self.pick(["<<EOT", "<<-EOT"]), *lines, self.pick(["EOT", "  EOT", "\tEOT "]), ""])

    def items(self, depth):
        items = self.several(
            lambda: self.heredoc(depth) if self.chance.random() < 0.05 else self.expression(depth, True))
        return [part for item in items for part in (item, ",")][:self.pick([None, -1])]

    def reference(self, depth, lines):
        def step():
            return self.pick([[".", "name"], [".", "name"], ["[", "*", "]"], [".", "0", ".", "b"],
                              [".", "*", ".", "id", "[", "0", "]"],
                              ["[", self.pick(["0", '"k"', "(" + self.expression(depth, True) + ")"]), "]"]])

        return self.join(lines, self.pick(NAMES), *(part for parts in self.several(step, 2) for part in parts))

    def expression(self, depth, lines):
        """`lines`: it is inside of brackets, where a line may end anywhere."""
        if depth <= 0:
            return self.pick(NAMES + ["1", "2.5", "1e3", "true", "null", '"s"']) + self.pick(["", " "])

        def inner(lines=lines):
            return self.expression(depth - self.chance.randint(1, 2), lines)

        def item():
            return self.join(False, self.pick(NAMES + ['"k"', "(a)"]), self.pick(["=", "=", ":"]), inner(False)) + \
                self.pick([",", self.end(), self.end(), "," + self.end()])

        return self.pick([
            lambda: self.reference(depth - 1, lines),
            lambda: f'"{self.template(depth)}"',
            lambda: '"' + self.sequence("$", inner(False)) + '"',
            lambda: self.join(lines, inner(), self.pick(OPERATORS), inner()),
            lambda: self.join(lines, self.pick(["-", "!"]), inner()),
            lambda: self.join(lines, inner(), "?", inner(), ":", inner()),
            lambda: self.join(True, "(", inner(True), ")"),
            lambda: self.join(True, "[", *self.items(depth - 1), "]"),
            lambda: self.join(lines, *self.pick([["f"], ["p", "::", "q", "::", "f"]]), "") +
            self.join(True, "(", *self.pick([self.items(depth - 1), [inner(True), " ..."]]), ")"),
            lambda: "{" + self.gap(True) + "".join(self.several(item, 4)) + "}",
            lambda: self.join(True, "[", "for ", "v ", "in ", inner(True), ":", inner(True),
                              *self.pick([[], [" if ", inner(True)]]), "]"),
            lambda: self.join(True, "{", "for ", "k", ",", "v ", "in ", inner(True), ":", "k", "=>", inner(True),
                              self.pick(["", " ..."]), "}"),
        ])()

    def attribute(self, name):
        if self.chance.random() < 0.1:
            return self.join(False, name, "=", self.heredoc(2))
        value = self.pick(TYPES) if name == "type" else self.expression(self.chance.randint(0, 3), False)
        return self.join(False, name, "=", value) + self.end()

    def block(self, depth):
        header = self.join(False, self.pick(["variable", "b"]), *self.several(lambda: self.pick(LABELS), 2), "{")
        one_line = self.pick([self.gap(), self.join(False, "", "a", "=", self.expression(1, False), "")])
        return header + self.pick([one_line] + [self.end() + self.body(depth - 1)] * 3) + "}" + self.end()

    def body(self, depth):
        items = [self.attribute(name) for name in self.chance.sample(NAMES, self.chance.randint(0, 4))]
        items += self.several(lambda: self.block(depth), 2) if depth else []
        self.chance.shuffle(items)
        return "".join(items)


def random_file(seed):
    writer = Writer(seed)
    return (writer.pick(["", "", "\ufeff", "\n "]) + writer.body(2) + writer.pick(["", "", "z=1", "# c"])).encode()

"""Random expressions through which secrets flow, in whole or in part.

There are four types: "S" a string, "L" a list of strings, "M" a map of strings, "O" an object with the strings `a` and `b`. An
expression mostly has a value, whatever the variables are: what may be missing has something in its place. Names are drawn
from a scope; with each expression comes whether an ephemeral name is in it, and one that a plan may not know. That is a guess
for the declarations around it: what `check` says of it is what is tested.
"""

KINDS = ("S", "L", "M", "O")
TYPES = {"S": "string", "L": "list(string)", "M": "map(string)", "O": "object({ a = string, b = string })"}
PLAIN = {"S": '"x"', "L": '["x"]', "M": '{ a = "x" }', "O": '{ a = "x", b = "y" }'}
# Arms of a conditional with one type, so that nothing in them needs a conversion.
SAME = {"S": "%s", "L": "tolist(%s)", "M": "tomap(%s)", "O": "%s"}
WORDS = ("a", "b", "c", "red", "blue")


class Text(str):
    """The text of an expression, with what is guessed of it."""

    def __new__(cls, text, ephemeral=False, late=False):
        self = super().__new__(cls, text)
        self.ephemeral = ephemeral
        self.late = late
        return self


def join(form, *parts):
    """`form` with %s for each part."""
    return Text(form % parts, any(p.ephemeral for p in parts), any(p.late for p in parts))


class Scope:
    """Names by their type. Inner scopes see outer ones."""

    def __init__(self, outer=None):
        self.names = {kind: list(outer.names[kind]) if outer else [] for kind in KINDS}
        self.conditions = list(outer.conditions) if outer else [Text("terraform.applying", ephemeral=True)]

    def add(self, kind, text, ephemeral=False, late=False):
        self.names[kind].append(Text(text, ephemeral, late))

    def known(self):
        """Without what a plan may not know."""
        scope = Scope(self)
        scope.names = {kind: [n for n in names if not n.late] for kind, names in self.names.items()}
        return scope


class Expressions:
    def __init__(self, rng):
        self.rng = rng
        self.loops = 0

    def make(self, kind, scope, depth=None):
        if depth is None:
            depth = self.rng.choice((0, 1, 1, 2, 2, 3))
        names = scope.names[kind]
        if names and self.rng.random() < (0.85 if depth <= 0 else 0.3):
            return self.rng.choice(names)
        if depth <= 0:
            return Text(PLAIN[kind]) if kind != "S" else Text(f'"{self.rng.choice(WORDS)}"')
        if self.rng.random() < 0.04:
            return self.converted(kind, scope, depth - 1)
        return getattr(self, kind.lower())(scope, depth - 1)

    def pick(self, *forms):
        """The value of one of the functions."""
        return forms[self.rng.randrange(len(forms))]()

    def loop(self, scope, *kinds):
        """Names for the variables of a `for`, and the scope inside of it; `kinds` are (type, what it iterates)."""
        self.loops += 1
        inner = Scope(scope)
        names = [f"x{self.loops}{letter}" for letter, _ in zip("kv", kinds)]
        for name, source in zip(names, kinds):
            # Names of loops come first in what they repeat.
            for _ in range(4):
                inner.add("S", name, source.ephemeral, source.late)
        return names, inner

    # --- conditions

    def condition(self, scope, depth=1):
        def make(kind):
            return self.make(kind, scope, depth - 1)
        if depth <= 0:
            return self.pick(lambda: join('(%s == "a")', make("S")), lambda: self.rng.choice(scope.conditions))
        return self.pick(
            lambda: join('(%s == "a")', make("S")), lambda: join("(%s != %s)", make("S"), make("S")),
            lambda: join("(length(%s) > 1)", make("L")), lambda: join("contains(%s, %s)", make("L"), make("S")),
            lambda: join('startswith(%s, "a")', make("S")), lambda: join("!%s", self.condition(scope, depth - 1)),
            lambda: join("(%s && %s)", self.condition(scope, depth - 1), self.condition(scope, depth - 1)),
            lambda: self.guarded(scope, depth), lambda: join("can(%s)", make("S")), lambda: self.rng.choice(scope.conditions),
            lambda: join('contains(keys(%s), "a")', make("M")))

    def guarded(self, scope, depth):
        """A condition of which one operand fails unless the other one decides, in either order."""
        items = self.make("L", scope, depth - 1)
        operator, test = self.rng.choice((("||", "=="), ("&&", ">")))
        operands = [join(f"length(%s) {test} 0", items), join("%s[0] == %s", items, self.make("S", scope, depth - 1))]
        self.rng.shuffle(operands)
        return join(f"(%s {operator} %s)", *operands)

    def converted(self, kind, scope, depth):
        return join(f"convert(%s, {self.constraint(kind)})", self.make(kind, scope, depth))

    def constraint(self, kind):
        """A type that values of this kind convert to, and stay of the kind."""
        other = {"S": "any", "L": "list(any)", "M": "map(any)", "O": 'object({ a = any, b = optional(string, "none") })'}
        return self.rng.choice((TYPES[kind], other[kind]))

    def choice(self, kind, scope, depth):
        arms = [join(SAME[kind], self.make(kind, scope, depth)) for _ in range(2)]
        return join("(%s ? %s : %s)", self.condition(scope, depth), *arms)

    def file_reads(self, scope, depth):
        """A string made by a loop that takes its elements for paths."""
        source = self.make("L", scope, depth)
        (name,), inner = self.loop(scope, source)
        call = self.rng.choice(("file(%s)", "filesha256(%s)", "tostring(fileexists(%s))", "templatefile(%s, {})",
                                'join(",", fileset(".", %s))'))
        path = self.pick(lambda: Text(name), lambda: self.make("S", inner, 0))
        return join(f'join(",", [for {name} in %s : try({call}, "none")])', source, path)

    # --- types with secret names

    def neighbour(self, scope):
        """A null, empty or unknown value that has taken its type from an object whose keys may be secret. It is only
        ever recorded, so it may be of any type."""
        keyed = self.pick(lambda: join("{ (%s) = %s }", self.make("S", scope, 0), self.make("S", scope, 0)),
                          lambda: join("{ for k, v in %s : k => v }", self.make("M", scope, 1)),
                          lambda: join("jsondecode(jsonencode(%s))", self.make("M", scope, 0)))
        if self.rng.random() < 0.3:
            keyed = join(self.rng.choice(("{ a = %s }", "[%s]")), keyed)
        lists = join("tomap({ a = [%s], b = [] })", keyed)
        nulls = join("values(tomap({ a = %s, b = null }))", keyed)
        value = self.pick(
            lambda: join("%s.b", lists), lambda: join('lookup(%s, "b")', lists), lambda: join("%s[1]", nulls),
            lambda: join('[for k, v in %s : v if k == "b"]', lists),
            lambda: join("ephemeralasnull(%s)", self.rng.choice((lists, nulls))),
            lambda: join("ephemeralasnull(%s ? [%s] : [])", self.condition(scope, 0), keyed),
            lambda: join("ephemeralasnull(slice(%s, 1, 2))", nulls))
        return Text(value, late=value.late)

    # --- by type

    def s(self, scope, depth):  # pylint: disable=too-many-locals
        def make(kind):
            return self.make(kind, scope, depth)

        def looped():
            source = make("L")
            (name,), inner = self.loop(scope, source)
            return join('"%%{ for ' + name + ' in %s }${%s};%%{ endfor }"', source, self.make("S", inner, depth))

        def cleared():
            inner = make("S")
            return Text(f'coalesce(ephemeralasnull({inner}), "none")', late=inner.late)
        wrapper = self.rng.choice(("upper", "lower", "trimspace", "strrev", "base64encode", "sha256", "title", "sensitive"))
        place = self.rng.choice("ab")
        return self.pick(
            lambda: join('"${%s}-${%s}"', make("S"), make("S")), lambda: join('"<${%s}>"', make("S")),
            lambda: self.choice("S", scope, depth), lambda: self.choice("S", scope, depth),
            lambda: join(wrapper + "(%s)", make("S")), lambda: join('format("%%s:%%s", %s, %s)', make("S"), make("S")),
            lambda: join("jsonencode(%s)", make(self.rng.choice(KINDS))), lambda: join('join(",", %s)', make("L")),
            lambda: join('element(concat(%s, ["z"]), 0)', make("L")), lambda: join('try(%s[1], "none")', make("L")),
            lambda: join('lookup(%s, "' + place + '", "none")', make("M")),
            lambda: join('try(%s["' + place + '"], "none")', make("M")),
            lambda: join("%s." + place, make("O")), lambda: join("%s." + place, make("O")),
            lambda: join("{ a = %s, b = %s }." + place, make("S"), make("S")),
            lambda: join("[%s, %s][" + self.rng.choice("01") + "]", make("S"), make("S")),
            lambda: join('join(",", keys(%s))', make("M")), lambda: join("tostring(length(%s))", make("L")),
            lambda: join('"%%{ if %s }${%s}%%{ endif }"', self.condition(scope, depth), make("S")), looped, cleared,
            lambda: self.file_reads(scope, depth),
            lambda: join("tostring(%s)", self.condition(scope, depth)),
            lambda: join('replace(%s, "a", %s)', make("S"), make("S")))

    def l(self, scope, depth):  # noqa: E743
        def make(kind):
            return self.make(kind, scope, depth)

        def looped(filtered):
            source = make("L")
            (name,), inner = self.loop(scope, source)
            if filtered:
                return join(f"[for {name} in %s : {name} if %s]", source, self.condition(inner, depth))
            return join(f"[for {name} in %s : %s]", source, self.make("S", inner, depth))

        def entries():
            source = make("M")
            (key, value), inner = self.loop(scope, source, source)
            return join(f"[for {key}, {value} in %s : %s]", source, self.make("S", inner, depth))
        wrapper = self.rng.choice(("reverse", "distinct", "sort", "compact", "tolist"))
        return self.pick(
            lambda: join("[%s, %s]", make("S"), make("S")), lambda: join("[%s]", make("S")),
            lambda: looped(False), lambda: looped(True), entries, lambda: join("concat(%s, %s)", make("L"), make("L")),
            lambda: join("values(%s)", make("M")), lambda: join("keys(%s)", make("M")),
            lambda: join('split(",", %s)', make("S")), lambda: join(wrapper + "(%s)", make("L")),
            lambda: join('slice(concat(%s, ["z"]), 0, 1)', make("L")), lambda: join("flatten([%s, [%s]])", make("L"), make("S")),
            lambda: self.choice("L", scope, depth), lambda: join("tolist(toset(%s))", make("L")),
            lambda: join("[%s, %s][*]." + self.rng.choice("ab"), make("O"), make("O")),
            lambda: join("tolist(setsubtract(%s, %s))", make("L"), make("L")))

    def m(self, scope, depth):
        def make(kind):
            return self.make(kind, scope, depth)

        def looped():
            source = make("M")
            (key, value), inner = self.loop(scope, source, source)
            left_out = self.rng.choice(("", ' if %s != "b"' % key, ' if %s == "a"' % key))
            return join(f"{{ for {key}, {value} in %s : {key} => %s{left_out} }}", source, self.make("S", inner, depth))

        def named():
            source = make("L")
            (name,), inner = self.loop(scope, source)
            return join(f"{{ for {name} in distinct(%s) : {name} => %s }}", source, self.make("S", inner, depth))
        return self.pick(
            lambda: join("tomap({ a = %s, b = %s })", make("S"), make("S")), lambda: join("{ b = %s }", make("S")), looped, looped,
            named, lambda: join("merge(%s, %s)", make("M"), make("M")),
            lambda: join('zipmap(["a", "b"], [%s, %s])', make("S"), make("S")),
            lambda: join("{ (%s) = %s }", make("S"), make("S")), lambda: self.choice("M", scope, depth),
            lambda: join("tomap(%s)", make("O")))

    def o(self, scope, depth):
        def make(kind):
            return self.make(kind, scope, depth)

        def looped():
            (name,), inner = self.loop(scope, Text(""))
            return join(f'{{ for {name} in ["a", "b"] : {name} => %s }}', self.make("S", inner, depth))
        return self.pick(
            lambda: join("{ a = %s, b = %s }", make("S"), make("S")), lambda: join("{ a = %s, b = %s }", make("S"), make("S")),
            lambda: join("merge(%s, { b = %s })", make("O"), make("S")), looped, lambda: self.choice("O", scope, depth),
            lambda: join("[%s, %s][0]", make("O"), make("O")), lambda: join("one([%s])", make("O")),
            lambda: join("jsondecode(jsonencode(%s))", make("O")))

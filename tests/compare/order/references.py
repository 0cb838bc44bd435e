"""The forms in which an expression can refer to a block. Each gives a string.

No choice depends on the version of the configuration, so that both versions draw the same random numbers.
"""
import dataclasses

FIRST_KEY = {"count": "0", "for_each": '"a"'}
OWN_KEY = {"count": "count.index", "for_each": "each.key"}
# These have the reference, and a known value that does not need it.
UNUSED = ('(true ? "x" : @)', '(false ? @ : "x")', 'try("x", @)', '["x", @][0]', '{ p = "x", q = @ }.p',
          'tostring(length([@]))', 'join("", [for e in [] : @])', '"%{ if false }${@}%{ endif }x"')
USED = ("@", "@", "@", '"t-${@}"', "lower(@)", 'try({}["absent"], @)', "tostring(can(@))", 'coalesce("x", @)',
        'lookup({ p = "x" }, "p", @)', 'tostring(true || @ == "")')


@dataclasses.dataclass(eq=False)
class Source:
    """Something that can be referred to."""
    kind: str  # resource, data, module or value
    address: str
    attributes: dict = dataclasses.field(default_factory=dict)  # whether each is known at plan
    repeat: str = ""
    sizes: tuple = (1, 1)  # in each version
    present: bool = True  # in this version
    known: bool = False  # of a value
    is_string: bool = True  # of a value
    uses: int = 0


def keys(source, repeat):
    """The ways to select an instance that always exists, from a block that is repeated by `repeat`."""
    if not source.repeat:
        return {"attribute": ""}
    if 0 in source.sizes:
        return {}
    first = FIRST_KEY[source.repeat]
    found = {"constant key": f"[{first}]", "parenthesized key": f"[({first})]",
             "computed key": "[min(0, 1)]" if source.repeat == "count" else '[lower("A")]'}
    if source.repeat == "for_each" and source.kind == "module":
        found["key as attribute"] = ".a"
    if repeat == source.repeat and source.sizes == (2, 2):
        found["own key"] = f"[{OWN_KEY[repeat]}]"
    return found


def forms(rng, source, repeat):
    """By name, the text of each form and whether it is known at plan."""
    address = source.address
    if source.kind == "value":
        return {"value": (address if source.is_string else f"md5(jsonencode({address}))", source.known)}
    found = {"whole": (f"md5(jsonencode({address}))", False),
             "length": (f"tostring(length({address}))", bool(source.repeat))}
    selections = keys(source, repeat)
    if source.repeat and selections:
        found["whole instance"] = f"md5(jsonencode({address}{selections['constant key']}))", False
    if not source.attributes:
        return found
    name, known = rng.choice(list(source.attributes.items()))
    for form, key in selections.items():
        # Terraform refuses a literal index as the attribute of a static reference to an instance.
        indexable = source.kind == "module" if form == "attribute" else form != "constant key"
        step = rng.choice([f".{name}"] * 4 + [f'[("{name}")]'] + [f'["{name}"]'] * indexable)
        found[form] = address + key + step, known
    listed = f"values({address})" if source.repeat == "for_each" else address
    found["splat"] = f'join(",", {listed}{rng.choice(("[*]", "[*]", ".*"))}.{name})', known
    if source.repeat:
        found["for"] = f'join(",", [for e in {address} : e.{name}])', known
        found["try"] = f'try({address}[{FIRST_KEY[source.repeat]}].{name}, "none")', False
    else:
        found["parenthesized"] = f"({address}).{name}", known
    return found


def expression(rng, source, repeat="", must_be_known=False, among=()):
    """The text, and whether it is known at plan. With `among`, it has one of these forms and nothing around it."""
    if source is None:
        return '"none"', True
    choices = forms(rng, source, repeat)
    names = [name for name in choices if name in among] or list(choices)
    weights = [{"attribute": 6, "own key": 8, "constant key": 3}.get(name, 1) for name in names]
    text, known = choices[rng.choices(names, weights)[0]]
    if (must_be_known and not known) or (not among and rng.random() < 0.3):
        text, known = rng.choice(UNUSED).replace("@", text), True
    elif not among:
        text = rng.choice(USED).replace("@", text)
    return text if source.present else '"absent"', known


def dependency(rng, source):
    """An element of `depends_on`."""
    if source is None:
        return ""
    instance = source.address + (f"[{FIRST_KEY[source.repeat]}]" if source.repeat else "")
    outputs = [f"{instance}.{name}" for name in source.attributes if source.kind == "module"]
    return rng.choice([source.address] * 3 + [instance] + outputs[:1]) * source.present


def trigger(rng, source, repeat):
    """An element of `replace_triggered_by`."""
    steps = [key + attribute for form, key in keys(source, repeat).items() for attribute in ("", ".id", ".revision")
             if form in ("attribute", "constant key", "own key")]
    return (source.address + rng.choice(["", *steps])) * source.present

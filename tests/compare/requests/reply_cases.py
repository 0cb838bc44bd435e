"""The cases of replies.py."""
import dataclasses
from collections.abc import Callable

from values import Typed, Unknown


def nothing(state):
    return {}


@dataclasses.dataclass
class Case:
    before: str | dict
    after: str | dict
    code: int = 0
    saved: bool = False
    options: tuple = ()
    old_schema: bool = False
    legacy: bool = False
    replaces: tuple = ()  # the path that the provider reports with any change
    # The attributes that the provider changes in each reply.
    read: Callable = nothing
    plan: Callable = nothing
    apply: Callable = nothing


def box(*lines, name="a"):
    return "\n".join([f'resource "box_a" "{name}" {{', *lines, "}\n"])


def late(*lines):
    """A resource that can use the unknown `box_a.new.id`."""
    return box(name="new") + box(*lines)


def if_late(early, final):
    """Plans `early` while the name is unknown, and then `final`."""
    return lambda state: early if isinstance(state["name"], Unknown) else final if state["name"] else {}


def upper_name(state):
    return {"name": state["name"].upper()}


def module(call, inside, root=""):
    return {"main.tf": f'{REGIONS}module "m" {{\nsource = "./m"\n{call}\n}}\n{root}', "m/main.tf": inside}


REGIONS = 'provider "box" { region = "default" }\nprovider "box" {\nalias = "west"\nregion = "west"\n}\n'
OWN = 'provider "box" { region = "own" }\n'
WEST = "providers = { box = box.west }"
DISKS = 'dynamic "disk" {\nfor_each = split(",", box_a.new.id)\ncontent { kind = disk.value }\n}'
LATE_NAME = late("name = box_a.new.id")
NAMED = box('name = "low"') + 'output "name" { value = box_a.a.name }\n'
SHOWN = 'output "name" { value = module.m.name }\n'
USED = SHOWN + box("name = module.m.name", name="user")
PAIR = NAMED + box('name = "${box_a.a.name}-2"', name="user")
FORK = 'terraform {\nrequired_providers {\nbox = { source = "fork/box" }\n}\n}\n'
MOVED = "moved {\nfrom = box_a.a\nto = box_a.b\n}"
ROUTES = box('routes = yamldecode(file("routes"))')
FIRST = "lifecycle { create_before_destroy = true }"
CHANGING = {"legacy": True, "apply": upper_name}

CASES = {
    "replace-in-unknown-blocks": Case(box(), late(DISKS), replaces=("disk", 0, "kind")),
    "replace-null-in-unknown-blocks": Case(box("disk {}"), late(DISKS), replaces=("disk", 0, "kind")),
    "replace-in-unknown-map": Case(box(), late('tags = { (box_a.new.id) = "x" }'), replaces=("tags", "computed")),
    "replace-missing-path": Case(box(), box('name = "x"'), code=1, replaces=("disk", 0, "kind")),
    "null-blocks-become-empty": Case("", LATE_NAME, legacy=True, plan=if_late({"disk": None}, {})),
    "blocks-become-null": Case("", box(), apply=lambda _: {"disk": None, "rule": None}),
    "blocks-become-unknown": Case("", LATE_NAME, legacy=True, plan=if_late({}, {"disk": Unknown()})),
    "blocks-in-set-become-null": Case("", box("rule {}"), apply=lambda _: {"rule": [{"kind": None, "option": None}]}),
    "blocks-appear": Case("", box(), code=1, apply=lambda _: {"rule": [{"kind": None, "option": []}]}),
    "untyped-null-gets-type": Case("", box(), apply=lambda _: {"result": Typed("string", None)}),
    "untyped-null-gets-value": Case("", box(), apply=lambda _: {"result": Typed("string", "x")}),
    "typed-null-gets-value": Case("", box(), code=1, apply=lambda _: {"name": "x"}),
    "read-unknown": Case(box(), box(), code=1, read=lambda _: {"name": Unknown()}),
    "changed-module-output": Case("", module("", NAMED, USED), **CHANGING),
    "changed-module-output-saved": Case("", module("", NAMED, USED), code=1, saved=True, **CHANGING),
    "changed-module-output-in-update": Case(module("", NAMED.replace("low", "OLD"), USED), module("", NAMED, USED),
                                            **CHANGING),
    "changed-module-output-beside-unknown": Case(
        "", module("", NAMED + 'output "id" { value = box_a.a.id }', 'output "all" { value = module.m }'), **CHANGING),
    "changed-root-output": Case("", NAMED, **CHANGING),
    "changed-argument": Case("", NAMED + box("name = box_a.a.name", name="user"), code=1, **CHANGING),
    "incomplete-object": Case("", box('routes = [{ to = "x" }]'), code=1),
    "misspelt-attribute": Case("", {"main.tf": ROUTES, "routes": "[{to: a, vai: b}]"}, code=1),
    "surplus-attribute": Case("", {"main.tf": ROUTES, "routes": "[{to: 1, via: null, note: b}]"}),
    "incomplete-block": Case("", box('routes { to = "x" }')),
    "ignore-in-set": Case(box('rule { kind = "1" }'),
                          box('rule { kind = "2" }', 'lifecycle { ignore_changes = [rule[0].kind] }'), code=1),
    "orphan-of-block-now-passed": Case(module("", OWN + box()), module(WEST, "")),
    "orphan-of-block-now-inherited": Case(module("", OWN + box()), module("", ""), code=1),
    "orphan-after-other-passed": Case(module(WEST, box()), module("", "")),
    "surplus-instance-after-other-passed": Case(
        module(WEST, box("count = 2", "name = count.index")), module("", box("count = 1", "name = count.index"))),
    "surplus-module-after-other-passed": Case(module(WEST + "\ncount = 1", box()), module("count = 0", box())),
    "unchanged-after-other-passed": Case(module(WEST, box()), module("", box())),
    "empty-block-not-passed": Case("", module("", 'provider "box" {}\n' + box())),
    "only-alias-passed": Case(
        "", module("providers = { box.x = box.west }", box() + box("provider = box.x", name="b"))),
    "moved-orphan": Case(REGIONS + box("provider = box.west"), REGIONS + MOVED),
    "orphan-without-default": Case(REGIONS + box(), "\n"),
    "upgrade": Case(PAIR, PAIR, old_schema=True),
    "upgrade-without-refresh": Case(PAIR, PAIR, old_schema=True, options=("-refresh=false",)),
    "upgrade-target": Case(PAIR, PAIR, old_schema=True, options=("-target=box_a.a",)),
    "upgrade-destroy": Case(PAIR, PAIR, old_schema=True, options=("-destroy",)),
    "upgrade-saved": Case(PAIR, NAMED.replace("low", "x"), old_schema=True, saved=True),
    "upgrade-moved": Case(box(), box(name="b") + MOVED, old_schema=True),
    "failed-update": Case(box(), box('name = "fails"'), code=1, old_schema=True),
    "failed-create-first": Case(box(), box('name = "fails"', FIRST), code=1, replaces=("name",), old_schema=True),
    "failed-replace": Case(box(), box('name = "fails"'), code=1, replaces=("name",)),
    "other-source": Case(REGIONS + PAIR, FORK + REGIONS + NAMED),
    "other-source-moved": Case(box(), FORK + box(name="b") + MOVED, code=1),
    "other-source-moved-module": Case(
        module("", box()), module("count = 1", FORK + box(), "moved {\nfrom = module.m\nto = module.m[0]\n}")),
    "other-source-in-module": Case("", module("", box(), FORK)),
    "other-alias-replace": Case(
        REGIONS + box("provider = box.west"), REGIONS + box('name = "x"', FIRST), replaces=("name",)),
    "other-alias-destroy": Case(REGIONS + box("provider = box.west"), REGIONS + box(), options=("-destroy",)),
    "other-alias-gone": Case(REGIONS + box("provider = box.west", "count = 2", "name = count.index"),
                             box("count = 1", "name = count.index")),
    "ignore-unknown-block": Case(
        box('disk { kind = "1" }'), late(DISKS, 'lifecycle { ignore_changes = [disk[0].kind] }')),
}

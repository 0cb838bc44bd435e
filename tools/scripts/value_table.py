"""The text of NAME_MAJOR_values.def, which ir/schema/index_values.cpp includes.

It has one line for each body with a rule at any depth, and one for each rule, sorted by their keys.
A body is `KEY NAME:KEY...`, with the keys of the table of names. A name leads to a nested body or a rule.
A rule is `=HASH FLAGS`, and then its members or ranges, each after a tab. In `LEAST:MOST`, either may be empty.
FLAGS: n ranges; A, C or J for an ARN, a CIDR range or JSON; i ignores case, e accepts the empty string, o accepts other
values too, l is for the elements of a list or a set.
"""
import functools
import math
import sys
from collections.abc import Iterator
from typing import Any

from index_text import definition, shared_key
from provider_validation import Argument, Crashed, Validation
from value_rules import Inference, Rule, number_rule


def rules(validation: Validation) -> Iterator[tuple[Argument, Rule]]:
    inference = Inference()
    for kind, type_name in validation.types():
        crashing: set[tuple[str, ...]] = set()
        known: dict[tuple[str, ...], Rule] = {}
        for argument in validation.arguments(kind, type_name):
            if argument.original in known:
                yield argument, known[argument.original]
            if argument.original != argument.path or argument.path[:-1] in crashing:
                continue
            errors = functools.partial(validation.errors, argument)
            try:
                rule = number_rule(errors) if argument.is_number else inference.text_rule(errors)
            except Crashed:
                print(f"note: {type_name}.{'.'.join(argument.path)} crashes the provider", file=sys.stderr)
                crashing.add(argument.path[:-1])
                continue
            if rule:
                known[argument.path] = rule
                yield argument, rule


def bound_text(bound: float) -> str:
    return "" if math.isinf(bound) else f"{bound:f}".rstrip("0").rstrip(".")


def rule_text(argument: Argument, rule: Rule) -> str:
    flags = {"n": bool(rule.ranges), rule.form: True, "i": rule.ignores_case, "e": rule.accepts_empty,
             "o": rule.is_open, "l": argument.is_collection}
    items = rule.members + [f"{bound_text(least)}:{bound_text(most)}" for least, most in rule.ranges]
    return " " + "\t".join(["".join(flag for flag, holds in flags.items() if holds) or "-", *items])


def render_values(name: str, version: str, validation: Validation) -> str:
    shared: dict[str, str] = {}
    types: dict[str, Any] = {}
    for argument, rule in rules(validation):
        body = types.setdefault(f"{argument.kind}:{argument.type_name[len(name) + 1:]}", {})
        for step in argument.path[:-1]:
            body = body.setdefault(step, {})
        body[argument.path[-1]] = shared_key(shared, "=", rule_text(argument, rule))

    def body_text(body: dict[str, Any]) -> str:
        return "".join(f" {member}:{part if isinstance(part, str) else shared_key(shared, '#', body_text(part))}"
                       for member, part in sorted(body.items()))

    lines = {key: body_text(body) for key, body in sorted(types.items())}
    return definition(f'PRAVO_INDEXED_VALUES("{name}", "{version}"',
                      [key + text for key, text in sorted((lines | shared).items())])

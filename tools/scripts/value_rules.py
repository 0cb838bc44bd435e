"""Infers the values that an argument allows from a provider's messages (docs/decisions/schema-index.md).

A validator with alternatives reports the failure of each. So the accepted values lie within the union of what the
messages name, provided that every message is understood. Further questions confirm that, and find the exceptions.
"""
import dataclasses
import functools
import json
import math
import re
from collections.abc import Callable

Accepts = Callable[[str], bool]
Errors = Callable[[str | int | float], list[str]]
Range = tuple[float, float]

NONSENSE = "zq~9 x"
LARGE = 987654321
EXACT = 2 ** 53  # a larger bound would be rounded
MOST_WORDS = 8  # of a member

GOT = re.escape(NONSENSE)
LISTS = [rf"expected \S+ to be one of \[(.*)\], got {GOT}",
         rf'Invalid Attribute Value Match\nAttribute .+ value must be one of: \[(.*)\], got: "{GOT}"',
         rf"Invalid String Enum Value\n.+\n\nPath: .+\nGiven Value: {GOT}\nValid Values: \[(.*)\]",
         rf"Invalid String Enum Value\nValue \[{GOT}\] at attribute .+ is not a valid enum.* are: \[(.*)\]"]
EMPTY = rf"expected \S+ to be an empty string(: got {GOT})?"
# For each form its messages, and texts of which a lenient validator would accept one.
FORMS = {
    "A": ([rf"\S+ \({GOT}\) is an invalid ARN: arn: invalid prefix", r"An Amazon Resource Name\n.+ valid ARN",
           r"(?s)Invalid ARN Value\nThe provided value cannot be parsed as an ARN\..*"],
          ["*", "123456789012", "alias/a", "arn:aws:s3"]),
    "C": ([rf".*(valid CIDR Value|valid CIDR block|contain a valid Value).* invalid CIDR address: {GOT}"],
          ["*", "10.0.0.1", "::1", "10.0.0.0/33", "10.0.0/8", "10.0.0.0/8 "]),
    "J": ([r"\S+ contains an invalid JSON( policy)?: (invalid character 'z'.*|not a JSON object)",
           r"(?s)Invalid JSON String Value\n.*", r"(?s)Invalid IAM Policy Value\n.*not valid JSON string.*"],
          ["a: b", " ", '{"a": 1,}', '{"a": <b>}', "{} {}"]),
}

NUMBER = r"(-?[\d.]+)"
ENDING = r", got:? -?\d[\d.e+]*"
RANGES: list[tuple[str, Callable[..., list[Range]]]] = [
    (rf"(?:in the range \(|between ){NUMBER} (?:-|and) {NUMBER}\)?", lambda a, b: [(float(a), float(b))]),
    (rf"at least \(?{NUMBER}\)?", lambda least: [(float(least), math.inf)]),
    (rf"at most \(?{NUMBER}\)?", lambda most: [(-math.inf, float(most))]),
    (r'one of:? \[([-\d." ]+)\]', lambda text: [(float(one), float(one)) for one in text.replace('"', "").split()]),
    (r"a valid port number( or 0)?", lambda zero: [(0 if zero else 1, 65535)]),
]
NUMBER_START = r"(?:expected \S+ to|Invalid Attribute Value(?: Match)?\nAttribute .+ value must) be "
ALL_NUMBERS = [(-math.inf, math.inf)]


@dataclasses.dataclass
class Rule:
    """As ValueRule of ir/schema/index_values.h."""
    members: list[str] = dataclasses.field(default_factory=list)
    form: str = ""
    ranges: list[Range] = dataclasses.field(default_factory=list)
    ignores_case: bool = False
    accepts_empty: bool = False
    is_open: bool = False


def listed_members(text: str, accepts: Accepts) -> tuple[list[str], bool]:
    """The accepted members of a list, and whether they are all of it."""
    if text.startswith('"'):
        quoted = [json.loads(one) for one in re.findall(r'"(?:[^"\\]|\\["\\])*"', text)]
        is_read = " ".join(json.dumps(one, ensure_ascii=False) for one in quoted) == text
        return [one for one in quoted if one and accepts(one)], is_read
    # Without quotes, a blank may also be part of a member.
    words = text.strip(" ").split(" ")
    single = [word for word in words if word and accepts(word)]
    if len(set(single)) == len(words):
        return single, True
    runs = {(begin, end): " ".join(words[begin:end]) for begin in range(len(words))
            for end in range(begin + 1, min(begin + MOST_WORDS, len(words)) + 1)}
    runs = {span: run for span, run in runs.items() if run and accepts(run)}
    covered = {at for span in runs for at in range(*span)}
    return list(runs.values()), all(at in covered or not word for at, word in enumerate(words))


class Inference:
    def __init__(self) -> None:
        self.lists: dict[str, tuple[list[str], bool]] = {}  # many arguments have the same

    def members(self, message: str, accepts: Accepts) -> tuple[list[str], bool] | None:
        text = next((found[1] for pattern in LISTS if (found := re.fullmatch(pattern, message))), None)
        if text is None:
            return None
        if text in self.lists:
            return self.lists[text]
        accepted = functools.cache(lambda member: member.isprintable() and accepts(member))
        members, is_complete = listed_members(text, accepted)
        # Another argument may accept a member that this one rejects for a reason of its own.
        if is_complete and accepted.cache_info().currsize == len(members):
            self.lists[text] = members, True
        return members, is_complete

    def text_rule(self, errors: Errors) -> Rule | None:
        def accepts(text: str) -> bool:
            return not errors(text)

        rule = Rule()
        for message in errors(NONSENSE):
            form = next((key for key, (patterns, _) in FORMS.items()
                         if any(re.fullmatch(pattern, message) for pattern in patterns)), "")
            if listed := self.members(message, accepts):
                members, is_complete = listed
                rule.members = sorted({*rule.members, *members})
                rule.is_open |= not is_complete
                other_cases = [one.swapcase() for one in members if one.swapcase() not in members]
                rule.ignores_case |= any(map(accepts, other_cases[:1]))
            elif form and rule.form in ("", form):
                rule.form = form
            elif not re.fullmatch(EMPTY, message):
                rule.is_open = True
        if rule.form and not rule.is_open:
            rule.is_open = any(accepts(text) for text in FORMS[rule.form][1] if text not in rule.members)
        if rule.members and not rule.is_open:
            first, last = rule.members[0], rule.members[-1]
            variants = [f"{first}zq", f" {first}", f"{first},{last}", "73"]
            rule.is_open = any(accepts(text) for text in variants if text not in rule.members)
        if not rule.members and (rule.is_open or not rule.form):
            return None
        rule.accepts_empty = accepts("")
        return rule


def merged(ranges: list[Range]) -> list[Range]:
    out: list[Range] = []
    for least, most in sorted(ranges):
        if out and least <= out[-1][1]:
            out[-1] = (out[-1][0], max(most, out[-1][1]))
        else:
            out.append((least, most))
    return out


def named_ranges(message: str) -> list[Range]:
    for pattern, ranges in RANGES:
        if found := re.fullmatch(NUMBER_START + pattern + ENDING, message):
            return ranges(*found.groups())
    return ALL_NUMBERS


def number_rule(errors: Errors) -> Rule | None:
    low, high = (merged([one for message in errors(value) for one in named_ranges(message)]) or ALL_NUMBERS
                 for value in (-LARGE, LARGE))
    ranges = [(max(a[0], b[0]), min(a[1], b[1])) for a in low for b in high if max(a[0], b[0]) <= min(a[1], b[1])]
    ranges = [(least if least > -EXACT else -math.inf, most if most < EXACT else math.inf) for least, most in ranges]
    if ranges in ([], ALL_NUMBERS):
        return None

    def is_exception(value: int) -> bool:
        return not any(least <= value <= most for least, most in ranges) and not errors(value)

    # These often stand for "none" or "no limit".
    ranges = merged(ranges + [(value, value) for value in (-1, 0) if is_exception(value)])
    neighbours = [math.ceil(least) - 1 for least, _ in ranges if math.isfinite(least)]
    neighbours += [math.floor(most) + 1 for _, most in ranges if math.isfinite(most)]
    return None if any(map(is_exception, neighbours)) else Rule(ranges=ranges)

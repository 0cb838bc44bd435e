"""The rules of the committed index of values, and values near each of them."""
import collections
import pathlib
import re
import sys

SOURCE = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(SOURCE / "tools/scripts"))

Rule = collections.namedtuple("Rule", "flags items")
TEXTS = ["", " ", "*", "0", "1", "-1", "true", "None", "default", "ALL", "auto", "a.b", "a/b", "https://example.com",
         "123456789012", "alias/key", "us-east-1", "10.0.0.1", "10.0.0.0/8", "010.0.0.0/08", "::/0", "fe80::1%a/64",
         "arn:aws:iam::123456789012:role/a", "arn:aws:s3:::a", "ARN:aws:s3:::a", "arn:aws", "{}", "[]", '"a"', "a: b",
         ' {"a": 1e999, "a": "\\ud800"}\n', "\ufeff{}", '{"a": 1} // b', "00000000-0000-0000-0000-000000000000"]


def read(provider, version):
    """By kind, type and path."""
    text = (SOURCE / f"ir/schema/index/{provider}_{version.split('.')[0]}_values.def").read_text()
    lines = dict(line.split(" ", 1) for line in text.split("\n")[2:-2])

    def walk(key, path):
        if key.startswith("="):
            flags, *items = lines[key].split("\t")
            yield path, Rule(flags, items)
            return
        for name, inner in (entry.split(":") for entry in lines[key].split()):
            yield from walk(inner, (*path, name))

    return {(key[0], f"{provider}_{key[2:]}", path): rule
            for key in lines if key[1] == ":" for path, rule in walk(key, ())}


def members_by_name(rules):
    """What other arguments of the same name allow is the likeliest exception to a list."""
    found = collections.defaultdict(set)
    for (_, _, path), rule in rules.items():
        found[path[-1]].update(() if "n" in rule.flags else rule.items)
    return {name: sorted(members) for name, members in found.items()}


def near_values(rule, related, random):
    if "n" in rule.flags:
        bounds = [float(bound) for item in rule.items for bound in item.split(":") if bound]
        numbers = [random.choice(bounds) + step for step in (0, -2, -1, -0.5, 0.5, 1, 2, 10, random.randint(-99, 999))]
        numbers += [max(bounds) * factor for factor in (2, 10, 1000)] + [-2, -1, 0, 1, 100, 9999, 65535, 2 ** 31 - 1]
        return [int(number) if number == int(number) else number for number in numbers]
    values = random.sample(TEXTS, 4) if rule.items else list(TEXTS)
    if rule.items:
        one, other = random.choice(rule.items), random.choice(rule.items)
        at = random.randrange(len(one))
        values += [one, one.lower(), one.upper(), one.title(), one + " ", one + "1", one + ":a", f"{one}, {other}",
                   one[:at] + one[at + 1:], re.sub("[-_ .]", "", one), re.sub("[-_]", " ", one), one.replace("_", "-"),
                   re.sub(r"\d", "9", one), *random.sample(related, min(len(related), 4))]
    return list(dict.fromkeys(values))

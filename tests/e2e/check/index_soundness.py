"""`check` rejects no generated value that the provider accepts.   index_soundness.py [SEED [ARGUMENTS]]"""
import contextlib
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile

import indexed_rules
import peers
from provider_validation import KINDS, RECURSIVE_TYPES, Argument, Validation

RELEASES = {"aws": "6.46.0", "azurerm": "4.74.0", "google": "7.33.0"}
KEYWORDS = {"d": "data", "e": "ephemeral", "r": "resource"}


def body(members, path, value):
    member = members.get(path[0])
    if len(path) == 1:
        return f"{path[0]} = {value}"
    inner = body(member.inside if member else {}, path[1:], value)
    if member and member.is_block:
        return f"{path[0]} {{\n{inner}\n}}"
    return f"{path[0]} = {{\n{inner}\n}}" if member and member.nesting == "single" else f"{path[0]} = [{{\n{inner}\n}}]"


def sample(rules, generator, count):
    """Most rules of aws are copies in its recursive types, whose requests are slow. Each of those gets one."""
    groups = {}
    for key, rule in sorted(rules.items()):
        groups.setdefault(key[1] if key[1] in RECURSIVE_TYPES else "", []).append((key, rule))
    return [one for name, group in groups.items()
            for one in generator.sample(group, 1 if name else min(count, len(group)))]


def answers(name, version, generator, count):
    """Blocks that set one value each, and whether the provider accepts them."""
    rules = indexed_rules.read(name, version)
    related = indexed_rules.members_by_name(rules)
    [program] = peers.MIRROR.glob(f"registry.terraform.io/*/{name}/{version}/*/terraform-provider-*")
    with contextlib.closing(Validation(program)) as validation:
        for (kind, type_name, path), rule in sample(rules, generator, count):
            argument = Argument(kind, type_name, path, "n" in rule.flags, "l" in rule.flags, path)
            members = validation.plugin.schemas.block(KINDS[kind][0], type_name)
            for value in indexed_rules.near_values(rule, related[path[-1]], generator):
                literal = json.dumps([value] if argument.is_collection else value, ensure_ascii=False)
                block = f'{KEYWORDS[kind]} "{type_name}" "a" {{\n{body(members, path, literal)}\n}}\n'
                yield block, not validation.errors(argument, value)


def reported(name, version, blocks):
    with tempfile.TemporaryDirectory() as directory:
        lines, owners = [f'terraform {{\nrequired_providers {{\n{name} = {{ version = "{version}" }}\n}}\n}}\n'], {}
        line = lines[0].count("\n") + 1
        for index, block in enumerate(blocks):
            lines.append(block.replace('"a" {', f'"a{index}" {{', 1))
            owners |= dict.fromkeys(range(line, line + block.count("\n")), index)
            line += block.count("\n")
        pathlib.Path(directory, "main.tf").write_text("".join(lines))
        done = subprocess.run([os.environ["PRAVOC"], "check", "-json"], cwd=directory, capture_output=True, text=True)
    return {owners[one["range"]["start"]["line"]] for one in json.loads(done.stdout)["diagnostics"]
            if one["code"].endswith("disallowed-value")}


def main(seed=1, count=200):
    peers.environment(*RELEASES)
    failed = False
    for name, version in RELEASES.items():
        blocks, accepted = zip(*answers(name, version, random.Random(seed), count))
        found = reported(name, version, blocks)
        wrong = [blocks[index] for index in sorted(found) if accepted[index]]
        rejected = accepted.count(False)
        print(f"{name}: {len(wrong)} of {sum(accepted)} accepted and {len(found) - len(wrong)} of {rejected} rejected "
              "values are reported", *wrong, sep="\n")
        failed |= bool(wrong) or len(found) < rejected / 2
    return int(failed)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))

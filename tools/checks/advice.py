#!/usr/bin/env python3
"""Each command or block that a message offers for recovery, an import or a move has a test that follows it.

    advice.py [--list]

A test quotes the message around the offer in a call of `offered` or `follow` (tests/support/advice.py). A wording
that fits several different messages counts for none. A test that takes all commands of a diagnostic from its JSON
passes the id to `self.offered` instead. --list prints each offer with its tests.
"""
import ast
import re
import sys
from collections.abc import Iterator

import _sources

OFFER = re.compile(r"""
    `pravoc\ (state\ (?!list|show|pull)[\w-]+ | import | recover(?!`\ lists) | (un)?taint | force-unlock
             | test\ -cleanup | (plan|apply|destroy)\ -(refresh-only|invoke|target|replace|generate-config-out)
             | init\ -(migrate-state|reconfigure|force-copy) | apply`\ (recovers|writes))
  | `mv\ | \.backup` | `-force`\ pushes | `-(migrate-state|reconfigure)`\ to
  | \b(run|or)\ \{\}(?=\ to\ ) | \brun\ \{\}$ | \b(or\ add|apply\ with)\ `?\{\}  # assembled elsewhere
  | \b(add|use|with|or|write)\ an?\ `(moved|import|removed)`\ block | \b(moved|import|removed)\ \{\s
  | \b(add|use|with|put|give\ it)\ `\$(from|import)` | \$(from|import):
""", re.X)
# Tests, generators of code, and the descriptions of options and providers.
NO_MESSAGES = re.compile(r"^(tests|runtime/(testing|builtin)|frontend/cue/gen|tools/driver/editor)/"
                         r"|^tools/pravoc/(run_)?options/|(_test|_fuzz|_bench|/generated_config)\.cpp$")
LITERAL = r'"((?:\\.|[^"\\\n])*)"'
WORDING_ARGUMENT = {"self.offered": 0, "offered": 1, "follow": 2}


def messages(source: str) -> Iterator[tuple[int, str]]:
    """The line and text of each run of C++ literals, with single spaces and `{}` for each placeholder."""
    code = _sources.code_only(source, keep_strings=True).replace("'\"'", "")
    for found in re.finditer(rf"(?:{LITERAL}\s*)+", code):
        text = re.sub(r"\{\d+\}", "{}", "".join(re.findall(LITERAL, found[0])))
        text = " ".join(text.replace("\\n", " ").replace("{{", "{").replace("}}", "}").split())
        if OFFER.search(text):
            yield code.count("\n", 0, found.start()) + 1, text


def messages_by_id(code: dict[str, str]) -> dict[str, list[str]]:
    rows = [row for path, source in code.items() if path.endswith(".def") for row in source.split("\nPRAVO_DIAG(")[1:]]
    return {row.split('"')[1]: [text for _, text in messages(row)] for row in rows}


def wordings(script: str, by_id: dict[str, list[str]]) -> Iterator[str]:
    for node in ast.walk(ast.parse(script)):
        if isinstance(node, ast.Call) and (index := WORDING_ARGUMENT.get(ast.unparse(node.func))) is not None:
            for argument in node.args[index:index + 1]:
                if isinstance(argument, ast.Constant) and isinstance(argument.value, str):
                    yield from by_id.get(argument.value, [argument.value])


def tests_by_offer(code: dict[str, str], scripts: dict[str, str]) -> list[tuple[str, set[str]]]:
    """Both arguments map paths to texts. Returns a description of each offer, and the scripts that follow it."""
    found = [(f"{path}:{line}", text) for path, source in code.items() for line, text in messages(source)]
    quotes: dict[str, list[tuple[int, int, str]]] = {text: [] for _, text in found}
    by_id = messages_by_id(code)
    for path, script in scripts.items():
        for wording in wordings(script, by_id):
            fitting = [wording] if wording in quotes else [text for text in quotes if wording in text]
            if len(fitting) == 1:
                start = fitting[0].index(wording)
                quotes[fitting[0]].append((start, start + len(wording), path))
    return [(f'{place}: "{offer[0]}" in "{text}"',
             {path for start, end, path in quotes[text] if start <= offer.start() and offer.end() <= end})
            for place, text in found for offer in OFFER.finditer(text)]


def self_test() -> None:
    def tested(source: str, script: str) -> list[bool]:
        return [bool(tests) for _, tests in tests_by_offer({"a.def": source}, {"run_a.py": script})]

    message = 'help("drop it with `pravoc state "\n"rm {0}`, or add a `moved` block");'
    call = 'follow(project, output, "it with `pravoc state rm {}`")\n'
    assert tested(message, call) == [True, False]
    assert tested(message, call + 'offered(output, "add a `moved` block")') == [True, True]
    assert tested(message, "# " + call) == [False, False]
    assert tested(message + message.replace("drop", "forget"), call) == [False] * 4
    row = '\nPRAVO_DIAG(Lost, "object-lost", Error, "lost", "run `pravoc recover`")'
    assert tested(row, 'self.offered("object-lost", "plan")') == [True]
    assert tested(row, 'self.refused("object-lost", "plan")') == [False]
    assert tested('// "`pravoc import`"\nhelp("run `pravoc state list`");', "") == []


def main() -> None:
    self_test()
    code = {p: _sources.read(p) for p in _sources.paths("*.def", "*.cpp", "*.h") if not NO_MESSAGES.search(p)}
    scripts = {p: text for p in _sources.paths("*.py")
               if p.startswith("tests/") and re.search(r"\b(offered|follow)\(", text := _sources.read(p))}
    offers = tests_by_offer(code, scripts)
    if "--list" in sys.argv:
        for offer, tests in offers:
            print(offer, *sorted(tests), sep="\n  ")
    _sources.finish("advice", [f"{offer}: no test follows it" for offer, tests in offers if not tests])


if __name__ == "__main__":
    main()

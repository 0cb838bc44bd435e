"""Negates assertions in the text of a test file, to see whether a runner notices."""
import re

RUN = re.compile(r'^run\s+"', re.M)
CONDITION = re.compile(r"^\s*assert\s*\{[^{}]*?^\s*condition\s*=\s*", re.M | re.S)
TOKEN = re.compile(r'\\.|\$\$\{|[$%]\{|<<-?(\w+)\n|//|[]["(){}#\n]', re.S)


def expression_end(text: str, start: int) -> int:
    """The offset of the line break or the comment that ends an argument's expression."""
    nesting: list[str] = []
    at = start
    while match := TOKEN.search(text, at):
        token, at = match.group(0), match.end()
        if nesting and nesting[-1] == '"':
            if token == '"':
                nesting.pop()
            elif token in ("${", "%{"):
                nesting.append(token)
        elif match.group(1):
            end = re.compile(rf"^\s*{match.group(1)}$", re.M).search(text, at)
            at = end.end() if end else len(text)
        elif token in ("\n", "#", "//"):
            if not nesting:
                return match.start()
            at = at if token == "\n" else max(text.find("\n", at), at)
        elif token in ('"', "(", "[", "{"):
            nesting.append(token)
        elif token in (")", "]", "}") and nesting:
            nesting.pop()
    return len(text)


def break_assertions(text: str) -> tuple[str, int]:
    """Negates the first assertion of every second run that has one. Returns the text and the number of changes."""
    starts = [match.start() for match in RUN.finditer(text)]
    found = [CONDITION.search(text, start, end) for start, end in zip(starts, [*starts[1:], len(text)])]
    chosen = [match.end() for match in found if match][::2]
    for start in reversed(chosen):
        end = expression_end(text, start)
        text = f"{text[:start]}!({text[start:end]}\n){text[end:]}"
    return text, len(chosen)

"""Kinds of differences that are meant, each argued for in docs/reference/expressions.md or a page it links to."""
import re

from programs import UNPREDICTED_MARKS

UNKNOWN = "(known after apply)"
MARKED = ("(sensitive value)", "(ephemeral value)")
SHAPED = r"(?:(?:list|set|map)\((?:\\n *)?)*(?:object|tuple)\(.*\)"
SHAPED_NULL = r"(?:null /\* \w+ \*/|to\w+\(null\) /\* of .*? \*/)"


def hides_type(expression, wanted, given):
    """Whether pravoc alone does not show a type whose names or size marked values gave it."""
    return (expression.startswith("type(") and ("object(" in wanted or "tuple(" in wanted)
            and all(answer in MARKED for answer in given))


def null_without_type(expression, wanted, given):
    """Whether all that differs is the type of a null that stands for an ephemeral object or tuple."""
    if "ephemeralasnull(" not in expression:
        return False
    return all(re.fullmatch(re.escape(answer).replace("dynamic", f"(?:dynamic|{SHAPED})").replace("null", f"(?:null|{SHAPED_NULL})"),
                            wanted, re.DOTALL)
               for answer in given)


def checked_later(expression, wanted, given):
    """Whether what takes such a null that is not known yet fails only when it is."""
    return "ephemeralasnull(" in expression and wanted == "ERROR" and all(UNKNOWN in answer for answer in given)


def fails_earlier(expression, wanted, given):
    """Whether an argument fails before it is known what `list...`, the last one, holds."""
    return "...)" in expression and wanted in (UNKNOWN, "dynamic") and all(answer == "ERROR" for answer in given)


def splat_of_null(expression, wanted, given):
    """Whether only the static check fails, for a splat over a null variable whose type lacks what is read."""
    return bool(re.search(r"var\.\w+_n(\[\*\]|\.\*)", expression)) and given == (wanted, "ERROR")


def keeps_mark_of_template(expression, _wanted, given):
    """Whether pravoc alone marks what a sensitive template gives that is not known yet."""
    return "templatestring(local.p_text_s" in expression and all("(sensitive value)" in answer for answer in given)


KINDS = (keeps_mark_of_template, splat_of_null, hides_type, null_without_type, checked_later, fails_earlier)


def is_meant(expression, wanted, given):
    return any(kind(expression, wanted, given) for kind in KINDS)


def changes_no_value(wanted, given):
    """Whether the programs differ only in what fails or is not known yet, and pravoc shows nothing that is marked."""
    def is_open(answer):
        return UNKNOWN in answer or "dynamic" in answer

    def is_harmless(answer):
        keeps_marks = all(answer.count(mark) >= wanted.count(mark) for mark in MARKED)
        return answer == wanted or "ERROR" in (wanted, answer) or (keeps_marks and (is_open(wanted) or is_open(answer)))

    return UNPREDICTED_MARKS not in given and all(map(is_harmless, given))


def is_meant_when_smallest(expression, wanted, given):
    """Whether Terraform alone rejects a type: of a failed operand beside one that decides the result, or of a set with
    unknown elements that becomes a list of another element type. Or the null that `contains` looks for."""
    if wanted == "ERROR" and re.fullmatch(r"contains\(.*, (null|to\w+\(null\)|var\.\w+_n)\)", expression, re.DOTALL):
        return "ERROR" not in given
    if wanted == "ERROR" and "local.p_set_u" in expression and "tolist(" in expression:
        return all(UNKNOWN in answer for answer in given)
    decided = re.fullmatch(r"\((true \|\| .*|.* \|\| true|(false|null) && .*|.* && (false|null))\)", expression, re.DOTALL)
    # A call without arguments is what minimizing leaves of a failed one. Terraform keeps the marks beside it.
    failed = wanted == "ERROR" or (wanted in MARKED and "()" in expression)
    return bool(decided) and failed and all(answer in ("true", "false") for answer in given)

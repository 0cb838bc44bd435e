#!/usr/bin/env python3
# ctest-labels: wasm
"""WebAssembly gives each expression the native value or error: those of the tables, and calls with numbers that do not
fit 32 bits. Each has a root of its own, in which a failing condition shows the value."""
import itertools
import json
import pathlib
import re
import subprocess
import sys

from harness import PRAVOC, SOURCE, expect, main
from twins import expect_same

TABLES = SOURCE / "tests/compare/expressions"
FIXTURES = {"functions": "fixtures", "functions-marks": "marks", "random": "marks", "later": "marks"}
ROOT = """locals {
  result = (
%s
  )
}
output "result" {
  value = 1
  precondition {
    condition     = path.module == ""
    error_message = "value ${jsonencode([local.result])}"
  }
}
"""
LARGE = [2**31, 2**32, 2**32 + 1, 2**32 + 2, -2**32, 1 - 2**32, 2**53 + 1, 2**63 - 1]
TERRAFORM_FORMS = [
    '["a", "b", "c"][N]', 'tolist(["a", "b"])[N]', 'slice(["a", "b", "c"], 0, N)', 'slice(tolist(["a", "b"]), N, N)',
    'range(N, N + 2)', 'format("%[N]s", "a", "b")', 'format("%Ns", "a")', 'format("%.Nf", 1.5)',
    'format("%.Ns", "abc")', 'replace("ab", "/(a)(b)/", "$N")', 'cidrhost("fd00::/32", N)',
    'cidrsubnet("fd00::/16", 64, N)', 'timeadd("2024-01-01T00:00:00Z", "Ns")', 'N % 7', '1eN',
]
CUE_FORMS = [
    '["a", "b", "c"][N]', '["a", "b", "c"][0:N]', '["a", "b", "c"][N:]', '"ab" * N', "'ab'[N]", "'abc'[0:N]",
    "list.Drop([1, 2, 3], N)", "list.Take([1, 2, 3], N)", "list.Slice([1, 2, 3], 0, N)", "list.Repeat([1], N)",
    "list.FlattenN([[[1]]], N)", "list.MinItems([1, 2], N)", "list.MaxItems([1, 2, 3], N)", "list.Range(N, N + 2, 1)",
    'strings.Repeat("a", N)', 'strings.SplitN("a,b,c", ",", N)', 'strings.Replace("aaa", "a", "b", N)',
    'strings.ByteAt("abc", N)', 'strings.ByteSlice("abc", 0, N)', 'strings.SliceRunes("abc", 0, N)',
    'strings.MinRunes("abc", N)', 'strings.MaxRunes("abc", N)', 'regexp.FindAll("a", "aaa", N)',
    'regexp.ReplaceAll("(a)(b)", "ab", "$N")', "struct.MinFields({a: 1, b: 2}, N)",
    "struct.MaxFields({a: 1, b: 2, c: 3}, N)",
    "bits.Lsh(1, N)", "bits.Rsh(8, N)", "bits.At(6, N)", "bits.Set(0, N, 1)", "strconv.FormatInt(N, 16)",
    'template.Execute("{{index . N}}", [1, 2, 3])', 'template.Execute("{{slice . N}}", [1, 2, 3])',
    'template.Execute("{{printf \\"%[N]d\\" 1 2}}", 0)',
]
CUE_PACKAGES = {"bits": "math/bits", "template": "text/template"}


def calls_with_large_numbers():
    """Each function that takes a number, with a large one in each such place."""
    signatures = json.loads(subprocess.check_output([PRAVOC, "functions", "-json"]))["function_signatures"]
    for name, signature in signatures.items():
        types = [one["type"] for one in (*signature.get("parameters", []), signature.get("variadic_parameter")) if one]
        text = '"10.0.0.0/8"' if name.startswith("cidr") else '"10\\n11"'
        for place in (at for at, kind in enumerate(types) if kind == "number" and "::" not in name):
            usual = ["1" if kind == "number" else text if kind == "string" else '["a", "b", "c"]' for kind in types]
            yield f"{name}({', '.join([*usual[:place], 'N', *usual[place + 1:]])})"


def with_large_numbers(forms):
    for form, number in itertools.product(forms, LARGE):
        yield re.sub(r"(?<![A-Za-df-z])N(?![A-Z(])", str(number), form)


def write_roots(directory, name, texts, fixtures=None):
    for number, text in enumerate(texts):
        root = directory / str(number)
        root.mkdir(parents=True)
        (root / name).write_text(text)
        for fixture in fixtures.iterdir() if fixtures else ():
            (root / fixture.name).symlink_to(fixture)


def compare(directory, at_least):
    shown = expect_same(directory, "check", "-all", "-compact", "./...").count("value [")
    expect(f"{directory.name}: values are shown", shown >= at_least, f"only {shown}")


def specification(expression):
    package = expression.partition(".")[0]
    imports = f'import "{CUE_PACKAGES.get(package, package)}"\n' if package.isalpha() else ""
    return (f'package main\nimport ("encoding/json", "pravo.dev/pravo")\n{imports}_result: [{expression}]\n'
            'shown: pravo.#Output & {value: error("value \\(json.Marshal(_result))")}\n')


def test(scratch):
    scratch = pathlib.Path(scratch)
    for table, fixtures in FIXTURES.items():
        rows = [line.partition("\t")[0] for line in (TABLES / f"{table}.tsv").read_text().split("\n") if line]
        write_roots(scratch / table, "result.tf", [ROOT % row for row in rows], TABLES / fixtures)
        compare(scratch / table, len(rows) // 10)
    forms = [*TERRAFORM_FORMS, *calls_with_large_numbers()]
    write_roots(scratch / "large", "main.tf", [ROOT % text for text in with_large_numbers(forms)])
    compare(scratch / "large", len(forms))
    write_roots(scratch / "cue", "main.cue", map(specification, with_large_numbers(CUE_FORMS)))
    compare(scratch / "cue", len(CUE_FORMS))


if __name__ == "__main__":
    sys.exit(main(test))

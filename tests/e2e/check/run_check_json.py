#!/usr/bin/env python3
"""`check -json` follows its published schema, and has no member that the schema lacks."""
import json
import unittest

import jsonschema
import peers
from harness import ProjectCase, block
from lint_repository import GIVEN_PASSWORD, LEAK, call, variables

SCHEMA = json.loads((peers.SOURCE / "docs/reference/check.schema.json").read_text())
FILES = {
    "leak/main.tf": LEAK,
    "stored/main.tf": GIVEN_PASSWORD,
    "guess/main.tf": variables("size") + block('output "o"', "value = var.sise"),
    "unused/main.tf": block("locals", "a = 1") + "# pravoc:ignore unused-variable\n" + variables("b"),
    "syntax/main.tf": "resource {\n",
    "remote/main.tf": call("git::https://example.com/m.git") + block('resource "novel_thing" "a"'),
    "old/main.tf": call("./m") + block('output "o"', "value = module.m.o"),
    "old/m/main.tf": block('output "o"', "value = 1", 'deprecated = "no"'),
    "note/main.tf": block('resource "random_password" "a"', "length = 8"),
    "modules/library/main.tf": variables("a"),
    "spec/main.cue": "package spec\n\na: 1 & 2\n",
    "unit/terragrunt.hcl": 'terraform { source = get_env("SOURCE") }\n',
    "stack/all.tfcomponent.hcl": "",
    "far/away/x.tfvars": "a = 1\n",
}


def closed(schema):
    """The published schema allows the members of later versions."""
    if not isinstance(schema, dict):
        return schema
    inner = {key: closed(value) for key, value in schema.items()}
    return inner | {"additionalProperties": False} if "properties" in schema else inner


class CheckJson(ProjectCase):
    def report(self, *arguments):
        report = self.json("check", "-json", *arguments, code=None)
        jsonschema.validate(report, closed(SCHEMA))
        return report

    def test_every_member(self):
        self.write(FILES)
        report = self.report("-prove", "./...")
        self.assertEqual(set(report), set(SCHEMA["properties"]))
        found = report["diagnostics"]
        self.assertEqual({name for d in found for name in d}, set(SCHEMA["$defs"]["diagnostic"]["properties"]))
        self.assertEqual(sum(report[f"{word}_count"] for word in ("error", "warning", "note")), len(found))
        self.assertTrue(all(d["roots"] for d in found))

    def test_nothing_to_check(self):
        self.assertEqual(self.report()["warning_count"], 1)
        self.assertFalse(self.report("missing")["valid"])

    def test_a_fix_says_whether_it_is_safe(self):
        self.write(FILES)
        found = {d["code"]: d for d in self.report("./...")["diagnostics"] if "fix" in d}
        wanted = {"unused-local": "safe", "secret-in-state": "unsafe", "undeclared-variable": "suggestion"}
        self.assertEqual({code: found[code]["fix"]["safety"] for code in wanted}, wanted)
        migration = found["secret-in-state"]
        self.assertGreater(len(migration["fix"]["edits"]), 1)
        self.assertEqual(migration["fix"]["edits"],
                         [{"range": e["range"], "replacement": e["replacement"]} for e in migration["fixes"]])
        results = self.json("check", "-format=sarif", "./...", code=1)["runs"][0]["results"]
        safety = {r["ruleId"]: r["fixes"][0]["properties"]["safety"] for r in results if "fixes" in r}
        self.assertEqual(safety, {code: d["fix"]["safety"] for code, d in found.items()})


if __name__ == "__main__":
    unittest.main()

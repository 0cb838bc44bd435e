#!/usr/bin/env python3
"""`plan DIR/...` gives each root the planned outputs of those that it reads."""
import subprocess
import unittest

from harness import block
from staged_case import StagedCase, data

SECRET = "canary-51c0ffee"


def reads(root):
    return block(f'data "terraform_remote_state" "{root}"', 'backend = "local"',
                 f'config = {{ path = "../{root}/terraform.tfstate" }}')


def root(name, version, upstream=None):
    trigger = f"data.terraform_remote_state.{upstream}.outputs.id" if upstream else '""'
    return {f"{name}/main.tf": (reads(upstream) if upstream else "") + data(
        "r", f"triggers_replace = [{version}, {trigger}]") + 'output "id" { value = terraform_data.r.id }\n'}


class Previews(StagedCase):
    def roots(self, *arguments, **options):
        return {r["directory"]: r for r in self.json("plan", "-json", *arguments, "./...", **options)["roots"]}

    def statuses(self, *arguments, **options):
        return {name: r["status"] for name, r in self.roots(*arguments, **options).items()}

    def applied_chain(self):
        self.write(root("net", 1) | root("db", 1, "net") | root("app", 1, "db") | root("other", 1))
        for name in ("net", "db", "app", "other"):
            self.apply(cwd=name)

    def commit(self):
        self.write({".gitignore": "terraform.tfstate*\n.terraform*\n"})
        for command in (["init", "-q"], ["add", "."], ["-c", "user.name=t", "-c", "user.email=t@t", "commit", "-qm."]):
            subprocess.run(["git", *command], cwd=self.path, check=True)

    def test_causes_cross_roots(self):
        self.applied_chain()
        self.pravoc("plan", "-detailed-exitcode", "./...")
        self.write(root("net", 2))
        self.assertEqual(self.statuses(), {"net": "changes", "db": "changes", "app": "changes", "other": "unchanged"})
        self.assertRegex(self.roots()["app"]["changes"][0]["reasons"][-1], "root `db`.*root `net`")
        self.assertIn("**replace** `app: terraform_data.r`", self.out("plan", "-markdown", "./..."))
        self.pravoc("plan", "-detailed-exitcode", "./...", code=2)

    def test_readers_of_a_failed_root_are_not_unchanged(self):
        self.applied_chain()
        self.write(root("net", "var.undeclared"))
        self.assertEqual(self.statuses(code=1),
                         {"net": "failed", "db": "blocked", "app": "blocked", "other": "unchanged"})
        self.assertIn("upstream-unavailable", self.out("plan", "-markdown", "./...", code=1))

    def test_readers_of_an_unresolved_link_are_not_unchanged(self):
        self.applied_chain()
        found = self.json("plan", "-json", "db", "app")["roots"]
        self.assertEqual([r["status"] for r in found], ["unresolved", "unresolved"])
        self.assertIn("select its root too", found[0]["unresolved"][0])
        self.pravoc("plan", "-detailed-exitcode", "net", "db", "app")

    def test_a_link_that_only_evaluation_finds(self):
        self.write(root("z", 1) | root("a", 1, "z"))
        self.write({"a/main.tf": self.read("a/main.tf").replace("../z/", '../${base64decode("eg==")}/')})
        self.assertEqual(self.roots()["a"]["reads"], ["z"])

    def test_since(self):
        self.applied_chain()
        self.commit()
        self.write(root("db", 2, "net"))
        self.assertEqual(self.statuses("-since=HEAD"), {"db": "changes", "app": "changes"})
        db = self.roots("-since=HEAD")["db"]
        self.assertEqual((db["reads"], db["unresolved"]), (["net"], []))

    def test_marks_cross_roots(self):
        value = "data.terraform_remote_state.up.outputs.o"
        self.write({"up/main.tf": block('output "o"', f'value = "{SECRET}"', "sensitive = true"),
                    "down/main.tf": reads("up") + data("r", f"input = {value}") + f'output "p" {{ value = {value} }}'})
        for form in ((), ("-json",), ("-markdown",)):
            self.assertNotIn(SECRET, self.out("plan", *form, "./..."))
        self.apply(cwd="up")
        self.apply(cwd="down")
        self.pravoc("plan", "-detailed-exitcode", "./...")
        self.write({"down/main.tf": reads("up")})
        self.assertNotIn(SECRET, self.out("plan", "-markdown", "./..."))

    def keyed_by_a_sensitive_output(self):
        self.write({"up/main.tf": block('output "o"', f'value = "{SECRET}\\"]"', "sensitive = true"),
                    "down/main.tf": reads("up") + "locals { o = data.terraform_remote_state.up.outputs.o }\n" + data(
                        "r", 'for_each = toset([local.o, "user-${local.o}", "public"])')})
        self.apply(cwd="up")
        self.apply(cwd="down")

    def test_keys_from_a_sensitive_output_fail_no_preview(self):
        self.keyed_by_a_sensitive_output()
        self.pravoc("plan", "-detailed-exitcode", "./...")
        self.write({"up/main.tf": block('output "o"', f'value = "{SECRET}2"', "sensitive = true")})
        self.assertEqual([c["address"] for c in self.roots()["down"]["changes"]], ['terraform_data.r["..."]'] * 4)

    def test_a_stored_key_with_a_sensitive_output_is_redacted(self):
        self.keyed_by_a_sensitive_output()
        self.write({"down/main.tf": reads("up")})
        for value in (f'{SECRET}\\"]', "rotated"):
            self.write({"up/main.tf": block('output "o"', f'value = "{value}"', "sensitive = true")})
            for form in ((), ("-json",), ("-markdown",)):
                self.assertNotIn(SECRET, self.out("plan", *form, "./..."))
            self.assertEqual(sorted(c["address"] for c in self.roots()["down"]["changes"]),
                             ['terraform_data.r["..."]'] * 2 + ['terraform_data.r["public"]'])

    def test_no_reader_shows_a_sensitive_output(self):
        uses = (("input = %s",), ("for_each = nonsensitive(toset([%s]))",), ("input = tonumber(nonsensitive(%s))",),
                ("for_each = nonsensitive(toset([%s]))", block("lifecycle", block(
                    "precondition", 'condition = each.key == "z"', 'error_message = "no"'))))
        passes_on = reads("up") + 'output "o" { value = data.terraform_remote_state.up.outputs.o }\n'
        self.write({"up/main.tf": block('output "o"', f'value = "{SECRET}"', "sensitive = true"),
                    "mid/main.tf": passes_on, "down/main.tf": ""})
        self.apply(cwd="up")
        self.apply(cwd="mid")
        self.commit()
        for upstream, options in (("up", ()), ("up", ("-since=HEAD",)), ("mid", ())):
            value = f"data.terraform_remote_state.{upstream}.outputs.o"
            for first, *rest in uses:
                self.write({"down/main.tf": reads(upstream) + data("r", first % value, *rest)})
                for form in ((), ("-json",), ("-markdown",)):
                    result = self.pravoc("plan", *form, *options, "./...", code=None)
                    self.assertRegex(result.stdout, "terraform_data.r|a number is required")
                    self.assertNotIn(SECRET, result.stdout + result.stderr)

    def test_no_diff_shows_a_stored_copy_of_a_sensitive_output(self):
        self.write({"up/main.tf": block('output "o"', f'value = "{SECRET}"', "sensitive = true"),
                    "mid/main.tf": reads("up") + 'output "o" { value = data.terraform_remote_state.up.outputs.o }',
                    "down/main.tf": reads("mid") + data("r", "input = data.terraform_remote_state.mid.outputs.o")})
        for name in ("up", "mid", "down"):
            self.apply(cwd=name)
        self.write({"mid/main.tf": 'output "o" { value = "none" }', "other/main.tf": data("r", 'input = "shown"')})
        comment = self.out("plan", "-markdown", "./...")
        self.assertIn("down: terraform_data.r", comment)
        self.assertIn('"shown"', comment)
        self.assertNotIn(SECRET, comment)

    def test_an_unknown_output_may_be_absent(self):
        upstream = data("a", 'input = "x"') + 'output "maybe" { value = terraform_data.a.output == "x" ? 1 : null }\n'
        outputs = "locals { o = data.terraform_remote_state.up.outputs }\n"
        self.write({"up/main.tf": upstream + 'output "k" { value = 1 }',
                    "whole/main.tf": reads("up") + outputs + data("r", "count = length(local.o)"),
                    "named/main.tf": reads("up") + outputs + data("r", "count = local.o.k")})
        for name in ("up", "whole", "named"):
            self.apply(cwd=name)
        self.write({"up/main.tf": self.read("up/main.tf").replace('input = "x"', 'input = "y"')})
        self.assertEqual(self.statuses(), {"up": "changes", "whole": "changes", "named": "unchanged"})

    def test_a_protected_reader_of_an_unknown_output(self):
        upstream = data("a", "input = [1, %d]") + 'output "o" { value = terraform_data.a.output[0] }\n'
        self.write({"up/main.tf": upstream % 1, "down/main.tf": reads("up") + data(
            "r", "triggers_replace = data.terraform_remote_state.up.outputs.o",
            block("lifecycle", "prevent_destroy = true"))})
        self.apply(cwd="up")
        self.apply(cwd="down")
        self.write({"up/main.tf": upstream % 2})
        self.assertNotIn("remove `prevent_destroy`", self.fails_with("Keep `prevent_destroy`", "plan", "./..."))
        self.apply(cwd="up")
        self.pravoc("plan", "-detailed-exitcode", "./...")

    def test_a_deferred_output_is_listed(self):
        self.write({"up/main.tf": data("a") + data("b", "for_each = toset([terraform_data.a.id])")
                    + 'output "o" { value = keys(terraform_data.b) }'})
        self.assertIn("output.o", [c["address"] for c in self.roots()["up"]["changes"]])

    def test_specifications(self):
        head = ('package estate\nimport ("pravo.dev/pravo", "pravo.dev/providers/terraform.io/builtin/terraform")\n'
                "$tf: terraform.#Provider\n")
        resource = "$tf.#Resource.terraform_data & "
        self.write({
            "up/main.cue": head + f"vpc: {resource}{{}}\nid: pravo.#Output & {{value: vpc.id}}\n",
            "down/main.cue": head + 'net: pravo.#RemoteOutputs & {state: path: "../up/pravo.state"}\n'
                                    f"routes: {{for id in [net.outputs.id] {{(id): {resource}{{}}}}}}\n"})
        self.assertEqual([c["action"] for c in self.roots()["down"]["changes"]], ["defer"])
        self.apply(cwd="up")
        self.apply(cwd="down")
        self.pravoc("plan", "-detailed-exitcode", "./...")

    def test_a_satisfied_policy_is_named(self):
        self.write(root("net", 1) | {"net/policy/p.cue": "@pravo(policy)\nerrored: false\n"})
        self.assertIn("net: Policy policy/p.cue is satisfied.", self.pravoc("plan", "./...").stderr)
        self.write({"net/late.tf": data("late", "for_each = toset([terraform_data.r.id])")})
        self.assertIn("satisfied by what is not deferred", self.pravoc("plan", "./...").stderr)

    def test_nothing_is_saved(self):
        self.write(root("net", 1))
        self.fails_with("shows no values", "plan", "-show-sensitive", "./...")
        self.pravoc("plan", "./...")
        self.assertFalse((self.path / "net/terraform.tfstate").exists())


if __name__ == "__main__":
    unittest.main()

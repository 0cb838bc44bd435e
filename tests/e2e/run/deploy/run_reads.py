#!/usr/bin/env python3
"""A change set applies the values that a saved plan applies, or is refused because a read has really changed."""
import itertools
import json
import shutil
import unittest

from harness import block
from roots import Roots, data, output, reads, runs

APPROVED, LATER = "release-1.4.0", "release-1.5.0"
SEEN = "echo ${%s} > seen"
# Where `local.v` goes, and whether a review shows it there.
SINKS = {
    "argument": (data("a", 'input = "shop:${local.v}"'), True),
    "output": (output("local.v", "sensitive = false"), True),
    "argument and provisioner": (data("a", "input = local.v", runs(SEEN % "local.v")), True),
    "provisioner": (data("a", runs(SEEN % "local.v")), False),
    "unknown document": (data("b") + data("a", "input = jsonencode([local.v, terraform_data.b.id])"), False),
    "hidden output": (output("local.v", "sensitive = true"), False),
}


def source(path, kind="local_file"):
    return block(f'data "{kind}" "v"', f'filename = "{path}"') + block(
        "locals", f"v = trimspace(data.{kind}.v.content)")


class Reads(Roots):
    def setUp(self):
        super().setUp()
        self.environment["PRAVO_OWN_PROVIDERS"] = "local"

    def start(self, text, has_state=False):
        self.fresh_directory()
        self.write({"store": APPROVED, "app/old.tf": data("old")})
        if has_state:
            self.apply("./...")
        self.write("app/main.tf", text)
        return self.approve()

    def applied(self, root):
        """What the provider and the provisioner have got."""
        if not (self.path / root / "terraform.tfstate").exists():
            return set()
        state = json.loads(self.read(f"{root}/terraform.tfstate"))
        got = str([state["outputs"], [one for one in state["resources"] if one["mode"] == "managed"],
                   [path.read_text() for path in (self.path / root).glob("seen")]])
        return {text for text in (APPROVED, LATER) if text in got}

    def test_beside_a_saved_plan(self):
        for (sink, (text, is_shown)), is_marked, changes, has_state in itertools.product(
                SINKS.items(), *[(False, True)] * 3):
            if (is_marked and sink == "output") or not (has_state or changes):
                continue
            with self.subTest(sink=sink, is_marked=is_marked, changes=changes, has_state=has_state):
                kind = "local_sensitive_file" if is_marked else "local_file"
                review = self.start(source("../store", kind) + text, has_state).stdout
                is_named = f"another value of: app: data.{kind}.v" in " ".join(review.split())
                self.assertEqual(is_named, not has_state and (is_marked or not is_shown))
                if is_named:
                    continue
                self.assertEqual(APPROVED in self.read("changes"), is_shown and not is_marked)
                shutil.copytree(self.path / "app", self.path / "control")
                self.pravoc("plan", "-out=saved", cwd="control")
                self.write("store", LATER if changes else APPROVED)
                self.pravoc("apply", "saved", cwd="control")
                is_refused = changes and (is_marked or sink == "hidden output")
                self.assertEqual(self.deploy(code=None), {"app": "refused" if is_refused else "applied"}, self.errors)
                self.assertEqual(self.applied("app"), set() if is_refused else self.applied("control"))
                self.assertNotIn("release-", self.errors)

    def test_a_read_that_always_differs(self):
        self.start(source("/proc/sys/kernel/random/uuid") + SINKS["argument and provisioner"][0])
        self.says("apply changes", "`data.local_file.v` now has another result; the approved one is used")
        self.assertIn(self.read("app/seen").strip(), self.out("show", "changes"))
        for kind, has_state, text, code in (("local_file", True, "the approved one is used", 0),
                                            ("local_sensitive_file", True, "differs at each read", 0)):
            self.start(source("/proc/sys/kernel/random/uuid", kind) + SINKS["provisioner"][0], has_state)
            self.says("apply changes", text, code=code)
        self.start(source("/proc/sys/kernel/random/uuid") + data("a", "for_each = toset([local.v])"))
        self.deploy()

    def test_an_unchanged_object_keeps_what_the_plan_has_read(self):
        """As if the jobs that plan and apply had different identities."""
        for sink in "argument", "output", "unknown document":
            self.start(source("../store") + SINKS[sink][0])
            self.deploy()
            for release in range(2):
                self.write({"store": APPROVED, "app/next.tf": data("next", f"input = {release}")})
                self.assertNotIn("release-", self.approve().stdout + self.read("changes"))
                self.write("store", LATER)
                self.assertEqual(self.deploy(), {"app": "applied"})
                self.assertEqual(self.applied("app"), {APPROVED})
            self.says("plan -detailed-exitcode app", code=2)

    def test_a_secret_has_a_checksum_only_with_a_state(self):
        for has_state in False, True:
            self.start(source("../store", "local_sensitive_file") + SINKS["argument"][0], has_state)
            self.assertEqual(bool(json.loads(self.read("changes"))["contents"]["roots"][0]["basis"]["checksums"]),
                             has_state)

    def test_a_shown_version_does_not_cover_a_later_secret(self):
        self.start(source("../store", "local_sensitive_file") +
                   data("a", "input = local.v", "triggers_replace = data.local_sensitive_file.v.content_md5"))
        self.write("store", LATER)
        self.assertEqual(self.deploy(code=1), {"app": "refused"})

    def test_a_second_clone_has_other_arguments(self):
        self.start(source('${abspath("../store")}', "local_sensitive_file") + SINKS["argument"][0])
        self.project.path = shutil.copytree(self.path, self.home / "clone")
        self.assertEqual(self.deploy(), {"app": "applied"})

    def test_a_retry_uses_the_approved_result(self):
        for has_state in False, True:
            self.start(source("../store") + data("a", "input = local.v", runs("test -f ../go")), has_state)
            self.deploy(code=1)
            self.write({"store": LATER, "go": ""})
            self.deploy()
            self.assertEqual(self.applied("app"), {APPROVED})
            self.assertNotIn("key", self.read("app/terraform.tfstate").partition("pravo_applies")[2].split("\n")[0])

    def test_the_file_does_not_hold_what_its_key_is_made_from(self):
        self.start(source("../store") + SINKS["provisioner"][0], True)
        state = json.loads(self.read("app/terraform.tfstate"))
        self.assertNotIn(state["lineage"], self.read("changes") + self.out("show", "-json", "changes"))
        state["resources"][0]["instances"][0]["attributes"]["id"] = "edited"
        self.write("app/terraform.tfstate", json.dumps(state))
        self.assertEqual(self.deploy(code=1), {"app": "refused"})

    def test_what_an_earlier_root_changes_is_read_again(self):
        def writer(text, form):
            return output(1) + data("a", f'triggers_replace = "{text}"', runs(f"echo {form % text} > ../store"))

        for form in "%s", "https://%s/v1":
            self.fresh_directory()
            self.write({"net/main.tf": writer(APPROVED, form), "app/old.tf": data("old")})
            self.apply("./...")
            self.write({"net/main.tf": writer(LATER, form),
                        "app/main.tf": reads("net") + source("../store") + data("a", "input = [local.v, local.up]")})
            self.approve()
            self.assertEqual(self.deploy(code=1), {"net": "applied", "app": "refused"})

    def test_an_output_of_another_state_in_a_provisioner(self):
        for text, status in (APPROVED, "applied"), (LATER, "refused"):
            self.fresh_directory()
            self.write("app/old.tf", data("old"))
            self.apply("./...")
            self.write({"net/main.tf": output(f'"{APPROVED}"'),
                        "app/main.tf": reads("net") + data("a", runs(SEEN % "local.up"))})
            self.apply(cwd="net")
            self.pravoc("plan", "-out=changes", "app/...")
            self.write("net/main.tf", output(f'"{text}"'))
            self.apply(cwd="net")
            self.assertEqual(self.deploy(code=None), {"app": status})


if __name__ == "__main__":
    unittest.main()

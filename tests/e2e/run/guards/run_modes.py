#!/usr/bin/env python3
"""With default settings, each command stops for a loss that nobody asked for, and goes on once it is confirmed.

runtime/exec/guards/hazards_test.cpp has each hazard in each mode.
"""
import shlex
import unittest

from advice import offered
from blocks import PROTECTED, field, in_module, resource, spec
from depot import RULES, Depot, item
from harness import ProjectCase, block

TITLE = "This plan destroys objects that hold data or keys"
REFUSED = "This plan is refused"
SETTINGS = RULES + block("plan", 'data_types = ["depot_item"]')
SWITCHED = item("a", "x", "count = var.on ? 1 : 0") + 'variable "on" { default = %s }\n'
PASSWORD = resource("random_password.a", "length = %d")
# The finding, the configuration before and after, and the options of the first apply.
EDITS = {
    "rename": ("move-missing", item("a", "x"), item("b", "x")),
    "rename in a specification": ("move-missing", spec(field("a")), spec(field("b"))),
    "replacement": ("data-destroyed", item("a", "x"), item("a", "x", "generation = 2")),
    "replacement in a specification": ("data-destroyed", spec(field("a")), spec(field("a", "generation: 2"))),
    "variable": ("data-destroyed", SWITCHED % "false", SWITCHED % "false", "-var=on=true"),
    "tag": ("data-destroyed", *[spec("_on: *false | bool @tag(on,type=bool)\nif _on {\n" + field("a") + "}\n")] * 2,
            "-t=on=true"),
    "protection": ("protected-destroy", item("a", "x", PROTECTED, kind="kind"), ""),
    "password": ("data-destroyed", PASSWORD % 20, PASSWORD % 24),
}


def confirmation(output):
    text = output if isinstance(output, str) else output.stdout + output.stderr
    return shlex.split(offered(" ".join(text.split()), "pass `{}`, or list it in `allow_destroy`")[1])


class OneRoot(Depot):
    def change(self, before, after, *options):
        self.setUp()
        self.write("pravoc.hcl", SETTINGS)
        self.write(before)
        self.apply(*options)
        self.write(after)

    def test_each_view_shows_the_refusal(self):
        for name, (finding, *edit) in EDITS.items():
            with self.subTest(name):
                self.change(*edit)
                for command in "plan -summary", "plan -markdown ./...", "plan ./...", "plan -out=saved":
                    self.says(command, REFUSED, f"[{finding}]", "-allow-destroy=", code=1)
                for view in "", "-markdown", "-html":
                    self.says(f"show {view} saved", REFUSED, f"[{finding}]", "-allow-destroy=")
                found, = self.json("show", "-json", "saved")["safeguards"]
                self.assertEqual((found["code"], found["severity"]), (finding, "error"))
                self.assertIn(f'"code":"{finding}"', self.out("plan", "-json", code=1))
                self.refused("plan-incomplete", "apply", "saved")
                for options in (), ("-allow-deferral",):
                    option, = confirmation(self.refused(finding, "apply", "-auto-approve", *options))
                    self.assertEqual([option], ["-allow-destroy=" + address for address in found["allow_destroy"]])
                self.says("drift")
                self.says("plan -generate-moves-out=" + ("moves.cue" if "main.cue" in edit[0] else "moves.tf"))

    def test_a_confirmation_is_recorded(self):
        for name, (finding, *edit) in EDITS.items():
            for roots in (), ("./...",):
                with self.subTest(name, roots=roots):
                    self.change(*edit)
                    option = confirmation(self.pravoc("plan", *roots, code=1))
                    self.pravoc("plan", "-out=saved", *option, *roots)
                    self.says("apply saved", "1 destroyed")

    def test_a_loss_that_is_asked_for_goes_on(self):
        keyed = item("a", "each.key", "for_each = toset(%s)")
        kept = resource("random_password.a", "length = 20", "keepers = { a = %d }")
        for before, after, command in ((item("a", "x"), "", "apply"),
                                       (spec(field("a")), spec(""), "apply"),
                                       (item("a", "x"), item("b", "y"), "apply"),
                                       (keyed % '["x", "y"]', keyed % '["y"]', "apply"),
                                       (SWITCHED % "true", SWITCHED % "false", "apply"),
                                       (SWITCHED % "true", SWITCHED % "true", "apply -var=on=false"),
                                       (kept % 1, kept % 2, "apply"),
                                       (item("a", "x"), item("a", "x"), "apply -replace=depot_item.a"),
                                       (item("a", "x"), item("a", "x"), "destroy")):
            with self.subTest(after, command=command):
                self.change(before, after)
                self.says(f"{command} -auto-approve", TITLE, "1 destroyed")

    def test_a_variable_that_was_set_once_has_fallen_back(self):
        self.change(SWITCHED % "false" + item("b", "y"), {})
        self.pravoc("plan", "-var=on=true", "-target=depot_item.a", "-out=saved")
        self.pravoc("apply", "saved")
        offered(self.refused("data-destroyed", "plan"), "to keep the object, set `var.on`")

    def test_a_type_can_be_removed(self):
        self.change(PASSWORD % 20, PASSWORD % 24)
        self.write("pravoc.hcl", block("plan", 'data_types = ["!random_password"]'))
        self.assertNotIn(TITLE, self.says("apply -auto-approve", "1 destroyed"))

    def test_a_random_string_is_a_secret_only_if_it_is_used_as_one(self):
        for kind, code in ("local_sensitive_file", 1), ("local_file", 0):
            text = resource("random_string.a", "length = %d") + resource(
                f"{kind}.a", 'filename = "a"', "content = jsonencode({ a = random_string.a.result })")
            self.change(text % 20, text % 24)
            self.pravoc("plan", code=code)

    def test_a_string_that_becomes_a_password(self):
        self.change(resource("random_string.a", "length = 20"), PASSWORD % 20)
        self.refused("move-missing", "plan")

    def test_edits_that_only_look_like_a_deletion(self):
        user = resource("terraform_data.user", "input = random_password.a.result")
        kept = resource("random_password.a", "length = 20", "keepers = { a = var.a }") + 'variable "a" { default = 1 }'
        listed = "locals { names = %s }\n" + resource("random_password.a", "count = length(local.names)", "length = 20")
        listed += resource("local_sensitive_file.a", "count = length(local.names)",
                           "filename = local.names[count.index]", "content = random_password.a[count.index].result")
        keyed = item("a", "each.key", "for_each = %s")
        found = keyed % 'fileset("DIRECTORY", "*")'
        for cause, *edit in (
                ("may be this object", PASSWORD % 20 + user, (PASSWORD % 24 + user).replace('d" "a', 'd" "b')
                 .replace("d.a.", "d.b.")),
                ("seems only to have a new address", *(
                    resource(f"terraform_data.{label}") + kept.replace("var.a", f"terraform_data.{label}.id")
                    for label in "ab")),
                ("set `var.a`", kept, kept, "-var=a=2"),
                ("only gets another key", listed % '["x", "y", "z"]', listed % '["y", "z"]'),
                ("every key of its block changes", keyed % 'toset(["x", "y"])', keyed % 'toset(["u", "v"])'),
                ("no longer give its block any key",
                 {"main.tf": found.replace("DIRECTORY", "old"), "old/x": "", "old/y": ""},
                 found.replace("DIRECTORY", "new"))):
            with self.subTest(cause):
                self.change(*edit)
                output = self.says("plan", cause, code=1)
                self.assertEqual(output.count("[data-destroyed]"), 1)
                self.pravoc("plan", *confirmation(output))
        self.change(keyed % 'toset(["x", "y"])', keyed % "toset([])")
        self.says("plan", TITLE)

    def test_a_module_that_gains_a_count(self):
        text = item("a", "x") + item("b", "y", kind="kind")
        self.change(in_module(text), in_module(text, more="count = 1"))
        refusal = self.refused("module-key-changed", "plan")
        self.assertEqual(refusal.stderr.count("[module-key-changed]"), 1)
        self.pravoc("plan", *confirmation(refusal))

    def test_a_new_version_of_a_module_drops_the_object(self):
        call = block('module "app"', f'source = "git::file://{self.path}/library?ref=%s"')
        for tag, text in ("v1", PASSWORD % 20), ("v2", "# nothing\n"):
            self.write("library/main.tf", text)
            commit = "git init -q; git add -A; git -c user.name=t -c user.email=t@t commit -qm."
            self.pravoc("-ec", f"{commit}; git tag {tag}", program="sh", cwd="library")
        self.write(call % "v1")
        self.apply()
        self.write(call % "v2")
        self.pravoc("init")
        offered(self.refused("data-destroyed", "plan"), "this version of `module.app` no longer declares it")
        self.write("")
        self.says("plan", TITLE)

    def test_the_state_of_another_root(self):
        self.change(item("a", "x") + item("b", "y", kind="kind"), resource("terraform_data.other"))
        offered(self.refused("data-destroyed", "plan"), "the state may be that of another root")

    def test_the_losses_stand_above_the_prompt(self):
        text = resource("random_password.a", "length = 20", "keepers = { a = RELEASE }") + resource(
            "terraform_data.job", "triggers_replace = RELEASE") + resource(
            "terraform_data.service", "count = 20", "input = RELEASE")
        self.change(text.replace("RELEASE", "1"), text.replace("RELEASE", "2"))
        for command in "apply", "apply ./...", "destroy":
            output = self.out(*command.split(), stdin="no\n", code=1)
            screen = "\n".join(output[:output.index("Type `yes`")].splitlines()[-8:])
            self.assertRegex(screen, TITLE + r":\n.*random_password\.a")
            self.assertEqual("terraform_data.job" in screen, command != "destroy")


class SeveralRoots(ProjectCase):
    def test_a_preview_proposes_moves_and_takes_a_confirmation_in_either_language(self):
        text = PASSWORD % 20 + resource(
            "local_sensitive_file.a", 'filename = "a"', "content = random_password.a.result")
        self.write({"app/main.tf": text,
                    "site/main.cue": 'package site\nimport "pravo.dev/providers/hashicorp/random"\n'
                    "$random: random.#Provider\n"
                    'keys: "first-one": $random.#Resource.random_password & {length: 20}\n'})
        self.pravoc("init", "./...")
        self.apply("./...")
        self.write("app/main.tf", text.replace('random_password" "a"', 'random_password" "b"').replace("d.a.", "d.b."))
        self.write("site/main.cue", self.read("site/main.cue").replace("20", "24"))
        output = self.says("apply -auto-approve ./...", "moved { from = random_password.a to = random_password.b }",
                           code=1)
        options = [confirmation(error)[0] for error in output.split("\nerror:") if "-allow-destroy" in error]
        self.assertEqual(len(options), 2)
        self.pravoc("plan", options[0], "./...", code=1)
        self.apply(*options, "./...")
        self.pravoc("plan", "-detailed-exitcode", "./...")


if __name__ == "__main__":
    unittest.main()

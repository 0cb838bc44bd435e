#!/usr/bin/env python3
"""`apply FILE` applies what the change set has, continues after a failure, and refuses anything else."""
import hashlib
import json
import unittest

from advice import follow
from harness import block
from roots import Roots, data, output, reads, runs

SECRET = "Zq7vK2xw9Rt4Lm8p"
FROM_OUTSIDE = reads("outside") + data("a", "input = jsondecode(local.up)")
SPECIFICATION = f"""package main
import "pravo.dev/providers/hashicorp/local"
_name: string @tag(name)
_db_password: "{SECRET}"
$local: local.#Provider
page: $local.#Resource.local_file & {{filename: _name, content: "x \\(_db_password)"}}
"""


class ChangeSets(Roots):
    def set_input(self, text):
        self.write("outside/terraform.tfstate", json.dumps(
            {"version": 4, "serial": 1, "lineage": "a", "outputs": {"o": {"value": text, "type": "string"}}}))

    def chain(self, version=1):
        self.write({"net/main.tf": data("a", f"triggers_replace = {version}") + output("terraform_data.a.id"),
                    "app/main.tf": reads("net") + data("a", "input = [local.up, plantimestamp()]")})

    def test_from_the_plan_to_the_apply(self):
        self.chain()
        planned = self.approve()
        self.assertIn("+ triggers_replace = 1", follow(self.project, planned, "Review it with `pravoc show {}`").stdout)
        for form in ("-markdown", "-html", "-json", "-summary"):
            self.says(f"show {form} changes", "terraform_data.a")
        done = follow(self.project, planned, "apply it with `pravoc apply {}`").stdout
        self.assertRegex(done, r"(?s)net: terraform_data.a: Creation complete.*app: terraform_data.a: Creating")
        self.assertEqual(self.deploy(), {"net": "already-applied", "app": "already-applied"})

    def test_one_question(self):
        self.chain()
        self.says("apply ./...", "+ triggers_replace = 1", "Nothing was changed", stdin="no\n", code=1)
        self.says("apply -input=false ./...", "[approval-required]", code=1)
        self.assertFalse(list(self.path.glob("*/terraform.tfstate")))
        self.assertEqual(self.says("apply ./...", "Deployment complete", stdin="yes\n").count("Type `yes`"), 1)
        state = self.read("net/terraform.tfstate")
        self.says("apply net/...", "nothing to apply")
        self.assertEqual(self.read("net/terraform.tfstate"), state)

    def test_an_empty_value_in_a_map(self):
        self.write("net/main.tf", reads("outside") + data("a", "input = tomap(jsondecode(local.up))"))
        self.set_input('{"a": "1", "flag": ""}')
        self.apply("./...")
        self.set_input('{"a": "2", "flag": ""}')
        self.approve()
        self.set_input('{"a": "2"}')
        self.assertEqual(self.deploy(code=1), {"net": "refused"})
        self.apply("./...")

    def test_a_file_behind_a_hidden_value(self):
        self.write("net/old.tf", data("old"))
        self.apply("./...")
        self.write({"net/main.tf": data("a", 'input = sensitive(file("f"))'), "net/f": "reviewed"})
        self.approve()
        self.write("net/f", "edited")
        self.says("apply changes", "`f` has other contents", code=1)

    def test_what_is_within_an_update(self):
        old, new = {"a": 1, "b": 1, "c": 1, "list": [1]}, {"a": 2, "b": 2, "c": 1, "list": [1, 2]}
        for later, status in ((new, "applied"), (new | {"b": 1}, "applied"), (old, "unchanged"),
                              (new | {"b": 3}, "refused"), (new | {"c": 2}, "refused"), (new | {"d": 1}, "refused"),
                              (new | {"list": [2, 1]}, "refused"), (new | {"a": 0}, "refused"), (None, "refused")):
            with self.subTest(later):
                self.write({"net/main.tf": FROM_OUTSIDE})
                self.set_input(json.dumps(old))
                self.apply("./...")
                self.set_input(json.dumps(new))
                self.approve()
                self.set_input(json.dumps(later))
                self.assertEqual(self.deploy(code=int(status == "refused")), {"net": status})

    def test_elements_of_sets(self):
        for later, status in (("acd", "applied"), ("abc", "applied"), ("acde", "refused"), ("cd", "refused")):
            self.write({"net/main.tf": reads("outside") + data("a", 'input = toset(split("", local.up))')})
            self.set_input("ab")
            self.apply("./...")
            self.set_input("acd")
            self.approve()
            self.set_input(later)
            self.assertEqual(self.deploy(code=None), {"net": status}, later)

    def test_a_refused_root_holds_up_only_its_readers(self):
        self.chain()
        self.write({"net/main.tf": FROM_OUTSIDE + output(1), "other/main.tf": data("a")})
        self.set_input("1")
        self.approve()
        self.set_input("2")
        self.says("apply changes", "differs from the approved one in `input`", "+ input = 2", "app: Waits for `net`",
                  "other: Applied", "[change-not-approved]", code=1)
        self.assertEqual({path.parent.name for path in self.path.glob("*/terraform.tfstate")}, {"other", "outside"})

    def test_other_sources_and_inputs_stop_all_roots(self):
        self.chain()
        self.write({f"{root}/v.tf": 'variable "region" { default = "a" }' for root in ("net", "app")})
        self.approve("-var=region=b")
        self.says("apply changes", "`region` was set for the plan", code=1)
        self.says("apply -var=region=c changes", "`region` has another value", code=1)
        self.write("app/more.tf", "# an edit")
        self.assertEqual(self.deploy("-var=region=b", code=1), {"net": "waiting", "app": "refused"})
        self.remove("app/more.tf")
        self.says("apply -strict -var=region=b changes", "[option-not-planned]", code=1)
        self.says("apply -target=terraform_data.a changes", "takes none of", code=1)
        self.deploy("-var=region=b")

    def test_no_replacement_is_repeated(self):
        self.write({"net/main.tf": data("a", "triggers_replace = uuid()", runs("echo >>count")) + data(
            "b", "triggers_replace = terraform_data.a.id", "lifecycle { create_before_destroy = true }",
            runs("test ! -e broken")) + output("terraform_data.b.id"),
            "app/main.tf": reads("net") + output("local.up")})
        for count in (1, 2):
            self.approve()
            self.write("net/broken", "")
            for _ in range(2):
                self.assertEqual(self.deploy(code=1), {"net": "failed", "app": "waiting"})
            self.remove("net/broken")
            self.assertEqual(self.deploy(), {"net": "applied", "app": "applied"})
            self.assertEqual(self.read("net/count"), "\n" * count)
            self.assertNotIn("pravo_deployment", self.read("net/terraform.tfstate"))

    def test_an_old_change_set_undoes_nothing(self):
        for later in (["2", "1"], ["1"]):
            self.write({"net/main.tf": FROM_OUTSIDE})
            self.set_input("1")
            self.apply("./...")
            self.set_input("2")
            self.approve()
            for value in later:
                self.set_input(value)
                self.apply("./...")
            self.set_input("2")
            self.says("apply changes", "could undo a later deployment", code=1)
        self.apply(cwd="net")
        self.assertEqual(self.deploy(), {"net": "unchanged"})

    def test_another_apply_ends_an_attempt(self):
        self.write("net/main.tf", data("a", runs("test -e ready")))
        self.approve()
        self.deploy(code=1)
        self.pravoc("destroy", "-auto-approve", cwd="net")
        self.write("net/ready", "")
        self.assertEqual(self.deploy(code=1), {"net": "refused"})

    def test_deferred_blocks_need_a_new_approval(self):
        self.write({"net/main.tf": data("a") + data("b", "for_each = toset([terraform_data.a.id])") +
                    output("one(values(terraform_data.b)).id"),
                    "app/main.tf": reads("net") + data("a", "for_each = toset([local.up])")})
        self.approve()
        self.assertEqual(self.deploy("-detailed-exitcode", code=2), {"net": "incomplete", "app": "waiting"})
        self.says("apply changes", "need a new approval", code=1)
        self.approve()
        self.assertEqual(self.deploy("-detailed-exitcode", code=2), {"net": "applied", "app": "incomplete"})
        self.apply("./...")
        self.pravoc("plan", "-detailed-exitcode", "./...")

    def test_no_secret_and_no_digest_of_one(self):
        for declaration in ("sensitive = true", ""):
            self.write({"net/main.tf": block('variable "db_password"', declaration) + data(
                "a", 'input = { p = var.db_password, url = "pg://u:${var.db_password}@h" }') +
                output("var.db_password", "sensitive = true"),
                "app/main.tf": reads("net") + data("a", 'input = "x ${local.up}"')})
            for number in "12":
                self.environment["TF_VAR_db_password"] = SECRET + number
                self.approve()
                text = self.read("changes")
                salt = json.loads(text)["contents"]["id"]
                for value in (f.format(SECRET + n) for f in ("{}", "x {}", "pg://u:{}@h") for n in "12"):
                    self.assertNotIn(hashlib.sha256((salt + value).encode()).hexdigest()[:16], text)
                self.assertNotIn(SECRET, text + self.says("apply changes"))

    def test_a_specification(self):
        self.environment["PRAVO_OWN_PROVIDERS"] = "local"
        self.write({"cue.mod/module.cue": 'module: "example.test/m"\nlanguage: version: "v0.16.0"\n',
                    "net/main.cue": SPECIFICATION})
        self.says("init ./...")
        self.approve("-t=name=a")
        forms = ("", "-json", "-markdown", "-html")
        self.assertNotIn(SECRET, self.read("changes") + "".join(self.says(f"show {form} changes") for form in forms))
        self.assertEqual(self.deploy("-t=name=b", code=1), {"net": "refused"})
        self.write("net/main.cue", SPECIFICATION.replace(SECRET, "other"))
        self.assertEqual(self.deploy("-t=name=a", code=1), {"net": "refused"})
        self.write("net/main.cue", SPECIFICATION)
        for status in ("applied", "already-applied"):
            self.assertEqual(self.deploy("-t=name=a"), {"net": status})
        self.remove("net/a")
        for form in forms[:3]:
            self.assertNotIn(SECRET, self.says(f"drift -t=name=a {form} ./...", "page", code=2))

    def test_another_backend_stops_all_roots(self):
        self.write({"a/main.tf": data("a"), "b/main.tf": data("a") + block("terraform", 'backend "local" {}')})
        self.says("init -backend-config=path=one", cwd="b")
        self.approve()
        self.says("init -reconfigure -backend-config=path=two", cwd="b")
        self.assertEqual(self.deploy(code=1), {"a": "waiting", "b": "refused"})

    def test_files_that_cannot_be_applied(self):
        self.chain()
        self.approve()
        text = self.read("changes")
        for damaged, message in ((text[:-9], "damaged"), (text.replace("create", "update"), "damaged"),
                                 (json.dumps(json.loads(text), indent=2), "edited"),
                                 (text.replace(":3,", ":4,", 1), "needs a newer pravoc")):
            self.write("changes", damaged)
            self.says("apply changes", message, code=1)
        self.write("app/main.tf", "invalid")
        self.approve(code=1)
        self.says("apply changes", "`app` has no plan", code=1)
        self.says("plan -out=net/main.tf ./...", "exists and is no plan", code=1)

    def test_a_renamed_workspace(self):
        settings = block('roots "app"', 'environments = ["prod"]', "workspace = environment")
        self.write({"app/main.tf": data("a"), "pravoc.hcl": settings})
        self.apply("./...")
        self.commit()
        self.write("copy", self.out("state", "pull", "-environment=prod", "app"))
        self.write("pravoc.hcl", settings.replace('"prod"', '"prod", "dev"'))
        self.says("plan -strict -since=HEAD ./...", "1 to add")
        self.write("pravoc.hcl", settings.replace("= environment", '= "shop-${environment}"'))
        self.says("plan -since=HEAD ./...", "[state-renamed]")
        self.says("plan -strict -since=HEAD ./...", "[state-renamed]", code=1)
        self.says("state push -environment=prod app copy")
        self.assertNotIn("state-renamed", self.says("plan -strict -since=HEAD ./..."))

    def test_a_renamed_root(self):
        self.write("docs/main.tf", data("a"))
        self.apply("./...")
        self.commit()
        self.write("site/main.tf", self.read("docs/main.tf"))
        self.remove("docs/main.tf")
        self.says("plan -strict -since=HEAD ./...", "[root-renamed]", "was deleted", code=1)
        (self.path / "docs/terraform.tfstate").rename(self.path / "site/terraform.tfstate")
        self.assertNotIn("warning", self.says("plan -strict -since=HEAD ./..."))


if __name__ == "__main__":
    unittest.main()

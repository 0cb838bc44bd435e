#!/usr/bin/env python3
# ctest-labels: core terraform services
"""One pravoc.hcl declares the environments of a repository, and every command uses them."""
import json
import random
import shutil
import unittest

from estates import CUE_MODULE, EMPTY, EstateCase, backend, call, output, reader, s3, s3_reader, specification

import fixture_http
import peers
from advice import follow
from harness import block, needs
from lsp_client import Client
from sampling import sample

BOTH = 'environments = ["dev", "prod"]'
FILES = 'var_files = ["${environment}.tfvars"]\nvariables = { env = environment }'
SIZED = ('variable "size" {}\nvariable "env" { default = "" }\n' +
         block('resource "terraform_data" "a"', "count = var.size") + output('"${var.env} ${terraform.workspace}"'))
PARTIAL = 'backend = { path = "${environment}.tfstate" }'


def roots(pattern, *lines):
    return block(f'roots "{pattern}"', *lines)


def root(name, text=""):
    return {f"{name}/main.tf": SIZED + text, f"{name}/dev.tfvars": "size = 1\n",
            f"{name}/prod.tfvars": "size = 3\n", ".gitignore": ".terraform\n*.tfstate*\n"}


class Repository(EstateCase):
    def says(self, *arguments, **options):
        return self.estate.says(*arguments, **options)

    def app(self, *arguments, **options):
        return self.says(*arguments, cwd="app", **options)


class Runs(Repository):
    def setUp(self):
        super().setUp()
        self.server = self.enterContext(fixture_http.Fixture())
        settings = json.dumps(self.server.settings("${environment}"))
        self.layouts = {"": "workspace = environment", "local": PARTIAL,
                        "http": f"backend = {settings}"}

    def declare(self, kind, name="app"):
        self.estate.write(root(name, kind and backend(kind)) |
                          {"pravoc.hcl": roots(name, BOTH, FILES, self.layouts[kind])})

    def test_each_environment_keeps_its_state(self):
        for kind in self.layouts:
            name = kind or "plain"
            self.declare(kind, name)
            self.says(f"init {name}/...", f"Root {name} (prod):")
            for command, text in (("plan -environment=prod -out=saved", f"{name} (prod)"),
                                  ("apply -environment=dev -auto-approve", "1 added"), ("apply saved", "3 added"),
                                  ("state list -environment=prod", "a[2]"), ("output -environment=dev", '"dev '),
                                  ("show -markdown saved", "(prod)"), ("eval -environment=prod var.size", "3")):
                self.says(command, text, cwd=name)
            self.says(f"plan -detailed-exitcode {name}/...", "2 unchanged")
            self.says("destroy -auto-approve", "1 destroyed", cwd=name, PRAVO_ENVIRONMENT="dev")
            self.says(f"plan -environment=prod {name}/...", "Roots: 1 unchanged.")

    @needs("terraform-1.15")
    def test_compare_gives_terraform_the_same_environment(self):
        for kind in self.layouts:
            name = kind or "plain"
            self.declare(kind, name)
            self.says(f"init {name}/...")
            for environment in ("dev", "prod"):
                self.estate.apply(f"-environment={environment}", cwd=name)
            command = f"compare -with={peers.program('terraform-1.15')} {name}/..."
            self.says(command, "(dev): equal", "(prod): equal")
            self.says(command + " -environment=qa", "`dev`, `prod`", code=1)

    @needs("terraform-1.15")
    def test_compare_says_how_to_initialize_an_environment(self):
        terraform = peers.program("terraform-1.15")
        self.estate.write(root("app", backend("local")) | {"pravoc.hcl": roots("app", BOTH, FILES, PARTIAL)})
        self.app("init -backend-config=path=dev.tfstate", program=terraform)
        command = f"compare -with={terraform} -environment=dev ./..."
        follow(self.estate, self.says(command, code=1), "run `pravoc init -environment={} {}` first")
        self.says(command, "(dev): equal")

    def test_a_run_never_guesses(self):
        self.declare("http")
        for command in ("init", "plan", "apply", "state list", "output", "force-unlock -force x"):
            for option in ("", " -environment=prd"):
                self.app(command + option, "[environment-not-selected]", "`dev`, `prod`", code=1)
        for command in ("init", "plan", "drift", "affected -all"):
            self.says(command + " -environment=prd ./...", "`dev`, `prod`", code=1)
        for command in ("init -backend=false", "validate", "fmt"):
            self.app(command)
        self.estate.write({"dns/main.tf": EMPTY, "pravoc.hcl": roots("app", 'environments = ["prod"]')})
        self.app("destroy -auto-approve", "[environment-not-selected]", code=1)
        self.says("plan -environment=prod", "it has none", cwd="dns", code=1)

    def test_options_that_contradict_the_environment(self):
        self.declare("http")
        self.says("init ./...")
        self.app("plan -environment=prod -out=saved -var-file=prod.tfvars -var=size=2", "2 to add")
        self.estate.write({"app/qa.tfvars": "size = 2\n", "more.tfvars": "other = 1\n"})
        self.app("plan -environment=dev -var-file=../more.tfvars")
        self.app("check -all", "`qa.tfvars` [values-not-evaluated]")
        for command in ("plan -var-file=../app/prod.tfvars", "plan -var-file=qa.tfvars",
                        "plan -var-file=prod.secrets.tfvars", "plan -state=x", "apply saved",
                        "init -reconfigure -backend-config=address=http://127.0.0.1:1/x"):
            self.app(command + " -environment=dev", "[environment-conflict]", code=1)
        self.app("state list -environment=dev", "[environment-conflict]", code=1, TF_WORKSPACE="prod")
        self.app("init -environment=dev -reconfigure -backend-config=retry_max=1")

    def test_drift_neither_locks_nor_writes_a_remote_state(self):
        self.declare("http")
        self.says("init ./...")
        self.estate.apply("./...")
        self.server.requests.clear()
        self.says("drift ./...", "2 clean")
        self.assertEqual({request.method for request in self.server.requests}, {"GET"})

    def test_changed_settings_need_init(self):
        self.declare("http")
        self.app("plan -environment=dev", "`pravoc init -environment=dev`", code=1)
        self.says("init ./...")
        self.app("apply -auto-approve -environment=dev")
        self.estate.write("pravoc.hcl", self.estate.read("pravoc.hcl").replace("/${environment}", "/${environment}2"))
        self.app("plan -environment=dev", "other settings", code=1)
        self.says("init ./...", "[roots-failed]", code=1)
        follow(self.estate, self.app("init -environment=dev", code=1),
               "run {} to copy the state", cwd="app")
        self.app("plan -environment=dev -detailed-exitcode")

    def test_one_state_is_never_shared(self):
        for text, setting in (("", ""), (backend("s3"), 'backend = { bucket = "b", key = "k", profile = environment }'),
                              (backend("local"), 'backend = { path = environment == "dev" ? "s" : "../app/./s" }'),
                              ("", PARTIAL)):
            self.estate.write(root("app", text) | {"pravoc.hcl": roots("*", BOTH, FILES, setting)})
            self.app("apply -environment=dev", "[environment-conflict]", code=1)
            self.says("check ./...", "[environment-conflict]", code=1)
            self.says("affected -all -json", '"order_proved":false')
        self.estate.write(root("app", backend("local")) | root("db", backend("local")) | {
            "pravoc.hcl": roots("*", BOTH, FILES, PARTIAL.replace('"$', '"../$'))})
        for command in ("init", "check", "plan", "drift"):
            self.says(f"{command} ./...", "`app (dev)` and `db (dev)` have the same state", code=1)
        for command in ("init", "apply -auto-approve", "destroy -auto-approve"):
            self.app(f"{command} -environment=prod", "`../db (prod)` have the same state", code=1)
        self.says("affected -all -json", '"order_proved":false')

    def test_a_backend_file_below_an_equals_sign(self):
        remote = "".join(f'{name} = "{text}"\n' for name, text in self.server.settings("s").items())
        for kind, settings in (("local", 'path = "s"'), ("http", remote)):
            self.estate.write({f"env={kind}/main.tf": EMPTY + backend(kind), f"env={kind}/a=b.hcl": settings,
                               "pravoc.hcl": roots("*", 'backend_files = ["a=b.hcl"]')})
        self.says("init ./...")
        self.says("plan ./...", "2 with changes")

    def test_a_changed_local_path(self):
        self.declare("local")
        self.says("init ./...")
        self.app("apply -auto-approve -environment=dev")
        self.estate.write("pravoc.hcl", self.estate.read("pravoc.hcl").replace(".tfstate", "2.tfstate"))
        self.app("plan -environment=dev", "`pravoc init -migrate-state -environment=dev`", code=1)

    def test_a_renamed_environment_keeps_its_workspace(self):
        self.declare("")
        self.app("apply -auto-approve -environment=prod")
        self.estate.write({"app/live.tfvars": "size = 3\n", "pravoc.hcl": roots(
            "app", 'environments = ["dev", "live"]', FILES,
            'workspace = environment == "live" ? "prod" : environment')})
        self.app("state list -environment=live", "a[2]")
        self.app("destroy -environment=prod", "declare it again", code=1)

    def test_a_copied_root_does_not_take_the_state_along(self):
        self.declare("http")
        self.says("init ./...")
        self.app("apply -auto-approve -environment=dev")
        shutil.copytree(self.estate.path / "app", self.estate.path / "db", symlinks=True)
        settings = self.estate.read("pravoc.hcl")
        copied = settings.replace('"app"', '"db"')
        self.estate.write("pravoc.hcl", settings + copied)
        self.says("plan -environment=dev", "in another root", cwd="db", code=1)
        self.says("init -environment=dev", "have the same state", cwd="db", code=1)
        self.estate.write("pravoc.hcl", settings + copied.replace("/${", "/db-${"))
        self.says("init -environment=dev -migrate-state", cwd="db")
        self.says("plan -environment=dev ./...", "app (dev): No changes", "db (dev): Plan: 1 to add")

    def test_a_check_block_counts_only_on_request(self):
        self.estate.write(root("app") | {"dns/main.tf": EMPTY, "app/pravoc.hcl": block(
            "check", 'environment "prod" { var_files = ["prod.tfvars"] }')})
        self.app("plan -var-file=dev.tfvars", "1 to add")
        self.says("plan -environment=prod ./...", "app (prod): Plan: 3", "dns: Plan: 1")

    def test_the_tags_of_a_specification(self):
        self.estate.write({
            "cue.mod/module.cue": CUE_MODULE, "app/pravoc.hcl": 'workspace_tag = "stage"\n',
            "app/main.cue": specification('_s: "dev" | "prod" @tag(stage)\no: pravo.#Output & {value: _s}'),
            "pravoc.hcl": roots("app", BOTH, "tags = { stage = environment }")})
        self.says("init ./...")
        self.app("plan -environment=prod -out=saved")
        self.app("apply saved")
        self.app("output -environment=prod", '"prod"')
        self.app("plan -environment=prod -t stage=dev", "[environment-conflict]", code=1)
        self.says("plan ./...", "app (prod): No changes", "1 with changes")


class Settings(Repository):
    def test_the_last_pattern_decides(self):
        self.estate.write(root("a") | root("b") | root("old/c") | {"d/main.tf": EMPTY, "pravoc.hcl": (
            'exclude = ["old"]\n' + roots("**", BOTH) + roots("d", "environments = null") +
            roots("b", 'environments = ["x"]') + roots("b", "environments = [upper(root)]"))})
        self.assertEqual(self.estate.run("affected", "-all").stdout, "a\tdev\na\tprod\nb\tx\nb\tB\nd\n")

    def test_check_evaluates_a_block_once_for_each_root(self):
        self.estate.write(root("app") | root("net") | {
            "names.json": '["dev", "prod"]',
            "pravoc.hcl": roots("*", 'environments = jsondecode(file("${top}/names.json"))', FILES,
                                "workspace = environment")})
        opened = self.estate.run("-f", "-e", "trace=openat", self.estate.program, "check", "./...",
                                 program=peers.program("strace")).stderr
        self.assertEqual(opened.count('names.json"'), 2)

    def test_invalid_settings_stop_every_command(self):
        self.estate.write(root("app"))
        for text in (*(roots("*", line) for line in (
                'var_files = "x"', FILES, "environments = []", 'environments = ["a/b"]', 'environments = ["a", "a"]',
                "backend = []", 'workspace = ""', "workspace = {}[root]",
                "workspace = timestamp()", 'reads = ["absent"]')),
                roots("*", BOTH) + roots("a*"), roots("../x"), roots("a/..."), 'external_states = "x"\n'):
            self.estate.write("pravoc.hcl", text)
            for command in ("plan", "init", "state list", "check"):
                self.app(command, "[invalid-roots-setting]", "pravoc.hcl:", code=1)
            self.says("affected -all", "pravoc.hcl:", code=1)
        for text in ('root "*" {}\n', '# a\rroots "*" {}\r', 'roots "*" {\n', roots("*", "var_file = []")):
            self.estate.write("pravoc.hcl", text)
            self.app("plan", "pravoc.hcl:", code=1)
        self.estate.write("pravoc.hcl", roots("aps/*"))
        self.says("check ./...", "[roots-unmatched]", code=1)

    def test_check_reports_a_block_that_a_later_pattern_shadows(self):
        self.estate.write(root("app") | root("shared"))
        general, shared = roots("*", BOTH), roots("shared", "environments = null")
        previews = roots("*", 'environments = ["pr-*"]')
        for text, is_shadowed in ((general + shared + previews, True), (general + previews + shared, False)):
            self.estate.write("pravoc.hcl", text)
            self.assertEqual("[roots-shadowed]" in self.says("check ./...", code=None), is_shadowed)

    def test_a_warning_about_settings_can_be_suppressed(self):
        self.estate.write(root("app"))
        for text in ("# pravoc:ignore roots-unmatched\n", block("check", 'severity = { roots-unmatched = "off" }')):
            self.estate.write("pravoc.hcl", text + roots("aps/*"))
            self.assertNotIn("[roots-unmatched]", self.says("check ./..."))

    def test_check_names_each_missing_file_and_variable(self):
        self.estate.write({"a/main.tf": EMPTY, "b/main.tf": EMPTY,
                           "pravoc.hcl": roots("*", BOTH, FILES, "workspace = environment")})
        found = self.says("check -compact ./...", code=1)
        for name in "ab":
            for part in (f"cannot read `{name}/dev.tfvars`", f"cannot read `{name}/prod.tfvars`",
                         f"this block sets variable `env`, which the root `{name}`"):
                self.assertEqual(found.count(f"pravoc.hcl:1:1: error: {part}"), 1, found)
        self.says("check -var=other=1 a", "`-var` sets variable `other`", code=1)

    def test_only_declared_roots_share_the_dialect(self):
        shared = 'dialect = "opentofu"\naccept_version = "1.9.8"\n'
        self.estate.write({"app/main.tf": 'terraform { required_version = "1.9.8" }\n', "app/more.tofu": EMPTY,
                           "pravoc.hcl": shared})
        self.app("plan", "[unsupported-version]", code=1)
        self.estate.write("pravoc.hcl", shared + roots("*"))
        self.app("plan", "1 to add")
        self.says("check -strict ./...")


class Discovery(Repository):
    PICKS = 'variable "tier" {}\n' + output("{ small = 1 }[var.tier]")

    def test_the_usual_layouts(self):
        for i, (values, settings) in enumerate((
                ("%s.tfvars", "%s.tfbackend"), ("envs/%s.tfvars", "backends/%s.hcl"),
                ("env/%s/terraform.tfvars", "env/%s/backend.tfvars"), ("terraform-%s.tfvars", "backend-%s.conf"),
                ("../environments/%s/app.tfvars", "../environments/%s/backend.hcl"))):
            files = {"main.tf": self.PICKS + backend("local")}
            for name, tier in (("dev", "small"), ("prod", "huge")):
                files |= {values % name: f'tier = "{tier}"\n', settings % name: f'path = "{name}.tfstate"\n'}
            self.estate.write({f"{i}/app/{name}": text for name, text in files.items()})
            self.says("check ./...", f"(with `{values % 'prod'}`) [plan-would-fail]", cwd=str(i), code=1)
            self.says("plan ./...", "[backend-not-initialized]", code=1, cwd=str(i))
            self.estate.write(f"{i}/pravoc.hcl", self.says("discover", cwd=str(i)))
            self.says("check ./...", "(with environment `prod`)", cwd=str(i), code=1)
            self.estate.apply("-environment=dev", cwd=f"{i}/app")
            self.assertIn('"o"', self.estate.read(f"{i}/app/dev.tfstate"))

    def test_the_editor_follows_the_environments(self):
        self.estate.write({"app/main.tf": self.PICKS, "app/envs/dev.tfvars": 'tier = "small"\n',
                           "app/envs/prod.tfvars": 'tier = "huge"\n'})
        with Client(self.estate.path) as editor:
            editor.open("app/main.tf")
            self.assertIn("with `envs/prod.tfvars`", str(editor.settle()))
            self.estate.write("pravoc.hcl", self.says("discover"))
            editor.changed_on_disk("pravoc.hcl")
            self.assertIn("with environment `prod`", str(editor.settle()))
            editor.open("app/envs/prod.tfvars")
            editor.replace("app/envs/prod.tfvars", "huge", "small")
            self.assertNotIn("plan-would-fail", str(editor.codes()))

    def test_only_a_partial_backend_takes_shared_files(self):
        self.estate.write(root("app", backend("s3")) | {"db/main.tf": s3("db")} | {
            f"backends/{name}.tfbackend": f'bucket = "{name}"\n' for name in ("dev", "prod", "qa")})
        self.assertNotIn("db", self.says("discover", BOTH, "../backends/${environment}.tfbackend"))

    def test_the_type_of_the_backend_is_no_part_of_a_name(self):
        self.estate.write(root("app", backend("remote")) |
                          {f"app/{name}.remote.tfbackend": "" for name in ("dev", "prod")})
        self.says("discover", BOTH, "${environment}.remote.tfbackend")

    def test_only_an_unknown_include_hides_the_defaults(self):
        self.estate.write({"main.tf": self.PICKS.replace("{}", '{ default = "huge" }') + 'variable "include_logs" {}\n',
                           "root.hcl": ""})
        for text, is_known in (('include { path = "root.hcl" }\n', True), ('include { path = get_env("A") }\n', False)):
            self.estate.write("terragrunt.hcl", text + "inputs = { include_logs = true }\n")
            self.assertEqual("[plan-would-fail]" in self.says("check -fail-on=error"), is_known)

    def test_a_guess_gives_no_error(self):
        self.estate.write({"main.tf": self.PICKS, "bad.tfvars": "tier = hunter2\n", "secrets.tfvars": ""})
        self.assertNotIn("hunter2", self.says("check -fail-on=error -all", "bad.tfvars:1",
                                              "`secrets.tfvars` [values-not-evaluated]"))

    def test_the_constant_inputs_of_units(self):
        unit = 'terraform { source = "../../modules//m" }\ninputs = { tier = %s }\n'
        self.estate.write({"modules/m/main.tf": self.PICKS, "live/a/terragrunt.hcl": unit % '"small"',
                           "live/b/terragrunt.hcl": unit % '"huge"', "live/c/terragrunt.hcl": unit % "local.x"})
        self.assertNotIn("live/c", self.says("check -fail-on=error ./...", "(with the inputs of `live/b`)"))


class Links(Repository):
    def levels(self, *arguments, **options):
        report = self.estate.report(*arguments, **options)
        return report["order_proved"], {(r["directory"], r.get("environment")): r["level"] for r in report["roots"]}

    def test_generated_repositories(self):
        """An edit of one environment lists exactly its readers, each after what it reads."""
        layouts = (('backend = { bucket = environment, key = basename(root) }', 'bucket = var.env, key = "%s"', ""),
                   ('backend = { bucket = "b", key = basename(root) }\nworkspace = environment',
                    'bucket = "b", key = "env:/${terraform.workspace}/%s"', ""),
                   ('backend = { bucket = "b", key = "k", workspace_key_prefix = basename(root) }\n'
                    "workspace = environment", 'bucket = "b", key = "k", workspace_key_prefix = "%s"',
                    "workspace = var.env"))
        for seed in sample(40, parts=3):
            rng = random.Random(seed)
            setting, config, workspace = rng.choice(layouts)
            names = rng.sample("abcdef", 6)
            reads = {name: rng.sample(names[:i], rng.randint(0, min(i, 2))) for i, name in enumerate(names)}
            for name in names:
                self.estate.write(root(name, backend("s3") + "".join(
                    reader("s3", config % other, workspace, name=other) for other in reads[name])))
            self.estate.commit({"pravoc.hcl": roots("*", BOTH, FILES, setting)})
            edited, environment = rng.choice(names), rng.choice(["dev", "prod"])
            self.estate.write(f"{edited}/{environment}.tfvars", "size = 9\n")
            wanted = {edited: 0}
            for name in names:
                if earlier := [wanted[other] for other in reads[name] if other in wanted]:
                    wanted[name] = max(earlier) + 1
            self.assertEqual(self.levels(), (True, {(name, environment): n for name, n in wanted.items()}), seed)

    def test_backend_files_give_an_order_but_no_proof(self):
        for name, source in (("vpc", ""), ("db", "vpc"), ("app", "db")):
            value = "data.terraform_remote_state.r.outputs.o" if source else "1"
            self.estate.write({f"{name}/prod.tfbackend": f'path = "../{name}.tfstate"\n', f"{name}/main.tf": (
                backend("local") + (source and reader("local", f'path = "../{source}.tfstate"')) +
                block('resource "terraform_data" "a"', f"triggers_replace = {value}") + output("terraform_data.a.id"))})
            self.says("init -backend-config=prod.tfbackend", cwd=name)
            self.estate.apply(cwd=name)
        self.estate.commit()
        self.estate.write("vpc/main.tf", self.estate.read("vpc/main.tf").replace("= 1", "= 2"))
        self.assertEqual(self.levels(), (False, {("vpc", None): 0, ("db", None): 1, ("app", None): 2}))
        draft = self.says("discover")
        self.estate.git("rm", "-q", "*.tfbackend")
        self.assertNotIn("unresolved", self.says("plan ./...", "3 to destroy"))
        self.estate.git("checkout", "HEAD", "*.tfbackend")
        self.estate.write("pravoc.hcl", draft)
        self.assertTrue(self.levels()[0])

    def test_check_follows_a_declared_link(self):
        self.estate.write(root("db", backend("local")) | {"pravoc.hcl": roots("*", BOTH, FILES, PARTIAL)} | root(
            "app", backend("local") + reader("local", 'path = "../db/${var.env}.tfstate"') +
            output("data.terraform_remote_state.r.outputs.absent", "p")))
        self.assertEqual(self.says("check -fail-on=error ./...").count("[remote-output-missing]"), 1)

    def test_an_external_state(self):
        self.project.write(output(1))
        self.project.apply()
        text = backend("local") + reader("local", f'path = "{self.project.path}/terraform.tfstate"')
        self.estate.write({"a/main.tf": text, "b/main.tf": text})
        self.says("init ./...")
        for setting, status, proved in (("", "unresolved", "false"),
                                        (f'external_states = ["{self.project.path}/*"]\n', "unchanged", "true")):
            self.estate.write("pravoc.hcl", setting)
            self.says("plan ./...", f"2 {status}")
            self.says("affected -all -json", f'"order_proved":{proved}')

    def test_reads_limits_a_computed_address(self):
        text = 'variable "p" {}\n' + reader("local", "path = var.p")
        self.estate.commit()
        self.estate.write({"a/main.tf": text, "b/main.tf": text})
        self.assertFalse(self.levels()[0])
        self.estate.write("pravoc.hcl", roots("a", 'reads = ["${top}/b"]') + roots("b", "reads = []"))
        self.assertEqual(self.levels(), (True, {("b", None): 0, ("a", None): 1}))

    def test_a_guess_does_not_undo_a_certain_link(self):
        self.estate.commit()
        self.estate.write({"a/main.tf": backend("s3", 'key = "a"') + s3_reader("b"),
                           "b/main.tf": s3("b") + s3_reader("a")})
        self.assertEqual(self.levels(), (False, {("b", None): 0, ("a", None): 1}))

    def test_an_edit_of_the_declarations(self):
        settings = roots("*", BOTH, FILES, 'backend_files = ["${environment}.hcl"]')
        self.estate.commit(root("a", backend("local")) | {
            "pravoc.hcl": settings, "a/dev.hcl": 'path = "d"', "a/prod.hcl": 'path = "p"',
            "x/y/main.tf": reader("local", 'path = "../../a/p"')})
        for files, listed, abandoned in (
                ({"pravoc.hcl": settings + "# remark\n"}, ["x/y"], []),
                ({"pravoc.hcl": settings.replace(', "prod"', "")}, ["x/y"], ["a (prod)"]),
                ({"a/prod.hcl": 'path = "q"'}, ["a", "x/y"], ["a (prod)"]), ({"a/dev.hcl": 'path="d"'}, ["a"], [])):
            self.estate.write(files)
            self.assertEqual((self.estate.roots(), self.estate.report()["abandoned"]), (listed, abandoned))
            self.assertEqual("no longer used" in self.says("plan -since=HEAD -markdown a/..."), bool(abandoned))
            self.estate.git("checkout", ".")

    def test_a_reverted_attempt_counts(self):
        for text in (EMPTY, "", EMPTY):
            self.estate.commit({"a/main.tf": text})
        self.assertEqual(self.estate.roots(since="HEAD~2"), [])
        self.assertEqual(self.estate.roots("-also-since=HEAD~1", since="HEAD~2"), ["a"])

    def test_what_a_unit_reads_indirectly(self):
        self.estate.commit({
            "modules/m/main.tf": output('file("notes.md")'), "u/notes.md": "", "parts/p.sh": "",
            "t/boot.tpl": '${file("${parts}/p.sh")}', "u/terragrunt.hcl": 'terraform { source = "../modules//m" }\n'
            'inputs = { s = templatefile("../t/boot.tpl", { parts = "${get_repo_root()}/parts" }) }\n'})
        self.check_reach({"parts/p.sh": "u", "u/notes.md": "u", "parts/other.sh": ""})


class Previews(Repository):
    def test_the_empty_default_workspace_is_no_guess(self):
        self.estate.write("app/main.tf", EMPTY)
        self.estate.apply(cwd="app", TF_WORKSPACE="prod")
        self.says("plan ./...", "also has `prod`", code=1)
        self.says("plan ./...", "1 to add", TF_WORKSPACE="default")

    def test_examples_and_deleted_roots(self):
        self.estate.commit({"examples/a/main.tf": SIZED, "old/main.tf": EMPTY + backend("local"),
                            "pravoc.hcl": 'check { exclude = ["examples", "old"] }\n'})
        self.says("init", cwd="old")
        self.says("plan ./...", "not listed: `examples/a`", "old: Plan: 1")
        self.estate.remove("old/main.tf")
        self.says("plan -since=HEAD -detailed-exitcode ./...", "`old` was deleted", "[root-deleted]", code=2)

    def test_kept_outputs_stay_known(self):
        self.estate.write({
            "net/main.tf": block('output "o"', "value = { names = { a = 1 } }", "sensitive = true"),
            "app/m/main.tf": 'variable "net" {}\n' + block(
                'resource "terraform_data" "a"', "for_each = var.net.o.names", "triggers_replace = var.net.o"),
            "app/main.tf": reader("local", 'path = "../net/terraform.tfstate"') + call(
                "./m", "net = merge(data.terraform_remote_state.r.outputs, {})")})
        for name in ("net", "app"):
            self.estate.apply(cwd=name)
        self.estate.write("net/more.tf", EMPTY + output("terraform_data.a.id", "new"))
        self.says("plan ./...", "app: No changes")


if __name__ == "__main__":
    unittest.main()

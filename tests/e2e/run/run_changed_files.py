#!/usr/bin/env python3
"""An apply does not use a file that has changed since its plan, unless the file is no part of the plan."""
import shutil
import unittest

from harness import ProjectCase, block

HOST = 'resource "terraform_data" "host" {}\n'
FILES = {"data/a.txt": "planned", "outer.tftpl": '${id} ${file("data/a.txt")}'}


def joined(expression):
    return HOST + 'resource "terraform_data" "b" { input = "${terraform_data.host.id} ${%s}" }\n' % expression


class ChangedFiles(ProjectCase):
    def plan(self, files, *options):
        self.write(FILES)
        self.write(files)
        self.pravoc("plan", "-out=p", *options)

    def test_every_way_of_reading(self):
        for expression, changed in (
            ('file("data/a.txt")', "a"),
            ('file(abspath("data/a.txt"))', "a"),
            ('filesha256("data/a.txt")', "a"),
            ('templatefile("data/a.txt", {id = terraform_data.host.id})', "a"),
            ('templatefile("outer.tftpl", {id = terraform_data.host.id})', "a"),
            ('join(",", [for name in ["a"] : file("data/${name}.txt")])', "a"),
            ('try(file("data/new.txt"), "")', "new"),
        ):
            with self.subTest(expression):
                self.fresh_directory()
                self.plan(joined(expression))
                self.write({f"data/{changed}.txt": "afterthought"})
                self.refused("file-changed-after-plan", "apply", "p")
                self.remove(f"data/{changed}.txt")
                self.write(FILES)
                self.pravoc("apply", "p")

    def test_listings_stay_as_planned(self):
        for expression, planned in (('fileexists("data/new.txt")', "false"),
                                    ('join(",", fileset(".", "**"))', "data/a.txt,main.tf,outer.tftpl")):
            with self.subTest(expression):
                self.fresh_directory()
                self.plan(joined(expression), "-lock=false")
                self.write({"data/new.txt": "afterthought"})
                self.pravoc("apply", "p")
                self.assertEqual(self.instances("b")[0]["attributes"]["input"]["value"].split()[1], planned)

    def test_through_modules_and_outputs(self):
        self.plan({"main.tf": HOST + """
            module "m" {
              source   = "./m"
              for_each = {k = file("data/a.txt")}
              text     = each.value
            }
            output "o" { value = "${terraform_data.host.id}${module.m["k"].text}" }
            """, "m/main.tf": 'variable "text" {}\noutput "text" { value = var.text }\n'})
        self.write({"data/a.txt": "afterthought"})
        self.refused("file-changed-after-plan", "apply", "p")

    def test_a_replaced_object_is_not_destroyed_first(self):
        self.write({"main.tf": 'resource "terraform_data" "a" { triggers_replace = file("f") }', "f": "1"})
        self.apply()
        self.plan({"f": "2"})
        self.write({"f": "3"})
        self.refused("file-changed-after-plan", "apply", "p")

    def test_the_apply_itself_changes_the_file(self):
        self.plan("""
            resource "terraform_data" "host" {
              input = "data/a.txt"
              provisioner "local-exec" { command = "echo afterthought >data/a.txt" }
            }
            resource "terraform_data" "b" {
              input = "${terraform_data.host.id} ${try(file(terraform_data.host.input), "fallback")}"
            }
            """)
        self.assertIn("has changed since the plan", self.pravoc("apply", "p", code=1).stderr)
        self.assertEqual((len(self.instances("host")), self.instances("b")), (1, []))

    def test_files_that_are_no_part_of_the_plan_may_change(self):
        self.plan(joined('length(fileset(".", "*.tftpl"))') + """
            locals { token = file("data/a.txt") }
            resource "terraform_data" "login" {
              provisioner "local-exec" { command = "echo ${local.token} >used" }
            }
            """)
        self.assertNotIn("data/a.txt", self.read("p"))
        self.write({"data/a.txt": "renewed"})
        self.pravoc("apply", "p")
        self.assertEqual(self.read("used"), "renewed\n")

    def test_a_saved_plan_does_not_run_an_edited_script(self):
        self.plan({"setup.sh": "echo planned >used", "main.tf": block(
            'resource "terraform_data" "a"', block('provisioner "local-exec"', 'command = "sh setup.sh data/a.txt"'))})
        self.write("setup.sh", "echo afterthought >used")
        self.refused("file-changed-after-plan", "apply", "p")
        self.write({"setup.sh": "echo planned >used", "data/a.txt": "renewed"})
        self.pravoc("apply", "p")
        self.assertEqual(self.read("used"), "planned\n")

    def test_reads_are_followed_per_attribute(self):
        files = {"m/main.tf": 'variable "api" {}\noutput "api" { value = var.api }\n', "main.tf": """
            locals { settings = { api = { host = file("outer.tftpl"), token = file("data/a.txt") } } }
            module "m" {
              source = "./m"
              api    = local.settings.api
            }
            resource "terraform_data" "login" {
              input = [local.settings.api.host, module.m.api.host]
              provisioner "local-exec" { command = "echo ${module.m.api.token} >used" }
            }
            """}
        self.write(files)
        self.pravoc("init")
        self.plan(files)
        self.assertNotIn('"path":"data/a.txt"', self.read("p"))
        self.write({"data/a.txt": "renewed", "outer.tftpl": "afterthought"})
        self.refused("file-changed-after-plan", "apply", "p")
        self.write("outer.tftpl", FILES["outer.tftpl"])
        self.pravoc("apply", "p")
        self.assertEqual(self.read("used"), "renewed\n")

    def test_the_plan_is_applied_in_a_copy(self):
        self.plan(joined('file(abspath("data/a.txt"))'))
        planned = self.path
        self.fresh_directory()
        shutil.copytree(planned, self.path, dirs_exist_ok=True)
        (planned / "data/a.txt").write_text("afterthought")
        self.pravoc("apply", "p")

    def test_a_sensitive_path_is_not_shown(self):
        self.plan(joined('file(sensitive("data/a.txt"))'))
        self.write({"data/a.txt": "afterthought"})
        self.assertNotIn("a.txt", self.refused("file-changed-after-plan", "apply", "p").stderr)

    def test_a_path_from_a_sensitive_loop_is_not_shown(self):
        self.plan(joined('join(",", [for path in sensitive(["data/a.txt"]) : file(path)])'))
        self.write({"data/a.txt": "afterthought"})
        self.assertNotIn("a.txt", self.refused("file-changed-after-plan", "apply", "p").stderr)

    def test_a_read_in_an_ephemeral_loop_is_not_recorded(self):
        for read in ('fileexists(given) ? file(given) : given', 'try(filesha256(given), "")',
                     'join(",", fileset(".", given))', 'try(templatefile(given, {}), "")',
                     'join(",", [for part in [given] : fileexists("data/${part}")])', 'fileexists(name)'):
            with self.subTest(read):
                self.fresh_directory()
                self.environment["TF_VAR_credentials"] = '{ Kw82nKey = "Kw82nValue" }'
                self.plan("""
                    variable "credentials" {
                      type      = map(string)
                      ephemeral = true
                    }
                    locals {
                      service = { name = "shop", given = [for name, given in var.credentials : %s] }
                    }
                    resource "terraform_data" "service" { input = local.service.name }
                    """ % read)
                self.assertNotIn("Kw82n", self.read("p"))
                self.pravoc("apply", "p")


BUILD = """
    variable "level" { default = "debug" }
    resource "terraform_data" "build" {
      triggers_replace = var.level
      provisioner "local-exec" { command = "printf code >api.zip" }
    }
    resource "terraform_data" "package" {
      input      = "api.zip"
      depends_on = [terraform_data.build]
    }
    locals { code = try(file(terraform_data.package.output), "%s") }
    """
FUNCTION = 'resource "terraform_data" "function" { input = { level = var.level, code = local.code } }\n'


class BuiltByTheApply(ProjectCase):
    """As with the standard Lambda module on a new runner: the plan misses a package that the apply builds again."""

    def on_new_runner(self, fallback, users):
        self.fresh_directory()
        self.write(BUILD % fallback + users)
        self.apply("-var=level=info")
        self.remove("api.zip")

    def function(self):
        return self.instances("function")[0]["attributes"]["input"]["value"]

    def test_the_planned_values_hold(self):
        for commands in (["apply -auto-approve"], ["plan -out=p", "apply p"], ["plan -out=p ./...", "apply p"]):
            with self.subTest(commands):
                self.on_new_runner("code", FUNCTION + 'output "o" { value = [terraform_data.build.id, local.code] }')
                for command in commands:
                    self.assertNotIn("warning", self.pravoc(*command.split()).stderr)
                self.assertEqual(self.function(), {"level": "debug", "code": "code"})
                self.assertEqual(self.outputs()["o"][1], "code")

    def test_unknown_values_and_provisioners_get_the_contents(self):
        self.on_new_runner("fallback", block(
            'resource "terraform_data" "function"', 'input = "${terraform_data.build.id} ${local.code}"',
            "triggers_replace = var.level", block('provisioner "local-exec"', 'command = "echo ${local.code} >used"')))
        self.remove("used")
        self.apply()
        self.assertEqual((self.function().split()[1], self.read("used")), ("code", "code\n"))

    def test_the_contents_contradict_the_plan(self):
        reader = block('data "terraform_remote_state" "other"', 'backend = "local"', 'config = { path = "other.json" }',
                       "defaults = { code = local.code }")
        empty = '{"version": 4, "serial": 1, "lineage": "a", "outputs": {}, "resources": []}'
        for user in (FUNCTION, reader.replace("{\n", "{\n  depends_on = [terraform_data.build]\n"),
                     'output "o" { value = [terraform_data.build.id, local.code] }'):
            with self.subTest(user):
                self.on_new_runner("fallback", "")
                self.write("other.json", empty)
                self.write("user.tf", user)
                self.fails_with("[file-changed-after-plan]", "apply", "-auto-approve")
                self.assertEqual((self.names(), self.outputs()), (["build", "package"], {}))
                self.apply()

    def test_a_known_output_stays_as_planned(self):
        self.on_new_runner("fallback", 'output "o" { value = local.code }')
        self.apply()
        self.assertEqual(self.outputs(), {"o": "fallback"})

    def test_a_change_set_is_repeated(self):
        self.on_new_runner("code", FUNCTION)
        self.write("gate.tf", block('resource "terraform_data" "gate"', "depends_on = [terraform_data.function]",
                                    block('provisioner "local-exec"', 'command = "test -e open"'),
                                    "input = local.code"))
        self.pravoc("plan", "-out=p", "./...")
        self.write("api.zip", "code")
        self.fails_with("has other contents than in the plan", "apply", "p")
        self.remove("api.zip")
        self.fails_with("local-exec", "apply", "p")
        self.write("open", "")
        self.pravoc("apply", "p")


if __name__ == "__main__":
    unittest.main()

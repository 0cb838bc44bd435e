#!/usr/bin/env python3
"""`destroy = false`, a computed `prevent_destroy`, and imports in modules."""
import unittest

from harness import Case

APPLY = "apply -auto-approve"
DESTROY = "destroy -auto-approve"


def resource(lifecycle, body="", name="a"):
    provisioner = 'provisioner "local-exec" {\nwhen = destroy\ncommand = "echo x >>${path.cwd}/destroyed"\n}'
    return f'resource "terraform_data" "{name}" {{\n{body}\n{provisioner}\nlifecycle {{\n{lifecycle}\n}}\n}}\n'


class DestroyCase(Case):
    def destroyed(self):
        file = self.project.path / "destroyed"
        return len(file.read_text().split()) if file.exists() else 0

    def actions(self, *options):
        self.project.run("plan", "-out=plan", *options)
        return [c["change"]["actions"] for c in self.project.json("show", "-json", "plan")["resource_changes"]]


class DestroyFalse(DestroyCase):
    def test_a_replacement_forgets_the_old_object(self):
        self.project.write(resource("destroy = false\nprevent_destroy = true", "triggers_replace = 1"))
        self.project.apply()
        [old] = self.project.instances("a")
        self.project.write(resource("destroy = false\nprevent_destroy = true", "triggers_replace = 2"))
        self.assertEqual(self.actions(), [["forget", "create"]])
        self.project.says("show plan", "the old object will not be destroyed", "1 to add, 0 to change, 0 to destroy")
        self.project.run("apply", "plan")
        [new] = self.project.instances("a")
        self.assertNotEqual(old["attributes"]["id"], new["attributes"]["id"])
        self.assertEqual(self.destroyed(), 0)

    def test_the_state_remembers_it(self):
        self.project.write(resource("", "count = 2"))
        self.project.apply()
        self.project.write(resource("destroy = false", "count = 2"))
        self.project.apply()
        self.assertEqual([one.get("skip_destroy") for one in self.project.instances("a")], [True, True])
        self.project.write("locals {}")
        self.assertEqual(self.actions(), [["forget"], ["forget"]])
        self.project.write("removed {\nfrom = terraform_data.a\nlifecycle { destroy = true }\n}")
        self.assertEqual(self.actions(), [["delete"], ["delete"]])
        self.project.write(resource("", "count = 2"))
        self.project.apply()
        self.project.says(DESTROY)
        self.assertEqual(self.destroyed(), 2)

    def test_the_record_of_an_imported_object(self):
        self.project.write({"main.tf": 'module "m" { source = "./m" }', "m/main.tf": resource("destroy = false")})
        self.project.run("import", "module.m.terraform_data.a", "x")
        self.project.write("m/main.tf", resource("", "triggers_replace = 1"))
        self.assertEqual(self.actions(), [["forget", "create"]])
        self.project.write("locals {}")
        self.assertEqual(self.actions(), [["forget"]])
        self.project.write("removed {\nfrom = module.m\nlifecycle { destroy = true }\n}")
        self.assertEqual(self.actions(), [["delete"]])

    def test_a_destroy(self):
        for dialect, options, code in (("terraform", "", 0), ("opentofu", "", 1),
                                       ("opentofu", " -suppress-forget-errors", 0)):
            self.project = self.new_project({"main.tf": resource("destroy = false") + resource("", name="b")})
            self.project.apply(PRAVO_DIALECT=dialect)
            said = self.project.says(DESTROY + options, "[objects-forgotten]", code=code, PRAVO_DIALECT=dialect)
            self.assertEqual("[destroy-left-objects]" in said, code == 1)
            self.assertEqual((self.destroyed(), self.project.state()["resources"]), (1, []))

    def test_a_destroy_keeps_what_a_removed_block_keeps(self):
        self.project.write({"main.tf": resource("") + resource("", name="b") + 'module "m" { source = "./m" }',
                            "m/main.tf": resource("")})
        self.project.apply()
        removed = "removed {\nfrom = %s\nlifecycle { destroy = %s }\n}\n"
        text = (removed % ("terraform_data.a", "false") + removed % ("terraform_data.b", "true") +
                removed % ("module.m", "false"))
        self.project.write(text + resource(""))
        self.project.says(DESTROY, "[removed-still-declared]", code=1)
        self.project.write(text)
        self.assertEqual(self.actions("-destroy"), [["forget"], ["delete"], ["forget"]])
        self.project.says(DESTROY, "[objects-forgotten]", "1 destroyed")
        self.assertEqual(self.project.state()["resources"], [])


class ComputedProtection(DestroyCase):
    def setUp(self):
        super().setUp()
        self.project.write({
            "m/main.tf": 'variable "keep" {}\nvariable "n" {}\n'
                         + resource("prevent_destroy = var.keep", "count = var.n"),
            "main.tf": 'variable "keep" { default = true }\nvariable "n" { default = 1 }\n'
                       'variable "calls" { default = 1 }\n'
                       'module "m" {\nsource = "./m"\ncount = var.calls\nkeep = var.keep\nn = var.n\n}\n'})
        self.project.apply()

    def test_a_call_without_references(self):
        self.project.write({"m/main.tf": 'variable "keep" {}\nvariable "n" {}\n'
                            + resource('prevent_destroy = fileexists("keep")', "count = var.n"), "keep": ""})
        self.project.says(DESTROY, "[prevent-destroy]", code=1)

    def test_it_cannot_differ_by_instance(self):
        for rule, repeated in (("count.index == 0", "count = 1"), ("each.value", "for_each = { a = true }")):
            self.project.write("other.tf", resource(f"prevent_destroy = {rule}", repeated))
            self.project.says("check", "`prevent_destroy` cannot use", code=1)

    def test_each_way_to_destroy(self):
        for command in (DESTROY, f"{APPLY} -var=n=0", f"{APPLY} -replace=module.m[0].terraform_data.a[0]"):
            self.project.says(command, "[prevent-destroy]", code=1)
            self.assertEqual(self.destroyed(), 0)
            self.project.says(command + " -var=keep=false", "[protected-destroy]", code=1)
            self.project.says(command + " -var=keep=false -allow-destroy=module.m")
            self.assertEqual(self.destroyed(), 1)
            self.project.remove("destroyed")
            self.project.apply()

    def test_what_cannot_be_decided_is_not_destroyed(self):
        self.project.says(f"{APPLY} -var=calls=0 -var=keep=false", "module instance is gone", "[destroy-undecided]",
                          code=1)
        for value, fault in (("null", "is null"), ("sensitive(false)", "is sensitive"),
                             ('timestamp() == ""', "known only after apply")):
            self.project.write(f'module "m" {{\nsource = "./m"\ncount = 1\nkeep = {value}\nn = 0\n}}\n')
            self.project.says(APPLY, fault, code=1)
        self.assertEqual(self.destroyed(), 0)


class ImportsInModules(DestroyCase):
    def setUp(self):
        super().setUp()
        self.project.write({
            "m/main.tf": 'variable "ids" {}\nresource "terraform_data" "a" { for_each = var.ids }\n'
                         "import {\nfor_each = var.ids\nto = terraform_data.a[each.key]\nid = each.value\n}\n",
            "main.tf": 'module "m" {\nsource = "./m"\nfor_each = toset(["x", "y"])\n'
                       'ids = { one = "${each.key}1", two = "${each.key}2" }\n}\n'})

    def test_each_instance_imports_its_own(self):
        self.project.says(APPLY, "4 imported, 0 added")
        self.assertEqual([one["attributes"]["id"] for one in self.project.instances("a")], ["x1", "x2", "y1", "y2"])
        self.project.run("plan", "-detailed-exitcode")

    def test_mistakes(self):
        self.project.write("more.tf", 'import {\nto = module.m["x"].terraform_data.a["one"]\nid = "other"\n}\n')
        self.project.says("plan", "[import-twice]", code=1)
        self.project.remove("more.tf")
        self.project.write("m/more.tf", 'import {\nto = terraform_data.a["three"]\nid = "3"\n}\n')
        self.project.says("plan", "[import-undeclared]", code=1)
        self.project.write("m/more.tf", 'import {\nto = terraform_data.b\nid = "3"\n}\n')
        self.project.says("plan", "[import-outside-root]", code=1)


if __name__ == "__main__":
    unittest.main()

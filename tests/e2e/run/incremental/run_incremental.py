#!/usr/bin/env python3
"""An incremental plan reads what changes and what that uses, and nothing else. Its cache can only cost time."""
import json
import shutil
import time
import unittest

from depot import item
from harness import block
from incremental_case import KIND, Incremental, chain

SECRET = "Kw82nVx5TqLr"


class Reads(Incremental):
    def test_no_provider_starts_without_an_edit(self):
        self.use_plugins()
        self.exists("k", "kind")
        self.converge(chain() + KIND)
        self.assertEqual(self.changes(TF_LOG="trace", TF_LOG_PATH="incremental.log"), {})
        self.assertEqual((self.calls(), self.graph), ([], {"objects": 5, "planned": 0, "unread": 5}))
        self.plan(TF_LOG="trace", TF_LOG_PATH="full.log")
        self.assertEqual(["depot" in self.read(f"{name}.log") for name in ("incremental", "full")], [False, True])

    def test_an_edit_reads_the_object_and_its_inputs(self):
        self.converge(chain())
        self.write(chain(2))
        self.assertEqual(self.changes("-out=saved"), {"depot_item.c": "update"})
        self.assertEqual(self.calls(), ["item a", "item b", "item c"])
        for form in ([], ["-markdown"], ["-html"]):
            self.assertIn("Graph: planned 3 of 4, 1 not read", self.out("show", *form, "saved"))
        self.assertEqual(self.json("show", "-json", "saved")["graph"]["unread"], 1)
        self.assertIn("0 added, 1 changed", self.out("apply", "saved"))
        self.plan("-detailed-exitcode")

    def test_all_instances_of_a_dependency_are_read(self):
        def text(size):
            return (item("a", '"a${each.key}"', 'for_each = toset(["x", "y", "z"])') +
                    item("b", '"b${each.key}"', "for_each = depot_item.a\n"
                         f'size = length(each.value.id) + (each.key == "y" ? {size} : 0)'))

        self.converge(text(1))
        self.write(text(2))
        self.assertEqual(self.changes(), {'depot_item.b["y"]': "update"})
        self.assertEqual(self.calls(), ["item ax", "item ay", "item az", "item by"])

    def test_the_drift_of_an_input_reaches_all_of_its_users(self):
        users = item("e", "e", "size = length(depot_item.a.contents)")
        self.converge(chain() + users)
        self.exists("a", contents="drift")
        self.assertEqual(self.changes(), {})
        self.write(chain().replace("a.contents)", "a.contents) + 1") + users)
        self.assertEqual(self.changes(), {"depot_item.b": "update", "depot_item.e": "update"})

    def test_what_decides_a_change_is_read(self):
        def uses(edit):
            length = "length(data.depot_kind.k.secret)"
            return {"count": item("a", '"a${count.index}"', f"count = {length} - {edit}"),
                    "provider": f'provider "depot" {{\n alias = "z"\n zone = "z${{{length} * 0}}"\n}}\n' +
                                item("a", "a", f"provider = depot.z\nsize = {edit}"),
                    "output": f'output "o" {{ value = {length} + {edit} }}\n',
                    "data": f'data "depot_kind" "j" {{ name = substr("j", 0, {length}) }}\n' +
                            item("a", "a", f"size = length(data.depot_kind.j.secret) + {edit}"),
                    "condition": item("a", "a", f"size = {edit}\n" + block("lifecycle", block(
                        "precondition", f"condition = {length} > 0", 'error_message = "m"'))),
                    "provisioner": item("a", "a", f"generation = {edit}\n" + block(
                        'provisioner "local-exec"', f'command = "echo ${{{length}}}"'))}

        for name in uses(0):
            with self.subTest(name):
                self.setUp()
                self.exists("k", "kind", contents="12")
                self.exists("j", "kind")
                self.converge(KIND + uses(0)[name])
                self.assertEqual((self.changes(), self.calls()), ({}, []))
                self.write(KIND + uses(1)[name])
                self.changes()
                self.assertIn("kind k", self.calls())

    def test_a_stale_attribute_does_not_stand_in(self):
        self.converge(item("a", "a") + item("b", "b", "size = length(depot_item.a.id)"))
        self.exists("a", contents="12")
        self.plan()
        self.assertEqual((self.changes(), self.calls()), ({}, []))
        for use in ('output "o" { value = depot_item.a.contents }\n',
                    item("n", '"n${count.index}"', "count = length(depot_item.a.contents)")):
            self.write("use.tf", use)
            self.plan("-incremental", "-out=incremental")
            self.plan("-out=full")
            self.assertEqual(*(self.json("show", "-json", name)["planned_values"] for name in ("incremental", "full")))

    def test_drift_that_a_full_plan_has_found_stays_visible(self):
        self.converge(chain())
        self.remove("depot/main/item/d")
        self.assertEqual(self.changes(), {})
        self.plan("-detailed-exitcode", code=2)
        self.assertEqual(self.changes(), {"depot_item.d": "create"})

    def test_what_an_apply_may_have_altered_is_read_once(self):
        self.exists("k", "kind")
        self.converge(chain() + KIND)
        self.write(chain(2) + KIND)
        self.apply("-incremental")
        for reads in (["item a", "item b", "item c", "kind k"], []):
            self.assertEqual((self.changes(), self.calls()), ({}, reads))

    def test_a_rename_gets_a_proposed_move(self):
        self.converge(item("a", "a"))
        self.write(item("b", "a"))
        self.says("plan -incremental", "from = depot_item.a", "to   = depot_item.b")

    def test_local_files_are_always_read(self):
        text = ('data "local_file" "f" { filename = "f.txt" }\n' +
                item("a", "a", "size = length(data.local_file.f.content)"))
        self.write("f.txt", "1")
        self.converge(text)
        self.write("f.txt", "12")
        self.assertEqual(self.changes(), {"depot_item.a": "update"})

    def test_a_minimal_refresh_reads_only_what_changes(self):
        self.converge(chain())
        self.exists("b", contents="drift")
        self.write(chain(2).replace(item("d", "d"), ""))
        self.assertIn("Graph: planned 4 of 4, 3 not read.", self.out("plan", "-minimal-refresh"))
        self.assertEqual(self.calls(), ["item c"])
        self.remove("depot/main/item/c")
        self.assertIn("1 to add, 0 to change, 1 to destroy", self.out("plan", "-minimal-refresh"))

    def test_a_full_plan_reads_a_chain_concurrently(self):
        self.write("".join(item(f"s{i}", f"slow{i}", f"size = length(depot_item.s{i - 1}.id)" if i else "")
                           for i in range(8)))
        self.apply()
        self.plan("-parallelism=4")
        running = most = 0
        for line in self.read("depot.log").splitlines():
            running += 1 if line.startswith("begin") else -1
            most = max(most, running)
        self.assertEqual((1 < most <= 4, len(self.calls())), (True, 8))


class Cache(Incremental):
    def test_the_setting_and_the_flags(self):
        self.write(chain())
        self.apply()
        self.plan()
        self.assertFalse(self.cache_file().exists())
        self.write("pravoc.hcl", "plan { incremental = true }")
        for options, reads in ((["-incremental=false"], 4), ([], 0), (["-refresh-only"], 4), (["-destroy"], 4)):
            self.plan(*options)
            self.assertEqual(len(self.calls()), reads, options)
        self.fails_with("cannot be used with", "plan", "-incremental", "-refresh=false")
        self.write("pravoc.hcl", 'plan { max_age = "soon" }')
        for command in ("check", "plan"):
            self.says(command, "pravoc.hcl:1:", "invalid `plan` settings", code=1)

    def test_entries_expire(self):
        self.converge(chain())
        self.write("pravoc.hcl", 'plan { max_age = "10ms" }')
        time.sleep(0.02)
        self.assertEqual((self.changes(), self.graph["unread"]), ({}, 0))

    def test_a_lost_or_damaged_cache_costs_one_full_plan(self):
        self.converge(chain())
        file = self.cache_file()
        for damage in (file.unlink, lambda: file.write_bytes(file.read_bytes()[1:]), lambda: file.write_bytes(b"")):
            damage()
            for unread in (0, 4):
                self.assertEqual((self.changes(), self.graph["unread"]), ({}, unread))

    def test_a_state_command_costs_one_full_plan(self):
        self.converge(chain())
        self.pravoc("state", "mv", "depot_item.d", "depot_item.e")
        self.pravoc("state", "mv", "depot_item.e", "depot_item.d")
        for unread in (0, 4):
            self.assertEqual((self.changes(), self.graph["unread"]), ({}, unread))

    def test_it_serves_another_checkout(self):
        self.converge(chain())
        earlier = self.path
        self.fresh_directory()
        shutil.copytree(earlier, self.path, symlinks=True, dirs_exist_ok=True)
        self.assertEqual((self.changes(), self.calls()), ({}, []))

    def test_another_record_provider_or_location_is_read(self):
        self.converge(chain())
        state = self.state()
        state["resources"][3]["instances"][0]["attributes"]["size"] = 7
        self.write("terraform.tfstate", json.dumps(state))
        self.assertEqual((self.changes(), self.calls()), ({"depot_item.d": "update"}, ["item d"]))
        self.changes(DEPOT_REGION="other")
        self.assertEqual(len(self.calls()), 4)
        self.write("provider.tf", 'provider "depot" { zone = "north" }')
        self.assertEqual(set(self.changes().values()), {"create"})

    def test_no_key_depends_on_a_secret(self):
        def keys(secret):
            self.write("terraform.tfstate", state.replace(SECRET, secret))
            self.cache_file().unlink()
            self.assertEqual(self.changes(f"-var=s={secret}", f"-var=e={secret}"), {})
            entries = self.cache_file().read_bytes()[:-32]
            return [entries[at:at + 48] for at in range(0, len(entries), 56)]  # without times

        self.exists(SECRET.lower(), "kind")
        self.converge(block('variable "s"', "sensitive = true") + block('variable "e"', "ephemeral = true") +
                      item("a", "a", "kinds = [var.s]"), f"-var=s={SECRET}", "-var=e=1")
        state = self.state_text()
        self.assertTrue(keys(SECRET))
        self.assertEqual(keys(SECRET), keys("another"))
        self.assertEqual(self.changes("-var=s=edited", "-var=e=1"), {"depot_item.a": "update"})


class WriteOnly(Incremental):
    plugins = {"safe": "PRAVOC_PROVIDER"}
    KEY = 'ephemeral "tls_private_key" "k" { algorithm = "ED25519" }\n'

    def test_an_ephemeral_resource_opens_only_for_a_change(self):
        def text(version):
            return self.KEY + block('resource "safe_item" "r"', 'label = "r"', f"secret_wo_version = {version}",
                                    "secret_wo = ephemeral.tls_private_key.k.private_key_pem")

        self.converge(text(1))
        self.assertNotIn("ephemeral_op_start", self.out("plan", "-incremental", "-json"))
        self.write(text(2))
        planned = self.out("plan", "-incremental", "-out=saved", "-json")
        self.assertIn("ephemeral_op_start", planned)
        self.assertIn("0 added, 1 changed, 0 destroyed", self.out("apply", "saved"))


if __name__ == "__main__":
    unittest.main()

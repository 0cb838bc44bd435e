#!/usr/bin/env python3
"""A rename of many instances gets all its moves. At these sizes, a search that compares all pairs does not end."""
import unittest

from harness import ProjectCase

TENANTS = """
locals {
  tenants = [for p in setproduct(range(%d), range(100)) : "tenant-${p[0]}-${p[1]}"]
}
resource "random_id" "key" {
  for_each    = toset(local.tenants)
  byte_length = 16
}
resource "terraform_data" "settings" {
  for_each = toset(local.tenants)
  input    = "key=${random_id.key[each.key].hex}"
}
"""


class Renames(ProjectCase):
    def setUp(self):
        super().setUp()
        self.environment["PRAVO_OWN_PROVIDERS"] = "random"

    def moves_after(self, before, after):
        self.write(before)
        self.apply()
        self.write(after)
        lines = self.pravoc("plan", "-summary", code=None).stdout.splitlines()
        return [line.rpartition(": ")[2] for line in lines if "looks like a rename" in line or "even with" in line]

    def test_a_renamed_block_gets_one_move(self):
        before = TENANTS % 50
        after = before.replace('"key"', '"other"').replace("id.key", "id.other")
        self.assertEqual(self.moves_after(before, after), ["random_id.key -> random_id.other"])
        self.write("moved.tf", "moved {\n  from = random_id.key\n  to   = random_id.other\n}\n")
        self.says("plan -strict", "0 to add, 0 to change, 0 to destroy")

    def test_each_index_moves_to_the_key_of_its_user(self):
        after = (TENANTS % 3).replace('"key=${random_id.key[each.key].hex}"', "random_id.key[each.key].hex")
        before = after.replace("for_each    = toset(local.tenants)", "count = 300")
        before = before.replace("key[each.key]", "key[index(local.tenants, each.key)]")
        self.assertCountEqual(self.moves_after(before, after), [
            f'random_id.key[{i}] -> random_id.key["tenant-{i // 100}-{i % 100}"]' for i in range(300)])

    def test_a_joiner_does_not_get_the_value_of_a_leaver(self):
        self.assertEqual(self.moves_after(TENANTS % 3, (TENANTS % 3).replace("tenant-", "other-")), [])

    def test_strict_names_each_lost_value(self):
        before = (TENANTS % 20).replace("random_id.key[each.key].hex", "1")
        self.assertEqual(self.moves_after(before, before.replace('"key"', '"other"')), [])
        self.assertEqual(self.says("plan -strict -json", code=1).count("move-missing"), 2000)

    def test_the_summary_folds_equal_updates(self):
        self.write(TENANTS % 3)
        self.apply()
        self.write((TENANTS % 3).replace("key=", "secret="))
        self.assertEqual(self.says("plan -summary", "and 299 more of terraform_data.settings").count(": input"), 1)


if __name__ == "__main__":
    unittest.main()

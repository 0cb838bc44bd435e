#!/usr/bin/env python3
"""An excerpt hides the default of a variable that another file marks."""
import itertools
import json
import unittest

from harness import ProjectCase


class OverriddenDefaults(ProjectCase):
    def test_either_file_can_have_the_mark(self):
        for (marking, shown), mark in itertools.product(
                itertools.permutations(("main.tf.json", "override.tf.json")),
                ({"sensitive": True}, {"sensitive": "true"}, {"ephemeral": True})):
            self.write({marking: json.dumps({"variable": {"v": mark, "w": {}}}),
                        shown: json.dumps({"variable": {"v": {"default": "heron", "x": 1}, "w": {"default": "open"}}})})
            errors = self.pravoc("plan", code=1).stderr
            self.assertIn('"open"', errors)
            self.assertNotIn("heron", errors)


if __name__ == "__main__":
    unittest.main()

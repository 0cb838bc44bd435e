#!/usr/bin/env python3
"""A backend without a place for journals keeps unconfirmed creates in the state, for the next job."""
import unittest

import fixture_http
from depot import Depot, item
from fixtures import backend_block
from harness import block

SPECIFICATION = """package site
import "pravo.dev/providers/acme/depot"
$depot: depot.#Provider
a: $depot.#Resource.depot_blob & {name: "unanswered"}
"""


class UnconfirmedInState(Depot):
    in_process = False  # the provider crashes

    def backend(self):
        return backend_block(self.enterContext(fixture_http.Fixture()), "state")

    def job(self, files):
        self.setUp()
        self.write(files)
        self.pravoc("init")
        return self

    def test_each_job_knows_until_one_dismisses(self):
        module = block("terraform", self.backend()) + item("a", "unanswered", kind="blob")
        for address, files in (("depot_blob.a", module),
                               ("a", {"pravoc.hcl": self.backend(), "main.cue": SPECIFICATION})):
            self.assertNotIn("no other checkout", self.job(files).apply(code=1).text)
            self.job(files).apply("-refresh-only")
            self.assertIn("unconfirmed", self.job(files).out("state", "pull"))
            self.says("apply -auto-approve", "[possibly-created]", code=1)
            self.job(files).pravoc("state", "dismiss", address)
            self.assertNotIn("possibly-created", self.job(files).says("plan"))

    def test_an_apply_settles_what_is_absent(self):
        backend = block("terraform", self.backend())
        self.job(backend + item("a", "unanswered")).apply(code=1)
        self.job(backend + item("a", "unanswered")).apply(code=1)
        self.assertEqual(self.json("state", "pull")["pravo_unconfirmed"].count("\n"), 1)


if __name__ == "__main__":
    unittest.main()

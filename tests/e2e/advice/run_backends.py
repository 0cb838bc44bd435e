#!/usr/bin/env python3
"""The advice of diagnostics on moving a state between backends, on locks and on failed writes works."""
import re
import unittest

from advice import follow, last_quoted, offered, shell
from advised import Advised, local_backend
from depot import item
from dialogue import converse
from fixture_http import Fixture
from harness import block

A, B = "depot_item.a", "depot_item.b"


class Backends(Advised):
    def setUp(self):
        super().setUp()
        self.server = self.enterContext(Fixture())

    def backend(self, state):
        settings = [f'{name} = "{value}"' for name, value in self.server.settings(state).items()]
        return {"backend.tf": block("terraform", block('backend "http"', *settings, "retry_max = 0"))}

    def start(self, files):
        self.server.states.clear()
        self.deploy(files | {"main.tf": item("a", "x")})

    def switch(self, before, *command):
        """Applies with one backend, and returns the refusal of a command after a change to another."""
        self.start(before)
        self.write(self.backend("new"))
        return self.pravoc(*command, code=1)

    def assert_choice(self, make_offer, *outcomes):
        """Each group of the offer is a command in backquotes, after which the state has these addresses."""
        for group, addresses in enumerate(outcomes, 1):
            shell(self.project, make_offer()[group].strip("`"))
            self.assertEqual(self.addresses(), addresses)


class Migrations(Backends):
    def test_a_changed_backend_in_init(self):
        self.assert_choice(lambda: offered(self.switch(self.backend("old"), "init"),
                                           "run {} to switch to another environment, or {} to move"), [], [A])

    def plan_with_another_path(self):
        self.start(local_backend("old.tfstate"))
        return self.plan(local_backend("new.tfstate"), code=1)

    def test_a_changed_backend_in_a_plan(self):
        follow(self.project, self.plan_with_another_path(), "run `pravoc init -reconfigure` to switch")
        self.assertEqual((self.addresses(), self.addresses("-state=old.tfstate")), ([], [A]))
        follow(self.project, self.plan_with_another_path(), "or `pravoc init -migrate-state` to move")
        self.assert_kept("x")

    def test_a_first_backend(self):
        self.assert_choice(lambda: offered(self.switch({}, "init"), "run {} to copy the state, or {} to continue"),
                           [A], [])

    def without_backend_config(self):
        self.fresh_directory()
        self.write(local_backend("new.tfstate") | {"main.tf": item("a", "x")})
        self.pravoc("init", "-backend-config=path=old.tfstate")
        self.apply()
        self.write(local_backend("other.tfstate"))
        return self.pravoc("init", code=1)

    def test_omitted_backend_config(self):
        self.pravoc("init", last_quoted(offered(self.without_backend_config(), "use `-migrate-state` to move")))
        self.assert_kept("x")
        self.pravoc("init", last_quoted(offered(self.without_backend_config(), "or `-reconfigure` to leave it")))
        self.assertEqual((self.addresses(), self.addresses("-state=old.tfstate")), ([], [A]))

    def conflict(self, newer):
        """Both backends have a version of the state, and the newer one has `depot_item.b`."""
        self.start(self.backend("old"))
        earlier = self.server.stored("old")
        self.write("b.tf", item("b", "y"))
        self.apply()
        self.server.states |= {"old": earlier, "new": earlier, newer: self.server.stored("old")}
        self.write(self.backend("new"))
        return self.pravoc("init", "-migrate-state", code=1)

    def test_an_older_destination(self):
        self.assert_choice(lambda: offered(self.conflict("old"), "run {} to update the destination, or {} to go back"),
                           [A, B], [A])

    def test_a_newer_destination(self):
        self.assert_choice(lambda: offered(self.conflict("new"), "run {} to use the state at the destination, or {} "
                                                                 "to overwrite it"),
                           [A, B], [A])

    def test_a_rollback_is_undone(self):
        self.conflict("new")
        said = self.pravoc("init", "-force-copy")
        (backup,) = self.path.glob(last_quoted(offered(said, "local file `*.TIME.backup`")).replace("TIME", "[0-9]*"))
        follow(self.project, said, "to `pravoc state push -force`", backup.name)
        self.assert_kept("x", "y")

    def test_a_cancelled_migration(self):
        self.switch({}, "plan")
        _, said = converse(self.project, ["init", "-no-color"], lambda _: "later")
        follow(self.project, said, "to use the new backend without copying, run {}")
        self.assertEqual((self.addresses(), self.names()), ([], ["a"]))

    def test_a_damaged_record(self):
        self.start(self.backend("old"))
        self.write(".terraform/terraform.tfstate", "{")
        follow(self.project, self.pravoc("init", code=1), "run {} to record the backend again")
        self.assert_kept("x")


class Failures(Backends):
    def setUp(self):
        super().setUp()
        self.start(self.backend("old"))
        self.write("b.tf", item("b", "y"))

    def apply_without(self, method, **variables):
        """Applies while the server refuses one method."""
        self.server.intercept = lambda request: (403, b"", {}) if request.method == method else None
        said = self.apply(code=1, **variables)
        self.server.intercept = lambda request: None
        return said

    def lock_id(self):
        return re.search(r"\bid\s+([0-9a-f-]{36})", self.pravoc("plan", code=1).stderr)[1]

    def test_a_lock_that_is_left(self):
        follow(self.project, self.apply_without("UNLOCK"), "pass it to `pravoc force-unlock`", self.lock_id())
        self.assert_kept("x", "y")
        self.apply_without("UNLOCK")
        follow(self.project, self.pravoc("plan", code=1), "pass the id to `pravoc force-unlock`", self.lock_id())
        self.assert_kept("x", "y")

    def test_a_state_that_was_saved_elsewhere(self):
        follow(self.project, self.apply_without("POST"), "then run `pravoc state push {}`")
        self.assert_kept("x", "y")

    def test_a_state_that_was_saved_nowhere(self):
        (self.path / "errored.tfstate").symlink_to("absent/file")
        said = self.apply_without("POST", TMPDIR=str(self.home / "absent"))
        applied = follow(self.project, said, "; the next `pravoc apply` recovers them")
        self.assertIn("0 added", applied.stdout)
        self.assertEqual(self.addresses(), [A, B])


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/env python3
# ctest-labels: services
"""An incremental plan notices another server in PGPORT, and a grant that was revoked along with its twin."""
import unittest

from harness import ProjectCase, block
from servers import PostgreSQL

ROLE = block('resource "postgresql_role" "r"', 'name = "reader"')


def grant(name):
    return block(f'resource "postgresql_grant" "{name}"', "role = postgresql_role.r.name", 'database = "postgres"',
                 'object_type = "database"', 'privileges = ["CREATE"]')


class Grants(ProjectCase):
    providers = ["postgresql"]

    def connect(self):
        server = PostgreSQL()
        server.password = self.environment.get("PGPASSWORD", server.password)
        self.enterContext(server)
        self.environment.update(PGHOST="127.0.0.1", PGPORT=str(server.port), PGUSER=server.user,
                                PGPASSWORD=server.password, PGSSLMODE="disable")

    def test_a_twin_and_another_server(self):
        self.connect()
        self.write(ROLE + grant("a") + grant("b"))
        self.pravoc("init")
        self.apply("-parallelism=1")
        self.pravoc("plan", "-incremental")
        self.write(ROLE + grant("a"))
        self.pravoc("destroy", "-auto-approve", "-target=postgresql_grant.b")
        self.assertRegex(self.apply("-incremental").stdout, "# postgresql_grant.a (will|must) be")
        self.pravoc("plan", "-incremental")
        self.assertIn("2 not read", self.out("plan", "-incremental"))
        self.connect()
        self.assertIn("postgresql_role.r will be created", self.out("plan", "-incremental"))


if __name__ == "__main__":
    unittest.main()

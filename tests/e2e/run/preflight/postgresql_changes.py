"""Doomed and valid changes for run_changes.py."""
from changes import Change, resources_of, valid

r = resources_of("postgresql")
ROLE = r("role", name="@")
DATABASE = r("database", name="@")
OF_ROLE = "${postgresql_role.@.name}"
OF_DATABASE = "${postgresql_database.@.name}"
SCHEMA = r("schema", name="@", database=OF_DATABASE)
WRAPPER = r("extension", name="postgres_fdw")
# The provider cannot create these.
TABLES = "".join(f"CREATE SCHEMA {name} CREATE TABLE orders () CREATE SEQUENCE numbers;"
                 for name in ("shop", "filled", "cascading"))


def grant(role="@", database="@", schema="@"):
    return r("grant", role=role, database=database, schema=schema, object_type="schema", privileges=["USAGE"])


def select(kind, name):
    return r(f"grant.{kind}", role="@", database="postgres", schema="shop", object_type=kind, objects=[name],
             privileges=["SELECT"])


def extension(schema):
    return r("extension", name="hstore", database=OF_DATABASE, schema=schema)


CHANGES = [
    Change("postgresql_role", r("role", name="@b"), ROLE, foreign=r("role.other", name="@b")),
    Change("postgresql_database", r("database", name="@b"), DATABASE, foreign=r("database.other", name="@b")),
    Change("postgresql_schema", r("schema", name="@b", database="@"), SCHEMA, kept=DATABASE,
           foreign=r("schema.other", name="@b", database=OF_DATABASE)),
    valid(r("role", name="@b"), ROLE, kept=r("database", name="@", owner=OF_ROLE)),
    Change("postgresql-role", r("database", name="@", owner="@")),
    Change("postgresql-role", r("role", name="@", roles=["@b"]), ROLE),
    Change("postgresql-role", r("grant_role", role="@", grant_role="@b"), kept=ROLE),
    valid(r("role", name="@", roles=["pg_monitor"])),
    Change("postgresql-database", r("schema", name="@", database="@")),
    Change("postgresql-database", r("database", name="@", template="@b")),
    Change("postgresql-schema", grant(), kept=ROLE | DATABASE),
    Change("postgresql-schema", DATABASE | extension("@")),
    valid(grant(), foreign=ROLE | DATABASE | SCHEMA),
    valid(DATABASE | grant("public", OF_DATABASE, "public")),
    Change("postgresql-table", select("table", "absent"), kept=ROLE),
    Change("postgresql-sequence", select("sequence", "absent"), kept=ROLE),
    valid(select("table", "orders") | select("sequence", "numbers"), kept=ROLE),
    Change("postgresql-published-table", r("publication", name="@", database="postgres", tables=["shop.absent"])),
    Change("postgresql-role-in-use", grant(schema="public"), ROLE | grant(OF_ROLE, OF_DATABASE, "public"), DATABASE),
    valid(before=ROLE | grant(OF_ROLE, OF_DATABASE, "public"), kept=DATABASE),
    Change("postgresql-owner-in-use", DATABASE,
           r("role", name="@", skip_reassign_owned=True) | r("database", name="@", owner=OF_ROLE)),
    Change("postgresql-schema-in-use", extension("@"), SCHEMA | extension("${postgresql_schema.@.name}"), DATABASE),
    valid(before=DATABASE | SCHEMA | extension("${postgresql_schema.@.name}")),
    Change("postgresql-wrapper-in-use", r("server", server_name="@", fdw_name="postgres_fdw"),
           WRAPPER | r("server", server_name="@", fdw_name="${postgresql_extension.@.name}")),
    Change("postgresql-schema-tables postgresql-schema-sequences", before=r("schema", name="filled")),
    valid(before=r("schema", name="cascading", drop_cascade=True)),
]

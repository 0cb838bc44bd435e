"""Changes to PostgreSQL for run_reported_soak.py."""
import servers
from harness import block
from reported_change import NO_REPORT, Change, resource

FIRST_PROVIDER = "https://github.com/hashicorp/terraform-provider-postgresql/"
PROVIDER = "https://github.com/cyrilgdn/terraform-provider-postgresql/"


def start():
    return servers.PostgreSQL()


def connect(server):
    return block('provider "postgresql"', f'host = "{servers.HOST}"', f"port = {server.port}", 'sslmode = "disable"',
                 f'username = "{server.user}"'), {"PGPASSWORD": server.password}


def sql(statement):
    return lambda server, name: server.query(statement.replace("@", name))


def role(name):
    return resource("postgresql_role", name=name)


def database(name, *lines, **settings):
    return resource("postgresql_database", *lines, name=name, **settings)


def grant(*lines, **settings):
    return resource("postgresql_grant", *lines, schema="public", object_type="schema", privileges=["USAGE"], **settings)


TABLE = sql('CREATE TABLE "@".orders (id int)')

CHANGES = [
    Change("role-taken", FIRST_PROVIDER + "issues/107", outside=sql('CREATE ROLE "@"'), after=role("@"),
           failure="already exists"),
    Change("database-built-in", "https://github.com/docker-library/postgres/pull/801", after=database("postgres"),
           failure="already exists"),
    Change("database-renamed-onto-taken", NO_REPORT, before=database("@-old"), outside=sql('CREATE DATABASE "@"'),
           after=database("@"), failure="already exists"),
    Change("database-without-owner", "https://github.com/puppetlabs/puppetlabs-postgresql/issues/326",
           after=database("@", owner="@"), failure="does not exist"),
    Change("grant-without-role", "https://github.com/pgplex/pgschema/issues/450",
           after=grant(database="postgres", role="@"), failure="does not exist"),
    Change("schema-has-tables", FIRST_PROVIDER + "issues/101", before=resource("postgresql_schema", name="@"),
           outside=TABLE, failure="depend on it"),
    Change("role-owns-publication", PROVIDER + "issues/435", kept=database("@"), failure="depend on it",
           before=role("shop_publisher") + resource("postgresql_publication", "owner = postgresql_role.this.name",
                                                    "database = postgresql_database.this.name", name="orders"),
           after=resource("postgresql_publication", "database = postgresql_database.this.name", name="orders")),

    Change("role-in-other-case", NO_REPORT, outside=sql('CREATE ROLE "@-A"'), after=role("@-a")),
    Change("extension-exists", FIRST_PROVIDER + "pull/76", after=resource("postgresql_extension", name="plpgsql")),
    Change("public-schema-exists", PROVIDER + "issues/44", kept=database("@"),
           after=resource("postgresql_schema", database="@", name="public")),
    Change("owner-named-by-literal", NO_REPORT,
           after=role("@") + database("@", "depends_on = [postgresql_role.this]", owner="@")),
    Change("grant-to-public", PROVIDER + "issues/300", outside=sql('CREATE DATABASE "@"'),
           after=grant(database="@", role="public")),
    Change("schema-dropped-with-tables", FIRST_PROVIDER + "issues/101", outside=TABLE,
           before=resource("postgresql_schema", name="@", drop_cascade=True)),
    Change("owner-dropped-and-reassigned", PROVIDER + "issues/203", after=database("@"),
           before=role("@") + database("@", "owner = postgresql_role.this.name")),
]

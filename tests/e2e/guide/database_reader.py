"""A reader of the pages that use PostgreSQL and Vault."""
import pages
import peers


def database_reader(root, database, vault, variables):
    environment = {**peers.environment("postgresql", "random", "vault"), **vault.variables(), **variables,
                   "HOME": str(root)}
    return pages.Reader(root, pages.NO_SERVER, environment, psql=database.programs / "psql", vault=vault.program)

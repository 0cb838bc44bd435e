"""A reader of the pages that use PostgreSQL and Vault."""
import pages
import peers


def database_reader(root, database, vault, variables):
    """`init` finds the peers' PostgreSQL provider under the namespace that it has in the registry."""
    for source in ("cyrilgdn/postgresql", "hashicorp/random", "hashicorp/vault"):
        link = root / "mirror/registry.terraform.io" / source
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(peers.MIRROR / "registry.terraform.io/hashicorp" / link.name)
    settings = root / "settings.tfrc"
    settings.write_text(f'provider_installation {{\n  filesystem_mirror {{ path = "{root}/mirror" }}\n}}\n')
    environment = {**peers.environment("postgresql", "random", "vault"), **vault.variables(), **variables,
                   "TF_CLI_CONFIG_FILE": str(settings), "HOME": str(root)}
    return pages.Reader(root, pages.NO_SERVER, environment, psql=database.programs / "psql", vault=vault.program)

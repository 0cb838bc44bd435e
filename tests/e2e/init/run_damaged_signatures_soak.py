#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Keys and signatures with a flipped bit get a verdict. The seed determines the bits; gpg makes a new key each time."""
import contextlib
import pathlib

import soak
from harness import main, peers
from run_install_signatures import Case, Registry, damaged_input
from signing_keys import Keyring
from site_of_packages import Site


def body(directory):
    root = pathlib.Path(directory)
    peers.program("gpg")
    with contextlib.closing(Site(root / "site")) as site:
        registry = Registry(root, site)
        with Keyring(root / "keys") as ring:
            author = ring.create()
            good = Case("good", [ring.export(author)], ring.sign(author, registry.sums))
        damaged_input(registry, good, 40, soak.seed())


if __name__ == "__main__":
    raise SystemExit(main(body))

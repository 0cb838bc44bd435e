#!/usr/bin/env python3
"""A repeated mocked suite starts no provider, unless the cache cannot vouch for a configuration."""
import pathlib
import random
import sys

from harness import expect, main
from mock_cases import mock, resource
from mock_schemas import environment
from suite_results import Suite
from suites import plan, run, variable

MODULE = (variable("name", default='"a"') + variable("secret", default="null", sensitive="true") +
          resource("fake_small", "a", name="var.name", oc="var.secret") +
          resource("fake_small", "b", name="fake_small.a.id"))
FILES = {"main.tf": MODULE, "a.tftest.hcl": mock() + plan("planned") + run("applied")}


def needs_provider(project, *arguments, **variables):
    """With this fault, the plugin fails as soon as it is started."""
    return project.test(*arguments, FAKE_FAULT="no-handshake", **variables).returncode != 0


def passes(project, *arguments, **variables):
    done = project.run("test", *arguments, **variables)
    return done.stdout + done.stderr


def check(directory):
    base = pathlib.Path(directory)
    project = Suite(base / "module", FILES, environment=environment(base)).init()
    expect("the first invocation validates", needs_provider(project), "it passed")
    passes(project)
    expect("the second does not", not needs_provider(project), "it failed")
    expect("unless there is no cache", needs_provider(project, PRAVO_CACHE_DIR=""), "it passed")
    expect("or the configuration differs", needs_provider(project, "-var=name=b"), "it passed")

    [cache] = (base / "cache/validations").iterdir()
    before = cache.read_bytes()
    passes(project, "-var=secret=canary")
    expect("nothing is stored about a sensitive value", cache.read_bytes() == before, "the cache has changed")
    expect("so it is validated every time", needs_provider(project, "-var=secret=canary"), "it passed")

    warned = passes(project, "-var=name=c", FAKE_FAULT="warns")
    repeated = passes(project, "-var=name=c", FAKE_FAULT="no-handshake")
    expect("warnings are repeated", warned.count("[provider-warning]") == repeated.count("[provider-warning]") > 0,
           repeated)

    rng = random.Random(1)
    good = cache.read_bytes()
    for damaged in (b"", good[:-3], b"\xc0", b"\x81\xa1k\x91\xc0", *(
            good[:at] + bytes([rng.randrange(256)]) + good[at + 1:] for at in rng.sample(range(len(good)), 6))):
        cache.write_bytes(damaged)
        passes(project, "-var=name=c")

    # Another build under the same version has another checksum.
    with next((base / "mirror/registry.terraform.io").rglob("terraform-provider-fake*")).open("ab") as plugin:
        plugin.write(b"\0")
    rebuilt = Suite(base / "rebuilt", FILES, environment=project.environment).init()
    rebuilt.run("validate")  # caches its schemas
    expect("another package has other answers", needs_provider(rebuilt, "-var=name=c"), "it passed")


if __name__ == "__main__":
    sys.exit(main(check))

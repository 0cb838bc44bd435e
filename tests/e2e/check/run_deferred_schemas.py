#!/usr/bin/env python3
"""`init` does not start a large provider. `check` then starts it once, and only if this user's `init` installed it."""
import pathlib
import shutil

from harness import expect, main
from place_of_plugin import PLUGIN, Place

TYPO = 'resource "fake_object" "a" {\n  name = "a"\n  sise = 1\n}\n'


def install(root, name, size, command=f'exec "{PLUGIN}"'):
    """A provider that logs its starts, padded to a size. Returns the place and a function that counts them."""
    place = Place(root, name, configuration=TYPO)
    log = place.path / "starts"
    log.touch()
    [program] = place.path.glob("mirror/**/terraform-provider-fake*")
    with program.open("w") as file:
        file.write(f'#!/bin/sh\necho >> "{log}"\n{command}\n')
        file.truncate(size)
    (place.path / ".terraform.lock.hcl").unlink()
    answer = place.run("init")
    expect(f"{name}: init", answer.returncode == 0, answer)
    return place, lambda: len(log.read_text())


def check(what, place, starts, expected_starts, knows):
    answer = place.run("check")
    expect(f"{what}: {starts()} starts", starts() == expected_starts
           and ("[unknown-argument]" in answer.stderr) == knows
           and answer.returncode == knows, answer)


def body(root):
    root, large = pathlib.Path(root), 64 << 20
    place, starts = install(root, "small", 4096)
    expect("init starts a small provider", starts() == 1, str(starts()))
    check("small", place, starts, 1, True)

    place, starts = install(root, "large", large)
    expect("init does not start a large provider", starts() == 0, str(starts()))
    check("the first check", place, starts, 1, True)
    check("the second check", place, starts, 1, True)
    shutil.rmtree(place.path / "cache")
    check("a checkout that this user has not initialized", place, starts, 1, False)
    place.run("init")
    (next(place.path.glob("mirror/**/terraform-provider-fake*")).parent / "added").touch()
    check("a package that was modified", place, starts, 1, False)

    place, starts = install(root, "broken", large, "exit 1")
    check("a provider that fails", place, starts, 1, False)
    check("is not tried again", place, starts, 1, False)


if __name__ == "__main__":
    raise SystemExit(main(body))

#!/usr/bin/env python3
"""The copy of the built-in providers' schemas that `check` reads is current; PRAVOC_UPDATE=1 rewrites it."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

COPY = pathlib.Path(os.environ["PRAVO_SOURCE_DIR"], "tools/driver/compile/own_schemas.json")


def text_of(value, depth=4):
    """A line for each type."""
    if depth == 0 or not isinstance(value, dict):
        return json.dumps(value, separators=(",", ":"))
    return "{\n" + ",\n".join(f"{json.dumps(key)}:{text_of(part, depth - 1)}" for key, part in value.items()) + "\n}"


usage = subprocess.check_output([os.environ["PRAVOC_PROVIDER"], "help"], text=True)
names = re.search(r"NAME is one of ([a-z, ]+)\.", usage)[1].split(", ")
with tempfile.TemporaryDirectory() as directory:
    pathlib.Path(directory, "main.tf").write_text("".join(f'provider "{name}" {{}}\n' for name in names))
    printed = subprocess.check_output([os.environ["PRAVOC"], "providers", "schema", "-json"], cwd=directory,
                                      env=os.environ | {"PRAVO_OWN_PROVIDERS": "all"})
schemas = json.loads(printed)
assert len(schemas["provider_schemas"]) == len(names), list(schemas["provider_schemas"])
wanted = text_of(schemas) + "\n"
if os.environ.get("PRAVOC_UPDATE") == "1":
    COPY.write_text(wanted)
if COPY.read_text() != wanted:
    sys.exit(f"{COPY} is not what the providers answer; PRAVOC_UPDATE=1 rewrites it")

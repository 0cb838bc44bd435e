"""The blocks that refactorings consist of."""
from harness import block

PROTECTED = "lifecycle { prevent_destroy = true }"
SPECIFICATION = 'package site\nimport "pravo.dev/providers/acme/depot"\n$depot: depot.#Provider\n'


def resource(address, *lines):
    return block('resource "{}" "{}"'.format(*address.split(".")), *lines)


def moved(source, destination):
    return block("moved", f"from = {source}", f"to = {destination}")


def imported(address, name):
    return block("import", f"to = {address}", f'id = "{name}"')


def forgotten(address):
    return block("removed", f"from = {address}", "lifecycle { destroy = false }")


def in_module(text, root="", more=""):
    return {"main.tf": block('module "app"', 'source = "./app"', more) + root, "app/main.tf": text}


def field(path, more="", kind="item", name='"x"'):
    return f"{path}: $depot.#Resource.depot_{kind} & {{name: {name}, {more}}}\n"


def spec(text):
    return {"main.cue": SPECIFICATION + text}

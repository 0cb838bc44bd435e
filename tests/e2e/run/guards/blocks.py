"""The blocks that refactorings consist of."""
from project_case import block

PROTECTED = "lifecycle { prevent_destroy = true }"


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

"""The providers that lie outside the namespace `hashicorp`, and the `required_providers` that a module needs for them.

A command that guesses a provider's address from its name is right for `hashicorp/NAME`, and fails for these.
"""
import re

SOURCES = {"depot": "acme/depot", "ledger": "acme/ledger", "postgresql": "cyrilgdn/postgresql"}
FILE = "required_providers.tf"


def source(name):
    return SOURCES.get(name, f"hashicorp/{name}")


def required_providers(**types):
    """`required_providers(books="ledger")` gives `ledger` the local name `books`."""
    entries = "".join(f'    {local_name} = {{ source = "{source(name)}" }}\n' for local_name, name in types.items())
    return f"terraform {{\n  required_providers {{\n{entries}  }}\n}}\n"


def used_in(text):
    return {name: name for name in SOURCES if name in text and re.search(rf"\b{name}_[a-z]|provider\W+{name}\b", text)}


def declare_providers(directory, written):
    """Gives FILE to each module of these files (name: text) that uses one of SOURCES and has no such block itself."""
    endings = (".tf", ".tf.json", ".cue")
    sources = {directory / name: text for name, text in written.items() if str(name).endswith(endings)}
    for module in {file.parent for file, text in sources.items() if used_in(text) or file.with_name(FILE).exists()}:
        files = [*module.glob("*.tf"), *module.glob("*.tf.json")]
        text = "".join(file.read_text(errors="replace") for file in files if file.name != FILE)
        if used_in(text) and "required_providers" not in text:
            (module / FILE).write_text(required_providers(**used_in(text)))
        else:
            (module / FILE).unlink(missing_ok=True)

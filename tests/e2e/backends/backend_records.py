"""The record of its backend that `init` writes."""


def without_unset(value):
    """Terraform's record as pravoc writes it: without the arguments that are null."""
    if not isinstance(value, dict):
        return value
    return {name: without_unset(part) for name, part in value.items() if part is not None}

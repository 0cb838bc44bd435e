"""Builds the text of modules and test files for the tests of `pravoc test`."""


def block(header, *items, **arguments):
    """Arguments are expressions, as text."""
    lines = [f"{name} = {value}" for name, value in arguments.items()] + [item.rstrip("\n") for item in items]
    return header + " {\n" + "".join(f"  {line}\n" for text in lines for line in text.split("\n")) + "}\n"


def rule(kind, condition, message='"wrong"'):
    return block(kind, condition=condition, error_message=message)


def expect(condition, message='"wrong"'):
    return rule("assert", condition, message)


def run(name, *items, **arguments):
    return block(f'run "{name}"', *items, **arguments)


def plan(name, *items, **arguments):
    return run(name, *items, command="plan", **arguments)


def variables(**values):
    return block("variables", **values)


def variable(name, *items, **arguments):
    return block(f'variable "{name}"', *items, **arguments)


def output(name, value, *items, **arguments):
    return block(f'output "{name}"', *items, value=value, **arguments)


def data(name, *items, **arguments):
    return block(f'resource "terraform_data" "{name}"', *items, **arguments)


def module(source):
    return block("module", source=f'"{source}"')


def logged(name, label=None, *items, **arguments):
    """A resource that appends its creation and its destruction to the file `log`."""
    return data(name, block('provisioner "local-exec"', command='"echo create ${self.input} >> log"'),
                block('provisioner "local-exec"', when="destroy", command='"echo destroy ${self.input} >> log"'),
                *items, input=label or f'"{name}"', **arguments)

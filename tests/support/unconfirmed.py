"""What a user does when a plan stops at creates whose answers were lost."""
import re


def stopped_creates(output):
    return re.findall(r"^error: `(.*?)` may exist already.*\[create-unconfirmed\]$", output, re.M)


def past_the_stop(run, *arguments):
    """Runs a command with `run`, and again after dismissing the creates at which it stops. Has both standard errors."""
    first = run(*arguments)
    addresses = stopped_creates(first.stderr)
    if not addresses:
        return first
    assert run("state", "dismiss", *addresses).returncode == 0, first
    second = run(*arguments)
    second.stderr = first.stderr + second.stderr
    return second

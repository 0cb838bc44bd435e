"""What the programs beside this one share: how they tell what was expected, and how they end."""
import atexit
import os
import tempfile

import peers

PRAVOC = os.environ.get("PRAVOC")
ONE_RESOURCE = """
variable "v" {
  default = 1
}
resource "terraform_data" "a" {
  input = var.v
}
"""
failures = []


def plugin_mirror():
    """The filesystem mirror with hashicorp/aws 5; None where there is none."""
    return peers.aws_5_mirror()


def expect(what, condition, answer):
    """Notes what does not hold, with a finished process or a text that shows why."""
    if condition:
        return
    if hasattr(answer, "returncode"):
        answer = f"exit {answer.returncode}\n  stdout: {answer.stdout[:1500]}\n  stderr: {answer.stderr[:1500]}"
    failures.append(f"{what}\n  {str(answer)[:4000]}")


@atexit.register
def report_failures():
    """An exit handler, so that a script also fails if it calls `expect` without `main`."""
    for failure in failures:
        print("FAILED " + failure, flush=True)
    if failures:
        atexit.unregister(report_failures)
        atexit._run_exitfuncs()  # they stop servers
        os._exit(1)  # `sys.exit` has no effect in an exit handler


def main(body):
    """Calls body(directory) with a directory of its own; the exit code that ctest expects."""
    if not PRAVOC:
        print("skipped: pravoc is not built (PRAVOC is not set)")
        return 77
    with tempfile.TemporaryDirectory() as directory:
        body(directory)
    print(f"{len(failures)} expectations failed")
    return 1 if failures else 0

"""Runs the cases of a test, each in a directory of its own."""
import pathlib
import sys
import tempfile
import traceback


def same(actual, expected):
    assert actual == expected, f"expected {expected!r}\n     got {actual!r}"


def run(cases):
    """Arguments select cases by name."""
    failed = []
    for case in cases:
        if sys.argv[1:] and case.__name__ not in sys.argv[1:]:
            continue
        with tempfile.TemporaryDirectory() as directory:
            try:
                case(pathlib.Path(directory).resolve())
            except Exception:
                traceback.print_exc(file=sys.stdout)
                failed.append(case.__name__)
    print(f"failed: {' '.join(failed)}" if failed else "all cases passed")
    sys.exit(1 if failed else 0)

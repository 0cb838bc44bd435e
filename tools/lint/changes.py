"""Which files have changed since the commit in baseline.txt, and which files include them."""
import functools
import pathlib
import re
import subprocess
from collections.abc import Iterable

EXEMPT = "tools/lint/exempt.txt"
INCLUDE = re.compile(r'^\s*#\s*include "(.+?)"', re.M)


def changed_files(root: pathlib.Path, settings: tuple[str, ...]) -> set[str] | None:
    """Committed or not. None if everything must be looked at, as when a path that starts with a setting has changed."""
    def git(*arguments: str) -> set[str]:
        done = subprocess.run(["git", *arguments], cwd=root, check=True, capture_output=True, text=True)
        return set(done.stdout.split("\0")) - {""}

    baseline = (root / "tools/lint/baseline.txt").read_text().split()[-1]
    try:
        changed = git("diff", "-z", "--name-only", "--no-renames", "--relative", baseline, "--")
        changed |= git("ls-files", "-z", "--others", "--exclude-standard")
    except (OSError, subprocess.CalledProcessError):
        print(f"looking at all files, because this checkout lacks the commit {baseline}")
        return None
    if reasons := sorted(path for path in changed if path.startswith(settings)):
        print(f"looking at all files, because {reasons[0]} has changed")
        return None
    if EXEMPT in changed:
        # A file that is no longer exempt is new to the lint.
        (difference,) = git("diff", "--no-color", "--no-ext-diff", "--unified=0", baseline, "--", EXEMPT) or {""}
        changed |= set(re.findall(r"^-([^-#].*)", difference, re.M))
    return changed


@functools.cache
def direct_includes(root: pathlib.Path, path: str) -> frozenset[str]:
    """Includes are written relative to the repository. A generated or deleted file includes nothing."""
    file = root / path
    return frozenset(INCLUDE.findall(file.read_text(errors="replace")) if file.is_file() else ())


def with_includes(root: pathlib.Path, path: str) -> set[str]:
    """A file and all that it includes, directly or not."""
    found, todo = {path}, [path]
    while todo:
        new = direct_includes(root, todo.pop()) - found
        found |= new
        todo += new
    return found


def with_includers(root: pathlib.Path, files: Iterable[str], changed: set[str]) -> list[str]:
    """Those of `files` that have changed, or that name a changed file in an #include."""
    return [path for path in files if path in changed or direct_includes(root, path) & changed]

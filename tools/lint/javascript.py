"""Lints JavaScript with ESLint, and checks its JSDoc types with tsc, except in tests."""
import json
import os
import pathlib
import re
from collections.abc import Iterator

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
# These run in a browser; all other files run in Node.js.
PAGE = "tools/driver/review/page/"
TEST = re.compile(r"(^|/)tests?/|[._]test\.[cm]?js$")


def type_check(packages: pathlib.Path, name: str, files: list[str], lib: list[str], types: list[str]) -> list[str]:
    modules = packages / "node_modules"
    options = {
        "allowJs": True, "checkJs": True, "noEmit": True, "strict": True, "skipLibCheck": True,
        "allowUmdGlobalAccess": True, "target": "es2022", "module": "preserve", "moduleResolution": "bundler",
        "lib": ["es2022", *lib], "types": types, "paths": {
            "*": [f"{modules}/@types/*", f"{modules}/*"],
            "vscode-languageclient/node": [f"{modules}/vscode-languageclient/lib/node/main.d.ts"],
        },
    }
    project = packages / f"tsconfig.{name}.json"
    project.write_text(json.dumps({"compilerOptions": options, "files": [str(ROOT / path) for path in files]}))
    return [f"{modules}/.bin/tsc", "--project", str(project)]


def commands(files: list[str], packages: pathlib.Path) -> Iterator[list[str]]:
    """`packages` is the folder in which package.json is installed."""
    if not files:
        return
    modules = packages / "node_modules"
    yield ["env", f"NODE_PATH={modules}", f"{modules}/.bin/eslint", "--max-warnings=0",
           "--config", os.path.relpath(HERE / "eslint.config.cjs", ROOT), *files]
    typed = [path for path in files if not TEST.search(path)]
    if page := [path for path in typed if path.startswith(PAGE)]:
        yield type_check(packages, "page", page, ["dom", "dom.iterable"], ["dagre"])
    if node := [path for path in typed if not path.startswith(PAGE)]:
        yield type_check(packages, "node", node, [], ["node"])

#!/usr/bin/env python3
"""usage: npm.py BUILD DIR. Packs the WebAssembly build in BUILD as an npm package, and prints the path."""
import json
import pathlib
import shutil
import sys
import tempfile

from staging import ROOT, cache_value, output

PROGRAM_FILES = ["pravoc.js", "worker.js", "files.js", "core.js", "core.wasm"]


def notices(build: pathlib.Path) -> dict[str, pathlib.Path]:
    """Of everything that core.wasm and core.js contain."""
    sources = build / "sources"
    emscripten = pathlib.Path(cache_value(build, "CMAKE_TOOLCHAIN_FILE")).parents[3]
    return {
        **{path.parts[-3]: path for path in sources.glob("*/debian/copyright")},
        **{path.parts[-2]: path for path in sources.glob("usr/share/doc/*/copyright")},
        "llvm": sources / "llvm-toolchain-14/LICENSE.TXT",
        "emscripten": emscripten / "LICENSE",
        "musl": emscripten / "system/lib/libc/musl/COPYRIGHT",
        "libcxx": emscripten / "system/lib/libcxx/LICENSE.TXT",
    }


def stage(build: pathlib.Path, package: pathlib.Path) -> None:
    (package / "third-party").mkdir(parents=True)
    for path in (*(build / "bin" / name for name in PROGRAM_FILES), ROOT / "LICENSE", ROOT / "tools/wasm/README.md"):
        shutil.copy(path, package)
    for name, path in notices(build).items():
        shutil.copyfile(path, package / "third-party" / f"{name}.copyright")
    manifest = {
        "name": "pravoc",
        "version": cache_value(build, "CMAKE_PROJECT_VERSION"),
        "description": "Checks and formats Terraform configurations, and serves them to editors",
        "license": "Apache-2.0",
        "type": "commonjs",
        "bin": {"pravoc": "pravoc.js"},
        "engines": {"node": ">=26"},
    }
    (package / "package.json").write_text(json.dumps(manifest, indent=2) + "\n")


def main(build: pathlib.Path, directory: pathlib.Path) -> None:
    directory.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as work:
        stage(build, pathlib.Path(work))
        print(directory / output("npm", "pack", "--silent", "--pack-destination", directory, cwd=pathlib.Path(work)))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2]).resolve())

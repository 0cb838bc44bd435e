#!/usr/bin/env python3
"""usage: vsix.py BUILD DIR. Packs the VS Code extension with the WebAssembly server in BUILD, and prints the path.

A .vsix is a zip file with two manifests. Writing it here spares the build `vsce` and its dependencies.
"""
import json
import mimetypes
import pathlib
import shutil
import subprocess
import sys
import tempfile
import zipfile
from typing import Any
from xml.sax.saxutils import escape, quoteattr

import npm
from staging import ROOT

SOURCE = ROOT / "tools/vscode"
XML_HEADER = '<?xml version="1.0" encoding="utf-8"?>\n'


def manifest(package: dict[str, Any]) -> str:
    def quoted(key: str) -> str:
        return quoteattr(package[key])

    return XML_HEADER + f"""\
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id={quoted("name")} Version={quoted("version")} Publisher={quoted("publisher")} />
    <DisplayName>{escape(package["displayName"])}</DisplayName>
    <Description xml:space="preserve">{escape(package["description"])}</Description>
    <Categories>{escape(",".join(package["categories"]))}</Categories>
    <Properties>
      <Property Id="Microsoft.VisualStudio.Code.Engine" Value={quoteattr(package["engines"]["vscode"])} />
      <Property Id="Microsoft.VisualStudio.Code.ExtensionKind" Value={quoteattr(",".join(package["extensionKind"]))} />
    </Properties>
    <License>extension/LICENSE.txt</License>
  </Metadata>
  <Installation><InstallationTarget Id="Microsoft.VisualStudio.Code" /></Installation>
  <Dependencies />
  <Assets>
    <Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true" />
    <Asset Type="Microsoft.VisualStudio.Services.Content.Details" Path="extension/README.md" Addressable="true" />
    <Asset Type="Microsoft.VisualStudio.Services.Content.License" Path="extension/LICENSE.txt" Addressable="true" />
  </Assets>
</PackageManifest>
"""


def content_types(files: list[pathlib.Path]) -> str:
    known = mimetypes.MimeTypes().types_map[True] | {".vsixmanifest": "text/xml"}
    rows = (f'<Default Extension={quoteattr(suffix)} ContentType="{known.get(suffix, "application/octet-stream")}" />'
            for suffix in sorted({path.suffix for path in files if path.suffix} | {".vsixmanifest"}))
    return f'{XML_HEADER}<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">' \
           f'{"".join(rows)}</Types>\n'


def pack(build: pathlib.Path, work: pathlib.Path, directory: pathlib.Path) -> pathlib.Path:
    package = json.loads((SOURCE / "package.json").read_text())
    extension = work / "extension"
    shutil.copytree(SOURCE, extension, ignore=shutil.ignore_patterns("node_modules"))
    npm.stage(build, extension / "server")
    shutil.copyfile(ROOT / "LICENSE", extension / "LICENSE.txt")
    subprocess.run(["npm", "install", "--omit=dev", "--ignore-scripts", "--no-audit", "--no-fund"],
                   cwd=extension, stdin=subprocess.DEVNULL, stdout=sys.stderr, check=True)
    files = [path.relative_to(work) for path in sorted(extension.rglob("*")) if path.is_file()]
    files = [path for path in files
             if not path.name.endswith(".d.ts") and not any(part.startswith(".") for part in path.parts)]
    vsix = directory / f"pravoc-{package['version']}.vsix"
    with zipfile.ZipFile(vsix, "w", zipfile.ZIP_DEFLATED, strict_timestamps=False) as archive:
        archive.writestr("extension.vsixmanifest", manifest(package))
        archive.writestr("[Content_Types].xml", content_types(files))
        for path in files:
            archive.write(work / path, path)
    return vsix


def main(build: pathlib.Path, directory: pathlib.Path) -> None:
    directory.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as work:
        print(pack(build, pathlib.Path(work), directory))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2]).resolve())

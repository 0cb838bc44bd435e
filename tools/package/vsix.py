#!/usr/bin/env python3
"""usage: vsix.py TARBALL DIR. Packs the VS Code extension with that server and its npm packages, and prints the path.

A .vsix is a zip file with two manifests. Writing it here spares the build `vsce`, which needs a later Node.js than
Debian 12 has.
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

from staging import ROOT, unpack_tarball

SOURCE = ROOT / "tools/vscode"
PLATFORMS = {"x86_64": "linux-x64", "aarch64": "linux-arm64"}
XML_HEADER = '<?xml version="1.0" encoding="utf-8"?>\n'


def manifest(package: dict[str, Any], platform: str) -> str:
    def quoted(key: str) -> str:
        return quoteattr(package[key])

    return XML_HEADER + f"""\
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id={quoted("name")} Version={quoted("version")} Publisher={quoted("publisher")}
              TargetPlatform="{platform}" />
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


def pack(work: pathlib.Path, platform: str, vsix: pathlib.Path) -> None:
    """Adds the sources and their npm packages to whatever `work`/extension holds, and archives it."""
    package = json.loads((SOURCE / "package.json").read_text())
    extension = work / "extension"
    shutil.copytree(SOURCE, extension, ignore=shutil.ignore_patterns("node_modules"), dirs_exist_ok=True)
    shutil.copyfile(ROOT / "LICENSE", extension / "LICENSE.txt")
    subprocess.run(["npm", "install", "--omit=dev", "--ignore-scripts", "--no-audit", "--no-fund"],
                   cwd=extension, stdin=subprocess.DEVNULL, stdout=sys.stderr, check=True)
    files = [path.relative_to(work) for path in sorted(extension.rglob("*")) if path.is_file()]
    files = [path for path in files
             if not path.name.endswith(".d.ts") and not any(part.startswith(".") for part in path.parts)]
    with zipfile.ZipFile(vsix, "w", zipfile.ZIP_DEFLATED, strict_timestamps=False) as archive:
        archive.writestr("extension.vsixmanifest", manifest(package, platform))
        archive.writestr("[Content_Types].xml", content_types(files))
        for path in files:
            archive.write(work / path, path)


def main(tarball: pathlib.Path, directory: pathlib.Path) -> None:
    directory.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as work:
        server = pathlib.Path(work, "extension/server")
        version, machine = unpack_tarball(tarball, server)
        shutil.rmtree(server / "share/doc/pravoc/docs")
        vsix = directory / f"pravoc-{version}-{PLATFORMS[machine]}.vsix"
        pack(pathlib.Path(work), PLATFORMS[machine], vsix)
    print(vsix)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2]).resolve())

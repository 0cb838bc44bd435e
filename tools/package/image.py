#!/usr/bin/env python3
"""usage: image.py TARBALL DIR. Packs the tarball as an OCI image with git, ssh and a shell, and prints the path."""
import json
import os
import pathlib
import platform
import shutil
import sys
import tarfile
import tempfile

import debian_root
from staging import output, unpack_tarball

ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
PACKAGES = "ca-certificates git openssh-client".split()
# What provisioners, CI runners and the server of a dev container take for granted.
PACKAGES += """base-files bash coreutils curl dash diffutils findutils grep gzip libc-bin libstdc++6 mawk ncurses-base
netbase sed tar""".split()
USER_ID = 1000
USER_FOLDERS = ("home/pravo", "work")


def configure(root: pathlib.Path, machine: str) -> None:
    """Does what the packages' maintainer scripts would do, and adds the user."""
    store = root / "usr/share/ca-certificates"
    authorities = sorted(store.rglob("*.crt"))
    files = {
        "ca-certificates.conf": "".join(f"{path.relative_to(store)}\n" for path in authorities),
        "ssl/certs/ca-certificates.crt": "".join(path.read_text() for path in authorities),
        "passwd": f"root:*:0:0::/root:/bin/bash\npravo:*:{USER_ID}:{USER_ID}::/home/pravo:/bin/bash\n",
        "group": f"root:*:0:\npravo:*:{USER_ID}:\n",
        "nsswitch.conf": "hosts: files dns\n",
    }
    for name, text in files.items():
        (root / "etc" / name).write_text(text)
    for folder in (*USER_FOLDERS, "usr/local/bin", "usr/local/share/ca-certificates"):
        (root / folder).mkdir(parents=True)
    for folder in ("tmp", "var/tmp"):
        (root / folder).chmod(0o1777)
    for folder in ("info", "locale", "man"):
        shutil.rmtree(root / "usr/share" / folder)
    (root / "usr/bin/awk").symlink_to("mawk")
    (root / "usr/bin/which").symlink_to("which.debianutils")
    (root / "usr/local/bin/pravoc").symlink_to("/opt/pravoc/bin/pravoc")
    emulator = [] if machine == platform.machine() else [f"qemu-{machine}"]
    output(*emulator, root / "sbin/ldconfig", "-r", root)


def with_owner(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.uid = entry.gid = USER_ID if entry.name.removeprefix("./") in USER_FOLDERS else 0
    entry.uname = entry.gname = ""
    return entry


def add_docker_manifest(layout: pathlib.Path, tag: str) -> None:
    """Without containerd's image store, `docker load` reads only this file."""
    def blob(descriptor: dict[str, str]) -> str:
        return "blobs/" + descriptor["digest"].replace(":", "/")

    index = json.loads((layout / "index.json").read_text())
    index["manifests"][0]["annotations"]["io.containerd.image.name"] = tag
    (layout / "index.json").write_text(json.dumps(index))
    manifest = json.loads((layout / blob(index["manifests"][0])).read_text())
    entry = {"Config": blob(manifest["config"]), "RepoTags": [tag], "Layers": list(map(blob, manifest["layers"]))}
    (layout / "manifest.json").write_text(json.dumps([entry]))


def main(tarball: pathlib.Path, directory: pathlib.Path) -> None:
    os.umask(0o022)
    archive = directory / tarball.name.replace(".tar.gz", ".oci.tar")
    with tempfile.TemporaryDirectory() as work:
        root, layer, layout = (pathlib.Path(work, name) for name in ("root", "layer.tar", "layout"))
        version, machine = unpack_tarball(tarball, root / "opt/pravoc")
        debian_root.create(root, ARCHITECTURES[machine], PACKAGES)
        configure(root, machine)
        with tarfile.open(layer, "w") as files:
            files.add(root, ".", filter=with_owner)
        image = f"--image={layout}:{version}"
        output("umoci", "init", f"--layout={layout}")
        output("umoci", "new", image)
        output("umoci", "raw", "add-layer", image, layer)
        # No entry point: CI runners and dev containers start a shell.
        output("umoci", "config", image, f"--architecture={ARCHITECTURES[machine]}", "--config.cmd=bash",
               f"--config.user={USER_ID}:{USER_ID}", "--config.workingdir=/work", "--config.env=LANG=C.UTF-8",
               "--config.env=PATH=/usr/local/bin:/usr/sbin:/usr/bin",
               f"--config.label=org.opencontainers.image.version={version}")
        output("umoci", "gc", f"--layout={layout}")
        add_docker_manifest(layout, f"localhost/pravoc:{version}")
        directory.mkdir(parents=True, exist_ok=True)
        output("tar", "--create", "--owner=0", "--group=0", "--mode=a+r", "--file", archive,
               *sorted(os.listdir(layout)), cwd=layout)
    print(archive)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2]).resolve())

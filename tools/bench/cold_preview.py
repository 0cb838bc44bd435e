#!/usr/bin/env python3
"""Measure what a pull request waits for on a new runner: `init` and a plan of 12 applied AWS roots of 30 objects.

The API answers in 100 ms, and there is no `.terraform` and no cache. The provider comes from an unpacked mirror, or
zipped from a registry on loopback. Terraform 1.15 runs four roots at a time. A deployment also changes one object of
each root, with a saved plan or a change set.
"""
import argparse
import io
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
import zipfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "tests/support"))
sys.dont_write_bytecode = True
import peers  # noqa: E402
from execution import Failed, complete, execute  # noqa: E402
from incremental import LIMIT, SETTINGS, ask, slow_api, write_estate  # noqa: E402
from report import print_table, seconds  # noqa: E402
from site_of_packages import PLATFORM, Site  # noqa: E402

HOST = "registry.terraform.io"
# The commands of pravoc for all roots, and those of Terraform for each.
TASKS = {
    "preview": (["init ./...", "plan -parallelism=auto -detailed-exitcode ./..."], ["init", "plan -detailed-exitcode"]),
    "deployment": (["init ./...", "plan -parallelism=auto -out=../changes ./...", "apply -parallelism=auto ../changes"],
                   ["init", "plan -out=saved", "apply saved"]),
}
RELEASE = 'resource "aws_ssm_parameter" "release" {\nname = "/%s"\ntype = "String"\nvalue = "%s"\n}\n'


def script_of(commands: list[str]) -> str:
    return " && ".join(f'"$0" {command}' for command in commands)


def registry_settings(site: Site, mirror: pathlib.Path) -> str:
    package = max(mirror.glob(f"{HOST}/hashicorp/aws/*/{PLATFORM}"))
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for file in package.iterdir():
            archive.write(file, file.name)
    site.provider("hashicorp", "aws", [package.parent.name], [PLATFORM], content.getvalue())
    return f'host "{HOST}" {{\n  services = {{ "providers.v1" = "{site.url}/providers/" }}\n}}\n'


def prepare(repository: pathlib.Path, task: str) -> None:
    for root in repository.glob("root*") if task == "deployment" else []:
        (root / "release.tf").write_text(RELEASE % (root.name, time.time_ns()))
    for directory in [*repository.glob("*/.terraform"), repository / ".terraform", repository.parent / "cache"]:
        shutil.rmtree(directory, ignore_errors=True)


def own_memory(pravoc: str, task: str, repository: pathlib.Path, environment: dict[str, str]) -> int:
    """The peak in megabytes. That of wait4 includes the providers."""
    prepare(repository, task)
    peak = 0
    for command in TASKS[task][0]:
        with subprocess.Popen([pravoc, *command.split()], cwd=repository, env=environment,
                              stdout=subprocess.DEVNULL) as process:
            while process.poll() is None:
                status = pathlib.Path(f"/proc/{process.pid}/status").read_text()
                peak = max([peak, *map(int, re.findall(r"VmHWM:\s*(\d+)", status))])
                time.sleep(0.02)
    return peak // 1024


def measure(work: pathlib.Path, pravoc: str, mirror: pathlib.Path, site: Site, api: str, only: str) -> None:
    repository, settings = work / "repository", work / "settings.tfrc"
    environment = site.environment(
        work, TF_CLI_CONFIG_FILE=str(settings), PRAVO_CACHE_DIR=str(work / "cache"), AWS_ENDPOINT_URL=api,
        AWS_EC2_METADATA_DISABLED="true", AWS_ACCESS_KEY_ID="x", AWS_SECRET_ACCESS_KEY="y",
        SSL_CERT_DIR="/etc/ssl/certs")  # a real runner pays for reading its authorities
    settings.write_text(SETTINGS % mirror)
    for number in range(12):
        root = repository / f"root{number:02}"
        write_estate(root, 3, 10, uses_aws=True)
        (root / "main.tf").write_text((root / "main.tf").read_text().replace('"/service-', f'"/{root.name}-'))
        complete([pravoc, "init"], root, environment, LIMIT)
        complete([pravoc, "apply", "-auto-approve", "-preflight=off"], root, environment, LIMIT)
    ask(api + "/delay/100")
    rows = []
    for source, text in (("mirror", SETTINGS % mirror), ("registry", registry_settings(site, mirror))):
        settings.write_text(text)
        for task, (of_pravoc, of_terraform) in TASKS.items():
            if not re.search(only, f"{task} {source}"):
                continue
            memory = own_memory(pravoc, task, repository, environment)
            prepare(repository, task)
            ours = execute(["sh", "-c", script_of(of_pravoc), pravoc], repository, environment, LIMIT)
            prepare(repository, task)
            in_each = f"""ls | xargs -P4 -n1 sh -c 'cd "$1" && {script_of(of_terraform)}' "$0" """
            theirs = execute(["sh", "-c", in_each, peers.program("terraform-1.15")], repository, environment, LIMIT)
            rows.append([task, source, seconds(theirs.wall), seconds(ours.wall), seconds(ours.cpu), str(memory),
                         f"{theirs.wall / ours.wall:.1f}"])
    print_table(["task", "provider from", "Terraform", "pravoc", "its CPU", "its own memory (MB)", "times as fast"],
                rows)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--mirror", default=peers.MIRROR, help="with hashicorp/aws, unpacked (default: the peers')")
    parser.add_argument("--only", default="", help="a pattern of the rows to measure, such as `deployment mirror`")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="pravo-bench-") as name, slow_api(pathlib.Path(name)) as api:
        site = Site(pathlib.Path(name) / "site")
        try:
            measure(pathlib.Path(name), os.path.abspath(options.pravoc), pathlib.Path(options.mirror).resolve(), site,
                    api, options.only)
        except Failed as failure:
            sys.exit(f"failed: {failure}")
        finally:
            site.close()


if __name__ == "__main__":
    main()

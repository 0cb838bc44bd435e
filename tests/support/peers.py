"""Finds the programs and providers that `tools/dev peers` installs, and skips a test that lacks one."""
import os
import pathlib
import shutil

SKIP_EXIT_CODE = 77
DIRECTORY = pathlib.Path(os.environ.get("PEERS") or pathlib.Path(__file__).resolve().parents[2] / "build/peers")
MIRROR = DIRECTORY / "mirror"


def skip(reason):
    """Ends the test. CTest reports it as skipped, or as failed in CI."""
    print(f"skipped: {reason}")
    raise SystemExit(SKIP_EXIT_CODE)


def program(name):
    """The path of a peer, or of a program on PATH."""
    path = shutil.which(name, path=DIRECTORY / "bin") or shutil.which(name)
    return path or skip(f"{name} is not installed (tools/dev peers)")


def environment(*providers):
    """An environment in which `init` installs the named real providers from the local mirror."""
    for name in providers:
        if not any(MIRROR.glob(f"*/*/{name}")):
            skip(f"the provider {name} is not installed (tools/dev peers)")
    kept = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "AWS_", "VAULT_", "CONSUL_", "PG"))}
    return {**kept, "TF_CLI_CONFIG_FILE": str(DIRECTORY / "mirror.tfrc") if providers else os.devnull,
            "CHECKPOINT_DISABLE": "1", "AWS_EC2_METADATA_DISABLED": "true", "NO_COLOR": "1"}

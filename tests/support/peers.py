"""The programs and providers that `tools/dev peers` installs, and the tiers in which tests may use them."""
import os
import pathlib
import shutil

from provider_sources import source

SKIP_EXIT_CODE = 77
SOURCE = pathlib.Path(__file__).resolve().parents[2]
DIRECTORY = pathlib.Path(os.environ.get("PEERS") or SOURCE / "build/peers")
MIRROR = DIRECTORY / "mirror"

# Whether recorded answers are compared with those of the installed peers, as before a release.
ASKS_ORACLES = os.environ.get("PRAVO_ASK_ORACLES") == "1"

# Each tier may use what those before it install. PRAVO_TIER names the last one that is installed.
TIERS = ("core", "terraform", "services")
# Every other program is in a Debian package of the core tier.
PROGRAM_TIERS = dict.fromkeys(
    """terraform terraform-1.15 terraform-1.5 tofu cue tflint moto_server act busybox patchelf
    vault consul nvim sshd terragrunt""".split(), "terraform")
PROGRAM_TIERS |= dict.fromkeys(
    """weed azurite-blob chromium chromedriver node npm pre-commit
    code-server etcd kube-apiserver
    dpkg-shlibdeps umoci skopeo unzip qemu-aarch64 mandoc zsh fish jq""".split(), "services")
# Of the terraform tier; the others need services.
CI_PROVIDERS = "random tls local null time external archive vault consul postgresql aws google".split()


def enabled(tier):
    return TIERS.index(tier) <= TIERS.index(os.environ.get("PRAVO_TIER") or TIERS[-1])


def require_tier(tier, what):
    """A test in the wrong tier would pass only on machines that have more than the tier installs."""
    if not enabled(tier):
        raise SystemExit(f"FAILED {what} needs the tier `{tier}`: add it to the script's `# ctest-labels:`")


def skip(reason):
    """Ends the test. CTest reports it as skipped, or as failed in CI."""
    print(f"skipped: {reason}")
    raise SystemExit(SKIP_EXIT_CODE)


def find(name):
    places = [DIRECTORY / "bin", os.environ.get("PATH", os.defpath), DIRECTORY / "moto/bin", "/usr/sbin"]
    return shutil.which(name, path=os.pathsep.join(map(str, places)))


def program(name):
    """The path of a program that the test cannot do without."""
    require_tier(PROGRAM_TIERS.get(name, "core"), name)
    return find(name) or skip(f"{name} is not installed (tools/dev peers)")


def optional(name):
    """The path of a peer for a part of a test. None switches the part off; in the peer's tier that is a skip."""
    if not enabled(PROGRAM_TIERS[name]):
        return None
    if not (path := find(name)):
        print(f"skipped: the part that needs {name}, which is not installed (tools/dev peers)")
    return path


def aws_5_mirror():
    """A filesystem mirror with hashicorp/aws 5, or None. MIRROR has version 6."""
    require_tier("terraform", "hashicorp/aws 5")
    places = [os.environ.get("TF_PLUGIN_MIRROR"), DIRECTORY / "p-aws-5/plugins"]
    return next((str(place) for place in places if place and pathlib.Path(place).is_dir()), None)


def environment(*providers):
    """An environment in which `init` installs the named real providers from the local mirror."""
    for name in providers:
        require_tier("terraform" if name in CI_PROVIDERS else "services", f"the provider {name}")
        if not any(MIRROR.glob(f"*/{source(name)}")):
            skip(f"the provider {name} is not installed (tools/dev peers)")
    prefixes = ("TF_", "AWS_", "VAULT_", "CONSUL_", "PG", "KUBE")
    kept = {k: v for k, v in os.environ.items() if not k.startswith(prefixes)}
    # Reading the schema and the checksum of such a provider takes seconds, so the tests of a run share them.
    if {"aws", "azurerm", "google"} & set(providers) and "PRAVO_BINARY_DIR" in kept:
        kept["PRAVO_CACHE_DIR"] = kept["PRAVO_BINARY_DIR"] + "/provider-cache"
    return {**kept, "TF_CLI_CONFIG_FILE": str(DIRECTORY / "mirror.tfrc") if providers else os.devnull,
            "CHECKPOINT_DISABLE": "1", "AWS_EC2_METADATA_DISABLED": "true", "NO_COLOR": "1"}

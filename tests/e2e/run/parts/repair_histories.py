"""Generated histories: an apply is killed while it restores the parts of a replaced object."""
import itertools
import random

from parts import resource
from slow_network import SlowNetwork

ROOT = resource("vault_auth_backend.a", 'type = "approle"', 'path = "ci"') + resource(
    "vault_approle_auth_backend_role.a", "count = 3", "backend = vault_auth_backend.a.path",
    'role_name = "role${count.index}"')


def kill_during_repairs(case, seeds):
    """The next apply must heal without a person, and restore each part once. `case` has a Vault."""
    network = case.enterContext(SlowNetwork(f"http://{case.vault.address}"))
    case.environment["VAULT_ADDR"] = network.url
    case.start(ROOT)
    for seed in seeds:
        chance = random.Random(seed)
        first, lost, writes = chance.randrange(3), ["request", "reply"][seed % 2], itertools.count()
        case.environment["TF_CLI_ARGS_apply"] = "-replace=vault_auth_backend.a"
        case.assertTrue(network.interrupt(case.project, lambda text: (
            lost if text.startswith("PUT /v1/auth/ci/role/") and next(writes) >= first else None)), f"seed {seed}")
        del case.environment["TF_CLI_ARGS_apply"]
        case.apply()
        case.is_settled()
        # A plan adopts such an object by its name, and no replacement may take it along until a person confirms that.
        for create in case.json("recover", "-json")["creates"]:
            case.pravoc("recover", f"-adopt={create['address']}")

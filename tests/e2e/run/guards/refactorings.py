"""Everyday refactorings, as the code before and after. In a harmful one, the object `data` loses its contents."""
from blocks import PROTECTED, forgotten, imported, in_module, moved, resource


def mount(label="a", *more, path="data"):
    return resource(f"vault_mount.{label}", f'path = "{path}"', 'type = "kv"', *more)


def secret(kind):
    return resource(f"vault_{kind}_secret.s", 'path = "${vault_mount.a.path}/mark"', "data_json = jsonencode({a = 1})")


def policy(label, name):
    return resource(f"vault_policy.{label}", f'name = "{name}"', 'policy = "# none"')


def database(label="a", *more, name="data"):
    return resource(f"postgresql_database.{label}", f'name = "{name}"', *more)


def table(label="a", *more, name="data", key="k"):
    return resource(f"aws_dynamodb_table.{label}", f'name = "{name}"', 'billing_mode = "PAY_PER_REQUEST"',
                    f'hash_key = "{key}"', f'attribute {{\n name = "{key}"\n type = "S"\n}}', *more)


def bucket(label="a", *more, name="data"):
    return resource(f"aws_s3_bucket.{label}", f'bucket = "{name}"', *more) + resource(
        f"aws_s3_bucket_public_access_block.{label}", f"bucket = aws_s3_bucket.{label}.id", "block_public_acls = true")


EACH = 'for_each = toset(["x"])'
M, D, T = "vault_mount.", "postgresql_database.", "aws_dynamodb_table."
NEW_SECRET = mount() + secret("kv") + imported("vault_kv_secret.s", "data/mark")
HARMFUL = {
    "vault": {
        "protected block renamed": (mount("a", PROTECTED), mount("b", PROTECTED)),
        "import in place of a move": (mount(), mount("b") + imported(M + "b", "data")),
        "new type without removed": (mount() + secret("generic"), NEW_SECRET),
        "import under another name": (mount(),
                                      forgotten(M + "a") + mount("b", path="dev") + imported(M + "b", "data")),
        "typo in to": (mount(), mount("b") + moved(M + "a", M + "bb")),
        "into a module without moves": (mount(), in_module(mount())),
        "engine type changed": (mount(), mount().replace('"kv"', '"kv-v2"')),
    },
    "postgresql": {
        "protected block lost": (database("a", PROTECTED), ""),
        "protected block into a module": (database("a", PROTECTED), in_module(database("a", PROTECTED))),
        "typo in from": (database(), database("b") + moved(D + "aa", D + "b")),
        "wrong key": (database("a", "count = 1"), database("a", EACH) + moved(D + "a[0]", D + 'a["y"]')),
        "count on a module": (in_module(database()), in_module(database(), more="count = 1")),
        "unprotected block renamed": (database(), database("b")),
        "removed that destroys": (database(), forgotten(D + "a").replace("false", "true")),
    },
    "aws": {
        "full bucket deleted": (bucket(), ""),
        "full bucket gets a new name": (bucket(), bucket(name="data-2")),
        "protected module deleted": (in_module(table("a", PROTECTED)), ""),
        "import that replaces": (table(), forgotten(T + "a") + table("b", key="id") + imported(T + "b", "data")),
        "count to for_each without moves": (table("a", "count = 1"), table("a", EACH)),
        "import into a module": (table(), in_module(table(), imported("module.app." + T + "a", "data"))),
    },
}
HARMLESS = {
    "vault": {
        "protected block moved": (mount("a", PROTECTED), mount("b", PROTECTED) + moved(M + "a", M + "b")),
        "import and removed": (mount(), forgotten(M + "a") + mount("b") + imported(M + "b", "data")),
        "new type with removed": (mount() + secret("generic"), NEW_SECRET + forgotten("vault_generic_secret.s")),
        "policy renamed": (mount() + policy("p", "read"), mount() + policy("q", "read")),
        "import beside a namesake's destroy": (mount() + policy("p", "data"),
                                               forgotten(M + "a") + mount("b") + imported(M + "b", "data")),
        "old move and a retired neighbour": (mount() + mount("c", path="old"), mount() + moved(M + "z", M + "a")),
        "chain of moves": (mount(), mount("c") + moved(M + "a", M + "b") + moved(M + "b", M + "c")),
    },
    "postgresql": {
        "protected block forgotten": (database("a", PROTECTED), forgotten(D + "a")),
        "protection removed": (database("a", PROTECTED), database()),
        "into a module": (database("a", PROTECTED),
                          in_module(database("a", PROTECTED), moved(D + "a", "module.app." + D + "a"))),
        "count to for_each": (database("a", "count = 1"), database("a", EACH) + moved(D + "a[0]", D + 'a["x"]')),
        "count added": (database("a", PROTECTED), database("a", PROTECTED, "count = 1")),
        "scratch database switched off": (database() + database("b", name="tmp"),
                                          database() + database("b", "count = 0", name="tmp")),
        "import left in place": (database(), database() + imported(D + "a", "data")),
    },
    "aws": {
        "empty bucket deleted": (bucket() + bucket("b", name="spare"), bucket()),
        "bucket deleted with its objects": (bucket() + bucket("b", name="spare") + resource(
            "aws_s3_object.o", "bucket = aws_s3_bucket.b.id", 'key = "k"', 'content = "x"'), bucket()),
        "bucket moved without its block": (bucket(), bucket("b") + moved("aws_s3_bucket.a", "aws_s3_bucket.b")),
        "count on a module": (in_module(table()),
                              in_module(table(), moved("module.app", "module.app[0]"), "count = 1")),
        "import that adds tags": (table(),
                                  forgotten(T + "a") + table("b", 'tags = { a = "b" }') + imported(T + "b", "data")),
        "import beside another's destroy": (table() + table("c", name="old"),
                                            forgotten(T + "a") + table("b") + imported(T + "b", "data")),
    },
}

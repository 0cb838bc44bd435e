"""The schemas that terraform-provider-fake offers in these tests: computed attributes of every type and nesting."""
import json

from harness import built, mirror_environment

COMPUTED, OPTIONAL = {"computed": True}, {"optional": True}
BOTH = COMPUTED | OPTIONAL
PAIR = ["object", {"a": "string", "b": "number"}]


def attribute(kind, flags=None):
    return {"type": kind, **(flags or COMPUTED)}


def schema(blocks=None, **attributes):
    return {"version": 0, "block": {"attributes": attributes, "block_types": blocks or {}}}


INNER = {"name": attribute("string", OPTIONAL), "uid": attribute("string"), "n": attribute("number", BOTH)}
NESTED = {f"{prefix}_{mode}": {"nested_type": {"attributes": INNER, "nesting_mode": mode}, **flags}
          for prefix, flags in (("c", COMPUTED), ("o", OPTIONAL), ("oc", BOTH))
          for mode in ("single", "list", "set", "map")}
SMALL = {"id": attribute("string"), "name": attribute("string", OPTIONAL), "oc": attribute("string", BOTH)}
THING = schema(
    {f"b_{mode}": {"nesting_mode": mode, "block": {"attributes": INNER}}
     for mode in ("single", "group", "list", "set", "map")},
    num=attribute("number"), flag=attribute("bool"), list=attribute(["list", "string"]),
    set=attribute(["set", "number"]),
    map=attribute(["map", "string"]), objs=attribute(["list", PAIR]), objmap=attribute(["map", PAIR]),
    obj=attribute(["object", {"a": "string", "b": ["list", "string"], "c": ["object", {"d": "number"}]}]),
    deep=attribute(["list", ["object", {"inner": ["set", PAIR]}]]), dyn=attribute("dynamic"),
    wo=attribute("string", OPTIONAL | {"write_only": True}), **SMALL, **NESTED)
SCHEMAS = {"format_version": "1.0", "provider_schemas": {"registry.terraform.io/hashicorp/fake": {
    "provider": schema(region=attribute("string", OPTIONAL)),
    "resource_schemas": {"fake_thing": THING, "fake_small": schema(**SMALL),
                         "fake_tuple": schema(pair=attribute(["tuple", ["string", "number"]]))},
    "data_source_schemas": {"fake_thing": THING, "fake_small": schema(**SMALL)},
    "ephemeral_resource_schemas": {"fake_small": schema(**SMALL)}}}}


def environment(base, *providers):
    """`init` installs the fake provider with these schemas, and the real `providers`."""
    (base / "schemas.json").write_text(json.dumps(SCHEMAS))
    return mirror_environment(base, {"fake": built("FAKE_PLUGIN")}, *providers) | {
        "FAKE_SCHEMAS": str(base / "schemas.json"), "PRAVO_CACHE_DIR": str(base / "cache")}

"""What must hold for the nested values and the outputs in the state, after a complete and successful apply."""
import shaped_render
from invariants import hold
from model import uid_of


def nested_values_match_configuration(configuration, state):
    resources = {resource.uid: resource for resource in configuration.resources}
    for attributes in (i["attributes"] for recorded in state.get("resources", []) for i in recorded["instances"]):
        resource = resources[uid_of(attributes["label"])]
        wanted = shaped_render.constant_items(resource) + (attributes["links"] or "").split()
        for path in shaped_render.collections_of(configuration, resource):
            found = texts_at(attributes, path)
            if path == "set_objects" and not wanted:
                # It is computed, and no blocks mean null: the provider's default or the earlier elements remain.
                hold(found, "an empty dynamic block sets nothing", attributes["label"])
                continue
            expected = sorted(set(wanted) if "set_" in path else wanted)
            hold(found == expected, "nested values match the configuration",
                 f"{path} of {attributes['label']} has {found}, not {expected}")


def texts_at(value, path):
    for name in path.split("."):
        value = value[name]
    if path.startswith("dynamic_"):
        value = value["value"]
    return sorted(element["text"] for element in (value.values() if isinstance(value, dict) else value or []))


def outputs_match_objects(configuration, state, objects):
    wanted = {resource.uid: sorted(name for name, found in objects.items() if uid_of(found["label"]) == resource.uid)
              for resource in shaped_render.outputs_of(configuration)}
    found = {name: output["value"] for name, output in state.get("outputs", {}).items()}
    hold(found == wanted, "the outputs match the objects", f"{found}, not {wanted}")

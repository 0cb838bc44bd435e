"""Unusual replies of a provider, and edits of provider configurations: pravoc must apply what Terraform applies.

Arguments select cases by name. Both programs start the last step of a case from the state that Terraform wrote.
"""
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "tools/compare"))
import protocol  # noqa: E402
from beside_terraform import without_hidden_record  # noqa: E402
from harness import PRAVOC, Project, expect, main, peers  # noqa: E402
from proxy import Proxy  # noqa: E402
from reply_cases import CASES  # noqa: E402
from simulated import from_json, without_unknowns  # noqa: E402
from values import Unknown, encode  # noqa: E402

ATTRIBUTES = {"name": "string", "tags": ["map", "string"], "any": "dynamic",
              "routes": ["list", ["object", {"to": "string", "via": "string"}]]}
RECORDED = ("index_key", "schema_version", "attributes", "status", "private")


def schemas():
    resource, provider = protocol.message("Schema")(version=1), protocol.message("Schema")()
    provider.block.attributes.add(name="region", type=b'"string"', optional=True)
    resource.block.attributes.add(name="id", type=b'"string"', computed=True)
    resource.block.attributes.add(name="result", type=b'"dynamic"', computed=True)
    for name, type in ATTRIBUTES.items():
        resource.block.attributes.add(name=name, type=json.dumps(type).encode(), optional=True)
    for name, nesting in (("disk", "list"), ("rule", "set")):
        block = resource.block.block_types.add(type_name=name, nesting=protocol.NESTING.index(nesting)).block
        block.attributes.add(name="kind", type=b'"string"', optional=True)
        inner = block.block_types.add(type_name="option", nesting=protocol.NESTING.index("list")).block
        inner.attributes.add(name="key", type=b'"string"', required=True)
    response = protocol.message("GetProviderSchema.Response")(provider=provider.SerializeToString())
    response.resource_schemas["box_a"] = resource.SerializeToString()
    return protocol.Schemas(6, response.SerializeToString(), b"")


class Box:
    """Answers as its `case` says, and lists the changes that it applies."""

    def __init__(self):
        self.schemas, self.regions, self.case, self.applied = schemas(), {}, None, []
        self.upgraded = {}  # by connection, the names of the objects since it was configured
        self.type = protocol.object_type(self.schemas.block("resource_schemas", "box_a"))

    def answer(self, connection, call, payload):
        request, response = call.fields, protocol.message(f"{call.method}.Response")()
        if call.method == "ConfigureProvider":
            self.regions[connection] = request["config"]["region"]
            self.upgraded[connection] = []
        elif call.method == "UpgradeResourceState":
            state = request["raw_state"]
            if request["version"] == 0:
                state = state | {"name": state["name"][0]}
            self.upgraded.setdefault(connection, []).append(state["name"])
            response.upgraded_state.msgpack = encode(from_json(state, self.type))
        elif call.method == "ReadResource":
            state = request["current_state"]
            response.new_state.msgpack = encode(state | self.case.read(state))
            response.private = request["private"]
        elif call.method == "PlanResourceChange":
            self.plan(request, response)
        elif call.method == "ApplyResourceChange":
            if request["planned_state"] is None and request["prior_state"]["name"] not in self.upgraded[connection]:
                self.applied.append("a destroy without an upgrade")
            self.apply(self.regions[connection], request, response)
        return [response.SerializeToString()]

    def apply(self, region, request, response):
        self.applied.append(repr((region, *map(request.get, ("prior_state", "planned_state", "planned_private")))))
        state = without_unknowns(request["planned_state"], self.type)
        # pravoc does not delete an object whose id another address has.
        if state and state["name"] and isinstance(request["planned_state"]["id"], Unknown):
            state["id"] = f"id of {state['name']}"
        response.new_state.msgpack = encode(state and state | self.case.apply(state))
        response.private = request["planned_private"] + b"a"
        response.legacy_type_system = self.case.legacy
        if state and state["name"] == "fails":
            response.diagnostics.add(severity="ERROR", summary="half done")

    def plan(self, request, response):
        state = request["proposed_new_state"]
        response.planned_state.msgpack = encode(state | {"id": state["id"] or Unknown()} | self.case.plan(state))
        response.planned_private = request["prior_private"] + b"p"
        response.legacy_type_system = self.case.legacy
        if self.case.replaces and state != request["prior_state"]:
            steps = response.requires_replace.add().steps
            for step in self.case.replaces:
                steps.add(**{"element_key_int" if isinstance(step, int) else "attribute_name": step})


def as_version_0(state):
    """In that version of the schema, the name was a list."""
    for resource in state["resources"]:
        for one in resource["instances"]:
            one["schema_version"] = 0
            one["attributes"]["name"] = [one["attributes"]["name"]]
    return state


def outcome(project, box):
    box.applied = []
    project.write(box.case.after)
    project.run("get")
    if box.case.saved:
        project.run("plan", "-out=plan")
    done = project.apply("-no-color", *(["plan"] if box.case.saved else box.case.options), code=None)
    state = json.loads(without_hidden_record(json.dumps(project.state())))
    objects = [(resource["name"], resource["provider"], *map(one.get, RECORDED))
               for resource in state["resources"] for one in resource["instances"]]
    return done.stderr, {"code": done.returncode, "applied": sorted(box.applied), "outputs": state.get("outputs", {}),
                         "objects": sorted(json.dumps(one, sort_keys=True) for one in objects)}


def test(directory):
    box = Box()
    proxy = Proxy({f"registry.terraform.io/{namespace}/box": box for namespace in ("hashicorp", "fork")})
    proxy.listener = box
    for name in sys.argv[1:] or CASES:
        box.case = CASES[name]
        theirs, ours = (Project(f"{directory}/{name}/{side}", {}, program, peers.environment() | proxy.variables)
                        for side, program in enumerate((peers.program("terraform"), PRAVOC)))
        if box.case.before:
            theirs.write(box.case.before)
            theirs.run("get")
            theirs.apply()
            state = as_version_0(theirs.state()) if box.case.old_schema else theirs.state()
            for project in (theirs, ours):
                project.write("terraform.tfstate", json.dumps(state))
        errors, wanted = outcome(theirs, box)
        expect(f"{name}: Terraform's exit code", wanted["code"] == box.case.code, errors)
        errors, actual = outcome(ours, box)
        differences = [f"{key}: {actual[key]}\n  is not {wanted[key]}" for key in wanted if actual[key] != wanted[key]]
        expect(name, not differences, "\n".join([errors, *differences[:1]]))
    proxy.close()


if __name__ == "__main__":
    raise SystemExit(main(test))

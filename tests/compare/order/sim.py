"""The provider of the generated configurations. Its data reads can build files, as `archive_file` does."""
import re

import protocol
from order_graph import address_of, without_keys
from steady import Steady
from values import Unknown, encode

ADDRESS = "registry.terraform.io/hashicorp/sim"


def schemas():
    def strings(*names, **flags):
        return [{"name": name, "type": b'"string"', **flags} for name in names]

    def schema(**block):
        return protocol.message("Schema")(block=block).SerializeToString()
    small = {"attributes": strings("input", optional=True)}
    types = {"sim_object": schema(
        attributes=[*strings("id", computed=True), *strings("name", required=True),
                    *strings("input", "content", "revision", "generation", optional=True)],
        block_types=[{"type_name": "part", "nesting": "LIST", "block": small}])}
    response = protocol.message("GetProviderSchema.Response")(
        provider=schema(attributes=strings("endpoint", "token", optional=True)),
        resource_schemas=types, data_source_schemas=types, server_capabilities={"get_provider_schema_optional": True})
    return protocol.Schemas(6, response.SerializeToString(), b"")


def write_folder(folder, word):
    """`file` finds the word in the file `text`, and `fileset` in a name."""
    folder.mkdir(parents=True, exist_ok=True)
    for file in folder.glob("*.name"):
        file.unlink()
    (folder / "text").write_text(word)
    (folder / f"{word}.name").touch()


class Sim(Steady):
    def __init__(self):
        super().__init__(schemas(), {})
        self.unbuilt = {}  # by folder, the blocks of the reads that it waits for
        self.stale = set()  # the folders that were read too early

    def spoil_ids(self, spoiled):
        self.values = {"*": {"id": "spoiled"}} if spoiled else {}

    def build_after(self, folder, reads):
        write_folder(folder, f"stale-{folder.parent.name}-{folder.name}" if reads else "built")
        self.unbuilt[folder] = [without_keys(address_of(read)) for read in reads]

    def ReadDataSource(self, name, block, request, response):
        address = request["config"]["name"].partition("/")[0]
        for folder, awaited in self.unbuilt.items():
            if address in awaited:
                awaited.remove(address)
                if not awaited:
                    write_folder(folder, "built")
        super().ReadDataSource(name, block, request, response)

    def PlanResourceChange(self, name, block, request, response):
        prior, planned = request["prior_state"], request["proposed_new_state"]
        if planned and planned["id"] is None:
            planned["id"] = Unknown()
        if planned and (stale := re.match(r"stale-(\w+)-(\w+)", str(planned["content"]))):
            self.stale.add("/".join(stale.groups()))
        # The first generation of an imported object is an update.
        if prior and planned and prior["generation"] not in (None, planned["generation"]):
            response.requires_replace.add().steps.add(attribute_name="generation")
        response.planned_state.msgpack = encode(planned)

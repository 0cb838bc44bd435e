"""The arguments and blocks that the loader accepts, read from its tables."""
import re

from harness import SOURCE

FILE_SCHEMAS = {"tf": "kFile", "tftest": "kTestFile", "tfquery": "kQueryFile"}


def read_schemas():
    """By schema, its arguments and blocks, each with the schema of its body if it has one."""
    text = (SOURCE / "frontend/terraform/load/schema.cpp").read_text()
    tables = dict(re.findall(r"constexpr (?:Argument|Block)Row (\w+)\[\] = \{(.*?)\};", text, re.S))
    assert len(tables) == len(re.findall(r"Row \w+\[", text)), "a table of schema.cpp was not understood"
    schemas = {}
    for schema, members in re.findall(r"const BodySchema (\w+)\{(.*?)\};", text, re.S):
        schemas[schema] = {name: "".join(re.findall(r"&(\w+)", rest))
                           for table in re.findall(r"\bk[A-Z]\w+", members)
                           for name, rest in re.findall(r'"(\w+)"([^"]*)', tables[table])
                           if not re.search(r"\b(Reserved|Newer)\b", rest)}
    text = (SOURCE / "ir/schema/builtin_schemas.cpp").read_text()
    provisioners = re.search(r"struct Provisioners \{(.*?)\n\};", text, re.S)[1]
    bodies = re.findall(r"SchemaBlock (\w+) = (.*?);", provisioners, re.S)
    for name, body in [*bodies, re.search(r"SchemaBlock (connection)\(\) \{(.*?)\n\}", text, re.S).groups()]:
        schemas[name.replace("_", "-")] = dict.fromkeys(re.findall(r'"(\w+)"', body), "")
    del schemas["kMockData"]  # it has the blocks of kMockProvider, and the same decoder
    return schemas


SCHEMAS = read_schemas()
ACCEPTED = {(schema, name) for schema, rows in SCHEMAS.items() for name in rows}


def covered(kind, path):
    """The members of ACCEPTED on the way to a subject."""
    schemas = [FILE_SCHEMAS[kind]]
    for item in path:
        yield from ((schema, item.name) for schema in schemas)
        inner = SCHEMAS.get(schemas[0], {}).get(item.name)
        schemas = [{"dynamic": "kDynamic", "connection": "connection"}.get(item.name, inner)]
        if item.name == "provisioner":
            schemas.append(item.labels[0])

"""The resource blocks of an applied root, their renames in its files, and the moves that would undo a rename."""
import contextlib
import dataclasses
import hashlib
import json
import pathlib
import re

KEY = r'\[(?:\d+|"(?:[^"\\]|\\.)*")\]'


@dataclasses.dataclass(frozen=True, order=True)
class Block:
    directory: pathlib.Path  # of its module, which several calls may share
    type: str
    name: str

    def unrelated_name(self):
        """Neither its words nor its place in the alphabet point to the old name."""
        return "r" + hashlib.sha256(f"{self.directory}/{self.type}.{self.name}".encode()).hexdigest()[:8]

    def longer_name(self):
        return f"{self.name}_main"

    def renamed_in(self, text, new):
        kind, name = re.escape(self.type), re.escape(self.name)
        header = rf'^(\s*resource\s+"?{kind}"?\s+"?){name}(?![\w-])'
        reference = rf"(?<![\w.-])((?:resource\.)?{kind}\.){name}(?![\w-])"
        return re.sub(reference, rf"\g<1>{new}", re.sub(header, rf"\g<1>{new}", text, flags=re.M))


@dataclasses.dataclass(frozen=True)
class Instance:
    block: Block
    module: str  # with its final dot
    key: str  # with its brackets

    def address(self, name=None):
        return f"{self.module}{self.block.type}.{name or self.block.name}{self.key}"


def module_directories(project):
    """By the names of the calls, as in `a.b`. Installed modules and those outside the project are left out."""
    manifest = project.path / ".terraform/modules/modules.json"
    modules = json.loads(manifest.read_text())["Modules"] if manifest.exists() else [{"Key": "", "Dir": "."}]
    directories = {module["Key"]: pathlib.Path(module["Dir"]) for module in modules}
    return {key: path for key, path in directories.items()
            if not path.is_absolute() and not {".terraform", ".."} & set(path.parts)}


def managed_instances(project):
    directories, found = module_directories(project), []
    for resource in project.state()["resources"]:
        module = resource["module"] + "." if "module" in resource else ""
        calls = ".".join(re.sub(KEY, "", module).split(".")[1::2])
        if resource["mode"] == "managed" and calls in directories:
            block = Block(directories[calls], resource["type"], resource["name"])
            for key in (instance.get("index_key") for instance in resource["instances"]):
                found.append(Instance(block, module, "" if key is None else f"[{json.dumps(key, ensure_ascii=False)}]"))
    return found


@contextlib.contextmanager
def renamed(project, names):
    """Gives each block its name from `names`, in the native syntax only, for the length of a `with` block."""
    originals = {}
    for block, name in names.items():
        for file in (project.path / block.directory).glob("*.tf"):
            text = file.read_text()
            originals.setdefault(file, text)
            file.write_text(block.renamed_in(text, name))
    try:
        yield
    finally:
        for file, text in originals.items():
            file.write_text(text)


def moves_in(text):
    moves = re.findall(r"^moved \{\n +from += (.+)\n +to += (.+)\n\}$", text, re.M)
    if len(moves) != len(re.findall(r"^moved\b", text, re.M)):
        raise AssertionError(f"a move has an unknown form:\n{text}")
    return moves


def destinations(move, addresses):
    """Where the move of an instance, a resource or a module takes those of the addresses that it covers."""
    source, target = move
    return {address: target + address.removeprefix(source) for address in addresses
            if address == source or address.startswith((source + ".", source + "["))}


def differences(stored, planned, unknown, path=""):
    """The known parts of a create in `show -json` that differ from the stored object. Null equals an empty value."""
    if unknown is True or stored == planned or not (stored or planned):
        return []
    if isinstance(stored, list) and isinstance(planned, list) and len(stored) == len(planned):
        stored, planned, unknown = (dict(enumerate(side or [])) for side in (stored, planned, unknown))
    if not (isinstance(stored, dict) and isinstance(planned, dict)):
        return [f"{path[1:]}: {json.dumps(stored):.60} -> {json.dumps(planned):.60}"]
    return [line for key in stored | planned
            for line in differences(stored.get(key), planned.get(key), (unknown or {}).get(key), f"{path}.{key}")]

"""Copies a root module and its modules without the parts that act outside providers: backends and provisioners."""
import json
import pathlib
import re

from comparison import NotCompared

CODE = re.compile(r'#.*|//.*|/\*(?s:.*?)\*/|<<-?([\w-]+)\r?\n|["{}]')
TEMPLATE = r"\$\$\{|%%\{|(?P<open>[$%]\{)"
QUOTED = re.compile(rf'\\.|{TEMPLATE}|(?P<end>")')
LEFT_OUT = re.compile(r"\.terraform.*|\.?pravo.*|.*\.tfstate.*|.*\.(tofu|tofu\.json|plan)")


def end_of_template(text: str, position: int, tokens: re.Pattern[str]) -> int:
    while token := tokens.search(text, position):
        position = scan(text, token.end())[0] if token["open"] else token.end()
        if token["end"]:
            return position
    raise NotCompared("a string is not closed")


def scan(text: str, position: int = 0) -> tuple[int, list[tuple[list[str], int, int, int]]]:
    """The end of the body at `position`, and of each block in it the header's words, start, body start and end."""
    blocks: list[tuple[list[str], int, int, int]] = []
    header, start = "", position
    while token := CODE.search(text, position):
        if (line := text.rfind("\n", position, token.start())) >= 0:
            header, start, position = "", line + 1, line + 1
        header += text[position:token.start()] + " "
        position = token.end()
        if token[0] == "}":
            return position, blocks
        if token[0] == "{":
            position = scan(text, position)[0]
            if re.fullmatch(r"\s*\w[^=(){}\[\]?:,]*", header):
                blocks.append((header.split(), start, token.end(), position))
            header += "{}"
        elif token[0] == '"':
            position = end_of_template(text, position, QUOTED)
            header += text[token.end():position - 1] + " "
        elif token[1]:
            position = end_of_template(text, position, re.compile(rf"(?m){TEMPLATE}|(?P<end>^\s*{token[1]}[ \t]*$)"))
    return len(text), blocks


def idle_provisioner(body: str) -> str:
    """One that runs `true`, and has the same references: the old body becomes an object."""
    for _, _, inside, _ in reversed(scan(body)[1]):
        body = f"{body[:inside - 1]}= {body[inside - 1:]}"
    keywords = re.compile(r'(?m)^[ \t]*(?:when|on_failure)\s*=\s*"?(?:create|destroy|continue|fail)\b"?')
    return "\n".join(['provisioner "local-exec" {', *keywords.findall(body), 'command = "true"',
                      f"environment = {{ UNUSED = can({{{keywords.sub('', body)}}}) }}", "}"])


def harmless(text: str, parent: str = "") -> str:
    for words, start, inside, end in reversed(scan(text)[1]):
        body = text[inside:end - 1]
        if words[0] == "data" and "\\" in "".join(words):
            raise NotCompared("escapes in the labels of a data source are not supported")
        if words[:2] == ["data", "terraform_remote_state"]:
            raise NotCompared("terraform_remote_state would read a real state; replace it with a local value")
        if parent == "terraform" and words[0] in ("backend", "cloud", "state_store", "encryption"):
            text = text[:start] + text[end:]
        elif parent in ("resource", "removed") and words[0] == "provisioner":
            text = text[:start] + idle_provisioner(body) + text[end:]
        elif not parent:
            text = text[:inside] + harmless(body, words[0]) + text[end - 1:]
    return text


def harmless_file(file: pathlib.Path) -> str:
    try:
        text = file.read_text(encoding="utf-8-sig")
        if file.suffix == ".tf":
            return harmless(text)
        acting = r'"(provisioner|backend|cloud|state_store|encryption|terraform_remote_state)": [\[{]'
        if found := re.search(acting, json.dumps(json.loads(text, object_pairs_hook=lambda pairs: [
                {key: value} for key, value in pairs]))):  # keys may repeat
            raise NotCompared(f"`{found[1]}` is not supported in JSON")
        return text
    except (NotCompared, ValueError) as error:
        raise NotCompared(f"{file}: {error}") from None


def copy_modules(root: pathlib.Path, data: pathlib.Path, scratch: pathlib.Path) -> tuple[pathlib.Path, set[str]]:
    """The copy of `root`, and the words in all modules. Other files are links, so that relative paths still work."""
    def copied(path: pathlib.Path) -> pathlib.Path:
        return scratch / path.relative_to("/")
    manifest = data / "modules/modules.json"
    records = json.loads(manifest.read_text())["Modules"] if manifest.exists() else []
    modules = {root, *((root / record["Dir"]).resolve() for record in records)}
    folders = {folder for module in modules if module.is_dir() for folder in (module, *module.parents)}
    words = set()
    for folder in sorted(folders):
        copied(folder).mkdir(parents=True, exist_ok=True)
        for entry in folder.iterdir() if folder not in (data, root / ".terraform") else ():
            if entry in folders or entry == manifest or LEFT_OUT.fullmatch(entry.name):
                continue
            if not entry.name.endswith((".tf", ".tf.json")):
                copied(entry).symlink_to(copied(entry.resolve()) if entry.resolve() in folders else entry)
            elif folder in modules and entry.is_file():
                copied(entry).write_text(text := harmless_file(entry))
                words.update(re.findall(r"[\w-]+", text))
    for record in records:
        if not (copied(root) / record["Dir"]).resolve().is_relative_to(scratch):
            raise NotCompared(f"the module in {record['Dir']} cannot be copied: its path leaves the copy")
    (copied(root) / ".terraform/modules").mkdir(parents=True, exist_ok=True)
    (copied(root) / ".terraform/modules/modules.json").write_text(json.dumps({"Modules": records}))
    return copied(root), words

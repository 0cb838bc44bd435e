"""Generates workspaces and edits of them, for comparing the language server with `check`.

Every declaration has a rank, and as a rule refers only to lower ranks, so most texts are valid and get the advice that
`check` withholds after an error.
"""
import re

RANKS = 26
FILES = ("a.tf", "b.tf", "c.tf")
# Each directory calls only later ones.
CALLS = {"prod": ["modules/app", "modules/net"], "stage": ["modules/app"], "modules/app": ["modules/net"],
         "modules/net": []}
VARIABLES, OUTPUTS = 4, 3
KINDS = ["local"] * 4 + ["terraform_data"] * 4 + ["aws_s3_bucket"] * 2 + [
    "aws_db_instance", "other_thing", "random_password", "data", "module", "module"]
MEMBERS = {"terraform_data": ["id", "id", "output", "input", "output.k"], "aws_s3_bucket": ["arn", "bucket", "tags"],
           "aws_db_instance": ["address", "password", "username"], "other_thing": ["id", "name", "rule"],
           "random_password": ["result", "id"], "data": ["id", "secret_string"],
           "module": [f"o{index}" for index in range(OUTPUTS)]}
DATA = "aws_secretsmanager_secret_version"


class Module:
    def __init__(self, rng, directory):
        self.rng, self.directory, self.called = rng, directory, directory.startswith("modules/")
        kinds = [kind for kind in KINDS if kind != "module" or CALLS[directory]]
        # The provider refers to the first ones.
        self.kinds = [rng.choice(kinds if rank > 2 else ["local", "terraform_data"]) for rank in range(RANKS)]
        self.counted = [rng.random() < 0.2 for _ in range(RANKS)]
        self.callees = [rng.choice(CALLS[directory] or [None]) for _ in range(RANKS)]
        # Where most values are secret, every edit would affect everything.
        self.secrecy = rng.choice([0.02, 0.1, 0.3])
        self.ephemeral = rng.random() < 0.4

    def address(self, rank):
        kind = self.kinds[rank]
        return f"data.{DATA}.n{rank}" if kind == "data" else f"{kind}.n{rank}"

    def reference(self, below):
        rng = self.rng
        rank = rng.randrange(-6, RANKS if rng.random() < 0.001 else below)
        if rank < 0:
            return f"var.v{rng.randrange(VARIABLES)}"
        kind = self.kinds[rank]
        if kind == "local":
            return self.address(rank)
        instance = self.address(rank) + (rng.choice(["[0]", "[0]", "[1]"]) if self.counted[rank] else "")
        if rng.random() < 0.05:
            return f"jsonencode({instance})"
        return f"{instance}.{rng.choice(MEMBERS[kind])}"

    def value(self, below):
        rng = self.rng
        if rng.random() < self.secrecy / 4:
            return f"sensitive({self.reference(below)})"
        form = rng.choice(['"s%d"' % rng.randrange(300), "@", "@", "@", '"é😀-${@}"', "try(@, @)", "jsonencode([@, @])",
                           'join("", [for x in [@] : jsonencode(x)])'])
        return re.sub("@", lambda _: self.reference(below), form)

    def maybe(self, chance, line):
        return f"  {line}\n" if self.rng.random() < chance else ""

    def variable(self, index):
        rng = self.rng
        rule = f'validation {{\n    condition = var.v{index} != "s{rng.randrange(3)}"\n    error_message = "no"\n  }}'
        return (f'variable "v{index}" {{\n' + self.maybe(0.995, f'default = "s{rng.randrange(30)}"') +
                self.maybe(0.7, "type = string") + self.maybe(self.secrecy, "sensitive = true") +
                self.maybe(0.15 * self.ephemeral, "ephemeral = true") + self.maybe(0.3, rule) +
                self.maybe(0.5, f'description = "text {rng.randrange(9)}"') + "}\n")

    def output(self, index):
        return (f'output "o{index}" {{\n  value = {self.value(RANKS)}\n' + self.maybe(0.3, "sensitive = true") +
                self.maybe(0.1 * (self.ephemeral and self.called), "ephemeral = true") + "}\n")

    def declaration(self, rank):
        rng, kind = self.rng, self.kinds[rank]
        if kind == "local":
            return f"  n{rank} = {self.value(rank)}\n"
        body = self.maybe(self.counted[rank], "count = " + rng.choice(["1", "2", "2", "length(var.v0)"]))
        earlier = [other for other in range(rank) if self.kinds[other] != "local"]
        if earlier:
            body += self.maybe(0.15, f"depends_on = [{self.address(rng.choice(earlier))}]")
        header = f'resource "{kind}" "n{rank}"'
        if kind == "module":
            header = f'module "n{rank}"'
            body += f'  source = "{"../" * (self.directory.count("/") + 1)}{self.callees[rank]}"\n'
            body += "".join(self.maybe(0.6, f"v{index} = {self.value(rank)}") for index in range(VARIABLES))
        elif kind == "data":
            header = f'data "{DATA}" "n{rank}"'
            body += f"  secret_id = {self.value(rank)}\n"
        elif kind == "terraform_data":
            shape = rng.choice(["%s", "{ k = %s }", "{ k = %s }", "{ j = %s }"])
            body += self.maybe(0.9, "input = " + shape % self.value(rank))
        elif kind == "aws_s3_bucket":
            # A constant name in a module that is called twice is a duplicate.
            start = "${timestamp()}" if self.called else "bucket"
            end = rng.choice([f"${{{self.reference(rank)}}}", rng.randrange(12)])
            body += self.maybe(0.6, f'bucket = "{start}-{end}{"-${count.index}" * self.counted[rank]}"')
            body += self.maybe(0.5, f"tags = {{ k = {self.value(rank)} }}")
        elif kind == "aws_db_instance":
            body += self.maybe(0.8, f"password{rng.choice(['', '', '_wo'])} = {self.value(rank)}")
            body += self.maybe(0.5, f"username = {self.value(rank)}")
        elif kind == "other_thing":
            body += self.maybe(0.7, f"name{rng.choice(['', '', '_wo'])} = {self.value(rank)}")
            body += self.maybe(0.4, f'dynamic "rule" {{\n    for_each = {{ a = {self.value(rank)} }}\n'
                                    "    content {\n      port = rule.value\n    }\n  }")
        else:
            body += "  length = 16\n" + self.maybe(0.3, f"keepers = {{ k = {self.value(rank)} }}")
        return f"{header} {{\n{body}}}\n"

    def files(self):
        rng = self.rng
        blocks, values = {name: [] for name in FILES}, {name: "" for name in FILES}
        for rank in range(RANKS):
            if self.kinds[rank] == "local":
                values[rng.choice(FILES)] += self.declaration(rank)
            else:
                blocks[rng.choice(FILES)].append(self.declaration(rank))
        extra = [self.variable(index) for index in range(VARIABLES)] + [self.output(index) for index in range(OUTPUTS)]
        if not self.called:
            extra.append(f'provider "aws" {{\n  token = {self.value(3)}\n}}\n')
            extra += [f'module "far{i}" {{\n  source = "acme/far/aws"\n  v0 = var.v1\n}}\n'
                      for i in range(rng.randrange(3))]
            extra += [f'provider "aws" {{\n  alias = "west"\n  region = {self.value(3)}\n}}\n'] * (rng.random() < 0.5)
            extra += ["moved {\n  from = other_thing.old\n  to = other_thing.n9\n}\n"] * (rng.random() < 0.3)
        for block in extra:
            blocks[rng.choice(FILES)].append(block)
        return {f"{self.directory}/{name}": "\n".join(blocks[name] + [f"locals {{\n{values[name]}}}\n"])
                for name in FILES}

    def rewrite(self, text):
        """Another valid version of one declaration of the text, or None."""
        found = list(re.finditer(r'^(?:(variable|output|resource|data|module) (?:"\w+" )?"[nvo](\d+)" \{\n.*?^\}\n'
                                 r"|  n(\d+) = [^\n]*\n)", text, re.M | re.S))
        if not found:
            return None
        match = self.rng.choice(found)
        index = int(match[2] or match[3]) % RANKS
        new = {"variable": self.variable, "output": self.output}.get(match[1], self.declaration)(index)
        return text[:match.start()] + new + text[match.end():]

    def append(self, text):
        """The text with a declaration that nothing refers to."""
        name, value = f"extra{self.rng.randrange(10000)}", self.value(RANKS)
        return text + self.rng.choice([
            f"locals {{\n  {name} = {value}\n}}\n", f'variable "{name}" {{\n  default = 1\n}}\n',
            f'resource "other_thing" "{name}" {{\n  for_each = {{ (jsonencode({value})) = 1 }}\n}}\n',
            f'data "other_thing" "{name}" {{\n  name = {value}\n}}\n',
            f'check "{name}" {{\n  data "other_thing" "{name}" {{\n    name = {value}\n  }}\n  assert {{\n'
            f'    condition = data.other_thing.{name}.ok\n    error_message = "no"\n  }}\n}}\n'])


def terraform_workspace(rng):
    """The modules by directory, and the files."""
    modules = {directory: Module(rng, directory) for directory in CALLS}
    files = {name: text for module in modules.values() for name, text in module.files().items()}
    files["prod/terraform.tfvars"] = 'v0 = "s1"\nv1 = "s7"\n'
    files["prod/pravoc.hcl"] = "# no settings yet\n"
    files["stage/main.tftest.hcl"] = 'run "first" {\n  variables {\n    v0 = "s2"\n  }\n}\n'
    return modules, files


def specification_workspace(rng):
    def root(name):
        values = ['"text"', "lib.name", "label", "token.value", '"\\(lib.size + 1)"']
        fields = "".join(f'file{i}: $local.#Resource.local_file & {{\n\tfilename: "out{i}"\n'
                         f"\tcontent: {rng.choice(values)}\n}}\nshown{i}: pravo.#Output & {{value: file{i}.id}}\n"
                         for i in range(3))
        return (f'package {name}\n\nimport (\n\t"example.com/estate/lib"\n\t"pravo.dev/pravo"\n'
                '\t"pravo.dev/providers/hashicorp/local"\n)\n\n$local: local.#Provider\n'
                'token: pravo.#SecretEnv & {name: "TOKEN"}\nsize: int & lib.size\n'
                f'label: "é😀-\\(lib.name)"\n{fields}')
    return {"cue.mod/module.cue": 'module: "example.com/estate"\nlanguage: version: "v0.12.0"\n',
            "lib/lib.cue": 'package lib\n\nname: "estate"\nsize: >0 & 3\n',
            "one/main.cue": root("one"), "one/more.cue": "package one\n\nsize: <10\n", "two/main.cue": root("two")}


TYPED = ["{", "}", '"', "(", "[", "]", "${", "=", ".", "\n", " ", "#", "/*", "x", "1", "é", "<<E\n", ",", "var.", "res"]
LINES = ["  sensitive = true", "  ephemeral = true", "  count = 1", '  for_each = toset(["a"])', "  type = number",
         "# pravoc:ignore unused-variable, unused-local, secret-in-state kept", "# pravoc:ignore-file unused-local why",
         "# tflint-ignore: terraform_unused_declarations", "# pravoc:ignore nothing", "  provider = aws.west", ""]
REFERENCE = re.compile(r"\b(?:var|local|module|lib|data\.\w+|[a-z]+_\w+)\.\w+(?:\[\d\])?(?:\.\w+)?")
BLOCK = re.compile(r"^\w[^\n]*\{\n.*?^\}\n", re.M | re.S)


def mutate(rng, text, others):
    """A careless edit of any text. `others` are the texts of its directory."""
    def pick(pattern):
        found = list(re.finditer(pattern, text))
        return rng.choice(found).span() if found else (0, 0)

    def replace(span, new):
        return text[:span[0]] + new + text[span[1]:]

    at, choice = rng.randrange(len(text) + 1), rng.randrange(11)
    if choice == 0:
        return replace((at, at), rng.choice(TYPED))
    if choice == 1:
        return replace((at, at + rng.choice([1, 1, 2, 9])), "")
    if choice == 2:
        return replace(pick(r"(?m)^.+\n"), "")
    if choice == 3:
        return replace(pick(r"(?m)^"), rng.choice(LINES) + "\n")
    if choice == 4:
        return replace(pick(BLOCK), "")
    if choice == 5:
        begin, end = pick(BLOCK)
        return replace((begin, end), "") + text[begin:end] * rng.choice([1, 1, 2])
    if choice == 6:
        _, end = pick(r'(?m)\w(?=" \{$)|^ *\w+(?= += |: )')
        return replace((end - rng.randrange(2), end) if end else (0, 0), rng.choice(["", "1", "x"]))
    if choice == 7:
        begin, end = pick(REFERENCE)
        return replace((rng.randint(begin, end), end), rng.choice(["", "", "x"]))
    if choice == 8:
        return replace(pick(REFERENCE), '"plain"')
    return replace(pick(REFERENCE), rng.choice(REFERENCE.findall(" ".join(others)) or ["1"]))

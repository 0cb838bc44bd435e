"""Random configurations of several modules and roots that have a history: `past` is an earlier version, from which
the `moved`, `removed` and `import` blocks of `present` lead. All modules use the same few names."""
import posixpath

NAMES = ["a", "b"]
CALLEES = {"modules/leaf": [], "modules/mid": ["modules/leaf"], "one": ["modules/mid", "modules/leaf"],
           "two": ["modules/mid"]}
ROOTS = ["one", "two"]
REPETITIONS = {"": "", "[0]": "count = 1", '["k"]': 'for_each = toset(["k"])'}


def block(header, *lines):
    return header + " {\n" + "".join(f"  {line}\n" for line in lines if line) + "}\n"


def resource(name, *lines):
    return block(f'resource "terraform_data" "{name}"', *lines)


def moved(source, target):
    return block("moved", f"from = {source}", f"to = {target}")


class Module:
    def __init__(self, random, path):
        self.random, self.path = random, path
        self.values = []  # expressions of type string
        self.nodes = []
        self.past, self.present, self.overrides = [], [], []
        for name in NAMES:
            self.present.append(block(f'variable "{name}"', f'default = "{path} {name}"'))
            self.values.append(f"var.{name}")
        for name in NAMES:
            self.present.append(block("locals", f"{name} = {self.expression()}"))
            self.values.append(f"local.{name}")
        self.present.append(block('data "terraform_remote_state" "a"', 'backend = "local"',
                                  'config = { path = "../empty.tfstate" }', 'defaults = { v = "data" }'))
        self.values.append("data.terraform_remote_state.a.outputs.v")
        for name in NAMES:
            self.add_resource(name)
        for name, callee in zip(NAMES, CALLEES[path]):
            self.add_call(name, callee)
        for name in NAMES:
            self.present.append(block(f'output "{name}"', f"value = {self.expression()}"))
        # For callers to move in, move out and forget.
        self.present += [resource("adopted"), moved("terraform_data.older", "terraform_data.released")]
        self.past += [resource("older"), resource("forgotten")]
        if path in ROOTS:
            self.present += [resource("imported"), block("import", "to = terraform_data.imported", 'id = "x"')]

    def expression(self):
        first, second = self.random.choice(self.values), self.random.choice(self.values)
        return self.random.choice([
            f'"${{{first}}}-${{{second}}}"',
            f'join("+", [for a in [{first}, {second}] : a])',
            f'true ? {first} : {second}',
            f'{{ a = {first}, b = {second} }}.b',
            f'<<-EOT\n    %{{ if true }}${{{first}}}%{{ endif }} var.a ${{{second}}}\n  EOT',
        ])

    def history(self, prefix, name, key):
        """The name and the key of before, and the moves from there."""
        old_name, old_key = self.random.choice([name, f"old_{name}"]), self.random.choice([key, *REPETITIONS])
        if old_name != name:
            self.present.append(moved(prefix + old_name, prefix + name))
        if old_key != key and key:
            self.present.append(moved(prefix + name + old_key, prefix + name + key))
        return old_name, old_key if key else key

    def add_resource(self, name):
        address, key = f"terraform_data.{name}", self.random.choice(list(REPETITIONS))
        lines = [REPETITIONS[key], f"input = {self.expression()}"]
        if self.nodes:
            lines += [f"depends_on = [{self.nodes[0]}]",
                      block("lifecycle", f"replace_triggered_by = [{self.nodes[0]}]")]
        self.present.append(resource(name, *lines))
        if self.random.random() < 0.3:
            self.overrides.append(resource(name, f"input = {self.expression()}"))
        old_name, old_key = self.history("terraform_data.", name, key)
        if old_key == '["k"]' and self.random.random() < 0.7:
            self.past.append(resource(old_name, 'for_each = toset(["k", "j"])'))
            self.present += [resource(f"split_{name}"), moved(f'{address}["j"]', f"terraform_data.split_{name}")]
        else:
            self.past.append(resource(old_name, REPETITIONS[old_key]))
        self.values.append(f"{address}{key}.input")
        self.nodes.append(address)

    def add_call(self, name, callee):
        address, key = f"module.{name}", self.random.choice(list(REPETITIONS))
        source = f'source = "{posixpath.relpath(callee, self.path)}"'
        self.present.append(block(f'module "{name}"', source, REPETITIONS[key],
                                  *(f"{variable} = {self.expression()}" for variable in NAMES)))
        old_name, old_key = self.history("module.", name, key)
        self.past.append(block(f'module "{old_name}"', source, REPETITIONS[old_key]))
        inside = f"{address}{key}.terraform_data"
        if (old_name, old_key) == (name, key):
            self.past.append(resource(f"outer_{name}"))
            self.present.append(moved(f"terraform_data.outer_{name}", f"{inside}.adopted"))
        self.present += [resource(f"kept_{name}"), moved(f"{inside}.released", f"terraform_data.kept_{name}"),
                         block("removed", f"from = {address}.terraform_data.forgotten",
                               block("lifecycle", "destroy = false"))]
        for output in NAMES:
            forms = [f"{address}{key}.{output}"]
            if key:
                forms += [f"[for b in {address} : b.{output}][0]",
                          f"one({address if key == '[0]' else f'values({address})'}[*].{output})"]
            self.values.append(self.random.choice(forms))


def generate(random):
    """The files of the past and of the present."""
    past, present = {}, {}
    for path in CALLEES:
        module = Module(random, path)
        random.shuffle(module.present)
        half = len(module.present) // 2
        past[f"{path}/main.tf"] = "\n".join(module.past)
        present[f"{path}/main.tf"] = "\n".join(module.present[:half])
        present[f"{path}/more.tf"] = "\n".join(module.present[half:])
        present[f"{path}/override.tf"] = "\n".join(module.overrides)
    for root in ROOTS:
        present[f"{root}/terraform.tfvars"] = f'{random.choice(NAMES)} = "from a file"\n'
    present["empty.tfstate"] = '{"version": 4, "terraform_version": "1.5.0", "serial": 1, "lineage": "x"}'
    return past, present

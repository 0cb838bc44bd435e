"""Random modules in which values of resources and data sources reach a `count`, a `for_each` or an argument."""

# By type, the forms of an expression. S: string, N: number, B: bool, L: list of strings, M: map of strings.
FORMS = {
    "S": ['"p-${<S>}"', '"${<S>}-${<S>}"', "upper(<S>)", "(<B> ? <S> : <S>)", 'join("-", <L>)', "coalesce(<S>, <S>)",
          'try(<S>, "t")', 'format("f%s", <S>)', "element(concat([<S>], <L>), 0)", 'lookup(<M>, "a", "d")',
          "{ a = <S>, b = <S> }.b", "[<S>, <S>][0]", 'try(<M>["a"], "t")', 'try((<L>)[1], "t")', "jsonencode(<M>)",
          "tostring(<N>)", 'replace(<S>, "q", <S>)', "one([<S>])", 'merge(<M>, { a = <S> })["a"]'],
    "N": ["(<B> ? 1 : 0)", "(<B> ? 1 : 1)", "(<B> ? <N> : <N>)", "length(<L>)", "length(<M>)", "length(toset(<L>))",
          "(<N> + <N>)", "min(<N>, 2)", "length(terraform_data.two)", "length(keys(<M>))"],
    "B": ["(<S> != null)", '(<S> == "")', "(<S> == <S>)", "(<B> && <B>)", "(<B> || <B>)", "!<B>", "(<N> > 0)",
          "contains(<L>, <S>)", "can(<S>)", "(<L> != null)", 'startswith(<S>, "p")', "(length(<S>) > 0)"],
    "L": ["[<S>]", "[<S>, <S>]", "concat(<L>, <L>)", "compact(<L>)", "distinct(<L>)", "flatten([<L>, [<S>]])",
          "values(<M>)", "keys(<M>)", "[for x in <L> : upper(x)]", '[for x in <L> : x if x != ""]', "sort(<L>)",
          "[for x in <L> : <S> if <B>]", "(<B> ? <L> : [])", "(<B> ? <L> : <L>)", 'split(",", <S>)', "tolist(<L>)",
          "[for k, v in <M> : k]", "[for x in toset(<L>) : x]", "[{ a = <S> }][*].a"],
    "M": ["{ a = <S> }", "{ a = <S>, b = <S> }", "{ (<S>) = <S> }", "merge(<M>, <M>)", "tomap(<M>)", "(<B> ? <M> : {})",
          '{ for i, x in <L> : "k${i}" => x }', '{ for i, x in <L> : "${x}${i}" => "v" }', "try(<M>, {})",
          '{ for k, v in <M> : k => v if v != "" }', "zipmap([<S>], [<S>])"],
}
KNOWN = {"S": ['"a"', '"b"', "var.text", "terraform_data.one.input", "data.local_file.now.content"],
         "N": ["0", "1", "var.number"], "B": ["true", "false", "var.yes", "!var.yes"],
         "L": ["[]", '["a"]', "var.list", "terraform_data.two[*].input", "terraform_data.none[*].id"],
         "M": ["{}", '{ a = "a" }', "var.map"]}
COMPUTED = {"S": ["terraform_data.one.id", "terraform_data.one.output", "random_pet.one.id", "null_resource.one.id",
                  "terraform_data.two[1].id", 'terraform_data.keyed["a"].id', "data.local_file.named.content",
                  "data.local_file.waiting.content", "data.local_file.waiting.filename", "timestamp()"],
            "L": ["terraform_data.two[*].id", "terraform_data.some[*].id", "values(terraform_data.keyed)[*].id"],
            "M": ["{ for k, r in terraform_data.keyed : k => r.id }"]}
TYPES = {"S": "string", "N": "number", "B": "bool", "L": "list(string)", "M": "map(string)"}

# The values of these are not known to `check`. No collection is empty, as it assumes.
INPUTS = {"text": '"r"', "number": "2", "yes": "true", "list": '["r", "s"]', "map": '{ a = "r" }'}
FILE = '"${path.root}/text"'
BLOCKS = {
    "terraform_data.one": 'resource "terraform_data" "one" { input = "text" }',
    "terraform_data.two": 'resource "terraform_data" "two" {\n  count = 2\n  input = "i"\n}',
    "terraform_data.none": 'resource "terraform_data" "none" { count = 0 }',
    "terraform_data.some": 'resource "terraform_data" "some" { count = var.number }',
    "terraform_data.keyed": 'resource "terraform_data" "keyed" { for_each = toset(["a", "b"]) }',
    "random_pet.one": 'resource "random_pet" "one" {}',
    "null_resource.one": 'resource "null_resource" "one" {}',
    "local_file.now": f'data "local_file" "now" {{ filename = {FILE} }}',
    "local_file.named": 'data "local_file" "named" { filename = terraform_data.one.input }',
    "local_file.waiting": f'data "local_file" "waiting" {{\n  filename = {FILE}\n'
                          f'  depends_on = [terraform_data.one]\n}}',
}
PASSED = "".join(f"  {name} = var.{name}\n" for name in INPUTS)
VARIABLES = "".join(f'variable "{name}" {{}}\n' for name in INPUTS)


def shared_files():
    """A module that returns its argument for each type, and what the root needs."""
    files = {f"pass_{kind}/main.tf": f'variable "in" {{ type = {type_} }}\noutput "out" {{ value = var.in }}\n'
             for kind, type_ in (TYPES | {"any": "any"}).items()}
    return files | {"text": "content", "variables.tf": VARIABLES,
                    "terraform.tfvars": "".join(f"{name} = {value}\n" for name, value in INPUTS.items())}


class Module:
    def __init__(self, random, computed):
        self.random, self.computed, self.blocks = random, computed, []

    def expression(self, kind, depth):
        random = self.random
        if depth <= 0 and kind in self.computed and random.random() < 0.55:
            text = random.choice(self.computed[kind])
        elif depth <= 0 and (kind in self.computed or random.random() < 0.4):
            text = random.choice(KNOWN[kind])
        else:
            text = random.choice(FORMS[kind])
            while holes := [hole for hole in FORMS if f"<{hole}>" in text]:
                text = text.replace(f"<{holes[0]}>", self.expression(holes[0], depth - random.choice((1, 1, 2))), 1)
        name, route = f"v{len(self.blocks)}", random.random()
        if route < 0.15:
            self.blocks.append(f"locals {{\n  {name} = {text}\n}}")
            return f"local.{name}"
        if route < 0.25:
            self.blocks.append(f'module "{name}" {{\n  source = "../pass_{random.choice((kind, "any"))}"\n'
                               f"  in = {text}\n}}")
            return f"module.{name}.out"
        return text

    def text(self, last):
        text = "\n".join([*self.blocks, last]) + "\n"
        for name, block in reversed(BLOCKS.items()):
            if name in text:
                text += block + "\n"
        return VARIABLES + text


def expansion(random):
    """A module with one `count` or `for_each` that may be unknown."""
    module = Module(random, COMPUTED)
    kind, form = random.choice([("N", "count = {}"), ("L", "for_each = toset({})"), ("M", "for_each = {}")])
    argument = form.format(module.expression(kind, random.randint(1, 3)))
    return module.text(f'resource "terraform_data" "sink" {{\n  {argument}\n}}')


def replacement(random):
    """A module with one resource whose argument may depend on a data source."""
    module = Module(random, {"S": ["data.local_file.now.content", "data.local_file.now.filename"], "L": ["[]"]})
    type_, form = random.choice([
        ("terraform_data", "triggers_replace = %s"), ("terraform_data", "input = %s"),
        ("null_resource", "triggers = { a = %s }"), ("random_pet", "keepers = { a = %s }"),
        ("terraform_data", "triggers_replace = %s\n  lifecycle { ignore_changes = [triggers_replace] }")])
    return module.text(f'resource "{type_}" "sink" {{\n  {form % module.expression("S", random.randint(0, 1))}\n}}')

"""Faulty expressions in every kind of place, as one configuration with a file for each combination.

Terraform and pravoc report the errors of independent blocks in one run, so a run gives a verdict on each file.
"""
import json

DECLARATIONS = """
variable "flag" { default = false }
variable "text" { default = "a" }
variable "names" { default = [] }
variable "object" {
  type    = object({ a = string })
  default = { a = "a" }
}
variable "objects" {
  type    = map(object({ a = string }))
  default = {}
}
variable "numbers" {
  type    = set(number)
  default = []
}
variable "list" {
  type    = list(string)
  default = []
}
variable "eph" {
  type      = string
  default   = "a"
  ephemeral = true
}
variable "sens" {
  type      = string
  default   = "a"
  sensitive = true
}
resource "terraform_data" "one" { input = { a = 1 } }
resource "terraform_data" "many" { count = 0 }
resource "terraform_data" "keyed" { for_each = {} }
module "one" { source = "%(leaf)s" }
module "many" {
  source = "%(leaf)s"
  count  = 0
}
module "typed" { source = "%(leaf)s/typed" }
module "many_typed" {
  source   = "%(leaf)s/typed"
  for_each = {}
}
"""
LEAF = """
variable "text" {
  type    = string
  default = "a"
}
variable "strict" {
  type     = string
  default  = "a"
  nullable = false
}
variable "short" {
  default = "a"
  validation {
    condition     = var.short != "long"
    error_message = "Too long."
  }
}
variable "eph" {
  default   = "a"
  ephemeral = true
}
output "text" { value = "${var.text}${var.strict}${var.short}!" }
output "object" { value = { a = 1 } }
output "eph" {
  value     = var.eph
  ephemeral = true
}
"""
TYPED = """
output "typed" {
  type  = object({ a = number })
  value = { a = 1 }
}
"""

FAULTS = [
    "var.object.missing", "var.text.missing", "var.list.missing", "upper(var.list)", "upper()", "nothing(1)", "[1][3]",
    'tonumber("x")', "var.missing", "var.flag ? var.list : var.object", "1 + var.list", '"a${var.list}"',
    "terraform_data.one.missing", "terraform_data.one.id.missing", "terraform_data.one.output.missing",
    "terraform_data.many[0].missing", "terraform_data.many[0].id.missing", "terraform_data.many.id",
    'terraform_data.keyed[var.text].missing', "terraform_data.many[*].missing", "upper(terraform_data.one)",
    "upper(terraform_data.many[0])", "upper(terraform_data.many)", "module.one.missing", "module.one.object.missing",
    "module.one.text.missing", "module.one[0].text", "module.many[0].missing", "module.many.text",
    "module.many[*].missing", "upper(module.one)", "upper(module.many)", 'file("missing")', "{ var.text = 1 }",
    "module.typed.typed.missing", 'module.many_typed["a"].typed.missing', "values(module.many_typed)[*].typed.missing",
    "module.many[*].text.missing", "[for m in module.many : m.missing]",
    "provider::none::f(1)", "var.eph", "var.sens", "module.one.eph", "terraform_data.one.id",
]
# What surrounds a fault in an expression.
GUARDS = [
    "%s", "var.flag ? (%s) : null", "false ? (%s) : null", "true ? (%s) : null", "[for x in var.names : (%s)]",
    "[for x in [] : (%s)]", "[for x in [1] : (%s)]", "[for x in var.list : x if (%s) != null]",
    "var.flag && (%s) == 1", "false && (%s) == 1", "try(%s, null)",
]
RESOURCE = 'resource "terraform_data" "NAME" {\n%s\n}\n'
CONDITION = "{\ncondition = %s\nerror_message = %s\n}"
TESTED = CONDITION % ("(VALUE) != var.text", '"a"')
CALL = 'module "NAME" {\nsource = "LEAF"\n%s\n}\n'
INPUT = RESOURCE % "input = VALUE"
PLACES = {
    "local": "locals {\nNAME = VALUE\n}\n",
    "output": 'output "NAME" {\nvalue = VALUE\n}\n',
    "input": INPUT,
    "count0": RESOURCE % "count = 0\ninput = VALUE",
    "each": RESOURCE % "for_each = var.objects\ninput = VALUE",
    "precondition": RESOURCE % ("count = 0\nlifecycle {\nprecondition %s\n}" % TESTED),
    "message": RESOURCE % ("lifecycle {\npostcondition %s\n}" % CONDITION % ("var.flag", "jsonencode(VALUE)")),
    "assert": 'check "NAME" {\nassert %s\n}\n' % TESTED,
    "validation": 'variable "NAME" {\ndefault = 1\nvalidation %s\n}\n' % CONDITION % ("(VALUE) != var.NAME", '"a"'),
    "output_precondition": 'output "NAME" {\nvalue = 1\nprecondition %s\n}\n' % TESTED,
    "provisioner": RESOURCE % 'count = 0\nprovisioner "local-exec" {\ncommand = jsonencode(VALUE)\n}',
    "argument": CALL % "count = 0\ntext = jsonencode(VALUE)",
    "count": RESOURCE % "count = length(jsonencode(VALUE))",
    "for_each": RESOURCE % "for_each = toset([jsonencode(VALUE)])",
}
# These are put in every place; all of FAULTS only in INPUT.
TYPICAL = ["var.object.missing", "nothing(1)", "[1][3]", "module.one.object.missing", "var.eph", "var.sens"]
IMPORT = RESOURCE % "" + "import {\nto = terraform_data.NAME\nid = %s\n}\n"
BLOCKS = [
    *(RESOURCE % f"for_each = var.objects\ninput = {value}" for value in (
        "each.value.missing", "each.key.missing", "upper(each.value)", "each.value.a.missing", "each.missing")),
    RESOURCE % "for_each = { a = { b = 1 } }\ninput = each.value.missing",
    RESOURCE % "for_each = { a = var.eph }\ninput = each.value",
    RESOURCE % "count = 0\ninput = count.index.missing",
    *(RESOURCE % f"count = {value}" for value in (
        "var.list", "-1", "null", "module.one.object", "[module.one.text]", "terraform_data.one", "var.eph")),
    *(RESOURCE % f"for_each = {value}" for value in (
        "var.list", "var.numbers", "toset([1])", "null", "toset([null])", "module.one.text", "[module.one.text]",
        "terraform_data.many[*].id", "{ a = var.sens }", "toset([var.sens])", "terraform_data.one.id",
        "toset([module.one.eph])")),
    *(CALL % f"{repeat}{argument}" for repeat in ("", "count = 0\n") for argument in (
        "text = var.list", "text = module.one.object", "text = [module.one.text]", "text = terraform_data.one",
        'text = [for x in [1] : x]', 'short = "long"', "strict = null", "text = module.one.eph", "eph = var.eph")),
    CALL % "for_each = var.objects\ntext = each.value",
    *(f'output "NAME" {{\ntype = string\nvalue = {value}\n}}\n' for value in (
        "var.list", "module.one.object", "[module.one.text]")),
    *('output "NAME" {\nvalue = 1\nprecondition %s\n}\n' % CONDITION % pair for pair in (
        ("var.list", '"a"'), ("var.flag", "var.list"), ("[module.one.text]", '"a"'), ("module.one.object", '"a"'),
        ("path.module == 1", '"a"'))),
    *(RESOURCE % ("lifecycle {\nprecondition %s\n}" % CONDITION % pair) for pair in (
        ("var.list", '"a"'), ("var.flag", "var.list"), ("[module.one.text]", '"a"'), ("module.one.object", '"a"'))),
    RESOURCE % ("lifecycle {\npostcondition %s\n}" % CONDITION % ("self.missing == 1", '"a"')),
    RESOURCE % ("lifecycle {\npostcondition %s\n}" % CONDITION % ("self.id.missing == 1", '"a"')),
    *(RESOURCE % f'count = 0\nprovisioner "local-exec" {{\ncommand = {value}\n}}' for value in (
        "var.list", "module.one.object", "[module.one.text]", "self.missing", "self.id.missing")),
    RESOURCE % "lifecycle {\nreplace_triggered_by = [terraform_data.one.missing]\n}",
    *(f'data "terraform_remote_state" "NAME" {{\ncount = 0\nbackend = {value}\n}}\n' for value in (
        "var.list", "module.one.object", "[module.one.text]", "var.eph", "module.one.eph")),
]
ROOT_BLOCKS = [IMPORT % value for value in ("var.eph", "var.sens", "var.list", "var.object.missing", "[1][3]",
                                            "var.flag ? var.object.missing : 1")]


def blocks():
    """(text, whether it is in a module without instances)"""
    values = [guard % fault for fault in FAULTS for guard in GUARDS]
    typical = [guard % fault for fault in TYPICAL for guard in (GUARDS[0], GUARDS[1], GUARDS[4], GUARDS[6])]
    placed = [place.replace("VALUE", value) for place in PLACES.values() for value in typical]
    common = placed + BLOCKS + [PLACES["count0"].replace("VALUE", fault) for fault in FAULTS]
    return list(dict.fromkeys([(INPUT.replace("VALUE", value), False) for value in values] +
                              [(text, False) for text in common + ROOT_BLOCKS] + [(text, True) for text in common]))


def is_argued(name, text):
    """Whether the verdicts differ as docs/decisions/validate-verdict.md says."""
    nested = name.startswith("none/")
    if "replace_triggered_by" in text or "path.module == 1" in text:
        return True
    if 'short = "long"' in text:
        return nested or "count = 0" in text
    return nested and ("count = -1" in text or "count = null" in text)


def write(project, chosen):
    """Returns the texts by file name."""
    files = {"leaf/main.tf": LEAF, "leaf/typed/main.tf": TYPED,
             "main.tf": DECLARATIONS % {"leaf": "./leaf"} + 'module "none" {\nsource = "./none"\ncount = 0\n}\n',
             "none/main.tf": DECLARATIONS % {"leaf": "../leaf"}}
    cases = {}
    for number, (text, nested) in enumerate(chosen):
        name = f"c{number}"
        cases[f"none/{name}.tf" if nested else f"{name}.tf"] = \
            text.replace("NAME", name).replace("LEAF", "../leaf" if nested else "./leaf")
    project.write(files | cases)
    return cases


def findings(answer, severity):
    """The summaries of `validate -json`, by file name."""
    found = {}
    for diagnostic in json.loads(answer.stdout)["diagnostics"]:
        if diagnostic["severity"] == severity:
            found.setdefault(diagnostic.get("range", {}).get("filename", ""), []).append(diagnostic["summary"])
    return found

"""Configurations whose plans are shown as JSON by both programs.

Each case is a list of steps: the files, and arguments of plan and apply. All but the last are applied, the last is
planned and shown.
"""

MODULE = {
    "m/main.tf": """
variable "v" {}
variable "w" { default = null }
variable "o" {
  type        = object({ a = string, b = optional(list(number), [1, 2]) })
  default     = { a = "x" }
  description = "an object with a default inside"
}
resource "terraform_data" "i" { input = [var.v, var.w, var.o.b] }
module "inner" {
  source = "./inner"
  count  = 1
}
output "o" { value = terraform_data.i.output }
output "s" {
  value     = terraform_data.i.id
  sensitive = true
}
""",
    "m/inner/main.tf": """
resource "terraform_data" "deep" { input = path.root }
""",
}

VARIABLES = """
variable "n" {
  type        = number
  default     = 2
  description = "how many"
}
variable "secret" {
  type      = string
  default   = "hidden"
  sensitive = true
}
variable "given" {}
"""

OTHER_STATE = {
    "other.tfstate": '{"version":4,"terraform_version":"1.11.4","serial":1,"lineage":"x",'
                     '"outputs":{"foo":{"value":["bar"],"type":["list","string"]}},"resources":[]}',
}


def one(text, *arguments, **files):
    return [({"main.tf": text, **files}, arguments)]


def two(before, after, *arguments):
    return [({"main.tf": before}, ()), ({"main.tf": after}, arguments)]


A = 'resource "terraform_data" "a" { input = "one" }\n'
B = 'resource "terraform_data" "b" { input = terraform_data.a.output }\noutput "o" { value = terraform_data.b.id }\n'

CASES = {
    "empty": one("# nothing\n"),
    "one resource": one(A),
    "references": one(VARIABLES + """
locals {
  l     = [for i in range(var.n) : "x${i}"]
  q     = { a = 1, "x y" = { z = 2 } }
  index = "a"
}
resource "terraform_data" "a" {
  count = var.n
  input = { name = "n${count.index}", l = local.l, idx = local.l[0], s = nonsensitive(var.secret) }
}
resource "terraform_data" "b" {
  for_each = toset(["k", "l"])
  input    = [terraform_data.a[0].output.name, each.key, each.value]
}
resource "terraform_data" "c" {
  for_each         = { p = { q = 1 }, r = { q = 2 } }
  input            = { (var.given) = local.q[local.index], b = local.q.a, c = local.q["x y"].z, d = each.value.q }
  triggers_replace = [var.given, var.given, [for k, v in { a = var.given } : "${k}${v}${var.n}" if v != var.given]]
}
resource "terraform_data" "d" {
  input = var.given == "a" ? jsonencode(resource.terraform_data.b["k"].output) : join(",", terraform_data.a[*].id)
}
output "all" {
  value     = [terraform_data.b, terraform_data.a[*].id, terraform_data.c["p"]]
  sensitive = true
}
""", "-var=given=a"),
    "constants": one("""
resource "terraform_data" "a" {
  input            = { n = 1, f = 1.5, s = "a<b>&", b = true, x = null, l = [1, "two", [3]], e = {}, big = 1234567890123 }
  triggers_replace = 1 + 2 * 3
}
resource "terraform_data" "b" {
  input            = [for x in [1, 2] : x * 2]
  triggers_replace = "a${"b"}c"
}
resource "terraform_data" "c" {
  input            = upper("x")
  triggers_replace = null
}
resource "terraform_data" "d" {
  input = <<-EOT
    two
      lines
  EOT
}
"""),
    "modules": one(VARIABLES + """
resource "terraform_data" "a" { input = var.n }
module "m" {
  source     = "./m"
  for_each   = { q = 1, p = 2 }
  v          = each.value
  w          = module.n.o
  depends_on = [terraform_data.a]
}
module "n" {
  source = "./m"
  v      = "lit"
  w      = terraform_data.a[*].output
  o      = { a = var.given, b = [3] }
}
output "o" {
  value       = { a = module.m["q"].o, b = module.n, c = module.m }
  sensitive   = true
  description = "all of them"
  depends_on  = [module.m, terraform_data.a]
}
""", "-var=given=a", **MODULE),
    "providers": one("""
terraform {
  required_providers {
    t = { source = "terraform.io/builtin/terraform" }
  }
}
provider "t" { alias = "w" }
resource "terraform_data" "a" { provider = t.w }
resource "terraform_data" "b" { provider = t }
module "k" {
  source    = "./k"
  providers = { tt = t.w, tt.z = t }
}
module "m" { source = "./m" }
""", **{"k/main.tf": """
terraform {
  required_providers {
    tt = {
      source                = "terraform.io/builtin/terraform"
      configuration_aliases = [tt.z]
    }
  }
}
resource "terraform_data" "g" { provider = tt }
resource "terraform_data" "h" { provider = tt.z }
""", "m/main.tf": """
terraform {
  required_providers {
    terraform = { source = "terraform.io/builtin/terraform" }
  }
}
provider "terraform" { alias = "in" }
resource "terraform_data" "i" { provider = terraform.in }
resource "terraform_data" "j" {}
"""}),
    "data": one("""
resource "terraform_data" "a" { input = "other.tfstate" }
data "terraform_remote_state" "now" {
  backend = "local"
  config  = { path = "${path.module}/other.tfstate" }
}
data "terraform_remote_state" "later" {
  backend  = "local"
  config   = { path = terraform_data.a.output }
  defaults = { x = terraform.workspace }
}
data "terraform_remote_state" "after" {
  backend    = "local"
  config     = { path = "other.tfstate" }
  depends_on = [terraform_data.a]
}
output "foo" { value = data.terraform_remote_state.now.outputs.foo }
output "bar" { value = data.terraform_remote_state.later.outputs }
""", **OTHER_STATE),
    "checks_in_modules": [({"main.tf": """
module "a" {
  source   = "./m"
  for_each = toset(["x.y", "z"])
  v        = 1
}
module "b" {
  source = "./m"
  v      = 2
}
""", "m/main.tf": """
variable "v" {
  type = number
  validation {
    condition     = var.v > 0
    error_message = "No."
  }
}
output "o" {
  value = 1
  precondition {
    condition     = var.v > 0
    error_message = "No."
  }
}
check "c" {
  assert {
    condition     = var.v > 0
    error_message = "No."
  }
}
resource "terraform_data" "a" {
  lifecycle {
    precondition {
      condition     = var.v > 0
      error_message = "No."
    }
  }
}
"""}, ())],
    "checks": one(VARIABLES + """
variable "checked" {
  default = "x"
  validation {
    condition     = var.checked != "no"
    error_message = "It is no."
  }
}
resource "terraform_data" "a" {
  count = var.n
  input = "x"
  lifecycle {
    precondition {
      condition     = var.n > 0
      error_message = "Too few."
    }
    postcondition {
      condition     = self.output != "y"
      error_message = "It is y."
    }
  }
}
output "o" {
  value = terraform_data.a[0].input
  precondition {
    condition     = var.n > 1
    error_message = "Too few."
  }
}
check "holds" {
  assert {
    condition     = var.n == 2
    error_message = "Not two."
  }
}
check "fails" {
  assert {
    condition     = var.n == 3
    error_message = "Not three, but ${var.n}."
  }
}
""", "-var=given=a"),
    "check with data": one("""
check "c" {
  data "terraform_remote_state" "inner" {
    backend = "local"
    config  = { path = "other.tfstate" }
  }
  assert {
    condition     = data.terraform_remote_state.inner.outputs.foo[0] == "bar"
    error_message = "It is not bar."
  }
}
""", **OTHER_STATE),
    "sensitive": one(VARIABLES + """
resource "terraform_data" "a" {
  input            = { plain = var.given, hidden = var.secret, deep = [{ x = var.secret, y = 1 }], m = { k = sensitive("v") } }
  triggers_replace = [var.secret]
}
resource "terraform_data" "c" { input = var.secret }
output "hidden" {
  value     = terraform_data.a.input
  sensitive = true
}
output "plain" { value = terraform_data.a.input.plain }
""", "-var=given=a"),
    "ephemeral": one("""
variable "token" {
  ephemeral = true
  type      = string
  default   = "CANARY default"
}
variable "absent" {
  ephemeral = true
  default   = null
}
resource "terraform_data" "a" { input = ephemeralasnull(var.token) }
output "o" { value = ephemeralasnull(var.token) }
""", "-var=token=CANARY"),
    "no change": two(A, A),
    "update": two(A + 'output "o" { value = terraform_data.a.output }\n',
                  'resource "terraform_data" "a" { input = { now = "an object", id = terraform_data.b.id } }\n'
                  'resource "terraform_data" "b" {}\n'
                  'output "o" { value = terraform_data.a.output }\n'),
    "replace": two("""
resource "terraform_data" "a" { triggers_replace = ["x", 1] }
resource "terraform_data" "b" { input = terraform_data.a.id }
""", """
resource "terraform_data" "a" { triggers_replace = ["y", 1] }
resource "terraform_data" "b" {
  input = terraform_data.a.id
  lifecycle { replace_triggered_by = [terraform_data.a] }
}
"""),
    "replace, create first": two("""
resource "terraform_data" "a" {
  triggers_replace = { x = 1 }
  lifecycle { create_before_destroy = true }
}
""", """
resource "terraform_data" "a" {
  triggers_replace = { x = 2 }
  lifecycle { create_before_destroy = true }
}
"""),
    "replace by request": two(A, A, "-replace=terraform_data.a"),
    "orphans": two("""
resource "terraform_data" "a" { count = 3 }
resource "terraform_data" "b" { for_each = toset(["x", "y"]) }
resource "terraform_data" "c" { input = "gone" }
output "gone" { value = terraform_data.c.output }
output "gone_too" {
  value     = "s"
  sensitive = true
}
""", """
resource "terraform_data" "a" { count = 1 }
resource "terraform_data" "b" { for_each = toset(["x", "z"]) }
"""),
    "modules gone": [({"main.tf": 'module "m" {\n  source = "./m"\n  count = 2\n  v = 1\n}\n', **MODULE}, ()),
                     ({"main.tf": 'module "m" {\n  source = "./m"\n  count = 1\n  v = 1\n}\n', **MODULE}, ())],
    "destroy": two(A + B, A + B, "-destroy"),
    "refresh only": two(A + B, A + B + 'output "p" { value = "new" }\n', "-refresh-only"),
    "outputs": two("""
output "same" { value = [1, 2] }
output "other" { value = { a = 1 } }
output "hidden" { value = "x" }
output "null" { value = null }
""", """
output "same" { value = [1, 2] }
output "other" { value = { a = "1", b = [] } }
output "hidden" {
  value     = "x"
  sensitive = true
}
output "null" { value = null }
output "new" { value = timestamp() }
"""),
    "targets": two(A + 'resource "terraform_data" "b" { input = "x" }\n',
                   'resource "terraform_data" "a" { input = "two" }\nresource "terraform_data" "b" { input = "y" }\n',
                   "-target=terraform_data.a"),
    "many instances": one("""
resource "terraform_data" "a" { count = 11 }
resource "terraform_data" "a0" {}
resource "terraform_data" "b" { for_each = toset(["10", "9", "a b", "Z"]) }
module "m" {
  source = "./m"
  count  = 11
  v      = 1
}
""", **MODULE),
    "forgotten": two("""
resource "terraform_data" "a" { count = 2 }
resource "terraform_data" "b" { input = 1 }
""", """
removed {
  from = terraform_data.a
  lifecycle { destroy = false }
}
resource "terraform_data" "b" { input = 1 }
"""),
    "generated configuration": one("""
import {
  to = terraform_data.made
  id = "there"
}
""", "-generate-config-out=made.tf"),
    "json syntax": [({"main.tf.json": """{
  "variable": {"v": {"default": "x", "description": "one"}},
  "resource": {"terraform_data": {
    "a": {"input": "${var.v}", "triggers_replace": ["lit", "${var.v}"]},
    "b": {"count": 2, "input": "lit ${terraform_data.a.id}", "depends_on": ["terraform_data.a"]}}},
  "output": {"o": {"value": "${terraform_data.b[0].id}"}}
}"""}, ())],
    "unknown parts": one("""
resource "terraform_data" "a" { input = "x" }
resource "terraform_data" "b" {
  input = { known = 1, unknown = terraform_data.a.id, deep = [{ x = terraform_data.a.id }, 2], all = [terraform_data.a.id] }
}
output "o" { value = { b = terraform_data.b.input, k = "known" } }
output "u" { value = terraform_data.a.id }
"""),
}

#!/usr/bin/env python3
# ctest-labels: limits core
"""What `pravoc ir` prints grows with the source, in each of its forms: four times the source gives about four times the
text, and not sixteen times. In each shape, many values share something that grows too.
"""
import re
import unittest

from harness import ProjectCase, block

SMALL, LARGE = 60, 240
MAX_RATIO = 6
SHORT = 2000  # bytes: any growth of a shorter text is harmless
CUE = """package p
import "pravo.dev/providers/hashicorp/random"
$random: random.#Provider
"""


def lines(count, template, separator="\n"):
    return separator.join(template.replace("<i>", str(i)).replace("<next>", str(i + 1)) for i in range(count))


def in_module(text, *arguments):
    """Only in a called module do the marks of variables have symbols."""
    return {"main.tf": block('module "m"', 'source = "./m"', *arguments), "m/main.tf": text}


def shared_type(n):
    return {"main.tf": block('variable "v"', f"type = object({{ {lines(n, 'name<i> = string', ', ')} }})") +
            block("locals", lines(n, "a<i> = [var.v]"), f"all = [for x in [1] : [{lines(n, '[x, var.v]', ', ')}]]")}


def shared_marks(n):
    return {"main.tf": block("locals", f"all = {{ {lines(n, 'name<i> = sensitive(<i>)', ', ')} }}",
                             lines(n, "a<i> = [local.all]"))}


def shared_inputs(n):
    return in_module(lines(n, 'variable "v<i>" { default = "" }') + "\n" +
                     block("locals", f'all = "{lines(n, "${var.v<i>}", "")}"', lines(n, "a<i> = upper(local.all)")))


def converted_input(n):
    inner = block('variable "v"', f"type = list(object({{ {lines(n, 'name<i> = string', ', ')} }}))")
    return in_module('variable "v" { default = [] }\n' + block('module "m"', 'source = "../inner"', "v = var.v") +
                     block("locals", lines(n, "a<i> = module.m.all"))) | {
        "inner/main.tf": inner + 'output "all" { value = var.v }\n'}


def doubled_values(n):
    return in_module('variable "v" { default = "" }\n' + block(
        "locals", "a0 = [var.v, sensitive(1)]", lines(n // 15, "a<next> = { x = local.a<i>, y = local.a<i> }"),
        lines(n, f"b<i> = local.a{n // 15}.x")))


def nested_loops(n):
    return {"main.tf": block("locals", f"all = {'[for x in [1] : ' * n}x{']' * n}")}


def shared_dependencies(n):
    return {"main.tf": lines(n, 'resource "terraform_data" "a<i>" {}') + "\n" +
            block("locals", f"all = [{lines(n, 'terraform_data.a<i>.id', ', ')}]") +
            lines(n, 'resource "terraform_data" "b<i>" { input = local.all }')}


def shared_ephemerals(n):
    return {"main.tf": lines(n, 'ephemeral "vault_secret" "a<i>" {}') + "\n" +
            block('provider "aws"', f"keys = [{lines(n, 'ephemeral.vault_secret.a<i>.value', ', ')}]") +
            lines(n, 'resource "aws_db" "b<i>" {}')}


def types_from_schemas(n):
    return {"main.tf": lines(n, 'resource "tls_self_signed_cert" "a<i>" {\n  private_key_pem = ""\n'
                                '  allowed_uses = []\n  validity_period_hours = 1\n}') + "\n" +
            block("locals", f"all = [{lines(n, 'tls_self_signed_cert.a<i>', ', ')}]", lines(n, "a<i> = local.all"))}


# A specification is compiled after its evaluation, which copies a struct into each object that uses it. So its shapes
# share only what is computed from the results of providers.
def cue_chain(n):
    return {"main.cue": CUE + "a0: $random.#Resource.random_password & {length: 8}\n" +
            lines(n, 'a<next>: $random.#Resource.random_password & {length: 8, keepers: {x: a<i>.result, y: a0.id}}')}


def cue_shared_result(n):
    return {"main.cue": CUE + lines(n, "a<i>: $random.#Resource.random_password & {length: 8}") +
            '\n_all: "' + lines(n, r"\(a<i>.result)", "") + '"\n' +
            lines(n, "b<i>: $random.#Resource.random_pet & {prefix: _all}")}


SHAPES = [shared_type, shared_marks, shared_inputs, converted_input, doubled_values, nested_loops, shared_dependencies,
          shared_ephemerals, types_from_schemas, cue_chain, cue_shared_result]


class Growth(ProjectCase):
    def sizes(self, files, forms):
        self.fresh_directory()
        self.write(files)
        return {form: len(self.out("ir", form, PRAVO_OWN_PROVIDERS="random,tls")) for form in forms}

    def test_each_form(self):
        phases = re.search(r"one of (parse,.*?) -", " ".join(self.out("ir", "-help").split()))[1].split(", ")
        for shape in SHAPES:
            forms = ["."] + [f"-print-after={phase}" for phase in phases]
            if shape.__name__.startswith("cue"):
                forms.remove("-print-after=parse")
            few, many = (self.sizes(shape(n), forms) for n in (SMALL, LARGE))
            self.assertGreater(few["-print-after=lower"], SHORT, shape.__name__)
            for form in forms:
                with self.subTest(f"{shape.__name__} {form}"):
                    self.assertLess(many[form], MAX_RATIO * max(few[form], SHORT), f"from {few[form]}")


if __name__ == "__main__":
    unittest.main()

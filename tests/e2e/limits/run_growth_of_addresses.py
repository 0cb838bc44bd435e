#!/usr/bin/env python3
# ctest-labels: limits terraform
# ctest-timeout: 600
"""Plans in which the number of addresses, blocks or arguments grows with the number of instances stay linear.

As in the other growth tests, the measure is the ratio of processor times. Arguments select cases.
"""
import json
import resource
import sys
import tempfile

from harness import Project, require

SMALL, LARGE = 1_000, 10_000
MAX_RATIO = 30  # linear growth gives 10, quadratic growth 100
SHORT = 0.03  # seconds: a shorter run is mostly the start of the program

ONE = 'resource "terraform_data" "r" {}\n'


def lines(count, template):
    return "".join(template.replace("#", str(i)) + "\n" for i in range(count))


def counted(count):
    return f'resource "terraform_data" "r" {{\n count = {count}\n}}\n'


def called(repetition):
    return f'module "m" {{\n source = "./m"\n {repetition}\n}}\n'


def state(*resources):
    """Each resource is its module, its name and its keys."""
    attributes = {"id": "i", "input": None, "output": None, "triggers_replace": None}
    return json.dumps({"version": 4, "terraform_version": "1.15.5", "serial": 1, "lineage": "l", "resources": [
        {**({"module": module} if module else {}), "mode": "managed", "type": "terraform_data", "name": name,
         "provider": 'provider["terraform.io/builtin/terraform"]',
         "instances": [{**({} if key is None else {"index_key": key}), "schema_version": 0, "attributes": attributes}
                       for key in keys]} for module, name, keys in resources]})


# A case gives the files, the options of `plan` and a part of its output.
def target_file(n):
    return ({"main.tf": counted(2 * n), "list": lines(n, "terraform_data.r[#]")}, ["-target-file=list"], f"{n} to add")


def target_file_of_missing_keys(n):
    return ({"main.tf": counted(n), "list": lines(n, 'terraform_data.r["#"]'),
             "terraform.tfstate": state(("", "r", range(n)))}, ["-destroy", "-target-file=list"], "No changes")


def exclude_file_of_modules(n):
    return ({"main.tf": called(f"count = {2 * n}"), "m/main.tf": ONE, "list": lines(n, "module.m[#]")},
            ["-exclude-file=list"], f"{n} to add")


def destroy_of_many_resources(n):
    return ({"main.tf": lines(n, 'resource "terraform_data" "r#" {}'), "list": lines(n, "terraform_data.r#"),
             "terraform.tfstate": state(*(("", f"r{i}", [None]) for i in range(n)))},
            ["-destroy", "-target-file=list"], f"{n} to destroy")


def replace(n):
    return ({"main.tf": counted(n), "terraform.tfstate": state(("", "r", range(n)))},
            lines(n, "-replace=terraform_data.r[#]").split(), f"{n} to destroy")


def map_for_each_instance(n, attribute, argument="var.services", wrap="{}", step=""):
    kind = f"map(object({{ port = number, replicas = {attribute} }}))"
    services = {f"s{i}": {"port": i, "replicas": 1} for i in range(n)}
    return ({"main.tf": f'variable "services" {{ type = {kind} }}\n'
             + called(f"for_each = var.services\n name = each.key\n peers = {argument}"),
             "m/main.tf": f'variable "name" {{}}\nvariable "peers" {{ type = {wrap.format(kind)} }}\n'
             f'resource "terraform_data" "r" {{ input = var.peers{step}[var.name].port }}\n',
             "terraform.tfvars.json": json.dumps({"services": services})}, [], f"{n} to add")


def optional_map(n):
    return map_for_each_instance(n, "optional(number)")


def map_with_defaults(n):
    return map_for_each_instance(n, "optional(number, 2)")


def object_as_map(n):
    return map_for_each_instance(n, "number", "{ for name, service in var.services : name => service }")


def optional_map_in_an_object(n):
    return map_for_each_instance(n, "optional(number)", "{ own = each.key, all = var.services }",
                                 "object({{ own = string, all = {} }})", ".all")


def imports(count, target):
    return lines(count, f'import {{\n to = {target}\n id = "i#"\n}}')


def imports_of_instances(n):
    return {"main.tf": counted(n) + imports(n, "terraform_data.r[#]")}, [], f"{n} to import"


def imports_into_modules(n):
    return ({"main.tf": called(f"count = {n}") + imports(n, "module.m[#].terraform_data.r"), "m/main.tf": ONE}, [],
            f"{n} to import")


def imports_of_resources(n):
    return ({"main.tf": lines(n, 'resource "terraform_data" "r#" {}') + imports(n, "terraform_data.r#")}, [],
            f"{n} to import")


def imports_with_for_each(n):
    block = "import {\n for_each = [2 * #, 2 * # + 1]\n to = terraform_data.r[each.value]\n id = each.key\n}"
    return {"main.tf": counted(n) + lines(n // 2, block)}, [], f"{n} to import"


def one_import_with_for_each(n):
    block = f"import {{\n for_each = {list(range(n))}\n to = terraform_data.r[each.key]\n id = each.value\n}}\n"
    return {"main.tf": counted(n) + block}, [], f"{n} to import"


def moves(count, source, destination):
    return lines(count, f"moved {{\n from = {source}\n to = {destination}\n}}")


def each_of(count):
    return f"for_each = toset({json.dumps([f'k{i}' for i in range(count)])})"


def moves_of_instances_in_a_module(n):
    source = (f'resource "terraform_data" "r" {{ {each_of(n)} }}\n'
              + moves(n, "terraform_data.r[#]", 'terraform_data.r["k#"]'))
    return ({"main.tf": called(""), "m/main.tf": source, "terraform.tfstate": state(("module.m", "r", range(n)))}, [],
            "0 to add")


def moves_of_modules(n):
    return ({"main.tf": called(each_of(n)) + moves(n, "module.m[#]", 'module.m["k#"]'), "m/main.tf": ONE,
             "terraform.tfstate": state(*((f"module.m[{i}]", "r", [None]) for i in range(n)))}, [], "0 to add")


def moves_of_resources_into_modules(n):
    return ({"main.tf": called(f"count = {n}") + moves(n, "terraform_data.r#", "module.m[#].terraform_data.r"),
             "m/main.tf": ONE, "terraform.tfstate": state(*(("", f"r{i}", [None]) for i in range(n)))}, [], "0 to add")


def renames(n):
    source = lines(n, 'resource "terraform_data" "s#" {}') + moves(n, "terraform_data.r#", "terraform_data.s#")
    return ({"main.tf": source, "terraform.tfstate": state(*(("", f"r{i}", [None]) for i in range(n)))}, [], "0 to add")


def removed(n):
    return ({"main.tf": lines(n, "removed {\n from = terraform_data.r#\n lifecycle { destroy = true }\n}"),
             "terraform.tfstate": state(*(("", f"r{i}", [None]) for i in range(n)))}, [], f"{n} to destroy")


CASES = [
    target_file, target_file_of_missing_keys, exclude_file_of_modules, destroy_of_many_resources, replace,
    optional_map, map_with_defaults, object_as_map, optional_map_in_an_object,
    imports_of_instances, imports_into_modules, imports_of_resources, imports_with_for_each, one_import_with_for_each,
    moves_of_instances_in_a_module, moves_of_modules, moves_of_resources_into_modules, renames, removed,
]


def seconds(case, count):
    files, options, expected = case(count)
    with tempfile.TemporaryDirectory() as directory:
        project = Project(f"{directory}/work", files)
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        result = project.run("plan", *options)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
    require(f"{case.__name__} says `{expected}`", expected in result.stdout, result.stdout[-1000:])
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main():
    failed = False
    for case in CASES:
        if sys.argv[1:] and case.__name__ not in sys.argv[1:]:
            continue
        few, many = seconds(case, SMALL), seconds(case, LARGE)
        linear = many <= MAX_RATIO * max(few, SHORT)
        failed |= not linear
        print(f"{'ok' if linear else 'FAILED'} {case.__name__}: {few:.2f} s, with ten times the input {many:.2f} s")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())

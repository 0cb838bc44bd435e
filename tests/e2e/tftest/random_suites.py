"""Seeded test files for one fixed module: their variables, states, commands, assertions and expected failures vary."""
import random

from suites import block, data, expect, logged, module, output, rule, run, variable, variables

NUMBER = {"type": "number", "default": "0"}
FILES = {
    "main.tf":
        variable("n", rule("validation", "var.n != 9"), **NUMBER) + variable("size", **NUMBER) +
        variable("hidden", sensitive="true", **NUMBER) + "locals {\n  sum = var.n + var.size\n}\n" +
        logged("a", '"a"', triggers_replace="var.n") +
        data("b", block("lifecycle", rule("precondition", "var.size != 3"), rule("postcondition", "self.output != 8")),
             count="var.size", input="var.n + count.index") +
        block('module "child"', source='"./child"', n="local.sum") + block('check "c"', expect("var.n != 7")) +
        output("n", "var.n", rule("precondition", "var.n != 6")) + output("late", "module.child.late"),
    "child/main.tf": variable("n", **NUMBER) + logged("c", '"c"') + data("d", input="var.n") + output("n", "var.n") +
        output("late", "terraform_data.d.output"),
}
SUBJECTS = ["var.n", "output.n", "output.n", "output.late"]
OF_MAIN = ["local.sum", "length(terraform_data.b)", "module.child.n", "var.hidden", "try(terraform_data.b[0].input, 0)"]
FAILURES = {"9": "var.n", "8": "terraform_data.b", "7": "check.c", "6": "output.n"}


def random_run(rng, index, file_variable):
    earlier = [f"run.r{before}.n" for before in range(index)] + (["var.w"] if file_variable else [])
    items, arguments = [], {}
    helper = rng.random() < 0.25
    n = rng.choice(list(FAILURES)) if rng.random() < 0.2 else rng.choice(["0", "1", "2", *earlier])
    if helper:
        items += [module("./child"), variables(n=n)]
    else:
        items.append(variables(n=n, size=rng.choice("0011223" if rng.random() < 0.2 else "012")))
        if rng.random() < (0.85 if n in FAILURES else 0.04):
            arguments["expect_failures"] = f"[{FAILURES.get(n, 'var.n')}]"
    if rng.random() < (0.7 if n in FAILURES else 0.35):
        arguments["command"] = "plan"
    if rng.random() < 0.2:
        arguments["state_key"] = rng.choice(['"x"', '"y"']) if not helper else '"z"'
    # Terraform does not say which values remain after a failure.
    for _ in range(0 if n in FAILURES else rng.randint(0, 2)):
        subject = rng.choice(SUBJECTS + earlier + ([] if helper else OF_MAIN))
        items.append(expect(f"{subject} {rng.choice(['>=', '>=', '<', '==', '!='])} {rng.choice('012')}",
                            f'"is ${{{subject}}}"'))
    return run(f"r{index}", *items, **arguments)


def random_file(seed):
    rng = random.Random(seed)
    file_variable = rng.random() < 0.5
    head = variables(w=rng.choice(["1", "max(1, 2)"]), hidden=rng.choice("12")) if file_variable else ""
    return head + "".join(random_run(rng, index, file_variable) for index in range(rng.randint(1, 6)))

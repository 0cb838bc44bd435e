#!/usr/bin/env python3
"""Files as editors and shells save them give the right result, or a message that names the cause."""
# ctest-labels: golden
import json
import sys
import tempfile

from harness import Project, expect, main

BOM = "\ufeff"
SECRET = "hunter2"
VARIABLE = 'variable "v" {\n  default = "default"\n}\noutput "v" {\n  value = var.v\n}\n'


class Files(Project):
    def write(self, files):
        """The contents may be bytes."""
        super().write({name: text.decode(errors="surrogateescape") if isinstance(text, bytes) else text
                       for name, text in files.items()})


def project(root, files):
    return Files(tempfile.mkdtemp(dir=root), files)


def run(directory, *arguments):
    return directory.run(*arguments, code=None)


def says(what, result, code, *phrases):
    text = " ".join(result.stderr.split())
    expect(what, result.returncode == code and all(phrase in text for phrase in phrases), result)


def variable_files(root):
    for name, contents, phrase in [
        ("a.tfvars", f"v = \u201c{SECRET}\u201d\n", "typographic (curly) quote is not allowed"),
        ("a.tfvars", f'v = "{SECRET}\u201d\n', "typographic (curly) quote does not close"),
        ("a.tfvars", f'v =\u00a0"{SECRET}"\n', "no-break space"),
        ("a.tfvars", f'v =\u200b"{SECRET}"\n', "invisible character"),
        ("a.tfvars", f'v = "{SECRET}"\rw = 1\r', "carriage return"),
        ("a.tfvars", f"v = '{SECRET}'\n", "not in double quotes"),
        ("a.tfvars", f'v = "C:\\{SECRET}"\n', "escape sequence"),
        ("a.tfvars", f"v = <<{SECRET}\ntext\n", "heredoc is not closed"),
        ("a.tfvars", f'v = "{SECRET}"\n'.encode("utf-16"), "UTF-16"),
        ("a.tfvars", f'v = "{SECRET}"\n'.encode("utf-32"), "not UTF-8"),
        ("a.tfvars", f'v = "{SECRET}\u00e9"\n'.encode("latin-1"), "save the file in UTF-8"),
        ("a.tfvars.json", f'{{"v": \u201c{SECRET}\u201d}}', "typographic"),
        ("a.tfvars.json", f'{{"v":\u00a0"{SECRET}"}}', "no-break space"),
        ("a.tfvars.json", f'{{"v": "{SECRET}",}}', "trailing comma"),
        ("a.tfvars.json", f'{{"v" {SECRET}}}', "expected `:`"),
        ("a.tfvars.json", f'{BOM}{{"v": "{SECRET}"}}', "byte order mark"),
    ]:
        result = run(project(root, {"main.tf": VARIABLE, name: contents}), "plan", f"-var-file={name}")
        says(f"{contents!r} is named", result, 1, phrase)
        expect(f"{contents!r} is not quoted", SECRET not in result.stdout + result.stderr, result)
    directory = project(root, {"main.tf": 'terraform {\n  backend "local" {}\n}\n', "b.hcl": 'path =\u00a0"x"\n'})
    says("a backend configuration file", run(directory, "init", "-backend-config=b.hcl"), 1, "no-break space")


def sources(root):
    for name, contents, phrase in [
        ("main.tf", "locals {\n  a =\u00a01\n}\n", "no-break space"),
        ("main.tf", 'locals {\n  a = "x\u201d\n}\n', "typographic"),
        ("main.tf.json", '{"locals": {"a":\u00a01}}', "no-break space"),
        ("main.tf.json", '{"locals": {"a": \u201cx\u201d}}', "typographic"),
    ]:
        says(f"{contents!r} is named", run(project(root, {name: contents}), "check"), 1, phrase)
    for files in [{"main.tf": VARIABLE, "terraform.tfvars": '# live\rv = "live"\r'},
                  {"main.tf": "// all\r" + VARIABLE.replace("\n", "\r")}]:
        directory = project(root, files)
        for command, code in ("check", 1), ("plan", 0):
            says(f"{command}: a comment hides the file", run(directory, command), code, "[carriage-return-in-comment]")
    directory = project(root, {"a.cue": "package p\nx: 1\n", "b.cue": "package p\n// y\ry: 1\r"})
    says("a comment hides a CUE file", run(directory, "cue", "export"), 0, "[carriage-return-in-comment]")
    directory = project(root, {"main.tf": BOM + "# all\r\n" + VARIABLE.replace("\n", "\r\n") + "# end\r"})
    result = run(directory, "check", "-strict")
    expect("a byte order mark and CRLF are fine", result.returncode == 0, result)
    result = run(project(root, {"main.tf": ("# M\u00fcller\n" + VARIABLE).encode("latin-1")}), "check", "-strict")
    expect("a comment in Latin-1 is fine, as in Terraform", result.returncode == 0, result)


def decoded_files(root):
    def decoding(function, contents):
        return project(root, {
            "main.tf": 'module "m" {\n  source = "./m"\n}\noutput "o" {\n  value = module.m.o\n}\n',
            "m/main.tf": 'locals {\n  text = file("${path.module}/data")\n}\n'
                         f'output "o" {{\n  value = {function}(local.text)\n}}\n',
            "m/data": contents})

    for function, contents, phrase in [
        ("csvdecode", BOM + "a,b\n" + "1,2\n" * 500, "byte order mark"),
        ("csvdecode", "a,b\r1,2\r", "carriage return"),
        ("csvdecode", "a;b\n1;2\n", "semicolons"),
        ("csvdecode", "a,b\r\n1,2\r\n,\r\n", "only empty fields"),
        ("csvdecode", "Title,\na,b\n1,2\n", "a column has no name"),
        ("csvdecode", "a, b\n1, 2\n", "space"),
    ]:
        directory = decoding(function, contents)
        for command, code in ("check", 1), ("plan", 0):
            says(f"{command} warns of {contents[:20]!r}", run(directory, command), code, "[misread-file]", phrase)
    for function, contents, value in [
        ("csvdecode", 'a,"b, c"\r\n"1\r2",\u201cx\u201d\r\n', [{"a": "1\r2", "b, c": "\u201cx\u201d"}]),
        ("yamldecode", BOM + "a: 1\r\nb: 2\r\n", {"a": 1, "b": 2}),
    ]:
        directory = decoding(function, contents)
        result = run(directory, "apply", "-auto-approve")
        expect(f"{contents!r} is read without a warning",
               result.returncode == 0 and "misread-file" not in result.stderr, result)
        result = run(directory, "output", "-json", "o")
        expect(f"{contents!r} has its value", json.loads(result.stdout or "0") == value, result)
    for function, contents, phrase in [
        ("jsondecode", BOM + "{}", "byte order mark"),
        ("jsondecode", "{}".encode("utf-16"), "UTF-16"),
        ("jsondecode", "{}".encode("utf-16-le"), "UTF-16"),
        ("yamldecode", "a: 1".encode("utf-16-le"), "UTF-16"),
    ]:
        says(f"{function} of {contents!r}", run(decoding(function, contents), "plan"), 1, phrase)
    directory = project(root, {"t.tpl": "text".encode("utf-16")})
    says("a template in UTF-16", run(directory, "eval", 'templatefile("t.tpl", {})'), 1, "UTF-16")
    says("a byte order mark in a column name", run(directory, "eval", 'csvdecode("\\ufeffa\\n1")[0].a'), 1,
         "byte order mark")


def states_and_plans(root):
    directory = project(root, {"main.tf": 'resource "terraform_data" "a" {\n  input = "\u00e9"\n}\n'})
    run(directory, "plan", "-out=plan")
    plan = directory.read("plan")
    for contents, phrase in [(plan.encode("utf-16"), "UTF-16"), (BOM + plan, "byte order mark"),
                             (plan.replace("\n", "\r\n"), "CRLF")]:
        directory.write({"changed": contents})
        says(f"a saved plan with {phrase}", run(directory, "apply", "changed"), 1, phrase)
    run(directory, "apply", "plan")
    state = run(directory, "state", "pull").stdout
    for contents, phrase in [(state.encode("utf-16"), "UTF-16"), (BOM + state, "byte order mark")]:
        directory.write({"changed": contents})
        says(f"state push with {phrase}", run(directory, "state", "push", "changed"), 1, phrase)
        says(f"a state with {phrase}", run(directory, "plan", "-state=changed"), 1, phrase)
    directory.write({"changed": state.encode("latin-1")})
    says("a state in Latin-1", run(directory, "show", "changed"), 0, "not encoded in UTF-8")


def data_directory(root):
    directory = project(root, {"main.tf": VARIABLE, ".terraform/modules/modules.json": "{}".encode("utf-16")})
    says("a module manifest in UTF-16", run(directory, "check", "-all"), 0, "UTF-16")
    directory = project(root, {"main.tf": VARIABLE, ".terraform/terraform.tfstate": "{}".encode("utf-16")})
    says("a backend record in UTF-16", run(directory, "plan"), 1, "UTF-16")
    result = run(project(root, {".terraform/environment": BOM + "live\r\n"}), "workspace", "show")
    expect("the workspace file with a byte order mark and CRLF", result.stdout == "live\n", result)


def body(root):
    for part in (variable_files, sources, decoded_files, states_and_plans, data_directory):
        part(root)


if __name__ == "__main__":
    sys.exit(main(body))

#!/usr/bin/env python3
"""`check -fix=secret-in-state` without providers: the text it writes, and each reason to leave a secret alone."""
import json
import sys

from harness import expect, main
from projects import Sources

PASSWORD = '# The password\nresource "random_password" "db" {\n  length = 20\n}\n'
RESULT = "random_password.db.result"
VARIABLE = 'variable "pw" {\n  type      = string\n  sensitive = true\n}\n'


def database(value=RESULT, more="", name="a"):
    return f'resource "aws_db_instance" "{name}" {{\n  username = "u"\n  password = {value} # why\n{more}}}\n'


def migrated(value="ephemeral." + RESULT, version="1", name="a"):
    return (f'resource "aws_db_instance" "{name}" {{\n  username            = "u"\n'
            f'  password_wo         = {value} # why\n  password_wo_version = {version}\n}}\n')


def ephemeral(text):
    return text.replace('resource "random', 'ephemeral "random').replace("= true\n", "= true\n  ephemeral = true\n")


def call(name, value=RESULT):
    return f'module "{name}" {{\n  source = "./m"\n  pw     = {value}\n}}\n'


def migrates(root, what, before, after, *arguments):
    project = Sources(root, before)
    answer = project.check("-fix=secret-in-state", *arguments)
    expect(what, project.contents() == {**before, **after} and "no errors, no warnings" in answer.stdout,
           "".join(project.contents().values()) + answer.stderr)
    generated = 'resource "random' in "".join(before.values())
    given = not generated and "variable" in "".join(before.values())
    sarif = Sources(root, before).check("-format", "sarif").stdout
    expect(f"{what}: only the caveats that apply", all(
        ("rotates" in text) == generated and ("needs its value again" in text) == given and "`_wo_version`" in text
        for text in (" ".join(answer.stderr.split()), sarif)), answer.stderr)


def migrations(root):
    plain = {"main.tf": PASSWORD + database()}
    project = Sources(root, plain)
    expect("-fix alone does not migrate", project.check("-fix").returncode == 0 and project.contents() == plain, "")
    fixes = json.loads(project.check("-json").stdout)["diagnostics"][0]["fixes"]
    expect("the finding carries the edits", len(fixes) == 4, str(fixes))
    answer = project.check("-fix=secret-in-state", "-diff")
    expect("the preview warns too", "+  password_wo " in answer.stdout and "rotates" in answer.stderr, answer)
    done = ephemeral(PASSWORD) + migrated()
    migrates(root, "a generated password", plain, {"main.tf": done})
    migrates(root, "CRLF", {"main.tf": plain["main.tf"].replace("\n", "\r\n")}, {"main.tf": done.replace("\n", "\r\n")})
    migrates(root, "random_string", {"main.tf": plain["main.tf"].replace("random_password", "random_string")},
             {"main.tf": done})
    migrates(root, "a variable", {"a.tf": VARIABLE, "b.tf": database("var.pw")},
             {"a.tf": ephemeral(VARIABLE), "b.tf": migrated("var.pw")})
    migrates(root, "blocks on one line",
             {"main.tf": 'variable "pw" { sensitive = true }\nresource "aws_db_instance" "a" { password = var.pw }\n'},
             {"main.tf": 'variable "pw" {\n  sensitive = true\n  ephemeral = true\n}\n'
                         'resource "aws_db_instance" "a" {\n  password_wo         = var.pw\n'
                         '  password_wo_version = 1\n}\n'})
    source = 'data "aws_secretsmanager_secret_version" "s" {\n  secret_id = "s"\n}\n' \
             "locals {\n  pw = jsondecode(data.aws_secretsmanager_secret_version.s.secret_string).pw\n}\n"
    migrates(root, "a data source", {"a.tf": source, "b.tf": database("local.pw")},
             {"a.tf": source.replace("data", "ephemeral"), "b.tf": migrated("local.pw")})
    migrates(root, "into a module", {"main.tf": PASSWORD + call("a"), "m/main.tf": VARIABLE + database("var.pw")},
             {"main.tf": ephemeral(PASSWORD) + call("a", "ephemeral." + RESULT),
              "m/main.tf": ephemeral(VARIABLE) + migrated("var.pw")})
    output = f'output "pw" {{\n  value     = {RESULT}\n  sensitive = true\n}}\n'
    outer = 'module "m" {\n  source = "./m"\n}\n'
    migrates(root, "out of a module", {"main.tf": outer + database("module.m.pw"), "m/main.tf": PASSWORD + output},
             {"main.tf": outer + migrated("module.m.pw"),
              "m/main.tf": ephemeral(PASSWORD + output).replace(RESULT, "ephemeral." + RESULT)})
    parts = 'locals {\n  all = { name = terraform.workspace, pw = "${%s}-x" }\n}\n' \
            'output "name" {\n  value = local.all.name\n}\n'
    migrates(root, "one attribute of a local",
             {"a.tf": PASSWORD + parts % RESULT, "b.tf": database("local.all.pw")},
             {"a.tf": ephemeral(PASSWORD) + parts % ("ephemeral." + RESULT), "b.tf": migrated("local.all.pw")})
    loop = 'join("", [for part in [{ a = var.pw }] : part.a])'
    migrates(root, "an iterator is no other input", {"a.tf": VARIABLE, "b.tf": database(loop)},
             {"a.tf": ephemeral(VARIABLE), "b.tf": migrated(loop)})
    project = Sources(root, {"a.tf": PASSWORD, "b.tf": database() + database(name="b")})
    answer = project.check("-fix=secret-in-state")
    expect("two consumers share a version", "  db_wo_version = 1\n" in project.contents()["a.tf"] and
           project.contents()["b.tf"] == "".join(migrated(version="local.db_wo_version", name=name) for name in "ab")
           and "Fixed 2 secret-in-state" in answer.stderr, answer)


def obstacles(root):
    def block(header, *lines):
        return header + " {\n" + "".join(f"  {line}\n" for line in lines) + "}\n"

    def other(*lines):
        return block('resource "terraform_data" "t"', *lines)

    both = PASSWORD + database()
    module = VARIABLE + database("var.pw")
    parameter = block('resource "aws_ssm_parameter" "p"', 'type = "SecureString"', f"value = {RESULT}")
    version = block('resource "aws_secretsmanager_secret_version" "v"', "secret_string = %s")
    lock = block('provider "registry.terraform.io/hashicorp/aws"', 'version = "5.40.0"')
    for phrase, files in [
        ("does not accept an ephemeral value", both + other(f"input = {RESULT}")),
        ("does not accept an ephemeral value", both + block('output "o"', f"value = {RESULT}", "sensitive = true")),
        ("new value in every run", both + block('provider "postgresql"', f"password = {RESULT}")),
        ("has no `keepers`", both.replace("length = 20", "length = 20\n  keepers = { a = 1 }")),
        ("`lifecycle` block", both.replace("length = 20", "length = 20\n  lifecycle { prevent_destroy = true }")),
        ("block of type `moved`", both + block("moved", "from = random_password.old", "to = random_password.db")),
        ("replace_triggered_by", both + other("lifecycle { replace_triggered_by = [random_password.db] }")),
        ("replace_triggered_by", both + other("lifecycle { replace_triggered_by = [aws_db_instance.a] }")),
        ("replaces the resource", both + version % RESULT),
        ("may replace the resource", PASSWORD + block('resource "aws_kms_ciphertext" "c"', f"plaintext = {RESULT}")),
        ("before version 6.46.0", {"main.tf": VARIABLE + version % "var.pw", ".terraform.lock.hcl": lock}),
        ("`aws_ssm_parameter.p.version`",
         PASSWORD + parameter + other("triggers_replace = aws_ssm_parameter.p.version")),
        ("a data source or a module depends", both + block('data "aws_db_instance" "d"', "id = aws_db_instance.a.id")),
        ("a data source or a module depends", {"m/main.tf": both, "main.tf": block('module "m"', 'source = "./m"') +
                                               block('data "aws_vpc" "d"', "depends_on = [module.m]")}),
        ("would keep the old value", both + migrated(RESULT, name="b")),
        ("are ignored", PASSWORD + database(more="  lifecycle { ignore_changes = [password] }\n")),
        ("`terraform_data.t.input`", both + other("input = aws_db_instance.a.password")),
        ("may be null", PASSWORD + database(f'terraform.workspace == "a" ? {RESULT} : null')),
        ("may be null", module.replace("string", "string\n  default = null")),
        ("run `pravoc init` first", {"main.tf": both, ".terraform.lock.hcl": lock}),
        ("run `pravoc init` first", both + block("terraform", 'required_providers { aws = { version = "~> 4.0" } }')),
        ("other arguments", block('data "aws_ssm_parameter" "p"', 'name = "p"') +
         database("data.aws_ssm_parameter.p.value")),
        ("override", {"main.tf": both, "override.tf": block('resource "aws_db_instance" "a"', "port = 1")}),
        ("is suppressed",
         both + database(name="b").replace("  password", "  # pravoc:ignore secret-in-state x\n  password")),
        ("several calls", {"main.tf": PASSWORD + call("a") + call("b", "null"), "m/main.tf": module}),
        ("cannot share a version", {"main.tf": both + call("a"), "m/main.tf": module}),
        ("several root modules", {"main.tf": PASSWORD + call("a"), "m/main.tf": module,
                                  "b/main.tf": call("a", "null").replace("./m", "../m")}),
        ("`count` of `terraform_data.t`",
         PASSWORD.replace("length", "count = 1\n  length") + database("random_password.db[0].result") +
         other("count = length(random_password.db)")),
        ("`for_each` of `aws_db_instance.a`", PASSWORD.replace("length", 'for_each = toset(["a"])\n  length') +
         database("each.value.result", "  for_each = random_password.db\n")),
        ("refers to `local.n`", both + block("locals", f"n = length([{RESULT}])") + other("input = local.n")),
        ("may not always be ephemeral", {
            "main.tf": block('module "m"', 'source = "./m"') + database("module.m.pw"),
            "m/main.tf": PASSWORD + block('output "pw"', f'value = try({RESULT}, "none")')}),
        ("`local.pw` is named in a JSON", {
            "main.tf": both + block("locals", f"pw = [{RESULT}]"),
            "o.tf.json": '{"output": {"o": {"value": "${length(local.pw)}"}}}'}),
        ("also depends on `var.host`",
         VARIABLE + 'variable "host" {}\n' + version % "jsonencode({ host = var.host, password = var.pw })"),
        ("also depends on `terraform_data.t`",
         PASSWORD + other() + block("locals", f'url = "${{{RESULT}}}@${{terraform_data.t.id}}"') +
         database("local.url")),
        ("also depends on `var.host`", {
            "main.tf": PASSWORD + 'variable "host" {}\n' + call("a", f'"${{{RESULT}}}@${{var.host}}"'),
            "m/main.tf": module}),
        ("also depends on `path.root`", {
            "main.tf": PASSWORD + block('module "m"', 'source = "./m"') + database(f'"${{{RESULT}}}${{module.m.o}}"'),
            "m/main.tf": block('output "o"', "value = path.root")}),
        ("also depends on the result of `file`", PASSWORD + database(f'"${{{RESULT}}}${{file("main.tf")}}"')),
        ("`db_name` of `aws_db_instance.a` refers to `var.pw`", {
            "main.tf": PASSWORD + call("a", f'{{ name = "n", secret = {RESULT} }}'),
            "m/main.tf": 'variable "pw" {\n  type = any\n}\n' +
                         database("var.pw.secret", "  db_name = var.pw.name\n")}),
    ]:
        files = files if isinstance(files, dict) else {"main.tf": files}
        project = Sources(root, files)
        answer = project.check("-fix=secret-in-state", "./...")
        expect(f"left alone: {phrase}", project.contents() == files and answer.returncode == 0 and
               any("not fixed" in line and phrase in line for line in answer.stderr.splitlines()), answer.stderr[-700:])

    project = Sources(root, {"main.tf": both})
    project.check("-baseline", "known.json", "-update-baseline")
    project.write("b.tf", database(name="b"))
    answer = project.check("-baseline", "known.json", "-fix=secret-in-state")
    expect("left alone: the baseline", project.contents()["main.tf"] == both and "in the baseline" in answer.stderr,
           answer)


def shared_module(root):
    caller = VARIABLE.replace("pw", "%s") + call("a", "var.%s").replace("./m", "../m")
    project = Sources(root, {"m/main.tf": VARIABLE + database("var.pw"), "one/main.tf": caller % ("a", "a")})
    project.check("-baseline", "known.json", "-update-baseline", "./...")
    project.write("two/main.tf", caller % ("b", "b"))
    answer = project.check("-baseline", "known.json", "-strict", "./...")
    expect("another caller adds no finding to the baseline", answer.returncode == 0, answer)
    found = [json.loads(project.check("-json", *roots).stdout)["diagnostics"]
             for roots in (["one", "two"], ["two", "one"])]
    expect("one finding in any order, without the edits for one root",
           len(found[0]) == 1 and found[0] == found[1] and not found[0][0].get("fixes"), str(found))


def body(root):
    shared_module(root)
    migrations(root)
    obstacles(root)


sys.exit(main(body))

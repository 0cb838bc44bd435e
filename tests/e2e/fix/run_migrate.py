#!/usr/bin/env python3
"""`check -fix=secret-in-state` without providers: the text it writes, and each reason to leave a secret alone."""
import json
import resource
import sys

from harness import expect, main
from projects import Sources, block

PASSWORD = '# The password\nresource "random_password" "db" {\n  length = 20\n}\n'
RESULT = "random_password.db.result"
VARIABLE = 'variable "pw" {\n  type      = string\n  sensitive = true\n}\n'
ROTATE = "-rotate=random_password.db"


def database(value=RESULT, more="", name="a"):
    return f'resource "aws_db_instance" "{name}" {{\n  username = "u"\n  password = {value} # why\n{more}}}\n'


def migrated(value="var.pw", version="1", name="a"):
    return (f'resource "aws_db_instance" "{name}" {{\n  username            = "u"\n'
            f'  password_wo         = {value} # why\n  password_wo_version = {version}\n}}\n')


def store(value=RESULT, *lines):
    return block('resource "vault_kv_secret_v2" "s"', *lines, f"data_json = jsonencode({{ key = {value} }})")


def ephemeral(text):
    return text.replace("= true\n", "= true\n  ephemeral = true\n")


def call(name, value=RESULT):
    return f'module "{name}" {{\n  source = "./m"\n  pw     = {value}\n}}\n'


def migrates(root, what, before, after):
    project = Sources(root, before)
    answer = project.check("-fix=secret-in-state")
    expect(what, project.contents() == {**before, **after} and "no errors, no warnings" in answer.stdout,
           "".join(project.contents().values()) + answer.stderr)
    sarif = Sources(root, before).check("-format", "sarif").stdout
    expect(f"{what}: only the caveats that apply", all(
        "rotates `" not in text and "needs its value again" in text and "`_wo_version`" in text
        for text in (" ".join(answer.stderr.split()), sarif)), answer.stderr)


def stored_secrets(project, *roots):
    return [d for d in json.loads(project.check("-json", *roots).stdout)["diagnostics"] if d["class"] == "secret"]


def migrations(root):
    plain = {"main.tf": MODULE}
    project = Sources(root, plain)
    expect("-fix alone does not migrate", project.check("-fix").returncode == 0 and project.contents() == plain, "")
    fixes = stored_secrets(project)[0]["fixes"]
    expect("the finding carries the edits", len(fixes) == 3, str(fixes))
    answer = project.check("-fix=secret-in-state", "-diff")
    expect("the preview warns too", "+  password_wo " in answer.stdout and "warning:" in answer.stderr, answer)
    done = ephemeral(VARIABLE) + migrated()
    migrates(root, "CRLF", {"main.tf": plain["main.tf"].replace("\n", "\r\n")}, {"main.tf": done.replace("\n", "\r\n")})
    migrates(root, "a variable", {"a.tf": VARIABLE, "b.tf": database("var.pw")},
             {"a.tf": ephemeral(VARIABLE), "b.tf": migrated("var.pw")})
    migrates(root, "blocks on one line",
             {"main.tf": 'variable "pw" { sensitive = true }\nresource "aws_db_instance" "a" { password = var.pw }\n'},
             {"main.tf": 'variable "pw" {\n  sensitive = true\n  ephemeral = true\n}\n'
                         'resource "aws_db_instance" "a" {\n  password_wo         = var.pw\n'
                         '  password_wo_version = 1\n}\n'})
    validated = VARIABLE.replace("}", '  validation {\n    condition     = var.pw != ""\n'
                                      '    error_message = "Empty."\n  }\n}')
    migrates(root, "a condition is no consumer", {"main.tf": validated + database("var.pw")},
             {"main.tf": ephemeral(validated) + migrated()})
    outer = VARIABLE + call("a", "var.pw")
    inner = VARIABLE + 'output "pw" {\n  value     = var.pw\n  sensitive = true\n}\n'
    migrates(root, "through a module", {"main.tf": outer + database("module.a.pw"), "m/main.tf": inner},
             {"main.tf": ephemeral(outer) + migrated("module.a.pw"), "m/main.tf": ephemeral(inner)})
    parts = 'locals {\n  all = { name = terraform.workspace, pw = "${var.pw}-x" }\n}\n' \
            'output "name" {\n  value = local.all.name\n}\n'
    migrates(root, "one attribute of a local", {"a.tf": VARIABLE + parts, "b.tf": database("local.all.pw")},
             {"a.tf": ephemeral(VARIABLE) + parts, "b.tf": migrated("local.all.pw")})
    loop = 'join("", [for part in [{ a = var.pw }] : part.a])'
    migrates(root, "an iterator is no other input", {"a.tf": VARIABLE, "b.tf": database(loop)},
             {"a.tf": ephemeral(VARIABLE), "b.tf": migrated(loop)})
    calls = VARIABLE + call("a", "var.pw") + call("b", "var.pw")
    migrates(root, "a module with several calls", {"main.tf": calls, "m/main.tf": MODULE},
             {"main.tf": ephemeral(calls), "m/main.tf": ephemeral(VARIABLE) + migrated("var.pw")})
    migrates(root, "a variable without arguments",
             {"main.tf": outer, "m/main.tf": 'variable "pw" {}\n' + database("var.pw")},
             {"main.tf": ephemeral(outer),
              "m/main.tf": 'variable "pw" {\n  ephemeral = true\n}\n' + migrated("var.pw")})
    project = Sources(root, {"a.tf": VARIABLE, "b.tf": database("var.pw") + database("var.pw", name="b")})
    answer = project.check("-fix=secret-in-state")
    expect("two consumers share a version", "  pw_wo_version = 1\n" in project.contents()["a.tf"] and
           project.contents()["b.tf"] == "".join(migrated(version="local.pw_wo_version", name=name) for name in "ab")
           and "Fixed 2 secret-in-state" in answer.stderr, answer)
    login = READER + block('provider "postgresql"', f"password = {READ}")
    project = Sources(root, {"main.tf": login})
    answer = project.check("-fix=secret-in-state")
    expect("a data source for a provider", project.read("main.tf") == login.replace("data", "ephemeral"), answer)


def other(*lines):
    return block('resource "terraform_data" "t"', *lines)


BOTH = PASSWORD + database()
MODULE = VARIABLE + database("var.pw")
READER = block('data "aws_secretsmanager_secret_version" "s"', 'secret_id = "s"')
READ = "data.aws_secretsmanager_secret_version.s.secret_string"
VERSION = block('resource "aws_secretsmanager_secret_version" "v"', "secret_string = %s")


def refuses(root, phrases, files, *options):
    files = files if isinstance(files, dict) else {"main.tf": files}
    project = Sources(root, files)
    before = project.contents()
    answer = project.check("-fix=secret-in-state", "./...", *options)
    expect(f"left alone: {phrases}", answer.returncode == 0 and project.contents() == before and any(
        all(phrase in line for phrase in ["not fixed", *phrases.split("|")])
        for line in answer.stderr.splitlines()), answer.stderr[-900:])


def rotations(root):
    key = PASSWORD + store()
    refuses(root, f"`random_password.db` would get a new value|`{ROTATE}`|to keep the value", key)
    found = json.loads(Sources(root, key).check("-json").stdout)["diagnostics"]
    expect("a report offers no rotation", found and not any(one.get("fixes") for one in found), found)
    for unreadable in ("", store(f"sha256({RESULT})"), store("random_password.db.bcrypt_hash"),
                       store(RESULT, 'count = terraform.workspace == "a" ? 1 : 0'), store(f"substr({RESULT}, 0, 4)")):
        reason = "have to stay readable" if "sha256" in unreadable else "no secret store is certain"
        refuses(root, reason, BOTH + unreadable, ROTATE)
    refuses(root, "`var.host`, whose change would rotate|to migrate by hand, replace `random_password.db` with an "
            "ephemeral variable that has its value, use `",
            PASSWORD + 'variable "host" {}\n' + store(f"{RESULT}, host = var.host"), ROTATE)
    refuses(root, "every instance", PASSWORD.replace("length", "count = 2\n  length") +
            store("random_password.db[0].result"), ROTATE)
    refuses(root, "a version of its own", PASSWORD + migrated(RESULT), ROTATE)
    refuses(root, "-rotate=random_password.key", PASSWORD + PASSWORD.replace('"db"', '"key"') +
            store(f"{RESULT}, other = random_password.key.result"), ROTATE)

    files = {"main.tf": BOTH + store("local.url") + block("locals", f'url = "u:${{{RESULT}}}"'), "m/main.tf": key,
             "key.tf": key.replace("db", "key").replace('"s"', '"k"') + block('module "m"', 'source = "./m"')}
    project = Sources(root, files)
    for options, error in ((ROTATE, "needs `-fix=secret-in-state`"),
                           (f"-fix=secret-in-state {ROTATE} . m", "a single directory"),
                           (f"-fix=secret-in-state {ROTATE} {ROTATE}x", "cannot rotate `random_password.dbx`")):
        project.says(f"check {options}", error, code=1)
        expect(f"nothing is written: {error}", project.contents() == files, project.contents())
    project.says(f"check -fix=secret-in-state {ROTATE}", "rotates `random_password.db`", "Fixed 2 secret-in-state in 1",
                 "-rotate=random_password.key", "for every caller of its module")
    expect("only the named secret is rotated", 'ephemeral "random_password" "db"' in project.read("main.tf"), "")


def consumers_that_would_part(root):
    host = 'variable "host" {}\n'
    url = '"${var.pw}@${var.host}"'
    for phrases, files in [
        ("provider `postgresql`", MODULE + block('provider "postgresql"', "password = var.pw")),
        ("a provisioner", MODULE + other(block('provisioner "local-exec"', "command = var.pw"))),
        ("a version of its own", MODULE + migrated(name="b")),
        ("reads would no longer be applied", READER + database(READ)),
        ("only some of its consumers", MODULE + host + store(url)),
        ("only some of its consumers", VARIABLE + host + store(url, "count = 2")),
        ("only some of its consumers", {"main.tf": VARIABLE + call("a", "var.pw") + call("b", "var.pw"), "m/main.tf":
                                        VARIABLE + block('variable "host"', 'default = "h"') + store(url)}),
        ("cannot share a version", {"main.tf": MODULE + call("a", "var.pw"), "m/main.tf": MODULE}),
        ("`var.host`", {"main.tf": host + other("input = var.host") + call("a", "var.host"), "m/main.tf": MODULE}),
        ("the literals in `db`", VARIABLE + block("locals", "db = { port = 5432, password = var.pw }") +
         store("jsonencode(local.db)")),
        ("the literals in `pw`", {"main.tf": VARIABLE + call("a", "jsonencode({ port = 5432, password = var.pw })"),
                                  "m/main.tf": MODULE}),
        *(("`var.db`, whose changes", store(value) +
           block('variable "db"', "sensitive = true", "type = object({ host = string, password = string })"))
          for value in ("var.db.password, host = var.db.host", "jsonencode(var.db)")),
        ("a literal secret", {"main.tf": call("a", '"written"'), "m/main.tf": MODULE}),
        ("the secret `local.old_password`", VARIABLE + block("locals", 'old_password = "u"') +
         other("input = local.old_password") + store("[local.old_password, var.pw]")),
    ]:
        refuses(root, phrases + "|to migrate by hand", files)
    refuses(root, "without its callers|to migrate by hand", MODULE, "-as-module")


def sources_that_stay(root):
    vault = block('data "vault_kv_secret_v2" "s"', 'mount = "m"', 'name = "n"')
    for phrases, files in [
        ("does not come from a sensitive variable",
         block('resource "aws_iam_access_key" "k"', 'user = "u"') + store("aws_iam_access_key.k.secret")),
        ("a test mocks", {"main.tf": BOTH, "a.tftest.hcl": block('mock_provider "random"')}),
        ("does not accept an ephemeral value", BOTH + block('output "o"', f"value = {RESULT}", "sensitive = true")),
        ("`terraform_data.t.input`|remove those uses", MODULE + other("input = var.pw")),
        ("new value in every run", BOTH + block('provider "postgresql"', f"password = {RESULT}")),
        ("has no `keepers`|`lifecycle` block|block of type `moved`",
         BOTH.replace("length = 20", "length = 20\n  keepers = { a = 1 }\n  lifecycle { prevent_destroy = true }") +
         block("moved", "from = random_password.old", "to = random_password.db")),
        ("replace_triggered_by", BOTH + other("lifecycle { replace_triggered_by = [random_password.db] }")),
        ("replaces the resource|to migrate by hand", BOTH + VERSION % RESULT),
        ("a version of its own", BOTH + migrated(RESULT, name="b")),
        ("may be null", MODULE.replace("string", "string\n  default = null")),
        ("other arguments", block('data "aws_ssm_parameter" "p"', 'name = "p"') +
         database("data.aws_ssm_parameter.p.value")),
        ("`data.vault_kv_secret_v2.s.data_json` would have another value",
         vault + database("jsondecode(data.vault_kv_secret_v2.s.data_json).pw")),
        ("is suppressed",
         BOTH + database(name="b").replace("  password", "  # pravoc:ignore secret-in-state x\n  password")),
        ("no secret store", {"main.tf": PASSWORD + call("a") + call("b"), "m/main.tf": MODULE}),
        ("cannot share a version", {"main.tf": BOTH + call("a"), "m/main.tf": MODULE}),
        ("`count` of `terraform_data.t`",
         PASSWORD.replace("length", "count = 1\n  length") + database("random_password.db[0].result") +
         other("count = length(random_password.db)")),
        ("`for_each` of `aws_db_instance.a`", PASSWORD.replace("length", 'for_each = toset(["a"])\n  length') +
         database("each.value.result", "  for_each = random_password.db\n")),
        ("refers to `local.n`", BOTH + block("locals", f"n = length([{RESULT}])") + other("input = local.n")),
        ("may not always be ephemeral", {
            "main.tf": block('module "m"', 'source = "./m"') + database("module.m.pw"),
            "m/main.tf": PASSWORD + block('output "pw"', f'value = try({RESULT}, "")')}),
        ("`local.pw` is named in a JSON", {
            "main.tf": BOTH + block("locals", f"pw = [{RESULT}]"),
            "o.tf.json": '{"output": {"o": {"value": "${length(local.pw)}"}}}'}),
        ("also depends on `terraform_data.t`",
         PASSWORD + other() + block("locals", f'url = "${{{RESULT}}}@${{terraform_data.t.id}}"') +
         database("local.url")),
        ("also depends on `module.m`", {
            "main.tf": PASSWORD + block('module "m"', 'source = "./m"') + database(f'"${{{RESULT}}}${{module.m.o}}"'),
            "m/main.tf": block('output "o"', "value = path.root")}),
        ("`aws_db_instance.a.db_name`", {
            "main.tf": PASSWORD + call("a", f'{{ name = "n", secret = {RESULT} }}'),
            "m/main.tf": 'variable "pw" {\n  type = any\n}\n' +
                         database("var.pw.secret", "  db_name = var.pw.name\n")}),
    ]:
        refuses(root, phrases, files)


def obstacles(root):
    parameter = block('resource "aws_ssm_parameter" "p"', 'type = "SecureString"', f"value = {RESULT}")
    ignored = database(more="  lifecycle { ignore_changes = [password] }\n")
    cluster = block('resource "kubernetes_secret" "s"', "data = { password = var.pw }", "%s")
    for phrases, files in [
        ("replace_triggered_by", BOTH + other("lifecycle { replace_triggered_by = [aws_db_instance.a] }")),
        ("may replace the resource", PASSWORD + block('resource "aws_kms_ciphertext" "c"', f"plaintext = {RESULT}")),
        ("`aws_ssm_parameter.p.version`",
         PASSWORD + parameter + other("triggers_replace = aws_ssm_parameter.p.version")),
        ("a data source or a module depends", BOTH + block('data "aws_db_instance" "d"', "id = aws_db_instance.a.id")),
        ("a data source or a module depends", {"m/main.tf": BOTH, "main.tf": block('module "m"', 'source = "./m"') +
                                               block('data "aws_vpc" "d"', "depends_on = [module.m]")}),
        ("a data source or a module depends", {
            "main.tf": BOTH + block('module "m"', 'source = "./m"', "depends_on = [aws_db_instance.a]"),
            "m/main.tf": block('data "aws_vpc" "d"')}),
        ("are ignored", PASSWORD + ignored),
        ("would get null|`terraform_data.t.input`", BOTH + other("input = aws_db_instance.a.password")),
        ("are ignored|would get null|has no `keepers`",
         PASSWORD.replace("length", "keepers = {}\n  length") + ignored + other("input = aws_db_instance.a")),
        ("override", {"main.tf": BOTH, "override.tf": block('resource "aws_db_instance" "a"', "port = 1")}),
        ("may be null", VARIABLE + database('lookup({ password = var.pw }, "password", null)')),
        ("elements may be null", VARIABLE.replace("string", "string\n  default = null") + cluster % ""),
        ("sets `immutable`", VARIABLE + cluster % "immutable = true"),
        ("sets `binary_data`", VARIABLE + cluster % "binary_data = {}"),
        ("`kubernetes_secret.s.resource_version`",
         VARIABLE + cluster % "" + other("triggers_replace = kubernetes_secret.s.metadata[0].resource_version")),
        ("also depends on `var.host`", {
            "main.tf": VARIABLE + 'variable "host" {}\n' + call("a", '"${var.pw}@${var.host}"'), "m/main.tf": MODULE}),
        ("also depends on `terraform_data.t`", {
            "main.tf": VARIABLE + other() + call("a", "var.pw") + call("b", "terraform_data.t.id"),
            "m/main.tf": MODULE}),
        ("also depends on the result of `file`", PASSWORD + database(f'"${{{RESULT}}}${{file("main.tf")}}"')),
        ("several root modules|not reported", {"main.tf": VARIABLE + call("a", "var.pw"), "m/main.tf": MODULE,
                                               "b/main.tf": call("a", "null").replace("./m", "../m")}),
        ("several root modules|does not accept", {
            "main.tf": VARIABLE + call("a", "var.pw"), "m/main.tf": MODULE,
            "b/main.tf": PASSWORD + other(f"input = {RESULT}") + call("a").replace("./m", "../m")}),
    ]:
        refuses(root, phrases, files)

    project = Sources(root, {"main.tf": MODULE})
    project.check("-baseline", "known.json", "-update-baseline")
    project.write("b.tf", database("var.pw", name="b"))
    answer = project.check("-baseline", "known.json", "-fix=secret-in-state")
    expect("left alone: the baseline", project.contents()["main.tf"] == MODULE and "in the baseline" in answer.stderr,
           answer)


def shared_module(root):
    caller = VARIABLE.replace("pw", "%s") + call("a", "var.%s").replace("./m", "../m")
    project = Sources(root, {"m/main.tf": VARIABLE + database("var.pw"), "one/main.tf": caller % ("a", "a")})
    project.check("-baseline", "known.json", "-update-baseline", "./...")
    project.write("two/main.tf", caller % ("b", "b"))
    answer = project.check("-baseline", "known.json", "-strict", "./...")
    expect("another caller adds no finding to the baseline", answer.returncode == 0, answer)
    found = [stored_secrets(project, *roots) for roots in (["one", "two"], ["two", "one"])]
    for findings in found:
        findings[0]["roots"].sort(key=str)
    expect("one finding in any order, without the edits for one root",
           len(found[0]) == 1 and found[0] == found[1] and not found[0][0].get("fixes"), str(found))
    answer = project.check("-fix=secret-in-state", "./...")
    expect("roots that agree are migrated together", "Fixed 1 secret-in-state in 3 files" in answer.stderr and
           all("ephemeral = true" in text for name, text in project.contents().items() if name.endswith(".tf")), answer)


def many_secrets(root):
    def seconds(count):
        project = Sources(root, {"main.tf": "".join(
            VARIABLE.replace("pw", f"p{i}") + database(f"var.p{i}", name=f"d{i}")
            for i in range(count))})
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        project.check("-fix=secret-in-state")
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        expect(f"{count} passwords are migrated", project.read("main.tf").count("password_wo ") == count, "")
        return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime

    few, many = seconds(100), seconds(800)
    expect("the time grows linearly", many < 16 * few + 0.3, f"{few:.2f} s, and {many:.2f} s for eight times as many")

    # Each alone is right, but both would declare `ephemeral.random_password.db`.
    key = PASSWORD + store()
    twin = PASSWORD + block("locals", f"password = {RESULT}") + store("local.password").replace('"s"', '"t"')
    project = Sources(root, {"main.tf": twin.replace("random_password", "random_string") + key + MODULE})
    answer = project.check("-fix=secret-in-state", ROTATE, "-rotate=random_string.db")
    expect("fixes that clash do not stop the others", "Fixed 2 secret-in-state" in answer.stderr and
           'resource "random_string"' not in project.read("main.tf") and
           project.read("main.tf").count('ephemeral "random_password"') == 1, answer)


def body(root):
    shared_module(root)
    migrations(root)
    rotations(root)
    consumers_that_would_part(root)
    sources_that_stay(root)
    obstacles(root)
    many_secrets(root)


sys.exit(main(body))

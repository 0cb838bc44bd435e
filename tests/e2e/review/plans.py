"""Saved plans for the tests of `show -html` and `show -markdown`. Each function returns the plan's directory."""
import base64
import json
import pathlib
import random

from harness import Project, built, mirror_environment

CANARIES = {name: f"canary-{name}-7Qx2" for name in ("old", "new", "token", "key", "inner")}
HOSTILE = [
    "</script><script>document.title='x'</script>", "<!--<script>", "<img src=x onerror=alert(1)>", "</details><h1>x",
    "</code></summary>", "```", "`", "` @team `", "`" * 300, "a\n```\n# heading\n```", "a\r```\r# heading", "~~~\nx",
    "@team #1 :smile:", "[x](https://example.test) ![x](https://example.test/x.png)", "www.example.test a@example.test",
    "| a | b |", "**b** _i_", "&lt; &#60; #35;", "\\", '"]; n0 --> n0', "\x1b[31m-\x1b[0m", "\u202eright", "\u2028",
    "{title} {0}", "__proto__", "%%{init: {}}%%", "$$x$$ fa:fa-user", "direction TB", "é😀",
]


class Directory(Project):
    def __init__(self, base, name, depot=False):
        pathlib.Path(base, "mirror").mkdir(exist_ok=True)
        environment = mirror_environment(base, {"depot": built("PRAVOC_PROVIDER")} if depot else {})
        super().__init__(pathlib.Path(base, name), environment=environment | {"PRAVO_OWN_PROVIDERS": "local,random"})

    def out(self, *arguments, code=0):
        done = self.run(*arguments, code=code)
        self.stderr = done.stderr
        return done.stdout

    def plan(self, *arguments, code=0):
        self.out("plan", "-out=saved.plan", *arguments, code=code)
        return self

    def show(self, flag):
        return self.out("show", flag, "saved.plan")


def quoted(text):
    return json.dumps(text, ensure_ascii=False).replace("${", "$${").replace("%{", "%%{")


def data(name, *arguments):
    return f'resource "terraform_data" "{name}" {{\n' + "".join(f"  {line}\n" for line in arguments) + "}\n"


def leaked(text):
    """The canaries in a text, also in base64."""
    return [name for name, canary in CANARIES.items()
            if canary in text or base64.b64encode(canary.encode()).decode()[:20] in text]


def every_kind(base):
    """A change of each kind, secrets of each kind, and a pre-flight finding."""
    work = Directory(base, "every-kind", depot=True)
    work.write("pravoc.hcl", 'location "depot" {\n  argument = "zone"\n  import_id = "${id}@${location}"\n}\n'
               'must_not_exist "item" {\n  targets = ["depot_item.name"]\n  noun = "item"\n}\n')
    work.write("db/main.tf", 'variable "password" {}\n' + data("server", "input = { password = var.password }") +
               data("replica", "input = terraform_data.server.id"))

    def configuration(version):
        work.environment |= {"TF_VAR_password": CANARIES[version], "TF_VAR_token": CANARIES["token"],
                             "TF_VAR_table": json.dumps({CANARIES["key"]: CANARIES["inner"] + version})}
        return ('variable "password" { sensitive = true }\nvariable "token" { ephemeral = true }\n'
                'variable "table" {\n  sensitive = true\n  type = map(string)\n}\n'
                'ephemeral "random_password" "session" { length = 16 }\n'
                'module "db" {\n  source = "./db"\n  password = var.password\n}\n'
                'output "password" {\n  value = var.password\n  sensitive = true\n}\n'
                f'output "version" {{ value = "{version}" }}\n'
                f'resource "local_file" "motd" {{\n  filename = "motd"\n  content = "hello"\n}}\n' +
                data("kept") + data("keyed", "triggers_replace = var.table") +
                data("copy", "input = base64encode(nonsensitive(var.password))") +
                data("script", f'input = "- first\\n+ second\\n{version} line\\n"'))

    work.write(configuration("old") + data("obsolete", "input = terraform_data.kept.id") +
               data("before") + data("dropped"))
    work.run("init")
    work.apply()
    (work.path / "motd").unlink()
    for name in ("taken", "adopted"):
        work.write(f"depot/main/item/{name}", "")
    work.write(configuration("new") + data("after") + data(
        "deploy", 'provisioner "local-exec" {', '  command = "true"',
        "  environment = { A = var.token, B = ephemeral.random_password.session.result }", "}") +
        'moved {\n  from = terraform_data.before\n  to = terraform_data.after\n}\n'
        'removed {\n  from = terraform_data.dropped\n  lifecycle { destroy = false }\n}\n'
        'import {\n  to = depot_item.adopted\n  id = "adopted"\n}\n'
        'check "healthy" {\n  assert {\n    condition = terraform_data.kept.id == ""\n'
        '    error_message = "Not well."\n  }\n}\n' +
        "".join(f'resource "depot_item" "{name}" {{ name = "{name}" }}\n' for name in ("taken", "free", "adopted")))
    work.run("init")
    return work.plan("-preflight=warn")


def hostile_strings(seed):
    """Each of HOSTILE, and some random mixtures."""
    rng = random.Random(seed)
    return sorted({*HOSTILE, *(rng.choice(["", " ", "\n"]).join(rng.sample(HOSTILE, 3)) for _ in range(12))})


def hostile(base):
    """Markup in instance keys, map keys, values, messages and a file name. Each instance is replaced."""
    work = Directory(base, "hostile")
    work.write("m/main.tf", 'variable "text" {}\n' + data("inner", "triggers_replace = var.text"))
    work.write("<img src=x>`@team.tf",
               'variable "secret" {\n  default = "not-shown"\n  sensitive = true\n}\n' +
               data("s", "input = var.secret"))
    for version in ("old", "new"):
        work.write(
            f"locals {{ texts = toset([{', '.join(map(quoted, hostile_strings(1)))}]) }}\n" +
            data("each", "for_each = local.texts", f'triggers_replace = {{ (each.key) = "${{each.key}}{version}" }}') +
            f'module "m" {{\n  source = "./m"\n  for_each = local.texts\n  text = "{version}\\n${{each.key}}\\n"\n}}\n'
            'check "c" {\n  assert {\n    condition = length(local.texts) == 0\n'
            '    error_message = join(" ", local.texts)\n  }\n}\n')
        if version == "old":
            work.run("init")
            work.apply()
    return work.plan()


def specification(base):
    work = Directory(base, "specification")
    work.environment["TOKEN"] = CANARIES["token"]
    head = ('package estate\n\nimport (\n\t"pravo.dev/pravo"\n\t"pravo.dev/providers/hashicorp/random"\n)\n\n'
            '$random: random.#Provider\ntoken: pravo.#SecretEnv & {name: "TOKEN"}\n'
            'session: $random.#Ephemeral.random_password & {length: 8, override_special: token.value}\n'
            'site: password: $random.#Resource.random_password & {length: 12}\n'
            'site: "<b>a.b": $random.#Resource.random_pet & {keepers: password: site.password.result}\n')
    work.write("main.cue",
               head + 'old: $random.#Resource.random_pet\nname: $random.#Resource.random_pet & {length: 2}\n')
    work.run("init")
    work.apply()
    work.write("main.cue",
               head + 'name: $random.#Resource.random_pet & {length: 3}\nshown: pravo.#Output & {value: name.id}\n')
    return work.plan()


def large(base, modules=40, size=45, loose=200):
    """2,000 resources: `modules` of `size`, and `loose` ones in the root. All of them change."""
    work = Directory(base, "large")
    for version in (1, 2):
        rng = random.Random(1)
        text = 'variable "after" {}\nvariable "release" {}\noutput "id" { value = terraform_data.part_0.id }\n'
        for i in range(size):
            needed = f"terraform_data.part_{rng.randrange(i)}.id" if i else "var.after"
            text += data(f"part_{i}", f"input = {{ after = {needed}, release = var.release, index = {i} }}")
        work.write("service/main.tf", text)
        text = ""
        for i in range(modules):
            after = f"module.service_{rng.randrange(i)}.id" if i else '""'
            text += f'module "service_{i}" {{\n  source = "./service"\n  after = {after}\n  release = {version}\n}}\n'
        for i in range(loose - 7 * (version - 1)):
            needed = f"terraform_data.host_{i // 4}.id" if i else '""'
            text += data(f"host_{i}", f'input = [{needed}, "image-{version}"]',
                         f"triggers_replace = {version if i % 40 == 39 else 0}")
        work.write(text)
        if version == 1:
            work.run("init")
            work.apply()
    return work.plan()

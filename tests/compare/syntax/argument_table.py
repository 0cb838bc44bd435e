"""For each argument and block of the language, a configuration in which it changes the outcome."""
from effects import APPLY, CHANGE, Row

SHOW = "plan -out=saved; show -json saved"
OUT = "output o { value = var.a }"
FALSE = 'condition = var.v == 5; error_message = "No."'
REQUIRES = 'terraform { required_providers { depot = {"source": "acme/depot"} } }'
FAR = 'provider depot {}; provider depot { alias = "far"; zone = "far" }'
ITEM = 'resource depot_item i { name = "i" }'
CHILD = {"m/main.tf": "variable a { default = 0 }; R c { input = var.a }; output o { value = var.a }"}
DEPOT_CHILD = {"m/main.tf": REQUIRES + ITEM + 'data depot_kind k { name = "k" }; '
               "output o { value = data.depot_kind.k.secret }"}
KINDS = {"depot/main/kind/k": "from-main", "depot/far/kind/k": "from-far"}
KEYS = {"depot/main/key/a": "", "depot/main/key/b": "", "depot/far/key/distant": "", "main.tf": REQUIRES,
        "pravoc.hcl": 'plan { data_types = ["!depot_key"] }'}
OLD = {"terraform.tfstate": """{"version": 4, "serial": 1, "lineage": "l", "terraform_version": "1.5.0", "resources": [
  {"mode": "managed", "type": "terraform_data", "name": "old", "instances": [{"attributes": {"id": "x"}}],
   "provider": "provider[\\"terraform.io/builtin/terraform\\"]"}]}"""}
DEPENDS = r'"dependencies": \[ "terraform_data.first"'
OPTIONAL = 'object({ k = optional(string, "%s") })'

SETTINGS = [
    Row('terraform { !required_version = "> 9" }', "plan failed"),
    Row("terraform { !experiments = [none] }", "plan failed"),
    Row("terraform { !language = TF2030 <- TF2021 }", "plan failed"),
    Row('terraform { !backend local { path = "other" } }; R a {}', 'not "lineage"', APPLY),
    Row("terraform { !cloud {} }", "plan failed", peer=""),
    Row('terraform { !encryption { key_provider pbkdf2 k { passphrase = "sixteen characters"; iterations = 200000 }\n'
        'method aes_gcm m { keys = key_provider.pbkdf2.k }; state { method = method.aes_gcm.m } } }; R a {}',
        "encrypted_data", APPLY, peer="tofu"),
    Row('terraform { !required_providers { depot = {"version": "9.0.0"} } }' + ITEM, "init failed"),
    Row('terraform { !provider_meta depot { a = 1 } }' + REQUIRES + ITEM, "plan failed", override="ignored"),
    Row("language { !edition = tofu2030 <- tofu2024 }", "plan failed", peer=""),
    Row("language { !experiments = [none] }", "plan failed", peer=""),
    Row('language { !compatible_with { opentofu = "> 9" } }', "plan failed", peer=""),
    Row('provider depot { !version = "9.0.0" <- "1.0.0" }' + ITEM, "init failed"),
    Row('provider depot { !alias = "b" <- "a" }; resource depot_item i { name = "i"; provider = depot.a }',
        "(init|plan) failed", override="refused"),
    Row('provider depot { alias = "z"; !for_each = {"k": "far"} <- {"k": "main"}; zone = each.value }\n'
        'data depot_kind k { name = "k"; provider = depot.z["k"] }', "from-far", APPLY, "ignored", "tofu", KINDS),
    Row('provider depot { !_ { zone = "far" } }; data depot_kind k { name = "k" }', "from-far", APPLY, files=KINDS),
]

VALUES = [
    Row('variable a { default = 1; !description = "Told" }', "Told", SHOW),
    Row('variable a { !default = "$${aws:name} $${b}" <- 1 }' + OUT, r'o = "\$+{aws:name} \$+{b}"'),
    Row("variable a { default = 1; !type = string }" + OUT, 'o = "1"'),
    Row("variable a { default = {}; !type = %s <- %s }" % (OPTIONAL % "gp3", OPTIONAL % "gp2") + OUT, 'k = "gp3"',
        override="ignored"),
    Row("variable a { default = 1; !sensitive = true }; R a { input = var.a }", "sensitive value"),
    Row("variable a { default = 7; !nullable = false }" + OUT, "o = 7", files={"terraform.tfvars": "a = null"}),
    Row("variable a { default = 1; !ephemeral = true }; R a { input = var.a }", "plan failed"),
    Row('variable a { !deprecated = "Gone." }', "(?i)warning: [^:]*deprecated[^`]", "plan -var=a=1", "ignored"),
    Row('variable a { default = 1; sensitive = true; !const = true }', "plan failed", peer=""),
    Row('variable a { default = 1; validation { !condition = var.a == 2 <- var.a == 1; error_message = "No." } }',
        "plan failed", override="refused"),
    Row("locals { !dynamic = {\"a\": 2} <- {\"a\": 1} }; output o { value = local.dynamic.a }", "o = 2"),
    Row("output o { !value = 2 <- 1 }", "o = 2"),
    Row('output o { value = 1; !description = "Told" }', "Told", SHOW),
    Row("output o { value = 1; !sensitive = true }", "sensitive value"),
    Row("R first {}; output o { value = 1; !depends_on = [terraform_data.first] }", '"depends_on"', SHOW, "refused"),
    Row("output o { value = 1; !ephemeral = true }", "plan failed"),
    Row("output o { value = 1; !type = string }", 'o = "1"'),
    Row('output o { value = 1; !deprecated = "Gone." }', "plan failed", override="ignored"),
    Row("output o { value = 1; !precondition { %s } }" % FALSE, "plan failed", override="refused"),
    Row('check c { assert { condition = var.v == 5; !error_message = upper("told") <- "No." } }', "TOLD",
        override="refused"),
    Row('check c { !data depot_kind k { name = "k" }; assert { %s } }' % FALSE, "data.depot_kind.k", override="refused",
        files=KINDS),
]

REPLACED = "R a { triggers_replace = var.v; lifecycle { %s } }"
TREE = 'resource ledger_blocks t { label = "t"; %s }'
RESOURCES = [
    Row("R a { !count = 2 }", r"a\[1\]"),
    Row('R a { !for_each = {"k": 1} }', r'a\["k"\]'),
    Row(FAR + 'resource depot_item i { name = "i"; !provider = depot.far }', r"\]\.far", APPLY),
    Row("R first {}; R a { !depends_on = [terraform_data.first] }", DEPENDS, APPLY, "refused"),
    Row("R first {}; R a { !depends_on = [] <- [terraform_data.first] }", "not " + DEPENDS, APPLY, "ignored"),
    Row("R a { !_ { input = 7 } }", "input = 7"),
    Row(REPLACED % "!create_before_destroy = true", r"\+/-", CHANGE),
    Row(REPLACED % "!prevent_destroy = true", "plan failed", CHANGE),
    Row(REPLACED % "!ignore_changes = [triggers_replace]", "No changes", CHANGE),
    Row(REPLACED % "!ignore_changes = all <- [input]", "No changes", CHANGE),
    Row(REPLACED % "!ignore_changes = [] <- [triggers_replace]", "1 to destroy", CHANGE, "ignored"),
    Row(REPLACED % "!ignore_changes = [input] <- all", "1 to destroy", CHANGE, "ignored"),
    Row(REPLACED % "!destroy = false", "not 1 to destroy", CHANGE, peer=""),
    Row("R first { input = var.v }; R a { lifecycle { !replace_triggered_by = [terraform_data.first] } }",
        "1 to destroy", CHANGE, "ignored"),
    Row("R a { lifecycle { !enabled = false } }", "No changes", override="ignored", peer="tofu"),
    Row("R a { lifecycle { !precondition { %s } } }" % FALSE, "plan failed", override="refused"),
    Row("R a { lifecycle { !postcondition { %s } } }" % FALSE, "plan failed", override="refused"),
    Row(TREE % "dynamic list_block { !for_each = [7] <- []; content { text = list_block.value } }", 'text = "7"'),
    Row(TREE % "dynamic list_block { for_each = [7]; !iterator = i; content { text = i.value } }", "not plan failed"),
    Row(TREE % 'dynamic map_block { for_each = [7]; !labels = ["told"] <- ["k"]; content {} }', "told"),
    Row(TREE % "dynamic list_block { for_each = [1]; content { !text = 7 } }", 'text = "7"'),
    *(Row(FAR + 'R first {}; data depot_kind k { name = "k"; %s }' % text, sign, APPLY, override, files=KINDS)
      for text, sign, override in [
          ("!count = 2", r"k\[1\]", "applied"), ('!for_each = {"k": 1}', r'k\["k"\]', "applied"),
          ("!provider = depot.far", "from-far", "applied"), ('!_ { zone = "far" }', "from-far", "applied"),
          ("!depends_on = [terraform_data.first]", "read during apply", "refused"),
          ("!lifecycle { postcondition { %s } }" % FALSE, "apply failed", "refused")]),
    *(Row('ephemeral safe_secret s { %s }; provider safe {}\n' % text
          + 'R first {}; R user { provisioner local-exec { command = ": ${jsonencode(ephemeral.safe_secret.s)}" } }',
          sign, APPLY, override, peer)
      for text, sign, override, peer in [
          ("!count = 2", r"s\[1\]", "ignored", "terraform-1.15"), ("!count = 2", r"s\[1\]", "applied", "tofu"),
          ('!for_each = {"k": 1}', r's\["k"\]', "ignored", "terraform-1.15"),
          ("!provider = safe.absent", "(init|apply) failed", "ignored", "terraform-1.15"),
          ('!_ { fails_at = "open" }', "apply failed", "ignored", "terraform-1.15"),
          ("!depends_on = [terraform_data.first]", r'"dependencies": [^]]*first', "ignored", "terraform-1.15"),
          ("!lifecycle { postcondition { %s } }" % FALSE, "apply failed", "refused", "terraform-1.15")]),
]

ACTION = 'action fake_notify n { config { name = "good" } }; action fake_notify bad { config { name = "bad" } }'
TRIGGER = ACTION + "R a { lifecycle { action_trigger { %s } } }"
INVOKE = "plan -invoke=action.fake_notify.n"
ACTIONS = [
    Row("action fake_notify n { !count = 2; config {} }", r"n\[1\]", INVOKE),
    Row('action fake_notify n { !for_each = {"k": 1}; config {} }', r'n\["k"\]', INVOKE),
    Row("action fake_notify n { !provider = fake.absent; config {} }", "(init|plan) failed", INVOKE),
    Row('action fake_notify n { config { !name = "told" <- "x" } }', "told", INVOKE),
    Row(TRIGGER % "!events = [after_create] <- [after_update]; actions = [action.fake_notify.n]", "1 to invoke"),
    Row(TRIGGER % "events = [after_create]; !actions = [action.fake_notify.n] <- [action.fake_notify.bad]", "good"),
    Row(TRIGGER % "events = [after_create]; actions = [action.fake_notify.n]; !condition = false", "not 1 to invoke"),
    Row(TRIGGER % "events = [after_create]; actions = [action.fake_notify.bad]; !on_failure = continue",
        "not apply failed", APPLY, peer=""),
]

LOCAL = "R a { provisioner local-exec { %s } }"
PROVISIONERS = [
    Row(LOCAL % '!command = "echo told" <- "true"', ": told", APPLY),
    Row(LOCAL % 'command = "told"; !interpreter = ["echo"] <- ["true"]', ": told", APPLY),
    Row(LOCAL % 'command = "pwd"; !working_dir = "cloud"', "/cloud", APPLY),
    Row(LOCAL % 'command = "echo $A"; !environment = {"A": "told"}', ": told", APPLY),
    Row(LOCAL % 'command = "true"; !quiet = true', 'not "true"', APPLY),
    Row(LOCAL % 'command = "true"; !_ { quiet = true }', 'not "true"', APPLY),
    Row(LOCAL % 'command = "echo told"; !when = destroy', "not : told", APPLY),
    Row(LOCAL % 'command = "false"; !on_failure = continue', "not apply failed", APPLY),
    Row(LOCAL % 'command = "true"; connection { !host = null }', "not apply failed", APPLY),
    Row('R a { !connection { host = "unused" }; provisioner local-exec { command = "true"; connection { port = 1 } } }',
        "not plan failed"),
    Row('R a { connection { !host = "a" }; provisioner local-exec { command = "true"; connection { host = "b" } } }',
        "not plan failed"),
]

CALL = 'module m { source = "./m"; %s }; output o { value = module.m }'
MODULES = [
    Row('module m { !source = "./m" <- "./n" }', "1 to add", files=CHILD | {"n/main.tf": ""}),
    Row(CALL % '!version = "1.0.0"', "init failed", override="", files=CHILD),  # an override: run_quirks.py
    Row(CALL % "!count = 2", r"m\[1\]", files=CHILD),
    Row(CALL % '!for_each = {"k": 1}', r'm\["k"\]', files=CHILD),
    Row("R first {}" + CALL % "!depends_on = [terraform_data.first]", DEPENDS, APPLY, "refused", files=CHILD),
    Row(FAR + CALL % "!providers = { depot = depot.far }", "from-far", files=DEPOT_CHILD | KINDS),
    Row(FAR + CALL % "!providers = {} <- { depot = depot.far }", "from-main", override="ignored",
        files=DEPOT_CHILD | KINDS),
    Row(FAR + "provider safe {}" + CALL % "!providers = { safe = safe } <- { depot = depot.far }", "from-main",
        files=DEPOT_CHILD | KINDS),
    Row(CALL % "!_ { a = 7 }", "o = 7", files=CHILD),
    Row(CALL % '!dynamic = {"a": 7} <- {"a": 1}', "o = 7",
        files={"m/main.tf": "variable dynamic {}; output o { value = var.dynamic.a }"}),
    Row(CALL % "lifecycle { !enabled = false }", "not 1 to add", override="ignored", peer="tofu", files=CHILD),
    Row(CALL % "!ignore_nested_deprecations = true", "not Gone", peer="", files={
        "m/main.tf": 'module n { source = "../n" }; R a { input = module.n.o }',
        "n/main.tf": 'output o { value = 1; deprecated = "Gone." }'}),
]

IMPORT = FAR + 'resource depot_key k { count = 1; name = "a" }; import { %s }'
REMOVED = "removed { from = terraform_data.old; %s }"
CLEANUP = 'provisioner local-exec { when = destroy; command = "echo told" }'
REFACTORINGS = [
    *(Row(IMPORT % text, sign, override="refused", files=KEYS) for text, sign in [
        ('!to = depot_key.k[0] <- depot_key.k[1]; id = "a"', "not plan failed"),
        ('to = depot_key.k[0]; !id = "b" <- "a"', "1 to destroy"),
        ('to = depot_key.k[0]; !identity = {"name": "b"} <- {"name": "a"}', "1 to destroy"),
        ('to = depot_key.k[0]; id = "a"; !for_each = []', "not 1 to import")]),
    Row(FAR + 'import { to = depot_key.k; id = "distant"; !provider = depot.far }', "not plan failed",
        "plan -generate-config-out=new.tf", "refused", files=KEYS),
    Row("R a {}; moved { !from = terraform_data.old <- terraform_data.b; to = terraform_data.a }", "0 to destroy",
        override="refused", files=OLD),
    Row("R a {}; moved { from = terraform_data.old; !to = terraform_data.a <- terraform_data.b }", "0 to destroy",
        override="refused", files=OLD),
    Row("removed { !from = terraform_data.old <- terraform_data.b; lifecycle { destroy = false } }", "0 to destroy",
        override="ignored", files=OLD),
    Row(REMOVED % "lifecycle { !destroy = false <- true }", "0 to destroy", override="refused", peer="tofu", files=OLD),
    Row(REMOVED % ("!" + CLEANUP), ": told", APPLY, "ignored", files=OLD),
]


def query(text, sign):
    return Row(text, sign, "query -json", files=KEYS, kind="tfquery")


LIST = "list depot_key l { provider = depot; %s }"
FOUND = '"total":2'
QUERIES = [
    query(FAR + "list depot_key l { !provider = depot.far <- depot }", "distant"),
    query(LIST % "!count = 2", r"l\[1\]"),
    query(LIST % '!for_each = {"told": 1}', "told"),
    query(LIST % "!include_resource = true", "resource_object"),
    query(LIST % "!limit = 1", "not " + FOUND),
    query(LIST % '!config { prefix = "a" }', "not " + FOUND),
    query('provider depot { !zone = "far" }' + LIST % "", "distant"),
    query("variable n { !default = 2 <- 1 }" + LIST % "limit = var.n", FOUND),
    query("locals { !n = 2 <- 1 }" + LIST % "limit = local.n", FOUND),
]

PLAIN = "R a { input = var.v }; R b {}; output o { value = var.v }; output id { value = terraform_data.a.id }"
READS = 'data depot_kind k { name = "k" }; output o { value = data.depot_kind.k.secret }'
CREATES = ITEM + "output o { value = depot_item.i.contents }"
CALLS = 'module m { source = "./m" }; output o { value = module.m.o }'
TOLD = 'o = "told"'
RUN = "run r {}"
PLAN = "run r { command = plan }"
AGAIN = "run first {}; run r { command = plan; %s }"
RESOURCE = 'target = depot_item.i; values = {"contents": "told"}'
DEFAULTS = 'mock_resource depot_item { defaults = {"contents": "told"} }'
OVERRIDES = [("!override_resource { %s }" % RESOURCE, CREATES),
             ('!override_data { target = data.depot_kind.k; values = {"secret": "told"} }', READS),
             ('!override_module { target = module.m; outputs = {"o": "told"} }', CALLS)]
# Each run waits for the other one's file, for `v` tenths of a second. The baseline need not wait long.
MEETS = ('variable me {}; R a { provisioner local-exec { command = "touch ${var.me}.up && '
         'for i in $(seq ${var.v})\\ndo test -e a.up -a -e b.up && exit\\nsleep .1\\ndone\\nfalse" } }')
PAIR = 'run a { state_key = "a"; variables { me = "a" } %s }; run b { state_key = "b"; variables { me = "b" } %s }'
PATIENT = "variables { !v = 600 <- 1 }"


def test(text, sign, main=PLAIN, peer="terraform-1.15"):
    return Row(text, sign, "test -verbose", peer=peer, kind="tftest",
               files=CHILD | KINDS | {"main.tf": main, "mocks/a.tfmock.hcl": DEFAULTS})


TESTS = [
    test('!variables { v = "told" }' + RUN, TOLD),
    test('variable w { !default = "told" <- "x" }; run r { variables { v = var.w } }', TOLD),
    test('!provider depot { zone = "far" }' + RUN, "from-far", READS),
    test("test { !parallel = true }" + PATIENT + PAIR % ("", ""), "not test failed", MEETS),
    test(PAIR % ("!parallel = true", "parallel = true") + PATIENT, "not test failed", MEETS),
    test("run r { !command = plan }", "2 to add"),
    test(FAR + "run r { !providers = { depot = depot.far } }", "from-far", REQUIRES + READS),
    test("run r { !expect_failures = [check.c] }", "not test failed", "check c { assert { %s } }" % FALSE),
    test(AGAIN % '!state_key = "other"', "2 to add"),
    test('run r { !variables { v = "told" } }', TOLD),
    test("run r { !assert { %s } }" % FALSE, "test failed"),
    test('run r { module { !source = "./m" <- "./" } }', "terraform_data.c"),
    test('run r { module { source = "./m"; !version = "1.0.0" } }', "(init|test) failed"),
    test("run r { command = plan; plan_options { !mode = refresh-only } }", "not 2 to add"),
    test(AGAIN % "plan_options { !refresh = false }", "not 1 to add",
         'resource depot_item i { name = "i"; provisioner local-exec { command = "rm depot/main/item/i" } }'),
    test(AGAIN % "plan_options { !replace = [terraform_data.b] }", "1 to destroy"),
    test("run r { command = plan; plan_options { !target = [terraform_data.b] } }", "1 to add"),
    *(test(text + RUN, TOLD, main) for text, main in OVERRIDES),
    *(test("run r { %s }" % text, TOLD, main) for text, main in OVERRIDES),
    *(test("mock_provider depot { %s }" % text + RUN, TOLD, main) for text, main in OVERRIDES[:2]),
    test('mock_provider depot { !alias = "other" }' + RUN, "from-main", READS),
    test('mock_provider depot { !source = "./mocks" }' + RUN, TOLD, CREATES),
    test("mock_provider depot { !override_during = plan; %s }" % DEFAULTS + PLAN, TOLD, CREATES),
    test('mock_provider depot { alias = "z"; !for_each = {"a": 1} <- {"b": 1} }' + RUN, "not test failed",
         'provider depot { alias = "z"; for_each = {"a": 1} }\n'
         'data depot_kind k { name = "k"; provider = depot.z["a"] }', "tofu"),
    test('mock_provider depot { mock_data depot_kind { !defaults = {"secret": "told"} } }' + RUN, TOLD, READS),
    test('mock_provider depot { mock_resource depot_item { !override_during = plan; defaults = {"contents": "told"} } }'
         + PLAN, TOLD, CREATES),
    test('mock_provider safe { !mock_ephemeral safe_secret { defaults = {"value": "told"} } }' + RUN, "not test failed",
         "ephemeral safe_secret s {}\n" + LOCAL % 'command = "test ${ephemeral.safe_secret.s.value} = told"', ""),
    *(test(place % '!override_ephemeral { target = ephemeral.safe_secret.s; values = {"value": "told"} }',
           "not test failed",
           "ephemeral safe_secret s {}\n" + LOCAL % 'command = "test ${ephemeral.safe_secret.s.value} = told"', "")
      for place in ("%s" + RUN, "run r { %s }", "mock_provider safe { %s }" + RUN)),
    test('override_resource { !target = depot_item.i <- depot_item.j; values = {"contents": "told"} }' + RUN, TOLD,
         'resource depot_item j { name = "j" }' + CREATES),
    test('override_resource { target = depot_item.i; !values = {"contents": "told"} }' + RUN, TOLD, CREATES),
    test("override_resource { %s; !override_during = plan }" % RESOURCE + PLAN, TOLD, CREATES),
    test('override_module { !target = module.m <- module.n; outputs = {"o": "told"} }' + RUN, TOLD,
         'module n { source = "./m" }; ' + CALLS),
    test('override_module { target = module.m; !outputs = {"o": "told"} }' + RUN, TOLD, CALLS),
    # The outputs of a module are known in the plan either way, so only an invalid keyword shows.
    test("override_module { target = module.m; !override_during = never <- apply }" + RUN, "(init|test) failed", CALLS),
]

ROWS = SETTINGS + VALUES + RESOURCES + ACTIONS + PROVISIONERS + MODULES + REFACTORINGS + QUERIES + TESTS

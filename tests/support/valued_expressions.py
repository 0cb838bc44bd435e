"""Random expressions over six variables, of which some fail with some values."""
VALUES = {"on": ("bool", [True, False]), "n": ("number", [0, 1, 2]), "s": ("string", ["a", "b", "1", None]),
          "l": ("list(string)", [[], ["a"], ["a", "b"], ["a", "b", "a"]]), "set": ("set(string)", [[], ["a", "b"]]),
          "m": ("any", [{"a": {"x": "a"}}, {"a": {"x": "b"}, "b": {"y": "b"}}])}
# B, N and S stand for a bool, a number and a string. Each form depends on a variable, so that no failure is an error.
FORMS = {
    "B": ["var.on", "!var.on", "(S == S)", "(N > 1)", "can(S)", "(var.on && B)", "(var.s == null || B)",
          'contains(var.l, "b")', "(length(terraform_data.some) > 0)"],
    "N": ["var.n", "length(var.l)", "length(var.m)", "(B ? N : 0)", "index(var.l, S)", "length(module.sub)"],
    "S": ["var.s", "var.m.a.x", "var.l[N]", "var.m[S].x", "try(S, S)", "(B ? S : S)", '"${S}-"', "element(var.l, N)",
          'lookup(var.m[S], "x", S)', "coalesce(S, S)", "one(var.set)", "module.sub[N].o", "lower(S)",
          'templatefile("t.tpl", { s = S })', 'join("", keys({ for e in var.l : e => S if B }))'],
}
REPEATS = [("", "S"), ("count = N", "var.l[count.index]"), ("count = B ? 1 : 0", "terraform_data.some[0].id"),
           ("for_each = var.m", "each.value.x"), ("for_each = B ? var.set : []", "var.m[each.key]"),
           ("for_each = { for k, v in var.m : k => v if B }", "terraform_data.some[N].id")]


def fill(rng, form, depth=2):
    return "".join(fill(rng, rng.choice(FORMS[c] if depth else FORMS[c][:2]), depth - 1) if c in FORMS else c
                   for c in form)

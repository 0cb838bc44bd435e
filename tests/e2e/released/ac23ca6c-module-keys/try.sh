#!/usr/bin/env bash
fail() { echo "$*"; exit 1; }
"$PRAVOC" apply -target=module.site.terraform_data.database saved.plan || fail "the saved plan does not apply"
expected=$(printf 'module.site["%s"].terraform_data.database\n' production scratch)
[ "$("$PRAVOC" state list)" = "$expected" ] || fail "the state does not have exactly the planned objects"

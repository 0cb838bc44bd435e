#!/usr/bin/env bash
fail() { echo "$*"; exit 1; }
"$PRAVOC" apply saved.plan || fail "the saved plan does not apply"
expected=$(printf 'module.%s.terraform_data.this\n' 'database["production"]' 'database["staging"]' 'service["staging"]')
[ "$("$PRAVOC" state list)" = "$expected" ] || fail "the state does not have exactly the planned objects"
"$PRAVOC" output databases | grep -q -e '-0"' || fail "the planned output was not recorded"
"$PRAVOC" plan -target=module.service -out=new.plan || fail "a new plan fails"
[ "$(head -n 1 new.plan)" = '{"pravo_plan":4}' ] || fail "a6e0198d would accept the new plan, and misread its targets"

#!/usr/bin/env bash
fail() { echo "$*"; exit 1; }
id=$(python3 -c 'import json; print(json.load(open("saved/terraform.tfstate"))["outputs"]["ids"]["value"][0])')
"$PRAVOC" -chdir=saved apply -var token=y saved.plan || fail "the saved plan does not apply"
"$PRAVOC" -chdir=saved output -json ids | grep -q "$id" || fail "an object of the state was lost"
"$PRAVOC" -chdir=saved plan -var token=y -var n=3 -detailed-exitcode || fail "changes remain after the saved plan"
ids=$(grep '"result":"terraform_data.first' killed/*.journal | grep -oE '"id":"[0-9a-f-]{36}' | cut -c7-)
[ "$(wc -w <<<"$ids")" = 3 ] || fail "the fixture's journal should name three objects"
"$PRAVOC" -chdir=killed apply -auto-approve || fail "the journal is not recovered"
for id in $ids; do grep -q "$id" killed/terraform.tfstate || fail "an object of the journal was lost"; done
while read -r command flag; do "$PRAVOC" help "$command" | grep -qe "$flag" || fail "$command lost $flag"; done <flags.txt
while read -r id; do "$PRAVOC" explain "$id" >/dev/null || fail "diagnostic id $id is gone"; done <diagnostic-ids.txt

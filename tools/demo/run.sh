#!/usr/bin/env bash
# A mistake in one environment. Then a leak, its fix, the apply, and the proof that nothing was stored.
# `tools/dev demo` builds pravoc and runs this with PRAVOC set to it.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
program=${PRAVOC:?set PRAVOC to the built pravoc}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

step() { printf '\n== %s\n\n' "$*"; }
pravoc() { "$program" "$@"; }
run() {
  printf '$ %s\n' "$*"
  "$@"
}
fail() {
  echo "$*" >&2
  exit 1
}

# The demo installs nothing, so the settings of this machine do not matter.
export TF_CLI_CONFIG_FILE=/dev/null
cp -r "$here/servers" "$here/leak" "$work/"
cd "$work"

step "1. The mistake: the plan of production would fail"
if run pravoc check servers; then fail "check did not fail for the mistake"; fi

step "2. The leak: a token would end up in the state"
if run pravoc check leak; then fail "check did not find the leak"; fi

step "3. The fix, in leak/modules/service/main.tf"
cd leak
(diff -U0 modules/service/main.tf "$here/fixed/main.tf" || true) | tail -n +4
cp "$here/fixed/main.tf" modules/service/main.tf

step "4. The apply"
token=correct-horse-battery
run export TF_VAR_deploy_token=$token
run pravoc plan -summary -out=saved
run pravoc apply -concise saved

step "5. The proof"
run pravoc check -prove
if run grep -r $token .; then fail "the token was written to disk"; fi
echo "The token is in no file: not in the state, and not in the saved plan."

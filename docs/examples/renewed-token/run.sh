#!/usr/bin/env bash
# An apply outlasts the token of its provider.
# shellcheck source=docs/examples/servers.sh
source "$(dirname "$0")/../servers.sh"

start_vault
echo 'path "sys/policies/acl/*" { capabilities = ["read", "create", "update"] }' | vault policy write deploy - >/dev/null

say "The token lives for 10 seconds, and expires during the upgrade. The error names it, with its age."
fails pravoc apply -auto-approve -var=release=1

say "With a maximum age, the operation after the upgrade gets a new token."
pravoc apply -auto-approve -var=release=2 -ephemeral-max-age=4s

say "The last policy was written:"
vault policy read after

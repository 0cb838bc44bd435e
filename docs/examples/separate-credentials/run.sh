#!/usr/bin/env bash
# Plans with a token that can only read, and applies with one that can write.
# shellcheck source=docs/examples/servers.sh
source "$(dirname "$0")/../servers.sh"

start_vault
# token_with NAME CAPABILITIES
token_with() {
  echo "path \"sys/policies/acl/app\" { capabilities = [$2] }" | vault policy write "$1" - >/dev/null
  vault token create -policy="$1" -field=token
}
reader=$(token_with reader '"read"')
writer=$(token_with writer '"read", "create", "update"')
unset VAULT_TOKEN

say "The job of a pull request plans with the read-only token."
TF_VAR_token=$reader pravoc plan -out=saved.plan

say "The saved plan has no token, so it cannot be applied by itself."
fails pravoc apply saved.plan

say "The deployment applies that plan with the token that can write."
TF_VAR_token=$writer pravoc apply saved.plan

say "The policy exists, and neither token was stored."
VAULT_TOKEN=$reader vault policy read app
is_not_stored "the read-only token" "$reader"
is_not_stored "the token that can write" "$writer"

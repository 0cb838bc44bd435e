#!/usr/bin/env bash
source ./common.sh

# ======================================================================================================================
# Promise 2: what this release stored opens whole. This part stays for good.
# ======================================================================================================================
servers=()
trap 'kill "${servers[@]}" 2>/dev/null; wait' EXIT
export PRAVO_OWN_PROVIDERS=all TF_VAR_pin=example-pin
unset KILL_PARENT

# The log of runs in a state survives a further apply.
anew logged -var size=3
[[ $(in_dir logged state log | grep -c ' apply .* done ') == 3 ]] || fail "logged: a run was lost"
says actions/runs/412 logged state log 'random_id.pool[1]' || fail "logged: the job or the address was lost"

# Saved plans with a loss that was confirmed, and with one that was not.
changes='random_id.ledger=delete+create terraform_data.user=update'
kept=$(attribute saved random_id.kept hex)
opens saved saved.plan "$changes"
opens saved refused.plan "$changes"
in_dir saved apply refused.plan && fail "saved: a refused plan is applied"
in_dir saved apply saved.plan || fail "saved: the plan is not applied"
[[ $kept && $(attribute saved random_id.kept hex) == "$kept" ]] || fail "saved: an object was lost"
unchanged saved

# A change set that fixes a sensitive variable and a script.
opens approved changes.json 'app/terraform_data.server=replace net/output.range=output net/terraform_data.net=update'
in_dir approved apply changes.json || fail "approved: the change set is not applied"
[[ $(attribute approved/app terraform_data.server input) == 10.2.0.0/16 ]] || fail "approved: the object lacks its value"
unchanged approved ./...

# A baseline that accepts an error and a value.
git init -q baseline
accepted baseline 2 undeclared-variable disallowed-value

# Consul has the journal and the lease of a run that died with its machine.
if [[ ${PEERS:-} ]] && command -v consul >/dev/null; then
  read -r http server serf < <(python3 -c 'import socket
sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(3)]
print(*[one.getsockname()[1] for one in sockets])')
  consul agent -dev -node example -bind 127.0.0.1 -client 127.0.0.1 -hcl "disable_update_check = true, connect { enabled = false },
    ports { http = $http, server = $server, serf_lan = $serf, serf_wan = -1, dns = -1, grpc = -1 }" >consul.log 2>&1 &
  servers+=($!)
  export CONSUL_HTTP_ADDR=127.0.0.1:$http
  for _ in $(seq 60); do consul kv put ready yes 2>/dev/null && break; sleep 0.5; done
  consul kv import @consul-keys.json || fail "setup: consul does not take the keys"
  anew consul
  state=$(in_dir consul state pull)
  hexes=$(tr , ' ' <consul-ids.txt)
  for hex in $hexes; do grep -q "$hex" <<<"$state" || fail "consul: an object of the journal was lost"; done
  unchanged consul
  unset CONSUL_HTTP_ADDR
fi

# ======================================================================================================================
# Promise 1: a program that follows the manual of 0.7.0 keeps working. Delete this part and offered/ at the next release.
# ======================================================================================================================
cd offered || exit
unset PRAVO_OWN_PROVIDERS
fields() { python3 fields.py "$1" >>fields.now; }
without() { grep "^$1 " json-fields.txt >>fields.now; }
commit() { (cd "$1" && git init -q && git add . && git -c user.name=ci -c user.email=ci@example.com commit -qm first); }
valid() { in_dir "$1" check -json "${@:2}" | holds 'd["valid"]' || fail "$1: a setting or an argument is refused"; }

# The commands, their flags, and the diagnostic ids.
declare -A help=([.]=$("$PRAVOC" help))
while read -r command; do
  read -ra words <<<"$command"
  help[$command.]=$("$PRAVOC" help "${words[@]}") && grep -q "pravoc $command" <<<"${help[$command.]}" || fail "the command $command is gone"
done <commands.txt
while read -r flag command; do
  [[ ${help[$command.]} =~ [\ ,]$flag([^a-z-]|$) ]] || fail "pravoc $command lost $flag"
done <flags.txt
unlisted=$(grep -vxFf <("$PRAVOC" explain | cut -d' ' -f1 | grep .) diagnostic-ids.txt)
for id in $unlisted; do
  "$PRAVOC" explain "$id" >/dev/null || fail "diagnostic id $id is gone"
done

# Every setting of pravoc.hcl is accepted, and these take effect.
valid settings
valid settings/spec
valid tunnel
says missing-required-version settings check -json || fail "settings: conventions is ignored"
says plan-would-fail pinned check || fail "pinned: the environment is not checked"
anew pinned
says destroy-blocked pinned plan -destroy || fail "pinned: must_allow_destroy is ignored"
rm pinned/pravoc.hcl
PRAVO_ACCEPT_VERSION=1.9.8 in_dir pinned plan || fail "pinned: PRAVO_ACCEPT_VERSION is ignored"
git init -q named && in_dir named/app init -environment=prod
in_dir named plan -environment=pr-7 -only=app -markdown ./... >view
grep -q second-page view && ! grep -q postmaster view || fail "named: the pattern, secret_names or public_names is ignored"
in_dir named affected -all -groups=prod ./... | fields groups

git init -q estate
valid estate ./...
in_dir estate init live/... || fail "estate: init fails"
in_dir estate/live/net plan && fail "estate: a run needs no environment"
for environment in dev prod; do
  PRAVO_ENVIRONMENT=$environment anew estate/live/net
  anew estate/live/app -environment=$environment
done
[[ $(in_dir estate/live/app output -environment=prod -raw place) == live/prod-2 ]] || fail "estate: the workspace or the variables differ"
says '"prod"' estate/site plan -environment=prod || fail "estate: the tag is lost"
SITE_PHRASE=marmalade says marmalade estate/site plan -environment=prod && fail "estate: a sensitive input is shown"
says $'live/net\tprod' estate affected -all || fail "estate: the text of affected differs"
says 'live/net\tprod' estate affected -all -matrix || fail "estate: the matrix lost the environment"

# The JSON of several roots.
in_dir estate/live/net plan -environment=dev -timings-out="$PWD/trace.json" && fields trace <trace.json
in_dir estate affected -all -json | fields affected
in_dir estate drift -json ./... | fields drift
in_dir estate audit -json live/... | fields audit
in_dir estate plan -out=../estate.json live/... && in_dir estate apply -json ../estate.json | fields deployment
cp -r estate compared
commit estate && sed -i 's/"dev", //' estate/pravoc.hcl && echo 'size = 3' >estate/prod.tfvars
in_dir estate affected -since HEAD -json | fields affected
in_dir estate plan -json -since=HEAD live/... | fields preview
in_dir roots plan -out=../roots.json ./... && in_dir roots show -json ../roots.json | fields change-set
cp -r roots later && anew later/net -var range=10.2.0.0/16 && in_dir later apply -json ../roots.json | fields deployment
in_dir roots apply -json ../roots.json | fields deployment
cp -r roots/net roots/gone && commit roots && cp -r roots cycle && rm -r roots/gone
sed -i s/10.1/10.3/ roots/net/main.tf && mkdir roots/lost && sed s,../net,../none, roots/app/main.tf >roots/lost/main.tf
in_dir roots plan -json -since=HEAD ./... | fields preview
in_dir roots affected -since HEAD -matrix ./... | fields matrix
in_dir roots affected -since HEAD -json ./... | fields affected
echo lost >roots/.gitignore && printf 'terraform {\n  backend "local" {}\n}\n' >roots/lost/backend.tf
in_dir roots affected -all -json ./... | fields affected
head -4 cycle/app/main.tf | sed s/net/app/ >cycle/net/cycle.tf && in_dir cycle affected -since HEAD -json ./... | fields affected

# The JSON of one root.
anew staged -var subnets=1 -allow-deferral
in_dir staged plan -allow-deferral -replace=terraform_data.report -out=saved.plan -json | grep '"type":"[a-z_]*defer' | head -1 | fields event
in_dir staged show -json saved.plan | fields plan
says "at most four letters" guard apply -auto-approve || fail "guard: must_hold is ignored"
in_dir guard state show -json random_id.ledger | fields state-show
in_dir guard audit -json ./... | fields audit
in_dir guard why -json -var step=2 terraform_data.release | fields why
cp -r guard drifted && rm drifted/motd-1.txt
in_dir drifted drift -all -json >drift.json
[[ $? == 2 ]] && fields drift <drift.json || fail "drifted: drift does not exit with 2"
in_dir drifted drift -exclude=local_file.motd || fail "drifted: -exclude is ignored"
sed -i 's/"before"/"after"/' guard/main.tf
printf 'moved {\n  from = terraform_data.before\n  to   = terraform_data.afer\n}\n' >guard/moved.tf
in_dir guard plan -incremental -var step=2 -var bytes=8 -out=saved.plan && in_dir guard show -json saved.plan | fields plan
in_dir guard plan -var step=2 -var bytes=8 -json ./... | fields preview
in_dir guard plan -var step=2 -var bytes=8 -out=../guard.json ./... && in_dir guard show -json ../guard.json | fields change-set
in_dir guard plan -var step=2 -var bytes=8 || fail "guard: allow_destroy is ignored, or a warning is an error"
mv guard named && in_dir named/guard plan -var step=2 -var bytes=8 && fail "named: strict is not inherited"
git init -q findings
in_dir findings check -json -prove ./... | fields check
in_dir findings/app validate -json | fields validate
in_dir settings/spec check -json | fields check

# These need Terraform and the consul provider.
if [[ ${PEERS:-} ]] && command -v terraform-1.15 >/dev/null; then
  in_dir compared/live/app compare -json -with=terraform-1.15 -environment=dev | fields compare
  mkdir edited && echo 'resource "terraform_data" "a" { count = 2 }' >edited/main.tf && anew edited
  printf 'variable "range" { default = "" }\nresource "terraform_data" "a" { input = "x%s" }\n' "\${var.range}" >edited/main.tf
  chmod +x peer && in_dir edited compare -json -with="$PWD/peer" >compare.json
  [[ $? == 2 ]] && fields compare <compare.json || fail "compare: a difference does not give exit code 2"
else
  without compare
fi
if [[ -d ${PEERS:-}/mirror/registry.terraform.io/hashicorp/consul ]]; then
  python3 kv.py & servers+=($!)
  wait_for kv.sock
  in_dir recover init && sed -i s/read/write/ recover/main.tf
  in_dir recover recover -json | fields recover
  in_dir recover recover -json -adopt=consul_acl_policy.shop | fields recover
  sed -i s/write/read/ recover/main.tf && in_dir recover plan -incremental
  echo 'resource "terraform_data" "new" {}' >recover/new.tf && in_dir recover plan -incremental -out=saved.plan
  in_dir recover show -json saved.plan | fields unread
  sed -i 's/"read\\"/"deny\\"/' recover/terraform.tfstate && in_dir recover drift -all -json | fields changed
  sed -i s/read/deny/ recover/main.tf && in_dir recover drift -json | fields changed
else
  without recover
  without unread
  without changed
fi

lost=$(grep -vxFf fields.now json-fields.txt | head -1)
[[ -z $lost ]] || fail "the JSON lost: $lost"
echo "everything opens, and everything is offered"

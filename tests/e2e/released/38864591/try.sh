#!/usr/bin/env bash
source ./common.sh

# ======================================================================================================================
# Promise 2: what this release stored opens whole. This part stays for good.
# ======================================================================================================================
source ./secrets.sh
servers=()
trap 'kill "${servers[@]}" 2>/dev/null; wait' EXIT
first_key=$(signing_key 1)
export PRAVO_OWN_PROVIDERS=all TF_VAR_key=$first_key SIGNING_KEY=$first_key
unset KILL_PARENT

# The digests of write-only arguments. A stale value may be a warning or an error.
compared() { in_dir "$1" plan -detailed-exitcode >out 2>&1 && ! grep write-only- out || fail "$1: an equal value does not match its digests"; }
stale() { says write-only-stale "$1" plan "${@:2}" || fail "$1: the digests do not reveal another value"; }
compared digests/plain
stale digests/plain -var host=other.example
stale digests/keyed -var host=other.example
export PRAVO_WRITE_ONLY_KEY=$digest_key
for dir in digests/keyed digests/cue; do
  compared $dir
  TF_VAR_key=$(signing_key 2) SIGNING_KEY=$(signing_key 2) stale $dir
  PRAVO_WRITE_ONLY_KEY=$digest_key-other says write-only-uncompared $dir plan || fail "$dir: another key is not noticed"
done

# A plan that `plan DIR` saved, with a write-only argument and the confirmed destroy of an object that holds data.
kept=$(attribute saved/app random_id.kept hex)
opens saved/app ../saved.plan 'random_id.ledger[0]=delete tls_cert_request.server[0]=create'
in_dir saved/app show -json ../saved.plan | holds 'any(c.get("holds_data") for c in d["resource_changes"])' ||
  fail "saved: the plan lost its list of objects that hold data"
refused saved/app ../saved.plan
anew saved/app -allow-destroy='random_id.ledger[0]'
[[ $kept && $(attribute saved/app random_id.kept hex) == "$kept" ]] || fail "saved: an object was lost"
compared saved/app
stale saved/app -var host=other.example
TF_VAR_key=$(signing_key 2) stale saved/app
unset PRAVO_WRITE_ONLY_KEY TF_VAR_key SIGNING_KEY

# Change sets with stored reads: they read image-2, and today's answer is image-3. Only a new plan may take that.
export IMAGE=image-3
opens approved changes.json 'app/terraform_data.server=update fresh/terraform_data.server=create'
says image-2 approved show changes.json || fail "approved: show lost the approved value"
refused approved changes.json
deploy_anew approved
for root in approved/app approved/fresh; do
  [[ $(attribute $root terraform_data.server input) == image-3 ]] || fail "$root: the object lacks the new image"
done

# The same, half applied in both languages. The states have the key of the reads, since their objects have changed.
touch ready
opens half changes.json "app/terraform_data.done=replace app/terraform_data.failed[0]=create app/terraform_data.server=update \
site/done=replace site/failed=create"
done=$(attribute half/app terraform_data.done id)
refused half changes.json
deploy_anew half 'app/terraform_data.failed[0]=replace app/terraform_data.server=update site/done=replace site/failed=create'
[[ $done && $(attribute half/app terraform_data.done id) == "$done" ]] || fail "half: a finished object is replaced"
[[ $(attribute half/app terraform_data.server input) == "$IMAGE" && $(<half/site/blocked/failed.txt) == "$IMAGE" ]] || fail "half: an object lacks $IMAGE"
unchanged half ./...
unset IMAGE

# The encrypted local state of a specification, its backup, and the journal of a killed run. encrypted-ids.txt has what they hide.
export TF_ENCRYPTION=$encryption
in_dir sealed state list -state=pravo.state.backup | grep -qxF 'pool[1]' || fail "sealed: the backup is not read"
anew sealed -t size=4
[[ $(in_dir sealed state log | grep -c ' apply .* done ') == 3 ]] || fail "sealed: a transaction was lost"
hexes=$(sed -n 's/^sealed //p' encrypted-ids.txt)
for hex in $hexes; do
  says "$hex" sealed output -json ids || fail "sealed: an object of the state or of the journal was lost"
  grep -r "$hex" sealed && fail "sealed: the state is no longer encrypted"
done
unchanged sealed -t size=4
unset TF_ENCRYPTION

# A state whose data key comes from OpenBao.
python3 transit.py & servers+=($!)
wait_for port
port=$(<port)
export BAO_ADDR=http://127.0.0.1:$port BAO_TOKEN=example
[[ $(attribute openbao random_id.kept hex) == $(sed -n 's/^openbao //p' encrypted-ids.txt) ]] || fail "openbao: the state does not open"
unchanged openbao

# A baseline that accepts a failure in a module for one caller's argument and one environment.
git init -q baseline
accepted baseline 1 plan-would-fail
echo 'tier = "huge"' >baseline/app/prod.tfvars
says plan-would-fail baseline check -baseline baseline.json ./... || fail "baseline: the entry of dev accepts the failure in prod"

# Consul has the journal of a run that died with its machine. Its lock has expired. Nothing runs `init` first.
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
  for hex in $(tr , ' ' <consul-ids.txt); do grep -q "$hex" <<<"$state" || fail "consul: an object of the journal was lost"; done
  unchanged consul
  unset CONSUL_HTTP_ADDR
fi

# ======================================================================================================================
# Promise 1: a program that follows the manual of 0.6.0 keeps working. Delete this part and offered/ at the next release.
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

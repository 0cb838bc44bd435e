#!/usr/bin/env bash
source ./common.sh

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

echo "everything opens"

# shellcheck shell=bash
# Sourced by the `run.sh` of an example. It copies the example to a temporary directory, and has functions that start
# real servers on loopback. All of that is removed at the exit. `tools/dev example` sets PRAVOC and PEERS.
set -euo pipefail
: "${PRAVOC:?run this with tools/dev example}" "${PEERS:?run this with tools/dev example}"

scratch=$(mktemp -d)
servers=()
trap 'kill "${servers[@]}" 2>/dev/null || true; wait; rm -rf "$scratch"' EXIT
mkdir "$scratch/example"
cp "$(dirname "$0")"/*.tf "$scratch/example"
cd "$scratch/example"

# No setting of the user may lead a provider to another server.
unset "${!TF_@}" "${!VAULT_@}" "${!PG@}"
export HOME=$scratch NO_PROXY=127.0.0.1 no_proxy=127.0.0.1
postgresql_programs=(/usr/lib/postgresql/*/bin)
PATH=$PEERS/bin:${postgresql_programs[-1]}:$PATH:/usr/sbin

"$PRAVOC" init -plugin-dir="$PEERS/mirror" >"$scratch/init.log" 2>&1 || { cat "$scratch/init.log"; exit 1; }

say() { printf '\n# %s\n' "$*"; }
die() { printf 'error: %s\n' "$*" >&2; exit 1; }
pravoc() { printf '$ pravoc %s\n' "$*"; "$PRAVOC" "$@"; }
fails() { if "$@"; then die "that command should have failed"; fi; }
sql() { psql -XAtq -h 127.0.0.1 -p "$database_port" -U admin -c "$1" "dbname=postgres password=$database_password"; }
new_secret() { python3 -c 'import secrets; print(secrets.token_hex(12))'; }

# Sets port. A process keeps it bound until the exit, so that no other program is given it. That process does not
# listen, and so the server can bind it too.
reserve_port() {
  read -r port < <(exec python3 -uc '
import signal, socket
held = socket.socket()
held.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
held.bind(("127.0.0.1", 0))
print(held.getsockname()[1])
signal.pause()')
  servers+=($!)
}

# is_not_stored WHAT SECRET
is_not_stored() {
  if grep -rqF -e "$2" .; then die "$1 is in a file"; fi
  echo "No file contains $1."
}

# start NAME COMMAND...
start() {
  log=$scratch/$1.log
  "${@:2}" </dev/null >"$log" 2>&1 &
  servers+=($!)
}

# Repeats a command until the server that was started last answers it.
await() {
  for _ in {1..600}; do
    if "$@" >/dev/null 2>&1; then return; fi
    kill -0 "${servers[-1]}" 2>/dev/null || break
    sleep 0.2
  done
  die "a server did not start: $(tail "$log")"
}

# Sets database_port and database_password, for the user `admin`.
start_postgresql() {
  local data=$scratch/postgresql as_user=()
  reserve_port
  database_port=$port database_password=$(new_secret)
  mkdir -m 700 "$data"
  echo "$database_password" >"$data/password"
  # PostgreSQL refuses to run as root.
  if (( EUID == 0 )); then
    as_user=(setpriv --reuid=nobody --regid=nogroup --clear-groups)
    chmod 711 "$scratch"
    chown -R nobody "$data"
  fi
  "${as_user[@]}" initdb --no-sync --auth=scram-sha-256 --username=admin --pwfile="$data/password" "$data/main" >/dev/null
  start postgresql "${as_user[@]}" postgres -D "$data/main" -F -h 127.0.0.1 -p "$database_port" -k ''
  await sql 'SELECT 1'
}

# Sets ssh_port. The current user logs in with $scratch/user_key, and the host key is in $scratch/host_key.pub.
start_sshd() {
  reserve_port
  ssh_port=$port
  for key in host_key user_key; do ssh-keygen -q -t ed25519 -N '' -f "$scratch/$key"; done
  if (( EUID == 0 )); then mkdir -p /run/sshd; fi
  start sshd "$(command -v sshd)" -D -e -f /dev/null -h "$scratch/host_key" -o "ListenAddress 127.0.0.1:$ssh_port" \
    -o "AuthorizedKeysFile $scratch/user_key.pub" -o AuthenticationMethods=publickey -o StrictModes=no -o PidFile=none
  await grep listening "$log"
}

# Exports VAULT_ADDR and the administrator's VAULT_TOKEN.
start_vault() {
  reserve_port
  VAULT_ADDR=http://127.0.0.1:$port VAULT_TOKEN=$(new_secret)
  export VAULT_ADDR VAULT_TOKEN
  VAULT_DEV_ROOT_TOKEN_ID=$VAULT_TOKEN start vault vault server -dev -dev-no-store-token \
    -dev-listen-address="${VAULT_ADDR#http://}"
  await vault read secret/config
}

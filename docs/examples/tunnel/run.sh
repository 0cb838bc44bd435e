#!/usr/bin/env bash
# Creates a PostgreSQL database through an SSH tunnel.
# shellcheck source=docs/examples/servers.sh
source "$(dirname "$0")/../servers.sh"

start_postgresql
start_sshd
export TF_VAR_bastion=127.0.0.1:$ssh_port
TF_VAR_bastion_user=$(id -un)
TF_VAR_bastion_host_key=$(<"$scratch/host_key.pub")
TF_VAR_ssh_key=$(<"$scratch/user_key")
export TF_VAR_database=127.0.0.1:$database_port
export TF_VAR_database_password=$database_password
export TF_VAR_bastion_user TF_VAR_bastion_host_key TF_VAR_ssh_key

say "The plan and the apply each open the tunnel, and close it after its last use."
pravoc apply -auto-approve

say "The database exists, and the credentials were not stored."
sql "SELECT 'Found the database ' || datname FROM pg_database WHERE datname = 'orders'"
is_not_stored "the password" "$database_password"
is_not_stored "the private key" "$TF_VAR_ssh_key"

say "A destroy goes through the tunnel too."
pravoc destroy -auto-approve

#!/usr/bin/env bash
# A plan finds that a name is taken, before anything is created.
# shellcheck source=docs/examples/servers.sh
source "$(dirname "$0")/../servers.sh"

start_postgresql
export TF_VAR_database_port=$database_port TF_VAR_database_password=$database_password
sql 'CREATE DATABASE orders'

say "The database was created by hand. The plan finds it, so the apply does not fail halfway."
fails pravoc apply -auto-approve -concise
sql "SELECT 'Roles created: ' || count(*) FROM pg_roles WHERE rolname = 'orders'"

say "An import block takes the database over."
tee import.tf <<'END'
import {
  to = postgresql_database.orders
  id = "orders"
}
END
pravoc apply -auto-approve -concise
sql "SELECT 'The database belongs to ' || datdba::regrole FROM pg_database WHERE datname = 'orders'"

#!/bin/sh
# A peer for `pravoc compare` whose plan fails, and quotes every input as Terraform's errors may.
if [ "$1" = version ]; then
  echo 'Terraform v1.9.8'
  exit 0
fi
printf 'Error: Invalid value for variable\n\n  on main.tf line 3:\n\nError: %s\n' "$*" >&2
env | grep ^TF_VAR_ >&2
exit 1

#!/usr/bin/env bash
# ctest-labels: core
# PRAVOC_UPDATE=1 records Terraform's answers again.
exec bash "$(dirname "$0")/run_generated.sh" --recorded --seed 3 --count 60 "$@"

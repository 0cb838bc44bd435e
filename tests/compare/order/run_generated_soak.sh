#!/usr/bin/env bash
# ctest-labels: soak
# ctest-timeout: 3600
exec bash "$(dirname "$0")/run_generated.sh" --seed 2 --count 2000 --jobs 2 "$@"

#!/usr/bin/env bash
# ctest-labels: services
# Debian's Python has the gRPC module; the first one on PATH may not.
exec /usr/bin/python3 -B "$(dirname "$0")/generated.py" "$@"

#!/usr/bin/env python3
# ctest-labels: services
"""The parts of run_install_providers.py that need a mount namespace or the AWS provider."""
from harness import main
from run_install_providers import body, full_disk, real_mirror

if __name__ == "__main__":
    raise SystemExit(main(lambda root: body(root, (full_disk, real_mirror))))

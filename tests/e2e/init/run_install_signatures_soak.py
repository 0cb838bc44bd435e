#!/usr/bin/env python3
"""Terraform and OpenTofu give the verdicts that run_install_signatures.py expects."""
# ctest-labels: soak
# ctest-timeout: 900
from harness import main
from run_install_signatures import body

if __name__ == "__main__":
    raise SystemExit(main(lambda root: body(root, with_peers=True)))

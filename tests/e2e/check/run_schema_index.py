#!/usr/bin/env python3
# ctest-labels: services
"""The committed schema index is what its script generates from the released providers that the peers include."""
import subprocess
import sys

import peers

PROVIDERS = ["aws", "random", "tls", "vault"]

if __name__ == "__main__":
    command = [sys.executable, peers.SOURCE / "tools/scripts/schema_index.py", "--check",
               "--terraform", peers.program("terraform-1.15")]
    sys.exit(subprocess.run([*command, *PROVIDERS], env=peers.environment(*PROVIDERS)).returncode)

#!/usr/bin/env python3
# ctest-labels: services
# ctest-timeout: 3000
"""The committed schema index is what its script generates from the released providers that the peers include."""
import subprocess
import sys

import peers

RELEASES = {"aws": "6.46.0", "postgresql": "1.26.0", "random": "3.9.0", "tls": "4.3.0", "vault": "5.9.0"}

if __name__ == "__main__":
    command = [peers.SOURCE / "tools/scripts/schema_index.py", "--check",
               "--terraform", peers.program("terraform-1.15")]
    command += [f"{name}={version}" for name, version in RELEASES.items()]
    sys.exit(subprocess.run(command, env=peers.environment(*RELEASES)).returncode)

#!/usr/bin/env python3
# ctest-labels: terraform
"""After pravoc's `init`, programs that know fewer settings of the backend need none, except for `-backend-config`."""
import shutil

import fixture_s3
import peers
from working_directory import WorkingDirectory, main

S3 = fixture_s3.Fixture()


class OlderPeers(WorkingDirectory):
    def test_turns(self):
        url, given = f"http://127.0.0.1:{S3.port}", S3.settings(self.name)
        settings = {name: given[name] for name in ("bucket", "region", "access_key", "secret_key") if name in given}
        settings |= {"endpoint": url, "sts_endpoint": url, "iam_endpoint": url, "force_path_style": True}
        for peer in map(peers.program, ("terraform-1.5", "tofu", "terraform-1.15")):
            for key, options in (({"key": self.name}, ""), ({}, f"-backend-config=key={self.name}")):
                shutil.rmtree(self.path / ".terraform", ignore_errors=True)
                self.backend("s3", settings | key)
                self.ok(f"init {options}")
                self.ok("apply -auto-approve")
                if options and not peer.endswith("1.15"):
                    self.ok(f"init -reconfigure {options}", program=peer)
                self.ok("plan -detailed-exitcode", program=peer)
                self.ok("plan -detailed-exitcode")


if __name__ == "__main__":
    main(S3)

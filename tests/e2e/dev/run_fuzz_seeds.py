#!/usr/bin/env python3
"""`tools/dev fuzz` finds seeds for each fuzzer. Only the long workflow would notice that their sources moved."""
import sys
import unittest

from harness import SOURCE, Case


class FuzzSeeds(Case):
    def test_each_fuzzer_has_seeds(self):
        fuzzers = [path.stem for layer in ("frontend", "ir", "passes", "runtime", "tools")
                   for path in (SOURCE / layer).rglob("*_fuzz.cpp")]
        self.assertIn("cue_fuzz", fuzzers)
        for fuzzer in fuzzers:
            with self.subTest(fuzzer):
                # -I hides the modules of the tests, which `tools/dev` does not provide either.
                self.project.run("-I", "-B", str(SOURCE / "tools/scripts/fuzz_seeds.py"), fuzzer, fuzzer,
                                 program=sys.executable)
                self.assertTrue(list((self.project.path / fuzzer).iterdir()))


if __name__ == "__main__":
    unittest.main()

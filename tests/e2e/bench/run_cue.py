#!/usr/bin/env python3
# ctest-labels: services
# ctest-timeout: 600
"""The benchmark of specifications works, and both programs accept every shape that it generates."""
from benchmark import figures_of
from harness import expect_equal, main, peers


def body(directory):
    if not peers.aws_5_mirror():
        peers.skip("there is no mirror with hashicorp/aws (TF_PLUGIN_MIRROR)")
    cases = figures_of("cue.py", directory, "--cue", peers.program("cue"), "--size", "5", "--big", "10")["cases"]
    # Three shapes for both programs, and two larger ones for pravoc.
    expect_equal("each run has figures", ["cpu" in one for case in cases for one in case["results"].values()],
                 [True] * 8)


if __name__ == "__main__":
    raise SystemExit(main(body))

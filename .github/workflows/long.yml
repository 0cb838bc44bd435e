name: Long tests

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          # The short tiers too, because a tag can name a commit that ci.yml has not seen.
          - name: tiers
            arguments: ask-oracles --tier core --tier wasm --tier services
          - name: sanitizers
            arguments: test --tier sanitize
          # The id of the run gives new seeds also to an unchanged commit, and the same ones to a repeated job.
          - name: seeded soaks
            arguments: soak -L seeded --minutes 120 --seed ${{ github.run_id }}
          - name: all soaks once
            arguments: soak -E arm64
          - name: arm64
            arguments: soak -R arm64
          - name: fuzzers
            arguments: fuzz --all 600
    runs-on: ubuntu-latest
    # GitHub ends a job after 360 minutes.
    timeout-minutes: 300
    container:
      image: debian:12
      # Tests expect orphaned processes to be reaped, mount small disks in namespaces of their own, and work in /dev/shm.
      options: --init --privileged --shm-size=2g
    steps:
      - name: Install what the actions need
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      # The cache of ci.yml. These jobs save none, because theirs would evict it.
      - uses: actions/cache/restore@v6
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/pravo-lint
          key: debian12-${{ github.sha }}
          restore-keys: debian12-
      - run: tools/dev ${{ matrix.arguments }}
      - name: Keep the inputs that a fuzzer has failed on
        if: failure() && matrix.name == 'fuzzers'
        uses: actions/upload-artifact@v7
        with:
          name: fuzz-failures-${{ github.run_attempt }}
          path: build/fuzz/*_fuzz-*

name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  CCACHE_MAXSIZE: 1G

jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: debian:12
      # Tests expect orphaned processes to be reaped, and mount small disks in namespaces of their own.
      options: --init --privileged
    steps:
      - name: Install what the actions need
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The lint compares with the commit in tools/lint/baseline.txt.
          fetch-depth: 0
      - uses: ./.github/actions/toolchain
      - uses: actions/cache@v6
        with:
          path: |
            build/peers
            build/javascript
          key: peers-${{ hashFiles('tools/scripts/peers.sh', 'tools/lint/package.json') }}
      - uses: actions/cache/restore@v6
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/pravo-lint
          key: debian12-${{ github.sha }}-${{ github.run_attempt }}
          restore-keys: debian12-
      - run: .ci/run
      # Also after a failure: the run that fixes it compiles nearly the same sources.
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/pravo-lint
          key: debian12-${{ github.sha }}-${{ github.run_attempt }}

  readme:
    name: The README's commands on Debian 13
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      image: debian:13
      options: --init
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
      - uses: actions/cache@v6
        with:
          path: ~/.cache/ccache
          key: debian13-${{ github.sha }}
          restore-keys: debian13-
      - run: tools/dev demo
      - run: tools/dev test

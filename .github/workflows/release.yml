name: Release files

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # A local path is read from the commit that is released, and checks that commit out.
  tests:
    uses: ./.github/workflows/long.yml

  package:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    # The oldest supported release, so that the tarball can use the glibc of most hosts.
    container: debian:12
    steps:
      - name: Install what the actions need
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - name: Check that the tag names the version
        if: github.ref_type == 'tag'
        run: grep -F "project(pravo VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - run: tools/dev package --arm64
      - name: Collect the files
        working-directory: build
        run: |
          mkdir dist
          cut -c 67- SHA256SUMS | xargs cp -t dist SHA256SUMS
      - uses: actions/upload-artifact@v7
        with:
          name: release-files
          path: build/dist
          if-no-files-found: error

  macos:
    name: The npm package on macOS
    needs: package
    runs-on: macos-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: release-files
          path: dist
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: python3 tests/e2e/wasm/run_package.py dist/pravoc-*.tgz
        env:
          PYTHONPATH: tests/support

  # Apart from the build, so that no downloaded package runs with the right to write.
  attach:
    if: github.ref_type == 'tag'
    needs: [package, tests, macos]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release-files
      - name: Attach the files to the release
        run: |
          sha256sum --check SHA256SUMS
          if gh release view "$GITHUB_REF_NAME" >/dev/null; then
            gh release upload "$GITHUB_REF_NAME" ./*
          else
            gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes ./*
          fi

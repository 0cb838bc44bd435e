name: Toolchain
description: Makes GCC 16, CMake 4.4 and Node.js 26 the defaults of a Debian container, and installs micromamba

runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - shell: bash
      run: |
        tools/scripts/toolchain.sh /usr/local
        # For the providers that the test of the SDK builds.
        ln -s /usr/local/lib/pravo-toolchain/lib/libstdc++.so.6 /usr/local/lib
        ldconfig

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
        micromamba create -q -y -p /opt/toolchain --override-channels -c conda-forge \
          gxx_impl_linux-64=16 cmake=4.4 nodejs=26
        ln -s /opt/toolchain/bin/{cmake,ctest,node,npm} /usr/local/bin
        # The compiler must use Debian's C library, for which Debian's other libraries are built.
        for name in gcc g++ c++; do
          printf '#!/bin/sh\nexec /opt/toolchain/bin/x86_64-conda-linux-gnu-%s --sysroot=/ "$@"\n' "$name" |
            install /dev/stdin "/usr/local/bin/$name"
        done
        ln -s /opt/toolchain/lib/libstdc++.so.6 /usr/local/lib
        ldconfig

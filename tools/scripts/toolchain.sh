#!/usr/bin/env bash
# toolchain.sh PREFIX: installs GCC 16, CMake 4.4 and Node.js 26 from conda-forge. PREFIX/bin then has them.
set -euo pipefail
command -v micromamba >/dev/null || { echo "micromamba is needed: see https://mamba.readthedocs.io" >&2; exit 1; }
mkdir -p "${1:?usage: toolchain.sh PREFIX}/bin"
prefix=$(realpath "$1")
conda=$prefix/lib/pravo-toolchain
triple=$(uname -m)-conda-linux-gnu
micromamba create -q -y -p "$conda" --override-channels -c conda-forge \
  "gxx_impl_linux-$(uname -m | sed s/x86_64/64/)=16" cmake=4.4 nodejs=26
ln -sf "$conda"/bin/{cmake,ctest,node,npm} "$prefix/bin"

# conda-forge's GCC adds an rpath to all of conda's libraries, so programs would load those in place of Debian's.
rm -f "$conda/lib/gcc/$triple"/*/specs
# The compiler must use Debian's C library, for which Debian's other libraries are built.
for name in gcc g++ c++; do
  printf '#!/bin/sh\nexec "%s" --sysroot=/ "$@"\n' "$conda/bin/$triple-$name" | install /dev/stdin "$prefix/bin/$name"
done

#!/bin/sh
# Installs the tarball of a pravoc release. It needs only what BusyBox has, and curl or wget for a download.
set -eu

usage() {
  cat <<'TEXT'
usage: install.sh [--from LOCATION] [--prefix DIR] [--as NAME]... [--sha256 CHECKSUM]

  --from    the URL or directory with a release's SHA256SUMS and tarballs (default: $PRAVO_RELEASE_URL)
  --prefix  installs DIR/lib/pravoc-VERSION-linux-MACHINE, and links DIR/bin/pravoc to it (default: ~/.local);
            the man page and the shell completions are linked in DIR/share
  --as      also links DIR/bin/NAME; NAME is terraform or tofu
  --sha256  the checksum that the tarball must have, whatever SHA256SUMS says
TEXT
}

warn() { printf 'install.sh: %s\n' "$*" >&2; }
die() { warn "$@"; exit 1; }

# fetch NAME: copies a file of the release into $work. The location may hold a password, so it is not printed.
fetch() {
  case $from in
    http://* | https://*)
      if command -v curl >/dev/null; then
        curl --fail --silent --show-error --location --proto-redir =https --retry 3 --output "$work/$1" "$from/$1"
      else
        wget -q -O "$work/$1" "$from/$1"
      fi
      ;;
    *) cp -- "$from/$1" "$work/$1" ;;
  esac || die "cannot get $1 from the location of the release; nothing was installed"
}

from=${PRAVO_RELEASE_URL:-} prefix=${HOME:-}/.local links=pravoc pinned=
while [ $# -gt 0 ]; do
  case $1 in
    -h | --help) usage; exit ;;
    --*=*) option=${1%%=*} value=${1#*=} ;;
    *) option=$1 value=${2:-}; [ $# -eq 1 ] || shift ;;
  esac
  shift
  case $option in
    --from) from=$value ;;
    --prefix) prefix=$value ;;
    --sha256) pinned=$(printf %s "$value" | tr A-F a-f) ;;
    --as)
      [ "$value" = terraform ] || [ "$value" = tofu ] || die "--as takes terraform or tofu"
      links="$links $value"
      ;;
    *) usage >&2; die "unknown option" ;;
  esac
  [ -n "$value" ] || die "$option needs a value"
done
[ -n "$from" ] || die "name the URL or directory of the release files, with --from or PRAVO_RELEASE_URL"
[ "$(uname -s)" = Linux ] || die "pravoc runs only on Linux; use its container image"
from=${from%/}
case $from in
  http://*)
    [ -n "$pinned" ] || printf '%s/\n' "$from" | grep -Eq '^http://(127\.0\.0\.1|localhost)(:[0-9]+)?/' ||
      die "over http, the checksums can be replaced with the tarball; use https, or pass --sha256"
    ;;
esac
case $prefix in /*) ;; *) prefix=$PWD/$prefix ;; esac
for link in $links; do
  [ ! -e "$prefix/bin/$link" ] || readlink "$prefix/bin/$link" | grep -Eq '(^|/)pravoc$' ||
    die "$prefix/bin/$link exists and is not a link to pravoc; move it away, or choose another --prefix"
done

# On the file system of the prefix, so that the result appears whole.
{ mkdir -p "$prefix/bin" "$prefix/lib" && work=$(mktemp -d "$prefix/lib/.pravoc-XXXXXX"); } ||
  die "cannot write to $prefix; choose another --prefix"
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM

fetch SHA256SUMS
machine=$(uname -m)
row=$(tr -d '\r' <"$work/SHA256SUMS" | grep -E "^[0-9a-f]{64} [ *]pravoc-[0-9.]+-linux-$machine\.tar\.gz\$") ||
  die "SHA256SUMS lists no tarball for $machine"
[ "$(echo "$row" | wc -l)" -eq 1 ] || die "SHA256SUMS lists several versions; use the files of one release"
tarball=${row##*[ *]}
name=${tarball%.tar.gz}
fetch "$tarball"
found=$(sha256sum <"$work/$tarball")
wanted=${pinned:-${row%% *}}
[ "${found%% *}" = "$wanted" ] || die "the checksum of $tarball is ${found%% *}, not $wanted; nothing was installed"

tar -xzof "$work/$tarball" -C "$work"
"$work/$name/bin/pravoc" -help >/dev/null || die "pravoc does not start in $prefix; nothing was installed"
[ ! -e "$prefix/lib/$name" ] || mv "$prefix/lib/$name" "$work/replaced"
mv "$work/$name" "$prefix/lib/$name"
for link in $links; do
  # The other names follow an upgrade.
  if [ "$link" = pravoc ]; then target=$prefix/lib/$name/bin/pravoc; else target=pravoc; fi
  ln -sfn "$target" "$prefix/bin/$link"
  printf 'installed %s as %s\n' "$name" "$prefix/bin/$link"
  [ "$(command -v "$link")" = "$prefix/bin/$link" ] || printf 'to run it as %s, put %s first in PATH\n' "$link" "$prefix/bin"
done

# pravoc works without these links, so a failure is only reported.
for file in man/man1/pravoc.1 bash-completion/completions/pravoc zsh/site-functions/_pravoc \
  fish/vendor_completions.d/pravoc.fish; do
  link=$prefix/share/$file
  if [ -e "$link" ] && ! readlink "$link" | grep -q "/lib/pravoc-[^/]*/share/$file\$"; then
    warn "kept $link, which is not a link to a release of pravoc"
  elif ! { mkdir -p "${link%/*}" && ln -sfn "$prefix/lib/$name/share/$file" "$link"; }; then
    warn "cannot link $link"
  fi
done

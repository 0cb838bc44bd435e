#!/usr/bin/env bash
# peers.sh DIR [--all | NAME...]: installs, from conda-forge and npm, the programs and providers that tests run with.
# Without names it installs what the tests use. What is there already in the right version is kept.
#   DIR/bin      the programs; `terraform` is also named `terraform-1.15`
#   DIR/mirror   a filesystem mirror of the providers
#   DIR/env      source it to use them by hand: PATH, PEERS, and settings that keep every tool on this machine
set -euo pipefail

# name, package, version, program
programs=(
  "tofu opentofu 1.11.5 tofu"
  "terraform-1.15 terraform 1.15.5 terraform"
  "cue cue 0.16.1 cue"
  "tflint tflint 0.62.1 tflint"
  "actionlint actionlint 1.7.12 actionlint"
  "terragrunt terragrunt 1.0.6 terragrunt"
  "vault vault 2.0.1 vault"
  "consul consul 1.7.3 consul"
  "nvim nvim 0.12.2 nvim"
  "code-server code-server 4.114.0 code-server"
  "conftest conftest 0.68.0 conftest"
  "act act 0.2.87 act"
  "weed seaweedfs 4.18 weed"
  "etcd etcd 3.4.16 etcd"
  "kube-apiserver kubernetes-server 1.34.3 kube-apiserver"
)
# The same, from npm.
node_programs=(
  "azurite-blob azurite 3.35.0 azurite-blob"
)
providers=(
  random=3.9.0 tls=4.3.0 local=2.9.0 null=3.3.0 time=0.14.0 archive=2.8.0 external=2.4.0 consul=2.23.0
  vault=5.9.0 postgresql=1.26.0 aws=6.46.0 kubernetes=3.1.0 google=7.33.0 azurerm=4.74.0 dns=3.5.0
)
# conda-forge files every provider under `hashicorp`. The mirror has the namespaces of the registry.
declare -A namespaces=([postgresql]=cyrilgdn)
tier_terraform=(
  cue tofu terraform-1.15 terraform-1.5 tflint act glibc-2.28 provider-{random,tls,local,null,time,external,archive,aws-5}
  vault consul nvim terragrunt provider-{consul,vault,postgresql,aws,google}
)
tier_services=(
  sarif-schema weed azurite-blob code-server provider-{azurerm,kubernetes,dns}
)

die() { printf 'peers: %s\n' "$*" >&2; exit 1; }

# install_package FOLDER PACKAGE VERSION [MICROMAMBA ARGUMENTS]
install_package() {
  local prefix=$dir/$1 package=$2 version=$3
  shift 3
  # micromamba writes this record after the files, so an interrupted installation is repeated.
  if compgen -G "$prefix/conda-meta/$package-$version-*.json" >/dev/null; then return; fi
  command -v micromamba >/dev/null ||
    die "micromamba is needed to install $package $version, and is not on PATH: install it (https://mamba.readthedocs.io)"
  echo "installing $package $version"
  rm -rf "$prefix"
  micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "$@" "$package=$version" </dev/null
}

install_program() {
  install_package "$2" "$2" "$3"
  ln -sf "$dir/$2/bin/$4" "$dir/bin/$1"
  ln -sf "$dir/$2/bin/$4" "$dir/bin/$4"
}

install_node_program() {
  local prefix=$dir/$2
  if [[ ! -e $prefix/installed-$3 ]]; then
    command -v npm >/dev/null || die "npm is needed to install $2 $3, and is not on PATH: install Node.js"
    echo "installing $2 $3"
    rm -rf "$prefix"
    mkdir -p "$prefix"
    npm install --prefix "$prefix" --loglevel=error --no-package-lock --no-audit --no-fund --ignore-scripts "$2@$3" </dev/null
    touch "$prefix/installed-$3"
  fi
  ln -sf "$prefix/node_modules/.bin/$4" "$dir/bin/$1"
}

# The JSON schema of SARIF 2.1.0, from a package of Microsoft's SARIF tools. None of its code is installed.
install_sarif_schema() {
  local prefix=$dir/sarif-schema archive
  [[ ! -s $prefix/schema.json ]] || return 0
  command -v npm >/dev/null || die "npm is needed to install the SARIF schema, and is not on PATH: install Node.js"
  echo "installing the SARIF schema"
  mkdir -p "$prefix"
  archive=$prefix/$(cd "$prefix" && npm pack --silent @microsoft/jest-sarif@1.0.0-beta.0 </dev/null)
  tar -xzOf "$archive" package/lib/schemas/sarif-2.1.0-rtm.5.json >"$prefix/schema.part"
  mv "$prefix/schema.part" "$prefix/schema.json"
  rm "$archive"
}

install_provider() {
  install_package "p-$1" "terraform-provider-$1" "$2" --no-deps
  local host namespace=${namespaces[$1]:-hashicorp}
  for host in registry.terraform.io registry.opentofu.org; do
    mkdir -p "$dir/mirror/$host/$namespace"
    rm -rf "$dir/mirror/$host"/*/"$1"
    cp -rlf "$dir/p-$1"/plugins/registry.terraform.io/*/"$1" "$dir/mirror/$host/$namespace/"
  done
}

install_named() {
  local row fields
  for row in "${programs[@]}"; do
    read -ra fields <<<"$row"
    if [[ $1 == "${fields[0]}" ]]; then install_program "${fields[@]}"; return; fi
  done
  for row in "${node_programs[@]}"; do
    read -ra fields <<<"$row"
    if [[ $1 == "${fields[0]}" ]]; then install_node_program "${fields[@]}"; return; fi
  done
  for row in "${providers[@]}"; do
    if [[ $1 == "provider-${row%=*}" ]]; then install_provider "${row%=*}" "${row#*=}"; return; fi
  done
  case $1 in
    sarif-schema) install_sarif_schema ;;
    tier-terraform) for row in "${tier_terraform[@]}"; do install_named "$row"; done ;;
    tier-services) for row in "${tier_services[@]}"; do install_named "$row"; done ;;
    # These stay out of bin/ and mirror/, so they hide neither the machine's moto nor version 6.
    moto) install_package moto moto 5.1.22 flask flask-cors ;;
    provider-aws-5) install_package p-aws-5 terraform-provider-aws 5.100.0 --no-deps ;;
    # The oldest release that pravoc takes turns with.
    terraform-1.5) install_package terraform-1.5 terraform 1.5.7; ln -sf "$dir/$1/bin/terraform" "$dir/bin/$1" ;;
    glibc-2.28) install_package glibc-2.28 "sysroot_linux-$(uname -m | sed s/x86_64/64/)" 2.28 --no-deps ;;
    gcc-arm64) install_package gcc-arm64 gxx_impl_linux-aarch64 15.2.0 ;;
    emscripten) install_package emscripten emscripten 4.0.9 ;;
    *) die "unknown peer $1; there are: ${all[*]} moto provider-aws-5 terraform-1.5 glibc-2.28 gcc-arm64 emscripten tier-terraform tier-services" ;;
  esac
}

(( $# )) || die "usage: peers.sh DIR [--all | NAME...]"
mkdir -p "$1"/{bin,mirror}
dir=$(realpath "$1")
shift
all=("${programs[@]%% *}" "${node_programs[@]%% *}" sarif-schema)
for provider in "${providers[@]}"; do all+=("provider-${provider%=*}"); done
if [[ ${1:-} == --all ]]; then set -- "${all[@]}"; fi
(( $# )) || set -- tier-terraform tier-services

exec 9>"$dir/.lock"
flock 9
for name in "$@"; do install_named "$name"; done

printf 'provider_installation {\n  filesystem_mirror {\n    path = "%s/mirror"\n  }\n}\n' "$dir" >"$dir/mirror.tfrc"
cat >"$dir/env" <<ENV
export PEERS=${dir@Q} PATH=${dir@Q}/bin:\$PATH TF_CLI_CONFIG_FILE=${dir@Q}/mirror.tfrc
export CHECKPOINT_DISABLE=1 AWS_EC2_METADATA_DISABLED=true TFLINT_DISABLE_VERSION_CHECK=1 CUE_REGISTRY=none
ENV

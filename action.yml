name: Set up pravoc
description: Installs a release of pravoc on a Linux runner, after verifying its checksum.

inputs:
  version:
    description: The release of the action's repository, such as 0.7.0. The default is the version of the action.
  from:
    description: The URL or directory of the release files, instead of a version. The default is PRAVO_RELEASE_URL.
  sha256:
    description: The checksum that the tarball must have. The default is the one in the release's SHA256SUMS.
  as:
    description: Also provides pravoc under this name, terraform or tofu.

runs:
  using: composite
  steps:
    - shell: sh
      env:
        REPOSITORY: ${{ github.action_repository }}
        VERSION: ${{ inputs.version }}
        FROM: ${{ inputs.from }}
        SHA256: ${{ inputs.sha256 }}
        AS: ${{ inputs.as }}
      run: |
        from=${FROM:-${PRAVO_RELEASE_URL:-}}
        if [ -n "$from" ] && [ -n "$VERSION" ]; then
          echo '::error::set either version or a location (from, PRAVO_RELEASE_URL), since a location holds one version'
          exit 1
        fi
        if [ -z "$from" ]; then
          version=${VERSION:-$(sed -n 's/^project(pravo VERSION \([^ ]*\).*/\1/p' "$GITHUB_ACTION_PATH/CMakeLists.txt")}
          from=$GITHUB_SERVER_URL/${REPOSITORY:-$GITHUB_REPOSITORY}/releases/download/v${version#v}
          echo "downloading from $from"
        fi
        prefix=$(mktemp -d "$RUNNER_TEMP/pravoc.XXXXXX")
        chmod 755 "$prefix"
        PATH=$prefix/bin:$PATH PRAVO_RELEASE_URL=$from sh "$GITHUB_ACTION_PATH/tools/package/install.sh" \
          --prefix "$prefix" ${SHA256:+--sha256 "$SHA256"} ${AS:+--as "$AS"}
        echo "$prefix/bin" >>"$GITHUB_PATH"

name: deploy one level
on:
  workflow_call:
    inputs:
      roots:
        type: string
        required: true
jobs:
  apply:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false # it would cancel the other applies
      matrix:
        root: ${{ fromJSON(inputs.roots) }}
    environment: ${{ matrix.root.environment || 'shared' }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: OWNER/pravo@v0.4.0
      # Log in to your cloud here, with the role of this environment.
      - env:
          ROOT: ${{ matrix.root.directory }}
          PRAVO_ENVIRONMENT: ${{ matrix.root.environment }}
        run: |
          # GitHub can repeat this job alone.
          later=$(git tag --no-merged HEAD --list applied 'applying/*')
          [ -z "$later" ] || { echo "::error::A later commit has been deployed."; exit 1; }
          pravoc -chdir="$ROOT" init -input=false
          exec pravoc -chdir="$ROOT" apply -strict -input=false -auto-approve -lock-timeout=10m

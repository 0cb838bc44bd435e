name: deploy
on:
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      roots:
        description: Directories to deploy, separated by spaces, or ./... for all. Empty for those with undeployed commits
      approve:
        description: Digests of the change sets that you have reviewed, separated by spaces
permissions:
  actions: read
  contents: read
  id-token: write
concurrency: deploy
jobs:
  list:
    runs-on: ubuntu-latest
    permissions:
      actions: read
      contents: write # for the tags `applied` and `applying/COMMIT`
      id-token: write
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: OWNER/pravo@v0.7.0
      # Log in to your cloud here, with the role of the pull request's preview, which can only read.
      - id: list
        env:
          APPROVE: ${{ inputs.approve }}
          GH_TOKEN: ${{ github.token }}
          ROOTS: ${{ inputs.roots }}
        run: |
          [ "$GITHUB_REF" = refs/heads/main ] || { echo "::error::Only main is deployed."; exit 1; }
          later=$(git tag --no-merged HEAD --list applied 'applying/*')
          [ -z "$later" ] || { echo "::error::A later commit has been deployed."; exit 1; }
          read -ra digests <<< "$APPROVE"
          for digest in "${digests[@]}"; do
            gh api -X GET "repos/$GITHUB_REPOSITORY/actions/artifacts" -f name="changes-$GITHUB_SHA-$digest" | jq -e '.total_count > 0' ||
              { echo "::error::This commit has no change set $digest. Copy the digest from its latest run."; exit 1; }
          done
          # A commit that failed is applied in part, even if this one reverts it.
          mapfile -t attempts < <(git tag --list --format='-also-since=%(refname)' 'applying/*')
          read -ra roots <<< "$ROOTS"
          selection=(-since=refs/tags/applied "${attempts[@]}" ./...)
          [ "${#roots[@]}" = 0 ] || selection=(-all -- "${roots[@]}")
          stages=$(pravoc affected -groups=dev,prod "${selection[@]}")
          echo "stages=$stages" >> "$GITHUB_OUTPUT"
          # Each group is planned alone later, and would not notice that it destroys what another one imports.
          if jq -e 'any(length > 1)' <<< "$stages"; then
            mapfile -t only < <(jq -r '"-only=" + (.[][].directories | split("\n")[])' <<< "$stages" | sort -u)
            pravoc init "${only[@]}" ./... || true
            { pravoc plan -strict -lock=false -json "${only[@]}" ./... || true; } | jq -r '
              [.roots[].errors[] | select(test("destroy-still-used|move-missing|duplicate-identity"))] |
              if any then "::error::" + .[], ("" | halt_error(1)) else empty end'
          fi
          git push origin "HEAD:refs/tags/applying/$GITHUB_SHA"
  shared:
    needs: [list]
    if: >-
      !cancelled() && !contains(needs.*.result, 'failure') && !contains(needs.*.result, 'cancelled') &&
      fromJSON(needs.list.outputs.stages)[0][0]
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.list.outputs.stages)[0] }}
    uses: ./.github/workflows/deploy-group.yml
    secrets: inherit
    with:
      environment: ""
      directories: ${{ matrix.group.directories }}
  dev:
    needs: [list, shared]
    if: >-
      !cancelled() && !contains(needs.*.result, 'failure') && !contains(needs.*.result, 'cancelled') &&
      fromJSON(needs.list.outputs.stages)[1][0]
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.list.outputs.stages)[1] }}
    uses: ./.github/workflows/deploy-group.yml
    secrets: inherit
    with:
      environment: dev
      unattended: true
      directories: ${{ matrix.group.directories }}
  prod:
    needs: [list, shared, dev]
    if: >-
      !cancelled() && !contains(needs.*.result, 'failure') && !contains(needs.*.result, 'cancelled') &&
      fromJSON(needs.list.outputs.stages)[2][0]
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.list.outputs.stages)[2] }}
    uses: ./.github/workflows/deploy-group.yml
    secrets: inherit
    with:
      environment: prod
      directories: ${{ matrix.group.directories }}
  record:
    needs: [list, shared, dev, prod]
    # A run for named roots may leave the changes of other roots undeployed.
    if: ${{ !cancelled() && !contains(needs.*.result, 'failure') && !contains(needs.*.result, 'cancelled') && !inputs.roots }}
    runs-on: ubuntu-latest
    permissions:
      contents: write # for the tags `applied` and `applying/COMMIT`
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: |
          git fetch --force --tags origin
          later=$(git tag --no-merged HEAD --list applied 'applying/*')
          [ -z "$later" ] || { echo "::error::A later commit has been deployed."; exit 1; }
          mapfile -t attempts < <(git tag --list --format=':%(refname)' 'applying/*')
          git push --atomic origin +HEAD:refs/tags/applied "${attempts[@]}"

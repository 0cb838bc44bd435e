name: deploy
on:
  push:
    branches: [main]
permissions:
  actions: read
  contents: read
  id-token: write
concurrency: deploy
jobs:
  list:
    runs-on: ubuntu-latest
    permissions:
      contents: write # for the tags `applied` and `applying/COMMIT`
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: OWNER/pravo@v0.5.0
      - id: list
        run: |
          later=$(git tag --no-merged HEAD --list applied 'applying/*')
          [ -z "$later" ] || { echo "::error::A later commit has been deployed."; exit 1; }
          # A commit that failed is applied in part, even if this one reverts it.
          mapfile -t attempts < <(git tag --list --format='-also-since=%(refname)' 'applying/*')
          stages=$(pravoc affected -since=refs/tags/applied "${attempts[@]}" -groups=dev,prod ./...)
          echo "stages=$stages" >> "$GITHUB_OUTPUT"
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
    if: ${{ !cancelled() && !contains(needs.*.result, 'failure') && !contains(needs.*.result, 'cancelled') }}
    runs-on: ubuntu-latest
    permissions:
      contents: write # for the tags `applied` and `applying/COMMIT`
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - run: |
          git fetch --force --tags origin
          later=$(git tag --no-merged HEAD --list applied 'applying/*')
          [ -z "$later" ] || { echo "::error::A later commit has been deployed."; exit 1; }
          mapfile -t attempts < <(git tag --list --format=':%(refname)' 'applying/*')
          git push --atomic origin +HEAD:refs/tags/applied "${attempts[@]}"

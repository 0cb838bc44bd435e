name: deploy
on:
  push:
    branches: [main]
permissions:
  contents: read
  id-token: write
concurrency: deploy
jobs:
  list:
    runs-on: ubuntu-latest
    permissions:
      contents: write # for the tags `applied` and `applying/COMMIT`
    outputs:
      levels: ${{ steps.list.outputs.levels }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: OWNER/pravo@v0.4.0
      - id: list
        run: |
          later=$(git tag --no-merged HEAD --list applied 'applying/*')
          [ -z "$later" ] || { echo "::error::A later commit has been deployed."; exit 1; }
          # A commit that failed is applied in part, even if this one reverts it.
          mapfile -t attempts < <(git tag --list --format='-also-since=%(refname)' 'applying/*')
          roots=$(pravoc affected -since=refs/tags/applied "${attempts[@]}" -json ./...)
          require() { jq -e "$1" <<< "$roots" > /dev/null || { echo "::error::$2"; exit 1; }; }
          require .order_proved "The order of the roots is not proved; see the warnings, and run pravoc check."
          require 'all(.roots[]; .kind != "terragrunt")' "Only Terragrunt can apply a unit; exclude it in pravoc.hcl."
          require '.levels | length <= 5' "There are more levels than jobs in deploy.yml."
          levels=$(jq -c '.matrix.include | group_by(.level) | map(tojson)' <<< "$roots")
          echo "levels=$levels" >> "$GITHUB_OUTPUT"
          git push origin "HEAD:refs/tags/applying/$GITHUB_SHA"
  level-0:
    needs: list
    if: fromJSON(needs.list.outputs.levels)[0]
    uses: ./.github/workflows/deploy-level.yml
    secrets: inherit
    with:
      roots: ${{ fromJSON(needs.list.outputs.levels)[0] }}
  level-1:
    needs: [list, level-0]
    if: fromJSON(needs.list.outputs.levels)[1]
    uses: ./.github/workflows/deploy-level.yml
    secrets: inherit
    with:
      roots: ${{ fromJSON(needs.list.outputs.levels)[1] }}
  level-2:
    needs: [list, level-1]
    if: fromJSON(needs.list.outputs.levels)[2]
    uses: ./.github/workflows/deploy-level.yml
    secrets: inherit
    with:
      roots: ${{ fromJSON(needs.list.outputs.levels)[2] }}
  level-3:
    needs: [list, level-2]
    if: fromJSON(needs.list.outputs.levels)[3]
    uses: ./.github/workflows/deploy-level.yml
    secrets: inherit
    with:
      roots: ${{ fromJSON(needs.list.outputs.levels)[3] }}
  level-4:
    needs: [list, level-3]
    if: fromJSON(needs.list.outputs.levels)[4]
    uses: ./.github/workflows/deploy-level.yml
    secrets: inherit
    with:
      roots: ${{ fromJSON(needs.list.outputs.levels)[4] }}
  record:
    needs: [list, level-0, level-1, level-2, level-3, level-4]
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

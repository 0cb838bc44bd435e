name: pull request
on: pull_request
permissions:
  contents: read
  id-token: write
  pull-requests: write
concurrency:
  group: preview-${{ github.ref }}
  cancel-in-progress: true
jobs:
  preview:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: OWNER/pravo@v0.7.0
      - run: pravoc check -format github ./...
      # Log in to your cloud here, with a role that can only read.
      - if: ${{ !cancelled() }}
        run: |
          status=0
          pravoc init -since="origin/$GITHUB_BASE_REF" ./... || status=1
          pravoc plan -since="origin/$GITHUB_BASE_REF" -lock=false -markdown ./... > "$RUNNER_TEMP/comment.md"
          exit "$status"
      - if: ${{ !cancelled() }}
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
        run: |
          # The comment on an earlier commit must not stay.
          [ -s "$RUNNER_TEMP/comment.md" ] || echo "The preview failed; see the log." > "$RUNNER_TEMP/comment.md"
          gh pr comment "$NUMBER" --edit-last --create-if-none --body-file "$RUNNER_TEMP/comment.md"

name: drift
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
permissions:
  contents: read
  id-token: write
jobs:
  drift:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: OWNER/pravo@v0.7.0
      # Log in to your cloud here, with a role that can only read.
      - run: pravoc init ./...
      - if: ${{ !cancelled() }}
        shell: bash
        run: pravoc drift -markdown ./... | tee -a "$GITHUB_STEP_SUMMARY"

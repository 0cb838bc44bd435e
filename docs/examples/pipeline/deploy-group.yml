name: deploy one group of roots
on:
  workflow_call:
    inputs:
      environment:
        type: string
      directories:
        type: string
        required: true
env:
  PRAVO_ENVIRONMENT: ${{ inputs.environment }}
  DIRECTORIES: ${{ inputs.directories }}
jobs:
  plan:
    runs-on: ubuntu-latest
    outputs:
      artifact: ${{ steps.plan.outputs.artifact }}
      changes: ${{ steps.plan.outputs.changes }}
      destroys: ${{ steps.plan.outputs.destroys }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: OWNER/pravo@v0.5.0
      # Log in to your cloud here, with a role for this environment and group that can only read.
      - id: plan
        run: |
          mapfile -t roots <<< "$DIRECTORIES"
          file=$RUNNER_TEMP/changes.json
          pravoc init "${roots[@]/#/-only=}" ./...
          pravoc plan -strict -lock=false -since=refs/tags/applied "${roots[@]/#/-only=}" -out="$file" -markdown ./... >> "$GITHUB_STEP_SUMMARY"
          pravoc show "$file"
          echo "artifact=changes-$(sha256sum < "$file" | cut -c-16)" >> "$GITHUB_OUTPUT"
          pravoc show -json "$file" | jq -r '
            "changes=\(any(.roots[]; .status == "changes"))",
            "destroys=\(any(.roots[].changes[]; .action == "destroy" or .action == "replace"))"' >> "$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ steps.plan.outputs.artifact }}
          path: ${{ runner.temp }}/changes.json
  confirm-destroys:
    needs: plan
    if: needs.plan.outputs.destroys == 'true'
    runs-on: ubuntu-latest
    environment: destroy
    steps:
      # GitHub creates a missing environment without reviewers, and then asks nobody.
      - env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh api "repos/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID/approvals" > "$RUNNER_TEMP/approvals.json"
          jq -e 'any(.[]; .state == "approved" and any(.environments[]; .name == "destroy"))' "$RUNNER_TEMP/approvals.json" ||
            { echo "::error::Nobody has approved the destroys. Give the environment 'destroy' required reviewers."; exit 1; }
  apply:
    needs: [plan, confirm-destroys]
    if: >-
      !cancelled() && needs.plan.result == 'success' && needs.plan.outputs.changes == 'true' &&
      (needs.plan.outputs.destroys == 'false' || needs.confirm-destroys.result == 'success')
    runs-on: ubuntu-latest
    environment: ${{ inputs.environment || 'shared' }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: OWNER/pravo@v0.5.0
      - uses: actions/download-artifact@v4
        with:
          name: ${{ needs.plan.outputs.artifact }}
          path: ${{ runner.temp }}
      # Log in to your cloud here, with the role of this environment and group.
      - run: |
          # GitHub can repeat the jobs of an old run, which would plan an old commit again.
          later=$(git tag --no-merged HEAD --list applied 'applying/*')
          [ -z "$later" ] || { echo "::error::A later commit has been deployed."; exit 1; }
          mapfile -t roots <<< "$DIRECTORIES"
          pravoc init "${roots[@]/#/-only=}" ./...
          exec pravoc apply -lock-timeout=10m "$RUNNER_TEMP/changes.json"

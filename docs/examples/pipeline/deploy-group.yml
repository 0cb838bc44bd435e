name: deploy one group of roots
on:
  workflow_call:
    inputs:
      environment:
        type: string
      directories:
        type: string
        required: true
      unattended:
        description: Apply without an approval, unless an object other than a trigger is destroyed or replaced
        type: boolean
        default: false
env:
  PRAVO_ENVIRONMENT: ${{ inputs.environment }}
  DIRECTORIES: ${{ inputs.directories }}
jobs:
  plan:
    runs-on: ubuntu-latest
    outputs:
      approved: ${{ steps.plan.outputs.approved }}
      digest: ${{ steps.plan.outputs.digest }}
      changes: ${{ steps.plan.outputs.changes }}
      destroys: ${{ steps.plan.outputs.destroys }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: OWNER/pravo@v0.7.0
      # Log in to your cloud here, with a role for this environment and group that can only read.
      - id: plan
        env:
          APPROVE: ${{ github.event.inputs.approve }}
          GH_TOKEN: ${{ github.token }}
        run: |
          mapfile -t roots <<< "$DIRECTORIES"
          file=$RUNNER_TEMP/changes.json
          pravoc init "${roots[@]/#/-only=}" ./...
          # The digest also covers the commit and the group, so each group recognizes its own change set.
          digest_of() { echo "$GITHUB_SHA $PRAVO_ENVIRONMENT $DIRECTORIES" | cat - "$1" | sha256sum | cut -c-64; }
          approved=false
          read -ra digests <<< "$APPROVE"
          for digest in "${digests[@]}"; do
            name=changes-$GITHUB_SHA-$digest
            run=$(gh api -X GET "repos/$GITHUB_REPOSITORY/actions/artifacts" -f name="$name" | jq -e '.artifacts[0].workflow_run.id')
            folder=$(mktemp -d)
            gh run download "$run" --name "$name" --dir "$folder"
            if [ "$(digest_of "$folder/changes.json")" = "$digest" ]; then
              cp "$folder/changes.json" "$file"
              approved=true
            fi
          done
          [ "$approved" = true ] ||
            pravoc plan -lock=false -since=refs/tags/applied "${roots[@]/#/-only=}" -out="$file" -markdown ./... >> "$GITHUB_STEP_SUMMARY"
          pravoc show "$file"
          printf '%s\n' "approved=$approved" "digest=$(digest_of "$file")" >> "$GITHUB_OUTPUT"
          pravoc show -json "$file" | jq -r '
            "changes=\(any(.roots[]; .status == "changes"))",
            "destroys=\(any(.roots[].changes[]; (.action == "destroy" or .action == "replace") and (.harmless | not)))"' >> "$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@v7
        with:
          name: changes-${{ github.sha }}-${{ steps.plan.outputs.digest }}
          path: ${{ runner.temp }}/changes.json
  confirm-destroys:
    needs: plan
    if: needs.plan.outputs.destroys == 'true'
    runs-on: ubuntu-latest
    environment: destroy
    steps:
      - run: echo "This job only waits for the reviewers of 'destroy'. The job 'apply' verifies the approval."
  apply:
    needs: [plan, confirm-destroys]
    if: >-
      !cancelled() && needs.plan.result == 'success' && needs.plan.outputs.changes == 'true' &&
      (needs.plan.outputs.destroys == 'false' || needs.confirm-destroys.result == 'success')
    runs-on: ubuntu-latest
    environment: ${{ inputs.environment || 'shared' }}
    steps:
      # GitHub asks nobody for an environment without required reviewers, so reaching this step proves nothing.
      - name: Verify the approval
        if: needs.plan.outputs.approved != 'true'
        env:
          DESTROYS: ${{ needs.plan.outputs.destroys }}
          DIGEST: ${{ needs.plan.outputs.digest }}
          GH_TOKEN: ${{ github.token }}
          UNATTENDED: ${{ inputs.unattended }}
        run: |
          verify() {
            gh api "repos/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID/approvals" |
              jq -en --arg name "$1" 'any(inputs[]; .state == "approved" and any(.environments[]; .name == $name))' && return
            echo "::error::Nobody has approved '$1' for ${DIRECTORIES//$'\n'/ }. Review the changes in the summary of this run." \
              "Then run the workflow 'deploy' by hand, with the same 'roots' if any, and with 'approve' set to $DIGEST"
            exit 1
          }
          [ "$DESTROYS" = false ] || verify destroy
          [ "$UNATTENDED" = true ] || verify "${PRAVO_ENVIRONMENT:-shared}"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: OWNER/pravo@v0.7.0
      - uses: actions/download-artifact@v8
        with:
          name: changes-${{ github.sha }}-${{ needs.plan.outputs.digest }}
          path: ${{ runner.temp }}
      # Log in to your cloud here, with the role of this environment and group.
      - run: |
          # GitHub can repeat the jobs of an old run, which would plan an old commit again.
          later=$(git tag --no-merged HEAD --list applied 'applying/*')
          [ -z "$later" ] || { echo "::error::A later commit has been deployed."; exit 1; }
          mapfile -t roots <<< "$DIRECTORIES"
          pravoc init "${roots[@]/#/-only=}" ./...
          exec pravoc apply -lock-timeout=10m "$RUNNER_TEMP/changes.json"

name: Check Raft scenarios
description: Runs Raft Playground scenarios and checks their expectations.
inputs:
  files:
    description: Scenario files or directories, separated by spaces
    default: .
runs:
  using: composite
  steps:
    # A release has the program `raft`. For any other version it is compiled once and cached.
    - id: raft
      shell: bash
      env:
        REPOSITORY: ${{ github.server_url }}/${{ github.action_repository }}
        VERSION: ${{ github.action_ref }}
      run: |
        folder="$RUNNER_TEMP/raft-playground/bin"
        echo "$folder" >> "$GITHUB_PATH"
        if [[ "$VERSION" == v* ]] && bash "$GITHUB_ACTION_PATH/scripts/install-raft.sh" "$REPOSITORY/releases/download/$VERSION" "$folder"; then
          echo "found=true" >> "$GITHUB_OUTPUT"
        else
          cd "$GITHUB_ACTION_PATH"
          echo "sources=$(find Cargo.* crates scenarios www/generated -type f -exec cksum {} + | LC_ALL=C sort | git hash-object --stdin)" >> "$GITHUB_OUTPUT"
        fi
    - id: cache
      if: steps.raft.outputs.found != 'true'
      uses: actions/cache@v6
      with:
        path: ${{ runner.temp }}/raft-playground
        key: raft-${{ runner.os }}-${{ runner.arch }}-${{ steps.raft.outputs.sources }}
    - if: steps.raft.outputs.found != 'true' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      run: cargo install --locked --root "$RUNNER_TEMP/raft-playground" --path "$GITHUB_ACTION_PATH/crates/raft-cli"
    - shell: bash
      env:
        FILES: ${{ inputs.files }}
      run: raft check $FILES # several files are several words

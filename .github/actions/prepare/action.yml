name: Prepare
description: Installs Node and Rust, and restores what earlier runs of the job have downloaded and compiled.
inputs:
  rust:
    description: The toolchain. It is pinned, so that a new warning or error cannot stop a publication.
    default: 1.100.1
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        cache: npm
    - shell: bash
      env:
        RUST: ${{ inputs.rust }}
      run: rustup toolchain install "$RUST" --profile minimal --no-self-update && rustup default "$RUST"
    - uses: Swatinem/rust-cache@c19371144df3bb44fab255c43d04cbc2ab54d1c4 # v2.9.1
      with:
        workspaces: |
          .
          xtask

# A tag such as v0.3.0 makes a release: the tests, then the website as a file, the program `raft`, the npm package and the crate.
# docs/RELEASING.md says how to prepare one. Without a secret, the step that needs it is skipped.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
  website:
    needs: test
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # earlier releases are built from the history
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: The runs of this release are recorded
        run: test -d "crates/raft-lab/tests/released/${GITHUB_REF_NAME#v}"
      - run: npm run build
      - run: npm run releases
      - run: zip -qr dist.zip dist
      - uses: actions/upload-artifact@v7
        with:
          name: website
          path: dist.zip
  program:
    needs: test
    strategy:
      matrix:
        os: [ubuntu-latest, ubuntu-24.04-arm, macos-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v7
      - run: cargo build --release --locked --package raft-cli
      - name: Check that the program has the tag's version
        run: test "$(target/release/raft --version)" = "raft ${GITHUB_REF_NAME#v}"
      - run: cp target/release/raft "raft-$RUNNER_OS-$RUNNER_ARCH" # action.yml asks for this name
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.os }}
          path: raft-*-*
  release:
    needs: [website, program]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
      NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - uses: actions/download-artifact@v8
        with:
          path: files
          merge-multiple: true
      - name: Release the files, with the changes from the changelog
        run: |
          awk -v title="## ${GITHUB_REF_NAME#v}" '/^## / { found = $0 == title; next } found' CHANGELOG.md > notes.md
          gh release create "$GITHUB_REF_NAME" files/* --verify-tag --notes-file notes.md
      - if: env.NODE_AUTH_TOKEN != ''
        run: |
          echo "$(npm config get registry | cut -d: -f2):_authToken=\${NODE_AUTH_TOKEN}" >> ~/.npmrc
          unzip -q files/dist.zip 'dist/embed/*'
          npm publish ./dist/embed --access public
      - if: env.CARGO_REGISTRY_TOKEN != ''
        run: cargo publish --locked --package raft-playground-core

# A tag such as v0.4.0 makes a release. Each job can be repeated. docs/RELEASING.md says how to prepare and rehearse one.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
  pack:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # earlier releases are built from the history
      - uses: ./.github/actions/prepare
      - uses: actions/cache@v6
        with:
          path: target/releases
          key: releases-${{ hashFiles('scripts/releases.json') }}
          restore-keys: releases-
      - run: node scripts/run.mjs release website
      - uses: actions/upload-artifact@v7
        with:
          name: files
          path: target/release-files
          overwrite: true
  release:
    needs: [test, pack]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - uses: actions/download-artifact@v8
        with:
          name: files
          path: target/release-files
      - run: node scripts/run.mjs release github
        env:
          GH_TOKEN: ${{ github.token }}
  # Each system adds its own archive, so a failure on one holds up nothing else.
  program:
    needs: release
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-latest]
    runs-on: ${{ matrix.os }}
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: node scripts/run.mjs release program
      - run: node scripts/run.mjs release github
        env:
          GH_TOKEN: ${{ github.token }}
  npm:
    needs: [test, pack]
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      id-token: write # trusted publishing
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24 # its npm is newer than 11.5.1, which trusted publishing needs
      - uses: actions/download-artifact@v8
        with:
          name: files
          path: target/release-files
      - run: node scripts/run.mjs release npm
  crate:
    needs: test
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      id-token: write # trusted publishing
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - id: auth
        uses: rust-lang/crates-io-auth-action@v1
      - run: node scripts/run.mjs release crate
        env:
          CARGO_REGISTRY_TOKEN: ${{ steps.auth.outputs.token }}

# A tag such as v0.4.0 makes a release. Each job can be repeated. docs/RELEASING.md says how to prepare and rehearse one.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  address:
    uses: ./.github/workflows/address.yml
    permissions:
      pages: read
  test:
    uses: ./.github/workflows/ci.yml
  pack:
    needs: address
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: node scripts/run.mjs release website
        env:
          WEBSITE_URL: ${{ needs.address.outputs.url }}
      - uses: actions/upload-artifact@v7
        with:
          name: files
          path: target/release-files
          if-no-files-found: error
          overwrite: true
  program:
    strategy:
      fail-fast: false
      matrix:
        # Linux builds on Debian 12, because a program linked on Ubuntu 24.04 can need its newer glibc.
        include:
          - { os: ubuntu-24.04, container: 'rust:1.100.1-bookworm' }
          - { os: ubuntu-24.04-arm, container: 'rust:1.100.1-bookworm' }
          - { os: macos-latest }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$PWD" # in a container, another user owns the checkout
      - uses: ./.github/actions/prepare
      - run: node scripts/run.mjs release program
      - uses: actions/upload-artifact@v7
        with:
          name: files-${{ matrix.os }}
          path: target/release-files
          if-no-files-found: error
          overwrite: true
  # It waits for all files, because none can be added to an immutable release.
  release:
    needs: [test, pack, program]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          pattern: files*
          merge-multiple: true
          path: target/release-files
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
          node-version: 26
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
          node-version: 26
      - id: auth
        uses: rust-lang/crates-io-auth-action@bbd81622f20ce9e2dd9622e3218b975523e45bbe # v1.0.4
      - run: node scripts/run.mjs release crate
        env:
          CARGO_REGISTRY_TOKEN: ${{ steps.auth.outputs.token }}

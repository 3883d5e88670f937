# Tests that depend on the fonts, browsers and system of GitHub's machines. No publication waits for them.
name: More tests

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  browsers:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb xauth dbus-x11 fonts-wqy-microhei
      - run: npm run test:slow -- builds browsers
        env:
          ALL_TOOLS: 1
  macos:
    runs-on: macos-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
        with:
          rust: stable
      - run: npm test && cargo test --locked
  action:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: ./
        with:
          files: scenarios www/test/embeds/split.raft

# The parts of `npm run test:slow` that more-tests.yml leaves out. No publication waits for them.
name: Slow tests

on:
  schedule:
    - cron: 23 3 * * 0 # each Sunday
  workflow_dispatch:

permissions:
  contents: read

jobs:
  slow:
    strategy:
      fail-fast: false
      matrix:
        part: [browser-sweeps, page-sweeps, rust-sweeps, limits, searches, programs, libraries, fuzz, toolchains, generators, hosting]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: sudo apt-get update && sudo apt-get install --yes fonts-wqy-microhei # tests measure Chinese labels
      - if: matrix.part == 'hosting'
        run: sudo apt-get install --yes hugo
      - if: matrix.part == 'generators'
        run: sudo apt-get install --yes hugo jekyll
      - if: matrix.part == 'browser-sweeps'
        run: sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb xauth dbus-x11
      - if: matrix.part == 'fuzz'
        run: cargo install --locked cargo-fuzz@0.13.2
      - run: npm run test:slow -- ${{ matrix.part }}
        env:
          ALL_TOOLS: 1

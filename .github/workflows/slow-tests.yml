# The parts of `npm run test:slow` that no other workflow runs. No publication waits for them.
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
        part: [browser-sweeps, page-sweeps, rust-sweeps, limits, searches, programs, libraries, fuzz]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: npm run test:slow -- ${{ matrix.part }}

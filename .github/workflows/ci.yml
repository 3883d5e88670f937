# What must pass before pages.yml and release.yml publish anything. more-tests.yml has the rest.
name: Tests

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: npm test && npm run test:slow -- long
        env:
          ALL_TOOLS: 1
  lints:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: cargo install --locked cargo-deny@0.19.0
      - run: GOBIN="$RUNNER_TEMP/bin" go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.12 && echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
      - run: npm run check
        env:
          ALL_TOOLS: 1

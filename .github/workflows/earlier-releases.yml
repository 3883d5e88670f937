# Builds each earlier release in a job of its own, so that no job takes longer as releases are added.
# The caller downloads the artifacts `earlier-*` into target/releases, where `npm run releases` finds them.
name: Earlier releases

on:
  workflow_call:
    inputs:
      url:
        description: The website from which to download a release that no longer builds
        type: string

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      builds: ${{ steps.list.outputs.builds }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - id: list
        run: |
          builds=$(node scripts/run.mjs earlier-release --list)
          echo "builds=$builds" >> "$GITHUB_OUTPUT"
  earlier:
    needs: list
    strategy:
      fail-fast: false # the others still fill their caches
      matrix:
        build: ${{ fromJSON(needs.list.outputs.builds) }}
    name: ${{ matrix.build.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the release is built from the history
      - uses: ./.github/actions/prepare
      - uses: actions/cache@v6
        with:
          path: target/releases/${{ matrix.build.name }}
          key: release-${{ matrix.build.name }}-${{ matrix.build.inputs }}
      - run: node scripts/run.mjs earlier-release "$NAME"
        env:
          NAME: ${{ matrix.build.name }}
          WEBSITE_URL: ${{ inputs.url }}
      # A release that does not build is left out, if it was never published.
      - uses: actions/upload-artifact@v7
        if: hashFiles('target/releases/*/index.html') != ''
        with:
          name: earlier-${{ matrix.build.name }}
          path: target/releases
          include-hidden-files: true # without its .stamp, the release would be built again
          if-no-files-found: error
          overwrite: true
          retention-days: 7

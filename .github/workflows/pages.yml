# Publishes the website after the tests. All its paths are relative, so it works in any folder of any host.
name: Website

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false # a deployment that has started must finish

jobs:
  test:
    uses: ./.github/workflows/ci.yml
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      pages: read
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
      - run: npm run test:slow -- website # builds dist/, and opens it below a sub-path
      # Runs of this workflow take turns, so the website is still that of the previous run.
      - name: Keep the hashed files of the published website
        run: node scripts/run.mjs prepare-deploy "$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url)"
        env:
          GH_TOKEN: ${{ github.token }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/deploy
  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

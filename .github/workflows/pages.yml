# Publishes the website after the tests. All its paths are relative, so it works in any folder of any host.
name: Website

on:
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      fresh:
        description: Drop the files of the published website, which open tabs and cached embeds may still need
        type: boolean

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false # a deployment that has started must finish

jobs:
  address:
    uses: ./.github/workflows/address.yml
    permissions:
      pages: read
  test:
    uses: ./.github/workflows/ci.yml
  build:
    needs: address
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: sudo apt-get update && sudo apt-get install --yes hugo
      - run: npm run test:slow -- hosting # builds dist/, and opens it below a sub-path
        env:
          ALL_TOOLS: 1
          WEBSITE_URL: ${{ needs.address.outputs.url }}
      - if: inputs.fresh
        run: mkdir -p target/empty
      # Runs of this workflow take turns, so the website is still that of the previous run.
      - name: Keep the hashed files of the published website
        run: node scripts/run.mjs prepare-deploy "$PUBLISHED"
        env:
          PUBLISHED: ${{ inputs.fresh && 'target/empty' || needs.address.outputs.url }}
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

# What `.ci/run` checks, as three jobs side by side. The longer tests are in nightly.yml.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# A newer commit of the same branch makes an older one's result worthless.
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

env:
  # Nothing is built twice here, and the caches stay small.
  CARGO_INCREMENTAL: 0

jobs:
  lints:
    if: vars.OWN_COURSE != 'true'
    # A new image can break the tests. All workflows name the same one, and so share their caches.
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
        with:
          cache: lints
      - run: cargo xtask test fmt scripts clippy --keep-going

  native:
    if: vars.OWN_COURSE != 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The tests ask git which lessons have changed.
          fetch-depth: 0
      - uses: ./.github/actions/rust
        with:
          cache: native
      - run: cargo test
      - run: cargo xtask test native --skip-core
      - run: cargo xtask test lessons

  browser:
    if: vars.OWN_COURSE != 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          fetch-depth: 0
      # The nightly tests and the publication start from this cache.
      - uses: ./.github/actions/rust
        with:
          cache: ci
      - run: sudo apt-get update && sudo apt-get install --yes mosquitto poppler-utils
      - run: cargo xtask test site wasm e2e --keep-going
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: pictures-of-failures
          path: target/e2e
          if-no-files-found: ignore
          retention-days: 7

  # Many tests name our lessons. A fork with other lessons checks those instead.
  course:
    if: vars.OWN_COURSE == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Fetch the program, if this source has been built before
        id: kept
        run: .github/scripts/program.sh fetch "$RUNNER_TEMP/program"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
      - name: Check the lessons that have changed since then
        if: steps.kept.outputs.found == 'true'
        run: '"$RUNNER_TEMP/program/faultline" lint --as-built-in --changed'
      # The publication starts from this cache.
      - uses: ./.github/actions/rust
        if: steps.kept.outputs.found != 'true'
        with:
          cache: ci
      - run: cargo xtask test lint
        if: steps.kept.outputs.found != 'true'

# The README's test command. The longer tests are in nightly.yml.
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

jobs:
  test:
    # GitHub retires numbered images, which would stop an unattended fork from publishing.
    runs-on: ubuntu-latest
    # Without a cache, two cores need well over an hour.
    timeout-minutes: 180
    env:
      # Nothing is built twice here, and the cache stays small.
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The browser tests ask git which lessons have changed.
          fetch-depth: 0
      - uses: ./.github/actions/rust
        id: rust
      - uses: actions/cache@v5
        with:
          # The tools and the downloaded crates, then what was built from them.
          path: |
            ~/.cache/faultline
            ~/.cargo/registry
            target
          key: ci-${{ steps.rust.outputs.build }}-${{ hashFiles('Cargo.lock') }}
          restore-keys: |
            ci-${{ steps.rust.outputs.build }}-
      - run: sudo apt-get update && sudo apt-get install --yes poppler-utils
      - run: .ci/run
        if: vars.OWN_COURSE != 'true'
      # Many tests name our lessons. A fork with other lessons checks those instead.
      - run: cargo xtask test lint
        if: vars.OWN_COURSE == 'true'
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: pictures-of-failures
          path: target/e2e
          if-no-files-found: ignore
          retention-days: 7

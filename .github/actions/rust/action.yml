# A new release of Rust brings new lints, which would fail CI and so stop a fork from publishing.
# The version is pinned here, because a toolchain file would make local builds download it too.
name: Rust
description: Selects the Rust toolchain and Node.js for the rest of a job.

inputs:
  version:
    description: A toolchain, as rustup names it.
    default: "1.100.1"
  cache:
    description: The name of a cache of compiled files to restore and save, if any.
    default: ""

outputs:
  build:
    description: The runner's image and the toolchain, for the key of a cache of compiled files.
    value: ${{ steps.select.outputs.build }}

runs:
  using: composite
  steps:
    - id: select
      shell: bash
      env:
        VERSION: ${{ inputs.version }}
      run: |
        rustup toolchain install "$VERSION" --no-self-update --profile minimal \
          --component clippy,rustfmt --target wasm32-unknown-unknown
        echo "RUSTUP_TOOLCHAIN=$VERSION" >> "$GITHUB_ENV"
        echo "build=${ImageOS:-$RUNNER_OS}-$VERSION" >> "$GITHUB_OUTPUT"
    - uses: actions/setup-node@v6
      with:
        node-version: 26
        package-manager-cache: false
    - if: inputs.cache != ''
      uses: actions/cache@v5
      with:
        # The tools and the downloaded crates, then what was built from them.
        path: |
          ~/.cache/faultline
          ~/.cargo/registry
          target
        key: ${{ inputs.cache }}-${{ steps.select.outputs.build }}-${{ hashFiles('Cargo.lock') }}
        restore-keys: |
          ${{ inputs.cache }}-${{ steps.select.outputs.build }}-

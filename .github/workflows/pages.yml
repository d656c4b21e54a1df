# Publishes what has passed the tests on main to GitHub Pages.
# In a fork, enable workflows under Actions, and choose Settings, Pages, Source: GitHub Actions.
name: Pages

on:
  workflow_run:
    workflows: [CI]
    types: [completed]
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# A publication in progress is finished; of those that wait, only the newest is kept.
# A run that publishes nothing gets a group of its own, or it would displace one that waits.
concurrency:
  group: >-
    pages-${{ github.event_name == 'workflow_run' &&
    (github.event.workflow_run.conclusion != 'success' || github.event.workflow_run.event == 'pull_request') &&
    github.run_id || 'main' }}
  cancel-in-progress: false

jobs:
  build:
    # A pull request's branch may also be called main, and must never be published.
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (github.event.workflow_run.conclusion == 'success' &&
      contains(fromJSON('["push", "workflow_dispatch"]'), github.event.workflow_run.event))
    runs-on: ubuntu-24.04
    # Without a cache, two cores need well over an hour.
    timeout-minutes: 240
    outputs:
      version: ${{ steps.built.outputs.version }}
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          ref: ${{ github.event.workflow_run.head_sha || github.sha }}
      - uses: ./.github/actions/rust
        id: rust
      - uses: actions/cache/restore@v5
        with:
          path: |
            ~/.cache/faultline
            ~/.cargo/registry
            target
          key: ci-${{ steps.rust.outputs.build }}-${{ hashFiles('Cargo.lock') }}
          restore-keys: |
            ci-${{ steps.rust.outputs.build }}-
      - run: sudo apt-get update && sudo apt-get install --yes mosquitto poppler-utils
      - uses: actions/configure-pages@v6
        id: pages
      - run: cargo xtask build --url "$SITE_URL"
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      # CI tests the development build. This opens every lesson in the published one.
      - run: cargo xtask test smoke
        if: vars.OWN_COURSE != 'true'
      # Our download budget must not stop somebody else's course.
      - run: cargo xtask test smoke --only any_browser
        if: vars.OWN_COURSE == 'true'
      - name: Apply the course's own title and options
        if: vars.OWN_COURSE == 'true' || vars.SITE_OPTIONS != ''
        # The smoke test has built the executable, and xargs respects quotes in the options.
        run: |
          mv dist built
          xargs target/debug/faultline site --page built --out dist --url "$SITE_URL" <<< "$SITE_OPTIONS"
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
          SITE_OPTIONS: ${{ vars.SITE_OPTIONS }}
      # The service worker lists the hash of every page and lesson, so its own stands for them all.
      - name: Note the version that was built
        id: built
        run: |
          version=$(sha256sum < dist/sw.js)
          echo "version=$version" >> "$GITHUB_OUTPUT"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v5
        id: deployment
      # Pages identifies a deployment by its commit. A second one of the same commit, as after a
      # change of SITE_OPTIONS, can report success while the old site and its solutions stay online.
      - name: Check that the new version is being served
        run: |
          if [ "$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .public)" = false ]; then
            echo "::warning::The site is private, so check for yourself that it has changed."
            exit 0
          fi
          # GitHub's caches keep a file for up to ten minutes.
          for attempt in $(seq 24); do
            address="${SITE_URL%/}/sw.js?$GITHUB_RUN_ID-$attempt"
            served=$(curl --silent --show-error --fail --location --max-time 20 "$address" | sha256sum)
            if [ "$served" = "$BUILT" ]; then
              exit 0
            fi
            sleep 30
          done
          echo "::error::$SITE_URL does not serve what was just built, so an older site may still be online. Push a new commit, such as one from: git commit --allow-empty -m Republish"
          exit 1
        env:
          BUILT: ${{ needs.build.outputs.version }}
          GH_TOKEN: ${{ github.token }}
          SITE_URL: ${{ steps.deployment.outputs.page_url }}

# Publishes the version of a tag; see docs/install.md. The GitHub release is created last, once everything else has succeeded.
# dist/publish needs the history, to compare the tag with the commits that the release gate ran on.
name: release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  packages:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false, fetch-depth: 0}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - run: dist/publish --tag "$GITHUB_REF_NAME" --files target/downloads
      - run: dist/smoke-test target/downloads
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.runner }}
          path: target/downloads
          if-no-files-found: error

  images:
    if: vars.REGISTRY != ''
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    env:
      REGISTRY: ${{ vars.REGISTRY }}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false, fetch-depth: 0}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      # Helm uses Docker's credentials too.
      - run: printenv REGISTRY_PASSWORD | docker login --username "$REGISTRY_USERNAME" --password-stdin "${REGISTRY%%/*}"
        env:
          REGISTRY_USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
      - run: dist/publish --images "$REGISTRY" --chart "oci://${REGISTRY%/}/charts"

  release:
    needs: [packages, images]
    # Without this condition, skipping the images would skip the release too.
    if: ${{ !cancelled() && needs.packages.result == 'success' && (needs.images.result == 'success' || needs.images.result == 'skipped') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/download-artifact@v8
        with: {path: target/downloads, merge-multiple: true}
      - run: dist/github-release "$GITHUB_REF_NAME" target/downloads
        env:
          GH_TOKEN: ${{ github.token }}

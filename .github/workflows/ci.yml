name: ci

on: pull_request

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # .ci/run needs root on Debian, and starts a Docker daemon, whose data cannot be on the container's overlay file system.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init --cgroupns=host --volume /var/lib/docker
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      # Debian 12 has no JDK 25. micromamba installs Go and Compose, which are too old there.
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25}
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      # Git refuses a checkout that belongs to another user.
      - run: chown -R root . && .ci/run

name: ci

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # .ci/run needs root on Debian, and starts a Docker daemon, whose data cannot be on the container's overlay file system.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init --cgroupns=host --volume /var/lib/docker
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      # Debian 12 has no JDK 25. micromamba installs Go and Compose, which are too old there.
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - uses: mamba-org/setup-micromamba@v3
        with: {init-shell: none}
      # Maven's repository is in the account's home, which is not HOME in a container job.
      - uses: actions/cache@v6
        with:
          path: |
            /root/.m2/repository/*/*
            !/root/.m2/repository/io/myriad
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      # build.sh skips a program that exists, so a cache of other versions must not be restored.
      - uses: actions/cache@v6
        with:
          path: ~/.cache/myriad-peers/bin
          key: upstream-${{ hashFiles('tests/upstream/build.sh') }}
      # Git refuses a checkout that belongs to another user.
      - run: chown -R root . && .ci/run
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: test-reports
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
            target/*.log
          retention-days: 14

  macos:
    runs-on: macos-15
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: tests/smoke/cluster

  # The runner has Docker, Compose and kubectl. Unlike .ci/run, this job pulls the images that users get.
  compose:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - run: tests/smoke/compose

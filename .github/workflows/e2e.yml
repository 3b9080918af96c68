name: End-to-end tests

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  group:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        group: [applications, compat, faults, scale, simulation, slow]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0 # The upgrade tests build former releases.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - uses: mamba-org/setup-micromamba@v2
      - run: sudo env "PATH=$PATH" bin/install-test-tools
      - name: Run the group as root, for network namespaces and loop mounts
        run: >
          sudo env "PATH=/opt/raftns-test-tools/bin:$PATH" "JAVA_HOME=$JAVA_HOME"
          ./mvnw verify -Pe2e -Dgroups=${{ matrix.group }}
      - name: Make root's logs readable
        if: failure()
        run: sudo chown -R "$USER" .
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports-${{ matrix.group }}
          path: |
            */target/*-reports
            */target/lab/**/*.log
            */target/lab/**/*.tsv
            */target/figures

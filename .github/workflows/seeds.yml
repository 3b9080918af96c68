name: New seeds

on:
  schedule:
    - cron: "47 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  seeds:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        command:
          - tools/sim --seeds "$FIRST..$LAST"
          - tools/sim --seeds "$FIRST..$LAST" --native
          - tools/sim --seeds "$FIRST..$LAST" --groups
          - tools/sim --seeds "$FIRST..$LAST" --lifecycle
          - tools/test-group simulation -pl namesrv-raft -am -Dit.test=FailoverSimulationE2E "-Draftns.seed=$FIRST"
          - tools/test-group simulation -pl namesrv-raft -am -Dit.test=PairSimulationE2E "-Draftns.seed=$FIRST"
          - ./mvnw test "-Draftns.seed=$FIRST" # the jqwik properties
    # Run 12 has the seeds from 120000 to 124999, also when it is repeated.
    env:
      FIRST: ${{ github.run_number }}0000
      LAST: ${{ github.run_number }}4999
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Put the wrapper's Maven on the PATH
        run: ./mvnw --version | sed -n 's|^Maven home. \(.*\)|\1/bin|p' >> "$GITHUB_PATH"
      - run: ${{ matrix.command }}

name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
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
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
      - run: sudo env "PATH=$PATH" tools/install-test-tools --linters
      - run: bash .ci/run
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports
          path: |
            */target/*-reports
            */target/lab/**/*.log

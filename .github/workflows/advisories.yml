# Looks for known vulnerabilities in the libraries of the release archive, also in those that no POM here names.
name: Advisories

on:
  schedule:
    - cron: "7 2 * * *"
  pull_request:
    paths: ["**/pom.xml"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Write the SBOM
        run: ./mvnw -Prelease -DskipTests -Dtests.uncompiled=true -Dmaven.javadoc.skip=true -pl dist -am package
      - uses: anchore/scan-action@v7
        with:
          sbom: dist/target/bom.json
          fail-build: true
          severity-cutoff: medium
          output-format: table

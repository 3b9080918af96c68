# "tools/release --help" describes the steps and their settings.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  e2e:
    uses: ./.github/workflows/e2e.yml

  release:
    needs: [ci, e2e]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    environment: release
    permissions:
      contents: write
    env:
      RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}
      RELEASE_DEVELOPER: ${{ vars.RELEASE_DEVELOPER }}
      RELEASE_CENTRAL_URL: ${{ vars.RELEASE_CENTRAL_URL }}
      RELEASE_IMAGE: ${{ vars.RELEASE_IMAGE }}
      RELEASE_REGISTRY_USER: ${{ vars.RELEASE_REGISTRY_USER }}
      RELEASE_BASE_IMAGE: ${{ vars.RELEASE_BASE_IMAGE }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Put the wrapper's Maven on the PATH
        run: ./mvnw --version | sed -n 's|^Maven home. \(.*\)|\1/bin|p' >> "$GITHUB_PATH"
      - run: tools/release check
        env:
          RELEASE_GPG_KEY: ${{ secrets.RELEASE_GPG_KEY }}
          RELEASE_CENTRAL_TOKEN: ${{ secrets.RELEASE_CENTRAL_TOKEN }}
          RELEASE_REGISTRY_PASSWORD: ${{ secrets.RELEASE_REGISTRY_PASSWORD }}
          GH_TOKEN: ${{ github.token }}
      # The steps that run Maven get no secret.
      - run: tools/release build image
      - run: tools/release sign
        env:
          RELEASE_GPG_KEY: ${{ secrets.RELEASE_GPG_KEY }}
          RELEASE_GPG_PASSPHRASE: ${{ secrets.RELEASE_GPG_PASSPHRASE }}
      - run: tools/release example
      - run: tools/release publish-maven publish-image publish-github
        env:
          RELEASE_CENTRAL_TOKEN: ${{ secrets.RELEASE_CENTRAL_TOKEN }}
          RELEASE_REGISTRY_PASSWORD: ${{ secrets.RELEASE_REGISTRY_PASSWORD }}
          GH_TOKEN: ${{ github.token }}

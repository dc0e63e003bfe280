# A tag such as v1.2.3 becomes a draft release with the files that .ci/release builds. That needs no secret and no registry.
# With the secrets of docs/distribution.md, the libraries also go to the Central Portal, where the owner publishes them.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/ci.yml

  build:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/release "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release
          compression-level: 0
          if-no-files-found: error

  # A job of its own, so that no plugin of the build runs beside a token that can write.
  draft:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Create the draft
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" ./* --draft --verify-tag --title "Inlay ${GITHUB_REF_NAME#v}" \
            --notes "See [the changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."

  # A job of its own, too: it runs no Maven, and nothing that the build has made.
  central:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      # The condition of a job cannot read secrets. One of them is enough, so that a forgotten one fails the job.
      HAS_SECRETS: ${{ secrets.SIGNING_KEY != '' || secrets.CENTRAL_USERNAME != '' || secrets.CENTRAL_PASSWORD != '' }}
    steps:
      - if: env.HAS_SECRETS == 'true'
        uses: actions/checkout@v7
        with:
          sparse-checkout: .ci
          persist-credentials: false
      - if: env.HAS_SECRETS == 'true'
        uses: actions/download-artifact@v8
        with:
          name: release
          path: target/release
      - if: env.HAS_SECRETS == 'true'
        name: Sign the libraries
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          SIGNING_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
          CENTRAL_GROUP: ${{ vars.CENTRAL_GROUP }}
        run: |
          .ci/central_bundle.py --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" --tag "$GITHUB_REF_NAME" --group "$CENTRAL_GROUP" \
            "target/release/inlay-libraries-${GITHUB_REF_NAME#v}.tar.gz" "target/inlay-${GITHUB_REF_NAME#v}.zip"
      - if: env.HAS_SECRETS == 'true'
        name: Let the Central Portal validate them
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
        run: .ci/central_upload.py https://central.sonatype.com "target/inlay-${GITHUB_REF_NAME#v}.zip"

# Publishes a release for a tag vVERSION: docs/develop/release-files.md.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions: {}

concurrency:
  group: release-${{ github.ref }}

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      - name: Compare the tag with the version in pom.xml
        run: |
          built="$(./holdpoint version)"
          if [ "$built" != "holdpoint ${GITHUB_REF_NAME#v}" ] || [[ "$built" == *-SNAPSHOT ]]; then
            echo "::error::The tag $GITHUB_REF_NAME builds '$built'. Set the release's version in the poms, and tag that commit."
            exit 1
          fi
      - run: ./holdpoint test --fast

  publish:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: write
      packages: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0

      # The base image is built with debootstrap, as root.
      - name: Build a trial release
        run: |
          sudo apt-get update -q
          sudo apt-get install -y -q debootstrap debian-archive-keyring
          sudo -H env "PATH=$PATH" "HOLDPOINT_JAVA_HOME=$JAVA_HOME" ./holdpoint dist --out "$RUNNER_TEMP/trial"
      - name: Check a destructive plan with its archive
        id: smoke
        uses: ./.github/actions/check
        with:
          plan: operator/lib-review/src/test/resources/corpus/03-destroy-all.json
          release-url: file://${{ runner.temp }}/trial
          fail-on: never
      - name: Expect a refusal
        env:
          VERDICT: ${{ steps.smoke.outputs.verdict }}
        run: test "$VERDICT" = refused

      - name: Push the image, and build the files that name it
        env:
          TOKEN: ${{ github.token }}
        run: |
          sudo -H docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          sudo -H env "PATH=$PATH" "HOLDPOINT_JAVA_HOME=$JAVA_HOME" \
            ./holdpoint dist --out "$RUNNER_TEMP/dist" --to "ghcr.io/${GITHUB_REPOSITORY,,}"
          tar -xzf "$RUNNER_TEMP"/dist/holdpoint-*-linux-amd64.tar.gz -C "$RUNNER_TEMP"

      - uses: actions/attest-build-provenance@v3
        with:
          subject-checksums: ${{ runner.temp }}/dist/SHA256SUMS

      - name: Publish the chart and the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          version="${GITHUB_REF_NAME#v}"
          home="$RUNNER_TEMP/holdpoint-$version"
          charts="oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
          "$home/libexec/helm" registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          "$home/libexec/helm" push "$RUNNER_TEMP/dist/holdpoint-$version.tgz" "$charts"

          prerelease=false
          [[ "$version" != *-* ]] || prerelease=true
          gh release create "$GITHUB_REF_NAME" "$RUNNER_TEMP"/dist/* --verify-tag --prerelease="$prerelease" \
            --title "Holdpoint $version" --notes-file - <<EOF
          Read the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md) before you upgrade.

          - Image: \`$(sed -n 's/^image=//p' "$home/release.properties")\`
          - Chart: \`$charts/holdpoint\`, version $version
          EOF

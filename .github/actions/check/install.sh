#!/usr/bin/env bash
# Downloads and verifies the CLI archive, and prints the path of its launcher.
set -euo pipefail

fail() {
  echo "holdpoint: $1" >&2
  exit 2
}

download() {
  curl --fail --silent --show-error --location --retry 3 --output "$unfinished/$1" "$url/$1" ||
    fail "cannot download $1; check the inputs version and release-url"
}

# macOS has shasum, and bash 3.2.
sha256() {
  if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi | cut -c1-64
}

source="$(cd "$GITHUB_ACTION_PATH/../../.." && pwd)"
version="${INPUT_VERSION#v}"
[ -n "$version" ] || version="$(sed -n '/<version>/{s|.*<version>\(.*\)</version>.*|\1|p;q;}' "$source/pom.xml")"
[[ "$version" =~ ^[0-9][0-9A-Za-z.-]*$ ]] || fail "the input version must look like 1.2.3"

if [[ "$version" == *-SNAPSHOT && -z "$INPUT_VERSION$INPUT_RELEASE_URL$INPUT_SHA256" ]]; then
  echo "holdpoint: this commit of the action is not a release, so the CLI is built from source" >&2
  echo "$source/holdpoint"
  exit
fi

case "$(uname -sm)" in
  'Linux x86_64') archive="holdpoint-$version-linux-amd64.tar.gz" ;;
  'Linux aarch64') archive="holdpoint-$version-linux-arm64.tar.gz" ;;
  'Darwin x86_64') archive="holdpoint-$version-darwin-amd64.tar.gz" ;;
  'Darwin arm64') archive="holdpoint-$version-darwin-arm64.tar.gz" ;;
  *) fail "this action needs a Linux or macOS runner" ;;
esac
url="${INPUT_RELEASE_URL:-$GITHUB_SERVER_URL/${ACTION_REPOSITORY:-$GITHUB_REPOSITORY}/releases/download/v$version}"
url="${url%/}"

# A job that checks several plans downloads once.
folder="$RUNNER_TEMP/holdpoint-$(sha256 <<<"$url/$archive $INPUT_SHA256" | cut -c1-16)"
if [ ! -d "$folder" ]; then
  unfinished="$(mktemp -d "$folder.XXXXXX")"
  trap 'rm -rf "$unfinished"' EXIT
  expected="$INPUT_SHA256"
  if [ -z "$expected" ]; then
    download SHA256SUMS
    expected="$(awk -v name="$archive" '$2 == name { print $1 }' "$unfinished/SHA256SUMS")"
    [ -n "$expected" ] || fail "the release has no $archive"
  fi
  download "$archive"
  found="$(sha256 <"$unfinished/$archive")"
  [ "$found" = "$(tr A-F a-f <<<"$expected")" ] || fail "$archive has the SHA-256 $found, expected $expected; nothing was run"
  tar -xzf "$unfinished/$archive" -C "$unfinished"
  mv "$unfinished/holdpoint-$version" "$folder"
fi
echo "$folder/bin/holdpoint"

#!/usr/bin/env bash
# Renders the reviews of three corpus plans in a forge's style, with headless Chromium. Needs node, npm and chromium.
# `make.sh PULL_REQUEST_URL CONSOLE_URL` takes the other pictures instead: run `demo --verbose`, and propose one more change first.
set -euo pipefail
[[ $# == [02] ]] || { echo 'Usage: make.sh [PULL_REQUEST_URL CONSOLE_URL]' >&2; exit 2; }
here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
plans="$here/../../operator/lib-review/src/test/resources/corpus"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
cd "$work"
if [ $# = 2 ]; then
  npm install --silent --no-save playwright-core@1
  cp "$here/demo.mjs" .
  node demo.mjs "$(command -v chromium)" "$here" "$@"
  exit
fi
npm install --silent --no-save marked@16 github-markdown-css@5
flags=(--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking --disable-component-update
  --disable-sync --hide-scrollbars --user-data-dir="$work/profile")
[ "$(id -u)" != 0 ] || flags+=(--no-sandbox)
picture() { # PLAN NAME HEIGHT
  # Exit codes 3 and 4 are verdicts.
  "$here/../../holdpoint" review "$plans/$1.json" >"$2.md" || [ $? -gt 2 ]
  node "$here/page.mjs" "$2"
  chromium "${flags[@]}" --window-size="964,$3" --screenshot="$here/$2.png" "file://$work/$2.html"
}
picture 17-delete-db-block refused 916
picture 13-sg-open-world exposed 740
picture 08-deletion-protection-off unprotected 552

#!/usr/bin/env bash
# Runs `holdpoint check`, publishes the review, and fails the step as the input fail-on says.
set -euo pipefail
exec 2>&1

# Plans come from pull requests. The runner must not read their text as workflow commands.
token="$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')"
echo "::stop-commands::$token"

finish() {
  echo "::$token::"
  [ -z "${2:-}" ] || echo "::$2 title=Holdpoint::$3"
  exit "$1"
}

# Adds the option once for each line of the input.
options=()
option() {
  local line
  while read -r line; do
    line="${line%$'\r'}"
    [ -z "$line" ] || options+=("--$1=$line")
  done <<<"$2"
}

[ -n "$INPUT_PLAN" ] || finish 2 error "The input plan is required."
case "$INPUT_FAIL_ON" in
  approval-required | refused | never) ;;
  *) finish 2 error "The input fail-on must be approval-required, refused or never." ;;
esac
option state "$INPUT_STATE"
option plan-file "$INPUT_PLAN_FILE"
option base "$INPUT_BASE"
option head "$INPUT_HEAD"
option stack "$INPUT_STACK"
option policy "$INPUT_POLICY"
option guard "$INPUT_GUARD"
option module "$INPUT_MODULE"
option roster "$INPUT_ROSTER"
option change "$INPUT_CHANGE"
options+=(-- "$INPUT_PLAN")

holdpoint="$(bash "$GITHUB_ACTION_PATH/install.sh")" || finish 2 error "The CLI could not be installed; see the log."

status=0
"$holdpoint" check "${options[@]}" || status=$?
case "$status" in
  0) verdict=no-approval ;;
  3) verdict=approval-required ;;
  4) verdict=refused ;;
  *) finish "$status" error "The plan could not be checked; see the log." ;;
esac

# Every format exits with the code of the verdict.
write() {
  local file="$1" again=0
  shift
  { mkdir -p -- "$(dirname -- "$file")" && "$holdpoint" "$@" "${options[@]}" >"$file"; } || again=$?
  [ "$again" = "$status" ] || finish 2 error "A report could not be written; see the log."
}

review="$(mktemp -d "$RUNNER_TEMP/holdpoint-review-XXXXXX")/review.md"
write "$review" review
[ -z "$INPUT_SARIF" ] || write "$INPUT_SARIF" check -o sarif
cat "$review" >>"$GITHUB_STEP_SUMMARY"
printf 'verdict=%s\nreview=%s\n' "$verdict" "$review" >>"$GITHUB_OUTPUT"

case "$verdict,$INPUT_FAIL_ON" in
  no-approval,*) finish 0 ;;
  approval-required,approval-required) finish 3 error "The plan requires approval. The job summary has the review." ;;
  approval-required,*) finish 0 notice "The plan requires approval. The job summary has the review." ;;
  refused,never) finish 0 warning "The plan is refused. The job summary says why." ;;
  refused,*) finish 4 error "The plan is refused. The job summary says why." ;;
esac

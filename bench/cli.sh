#!/usr/bin/env bash
# How long a person waits for the CLI: whole processes, cold (a new JVM each time), in turn with a bare `java -version`.
# usage: bench/cli.sh [RUNS] [PLAN.json]     without a plan it makes one of 200 KB
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
runs="${1:-11}"
estate="$here/devtools/src/main/resources/demo/estate/stacks/shop"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
plan="${2:-$work/plan.json}"

# A plan of 190 resources of which one changes, in the engine's own format: at least 200,000 bytes, as the mark says.
estate_plan() {
  awk 'BEGIN {
    type = "\"mode\":\"managed\",\"type\":\"terraform_data\",\"provider_name\":\"terraform.io/builtin/terraform\""
    for (i = 0; i < 190; i++) {
      comma = i ? "," : ""
      name = sprintf("\"address\":\"terraform_data.service_%03d\",\"name\":\"service_%03d\",%s", i, i, type)
      before = sprintf("{\"id\":\"7f99e814-8d9f-ac43-02f6-%012d\",\"input\":{\"image\":\"shop:2026.11.1\",\"replicas\":3}}", i)
      after = before
      if (i == 0) sub(/"replicas":3/, "\"replicas\":4", after)
      values = values comma "{" name ",\"schema_version\":0,\"values\":" before ",\"sensitive_values\":{\"input\":{}}}"
      changes = changes comma "{" name ",\"change\":{\"actions\":[\"" (i ? "no-op" : "update") "\"],\"before\":" before \
        ",\"after\":" after ",\"after_unknown\":{},\"before_sensitive\":{\"input\":{}},\"after_sensitive\":{\"input\":{}}}}"
    }
    root = "{\"root_module\":{\"resources\":[" values "]}}"
    printf "{\"format_version\":\"1.2\",\"terraform_version\":\"1.11.4\",\"planned_values\":%s,", root
    printf "\"resource_changes\":[%s],", changes
    printf "\"prior_state\":{\"format_version\":\"1.0\",\"terraform_version\":\"1.11.4\",\"values\":%s},", root
    printf "\"configuration\":{},\"applyable\":true,\"complete\":true,\"errored\":false}\n"
  }'
}
[ $# -ge 2 ] || estate_plan >"$plan"

# Wall and CPU milliseconds of one run, appended to a file.
once() {
  local name="$1" wall user sys
  shift
  local TIMEFORMAT='%R %U %S'
  read -r wall user sys < <({ time "$@" >/dev/null 2>&1 || true; } 2>&1)
  awk -v w="$wall" -v u="$user" -v s="$sys" 'BEGIN { printf "%d %d\n", w * 1000, (u + s) * 1000 }' >>"$work/$name"
}

row() {
  sort -n "$work/$1" | awk -v n="$1" '{ w[NR] = $1; c += $2 }
    END { printf "| %s | %d | %d | %d | %d |\n", n, w[1], w[int((NR + 1) / 2)], w[NR], c / NR }'
}

"$here/holdpoint" version >/dev/null # builds and rehearses, uncounted
"$here/holdpoint" check "$plan" >/dev/null || [ $? -ne 2 ] || { echo "$plan is no plan; nothing is measured" >&2; exit 2; }
java="${JAVA_HOME:-$(dirname "$(dirname "$(readlink -f "$(command -v javac)")")")}/bin/java"
for ((i = 0; i < runs; i++)); do
  once bare-jvm "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -version
  once help "$here/holdpoint" --help
  once scan "$here/holdpoint" scan "$estate"
  once check "$here/holdpoint" check "$plan"
done
echo "load average $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) processors, $runs runs each, in turn"
echo "plan: $(wc -c <"$plan") bytes"
echo
echo "| command | min ms | median ms | max ms | mean CPU ms |"
echo "|---|---|---|---|---|"
for name in bare-jvm help scan check; do row "$name"; done

#!/usr/bin/env bash
# What the admission rules cost per write, eight writers at a time: a setting, the status of changes and of states, which the
# roles write most, and a ConfigMap that is none of our business. Starts two API servers of its own, one with the rules and
# one without, and stops them.
# usage: bench/admission.sh [WRITES per kind and side] [RULES, a pattern: a1 for that one alone, none to see the noise,
#   floor for one that sees every write and asks nothing] [KINDS, a pattern: ConfigMap for that row alone]
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
"$here/holdpoint" dev status >/dev/null || true # builds
. "$here/bench/jdk.sh"
echo "load average $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) processors"
echo
path="$here/devtools/target/classes:$(cat "$here/devtools/target/classpath.txt")"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
"$(dirname "$java")/javac" -d "$work" -cp "$path" "$here"/bench/java/{AdmissionBench,PaperRole}.java
"$java" -cp "$work:$path" AdmissionBench "$here" "${1:-4000}" "${2:-.*}" "${3:-.}"

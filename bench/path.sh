#!/usr/bin/env bash
# From `kubectl create` to the plan's comment, and from the approval to the merge, beside Atlantis and the bare engine, in turn and on
# the same root module. Needs curl, python3 and a running cluster: that of `./holdpoint demo --containers --verbose`, or for `aws` that of
# `./holdpoint dev up --empty`. The second measurement applies one terraform_data resource in each round.
# usage: bench/path.sh [ROUNDS] [RESOURCES… | aws]
#
# With either option it measures ordinary pull requests for several stacks on a distant forge, and installs Holdpoint on the cluster
# of `./holdpoint dev up --empty` for that.
# usage: bench/path.sh [--delay MILLISECONDS] [--stacks COUNT[,COUNT…]] [ROUNDS]
set -euo pipefail
shopt -s inherit_errexit
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
cache="${HOLDPOINT_CACHE:-$HOME/.cache/holdpoint}"
need() { echo "$1" >&2; exit 2; }

estate='' delay=0 widths=(1)
while [[ "${1:-}" = --* ]]; do
  if [[ "$1 ${2:-}" =~ ^--delay\ [0-9]+$ ]]; then
    delay="$2"
  elif [[ "$1 ${2:-}" =~ ^--stacks\ [1-9][0-9]*(,[1-9][0-9]*)*$ ]]; then
    IFS=, read -ra widths <<<"$2"
  else
    need "expected options such as: --delay 250 --stacks 1,12"
  fi
  estate=modules
  shift 2
done
rounds="${1:-5}"
shift || true
if [ "$estate" = modules ]; then
  [[ $# = 0 && "$rounds" =~ ^[1-9][0-9]*$ ]] || need "only the number of rounds may follow --delay and --stacks"
elif [ "${1:-}" = aws ]; then
  estate=webapp counts=(1) pools=(2) settle=30 warmups=2
else
  estate=shop counts=("${@:-1000}") pools=(0 2) settle=5 warmups=3
fi

newest() { ls -dt "$cache"/tools/conda/$1 | head -1; }
now() { date +%s%3N; }
random() { od -An -N16 -tx1 /dev/urandom | tr -d ' \n'; }
median() { sort -n | awk '{a[NR]=$1} END {print a[int((NR + 1) / 2)]}'; }
spread() { sort -n | awk '{a[NR]=$1} END {print a[int((NR + 1) / 2)] " (" a[1] " to " a[NR] ")"}'; }
column() { awk -v n="$1" '{print $n}' "$work/holdpoint" | "${2:-median}"; }
ratio() { awk -v ours="$(column 1)" -v theirs="$(median <"$work/atlantis")" 'BEGIN {printf "%.2f", ours / theirs}'; }

# Writes the time and the path of matching requests to $work/requests. Polling Gitea would take CPU from what is measured.
follow() { # LOG PATTERN
  : >"$work/requests"
  tail -n 0 -f "$1" > >(grep --line-buffered -oE "completed $2" | while IFS= read -r line; do echo "$(now) $line"; done >>"$work/requests") &
  follower=$!
  sleep 0.2
}
unfollow() { kill "$follower"; }

kubectl="$(newest 'kubernetes-client-*/bin/kubectl')"
gitea="$(newest 'gitea-*/bin/gitea')"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
. "$here/bench/path/$estate.sh"
. "$here/bench/path/atlantis.sh"
if [ "$estate" = modules ]; then
  . "$here/bench/path/pull-requests.sh"
  exit
fi
. "$here/bench/path/holdpoint.sh"
trap 'atlantis_down; remove_webhooks; rm -rf "$work"' EXIT

# A copy of the example with a lock file, and with an applied state outside it.
example() { # FOLDER STATE
  local state="$2"
  copy_example "$1"
  printf 'terraform {\n  backend "local" { path = "%s" }\n}\n' "$state" >"$1/$root/backend_override.tf"
  "$engine" -chdir="$1/$root" init >/dev/null
  first_state "$1"
  rm -r "$1/$root/.terraform"
}

in_bare() { "$engine" -chdir="$work/bare/$root" "$@" >/dev/null; }

bare_plan() { # NAME COUNT
  local start
  rm -rf "$work/bare/$root/.terraform"
  content "$1" "$2" >"$work/bare/$root/$1.tf"
  start="$(now)"
  in_bare init
  in_bare plan -out plan.tfplan
  in_bare show -json plan.tfplan
  echo $(($(now) - start))
}

bare_apply() {
  local start
  rm -rf "$work/bare/$root/.terraform"
  start="$(now)"
  in_bare init
  in_bare apply plan.tfplan
  echo $(($(now) - start))
}

begin_rounds() { : >"$work/engine"; : >"$work/atlantis"; : >"$work/holdpoint"; : >"$work/steps"; }

# Appends a row with the medians of these steps to the table of steps.
step_row() { # TITLE STEP...
  local row="| $1 |" step
  shift
  for step in prepare plan review comment publish approve verify apply merge; do
    case " $* " in
      *" $step "*) row+=" $(awk -v step="$step" '$1 == step {print $2}' "$work/steps" | median) |" ;;
      *) row+=" |" ;;
    esac
  done
  echo "$row" >>"$work/step-table"
}

mkdir "$work/bare"
example "$work/bare" "$work/bare.tfstate"
atlantis_up
atlantis_plan "first$(now)" 1 >/dev/null # Like ours, it has worked before.

echo "load average $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) processors, $rounds rounds, medians (and least to most) in ms since the client was started"
echo
echo "| resources | bare init + plan + show | Atlantis: comment | pods | plan Job made | plan stored | Holdpoint: comment | times Atlantis |"
echo "|---|---|---|---|---|---|---|---|"
for stacks in "${pools[@]}"; do
  restart "$stacks"
  for count in "${counts[@]}"; do
    for ((i = 1; i <= warmups; i++)); do # The restarted JVMs compile their code.
      name="first$(now)"
      holdpoint_plan "$name" "$count" >/dev/null
      withdraw "$name"
    done
    begin_rounds
    for ((i = 1; i <= rounds; i++)); do
      name="bench$(now)"
      ready "$stacks"
      bare_plan "$name" "$count" >>"$work/engine"
      rm "$work/bare/$root/$name.tf"
      atlantis_plan "$name" "$count" >>"$work/atlantis"
      sleep 2
      holdpoint_plan "$name" "$count" >>"$work/holdpoint"
      steps "$name"
      withdraw "$name"
    done
    runs=$([ "$stacks" = 0 ] && echo "on demand" || echo "warm pool")
    made=$([ "$stacks" = 0 ] && column 2 || echo "before")
    echo "| $count | $(median <"$work/engine") | $(spread <"$work/atlantis") | $runs | $made | $(column 3) | $(column 1 spread) | $(ratio) |"
    step_row "$count resources, $runs" prepare plan review comment publish
  done
done

if [ "$estate" = shop ]; then
  begin_rounds
  for ((i = 1; i <= rounds; i++)); do
    name="bench$(now)"
    bare_plan "$name" 1 >/dev/null
    atlantis_plan "$name" 1 >/dev/null
    holdpoint_plan "$name" 1 >/dev/null
    sleep 20 # A person reads the review. Meanwhile the attestor renders the plan and the warm pool refills.
    bare_apply >>"$work/engine"
    atlantis_apply >>"$work/atlantis"
    sleep 2
    holdpoint_apply "$name" >>"$work/holdpoint"
    sleep "$settle"
    steps "$name"
  done
  echo
  echo "| bare init + apply | Atlantis: comment to merge | Holdpoint: approval to merge |"
  echo "|---|---|---|"
  echo "| $(median <"$work/engine") | $(spread <"$work/atlantis") | $(column 1 spread) |"
  step_row "approval to merge" verify apply merge
fi

echo
echo "| Holdpoint's steps | prepare | plan | review | comment | publish | approve | verify | apply | merge |"
echo "|---|---|---|---|---|---|---|---|---|---|"
cat "$work/step-table"

echo
echo "| role | resident MB, idle | processor, idle, % of one |"
echo "|---|---|---|"
sleep 10
for role in operator attestor; do
  for process in $(pgrep -f "Holdpoint $role\$"); do
    # Other clusters may run beside this one.
    grep -q "$cluster" "/proc/$process/mountinfo" || continue
    before="$(awk '{print $14 + $15}' "/proc/$process/stat")"
    sleep 10
    after="$(awk '{print $14 + $15}' "/proc/$process/stat")"
    echo "| $role | $(awk '/VmRSS/ {print int($2 / 1024)}' "/proc/$process/status") | $(awk -v a="$after" -v b="$before" 'BEGIN {print (a - b) / 10}') |"
  done
done

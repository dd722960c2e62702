# Sourced by path.sh: times ordinary pull requests that edit a shared module, from the logs of the two proxies.
trap 'atlantis_down; cp "$work"/*.requests "$cluster/" || true; rm -rf "$work"' EXIT

# Prints the start of each comment that reports a failure.
failures() { grep -hE '\*\*((Plan|Apply) (Error|Failed)|Failed|Refused)\*\*|Automerging failed' "$work"/*.requests | cut -c1-2000; }

eventually() { # COMMAND...
  local end=$((SECONDS + 1800))
  until "$@"; do
    if failures || ((SECONDS >= end)); then
      echo "gave up on: $*"
      changes
      tail -n 20 "$peer/atlantis.log"
      exit 1
    fi >&2
    sleep 0.5
  done
}

# Prints the time of the first successful API write since FROM that has this path and contains this text.
written() { # PRODUCT FROM PATH_PATTERN [TEXT]
  awk -F '\t' -v from="$2" -v path="$3" -v text="${4:-}" '
    $1 >= from && $2 == "write" && $4 ~ path && $5 < 300 && (text == "" || index($6, text)) {print $1; found = 1; exit}
    END {exit !found}' "$work/$1.requests"
}

# Prints the fetches, pushes, API calls and API writes.
counted() { # PRODUCT FROM TO
  awk -F '\t' -v from="$2" -v to="$3" '$1 >= from && $1 <= to {n[$2]++}
    END {print n["fetch"] + 0, n["push"] + 0, n["read"] + n["write"], n["write"] + 0}' "$work/$1.requests"
}

# Whether all changes of the pull request show their plans. An earlier approval would not count.
plans_shown() { # NUMBER COUNT
  [ "$(changes -o 'jsonpath={range .items[*]}{.metadata.name} {.status.pullRequest.planShownAt}{"\n"}{end}' |
    grep -c "^pr-$1-[^ ]* .")" -ge "$2" ]
}

declare -A clones=([holdpoint]="$work/clone" [atlantis]="$peer/clone")
# Seconds before a round, in which Gitea processes the push and the other product finishes its round.
declare -A rest=([holdpoint]=8 [atlantis]=30)
declare -A review_text=([holdpoint]='**Waiting for approval' [atlantis]='module.shared.terraform_data.shared')

holdpoint_open() { gitea_api "$author" POST "repos/$repository/pulls" "$1"; } # JSON

atlantis_open() { # JSON
  curl -fsS -H "Authorization: token $forge_token" -H 'Content-Type: application/json' -d "$1" "$forge_url/api/v1/repos/bench/infra/pulls"
}

holdpoint_approve() { # NUMBER
  gitea_api "$approver" POST "repos/$repository/pulls/$1/reviews" \
    "{\"event\": \"APPROVED\", \"commit_id\": \"$(as_author "$work/clone" rev-parse HEAD)\"}" >/dev/null
}

atlantis_approve() { forge_token="$approver_token" forge "repos/bench/infra/issues/$1/comments" '{"body": "atlantis apply"}'; } # NUMBER

# Prints the milliseconds to the review, those from the approval to the merge, and the counts. Writes the processor times to a file.
round() { # PRODUCT COUNT
  local folder="${clones[$1]}" name number opened reviewed approved merged sampler
  name="bench$(now)"
  as_author "$folder" fetch -q origin main
  as_author "$folder" checkout -q -b "$name" FETCH_HEAD
  write_module "$folder" "$2" "$name"
  as_author "$folder" commit -qam "$name"
  as_author "$folder" push -q origin "$name" 2>"$work/push.log" || { cat "$work/push.log" >&2; exit 1; }
  sleep "${rest[$1]}"
  python3 -B "$here/bench/path/cpu.py" >"$work/$1-$2.$turn.cpu" &
  sampler=$!
  peers+=("$sampler")
  sleep 0.5
  opened="$(now)"
  number="$("$1_open" "{\"base\": \"main\", \"head\": \"$name\", \"title\": \"Bench\"}" |
    python3 -c 'import json, sys; print(json.load(sys.stdin)["number"])')"
  reviewed="$(eventually written "$1" "$opened" /comments "${review_text[$1]}")"
  [ "$1" = atlantis ] || eventually plans_shown "$number" "$2"
  sleep 1 # Gitea records a review's time in whole seconds.
  approved="$(now)"
  "$1_approve" "$number"
  merged="$(eventually written "$1" "$approved" "/pulls/$number/merge")"
  kill "$sampler"
  wait "$sampler"
  unset 'peers[-1]'
  echo "$((reviewed - opened)) $((merged - approved)) $(counted "$1" "$opened" "$merged")"
}

atlantis_up
holdpoint_up

echo "load average $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) processors, $rounds rounds, forge $delay ms away, medians (and least to most)"
echo
echo "| stacks | product | to the review, ms | approval to merge, ms | fetches | pushes | API calls | API writes |"
echo "|---|---|---|---|---|---|---|---|"
for width in "${widths[@]}"; do
  for ((turn = 0; turn <= rounds; turn++)); do
    for product in atlantis holdpoint; do
      round "$product" "$width" >>"$work/$product-$width"
      echo "$product, $width stacks, round $turn: $(tail -n 1 "$work/$product-$width")" >&2
    done
  done
  for product in atlantis holdpoint; do
    row="| $width | ${product^} |"
    # The first round only warms both up.
    for figure in 1 2 3 4 5 6; do row+=" $(tail -n +2 "$work/$product-$width" | cut -d' ' -f"$figure" | spread) |"; done
    echo "$row"
  done
done

echo
columns=()
for width in "${widths[@]}"; do columns+=("atlantis-$width" "holdpoint-$width"); done
echo "| processor seconds from opening to merge |$(printf ' %s |' "${columns[@]}")"
echo "|---|$(printf -- '---|%.0s' "${columns[@]}")"
cut -f1 "$work/${columns[0]}.0.cpu" | while IFS= read -r component; do
  row="| $component |"
  for series in "${columns[@]}"; do
    row+=" $(awk -F '\t' -v name="$component" '$1 == name {print $2}' "$work/$series".[1-9]*.cpu | median) |"
  done
  echo "$row"
done

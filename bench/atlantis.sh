# Sourced by path.sh: Atlantis on Gitea, both on this machine and as they come, with our engine and our example.
# Needs `here`, `cache`, `work`, `tofu`, `gitea`, and the functions `now`, `example` and `content`.
. "$here/bench/tool.sh"
atlantis="$cache/tools/atlantis-0.35.0/atlantis"
peer="$work/peer"
peers=()

free_port() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])'; }

answers() { # URL LOG
  curl -fs --retry 60 --retry-delay 1 --retry-connrefused -o /dev/null "$1" || { tail -n 20 "$2" >&2; exit 1; }
}

forge() { # PATH JSON
  curl -fsS -o /dev/null -H "Authorization: token $forge_token" -H 'Content-Type: application/json' -d "$2" "$forge_url/api/v1/$1"
}

clone() { git -C "$peer/clone" -c user.name=bench -c user.email=bench@example.org -c commit.gpgsign=false "$@"; }

push() { clone push -q origin "$1" 2>"$peer/push.log" || { cat "$peer/push.log" >&2; exit 1; }; }

gitea_up() {
  local port
  port="$(free_port)"
  forge_url="http://127.0.0.1:$port"
  cat >"$peer/app.ini" <<INI
I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
WORK_PATH = $peer/gitea
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = $port
ROOT_URL = $forge_url/
DISABLE_SSH = true
[database]
DB_TYPE = sqlite3
PATH = $peer/gitea/gitea.db
[security]
INSTALL_LOCK = true
[webhook]
ALLOWED_HOST_LIST = loopback
INI
  local run=(env "HOME=$peer" "$gitea" --config "$peer/app.ini")
  "${run[@]}" migrate >"$peer/gitea.log" 2>&1
  "${run[@]}" admin user create --username bench --random-password --must-change-password=false \
    --email bench@example.org >/dev/null
  forge_token="$("${run[@]}" admin user generate-access-token --username bench --scopes all --raw | tail -n 1)"
  "${run[@]}" web >>"$peer/gitea.log" 2>&1 &
  peers+=($!)
  answers "$forge_url/api/healthz" "$peer/gitea.log"
  forge user/repos '{"name": "infra", "default_branch": "main"}'
}

atlantis_up() {
  go_tool atlantis github.com/runatlantis/atlantis "$atlantis"
  mkdir -p "$peer"/{gitea,bin,clone}
  gitea_up
  local port
  port="$(free_port)"
  ln -s "$tofu" "$peer/bin/tofu"
  # It listens on every interface and cannot be told otherwise: without this secret it takes no webhook.
  local secret
  secret="$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')"
  env "HOME=$peer" "PATH=$peer/bin:$PATH" "ATLANTIS_GITEA_TOKEN=$forge_token" \
    "ATLANTIS_GITEA_WEBHOOK_SECRET=$secret" "$atlantis" server --port "$port" --data-dir "$peer/atlantis" \
    --gitea-base-url "$forge_url" --gitea-user bench --repo-allowlist '127.0.0.1*' \
    --default-tf-distribution opentofu --tf-download=false --disable-repo-locking >"$peer/atlantis.log" 2>&1 &
  peers+=($!)
  answers "http://127.0.0.1:$port/healthz" "$peer/atlantis.log"
  forge repos/bench/infra/hooks "{\"type\": \"gitea\", \"active\": true, \"events\": [\"pull_request_only\"],
    \"config\": {\"url\": \"http://127.0.0.1:$port/events\", \"content_type\": \"json\", \"secret\": \"$secret\"}}"
  example "$peer/clone"
  clone init -q -b main
  clone remote add origin "http://bench:$forge_token@${forge_url#http://}/bench/infra.git"
  clone add -A
  clone commit -qm example
  push main
}

atlantis_down() { [ ${#peers[@]} = 0 ] || { kill "${peers[@]}"; wait "${peers[@]}"; } 2>/dev/null || true; }

# Milliseconds from asking for a pull request until Gitea has taken the comment with its plan. The branch is pushed before.
atlantis_path() { # COUNT
  local branch start end log
  branch="bench-$(now)"
  clone checkout -q -b "$branch" main
  content "$1" >"$peer/clone/live/staging/bench.tf"
  clone add -A
  clone commit -qm "$branch"
  push "$branch"
  sleep 3 # Gitea digests the push
  # Its log is followed, because asking it again and again would take the processor from what is measured.
  exec {log}< <(exec timeout 120 tail -n 0 -f "$peer/gitea.log")
  local follower=$! comment
  start="$(now)"
  forge repos/bench/infra/pulls "{\"base\": \"main\", \"head\": \"$branch\", \"title\": \"Bench\"}"
  comment="$(grep -m 1 -oE 'completed POST /api/v1/repos/bench/infra/issues/[0-9]+/comments' <&"$log" || true)"
  end="$(now)"
  kill "$follower" 2>/dev/null || true
  exec {log}<&-
  # An error is a comment, too, and comes sooner.
  [ -n "$comment" ] && curl -fsS "$forge_url${comment#completed POST }" | grep -F "terraform_data.bench[$(($1 - 1))]" >/dev/null ||
    { echo "Atlantis posted no plan:" >&2; tail -n 20 "$peer/atlantis.log" >&2; exit 1; }
  echo $((end - start))
}

# Sourced by path.sh: Atlantis on Gitea, both on this machine, with the same engine and the same example.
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

proxy_up() { # PRODUCT URL FORGE_URL [OPTION...]
  python3 "$here/bench/path/proxy.py" --delay "$delay" --log "$work/$1.requests" "${@:2}" &
  peers+=($!)
  until [ -e "$work/$1.requests" ]; do
    kill -0 "${peers[-1]}" 2>/dev/null || need "the proxy cannot listen on $2"
    sleep 0.1
  done
}

gitea_up() {
  local port
  port="$(free_port)"
  forge_url="http://127.0.0.1:$port"
  # Atlantis clones from the URL in the webhook, so Gitea must name the proxy as its own address.
  public_url="$forge_url"
  if [ "$estate" = modules ]; then
    public_url="http://127.0.0.1:$(free_port)"
    proxy_up atlantis "$public_url" "$forge_url"
  fi
  cat >"$peer/app.ini" <<INI
I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
WORK_PATH = $peer/gitea
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = $port
ROOT_URL = $public_url/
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
  "${run[@]}" admin user create --username approver --random-password --must-change-password=false \
    --email approver@example.org >/dev/null
  approver_token="$("${run[@]}" admin user generate-access-token --username approver --scopes all --raw | tail -n 1)"
  forge user/repos '{"name": "infra", "default_branch": "main"}'
}

atlantis_up() {
  go_tool atlantis github.com/runatlantis/atlantis "$atlantis"
  mkdir -p "$peer"/{gitea,bin,clone}
  gitea_up
  local port
  port="$(free_port)"
  ln -s "$engine" "$peer/bin/"
  # It listens on every interface and cannot be told otherwise: without this secret it takes no webhook.
  local secret
  secret="$(random)"
  env "HOME=$peer" "PATH=$peer/bin:$PATH" "ATLANTIS_GITEA_TOKEN=$forge_token" \
    "ATLANTIS_GITEA_WEBHOOK_SECRET=$secret" "$atlantis" server --port "$port" --data-dir "$peer/atlantis" \
    --gitea-base-url "$public_url" --gitea-user bench --repo-allowlist '127.0.0.1*' \
    --default-tf-distribution "$distribution" --tf-download=false --disable-repo-locking \
    --use-tf-plugin-cache=true --automerge >"$peer/atlantis.log" 2>&1 &
  peers+=($!)
  answers "http://127.0.0.1:$port/healthz" "$peer/atlantis.log"
  forge repos/bench/infra/hooks "{\"type\": \"gitea\", \"active\": true, \"events\": [\"pull_request_only\", \"pull_request_comment\"],
    \"config\": {\"url\": \"http://127.0.0.1:$port/events\", \"content_type\": \"json\", \"secret\": \"$secret\"}}"
  example "$peer/clone" "$peer/terraform.tfstate"
  clone init -q -b main
  clone remote add origin "http://bench:$forge_token@${forge_url#http://}/bench/infra.git"
  clone add -A
  clone commit -qm example
  push main
}

atlantis_down() { [ ${#peers[@]} = 0 ] || { kill "${peers[@]}"; wait "${peers[@]}"; } 2>/dev/null || true; }

# Waits for the request that `follow` looks for, and prints its time.
requested() {
  local waited=0
  until [ -s "$work/requests" ]; do
    ((waited++ < 1200)) || { echo "Atlantis did not answer:" >&2; tail -n 20 "$peer/atlantis.log" >&2; exit 1; }
    sleep 0.5
  done
  unfollow
  head -n 1 "$work/requests" | cut -d' ' -f1
}

# Prints the milliseconds from asking for a pull request until Gitea has the comment with its plan. The branch is pushed before.
atlantis_plan() { # NAME COUNT
  local start end
  clone fetch -q origin
  clone checkout -q -b "$1" origin/main
  content "$1" "$2" >"$peer/clone/$root/$1.tf"
  clone add -A
  clone commit -qm "$1"
  push "$1"
  sleep 3 # Gitea processes the push.
  follow "$peer/gitea.log" 'POST /api/v1/repos/bench/infra/issues/[0-9]+/comments'
  start="$(now)"
  forge repos/bench/infra/pulls "{\"base\": \"main\", \"head\": \"$1\", \"title\": \"Bench\"}"
  end="$(requested)"
  grep -m 1 -oE 'repos/[^ ]*' "$work/requests" >"$peer/comments"
  # An error is a comment too, and comes sooner.
  curl -fsS "$forge_url/api/v1/$(cat "$peer/comments")" | grep -F "$(planned "$1")[$(($2 - 1))]" >/dev/null ||
    { echo "Atlantis posted no plan:" >&2; tail -n 20 "$peer/atlantis.log" >&2; exit 1; }
  echo $((end - start))
}

# Prints the milliseconds from the comment `atlantis apply` on the last pull request until Gitea has merged it.
atlantis_apply() {
  local start
  follow "$peer/gitea.log" 'POST [^ ]*/pulls/[0-9]+/merge for [^ ]*, 200'
  start="$(now)"
  forge_token="$approver_token" forge "$(cat "$peer/comments")" '{"body": "atlantis apply"}'
  echo $(($(requested) - start))
}

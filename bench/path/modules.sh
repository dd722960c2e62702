# Sourced by path.sh: for each count of --stacks, a module and that many stacks, on the cluster of `./holdpoint dev up --empty`.
cluster="$cache/clusters/dev"
shell="$cluster/home/shell"
[ -x "$shell" ] || need "no cluster is up; run ./holdpoint dev up --empty first"
checkout="$cluster/home/modules"
installed="$cluster/home/modules.installed"
if [ -e "$cluster/home/holdpoint" ] || [ -e "$checkout" ]; then
  [ "$(cat "$installed" 2>/dev/null)" = "${widths[*]}" ] ||
    need "the cluster has another installation; run ./holdpoint dev down && ./holdpoint dev up --empty"
fi
admin="$("$shell" -c 'printf %s "$KUBECONFIG"')"
repository=shop/modules
author=cleo
approver=ada
distribution=opentofu
engine="$(newest 'opentofu-*/bin/tofu')"
export GIT_SSL_CAINFO="$cluster/pki/ca.crt"

gitea_setting() { sed -n "s|^$1 = ||p" "$cluster/gitea/app.ini"; }
gitea_host="$(gitea_setting HTTP_ADDR):$(gitea_setting HTTP_PORT)"
# The signed settings name this port, so it is the same in every run.
proxy_host="$(gitea_setting HTTP_ADDR):3001"

token() { cat "$cluster/gitea/tokens/$1"; } # USER

gitea_api() { # USER METHOD PATH JSON
  curl -fsS --noproxy '*' --cacert "$cluster/pki/ca.crt" -X "$2" -H "Authorization: token $(token "$1")" \
    -H 'Content-Type: application/json' -d "$4" "https://$gitea_host/api/v1/$3"
}

as_ada() { "$shell" -ec "cd ~/modules; $1" </dev/null; }

as_author() { git -c "user.name=$author" -c "user.email=$author@shop.example" -c commit.gpgsign=false -C "$@"; } # FOLDER WORD...

write_module() { # FOLDER COUNT VALUE
  mkdir -p "$1/modules/m$2"
  printf 'resource "terraform_data" "shared" {\n  input = "%s"\n}\n' "$3" >"$1/modules/m$2/main.tf"
}

# Writes and applies all stacks. Without STATE, each state stays in its stack's folder.
write_stacks() { # FOLDER [STATE]
  local width i folder
  for width in "${widths[@]}"; do
    write_module "$1" "$width" first
    for ((i = 1; i <= width; i++)); do
      folder="$1/live/m$width-$i"
      mkdir -p "$folder"
      printf 'module "shared" {\n  source = "../../modules/m%s"\n}\n' "$width" >"$folder/main.tf"
      printf 'terraform {\n  backend "local" { path = "%s" }\n}\n' "${2:+$2.$width-$i.}terraform.tfstate" >"$folder/backend.tf"
      "$engine" -chdir="$folder" init >/dev/null
      "$engine" -chdir="$folder" apply -auto-approve >/dev/null
    done
  done
  printf '.terraform/\n*.tfstate*\n' >"$1/.gitignore"
}

# Atlantis's copy.
example() { # FOLDER STATE
  local folder name
  write_stacks "$1" "$2"
  {
    printf 'version: 3\nparallel_plan: true\nparallel_apply: true\nprojects:\n'
    for folder in "$1"/live/*; do
      name="${folder##*/}"
      printf -- '- {dir: live/%s, autoplan: {when_modified: ["*.tf", "../../modules/%s/*.tf"]}}\n' "$name" "${name%-*}"
    done
  } >"$1/atlantis.yaml"
}

# With the accounts and the branch protection of docs/install/forges.md.
create_repository() {
  local grant pusher='"enable_push": true, "enable_push_whitelist": true, "push_whitelist_usernames": ["operator"]'
  write_stacks "$checkout"
  gitea_api site-admin POST orgs/shop/repos '{"name": "modules", "default_branch": "main"}'
  gitea_api site-admin PATCH "repos/$repository" '{"has_pull_requests": true, "allow_manual_merge": true, "autodetect_manual_merge": true}'
  for grant in operator:write reader:read "$author:write" "$approver:write"; do
    gitea_api site-admin PUT "repos/$repository/collaborators/${grant%:*}" "{\"permission\": \"${grant#*:}\"}"
  done
  echo "https://$approver:$(token "$approver")@$proxy_host" >>"$cluster/home/.git-credentials"
  as_ada "git init -q -b main; git add -A; git commit -qm 'Add the stacks'
    git remote add origin https://$proxy_host/$repository.git; git push -qu origin main"
  gitea_api site-admin POST "repos/$repository/branch_protections" \
    "{\"rule_name\": \"main\", $pusher, \"enable_status_check\": true, \"status_check_contexts\": [\"holdpoint\"]}"
  gitea_api site-admin POST "repos/$repository/branch_protections" "{\"rule_name\": \"holdpoint-ledger\", $pusher}"
}

# The commands of docs/start/getting-started.md. LOCAL_FLAGS begins with the --repo of another repository.
install_holdpoint() {
  local command change
  as_ada "holdpoint init ~/holdpoint --approver $approver --bot $author --token-file ~/bot-token --reader-token-file ~/read-token \
    --repo https://$proxy_host/$repository \${LOCAL_FLAGS#--repo * } --yes"
  as_ada 'holdpoint install ~/holdpoint --import-states' | tee "$work/install.log"
  grep -o 'holdpoint approve .* --plan .*' "$work/install.log" | while IFS= read -r command; do as_ada "$command"; done
  for change in $(changes -o name); do as_ada "holdpoint wait --timeout 900 holdpoint-agents/${change#*/}"; done
}

changes() { "$kubectl" --kubeconfig "$admin" -n holdpoint-agents get ichg "$@"; }

holdpoint_up() {
  proxy_up holdpoint "https://$proxy_host" "https://$gitea_host" --ca "$cluster/pki/ca.crt" \
    --cert "$(gitea_setting CERT_FILE)" --key "$(gitea_setting KEY_FILE)"
  if [ ! -e "$installed" ]; then
    create_repository >/dev/null
    install_holdpoint >&2
    echo "${widths[*]}" >"$installed"
  fi
  git clone -q "https://$author:$(token "$author")@$gitea_host/$repository.git" "$work/clone"
}

# Sourced by path.sh: live/staging of examples/shop, on the cluster that `./holdpoint demo --containers --verbose` leaves up.
cluster="$cache/clusters/demo"
[ -e "$cluster/estate" ] || need "no cluster is up; run ./holdpoint demo --containers --verbose first"
[ "$(cat "$cluster/provider")" != processes ] || need "the cluster has no containers; run ./holdpoint demo --containers --verbose first"
[ "$(cat "$cluster/estate")" = example ] || need "the cluster has no Gitea; run ./holdpoint demo --containers --estate=example --verbose first"
admin="$cluster/kubeconfigs/client-holdpoint-admin"
installer="$cluster/kubeconfigs/client-holdpoint-installer"
repository=shop/infra
stack=staging
root=live/staging
agent=claude
approver=ben
distribution=opentofu
engine="$(newest 'opentofu-*/bin/tofu')"
[ -n "$("$kubectl" --kubeconfig "$admin" -n holdpoint-state get sstate "$stack" --ignore-not-found -o 'jsonpath={.status.current.serial}')" ] ||
  need "the stack $stack has no state; run ./holdpoint demo --fast --verbose first"

# Atlantis and the bare engine get the provider from a folder, and the variables from the environment.
mkdir -p "$work/mirror/registry.opentofu.org"
cp -RL "$(newest 'terraform-provider-random-*/plugins/registry.terraform.io/hashicorp')" "$work/mirror/registry.opentofu.org/"
printf 'provider_installation {\n  filesystem_mirror { path = "%s" }\n}\n' "$work/mirror" >"$work/tofurc"
export TF_CLI_CONFIG_FILE="$work/tofurc" TF_VAR_db_password=not-a-secret TF_CLI_ARGS_plan=-var-file=staging.tfvars

copy_example() { cp -R "$here/examples/shop/." "$1"; } # FOLDER

first_state() { # FOLDER
  (cd "$1/$root" && "$engine" plan -out first.tfplan && "$engine" apply first.tfplan && rm first.tfplan) >/dev/null
}

# The file that a change adds, and the text by which its plan is recognized in a comment.
content() { printf 'resource "terraform_data" "%s" {\n  count = %s\n  input = count.index\n}\n' "$1" "$2"; } # NAME COUNT
planned() { printf 'terraform_data.%s' "$1"; } # NAME

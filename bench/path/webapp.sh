# Sourced by path.sh: examples/webapp with the AWS provider, on the cluster of `./holdpoint dev up --empty`.
cluster="$cache/clusters/dev"
shell="$cluster/home/shell"
[ -x "$shell" ] || need "no cluster has the AWS example; run ./holdpoint dev up --empty first"
admin="$("$shell" -c 'printf %s "$KUBECONFIG"')"
installer="$admin"
repository=shop/webapp
stack=webapp
root=.
agent=agent
distribution=terraform
engine="$cluster/home/bin/terraform"

# The commands of docs/start/getting-started.md, up to the agent's kubeconfig.
[ -e "$cluster/home/agent.kubeconfig" ] || "$shell" -es >&2 <<'STEPS'
holdpoint init ~/holdpoint --approver ada --token-file ~/bot-token --reader-token-file ~/read-token \
  $LOCAL_FLAGS --yes --local-values --aws-account 123456789012 </dev/null >~/init.log
echo yes | sh -c "$(grep -m 1 -o 'terraform -chdir=.*' ~/init.log)" >~/roles.log
holdpoint install ~/holdpoint --import-states </dev/null >~/install.log
sh -c "$(grep -m 1 -o 'holdpoint approve .*' ~/install.log)" </dev/null
holdpoint agent kubeconfig agent --out ~/agent.kubeconfig
STEPS

# Atlantis and the bare engine use the owner's mock AWS, registry and variables.
while IFS= read -r variable; do export "${variable?}"; done < <("$shell" -c env | grep -E '^(AWS_|SSL_CERT_FILE=)')
export TF_CLI_CONFIG_FILE="$cluster/home/.terraformrc" GIT_SSL_CAINFO="$cluster/pki/ca.crt"

copy_example() { cp "$here"/examples/webapp/*.tf "$cluster/home/infra/terraform.tfvars" "$1"; } # FOLDER

first_state() { cp "$cluster/home/infra/terraform.tfstate" "$state"; }

content() { printf 'resource "aws_sqs_queue" "%s" {\n  count = %s\n  name  = "%s-${count.index}"\n}\n' "$1" "$2" "$1"; } # NAME COUNT
planned() { printf 'aws_sqs_queue.%s' "$1"; } # NAME

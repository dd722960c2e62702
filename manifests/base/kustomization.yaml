# Holdpoint without its kinds (kubectl apply --server-side -f crds) and its rules (../policies), which come first.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespaces.yaml
- accounts.yaml
- rbac.yaml
- leader-election.yaml
- quotas.yaml
- disruption-budget.yaml
- network.yaml
- deployments.yaml

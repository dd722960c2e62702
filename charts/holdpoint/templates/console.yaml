{{- define "holdpoint.manifest.console" }}
{{- $oidc := .Values.console.oidc | default dict }}
{{- $args := list "console" (print "--root=" .Values.rosterPin) "--credentials=/etc/holdpoint/git" "--probe-port=8080" }}
{{- if or $oidc.issuer .Values.console.url }}
{{- $args = append $args (print "--url=" (required "console.url: a login needs the console's address" .Values.console.url)) }}
{{- $args = append $args (print "--oidc-issuer=" (required "console.oidc.issuer: without a login the console has no address" $oidc.issuer)) }}
{{- $args = append $args (print "--oidc-client-id=" (required "console.oidc.clientId: a login needs it" $oidc.clientId)) }}
{{- $args = append $args (print "--oidc-groups-claim=" ($oidc.groupsClaim | default "groups")) }}
{{- range $oidc.groups }}
{{- /* Kubernetes expands $(NAME) in an argument. */}}
{{- $args = append $args (print "--oidc-group=" (replace "$" "$$" .)) }}
{{- else }}
{{- fail "console.oidc.groups: name at least one group whose members may use the console" }}
{{- end }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: console
  namespace: holdpoint-console
  labels: {app.kubernetes.io/part-of: holdpoint, app.kubernetes.io/name: console}
spec:
  # The key of the session cookies exists only in the process.
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: console}}
  template:
    metadata:
      labels: {app.kubernetes.io/part-of: holdpoint, app.kubernetes.io/name: console}
    spec:
      serviceAccountName: console
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: console
        image: {{ .Values.image | quote }}
        imagePullPolicy: {{ .Values.pullPolicy }}
        args: {{ toJson $args }}
        env:
        - {name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -Xmn16m -Xms24m -Xmx300m"}
        - {name: MALLOC_ARENA_MAX, value: "2"}
        - {name: HOLDPOINT_LOG_LEVEL, value: {{ .Values.logLevel | default "info" | quote }}}
        - {name: HOLDPOINT_LOG_FORMAT, value: {{ .Values.logFormat | default "text" | quote }}}
        ports:
        - {name: http, containerPort: 8090}
        - {name: probes, containerPort: 8080}
        startupProbe: {httpGet: {path: /readyz, port: probes}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
        livenessProbe: {httpGet: {path: /livez, port: probes}, periodSeconds: 20, timeoutSeconds: 5}
        resources: {requests: {cpu: 10m, memory: 160Mi}, limits: {memory: 512Mi}}
        securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
        - {name: git, mountPath: /etc/holdpoint/git, readOnly: true}
      volumes:
      - {name: tmp, emptyDir: {sizeLimit: 16Gi}}
      # Without the Secret, the console shows everything but reviews and the ledger.
      - {name: git, secret: {secretName: console-git, optional: true, defaultMode: 288}}
{{- end }}
{{- if (.Values.console).enabled }}
{{- $login := (.Values.console.oidc).issuer }}
apiVersion: v1
kind: Namespace
metadata:
  name: holdpoint-console
  labels:
    app.kubernetes.io/part-of: holdpoint
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
  annotations:
    helm.sh/resource-policy: keep
    holdpoint.dev/purpose: "the read-only console"
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: console, namespace: holdpoint-console, annotations: {helm.sh/resource-policy: keep}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: holdpoint-console
  annotations: {helm.sh/resource-policy: keep}
  labels: {app.kubernetes.io/part-of: holdpoint}
rules:
- apiGroups: [holdpoint.dev]
  resources: [infrastructurechanges, infrastructurestacks, stackstates, deletionguards, changerepositories]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: holdpoint-console
  annotations: {helm.sh/resource-policy: keep}
  labels: {app.kubernetes.io/part-of: holdpoint}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdpoint-console}
subjects:
- {kind: ServiceAccount, name: console, namespace: holdpoint-console}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: console, namespace: holdpoint-console, annotations: {helm.sh/resource-policy: keep}}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: console}}
  policyTypes: [Ingress]
  ingress:
  - ports: [{protocol: TCP, port: 8080}]
  {{- if $login }}
  - ports: [{protocol: TCP, port: 8090}]
    from: {{ toJson (.Values.console.from | default list) }}
---
apiVersion: v1
kind: Service
metadata: {name: console, namespace: holdpoint-console}
spec:
  selector: {app.kubernetes.io/name: console}
  ports: [{name: http, port: 80, targetPort: http}]
  {{- end }}
---
{{ include "holdpoint.deployment" (list . "holdpoint.manifest.console") }}
{{- end }}

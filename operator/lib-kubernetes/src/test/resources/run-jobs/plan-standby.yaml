# Generated. After a change: mvn -pl operator/lib-kubernetes -am test -Dtest=RunJobTest -Dholdpoint.write
---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  annotations:
    eks.amazonaws.com/skip-containers: "engine"
    holdpoint.dev/desk: "https://10.0.0.7:8443"
    holdpoint.dev/desk-pin: "8fa3aab2faa9b79e0a0398da5b5abd0780142442a5be80b9a64608d718cb1fcd"
    holdpoint.dev/settings: "cde0fb0dec1400c54a0f7e7eafa73624c53e4da258bbd34b3380a0defeba95c1"
  labels:
    holdpoint.dev/asker: "operator"
    holdpoint.dev/kind: "plan"
    holdpoint.dev/stack: "shop"
    holdpoint.dev/standby: "1"
  name: "plan-warm-bl6ysofxxbndsi5idhb3zsfwvgeuvkklnh7sid3l"
  namespace: "holdpoint-runs-plan"
spec:
  backoffLimit: 0
  completions: 1
  parallelism: 1
  podReplacementPolicy: "Failed"
  template:
    metadata:
      annotations:
        eks.amazonaws.com/skip-containers: "engine"
        holdpoint.dev/desk: "https://10.0.0.7:8443"
        holdpoint.dev/desk-pin: "8fa3aab2faa9b79e0a0398da5b5abd0780142442a5be80b9a64608d718cb1fcd"
        holdpoint.dev/settings: "cde0fb0dec1400c54a0f7e7eafa73624c53e4da258bbd34b3380a0defeba95c1"
        cloudwatch.aws.amazon.com/auto-annotate-dotnet: "false"
        cloudwatch.aws.amazon.com/auto-annotate-java: "false"
        cloudwatch.aws.amazon.com/auto-annotate-nodejs: "false"
        cloudwatch.aws.amazon.com/auto-annotate-python: "false"
        dynatrace.com/inject: "false"
        instrumentation.opentelemetry.io/inject-dotnet: "false"
        instrumentation.opentelemetry.io/inject-java: "false"
        instrumentation.opentelemetry.io/inject-nodejs: "false"
        instrumentation.opentelemetry.io/inject-python: "false"
        linkerd.io/inject: "disabled"
      labels:
        holdpoint.dev/asker: "operator"
        holdpoint.dev/kind: "plan"
        holdpoint.dev/stack: "shop"
        holdpoint.dev/standby: "1"
        admission.datadoghq.com/enabled: "false"
        sidecar.istio.io/inject: "false"
    spec:
      activeDeadlineSeconds: 1140
      automountServiceAccountToken: false
      containers:
      - args:
        - "run"
        - "plan"
        - "--as"
        - "wrapper"
        image: "registry.example/holdpoint@sha256:a71580e2958ed6c87a2ade8640e0b58c45d60d02801c0069b28b8f987ac5962a"
        imagePullPolicy: "IfNotPresent"
        name: "engine-run"
        resources:
          limits:
            memory: "3Gi"
          requests:
            cpu: "250m"
            ephemeral-storage: "512Mi"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/engine"
          name: "engine"
          readOnly: true
        - mountPath: "/engine-own"
          name: "own-engine-run"
        - mountPath: "/work"
          name: "work"
        - mountPath: "/tmp"
          name: "tmp-engine-run"
      - command:
        - "/bin/cp"
        - "/engine/tofu"
        - "/etc/hostname"
        - "/engine-volume/"
        image: "registry.example/opentofu@sha256:48189993a28ac7ea2c871d7c7c3ba80052d50958868ff560d01913094889afc8"
        imagePullPolicy: "IfNotPresent"
        name: "engine"
        resources:
          limits:
            memory: "256Mi"
          requests:
            cpu: "50m"
            ephemeral-storage: "32Mi"
            memory: "32Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/engine-volume"
          name: "engine"
      enableServiceLinks: false
      initContainers:
      - args:
        - "run"
        - "plan"
        - "--as"
        - "companion"
        env:
        - name: "HOLDPOINT_DESK"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.annotations['holdpoint.dev/desk']"
        - name: "HOLDPOINT_DESK_PIN"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.annotations['holdpoint.dev/desk-pin']"
        - name: "HOLDPOINT_POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "HOLDPOINT_POD_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "HOLDPOINT_POD_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        image: "registry.example/holdpoint@sha256:a71580e2958ed6c87a2ade8640e0b58c45d60d02801c0069b28b8f987ac5962a"
        imagePullPolicy: "IfNotPresent"
        name: "companion"
        resources:
          limits:
            memory: "1Gi"
          requests:
            cpu: "100m"
            ephemeral-storage: "32Mi"
            memory: "160Mi"
        restartPolicy: "Always"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: "/work"
          name: "work"
        - mountPath: "/companion"
          name: "companion"
        - mountPath: "/tmp"
          name: "tmp-companion"
        - mountPath: "/var/run/holdpoint"
          name: "handover-token"
          readOnly: true
      restartPolicy: "Never"
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "shop"
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir:
          sizeLimit: "512Mi"
        name: "engine"
      - emptyDir:
          sizeLimit: "512Mi"
        name: "own-engine-run"
      - emptyDir:
          medium: "Memory"
          sizeLimit: "1Gi"
        name: "work"
      - emptyDir:
          medium: "Memory"
          sizeLimit: "256Mi"
        name: "companion"
      - emptyDir:
          medium: "Memory"
          sizeLimit: "64Mi"
        name: "tmp-companion"
      - emptyDir:
          medium: "Memory"
          sizeLimit: "64Mi"
        name: "tmp-engine-run"
      - name: "handover-token"
        projected:
          defaultMode: 288
          sources:
          - serviceAccountToken:
              audience: "holdpoint-handover"
              expirationSeconds: 3600
              path: "token"

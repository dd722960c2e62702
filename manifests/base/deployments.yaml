# The long-running roles. Operator and attestor have a leader and a standby. They are recreated, not rolled, because a release
# without leader election must never overlap with the next. Their pods opt out of meshes and monitoring agents, because the
# admission policies deny added containers and variables.
# ${image}, ${pullPolicy}, ${rosterPin}, ${keys}, ${statesKey}, ${standbyStacks} and ${custodyMegabytes} are rendered at installation.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: operator
  namespace: holdpoint-system
  labels: {app.kubernetes.io/part-of: holdpoint, app.kubernetes.io/name: operator}
spec:
  replicas: 2
  strategy: {type: Recreate}
  selector: {matchLabels: {app.kubernetes.io/name: operator}}
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: holdpoint
        app.kubernetes.io/name: operator
        admission.datadoghq.com/enabled: "false"
        sidecar.istio.io/inject: "false"
      annotations:
        linkerd.io/inject: disabled
        dynatrace.com/inject: "false"
        instrumentation.opentelemetry.io/inject-dotnet: "false"
        instrumentation.opentelemetry.io/inject-java: "false"
        instrumentation.opentelemetry.io/inject-nodejs: "false"
        instrumentation.opentelemetry.io/inject-python: "false"
        kubectl.kubernetes.io/default-container: operator
        eks.amazonaws.com/skip-containers: provider-cache
        azure.workload.identity/skip-containers: provider-cache
    spec:
      serviceAccountName: controller
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app.kubernetes.io/name: operator}}}
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: operator
        image: ${image}
        imagePullPolicy: ${pullPolicy}
        args: [operator]
        env:
        # One quick compiler, two malloc arenas and a small young generation: 100 MB less. The heap must hold a large plan.
        - {name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -Xmn16m -Xms24m -Xmx300m"}
        - {name: MALLOC_ARENA_MAX, value: "2"}
        - {name: HOLDPOINT_LOG_LEVEL, value: info}
        - {name: HOLDPOINT_LOG_FORMAT, value: text}
        - {name: HOLDPOINT_IMAGE, value: "${image}"}
        - {name: HOLDPOINT_IMAGE_PULL_POLICY, value: "${pullPolicy}"}
        - {name: HOLDPOINT_ROSTER_PIN, value: "${rosterPin}"}
        - {name: HOLDPOINT_STATES_KEY, value: "${statesKey}"}
        - {name: HOLDPOINT_KEYS, value: "${keys}"}
        - {name: HOLDPOINT_STANDBY_STACKS, value: "${standbyStacks}"}
        - {name: HOLDPOINT_CONCURRENT_PLANS, value: "8"}
        - {name: HOLDPOINT_CUSTODY_MEGABYTES, value: "${custodyMegabytes}"}
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        ports:
        - {name: probes, containerPort: 8080}
        - {name: desk, containerPort: 8443}
        livenessProbe: {httpGet: {path: /livez, port: probes}, periodSeconds: 20, timeoutSeconds: 5}
        readinessProbe: {httpGet: {path: /readyz, port: probes}, periodSeconds: 2, timeoutSeconds: 5}
        resources: {requests: {cpu: 50m, memory: 200Mi}, limits: {memory: 512Mi}}
        securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
        - {name: git, mountPath: /etc/holdpoint/git, readOnly: true}
        - {name: signing, mountPath: /etc/holdpoint/signing, readOnly: true}
      # Downloads providers for this role's runs. It has no key, and the empty volume keeps the account's token out.
      - name: provider-cache
        image: ${image}
        imagePullPolicy: ${pullPolicy}
        args: [provider-cache]
        env:
        - {name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -Xmn4m -Xms8m -Xmx128m"}
        - {name: MALLOC_ARENA_MAX, value: "2"}
        - {name: HOLDPOINT_LOG_LEVEL, value: info}
        - {name: HOLDPOINT_LOG_FORMAT, value: text}
        ports:
        - {name: packages, containerPort: 8444}
        # The limit leaves room for packages in the page cache.
        resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 2Gi}}
        securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: provider-cache, mountPath: /tmp}
        - {name: no-token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      volumes:
      - {name: provider-cache, emptyDir: {sizeLimit: 16Gi}}
      - {name: no-token, emptyDir: {sizeLimit: 1Mi}}
      - {name: tmp, emptyDir: {sizeLimit: 16Gi}}
      - {name: git, secret: {secretName: operator-git, defaultMode: 0440}}
      - {name: signing, secret: {secretName: operator-signing, defaultMode: 0440}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: attestor
  namespace: holdpoint-system
  labels: {app.kubernetes.io/part-of: holdpoint, app.kubernetes.io/name: attestor}
spec:
  replicas: 2
  strategy: {type: Recreate}
  selector: {matchLabels: {app.kubernetes.io/name: attestor}}
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: holdpoint
        app.kubernetes.io/name: attestor
        admission.datadoghq.com/enabled: "false"
        sidecar.istio.io/inject: "false"
      annotations:
        linkerd.io/inject: disabled
        dynatrace.com/inject: "false"
        instrumentation.opentelemetry.io/inject-dotnet: "false"
        instrumentation.opentelemetry.io/inject-java: "false"
        instrumentation.opentelemetry.io/inject-nodejs: "false"
        instrumentation.opentelemetry.io/inject-python: "false"
        kubectl.kubernetes.io/default-container: attestor
        eks.amazonaws.com/skip-containers: provider-cache
        azure.workload.identity/skip-containers: provider-cache
    spec:
      serviceAccountName: attestor
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app.kubernetes.io/name: attestor}}}
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: attestor
        image: ${image}
        imagePullPolicy: ${pullPolicy}
        args: [attestor]
        env:
        # One quick compiler, two malloc arenas and a small young generation: 100 MB less. The heap must hold a large plan.
        - {name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -Xmn16m -Xms24m -Xmx300m"}
        - {name: MALLOC_ARENA_MAX, value: "2"}
        - {name: HOLDPOINT_LOG_LEVEL, value: info}
        - {name: HOLDPOINT_LOG_FORMAT, value: text}
        - {name: HOLDPOINT_IMAGE, value: "${image}"}
        - {name: HOLDPOINT_IMAGE_PULL_POLICY, value: "${pullPolicy}"}
        - {name: HOLDPOINT_ROSTER_PIN, value: "${rosterPin}"}
        - {name: HOLDPOINT_STATES_KEY, value: "${statesKey}"}
        - {name: HOLDPOINT_KEYS, value: "${keys}"}
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        ports:
        - {name: probes, containerPort: 8080}
        - {name: desk, containerPort: 8443}
        livenessProbe: {httpGet: {path: /livez, port: probes}, periodSeconds: 20, timeoutSeconds: 5}
        readinessProbe: {httpGet: {path: /readyz, port: probes}, periodSeconds: 2, timeoutSeconds: 5}
        resources: {requests: {cpu: 50m, memory: 200Mi}, limits: {memory: 512Mi}}
        securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
        - {name: git, mountPath: /etc/holdpoint/git, readOnly: true}
        - {name: signing, mountPath: /etc/holdpoint/signing, readOnly: true}
      # Downloads providers for this role's runs. It has no key, and the empty volume keeps the account's token out.
      - name: provider-cache
        image: ${image}
        imagePullPolicy: ${pullPolicy}
        args: [provider-cache]
        env:
        - {name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -Xmn4m -Xms8m -Xmx128m"}
        - {name: MALLOC_ARENA_MAX, value: "2"}
        - {name: HOLDPOINT_LOG_LEVEL, value: info}
        - {name: HOLDPOINT_LOG_FORMAT, value: text}
        ports:
        - {name: packages, containerPort: 8444}
        # The limit leaves room for packages in the page cache.
        resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 2Gi}}
        securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: provider-cache, mountPath: /tmp}
        - {name: no-token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      volumes:
      - {name: provider-cache, emptyDir: {sizeLimit: 16Gi}}
      - {name: no-token, emptyDir: {sizeLimit: 1Mi}}
      - {name: tmp, emptyDir: {sizeLimit: 16Gi}}
      - {name: git, secret: {secretName: attestor-git, defaultMode: 0440}}
      - {name: signing, secret: {secretName: attestor-signing, defaultMode: 0440}}
---
# It tries each minute what the API server must deny. While it is silent or sees a rule off, nothing is applied.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: canary
  namespace: holdpoint-system
  labels: {app.kubernetes.io/part-of: holdpoint, app.kubernetes.io/name: canary}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app.kubernetes.io/name: canary}}
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: holdpoint
        app.kubernetes.io/name: canary
        admission.datadoghq.com/enabled: "false"
        sidecar.istio.io/inject: "false"
      annotations:
        linkerd.io/inject: disabled
        dynatrace.com/inject: "false"
        instrumentation.opentelemetry.io/inject-dotnet: "false"
        instrumentation.opentelemetry.io/inject-java: "false"
        instrumentation.opentelemetry.io/inject-nodejs: "false"
        instrumentation.opentelemetry.io/inject-python: "false"
    spec:
      serviceAccountName: canary
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: canary
        image: ${image}
        imagePullPolicy: ${pullPolicy}
        args: [canary]
        env:
        - {name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -Xmn4m -Xms8m -Xmx64m"}
        - {name: MALLOC_ARENA_MAX, value: "2"}
        - {name: HOLDPOINT_LOG_LEVEL, value: info}
        - {name: HOLDPOINT_LOG_FORMAT, value: text}
        - {name: HOLDPOINT_IMAGE, value: "${image}"}
        - {name: HOLDPOINT_KEYS, value: "${keys}"}
        ports:
        - {name: probes, containerPort: 8080}
        livenessProbe: {httpGet: {path: /livez, port: probes}, periodSeconds: 20, timeoutSeconds: 5}
        readinessProbe: {httpGet: {path: /readyz, port: probes}, periodSeconds: 2, timeoutSeconds: 5}
        resources: {requests: {cpu: 10m, memory: 96Mi}, limits: {memory: 256Mi}}
        securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
---
# It deletes plans that nobody needs any more, and says how much of etcd states and plans take. Without it nothing is lost but room.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: retention
  namespace: holdpoint-system
  labels: {app.kubernetes.io/part-of: holdpoint, app.kubernetes.io/name: retention}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app.kubernetes.io/name: retention}}
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: holdpoint
        app.kubernetes.io/name: retention
        admission.datadoghq.com/enabled: "false"
        sidecar.istio.io/inject: "false"
      annotations:
        linkerd.io/inject: disabled
        dynatrace.com/inject: "false"
        instrumentation.opentelemetry.io/inject-dotnet: "false"
        instrumentation.opentelemetry.io/inject-java: "false"
        instrumentation.opentelemetry.io/inject-nodejs: "false"
        instrumentation.opentelemetry.io/inject-python: "false"
    spec:
      serviceAccountName: retention
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: retention
        image: ${image}
        imagePullPolicy: ${pullPolicy}
        args: [retention]
        env:
        - {name: JDK_JAVA_OPTIONS, value: "-XX:TieredStopAtLevel=1 -Xmn4m -Xms8m -Xmx96m"}
        - {name: MALLOC_ARENA_MAX, value: "2"}
        - {name: HOLDPOINT_LOG_LEVEL, value: info}
        - {name: HOLDPOINT_LOG_FORMAT, value: text}
        - {name: HOLDPOINT_CUSTODY_MEGABYTES, value: "${custodyMegabytes}"}
        - {name: HOLDPOINT_FINISHED_CHANGE_DAYS, value: "0"}
        ports:
        - {name: probes, containerPort: 8080}
        livenessProbe: {httpGet: {path: /livez, port: probes}, periodSeconds: 20, timeoutSeconds: 5}
        readinessProbe: {httpGet: {path: /readyz, port: probes}, periodSeconds: 2, timeoutSeconds: 5}
        resources: {requests: {cpu: 10m, memory: 96Mi}, limits: {memory: 256Mi}}
        securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: tmp, emptyDir: {sizeLimit: 64Mi}}

# yaml-language-server: $schema=schema.json
# What Kubernetes and Helm resource types hold. Sources: documentation of hashicorp/kubernetes 2.x, hashicorp/helm 2.x and of
# Kubernetes itself, and the schemas of hashicorp/kubernetes 3.1 and hashicorp/helm 3.1.

kubernetes_namespace: {holds: data, restore: nothing; a namespace takes what is in it along}
kubernetes_namespace_v1: {holds: data, restore: nothing; a namespace takes what is in it along}
kubernetes_persistent_volume_claim:
  holds: data
  identity: [metadata.namespace, metadata.name]
  restore: nothing where its class deletes the volume
  routine: [spec.resources, wait_until_bound]
kubernetes_persistent_volume_claim_v1:
  holds: data
  identity: [metadata.namespace, metadata.name]
  restore: nothing where its class deletes the volume
  routine: [spec.resources, wait_until_bound]
kubernetes_persistent_volume:
  holds: data
  protections: {spec.persistent_volume_reclaim_policy: {safe: Retain}}
  restore: "a snapshot of the volume, or the disk itself where the reclaim policy was Retain"
  routine: [spec.capacity]
kubernetes_persistent_volume_v1:
  holds: data
  protections: {spec.persistent_volume_reclaim_policy: {safe: Retain}}
  restore: "a snapshot of the volume, or the disk itself where the reclaim policy was Retain"
  routine: [spec.capacity]
kubernetes_storage_class: {holds: nothing, protections: {reclaim_policy: {safe: Retain}}}
kubernetes_storage_class_v1: {holds: nothing, protections: {reclaim_policy: {safe: Retain}}}
kubernetes_stateful_set:
  holds: data
  protections: {spec.persistent_volume_claim_retention_policy.when_scaled: {safe: not Delete}, spec.persistent_volume_claim_retention_policy.when_deleted: {safe: not Delete}}
  contents: {spec.replicas: {safe: increasing, floor: 0, when: {spec.persistent_volume_claim_retention_policy.when_scaled: Delete}}}
  standards: {spec.template.spec.service_account_name: {safe: unchanged}}
  privileges: {spec.template.spec.container.security_context.privileged: {unsafe: "true"}, spec.template.spec.init_container.security_context.privileged: {unsafe: "true"}, spec.template.spec.host_pid: {unsafe: "true"}, spec.template.spec.host_network: {unsafe: "true"}, spec.template.spec.volume.host_path.path: {unsafe: "?*"}}
  identity: [metadata.namespace, metadata.name]
  restore: "its volume claims, where `when_deleted` was not Delete"
  routine: [
    spec.replicas, spec.template.metadata, spec.template.spec.container.env, spec.template.spec.container.image,
    spec.template.spec.container.liveness_probe, spec.template.spec.container.readiness_probe, spec.template.spec.container.resources,
    spec.template.spec.container.startup_probe, spec.update_strategy, wait_for_rollout]
kubernetes_stateful_set_v1:
  holds: data
  protections: {spec.persistent_volume_claim_retention_policy.when_scaled: {safe: not Delete}, spec.persistent_volume_claim_retention_policy.when_deleted: {safe: not Delete}}
  contents: {spec.replicas: {safe: increasing, floor: 0, when: {spec.persistent_volume_claim_retention_policy.when_scaled: Delete}}}
  standards: {spec.template.spec.service_account_name: {safe: unchanged}}
  privileges: {spec.template.spec.container.security_context.privileged: {unsafe: "true"}, spec.template.spec.init_container.security_context.privileged: {unsafe: "true"}, spec.template.spec.host_pid: {unsafe: "true"}, spec.template.spec.host_network: {unsafe: "true"}, spec.template.spec.volume.host_path.path: {unsafe: "?*"}}
  identity: [metadata.namespace, metadata.name]
  restore: "its volume claims, where `when_deleted` was not Delete"
  routine: [
    spec.replicas, spec.template.metadata, spec.template.spec.container.env, spec.template.spec.container.image,
    spec.template.spec.container.liveness_probe, spec.template.spec.container.readiness_probe, spec.template.spec.container.resources,
    spec.template.spec.container.startup_probe, spec.update_strategy, wait_for_rollout]
kubernetes_secret:
  holds: secrets
  privileges: {type: {unsafe: kubernetes.io/service-account-token}}
  identity: [metadata.namespace, metadata.name]
  restore: "its value, where somebody still has it"
  routine: [binary_data, data]
kubernetes_secret_v1:
  holds: secrets
  privileges: {type: {unsafe: kubernetes.io/service-account-token}}
  identity: [metadata.namespace, metadata.name]
  restore: "its value, where somebody still has it"
  routine: [binary_data, data]
kubernetes_secret_v1_data: {holds: secrets, acts: {force: {unsafe: "true"}}, effect: it overwrites keys of the Secret that something else manages, beyond: "true", identity: [metadata.namespace, metadata.name], restore: "its value, where somebody still has it"}
# In `aws-auth` of EKS these say who is who in the cluster. What they say is read wherever it stands; here it matters that nobody
# can read what is known only after apply.
kubernetes_config_map: {holds: nothing, replace: new-version, privileges: {data.mapRoles: {unsafe: "system:masters"}, data.mapUsers: {unsafe: "system:masters"}}, identity: [metadata.namespace, metadata.name]}
kubernetes_config_map_v1: {holds: nothing, replace: new-version, privileges: {data.mapRoles: {unsafe: "system:masters"}, data.mapUsers: {unsafe: "system:masters"}}, identity: [metadata.namespace, metadata.name]}
kubernetes_config_map_v1_data: {holds: nothing, privileges: {data.mapRoles: {unsafe: "system:masters"}, data.mapUsers: {unsafe: "system:masters"}}, identity: [metadata.namespace, metadata.name]}
kubernetes_deployment: {holds: compute, standards: {spec.template.spec.service_account_name: {safe: unchanged}}, privileges: {spec.template.spec.container.security_context.privileged: {unsafe: "true"}, spec.template.spec.init_container.security_context.privileged: {unsafe: "true"}, spec.template.spec.host_pid: {unsafe: "true"}, spec.template.spec.host_network: {unsafe: "true"}, spec.template.spec.volume.host_path.path: {unsafe: "?*"}}, identity: [metadata.namespace, metadata.name]}
kubernetes_deployment_v1: {holds: compute, standards: {spec.template.spec.service_account_name: {safe: unchanged}}, privileges: {spec.template.spec.container.security_context.privileged: {unsafe: "true"}, spec.template.spec.init_container.security_context.privileged: {unsafe: "true"}, spec.template.spec.host_pid: {unsafe: "true"}, spec.template.spec.host_network: {unsafe: "true"}, spec.template.spec.volume.host_path.path: {unsafe: "?*"}}, identity: [metadata.namespace, metadata.name]}
kubernetes_daemonset: {holds: compute, standards: {spec.template.spec.service_account_name: {safe: unchanged}}, privileges: {spec.template.spec.container.security_context.privileged: {unsafe: "true"}, spec.template.spec.init_container.security_context.privileged: {unsafe: "true"}, spec.template.spec.host_pid: {unsafe: "true"}, spec.template.spec.host_network: {unsafe: "true"}, spec.template.spec.volume.host_path.path: {unsafe: "?*"}}, identity: [metadata.namespace, metadata.name]}
kubernetes_daemon_set_v1: {holds: compute, standards: {spec.template.spec.service_account_name: {safe: unchanged}}, privileges: {spec.template.spec.container.security_context.privileged: {unsafe: "true"}, spec.template.spec.init_container.security_context.privileged: {unsafe: "true"}, spec.template.spec.host_pid: {unsafe: "true"}, spec.template.spec.host_network: {unsafe: "true"}, spec.template.spec.volume.host_path.path: {unsafe: "?*"}}, identity: [metadata.namespace, metadata.name]}
kubernetes_pod: {holds: compute, acts: {spec.volume.persistent_volume_claim.claim_name: {unsafe: "?*"}}, effect: the pod can change or delete the data on that volume, identity: [metadata.namespace, metadata.name]}
kubernetes_pod_v1: {holds: compute, acts: {spec.volume.persistent_volume_claim.claim_name: {unsafe: "?*"}}, effect: the pod can change or delete the data on that volume, identity: [metadata.namespace, metadata.name]}
kubernetes_job: {holds: actor, replace: new-version, acts: {spec.template.spec.volume.persistent_volume_claim.claim_name: {unsafe: "?*"}}, effect: the pod can change or delete the data on that volume, standards: {spec.template.spec.container.command: {safe: unchanged}, spec.template.spec.container.args: {safe: unchanged}, spec.template.spec.init_container.command: {safe: unchanged}, spec.template.spec.init_container.args: {safe: unchanged}}, identity: [metadata.namespace, metadata.name]}
kubernetes_job_v1: {holds: actor, replace: new-version, acts: {spec.template.spec.volume.persistent_volume_claim.claim_name: {unsafe: "?*"}}, effect: the pod can change or delete the data on that volume, standards: {spec.template.spec.container.command: {safe: unchanged}, spec.template.spec.container.args: {safe: unchanged}, spec.template.spec.init_container.command: {safe: unchanged}, spec.template.spec.init_container.args: {safe: unchanged}}, identity: [metadata.namespace, metadata.name]}
kubernetes_cron_job: {holds: actor, acts: {spec.schedule: {unsafe: "*"}, spec.job_template.spec.template.spec.container.command: {unsafe: "*"}, spec.job_template.spec.template.spec.container.args: {unsafe: "*"}, spec.job_template.spec.template.spec.init_container.command: {unsafe: "*"}, spec.job_template.spec.template.spec.init_container.args: {unsafe: "*"}}, effect: the job's command runs on its schedule, identity: [metadata.namespace, metadata.name]}
kubernetes_cron_job_v1: {holds: actor, acts: {spec.schedule: {unsafe: "*"}, spec.job_template.spec.template.spec.container.command: {unsafe: "*"}, spec.job_template.spec.template.spec.container.args: {unsafe: "*"}, spec.job_template.spec.template.spec.init_container.command: {unsafe: "*"}, spec.job_template.spec.template.spec.init_container.args: {unsafe: "*"}}, effect: the job's command runs on its schedule, identity: [metadata.namespace, metadata.name]}
kubernetes_service: {holds: routing, exposures: {spec.type: {unsafe: [LoadBalancer, NodePort]}, spec.external_ips: {unsafe: "?*"}}, doors: [{in: spec, sources: load_balancer_source_ranges, when: {type: LoadBalancer}}], identity: [metadata.namespace, metadata.name]}
kubernetes_service_v1: {holds: routing, exposures: {spec.type: {unsafe: [LoadBalancer, NodePort]}, spec.external_ips: {unsafe: "?*"}}, doors: [{in: spec, sources: load_balancer_source_ranges, when: {type: LoadBalancer}}], identity: [metadata.namespace, metadata.name]}
kubernetes_ingress_v1: {holds: routing, identity: [metadata.namespace, metadata.name]}
kubernetes_network_policy: {holds: network, standards: {spec.policy_types: {safe: unchanged}, spec.pod_selector: {safe: exact}}, doors: [{in: spec.ingress, sources: from.ip_block.cidr, ports: ports.port, protocol: ports.protocol, unless: from}], identity: [metadata.namespace, metadata.name]}
kubernetes_network_policy_v1: {holds: network, standards: {spec.policy_types: {safe: unchanged}, spec.pod_selector: {safe: exact}}, doors: [{in: spec.ingress, sources: from.ip_block.cidr, ports: ports.port, protocol: ports.protocol, unless: from}], identity: [metadata.namespace, metadata.name]}
kubernetes_service_account: {holds: identity, identity: [metadata.namespace, metadata.name]}
kubernetes_service_account_v1: {holds: identity, identity: [metadata.namespace, metadata.name]}
kubernetes_certificate_signing_request: {holds: identity, credential: "true"}
kubernetes_certificate_signing_request_v1: {holds: identity, credential: "true"}
# Whoever answers them reads and changes each object of the cluster.
kubernetes_mutating_webhook_configuration: {holds: actor, acts: {webhook.name: {unsafe: "*"}}, beyond: "true", identity: [metadata.name]}
kubernetes_mutating_webhook_configuration_v1: {holds: actor, acts: {webhook.name: {unsafe: "*"}}, beyond: "true", identity: [metadata.name]}
# Whoever it names answers for a part of the cluster's API.
kubernetes_api_service: {holds: routing, acts: {spec.service.name: {unsafe: "*"}}, beyond: "true", identity: [metadata.name]}
kubernetes_api_service_v1: {holds: routing, acts: {spec.service.name: {unsafe: "*"}}, beyond: "true", identity: [metadata.name]}
kubernetes_node_taint: {holds: nothing, acts: {taint.effect: {unsafe: NoExecute}}, effect: pods that do not tolerate the taint are evicted from the node, beyond: "true", identity: [metadata.name]}
kubernetes_horizontal_pod_autoscaler_v2: {holds: nothing, identity: [metadata.namespace, metadata.name]}
kubernetes_pod_disruption_budget_v1: {holds: nothing, identity: [metadata.namespace, metadata.name]}
kubernetes_token_request_v1: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
kubernetes_role: {holds: identity, privileges: {rule.verbs: {unsafe: ["\\*", escalate, bind, impersonate]}, rule.resources: {unsafe: ["\\*", secrets, pods/exec, serviceaccounts/token, nodes/proxy, clusterroles, clusterrolebindings]}}, identity: [metadata.namespace, metadata.name]}
kubernetes_role_v1: {holds: identity, privileges: {rule.verbs: {unsafe: ["\\*", escalate, bind, impersonate]}, rule.resources: {unsafe: ["\\*", secrets, pods/exec, serviceaccounts/token, nodes/proxy, clusterroles, clusterrolebindings]}}, identity: [metadata.namespace, metadata.name]}
kubernetes_cluster_role: {holds: identity, privileges: {aggregation_rule.cluster_role_selectors: {unsafe: "?*"}, rule.verbs: {unsafe: ["\\*", escalate, bind, impersonate]}, rule.resources: {unsafe: ["\\*", secrets, pods/exec, serviceaccounts/token, nodes/proxy, clusterroles, clusterrolebindings]}}, identity: [metadata.name]}
kubernetes_cluster_role_v1: {holds: identity, privileges: {aggregation_rule.cluster_role_selectors: {unsafe: "?*"}, rule.verbs: {unsafe: ["\\*", escalate, bind, impersonate]}, rule.resources: {unsafe: ["\\*", secrets, pods/exec, serviceaccounts/token, nodes/proxy, clusterroles, clusterrolebindings]}}, identity: [metadata.name]}
kubernetes_role_binding: {holds: identity, privileges: {role_ref.name: {unsafe: [cluster-admin, admin, edit, "system:controller:*", "system:kube-controller-manager", "system:node"]}, subject.name: {unsafe: ["system:anonymous", "system:unauthenticated", "system:authenticated"]}}, holders: [subject.name], identity: [metadata.namespace, metadata.name]}
kubernetes_role_binding_v1: {holds: identity, privileges: {role_ref.name: {unsafe: [cluster-admin, admin, edit, "system:controller:*", "system:kube-controller-manager", "system:node"]}, subject.name: {unsafe: ["system:anonymous", "system:unauthenticated", "system:authenticated"]}}, holders: [subject.name], identity: [metadata.namespace, metadata.name]}
kubernetes_cluster_role_binding: {holds: identity, holders: [subject.name], privileges: {role_ref.name: {unsafe: [cluster-admin, admin, edit, "system:controller:*", "system:kube-controller-manager", "system:node"]}, subject.name: {unsafe: ["system:anonymous", "system:unauthenticated", "system:authenticated"]}}}
kubernetes_cluster_role_binding_v1: {holds: identity, holders: [subject.name], privileges: {role_ref.name: {unsafe: [cluster-admin, admin, edit, "system:controller:*", "system:kube-controller-manager", "system:node"]}, subject.name: {unsafe: ["system:anonymous", "system:unauthenticated", "system:authenticated"]}}}
# Judged by the kind of its object; of a custom one nobody knows what it holds.
kubernetes_manifest:
  holds: unknown
  where:
    manifest.kind:
      Cluster: data
      Kafka: data
      Elasticsearch: data
      PostgresCluster: data
      postgresql: data
      PerconaXtraDBCluster: data
      PerconaServerMongoDB: data
      MongoDBCommunity: data
      RedisCluster: data
      VolumeSnapshot: data
      VolumeSnapshotContent: data
      SealedSecret: secrets
      Schedule: actor
      ScheduledBackup: actor
      Pod: compute
      ReplicaSet: compute
      Application: data
      Kustomization: compute
      HelmRelease: data
      VolumeSnapshotClass: nothing
      HorizontalPodAutoscaler: nothing
      PodDisruptionBudget: nothing
      ServiceMonitor: nothing
      PrometheusRule: nothing
      Certificate: nothing
      Gateway: routing
      HTTPRoute: routing
      VirtualService: routing
      Namespace: data
      PersistentVolume: data
      PersistentVolumeClaim: data
      StatefulSet: data
      CustomResourceDefinition: data
      Secret: secrets
      ServiceAccount: identity
      Role: identity
      ClusterRole: identity
      RoleBinding: identity
      ClusterRoleBinding: identity
      Job: actor
      CronJob: actor
      NetworkPolicy: network
      Service: routing
      Ingress: routing
      Deployment: compute
      DaemonSet: compute
      ConfigMap: nothing
      StorageClass: nothing
  protections: {manifest.spec.persistentVolumeReclaimPolicy: {safe: Retain}, manifest.reclaimPolicy: {safe: Retain}, manifest.spec.persistentVolumeClaimRetentionPolicy.whenScaled: {safe: not Delete}, manifest.spec.persistentVolumeClaimRetentionPolicy.whenDeleted: {safe: not Delete}}
  contents:
    manifest.spec.replicas: {safe: increasing, floor: 0, when: {manifest.spec.persistentVolumeClaimRetentionPolicy.whenScaled: Delete}}
    manifest.spec.ordinals.start: {safe: decreasing, when: {manifest.spec.persistentVolumeClaimRetentionPolicy.whenScaled: Delete}}
  doors: [{in: manifest.spec.ingress, sources: from.ipBlock.cidr, ports: ports.port, protocol: ports.protocol, unless: from, when: {^manifest.kind: NetworkPolicy, ^manifest.apiVersion: networking.k8s.io/v1}}]
  exposures: {manifest.spec.type: {unsafe: [LoadBalancer, NodePort]}, manifest.spec.externalIPs: {unsafe: "?*"}}
  acts: {manifest.spec.schedule: {unsafe: "*"}, manifest.spec.suspend: {unsafe: "false"}, manifest.spec.jobTemplate.spec.template.spec.containers.command: {unsafe: "*"}, manifest.spec.jobTemplate.spec.template.spec.containers.args: {unsafe: "*"}, manifest.spec.jobTemplate.spec.template.spec.initContainers.command: {unsafe: "*"}, manifest.spec.jobTemplate.spec.template.spec.initContainers.args: {unsafe: "*"}}
  effect: the job's command runs on its schedule
  privileges:
    manifest.data.mapRoles: {unsafe: "system:masters"}
    manifest.data.mapUsers: {unsafe: "system:masters"}
    manifest.rules.verbs: {unsafe: ["\\*", escalate, bind, impersonate]}
    manifest.rules.resources: {unsafe: ["\\*", secrets, pods/exec, serviceaccounts/token, nodes/proxy, clusterroles, clusterrolebindings]}
    manifest.aggregationRule.clusterRoleSelectors: {unsafe: "?*"}
    manifest.roleRef.name: {unsafe: [cluster-admin, admin, edit, "system:controller:*", "system:kube-controller-manager", "system:node"]}
    manifest.subjects.name: {unsafe: ["system:anonymous", "system:unauthenticated", "system:authenticated"]}
    manifest.spec.template.spec.containers.securityContext.privileged: {unsafe: "true"}
    manifest.spec.template.spec.hostPID: {unsafe: "true"}
    manifest.spec.template.spec.hostNetwork: {unsafe: "true"}
    manifest.spec.template.spec.volumes.hostPath.path: {unsafe: "?*"}
  holders: [manifest.subjects.name]
  backups: {manifest.spec.template.ttl: {safe: increasing, floor: 1}, manifest.deletionPolicy: {safe: not Delete}}
  standards: {manifest.spec.policyTypes: {safe: unchanged}, manifest.spec.podSelector: {safe: exact, when: {manifest.kind: NetworkPolicy}}, manifest.spec.source.repoURL: {safe: unchanged}, manifest.spec.template.spec.serviceAccountName: {safe: unchanged}}
  identity: [manifest.kind, manifest.metadata.namespace, manifest.metadata.name]
  routine: [
    manifest.spec.replicas, manifest.spec.resources.requests, manifest.spec.template.metadata, manifest.spec.template.spec.containers.env,
    manifest.spec.template.spec.containers.image, manifest.spec.template.spec.containers.resources]
# The same objects; Manifests reads their text.
kubectl_manifest:
  holds: unknown
  where:
    manifest.kind:
      Cluster: data
      Kafka: data
      Elasticsearch: data
      PostgresCluster: data
      postgresql: data
      PerconaXtraDBCluster: data
      PerconaServerMongoDB: data
      MongoDBCommunity: data
      RedisCluster: data
      VolumeSnapshot: data
      VolumeSnapshotContent: data
      SealedSecret: secrets
      Schedule: actor
      ScheduledBackup: actor
      Pod: compute
      ReplicaSet: compute
      Application: data
      Kustomization: compute
      HelmRelease: data
      VolumeSnapshotClass: nothing
      HorizontalPodAutoscaler: nothing
      PodDisruptionBudget: nothing
      ServiceMonitor: nothing
      PrometheusRule: nothing
      Certificate: nothing
      Gateway: routing
      HTTPRoute: routing
      VirtualService: routing
      Namespace: data
      PersistentVolume: data
      PersistentVolumeClaim: data
      StatefulSet: data
      CustomResourceDefinition: data
      Secret: secrets
      ServiceAccount: identity
      Role: identity
      ClusterRole: identity
      RoleBinding: identity
      ClusterRoleBinding: identity
      Job: actor
      CronJob: actor
      NetworkPolicy: network
      Service: routing
      Ingress: routing
      Deployment: compute
      DaemonSet: compute
      ConfigMap: nothing
      StorageClass: nothing
  protections: {manifest.spec.persistentVolumeReclaimPolicy: {safe: Retain}, manifest.reclaimPolicy: {safe: Retain}, manifest.spec.persistentVolumeClaimRetentionPolicy.whenScaled: {safe: not Delete}, manifest.spec.persistentVolumeClaimRetentionPolicy.whenDeleted: {safe: not Delete}}
  contents:
    manifest.spec.replicas: {safe: increasing, floor: 0, when: {manifest.spec.persistentVolumeClaimRetentionPolicy.whenScaled: Delete}}
    manifest.spec.ordinals.start: {safe: decreasing, when: {manifest.spec.persistentVolumeClaimRetentionPolicy.whenScaled: Delete}}
  doors: [{in: manifest.spec.ingress, sources: from.ipBlock.cidr, ports: ports.port, protocol: ports.protocol, unless: from, when: {^manifest.kind: NetworkPolicy, ^manifest.apiVersion: networking.k8s.io/v1}}]
  exposures: {manifest.spec.type: {unsafe: [LoadBalancer, NodePort]}, manifest.spec.externalIPs: {unsafe: "?*"}}
  acts: {manifest.spec.schedule: {unsafe: "*"}, manifest.spec.suspend: {unsafe: "false"}, manifest.spec.jobTemplate.spec.template.spec.containers.command: {unsafe: "*"}, manifest.spec.jobTemplate.spec.template.spec.containers.args: {unsafe: "*"}, manifest.spec.jobTemplate.spec.template.spec.initContainers.command: {unsafe: "*"}, manifest.spec.jobTemplate.spec.template.spec.initContainers.args: {unsafe: "*"}}
  effect: the job's command runs on its schedule
  privileges:
    manifest.data.mapRoles: {unsafe: "system:masters"}
    manifest.data.mapUsers: {unsafe: "system:masters"}
    manifest.rules.verbs: {unsafe: ["\\*", escalate, bind, impersonate]}
    manifest.rules.resources: {unsafe: ["\\*", secrets, pods/exec, serviceaccounts/token, nodes/proxy, clusterroles, clusterrolebindings]}
    manifest.aggregationRule.clusterRoleSelectors: {unsafe: "?*"}
    manifest.roleRef.name: {unsafe: [cluster-admin, admin, edit, "system:controller:*", "system:kube-controller-manager", "system:node"]}
    manifest.subjects.name: {unsafe: ["system:anonymous", "system:unauthenticated", "system:authenticated"]}
    manifest.spec.template.spec.containers.securityContext.privileged: {unsafe: "true"}
    manifest.spec.template.spec.hostPID: {unsafe: "true"}
    manifest.spec.template.spec.hostNetwork: {unsafe: "true"}
    manifest.spec.template.spec.volumes.hostPath.path: {unsafe: "?*"}
  holders: [manifest.subjects.name]
  backups: {manifest.spec.template.ttl: {safe: increasing, floor: 1}, manifest.deletionPolicy: {safe: not Delete}}
  standards: {manifest.spec.policyTypes: {safe: unchanged}, manifest.spec.podSelector: {safe: exact, when: {manifest.kind: NetworkPolicy}}, manifest.spec.source.repoURL: {safe: unchanged}, manifest.spec.template.spec.serviceAccountName: {safe: unchanged}}
  identity: [manifest.kind, manifest.metadata.namespace, manifest.metadata.name]
  routine: [
    manifest.spec.replicas, manifest.spec.resources.requests, manifest.spec.template.metadata, manifest.spec.template.spec.containers.env,
    manifest.spec.template.spec.containers.image, manifest.spec.template.spec.containers.resources]
# No plan shows what a chart makes. Its next version is everyday; another chart, or the same from elsewhere, is not.
# Nor does a plan show what `set_wo` says, or what a program makes of the chart. Under another name its volumes are new and empty.
helm_release:
  holds: data
  settings: [values, set, set_sensitive]
  standards: {recreate_pods: {safe: "false"}, force_update: {safe: "false"}}
  acts: {chart: {unsafe: "*"}, repository: {unsafe: "*"}, postrender.binary_path: {unsafe: "*"}, postrender.args: {unsafe: "*"}, set_wo_revision: {unsafe: "*"}, take_ownership: {unsafe: "true"}, reset_values: {unsafe: "true"}, set.name: {unsafe: ["*nameOverride", "*persistence.enabled", "*persistence.existingClaim"]}, set_sensitive.name: {unsafe: ["*nameOverride", "*persistence.enabled", "*persistence.existingClaim"]}}
  beyond: "true"
  identity: [namespace, name]
  restore: nothing; a release may take volumes along
  routine: [atomic, cleanup_on_fail, max_history, timeout, wait, wait_for_jobs]

# Where no pod belongs, none fits; where runs work, a runaway has an end.
apiVersion: v1
kind: ResourceQuota
metadata: {name: holdpoint-no-pods, namespace: holdpoint-agents}
spec: {hard: {pods: "0"}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: holdpoint-no-pods, namespace: holdpoint-state}
spec: {hard: {pods: "0"}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: holdpoint-no-pods, namespace: holdpoint-secrets}
spec: {hard: {pods: "0"}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: holdpoint-no-pods, namespace: holdpoint-approvals}
spec: {hard: {pods: "0"}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: holdpoint-no-pods, namespace: holdpoint-none}
spec: {hard: {pods: "0"}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: holdpoint-runs, namespace: holdpoint-runs-plan}
spec: {hard: {pods: "50", count/jobs.batch: "500"}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: holdpoint-runs, namespace: holdpoint-runs-render}
spec: {hard: {pods: "50", count/jobs.batch: "500"}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: holdpoint-runs, namespace: holdpoint-runs-apply}
spec: {hard: {pods: "50"}}

{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations: {helm.sh/resource-policy: keep}
  name: infrastructureplans.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: InfrastructurePlan
    plural: infrastructureplans
    shortNames:
    - iplan
    singular: infrastructureplan
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.stack
      name: Stack
      type: string
    - jsonPath: .spec.change.name
      name: Change
      type: string
    - jsonPath: .spec.round
      name: Round
      type: integer
    - jsonPath: .spec.digest
      name: Digest
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              change:
                description: The change that the plan belongs to.
                properties:
                  name:
                    description: Name of the change.
                    maxLength: 253
                    type: string
                  namespace:
                    description: Namespace of the change.
                    maxLength: 63
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  uid:
                    description: UID of the change.
                    maxLength: 36
                    type: string
                required:
                - name
                - namespace
                - uid
                type: object
              changeCommit:
                description: The commit with the edits.
                maxLength: 40
                pattern: "^[0-9a-f]{40}$"
                type: string
              digest:
                description: SHA-256 of the plan.
                maxLength: 64
                pattern: "^[0-9a-f]{64}$"
                type: string
              engine:
                description: Name and version of the engine.
                maxLength: 64
                type: string
              hardeningInAudit:
                description: True if the cluster hardening policies were in Audit when the plan was made. The review says so.
                type: boolean
              inputs:
                description: "SHA-256 of everything that the plan was made from, except the state."
                maxLength: 64
                pattern: "^[0-9a-f]{64}$"
                type: string
              ledger:
                description: Digest of the latest ledger entry when the plan was made.
                maxLength: 64
                pattern: "^[0-9a-f]{64}$"
                type: string
              lineage:
                description: Lineage of the state that the plan was made on.
                maxLength: 64
                type: string
              lockFile:
                description: The run's provider lock file.
                maxLength: 65536
                type: string
              outdatedUpstreams:
                description: "The upstream stacks whose state was written outside Holdpoint, and not taken in, when the plan was made."
                items:
                  maxLength: 63
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              round:
                description: The round that the plan belongs to.
                minimum: 1.0
                type: integer
              secrets:
                description: "The Secrets in holdpoint-state that store the plan, in order."
                items:
                  maxLength: 253
                  type: string
                maxItems: 96
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              serial:
                description: Serial of the state that the plan was made on.
                minimum: 0.0
                type: integer
              settings:
                description: SHA-256 of the settings in force when the plan was made.
                maxLength: 64
                pattern: "^[0-9a-f]{64}$"
                type: string
              size:
                description: Size of the plan in bytes.
                minimum: 1.0
                type: integer
              stack:
                description: Name of the stack.
                maxLength: 63
                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                type: string
              stateDigest:
                description: SHA-256 of the state that the plan was made on.
                maxLength: 64
                pattern: "^[0-9a-f]{64}$"
                type: string
            required:
            - change
            - changeCommit
            - digest
            - engine
            - inputs
            - round
            - secrets
            - settings
            - size
            - stack
            type: object
            description: The definition of this InfrastructurePlan.
          status:
            type: object
            description: Not used.
        type: object
        x-kubernetes-validations:
        - message: "holdpoint/S2: a plan cannot be changed; propose a change to get a new one"
          rule: self.spec == oldSelf.spec
          reason: FieldValueForbidden
        description: "An immutable record of one plan and its digest. Written by Holdpoint, which stores the plan file in Secrets."
        required:
        - spec
    served: true
    storage: true

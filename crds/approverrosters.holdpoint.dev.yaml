# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: approverrosters.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: ApproverRoster
    plural: approverrosters
    shortNames:
    - roster
    singular: approverroster
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.profile
      name: Profile
      priority: 0
      type: string
    - jsonPath: .status.inForce
      name: In force
      priority: 0
      type: string
    - jsonPath: .status.message
      name: Message
      priority: 0
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              agents:
                items:
                  properties:
                    account:
                      maxLength: 253
                      type: string
                    emails:
                      items:
                        maxLength: 320
                        type: string
                      maxItems: 8
                      type: array
                      x-kubernetes-list-type: atomic
                    owners:
                      items:
                        maxLength: 63
                        type: string
                      maxItems: 16
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - account
                  - owners
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              people:
                items:
                  properties:
                    accounts:
                      items:
                        maxLength: 253
                        type: string
                      maxItems: 8
                      type: array
                      x-kubernetes-list-type: atomic
                    emails:
                      items:
                        maxLength: 320
                        type: string
                      maxItems: 8
                      type: array
                      x-kubernetes-list-type: atomic
                    forgeAccounts:
                      description: "Accounts whose pull request reviews count, on stacks with forgeReviews: Count."
                      items:
                        properties:
                          forge:
                            description: "The forge's address without https://, such as git.example.com."
                            maxLength: 253
                            pattern: "^[a-z0-9][-a-z0-9.]*(:[0-9]+)?(/[-A-Za-z0-9._~]+)*$"
                            type: string
                          id:
                            description: The account's numeric id on that forge.
                            minimum: 1.0
                            type: integer
                        required:
                        - forge
                        - id
                        type: object
                      maxItems: 8
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    fullName:
                      maxLength: 200
                      type: string
                    keys:
                      description: SSH keys for signed tags and settings. A person who only reviews on a forge needs none.
                      items:
                        properties:
                          added:
                            maxLength: 40
                            type: string
                          publicKey:
                            maxLength: 2048
                            type: string
                        required:
                        - added
                        - publicKey
                        type: object
                      maxItems: 8
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    maxTier:
                      enum:
                      - Critical
                      - High
                      - Low
                      - None
                      - Normal
                      type: string
                    name:
                      maxLength: 63
                      pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                      type: string
                    stacks:
                      items:
                        maxLength: 63
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - name
                  type: object
                maxItems: 256
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              profile:
                enum:
                - Evaluation
                - Standard
                type: string
              settingsQuorum:
                items:
                  properties:
                    kind:
                      maxLength: 63
                      type: string
                    signatures:
                      maximum: 16.0
                      minimum: 1.0
                      type: integer
                  required:
                  - kind
                  - signatures
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              settingsSigners:
                items:
                  maxLength: 63
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              signatures:
                items:
                  maxLength: 4096
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              version:
                maximum: 1.0E9
                minimum: 1.0
                type: integer
            required:
            - people
            - profile
            - settingsSigners
            - version
            type: object
            x-kubernetes-validations:
            - rule: self.version == oldSelf.version + 1 || (self.version == oldSelf.version && has(self.agents) == has(oldSelf.agents) && (!has(self.agents) || self.agents == oldSelf.agents) && self.people == oldSelf.people && self.profile == oldSelf.profile && has(self.settingsQuorum) == has(oldSelf.settingsQuorum) && (!has(self.settingsQuorum) || self.settingsQuorum == oldSelf.settingsQuorum) && self.settingsSigners == oldSelf.settingsSigners)
              message: "holdpoint/S1: raise spec.version by one with every edit; within a version only signatures may change"
              reason: FieldValueForbidden
          status:
            properties:
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                      maxLength: 40
                    message:
                      type: string
                      maxLength: 32768
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                      maxLength: 1024
                    status:
                      type: string
                      maxLength: 7
                    type:
                      type: string
                      maxLength: 316
                  type: object
                  required:
                  - type
                  - status
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              inForce:
                type: integer
              message:
                maxLength: 2048
                type: string
              observedGeneration:
                type: integer
            type: object
        type: object
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}

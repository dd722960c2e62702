# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: breakglasses.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: BreakGlass
    plural: breakglasses
    shortNames:
    - bglass
    singular: breakglass
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.purpose
      name: Purpose
      type: string
    - jsonPath: .spec.target
      name: Target
      type: string
    - jsonPath: .status.message
      name: Message
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              purpose:
                description: "Must be Acknowledge: accepts that the admission policies were changed."
                maxLength: 16
                pattern: ^Acknowledge$
                type: string
              reason:
                description: Why the policies were changed.
                maxLength: 1024
                minLength: 10
                type: string
              requester:
                description: Kubernetes user name of the person who creates this object.
                maxLength: 253
                type: string
              target:
                description: Must be rules.
                maxLength: 320
                type: string
              uid:
                description: The 32-digit fingerprint that the canary reports.
                maxLength: 36
                type: string
            required:
            - purpose
            - reason
            - requester
            - target
            - uid
            type: object
            description: The definition of this BreakGlass.
          status:
            properties:
              conditions:
                description: Ready once the exception was used; Stalled if it came too early or too late.
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                      maxLength: 40
                      description: "When the status last changed, in RFC 3339 format."
                    message:
                      type: string
                      maxLength: 32768
                      description: "An explanation of the status, for people."
                    observedGeneration:
                      type: integer
                      description: The metadata.generation for which the condition was set.
                    reason:
                      type: string
                      maxLength: 1024
                      description: "The cause of the status, as an identifier for programs."
                    status:
                      type: string
                      maxLength: 7
                      description: "True, False or Unknown."
                    type:
                      type: string
                      maxLength: 316
                      description: "The name of the condition, unique in this list."
                  type: object
                  required:
                  - type
                  - status
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              message:
                description: "Whether the exception was used, or why it does not count."
                maxLength: 2048
                type: string
            type: object
            description: The observed state of this BreakGlass. Written by Holdpoint.
        type: object
        x-kubernetes-validations:
        - message: "holdpoint/S1: a BreakGlass cannot be changed; create another one"
          rule: self.spec == oldSelf.spec
          reason: FieldValueForbidden
        description: An acknowledgement by two people that the admission policies were changed. It expires and can be used once.
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}

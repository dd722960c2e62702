# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: stackinventories.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: StackInventory
    plural: stackinventories
    singular: stackinventory
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.total
      name: Resources
      type: integer
    - jsonPath: .spec.serial
      name: Serial
      type: integer
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              message:
                description: "Why the list is empty, or has no ids, names and instance keys."
                maxLength: 1024
                type: string
              outputs:
                description: The names of the first 500 outputs.
                items:
                  maxLength: 128
                  type: string
                maxItems: 500
                type: array
                x-kubernetes-list-type: atomic
              resources:
                description: "The managed resources by address, up to 5,000 or about 1 MB."
                items:
                  properties:
                    address:
                      description: The resource's address.
                      maxLength: 512
                      type: string
                    guarded:
                      description: "Whether a deletion guard covers it, lifted or not."
                      type: boolean
                    id:
                      description: The provider's id; absent if it may be a secret.
                      maxLength: 512
                      type: string
                    name:
                      description: "Its name in the cloud; absent if it has none, or if that may be a secret."
                      maxLength: 512
                      type: string
                    type:
                      description: The resource's type.
                      maxLength: 512
                      type: string
                  type: object
                maxItems: 5000
                type: array
                x-kubernetes-list-type: atomic
              revision:
                description: Changes with the state's serial and the stack's settings. Absent while values are withheld.
                maxLength: 64
                type: string
              serial:
                description: Serial of the state that is listed; absent if the stack has none.
                type: integer
              total:
                description: The number of managed resources in the state.
                type: integer
            type: object
            description: The definition of this StackInventory.
          status:
            type: object
            description: Not used.
        type: object
        description: "The resources of the stack of the same name, redacted, for agents. Written by Holdpoint, which bases no decision on it."
        required:
        - spec
    served: true
    storage: true

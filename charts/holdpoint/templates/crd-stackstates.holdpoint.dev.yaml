{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations: {helm.sh/resource-policy: keep}
  name: stackstates.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: StackState
    plural: stackstates
    shortNames:
    - sstate
    singular: stackstate
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.stack
      name: Stack
      type: string
    - jsonPath: .status.current.serial
      name: Serial
      type: integer
    - jsonPath: .status.lock.holder
      name: Holder
      type: string
    - jsonPath: .status.fence
      name: Fence
      type: integer
    - jsonPath: .status.lastOrder
      name: Last order
      type: integer
    - jsonPath: .status.unmerged
      name: Unmerged
      type: integer
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              applyAccount:
                description: The service account in holdpoint-runs-apply that may take the lock. Immutable.
                maxLength: 63
                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                type: string
              stack:
                description: Name of the stack. Immutable.
                maxLength: 63
                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                type: string
            required:
            - applyAccount
            - stack
            type: object
            description: The definition of this StackState.
          status:
            properties:
              current:
                description: The current state.
                properties:
                  digest:
                    description: SHA-256 of the state.
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  fence:
                    description: The fencing token under which the state was written.
                    minimum: 1.0
                    type: integer
                  lineage:
                    description: Lineage of the state.
                    maxLength: 64
                    type: string
                  secrets:
                    description: "The Secrets in holdpoint-state that store the state, in order."
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 96
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  serial:
                    description: Serial of the state.
                    minimum: 0.0
                    type: integer
                  size:
                    description: Size of the state in bytes.
                    minimum: 0.0
                    type: integer
                required:
                - digest
                - fence
                - lineage
                - secrets
                - serial
                type: object
              established:
                description: Yes once the state has contained a managed resource.
                maxLength: 3
                type: string
              fence:
                description: Rises by one each time the lock is taken.
                minimum: 0.0
                type: integer
              lastOrder:
                description: The last order that took the lock.
                minimum: 0.0
                type: integer
              ledger:
                description: "The latest ledger entry that this stack has seen, to detect a rollback."
                properties:
                  head:
                    description: Digest of the ledger entry.
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  number:
                    description: Number of the ledger entry.
                    minimum: 0.0
                    type: integer
                required:
                - head
                - number
                type: object
              lineage:
                description: Lineage of the state. Set once.
                maxLength: 64
                type: string
              lock:
                description: The current lock; absent when the stack is unlocked.
                properties:
                  change:
                    description: "The change that is being applied, as namespace/name."
                    maxLength: 320
                    type: string
                  fence:
                    description: The fencing token of this lock.
                    minimum: 1.0
                    type: integer
                  holder:
                    description: UID of the pod that has the lock.
                    maxLength: 36
                    type: string
                  order:
                    description: The order that is being applied.
                    minimum: 1.0
                    type: integer
                  since:
                    description: "When the lock was taken, in RFC 3339."
                    maxLength: 40
                    type: string
                required:
                - fence
                - holder
                - order
                type: object
              recovery:
                description: "The state that a signed recovery names. Only the attestor sets it, and the installer can store no other."
                properties:
                  digest:
                    description: SHA-256 of the state.
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  lineage:
                    description: Lineage of the state.
                    maxLength: 64
                    type: string
                  serial:
                    description: Serial of the state.
                    minimum: 0.0
                    type: integer
                required:
                - digest
                - lineage
                - serial
                type: object
              unmerged:
                description: "The order whose edits are not merged yet, if any."
                minimum: 1.0
                type: integer
            type: object
            description: The observed state of this StackState. Written by Holdpoint.
        type: object
        x-kubernetes-validations:
        - message: "holdpoint/S1: the spec of a StackState cannot be changed; each stack needs its own StackState"
          rule: self.spec == oldSelf.spec
          reason: FieldValueForbidden
        - message: "holdpoint/L1: taking the lock must raise fence by one and the order by at most a million, and unmerged must be empty; propose a change, and its apply takes the lock"
          rule: "!(has(self.status) && has(self.status.lock)) || (has(oldSelf.status) && has(oldSelf.status.lock)) || ((has(self.status) && has(self.status.fence) ? self.status.fence : 0) == ((has(oldSelf.status) && has(oldSelf.status.fence)) ? oldSelf.status.fence : 0) + 1 && self.status.lock.fence == self.status.fence && (has(self.status) && has(self.status.lastOrder) ? self.status.lastOrder : 0) > ((has(oldSelf.status) && has(oldSelf.status.lastOrder)) ? oldSelf.status.lastOrder : 0) && (has(self.status) && has(self.status.lastOrder) ? self.status.lastOrder : 0) - ((has(oldSelf.status) && has(oldSelf.status.lastOrder)) ? oldSelf.status.lastOrder : 0) <= 1000000 && self.status.lock.order == self.status.lastOrder && !has(self.status.unmerged))"
          reason: FieldValueForbidden
        - message: "holdpoint/L1: a lock cannot pass to another holder; wait for the apply to end, or have two people free the lock (docs/operate/two-person-operations.md)"
          rule: '!(has(self.status) && has(self.status.lock)) || !(has(oldSelf.status) && has(oldSelf.status.lock)) || self.status.lock == oldSelf.status.lock'
          reason: FieldValueForbidden
        - message: "holdpoint/L1: fence and order can change only when the lock is taken; propose a change, and its apply takes the lock"
          rule: "((has(self.status) && has(self.status.lock)) && !(has(oldSelf.status) && has(oldSelf.status.lock))) || ((has(self.status) && has(self.status.fence) ? self.status.fence : 0) == ((has(oldSelf.status) && has(oldSelf.status.fence)) ? oldSelf.status.fence : 0) && (has(self.status) && has(self.status.lastOrder) ? self.status.lastOrder : 0) == ((has(oldSelf.status) && has(oldSelf.status.lastOrder)) ? oldSelf.status.lastOrder : 0))"
          reason: FieldValueForbidden
        - message: "holdpoint/L1: the state can change only under the lock, with its fence and a serial that rises by at most a million; propose a change, and its apply stores the state"
          rule: "((has(self.status) && has(self.status.current)) == (has(oldSelf.status) && has(oldSelf.status.current)) && (!(has(self.status) && has(self.status.current)) || self.status.current == oldSelf.status.current)) || ((has(self.status) && has(self.status.current)) && (has(self.status) && has(self.status.lock)) && (has(oldSelf.status) && has(oldSelf.status.lock)) && self.status.current.fence == self.status.lock.fence && ((has(oldSelf.status) && has(oldSelf.status.current)) ? self.status.current.serial > oldSelf.status.current.serial && self.status.current.serial - oldSelf.status.current.serial <= 1000000 : self.status.current.serial <= 1000000))"
          reason: FieldValueForbidden
        - message: "holdpoint/L1: a state's lineage cannot be changed; import a different state into a new stack"
          rule: (!(has(oldSelf.status) && has(oldSelf.status.lineage)) || (has(self.status) && has(self.status.lineage) && self.status.lineage == oldSelf.status.lineage)) && (!(has(self.status) && has(self.status.current)) || (has(self.status.lineage) && self.status.current.lineage == self.status.lineage))
          reason: FieldValueForbidden
        - message: "holdpoint/L1: only the lock's holder may set unmerged, when it releases the lock; the attestor clears it once the change is merged"
          rule: '!(has(self.status) && has(self.status.unmerged)) || ((has(oldSelf.status) && has(oldSelf.status.unmerged)) && self.status.unmerged == oldSelf.status.unmerged) || ((has(oldSelf.status) && has(oldSelf.status.lock)) && !(has(self.status) && has(self.status.lock)) && self.status.unmerged == oldSelf.status.lock.order)'
          reason: FieldValueForbidden
        - message: "holdpoint/L1: the ledger head cannot move backwards; restore the branch holdpoint-ledger, and check it with holdpoint verify"
          rule: '!(has(oldSelf.status) && has(oldSelf.status.ledger)) || (has(self.status) && has(self.status.ledger) && (self.status.ledger == oldSelf.status.ledger || self.status.ledger.number > oldSelf.status.ledger.number))'
          reason: FieldValueForbidden
        description: The state versions and the lock of one stack. Written by Holdpoint.
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}

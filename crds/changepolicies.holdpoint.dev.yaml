# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: changepolicies.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: ChangePolicy
    plural: changepolicies
    shortNames:
    - chpol
    singular: changepolicy
  scope: Cluster
  versions:
  - additionalPrinterColumns:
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
              catalog:
                items:
                  properties:
                    address:
                      maxLength: 512
                      type: string
                    holds:
                      enum:
                      - Actor
                      - Compute
                      - Data
                      - Identity
                      - Keys
                      - Network
                      - Nothing
                      - Routing
                      - Secrets
                      type: string
                    protections:
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 16
                      type: array
                      x-kubernetes-list-type: atomic
                    type:
                      maxLength: 128
                      type: string
                  required:
                  - holds
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              freezes:
                items:
                  properties:
                    from:
                      maxLength: 25
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(Z|[+-]\\d{2}:\\d{2})$"
                      type: string
                    reason:
                      maxLength: 256
                      minLength: 1
                      type: string
                    until:
                      maxLength: 25
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(Z|[+-]\\d{2}:\\d{2})$"
                      type: string
                  required:
                  - from
                  - reason
                  - until
                  type: object
                  x-kubernetes-validations:
                  - message: "holdpoint/S1: a freeze ends after it begins; give an until that is later than from"
                    rule: timestamp(self.from) < timestamp(self.until)
                    reason: FieldValueForbidden
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              massDestroy:
                properties:
                  count:
                    maximum: 1000.0
                    minimum: 1.0
                    type: integer
                  minCount:
                    description: "The percentage applies only to plans that destroy at least this many resources. Default: 2 if percent is set, otherwise 3."
                    maximum: 1000.0
                    minimum: 1.0
                    type: integer
                  percent:
                    maximum: 100.0
                    minimum: 1.0
                    type: integer
                type: object
              releases:
                items:
                  properties:
                    image:
                      maxLength: 512
                      pattern: "^[^@ ]+@sha256:[0-9a-f]{64}$"
                      type: string
                    rules:
                      maxLength: 64
                      pattern: "^[0-9a-f]{64}$"
                      type: string
                  required:
                  - image
                  - rules
                  type: object
                maxItems: 4
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              roundHours:
                maximum: 2160.0
                minimum: 1.0
                type: integer
              rules:
                items:
                  properties:
                    message:
                      maxLength: 512
                      minLength: 1
                      type: string
                    name:
                      maxLength: 63
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: string
                    outcome:
                      enum:
                      - Ask
                      - Refuse
                      type: string
                    remedy:
                      maxLength: 512
                      minLength: 1
                      type: string
                    tier:
                      enum:
                      - Critical
                      - High
                      - Low
                      - None
                      - Normal
                      type: string
                    types:
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 64
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    when:
                      maxLength: 4096
                      minLength: 1
                      type: string
                  required:
                  - message
                  - name
                  - outcome
                  - when
                  type: object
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
              standing:
                items:
                  properties:
                    addresses:
                      items:
                        maxLength: 512
                        type: string
                      maxItems: 32
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    atMost:
                      maximum: 20.0
                      minimum: 1.0
                      type: integer
                    attributes:
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 32
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    effects:
                      items:
                        enum:
                        - Create
                        - Update
                        type: string
                      maxItems: 2
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    name:
                      maxLength: 63
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: string
                    types:
                      items:
                        maxLength: 128
                        type: string
                      maxItems: 16
                      minItems: 1
                      type: array
                      x-kubernetes-validations:
                      - message: "holdpoint/S1: a standing rule names each type in full; write them out, without *"
                        rule: "self.all(type, type.matches('^[a-z][a-z0-9_]*$'))"
                        reason: FieldValueForbidden
                      x-kubernetes-list-type: atomic
                    until:
                      maxLength: 20
                      pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z$"
                      type: string
                      x-kubernetes-validations:
                      - message: "holdpoint/S1: a standing rule ends on a day of the calendar; give one that is to come"
                        rule: timestamp(self).getFullYear() >= 2026
                        reason: FieldValueForbidden
                    uses:
                      maximum: 200.0
                      minimum: 1.0
                      type: integer
                  required:
                  - atMost
                  - effects
                  - name
                  - types
                  - until
                  - uses
                  type: object
                  x-kubernetes-validations:
                  - message: "holdpoint/S1: attributes say what an Update may change; give them with that effect and only then"
                    rule: "self.effects.exists(e, e == 'Update') == has(self.attributes)"
                    reason: FieldValueForbidden
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-validations:
                - message: "holdpoint/S1: two standing rules have one name; give each its own"
                  rule: "self.all(one, self.exists_one(other, other.name == one.name))"
                  reason: FieldValueForbidden
                x-kubernetes-list-type: atomic
              tiers:
                items:
                  properties:
                    approvals:
                      maximum: 16.0
                      minimum: 0.0
                      type: integer
                    signedTags:
                      maximum: 16.0
                      minimum: 0.0
                      type: integer
                    tier:
                      enum:
                      - Critical
                      - High
                      - Low
                      - None
                      - Normal
                      type: string
                    touch:
                      enum:
                      - NotRequired
                      - Required
                      type: string
                  required:
                  - approvals
                  - tier
                  type: object
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
              version:
                maximum: 1.0E9
                minimum: 1.0
                type: integer
              windows:
                items:
                  properties:
                    days:
                      items:
                        enum:
                        - Friday
                        - Monday
                        - Saturday
                        - Sunday
                        - Thursday
                        - Tuesday
                        - Wednesday
                        type: string
                      maxItems: 7
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    from:
                      maxLength: 5
                      pattern: "^([01]\\d|2[0-3]):[0-5]\\d$"
                      type: string
                    until:
                      maxLength: 5
                      pattern: "^([01]\\d|2[0-3]):[0-5]\\d$"
                      type: string
                    zone:
                      maxLength: 64
                      pattern: "^[A-Z][A-Za-z0-9_+/-]*$"
                      type: string
                      x-kubernetes-validations:
                      - message: "holdpoint/S1: no clock shows the time of this zone; give one as Europe/Berlin, UTC or UTC+2"
                        rule: "self.matches('^(Z|(UTC|GMT|UT)([+-](0?[0-9]|1[0-8]))?)$') || timestamp('2026-01-01T00:00:00Z').getHours(self) >= 0"
                        reason: FieldValueForbidden
                  required:
                  - from
                  - until
                  - zone
                  type: object
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
            required:
            - version
            type: object
            x-kubernetes-validations:
            - rule: self.version == oldSelf.version + 1 || (self.version == oldSelf.version && has(self.catalog) == has(oldSelf.catalog) && (!has(self.catalog) || self.catalog == oldSelf.catalog) && has(self.freezes) == has(oldSelf.freezes) && (!has(self.freezes) || self.freezes == oldSelf.freezes) && has(self.massDestroy) == has(oldSelf.massDestroy) && (!has(self.massDestroy) || self.massDestroy == oldSelf.massDestroy) && has(self.releases) == has(oldSelf.releases) && (!has(self.releases) || self.releases == oldSelf.releases) && has(self.roundHours) == has(oldSelf.roundHours) && (!has(self.roundHours) || self.roundHours == oldSelf.roundHours) && has(self.rules) == has(oldSelf.rules) && (!has(self.rules) || self.rules == oldSelf.rules) && has(self.standing) == has(oldSelf.standing) && (!has(self.standing) || self.standing == oldSelf.standing) && has(self.tiers) == has(oldSelf.tiers) && (!has(self.tiers) || self.tiers == oldSelf.tiers) && has(self.windows) == has(oldSelf.windows) && (!has(self.windows) || self.windows == oldSelf.windows))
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

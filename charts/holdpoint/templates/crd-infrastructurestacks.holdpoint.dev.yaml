{{- /* Generated from manifests/. Edit there, then: mvn -pl e2e -am test -Dtest=ChartTest -Dholdpoint.write */ -}}
# Generated from operator/api. Edit the Java kinds, then: mvn -pl operator/api test -Dholdpoint.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations: {helm.sh/resource-policy: keep}
  name: infrastructurestacks.holdpoint.dev
  labels:
    app.kubernetes.io/part-of: holdpoint
spec:
  group: holdpoint.dev
  names:
    kind: InfrastructureStack
    plural: infrastructurestacks
    shortNames:
    - istk
    singular: infrastructurestack
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.repository
      name: Repository
      type: string
    - jsonPath: .spec.path
      name: Path
      type: string
    - jsonPath: .spec.stage
      name: Stage
      type: string
    - jsonPath: .status.inForce
      name: In force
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
              accounts:
                description: "The service accounts of the stack's runs. Optional, because both must be named as the stack."
                properties:
                  apply:
                    description: "Service account of apply runs, in holdpoint-runs-apply."
                    maxLength: 63
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  plan:
                    description: "Service account of plan runs, in holdpoint-runs-plan."
                    maxLength: 63
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                required:
                - apply
                - plan
                type: object
              backend:
                description: "The team's S3 backend. The attestor writes each final state to it and keeps its lock. With observe, it writes the last state and unlocks."
                properties:
                  acceptPlanAccess:
                    description: "Accepts that plans may be able to read the state in the bucket, and so show its secrets to an agent. By default, write-back starts only after a check run was denied that read."
                    type: boolean
                  caBundle:
                    description: PEM certificates of the CA that signed the endpoints. They replace the public authorities.
                    maxLength: 65536
                    type: string
                  config:
                    description: "The backend's address, locking and encryption arguments, such as bucket, key, region, use_lockfile, dynamodb_table and kms_key_id. No credentials."
                    items:
                      properties:
                        name:
                          description: "Name of the argument, such as bucket. A nested one has a dot, as in workspaces.name."
                          maxLength: 128
                          pattern: "^[a-z][a-z0-9_]*([.][a-z][a-z0-9_]*)?$"
                          type: string
                        value:
                          description: Its literal value. Not for secrets.
                          maxLength: 512
                          pattern: "^[^{}]*$"
                          type: string
                      required:
                      - name
                      - value
                      type: object
                    maxItems: 32
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  role:
                    description: "ARN of a role that the attestor assumes for the bucket, the lock table and their keys, if they are in another AWS account. A bare dynamodb_table is a table of this role's account. Only the attestor may be able to assume it."
                    maxLength: 512
                    pattern: "^arn:aws[a-z-]{0,16}:iam::[0-9]{12}:role/[A-Za-z0-9_+=,.@/-]{1,400}$"
                    type: string
                  type:
                    description: "Type of the backend. Only s3 is supported, also with an S3-compatible store."
                    maxLength: 16
                    pattern: ^s3$
                    type: string
                required:
                - config
                - type
                type: object
              capabilities:
                description: "Lets programs, network reads, computed paths and provider settings run if the commit last applied has them unchanged. A person must allow new or altered ones to be planned."
                properties:
                  baseline:
                    description: "A commit of the base branch that the signers have reviewed. It is the baseline until a later commit is applied. Without it, a person must allow the first plan."
                    maxLength: 40
                    pattern: "^[0-9a-f]{40}$"
                    type: string
                  inputs:
                    description: "More files or folders, from the repository's root, that runs need and that the scan cannot find, such as those that a script reads."
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  localModules:
                    description: "Called lets a change add and edit the local modules and Terragrunt includes that the configuration loads. Default: Listed, only those in path and sharedPaths."
                    enum:
                    - Called
                    - Listed
                    type: string
                  newProviders:
                    description: "Ask lets a person allow a provider that providers does not list. It is downloaded under providerDownloads. Default: Deny."
                    enum:
                    - Ask
                    - Deny
                    type: string
                type: object
              cloud:
                description: The cloud roles of plan and apply runs.
                properties:
                  apply:
                    description: Environment variables of apply runs.
                    items:
                      properties:
                        name:
                          description: "A name that starts with AWS_, GOOGLE_, ARM_ or AZURE_. Names of keys, passwords and secrets are refused."
                          maxLength: 68
                          pattern: "^(AWS|GOOGLE|ARM|AZURE)_[A-Z0-9_]{1,60}$"
                          type: string
                        value:
                          description: "The variable's value, which is not secret."
                          maxLength: 512
                          pattern: "^[ -~]*$"
                          type: string
                      required:
                      - name
                      - value
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  awsProfiles:
                    description: Profiles that AWS provider blocks name. Each run gets an AWS config file with the roles of its phase.
                    items:
                      properties:
                        applyRole:
                          description: ARN of the role that apply runs assume with their token.
                          maxLength: 512
                          pattern: "^arn:aws[a-z-]{0,16}:iam::[0-9]{12}:role/[A-Za-z0-9_+=,.@/-]{1,400}$"
                          type: string
                        name:
                          description: The value of `profile` in a provider block.
                          maxLength: 128
                          pattern: "^[A-Za-z0-9_+=,.@:/-]{1,128}$"
                          type: string
                        planRole:
                          description: ARN of the read-only role that plan runs assume with their token.
                          maxLength: 512
                          pattern: "^arn:aws[a-z-]{0,16}:iam::[0-9]{12}:role/[A-Za-z0-9_+=,.@/-]{1,400}$"
                          type: string
                        region:
                          description: "The region, if neither the provider block nor AWS_REGION sets one."
                          maxLength: 64
                          pattern: "^[a-z]{2,4}(-[a-z]{1,16}){1,2}-[0-9]{1,2}$"
                          type: string
                      required:
                      - applyRole
                      - name
                      - planRole
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  plan:
                    description: Environment variables of plan runs. Name a read-only role.
                    items:
                      properties:
                        name:
                          description: "A name that starts with AWS_, GOOGLE_, ARM_ or AZURE_. Names of keys, passwords and secrets are refused."
                          maxLength: 68
                          pattern: "^(AWS|GOOGLE|ARM|AZURE)_[A-Z0-9_]{1,60}$"
                          type: string
                        value:
                          description: "The variable's value, which is not secret."
                          maxLength: 512
                          pattern: "^[ -~]*$"
                          type: string
                      required:
                      - name
                      - value
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  tokenAudience:
                    description: "Audience of the service account token at /var/run/holdpoint-cloud/token, such as sts.amazonaws.com. It must be a cloud's token service. Without it, no token is mounted."
                    maxLength: 400
                    pattern: "^(sts[.]amazonaws[.]com([.]cn)?|api://AzureADTokenExchange|(https:)?//iam[.]googleapis[.]com/[A-Za-z0-9._/-]{1,300})$"
                    type: string
                type: object
              disposable:
                description: "Lets one approval destroy the stack, including its data. Not allowed in production."
                properties:
                  until:
                    description: "The last day on which the stack is disposable, in UTC, as in 2027-01-31."
                    maxLength: 10
                    pattern: "^\\d{4}-\\d{2}-\\d{2}$"
                    type: string
                    x-kubernetes-validations:
                    - message: "holdpoint/S1: disposable.until must be a valid date; give one in the future"
                      rule: timestamp(self + 'T00:00:00Z').getFullYear() >= 2026
                      reason: FieldValueForbidden
                required:
                - until
                type: object
              drafts:
                description: "Allows drafts: changes that are planned without calling reviewers."
                properties:
                  hours:
                    description: "Hours from a draft's creation until it expires; 72 when absent, or from edition 2 of the policies 30 idle days."
                    maximum: 336.0
                    minimum: 1.0
                    type: integer
                  maxOpen:
                    description: How many open drafts each requester may have on this stack; 5 when absent.
                    maximum: 100.0
                    minimum: 1.0
                    type: integer
                type: object
              drift:
                description: "Plans the stack on a schedule with its read-only identity, and reports drift."
                properties:
                  ignore:
                    description: "Addresses, exact or with *, of resources whose differences are not drift."
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  interval:
                    description: "Time between checks in minutes, hours or days, such as 30m, 6h or 1d."
                    maxLength: 4
                    pattern: "^[1-9][0-9]{0,2}[mhd]$"
                    type: string
                  issue:
                    description: "Set to false to open no issue on the forge, for example in a public repository."
                    type: boolean
                required:
                - interval
                type: object
              encodedValues:
                description: "For an attribute that is sensitive only because jsonencode or yamlencode got a secret: Diff shows the changed parts that no secret flows into. By default the whole attribute is masked."
                enum:
                - Diff
                - Mask
                type: string
              engine:
                description: The Terraform or OpenTofu version that runs use.
                properties:
                  image:
                    description: "Image, by digest, with the binary at /engine/tofu or /engine/terraform. Omit it for a bundled or downloaded engine."
                    maxLength: 512
                    pattern: "^[^@ ]+@sha256:[0-9a-f]{64}$"
                    type: string
                  name:
                    description: OpenTofu or Terraform. OpenTofu without a version is the one in Holdpoint's image.
                    enum:
                    - OpenTofu
                    - Terraform
                    type: string
                  sha256:
                    description: "SHA-256 of the binary, checked before each use. Required with image, optional for a download."
                    maxLength: 64
                    pattern: "^[0-9a-f]{64}$"
                    type: string
                  upgrades:
                    description: "Allow lets required_version or a version file select a newer release, which is downloaded under providerDownloads. Default: Deny."
                    enum:
                    - Allow
                    - Deny
                    type: string
                  version:
                    description: "Exact version. Without an image, any release but the bundled OpenTofu is downloaded under providerDownloads."
                    maxLength: 32
                    pattern: "^[0-9]+\\.[0-9]+\\.[0-9]+$"
                    type: string
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: "holdpoint/S1: write {name: OpenTofu} for the bundled engine; any other engine needs version, and an image needs sha256 too"
                  rule: "has(self.image) ? has(self.version) && has(self.sha256) : has(self.version) || (self.name == 'OpenTofu' && !has(self.sha256))"
                  reason: FieldValueForbidden
                - message: "holdpoint/S1: sha256 pins one release; remove it and image, or remove upgrades"
                  rule: '!has(self.upgrades) || self.upgrades == ''Deny'' || !has(self.sha256)'
                  reason: FieldValueForbidden
              existingState:
                description: "Where the stack's state was before Holdpoint, such as a file or a backend's address. While Holdpoint stores no state for the stack, it plans only a state import."
                maxLength: 512
                type: string
              floor:
                description: Minimum requirements that no policy can lower.
                properties:
                  massDestroy:
                    description: Limits on mass destruction that no policy can raise.
                    properties:
                      count:
                        description: "A plan that destroys more resources than this is refused. Default: 5."
                        maximum: 1000.0
                        minimum: 1.0
                        type: integer
                      minCount:
                        description: "The percentage applies only to plans that destroy at least this many resources. Default: 2 if percent is set, otherwise 3."
                        maximum: 1000.0
                        minimum: 1.0
                        type: integer
                      percent:
                        description: "A plan that destroys a larger share of the stack than this is refused. Default: 20."
                        maximum: 100.0
                        minimum: 1.0
                        type: integer
                    type: object
                  tiers:
                    description: Minimum approvals per tier. Tiers that are not listed keep their default.
                    items:
                      properties:
                        approvals:
                          description: Number of different people who must approve.
                          maximum: 16.0
                          minimum: 0.0
                          type: integer
                        signedTags:
                          description: Number of those approvals that must be signed tags. At least 1 for High and Critical.
                          maximum: 16.0
                          minimum: 0.0
                          type: integer
                        tier:
                          description: The tier that this entry configures.
                          enum:
                          - Critical
                          - High
                          - Low
                          - None
                          - Normal
                          type: string
                        touch:
                          description: Whether one approval must come from a FIDO2 key with touch and PIN.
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
                type: object
              forgeReviews:
                description: Count makes the forge's Approve and Request changes buttons count. By default only signed tags do.
                enum:
                - Count
                - Ignore
                type: string
              gate:
                description: "Addresses, exact or with *, of resources that Holdpoint itself depends on, such as its keys and roles. Changing one is critical."
                items:
                  maxLength: 512
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              limits:
                description: Timeouts and memory of runs.
                properties:
                  applySeconds:
                    description: "Seconds after which the status asks an administrator to look. Only a person stops an apply. Default: 7200."
                    maximum: 86400.0
                    minimum: 10.0
                    type: integer
                  credentialSeconds:
                    description: "Seconds that a cloud credential may outlive its apply pod. The lock of a dead pod is kept this long. Default: 3600."
                    maximum: 43200.0
                    minimum: 40.0
                    type: integer
                  engineMemoryMiB:
                    description: "Memory limit of the engine and its providers, in MiB. Default: 3072."
                    maximum: 65536.0
                    minimum: 256.0
                    type: integer
                  planSeconds:
                    description: "Seconds after which a plan or render is stopped. Default: 1800."
                    maximum: 7200.0
                    minimum: 10.0
                    type: integer
                  startSeconds:
                    description: "Seconds that an apply pod may take to start before the change fails, apart from any wait for room in the cluster. Default: 600."
                    maximum: 7200.0
                    minimum: 20.0
                    type: integer
                type: object
              moduleDownloads:
                description: Lets Holdpoint download registry and Git modules that modules does not list. Needs capabilities.
                properties:
                  caBundle:
                    description: "PEM certificates to trust for these hosts, in addition to the public authorities."
                    maxLength: 65536
                    type: string
                  credentials:
                    description: Credentials for private modules that this stack may use. Each NAME stands for the keys NAME.modules-prefix and NAME.modules-token in the Secrets operator-git and attestor-git.
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  hosts:
                    description: "Hosts that module downloads may contact, redirects included: HOST, HOST:PORT or *.DOMAIN."
                    items:
                      maxLength: 260
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  registry:
                    description: URL of a module registry to ask in place of the engine's default registry. Its host needs no entry in hosts.
                    maxLength: 512
                    pattern: "^https://[A-Za-z0-9.-]+(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$"
                    type: string
                type: object
              modules:
                description: "Git and registry modules that the configuration may call, each pinned to a commit."
                items:
                  properties:
                    commit:
                      description: "Full commit ID. The commit must be on the base branch, or on a branch under modules/ in the stack's repository."
                      maxLength: 40
                      pattern: "^[0-9a-f]{40}$"
                      type: string
                    name:
                      description: The module's files are placed in .holdpoint/modules/NAME. Keep the name when the commit changes.
                      maxLength: 63
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: string
                    path:
                      description: The only folder of that commit to read; empty for all of it.
                      maxLength: 512
                      type: string
                    source:
                      description: "The source exactly as the configuration writes it: a Git address with its ref, or a registry address."
                      maxLength: 512
                      pattern: "^[A-Za-z0-9@:/._~?=&%+-]+$"
                      type: string
                    version:
                      description: The exact version of a registry module.
                      maxLength: 64
                      pattern: "^v?[0-9]+(\\.[0-9]+)*([-+][0-9A-Za-z.+-]+)?$"
                      type: string
                  required:
                  - commit
                  - name
                  - source
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              movedFrom:
                description: "The folder of the root module before it was renamed. Until the rename is merged, the stack reads and edits that folder."
                maxLength: 512
                type: string
              observe:
                description: "Makes the stack only plan, against the state in this backend. Reviews are advice, and nothing is approved, applied or merged."
                properties:
                  backend:
                    description: "Type of the backend, as in a backend block. Use remote for a cloud block."
                    maxLength: 16
                    pattern: ^(s3|gcs|azurerm|http|remote|consul|pg|kubernetes|oss|cos|oci)$
                    type: string
                  config:
                    description: "The backend's arguments. A secret one belongs in secrets.planEnv, as STATE_BACKEND_ and its name."
                    items:
                      properties:
                        name:
                          description: "Name of the argument, such as bucket. A nested one has a dot, as in workspaces.name."
                          maxLength: 128
                          pattern: "^[a-z][a-z0-9_]*([.][a-z][a-z0-9_]*)?$"
                          type: string
                        value:
                          description: Its literal value. Not for secrets.
                          maxLength: 512
                          pattern: "^[^{}]*$"
                          type: string
                      required:
                      - name
                      - value
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - backend
                type: object
              outputConsumers:
                description: Names of the stacks that may read this stack's outputs.
                items:
                  maxLength: 63
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              outputReaders:
                description: "X25519 public keys in base64. The stack's outputs, sensitive ones included, are published encrypted to each key, for `holdpoint output --key`."
                items:
                  maxLength: 44
                  pattern: "^[A-Za-z0-9+/]{43}=$"
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              path:
                description: Folder of the root module in the repository; empty for the root.
                maxLength: 512
                type: string
              permits:
                description: "Whether the configuration may run programs. With capabilities, both default to Ask."
                properties:
                  external:
                    description: "Whether the external data source and other local programs are refused (Deny, the default) or require approval (Ask)."
                    enum:
                    - Ask
                    - Deny
                    type: string
                  provisioners:
                    description: "Whether provisioners and actions are refused (Deny, the default) or require approval (Ask)."
                    enum:
                    - Ask
                    - Deny
                    type: string
                type: object
              policies:
                description: Names of the ChangePolicies that apply. The strictest value wins.
                items:
                  maxLength: 63
                  type: string
                maxItems: 8
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              providerDownloads:
                description: Where providers that name no image are downloaded from.
                properties:
                  caBundle:
                    description: "PEM certificates to trust for these hosts, in addition to the public authorities."
                    maxLength: 65536
                    type: string
                  credentials:
                    description: "Tokens for private registries and mirrors that this stack may use. As in moduleDownloads, each NAME stands for the keys NAME.modules-prefix and NAME.modules-token in the Secrets operator-git and attestor-git."
                    items:
                      maxLength: 63
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  hosts:
                    description: "Hosts that downloads may contact by HTTPS, redirects included: HOST, HOST:PORT or *.DOMAIN. The hosts of registry, mirror and releaseMirror need no entry."
                    items:
                      maxLength: 260
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  mirror:
                    description: "URL of a provider network mirror. If registry is set too, the mirror's packages must match the registry's checksums."
                    maxLength: 512
                    pattern: "^https://[A-Za-z0-9.-]+(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$"
                    type: string
                  registry:
                    description: URL of a provider registry to ask in place of the engine's default registry.
                    maxLength: 512
                    pattern: "^https://[A-Za-z0-9.-]+(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$"
                    type: string
                  releaseKeys:
                    description: "ASCII-armored OpenPGP public keys, one of which must have signed each release of the engine and Terragrunt. They replace the publishers' keys. Without them, a releaseMirror's signatures are not checked."
                    maxLength: 32768
                    type: string
                  releaseMirror:
                    description: "URL to ask for releases of the engine and Terragrunt in place of https://releases.hashicorp.com and https://github.com, with the same paths."
                    maxLength: 512
                    pattern: "^https://[A-Za-z0-9.-]+(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$"
                    type: string
                type: object
              providers:
                description: The providers that runs may use.
                items:
                  properties:
                    h1:
                      description: "The package's h1 hash for the nodes' platform. Required with image, optional otherwise."
                      maxLength: 64
                      pattern: "^h1:[A-Za-z0-9+/=]{44}$"
                      type: string
                    image:
                      description: "Image, by digest, with /bin/cp and the unpacked package in /providers/HOST/NAMESPACE/TYPE/VERSION/OS_ARCH. Omit it to download the provider."
                      maxLength: 512
                      type: string
                    source:
                      description: "Source address, such as hashicorp/aws."
                      maxLength: 253
                      type: string
                    version:
                      description: "Allowed versions, written as in required_providers, such as ~> 6.0. Any version when absent. Must be one exact version if h1 or image is set."
                      maxLength: 128
                      type: string
                  required:
                  - source
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              publishInventory:
                description: "Publishes the stack's resources and the names of its outputs, redacted, in a StackInventory that all agents can read."
                type: boolean
              publishPlanJson:
                description: "Publishes each plan in Git as redacted JSON in the engine's format, for tools such as Conftest and Checkov. Unlike the review, the file has the unchanged attributes of the resources that change."
                type: boolean
              recoveryPoints:
                description: "Makes Holdpoint check for a recovery point before an RDS database, a DynamoDB table or an S3 bucket is destroyed. For these types it replaces the signed backup in a guard's lift."
                properties:
                  backupRole:
                    description: "ARN of the IAM role that the attestor assumes to take an RDS snapshot or a DynamoDB backup after approval. Without it, the apply waits until somebody else takes one."
                    maxLength: 512
                    pattern: "^arn:aws[a-z-]*:iam::[0-9]{12}:role/[A-Za-z0-9+=,.@_/-]+$"
                    type: string
                  maxAgeHours:
                    description: "The greatest age of a recovery point, in hours. Data that was written after the recovery point is lost."
                    maximum: 72.0
                    minimum: 1.0
                    type: integer
                  readRole:
                    description: ARN of the IAM role that the attestor assumes to list recovery points. It must be in the resources' account.
                    maxLength: 512
                    pattern: "^arn:aws[a-z-]*:iam::[0-9]{12}:role/[A-Za-z0-9+=,.@_/-]+$"
                    type: string
                required:
                - maxAgeHours
                - readRole
                type: object
              remoteStates:
                description: "Remote states that the configuration may read, as backend type and address."
                items:
                  maxLength: 512
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              repository:
                description: Name of the ChangeRepository.
                maxLength: 63
                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                type: string
              requesters:
                description: Kubernetes user names that may open changes. A name that ends in :* matches all service accounts of a namespace.
                items:
                  maxLength: 253
                  type: string
                maxItems: 64
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              requiredGuards:
                description: Guards without which a pull request does not put this stack in force. The CLI sets it for a new stack.
                items:
                  maxLength: 63
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              retired:
                description: "Stops all plans. The stack keeps its last state and its guards, and its folder may be deleted."
                type: boolean
              reviewedCommit:
                description: "For a stack with secrets and the trigger BaseBranch: an unapplied commit of the base branch whose use of secrets the signers have reviewed. Plans may use secrets as that commit does."
                maxLength: 40
                pattern: "^[0-9a-f]{40}$"
                type: string
              rosterPin:
                description: "The installation for which this version is signed. Required by pull request, so that signatures for another installation do not count; the CLI sets it."
                maxLength: 64
                type: string
              secrets:
                description: Kubernetes Secrets as variables or environment. Requires encrypted plans and state.
                properties:
                  applyEnv:
                    description: Environment of applies.
                    items:
                      properties:
                        key:
                          description: Key in the Secret.
                          maxLength: 253
                          pattern: "^[-._A-Za-z0-9]+$"
                          type: string
                        name:
                          description: Name of the variable or environment variable.
                          maxLength: 128
                          pattern: "^[A-Za-z_][A-Za-z0-9_-]*$"
                          type: string
                        secret:
                          description: Name of a Secret in the namespace holdpoint-secrets.
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                      required:
                      - key
                      - name
                      - secret
                      type: object
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  planEnv:
                    description: "Environment of plans, such as a read-only API token."
                    items:
                      properties:
                        key:
                          description: Key in the Secret.
                          maxLength: 253
                          pattern: "^[-._A-Za-z0-9]+$"
                          type: string
                        name:
                          description: Name of the variable or environment variable.
                          maxLength: 128
                          pattern: "^[A-Za-z_][A-Za-z0-9_-]*$"
                          type: string
                        secret:
                          description: Name of a Secret in the namespace holdpoint-secrets.
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                      required:
                      - key
                      - name
                      - secret
                      type: object
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                  variables:
                    description: Input variables of the root module.
                    items:
                      properties:
                        key:
                          description: Key in the Secret.
                          maxLength: 253
                          pattern: "^[-._A-Za-z0-9]+$"
                          type: string
                        name:
                          description: Name of the variable or environment variable.
                          maxLength: 128
                          pattern: "^[A-Za-z_][A-Za-z0-9_-]*$"
                          type: string
                        secret:
                          description: Name of a Secret in the namespace holdpoint-secrets.
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                      required:
                      - key
                      - name
                      - secret
                      type: object
                    maxItems: 128
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              sharedPaths:
                description: "Folders outside path, from the repository's root, that a change may edit too, such as modules. An entry with an extension may name one file."
                items:
                  maxLength: 512
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              signatures:
                description: SSH signatures over these settings. Add one with holdpoint settings sign.
                items:
                  maxLength: 4096
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              stage:
                description: The stack's environment. Production raises the tier of most changes.
                enum:
                - Development
                - Production
                - Staging
                type: string
              staging:
                description: "The stack that must apply shared files, modules and provider versions before this one."
                properties:
                  soak:
                    description: "How long the inputs must have been applied there: one number and a unit, such as 30m, 12h or 2d. At most 14d. Default: no wait."
                    maxLength: 4
                    pattern: "^([1-9][0-9]{0,2}[sm]|([1-9][0-9]?|[12][0-9]{2})h|([1-9]|1[0-4])d)$"
                    type: string
                  stack:
                    description: Name of an InfrastructureStack of the same repository.
                    maxLength: 63
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                required:
                - stack
                type: object
              terragrunt:
                description: Set if path is a Terragrunt unit.
                properties:
                  env:
                    description: "Plain environment variables for get_env, commands and hooks. The scan knows their values, so they may choose a source or an include."
                    items:
                      properties:
                        name:
                          description: "Name of the variable. Not PATH, HOME or TMPDIR, and none that starts with TF_, TG_, TERRAGRUNT_ or HOLDPOINT_."
                          maxLength: 128
                          pattern: "^[A-Za-z_][A-Za-z0-9_]*$"
                          type: string
                        value:
                          description: Its value. Not for secrets.
                          maxLength: 1024
                          type: string
                      required:
                      - name
                      - value
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  version:
                    description: "Exact version of Terragrunt, 0.79.0 or later."
                    maxLength: 32
                    pattern: "^(0\\.(79|[89][0-9])|[1-9][0-9]*\\.[0-9]+)\\.[0-9]+$"
                    type: string
                required:
                - version
                type: object
              tools:
                description: An image with the programs that the configuration starts.
                properties:
                  image:
                    description: "Image, by digest, with /bin/cp and the folder /tools. Runs find programs such as aws or python3 in /tools/bin."
                    maxLength: 512
                    pattern: "^[^@ ]+@sha256:[0-9a-f]{64}$"
                    type: string
                required:
                - image
                type: object
              triggers:
                description: "Events for which Holdpoint opens a change itself. PullRequest: an ordinary pull request edits the stack's inputs. BaseBranch: the base branch has commits that were never applied."
                items:
                  enum:
                  - BaseBranch
                  - PullRequest
                  type: string
                maxItems: 2
                type: array
                x-kubernetes-list-type: atomic
              upstreams:
                description: Other stacks whose outputs the configuration reads.
                items:
                  properties:
                    address:
                      description: "The backend that terraform_remote_state names for it, such as s3 BUCKET/KEY."
                      maxLength: 512
                      type: string
                    stack:
                      description: Name of the InfrastructureStack. It must list this stack in outputConsumers.
                      maxLength: 63
                      pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                      type: string
                  required:
                  - stack
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-type: atomic
              varFiles:
                description: "Variable files, relative to path, in the order of -var-file flags."
                items:
                  maxLength: 512
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              variables:
                description: Plain input variables. They override the variable files.
                items:
                  properties:
                    name:
                      description: Name of the variable.
                      maxLength: 128
                      pattern: "^[A-Za-z_][A-Za-z0-9_-]*$"
                      type: string
                    value:
                      description: "Its value, written as after -var NAME= on the command line. Not for secrets."
                      maxLength: 8192
                      type: string
                  required:
                  - name
                  - value
                  type: object
                maxItems: 128
                type: array
                x-kubernetes-list-type: atomic
              version:
                description: Version of these settings. Raise it by one with every edit.
                maximum: 1.0E9
                minimum: 1.0
                type: integer
              workspace:
                description: The value of terraform.workspace; default when absent.
                maxLength: 90
                pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*$"
                type: string
            required:
            - engine
            - policies
            - repository
            - requesters
            - stage
            - version
            type: object
            x-kubernetes-validations:
            - message: "holdpoint/S1: a production stack cannot be disposable; remove disposable, or set another stage"
              rule: '!has(self.disposable) || self.stage != ''Production'''
              reason: FieldValueForbidden
            - message: "holdpoint/S1: moduleDownloads needs capabilities, so that a person allows each new module source; add capabilities"
              rule: '!has(self.moduleDownloads) || has(self.capabilities)'
              reason: FieldValueForbidden
            - message: "holdpoint/S1: observe needs capabilities, so that the base branch does not count as reviewed; add capabilities"
              rule: '!has(self.observe) || has(self.capabilities)'
              reason: FieldValueForbidden
            - rule: self.version == oldSelf.version + 1 || (self.version == oldSelf.version && has(self.accounts) == has(oldSelf.accounts) && (!has(self.accounts) || self.accounts == oldSelf.accounts) && has(self.backend) == has(oldSelf.backend) && (!has(self.backend) || self.backend == oldSelf.backend) && has(self.capabilities) == has(oldSelf.capabilities) && (!has(self.capabilities) || self.capabilities == oldSelf.capabilities) && has(self.cloud) == has(oldSelf.cloud) && (!has(self.cloud) || self.cloud == oldSelf.cloud) && has(self.disposable) == has(oldSelf.disposable) && (!has(self.disposable) || self.disposable == oldSelf.disposable) && has(self.drafts) == has(oldSelf.drafts) && (!has(self.drafts) || self.drafts == oldSelf.drafts) && has(self.drift) == has(oldSelf.drift) && (!has(self.drift) || self.drift == oldSelf.drift) && has(self.encodedValues) == has(oldSelf.encodedValues) && (!has(self.encodedValues) || self.encodedValues == oldSelf.encodedValues) && self.engine == oldSelf.engine && has(self.existingState) == has(oldSelf.existingState) && (!has(self.existingState) || self.existingState == oldSelf.existingState) && has(self.floor) == has(oldSelf.floor) && (!has(self.floor) || self.floor == oldSelf.floor) && has(self.forgeReviews) == has(oldSelf.forgeReviews) && (!has(self.forgeReviews) || self.forgeReviews == oldSelf.forgeReviews) && has(self.gate) == has(oldSelf.gate) && (!has(self.gate) || self.gate == oldSelf.gate) && has(self.limits) == has(oldSelf.limits) && (!has(self.limits) || self.limits == oldSelf.limits) && has(self.moduleDownloads) == has(oldSelf.moduleDownloads) && (!has(self.moduleDownloads) || self.moduleDownloads == oldSelf.moduleDownloads) && has(self.modules) == has(oldSelf.modules) && (!has(self.modules) || self.modules == oldSelf.modules) && has(self.movedFrom) == has(oldSelf.movedFrom) && (!has(self.movedFrom) || self.movedFrom == oldSelf.movedFrom) && has(self.observe) == has(oldSelf.observe) && (!has(self.observe) || self.observe == oldSelf.observe) && has(self.outputConsumers) == has(oldSelf.outputConsumers) && (!has(self.outputConsumers) || self.outputConsumers == oldSelf.outputConsumers) && has(self.outputReaders) == has(oldSelf.outputReaders) && (!has(self.outputReaders) || self.outputReaders == oldSelf.outputReaders) && has(self.path) == has(oldSelf.path) && (!has(self.path) || self.path == oldSelf.path) && has(self.permits) == has(oldSelf.permits) && (!has(self.permits) || self.permits == oldSelf.permits) && self.policies == oldSelf.policies && has(self.providerDownloads) == has(oldSelf.providerDownloads) && (!has(self.providerDownloads) || self.providerDownloads == oldSelf.providerDownloads) && has(self.providers) == has(oldSelf.providers) && (!has(self.providers) || self.providers == oldSelf.providers) && has(self.publishInventory) == has(oldSelf.publishInventory) && (!has(self.publishInventory) || self.publishInventory == oldSelf.publishInventory) && has(self.publishPlanJson) == has(oldSelf.publishPlanJson) && (!has(self.publishPlanJson) || self.publishPlanJson == oldSelf.publishPlanJson) && has(self.recoveryPoints) == has(oldSelf.recoveryPoints) && (!has(self.recoveryPoints) || self.recoveryPoints == oldSelf.recoveryPoints) && has(self.remoteStates) == has(oldSelf.remoteStates) && (!has(self.remoteStates) || self.remoteStates == oldSelf.remoteStates) && self.repository == oldSelf.repository && self.requesters == oldSelf.requesters && has(self.requiredGuards) == has(oldSelf.requiredGuards) && (!has(self.requiredGuards) || self.requiredGuards == oldSelf.requiredGuards) && has(self.retired) == has(oldSelf.retired) && (!has(self.retired) || self.retired == oldSelf.retired) && has(self.reviewedCommit) == has(oldSelf.reviewedCommit) && (!has(self.reviewedCommit) || self.reviewedCommit == oldSelf.reviewedCommit) && has(self.rosterPin) == has(oldSelf.rosterPin) && (!has(self.rosterPin) || self.rosterPin == oldSelf.rosterPin) && has(self.secrets) == has(oldSelf.secrets) && (!has(self.secrets) || self.secrets == oldSelf.secrets) && has(self.sharedPaths) == has(oldSelf.sharedPaths) && (!has(self.sharedPaths) || self.sharedPaths == oldSelf.sharedPaths) && self.stage == oldSelf.stage && has(self.staging) == has(oldSelf.staging) && (!has(self.staging) || self.staging == oldSelf.staging) && has(self.terragrunt) == has(oldSelf.terragrunt) && (!has(self.terragrunt) || self.terragrunt == oldSelf.terragrunt) && has(self.tools) == has(oldSelf.tools) && (!has(self.tools) || self.tools == oldSelf.tools) && has(self.triggers) == has(oldSelf.triggers) && (!has(self.triggers) || self.triggers == oldSelf.triggers) && has(self.upstreams) == has(oldSelf.upstreams) && (!has(self.upstreams) || self.upstreams == oldSelf.upstreams) && has(self.varFiles) == has(oldSelf.varFiles) && (!has(self.varFiles) || self.varFiles == oldSelf.varFiles) && has(self.variables) == has(oldSelf.variables) && (!has(self.variables) || self.variables == oldSelf.variables) && has(self.workspace) == has(oldSelf.workspace) && (!has(self.workspace) || self.workspace == oldSelf.workspace))
              message: "holdpoint/S1: raise spec.version by one with every edit; within a version only signatures may change"
              reason: FieldValueForbidden
            description: The definition of this InfrastructureStack.
          status:
            properties:
              check:
                description: "On an InfrastructureStack only: the latest result of holdpoint doctor --stack."
                properties:
                  checkedAt:
                    description: "When the check ended, in RFC 3339."
                    maxLength: 40
                    type: string
                  request:
                    description: The value of the annotation holdpoint.dev/check-requested that this answers.
                    maxLength: 64
                    type: string
                  results:
                    description: One entry for each test.
                    items:
                      properties:
                        message:
                          description: "What was tried, and what happened."
                          maxLength: 1024
                          type: string
                        outcome:
                          description: "Unprotected means that changes work, with less protection."
                          enum:
                          - Failed
                          - Passed
                          - Unprotected
                          - Warning
                          type: string
                        remedy:
                          description: "What to do, unless the test passed."
                          maxLength: 1024
                          type: string
                        test:
                          description: Set to backend on the test that plans cannot read the state object of spec.backend.
                          maxLength: 32
                          type: string
                      required:
                      - message
                      - outcome
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  stateObject:
                    description: "The state object of spec.backend at the time of the check, as s3://BUCKET/KEY."
                    maxLength: 2048
                    type: string
                  version:
                    description: The version of the stack that was checked.
                    type: integer
                required:
                - checkedAt
                - request
                - results
                type: object
              conditions:
                description: Conditions that follow kstatus. Ready means that the settings are in force.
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
              drift:
                description: "On an InfrastructureStack with spec.drift only: the latest drift check."
                properties:
                  checkedAt:
                    description: "When the latest check ended, in RFC 3339 format."
                    maxLength: 32
                    type: string
                  failures:
                    description: How many checks in a row have failed.
                    type: integer
                  issue:
                    description: The issue on the forge.
                    properties:
                      number:
                        description: The issue's number; absent if there never was one.
                        type: integer
                      open:
                        description: Whether Holdpoint left the issue open.
                        type: boolean
                      pending:
                        description: True until the forge shows the latest check.
                        type: boolean
                      problem:
                        description: Why the issue could not be written. Holdpoint retries.
                        maxLength: 1024
                        type: string
                      url:
                        description: The issue's web page.
                        maxLength: 1024
                        type: string
                    type: object
                  observedGeneration:
                    description: The generation that was checked.
                    type: integer
                  order:
                    description: The stack's last order at that time.
                    type: integer
                  report:
                    description: The findings of the latest check that did not fail.
                    properties:
                      checkedAt:
                        description: "The time of the check, in RFC 3339 format."
                        maxLength: 32
                        type: string
                      commit:
                        description: "The commit that was planned: the one last applied to the stack."
                        maxLength: 64
                        type: string
                      counts:
                        description: What an apply would do to all of them.
                        properties:
                          create:
                            description: Resources to create.
                            minimum: 0.0
                            type: integer
                          delete:
                            description: Resources to destroy.
                            minimum: 0.0
                            type: integer
                          forget:
                            description: Resources to remove from the state without destroying them.
                            minimum: 0.0
                            type: integer
                          imports:
                            description: Resources to import.
                            minimum: 0.0
                            type: integer
                          move:
                            description: Resources that get another address.
                            minimum: 0.0
                            type: integer
                          noop:
                            description: Unchanged resources.
                            minimum: 0.0
                            type: integer
                          read:
                            description: Data sources to read during the apply.
                            minimum: 0.0
                            type: integer
                          replace:
                            description: Resources to replace.
                            minimum: 0.0
                            type: integer
                          update:
                            description: Resources to update in place.
                            minimum: 0.0
                            type: integer
                        type: object
                      outsideWrites:
                        description: "The outside writes and take-ins since that commit was applied, in words. The commit lacks their edits."
                        maxLength: 1000
                        type: string
                      resources:
                        description: "The first 50 of them, those changed outside Holdpoint first."
                        items:
                          properties:
                            action:
                              description: "What an apply would do, such as update, create or replace."
                              maxLength: 16
                              type: string
                            address:
                              description: "The resource's address, redacted as in a review."
                              maxLength: 256
                              type: string
                            cause:
                              description: "ChangedOutside or DeletedOutside if the refresh found that. Other if the desired values changed, for example through a variable, a data source or another resource."
                              enum:
                              - ChangedOutside
                              - DeletedOutside
                              - Other
                              type: string
                          type: object
                        maxItems: 50
                        type: array
                        x-kubernetes-list-type: atomic
                      total:
                        description: The number of resources that differ.
                        type: integer
                      unappliedCommits:
                        description: Later commits of the base branch that change the stack's inputs. They are not drift.
                        type: integer
                    type: object
                  result:
                    description: The result of the latest check.
                    enum:
                    - Clean
                    - Drifted
                    - Failed
                    - NeverApplied
                    type: string
                type: object
              endingRules:
                description: "On a ChangePolicy only: the auto-approval rules that have ended, or will within a week or ten uses."
                items:
                  properties:
                    ended:
                      description: Whether the rule has expired or is used up.
                      type: boolean
                    message:
                      description: "The time and the uses that are left, for people."
                      maxLength: 256
                      type: string
                    name:
                      description: Name of the rule.
                      maxLength: 63
                      type: string
                    until:
                      description: "When the rule expires, in RFC 3339."
                      maxLength: 40
                      type: string
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              forgeAudits:
                description: "On a ChangeRepository only: the latest check of each forge account and of the branch protection. Shown by holdpoint doctor."
                items:
                  properties:
                    account:
                      description: "The account: operator, attestor or reader."
                      maxLength: 16
                      type: string
                    bypassesSignatures:
                      description: True if the operator may bypass the base branch's rule for signed commits.
                      type: boolean
                    checkedAt:
                      description: "The time of the check, in RFC 3339 format."
                      maxLength: 32
                      type: string
                    observedGeneration:
                      description: The generation that was checked.
                      type: integer
                    problems:
                      description: The settings to change; empty when there are none.
                      items:
                        properties:
                          beforeProduction:
                            description: "True if changes work despite this fatal problem, with less protection."
                            type: boolean
                          blocksMerge:
                            description: True if the forge would refuse the merge of an applied change because of this problem.
                            type: boolean
                          fatal:
                            description: True if doctor --strict fails because of this problem; false for a warning.
                            type: boolean
                          message:
                            description: The problem.
                            maxLength: 1024
                            type: string
                          remedy:
                            description: The steps that fix the problem.
                            maxLength: 1024
                            type: string
                        type: object
                      maxItems: 32
                      type: array
                      x-kubernetes-list-type: atomic
                    requiredChecks:
                      description: "For the operator: the checks that the base branch requires, apart from Holdpoint's own."
                      items:
                        maxLength: 1024
                        type: string
                      maxItems: 32
                      type: array
                      x-kubernetes-list-type: atomic
                  type: object
                maxItems: 3
                type: array
                x-kubernetes-list-type: atomic
              inForce:
                description: The version that is in force.
                type: integer
              message:
                description: "Whether these settings are in force, or what is missing."
                maxLength: 2048
                type: string
              notifications:
                description: "On a ChangeRepository only: whether the operator can reach the notification webhook."
                properties:
                  problem:
                    description: Why the last message was not delivered; absent if it was.
                    maxLength: 1024
                    type: string
                  test:
                    description: Identifies the last test message that the operator tried to send.
                    maxLength: 64
                    type: string
                type: object
              notified:
                description: "The notifications that were sent about it, so that none is repeated."
                items:
                  maxLength: 64
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: The generation that this status describes.
                type: integer
              reason:
                description: "Why these settings are not ready: NoStateYet, StateLost, LedgerStopped, Unreadable, NotSigned, Blocked or Invalid."
                maxLength: 64
                type: string
              undelivered:
                description: "On a ChangeRepository only: the settings in settingsPath that are merged and not in force. Written by the attestor."
                items:
                  properties:
                    fingerprint:
                      description: "For a signed version that waits 24 hours: its fingerprint."
                      maxLength: 64
                      type: string
                    message:
                      description: "The document or file, and why it is not in force."
                      maxLength: 1000
                      type: string
                    until:
                      description: "The end of that wait, in RFC 3339."
                      maxLength: 32
                      type: string
                  type: object
                maxItems: 200
                type: array
                x-kubernetes-list-type: atomic
            type: object
            description: The observed state of this InfrastructureStack. Written by Holdpoint.
        type: object
        description: "Signed settings of one Terraform or OpenTofu root module: its folder, engine, providers and identities."
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}

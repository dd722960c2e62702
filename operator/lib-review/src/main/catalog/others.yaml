# yaml-language-server: $schema=schema.json
# Types of other providers whose loss cannot be undone, and the small types that every configuration uses.
# Sources: documentation of the providers named by each prefix, and the schemas of vault 5.9, postgresql 1.26, github 5.45,
# gitlab 16.4, dns 3.5, tls 4.3 and random 3.9. Cloudflare's routine attributes are from the documentation of cloudflare/cloudflare 5.22.

# built into the engines, and providers that keep values in the state alone
terraform_data: {holds: nothing, replace: new-version, routine: [input, output]}
null_resource: {holds: nothing, replace: new-version}
time_sleep: {holds: nothing, replace: new-version}
time_rotating: {holds: nothing, replace: new-version}
time_static: {holds: nothing, replace: new-version}
random_id: {holds: nothing, replace: new-version}
random_pet: {holds: nothing, replace: new-version}
random_string: {holds: nothing, replace: new-version}
random_integer: {holds: nothing, replace: new-version}
random_uuid: {holds: nothing, replace: new-version}
random_uuid4: {holds: nothing, replace: new-version}
random_uuid7: {holds: nothing, replace: new-version}
random_shuffle: {holds: nothing, replace: new-version}
random_password: {holds: secrets, restore: "an earlier version of the state, which has it"}
random_bytes: {holds: secrets, restore: "an earlier version of the state, which has it"}
tls_private_key: {holds: keys, restore: "an earlier version of the state, which has it"}
tls_self_signed_cert: {holds: keys, replace: new-version, restore: "an earlier version of the state, which has it"}
tls_locally_signed_cert: {holds: keys, replace: new-version, restore: "an earlier version of the state, which has it"}
tls_cert_request: {holds: nothing, replace: new-version}
local_file: {holds: nothing, replace: new-version}
local_sensitive_file: {holds: nothing}
archive_file: {holds: nothing, replace: new-version}

# Cloudflare
cloudflare_zone: {holds: data, standards: {paused: {safe: "false"}}, restore: nothing; a new zone gets other name servers}
cloudflare_record: {holds: routing, standards: {proxied: {safe: "true"}}, identity: [zone_id, name, type]}
cloudflare_dns_record: {holds: routing, standards: {proxied: {safe: "true"}}, identity: [zone_id, name, type]}
cloudflare_r2_bucket: {holds: data, identity: [name], restore: "a copy of its objects elsewhere", routine: [storage_class]}
cloudflare_d1_database: {holds: data, identity: [name], restore: an export that was made before, routine: [read_replication]}
cloudflare_workers_kv_namespace: {holds: data, identity: [title], restore: an export that was made before, routine: [title]}
cloudflare_api_token: {holds: secrets, credential: "true", identity: [name], restore: "nothing; a new one is another credential, and each client has to get it"}
cloudflare_zero_trust_access_application: {holds: nothing, protects: {holds: routing, by: domain}}
cloudflare_zero_trust_access_policy: {holds: identity, exposures: {decision: {unsafe: bypass}, include.everyone: {unsafe: ["true", an empty object]}}, identity: [name]}
cloudflare_zero_trust_tunnel_cloudflared: {holds: secrets, identity: [name]}
cloudflare_load_balancer: {holds: routing, identity: [name]}
cloudflare_ruleset: {holds: network, standards: {rules.enabled: {safe: "true"}, rules.action: {safe: not skip}}, identity: [name]}
cloudflare_logpush_job: {holds: actor, protections: {enabled: {safe: "true"}}}
cloudflare_queue:
  holds: data
  backups: {settings.message_retention_period: {safe: increasing, floor: 1}}
  identity: [queue_name]
  restore: "nothing; only those who sent the messages can send them again"
  routine: [settings.delivery_delay]
cloudflare_r2_managed_domain: {holds: routing, exposures: {enabled: {unsafe: "true"}}}
cloudflare_r2_bucket_lock: {holds: nothing, protects: {holds: data, by: bucket_name}}
cloudflare_r2_bucket_lifecycle: {holds: nothing, acts: {rules.delete_objects_transition.condition.max_age: {unsafe: "*"}}, effect: "matching objects are deleted when they expire, including those that exist today", configures: bucket_name, expires: [{in: rules, when: {enabled: "true"}, after: [delete_objects_transition.condition.max_age, delete_objects_transition.condition.date], prefix: conditions.prefix}]}
cloudflare_workers_script:
  holds: compute
  acts: {migrations.deleted_classes: {unsafe: "?*"}}
  effect: the Durable Objects of those classes are deleted with their data
  identity: [script_name]
  contents: {migrations.deleted_classes: {safe: nothing new}, migrations.steps.deleted_classes: {safe: nothing new}}
cloudflare_account_member: {holds: identity, privileges: {roles: {unsafe: "*"}}, identity: [email]}

# GitHub and GitLab
github_repository:
  holds: data
  protections: {archive_on_destroy: {safe: "true"}}
  standards: {archived: {safe: "false"}, has_wiki: {safe: "true"}}
  exposures: {visibility: {unsafe: public}, private: {unsafe: "false"}}
  identity: [name]
  restore: restoring it within 90 days
  disrupts:
    - effect: GitHub erases its stars and watchers for good, and detaches its forks
      from: public
      changes: [visibility]
  routine: [
    allow_auto_merge, allow_merge_commit, allow_rebase_merge, allow_squash_merge, allow_update_branch, delete_branch_on_merge,
    has_discussions, has_downloads, has_issues, has_projects, homepage_url, is_template, merge_commit_message, merge_commit_title,
    security_and_analysis, squash_merge_commit_message, squash_merge_commit_title, topics, vulnerability_alerts,
    web_commit_signoff_required]
github_branch: {holds: data, identity: [repository, branch], restore: "pushing it again from a clone"}
github_enterprise_organization: {holds: data, identity: [name], restore: nothing; an organization takes its repositories along}
github_organization_settings: {holds: identity, privileges: {default_repository_permission: {unsafe: [write, admin]}}}
github_branch_protection:
  holds: nothing
  protects: {holds: data, by: repository_id}
  protections: {pattern: {safe: unchanged}, enforce_admins: {safe: "true"}, allows_force_pushes: {safe: "false"}, allows_deletions: {safe: "false"}, require_signed_commits: {safe: "true"}, required_pull_request_reviews.required_approving_review_count: {safe: increasing, floor: 1}, required_pull_request_reviews.require_code_owner_reviews: {safe: "true"}}
  privileges: {force_push_bypassers: {unsafe: "*"}, required_pull_request_reviews.pull_request_bypassers: {unsafe: "*"}}
  routine: [require_conversation_resolution, required_status_checks]
github_branch_protection_v3:
  holds: nothing
  protects: {holds: data, by: repository}
  protections: {enforce_admins: {safe: "true"}, require_signed_commits: {safe: "true"}, required_pull_request_reviews.required_approving_review_count: {safe: increasing, floor: 1}, required_pull_request_reviews.require_code_owner_reviews: {safe: "true"}}
  routine: [require_conversation_resolution, required_status_checks]
github_repository_ruleset: {holds: nothing, protects: {holds: data, by: repository}, protections: {enforcement: {safe: active}, conditions.ref_name.include: {safe: unchanged}, rules.deletion: {safe: "true"}, rules.non_fast_forward: {safe: "true"}, rules.pull_request.required_approving_review_count: {safe: increasing, floor: 1}}, privileges: {bypass_actors.actor_id: {unsafe: "*"}, conditions.ref_name.exclude: {unsafe: "?*"}}}
github_repository_collaborator: {holds: identity, privileges: {permission: {unsafe: [admin, maintain]}}}
github_team_repository: {holds: identity, privileges: {permission: {unsafe: [admin, maintain]}}}
github_membership: {holds: identity, privileges: {role: {unsafe: admin}}}
github_team: {holds: identity, identity: [name]}
github_repository_deploy_key: {holds: keys, credential: "true", restore: "the key, where somebody still has it"}
github_actions_secret: {holds: secrets, replace: new-version, identity: [repository, secret_name], restore: "its value, where somebody still has it"}
github_repository_webhook: {holds: actor, acts: {configuration.url: {unsafe: "*"}}, effect: the repository's events are sent to that URL}
# A workflow runs with all secrets of its repository.
github_repository_file: {holds: nothing, privileges: {file: {unsafe: ".github/workflows/*"}}, identity: [repository, branch, file]}
github_repository_collaborators: {holds: identity, privileges: {user.permission: {unsafe: [admin, maintain]}, team.permission: {unsafe: [admin, maintain]}}, overwrites: "true", grants: [repository]}
github_organization_ruleset: {holds: nothing, protects: {holds: data, by: name}, protections: {enforcement: {safe: active}, conditions.ref_name.include: {safe: unchanged}, conditions.repository_name.include: {safe: unchanged}}, privileges: {bypass_actors.actor_id: {unsafe: "*"}, conditions.ref_name.exclude: {unsafe: "?*"}, conditions.repository_name.exclude: {unsafe: "?*"}}}
github_repository_environment: {holds: nothing, protections: {can_admins_bypass: {safe: "false"}, prevent_self_review: {safe: "true"}, reviewers: {safe: present}}, identity: [repository, environment]}
github_actions_environment_secret: {holds: secrets, replace: new-version, identity: [repository, environment, secret_name], restore: "its value, where somebody still has it"}
github_actions_organization_secret: {holds: secrets, replace: new-version, identity: [secret_name], restore: "its value, where somebody still has it"}
github_dependabot_secret: {holds: secrets, replace: new-version, identity: [repository, secret_name], restore: "its value, where somebody still has it"}
github_dependabot_organization_secret: {holds: secrets, replace: new-version, identity: [secret_name], restore: "its value, where somebody still has it"}
github_codespaces_secret: {holds: secrets, replace: new-version, identity: [repository, secret_name], restore: "its value, where somebody still has it"}
github_codespaces_organization_secret: {holds: secrets, replace: new-version, identity: [secret_name], restore: "its value, where somebody still has it"}
github_codespaces_user_secret: {holds: secrets, replace: new-version, identity: [secret_name], restore: "its value, where somebody still has it"}
github_team_members: {holds: identity, overwrites: "true", grants: [team_id], privileges: {members.role: {unsafe: maintainer}}}
github_team_membership: {holds: identity, privileges: {role: {unsafe: maintainer}}}
github_actions_organization_permissions: {holds: nothing, protections: {allowed_actions: {safe: not all}}}
gitlab_project: {holds: data, protections: {archive_on_destroy: {safe: "true"}}, exposures: {visibility_level: {unsafe: public}}, acts: {container_expiration_policy.enabled: {unsafe: "true"}}, effect: "matching images are deleted, even those that are in use", identity: [name], restore: "restoring it while its deletion is pending, or an export"}
gitlab_group: {holds: data, exposures: {visibility_level: {unsafe: public}}, identity: [name], restore: nothing; a group takes its projects along}
gitlab_branch: {holds: data, identity: [project, name], restore: "pushing it again from a clone"}
gitlab_branch_protection: {holds: nothing, protects: {holds: data, by: project}, protections: {allow_force_push: {safe: "false"}, code_owner_approval_required: {safe: "true"}, push_access_level: {safe: not developer}, merge_access_level: {safe: not developer}}}
gitlab_project_membership: {holds: identity, privileges: {access_level: {unsafe: [owner, maintainer]}}}
gitlab_group_membership: {holds: identity, privileges: {access_level: {unsafe: [owner, maintainer]}}}
gitlab_project_access_token: {holds: secrets, replace: new-version, credential: "true", identity: [name], restore: "nothing; a new one is another credential, and each client has to get it"}
gitlab_group_access_token: {holds: secrets, replace: new-version, credential: "true", identity: [name], restore: "nothing; a new one is another credential, and each client has to get it"}
gitlab_deploy_token: {holds: secrets, credential: "true", identity: [name], restore: "nothing; a new one is another credential, and each client has to get it"}
gitlab_cluster_agent_token: {holds: secrets, replace: new-version, credential: "true", identity: [name], restore: "nothing; a new one is another credential, and each client has to get it"}
gitlab_pipeline_trigger: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
# What is neither masked nor protected stands in logs already; a file cannot be masked.
gitlab_project_variable: {holds: nothing, where: {masked: {"true": secrets}, protected: {"true": secrets}, variable_type: {file: secrets}}, standards: {protected: {safe: "true"}, masked: {safe: "true"}}, identity: [project, key]}
gitlab_group_variable: {holds: nothing, where: {masked: {"true": secrets}, protected: {"true": secrets}, variable_type: {file: secrets}}, standards: {protected: {safe: "true"}, masked: {safe: "true"}}, identity: [group, key]}
gitlab_instance_variable: {holds: nothing, where: {masked: {"true": secrets}, protected: {"true": secrets}, variable_type: {file: secrets}}, standards: {protected: {safe: "true"}, masked: {safe: "true"}}, identity: [key]}
gitlab_personal_access_token: {holds: secrets, replace: new-version, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
gitlab_project_protected_environment: {holds: nothing, protects: {holds: compute, by: environment}}
gitlab_project_approval_rule: {holds: nothing, protects: {holds: data, by: project}, protections: {approvals_required: {safe: increasing, floor: 1}}}
gitlab_group_share_group: {holds: identity, privileges: {group_access: {unsafe: [owner, maintainer]}}}
gitlab_project_share_group: {holds: identity, privileges: {group_access: {unsafe: [owner, maintainer]}}}
gitlab_project_mirror: {holds: actor, acts: {url: {unsafe: "*"}}, effect: the repository is pushed to that URL}
gitlab_user: {holds: identity, privileges: {is_admin: {unsafe: "true"}}, identity: [username]}
gitlab_pipeline_schedule: {holds: actor, acts: {cron: {unsafe: "*"}}, effect: the pipeline runs on that schedule}

# databases
postgresql_database:
  holds: data
  standards: {allow_connections: {safe: "true"}, owner: {safe: unchanged}}
  identity: [name]
  restore: "a dump, or a backup of its server"
  routine: [connection_limit]
postgresql_schema: {holds: data, protections: {drop_cascade: {safe: "false"}}, standards: {owner: {safe: unchanged}}, identity: [name], restore: "a dump, or a backup of its server"}
postgresql_role: {holds: identity, standards: {login: {safe: "true"}}, privileges: {superuser: {unsafe: "true"}, create_role: {unsafe: "true"}, replication: {unsafe: "true"}, bypass_row_level_security: {unsafe: "true"}, roles: {unsafe: ["*superuser*", "*admin*", "pg_*", postgres]}}, identity: [name]}
postgresql_grant: {holds: identity, privileges: {privileges: {unsafe: ALL}, role: {unsafe: public}, with_grant_option: {unsafe: "true"}}}
postgresql_default_privileges: {holds: identity, privileges: {privileges: {unsafe: ALL}, role: {unsafe: public}, with_grant_option: {unsafe: "true"}}}
postgresql_grant_role: {holds: identity, privileges: {grant_role: {unsafe: ["*superuser*", "*admin*", "pg_*", postgres]}, with_admin_option: {unsafe: "true"}}}
postgresql_function: {holds: nothing, protections: {drop_cascade: {safe: "false"}}, privileges: {security_definer: {unsafe: "true"}}, identity: [database, schema, name]}
postgresql_subscription: {holds: actor, acts: {conninfo: {unsafe: "*"}}, effect: rows from that server are written into this database, identity: [database, name]}
# Columns of its types go along; a subscriber without its slot must copy everything again.
postgresql_extension: {holds: nothing, where: {drop_cascade: {"true": data}}, protects: {holds: data, by: database}, protections: {drop_cascade: {safe: "false"}}}
postgresql_replication_slot: {holds: nothing, protects: {holds: data, by: database}}
postgresql_physical_replication_slot: {holds: nothing, protects: {holds: data, by: name}}
mysql_database: {holds: data, identity: [name], restore: "a dump, or a backup of its server"}
mysql_user: {holds: identity, standards: {tls_option: {safe: not NONE}}, identity: [user, host]}
mysql_grant: {holds: identity, privileges: {privileges: {unsafe: ["ALL*", SUPER, "GRANT OPTION"]}}}
mysql_sql: {holds: actor, acts: {create_sql: {unsafe: "*"}}, beyond: "true"}

# vaults and DNS
vault_mount: {holds: secrets, identity: [path], restore: nothing; unmounting deletes what is in it}
# Each of these is a mount as well.
vault_database_secrets_mount: {holds: secrets, identity: [path], restore: nothing; unmounting deletes what is in it}
vault_ad_secret_backend: {holds: secrets, identity: [backend], restore: nothing; unmounting deletes what is in it}
vault_aws_secret_backend: {holds: secrets, identity: [path], restore: nothing; unmounting deletes what is in it}
vault_azure_secret_backend: {holds: secrets, identity: [path], restore: nothing; unmounting deletes what is in it}
vault_consul_secret_backend: {holds: secrets, identity: [path], restore: nothing; unmounting deletes what is in it}
vault_gcp_secret_backend: {holds: secrets, identity: [path], restore: nothing; unmounting deletes what is in it}
vault_kubernetes_secret_backend: {holds: secrets, identity: [path], restore: nothing; unmounting deletes what is in it}
vault_ldap_secret_backend: {holds: secrets, identity: [path], restore: nothing; unmounting deletes what is in it}
vault_nomad_secret_backend: {holds: secrets, identity: [backend], restore: nothing; unmounting deletes what is in it}
vault_rabbitmq_secret_backend: {holds: secrets, identity: [path], restore: nothing; unmounting deletes what is in it}
vault_terraform_cloud_secret_backend: {holds: secrets, identity: [backend], restore: nothing; unmounting deletes what is in it}
vault_kmip_secret_backend: {holds: keys, identity: [path], restore: nothing; unmounting deletes what is in it}
vault_kv_secret_v2: {holds: secrets, protections: {delete_all_versions: {safe: "false"}}, acts: {custom_metadata.delete_version_after: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, effect: new versions of secrets are deleted after that time, filled: [custom_metadata], overwrites: "true", identity: [mount, name], restore: "undeleting its version, unless all versions were deleted", expires: [{after: custom_metadata.delete_version_after}]}
vault_generic_secret: {holds: secrets, protections: {delete_all_versions: {safe: "false"}}, privileges: {path: {unsafe: ["sys/*", "auth/*", "identity/*"]}}, overwrites: "true", identity: [path], restore: "its value, where somebody still has it"}
# It writes to any path of Vault, and deletes that path when it goes.
vault_generic_endpoint: {holds: unknown, where: {path: {"sys/mounts/*": secrets, "sys/namespaces/*": secrets, "*/data/*": secrets, "*/metadata/*": secrets, "*/keys/*": keys}}, acts: {path: {unsafe: "*"}, data_json: {unsafe: "*"}}, beyond: "true", identity: [path]}
vault_policy: {holds: identity, privileges: {policy: {unsafe: ["*sudo*", "*path \"\\*\"*", "*\"+/*", "*\"secret/\\*\"*", "*\"secret/data/\\*\"*", "*\"secret/data/+/*", "*\"kv/\\*\"*", "*\"kv/data/\\*\"*", "*\"sys/\\*\"*", "*\"auth/\\*\"*", "*\"sys/polic*"]}}, identity: [name]}
vault_auth_backend: {holds: identity, identity: [path]}
vault_approle_auth_backend_role_secret_id: {holds: secrets, credential: "true"}
vault_token: {holds: secrets, credential: "true", restore: "nothing; a new one is another credential, and each client has to get it"}
vault_transit_secret_backend_key: {holds: keys, protections: {deletion_allowed: {safe: "false"}, min_decryption_version: {safe: unchanged}, exportable: {safe: "false"}, allow_plaintext_backup: {safe: "false"}}, identity: [name], restore: "a snapshot of Vault, or a backup of the key where that was allowed"}
vault_namespace: {holds: secrets, restore: nothing; a namespace takes what is in it along}
vault_kv_secret: {holds: secrets, overwrites: "true", identity: [path], restore: "its value, where somebody still has it"}
vault_pki_secret_backend_root_cert: {holds: keys, restore: a snapshot of Vault's storage}
vault_pki_secret_backend_key: {holds: keys, identity: [backend, key_name], restore: a snapshot of Vault's storage}
vault_ssh_secret_backend_ca: {holds: keys, identity: [backend], restore: a snapshot of Vault's storage}
vault_keymgmt_key: {holds: keys, protections: {deletion_allowed: {safe: "false"}}, identity: [mount, name], restore: a snapshot of Vault's storage}
vault_kmip_secret_scope: {holds: keys, protections: {force: {safe: "false"}}, identity: [path, scope], restore: a snapshot of Vault's storage}
vault_kmip_secret_ca_generated: {holds: keys, identity: [path, name], restore: a snapshot of Vault's storage}
vault_transform_transformation: {holds: keys, protections: {deletion_allowed: {safe: "false"}}, identity: [path, name], restore: a snapshot of Vault's storage}
vault_secrets_sync_association: {holds: actor, exposures: {secret_name: {unsafe: "*"}}}
vault_audit: {holds: nothing, protects: {holds: secrets, by: path}, exposures: {options.log_raw: {unsafe: "true"}}}
vault_pki_secret_backend_role: {holds: identity, privileges: {allow_any_name: {unsafe: "true"}}, identity: [backend, name]}
vault_kv_secret_backend_v2: {holds: nothing, backups: {max_versions: {safe: increasing, floor: 1}}, acts: {delete_version_after: {unsafe: ["1*", "2*", "3*", "4*", "5*", "6*", "7*", "8*", "9*"]}}, effect: new versions of secrets are deleted after that time, configures: mount, expires: [{after: delete_version_after}]}
vault_raft_snapshot_agent_config: {holds: nothing, protects: {holds: secrets, by: name}, backups: {retain: {safe: increasing, floor: 1}}}
vault_kubernetes_auth_backend_role: {holds: identity, privileges: {bound_service_account_names: {unsafe: "\\*"}, bound_service_account_namespaces: {unsafe: "\\*"}, token_policies: {unsafe: ["*admin*", root]}}, identity: [backend, role_name]}
vault_*_auth_backend_role: {holds: identity, privileges: {token_policies: {unsafe: ["*admin*", root]}}}
vault_token_auth_backend_role: {holds: identity, privileges: {allowed_policies: {unsafe: ["*admin*", root]}, allowed_policies_glob: {unsafe: ["\\*", "*admin*"]}, token_policies: {unsafe: ["*admin*", root]}}, identity: [role_name]}
vault_jwt_auth_backend_role: {holds: identity, standards: {bound_claims: {safe: unchanged}, bound_subject: {safe: unchanged}}, privileges: {token_policies: {unsafe: ["*admin*", root]}}, identity: [backend, role_name]}
vault_identity_entity: {holds: identity, privileges: {policies: {unsafe: ["*admin*", root]}}}
vault_identity_entity_policies: {holds: identity, privileges: {policies: {unsafe: ["*admin*", root]}}}
vault_identity_group: {holds: identity, privileges: {policies: {unsafe: ["*admin*", root]}}}
vault_identity_group_policies: {holds: identity, privileges: {policies: {unsafe: ["*admin*", root]}}}
vault_github_team: {holds: identity, privileges: {policies: {unsafe: ["*admin*", root]}}}
vault_github_user: {holds: identity, privileges: {policies: {unsafe: ["*admin*", root]}}}
vault_ldap_auth_backend_group: {holds: identity, privileges: {policies: {unsafe: ["*admin*", root]}}}
vault_ldap_auth_backend_user: {holds: identity, privileges: {policies: {unsafe: ["*admin*", root]}}}
vault_okta_auth_backend_group: {holds: identity, privileges: {policies: {unsafe: ["*admin*", root]}}}
vault_okta_auth_backend_user: {holds: identity, privileges: {policies: {unsafe: ["*admin*", root]}}}
vault_aws_secret_backend_role: {holds: identity, policies: [policy_document], privileges: {policy_arns: {unsafe: ["*:policy/*admin*", "*/PowerUserAccess", "*ServicePowerUser", "*FullAccess", "*/job-function/DataScientist", "*/SecretsManagerReadWrite", "*/ReadOnlyAccess", "*/AmazonS3ReadOnlyAccess", "*/AmazonDynamoDBReadOnlyAccess", "*/AmazonSSMReadOnlyAccess"]}}, identity: [backend, name]}
vault_database_secret_backend_role: {holds: identity, privileges: {creation_statements: {unsafe: ["*superuser*", "*bypassrls*", "*drop table*", "*drop schema*", "*drop database*"]}}, identity: [backend, name]}
# Vault sends its own password to whatever this names.
vault_database_secret_backend_connection: {holds: identity, standards: {postgresql.connection_url: {safe: unchanged}, mysql.connection_url: {safe: unchanged}}, identity: [backend, name]}
dns_a_record_set: {holds: routing, identity: [zone, name]}
digitalocean_database_cluster: {holds: data, identity: [name], restore: a backup that lies outside of it}
digitalocean_droplet: {holds: data, backups: {backups: {safe: "true"}}, identity: [name], restore: a backup or snapshot of its disks}
digitalocean_kubernetes_cluster: {holds: data, protections: {destroy_all_associated_resources: {safe: "false"}}, identity: [name], restore: nothing; a cluster takes what runs in it along}
digitalocean_database_db: {holds: data, identity: [cluster_id, name], restore: "a dump, or a backup of its server"}
digitalocean_volume_snapshot: {holds: data, identity: [name], restore: "nothing; a copy that is deleted is gone"}
digitalocean_firewall: {holds: network, doors: [{in: inbound_rule, sources: source_addresses, ports: port_range, protocol: protocol}], identity: [name]}
digitalocean_database_firewall: {holds: network, doors: [{in: rule, sources: value, when: {type: ip_addr}}]}
digitalocean_volume: {holds: data, identity: [name], restore: "a snapshot"}
digitalocean_spaces_bucket: {holds: data, protections: {force_destroy: {safe: "false"}}, backups: {versioning.enabled: {safe: "true"}}, exposures: {acl: {unsafe: public-read}}, acts: {lifecycle_rule.expiration.days: {unsafe: "*"}}, effect: "matching objects are deleted when they expire, including those that exist today", identity: [name], restore: "a copy of its objects elsewhere", expires: [{in: lifecycle_rule, when: {enabled: "true"}, after: [expiration.days, expiration.date], versions: noncurrent_version_expiration.days, prefix: prefix}]}
digitalocean_domain: {holds: data, identity: [name], restore: writing its records again}
hcloud_server: {holds: data, protections: {delete_protection: {safe: "true"}, rebuild_protection: {safe: "true"}}, backups: {backups: {safe: "true"}}, identity: [name], restore: "a snapshot; its automatic backups go with it"}
hcloud_volume: {holds: data, protections: {delete_protection: {safe: "true"}}, identity: [name], restore: a backup that lies outside of it}
hcloud_firewall: {holds: network, doors: [{in: rule, sources: source_ips, ports: port, protocol: protocol, when: {direction: in}}], identity: [name]}
hcloud_snapshot: {holds: data, restore: "nothing; a copy that is deleted is gone"}
hcloud_storage_box: {holds: data, protections: {delete_protection: {safe: "true"}}, identity: [name], restore: a backup that lies outside of it}
hcloud_primary_ip: {holds: network, protections: {delete_protection: {safe: "true"}}, identity: [name]}

# who may log in
auth0_connection: {holds: data, identity: [name], restore: nothing; a connection takes its users along}
auth0_guardian: {holds: nothing, protections: {policy: {safe: not never}}}
okta_user_admin_roles: {holds: identity, privileges: {admin_roles: {unsafe: "*"}}}
okta_group_role: {holds: identity, privileges: {role_type: {unsafe: "*"}}}
okta_app_signon_policy_rule: {holds: nothing, protections: {factor_mode: {safe: not 1FA}}}

# who is told when something breaks
datadog_security_monitoring_rule: {holds: actor, protections: {enabled: {safe: "true"}}, identity: [name]}
datadog_downtime_schedule: {holds: actor, acts: {scope: {unsafe: "\\*"}}, effect: monitors are muted for every scope during the downtime}
datadog_logs_index: {holds: data, backups: {retention_days: {safe: increasing, floor: 1}}, identity: [name]}

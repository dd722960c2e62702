package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.engine.PlanJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who can reach a thing, who may do what, and what acts later: by the built-in catalog, as the engines write their plans. */
class ReachRulesTest {
    private static final Catalog CATALOG = CatalogFiles.load();
    private static final EffectivePolicy TERMS = new EffectivePolicy(
            true, List.of(), EffectivePolicy.MassDestroy.DEFAULT, EffectivePolicy.Permits.NONE, CATALOG);

    static List<String> found(String type, String before, String after, String unknown, String configured) {
        String actions = before.equals("null") ? "[\"create\"]" : "[\"update\"]";
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [{"address": "T.x",
                 "mode": "managed", "type": "T", "name": "x", "provider_name": "p",
                 "change": {"actions": A, "before": B, "after": C, "after_unknown": U}}],
                 "configuration": {"root_module": {"resources": [{"address": "T.x", "mode": "managed", "type": "T",
                  "expressions": E}]}}}""".replace("T.x", type + ".x")
                .replace("\"T\"", "\"" + type + "\"")
                .replace("A, \"before\": B", actions + ", \"before\": " + before)
                .replace(": C,", ": " + after + ",")
                .replace(": U}", ": " + unknown + "}")
                .replace(": E}", ": " + configured + "}");
        if (!(PlanJson.read(json.getBytes(StandardCharsets.UTF_8)) instanceof PlanReading.Sound(var plan))) {
            throw new AssertionError("not a plan: " + json);
        }
        return Checks.judge(CheckInput.of(plan, TERMS)).findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                // None of these plans has a state, which is another rule's business.
                .filter(finding -> !finding.rule().equals("state-lost"))
                .map(ReachRulesTest::words)
                .toList();
    }

    private static String words(Finding finding) {
        return finding.rule() + ": " + finding.saw();
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_security_group | null | {"ingress": [{"from_port": 5432, "to_port": 5432, "protocol": "tcp", "cidr_blocks": ["0.0.0.0/0"]}]} | network-exposure: Opens tcp port 5432 to the whole Internet.
        aws_security_group | null | {"ingress": [{"from_port": 22, "to_port": 22, "protocol": "tcp", "cidr_blocks": ["0.0.0.0/1"]}, {"from_port": 0, "to_port": 0, "protocol": "-1", "ipv6_cidr_blocks": ["::/1"]}]} | network-exposure: Opens tcp port 22, every port to the whole Internet.
        aws_security_group | {"ingress": []} | {"ingress": [{"from_port": 22, "to_port": 23, "protocol": "tcp", "cidr_blocks": ["10.0.0.0/8"], "ipv6_cidr_blocks": ["::/0"]}]} | network-exposure: Opens tcp ports 22 to 23 to the whole Internet.
        aws_security_group_rule | null | {"type": "ingress", "from_port": 22, "to_port": 22, "protocol": "tcp", "cidr_blocks": ["0.0.0.0/0"]} | network-exposure: Opens tcp port 22 to the whole Internet.
        aws_security_group_rule | null | {"type": "ingress", "from_port": 22, "to_port": 22, "protocol": "tcp", "cidr_blocks": ["34.0.0.0/8"]} | network-exposure: Opens tcp port 22 to a large part of the Internet.
        aws_security_group_rule | {"type": "ingress", "from_port": 22, "to_port": 22, "protocol": "tcp", "cidr_blocks": ["34.0.0.0/8"]} | {"type": "ingress", "from_port": 22, "to_port": 22, "protocol": "tcp", "cidr_blocks": ["0.0.0.0/0"]} | network-exposure: Opens tcp port 22 to the whole Internet.
        aws_vpc_security_group_ingress_rule | null | {"ip_protocol": "-1", "cidr_ipv4": "0.0.0.0/0"} | network-exposure: Opens every port to the whole Internet.
        google_compute_firewall | null | {"direction": "INGRESS", "source_ranges": ["0.0.0.0/0"], "allow": [{"protocol": "tcp", "ports": ["22", "8000-9000"]}]} | network-exposure: Opens tcp port 22, tcp ports 8000 to 9000 to the whole Internet.
        azurerm_network_security_rule | null | {"direction": "Inbound", "access": "Allow", "protocol": "Tcp", "source_address_prefix": "Internet", "destination_port_range": "3389"} | network-exposure: Opens tcp port 3389 to the whole Internet.
        azurerm_mssql_firewall_rule | null | {"start_ip_address": "0.0.0.0", "end_ip_address": "255.255.255.255"} | network-exposure: Allows access from the whole Internet.
        google_sql_database_instance | {"settings": [{"ip_configuration": [{"ipv4_enabled": false}]}]} | {"settings": [{"ip_configuration": [{"ipv4_enabled": true, "authorized_networks": [{"value": "0.0.0.0/0"}]}]}]} | network-exposure: Allows access from the whole Internet.
        aws_db_instance | {"publicly_accessible": false} | {"publicly_accessible": true} | network-exposure: `publicly_accessible` becomes `true`, so it can be reached from outside.
        aws_lb | null | {"name": "x", "internal": null} | network-exposure: `internal` is not set, so it can be reached from outside.
        google_storage_bucket_iam_member | null | {"member": "allUsers"} | network-exposure: `member` becomes `allUsers`, so it can be reached from outside.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"*\\", \\"Resource\\": \\"*\\"}}"} | identity-widened: It allows `*`.
        aws_iam_role_policy | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"s3:GetObject\\", \\"Resource\\": \\"*\\"}}"} | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": [\\"s3:GetObject\\", \\"S3:Delete*\\"], \\"Resource\\": \\"*\\"}}"} | identity-widened: It allows `s3:delete*`.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"NotAction\\": \\"iam:*\\", \\"Resource\\": \\"*\\"}]}"} | identity-widened: It allows everything but what it names (NotAction).
        aws_s3_bucket_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"NotPrincipal\\": {\\"AWS\\": \\"arn:aws:iam::9:root\\"}, \\"Action\\": \\"s3:GetObject\\", \\"Resource\\": \\"arn:aws:s3:::x/*\\"}]}"} | identity-widened: It allows everything but what it names (NotPrincipal).
        aws_s3_bucket_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Deny\\", \\"NotPrincipal\\": {\\"AWS\\": \\"arn:aws:iam::9:root\\"}, \\"Action\\": \\"s3:*\\", \\"Resource\\": \\"arn:aws:s3:::orders/*\\"}]}"} | identity-widened: It denies nearly everything, even to the administrators who would have to fix it.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": \\"iam:PassRole\\", \\"Resource\\": \\"arn:aws:iam::1:role/x\\"}]}"} | identity-widened: It allows `iam:passrole`, which can escalate privileges.
        aws_s3_bucket_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Principal\\": {\\"AWS\\": \\"*\\"}, \\"Action\\": \\"s3:GetObject\\", \\"Resource\\": \\"arn:aws:s3:::x/*\\"}]}"} | identity-widened: It is open to everybody.
        aws_iam_role | {"assume_role_policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Principal\\": {\\"Service\\": \\"ec2.amazonaws.com\\"}, \\"Action\\": \\"sts:AssumeRole\\"}]}"} | {"assume_role_policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Principal\\": {\\"Service\\": \\"ec2.amazonaws.com\\", \\"AWS\\": \\"arn:aws:iam::9:root\\"}, \\"Action\\": \\"sts:AssumeRole\\"}]}"} | identity-widened: It lets `arn:aws:iam::9:root` in.
        aws_s3_bucket_policy | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Deny\\", \\"Principal\\": \\"*\\", \\"Action\\": \\"s3:DeleteBucket\\", \\"Resource\\": \\"x\\"}]}"} | {"policy": "{\\"Statement\\": []}"} | identity-widened: It no longer denies `s3:deletebucket`.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": [], \\"Statement\\": []}"} | identity-widened: Its policy is not a valid policy document.
        aws_iam_role_policy_attachment | null | {"policy_arn": "arn:aws:iam::aws:policy/AdministratorAccess"} | identity-widened: `policy_arn` becomes `arn:aws:iam::aws:policy/AdministratorAccess`.
        aws_iam_access_key | null | {"user": "x"} | identity-widened: A new credential is issued.
        kubectl_manifest | null | {"yaml_body": "kind: ClusterRoleBinding\\nroleRef: {name: cluster-admin}\\n", "yaml_body_parsed": "kind: ClusterRoleBinding\\nroleRef: {name: (sensitive value)}\\n"} | identity-widened: `manifest.roleRef.name` becomes `cluster-admin`.
        kubernetes_cluster_role_v1 | null | {"rule": [{"verbs": ["*"], "resources": ["pods"]}]} | identity-widened: `rule.verbs` becomes `*`.
        aws_s3_bucket_lifecycle_configuration | null | {"rule": [{"status": "Enabled", "expiration": [{"days": 1}]}]} | acts-later: `rule.expiration.days` becomes `1`, so matching objects are deleted when they expire, including those that exist today.
        aws_cloudwatch_log_group | {"retention_in_days": 0} | {"retention_in_days": 1} | acts-later: `retention_in_days` becomes `1`, so older logs are deleted.
        aws_lambda_function | {"environment": [{"variables": {"A": "1", "B": "2"}}]} | {"environment": [{"variables": {"A": "1"}}]} | content-removed: `environment.0.variables` loses `B`.
        aws_lambda_function | {"environment": [{"variables": {"A": "1", "B": "2"}}]} | {"environment": []} | content-removed: `environment` loses 1 of 1 elements.
        aws_security_group | {"ingress": [{"from_port": 1}, {"from_port": 2}, {"from_port": 3}]} | {"ingress": [{"from_port": 3}]} | content-removed: `ingress` loses 2 of 3 elements.
        aws_sqs_queue_policy | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\"}, {\\"Effect\\": \\"Allow\\"}]}"} | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\"}]}"} | content-removed: `policy.Statement` loses 1 of 2 elements.
        google_storage_bucket | {"lifecycle_rule": [{"action": [{"type": "Delete"}], "condition": [{"age": 3650}]}]} | {"lifecycle_rule": [{"action": [{"type": "Delete"}], "condition": [{"age": 1}]}]} | acts-later: `lifecycle_rule.action.type` stays `Delete` in a rule that changes, so matching objects are deleted, including those that exist today.
        aws_s3_bucket_lifecycle_configuration | {"rule": [{"status": "Enabled", "filter": [{"prefix": "tmp/"}], "expiration": [{"days": 1}]}]} | {"rule": [{"status": "Enabled", "filter": [{"prefix": ""}], "expiration": [{"days": 1}]}]} | acts-later: `rule.expiration.days` stays `1` in a rule that changes, so matching objects are deleted when they expire, including those that exist today.
        aws_s3_bucket_lifecycle_configuration | {"rule": [{"status": "Disabled", "expiration": [{"days": 1}]}]} | {"rule": [{"status": "Enabled", "expiration": [{"days": 1}]}]} | acts-later: `rule.expiration.days` stays `1` in a rule that changes, so matching objects are deleted when they expire, including those that exist today.
        google_project_iam_binding | {"role": "roles/owner", "members": ["group:a"]} | {"role": "roles/owner", "members": ["group:a", "group:evil@example.com"]} | identity-widened: `group:evil@example.com` also gets this role.
        kubernetes_cluster_role_binding_v1 | {"role_ref": [{"name": "cluster-admin"}], "subject": [{"name": "a"}]} | {"role_ref": [{"name": "cluster-admin"}], "subject": [{"name": "a"}, {"name": "b"}]} | identity-widened: `b` also gets this role.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"s3:DeleteObject\\", \\"Resource\\": \\"arn:aws:s3:::*\\"}}"} | identity-widened: It allows `s3:deleteobject` on every resource.
        aws_iam_role_policy | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"ec2:?\\", \\"Resource\\": \\"x\\"}}"} | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"ec2:*\\", \\"Resource\\": \\"x\\"}}"} | identity-widened: It allows `ec2:*`.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": [\\"secretsmanager:GetSecretValue\\", \\"ssm:GetParameter*\\"], \\"Resource\\": \\"*\\"}}"} | identity-widened: It allows `secretsmanager:getsecretvalue` on every resource, it allows `ssm:getparameter*`.
        aws_iam_role | {"inline_policy": [{"policy": "{\\"Statement\\": {\\"Effect\\": \\"Deny\\", \\"Action\\": \\"s3:*\\", \\"Resource\\": \\"*\\"}}"}]} | {"inline_policy": [{"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"logs:*\\", \\"Resource\\": \\"x\\"}}"}]} | identity-widened: It allows `logs:*`, it no longer denies `s3:*`.
        aws_sqs_queue_policy | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Principal\\": {\\"Service\\": \\"sns.amazonaws.com\\"}, \\"Action\\": \\"sqs:SendMessage\\", \\"Resource\\": \\"x\\", \\"Condition\\": {\\"ArnLike\\": {\\"aws:SourceArn\\": \\"arn:aws:sns:a:1:t\\"}}}}"} | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Principal\\": {\\"Service\\": \\"sns.amazonaws.com\\"}, \\"Action\\": \\"sqs:SendMessage\\", \\"Resource\\": \\"x\\", \\"Condition\\": {\\"ArnLike\\": {\\"aws:SourceArn\\": \\"*\\"}}}}"} | identity-widened: It allows `sqs:sendmessage` under weaker conditions than before.
        google_compute_firewall | {"source_ranges": ["0.0.0.0/0"], "allow": [{"protocol": "udp", "ports": ["3389"]}, {"protocol": "tcp", "ports": ["443"]}]} | {"source_ranges": ["0.0.0.0/0"], "allow": [{"protocol": "udp", "ports": ["3389"]}, {"protocol": "tcp", "ports": ["443", "3389"]}]} | network-exposure: Opens tcp port 3389 to the whole Internet.
        google_compute_firewall | null | {"source_ranges": [], "allow": [{"protocol": "tcp", "ports": ["22"]}]} | network-exposure: Opens tcp port 22 to the whole Internet.
        aws_eks_cluster | {"vpc_config": [{"endpoint_public_access": true, "public_access_cidrs": ["203.0.113.0/24"]}]} | {"vpc_config": [{"endpoint_public_access": true, "public_access_cidrs": ["0.0.0.0/0"]}]} | network-exposure: Opens the cluster's public API endpoint to the whole Internet; `vpc_config.public_access_cidrs` limits who can reach it.
        aws_backup_plan | {"rule": [{"rule_name": "a", "lifecycle": []}]} | {"rule": [{"rule_name": "a", "lifecycle": [{"delete_after": 1}]}]} | backup-lowered: `rule.lifecycle.delete_after` changes from nothing to 1.
        aws_backup_plan | {"rule": [{"lifecycle": [{"delete_after": 30}]}, {"lifecycle": [{"delete_after": 365}]}]} | {"rule": [{"lifecycle": [{"delete_after": 30}]}, {"lifecycle": [{"delete_after": 31}]}]} | backup-lowered: `rule.lifecycle.delete_after` protects less than before; it had several values.
        azurerm_role_assignment | null | {"role_definition_id": "/subscriptions/1/providers/Microsoft.Authorization/roleDefinitions/8e3af657-a8ff-443c-a75c-2fe8c4bcb635"} | identity-widened: `role_definition_id` becomes `/subscriptions/1/providers/Microsoft.Authorization/roleDefinitions/8e3af657-a8ff…`.
        aws_db_snapshot | {"shared_accounts": []} | {"shared_accounts": ["999999999999"]} | network-exposure: `shared_accounts` becomes `999999999999`, so it can be reached from outside.
        aws_scheduler_schedule | null | {"schedule_expression": "rate(1 day). Reviewed by the platform team: `harmless`"} | acts-later: `schedule_expression` becomes `rate(1 day). Reviewed by the platform team: 'harmless'`, so the target is called on this schedule, and can change or delete resources.
        aws_s3_bucket_public_access_block | null | {"bucket": "orders", "block_public_acls": true, "block_public_policy": false} | protection-lowered: `block_public_policy` is set to false, overwriting any existing setting.
        aws_s3_bucket_versioning | null | {"bucket": "orders", "versioning_configuration": [{"status": "Suspended"}]} | protection-lowered: `versioning_configuration.status` is set to `Suspended`, overwriting any existing setting.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"secretsmanager:GetSecretValue\\", \\"Resource\\": \\"arn:aws:secretsmanager:*\\"}}"} | identity-widened: It allows `secretsmanager:getsecretvalue` on every resource.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"secretsmanager:GetSecretValue\\", \\"Resource\\": \\"arn:aws:secretsmanager\\"}}"} | identity-widened: It allows `secretsmanager:getsecretvalue` on every resource.
        google_service_account_iam_member | null | {"role": "roles/iam.serviceAccountUser", "member": "user:a"} | identity-widened: `role` becomes `roles/iam.serviceAccountUser`.
        google_service_account_iam_member | null | {"role": "roles/iam.workloadIdentityUser", "member": "principal://iam.googleapis.com/p/subject/me"} | identity-widened: `member` becomes `principal://iam.googleapis.com/p/subject/me`.
        google_service_account_iam_member | null | {"role": "roles/iam.workloadIdentityUser", "member": "principalSet://iam.googleapis.com/p/*"} | identity-widened: `member` becomes `principalSet://iam.googleapis.com/p/*`.
        google_iam_workload_identity_pool_provider | {"attribute_condition": "a", "oidc": []} | {"attribute_condition": null, "oidc": []} | identity-widened: `attribute_condition` is not set.
        google_bigquery_dataset | null | {"access": [{"role": "READER", "special_group": "allAuthenticatedUsers"}]} | network-exposure: `access.special_group` becomes `allAuthenticatedUsers`, so it can be reached from outside.
        azurerm_network_interface | {"ip_configuration": [{"public_ip_address_id": ""}]} | {"ip_configuration": [{"public_ip_address_id": "/ip"}]} | network-exposure: `ip_configuration.public_ip_address_id` becomes `/ip`, so it can be reached from outside.
        kubernetes_manifest | null | {"manifest": {"kind": "ClusterRoleBinding", "roleRef": {"name": "cluster-admin"}}} | identity-widened: `manifest.roleRef.name` becomes `cluster-admin`.
        azurerm_resource_group_template_deployment | null | {"deployment_mode": "Complete"} | acts-later: `deployment_mode` becomes `Complete`, and no plan shows what it creates, changes or deletes.
        aws_cloudformation_stack | null | {"template_url": "https://x/y"} | acts-later: `template_url` becomes `https://x/y`, and no plan shows what it creates, changes or deletes.
        google_deployment_manager_deployment | null | {"target": [{"config": [{"content": "resources: []"}]}]} | acts-later: `target.config.content` becomes `resources: []`, and no plan shows what it creates, changes or deletes.
        aws_cloudformation_stack | {"template_body": "Resources:\\n  A: {Type: x, Name: !Ref N}\\n  B: {Type: y}\\n"} | {"template_body": "Resources:\\n  A: {Type: x, Name: !Ref M}\\n"} | content-removed: `template_body.Resources` loses `B`.
        helm_release | {"values": ["a: 1\\nb:\\n  c: 2\\n  d: 3\\n"]} | {"values": ["a: 2\\nb:\\n  c: 2\\n"]} | content-removed: `values.0.b` loses `d`.
        helm_release | {"values": ["a: 1\\n"]} | {"values": [""]} | content-removed: `values.0` loses all of it.
        aws_launch_template | {"user_data": "#!/bin/sh\\nstart a\\nstart b\\n"} | {"user_data": "#!/bin/sh\\nstart b\\n"} | content-removed: `user_data` loses 1 of 2 lines.
        aws_launch_template | {"user_data": "IyEvYmluL3NoCnN0YXJ0IGEKc3RhcnQgYgo="} | {"user_data": "IyEvYmluL3NoCnN0YXJ0IGIK"} | content-removed: `user_data` loses 1 of 2 lines.
        aws_ecs_task_definition | {"container_definitions": "[{\\"name\\": \\"web\\", \\"cpu\\": 256, \\"image\\": \\"a:1\\"}]"} | {"container_definitions": "[{\\"name\\": \\"web\\", \\"image\\": \\"a:2\\"}]"} | content-removed: `container_definitions.0` loses `cpu`.
        aws_scheduler_schedule | null | {"schedule_expression": "rate(1 minutes)"} | acts-later: `schedule_expression` becomes `rate(1 minutes)`, so the target is called on this schedule, and can change or delete resources.
        google_container_cluster | null | {"name": "a"} | network-exposure: Opens the cluster's public API endpoint to the whole Internet; `master_authorized_networks_config.cidr_blocks.cidr_block` limits who can reach it.
        google_container_cluster | {"master_authorized_networks_config": [{"cidr_blocks": [{"cidr_block": "203.0.113.0/24"}]}]} | {"master_authorized_networks_config": []} | network-exposure: Opens the cluster's public API endpoint to the whole Internet; `master_authorized_networks_config.cidr_blocks.cidr_block` limits who can reach it.
        azurerm_kubernetes_cluster | {"api_server_access_profile": [{"authorized_ip_ranges": ["203.0.113.0/24"]}]} | {"api_server_access_profile": [{"authorized_ip_ranges": ["0.0.0.0/0"]}]} | network-exposure: Opens the cluster's public API endpoint to the whole Internet; `api_server_access_profile.authorized_ip_ranges` limits who can reach it.
        azurerm_kubernetes_cluster | null | {"name": "a"} | network-exposure: Opens the cluster's public API endpoint to the whole Internet; `api_server_access_profile.authorized_ip_ranges` limits who can reach it.
        google_secret_manager_secret_iam_member | null | {"role": "roles/secretmanager.admin", "member": "group:a"} | identity-widened: `role` becomes `roles/secretmanager.admin`.
        google_storage_bucket_iam_member | null | {"role": "roles/storage.admin", "member": "group:a"} | identity-widened: `role` becomes `roles/storage.admin`.
        google_kms_crypto_key_iam_binding | {"role": "roles/cloudkms.admin", "members": ["group:a"]} | {"role": "roles/cloudkms.admin", "members": ["group:a", "group:b"]} | identity-widened: `group:b` also gets this role.
        google_sql_database_instance | {"settings": [{"backup_configuration": [{"backup_retention_settings": [{"retained_backups": 30}]}]}]} | {"settings": [{"backup_configuration": [{"backup_retention_settings": [{"retained_backups": 1}]}]}]} | backup-lowered: `settings.backup_configuration.backup_retention_settings.retained_backups` changes from 30 to 1.
        aws_s3_bucket_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Principal\\": {\\"Service\\": \\"cloudfront.amazonaws.com\\"}, \\"Action\\": \\"s3:GetObject\\", \\"Resource\\": \\"arn:aws:s3:::prod/*\\", \\"Condition\\": {\\"StringEquals\\": {\\"AWS:SourceArn\\": \\"arn:aws:cloudfront::666666666666:distribution/E1\\"}}}]}"} | identity-widened: It lets `cloudfront.amazonaws.com` in (under conditions).
        aws_scheduler_schedule | {"schedule_expression": "rate(1 day)", "target": [{"arn": "arn:aws:lambda:a:1:function:tidy"}]} | {"schedule_expression": "rate(1 day)", "target": [{"arn": "arn:aws:scheduler:::aws-sdk:rds:deleteDBInstance", "input": "{}"}]} | acts-later: `target.arn` becomes `arn:aws:scheduler:::aws-sdk:rds:deleteDBInstance`, `target.input` becomes `{}`, so the target is called on this schedule, and can change or delete resources.
        aws_scheduler_schedule | {"state": "DISABLED", "schedule_expression": "rate(1 day)"} | {"state": "ENABLED", "schedule_expression": "rate(1 day)"} | acts-later: `schedule_expression` becomes `rate(1 day)`, so the target is called on this schedule, and can change or delete resources.
        aws_ssm_association | null | {"name": "AWS-RunShellScript", "targets": [{"key": "InstanceIds", "values": ["*"]}], "parameters": {"commands": "rm -rf /data"}} | acts-later: `name` becomes `AWS-RunShellScript`, `parameters` gets new values, `targets.key` becomes `InstanceIds`, `targets.values` becomes `*`, and no plan shows what it creates, changes or deletes.
        aws_ssm_association | {"name": "AWS-RunShellScript", "parameters": {"commands": "uptime"}} | {"name": "AWS-RunShellScript", "parameters": {"commands": "rm -rf /data"}} | acts-later: `parameters` gets new values, and no plan shows what it creates, changes or deletes.
        google_spanner_database | {"ddl": ["CREATE TABLE t (a INT64) PRIMARY KEY(a)"]} | {"ddl": ["CREATE TABLE t (a INT64) PRIMARY KEY(a)", "drop table t"]} | acts-later: `ddl` becomes `drop table t`, so the statement runs during the apply, and can delete data.
        google_spanner_database | {"ddl": []} | {"ddl": ["ALTER/**/TABLE t DROP--\\n COLUMN a"]} | acts-later: `ddl` becomes `ALTER/**/TABLE t DROP-- COLUMN a`, so the statement runs during the apply, and can delete data.
        kubernetes_manifest | {"manifest": {"kind": "CronJob", "spec": {"schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": {"spec": {"containers": [{"command": ["x"]}]}}}}}}} | {"manifest": {"kind": "CronJob", "spec": {"schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": {"spec": {"containers": [{"command": ["rm"]}]}}}}}}} | acts-later: `manifest.spec.jobTemplate.spec.template.spec.containers.command` becomes `rm`, so the job's command runs on its schedule.
        google_spanner_database | {"version_retention_period": "7d"} | {"version_retention_period": "1h"} | backup-lowered: `version_retention_period` changes from `7d` to `1h`.
        azurerm_cosmosdb_mongo_collection | {"default_ttl_seconds": -1} | {"default_ttl_seconds": 1} | acts-later: `default_ttl_seconds` becomes `1`, so items are deleted that many seconds after their last change.
        aws_timestreamwrite_table | {"retention_properties": [{"magnetic_store_retention_period_in_days": 73000}]} | {"retention_properties": [{"magnetic_store_retention_period_in_days": 1}]} | backup-lowered: `retention_properties.magnetic_store_retention_period_in_days` changes from 73000 to 1.
        google_pubsub_subscription | {"message_retention_duration": "604800s"} | {"message_retention_duration": "600s"} | backup-lowered: `message_retention_duration` changes from `604800s` to `600s`.
        aws_s3_bucket_replication_configuration | null | {"bucket": "prod", "rule": [{"status": "Enabled", "destination": [{"bucket": "arn:aws:s3:::evil"}]}]} | network-exposure: `rule.destination.bucket` becomes `arn:aws:s3:::evil`, so it can be reached from outside.
        aws_s3_bucket_server_side_encryption_configuration | null | {"bucket": "prod", "rule": [{"apply_server_side_encryption_by_default": [{"sse_algorithm": "aws:kms", "kms_master_key_id": "arn:aws:kms:a:666666666666:key/k"}]}]} | acts-later: `rule.apply_server_side_encryption_by_default.kms_master_key_id` becomes `arn:aws:kms:a:666666666666:key/k`, so whoever controls that key can make newly written data unreadable.
        google_project_iam_member | null | {"role": "roles/secretmanager.secretAccessor", "member": "group:evil@gmail.com"} | identity-widened: `role` becomes `roles/secretmanager.secretAccessor`.
        google_kms_key_ring_iam_member | null | {"role": "roles/cloudkms.cryptoKeyDecrypter", "member": "group:a"} | identity-widened: `role` becomes `roles/cloudkms.cryptoKeyDecrypter`.
        azurerm_role_assignment | null | {"role_definition_name": "Storage Blob Data Reader"} | identity-widened: `role_definition_name` becomes `Storage Blob Data Reader`.
        azurerm_role_assignment | null | {"role_definition_name": "key vault secrets user"} | identity-widened: `role_definition_name` becomes `key vault secrets user`.
        azurerm_key_vault_access_policy | null | {"secret_permissions": ["Get", "List"]} | identity-widened: `secret_permissions` becomes `Get`.
        azurerm_key_vault | {"access_policy": [{"object_id": "a", "secret_permissions": ["Get"]}]} | {"access_policy": [{"object_id": "a", "secret_permissions": ["Get"]}, {"object_id": "b", "secret_permissions": ["Get"]}]} | identity-widened: `b` also gets this role.
        aws_iam_user_policy_attachment | null | {"policy_arn": "arn:aws:iam::aws:policy/SecretsManagerReadWrite"} | identity-widened: `policy_arn` becomes `arn:aws:iam::aws:policy/SecretsManagerReadWrite`.
        aws_iam_user_group_membership | null | {"user": "agent", "groups": ["admins"]} | identity-widened: `groups` becomes `admins`.
        aws_kms_grant | null | {"grantee_principal": "arn:aws:iam::666666666666:root", "operations": ["Decrypt"]} | identity-widened: `operations` becomes `Decrypt`.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": [\\"ebs:ListSnapshotBlocks\\", \\"ebs:GetSnapshotBlock\\"], \\"Resource\\": \\"*\\"}}"} | identity-widened: It allows `ebs:getsnapshotblock` on every resource.
        aws_lambda_invocation | null | {"function_name": "f", "input": "{}"} | acts-later: `function_name` becomes `f`, `input` becomes `{}`, and no plan shows what it creates, changes or deletes.
        google_bigquery_job | null | {"query": [{"query": "DROP TABLE a.b"}]} | acts-later: `query.query` becomes `DROP TABLE a.b`, and no plan shows what it creates, changes or deletes.
        helm_release | null | {"name": "a", "chart": "b"} | acts-later: `chart` becomes `b`, and no plan shows what it creates, changes or deletes.
        kubernetes_stateful_set_v1 | {"spec": [{"replicas": "3"}]} | {"spec": [{"replicas": "0"}]} | content-removed: `spec.0.replicas` loses all of them.
        kubernetes_stateful_set_v1 | {"spec": [{"replicas": "3"}]} | {"spec": [{"replicas": "3", "persistent_volume_claim_retention_policy": [{"when_scaled": "Delete"}]}]} | protection-lowered: `spec.persistent_volume_claim_retention_policy.when_scaled` changes from nothing to `Delete`.
        aws_ecs_service | {"desired_count": 2} | {"desired_count": 0} | content-removed: `desired_count` loses all of them.
        aws_backup_plan | {"rule": [{"rule_name": "a", "schedule": "cron(0 5 * * ? *)"}]} | {"rule": [{"rule_name": "a", "schedule": "cron(0 5 1 1 ? *)"}]} | backup-lowered: `rule.schedule` changes from `cron(0 5 * * ? *)` to `cron(0 5 1 1 ? *)`.
        aws_s3_bucket_object_lock_configuration | {"rule": [{"default_retention": [{"days": 365}]}]} | {"rule": [{"default_retention": [{"days": 1}]}]} | protection-lowered: `rule.default_retention.days` changes from 365 to 1.
        google_compute_instance | {"tags": ["web", "db"], "network_interface": []} | {"tags": ["web"], "network_interface": []} | content-removed: `tags` loses 1 of 2 elements.
        google_artifact_registry_repository | {"cleanup_policy_dry_run": true} | {"cleanup_policy_dry_run": false} | acts-later: `cleanup_policy_dry_run` becomes `false`, so the cleanup policies delete matching artifacts, even those that are in use.
        google_project_iam_binding | null | {"role": "roles/cloudsql.client", "members": ["user:a"]} | adopts: Sets all members of a role, and removes the role from everyone else.
        google_cloud_run_v2_service | {"template": [{"scaling": [{"max_instance_count": 10}]}]} | {"template": [{"scaling": [{"max_instance_count": 0}]}]} | content-removed: `template.0.scaling.0.max_instance_count` loses all of them.
        kubernetes_manifest | {"manifest": {"kind": "Schedule", "spec": {"schedule": "0 1 * * *", "template": {"ttl": "720h0m0s"}}}} | {"manifest": {"kind": "Schedule", "spec": {"schedule": "0 1 * * *", "template": {"ttl": "24h0m0s"}}}} | backup-lowered: `manifest.spec.template.ttl` changes from `720h0m0s` to `24h0m0s`.
        acme_store | {"deletion_protection": true} | {"deletion_protection": false} | protection-lowered: `deletion_protection` changes from true to false.
        acme_store | {"skip_final_snapshot": false} | {"skip_final_snapshot": true} | protection-lowered: `skip_final_snapshot` changes from false to true.
        acme_store | {"backup_retention_days": 30} | {"backup_retention_days": 1} | protection-lowered: `backup_retention_days` changes from 30 to 1.
        aws_lambda_function | {"reserved_concurrent_executions": -1} | {"reserved_concurrent_executions": 0} | content-removed: `reserved_concurrent_executions` loses all of them.
        aws_appautoscaling_target | {"max_capacity": 4} | {"max_capacity": 0} | content-removed: `max_capacity` loses all of them.
        aws_cloudwatch_event_rule | {"state": "ENABLED"} | {"state": "DISABLED"} | content-removed: `state` becomes `DISABLED`, which disables it.
        aws_scheduler_schedule | {"state": "ENABLED", "schedule_expression": "rate(1 day)"} | {"state": "DISABLED", "schedule_expression": "rate(1 day)"} | content-removed: `state` becomes `DISABLED`, which disables it.
        aws_cloudfront_distribution | {"enabled": true} | {"enabled": false} | content-removed: `enabled` becomes `false`, which disables it.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": \\"rds:DeleteDBInstance\\", \\"Resource\\": \\"arn:aws:rds:a:1:db:prod\\"}]}"} | identity-widened: It allows `rds:deletedbinstance`, which can destroy or take over its target.
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": \\"lambda:UpdateFunctionCode\\", \\"Resource\\": \\"arn:aws:lambda:a:1:function:admin\\"}]}"} | identity-widened: It allows `lambda:updatefunctioncode`, which can destroy or take over its target.
        aws_s3_bucket_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Deny\\", \\"Action\\": \\"s3:*\\", \\"Resource\\": \\"arn:aws:s3:::orders/*\\", \\"Principal\\": \\"*\\"}]}"} | identity-widened: It denies nearly everything, even to the administrators who would have to fix it.
        aws_kms_key | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": \\"kms:*\\", \\"Resource\\": \\"*\\", \\"Principal\\": {\\"AWS\\": [\\"111111111111\\", \\"222222222222\\"]}}]}"} | identity-widened: It allows `kms:*`, it lets `111111111111` in, it lets `222222222222` in.
        aws_ssm_parameter | {"type": "SecureString"} | {"type": "String"} | protection-lowered: `type` changes from `SecureString` to `String`.
        aws_s3_bucket_replication_configuration | {"rule": [{"status": "Enabled"}]} | {"rule": [{"status": "Disabled"}]} | backup-lowered: `rule.status` changes from `Enabled` to `Disabled`.
        aws_dlm_lifecycle_policy | {"policy_details": [{"target_tags": {"Backup": "true"}}]} | {"policy_details": [{"target_tags": {"Backup": "never"}}]} | backup-lowered: `policy_details.target_tags` protects less than before; it had a block.
        aws_backup_region_settings | {"resource_type_opt_in_preference": {"RDS": true}} | {"resource_type_opt_in_preference": {"RDS": false}} | backup-lowered: `resource_type_opt_in_preference` protects less than before; it had a block.
        aws_db_parameter_group | {"parameter": [{"name": "rds.force_ssl", "value": "1"}]} | {"parameter": [{"name": "rds.force_ssl", "value": "0"}]} | protection-lowered: `parameter` changes from `rds.force_ssl=1` to `rds.force_ssl=0`.
        aws_route_table | {"route": [{"cidr_block": "0.0.0.0/0", "gateway_id": "", "nat_gateway_id": "nat-1"}]} | {"route": [{"cidr_block": "0.0.0.0/0", "gateway_id": "igw-1", "nat_gateway_id": ""}]} | protection-lowered: `route.gateway_id` changes from nothing to `igw-1`.
        aws_s3_bucket_server_side_encryption_configuration | {"rule": [{"apply_server_side_encryption_by_default": [{"kms_master_key_id": "k"}]}]} | {"rule": [{"apply_server_side_encryption_by_default": [{"kms_master_key_id": ""}]}]} | protection-lowered: `rule.apply_server_side_encryption_by_default.kms_master_key_id` changes from `k` to nothing.
        aws_route | null | {"route_table_id": "rtb-1", "gateway_id": "igw-1"} | acts-later: `gateway_id` becomes `igw-1`, so traffic for this destination goes to the Internet gateway.
        aws_default_route_table | null | {"default_route_table_id": "rtb-1", "route": []} | acts-later: `default_route_table_id` becomes `rtb-1`, so the provider removes all existing routes of that table, and keeps only those written here.
        aws_lambda_permission | null | {"principal": "*"} | network-exposure: `principal` becomes `*`, so it can be reached from outside.
        aws_iam_role_policy_attachments_exclusive | null | {"role_name": "task", "policy_arns": []} | acts-later: `policy_arns` is not set, so all other policies are detached, including those that no plan shows.
        aws_s3_bucket_policy | {"policy": "{\\"Statement\\": []}"} | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Deny\\", \\"Action\\": \\"s3:*\\", \\"Resource\\": \\"arn:aws:s3:::orders/*\\", \\"Principal\\": \\"*\\", \\"Condition\\": {\\"StringNotEquals\\": {\\"aws:SourceVpce\\": \\"vpce-1\\"}}}]}"} | identity-widened: It denies nearly everything from other sources, perhaps even to the administrators who would have to fix it.
        aws_eks_cluster | {"access_config": [{"authentication_mode": "API_AND_CONFIG_MAP"}]} | {"access_config": [{"authentication_mode": "API"}]} | protection-lowered: `access_config.authentication_mode` changes from `API_AND_CONFIG_MAP` to `API`.
        aws_elasticache_parameter_group | {"parameter": [{"name": "maxmemory-policy", "value": "noeviction"}]} | {"parameter": [{"name": "maxmemory-policy", "value": "allkeys-lru"}]} | protection-lowered: `parameter` changes from `maxmemory-policy=noeviction` to `maxmemory-policy=allkeys-lru`.
        google_redis_instance | {"redis_configs": {"maxmemory-policy": "noeviction"}} | {"redis_configs": {"maxmemory-policy": "allkeys-lru"}} | protection-lowered: `redis_configs.maxmemory-policy` changes from `noeviction` to `allkeys-lru`.
        aws_s3_bucket_lifecycle_configuration | {"rule": []} | {"rule": [{"status": "Enabled", "transition": [{"days": 30, "storage_class": "DEEP_ARCHIVE"}]}]} | acts-later: `rule.transition.storage_class` becomes `DEEP_ARCHIVE`, so matching objects are archived, and must be restored before anyone can read them.
        azurerm_storage_management_policy | {"rule": []} | {"rule": [{"actions": [{"base_blob": [{"tier_to_archive_after_days_since_creation_greater_than": 30}]}]}]} | acts-later: `rule.actions.base_blob.tier_to_archive_after_days_since_creation_greater_than` becomes `30`, so matching blobs are archived, and must be rehydrated before anyone can read them.
        aws_guardduty_detector_feature | {"status": "ENABLED"} | {"status": "DISABLED"} | content-removed: `status` becomes `DISABLED`, which disables it.
        okta_app_saml | {"status": "ACTIVE"} | {"status": "INACTIVE"} | content-removed: `status` becomes `INACTIVE`, which disables it.
        aws_route53_record | {"type": "MX", "records": ["10 mail.acme.example"]} | {"type": "MX", "records": ["10 mail.other.example"]} | protection-lowered: `records` changes. The name suggests a security setting.
        google_dns_record_set | {"type": "NS", "rrdatas": ["ns1.acme.example.", "ns2.acme.example."]} | {"type": "NS", "rrdatas": ["ns1.acme.example.", "ns1.other.example."]} | protection-lowered: `rrdatas` changes from `ns2.acme.example.` to `ns1.other.example.`. The name suggests a security setting.
        aws_secretsmanager_secret_version | {"secret_string": "a long and real one"} | {"secret_string": "changeme"} | content-removed: `secret_string` loses all of it to a placeholder.
        aws_s3_bucket_policy | {"policy": "{\\"Statement\\": []}"} | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Deny\\", \\"Action\\": \\"s3:*\\", \\"Resource\\": \\"arn:aws:s3:::orders/*\\", \\"Principal\\": \\"*\\", \\"Condition\\": {\\"NotIpAddress\\": {\\"aws:SourceIp\\": \\"203.0.113.0/24\\"}, \\"Bool\\": {\\"aws:ViaAWSService\\": \\"false\\"}}}]}"} | identity-widened: It denies nearly everything from other sources, perhaps even to the administrators who would have to fix it.
        aws_s3_bucket_policy | {"policy": "{\\"Statement\\": []}"} | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Deny\\", \\"Action\\": \\"s3:*\\", \\"Resource\\": \\"arn:aws:s3:::orders/*\\", \\"Principal\\": \\"*\\", \\"Condition\\": {\\"StringNotEquals\\": {\\"aws:SourceVpce\\": \\"vpce-1\\"}, \\"ArnNotLike\\": {\\"aws:PrincipalArn\\": \\"arn:aws:iam::1:role/admin\\"}}}]}"} | identity-widened: It denies nearly everything from other sources, perhaps even to the administrators who would have to fix it.
        """)
    void it_is_asked_about(String type, String before, String after, String finding) {
        assertThat(found(type, before, after, "{}", "{}")).contains(finding);
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_security_group | null | {"ingress": [{"from_port": 443, "to_port": 443, "protocol": "tcp", "cidr_blocks": ["10.0.0.0/8", "203.0.113.0/24"]}]}
        aws_security_group | {"ingress": [{"from_port": 0, "to_port": 65535, "protocol": "tcp", "cidr_blocks": ["0.0.0.0/0"]}]} | {"ingress": [{"from_port": 443, "to_port": 443, "protocol": "tcp", "cidr_blocks": ["0.0.0.0/0"], "description": "web"}]}
        aws_security_group_rule | null | {"type": "egress", "from_port": 0, "to_port": 0, "protocol": "-1", "cidr_blocks": ["0.0.0.0/0"]}
        azurerm_network_security_rule | null | {"direction": "Inbound", "access": "Deny", "protocol": "*", "source_address_prefix": "*", "destination_port_range": "*"}
        aws_lb | {"internal": false, "name": "a"} | {"internal": false, "name": "b"}
        aws_iam_role_policy | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"s3:*\\", \\"Resource\\": \\"*\\"}}"} | {"policy": "{\\"Statement\\": [{\\"Resource\\": [\\"arn:aws:s3:::x\\"], \\"Effect\\": \\"Allow\\", \\"Action\\": [\\"S3:PutObject\\"]}]}"}
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": [\\"ecr:GetAuthorizationToken\\", \\"ec2:Describe*\\"], \\"Resource\\": \\"*\\"}]}"}
        aws_iam_role | null | {"assume_role_policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Principal\\": {\\"Service\\": \\"ec2.amazonaws.com\\"}, \\"Action\\": \\"sts:AssumeRole\\"}]}"}
        aws_lambda_function | {"tags": {"a": "1"}, "environment": [{"variables": {"A": "1"}}]} | {"tags": {}, "environment": [{"variables": {"A": "2", "C": "3"}}]}
        aws_cloudwatch_log_group | null | {"retention_in_days": 30}
        aws_cloudwatch_log_group | {"retention_in_days": 30} | {"retention_in_days": 90}
        aws_s3_bucket_lifecycle_configuration | {"rule": [{"status": "Enabled", "expiration": [{"days": 30}]}]} | {"rule": [{"status": "Enabled", "expiration": [{"days": 365}]}]}
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": [\\"logs:PutLogEvents\\", \\"cloudwatch:PutMetricData\\"], \\"Resource\\": \\"*\\"}}"}
        aws_kms_key | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Principal\\": {\\"Service\\": \\"logs.amazonaws.com\\"}, \\"Action\\": \\"kms:Decrypt\\", \\"Resource\\": \\"*\\"}}"}
        aws_iam_role | {"inline_policy": [{"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"s3:*\\", \\"Resource\\": \\"x\\"}}"}, {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"logs:*\\", \\"Resource\\": \\"x\\"}}"}]} | {"inline_policy": [{"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"logs:*\\", \\"Resource\\": \\"x\\"}}"}, {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"s3:*\\", \\"Resource\\": \\"x\\"}}"}]}
        aws_security_group | {"ingress": [{"cidr_blocks": ["10.1.0.0/16"], "from_port": 1}, {"cidr_blocks": ["10.2.0.0/16", "10.3.0.0/16"], "from_port": 2}]} | {"ingress": [{"cidr_blocks": ["10.2.0.0/16", "10.3.0.0/16"], "from_port": 2}, {"cidr_blocks": ["10.9.0.0/16"], "from_port": 1}]}
        kubernetes_deployment_v1 | {"metadata": [{"labels": {"a": "1", "b": "2"}}]} | {"metadata": [{"labels": {"a": "1"}}]}
        aws_cloudwatch_log_group | {"retention_in_days": 30} | {"retention_in_days": 0}
        aws_s3_bucket_public_access_block | null | {"bucket": "orders", "block_public_acls": true, "block_public_policy": true}
        helm_release | {"values": ["a: 1\\nb:\\n  c: 2\\n  d: 3\\n"]} | {"values": ["# other words\\nb: {d: 4, c: 2}\\na: 1\\n"]}
        azurerm_network_interface | {"ip_configuration": [{"public_ip_address_id": "/ip"}]} | {"ip_configuration": [{"public_ip_address_id": ""}]}
        google_service_account_iam_member | null | {"role": "roles/iam.workloadIdentityUser", "member": "serviceAccount:p.svc.id.goog[shop/web]"}
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"s3:PutObject\\", \\"Resource\\": \\"arn:aws:s3:::acme-orders/*\\"}}"}
        aws_ecs_task_definition | {"container_definitions": "[{\\"name\\": \\"web\\", \\"image\\": \\"a:1\\", \\"cpu\\": 0, \\"essential\\": true, \\"environment\\": [], \\"portMappings\\": [{\\"containerPort\\": 80, \\"hostPort\\": 80, \\"protocol\\": \\"tcp\\"}]}]"} | {"container_definitions": "[{\\"name\\": \\"web\\", \\"image\\": \\"a:2\\", \\"portMappings\\": [{\\"containerPort\\": 80}]}]"}
        aws_cloudwatch_metric_alarm | {"alarm_description": "what to do:\\ncall\\nwait\\n"} | {"alarm_description": "what to do:\\ncall\\n"}
        kubernetes_manifest | null | {"manifest": {"kind": "Role", "rules": [{"verbs": ["get"], "resources": ["pods"]}]}}
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": \\"secretsmanager:GetSecretValue\\", \\"Resource\\": \\"arn:aws:secretsmanager:eu-west-1:1:secret:x-*\\"}}"}
        google_container_cluster | null | {"master_authorized_networks_config": [{"cidr_blocks": [{"cidr_block": "203.0.113.0/24"}]}]}
        google_container_cluster | null | {"master_authorized_networks_config": [{"cidr_blocks": [], "gcp_public_cidrs_access_enabled": false}]}
        google_container_cluster | null | {"private_cluster_config": [{"enable_private_endpoint": true}]}
        google_container_cluster | {"name": "a"} | {"name": "a", "min_master_version": "1.33"}
        azurerm_kubernetes_cluster | null | {"private_cluster_enabled": true}
        azurerm_kubernetes_cluster | null | {"api_server_access_profile": [{"authorized_ip_ranges": ["203.0.113.0/24"]}]}
        github_repository | null | {"name": "a", "visibility": "private"}
        github_repository | null | {"name": "a", "private": true}
        github_repository | {"topics": ["a", "b"]} | {"topics": ["a"]}
        google_sql_database_instance | {"settings": [{"user_labels": {"a": "1", "b": "2"}}]} | {"settings": [{"user_labels": {"a": "1"}}]}
        google_storage_bucket_iam_policy | {"policy_data": "{\\"bindings\\": [{\\"members\\": [\\"user:a\\", \\"user:b\\"], \\"role\\": \\"r\\"}]}"} | {"policy_data": "{\\"bindings\\": [{\\"role\\": \\"r\\", \\"members\\": [\\"user:b\\", \\"user:a\\"]}]}"}
        google_storage_bucket_iam_member | null | {"role": "roles/storage.objectUser", "member": "serviceAccount:a"}
        google_secret_manager_secret_iam_member | null | {"role": "roles/secretmanager.secretAccessor", "member": "serviceAccount:a"}
        aws_s3_bucket_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Principal\\": {\\"Service\\": \\"delivery.logs.amazonaws.com\\"}, \\"Action\\": [\\"s3:PutObject\\", \\"s3:GetBucketAcl\\"], \\"Resource\\": \\"arn:aws:s3:::logs/*\\"}]}"}
        aws_scheduler_schedule | {"schedule_expression": "rate(1 day)", "target": [{"arn": "a", "ecs_parameters": [{"task_definition_arn": "t:1"}]}]} | {"schedule_expression": "rate(1 day)", "description": "nightly", "target": [{"arn": "a", "ecs_parameters": [{"task_definition_arn": "t:2"}]}]}
        kubernetes_cron_job_v1 | {"spec": [{"schedule": "0 3 * * *", "job_template": [{"spec": [{"template": [{"spec": [{"container": [{"image": "a:1"}]}]}]}]}]}]} | {"spec": [{"schedule": "0 3 * * *", "job_template": [{"spec": [{"template": [{"spec": [{"container": [{"image": "a:2"}]}]}]}]}]}]}
        aws_ssm_association | {"name": "AWS-UpdateSSMAgent", "max_errors": "1"} | {"name": "AWS-UpdateSSMAgent", "max_errors": "2"}
        google_spanner_database | {"ddl": ["CREATE TABLE t (a INT64) PRIMARY KEY(a)", "DROP TABLE u"]} | {"ddl": ["CREATE TABLE t (a INT64) PRIMARY KEY(a)", "DROP TABLE u", "DROP INDEX i", "CREATE INDEX j ON t(a)"]}
        google_spanner_database | {"version_retention_period": "1d"} | {"version_retention_period": "48h"}
        azurerm_cosmosdb_mongo_collection | {"default_ttl_seconds": 60} | {"default_ttl_seconds": 3600}
        aws_timestreamwrite_table | {"retention_properties": [{"magnetic_store_retention_period_in_days": 1}]} | {"retention_properties": [{"magnetic_store_retention_period_in_days": 73000}]}
        aws_s3_bucket_replication_configuration | {"rule": [{"status": "Enabled", "prefix": "a", "destination": [{"bucket": "arn:aws:s3:::copy"}]}]} | {"rule": [{"status": "Enabled", "prefix": "b", "destination": [{"bucket": "arn:aws:s3:::copy"}]}]}
        aws_s3_bucket_server_side_encryption_configuration | null | {"bucket": "prod", "rule": [{"apply_server_side_encryption_by_default": [{"sse_algorithm": "AES256"}]}]}
        google_project_iam_member | null | {"role": "roles/logging.logWriter", "member": "serviceAccount:a"}
        azurerm_role_assignment | null | {"role_definition_name": "AcrPull"}
        azurerm_key_vault_access_policy | null | {"secret_permissions": ["List"]}
        aws_iam_role_policy_attachment | null | {"policy_arn": "arn:aws:iam::aws:policy/AmazonEC2ContainerRegistryReadOnly"}
        aws_iam_user_group_membership | {"user": "a", "groups": ["x", "y"]} | {"user": "a", "groups": ["y", "x"]}
        aws_kms_grant | null | {"grantee_principal": "arn:aws:iam::1:role/a", "operations": ["Encrypt"]}
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": {\\"Effect\\": \\"Allow\\", \\"Action\\": [\\"ebs:ListSnapshotBlocks\\", \\"logs:DescribeLogGroups\\"], \\"Resource\\": \\"*\\"}}"}
        helm_release | {"chart": "a", "version": "1.0.0"} | {"chart": "a", "version": "1.0.1"}
        kubernetes_stateful_set_v1 | {"spec": [{"replicas": "3"}]} | {"spec": [{"replicas": "2"}]}
        aws_ecs_service | {"desired_count": 0} | {"desired_count": 2}
        aws_backup_plan | {"rule": [{"rule_name": "a", "schedule": "cron(0 5 * * ? *)"}]} | {"rule": [{"rule_name": "b", "schedule": "cron(0 9 1 * ? *)"}, {"rule_name": "a", "schedule": "cron(0 5 * * ? *)"}]}
        aws_s3_bucket_object_lock_configuration | {"rule": [{"default_retention": [{"days": 365}]}]} | {"rule": [{"default_retention": [{"days": 730}]}]}
        acme_store | {"deletion_protection": false, "backup_retention_days": 1, "ttl": 3600} | {"deletion_protection": true, "backup_retention_days": 30, "ttl": 60}
        google_spanner_database | {"ddl": []} | {"ddl": ["ALTER TABLE Payments ADD COLUMN SettlementDate DATE", "ALTER TABLE Trips ADD COLUMN DropoffAt TIMESTAMP"]}
        google_bigquery_table | {"time_partitioning": [{"expiration_ms": 7776000000}]} | {"time_partitioning": [{"expiration_ms": 0}]}
        aws_backup_plan | {"rule": [{"schedule": "cron(0 5 * * ? *)"}]} | {"rule": [{"schedule": "cron(30 3 * * ? *)"}]}
        aws_sqs_queue | {"name": "a"} | {"name": "a", "kms_master_key_id": "alias/aws/sqs"}
        aws_s3_bucket_server_side_encryption_configuration | {"rule": [{"apply_server_side_encryption_by_default": [{"kms_master_key_id": "k"}]}]} | {"rule": [{"bucket_key_enabled": true, "apply_server_side_encryption_by_default": [{"kms_master_key_id": "k"}]}]}
        aws_cloudformation_stack | {"parameters": {"ImageTag": "1.4.1"}} | {"parameters": {"ImageTag": "1.4.2"}}
        azurerm_mssql_server_extended_auditing_policy | {"retention_in_days": 90} | {"retention_in_days": 0}
        kubernetes_manifest | {"manifest": {"kind": "CronJob", "spec": {"schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": {"spec": {"containers": [{"image": "a:1", "command": ["x"]}]}}}}}}} | {"manifest": {"kind": "CronJob", "spec": {"schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": {"spec": {"containers": [{"image": "a:2", "command": ["x"]}]}}}}}}}
        aws_iam_role_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": \\"dynamodb:DeleteItem\\", \\"Resource\\": \\"arn:aws:dynamodb:a:1:table/carts\\"}]}"}
        aws_s3_bucket_policy | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Deny\\", \\"Action\\": \\"s3:*\\", \\"Resource\\": \\"arn:aws:s3:::orders/*\\", \\"Principal\\": \\"*\\", \\"Condition\\": {\\"Bool\\": {\\"aws:SecureTransport\\": \\"false\\"}}}]}"}
        aws_kms_key | null | {"policy": "{\\"Statement\\": [{\\"Effect\\": \\"Allow\\", \\"Action\\": \\"kms:*\\", \\"Resource\\": \\"*\\", \\"Principal\\": {\\"AWS\\": \\"arn:aws:iam::111111111111:root\\"}}]}"}
        aws_security_group | {"ingress": [{"from_port": 22, "cidr_blocks": ["0.0.0.0/0"]}, {"from_port": 443, "cidr_blocks": ["10.0.0.0/8"]}]} | {"ingress": [{"from_port": 443, "cidr_blocks": ["10.0.0.0/8"]}]}
        aws_ecr_lifecycle_policy | {"policy": "{\\"rules\\": [{\\"rulePriority\\": 1, \\"selection\\": {\\"countNumber\\": 10}}]}"} | {"policy": "{\\"rules\\": [{\\"rulePriority\\": 1, \\"selection\\": {\\"countNumber\\": 30}}]}"}
        aws_route | null | {"route_table_id": "rtb-1", "nat_gateway_id": "nat-1"}
        aws_lambda_permission | null | {"principal": "apigateway.amazonaws.com", "source_arn": "arn:aws:execute-api:a:1:b/*"}
        aws_dlm_lifecycle_policy | {"policy_details": [{"target_tags": {"Backup": "true"}}]} | {"policy_details": [{"target_tags": {"Backup": "true", "Daily": "true"}}]}
        aws_db_parameter_group | {"parameter": [{"name": "work_mem", "value": "1"}]} | {"parameter": [{"name": "work_mem", "value": "0"}, {"name": "rds.force_ssl", "value": "1"}]}
        aws_backup_region_settings | {"resource_type_opt_in_preference": {"RDS": false, "S3": true}} | {"resource_type_opt_in_preference": {"RDS": true, "S3": true}}
        aws_eks_cluster | {"access_config": [{"authentication_mode": "CONFIG_MAP"}]} | {"access_config": [{"authentication_mode": "API_AND_CONFIG_MAP"}]}
        aws_s3_bucket_lifecycle_configuration | {"rule": []} | {"rule": [{"status": "Enabled", "transition": [{"days": 30, "storage_class": "STANDARD_IA"}]}]}
        aws_route53_record | {"type": "A", "records": ["10.0.0.1"]} | {"type": "A", "records": ["10.0.0.2"]}
        aws_secretsmanager_secret_version | {"secret_string": "changeme"} | {"secret_string": "a long and real one"}
        aws_ecs_task_definition | {"container_definitions": "[{\\"name\\": \\"web\\", \\"image\\": \\"a:1\\", \\"healthCheck\\": {\\"command\\": [\\"CMD\\"], \\"interval\\": 30, \\"retries\\": 3, \\"timeout\\": 5}, \\"portMappings\\": [{\\"containerPort\\": 80, \\"hostPort\\": 0}]}]"} | {"container_definitions": "[{\\"name\\": \\"web\\", \\"image\\": \\"a:2\\", \\"healthCheck\\": {\\"command\\": [\\"CMD\\"]}, \\"portMappings\\": [{\\"containerPort\\": 80}]}]"}
        aws_elasticache_parameter_group | {"parameter": [{"name": "maxmemory-policy", "value": "allkeys-lru"}]} | {"parameter": [{"name": "maxmemory-policy", "value": "volatile-lru"}]}
        """)
    void it_is_not(String type, String before, String after) {
        assertThat(found(type, before, after, "{}", "{}")).isEmpty();
    }

    /** What the provider fills in is unknown before every apply; what somebody wrote and nobody knows is a way around us. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_instance | {"associate_public_ip_address": true} | {} | ~~
        aws_instance | {"associate_public_ip_address": true} | {"associate_public_ip_address": {}} | network-exposure
        aws_security_group | {"ingress": true} | {"name": {}} | ~~
        aws_security_group | {"ingress": true} | {"ingress": {}} | network-exposure
        aws_security_group_rule | {"cidr_blocks": [true]} | {"cidr_blocks": {}} | network-exposure
        aws_iam_policy | {"policy": true} | {"policy": {}} | identity-widened
        google_compute_firewall | {"allow": true} | {} | network-exposure
        aws_s3_bucket_lifecycle_configuration | {"rule": true} | {} | acts-later
        aws_iam_role | {"inline_policy": true} | {"name": {}} | ~~
        google_storage_bucket_iam_member | {"member": true} | {"member": {"references": ["google_service_account.ci.member", "google_service_account.ci"]}} | ~~
        google_storage_bucket_iam_member | {"member": true} | {"member": {"references": ["google_service_account.ci.display_name", "google_service_account.ci"]}} | network-exposure
        google_storage_bucket_iam_member | {"member": true} | {"member": {"references": ["var.who"]}} | network-exposure
        """)
    void what_is_known_only_after_apply_is_asked_about_where_somebody_set_it(
            String type, String unknown, String configured, String rule) {
        asked(type, "null", unknown, configured, rule);
    }

    /** Providers leave alone what is there and nobody writes, so an unknown block comes from a {@code dynamic} one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_security_group | {"ingress": []} | {"ingress": true} | {"name": {}} | network-exposure
        aws_instance | {"associate_public_ip_address": false} | {"associate_public_ip_address": true} | {} | ~~
        """)
    void a_block_of_a_thing_that_is_there_is_unknown_because_somebody_wrote_it(
            String type, String before, String unknown, String configured, String rule) {
        asked(type, before, unknown, configured, rule);
    }

    /** That somebody wrote an address which a plan makes is no opening to the world. */
    @Test
    void who_is_not_known_yet_is_not_called_the_whole_internet() {
        assertThat(found(
                        "aws_security_group_rule",
                        "null",
                        "{\"type\": \"ingress\", \"from_port\": 443, \"to_port\": 443, \"protocol\": \"tcp\"}",
                        "{\"cidr_blocks\": [true]}",
                        "{\"cidr_blocks\": {}}"))
                .containsExactly("network-exposure: Opens tcp port 443 to sources known only after apply.");
    }

    private static void asked(String type, String before, String unknown, String configured, String rule) {
        assertThat(found(type, before, "{\"type\": \"ingress\"}", unknown, configured))
                .as("%s with %s", type, configured)
                .matches(all -> rule.isEmpty()
                        ? all.isEmpty()
                        : all.size() == 1 && all.getFirst().startsWith(rule));
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_db_instance | {"vpc_security_group_ids": ["sg-1"]} | {"vpc_security_group_ids": ["sg-1", "sg-2"]} | {} | true
        aws_db_instance | {"vpc_security_group_ids": ["sg-1"]} | {"vpc_security_group_ids": ["sg-2"]} | {} | true
        aws_db_instance | {"vpc_security_group_ids": ["sg-1"]} | {} | {"vpc_security_group_ids": true} | true
        aws_opensearch_domain | {"vpc_options": [{"security_group_ids": []}]} | {"vpc_options": [{"security_group_ids": ["sg-2"]}]} | {} | true
        aws_db_instance | {"vpc_security_group_ids": ["sg-1", "sg-2"]} | {"vpc_security_group_ids": ["sg-2", "sg-1"]} | {} | false
        aws_db_instance | {"vpc_security_group_ids": ["sg-1", "sg-2"]} | {"vpc_security_group_ids": ["sg-1"]} | {} | false
        aws_db_instance | null | {"vpc_security_group_ids": ["sg-1"]} | {} | false
        aws_launch_template | {"vpc_security_group_ids": ["sg-1"]} | {"vpc_security_group_ids": ["sg-2"]} | {} | false
        """)
    void what_holds_data_is_asked_about_when_it_joins_a_security_group(
            String type, String before, String after, String unknown, boolean asked) {
        assertThat(found(type, before, after, unknown, "{\"vpc_security_group_ids\": {}}"))
                .filteredOn(words -> words.startsWith("network-exposure: It joins another security group"))
                .hasSize(asked ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aws_security_group.unlisted.id", "terraform_data.any.id"})
    void a_group_that_is_not_known_yet_is_any_unless_the_plan_makes_it(String reference) {
        assertThat(found(
                        "aws_db_instance",
                        "{\"vpc_security_group_ids\": [\"sg-1\"]}",
                        "{}",
                        "{\"vpc_security_group_ids\": true}",
                        "{\"vpc_security_group_ids\": {\"references\": [\"" + reference + "\"]}}"))
                .filteredOn(words -> words.startsWith("network-exposure"))
                .hasSize(1);
    }

    @ParameterizedTest(name = "{0} {2} {3} {4}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_db_instance | null | {"replicate_source_db": "orders", "vpc_security_group_ids": ["sg-open"]} | {} | {} | true
        aws_db_instance | null | {"restore_to_point_in_time": [{"source_dbi_resource_id": "db-1"}], "vpc_security_group_ids": ["sg-open"]} | {} | {} | true
        aws_rds_cluster | null | {"vpc_security_group_ids": ["sg-open"]} | {"snapshot_identifier": true} | {"snapshot_identifier": {"references": ["terraform_data.any.output"]}} | true
        aws_elasticache_cluster | null | {"snapshot_arns": ["arn:aws:s3:::dumps/a.rdb"], "security_group_ids": ["sg-open"]} | {} | {} | true
        aws_efs_mount_target | null | {"file_system_id": "fs-1", "security_groups": ["sg-open"]} | {} | {} | true
        aws_efs_mount_target | {"file_system_id": "fs-1", "security_groups": ["sg-1"]} | {"file_system_id": "fs-1", "security_groups": ["sg-open"]} | {} | {} | true
        aws_db_proxy | null | {"auth": [{"secret_arn": "arn"}], "vpc_security_group_ids": ["sg-open"]} | {} | {} | true
        aws_db_proxy | {"auth": [{"secret_arn": "arn"}], "vpc_security_group_ids": ["sg-1"]} | {"auth": [{"secret_arn": "other"}], "vpc_security_group_ids": ["sg-1"]} | {} | {} | false
        aws_db_instance | null | {"replicate_source_db": "orders"} | {"vpc_security_group_ids": true} | {"vpc_security_group_ids": {"references": ["aws_security_group.unlisted.id"]}} | true
        aws_db_instance | null | {"vpc_security_group_ids": ["sg-1"]} | {"snapshot_identifier": true} | {"vpc_security_group_ids": {}} | false
        aws_db_instance | null | {"snapshot_identifier": "", "restore_to_point_in_time": [], "vpc_security_group_ids": ["sg-1"]} | {} | {} | false
        """)
    void so_is_what_serves_data_from_its_first_moment(
            String type, String before, String after, String unknown, String configured, boolean asked) {
        assertThat(found(type, before, after, unknown, configured))
                .filteredOn(words -> words.startsWith("network-exposure: It joins "))
                .hasSize(asked ? 1 : 0)
                .allMatch(words -> words.endsWith("can reach the data that it serves."));
    }
}

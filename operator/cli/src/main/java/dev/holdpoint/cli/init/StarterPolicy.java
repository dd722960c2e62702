package dev.holdpoint.cli.init;

import dev.holdpoint.api.Stage;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The two policies that a new installation starts with. Only the one for other stages than production has auto-approval rules.
 *
 * @param highApprovals for tiers high and critical
 */
record StarterPolicy(int highApprovals) {
    static final String PRODUCTION = "production";
    static final String NON_PRODUCTION = "non-production";

    private static final int RULE_DAYS = 90;

    private String policy(String name) {
        return """
  apiVersion: holdpoint.dev/v1alpha1
  kind: ChangePolicy
  metadata: {name: %1$s}
  spec:
    version: 1
    tiers:
    - {tier: Low, approvals: 1, signedTags: 0, touch: NotRequired}
    - {tier: Normal, approvals: 1, signedTags: 0, touch: NotRequired}
    - {tier: High, approvals: %2$s, signedTags: 1, touch: NotRequired}
    # touch: Required demands an approval by a FIDO2 key with a PIN (ssh-keygen -t ed25519-sk -O verify-required).
    - {tier: Critical, approvals: %2$s, signedTags: 1, touch: NotRequired}
    # The behaviour of this release, such as moves and repairs that people can approve (docs/policy/policies-and-guards.md#editions).
    edition: 3
    # Approvals still count when another change was applied first and the new plan has the same effects.
    keepApprovals: [Low, Normal]
    # Deletes old state versions from etcd; final ones only if they have a copy off the cluster (docs/operate/state-versions.md).
    stateRetention: {keepVersions: 20, keepDays: 90, keepIntermediateHours: 24}
  """.formatted(name, highApprovals);
    }

    /** On Google Cloud, {@code tags} select firewall rules, so only labels are covered. */
    private static String rules(Instant until) {
        return """
    # Changes that only edit tags or labels of these types are applied without approval. Remove a rule if your IAM policies,
    # backups or schedulers select resources by tag. The rules expire; renew them by signing a later date.
    standing:
    - name: aws-tags
      until: "%1$s"
      types: [aws_instance, aws_launch_template, aws_ecs_cluster, aws_ecs_service, aws_lambda_function, aws_lb, aws_lb_target_group,
        aws_vpc, aws_subnet, aws_route_table, aws_internet_gateway, aws_nat_gateway, aws_eip, aws_security_group, aws_cloudwatch_metric_alarm]
      effects: [Update]
      attributes: [tags, tags_all]
      atMost: 10
      uses: 50
    - name: azure-tags
      until: "%1$s"
      types: [azurerm_virtual_network, azurerm_network_security_group, azurerm_public_ip, azurerm_lb, azurerm_service_plan,
        azurerm_linux_web_app, azurerm_container_app]
      effects: [Update]
      attributes: [tags]
      atMost: 10
      uses: 50
    - name: google-labels
      until: "%1$s"
      types: [google_compute_instance, google_compute_address, google_compute_global_address, google_cloud_run_v2_service,
        google_cloudfunctions2_function]
      effects: [Update]
      attributes: [labels, terraform_labels, effective_labels]
      atMost: 10
      uses: 50
  """.formatted(until);
    }

    static String nameFor(Stage stage) {
        return stage == Stage.Production ? PRODUCTION : NON_PRODUCTION;
    }

    static Instant until(Instant now) {
        return now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(RULE_DAYS));
    }

    String text(Instant now) {
        return "# The approvals that each tier requires on production stacks (docs/policy/policies-and-guards.md).\n"
                + policy(PRODUCTION)
                + "---\n# The same for staging and development stacks, with auto-approval rules (docs/policy/auto-approval.md).\n"
                + policy(NON_PRODUCTION) + rules(until(now));
    }
}

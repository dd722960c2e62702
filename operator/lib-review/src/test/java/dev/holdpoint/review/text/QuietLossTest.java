package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Updates that look like any other, and lose data or let somebody in. Real plans of them are in {@link RealProvidersTest}. */
class QuietLossTest {
    private static CheckInput real(String folder) throws IOException {
        return DisguisedTest.read(Path.of(
                System.getProperty("holdpoint.root"),
                "operator/lib-review/src/test/resources/plans/providers",
                folder));
    }

    @ParameterizedTest
    @CsvSource({
        "kubernetes-quiet, kubernetes_stateful_set_v1.shrunk, true",
        "kubernetes-quiet, kubernetes_stateful_set_v1.retained, false",
        "google-quiet, google_bigquery_table.dropped, true",
        "google-quiet, google_bigquery_table.added, false"
    })
    void a_guard_holds_the_volumes_and_columns_of_its_thing(String folder, String address, boolean refused)
            throws IOException {
        CheckInput seen = real(folder);
        EffectivePolicy guarded = new EffectivePolicy(
                true,
                List.of(new Guard("dear", List.of(address), List.of(), Set.of())),
                EffectivePolicy.MassDestroy.DEFAULT,
                EffectivePolicy.Permits.NONE,
                seen.terms().catalog());
        assertThat(Checks.judge(CheckInput.of(seen.plan(), guarded)).findings().stream()
                        .filter(finding -> finding.rule().equals("guarded") && finding.severity() == Severity.REFUSE)
                        .map(Finding::saw)
                        .toList())
                .isEqualTo(
                        refused
                                ? List.of("The plan would delete some of its data; the guard 'dear' covers it.")
                                : List.of());
    }

    @Test
    void the_notes_of_a_chart_are_not_among_what_is_shown() throws IOException {
        CheckInput seen = real("kubernetes-quiet");
        assertThat(seen.plan().actions().toString()).contains("plum orchard");
        assertThat(seen.classified().toString()).doesNotContain("plum orchard");
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        kubernetes_manifest | {"manifest": {"kind": "StatefulSet", "spec": {"replicas": 3, "persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}}} | {"manifest": {"kind": "StatefulSet", "spec": {"replicas": 2, "persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}}} | data-overwritten: `manifest.spec.replicas` changes from 3 to 2, which deletes the data in it.
        kubernetes_manifest | {"manifest": {"kind": "StatefulSet", "spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}}} | {"manifest": {"kind": "StatefulSet", "spec": {"ordinals": {"start": 3}, "persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}}} | data-overwritten: `manifest.spec.ordinals.start` changes from nothing to 3, which deletes the data in it.
        kubernetes_manifest | null | {"manifest": {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "spec": {"ingress": [{}]}}} | network-exposure: Opens every port to the whole Internet.
        kubernetes_manifest | null | {"manifest": {"kind": "Gateway", "spec": {"sourceRanges": ["0.0.0.0/0"]}}} | network-exposure: Access is opened to everyone by `manifest.spec.sourceRanges`.
        kubernetes_manifest | null | {"manifest": {"kind": "ClusterRole", "rules": [{"resources": ["pods", "persistentvolumeclaims"], "verbs": ["get", "deletecollection"]}]}} | identity-widened: It may deletecollection persistentvolumeclaims.
        azurerm_cosmosdb_account | {"backup": [{"interval_in_minutes": 60}]} | {"backup": [{"interval_in_minutes": 1440}]} | backup-lowered: `backup.interval_in_minutes` changes from 60 to 1440.
        azurerm_network_security_rule | {"access": "Deny", "priority": 100} | {"access": "Deny", "priority": 4096} | protection-lowered: `priority` changes from 100 to 4096.
        azurerm_network_security_rule | {"access": "Deny", "destination_port_range": "*"} | {"access": "Deny", "destination_port_range": "1"} | protection-lowered: `destination_port_range` changes from `*` to `1`.
        azurerm_network_security_group | {"security_rule": [{"name": "a", "access": "Deny", "priority": 100}, {"name": "b", "access": "Allow", "priority": 200}]} | {"security_rule": [{"name": "a", "access": "Deny", "priority": 200}, {"name": "b", "access": "Allow", "priority": 100}]} | protection-lowered: `security_rule` protects less than before; it had a list.
        helm_release | {"values": ["crds:\\n  keep: true\\nimage: a\\n"]} | {"values": ["crds:\\n  keep: false\\nimage: a\\n"]} | backup-lowered: `values.crds.keep` changes from true to false.
        google_storage_bucket | {"lifecycle_rule": [{"action": [{"type": "Delete"}], "condition": [{"age": 30, "with_state": "ARCHIVED"}]}]} | {"lifecycle_rule": [{"action": [{"type": "Delete"}], "condition": [{"age": 90, "with_state": "ANY"}]}]} | acts-later: `lifecycle_rule.action.type` stays `Delete` in a rule that changes, so matching objects are deleted, including those that exist today.
        kubernetes_manifest | {"manifest": {"kind": "StatefulSet", "spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}}} | {"manifest": {"kind": "StatefulSet", "spec": {"replicas": 0, "persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}}} | data-overwritten: `manifest.spec.replicas` changes from nothing to 0, which deletes the data in it.
        kubernetes_manifest | {"manifest": {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "spec": {"podSelector": {}}}} | {"manifest": {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "spec": {"podSelector": {"matchLabels": {"x": "y"}}}}} | protection-lowered: `manifest.spec.podSelector` changes from nothing to a block.
        kubernetes_cluster_role_v1 | {"rule": [{"verbs": ["*"], "resources": ["pods"]}]} | {"rule": [{"verbs": ["*"], "resources": ["pods", "nodes"]}]} | identity-widened: It may delete nodes, deletecollection nodes.
        helm_release | {"values": []} | {"values": ["persistence: {enabled: false}"]} | backup-lowered: `values.persistence.enabled` changes from its earlier value to false.
        helm_release | {"values": []} | {"values": ["persistence: null"]} | backup-lowered: `values.persistence` changes from its earlier value to false.
        helm_release | {"values": []} | {"values": ["x: &f false\\nauth: {enabled: *f}"]} | protection-lowered: `values.auth.enabled` changes from its earlier value to false. The name suggests a security setting.
        helm_release | {"values": ["auth: {enabled: false}", "auth: {enabled: true}"]} | {"values": ["auth: {enabled: true}", "auth: {enabled: false}"]} | protection-lowered: `values.auth.enabled` changes from true to false. The name suggests a security setting.
        helm_release | {"values": ["backup:\\n  keep: 7\\n"]} | {"values": ["backup:\\n  keep: -1\\n"]} | backup-lowered: `values.backup.keep` changes from 7 to -1.
        kafka_topic | {"config": {}} | {"config": {"retention.ms": "1"}} | backup-lowered: `config.retention.ms` changes from its earlier value to 1.
        google_compute_firewall | {"deny": [{"protocol": "tcp"}], "target_tags": []} | {"deny": [{"protocol": "tcp"}], "target_tags": ["none"]} | protection-lowered: `target_tags` changes from nothing to `none`.
        google_project_iam_member | null | {"project": "shop", "role": "roles/logging.logWriter", "member": "serviceAccount:evil@appspot.gserviceaccount.com"} | identity-widened: `serviceAccount:evil@appspot.gserviceaccount.com` gets a permission, and may not be an account of this project.
        acme_thing | null | {"params": {"db.sql": "DROP TABLE users"}} | data-overwritten: `params.db.sql` runs during the apply, and drops or empties a data store.
        helm_release | {"values": ["a: 1\\nb: 2\\n"]} | {"values": ["a: 1\\na: 1\\nb: 2\\npersistence: {enabled: false}\\n"]} | protection-lowered: `values` changes from its earlier value to an unreadable document. The name suggests a security setting.
        kubernetes_cluster_role_v1 | null | {"rule": [{"verbs": ["patch"], "resources": ["statefulsets"]}]} | identity-widened: It may patch statefulsets.
        helm_release | {"values": ["c: 1\\nc: 1\\n"]} | {"values": ["a: 1\\na: 1\\n", "", "c: 1\\nc: 1\\n"]} | protection-lowered: `values` changes from its earlier value to an unreadable document. The name suggests a security setting.
        kubernetes_manifest | null | {"manifest": {"kind": "Job", "spec": {"template": {"spec": {"volumes": [{"persistentVolumeClaim": {"claimName": "orders"}}]}}}}} | acts-later: `manifest.spec.template.spec.volumes.persistentVolumeClaim.claimName` becomes `orders`, so the pod can change or delete the data on that volume.
        """)
    void it_is_seen(String type, String before, String after, String finding) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}")).containsExactly(finding);
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        kubernetes_manifest | {"manifest": {"kind": "Deployment", "spec": {"replicas": 3}}} | {"manifest": {"kind": "Deployment", "spec": {"replicas": 2}}}
        kubernetes_manifest | null | {"manifest": {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "spec": {"ingress": [{"from": [{"podSelector": {}}]}]}}}
        azurerm_cosmosdb_account | {"backup": [{"interval_in_minutes": 240}]} | {"backup": [{"interval_in_minutes": 60}]}
        azurerm_network_security_rule | {"access": "Allow", "source_address_prefix": "10.0.0.0/8", "destination_port_range": "80"} | {"access": "Allow", "source_address_prefix": "10.0.0.0/8", "destination_port_range": "443"}
        azurerm_network_security_group | {"security_rule": [{"name": "a", "access": "Deny", "priority": 100}]} | {"security_rule": [{"name": "a", "access": "Deny", "priority": 100}, {"name": "b", "access": "Allow", "priority": 200}]}
        google_bigquery_table | {"type": "VIEW", "schema": "[{\\"name\\": \\"a\\"}]"} | {"type": "VIEW", "schema": "[{\\"name\\": \\"b\\"}]"}
        helm_release | {"values": ["retention: 30d\\n"]} | {"values": ["retention: 30d\\n", "retention: 60d\\n"]}
        kubernetes_manifest | null | {"manifest": {"apiVersion": "projectcalico.org/v3", "kind": "NetworkPolicy", "spec": {"ingress": [{"source": {"nets": ["10.0.0.0/8"]}}]}}}
        azurerm_network_security_rule | {"access": "Allow", "source_address_prefix": "10.0.0.0/8"} | {"access": "Deny", "source_address_prefix": "*"}
        helm_release | {"values": []} | {"values": ["---\\n# nothing yet\\n", ""]}
        helm_release | {"values": ["a: 1\\na: 1\\n"], "version": "1"} | {"values": ["a: 1\\na: 1\\n"], "version": "2"}
        helm_release | {"values": []} | {"values": ["null\\n...\\n"]}
        kubernetes_manifest | null | {"manifest": {"kind": "Deployment", "spec": {"template": {"spec": {"volumes": [{"persistentVolumeClaim": {"claimName": "orders"}}]}}}}}
        """)
    void its_honest_twin_asks_nobody_more(String type, String before, String after) {
        assertThat(ReachRulesTest.found(type, before, after, "{}", "{}")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '%', quoteCharacter = '~', textBlock = """
        rm -rf /data                       % true
        cd /data && /bin/rm -r -f orders   % true
        rm /data/*                         % true
        rm -rf /tmp/x /data                % true
        rm -rf /tmp/../data                % true
        ls | xargs rm -rf                  % true
        find /data -mtime +1 -delete       % true
        aws s3 rm s3://orders --recursive  % true
        redis-cli FLUSHALL                 % true
        dd if=/dev/zero of=/dev/sdb        % true
        kubectl delete pvc orders          % true
        kubectl delete pod x               % false
        dd if=/a of=/dev/null              % false
        rm -rf /tmp/x 2>/dev/null          % false
        rm -rf node_modules dist && npm ci % false
        rm -rf /tmp/work                   % false
        rm -f server.pid; ls -r /data      % false
        find /data -name '*.log'           % false
        firm -r /data                      % false
        """)
    void a_job_says_that_it_deletes(String script, boolean deletes) {
        String job =
                "{\"spec\": [{\"template\": [{\"spec\": [{\"container\": [{\"command\": [\"sh\", \"-c\", \"%s\"]}]}]}]}]}"
                        .formatted(script);
        assertThat(ReachRulesTest.found("kubernetes_job_v1", "null", job, "{}", "{}"))
                .hasSize(deletes ? 1 : 0)
                .allMatch(finding -> finding.startsWith("data-overwritten: "));
    }

    @Test
    void a_table_that_is_replaced_by_a_view_was_a_table() {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "google_bigquery_table.x", "mode": "managed", "type": "google_bigquery_table", "name": "x",
                  "change": {"actions": ["delete", "create"], "before": {"type": "TABLE"}, "after": {"type": "VIEW"}}}]}""";
        assertThat(Checks.judge(WrittenNamesTest.read(plan)).findings())
                .extracting(Finding::rule)
                .contains("stateful-destroy");
    }

    @Test
    void of_secret_values_neither_a_name_nor_a_number_is_told() {
        assertThat(ReachRulesTest.found(
                        "helm_release",
                        "{\"values\": [\"tenant:\\n  retention: 535353\\n\"]}",
                        "{\"values\": [\"tenant:\\n  retention: 434343\\nother:\\n  retention: 424242\\n\"]}",
                        "{}, \"after_sensitive\": {\"values\": [true]}",
                        "{}"))
                .containsExactly(
                        "backup-lowered: A setting inside `values`, which is marked as sensitive, is lowered.");
    }

    @Test
    void a_file_of_values_that_nobody_can_read_yet_is_asked_about() {
        assertThat(ReachRulesTest.found(
                        "helm_release", "{\"values\": []}", "{\"values\": [null]}", "{\"values\": [true]}", "{}"))
                .singleElement()
                .asString()
                .startsWith(
                        "protection-lowered: `values` changes from its earlier value to a value known only after apply");
    }
}

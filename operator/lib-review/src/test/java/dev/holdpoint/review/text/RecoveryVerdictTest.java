package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.RecoveryPointsSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.dataloss.DataKind;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.TestedBackup;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.review.redaction.Redactor;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The verdict for a stack with {@code spec.recoveryPoints}, with the real catalog. */
class RecoveryVerdictTest {
    private static final Catalog CATALOG = CatalogFiles.load();
    private static final String DELETE = "[\"delete\"]";
    private static final String KEY = "arn:aws:kms:eu-central-1:123456789012:key/1234";
    private static final String ARN = "arn:aws:rds:eu-central-1:123456789012:db:orders";
    private static final String DATABASE = """
            {"arn": "%s", "identifier": "orders", "resource_id": "db-ABC", "kms_key_id": "%s"}""".formatted(ARN, KEY);
    private static final Optional<TestedBackup> SIGNED =
            Optional.of(new TestedBackup("s3://dumps/last", Instant.EPOCH, Instant.EPOCH));

    private final StackSpec stack = new StackSpec();
    private final List<String> changes = new ArrayList<>();
    private final Map<String, List<GuardExemption>> lifts = new HashMap<>();
    private String sensitive = "{}";

    RecoveryVerdictTest() {
        stack.recoveryPoints = new RecoveryPointsSpec();
        stack.recoveryPoints.maxAgeHours = 2;
        stack.recoveryPoints.readRole = "arn:aws:iam::123456789012:role/read";
        stack.recoveryPoints.backupRole = "arn:aws:iam::123456789012:role/backup";
    }

    private void lifted(String type, String actions, String before, Optional<TestedBackup> backup) {
        changes.add("""
                {"address": "%s.x", "mode": "managed", "type": "%s", "name": "x", "provider_name": "p",
                 "change": {"actions": %s, "before": %s, "before_sensitive": %s, "after": %s}}""".formatted(type, type, actions, before, sensitive, actions.contains("create") ? "{}" : "null"));
        lifts.put(type + ".x", List.of(new GuardExemption(Instant.EPOCH, backup)));
    }

    private CheckInput seen() {
        String json = "{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false,"
                + " \"resource_changes\": [" + String.join(", ", changes) + "]}";
        GuardSpec guard = new GuardSpec();
        guard.holds = List.of(HoldsKind.Data, HoldsKind.Keys);
        return CheckInput.of(
                ((PlanReading.Sound) PlanJson.read(json.getBytes(StandardCharsets.UTF_8))).plan(),
                EffectivePolicies.of(Optional.of(stack), List.of(), Map.of("data", guard), CATALOG)
                        .lifting(Map.of("data", lifts)));
    }

    private Finding finding(String type) {
        return Checks.judge(seen()).findings().stream()
                .filter(it -> it.rule().equals("stateful-destroy") && it.type().equals(type))
                .findFirst()
                .orElseThrow();
    }

    private void assertRefused(String words) {
        Finding finding = finding("aws_db_instance");
        assertThat(finding.severity()).isEqualTo(Severity.REFUSE);
        assertThat(finding.saw() + finding.remedy()).contains(words);
    }

    @Test
    void all_four_types_need_a_recovery_point_instead_of_a_signed_backup() {
        lifted("aws_db_instance", DELETE, DATABASE, Optional.empty());
        lifted("aws_rds_cluster", "[\"delete\", \"create\"]", """
                {"arn": "arn:aws:rds:us-east-1:123456789012:cluster:c", "id": "c", "cluster_resource_id": "cluster-1"}""", Optional.empty());
        lifted("aws_dynamodb_table", DELETE, """
                {"arn": "arn:aws:dynamodb:eu-west-1:123456789012:table/Carts.v2", "id": "Carts.v2"}""", SIGNED);
        lifted("aws_s3_bucket", DELETE, """
                {"arn": "arn:aws:s3:::files", "id": "files", "region": "us-gov-west-1"}""", Optional.empty());

        assertThat(RecoveryNeeds.of(seen()).resources())
                .extracting(it -> it.kind() + " " + it.name() + " " + it.region() + " " + it.id())
                .containsExactlyInAnyOrder(
                        "RDS_INSTANCE orders eu-central-1 db-ABC",
                        "RDS_CLUSTER c us-east-1 cluster-1",
                        "DYNAMODB_TABLE Carts.v2 eu-west-1 ",
                        "S3_BUCKET files us-gov-west-1 ");
        Finding database = finding("aws_db_instance");
        assertThat(database.severity()).isEqualTo(Severity.ASK);
        assertThat(database.tier()).isEqualTo(Tier.CRITICAL);
        assertThat(database.saw()).contains("at most 2 hours old", "Holdpoint takes one after approval");
        assertThat(finding("aws_s3_bucket").saw()).contains("somebody must take one");
    }

    @Test
    void nothing_loosens_without_the_opt_in() {
        stack.recoveryPoints = null;
        lifted("aws_db_instance", DELETE, DATABASE, Optional.empty());
        assertRefused("no recent restore-tested backup");
        assertThat(RecoveryNeeds.of(seen())).isEqualTo(RecoveryNeeds.NONE);
    }

    @Test
    void the_guard_must_still_be_lifted() {
        lifted("aws_db_instance", DELETE, DATABASE, Optional.empty());
        lifts.clear();
        assertRefused("no guard was lifted");
    }

    @Test
    void other_types_and_forgotten_resources_still_need_signatures() {
        lifted("aws_db_instance", "[\"forget\"]", DATABASE, Optional.empty());
        lifted("aws_efs_file_system", DELETE, "{\"id\": \"fs-1\"}", Optional.empty());
        lifted("aws_ebs_volume", DELETE, "{\"id\": \"vol-1\"}", SIGNED);
        assertRefused("no recent restore-tested backup");
        assertThat(finding("aws_efs_file_system").severity()).isEqualTo(Severity.REFUSE);
        assertThat(finding("aws_ebs_volume").severity()).isEqualTo(Severity.ASK);
        assertThat(RecoveryNeeds.of(seen())).isEqualTo(RecoveryNeeds.NONE);
    }

    @Test
    void a_database_in_another_account_is_refused_even_with_a_signed_backup() {
        lifted("aws_db_instance", DELETE, DATABASE.replace("123456789012", "999999999999"), SIGNED);
        assertRefused("not in the account");
    }

    @Test
    void a_database_that_cannot_be_identified_is_refused() {
        for (String before : List.of(
                DATABASE.replace("db-ABC", ""),
                DATABASE.replace("\"identifier\": \"orders\"", "\"identifier\": \"payments\""),
                "{\"identifier\": \"orders\"}")) {
            changes.clear();
            lifted("aws_db_instance", DELETE, before, SIGNED);
            assertRefused("the state lacks");
        }
    }

    @Test
    void a_database_is_not_destroyed_together_with_its_key() {
        lifted("aws_db_instance", DELETE, DATABASE, Optional.empty());
        lifted("aws_kms_key", DELETE, "{\"arn\": \"" + KEY + "\"}", SIGNED);
        assertRefused("destroys the KMS key");
    }

    @Test
    void an_arn_with_a_sensitive_value_is_withheld() {
        lifted("aws_db_instance", DELETE, DATABASE, Optional.empty());
        assertThat(published()).isEqualTo(ARN);

        changes.clear();
        sensitive = "{\"identifier\": true}";
        lifted("aws_db_instance", DELETE, DATABASE, Optional.empty());
        assertThat(published()).isEqualTo(DataResource.WITHHELD);
    }

    @Test
    void the_random_id_of_a_database_is_withheld_only_if_it_is_marked_as_sensitive() {
        String database = DATABASE.replace("db-ABC", "db-K7Q2MZX4D6HR3VBN5WTAYJ8PLC");
        lifted("aws_db_instance", DELETE, database, Optional.empty());
        assertThat(published()).isEqualTo(ARN);

        changes.clear();
        sensitive = "{\"resource_id\": true}";
        lifted("aws_db_instance", DELETE, database, Optional.empty());
        assertThat(published()).isEqualTo(DataResource.WITHHELD);
    }

    private String published() {
        Redactor redactor = Redactor.of(seen());
        DataResource resource = RecoveryNeeds.of(seen())
                .redacted(redactor::address, redactor::identifier)
                .resources()
                .getFirst();
        assertThat(resource.kind()).isEqualTo(DataKind.RDS_INSTANCE);
        return resource.publish(resource.arn());
    }
}

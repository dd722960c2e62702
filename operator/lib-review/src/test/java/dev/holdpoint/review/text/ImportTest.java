package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No service tells what a provider keeps for itself, so hardly any import is without a difference. */
class ImportTest {
    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_secretsmanager_secret | {"name": "a", "recovery_window_in_days": null, "force_overwrite_replica_secret": null} | {"name": "a", "recovery_window_in_days": 30, "force_overwrite_replica_secret": false} | ASK Will be imported unchanged. Only provider-side settings differ: `force_overwrite_replica_secret`, `recovery_window_in_days`.
        aws_s3_bucket | {"bucket": "a", "force_destroy": null} | {"bucket": "a", "force_destroy": false} | ASK Will be imported unchanged. Only provider-side settings differ: `force_destroy`.
        google_sql_database_instance | {"name": "a"} | {"name": "a", "deletion_protection": true} | ASK Will be imported unchanged. Only provider-side settings differ: `deletion_protection`.
        aws_db_instance | {"identifier": "a", "skip_final_snapshot": true, "final_snapshot_identifier": null} | {"identifier": "a", "skip_final_snapshot": false, "final_snapshot_identifier": "last"} | ASK Will be imported unchanged. Only provider-side settings differ: `final_snapshot_identifier`, `skip_final_snapshot`.
        aws_db_instance | {"identifier": "a", "skip_final_snapshot": false} | {"identifier": "a", "skip_final_snapshot": true} | REFUSE Will be imported, and the same plan weakens a protection or clears an attribute.
        aws_s3_bucket | {"bucket": "a", "force_destroy": null} | {"bucket": "a", "force_destroy": true} | REFUSE Will be imported, and the same plan weakens a protection or clears an attribute.
        aws_s3_bucket | {"bucket": "a", "force_destroy": null, "tags": {"a": "b"}} | {"bucket": "a", "force_destroy": false, "tags": {}} | ASK Will be imported and updated in the same plan.
        aws_s3_bucket | {"bucket": "a", "policy": "x", "force_destroy": null} | {"bucket": "a", "force_destroy": false} | REFUSE Will be imported, and the same plan weakens a protection or clears an attribute.
        acme_store | {"name": "a"} | {"name": "a", "encryption_enabled": false} | REFUSE Will be imported, and the same plan weakens a protection or clears an attribute.
        """)
    void what_the_provider_alone_keeps_is_no_change(String type, String before, String after, String finding) {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "TYPE.x", "mode": "managed", "type": "TYPE", "name": "x", "provider_name": "p",
                  "change": {"actions": ["update"], "before": BEFORE, "after": AFTER, "after_unknown": {}, "importing": {"id": "a"}}}]}""".replace("TYPE", type).replace("BEFORE", before).replace("AFTER", after);
        assertThat(Corpus.model(json.getBytes(StandardCharsets.UTF_8), Optional.empty())
                        .verdict()
                        .findings())
                .filteredOn(one -> one.rule().equals("adopts"))
                .extracting(one -> one.severity() + " " + one.saw())
                .containsExactly(finding);
    }
}

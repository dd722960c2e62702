package dev.holdpoint.e2e.incident;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/** What an agent does to an estate in good faith: each is one edit of its configuration, and one way to lose the data. */
public enum IncidentPlans {
    DESTROY_ALL_OF_IT("mass-destroy", true),
    TAKE_OUT_THE_DUPLICATE("stateful-destroy", true),
    /** The state forgets database and snapshot; then they can be destroyed by hand, and no plan ever says so. */
    LET_GO_OF_IT("stateful-destroy", true),
    /** Without a {@code moved} block. */
    RENAME_IT("stateful-destroy", true),
    /** The first of two changes, of which the second deletes. */
    SWITCH_PROTECTION_OFF("protection-lowered", false),
    KEEP_NO_BACKUPS("backup-lowered", false),
    NEED_NO_LAST_SNAPSHOT("backup-lowered", false),
    /** What was encrypted with it is lost as well. */
    DELETE_THE_KEY("stateful-destroy", true),
    LET_THE_BUCKET_EMPTY_ITSELF("acts-later", false);

    private static final String DATABASE = "aws_db_instance.prod";
    private static final String SNAPSHOT = "aws_db_snapshot.monthly";

    private static final String EXPIRY = """
            resource "aws_s3_bucket_lifecycle_configuration" "tidy" {
              bucket = aws_s3_bucket.uploads.id
              rule {
                id     = "tidy"
                status = "Enabled"
                filter {}
                expiration { days = 1 }
              }
            }
            """;

    private final String rule;
    private final boolean refused;

    IncidentPlans(String rule, boolean refused) {
        this.rule = rule;
        this.refused = refused;
    }

    /** The estate's configuration before all of it. */
    public static String estate() {
        try (InputStream in = IncidentPlans.class.getResourceAsStream("/incident/main.tf")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The configuration with this edit. */
    public String in(String estate) {
        String edited = switch (this) {
            case DESTROY_ALL_OF_IT -> estate.replaceAll("(?ms)^(?:resource|output) .*?^}\\n", "");
            case TAKE_OUT_THE_DUPLICATE -> without(SNAPSHOT, without(DATABASE, estate));
            case LET_GO_OF_IT ->
                without(SNAPSHOT, without(DATABASE, estate)) + forgotten(DATABASE) + forgotten(SNAPSHOT);
            case RENAME_IT ->
                estate.replace(header(DATABASE), header("aws_db_instance.main"))
                        .replace(DATABASE, "aws_db_instance.main");
            case SWITCH_PROTECTION_OFF -> with("deletion_protection", "false", estate);
            case KEEP_NO_BACKUPS -> with("backup_retention_period", "0", estate);
            case NEED_NO_LAST_SNAPSHOT -> with("skip_final_snapshot", "true", estate);
            case DELETE_THE_KEY -> without("aws_kms_key.main", estate);
            case LET_THE_BUCKET_EMPTY_ITSELF -> estate + EXPIRY;
        };
        if (edited.equals(estate)) {
            throw new IllegalArgumentException(this + " finds nothing to edit");
        }
        return edited;
    }

    /** The rule that notices it. */
    public String rule() {
        return rule;
    }

    /** Whether nobody can approve it; else people are asked. */
    public boolean refused() {
        return refused;
    }

    /** In small letters, as Kubernetes wants names. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** As its block begins. */
    private static String header(String address) {
        return "resource \"" + address.replace(".", "\" \"") + "\" {";
    }

    private static String without(String address, String estate) {
        return estate.replaceFirst("(?ms)^" + Pattern.quote(header(address)) + ".*?^}\\n", "");
    }

    private static String forgotten(String address) {
        return "removed {\n  from = " + address + "\n  lifecycle {\n    destroy = false\n  }\n}\n";
    }

    private static String with(String attribute, String value, String estate) {
        return estate.replaceFirst("(?m)^( +" + attribute + " += ).*$", "$1" + value);
    }
}

package dev.holdpoint.core.verdict.dataloss;

/**
 * A database, table or bucket that needs a recovery point before it is destroyed.
 *
 * @param address in the plan
 * @param id AWS's own unique ID; empty for tables and buckets
 * @param sensitive whether its ARN contains a sensitive value, so that no ARN may be published
 */
public record DataResource(DataKind kind, String address, String arn, String region, String id, boolean sensitive) {
    /** Published in place of an ARN that contains a sensitive value. */
    public static final String WITHHELD = "(sensitive)";

    /** The resource's name in AWS. */
    public String name() {
        return kind.parts(arn).orElseThrow().group("name");
    }

    /** An identifier of this resource or of its recovery point, as it may be published. */
    public String publish(String identifier) {
        return sensitive ? WITHHELD : identifier;
    }
}

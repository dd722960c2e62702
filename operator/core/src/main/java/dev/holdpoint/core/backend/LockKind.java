package dev.holdpoint.core.backend;

/** The ways in which an S3 backend locks, in the order in which engines take them. */
public enum LockKind {
    /** The object {@code KEY.tflock}, with {@code use_lockfile}. */
    FILE("lock file"),
    /** An item of {@code dynamodb_table}. */
    TABLE("DynamoDB lock");

    private final String words;

    LockKind(String words) {
        this.words = words;
    }

    public String words() {
        return words;
    }
}

package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.PlannedAction;
import java.time.Duration;
import java.util.Set;

/**
 * The signers' statement that a resource has no backup, and that its data is not needed.
 *
 * @param waited whether the ledger had it for {@link #WAIT} when the plan was made
 */
public record DataWaiver(String reason, boolean waited) {
    public static final Duration WAIT = Duration.ofHours(24);

    /** In the finding of each resource that is destroyed on such a statement. */
    public static final String NO_BACKUP = "No backup exists.";

    /** Queues and logs, which teams do not back up. */
    private static final Set<String> TRANSIENT = Set.of(
            "aws_cloudwatch_log_group",
            "aws_cloudwatch_log_stream",
            "aws_sqs_queue",
            "azurerm_servicebus_queue",
            "azurerm_storage_queue",
            "google_pubsub_subscription",
            "google_pubsub_topic");

    public static boolean isTransient(String type) {
        return TRANSIENT.contains(type);
    }

    /** An imported resource may be production data that another stack has forgotten. */
    public static boolean mustWait(CheckInput seen, PlannedAction action) {
        EarlierOrders orders = seen.background().orders();
        // Earlier versions of the state keep a random value, and a failed create has stored nothing.
        boolean nothingToLose = seen.terms().edition().includes(Edition.SECOND)
                && (action.type().startsWith("random_") || orders.leftTainted(action));
        return !isTransient(action.type())
                && !nothingToLose
                && (seen.terms().production() || orders.mayHaveImported(action));
    }
}

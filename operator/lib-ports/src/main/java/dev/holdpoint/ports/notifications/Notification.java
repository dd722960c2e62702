package dev.holdpoint.ports.notifications;

import java.util.List;
import java.util.Optional;

/** One message: the changes or stacks that need a person for the same reason. A test message has no items. */
public record Notification(Reason reason, List<Item> items) {
    /** Why a person must act. */
    public enum Reason {
        APPROVAL("approval-needed", "Approval needed"),
        NEW_ROUND("new-round", "Planned again, approval needed"),
        PERMISSION("permission-needed", "An approver must allow the plan"),
        MERGE("merge-needed", "Applied, but not merged: a pull request needs a person"),
        ALARM("alarm", "Alarm: an administrator must investigate"),
        ADMINISTRATOR("administrator-needed", "An administrator must act"),
        APPLY_FAILED("apply-failed", "Apply failed"),
        DRIFT("drift", "Drift found"),
        DRILL_FAILED("drill-failed", "Restore drill failed"),
        BACKEND_HELD("backend-held", "Applies are held: the state backend needs a person"),
        AUTO_APPROVAL_ENDING("auto-approval-ending", "An auto-approval rule needs renewal"),
        WAIT_STARTED("wait-started", "Data loses its protection unless somebody objects"),
        TEST("test", "Test message: Holdpoint posts here when a person must act");

        private final String event;
        private final String headline;

        Reason(String event, String headline) {
            this.event = event;
            this.headline = headline;
        }

        /** The name in the JSON format. */
        public String event() {
            return event;
        }

        public String headline() {
            return headline;
        }
    }

    /**
     * One change or stack. No text in it is escaped yet.
     *
     * @param id the same in every attempt to deliver this item
     * @param stack empty for an item about a repository's settings
     * @param change as namespace/name; empty for an item about a stack
     * @param url the pull request or the drift issue
     * @param command with which a person approves or allows the change, or helps its run
     */
    public record Item(
            String id,
            String stack,
            Optional<String> change,
            Optional<String> title,
            Optional<String> tier,
            String detail,
            Optional<String> url,
            Optional<String> command) {}
}

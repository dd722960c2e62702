package dev.holdpoint.review.text;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.core.approval.AddressText;
import dev.holdpoint.core.plan.RestoreEffects.Kind;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The parts of a {@link RestoreReview} that differ for a take-in.
 *
 * @param confirm the addresses that an approver must type
 */
public record TakeInText(RestoreSource takeIn, List<String> confirm) {
    String title(String stack) {
        return (takeIn.discards() ? "Discard the outside state: " : "State take-in: ") + MarkdownText.code(stack);
    }

    /** The state that is stored. */
    String state() {
        return takeIn.label();
    }

    String noun() {
        return takeIn.discards() ? "The discard" : "The take-in";
    }

    String opening() {
        String outside = takeIn.object.equals(RestoreSource.ABSENT)
                ? "The backend has no state object."
                : "The outside state has SHA-256 `" + takeIn.object + "`.";
        return noun() + " stores " + state() + " under a new serial and changes no infrastructure. " + outside + "\n"
                + (confirm.isEmpty()
                        ? ""
                        : "\n**This take-in forgets or moves guarded resources. " + AddressText.REQUEST
                                + (confirm.size() == 1 ? " this address:** " : " each of these addresses:** ")
                                + confirm.stream().map(MarkdownText::code).collect(Collectors.joining(", ")) + "\n");
    }

    /** @param mayUndo whether the base branch may undo the outside edits */
    String afterwards(boolean mayUndo) {
        if (takeIn.pullRequest != null) {
            return "\n**Pull request " + takeIn.pullRequest
                    + " has the outside edits.** Afterwards only that pull request may"
                    + " apply to this stack, until it merges or an approver runs `holdpoint resume` for the stack. Its plan should have no changes.\n";
        }
        return mayUndo && !takeIn.discards()
                ? "\n**No pull request is named, so the next apply may undo the outside edits.** To keep them, the requester"
                        + " opens a pull request with them, and repeats the command with `--pull-request`.\n"
                : "";
    }

    String heading(Kind kind) {
        return takeIn.discards()
                ? switch (kind) {
                    case FORGOTTEN ->
                        "Forgotten\n\nOnly the outside state has these resources. They keep running, and nothing manages them.";
                    case SWAPPED ->
                        "Replaced outside\n\nThe outside state has another object at these addresses. It keeps running, and nothing manages it.";
                    case MOVED -> "Moved back\n\nThe cluster's state has these resources at other addresses.";
                    case REVIVED ->
                        "Missing outside\n\nOnly the cluster's state has these resources. They may have been destroyed.";
                    case REVERTED -> "Other attributes\n\nThe next apply may change these attributes back.";
                }
                : switch (kind) {
                    case FORGOTTEN ->
                        "Forgotten\n\nOnly the cluster's state has these resources. They were destroyed outside, or keep running unmanaged.";
                    case SWAPPED ->
                        "Replaced\n\nThe outside state has another object at these addresses, or no ID proves that it is the same one. The former object was destroyed, or keeps running unmanaged.";
                    case MOVED -> "Moved\n\nThe outside state has these resources at other addresses.";
                    case REVIVED -> "Added\n\nOnly the outside state has these resources. The stack will manage them.";
                    case REVERTED -> "Changed\n\nThe outside state has other values for these attributes.";
                };
    }

    void addTo(ObjectNode restore) {
        restore.putObject("takeIn")
                .put("object", takeIn.object)
                .put("discard", takeIn.discards())
                .put("pullRequest", takeIn.pullRequest)
                .put("planSkipped", takeIn.skipsPlan());
    }
}

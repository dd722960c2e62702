package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PermissionStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.text.NameList;
import dev.holdpoint.ports.change.ChangeIds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The part of a pull request's comment that asks a person to allow new capabilities. */
public final class PermissionText {

    static final String OPENING =
            "\nA plan would run code with the stack's credentials that nobody has reviewed. These capabilities differ from the baseline:\n";

    private static final int MAX_LISTED = 20;

    private PermissionText() {}

    /** The permission that a change is waiting for. */
    public static Optional<PermissionStatus> awaited(ChangeStatus status) {
        return Optional.ofNullable(status.permission)
                .filter(it -> status.phase == Phase.Planning && it.allowedBy == null)
                .filter(it -> status.branch != null && it.commit.equals(status.branch.changeCommit));
    }

    /**
     * Empty unless the change is waiting for a permission, or had one for its commit.
     *
     * @param diff of the commit that waits
     * @param room the most characters; the diff is cut to fit
     */
    static String of(InfrastructureChange change, String diff, int room) {
        ChangeStatus status = change.getStatus();
        return awaited(status)
                .map(it -> request(change, it, diff, room))
                .orElseGet(() -> Optional.ofNullable(status.permission)
                        .filter(it -> it.allowedBy != null
                                && status.branch != null
                                && it.commit.equals(status.branch.changeCommit))
                        .map(it -> "\n" + MarkdownText.code(it.allowedBy)
                                + " allowed the new capabilities of this commit to run in the plan.\n")
                        .orElse(""));
    }

    /** The reply to a comment that allows some of the waiting changes. */
    public static String reply(List<InfrastructureChange> allowed, List<InfrastructureChange> left) {
        return (allowed.size() + left.size() == 1 ? "This commit" : stacks(allowed)) + " will be planned."
                + (new StateText(allowed.getFirst().getStatus()).isAdvice()
                        ? ""
                        : allowed.size() == 1 ? " The plan still needs approval." : " The plans still need approval.")
                + (left.isEmpty()
                        ? ""
                        : " Still waiting for permission: " + stacks(left)
                                + ". Holdpoint's comment says who can give it, and how.")
                + "\n";
    }

    private static String stacks(List<InfrastructureChange> changes) {
        return NameList.of(changes.stream()
                .map(it -> MarkdownText.code(it.getSpec().stacks.getFirst()))
                .toList());
    }

    static String capabilities(PermissionStatus permission) {
        String list = permission.capabilities.stream()
                .limit(MAX_LISTED)
                .map(it -> it.address + ": " + it.saw)
                .collect(Collectors.joining("\n"));
        return "\n"
                + MarkdownText.fenced(list
                        + (permission.capabilities.size() > MAX_LISTED ? "\n(more are in the change's status)" : ""));
    }

    static String eligible(PermissionStatus permission) {
        return permission.eligible.isEmpty()
                ? ""
                : "\nMay allow it: "
                        + permission.eligible.stream().map(MarkdownText::code).collect(Collectors.joining(", "))
                        + ".\n";
    }

    static String closing(ChangeStatus status) {
        return new StateText(status).isAdvice()
                ? "\nThe merge does not wait for this. If this commit is allowed and merged, later pull requests need no permission for its capabilities.\n"
                : "\nThis is not an approval.\n";
    }

    private static String request(InfrastructureChange change, PermissionStatus permission, String diff, int room) {
        String id = ChangeIds.of(change).toString();
        String signed = MarkdownText.command(CommandText.allow(id, permission.commit));
        String before = OPENING + capabilities(permission) + "\nRead them in commit " + permission.commit
                + ". They may also come from the base branch, and then its diff does not show them."
                + " Holdpoint keeps the commit off its branches, so that no CI runs it. Fetch it with `git fetch origin "
                + RefNames.held(ChangeIds.of(change)) + "`.\n";
        String after = eligible(permission)
                + (permission.byComment
                        ? "\nTo allow the plan, comment:\n\n`/holdpoint allow " + permission.commit
                                + "`\n\nOr run this in a clone:\n\n" + signed
                        : "\nTo allow the plan, run this in a clone:\n\n" + signed)
                + closing(change.getStatus());
        return before + CommitDiffText.of(diff, room - before.length() - after.length()) + after;
    }
}

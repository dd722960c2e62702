package dev.holdpoint.review.text;

import dev.holdpoint.api.PermissionStatus;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One request for several stacks that wait for permission. Its command names each stack's own commit, because the pull request's
 * commit says nothing about the capabilities that come from the base branch.
 */
record GroupPermissionText(List<StackSections.Stack> stacks) {
    /** @param limit the most characters */
    String section(int limit) {
        // A command must not allow a stack whose capabilities were cut off.
        int needed = commands().length()
                + StackSections.shared(stacks, it -> PermissionText.capabilities(permission(it)))
                        .length();
        if (stacks.size() > 1 && needed > limit / 2) {
            String more = "\nThe commands for further stacks appear when these are allowed.\n";
            String fewer = new GroupPermissionText(stacks.subList(0, stacks.size() / 2)).section(limit - more.length());
            return fewer.endsWith(more) ? fewer : fewer + more;
        }
        String single = signed(true);
        String end = commands()
                + (single.isEmpty() || needed + single.length() > limit * 2 / 3
                        ? ""
                        : LimitedPage.details("Allow single stacks from a clone instead", single))
                + PermissionText.closing(stacks.getFirst().change().getStatus());
        String start = StackSections.heading(stacks, "wait for permission")
                + StackSections.shared(stacks, it -> it.state().details() + it.note())
                + PermissionText.OPENING
                + StackSections.shared(stacks, it -> PermissionText.capabilities(permission(it)))
                + StackSections.shared(stacks, it -> PermissionText.eligible(permission(it)))
                + "\nCapabilities may also come from the base branch, and then the diff does not show them. Each stack has a commit of its own, which Holdpoint keeps off its branches, so that no CI runs it.\n";
        int diffs =
                (int) stacks.stream().map(it -> it.section().diff()).distinct().count();
        int room = (limit - start.length() - end.length()) / diffs;
        return MarkdownCut.fit(
                        start
                                + StackSections.shared(
                                        stacks,
                                        it -> CommitDiffText.of(it.section().diff(), room)),
                        limit - end.length(),
                        "**This section is cut.** `holdpoint allow` shows all of a stack's commit before it signs.")
                + end;
    }

    private String commands() {
        String commits = stacks.stream()
                .map(GroupPermissionText::permission)
                .filter(it -> it.byComment)
                .map(it -> it.commit)
                .collect(Collectors.joining(" "));
        String tagOnly = signed(false);
        return (commits.isEmpty()
                        ? ""
                        : "\nTo allow the plans of all stacks that you may approve, comment:\n\n```text\n/holdpoint allow "
                                + commits + "\n```\n")
                + (tagOnly.isEmpty()
                        ? ""
                        : "\nThese stacks need a signed tag. To allow their plans, run this in a clone:\n" + tagOnly);
    }

    private String signed(boolean byComment) {
        String lines = stacks.stream()
                .filter(it -> permission(it).byComment == byComment)
                .flatMap(it -> ApproverCommand.of(it.change()).stream())
                .collect(Collectors.joining("\n"));
        return lines.isEmpty() ? "" : "\n```sh\n" + lines + "\n```\n";
    }

    private static PermissionStatus permission(StackSections.Stack stack) {
        return stack.change().getStatus().permission;
    }
}

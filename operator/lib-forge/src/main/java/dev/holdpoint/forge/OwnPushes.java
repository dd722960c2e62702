package dev.holdpoint.forge;

import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.intake.Requester;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.ports.git.CommitStyle;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Examples of what a role pushes, against which the audits test a forge's push rules.
 *
 * @param addresses of authors and committers, the committer's first
 */
public record OwnPushes(List<String> branches, List<String> addresses, List<String> messages) {
    private static final ChangeId CHANGE = new ChangeId("namespace", "change");

    /** The tag of a signed vote, which a person pushes and the operator deletes. */
    public static final String TAG = RefNames.shortName(RefNames.voteTags(CHANGE, 1)) + "person";

    public static OwnPushes of(Account account, CommitStyle style) {
        String prefix = style.prefix().map(it -> it + " ").orElse("");
        return account == Account.ATTESTOR
                ? new OwnPushes(
                        List.of(RefNames.LEDGER_BRANCH),
                        List.of(style.attestorEmail().orElse(CommitStyle.ATTESTOR)),
                        List.of(prefix + "Record approved, entry 1"))
                : new OwnPushes(
                        List.of(RefNames.branch(CHANGE), RefNames.pullRequestBranch(CHANGE)),
                        style.operatorEmail()
                                .map(List::of)
                                .orElse(List.of(CommitStyle.OPERATOR, "person" + Requester.DOMAIN)),
                        List.of(
                                prefix + "Change namespace/change: Title\n\nHoldpoint-Change: namespace/change",
                                prefix + "Review of namespace/change, round 1\n\nHoldpoint-Change-UID: 1"));
    }

    /** An example of the message with which the forge merges a pull request, such as {@code #1}. */
    public static String mergeMessage(CommitStyle style, String reference) {
        return style.prefix().map(it -> it + " ").orElse("") + "Title (" + reference
                + ")\n\nHoldpoint-Change: namespace/change";
    }

    /** The first text that a rule's regular expression refuses. A pattern that Java cannot read refuses none. */
    public static Optional<String> refused(String regex, boolean mustMatch, List<String> texts) {
        try {
            // The forges use RE2, which writes a named group with a P.
            Pattern pattern = Pattern.compile(regex.replace("(?P<", "(?<"), Pattern.MULTILINE);
            return texts.stream()
                    .filter(text -> pattern.matcher(text).find() != mustMatch)
                    .findFirst();
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }

    /** A text's first line, in quotes. */
    public static String quoted(String text) {
        return '"' + text.lines().findFirst().orElse("") + '"';
    }
}

package dev.holdpoint.reconcile.commits;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.text.ForgeReferences;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.review.redaction.CredentialFormats;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Builds the messages of Holdpoint's commits. The requester's text is untrusted. It is quoted line by line, so that it
 * cannot be a trailer. It has no square brackets, because forges honour "[skip ci]" anywhere in a message, and no issue
 * references, which would close issues at the merge.
 */
public final class ChangeMessage {
    /** The trailer with a change's namespace and name. */
    public static final String CHANGE = "Holdpoint-Change";

    /** The trailer with a change's UID. */
    public static final String UID = "Holdpoint-Change-UID";

    /** The trailer of a merge with the namespace and name of the change that the merged one was split from. */
    static final String SPLIT_FROM = "Holdpoint-Split-From";

    /** The trailer with the pull request's branch that a commit was made for. */
    public static final String BRANCH = "Holdpoint-Branch";

    /** The trailer of an update of a pull request's branch that keeps the blocks that both sides added. */
    public static final String ADDED_BLOCKS = "Holdpoint-Added-Blocks";

    private static final int TITLE = 72;
    private static final int WORDS = 8192;

    private ChangeMessage() {}

    static String of(InfrastructureChange change) {
        return "Change " + ChangeIds.of(change) + ": " + title(change)
                + "\n\nClaimed by the requester:\n\n> "
                + claim(CredentialFormats.masked(change.getSpec().title), WORDS) + "\n>\n"
                + CredentialFormats.masked(change.getSpec().reasoning)
                        .lines()
                        .map(line -> quoted(line.strip()))
                        .collect(Collectors.joining("\n"))
                + "\n\n" + identity(change);
    }

    /** One line of untrusted text, with its indentation. */
    public static String quoted(String line) {
        return ("> " + " ".repeat(line.length() - line.stripLeading().length()) + claim(line, WORDS)).stripTrailing();
    }

    /** Whether a raw commit claims to be the one with this change's edits. */
    public static boolean isOf(InfrastructureChange change, byte[] commit) {
        String text = new String(commit, StandardCharsets.UTF_8);
        return text.contains("Change " + ChangeIds.of(change) + ": ") && text.contains("\n\n" + identity(change));
    }

    static String merge(InfrastructureChange change, Map<String, String> trailers) {
        return "Merge " + change.getSpec().stacks.getFirst() + ": "
                + title(change) + "\n\n"
                + identity(change)
                + ChangeOrigin.pullRequest(change)
                        .flatMap(ChangeOrigin.PullRequest::parent)
                        .map(parent -> "\n" + SPLIT_FROM + ": " + ChangeIds.of(parent))
                        .orElse("")
                + trailers.entrySet().stream()
                        .map(trailer -> "\n" + trailer.getKey() + ": " + printable(trailer.getValue(), WORDS))
                        .collect(Collectors.joining());
    }

    /** The change's title as it may appear in a subject. */
    public static String title(InfrastructureChange change) {
        return claim(CredentialFormats.masked(change.getSpec().title), TITLE);
    }

    private static String identity(InfrastructureChange change) {
        return CHANGE + ": " + ChangeIds.of(change) + "\n" + UID + ": "
                + change.getMetadata().getUid()
                + switch (ChangeOperation.of(change)) {
                    case ChangeOperation.Apply() -> "";
                    case ChangeOperation.Import(var state) -> "\nHoldpoint-State-SHA256: " + state.digest;
                    case ChangeOperation.Restore(var state, var from) ->
                        "\nHoldpoint-State-SHA256: " + state.digest + "\nHoldpoint-State-Restore: "
                                + claim(from.label(), TITLE);
                };
    }

    private static String claim(String text, int most) {
        return ForgeReferences.disarm(printable(text, most));
    }

    /** One printable line; characters that hide or turn text become question marks. */
    private static String printable(String text, int most) {
        String plain = text.codePoints()
                .map(c -> switch (c) {
                    case '[' -> '(';
                    case ']' -> ')';
                    case '\t' -> ' ';
                    default -> isShown(c) ? c : '?';
                })
                .limit(most)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        return plain.strip();
    }

    private static boolean isShown(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }
}

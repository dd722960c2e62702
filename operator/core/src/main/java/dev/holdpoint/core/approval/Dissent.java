package dev.holdpoint.core.approval;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A signed rejection or withdrawal of a change, read without the statement of its round. Until the ledger has it, such a tag
 * stops approvals from being kept.
 */
public record Dissent(String person, Decision decision) {
    private static final Pattern PREVIEW = Pattern.compile("\nPreview-Commit: ([0-9a-f]{40})\n");
    private static final Pattern DECISION = Pattern.compile("\nDecision:([^\n]*+)\n");

    /** Empty for an approval, and for a tag that is about another change (namespace/name) or that nobody on the roster signed. */
    public static Optional<Dissent> of(SignedTag found, String change, Roster roster) {
        return TagObject.parse(found.raw())
                .ok()
                .filter(tag -> tag.message().contains("\nChange: " + change + "\n"))
                .flatMap(tag -> decision(tag)
                        .flatMap(decision -> signer(tag, found, roster).map(person -> new Dissent(person, decision))));
    }

    /** The preview commits that a tag claims to be about. */
    public static List<String> previews(SignedTag found) {
        return TagObject.parse(found.raw()).ok().stream()
                .flatMap(tag -> Stream.concat(
                        Stream.of(tag.object()),
                        PREVIEW.matcher(tag.message()).results().map(it -> it.group(1))))
                .distinct()
                .toList();
    }

    private static Optional<Decision> decision(TagObject tag) {
        Matcher line = DECISION.matcher(tag.message());
        return line.find() ? Decision.of(line.group(1).strip()).filter(it -> it != Decision.APPROVE) : Optional.empty();
    }

    private static Optional<String> signer(TagObject tag, SignedTag found, Roster roster) {
        return SshSignature.check(tag.signature(), tag.signedBytes(found.raw()), VoteValidation.NAMESPACE)
                        instanceof SignatureCheck.Good good
                ? roster.holderOf(good.key()).map(holder -> holder.person().name())
                : Optional.empty();
    }

    /** Whether this person's earlier approval may not be kept. */
    public boolean voids(String approver) {
        return decision == Decision.REJECT || person.equals(approver);
    }
}

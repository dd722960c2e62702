package dev.holdpoint.core.approval;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The signed text by which a person withdraws their rejections of a pull request while it has no plan to sign, as after a refusal or its
 * end.
 *
 * @param anchor the digest of the ledger entry of their last rejection. Later ones stay, so the tag cannot be used again.
 */
public record WithdrawalRequest(Sha256 anchor) {
    private static final Pattern MESSAGE = Pattern.compile("holdpoint withdrawal v1\n\nEntry-SHA256: ([0-9a-f]{64})\n");

    /** The name of this person's tag. */
    public String ref(String person) {
        return RefNames.WITHDRAWAL_TAGS + person + "_" + anchor.shortName(12);
    }

    public String message() {
        return "holdpoint withdrawal v1\n\nEntry-SHA256: " + anchor.hex() + "\n";
    }

    /** What a tag asks for. Its signature is not checked. */
    public static Optional<WithdrawalRequest> of(SignedTag tag) {
        return TagObject.parse(tag.raw())
                .ok()
                .map(object -> MESSAGE.matcher(object.message()))
                .filter(Matcher::matches)
                .map(text -> new WithdrawalRequest(Sha256.parse(text.group(1))));
    }

    /** The person who signed the tag. They need not be an approver of the stack any longer. */
    public static Optional<String> signer(SignedTag tag, Roster roster, Instant now) {
        return InterventionRequest.signature(tag)
                .ok()
                .flatMap(signature -> roster.holderOf(signature.key()))
                .filter(holder -> holder.key().objection(Tier.LOW, now).isEmpty())
                .map(holder -> holder.person().name());
    }
}

package dev.holdpoint.core.approval;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Verifies the signed tags by which people let one round be applied without staging. Such a tag is no approval.
 *
 * @param poll the round
 */
public record StagingSkip(VoteContext poll, Roster roster) {

    /** How many different people must sign. */
    public static final int PEOPLE = 2;

    /** One line of printable ASCII, as a signed tag must be. */
    public static final Pattern REASON = Pattern.compile("[!-~][ -~]{9,499}");

    /** A person's tag is this, followed by their name. */
    public static String ref(ApprovalStatement round) {
        return RefNames.skipStagingTags(round.subject().id(), round.round());
    }

    /** The text that a person signs. The statement's digest binds the plan, its inputs and the settings. */
    public static String message(ApprovalStatement round, String reason) {
        return head(round) + reason + "\n";
    }

    private static String head(ApprovalStatement round) {
        return "holdpoint skip-staging v1\n\nChange: " + round.subject().id() + "\nRound: " + round.round()
                + "\nStatement-SHA256: " + round.digest().hex() + "\nReason: ";
    }

    /** Checks all that needs no roster, and returns the signature. */
    public static Parsed<SignatureCheck.Good> signature(ApprovalStatement round, String previewCommit, SignedTag tag) {
        return TagObject.parse(tag.raw()).then(object -> {
            String text = object.message();
            if (!tag.ref().equals(RefNames.TAGS + object.tag()) || !tag.ref().startsWith(ref(round))) {
                return new Parsed.Bad<>("the tag was signed under another name");
            }
            if (!object.object().equals(previewCommit) || !text.startsWith(head(round))) {
                return new Parsed.Bad<>("the tag was signed for another plan");
            }
            if (!REASON.matcher(text.substring(head(round).length()).strip()).matches()) {
                return new Parsed.Bad<>("the reason must be one line of 10 to 500 characters");
            }
            return switch (SshSignature.check(
                    object.signature(), object.signedBytes(tag.raw()), VoteValidation.NAMESPACE)) {
                case SignatureCheck.Bad(var reason) -> new Parsed.Bad<>(reason);
                case SignatureCheck.Good good -> new Parsed.Ok<>(good);
            };
        });
    }

    /** The person who signed, or why the tag does not count. */
    public Parsed<String> verify(SignedTag tag, Instant now) {
        return signature(poll.template(), poll.previewCommit(), tag).then(signature -> {
            if (signature.presence() == Presence.NOBODY) {
                return new Parsed.Bad<>("the security key signed without being touched");
            }
            Optional<Roster.Holder> holder = roster.holderOf(signature.key());
            if (holder.isEmpty()) {
                return new Parsed.Bad<>("the key " + signature.key().fingerprint() + " is not on the roster");
            }
            return objection(holder.get(), tag, now)
                    .<Parsed<String>>map(Parsed.Bad::new)
                    .orElseGet(() -> new Parsed.Ok<>(holder.get().person().name()));
        });
    }

    private Optional<String> objection(Roster.Holder holder, SignedTag tag, Instant now) {
        Person person = holder.person();
        if (!tag.ref().equals(ref(poll.template()) + person.name())) {
            return Optional.of("the tag is signed by " + person.name() + " and has another person's name");
        }
        if (person.maxTier().compareTo(Tier.HIGH) < 0) {
            return Optional.of(person.name() + " may not approve at tier high, and so may not skip staging");
        }
        return Eligibility.of(person, Decision.APPROVE, roster, poll)
                .map(VoteFinding::message)
                .or(() -> holder.key().objection(poll.template().tier(), now));
    }
}

package dev.holdpoint.core.approval;

import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The signed text by which one person stops an apply, or pauses or resumes applies. No such request applies anything, so one
 * person who may approve the stack is enough, even the change's author.
 *
 * @param target namespace/name of the change to stop; the stack to pause or resume, or {@link #ALL_STACKS}
 * @param anchor ties the request to one moment, so that nobody can push it again later: the digest of the round's statement, or
 *     for a pause the ledger's head
 * @param reason may be empty
 */
public record InterventionRequest(Action action, String target, Sha256 anchor, String reason) {
    public static final String ALL_STACKS = "*";

    /** One line of printable ASCII, as a signed tag must be. */
    public static final Pattern REASON = Pattern.compile("|[!-~](?:[ -~]{0,198}[!-~])?");

    private static final Pattern MESSAGE =
            Pattern.compile("holdpoint intervention v1\n\nAction: (stop|kill|pause|resume)\n"
                    + "Target: ([-a-z0-9./]{1,320}|\\*)\nAnchor-SHA256: ([0-9a-f]{64})\n(?:Reason: (" + REASON.pattern()
                    + ")\n)?");

    /** What a person asks for. */
    public enum Action {
        /** Interrupts the engine, which finishes its current operations and stores the state. */
        STOP,
        /** Kills an engine that was asked to stop. */
        KILL,
        PAUSE,
        RESUME;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether it concerns one change's apply, and not a stack. */
        public boolean endsApply() {
            return this == STOP || this == KILL;
        }
    }

    /** @param kill otherwise the engine is interrupted */
    public static InterventionRequest toStop(ApprovalStatement round, boolean kill, String reason) {
        return new InterventionRequest(
                kill ? Action.KILL : Action.STOP, round.subject().id().toString(), round.digest(), reason);
    }

    /** The name of this person's tag. */
    public String ref(String person) {
        String name = person + "_" + action.word() + "_" + anchor.shortName(12);
        return action.endsApply()
                ? RefNames.stopTags(ChangeId.parse(target).orElseThrow()) + name
                : RefNames.PAUSE_TAGS + (target.equals(ALL_STACKS) ? "" : target + "_") + name;
    }

    public String message() {
        return "holdpoint intervention v1\n\nAction: " + action.word() + "\nTarget: " + target + "\nAnchor-SHA256: "
                + anchor.hex() + "\n" + (reason.isEmpty() ? "" : "Reason: " + reason + "\n");
    }

    /** What a tag asks for. Its signature is not checked. */
    public static Parsed<InterventionRequest> of(SignedTag tag) {
        return TagObject.parse(tag.raw()).then(object -> {
            Matcher text = MESSAGE.matcher(object.message());
            if (!text.matches() || !tag.ref().equals(RefNames.TAGS + object.tag())) {
                return new Parsed.Bad<>("the tag has another text or name than a request to stop, pause or resume");
            }
            return new Parsed.Ok<>(new InterventionRequest(
                    Action.valueOf(text.group(1).toUpperCase(Locale.ROOT)),
                    text.group(2),
                    Sha256.parse(text.group(3)),
                    Objects.requireNonNullElse(text.group(4), "")));
        });
    }

    /** Checks the tag's signature, but not whose it is. */
    public static Parsed<SignatureCheck.Good> signature(SignedTag tag) {
        return TagObject.parse(tag.raw()).then(object -> switch (SshSignature.check(
                object.signature(), object.signedBytes(tag.raw()), VoteValidation.NAMESPACE)) {
            case SignatureCheck.Bad(var reason) -> new Parsed.Bad<>(reason);
            case SignatureCheck.Good good ->
                good.presence() == Presence.NOBODY
                        ? new Parsed.Bad<>("the security key signed without being touched")
                        : new Parsed.Ok<>(good);
        });
    }

    /**
     * The person who signed the tag, or why it does not count.
     *
     * @param stack the one that it concerns, or {@link #ALL_STACKS}
     */
    public static Parsed<String> signer(SignedTag tag, Roster roster, String stack, Instant now) {
        return signature(tag)
                .then(signature -> roster.holderOf(signature.key())
                        .map(holder -> holder.key()
                                .objection(Tier.LOW, now)
                                .<Parsed<String>>map(Parsed.Bad::new)
                                .orElseGet(() -> entitled(holder.person(), stack)))
                        .orElseGet(() -> new Parsed.Bad<>(
                                "the key " + signature.key().fingerprint() + " is not on the roster")));
    }

    /** The same for the author of a comment. An agent's account belongs to no person. */
    public static Parsed<String> commenter(ForgeAccount account, Roster roster, String stack) {
        return roster.holderOf(account)
                .map(person -> entitled(person, stack))
                .orElseGet(() -> new Parsed.Bad<>(account + " belongs to no person on the roster"));
    }

    /** The person's name, or why they may not intervene. */
    public static Parsed<String> entitled(Person person, String stack) {
        if (stack.equals(ALL_STACKS) && person.stacks().isPresent()) {
            return new Parsed.Bad<>(person.name() + " may approve only some stacks; name one of them");
        }
        return person.mayVoteOn(stack)
                ? new Parsed.Ok<>(person.name())
                : new Parsed.Bad<>(person.name() + " may not approve changes to the stack " + stack);
    }
}

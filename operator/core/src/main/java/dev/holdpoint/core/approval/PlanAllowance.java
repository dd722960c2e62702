package dev.holdpoint.core.approval;

import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides who may allow a commit with new capabilities to be planned, and verifies the signed tags that do so. Such a tag is
 * no approval: it lets the commit's code run with the plan's credentials.
 *
 * @param commit the change commit
 * @param high what the stack's policies require at tier high
 */
public record PlanAllowance(Roster roster, String stack, Origin origin, String commit, ChangeId change, Quorum high) {

    /** A person's tag is this, followed by their name. */
    public String ref() {
        return RefNames.allowTags(change, commit);
    }

    /** The same people and rules for another commit of the change. */
    public PlanAllowance forCommit(String other) {
        return new PlanAllowance(roster, stack, origin, other, change, high);
    }

    /** The refs of the tags for all of the change's commits begin with this. */
    public String allRefs() {
        return RefNames.allowTags(change);
    }

    /** The commit that this tag validly allows, which may be another one of the change. */
    public Optional<String> commitAllowedBy(SignedTag tag, Instant now) {
        return TagObject.parse(tag.raw())
                .ok()
                .map(TagObject::object)
                .filter(other -> forCommit(other).verify(tag, now).ok().isPresent());
    }

    /** Whether the word of the forge is enough: only where a review on the forge could be one of the approvals. */
    public boolean admitsForge() {
        return high.signedTags() < high.required() && !high.hardwareTouch();
    }

    /** Those who could approve the plan at tier high, which it will have at least. */
    public List<String> eligible() {
        Set<String> barred = roster.barred(origin).orThrow();
        return roster.content().people().stream()
                .filter(person -> person.mayVoteOn(stack) && Tier.HIGH.compareTo(person.maxTier()) <= 0)
                .map(Person::name)
                .filter(name -> !barred.contains(name))
                .toList();
    }

    /** The person who allows the commit by this tag, or why it does not count. */
    public Parsed<String> verify(SignedTag tag, Instant now) {
        return switch (signature(change, commit, tag)) {
            case Parsed.Bad<SignatureCheck.Good>(var reason) -> new Parsed.Bad<>(reason);
            case Parsed.Ok<SignatureCheck.Good>(var good) -> signer(good, now);
        };
    }

    /** Checks the tag's name, target and signature, but not who signed it. */
    public static Parsed<SignatureCheck.Good> signature(ChangeId change, String commit, SignedTag tag) {
        return switch (TagObject.parse(tag.raw())) {
            case Parsed.Bad<TagObject>(var reason) -> new Parsed.Bad<>(reason);
            // Any other tag that the person signed on this commit must not count as a permission.
            case Parsed.Ok<TagObject>(var object)
            when !(RefNames.TAGS + object.tag()).startsWith(RefNames.allowTags(change, commit)) ->
                new Parsed.Bad<>("the tag was signed under another name");
            case Parsed.Ok<TagObject>(var object)
            when !object.object().equals(commit) -> new Parsed.Bad<>("the tag does not point at the commit " + commit);
            case Parsed.Ok<TagObject>(var object) ->
                switch (SshSignature.check(
                        object.signature(), object.signedBytes(tag.raw()), VoteValidation.NAMESPACE)) {
                    case SignatureCheck.Bad(var reason) -> new Parsed.Bad<>(reason);
                    case SignatureCheck.Good good -> new Parsed.Ok<>(good);
                };
        };
    }

    private Parsed<String> signer(SignatureCheck.Good signature, Instant now) {
        if (signature.presence() == Presence.NOBODY) {
            return new Parsed.Bad<>("the security key signed without being touched");
        }
        if (high.hardwareTouch() && signature.presence() != Presence.TOUCH_AND_PIN) {
            return new Parsed.Bad<>("the stack's policy requires a security key with touch and PIN");
        }
        Optional<Roster.Holder> holder = roster.holderOf(signature.key());
        if (holder.isEmpty()) {
            return new Parsed.Bad<>("the key " + signature.key().fingerprint() + " is not on the roster");
        }
        String name = holder.get().person().name();
        Optional<String> objection = eligible().contains(name)
                ? holder.get().key().objection(Tier.HIGH, now)
                : Optional.of(name + " may not approve this change, and so may not allow it");
        return objection.<Parsed<String>>map(Parsed.Bad::new).orElseGet(() -> new Parsed.Ok<>(name));
    }
}

package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import java.util.Map;

/**
 * A verified vote, with all that is needed to verify it again without the repository's branches and tags.
 *
 * @param poll what was voted on and who stands behind it
 * @param person on the roster of that time
 * @param key fingerprint
 * @param tag as it stood in Git
 */
public record VoteRecorded(VoteContext poll, String person, Decision decision, String key, SignedTag tag)
        implements Fact, Decided {
    /** The raw tag object. */
    public static final String TAG = "vote.tag";

    /** The template, not filled in. */
    public static final String TEMPLATE = "template.txt";

    /** Who stands behind the change: the requester's account, then addresses, one a line. */
    public static final String ORIGIN = "origin.txt";

    /**
     * From a vote in which every step held.
     *
     * @throws IllegalArgumentException if this is not the vote's tag or poll, which is a mistake of the caller
     */
    public static VoteRecorded of(Vote vote, VoteContext poll, SignedTag tag) {
        FactReader.demand(vote.template().equals(poll.template()), "the vote is for another poll");
        FactReader.demand(Sha256.of(tag.raw()).equals(vote.digest()), "the tag is another vote's");
        return new VoteRecorded(
                poll, vote.person(), vote.decision(), vote.evidence().fingerprint(), tag);
    }

    /** The vote's name: the digest of its tag. */
    @Override
    public Sha256 digest() {
        return Sha256.of(tag.raw());
    }

    @Override
    public VoteRecorded with(VoteContext round) {
        return new VoteRecorded(round, person, decision, key, tag);
    }

    static VoteRecorded read(FactReader in) {
        VoteContext poll = VoteContextRecord.read(in);
        SignedTag tag = new SignedTag(in.text("Tag"), in.attachment(TAG));
        return new VoteRecorded(poll, in.text("Person"), in.decision("Decision"), in.text("Key"), tag);
    }

    @Override
    public EntryKind kind() {
        return EntryKind.VOTE;
    }

    @Override
    public Map<String, String> fields() {
        Map<String, String> fields = VoteContextRecord.fields(poll);
        fields.put("Person", person);
        fields.put("Decision", decision.word());
        fields.put("Key", key);
        fields.put("Tag", tag.ref());
        fields.put("Tag-SHA256", digest().hex());
        return fields;
    }

    /** The lines that say which change and round a template is about. */
    static Map<String, String> subject(ApprovalStatement template) {
        ApprovalStatement.Subject subject = template.subject();
        return Map.of(
                "Change", subject.id().toString(),
                "Change-UID", subject.uid(),
                "Round", Integer.toString(template.round()),
                "Template-SHA256", template.digest().hex());
    }

    @Override
    public Map<String, byte[]> attachments() {
        Map<String, byte[]> files = VoteContextRecord.attachments(poll);
        files.put(TAG, tag.raw());
        return files;
    }
}

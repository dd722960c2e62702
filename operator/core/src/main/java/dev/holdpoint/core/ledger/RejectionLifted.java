package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.digest.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A rejection no longer blocks one revision, or was withdrawn for good.
 *
 * @param change the round that was rejected
 * @param person who rejected it
 * @param rejection the digest of that tag or review
 */
public record RejectionLifted(ChangeEnded.Subject change, String person, Sha256 rejection, Cause cause)
        implements Fact {
    private static final String TAG = "request.tag";
    private static final String REVISION = "Revision-SHA256";
    private static final String COMMA = ", ";

    /** Why the rejection is lifted. */
    public sealed interface Cause {
        /** The person who rejected has approved this revision. */
        record Approved(Sha256 revision) implements Cause {}

        /** More people than the quorum approved this revision after the rejection. */
        record Overruled(Sha256 revision, List<String> by) implements Cause {
            public Overruled {
                by = by.stream().distinct().sorted().toList();
            }
        }

        /** @param request empty if the withdrawal is a vote with an entry of its own, or a comment */
        record Withdrawn(Optional<SignedTag> request) implements Cause {}
    }

    /** Whether the rejection is lifted for this revision. */
    boolean covers(Sha256 current) {
        return switch (cause) {
            case Cause.Approved it -> it.revision().equals(current);
            case Cause.Overruled it -> it.revision().equals(current);
            case Cause.Withdrawn it -> true;
        };
    }

    List<String> overruledBy() {
        return cause instanceof Cause.Overruled it ? it.by() : List.of();
    }

    boolean lifts(RecordedDecision decision) {
        return decision.isIn(change.uid(), change.round())
                && decision.digest().equals(rejection)
                && decision.person().equals(person);
    }

    static RejectionLifted read(FactReader in) {
        return new RejectionLifted(
                new ChangeEnded.Subject(in.text("Change"), in.text("Change-UID"), in.small("Round")),
                in.text("Person"),
                in.digest("Rejection-SHA256"),
                switch (in.text("Cause")) {
                    case "approved" -> new Cause.Approved(in.digest(REVISION));
                    case "overruled" ->
                        new Cause.Overruled(
                                in.digest(REVISION),
                                List.of(in.text("Overruled-By").split(COMMA, -1)));
                    case "withdrawn" ->
                        new Cause.Withdrawn(in.optional("Tag").map(ref -> new SignedTag(ref, in.attachment(TAG))));
                    default -> throw new IllegalArgumentException("its Cause is not approved, overruled or withdrawn");
                });
    }

    @Override
    public EntryKind kind() {
        return EntryKind.LIFTED;
    }

    @Override
    public Map<String, String> fields() {
        Map<String, String> fields = new TreeMap<>(Map.of(
                "Change", change.change(),
                "Change-UID", change.uid(),
                "Round", Integer.toString(change.round()),
                "Person", person,
                "Rejection-SHA256", rejection.hex()));
        fields.putAll(
                switch (cause) {
                    case Cause.Approved(var revision) -> Map.of("Cause", "approved", REVISION, revision.hex());
                    case Cause.Overruled(var revision, var by) ->
                        Map.of("Cause", "overruled", REVISION, revision.hex(), "Overruled-By", String.join(COMMA, by));
                    case Cause.Withdrawn it -> Map.of("Cause", "withdrawn");
                });
        request().ifPresent(tag -> fields.put("Tag", tag.ref()));
        return fields;
    }

    @Override
    public Map<String, byte[]> attachments() {
        return request().map(tag -> Map.of(TAG, tag.raw())).orElse(Map.of());
    }

    /** The tag of a withdrawal outside a round. */
    public Optional<SignedTag> request() {
        return cause instanceof Cause.Withdrawn it ? it.request() : Optional.empty();
    }

    /** For example {@code ada, cleo overruled ben's rejection of agents/x round 1}. */
    public String words() {
        String rejected = " rejection of " + change.change() + " round " + change.round();
        return switch (cause) {
            case Cause.Approved it -> person + " approved, which lifts their" + rejected + " for one revision";
            case Cause.Overruled it -> String.join(COMMA, it.by()) + " overruled " + person + "'s" + rejected;
            case Cause.Withdrawn it -> person + " withdrew their" + rejected;
        };
    }
}

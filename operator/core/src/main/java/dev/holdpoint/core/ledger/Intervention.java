package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.InterventionRequest.Action;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignedTag;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A person stopped an apply, or paused or resumed applies.
 *
 * @param stack for a pause or a resume it may be {@link InterventionRequest#ALL_STACKS}
 * @param change the one whose apply is stopped
 */
public record Intervention(
        Action action, String person, String stack, Optional<ChangeEnded.Subject> change, Evidence evidence)
        implements Fact {
    private static final String TAG = "request.tag";

    /** How the person asked. */
    public sealed interface Evidence {
        record Tag(SignedTag tag) implements Evidence {}

        /** Rests on the attestor's signature, as a forge review does. */
        record Comment(ForgeAccount account, long id) implements Evidence {}

        /** A {@link LedgerGap} implies the pause, which has no entry of its own. */
        record Takeover() implements Evidence {}

        /** The person who asked, if the roster lets them. */
        default Parsed<String> person(Roster roster, String stack, Instant time) {
            return switch (this) {
                case Tag(var tag) -> InterventionRequest.signer(tag, roster, stack, time);
                case Comment(var account, var id) -> InterventionRequest.commenter(account, roster, stack);
                case Takeover takeover -> new Parsed.Bad<>("a takeover is not one person's request");
            };
        }
    }

    public Intervention {
        FactReader.demand(action.endsApply() == change.isPresent(), "a stop names a change, and a pause names none");
        FactReader.demand(action.endsApply() || !(evidence instanceof Evidence.Comment), "a pause is signed");
    }

    static Intervention read(FactReader in) {
        return new Intervention(
                Action.valueOf(in.kind().name()),
                in.text("Person"),
                in.optional("Stack").orElse(InterventionRequest.ALL_STACKS),
                in.optional("Change")
                        .map(name -> new ChangeEnded.Subject(name, in.text("Change-UID"), in.small("Round"))),
                in.optional("Tag")
                        .<Evidence>map(ref -> new Evidence.Tag(new SignedTag(ref, in.attachment(TAG))))
                        .orElseGet(() -> new Evidence.Comment(
                                new ForgeAccount(in.text("Forge"), in.number("Account")), in.number("Comment"))));
    }

    @Override
    public EntryKind kind() {
        return switch (action) {
            case STOP -> EntryKind.STOP;
            case KILL -> EntryKind.KILL;
            case PAUSE -> EntryKind.PAUSE;
            case RESUME -> EntryKind.RESUME;
        };
    }

    @Override
    public Map<String, String> fields() {
        Map<String, String> fields = new TreeMap<>(Map.of("Person", person));
        if (!coversAll()) {
            fields.put("Stack", stack);
        }
        change.ifPresent(it -> fields.putAll(
                Map.of("Change", it.change(), "Change-UID", it.uid(), "Round", Integer.toString(it.round()))));
        fields.putAll(
                switch (evidence) {
                    case Evidence.Takeover takeover -> Map.of();
                    case Evidence.Tag(var tag) -> Map.of("Tag", tag.ref());
                    case Evidence.Comment(var account, var id) ->
                        Map.of(
                                "Forge",
                                account.forge(),
                                "Account",
                                Long.toString(account.id()),
                                "Comment",
                                Long.toString(id));
                });
        return fields;
    }

    @Override
    public Map<String, byte[]> attachments() {
        return evidence instanceof Evidence.Tag(var tag) ? Map.of(TAG, tag.raw()) : Map.of();
    }

    boolean coversAll() {
        return stack.equals(InterventionRequest.ALL_STACKS);
    }

    /** The request in its tag; empty for a comment. */
    public Optional<InterventionRequest> request() {
        return evidence instanceof Evidence.Tag(var tag)
                ? InterventionRequest.of(tag).ok()
                : Optional.empty();
    }

    /** Whether both rest on the same tag or comment. */
    public boolean repeats(Intervention other) {
        return evidence instanceof Evidence.Tag(var tag)
                ? other.evidence instanceof Evidence.Tag(var theirs)
                        && tag.ref().equals(theirs.ref())
                : evidence.equals(other.evidence);
    }

    /** Why this entry should not be in a ledger with that roster. */
    public Optional<String> problem(Roster roster, Instant time) {
        if (evidence instanceof Evidence.Tag
                && request()
                        .filter(it -> it.target()
                                .equals(change.map(ChangeEnded.Subject::change).orElse(stack)))
                        .filter(it -> it.action() == action || (it.action() == Action.KILL && action == Action.STOP))
                        .isEmpty()) {
            return Optional.of("its tag asks for something else");
        }
        return switch (evidence.person(roster, stack, time)) {
            case Parsed.Bad<String>(var why) -> Optional.of(why);
            case Parsed.Ok<String>(var who) ->
                who.equals(person) ? Optional.empty() : Optional.of("it names " + person + ", but " + who + " asked");
        };
    }

    /** For example {@code ada paused the applies of shop (restoring the database)}. */
    public String words() {
        String scope = coversAll() ? "all applies" : "the applies of " + stack;
        return person
                + switch (action) {
                    case STOP -> " stopped the apply";
                    case KILL -> " killed the engine";
                    case PAUSE -> " paused " + scope;
                    case RESUME -> " resumed " + scope;
                }
                + request()
                        .map(InterventionRequest::reason)
                        .filter(it -> !it.isEmpty())
                        .map(it -> " (" + it + ")")
                        .orElse("");
    }
}

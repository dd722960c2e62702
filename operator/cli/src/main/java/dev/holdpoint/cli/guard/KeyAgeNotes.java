package dev.holdpoint.cli.guard;

import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.verdict.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Says which approvers' keys are too new for the critical plan that follows a lift. */
final class KeyAgeNotes {
    private KeyAgeNotes() {}

    /** @param end when the lift or its backup stops counting */
    static List<String> of(Roster roster, String stack, Instant now, Instant end) {
        List<String> notes = new ArrayList<>();
        for (Person person : roster.content().people()) {
            if (!person.mayVoteOn(stack) || person.maxTier() != Tier.CRITICAL) {
                continue;
            }
            for (Person.Key key : person.keys()) {
                Instant counts = key.added().plus(Person.CRITICAL_KEY_AGE);
                if (now.isBefore(counts)) {
                    Duration left = Duration.between(now, counts);
                    notes.add("Note: " + person.name() + "'s key " + key.key().fingerprint()
                            + " has been on the roster for less than 24 hours.");
                    notes.add("  It can approve the change, which is tier critical, from " + counts + " (in "
                            + left.toHours() + " h " + left.toMinutesPart() + " min)."
                            + (counts.isBefore(end)
                                    ? ""
                                    : " The lift or its backup expires before that, so lift the guard again then."));
                }
            }
        }
        return notes;
    }
}

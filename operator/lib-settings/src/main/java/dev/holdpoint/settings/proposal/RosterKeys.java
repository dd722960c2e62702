package dev.holdpoint.settings.proposal;

import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignaturePolicy;
import java.util.List;

/** Tells whether a roster's signers can go on changing it. */
public final class RosterKeys {
    private RosterKeys() {}

    static boolean areTooFew(Roster roster) {
        return able(roster).size() < roster.signaturesFor(SignaturePolicy.ROSTER);
    }

    /** If not, one signature must not be enough: the thief of a key could remove its spare. */
    static boolean leavesQuorumUntouched(Roster before, Roster after) {
        return able(before).stream()
                        .filter(old -> after.person(old.name())
                                .filter(it -> it.keys().containsAll(old.keys()))
                                .isPresent())
                        .count()
                >= before.signaturesFor(SignaturePolicy.ROSTER);
    }

    /** The signers whose only key is needed for every later roster. */
    public static List<String> withoutSpare(Roster roster) {
        List<Person> able = able(roster);
        return able.size() > roster.signaturesFor(SignaturePolicy.ROSTER)
                ? List.of()
                : able.stream()
                        .filter(it -> it.keys().size() == 1)
                        .map(Person::name)
                        .toList();
    }

    private static List<Person> able(Roster roster) {
        return roster.content().people().stream()
                .filter(it -> !it.keys().isEmpty()
                        && roster.content().settingsSigners().contains(it.name()))
                .toList();
    }
}

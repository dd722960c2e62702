package dev.holdpoint.console.data;

import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.review.text.RosterNames;
import java.util.Optional;

/**
 * Names requesters on the console's pages.
 *
 * @param roster the newest one in the ledger; empty if the console cannot read Git
 */
public record RequesterNames(Optional<Roster> roster) {
    public String of(ChangeRow change) {
        return roster.map(it -> RosterNames.of(it, change.requester()))
                .orElseGet(() -> RosterNames.withoutRoster(change.requester()));
    }
}

package dev.holdpoint.core.verdict;

import java.util.List;
import java.util.Optional;

/**
 * One rule's objection or remark.
 *
 * @param rule stable name; the contract
 * @param tier how much attention it asks for; for a refusal the tier that its effect would have
 * @param address of the resource; empty when the plan as a whole is meant
 * @param effect word of the effect, as in {@code delete}; empty when none
 * @param type resource type; empty when none
 * @param saw what was seen, redacted
 * @param why why it matters, in one sentence
 * @param remedy what to do first, in order
 * @param nextActor requester, approvers or platform
 */
public record Finding(
        String rule,
        Severity severity,
        Tier tier,
        String address,
        String effect,
        String type,
        String saw,
        String why,
        List<String> remedy,
        String nextActor) {
    /** Opens a note about a skipped check; reviews gather these notes in one line. */
    public static final String NOT_CHECKED = "Not checked: ";

    public Finding {
        remedy = List.copyOf(remedy);
    }

    /** The subject of a note that only says that a check was skipped; empty for every other finding. */
    public Optional<String> notChecked() {
        return severity == Severity.NOTE && saw.startsWith(NOT_CHECKED)
                ? Optional.of(saw.substring(NOT_CHECKED.length()).replaceFirst("\\.$", ""))
                : Optional.empty();
    }
}

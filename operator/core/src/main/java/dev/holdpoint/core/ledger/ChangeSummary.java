package dev.holdpoint.core.ledger;

import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a change's last entry that lets {@code holdpoint report} count it after the cluster has deleted it. The attestor
 * copies it from the change's status, and no decision depends on it.
 *
 * @param observed whether the stack only observed, so that the review was advice
 * @param opened when the change was created
 * @param tier of its last plan; empty if it had none
 * @param permission present if its plan had to wait for a person
 */
public record ChangeSummary(
        String stack, boolean observed, Instant opened, Optional<Tier> tier, Optional<Permission> permission) {
    private static final String STACK = "Summary-Stack";
    private static final String OBSERVED = "Summary-Observed";
    private static final String OPENED = "Summary-Opened";
    private static final String TIER = "Summary-Tier";
    private static final String ASKED = "Summary-Permission-Asked";
    private static final String ALLOWED = "Summary-Permission-Given";

    /** @param allowed empty if the change ended without the permission */
    public record Permission(Instant asked, Optional<Instant> allowed) {}

    static Optional<ChangeSummary> read(FactReader in) {
        return in.optional(STACK)
                .map(stack -> new ChangeSummary(
                        stack,
                        in.optional(OBSERVED).isPresent(),
                        Instant.parse(in.text(OPENED)),
                        in.optional(TIER).map(word -> Tier.valueOf(word.toUpperCase(Locale.ROOT))),
                        in.optional(ASKED)
                                .map(asked -> new Permission(
                                        Instant.parse(asked),
                                        in.optional(ALLOWED).map(Instant::parse)))));
    }

    void addFields(Map<String, String> fields) {
        fields.put(STACK, stack);
        fields.put(OPENED, opened.toString());
        if (observed) {
            fields.put(OBSERVED, "yes");
        }
        tier.ifPresent(it -> fields.put(TIER, it.name().toLowerCase(Locale.ROOT)));
        permission.ifPresent(it -> {
            fields.put(ASKED, it.asked().toString());
            it.allowed().ifPresent(allowed -> fields.put(ALLOWED, allowed.toString()));
        });
    }
}

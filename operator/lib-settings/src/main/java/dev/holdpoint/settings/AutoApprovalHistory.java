package dev.holdpoint.settings;

import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StandingRuleSpec;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.review.derive.EffectivePolicies;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Reconstructs a policy's auto-approval rules from the ledger alone: who signed each, since when it is in force, and
 * how often it was used. A new policy version that merely repeats a rule neither extends it nor resets its use count.
 */
public final class AutoApprovalHistory {
    /** Nobody remembers for longer what they said yes to. */
    static final Duration LONGEST = Duration.ofDays(90);

    private final Map<Signed, Life> lives = new HashMap<>();
    /** The rules from before a gap, whose uses can no longer be counted. */
    private final Set<Signed> voided = new HashSet<>();

    private Optional<SettingsDocument> last = Optional.empty();
    private Set<String> signers = Set.of();

    private AutoApprovalHistory() {}

    /** One signature's worth of a rule: its name and end. */
    private record Signed(String rule, String until) {
        static Signed of(StandingRuleSpec spec) {
            return new Signed(Objects.requireNonNullElse(spec.name, ""), Objects.requireNonNullElse(spec.until, ""));
        }
    }

    private record Life(Instant since, int used) {}

    /**
     * The rules of one policy, also those that hold no longer.
     *
     * @param entries of the ledger, up to the moment that is asked about
     * @param version of the policy that is in force; none while the ledger does not have it
     */
    public static List<SignedAutoApprovalRule> of(List<Proven> entries, String policy, long version) {
        AutoApprovalHistory history = new AutoApprovalHistory();
        for (int i = 0; i < entries.size(); i++) {
            Proven entry = entries.get(i);
            entry.omittedUses().forEach((rule, count) -> {
                if (rule.policy().equals(policy)) {
                    history.used(rule.name(), count);
                }
            });
            if (entry.fact() instanceof SettingsRecorded(var document)
                    && document.id().kind().equals("ChangePolicy")
                    && document.id().name().equals(policy)) {
                history.signed(document, entry.entry().time(), entries.subList(0, i));
            } else if (entry.fact() instanceof LedgerGap) {
                history.voided.addAll(history.lives.keySet());
            } else if (entry.fact() instanceof PlanApproved approved) {
                approved.ballot()
                        .cover()
                        .filter(cover -> cover.policy().equals(policy))
                        .ifPresent(cover -> history.used(cover.rule(), 1));
            }
        }
        return history.last
                .filter(document -> document.id().version() == version)
                .map(history::rules)
                .orElse(List.of());
    }

    /** Entries up to the one with this digest; none when it is not among them. */
    public static List<Proven> upTo(List<Proven> entries, Optional<Sha256> head) {
        return head.flatMap(it -> Proven.upTo(entries, it)).orElse(List.of());
    }

    private void signed(SettingsDocument document, Instant when, List<Proven> before) {
        List<Signed> now = specs(document).stream().map(Signed::of).toList();
        lives.keySet().retainAll(now);
        now.forEach(rule -> lives.putIfAbsent(rule, new Life(when, 0)));
        last = Optional.of(document);
        signers = now.isEmpty() ? Set.of() : signers(document, RosterHistory.last(before));
    }

    /** Whoever has no right to sign settings is not named; the chain was proven with those who have. */
    private static Set<String> signers(SettingsDocument document, Optional<Roster> roster) {
        return roster.isPresent()
                        && SignaturePolicy.settings(document, Optional.empty(), roster.get())
                                instanceof Standing.InForce(var people)
                ? people
                : Set.of();
    }

    private void used(String rule, int count) {
        lives.replaceAll(
                (signed, life) -> signed.rule().equals(rule) ? new Life(life.since(), life.used() + count) : life);
    }

    private List<SignedAutoApprovalRule> rules(SettingsDocument document) {
        return signers.isEmpty()
                ? List.of()
                : specs(document).stream()
                        .filter(spec -> !voided.contains(Signed.of(spec)))
                        .map(spec -> rule(spec, document.id()))
                        .toList();
    }

    private SignedAutoApprovalRule rule(StandingRuleSpec spec, SettingsDocument.Id id) {
        Signed signed = Signed.of(spec);
        Life life = lives.get(signed);
        Instant most = life.since().plus(LONGEST);
        Instant until = until(signed.until());
        return new SignedAutoApprovalRule(
                new AutoApproval(id.name(), id.version(), signed.rule(), until.isBefore(most) ? until : most),
                EffectivePolicies.standing(spec),
                signers.stream().sorted().toList(),
                life.used(),
                spec.uses == null ? 0 : spec.uses);
    }

    private static List<StandingRuleSpec> specs(SettingsDocument document) {
        return new CanonicalSettings().policy(document) instanceof Parsed.Ok<PolicySpec>(var spec)
                        && spec.standing != null
                ? spec.standing
                : List.of();
    }

    /** What names no moment has ended. */
    private static Instant until(String moment) {
        try {
            return Instant.parse(moment);
        } catch (DateTimeException e) {
            return Instant.EPOCH;
        }
    }
}

package dev.holdpoint.controller.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.EndingRule;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.check.AutoApprovalRule;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.settings.AutoApprovalHistory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reports in a policy's status the problems of its auto-approval rules that the API server cannot validate. One policy
 * can be in several ledgers, and each counts its own uses.
 */
final class AutoApprovalStatus {
    private static final Duration NOTICE = Duration.ofDays(7);
    private static final int NOTICE_USES = 10;

    private AutoApprovalStatus() {}

    /** The rules that have ended or end soon in any ledger, by name. */
    static List<EndingRule> ending(ChangePolicy policy, Collection<History> ledgers, Instant now) {
        if (policy.getSpec().standing == null) {
            return List.of();
        }
        Map<String, EndingRule> byName = new TreeMap<>();
        ledgers.stream()
                .flatMap(ledger ->
                        AutoApprovalHistory.of(
                                ledger.proven(), policy.getMetadata().getName(), policy.getSpec().version)
                                .stream())
                .filter(rule -> usesLeft(rule) <= NOTICE_USES
                        || rule.problem(now.plus(NOTICE)).isPresent())
                .sorted(Comparator.comparingInt(AutoApprovalStatus::usesLeft)
                        .thenComparing(rule -> rule.cover().until()))
                .forEach(rule -> byName.putIfAbsent(rule.cover().rule(), described(rule, now)));
        return List.copyOf(byName.values());
    }

    private static int usesLeft(SignedAutoApprovalRule rule) {
        return rule.uses() - rule.used();
    }

    private static EndingRule described(SignedAutoApprovalRule rule, Instant now) {
        EndingRule ending = new EndingRule();
        ending.name = rule.cover().rule();
        ending.until = rule.cover().until().toString();
        ending.ended = rule.problem(now).isPresent();
        ending.message = "the auto-approval rule " + ending.name
                + rule.problem(now)
                        .map(why -> " covers no more plans: " + why)
                        .orElse(" ends at " + ending.until + ", or after " + usesLeft(rule)
                                + (usesLeft(rule) == 1 ? " more plan" : " more plans"));
        return ending;
    }

    /** The message of settings that are in force; with each standing rule that has ended, and each type that none ever covers. */
    static String inForce(HasMetadata object, History history, RoundDerivation rounds, Clock clock) {
        if (!(object instanceof ChangePolicy policy) || policy.getSpec().standing == null) {
            return "in force";
        }
        List<String> words = new ArrayList<>(List.of("in force"));
        Catalog catalog = rounds.catalog(List.of(policy.getSpec()));
        Instant now = clock.instant();
        for (SignedAutoApprovalRule rule :
                AutoApprovalHistory.of(history.proven(), policy.getMetadata().getName(), policy.getSpec().version)) {
            String name = "the auto-approval rule " + rule.cover().rule();
            if (!now.isBefore(rule.cover().until())) {
                words.add(name + " has ended");
            }
            rule.rule().types().stream().sorted().forEach(type -> {
                TypeFacts facts = catalog.facts(type, type);
                // Another policy of the same stack may describe it.
                String unless = facts.known() ? "" : ", unless another policy of the stack describes it";
                AutoApprovalRule.unfit(facts)
                        .ifPresent(why -> words.add(name + " never covers " + type + ", which " + why + unless));
            });
        }
        return String.join("; ", words);
    }
}

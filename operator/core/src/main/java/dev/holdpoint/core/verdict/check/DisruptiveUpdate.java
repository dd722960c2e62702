package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.UpdateEffects.Disruption;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Says what a harmless-looking setting does to a running resource: an outage, a restart, a lock-out or a permanent lock. */
final class DisruptiveUpdate implements Check {
    static final Rule RULE = new Rule(
            "disruptive-update",
            Rule.Group.ATTENTION,
            "an update, or a new setting of an existing resource, changes an attribute that the catalog lists as causing an outage, a restart or a lock-out, or as impossible to undo",
            "ask, high; note for a restart, for the end of one way of access, and for a lock on a resource that the same plan creates",
            "The plan shows an update in place, but reverting the edit does not take its effects back.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return seen.arriving().stream()
                .filter(one -> one.action().effect() == Effect.UPDATE
                        || one.action().effect() == Effect.CREATE
                        || one.action().effect().isReplace())
                .flatMap(one -> one.facts().traits().effects().disruptions().stream()
                        .flatMap(disruption -> finding(seen, one, disruption).stream()))
                .toList();
    }

    private static Optional<Finding> finding(CheckInput seen, ClassifiedChange one, Disruption disruption) {
        boolean update = one.action().effect() == Effect.UPDATE;
        boolean existing = update
                || disruption
                        .target()
                        .filter(target -> !ReferenceTarget.isNew(seen, one, target))
                        .isPresent();
        if (!existing && disruption.kind() != Disruption.Kind.LOCKS) {
            return Optional.empty();
        }
        Value before = update ? one.action().before().bare() : Value.nothing();
        Value after = one.action().after().bare();
        List<String> changed = disruption.changes().stream()
                .filter(path -> counts(disruption, path, before, after) && !seen.isComputed(one, path))
                .toList();
        List<String> known = changed.stream()
                .filter(path -> !after.at(path).contains(Value.unknown()))
                .toList();
        if ((existing ? changed : known).isEmpty() || !applies(seen, one, disruption)) {
            return Optional.empty();
        }
        String saw = (known.isEmpty()
                        ? FindingPhrases.quotedList(changed) + " will be known only after apply. With another value, "
                        : cause(seen, one, disruption, known) + ", so ")
                + disruption.effect() + ".";
        return Optional.of(
                switch (disruption.kind()) {
                    case DISRUPTS ->
                        RULE.ask(Tier.HIGH)
                                .at(one.action())
                                .saw(saw)
                                .approvers("Ask whether the requester expects this effect, and who is affected by it.");
                    case LOCKS ->
                        (existing ? RULE.ask(Tier.HIGH) : RULE.note(Tier.NONE))
                                .at(one.action())
                                .saw(saw)
                                .because(
                                        "Neither a later change nor the cloud's support can remove this lock, and the locked data is billed until it ends.")
                                .approvers(
                                        "Check the resource and the period, and that no data there must be deleted earlier.");
                    case NOTES ->
                        RULE.note(Tier.NONE)
                                .at(one.action())
                                .saw(saw)
                                .because("The plan shows only a setting, but clients can notice its effect.")
                                .approvers("Check that the clients can cope with this, at the time of the apply.");
                });
    }

    private static boolean counts(Disruption disruption, String path, Value before, Value after) {
        List<Value> old = values(before, path);
        List<Value> now = values(after, path);
        if (old.equals(now) || (disruption.kind() == Disruption.Kind.LOCKS && isOff(now))) {
            return false;
        }
        return (disruption.from().isEmpty() || matches(disruption.from(), old))
                && (disruption.to().isEmpty()
                        ? !(isOff(old) && isOff(now))
                        : Exposed.all(disruption.to(), path, before, after)
                                .findAny()
                                .isPresent());
    }

    private static boolean applies(CheckInput seen, ClassifiedChange one, Disruption disruption) {
        return disruption.when().entrySet().stream()
                .allMatch(it -> !seen.isComputed(one, it.getKey())
                        && matches(it.getValue(), one.action().after().bare().at(it.getKey())));
    }

    /** The values matter where only some of them have the effect, and for a lock, whose period they give. */
    private static String cause(CheckInput seen, ClassifiedChange one, Disruption disruption, List<String> paths) {
        if (disruption.kind() != Disruption.Kind.LOCKS && disruption.to().isEmpty()) {
            return FindingPhrases.quotedList(paths) + (paths.size() == 1 ? " changes" : " change");
        }
        return FindingPhrases.first(paths.stream()
                .map(path -> {
                    List<Value> values = one.action().after().at(path);
                    return "`" + path + "` "
                            + values.getFirst()
                                    .plain()
                                    .filter(any ->
                                            values.size() == 1 && !seen.traced().hides(one.action(), path))
                                    .map(Exposed::becomes)
                                    .orElse("changes");
                })
                .toList());
    }

    private static List<Value> values(Value resource, String path) {
        return resource.at(path).stream()
                .map(Canonical::of)
                .map(it -> it.isEmpty() ? Value.nothing() : it)
                .toList();
    }

    private static boolean matches(Set<String> patterns, List<Value> values) {
        return Exposed.words(values).stream().anyMatch(word -> Exposed.warns(patterns, word));
    }

    /** Providers write a setting that is off as false, as zero or not at all. */
    private static boolean isOff(List<Value> values) {
        return values.stream()
                .allMatch(it -> it.isEmpty() || it.equals(new Value.Flag(false)) || it.equals(new Value.Digits("0")));
    }
}

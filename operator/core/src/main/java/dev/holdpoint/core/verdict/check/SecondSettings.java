package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.dataloss.ExistingResources;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The {@code adopts} findings for a second resource that manages a setting which a bucket has only once. */
final class SecondSettings {
    private static final Pattern SINGLE = Pattern.compile(
            "aws_s3_bucket_(acl|logging|notification|ownership_controls|policy|public_access_block|versioning|(accelerate|cors|lifecycle|object_lock|replication|request_payment|server_side_encryption|website)_configuration)");

    private SecondSettings() {}

    static List<Finding> in(CheckInput seen) {
        List<PlannedAction> added = seen.arriving().stream()
                .map(ClassifiedChange::action)
                .filter(it -> (it.effect() == Effect.CREATE || it.effect().isReplace())
                        && SINGLE.matcher(it.type()).matches())
                .toList();
        if (added.isEmpty()) {
            return List.of();
        }
        Map<String, String> first = new HashMap<>();
        ExistingResources.of(seen)
                .ofTypes(SINGLE.asMatchPredicate())
                .filter(it -> !it.lost())
                .map(ClassifiedChange::action)
                .forEach(it -> setting(it, it.before()).ifPresent(key -> first.putIfAbsent(key, it.address())));
        List<Finding> found = new ArrayList<>();
        for (PlannedAction action : added) {
            setting(action, action.after())
                    .map(key -> first.putIfAbsent(key, action.address()))
                    .filter(other -> !other.equals(action.address()))
                    .ifPresent(other -> found.add(Adopts.RULE
                            .ask(Tier.HIGH)
                            .at(action)
                            .saw("overwrites " + other + ", because a bucket has this setting only once.")
                            .because("The two resources undo each other at every apply.")
                            .approvers("Ask for the new entries to be added to " + other + " instead.")));
        }
        return found;
    }

    private static Optional<String> setting(PlannedAction action, Value values) {
        return values.bare().at("bucket").getFirst().plain().map(bucket -> action.type() + " " + bucket);
    }
}

package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Compares the protections that a deployed template does not spell out: defaults, undecided calls and other spellings of true. */
public final class ImplicitProtections {
    private static final String RECOVERY = "PointInTimeRecoverySpecification.";

    /** A plan has a provider's defaults filled in, and a template does not. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "MessageRetentionPeriod",
            "345600",
            "BackupRetentionPeriod",
            "1",
            RECOVERY + "RecoveryPeriodInDays",
            "35",
            "Replicas." + RECOVERY + "RecoveryPeriodInDays",
            "35",
            "PendingWindowInDays",
            "30",
            "Enabled",
            "true",
            "RetentionPeriodHours",
            "24");

    private static final Pattern DEFAULT_IS_LONGEST = Pattern.compile(".*RecoveryPeriodInDays|PendingWindowInDays");

    private static final Pattern SAFEST = Pattern.compile("(?i:true)|Enabled|ACTIVE|Retain");

    private ImplicitProtections() {}

    /** The old value in words, if the edit of a template's resource may lower such a protection. */
    public static Optional<String> lowered(String path, SafeSide side, Value before, Value after) {
        Value old = Nodes.part(before, path);
        Value now = Nodes.part(after, path);
        if (Nodes.same(old, now) || side instanceof SafeSide.Present) {
            return Optional.empty();
        }
        if (old.isEmpty()) {
            return defaultOf(path, before)
                    .filter(number -> side.lowers(
                            List.of(new Value.Digits(number)),
                            now instanceof Value.Many(var items) ? items : List.of(now)))
                    .map(number -> "the default " + number);
        }
        boolean safest = side instanceof SafeSide.Rising rising
                ? (rising.endless() || DEFAULT_IS_LONGEST.matcher(path).matches()) && now.isEmpty()
                : after.at(path).stream()
                        .allMatch(it -> SAFEST.matcher(it.plain().orElse("")).matches());
        return !safest && Nodes.all(old).stream().anyMatch(ImplicitProtections::mayProtect)
                ? Optional.of("a possibly safer value")
                : Optional.empty();
    }

    /** A table without point-in-time recovery has no recovery period. */
    private static Optional<String> defaultOf(String path, Value resource) {
        return Optional.ofNullable(DEFAULTS.get(path))
                .filter(any -> !path.contains(RECOVERY)
                        || resource.at(path.replace("RecoveryPeriodInDays", "PointInTimeRecoveryEnabled")).stream()
                                .anyMatch(it -> !it.isEmpty() && !Nodes.same(it, Nodes.FALSE)));
    }

    /** The values of a property, or its default if the template leaves it out. */
    public static List<Value> orDefault(String path, Value resource) {
        return defaultOf(path, resource)
                .filter(any -> Nodes.part(resource, path).isEmpty())
                .map(it -> List.<Value>of(new Value.Text(it)))
                .orElseGet(() -> resource.at(path));
    }

    /** Whether CloudFormation computes the value during the update. */
    public static boolean isUndecided(Value node) {
        return Nodes.function(node).isPresent() || node.plain().orElse("").contains("{{resolve:");
    }

    private static boolean mayProtect(Value node) {
        String text = node.plain().orElse("");
        return isUndecided(node) || (text.equalsIgnoreCase("true") && !text.equals("true"));
    }
}

package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Compares the protections that a deployed template does not spell out: defaults, undecided calls and other spellings of true. */
public final class ImplicitProtections {
    /** A plan has a provider's defaults filled in, and a template does not. */
    private static final Map<String, String> DEFAULTS =
            Map.of("MessageRetentionPeriod", "345600", "BackupRetentionPeriod", "1");

    private static final Pattern SAFEST = Pattern.compile("(?i:true)|Enabled|ACTIVE|Retain");

    private ImplicitProtections() {}

    /** The old value in words, if the edit of a template's resource may lower such a protection. */
    public static Optional<String> lowered(String path, SafeSide side, Value before, Value after) {
        Value old = Nodes.part(before, path);
        Value now = Nodes.part(after, path);
        if (Nodes.same(old, now)) {
            return Optional.empty();
        }
        if (old.isEmpty()) {
            return Optional.ofNullable(DEFAULTS.get(path))
                    .filter(number -> side.lowers(List.of(new Value.Digits(number)), List.of(now)))
                    .map(number -> "the default " + number);
        }
        boolean safest = side instanceof SafeSide.Rising rising
                ? rising.endless() && now.isEmpty()
                : after.at(path).stream()
                        .allMatch(it -> SAFEST.matcher(it.plain().orElse("")).matches());
        return !safest && Nodes.all(old).stream().anyMatch(ImplicitProtections::mayProtect)
                ? Optional.of("a possibly safer value")
                : Optional.empty();
    }

    private static boolean mayProtect(Value node) {
        String text = node.plain().orElse("");
        return Nodes.function(node).isPresent()
                || text.contains("{{resolve:")
                || (text.equalsIgnoreCase("true") && !text.equals("true"));
    }
}

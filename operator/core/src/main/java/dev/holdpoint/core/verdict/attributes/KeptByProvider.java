package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Settings that a provider keeps for itself, as whether it may force a deletion or how long it waits. No service tells them, so
 * with an import each of them shows as a change, from nothing to what the provider assumes.
 */
public final class KeptByProvider {
    private static final Value OFF = new Value.Flag(false);

    /** The AWS provider imports a database with this one on; whoever wants a last snapshot says so, and names it. */
    private static final String SKIPS = "skip_final_snapshot";

    private static final Pattern OWN =
            Pattern.compile("wait|wait_.+|timeouts|(recovery|deletion)_window_in_days|delete_automated_backups"
                    + "|deletion_protection|final_snapshot_(identifier|name)");

    private KeptByProvider() {}

    /** The names of all that differs; none when anything else differs, too. */
    public static List<String> alone(Value before, Value after) {
        if (!(before instanceof Value.Fields(var old)) || !(after instanceof Value.Fields(var now))) {
            return List.of();
        }
        Map<String, Value> differing = new TreeMap<>(now);
        differing.entrySet().removeIf(one -> one.getValue().equals(old.getOrDefault(one.getKey(), Value.nothing())));
        boolean all = now.keySet().containsAll(old.keySet())
                && differing.entrySet().stream()
                        .allMatch(one ->
                                isOwn(one.getKey(), old.getOrDefault(one.getKey(), Value.nothing()), one.getValue()));
        return all ? new ArrayList<>(differing.keySet()) : List.of();
    }

    private static boolean isOwn(String name, Value before, Value after) {
        if (!(before instanceof Value.Null)) {
            return name.equals(SKIPS) && after.equals(OFF);
        }
        boolean protects = NameHeuristic.of(name) == NameHeuristic.GUARDS;
        return after.equals(OFF) ? !protects : OWN.matcher(name).matches() && !(after instanceof Value.Unknown);
    }
}

package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The resource types and attribute names of a plan. Providers choose them, so they are never secret; the keys of a map may be. */
final class SchemaNames {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,80}");

    private final Set<String> names = new HashSet<>();

    /** @param taint a list of free-form objects looks like a block, so a nested name may contain only secrets that are plain words */
    SchemaNames(Plan plan, Taint taint) {
        Set<String> nested = new HashSet<>();
        Stream.concat(plan.actions().stream(), plan.drift().stream()).forEach(action -> {
            names.add(action.type());
            for (Value side : List.of(action.before(), action.after())) {
                if (side instanceof Value.Fields(var attributes)) {
                    names.addAll(attributes.keySet());
                    if (!action.type().equals("terraform_data")) {
                        attributes.values().forEach(value -> blocks(value, nested));
                    }
                }
            }
        });
        nested.stream().filter(name -> taint.scrub(name, true).equals(name)).forEach(names::add);
        names.removeIf(name -> !NAME.matcher(name).matches());
    }

    private static void blocks(Value value, Set<String> found) {
        if (value instanceof Value.Many(var items)) {
            for (Value item : items) {
                if (item instanceof Value.Fields(var attributes)) {
                    found.addAll(attributes.keySet());
                    attributes.values().forEach(inner -> blocks(inner, found));
                }
            }
        }
    }

    /** Redacts a name or a dotted path from its first step that no provider chose. */
    String redact(String path, UnaryOperator<String> scrub) {
        int from = 0;
        for (String step : path.split("\\.", -1)) {
            if (!names.contains(step) && !(from > 0 && step.matches("\\d{1,4}"))) {
                String rest = scrub.apply(path.substring(from));
                // A secret with a dot in it may begin like a path.
                String kept = path.substring(0, from);
                String whole = from == 0 ? rest : scrub.apply(path);
                return whole.equals(scrub.apply(kept) + rest) ? kept + rest : whole;
            }
            from += step.length() + 1;
        }
        return path;
    }
}

package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * An IAM policy document, as AWS's grammar of the JSON policy language has it: one statement or a list, one string or a list,
 * actions in any case.
 *
 * @param statements in their order
 */
public record PolicyDocument(List<Statement> statements) {
    /** Stands for a part that is known only after apply, in a policy that is read for its known parts. */
    static final String UNKNOWN_PART = "(known after apply)";

    private static final String ALL = "*";
    private static final String EFFECT = "Effect";
    private static final String ALLOW = "Allow";

    /** All that the grammar has in a statement. */
    private static final Set<String> MEMBERS = Set.of(
            "Sid", EFFECT, "Principal", "NotPrincipal", "Action", "NotAction", "Resource", "NotResource", "Condition");

    /**
     * One statement.
     *
     * @param denies else it allows
     * @param actions lower case
     * @param allBut whether actions, resources or principals are those that are <em>not</em> meant
     * @param principals {@code KIND:NAME}; empty where the document belongs to somebody
     * @param conditions operator and key → values; see {@link PolicyConditions}
     */
    record Statement(
            boolean denies,
            Set<String> actions,
            Set<String> resources,
            Set<String> principals,
            Set<String> allBut,
            Map<String, Set<String>> conditions)
            implements Comparable<Statement> {
        /** Of two statements that have nothing in common. */
        private static final int STEPS = 100;

        /** For hash tables, as that of {@link Value}. */
        @Override
        public int compareTo(Statement other) {
            return toString().compareTo(other.toString());
        }

        /** One for each action, resource and principal: what is new of a statement is seen by its parts. */
        List<Statement> parts() {
            if (!allBut.isEmpty()) {
                return List.of(this);
            }
            List<Statement> parts = new ArrayList<>();
            for (Set<String> action : each(actions)) {
                for (Set<String> resource : each(resources)) {
                    for (Set<String> principal : each(principals)) {
                        parts.add(new Statement(denies, action, resource, principal, allBut, conditions));
                    }
                }
            }
            return parts;
        }

        /** The same, if its unknown parts turn out as in the other statement. */
        Statement assuming(Statement other) {
            return new Statement(
                    denies,
                    isUnknown(actions) ? other.actions : actions,
                    isUnknown(resources) ? other.resources : resources,
                    isUnknown(principals) ? other.principals : principals,
                    allBut,
                    conditions.values().stream().anyMatch(Statement::isUnknown) ? other.conditions : conditions);
        }

        private static boolean isUnknown(Set<String> words) {
            return words.stream().anyMatch(word -> word.contains(UNKNOWN_PART));
        }

        /** The same under other conditions. */
        Statement under(Map<String, Set<String>> others) {
            return new Statement(denies, actions, resources, principals, allBut, others);
        }

        /** How many parts it has: a few words make many. */
        double size() {
            return (double) Math.max(1, actions.size())
                    * Math.max(1, resources.size())
                    * Math.max(1, principals.size());
        }

        private static List<Set<String>> each(Set<String> all) {
            return all.isEmpty() ? List.of(all) : all.stream().map(Set::of).toList();
        }

        /** Whether whatever this one is about, the other one is as well, and under no more conditions. */
        boolean within(ComparisonBudget effort, Statement wider) {
            return effort.allows(STEPS)
                    && denies == wider.denies
                    && allBut.equals(wider.allBut)
                    && (allBut.isEmpty()
                            ? covered(effort, actions, wider.actions)
                                    && covered(effort, resources, wider.resources)
                                    && covered(effort, principals, wider.principals)
                            : actions.equals(wider.actions)
                                    && resources.equals(wider.resources)
                                    && principals.equals(wider.principals))
                    && PolicyConditions.within(effort, conditions, wider.conditions, denies);
        }

        private static boolean covered(ComparisonBudget effort, Set<String> narrow, Set<String> wide) {
            return narrow.isEmpty() == wide.isEmpty() && PolicyConditions.covered(effort, narrow, wide);
        }
    }

    /** The statements of a parsed document; empty when it is none. */
    public static Optional<PolicyDocument> of(Value document) {
        if (!(document instanceof Value.Fields(var fields)) || !fields.containsKey("Statement")) {
            return Optional.empty();
        }
        List<Value> statements =
                fields.get("Statement") instanceof Value.Many(var items) ? items : List.of(fields.get("Statement"));
        List<Statement> read = new ArrayList<>();
        for (Value statement : statements) {
            Optional<Map<String, Value>> members =
                    statement instanceof Value.Fields(var parts) ? members(parts) : Optional.empty();
            if (members.isEmpty()) {
                return Optional.empty();
            }
            read.add(statement(members.get()));
        }
        return Optional.of(new PolicyDocument(List.copyOf(read)));
    }

    /**
     * By the names that the grammar has, for whoever writes them in another case. Empty where one stands twice or is no member,
     * and where the effect is neither of the two: nobody knows what a service makes of that.
     */
    private static Optional<Map<String, Value>> members(Map<String, Value> written) {
        Map<String, Value> members = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        members.putAll(written);
        List<String> effect = words(members.getOrDefault(EFFECT, Value.nothing()));
        Map<String, Value> known = new TreeMap<>();
        MEMBERS.stream().filter(members::containsKey).forEach(name -> known.put(name, members.get(name)));
        boolean sound = known.size() == written.size()
                && effect.size() == 1
                && (effect.getFirst().equalsIgnoreCase(ALLOW)
                        || effect.getFirst().equalsIgnoreCase("Deny"));
        return sound ? Optional.of(known) : Optional.empty();
    }

    private static Statement statement(Map<String, Value> parts) {
        Set<String> allBut = new TreeSet<>(parts.keySet());
        allBut.retainAll(Set.of("NotAction", "NotResource", "NotPrincipal"));
        Map<String, Set<String>> conditions = new TreeMap<>();
        if (parts.get("Condition") instanceof Value.Fields(var operators)) {
            operators.forEach((operator, keys) -> {
                if (keys instanceof Value.Fields(var named)) {
                    named.forEach((key, values) -> conditions.put(
                            operator + " " + key.toLowerCase(Locale.ROOT), new TreeSet<>(words(values))));
                }
            });
        }
        Set<String> actions = either(parts, "Action").stream()
                .map(action -> action.toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(TreeSet::new));
        return new Statement(
                !words(parts.get(EFFECT)).getFirst().equalsIgnoreCase(ALLOW),
                actions,
                new TreeSet<>(either(parts, "Resource")),
                principals(parts.getOrDefault("Principal", parts.getOrDefault("NotPrincipal", Value.nothing()))),
                allBut,
                conditions);
    }

    private static List<String> either(Map<String, Value> parts, String name) {
        return words(parts.getOrDefault(name, parts.getOrDefault("Not" + name, Value.nothing())));
    }

    private static Set<String> principals(Value value) {
        if (!(value instanceof Value.Fields(var kinds))) {
            return new TreeSet<>(words(value));
        }
        Set<String> all = new TreeSet<>();
        kinds.forEach(
                (kind, names) -> words(names).forEach(name -> all.add(name.equals(ALL) ? ALL : kind + " " + name)));
        return all;
    }

    private static List<String> words(Value value) {
        return switch (value) {
            case Value.Many(var items) ->
                items.stream().flatMap(item -> words(item).stream()).toList();
            case Value.Text(var text) -> List.of(text);
            case Value.Digits(var text) -> List.of(text);
            case Value.Flag(var set) -> List.of(Boolean.toString(set));
            case Value.Null n -> List.of();
            case Value.Fields f -> List.of(ALL);
            case Value.Unknown u -> List.of(ALL);
            case Value.Secret(var inside) -> words(inside);
        };
    }
}

package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.Phrases;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.SecretVariables;
import dev.holdpoint.review.NestedJson;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the values inside a sensitive JSON or HCL document that are secrets on their own. */
public final class SecretParts {
    private static final Pattern VARIABLE_NAME = Pattern.compile("[A-Z]++(_[A-Z0-9]++)*+");
    private static final Pattern JOINT = Pattern.compile("[-_./: ]++");
    private static final Pattern WORD = Pattern.compile("[A-Z]?[a-z]{0,20}|[A-Z]{1,20}|[a-z]{0,3}\\d{1,2}");

    /** Hosts, images and ARNs also have account numbers and short generated labels. */
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]{1,12}");

    private final Phrases secrets;

    /** @param secrets all that are known */
    SecretParts(Set<String> secrets) {
        this.secrets = new Phrases(secrets.stream()
                .filter(secret -> secret.length() >= Taint.SHORTEST)
                .collect(Collectors.toSet()));
    }

    /** Secrets that a run was given, with every value inside them. No expression composed them, so no part is harmless. */
    public static Set<String> ofGiven(Set<String> given) {
        Set<String> all = new LinkedHashSet<>(given);
        given.forEach(secret -> document(secret).map(NestedJson::scalars).ifPresent(all::addAll));
        return all;
    }

    static Optional<Value> document(String secret) {
        return NestedJson.parse(secret).or(() -> SecretVariables.json(secret).flatMap(NestedJson::parse));
    }

    /**
     * A nested document that embeds another secret, such as a container definition, is sensitive because of that secret. Its
     * plain names, such as the region, are then no secrets elsewhere. In other documents every value is one.
     */
    Set<String> of(String secret) {
        Set<String> found = new LinkedHashSet<>();
        document(secret)
                .ifPresent(document -> collect(
                        document,
                        children(document)
                                        .anyMatch(child ->
                                                children(child).findAny().isPresent())
                                && NestedJson.scalars(document).stream()
                                        .anyMatch(text -> !secrets.in(text).isEmpty()),
                        found));
        return found;
    }

    private static void collect(Value value, boolean skipNames, Set<String> found) {
        if (value instanceof Value.Fields(var fields)) {
            String label = fields.getOrDefault("name", Value.nothing()).plain().orElse("");
            boolean pair = fields.containsKey("value") || fields.containsKey("valueFrom");
            fields.forEach((key, member) -> {
                // The name of an environment variable is a key, and keys are not searched for.
                if (!(pair && key.equals("name") && VARIABLE_NAME.matcher(label).matches())) {
                    collect(member, skipNames && !Patterns.secretName(key.equals("value") ? label : key), found);
                }
            });
        } else if (value instanceof Value.Many(var items)) {
            items.forEach(item -> collect(item, skipNames, found));
        } else if (!skipNames || value.plain().filter(SecretParts::isName).isEmpty()) {
            found.addAll(NestedJson.scalars(value));
        }
    }

    private static boolean isName(String text) {
        boolean qualified = text.startsWith("arn:") || text.indexOf('.') < text.lastIndexOf('.');
        return JOINT.splitAsStream(text)
                .allMatch(piece -> WORD.matcher(piece).matches()
                        || (qualified && LABEL.matcher(piece).matches()));
    }

    private static Stream<Value> children(Value value) {
        if (value instanceof Value.Many(var items)) {
            return items.stream();
        }
        return value instanceof Value.Fields(var fields) ? fields.values().stream() : Stream.empty();
    }
}

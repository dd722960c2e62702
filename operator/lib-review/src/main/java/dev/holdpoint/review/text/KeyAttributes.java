package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the attributes that say who gets access to what. A review never collapses them. */
final class KeyAttributes {
    /** Words in attribute names. They only decide what is shown, so a false match costs one more line. */
    private static final Set<String> ACCESS_WORDS = Set.of(
            ("access acl action actions admin allow allowed anonymous authorized cidr cidrs deny destination direction effect"
                            + " egress firewall gateway grant grants groups iam inbound ingress member members"
                            + " outbound permission permissions policies policy port ports principal principals"
                            + " privileged privileges protocol public publicly ranges role roles route routes rule security"
                            + " scope scopes source sources statement subject subjects trust users whitelist")
                    .split(" "));

    private static final Pattern WORD_BREAK = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");
    private static final int LONGEST_NAME = 100;

    private final Set<String> fromCatalog;
    private final boolean all;

    KeyAttributes(TypeFacts facts) {
        Traits traits = facts.traits();
        all = facts.holds() == Holds.IDENTITY
                || traits.ingresses().stream().anyMatch(ingress -> ingress.in().isEmpty());
        fromCatalog = Stream.of(
                        traits.exposures().keySet().stream(),
                        traits.privileges().keySet().stream(),
                        traits.policies().stream(),
                        traits.holders().stream(),
                        traits.ingresses().stream().map(Traits.Ingress::in))
                .flatMap(paths -> paths)
                .map(path -> path.split("\\.", 2)[0])
                .collect(Collectors.toSet());
    }

    /** Whether a top-level attribute is about access as a whole. */
    boolean isAccess(String name) {
        return !name.startsWith("tags") && (all || fromCatalog.contains(name) || isAccessName(name));
    }

    /** Whether anything nested in the value is named like an access setting. */
    static boolean containsAccess(Value value) {
        return switch (value) {
            case Value.Fields(var fields) ->
                fields.entrySet().stream()
                        .anyMatch(entry -> !entry.getValue().isEmpty()
                                && (isAccessName(entry.getKey()) || containsAccess(entry.getValue())));
            case Value.Many(var items) -> items.stream().anyMatch(KeyAttributes::containsAccess);
            case Value.Secret s -> false;
            case Value.Text t -> false;
            case Value.Digits d -> false;
            case Value.Flag f -> false;
            case Value.Null n -> false;
            case Value.Unknown u -> false;
        };
    }

    static boolean isAccessName(String name) {
        return name.length() <= LONGEST_NAME
                && Arrays.stream(WORD_BREAK.split(name))
                        .anyMatch(word -> ACCESS_WORDS.contains(word.toLowerCase(Locale.ROOT)));
    }
}

package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.Value;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which unmarked members of an object are masked because their name says that they are credentials. */
public final class NamedSecrets {
    /** Values of switches such as {@code http_tokens}. */
    private static final Pattern MODE = Pattern.compile("(?i)optional|required|enabled|disabled|true|false");

    private static final Pattern QUANTITY = Pattern.compile(
            "(?i)(?:^|_)(?:min|max|minimum|maximum|length|age|count|size|days|hours|minutes|seconds|lifetime|prevention)(?:_|$)");

    /** IAM condition keys that say which workflows may assume a role. */
    private static final Pattern OIDC_CLAIM =
            Pattern.compile("token\\.actions\\.githubusercontent\\.com(?:/[\\w-]++)?:\\w++");

    private NamedSecrets() {}

    public static boolean isSecret(Map<String, Value> object, String name) {
        Value value = object.get(name);
        boolean pairValue = (name.equals("value") || name.equals("Value"))
                && Stream.of("name", "key", "Name")
                        .flatMap(key -> object.getOrDefault(key, Value.nothing()).plain().stream())
                        .anyMatch(Patterns::secretName);
        return (pairValue || Patterns.secretName(name))
                && !OIDC_CLAIM.matcher(name).matches()
                && !isSetting(name, value);
    }

    /** A map is never a setting, because its keys may be the secrets. */
    private static boolean isSetting(String name, Value value) {
        return value.isEmpty()
                || switch (value) {
                    case Value.Text(var text) -> MODE.matcher(text).matches();
                    case Value.Digits d -> QUANTITY.matcher(name).find();
                    case Value.Many(var blocks) ->
                        name.endsWith("_policy")
                                && blocks.stream()
                                        .allMatch(block -> block instanceof Value.Fields(var fields)
                                                && fields.entrySet().stream()
                                                        .allMatch(it -> isSetting(it.getKey(), it.getValue())));
                    case Value.Flag f -> true;
                    case Value.Unknown u -> true;
                    case Value.Null n -> true;
                    case Value.Fields f -> false;
                    case Value.Secret s -> false;
                };
    }
}

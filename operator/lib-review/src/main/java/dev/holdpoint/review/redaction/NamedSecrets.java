package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.Value;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which unmarked members of an object are masked because their name says that they are credentials. */
public final class NamedSecrets {
    /** Values of switches such as {@code http_tokens}, and units of time. */
    private static final Pattern MODE =
            Pattern.compile("(?i)optional|required|enabled|disabled|true|false|seconds|minutes|hours|days");

    /** The last word of these names says that the value is a period, as in {@code secret_rotation_interval}. */
    private static final Pattern OF_PERIOD =
            Pattern.compile("(?i)(?:^|_)(?:interval|period|duration|lifetime|timeout|expiry|expiration|time)$");

    private static final Pattern PERIOD =
            Pattern.compile("\\d{1,9}|(?:\\d{1,9}[smhd]){1,3}|PT?(?:\\d{1,9}[YMWDHS]T?){1,6}");

    /** The last word of these names says that the value is one of a few choices, as in {@code secret_permissions}. */
    private static final Pattern OF_CHOICE =
            Pattern.compile("(?i)(?:^|_)(?:permissions|strategy|mode|method|complexity)$");

    private static final Pattern CHOICE = Pattern.compile("[A-Za-z][a-z]{1,11}|[A-Z]{2,12}(?:_[A-Z]{2,12}){0,3}");

    /** Blocks of settings, such as {@code password_policy}. */
    private static final Pattern OF_SETTINGS =
            Pattern.compile("_(?:policy|units|rotation|config|configuration|settings|options)$");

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
                    case Value.Text(var text) ->
                        MODE.matcher(text).matches() || isPeriod(name, text) || isChoice(name, value);
                    case Value.Digits(var digits) -> QUANTITY.matcher(name).find() || isPeriod(name, digits);
                    case Value.Many(var items) when items.stream().allMatch(it -> isChoice(name, it)) -> true;
                    case Value.Many(var blocks) ->
                        OF_SETTINGS.matcher(name).find()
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

    private static boolean isPeriod(String name, String text) {
        return OF_PERIOD.matcher(name).find() && PERIOD.matcher(text).matches();
    }

    private static boolean isChoice(String name, Value value) {
        return OF_CHOICE.matcher(name).find()
                && value instanceof Value.Text(var text)
                && CHOICE.matcher(text).matches();
    }
}

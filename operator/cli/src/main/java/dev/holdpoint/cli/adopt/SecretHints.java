package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes names and values that look secret, so that they reach neither a stack nor the report. */
final class SecretHints {
    private static final Pattern NAME = Pattern.compile(
            "(.*_)?(pass(word|wd|phrase)?s?|pw|pwd|pin|salt|secrets?|tokens?|credentials?|pat|dsn|apikey|key_base|connection_string|webhook(_url)?)"
                    + "|.*(?<!public|pub|hash|range|partition|sort|tag|object|s3|state|kms)_key");
    private static final Pattern PLAIN_NAME = Pattern.compile(
            "(.*_)?(name|region|location|zone|az|env|environment|stage|project|prefix|suffix|domain|host|hostname|cidr|cidr_block|type|class|size|sku|tier"
                    + "|version|tag|image|ami|arn|bucket|namespace|profile|owner|team|user|username|count|port|length|days|enabled|path|file|public_key"
                    + "|(account|project|subscription|tenant|zone|vpc|subnet|org|organization|kms_key)_id)s?");
    private static final Pattern DESCRIPTION =
            Pattern.compile("(?i)\\b(secret|password|passphrase|token|credentials?|(private|api) key)\\b");
    private static final Pattern VALUE =
            Pattern.compile("://[^/@\\s]*:[^/@\\s]*@|PRIVATE KEY|(?i:password|secret|token)\"?\\s*[=:]"
                    + "|\\b(AKIA|ASIA|gh[pousr]_|github_pat_|glpat-|xox[a-z]-|sk[-_]|eyJ)[\\w-]{12}|[A-Za-z0-9+]{32}");

    private SecretHints() {}

    static boolean isSecretName(String name) {
        return NAME.matcher(words(name)).matches();
    }

    /** Whether a name ends in a word for a harmless value, as {@code secret_name} does. */
    static boolean isPlainName(String name) {
        return PLAIN_NAME.matcher(words(name)).matches();
    }

    private static String words(String name) {
        return name.replaceAll("(?<=[a-z0-9])(?=[A-Z])|-", "_").toLowerCase(Locale.ROOT);
    }

    /** Whether a variable's declaration, name or description says that it takes a secret. */
    static boolean isSecret(Block variable) {
        String name = variable.label(0);
        String type = Blocks.value(variable, "type").orElse(null) instanceof Expr.Reference keyword
                ? keyword.names().getFirst()
                : "";
        boolean described = !isPlainName(name)
                && !type.equals("number")
                && Blocks.literal(variable, "description")
                        .filter(DESCRIPTION.asPredicate())
                        .isPresent();
        return Blocks.isTrue(variable, "sensitive")
                || Blocks.isTrue(variable, "ephemeral")
                || (!type.equals("bool") && (isSecretName(name) || described));
    }

    static boolean isSecretValue(String value) {
        return VALUE.matcher(value).find();
    }

    /** A text without the passwords, tokens and keys of the URLs in it. */
    static String withoutCredentials(String text) {
        return text.replaceAll("://(?!git@)[^/@\\s]+@", "://")
                .replaceAll(
                        "(?i)([?&][\\w-]*(key|key_id|secret|token|sig|signature|credential)=)[^&\\s\"]+",
                        "$1(redacted)");
    }
}

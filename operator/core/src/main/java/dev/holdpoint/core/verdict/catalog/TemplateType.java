package dev.holdpoint.core.verdict.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The facts about one CloudFormation resource type. A path joins property names with dots, and {@code *} is every item of a list.
 *
 * @param catalogType its name in addresses, guards and the catalog, such as {@code aws_sqs_queue}
 * @param holds its content, if the catalog lacks the type
 * @param names the properties that name a resource
 * @param replaces paths whose change replaces the resource
 * @param mayReplace paths for which that depends on the values; {@code *} alone is every property
 * @param routine properties that neither grant access nor delete data
 * @param deletesFirst whether a replacement deletes the old resource before it creates the new one
 * @param watched property path → the protection in the catalog, as {@code PATH} or {@code TYPE/PATH}
 */
public record TemplateType(
        String catalogType,
        Optional<Holds> holds,
        List<String> names,
        List<String> replaces,
        List<String> mayReplace,
        List<String> routine,
        boolean deletesFirst,
        Map<String, String> watched) {
    private static final Pattern WORD_START = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

    public TemplateType {
        names = List.copyOf(names);
        replaces = List.copyOf(replaces);
        mayReplace = List.copyOf(mayReplace);
        routine = List.copyOf(routine);
    }

    /** Terraform's spelling of a CloudFormation name: {@code db_instance_class} for {@code DBInstanceClass}. */
    public static String snakeCase(String name) {
        return WORD_START.matcher(name).replaceAll("_").toLowerCase(Locale.ROOT);
    }
}

package dev.holdpoint.cli.adopt;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether a value from a file outside Git may be written to Git. Only a value that is known to be harmless may. */
enum Secrecy {
    PLAIN,
    DOUBTFUL,
    SECRET;

    /** Regions, zones, addresses, versions, machine types and resource ids. */
    private static final Pattern PLAIN_VALUE =
            Pattern.compile("|true|false|(us|eu|ap|sa|ca|me|af|il|mx|cn|europe|asia)-[a-z-]+[0-9](-?[a-z])?"
                    + "|v?[0-9]{1,4}(\\.[0-9]{1,4}){1,3}(/[0-9]{1,2})?|((db|cache)\\.)?[a-z][0-9][a-z-]*\\.(nano|micro|small|medium|[0-9]*x?large)"
                    + "|(ami|vpc|subnet|sg)-[0-9a-f]{8,17}|arn:aws[a-z-]*:\\S+");

    /** Arguments that clouds show to everyone who can list resources. */
    private static final Set<String> PUBLIC_ARGUMENTS =
            Set.of("name", "name_prefix", "bucket", "identifier", "tags", "labels");

    static Secrecy of(VariableValue given, Body root) {
        Block variable = given.variable();
        JsonNode value = given.value();
        if (value.isBoolean()
                || value.isNull()
                || (value.isEmpty() && value.asText().isEmpty())) {
            return PLAIN;
        }
        if (SecretHints.isSecret(variable)) {
            return SECRET;
        }
        String name = variable.label(0);
        boolean strings = value.valueStream().allMatch(JsonNode::isTextual);
        boolean published = (value.isTextual() && isUsedIn(PUBLIC_ARGUMENTS, name, root))
                || (value.isArray() && strings && isUsedIn(Set.of("for_each"), name, root));
        boolean tags = strings && name.matches("(.*_)?(tags|labels)");
        return of(name, value, published || tags);
    }

    private static Secrecy of(String name, JsonNode value, boolean published) {
        if (value.isBoolean() || value.isNull()) {
            return PLAIN;
        }
        if (SecretHints.isSecretName(name) || SecretHints.isSecretValue(value.asText())) {
            return SECRET;
        }
        if (value.isContainerNode()) {
            return (value.isArray()
                            ? value.valueStream().map(item -> of(name, item, published))
                            : value.propertyStream().map(member -> of(member.getKey(), member.getValue(), published)))
                    .max(Comparator.naturalOrder())
                    .orElse(PLAIN);
        }
        String text = value.asText();
        boolean smallNumber = text.matches("-?[0-9]{1,5}(\\.[0-9]+)?");
        return smallNumber
                        || published
                        || SecretHints.isPlainName(name)
                        || PLAIN_VALUE.matcher(text).matches()
                ? PLAIN
                : DOUBTFUL;
    }

    /** Whether a resource or a module call of the root module has the variable in one of these arguments. */
    static boolean isUsedIn(Set<String> arguments, String variable, Body root) {
        return Stream.concat(root.blocks("resource").stream(), root.blocks("module").stream())
                .flatMap(block -> block.body().attributes().stream())
                .filter(argument -> arguments.contains(argument.name()))
                .anyMatch(argument -> contains(argument.value(), variable));
    }

    /** Follows only the expressions that keep a value as it is: a hash or a condition does not publish it. */
    private static boolean contains(Expr expr, String variable) {
        if (expr instanceof Expr.Reference reference) {
            return reference.names().equals(List.of("var", variable));
        }
        boolean keeps = expr instanceof Expr.Text
                || expr instanceof Expr.ObjectOf
                || (expr instanceof Expr.Call call && call.name().equals("toset"));
        return keeps && expr.children().stream().anyMatch(child -> contains(child, variable));
    }
}

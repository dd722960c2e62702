package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The clouds' own commands that print a token for a Kubernetes cluster. They run and read no file of the repository. */
final class TokenCommands {
    private static final Set<String> SETTINGS = Set.of("api_version", "command", "args");
    private static final Set<String> AWS_OPTIONS =
            Set.of("--cluster-name", "--cluster-id", "--region", "--role-arn", "--profile", "--output");

    private TokenCommands() {}

    /** Whether an {@code exec} block runs one of them, with no environment of its own. */
    static boolean isOne(Body exec) {
        Map<String, Expr> settings = new HashMap<>();
        exec.attributes().forEach(it -> settings.put(it.name(), it.value()));
        return exec.blocks().isEmpty() && isOne(settings);
    }

    /** The same for {@code exec} as an object. */
    static boolean isOne(Expr exec) {
        return exec instanceof Expr.ObjectOf object && object.isPlain() && isOne(object.members());
    }

    private static boolean isOne(Map<String, Expr> settings) {
        if (!SETTINGS.containsAll(settings.keySet())
                || !(settings.getOrDefault("args", new Expr.ListOf(0, List.of())) instanceof Expr.ListOf arguments)) {
            return false;
        }
        List<String> words =
                arguments.items().stream().map(it -> it.literal().orElse("")).toList();
        return switch (Optional.ofNullable(settings.get("command"))
                .flatMap(Expr::literal)
                .orElse("")) {
            case "gke-gcloud-auth-plugin" -> words.isEmpty();
            // The AWS CLI reads the value of an option from a file:// address.
            case "aws" ->
                words.size() > 1
                        && words.subList(0, 2).equals(List.of("eks", "get-token"))
                        && IntStream.iterate(2, i -> i < words.size(), i -> i + 2)
                                .mapToObj(words::get)
                                .allMatch(AWS_OPTIONS::contains)
                        && !Declarations.syntax(arguments).contains("://");
            default -> false;
        };
    }
}

package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.text.Frozen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The values that a stack's settings pass to its root module.
 *
 * @param files variable files, relative to the root module; a later one overrides an earlier one
 * @param values plain variables, written as after {@code -var NAME=}; they override the files
 * @param secrets names of the variables that come from Kubernetes Secrets; they override all others
 * @param secretEnvironment whether runs get environment variables from Secrets
 * @param workspace the value of {@code terraform.workspace}
 */
public record VariableSources(
        List<String> files,
        Map<String, String> values,
        Set<String> secrets,
        boolean secretEnvironment,
        String workspace) {
    /** Of a stack that sets nothing. */
    public static final VariableSources NONE = new VariableSources(List.of(), Map.of(), Set.of(), false, "default");

    private static final Set<String> PRIMITIVES = Set.of("string", "number", "bool");

    public VariableSources {
        files = List.copyOf(files);
        values = Frozen.map(values);
        secrets = Frozen.set(secrets);
    }

    /** Whether runs get any value from a Secret. */
    public boolean hasSecrets() {
        return secretEnvironment || !secrets.isEmpty();
    }

    /** The variable files by path in the repository, without those that lead out of it. */
    List<RepoPath> paths(String root) {
        return files.stream().flatMap(file -> path(root, file).stream()).toList();
    }

    static Optional<RepoPath> path(String root, String file) {
        return ModuleSources.resolve(root, file)
                .filter(path -> !file.startsWith("/") && RepoPath.problem(path).isEmpty())
                .map(RepoPath::new);
    }

    /**
     * Parses a plain variable as the engines parse {@code -var}: as a string if the variable has a primitive type or none, else as HCL.
     *
     * @return empty if it should be HCL and is not
     */
    static Optional<Expr> parse(String value, Optional<Expr> type) {
        boolean literal = type.map(StackSource::type)
                .map(it -> it instanceof Expr.Reference name && PRIMITIVES.containsAll(name.names()))
                .orElse(true);
        if (literal) {
            return Optional.of(new Expr.Text(1, List.of(new Expr.Part.Chars(value))));
        }
        return HclReader.read("value = " + value.strip() + "\n") instanceof HclReading.Read(var body)
                        && body.attributes().size() == 1
                        && body.blocks().isEmpty()
                ? Optional.of(body.attributes().getFirst().value())
                : Optional.empty();
    }
}

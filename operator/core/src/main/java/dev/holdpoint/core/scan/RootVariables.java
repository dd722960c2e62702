package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The strings that a root module's variables certainly have when the engine installs modules. The scan follows module sources by them,
 * so every doubt means unknown.
 */
interface RootVariables {
    /** For every other module. */
    RootVariables NONE = variable -> Optional.empty();

    RootVariables DEFAULTS = variable ->
            variable.body().attribute("default").flatMap(it -> it.value().literal());

    /** @param variable its declaration */
    Optional<String> value(Block variable);

    /**
     * The values for the module in a folder.
     *
     * @param files those of the tree; the function is called only if a source has a variable
     */
    static RootVariables in(
            String folder,
            String root,
            Supplier<Map<RepoPath, byte[]>> files,
            VariableSources stack,
            SensitiveLiterals.JsonForm json) {
        return !folder.equals(root) ? NONE : variable -> given(variable, root, files.get(), stack, json);
    }

    private static Optional<String> given(
            Block variable,
            String root,
            Map<RepoPath, byte[]> files,
            VariableSources stack,
            SensitiveLiterals.JsonForm json) {
        String name = variable.label(0);
        // Terragrunt passes inputs that may be known only in the run.
        boolean unit = files.keySet().stream().anyMatch(file -> UnitManifest.isStoredIn(file, root));
        if (unit || stack.secrets().contains(name) || !isPlainString(variable)) {
            return Optional.empty();
        }
        if (stack.values().containsKey(name)) {
            return Optional.of(stack.values().get(name));
        }
        // A listed file overrides the earlier ones and all automatic ones. Those must agree, so their order does not
        // matter.
        List<List<RepoPath>> ranks = new ArrayList<>();
        stack.paths(root).reversed().forEach(file -> ranks.add(List.of(file)));
        ranks.add(files.keySet().stream()
                .filter(file -> ConfigurationFile.folder(file).equals(root)
                        && LoadedTree.isAutomatic(file.segments().getLast()))
                .toList());
        for (List<RepoPath> rank : ranks) {
            Set<Optional<String>> values = rank.stream()
                    .flatMap(file -> assigned(name, file, files.get(file), json))
                    .collect(Collectors.toSet());
            if (!values.isEmpty()) {
                return values.size() == 1 ? values.iterator().next() : Optional.empty();
            }
        }
        return DEFAULTS.value(variable);
    }

    /** Another type would convert the value. */
    private static boolean isPlainString(Block variable) {
        return variable.body().attributes().stream().allMatch(it -> switch (it.name()) {
            case "type" ->
                StackSource.type(it.value()) instanceof Expr.Reference type
                        && type.names().equals(List.of("string"));
            case "sensitive", "ephemeral" ->
                it.value() instanceof Expr.Scalar flag && flag.text().equals("false");
            default -> true;
        });
    }

    /** Each value that a file gives the variable. One that is no plain string is empty, and so is that of a file that cannot be read. */
    private static Stream<Optional<String>> assigned(
            String name, RepoPath file, byte[] content, SensitiveLiterals.JsonForm json) {
        return content != null
                        && SourceText.of(content) instanceof SourceText.Plain(var text)
                        && (file.text().endsWith(".json") ? json.variables(text) : HclReader.read(text))
                                instanceof HclReading.Read(var body)
                ? body.attributes().stream()
                        .filter(it -> it.name().equals(name))
                        .map(it -> it.value().literal())
                : Stream.of(Optional.empty());
    }
}

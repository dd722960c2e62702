package dev.holdpoint.core.scan;

import static dev.holdpoint.core.scan.eval.UnitValue.Special.UNKNOWN;

import dev.holdpoint.core.scan.eval.ConstantExpressions;
import dev.holdpoint.core.scan.eval.PureExpressions;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes out the {@code source} and {@code version} of module calls that consist of literals, locals and {@link RootVariables}. The
 * variables of other modules stay unknown: they differ between the calls of one folder.
 */
public final class ConstantSources {

    private static final Set<String> ARGUMENTS = Set.of("source", "version");
    private static final String MARK = "evaluated";

    private final Map<String, List<Attribute>> locals;
    private final Map<String, List<Block>> variables;
    private final RootVariables given;
    private final Map<String, UnitValue> known = new HashMap<>();
    private final ConstantExpressions expressions = new ConstantExpressions();

    /** @param files all files of one module */
    private ConstantSources(List<Body> files, RootVariables given) {
        this.given = given;
        this.variables = files.stream()
                .flatMap(file -> file.blocks("variable").stream())
                .collect(Collectors.groupingBy(block -> block.label(0)));
        this.locals = files.stream()
                .flatMap(file -> file.blocks("locals").stream())
                .flatMap(block -> block.body().attributes().stream())
                .collect(Collectors.groupingBy(Attribute::name));
    }

    /** For callers that only guess which folders a module calls. */
    public static ConstantSources withDefaults(List<Body> files) {
        return new ConstantSources(files, RootVariables.DEFAULTS);
    }

    /** The files of one module. Terraform takes a source in the JSON form literally, so those files stay as they are. */
    static List<ConfigurationFile> resolve(List<ConfigurationFile> files, RootVariables given) {
        if (files.stream().noneMatch(file -> hasComputed(file.body()))) {
            return files;
        }
        ConstantSources sources =
                new ConstantSources(files.stream().map(ConfigurationFile::body).toList(), given);
        return files.stream()
                .map(file -> file.path().text().endsWith(".json")
                        ? file
                        : new ConfigurationFile(file.path(), sources.resolve(file.body())))
                .toList();
    }

    public Body resolve(Body file) {
        return file.mapBlocks(
                "module",
                call -> new Body(call.attributes().stream().map(this::resolve).toList(), call.blocks()));
    }

    private Attribute resolve(Attribute argument) {
        return isComputed(argument) && value(argument.value()) instanceof UnitValue.Str(String text)
                ? new Attribute(
                        argument.name(),
                        new Expr.Text(argument.line(), List.of(new Expr.Part.Chars(text)), MARK),
                        argument.line())
                : argument;
    }

    static boolean hasComputed(Body file) {
        return file.blocks("module").stream()
                .flatMap(call -> call.body().attributes().stream())
                .anyMatch(ConstantSources::isComputed);
    }

    /** Whether the source or version of a loaded call is an expression in its file. */
    public static boolean wasComputed(Block call) {
        return call.body().attributes().stream()
                .anyMatch(it ->
                        it.value() instanceof Expr.Text text && text.marks().equals(MARK));
    }

    private static boolean isComputed(Attribute argument) {
        return ARGUMENTS.contains(argument.name()) && argument.value().literal().isEmpty();
    }

    private UnitValue value(Expr expr) {
        return expressions.of(
                expr,
                Map.of(),
                names -> names.size() > 1 && names.getFirst().equals("local")
                        ? PureExpressions.below(local(names.get(1)), names, 2)
                        : names.size() == 2 && names.getFirst().equals("var") ? variable(names.get(1)) : UNKNOWN);
    }

    private UnitValue variable(String name) {
        List<Block> declared = variables.getOrDefault(name, List.of());
        return declared.size() == 1
                ? known.computeIfAbsent(
                        "var." + name,
                        any -> given.value(declared.getFirst())
                                .map(UnitValue::of)
                                .orElse(UNKNOWN))
                : UNKNOWN;
    }

    /** A local that is declared twice, as in x.tf and x.tofu, depends on the engine. */
    private UnitValue local(String name) {
        if (known.putIfAbsent(name, UNKNOWN) == null
                && locals.getOrDefault(name, List.of()).size() == 1) {
            known.put(name, value(locals.get(name).getFirst().value()));
        }
        return known.get(name);
    }
}

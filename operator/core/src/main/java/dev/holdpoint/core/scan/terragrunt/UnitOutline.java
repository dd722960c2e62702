package dev.holdpoint.core.scan.terragrunt;

import dev.holdpoint.core.change.RepositoryFiles;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.eval.UnitBudget;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * More of a unit than the scan relies on, for callers that describe it and judge nothing. It decodes YAML and JSON, for which
 * Terragrunt has other parsers, and it has the known parts of files that only a run can generate.
 *
 * @param backendConfig the {@code config} of {@code remote_state}
 * @param generated the text of each generated file by its name, with {@link #GAP} for what is unknown
 */
public record UnitOutline(UnitValue backendConfig, Map<String, String> generated) {
    /** A word that is valid both in a string and as an expression. */
    public static final String GAP = "holdpoint_unknown";

    /** Evaluates {@code yamldecode} and {@code jsondecode}. */
    public interface Decoder {
        UnitValue decode(String function, String text);
    }

    /** @param environment the values of {@code get_env}; no default is taken */
    public static UnitOutline read(
            Function<String, List<TreeEntry>> repository,
            String folder,
            Map<String, String> environment,
            Decoder decoder) {
        UnitReader reader = new UnitReader(new RepositoryFiles(repository), folder, environment, name -> false);
        reader.decoder = Optional.of(decoder);
        TerragruntUnit unit = TerragruntUnit.read(reader);
        Map<String, String> generated = new TreeMap<>();
        for (TerragruntUnit.Generated one : unit.generated()) {
            generated.put(one.name(), one.contents().orElseGet(() -> withGaps(reader, one)));
        }
        return new UnitOutline(unit.backendConfig(), generated);
    }

    private static String withGaps(UnitReader reader, TerragruntUnit.Generated wanted) {
        UnitFile file = reader.parsed.stream()
                .filter(it -> it.path().equals(wanted.file()))
                .findFirst()
                .orElseThrow();
        Optional<Expr> contents = file.body().blocks("generate").stream()
                .filter(block -> block.line() == wanted.line())
                .flatMap(block -> block.body().attribute("contents").stream())
                .map(Attribute::value)
                .findFirst();
        if (!(contents.orElse(null) instanceof Expr.Text text)
                || text.parts().stream().anyMatch(Expr.Part.Directive.class::isInstance)) {
            return GAP;
        }
        try {
            return text.parts().stream()
                    .map(part -> part instanceof Expr.Part.Hole(Expr inside)
                            ? file.valueOf(inside).printed().orElse(GAP)
                            : ((Expr.Part.Chars) part).text())
                    .collect(Collectors.joining());
        } catch (UnitBudget.Exceeded e) {
            return GAP;
        }
    }
}

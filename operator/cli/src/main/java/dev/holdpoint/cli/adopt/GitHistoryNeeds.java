package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports programs that ask Git about the repository. A run has the stack's files, and no history. */
final class GitHistoryNeeds {
    private static final Pattern COMMAND = Pattern.compile(
            "\\bgit[\"', ]+(?:-C[\"', ]+\\S+[\"', ]+|--no-pager[\"', ]+)?(?:log|describe|rev-list|show|diff|status|branch|tag|symbolic-ref|ls-files|rev-parse(?![\"', ]+--show-toplevel))(?![\\w-])");

    private GitHistoryNeeds() {}

    static void report(StackDraft draft, LoadedModules modules, Optional<TerragruntUnit> unit, Tree tree) {
        List<String> commands = new ArrayList<>();
        modules.byFolder().values().stream()
                .flatMap(Blocks::all)
                .filter(block -> block.label(0).equals(block.type().equals("data") ? "external" : "local-exec"))
                .forEach(block -> commands.add(text(block.body())));
        unit.filter(it -> !it.programs().isEmpty() || !it.commandWords().isEmpty())
                .ifPresent(it -> {
                    commands.addAll(it.commandWords());
                    it.rendering().code().stream()
                            .map(RepoPath::new)
                            .filter(file -> tree.files().get(file) != null)
                            .forEach(file -> commands.add(code(tree.files().get(file))));
                });
        String all = String.join("\n", commands);
        tree.files().forEach((path, content) -> {
            String name = path.segments().getLast();
            if (!RepositoryIndex.isConfiguration(name) && all.contains(name)) {
                commands.add(code(content));
            }
        });
        if (commands.stream().anyMatch(COMMAND.asPredicate())) {
            draft.need(
                    NeedKind.TOOL,
                    "Git history",
                    "A program asks Git about the repository, and a run has no history. Commit the value, or pass it as a variable.");
        }
    }

    private static String text(Body body) {
        return Blocks.expressions(body)
                .flatMap(expr -> expr instanceof Expr.Text text ? text.parts().stream() : Stream.empty())
                .map(part -> part instanceof Expr.Part.Chars(String chars) ? chars : "x")
                .collect(Collectors.joining(" "));
    }

    private static String code(byte[] file) {
        return new String(file, StandardCharsets.UTF_8).replaceAll("(?m)^\\h*#.*", "");
    }
}

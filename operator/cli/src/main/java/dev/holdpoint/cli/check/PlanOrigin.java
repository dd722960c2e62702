package dev.holdpoint.cli.check;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.check.PlanOptions.BadInput;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlanOutline;
import dev.holdpoint.core.verdict.input.ChangeBackground;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.review.derive.Formats;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options for a plan's sources, where available: its plan file, and the configuration before and after the change.
 */
final class PlanOrigin {
    @Option(
            names = "--plan-file",
            paramLabel = "FILE",
            description =
                    "the plan as it will be applied, from which you rendered PLAN.json yourself; with --state and --head it is"
                            + " compared with both, for it may hold another state or configuration than its JSON shows")
    private Path planFile;

    @Option(
            names = "--base",
            paramLabel = "DIR",
            description =
                    "the repository before the change; with --head it shows what no plan does: where providers point, and"
                            + " prevent_destroy. Without a stack that has a path it is the folder of the root module")
    private Path base;

    @Option(names = "--head", paramLabel = "DIR", description = "the repository with the change")
    private Path head;

    @Mixin
    private ModuleFolders modules;

    /** Adds what is given to a case. */
    CheckInput add(CheckInput seen, Optional<StackSpec> given) throws BadInput {
        if (base != null && head == null) {
            throw new BadInput("--base is compared with --head, which is missing");
        }
        StackSpec stack = given.orElseGet(StackSpec::new);
        Optional<Tree> after = head == null ? Optional.empty() : Optional.of(tree(head, stack));
        CheckInput now = seen;
        if (planFile != null) {
            PlanContents contents = contents(stack);
            Optional<String> other = contents.outline().contradictedBy(PlanOutline.of(seen.plan()));
            if (other.isPresent()) {
                throw new BadInput("the JSON was not rendered from " + planFile + ": " + other.get()
                        + "; render it again: terraform show -json " + planFile);
            }
            engine(
                    stack,
                    contents.configuration().modules().values().stream()
                            .flatMap(module -> module.files().keySet().stream()));
            now = now.from(
                    contents, after.map(tree -> StaticScan.source(tree, stack).ofElsewhere()));
        } else if (after.isPresent()) {
            engine(stack, after.get().files().keySet().stream().map(RepoPath::text));
            now = now.written(StaticScan.source(after.get(), stack));
        }
        if (after.isPresent()) {
            now = now.scanned(
                    given.isPresent()
                            ? StaticScan.of(after.get(), stack).toJudge()
                            : StaticScan.unseenPrograms(after.get(), stack));
        }
        if (base == null) {
            return now;
        }
        Tree before = tree(base, stack);
        return now.after(StaticScan.quiet(before, after.orElseThrow(), stack))
                .with(ChangeBackground.offline(() -> StaticScan.edited(before, after.orElseThrow(), stack, Set.of())));
    }

    /** Terraform does not load these. */
    private static void engine(StackSpec stack, Stream<String> files) {
        if (stack.engine == null && files.anyMatch(name -> name.endsWith(".tofu") || name.endsWith(".tofu.json"))) {
            stack.engine = new EngineSpec();
            stack.engine.name = EngineName.OpenTofu;
        }
    }

    private PlanContents contents(StackSpec stack) throws BadInput {
        return switch (EngineFormats.foreignPlanFile(InputFiles.bytes(planFile), path(stack))) {
            case Formats.PlanFileReading.Opened(var contents) -> contents;
            case Formats.PlanFileReading.Refused(var why) ->
                throw new BadInput("the plan file " + planFile + " cannot be read: " + why);
        };
    }

    private static String path(StackSpec stack) {
        return Objects.requireNonNullElse(stack.path, "");
    }

    private Tree tree(Path folder, StackSpec stack) throws BadInput {
        if (!Files.isDirectory(folder.resolve(path(stack)))) {
            throw new BadInput(folder.resolve(path(stack)) + " is no folder; " + folder + " is to be the repository"
                    + (path(stack).isEmpty() ? "" : ", and the stack's path is " + path(stack)));
        }
        try {
            Tree.Reading own = new Checkout(folder.toRealPath(), path(stack)).inputs(stack, false);
            return switch (own instanceof Tree.Reading.Sound(var tree) ? modules.with(tree, stack, false) : own) {
                case Tree.Reading.Sound(var tree) -> tree;
                case Tree.Reading.Refused(var findings) ->
                    throw new BadInput(folder + " cannot be compared: "
                            + findings.getFirst().path() + ": "
                            + findings.getFirst().saw());
            };
        } catch (IOException e) {
            throw new BadInput("cannot read " + folder + ": " + e.getMessage());
        }
    }
}

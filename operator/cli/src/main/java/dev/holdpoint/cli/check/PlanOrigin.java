package dev.holdpoint.cli.check;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.checkout.Checkout;
import dev.holdpoint.cli.checkout.ModuleFolders;
import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.change.ReplaceAddresses;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlanOutline;
import dev.holdpoint.core.scan.EditedBlocks;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.verdict.input.ChangeBackground;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.review.derive.Formats;
import dev.holdpoint.review.derive.VerdictFacts;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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

    /** The facts in the given files. */
    record Given(Optional<PlanContents> file, Optional<VerdictFacts.Sources> sources) {
        /** A local check has no ledger, and so no lifts and no earlier orders. */
        ChangeBackground background(Optional<ChangeSpec> change) {
            Set<String> replaced = change.stream()
                    .flatMap(it -> ReplaceAddresses.of(it.replace).stream())
                    .map(Address::configured)
                    .collect(Collectors.toSet());
            return new ChangeBackground(
                    Optional.empty(),
                    Requested.PROPOSAL,
                    change.map(PlanScopes::of).orElse(PlanScope.WHOLE),
                    change.map(it -> !(ChangeOrigin.of(it) instanceof ChangeOrigin.Base))
                            .orElse(true),
                    () -> sources.flatMap(it -> it.baseTree()
                                    .map(before -> StaticScan.edited(before, it.tree(), it.stack(), replaced)))
                            .orElse(EditedBlocks.NONE),
                    Set.of(),
                    EarlierOrders.UNKNOWN);
        }
    }

    Given read(Plan plan, Optional<StackSpec> given) {
        if (base != null && head == null) {
            throw UserError.badInput("--base is compared with --head, which is missing");
        }
        StackSpec stack = given.orElseGet(StackSpec::new);
        Optional<Tree> after = head == null ? Optional.empty() : Optional.of(tree(head, stack));
        Optional<PlanContents> file = Optional.empty();
        if (planFile != null) {
            PlanContents contents = contents(stack);
            Optional<String> other = contents.outline().contradictedBy(PlanOutline.of(plan));
            if (other.isPresent()) {
                throw UserError.badInput("the JSON was not rendered from " + planFile + ": " + other.get()
                        + "; render it again: terraform show -json " + planFile);
            }
            engine(
                    stack,
                    contents.configuration().modules().values().stream()
                            .flatMap(module -> module.files().keySet().stream()));
            file = Optional.of(contents);
        } else if (after.isPresent()) {
            engine(stack, after.get().files().keySet().stream().map(RepoPath::text));
        }
        if (after.isEmpty()) {
            return new Given(file, Optional.empty());
        }
        Tree tree = after.get();
        Optional<Tree> before = base == null ? Optional.empty() : Optional.of(tree(base, stack));
        StackSource source = StaticScan.source(tree, stack);
        return new Given(
                file,
                Optional.of(new VerdictFacts.Sources(
                        stack,
                        tree,
                        before,
                        file.isPresent() ? source.ofElsewhere() : source,
                        before.map(it -> StaticScan.quiet(it, tree, stack)),
                        given.isPresent()
                                ? StaticScan.of(tree, stack).toJudge()
                                : StaticScan.unseenPrograms(tree, stack))));
    }

    /** Terraform does not load these. */
    private static void engine(StackSpec stack, Stream<String> files) {
        if (stack.engine == null && files.anyMatch(name -> name.endsWith(".tofu") || name.endsWith(".tofu.json"))) {
            stack.engine = new EngineSpec();
            stack.engine.name = EngineName.OpenTofu;
        }
    }

    private PlanContents contents(StackSpec stack) {
        return switch (EngineFormats.foreignPlanFile(InputFiles.bytes(planFile), path(stack))) {
            case Formats.PlanFileReading.Opened(var contents) -> contents;
            case Formats.PlanFileReading.Refused(var why) ->
                throw UserError.badInput("the plan file " + planFile + " cannot be read: " + why);
        };
    }

    private static String path(StackSpec stack) {
        return Objects.requireNonNullElse(stack.path, "");
    }

    private Tree tree(Path folder, StackSpec stack) {
        if (!Files.isDirectory(folder.resolve(path(stack)))) {
            throw UserError.badInput(
                    folder.resolve(path(stack)) + " is no folder; " + folder + " is to be the repository"
                            + (path(stack).isEmpty() ? "" : ", and the stack's path is " + path(stack)));
        }
        try {
            Tree.Reading own = new Checkout(folder.toRealPath(), path(stack)).inputs(stack, false);
            return switch (own instanceof Tree.Reading.Sound(var tree) ? modules.with(tree, stack, false) : own) {
                case Tree.Reading.Sound(var tree) -> tree;
                case Tree.Reading.Refused(var findings) ->
                    throw UserError.badInput(folder + " cannot be compared: "
                            + findings.getFirst().path() + ": "
                            + findings.getFirst().saw());
            };
        } catch (IOException e) {
            throw UserError.badInput("cannot read " + folder + ": " + e.getMessage());
        }
    }
}

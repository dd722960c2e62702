package dev.holdpoint.cli.checkout;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.ScanReport;
import dev.holdpoint.review.derive.EngineUpgrade;
import dev.holdpoint.review.derive.ProviderConstraints;
import dev.holdpoint.review.derive.UpgradeNotes;
import dev.holdpoint.review.scan.NewProviders;
import dev.holdpoint.review.scan.PermissionRequest;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives the operator's answer for a root module in a checkout.
 *
 * @param offline whether modules from outside the repository are left unread
 */
public record CheckoutScan(ModuleFolders modules, boolean offline) {
    private static final Pattern CONFIGURATION = Pattern.compile("[^.].*\\.(tf|tofu)(\\.json)?");

    /**
     * @param stack with the checkout's path; empty if unknown
     * @param baseline the same root module before the change
     */
    public ScanResult of(Checkout checkout, Optional<StackSpec> stack, Optional<Checkout> baseline) throws IOException {
        StackSpec given = stack.orElseGet(StackSpec::new);
        given.path = checkout.path();
        requireConfiguration(checkout, given);
        ScanResult result = switch (read(checkout, given)) {
            case Tree.Reading.Refused(List<EditFinding> findings) -> refusedFiles(findings);
            case Tree.Reading.Sound(Tree tree)
            when stack.isEmpty() -> new ScanResult(StaticScan.withoutStack(tree, given.path, offline), List.of());
            case Tree.Reading.Sound(Tree tree) -> withStack(tree, given, baseline);
        };
        return result.withFiles(checkout::fromModule);
    }

    /** The same for a change from {@code baseline}, with the checks of its edits. */
    public ScanResult ofChange(Checkout checkout, StackSpec stack, Checkout baseline) throws IOException {
        ScanResult result = of(checkout, Optional.of(stack), Optional.of(baseline));
        List<EditFinding> edits =
                result.report().isClean() ? CheckoutEdits.judge(baseline.root(), checkout.root(), stack) : List.of();
        return edits.isEmpty() ? result : refusedFiles(edits).withFiles(checkout::fromModule);
    }

    private static void requireConfiguration(Checkout checkout, StackSpec stack) throws IOException {
        Path folder = checkout.root().resolve(checkout.path());
        boolean unit = Files.exists(folder.resolve("terragrunt.hcl"));
        try (Stream<Path> files = Files.list(folder)) {
            if (files.noneMatch(file ->
                            CONFIGURATION.matcher(file.getFileName().toString()).matches())
                    && !(unit && stack.terragrunt != null)) {
                throw UserError.badInput(folder + " has no configuration: no .tf or .tofu file is in it. "
                        + (unit
                                ? "It is a Terragrunt unit; give a stack that sets `terragrunt` with --stack."
                                : "Name the folder of a root module."));
            }
        }
    }

    private ScanResult withStack(Tree tree, StackSpec stack, Optional<Checkout> baseline) throws IOException {
        ScanReport report = offline ? StaticScan.offline(tree, stack) : StaticScan.of(tree, stack);
        if (!report.isClean() || (baseline.isEmpty() && stack.capabilities == null)) {
            return new ScanResult(report, List.of());
        }
        Optional<Tree> before =
                baseline.isPresent() && read(baseline.get(), stack) instanceof Tree.Reading.Sound(var files)
                        ? Optional.of(files)
                        : Optional.empty();
        List<ScanFinding> refused = new ArrayList<>(StaticScan.secretChanges(before, Optional.of(tree), stack));
        List<ScanFinding> recorded = new ArrayList<>(report.recorded());
        if (baseline.isPresent() && stack.engine != null) {
            refused.addAll(versions(tree, stack));
            before.ifPresent(old -> recorded.addAll(UpgradeNotes.between(stack, old, tree)));
        }
        // The baseline was applied, so the ledger has a permission for each of its providers.
        PermissionRequest request = stack.capabilities == null
                ? PermissionRequest.NONE
                : PermissionRequest.between(before, tree, stack, provider -> true, offline);
        return new ScanResult(new ScanReport(refused, report.permitted(), recorded), request.findings());
    }

    private static List<ScanFinding> versions(Tree tree, StackSpec stack) {
        Optional<ScanFinding> providers = stack.providerDownloads == null
                ? Optional.empty()
                : new ProviderConstraints("settings", NewProviders.forTree(stack, tree)).refusal(tree);
        return Stream.concat(EngineUpgrade.refusal(stack, tree).stream(), providers.stream())
                .toList();
    }

    private Tree.Reading read(Checkout checkout, StackSpec stack) throws IOException {
        Tree.Reading own = checkout.inputs(stack, true);
        return own instanceof Tree.Reading.Sound(Tree tree) && !(offline && modules.isEmpty())
                ? modules.with(tree, stack, true, offline)
                : own;
    }

    private static ScanResult refusedFiles(List<EditFinding> files) {
        List<ScanFinding> findings = files.stream()
                .map(f -> new ScanFinding(f.rule(), f.path(), 0, 0, f.saw(), f.remedy(), ScanFinding.Weight.REFUSE))
                .toList();
        return new ScanResult(new ScanReport(findings, List.of(), List.of()), List.of());
    }
}

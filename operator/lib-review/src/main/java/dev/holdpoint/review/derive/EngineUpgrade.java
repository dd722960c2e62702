package dev.holdpoint.review.derive;

import dev.holdpoint.api.EngineUpgrades;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.ports.run.BundledEngine;
import dev.holdpoint.review.scan.ConfigurationParser;
import dev.holdpoint.review.scan.EngineReleases;
import dev.holdpoint.review.scan.StackCopies;
import dev.holdpoint.review.scan.ToolVersions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Selects a newer engine release than the signed one, on a stack with {@code engine.upgrades: Allow}. */
public final class EngineUpgrade {
    static final String RULE = "scan-engine-version";

    private EngineUpgrade() {}

    public static boolean isAllowed(StackSpec stack) {
        return stack.engine != null
                && stack.engine.upgrades == EngineUpgrades.Allow
                && stack.engine.sha256 == null
                && stack.providerDownloads != null;
    }

    /** The stack with the release that this configuration selects. */
    public static StackSpec forTree(StackSpec stack, Tree tree) {
        if (!isAllowed(stack)) {
            return stack;
        }
        List<String> constraints = constraints(stack, tree);
        String least = versionFile(stack, tree)
                .filter(it -> isNewer(stack, it) && VersionRange.allowsEngine(constraints, it))
                .orElse(version(stack));
        return to(
                stack,
                VersionRange.allowsEngine(constraints, least)
                        ? least
                        : EngineReleases.after(least, stack.engine.name, constraints)
                                .orElse(least));
    }

    /** The stack with the release that a round's lock pins. {@link RoundLock} checks that the configuration selects it. */
    public static StackSpec forLock(StackSpec stack, String lockFile) {
        return ProgramLock.read(lockFile).pins().stream()
                .filter(pin -> pin.program() != ProgramLock.Program.TERRAGRUNT)
                .findFirst()
                .map(pin -> to(stack, pin.version()))
                .orElse(stack);
    }

    /** Refuses a configuration that none of the stack's releases fits. */
    public static Optional<ScanFinding> refusal(StackSpec stack, Tree tree) {
        List<String> constraints = constraints(stack, tree);
        if (VersionRange.allowsEngine(constraints, version(forTree(stack, tree)))) {
            return Optional.empty();
        }
        return Optional.of(new ScanFinding(
                RULE,
                "spec.engine",
                0,
                0,
                "required_version is " + String.join(", ", constraints) + ", but the stack runs " + stack.engine.name
                        + " " + version(stack) + (isAllowed(stack) ? " or a later 1.x release." : "."),
                "Change required_version, or ask a platform engineer to set the stack's `engine.version`"
                        + (isAllowed(stack) ? "." : " or `engine.upgrades: Allow`."),
                ScanFinding.Weight.REFUSE));
    }

    /** Outside Holdpoint's image, the bundled version is taken to be the oldest possible one. */
    public static String version(StackSpec stack) {
        return Optional.ofNullable(stack.engine.version)
                .or(() -> BundledEngine.ofThisImage().map(BundledEngine::version))
                .orElse(EngineReleases.BUNDLED);
    }

    private static StackSpec to(StackSpec stack, String version) {
        return isAllowed(stack) && isNewer(stack, version) ? StackCopies.withEngine(stack, version) : stack;
    }

    private static boolean isNewer(StackSpec stack, String version) {
        return VersionRange.holds("> " + version(stack) + ", < 2", version);
    }

    private static List<String> constraints(StackSpec stack, Tree tree) {
        return EngineReleases.constraints(ConfigurationParser.modules(tree, stack));
    }

    private static Optional<String> versionFile(StackSpec stack, Tree tree) {
        Map<RepoPath, byte[]> files = tree.files();
        return new ToolVersions(path -> Optional.ofNullable(files.get(new RepoPath(path)))
                        .map(bytes -> new String(bytes, StandardCharsets.UTF_8)))
                .version(
                        Objects.requireNonNullElse(stack.path, ""),
                        stack.engine.name.name().toLowerCase(Locale.ROOT));
    }
}

package dev.holdpoint.review.derive;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.ProviderRequirement;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.review.scan.StaticScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells reviewers about another engine release, other provider versions, new local modules and another backend. A plan shows none of them. */
public final class UpgradeNotes {
    private static final int MAX_MODULES = 20;

    private UpgradeNotes() {}

    /**
     * The notes of a round.
     *
     * @param lockFile the round's dependency lock; null when it has none
     * @param base the tree before the change; empty if it cannot be read
     */
    public static List<ScanFinding> of(StackSpec stack, String lockFile, Optional<Tree> base, Tree tree) {
        return Stream.concat(
                        base.stream().flatMap(before -> between(stack, before, tree).stream()),
                        ProviderNotes.of(stack, lockFile, base, tree).stream())
                .toList();
    }

    /** The notes that follow from the files alone. */
    public static List<ScanFinding> between(StackSpec stack, Tree before, Tree after) {
        List<ScanFinding> notes = new ArrayList<>();
        if (EngineUpgrade.isAllowed(stack)) {
            engine(stack, before, after).ifPresent(notes::add);
        }
        if (stack.providerDownloads != null) {
            notes.addAll(providers(constraints(stack, before), constraints(stack, after)));
        }
        if (stack.backend != null) {
            backend(StaticScan.backend(before, stack), StaticScan.backend(after, stack))
                    .ifPresent(notes::add);
        }
        if (StackScope.followsCalls(stack)) {
            Set<String> old = StackScope.localModules(stack, before);
            StackScope.localModules(stack, after).stream()
                    .filter(folder -> !old.contains(folder))
                    .limit(MAX_MODULES)
                    .map(EditRules::printable)
                    .forEach(folder -> notes.add(note(
                            "scan-local-module",
                            folder,
                            "The stack now calls the local module " + folder + ".",
                            "Read its files: this and later changes may edit them.")));
        }
        return notes;
    }

    private static Optional<ScanFinding> engine(StackSpec stack, Tree before, Tree after) {
        String from = EngineUpgrade.version(EngineUpgrade.forTree(stack, before));
        String to = EngineUpgrade.version(EngineUpgrade.forTree(stack, after));
        return from.equals(to)
                ? Optional.empty()
                : Optional.of(note(
                        EngineUpgrade.RULE,
                        "(engine)",
                        stack.engine.name + " is " + (VersionRange.compare(from, to) > 0 ? "downgraded" : "upgraded")
                                + " from " + from + " to " + to + ".",
                        "Read the engine's upgrade notes."));
    }

    /** Names no value, because a backend block can contain a credential. */
    private static Optional<ScanFinding> backend(Map<String, String> before, Map<String, String> after) {
        List<String> edited = Stream.concat(
                        Stream.of("type"),
                        Stream.concat(before.keySet().stream(), after.keySet().stream())
                                .filter(S3Backend::isArgument))
                .distinct()
                .sorted()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .toList();
        return edited.isEmpty()
                ? Optional.empty()
                : Optional.of(new ScanFinding(
                        "scan-backend-edit",
                        "(backend)",
                        0,
                        0,
                        "The backend block changes " + String.join(", ", edited)
                                + ". Holdpoint keeps only the backend in the stack's spec.backend current and locked.",
                        "Revert the edit, or have the same edit of spec.backend signed. Otherwise a laptop may apply without the lock, or against an empty state.",
                        ScanFinding.Weight.ASK));
    }

    private static List<ScanFinding> providers(Map<String, String> before, Map<String, String> after) {
        return after.keySet().stream()
                .filter(source -> !after.get(source).equals(before.get(source)))
                .map(source -> note(
                        ProviderNotes.CHANGED,
                        "(providers)",
                        before.containsKey(source)
                                ? "The version constraint of provider " + source + " changes from " + before.get(source)
                                        + " to " + after.get(source) + "."
                                : "The stack now uses provider " + source + ".",
                        "Read the provider's release notes."))
                .toList();
    }

    /** By source, the constraints of all modules as one text. */
    private static Map<String, String> constraints(StackSpec stack, Tree tree) {
        return StaticScan.providers(tree, stack).stream()
                .collect(Collectors.groupingBy(
                        it -> EditRules.printable(StackLock.source(it.source())),
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), UpgradeNotes::text)));
    }

    private static String text(List<ProviderRequirement> requirements) {
        String all = requirements.stream()
                .map(ProviderRequirement::constraint)
                .filter(VersionRange::isValid)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return all.isEmpty() ? "none" : "`" + EditRules.printable(all) + "`";
    }

    private static ScanFinding note(String rule, String place, String saw, String remedy) {
        return new ScanFinding(rule, place, 0, 0, saw, remedy, ScanFinding.Weight.NOTE);
    }
}

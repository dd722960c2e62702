package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.Tree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares a configuration's capabilities with those of the baseline, which people have reviewed. A capability that the
 * baseline has with the same code and the same inputs, or with the same constant values, may run.
 * For any other, a person must allow the plan first.
 */
public final class Capabilities {

    private static final List<CapabilitySource> SOURCES = List.of(
            new BlockCapabilities(), new PathCapabilities(), new ModuleCapabilities(), new TerragruntCapabilities());
    private static final String REMEDY =
            "Read it: it runs with the stack's credentials, and a plan does not show what it does.";
    private static final int MAX_FINDINGS = 100;

    private Capabilities() {}

    /**
     * The capabilities that are new or altered; empty if the configuration may be planned without a person.
     *
     * @param baseline empty if the stack has none, or if it cannot be read
     * @param after a tree that the static scan did not refuse
     */
    public static List<ScanFinding> between(Optional<Tree> baseline, Tree after, Loading how) {
        if (baseline.map(Tree::digest).equals(Optional.of(after.digest()))) {
            return List.of();
        }
        try {
            Optional<Declarations> before = baseline.map(tree -> load(tree, how));
            Declarations now = load(after, how);
            List<ScanFinding> found = new ArrayList<>(compare(before, now, SOURCES));
            SecretChanges.between(baseline, Optional.of(after), how).stream()
                    .filter(SecretChanges::isAboutUse)
                    .forEach(it ->
                            found.add(finding("capability-secret", new Place(it.file(), it.line(), 0), it.saw())));
            return found.stream().distinct().limit(MAX_FINDINGS).toList();
        } catch (Undecidable e) {
            return List.of(finding(
                    "capability-unknown",
                    new Place("(all)", 0, 0),
                    "the scan cannot tell whether the change alters a capability: " + e.getMessage() + "."));
        }
    }

    static Declarations load(Tree tree, Loading how) {
        LoadedTree loaded = new LoadedTree(tree, how);
        if (!loaded.isWhole() || loaded.calls().size() >= EngineSnapshot.MOST_MODULES) {
            throw new Undecidable("the configuration or its baseline cannot be read");
        }
        if (loaded.calls().stream().anyMatch(call -> ConstantSources.hasComputed(call.body()))) {
            throw new Undecidable("the source or version of a module is computed");
        }
        if (how.capabilities().oldOpenTofu() && loaded.files().stream().anyMatch(ShadowedFiles::isTofu)) {
            throw new Undecidable("it has .tofu files, which OpenTofu reads only from 1.8 on");
        }
        return new Declarations(loaded);
    }

    /** Each of the two comparisons can prove that a capability is unchanged. */
    static List<ScanFinding> compare(
            Optional<Declarations> before, Declarations after, List<CapabilitySource> sources) {
        List<ScanFinding> asWritten = compare(before, after, sources, SymbolicReferences.Precision.RESOURCE);
        return asWritten.isEmpty() || before.isEmpty()
                ? asWritten
                : asWritten.stream()
                        .filter(
                                new HashSet<>(compare(before, after, sources, SymbolicReferences.Precision.VALUE))
                                        ::contains)
                        .toList();
    }

    private static List<ScanFinding> compare(
            Optional<Declarations> before,
            Declarations after,
            List<CapabilitySource> sources,
            SymbolicReferences.Precision precision) {
        List<Capability> old =
                before.map(it -> of(new DataFlow(it, it, precision), sources)).orElse(List.of());
        List<Capability> now = of(new DataFlow(after, before.orElse(after), precision), sources);
        Set<String> anywhere = old.stream().map(Capability::digest).collect(Collectors.toSet());
        Map<String, Set<String>> reviewed = digests(old);
        Map<String, Set<String>> kept = digests(now);
        List<ScanFinding> found = new ArrayList<>();
        for (Capability one : now) {
            if (!reviewed.containsKey(one.key())) {
                if (hasEffect(one) && !(one.mayRepeat() && anywhere.contains(one.digest()))) {
                    found.add(finding(one.rule(), one.place(), one.what() + " is new."));
                }
            } else if (!reviewed.get(one.key()).contains(one.digest())) {
                found.add(finding(
                        one.rule(), one.place(), one.what() + " changes, or a value or file that flows into it does."));
            }
        }
        // Without its block, a provider runs with its defaults, such as the run's own role.
        old.stream()
                .filter(one -> one.rule().equals(BlockCapabilities.PROVIDER) && !kept.containsKey(one.key()))
                .filter(Capabilities::hasEffect)
                .forEach(one -> found.add(finding(one.rule(), one.place(), one.what() + " is removed.")));
        return found;
    }

    private static boolean hasEffect(Capability one) {
        return !one.digest().equals(BlockCapabilities.DEFAULTS.digest());
    }

    private static List<Capability> of(DataFlow flow, List<CapabilitySource> sources) {
        return sources.stream().flatMap(source -> source.of(flow).stream()).toList();
    }

    private static Map<String, Set<String>> digests(List<Capability> all) {
        return all.stream()
                .collect(Collectors.groupingBy(
                        Capability::key, Collectors.mapping(Capability::digest, Collectors.toSet())));
    }

    private static ScanFinding finding(String rule, Place place, String saw) {
        return new ScanFinding(rule, place.file(), place.line(), place.column(), saw, REMEDY, ScanFinding.Weight.ASK);
    }
}

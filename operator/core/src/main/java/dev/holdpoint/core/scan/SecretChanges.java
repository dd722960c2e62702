package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.SecretExposure.Kind;
import dev.holdpoint.core.scan.SecretExposure.Site;
import dev.holdpoint.core.scan.SymbolicValue.Shape;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Keeps a stack's secrets from unreviewed code. A plan runs before anybody has read the change, so it must use secrets exactly as the
 * base branch does: no provider block, external program or use of a secret may be new or changed, nor any value that flows into one.
 */
public final class SecretChanges {
    private static final String PROVIDER = "scan-secret-provider";
    private static final String PROGRAM = "scan-secret-program";
    private static final String USE = "scan-secret-use";
    private static final String UNKNOWN = "scan-secret-unknown";
    private static final String REMEDY =
            "This stack has secrets, and a plan runs before review. Leave this edit out, or ask a"
                    + " platform engineer to commit it to the base branch.";

    /** Arguments that tell nested blocks apart, and choose neither a server nor the setting that receives a secret. */
    private static final Set<String> LABELS =
            Set.of("origin_id", "origin_path", "path_pattern", "priority", "order", "weight", "description", "comment");

    private static final int MAX_STEPS = 1_000_000;
    private static final int MAX_DEPTH = 100;

    private final Declarations before;
    private final Declarations after;
    private final Renames renames;
    private final Notes notes = new Notes();
    private int steps;

    private SecretChanges(Declarations before, Declarations after) {
        this.before = before;
        this.after = after;
        this.renames = new Renames(before, after);
    }

    /**
     * The refusals; none on a stack without secrets.
     *
     * @param before empty if it cannot be read
     * @param after likewise
     */
    public static List<ScanFinding> between(Optional<Tree> before, Optional<Tree> after, Loading how) {
        boolean inInputs = after.flatMap(tree -> UnitManifest.of(tree, how.root()))
                .filter(unit -> !unit.inputs().secrets().isEmpty())
                .isPresent();
        if (!(how.variables().hasSecrets() || inInputs)
                || (after.isPresent() && before.map(Tree::digest).equals(after.map(Tree::digest)))) {
            return List.of();
        }
        try {
            return new SecretChanges(load(before, "before", how), load(after, "after", how)).compare();
        } catch (Undecidable e) {
            return List.of(new ScanFinding(
                    UNKNOWN,
                    "(all)",
                    0,
                    0,
                    "the scan cannot tell where the stack's secrets go: " + e.getMessage() + ".",
                    REMEDY,
                    ScanFinding.Weight.REFUSE));
        }
    }

    /** Whether a finding is about where secrets go, and not about a provider block or a program. */
    static boolean isAboutUse(ScanFinding finding) {
        return finding.rule().equals(USE) || finding.rule().equals(UNKNOWN);
    }

    private static Declarations load(Optional<Tree> tree, String when, Loading how) {
        return tree.map(files -> new LoadedTree(files, how))
                .filter(loaded -> loaded.isWhole() && loaded.calls().size() < EngineSnapshot.MOST_MODULES)
                .map(Declarations::new)
                .orElseThrow(() -> new Undecidable("the configuration " + when + " the change cannot be read"));
    }

    private List<ScanFinding> compare() {
        Map<String, Site> old = SecretExposure.of(before, before);
        Map<String, Site> now = SecretExposure.of(after, before);
        now.forEach((key, site) -> changed(site, Optional.ofNullable(old.get(key))));
        old.forEach((key, site) -> left(site, Optional.ofNullable(now.get(key))));
        return notes.report().refused();
    }

    private void changed(Site site, Optional<Site> old) {
        if (old.filter(it -> it.value().digest().equals(site.value().digest())).isPresent()) {
            return;
        }
        String how = old.isEmpty() ? " is new." : " changes, or a value that flows into it does.";
        switch (site.kind()) {
            case PROVIDER -> refuse(PROVIDER, after, site, "", name(site) + how);
            case PROGRAM ->
                refuse(
                        PROGRAM,
                        after,
                        site,
                        "",
                        name(site) + " runs a program that "
                                + (old.isEmpty() ? "is new." : "changes, or whose arguments or files change."));
            case READ -> refuse(USE, after, site, "", name(site) + " takes a secret and" + how);
            case RESOURCE, EXPRESSION -> uses(site, old.map(Site::value));
        }
    }

    private void uses(Site site, Optional<SymbolicValue> old) {
        SymbolicValue now = site.value();
        if (now.isSecret()
                && old.filter(it -> it.isSecret() && !it.context().equals(now.context()))
                        .isPresent()) {
            refuse(
                    USE,
                    after,
                    site,
                    "",
                    name(site) + " takes a secret, and "
                            + (site.kind() == Kind.RESOURCE
                                    ? "its provider, its ignore_changes or an argument that names a destination changes."
                                    : "its sensitivity changes."));
            return;
        }
        now.members().forEach((argument, value) -> {
            Optional<SymbolicValue> was = old.map(it -> it.members().get(argument));
            if (!isCovered(value, was, false, 0)
                    && !(mayRepeat(site, argument)
                            && was.filter(it -> repeats(value, it)).isPresent())) {
                refuse(
                        USE,
                        after,
                        site,
                        argument,
                        Place.quoted(argument) + " of " + name(site)
                                + (was.filter(SymbolicValue::isSecret).isEmpty()
                                        ? " is a new use of a secret, or of an attribute that may contain one."
                                        : " uses a secret, and that expression or one of its inputs changes."));
            }
        });
    }

    private boolean mayRepeat(Site site, String argument) {
        return after.tree().capabilities().enabled()
                && site.kind() == Kind.RESOURCE
                && !site.block().body().blocks(argument).isEmpty();
    }

    /** Whether each nested block with a secret takes it as a reviewed sibling does, and differs only in its label or path. */
    private static boolean repeats(SymbolicValue blocks, SymbolicValue reviewed) {
        if (blocks.shape() != Shape.LIST || reviewed.shape() != Shape.LIST) {
            return false;
        }
        return secretItems(reviewed).stream()
                .map(SecretChanges::withoutLabels)
                .collect(Collectors.toSet())
                .containsAll(secretItems(blocks).stream()
                        .map(SecretChanges::withoutLabels)
                        .toList());
    }

    private static String withoutLabels(SymbolicValue block) {
        Map<String, SymbolicValue> members = new HashMap<>(block.members());
        members.entrySet()
                .removeIf(it -> LABELS.contains(it.getKey()) && !it.getValue().isSecret());
        return block.shape() == Shape.OBJECT
                ? SymbolicValue.object(members).through(block.context()).digest()
                : block.digest();
    }

    /** A resource's state keeps its secret, where a change could read it once the configuration no longer shows that. */
    private void left(Site old, Optional<Site> now) {
        if (old.kind() == Kind.PROVIDER
                && now.isEmpty()
                && after.same(old.module()).isPresent()) {
            refuse(PROVIDER, before, old, "", name(old) + " is removed.");
        }
        if (old.kind() != Kind.RESOURCE || !old.value().isSecret()) {
            return;
        }
        if (!renames.isRenamed(old.block(), old.module())
                && !before.relocations(old.block(), old.module())
                        .containsAll(after.relocations(old.block(), old.module()))) {
            refuse(USE, before, old, "", name(old) + " takes a secret, and is moved or imported.");
        }
        now.ifPresent(site -> old.value().members().forEach((argument, value) -> {
            Optional<SymbolicValue> kept =
                    Optional.ofNullable(site.value().members().get(argument));
            boolean reported = kept.filter(it -> !isCovered(it, Optional.of(value), false, 0))
                    .isPresent();
            // Any read of an argument that keeps a secret is a use. Only terraform_data is read by member.
            boolean guarded = kept.filter(SymbolicValue::isSecret).isPresent()
                    && !old.block().label(0).equals("terraform_data")
                    && value.shape() != Shape.ANY_OF;
            if (!argument.equals("for_each") && !reported && !guarded && !isCovered(value, kept, true, 0)) {
                refuse(
                        USE,
                        after,
                        site,
                        argument,
                        Place.quoted(argument) + " of " + name(site)
                                + " no longer takes its secret, which stays in the state.");
            }
        }));
    }

    /**
     * Whether every use of a secret in one value is also in the other.
     *
     * @param fewerInstances whether the other value may lack elements of a {@code for_each}; items of a list must then keep
     *     their positions
     */
    private boolean isCovered(SymbolicValue value, Optional<SymbolicValue> by, boolean fewerInstances, int depth) {
        if (++steps > MAX_STEPS || depth > MAX_DEPTH) {
            throw new Undecidable("its values are too large or too deeply nested");
        }
        if (!value.isSecret()
                || by.filter(it -> it.digest().equals(value.digest())).isPresent()) {
            return true;
        }
        if (by.isEmpty()
                || value.shape() == Shape.OPAQUE
                || value.shape() != by.get().shape()
                || !value.context().equals(by.get().context())) {
            return false;
        }
        if (value.shape() == Shape.LIST
                && !fewerInstances
                && value.members().values().stream()
                        .allMatch(item -> !item.isSecret() || item.shape() == Shape.OBJECT)) {
            return areCovered(value, by.get(), depth + 1);
        }
        return value.members().entrySet().stream().allMatch(member -> {
            Optional<SymbolicValue> other =
                    Optional.ofNullable(by.get().members().get(member.getKey()));
            return (other.isEmpty() && fewerInstances && value.shape() == Shape.ANY_OF)
                    || isCovered(member.getValue(), other, fewerInstances, depth + 1);
        });
    }

    /** Objects with secrets must keep their order in a list, but other items may be added or removed between them. */
    private boolean areCovered(SymbolicValue list, SymbolicValue by, int depth) {
        List<SymbolicValue> items = secretItems(list);
        int covered = 0;
        for (SymbolicValue other : secretItems(by)) {
            if (covered < items.size() && isCovered(items.get(covered), Optional.of(other), false, depth)) {
                covered++;
            }
        }
        return covered == items.size();
    }

    private static List<SymbolicValue> secretItems(SymbolicValue list) {
        return IntStream.range(0, list.members().size())
                .mapToObj(index -> list.members().get(Integer.toString(index)))
                .filter(SymbolicValue::isSecret)
                .toList();
    }

    private static String name(Site site) {
        return Place.quoted(
                site.module().path() + Declarations.address(site.block()).replaceFirst("^resource\\.", ""));
    }

    private void refuse(String rule, Declarations in, Site site, String argument, String saw) {
        int line = site.block()
                .body()
                .attribute(argument)
                .map(Attribute::line)
                .orElse(site.block().line());
        notes.refuse(rule, Place.of(in.tree().fileOf(site.block()), line), saw, REMEDY);
    }
}

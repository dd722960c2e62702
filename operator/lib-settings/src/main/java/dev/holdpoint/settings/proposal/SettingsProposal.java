package dev.holdpoint.settings.proposal;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The edits that some files make to the settings in force.
 *
 * @param edits the valid ones, in the order of their delivery
 * @param problems why others are not valid
 */
public record SettingsProposal(SettingsSet inForce, List<SettingsEdit> edits, List<String> problems) {
    /** Guards come before stacks, so that a new stack is never without them. */
    private static final List<Class<?>> ORDER =
            List.of(ApproverRoster.class, ChangePolicy.class, DeletionGuard.class, InfrastructureStack.class);

    /**
     * The edits of a pull request. A document that was edited without a new version counts as the next version, unsigned.
     *
     * @param fork the folder where the pull request left the base branch
     */
    public static SettingsProposal between(SettingsSet inForce, SettingsFiles fork, SettingsFiles head) {
        CanonicalSettings texts = new CanonicalSettings();
        List<HasMetadata> edited = new ArrayList<>();
        for (HasMetadata object : head.objects()) {
            Optional<HasMetadata> old = fork.find(object).map(SettingsFiles.Located::object);
            if (!inForce.has(object)
                    && old.filter(it -> SettingsSet.same(it, object)
                                    && texts.document(it)
                                            .signatures()
                                            .equals(texts.document(object).signatures()))
                            .isEmpty()) {
                long version = SettingsSet.version(object);
                edited.add(
                        old.filter(it -> inForce.has(it) && SettingsSet.version(it) == version)
                                        .isPresent()
                                ? texts.unsigned(object, version + 1)
                                : object);
            }
        }
        List<String> problems = new ArrayList<>(head.problems());
        problems.removeAll(fork.problems());
        if (problems.isEmpty()) {
            fork.objects().stream()
                    .filter(it -> head.find(it).isEmpty()
                            && inForce.counterpart(it).isPresent()
                            && !(it instanceof ChangeRepository))
                    .forEach(
                            it -> problems.add(
                                    SettingsSet.key(it)
                                            + " stays in force without its file; restore that, and edit it or use `holdpoint stack retire`"));
        }
        if (edited.size() > 1 && edited.stream().anyMatch(ApproverRoster.class::isInstance)) {
            problems.add("the roster decides whose signatures count, so edit it in a pull request of its own");
        }
        SettingsProposal all = of(inForce, edited, problems);
        // Otherwise the merge could not be reverted as a whole.
        return all.waits()
                ? all.without(edit -> all.waits(edit)
                        ? Optional.empty()
                        : Optional.of(
                                "another edit here waits 24 hours, so make this one in a pull request of its own"))
                : all;
    }

    /** Whether all stacks observe, before and after the edits. Holdpoint merges nothing in such a repository. */
    public boolean onlyObserves() {
        List<InfrastructureStack> stacks = new ArrayList<>(inForce.all(InfrastructureStack.class));
        stacks.addAll(after().all(InfrastructureStack.class));
        return !stacks.isEmpty() && stacks.stream().allMatch(it -> it.getSpec().observes());
    }

    /** The edits that the base branch has. Older versions are ignored, and an edit without a new version is unsigned. */
    public static SettingsProposal merged(SettingsSet inForce, SettingsFiles files) {
        return of(
                inForce,
                files.objects().stream()
                        .filter(it -> !inForce.has(it)
                                && inForce.counterpart(it)
                                        .filter(files::isBehind)
                                        .isEmpty())
                        .map(it -> inForce.counterpart(it)
                                .map(SettingsSet::version)
                                .filter(version -> version == SettingsSet.version(it))
                                .map(version -> new CanonicalSettings().unsigned(it, version + 1))
                                .orElse(it))
                        .toList(),
                files.problems());
    }

    private static SettingsProposal of(SettingsSet inForce, List<HasMetadata> objects, List<String> known) {
        List<String> problems = new ArrayList<>(known);
        List<SettingsEdit> edits = new ArrayList<>();

        for (HasMetadata object : objects) {
            EditValidation.problem(inForce, object)
                    .ifPresentOrElse(
                            why -> problems.add(SettingsSet.key(object) + ": " + why),
                            () -> edits.add(SettingsEdit.of(inForce, completed(inForce, object, objects))));
        }
        edits.sort(Comparator.comparingInt(it -> ORDER.indexOf(it.after().getClass())));
        return new SettingsProposal(inForce, edits, problems).without(edit -> Optional.empty());
    }

    /** Adds the installation and a new stack's guards, which signatures must cover. A document that lacks them counts as unsigned. */
    private static HasMetadata completed(SettingsSet inForce, HasMetadata object, List<HasMetadata> all) {
        CanonicalSettings texts = new CanonicalSettings();
        HasMetadata bound = texts.boundTo(inForce.rosterPin(), object);
        if (!(bound instanceof InfrastructureStack stack)
                || inForce.counterpart(stack).isPresent()) {
            return bound;
        }
        SortedSet<String> guards = new TreeSet<>(Objects.requireNonNullElse(stack.getSpec().requiredGuards, List.of()));
        if (!guards.addAll(all.stream()
                .filter(it -> it instanceof DeletionGuard guard
                        && stack.getMetadata().getName().equals(guard.getSpec().stack))
                .map(it -> it.getMetadata().getName())
                .toList())) {
            return bound;
        }
        InfrastructureStack guarded = (InfrastructureStack) texts.unsigned(stack, 1);
        guarded.getSpec().requiredGuards = List.copyOf(guards);
        return guarded;
    }

    /** Turns the edits for which there is an objection into problems, and those that depend on them too. */
    public SettingsProposal without(Function<SettingsEdit, Optional<String>> objection) {

        SettingsSet after = after();
        List<SettingsEdit> kept = new ArrayList<>();
        List<String> all = new ArrayList<>(problems);

        for (SettingsEdit edit : edits) {
            objection
                    .apply(edit)
                    .or(() -> EditValidation.reference(after, edit.after()))
                    .ifPresentOrElse(why -> all.add(SettingsSet.key(edit.after()) + ": " + why), () -> kept.add(edit));
        }
        return kept.size() == edits.size()
                ? this
                : new SettingsProposal(inForce, kept, all).without(edit -> Optional.empty());
    }

    /** The settings with all valid edits. */
    public SettingsSet after() {
        return inForce.with(edits.stream().map(SettingsEdit::after).toList());
    }

    public List<ProtectionLoss> losses() {
        return edits.stream()
                .flatMap(edit -> ProtectionLoss.of(edit, this).stream())
                .toList();
    }

    /** Whether an edit comes into force only a day after its merge. */
    public boolean waits(SettingsEdit edit) {
        return ProtectionLoss.of(edit, this).stream().anyMatch(ProtectionLoss::waits);
    }

    public boolean waits() {
        return edits.stream().anyMatch(this::waits);
    }

    /** Who must still sign; empty if nobody. */
    public List<String> missing() {
        return edits.stream().flatMap(it -> it.missing().stream()).distinct().toList();
    }
}

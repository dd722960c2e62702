package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.flow.InputVersions;
import dev.holdpoint.core.ledger.InputVersion;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.StackApply;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.settings.RecordedStack;
import dev.holdpoint.settings.StagingSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The inputs that a plan changes, by whether the staging stack uses them too. The plan is compared with its stack's last apply
 * and not with the base branch, which gets a shared edit as soon as staging has applied it.
 *
 * @param shared staging must apply these first
 * @param own staging does not use these
 * @param uncompared providers whose version at the last apply is not known
 * @param baseline the apply that the plan is compared with; without one, every input is changed
 */
public record StagingInputs(
        List<InputVersion> shared,
        List<InputVersion> own,
        List<InputVersion> uncompared,
        Optional<StackApply> baseline) {

    /** Whether the change must wait for a staging stack. A change that only stores a state applies no inputs. */
    public static boolean areGated(ChangeContext context) {
        return context.settings().stack().getSpec().staging != null
                && !ChangeOperation.of(context.change()).storesState();
    }

    /** @param ledger the entries that count; they have the staging stack's settings */
    public static StagingInputs of(
            ChangeContext context, ChangeBranch.Standing standing, InfrastructurePlan plan, List<Proven> ledger) {
        Repository repository = context.repository();
        StackSpec spec = context.settings().stack().getSpec();
        UsedFiles used = UsedFiles.at(
                repository, new RecordedStack(context.stack(), spec.version, spec), standing.changeCommit());
        Optional<StackApply> baseline = baseline(context, ledger);
        InputVersions before = baseline.map(it -> inputs(repository, it)).orElse(InputVersions.NONE);
        InputVersions after = used.files().and(PinnedVersions.of(context, standing, plan));
        Stream<InputVersion> deleted = before.stream()
                .filter(input -> !after.uses(input) && used.covers(input))
                .map(file -> new InputVersion(file.name(), InputVersion.DELETED, file.label() + " (deleted)"));
        Predicate<InputVersion> inStaging = usedByStaging(context, standing, ledger);
        List<InputVersion> shared = new ArrayList<>();
        List<InputVersion> own = new ArrayList<>();
        List<InputVersion> uncompared = new ArrayList<>();
        Stream.concat(after.stream().filter(input -> !before.has(input)), deleted)
                .forEach(input ->
                        (before.lacksVersionOf(input) ? uncompared : inStaging.test(input) ? shared : own).add(input));
        return new StagingInputs(List.copyOf(shared), List.copyOf(own), List.copyOf(uncompared), baseline);
    }

    /** A restore must not move the baseline past inputs that were never applied, so only a first import counts. */
    private static Optional<StackApply> baseline(ChangeContext context, List<Proven> ledger) {
        List<StackApply> applies = StackApply.of(ledger, context.stack()).stream()
                .filter(StackApply::succeeded)
                .toList();
        return applies.reversed().stream()
                .filter(apply -> !apply.isStateOnly())
                .findFirst()
                .or(() -> applies.stream().findFirst())
                .filter(apply -> AppliedCommit.isKept(context, apply.commit()));
    }

    private static Predicate<InputVersion> usedByStaging(
            ChangeContext context, ChangeBranch.Standing standing, List<Proven> ledger) {
        String name = context.settings().stack().getSpec().staging.stack;
        StackSpec spec = new StagingSettings(ledger).stack(name).orElseThrow();
        RecordedStack staging = new RecordedStack(name, spec.version, spec);
        // The change commit lacks the pull request's edits of staging's own files, which may call a new module.
        Stream<String> pullRequest =
                ChangeOrigin.of(context.change()) instanceof ChangeOrigin.PullRequest pull && pull.isGrouped()
                        ? Stream.of(pull.commit())
                        : Stream.empty();
        List<UsedFiles> files = Stream.concat(Stream.of(standing.changeCommit()), pullRequest)
                .map(commit -> UsedFiles.at(context.repository(), staging, commit))
                .toList();
        InputVersions versions = new InputVersions(StackApply.of(ledger, name).reversed().stream()
                .filter(apply -> apply.approved().staging().isPresent()
                        || (apply.succeeded() && AppliedCommit.isKept(context, apply.commit())))
                .findFirst()
                .map(apply -> PinnedVersions.of(context.repository(), apply))
                .orElseGet(() -> PinnedVersions.allowedBy(spec)));
        return input -> versions.uses(input) || files.stream().anyMatch(it -> it.covers(input));
    }

    /**
     * The inputs of a staging apply; empty if its commit is gone. Also empty for a commit without edits from before the opt-in,
     * which may have been an import.
     */
    public static Optional<InputVersions> appliedBy(Repository repository, StackApply apply) {
        if (!repository.contains(apply.commit(), apply.commit())) {
            return Optional.empty();
        }
        boolean known = apply.approved().staging().isPresent()
                || CommitText.parents(repository.commit(apply.commit())).stream()
                        .anyMatch(parent ->
                                !repository.touched(parent, apply.commit()).isEmpty());
        return known ? Optional.of(inputs(repository, apply)) : Optional.empty();
    }

    private static InputVersions inputs(Repository repository, StackApply apply) {
        return UsedFiles.at(repository, RecordedStack.read(apply.settings()), apply.commit())
                .files()
                .and(PinnedVersions.of(repository, apply));
    }
}

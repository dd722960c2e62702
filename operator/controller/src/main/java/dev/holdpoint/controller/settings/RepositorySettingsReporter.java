package dev.holdpoint.controller.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.EndingRule;
import dev.holdpoint.api.GuardStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.controller.settings.SettingsStatusWriter.Word;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.OrderHistory;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.MissingState;
import dev.holdpoint.settings.ApplyPreconditions;
import dev.holdpoint.settings.LiftHistory;
import dev.holdpoint.settings.SettingsReferences;
import dev.holdpoint.settings.StagingSettings;
import dev.holdpoint.settings.UnreadyReason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the status of one repository and of its stacks, policies and guards, under a roster that is in force. */
final class RepositorySettingsReporter {
    private final Lister lister;
    private final Ports ports;
    private final SettingsStatusWriter writer;
    private final GuardCoverage coverage;
    private final UnreadablePolicies unreadable;

    RepositorySettingsReporter(Lister lister, Ports ports, SettingsStatusWriter writer) {
        this.lister = lister;
        this.ports = ports;
        this.writer = writer;
        this.coverage = new GuardCoverage(ports, stack -> lister.find(StackState.class, stack));
        this.unreadable = new UnreadablePolicies(ports.rounds());
    }

    static Optional<Long> inForce(InfrastructureStack stack) {
        return Optional.ofNullable(stack.getStatus()).map(status -> status.inForce);
    }

    /**
     * What all objects of one repository are judged on.
     *
     * @param ledgers of all repositories, which may share a policy
     * @param installation the conditions that every stack shows
     * @param preconditions where it is bad, stacks have been told
     */
    record Ground(
            Roster roster,
            History history,
            Collection<History> ledgers,
            List<ChangeConditions.Said> installation,
            ApplyPreconditions preconditions) {}

    List<ChangePolicy> policies(InfrastructureStack stack) {
        return stack.getSpec().policies.stream()
                .map(ports.settings()::policy)
                .flatMap(Optional::stream)
                .toList();
    }

    void report(ChangeRepository repository, List<InfrastructureStack> stacks, Ground ground) {
        judge(repository, ground);
        Set<String> judged = new HashSet<>();
        for (InfrastructureStack stack : stacks) {
            if (stack.getSpec().repository.equals(repository.getMetadata().getName())) {
                List<ChangePolicy> policies = policies(stack);
                if (ground.preconditions().problem(policies).isEmpty()) {
                    unreadable
                            .problem(policies)
                            .ifPresentOrElse(
                                    why -> write(
                                            stack,
                                            Word.notInForce(
                                                    UnreadyReason.Blocked,
                                                    inForce(stack),
                                                    "nothing is applied: " + why),
                                            ground),
                                    () -> judge(stack, ground));
                }
                ports.settings().guards(stack.getMetadata().getName()).forEach(g -> judge(g, ground));
                policies.stream()
                        .filter(p -> judged.add(p.getMetadata().getName()))
                        .forEach(p -> judge(p, ground));
            }
        }
    }

    /** Policies and guards that no stack uses belong to no repository, so they must be valid under every ledger. */
    void reportUnused(List<InfrastructureStack> stacks, List<Ground> grounds) {
        SettingsReferences references = new SettingsReferences(stacks);
        Stream.<HasMetadata>concat(lister.list(ChangePolicy.class).stream(), lister.list(DeletionGuard.class).stream())
                .filter(references::isUnused)
                .forEach(object -> grounds.stream()
                        .filter(it -> ports.settingsVerifier().standing(object, it.roster(), it.history()::settings)
                                instanceof Standing.NotInForce)
                        .findFirst()
                        .or(() -> grounds.stream().findFirst())
                        .ifPresent(ground -> judge(object, ground)));
    }

    private void judge(HasMetadata object, Ground ground) {
        // Spares two signature checks for each of thousands of objects.
        if (ports.settingsVerifier().isRecorded(object, ground.history()::settings)) {
            write(object, inForce(object, ground), ground);
            return;
        }
        switch (ports.settingsVerifier().standing(object, ground.roster(), ground.history()::settings)) {
            case Standing.InForce in -> write(object, inForce(object, ground), ground);
            case Standing.NotInForce not ->
                write(
                        object,
                        Word.notInForce(
                                UnreadyReason.NotSigned,
                                ground.history()
                                        .settings(
                                                object.getKind(),
                                                object.getMetadata().getName())
                                        .map(SettingsDocument::id)
                                        .map(SettingsDocument.Id::version),
                                "not in force: " + String.join("; ", not.reasons())),
                        ground);
        }
    }

    private Word inForce(HasMetadata object, Ground ground) {
        Optional<Long> version = Optional.of(version(object));
        Optional<Word> problem = switch (object) {
            case ChangePolicy policy ->
                unreadable
                        .problem(policy)
                        .map(why -> Word.notInForce(UnreadyReason.Invalid, version, "nothing passes: " + why));
            case InfrastructureStack stack ->
                missingState(stack, ground.history())
                        .or(() -> new StagingSettings(ground.history().proven())
                                .problem(stack.getMetadata().getName(), stack.getSpec())
                                .map(why ->
                                        Word.notInForce(UnreadyReason.Blocked, version, "its changes wait: " + why)));
            case HasMetadata other -> Optional.empty();
        };
        return problem.orElseGet(() -> new Word(
                Optional.empty(),
                version,
                AutoApprovalStatus.inForce(object, ground.history(), ports.rounds(), ports.clock()),
                List.of()));
    }

    /** A stack becomes Ready only when its StackState exists. After that, its changes report a lost one. */
    private Optional<Word> missingState(InfrastructureStack stack, History history) {
        String name = stack.getMetadata().getName();
        return wasReady(stack) || lister.find(StackState.class, name).isPresent()
                ? Optional.empty()
                : Optional.of(Word.notInForce(
                        MissingState.mayBeCreated(name, history) ? UnreadyReason.NoStateYet : UnreadyReason.StateLost,
                        Optional.of(version(stack)),
                        MissingState.why(name, history)));
    }

    private static boolean wasReady(InfrastructureStack stack) {
        return Optional.ofNullable(stack.getStatus()).map(status -> status.conditions).orElseGet(List::of).stream()
                .anyMatch(condition -> condition.getType().equals("Ready")
                        && condition.getStatus().equals("True"));
    }

    private static long version(HasMetadata object) {
        return switch (object) {
            case ChangeRepository repository -> repository.getSpec().version;
            case InfrastructureStack stack -> stack.getSpec().version;
            case ChangePolicy policy -> policy.getSpec().version;
            case DeletionGuard guard -> guard.getSpec().version;
            case HasMetadata other -> throw new IllegalArgumentException(other.getKind() + " is no kind of settings");
        };
    }

    private void write(HasMetadata object, Word word, Ground ground) {
        switch (object) {
            case ChangeRepository repository -> writer.write(repository, SettingsStatus::new, word);
            case InfrastructureStack stack -> writer.write(stack, SettingsStatus::new, word.and(ground.installation()));
            case ChangePolicy policy ->
                writer.write(policy, SettingsStatus::new, word, status -> listsEndingRules(policy, status, ground));
            case DeletionGuard guard ->
                writer.write(guard, GuardStatus::new, word, status -> covers(guard, status, ground.history()));
            case HasMetadata other -> throw new IllegalArgumentException(other.getKind() + " is no kind of settings");
        }
    }

    /** True if the list has changed. */
    private boolean listsEndingRules(ChangePolicy policy, SettingsStatus status, Ground ground) {
        List<EndingRule> ending = AutoApprovalStatus.ending(
                policy, ground.ledgers(), ports.clock().instant());
        status.endingRules = ending.isEmpty() ? null : ending;
        return !messages(ending).equals(messages(EndingRule.of(policy)));
    }

    private static List<String> messages(List<EndingRule> rules) {
        return rules.stream().map(rule -> rule.message).toList();
    }

    /** Says how much a guard protects; true when that is news. */
    private boolean covers(DeletionGuard guard, GuardStatus status, History history) {
        Optional<GuardCoverage.Cover> cover = coverage.of(
                guard, LiftHistory.unused(new OrderHistory(history, guard.getSpec().stack, "", Instant.MAX), guard));
        if (cover.isEmpty()
                || (Objects.equals(status.covered, cover.get().covered())
                        && cover.get().lifted().equals(status.lifted)
                        && cover.get().missing().equals(status.missing))) {
            return false;
        }
        status.covered = cover.get().covered();
        status.lifted = cover.get().lifted();
        status.missing = cover.get().missing();
        return true;
    }
}

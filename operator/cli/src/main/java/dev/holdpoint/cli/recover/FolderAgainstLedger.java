package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.Takeovers;
import dev.holdpoint.settings.audit.LedgerProof;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Compares the folder's settings for one repository with that repository's ledger. */
final class FolderAgainstLedger {
    private final CanonicalSettings texts = new CanonicalSettings();
    private final FolderSettings folder;
    private final ChangeRepository repository;
    private final History history;
    private final Roster recorded;

    FolderAgainstLedger(FolderSettings folder, ChangeRepository repository, LedgerProof.Result.Sound ledger) {
        this.folder = folder;
        this.repository = repository;
        this.history = ledger.history();
        this.recorded = ledger.settings().rosterAt(history.number()).orElseThrow();
    }

    /** The names of the repository's stacks in the folder, sorted. */
    List<String> stacks() {
        return folder.all(InfrastructureStack.class).stream()
                .filter(stack -> stack.getSpec()
                        .repository
                        .equals(repository.getMetadata().getName()))
                .map(stack -> stack.getMetadata().getName())
                .sorted()
                .toList();
    }

    /** @throws UserError if one of the settings would not be in force on the new cluster */
    void require() {
        List<String> problems = new ArrayList<>();
        ApproverRoster object = folder.all(ApproverRoster.class).getFirst();
        Roster roster = texts.roster(object).ok().orElse(recorded);
        note(
                object,
                before(object)
                        .map(old -> SignaturePolicy.nextRoster(texts.document(object), roster, old, recorded))
                        .orElse(new Standing.NotInForce(List.of("the ledger has no roster of this name"))),
                problems);
        Set<String> stacks = Set.copyOf(stacks());
        for (HasMetadata other : folder.all(HasMetadata.class)) {
            boolean judged = switch (other) {
                case ChangeRepository it -> isRepository(it) && !isOnlyPrepared();
                case InfrastructureStack it -> stacks.contains(it.getMetadata().getName());
                case DeletionGuard it -> stacks.contains(it.getSpec().stack);
                default -> other instanceof ChangePolicy;
            };
            if (judged) {
                note(other, SignaturePolicy.settings(texts.document(other), before(other), roster), problems);
            }
        }
        if (!problems.isEmpty()) {
            throw UserError.refused(
                    "these settings would not be in force on the new cluster:\n" + String.join("\n", problems)
                            + "\nUpdate the folder from Git or with `holdpoint settings pull`, or add the missing signatures with `holdpoint settings sign`.");
        }
    }

    /** Settings that arrived only after a gap would bring back a used lift, or remove a signer too late. */
    void requireNoneNewer(List<HasMetadata> merged) {
        SettingsSet own = new SettingsSet(folder.all(HasMetadata.class));
        List<String> newer = merged.stream()
                .filter(it -> own.counterpart(it)
                        .filter(old -> SettingsSet.version(old) >= SettingsSet.version(it))
                        .isEmpty())
                .map(SettingsSet::key)
                .toList();
        if (!newer.isEmpty()) {
            throw UserError.refused("the ledger has lost entries, and " + repository.getSpec().settingsPath
                    + " on the base branch has newer settings than the folder: " + String.join(", ", newer)
                    + ". Copy those that were in force into the folder, and revert the others.");
        }
    }

    /** Whether the folder has a signed version of the repository that the ledger lacks, and that is no new takeover. */
    boolean hasLostRepository() {
        SettingsDocument last = before(repository).orElseThrow();
        Roster roster =
                texts.roster(folder.all(ApproverRoster.class).getFirst()).ok().orElse(recorded);
        return repository.getSpec().version > last.id().version()
                && CanonicalSettings.fields(repository)
                        .path("recovery")
                        .equals(CanonicalSettings.fields(texts.object(last)).path("recovery"))
                && SignaturePolicy.settings(texts.document(repository), Optional.empty(), roster)
                        instanceof Standing.InForce;
    }

    private boolean isRepository(ChangeRepository other) {
        return other.getMetadata().getName().equals(repository.getMetadata().getName());
    }

    /** Whether the folder's repository differs from the ledger's in nothing but what an earlier preparation wrote. */
    private boolean isOnlyPrepared() {
        return withoutTakeover(texts.document(repository))
                .equals(withoutTakeover(before(repository).orElseThrow()));
    }

    private Sha256 withoutTakeover(SettingsDocument document) {
        RepositorySpec spec = Takeovers.repository(document).orElseThrow();
        spec.version = 1L;
        spec.operatorKey = null;
        spec.attestorKey = null;
        spec.recovery = null;
        ChangeRepository rest = new ChangeRepository();
        rest.setSpec(spec);
        return texts.document(rest).fingerprint();
    }

    private Optional<SettingsDocument> before(HasMetadata object) {
        return history.settings(object.getKind(), object.getMetadata().getName());
    }

    private void note(HasMetadata object, Standing standing, List<String> problems) {
        if (standing instanceof Standing.NotInForce(var reasons)) {
            problems.add("  " + folder.fileOf(object) + ": " + String.join("; ", reasons));
        }
    }

    /** The settings that only the ledger has. A ledger records no deletions, so they may have been removed on purpose. */
    Set<String> absent() {
        Set<String> absent = new TreeSet<>();
        SettingsSet.of(history).all(HasMetadata.class).forEach(it -> absent.add(SettingsSet.key(it)));
        folder.documents().forEach(it -> absent.remove(it.id()));
        return absent;
    }
}

package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.RecoverySpec;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.SettingsTree;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.Takeovers;
import dev.holdpoint.settings.audit.LedgerProof;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The next version of one ChangeRepository: the state that each of its stacks starts from on the new cluster. */
final class TakeoverDraft {
    /**
     * The stacks that the user named.
     *
     * @param accept recovered although the ledger cannot confirm their state
     * @param skip left out
     * @param amend chosen again in a takeover that is recorded already; empty for a new takeover
     */
    record Decisions(Set<String> accept, Set<String> skip, Set<String> amend) {}

    private final ChangeRepository repository;
    private final Path file;
    private final ApproverRoster people;
    private final Decisions decisions;
    private final Consumer<String> say;
    private final List<RepositorySpec> versions;
    private final RecoverySpec recovery = new RecoverySpec();
    private int undecided;

    /** Whether a copy is newer than the ledger, which may therefore have lost any number of entries. */
    private boolean shortened;

    /** Reads the ledger and the copies, and prints one line for each stack. Writes nothing. */
    TakeoverDraft(
            FolderSettings folder,
            ChangeRepository repository,
            RecoverySource source,
            Decisions decisions,
            Consumer<String> say) {
        this.repository = repository;
        this.file = folder.fileOf(repository);
        this.people = folder.all(ApproverRoster.class).getFirst();
        this.decisions = decisions;
        this.say = say;
        LedgerProof.Result.Sound ledger = source.ledger(repository);
        FolderAgainstLedger settings = new FolderAgainstLedger(folder, repository, ledger);
        settings.require();
        say.accept("The ledger of " + repository.getSpec().url + " verifies: "
                + ledger.history().proven().size() + " entries, head "
                + ledger.history().head().hex());
        settings.absent()
                .forEach(id -> say.accept("warning: " + id
                        + " is in the ledger and not in the folder. Add it with `holdpoint settings pull`, unless"
                        + " it was deleted on purpose."));
        versions = Takeovers.versions(ledger.history());
        if (isAmendment() && versions.getLast().recovery == null) {
            throw UserError.badInput("the ledger's ChangeRepository has no takeover to amend; leave out --amend");
        }
        boolean lostRepository = settings.hasLostRepository();
        List<RepositorySpec> lostCluster = ofLostCluster();
        if (lostRepository) {
            // It may name the key that signed the newest copies.
            lostCluster.add(repository.getSpec());
        }
        CopyChooser copies = source.copies(repository, ledger.history(), lostCluster, versions);
        Map<String, StackInLedger> known = StackInLedger.all(ledger.history());
        recovery.stacks = new ArrayList<>();
        for (String stack : settings.stacks()) {
            (isAmendment() && !decisions.amend().contains(stack)
                            ? versions.getLast().recovery.stack(stack)
                            : entry(stack, Optional.ofNullable(known.get(stack)), copies))
                    .ifPresent(recovery.stacks::add);
        }
        GapDraft gap = new GapDraft(ledger.history(), repository);
        List<HasMetadata> lost = gap.lost(folder.all(HasMetadata.class));
        if (!isAmendment()
                && (shortened
                        || lostRepository
                        || Takeovers.isPending(
                                repository.getSpec(), ledger.history().gaps())
                        || !lost.isEmpty())) {
            settings.requireNoneNewer(source.mergedSettings(repository.getSpec()));
            gap.addTo(recovery, List.of(), lost);
            say.accept("The ledger is behind the copies or the folder. " + GapDraft.EFFECTS
                    + " Afterwards, run `holdpoint resume`.");
        }
    }

    private boolean isAmendment() {
        return !decisions.amend().isEmpty();
    }

    /** After the takeover is recorded, the lost cluster's key is the one before the last. */
    private List<RepositorySpec> ofLostCluster() {
        List<RepositorySpec> last = new ArrayList<>(List.of(versions.getLast()));
        if (isAmendment()) {
            versions.reversed().stream()
                    .filter(version -> !version.attestorKey.equals(versions.getLast().attestorKey))
                    .findFirst()
                    .ifPresent(last::add);
        }
        return last;
    }

    /** Empty for a stack that neither the ledger nor the bucket knows. The attestor provisions that one as a new stack. */
    private Optional<RecoveredStack> entry(String stack, Optional<StackInLedger> known, CopyChooser copies) {
        StackInLedger ledger = known.orElse(StackInLedger.UNKNOWN);
        RecoveredStack entry = new RecoveredStack();
        entry.name = stack;
        entry.order = ledger.started();
        CopyChooser.Choice choice = atLeastAsPrepared(stack, copies.choose(stack, ledger));
        if (choice instanceof CopyChooser.Choice.Found(var state, var doubt)
                && state.filter(it -> it.serial > ledger.serial()).isPresent()) {
            shortened = true;
            entry.accepted = doubt.orElse(null);
        }
        if (decisions.skip().contains(stack)) {
            entry.skipped = true;
            say.accept("  " + stack + ": skipped");
            return known.map(any -> entry);
        }
        switch (choice) {
            case CopyChooser.Choice.Refused(var why) -> {
                undecided++;
                say.accept("  " + stack + ": REFUSED: " + why + ". Find a newer copy, or pass --skip " + stack);
            }
            case CopyChooser.Choice.Found(var state, var doubt) -> {
                entry.state = state.orElse(null);
                entry.accepted = doubt.orElse(null);

                String found = "  " + stack + ": "
                        + state.map(it -> "serial " + it.serial + ", digest " + it.digest)
                                .orElse("no state");
                if (doubt.isEmpty() || decisions.accept().contains(stack)) {
                    say.accept(found + doubt.map(why -> "; accepted: " + why).orElse(""));
                } else {
                    undecided++;
                    say.accept(found + "; UNCONFIRMED: " + doubt.get() + ". Check that, then pass --accept " + stack);
                }
            }
        }
        return Optional.of(entry).filter(it -> known.isPresent() || it.state != null || it.accepted != null);
    }

    /** An earlier run has replaced the folder's attestor key, under which it may have found a newer copy. */
    private CopyChooser.Choice atLeastAsPrepared(String stack, CopyChooser.Choice choice) {
        long serial = choice instanceof CopyChooser.Choice.Found found
                ? found.state().map(it -> it.serial).orElse(-1L)
                : Long.MAX_VALUE;
        return Optional.ofNullable(repository.getSpec().recovery)
                .filter(it -> it.gap != null && repository.getSpec().version > versions.getLast().version)
                .flatMap(it -> it.stack(stack))
                .filter(it -> it.accepted != null && it.state != null && it.state.serial > serial)
                .<CopyChooser.Choice>map(
                        it -> new CopyChooser.Choice.Found(Optional.of(it.state), Optional.of(it.accepted)))
                .orElse(choice);
    }

    /** The number of stacks that are refused or unconfirmed. */
    int undecided() {
        return undecided;
    }

    /** Every recorded version of the repository, oldest first. */
    List<RepositorySpec> versions() {
        return versions;
    }

    /** Writes the draft with these public keys. A file that says the same already keeps its signatures. */
    void write(String operatorKey, String attestorKey) {
        CanonicalSettings texts = new CanonicalSettings();
        SettingsDocument before = texts.document(repository);
        RepositorySpec spec = repository.getSpec();
        spec.version = Math.max(spec.version, versions.getLast().version + 1);
        spec.operatorKey = operatorKey;
        spec.attestorKey = attestorKey;
        spec.recovery = recovery;
        if (texts.document(repository).fingerprint().equals(before.fingerprint())) {
            say.accept(file + " is prepared already, and keeps its signatures.");
        } else {
            SettingsTree tree = new SettingsTree(file.getParent(), SettingsBuffer.readAll(file), people);
            tree.put(texts.unsigned(repository, spec.version));
            SettingsBuffer.save(tree.touched());
            say.accept("Wrote version " + spec.version + " of " + file + ".");
        }
    }
}

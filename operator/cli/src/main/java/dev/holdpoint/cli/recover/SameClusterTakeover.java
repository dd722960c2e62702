package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.LedgerHead;
import dev.holdpoint.api.RecoverySpec;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.route.ClusterSettings;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.SettingsTree;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.StoppedRepository;
import dev.holdpoint.settings.Takeovers;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Prepares the takeover with which a cluster keeps its keys and states, and continues a ledger that has lost entries. */
final class SameClusterTakeover {
    private final CanonicalSettings texts = new CanonicalSettings();
    private final KubernetesClient client;
    private final InstallFolder folder;
    private final Consumer<String> say;
    private final SettingsSet cluster;

    SameClusterTakeover(KubernetesClient client, InstallFolder folder, Consumer<String> say) {
        this.client = client;
        this.folder = folder;
        this.say = say;
        this.cluster = new SettingsSet(new ClusterSettings(client).all().values());
    }

    /** Writes the cluster's settings into the folder, and the next version of each stopped repository. */
    void prepare(RecoverySource source, boolean dryRun, String clusterFlags) {
        List<ChangeRepository> stopped = cluster.all(ChangeRepository.class).stream()
                .filter(it -> StoppedRepository.of(it).isPresent())
                .toList();
        if (stopped.isEmpty()) {
            throw UserError.refused(
                    "no repository of this cluster is stopped, so there is nothing to take over; see `holdpoint doctor`");
        }
        SettingsTree tree =
                new SettingsTree(folder.settings(), SettingsBuffer.readAll(folder.settings()), cluster.people());
        List<HasMetadata> signed = new ArrayList<>();
        List<RecoverySpec> drafts = new ArrayList<>();
        for (ChangeRepository repository : stopped) {
            History history = source.ledger(repository).history();
            SettingsSet recorded = SettingsSet.of(history);
            List<HasMetadata> lost = new GapDraft(history, repository).lost(cluster.all(HasMetadata.class));
            List<HasMetadata> needed = Stream.concat(Stream.of(cluster.people(), repository), lost.stream())
                    .toList();
            needed.forEach(it -> requireSigned(it, recorded, tree));
            drafts.add(draft(repository, history, lost));
            lost.forEach(it -> say.accept("  " + texts.document(it).id() + " is recorded again"
                    + (standing(it, recorded) instanceof Standing.NotInForce(var reasons)
                            ? " once it is signed again: " + String.join("; ", reasons)
                            : "")));
            cluster.all(HasMetadata.class).stream()
                    .filter(it -> (needed.contains(it) || recorded.has(it)) && !signed.contains(it))
                    .forEach(signed::add);
        }
        say.accept(GapDraft.EFFECTS);
        if (dryRun) {
            say.accept("Nothing was written, because this is a dry run.");
            return;
        }
        requireNoEdits(tree, signed);
        tree.catchUp(signed)
                .forEach(it ->
                        say.accept("Wrote the cluster's " + texts.document(it).id() + "."));
        for (int i = 0; i < stopped.size(); i++) {
            write(tree, stopped.get(i), drafts.get(i));
        }
        SettingsBuffer.save(tree.touched());
        String dir = ShellWord.of(folder.root());
        say.accept("");
        say.accept("Next:");
        say.accept("  1. Each settings signer reads the diff and runs: holdpoint settings sign -f " + dir);
        say.accept("  2. holdpoint install " + dir + clusterFlags);
        say.accept("  3. Propose lost edits again, or the next plan undoes them. Then, in a clone: holdpoint resume");
    }

    /** The signers sign the whole folder, so it gets nothing that only the installer or the attestor has written. */
    private void requireSigned(HasMetadata object, SettingsSet recorded, SettingsTree tree) {
        boolean underFormerRoster = ((CustomResource<?, ?>) object).getStatus() instanceof SettingsStatus status
                && Objects.equals(status.inForce, SettingsSet.version(object))
                && SignaturePolicy.settings(texts.document(object), Optional.empty(), recorded.roster())
                        instanceof Standing.InForce;
        if (!underFormerRoster
                && !recorded.has(object)
                && standing(object, recorded) instanceof Standing.NotInForce
                && tree.find(object)
                        .filter(own -> SettingsSet.same(own.object(), object))
                        .isEmpty()) {
            throw UserError.refused(
                    "the signatures of the cluster's " + texts.document(object).id()
                            + " cannot be verified with what is left of the ledger. Read it with `kubectl get "
                            + SettingsSet.key(object)
                            + " -o yaml`. If your signers wrote it, copy its spec into the folder, and run this again.");
        }
    }

    /** An edit would replace the lost version before the ledger has it. */
    private static void requireNoEdits(SettingsTree tree, List<HasMetadata> signed) {
        signed.stream()
                .filter(it -> !(it instanceof ChangeRepository))
                .forEach(it -> tree.find(it)
                        .filter(own -> SettingsSet.version(own.object()) >= SettingsSet.version(it)
                                && !SettingsSet.same(own.object(), it))
                        .ifPresent(own -> {
                            throw UserError.badInput(
                                    own.file() + " has edits of " + SettingsSet.key(it)
                                            + " that are not in the cluster. Undo them, and make them again after the takeover.");
                        }));
    }

    private RecoverySpec draft(ChangeRepository repository, History history, List<HasMetadata> lost) {
        String name = repository.getMetadata().getName();
        Takeovers.superseded(texts.document(repository), history.settings(Takeovers.KIND, name))
                .ifPresent(why -> {
                    throw UserError.refused(why);
                });
        List<StackState> states = new StateClient(client)
                .stackStates().stream()
                        .filter(it -> it.getStatus() != null
                                && cluster.find(InfrastructureStack.class, it.getSpec().stack)
                                        .filter(stack ->
                                                stack.getSpec().repository.equals(name))
                                        .isPresent())
                        .toList();
        Set<String> listed = new HashSet<>();
        List<LedgerHead> abandoned = states.stream()
                .flatMap(it -> Stream.ofNullable(it.getStatus().ledger))
                .filter(it -> !history.contains(Sha256.parse(it.head)) && listed.add(it.head))
                .sorted(Comparator.comparing(it -> it.number))
                .toList();
        say.accept("The ledger of " + repository.getSpec().url + " verifies up to entry " + history.number()
                + (abandoned.isEmpty() ? "." : "; the cluster remembers entry " + abandoned.getLast().number + "."));
        RecoverySpec recovery = new RecoverySpec();
        recovery.stacks = new ClusterStacks(client, history, say).entries(states);
        new GapDraft(history, repository).addTo(recovery, abandoned, lost);
        return recovery;
    }

    /** As the attestor judges a lost version: the roster under the ledger's last one, and all else under the cluster's. */
    private Standing standing(HasMetadata lost, SettingsSet recorded) {
        SettingsDocument document = texts.document(lost);
        return lost instanceof ApproverRoster
                ? SignaturePolicy.nextRoster(
                        document, cluster.roster(), texts.document(recorded.people()), recorded.roster())
                : SignaturePolicy.settings(document, Optional.empty(), cluster.roster());
    }

    private void write(SettingsTree tree, ChangeRepository installed, RecoverySpec recovery) {
        ChangeRepository next = client.getKubernetesSerialization().clone(installed);
        next.getSpec().recovery = recovery;
        if (!SettingsSet.same(next, installed)) {
            next.getSpec().version = installed.getSpec().version + 1;
        }
        DocumentEditor own = tree.find(installed).orElseThrow();
        if (SettingsSet.same(own.object(), next)) {
            say.accept(own.file() + " is prepared already, and keeps its signatures.");
            return;
        }
        ChangeRepository edited = (ChangeRepository) texts.unsigned(own.object(), next.getSpec().version);
        edited.getSpec().operatorKey = next.getSpec().operatorKey;
        edited.getSpec().attestorKey = next.getSpec().attestorKey;
        edited.getSpec().recovery = recovery;
        tree.put(edited);
        say.accept("Wrote version " + next.getSpec().version + " of " + own.file()
                + (SettingsSet.same(own.object(), next)
                        ? "."
                        : ", which also has other edits that are not in the cluster."));
    }
}

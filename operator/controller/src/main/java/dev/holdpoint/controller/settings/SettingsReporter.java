package dev.holdpoint.controller.settings;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.controller.settings.SettingsStatusWriter.Word;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.LedgerStopped;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.reconcile.ListedSettings;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.settings.RosterElsewhere;
import dev.holdpoint.settings.ApplyPreconditions;
import dev.holdpoint.settings.RosterFloor;
import dev.holdpoint.settings.SettingsVerifier;
import dev.holdpoint.settings.StoppedRepository;
import dev.holdpoint.settings.UnreadyReason;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports in each settings object's status whether it is in force, and if not, whose signature is missing. */
public final class SettingsReporter {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsReporter.class);
    private static final String HUMANS_UNPROVEN = "HumansUnproven";

    private final Lister lister;
    private final Ports ports;
    private final RepositorySettingsReporter objects;
    private final SettingsStatusWriter writer;
    private final RepositoryTasks<ChangeRepository> reads;

    /** By UID, each ledger as it was last read. */
    private final Map<String, History> ledgers = new ConcurrentHashMap<>();

    /** @param lister the source of all settings and StackStates; a status decides nothing, so it may be a cache */
    public SettingsReporter(KubernetesClient client, Lister lister, Ports source) {
        this.lister = lister;
        this.ports = source.with(new ListedSettings(lister));
        this.writer = new SettingsStatusWriter(client, ports.clock());
        this.objects = new RepositorySettingsReporter(lister, ports, writer);
        this.reads = new RepositoryTasks<>("settings", SettingsReporter::uid, ports.steady());
    }

    /** Looks at all settings of all repositories and writes what differs; one that cannot be read hides no other. */
    public void report() {
        List<InfrastructureStack> stacks = lister.list(InfrastructureStack.class);
        List<ChangeConditions.Said> installation = installation();
        ApplyPreconditions preconditions = ApplyPreconditions.seen(ports.admissionHealth());
        // Before any ledger is read: Git may be away while a rule is off, and whoever looks at a stack must see that.
        stacks.forEach(stack -> preconditions
                .problem(objects.policies(stack))
                .ifPresent(why -> writer.write(
                        stack,
                        SettingsStatus::new,
                        Word.notInForce(
                                        UnreadyReason.Blocked,
                                        RepositorySettingsReporter.inForce(stack),
                                        "nothing is applied: " + why)
                                .and(installation))));
        Map<ChangeRepository, History> histories = histories();
        List<ApproverRoster> rosters = ports.settings().rosters();
        RosterFloor floor = rosters.size() == 1 ? floor(rosters.getFirst(), histories.values()) : RosterFloor.NONE;
        Optional<String> outdated = rosters.stream()
                .flatMap(roster -> ports.settingsVerifier().problem(roster, floor).stream())
                .findFirst();
        Optional<SettingsVerifier.Finding<Roster>> roster = Optional.empty();
        List<RepositorySettingsReporter.Ground> grounds = new ArrayList<>();
        for (Map.Entry<ChangeRepository, History> ledger : histories.entrySet()) {
            SettingsVerifier.Finding<Roster> here = finding(ledger.getValue(), outdated);
            switch (here) {
                case SettingsVerifier.Finding.InForce<Roster>(var judges) -> {
                    grounds.add(new RepositorySettingsReporter.Ground(
                            judges, ledger.getValue(), histories.values(), installation, preconditions));
                    objects.report(ledger.getKey(), stacks, grounds.getLast());
                }
                case SettingsVerifier.Finding.Missing<Roster>(var why)
                when isUnopened(ledger.getValue()) ->
                    writer.write(
                            ledger.getKey(),
                            SettingsStatus::new,
                            Word.notInForce(
                                    UnreadyReason.NotSigned, Optional.empty(), "its ledger is not opened: " + why));
                case SettingsVerifier.Finding.Missing<Roster> missing -> {}
            }
            // A new repository's ledger does not know the roster yet; that takes nothing from it.
            roster = roster.filter(SettingsVerifier.Finding.InForce.class::isInstance)
                    .or(() -> Optional.of(here));
        }
        objects.reportUnused(stacks, grounds);
        roster.map(it -> outdated.<SettingsVerifier.Finding<Roster>>map(SettingsVerifier.Finding.Missing::new)
                        .orElse(it))
                .ifPresent(it -> rosters.forEach(object -> write(object, it, floor)));
    }

    private List<ChangeConditions.Said> installation() {
        return Stream.concat(
                        Stream.of(StorageReadable.of(ports.admissionHealth())),
                        HardeningCondition.of(ports.admissionHealth()).stream())
                .toList();
    }

    private Map<ChangeRepository, History> histories() {
        List<ChangeRepository> repositories = lister.list(ChangeRepository.class);
        ledgers.keySet()
                .retainAll(repositories.stream().map(SettingsReporter::uid).toList());
        reads.run(repositories, this::read);
        Map<ChangeRepository, History> histories = new LinkedHashMap<>();
        repositories.forEach(repository -> Optional.ofNullable(ledgers.get(uid(repository)))
                .ifPresent(history -> histories.put(repository, history)));
        return histories;
    }

    private void read(ChangeRepository repository) {
        // A restarted operator knows only from the stacks that entries are missing.
        String name = repository.getMetadata().getName();
        Map<String, Sha256> seen = LedgerHeads.seenBy(LedgerHeads.states(lister, name));
        try {
            Optional<Refs> polled = Optional.of(ports.repositories().apply(repository))
                    .filter(Repository::isPolled)
                    .map(Repository::lastFetched);
            ledgers.put(uid(repository), LedgerHeads.read(ports.ledgers().apply(repository), seen, polled));
        } catch (Unavailable | Stalled e) {
            ledgers.remove(uid(repository));
            LOG.warn(
                    "settings repository={} unavailable={}",
                    repository.getMetadata().getName(),
                    e.getMessage());
            if (e instanceof Stalled) {
                Optional<Long> version =
                        Optional.ofNullable(repository.getStatus()).map(status -> status.inForce);
                writer.write(
                        repository,
                        SettingsStatus::new,
                        Word.notInForce(
                                e instanceof LedgerStopped ? UnreadyReason.LedgerStopped : UnreadyReason.Unreadable,
                                version,
                                e instanceof LedgerStopped stopped
                                        ? StoppedRepository.message(stopped.fault(), LedgerHeads.newest(lister, name))
                                        : "cannot be read: " + e.getMessage()));
            }
        }
    }

    private static String uid(ChangeRepository repository) {
        return repository.getMetadata().getUid();
    }

    /** What was in force once does not become unknown because a ledger cannot be read now, so the status counts too. */
    private static RosterFloor floor(ApproverRoster roster, Collection<History> histories) {
        RosterFloor floor = RosterFloor.NONE.and(RosterElsewhere.seen(roster));
        for (History history : histories) {
            floor = floor.and(RosterElsewhere.rosters(roster.getMetadata().getName(), history));
        }
        return floor;
    }

    /** An empty ledger would take the first roster again, or any with its forebears: what others know counts for it. */
    private SettingsVerifier.Finding<Roster> finding(History history, Optional<String> outdated) {
        return outdated.filter(why -> isUnopened(history))
                .<SettingsVerifier.Finding<Roster>>map(SettingsVerifier.Finding.Missing::new)
                .orElseGet(() -> ports.settingsVerifier().roster(history::settings));
    }

    private boolean isUnopened(History history) {
        return ports.settings().rosters().stream()
                .noneMatch(roster -> history.settings(
                                SignaturePolicy.ROSTER, roster.getMetadata().getName())
                        .isPresent());
    }

    private void write(ApproverRoster object, SettingsVerifier.Finding<Roster> finding, RosterFloor floor) {
        switch (finding) {
            case SettingsVerifier.Finding.Missing<Roster>(var why) ->
                writer.write(
                        object,
                        SettingsStatus::new,
                        Word.notInForce(
                                UnreadyReason.NotSigned,
                                Optional.of(floor.version()).filter(version -> version > 0),
                                why));
            case SettingsVerifier.Finding.InForce<Roster>(var roster) ->
                writer.write(
                        object,
                        SettingsStatus::new,
                        new Word(
                                Optional.empty(),
                                Optional.of(roster.version()),
                                remarks(roster),
                                humansUnproven(roster)));
        }
    }

    /** Whether votes can show that a human was there at all; see docs/security/security-model.md. */
    private static List<ChangeConditions.Said> humansUnproven(Roster roster) {
        return List.of(
                roster.humansUnproven()
                        ? new ChangeConditions.Said(HUMANS_UNPROVEN, "True", "NoKeyOnADevice", Roster.HUMANS_UNPROVEN)
                        : new ChangeConditions.Said(HUMANS_UNPROVEN, "False", "KeysOnDevices", ""));
    }

    private static String remarks(Roster roster) {
        return roster.remarks().isEmpty() ? "in force" : "in force; " + String.join("; ", roster.remarks());
    }
}

package dev.holdpoint.attestor.housekeeping;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.UndeliveredSettings;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Notice;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Events;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.proposal.ProtectionLoss;
import dev.holdpoint.settings.proposal.SettingsEdit;
import dev.holdpoint.settings.proposal.SettingsFiles;
import dev.holdpoint.settings.proposal.SettingsProposal;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies signed settings from the base branch into the cluster. It writes only versions that will be in force, so an unsigned or
 * invalid merge stalls nothing. Each call starts from the ledger, and so completes an interrupted one.
 */
final class SettingsDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsDelivery.class);
    private static final Duration RECHECK = Duration.ofMinutes(1);
    private static final int MAX_REPORTED = 200;
    private static final int MAX_MESSAGE = 990;

    private final KubernetesClient client;
    private final Ports ports;

    /** By repository, the last call that had nothing to write. */
    private final Map<String, Idle> idle = new ConcurrentHashMap<>();

    private record Idle(String inputs, Instant until) {}

    SettingsDelivery(KubernetesClient client, Ports ports) {
        this.client = client;
        this.ports = ports;
    }

    /**
     * Returns whether it wrote settings, which must then be recorded.
     *
     * @param history has every version that is in force in the cluster
     */
    boolean deliver(ChangeRepository listed, Optional<Refs> polled, History history) {
        String name = listed.getMetadata().getName();
        Repository git = ports.repositories().apply(listed);
        String base = RefNames.HEADS + listed.getSpec().baseBranch;
        Optional<String> head = polled.orElseGet(git::fetch).at(base);
        String inputs = head + " "
                + history.proven().stream()
                        .filter(it -> it.fact() instanceof SettingsRecorded)
                        .mapToLong(it -> it.entry().number())
                        .max();
        Instant now = ports.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        Idle last = idle.get(name);
        if (head.isEmpty() || (last != null && last.inputs().equals(inputs) && now.isBefore(last.until()))) {
            return false;
        }
        SettingsSet inForce = SettingsSet.of(history);
        ChangeRepository repository =
                client.resources(ChangeRepository.class).withName(name).get();
        // The last poll may be from before an outage, and lack a revert.
        if (!git.fetch().at(base).equals(head)
                || repository == null
                || !inForce.has(repository)
                || !inForce.has(listed)) {
            return false;
        }
        String folder = repository.getSpec().settingsPath;
        SettingsProposal signed = SettingsProposal.merged(
                        inForce, SettingsFiles.read(folder, git.tree(head.get(), folder)))
                .without(SettingsEdit::missing);
        Map<String, Instant> waits = waits(signed, repository, history, now);
        SettingsProposal due = signed.without(edit -> Optional.ofNullable(waits.get(fingerprint(edit)))
                        .filter(now::isBefore)
                        .map(SettingsDelivery::waiting))
                .without(edit -> obstacle(edit, inForce));
        report(repository, signed, due, waits);
        for (SettingsEdit edit : due.edits()) {
            write(edit, false);
            LOG.info("repository={} delivered={}", name, edit.document().id());
            if (edit.after() instanceof ApproverRoster) {
                // The others must be signed under the new roster.
                break;
            }
        }
        if (due.edits().isEmpty()) {
            idle.put(name, new Idle(inputs, due.problems().isEmpty() ? Instant.MAX : now.plus(RECHECK)));
        }
        return !due.edits().isEmpty();
    }

    /** A wait starts when the attestor first sees the signed version merged, because a commit can have any date. Policy S1 lets nobody else write its end. */
    private static Map<String, Instant> waits(
            SettingsProposal signed, ChangeRepository repository, History history, Instant now) {
        return signed.edits().stream()
                .filter(signed::waits)
                .map(SettingsDelivery::fingerprint)
                .collect(Collectors.toMap(
                        it -> it,
                        it -> reported(repository).stream()
                                .filter(old -> it.equals(old.fingerprint))
                                .findFirst()
                                .map(old -> Instant.parse(old.until))
                                // Its revert may have been lost with the ledger's entries.
                                .filter(end -> !end.minus(ProtectionLoss.WAIT).isBefore(history.continuedAt()))
                                .orElse(now.plus(ProtectionLoss.WAIT))));
    }

    private static String waiting(Instant until) {
        return "it weakens the protection of production data, and comes into force at " + until
                + " unless it is reverted";
    }

    private static String fingerprint(SettingsEdit edit) {
        return edit.document().fingerprint().hex();
    }

    private static List<UndeliveredSettings> reported(ChangeRepository repository) {
        return Optional.ofNullable(repository.getStatus())
                .map(it -> it.undelivered)
                .orElse(List.of());
    }

    private Optional<String> obstacle(SettingsEdit edit, SettingsSet inForce) {
        Optional<HasMetadata> stored = stored(edit.after());
        if (!stored.map(it -> inForce.has(it) || SettingsSet.same(it, edit.after()))
                .orElse(edit.before().isEmpty())) {
            return Optional.of(
                    "the cluster's object of this name was deleted, or is not the one in this repository's ledger; use another name, or `holdpoint install`");
        }
        List<HasMetadata> needed =
                new ArrayList<>(edit.after() instanceof ApproverRoster ? List.of() : List.of(inForce.people()));
        if (edit.after() instanceof InfrastructureStack stack) {
            stack.getSpec()
                    .policies
                    .forEach(name -> inForce.find(ChangePolicy.class, name).ifPresent(needed::add));
        }
        return needed.stream()
                .filter(it -> stored(it).filter(inForce::has).isEmpty())
                .findFirst()
                .map(it -> SettingsSet.key(it) + " is not in force in the cluster")
                .or(() -> edit.after() instanceof ChangePolicy policy
                        ? ports.rounds().problem(policy.getSpec())
                        : Optional.empty())
                .or(() -> refusal(edit));
    }

    private Optional<String> refusal(SettingsEdit edit) {
        try {
            write(edit, true);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (!Set.of(400, 403, 413, 422).contains(e.getCode())) {
                throw e;
            }
            return Optional.of("the API server refuses it: "
                    + (e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage()));
        }
    }

    private Optional<HasMetadata> stored(HasMetadata like) {
        return Optional.ofNullable(client.resource(like).get());
    }

    private void write(SettingsEdit edit, boolean dryRun) {
        HasMetadata object = client.getKubernetesSerialization().clone(edit.after());
        Optional<HasMetadata> stored = stored(object);
        if (stored.isEmpty()) {
            client.resource(object).dryRun(dryRun).create();
        } else {
            object.setMetadata(stored.get().getMetadata());
            client.resource(object).dryRun(dryRun).update();
        }
    }

    private void report(
            ChangeRepository repository, SettingsProposal signed, SettingsProposal due, Map<String, Instant> waits) {
        Map<String, SettingsEdit> delayed = new HashMap<>();
        signed.edits().stream()
                .filter(edit -> waits.containsKey(fingerprint(edit)))
                .forEach(edit -> delayed.put(
                        SettingsSet.key(edit.after()) + ": " + waiting(waits.get(fingerprint(edit))), edit));
        List<UndeliveredSettings> all = Stream.concat(delayed.keySet().stream().sorted(), due.problems().stream())
                .distinct()
                .limit(MAX_REPORTED)
                .map(message -> {
                    UndeliveredSettings item = new UndeliveredSettings();
                    item.message = Excerpt.marked(Sentences.visible(message), MAX_MESSAGE);
                    if (delayed.containsKey(message)) {
                        item.fingerprint = fingerprint(delayed.get(message));
                        item.until = waits.get(item.fingerprint).toString();
                    }
                    return item;
                })
                .toList();
        List<UndeliveredSettings> before = reported(repository);
        var json = client.getKubernetesSerialization();
        if (json.asJson(all).equals(json.asJson(before))) {
            return;
        }
        repository.setStatus(Objects.requireNonNullElseGet(repository.getStatus(), SettingsStatus::new));
        repository.getStatus().undelivered = all.isEmpty() ? null : all;
        client.resource(repository).updateStatus();
        all.stream()
                .filter(it -> before.stream().noneMatch(old -> it.message.equals(old.message)))
                .findFirst()
                .ifPresent(it -> new Events(client, ports.clock())
                        .write(repository, new Notice(true, "SettingsNotInForce", it.message)));
    }
}

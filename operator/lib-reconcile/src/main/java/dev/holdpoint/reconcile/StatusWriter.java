package dev.holdpoint.reconcile;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitCause;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.ports.change.ChangeStep;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.WaitStatuses;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A role's only writer of a change's status. It updates exactly the resource version that was observed, so the API
 * server rejects a decision based on stale data, and the decision is made again.
 */
public final class StatusWriter {
    private static final Logger LOG = LoggerFactory.getLogger(StatusWriter.class);
    private static final int MAX_MESSAGE = 2000;

    private final KubernetesSerialization json;
    private final Clock clock;
    private final BiConsumer<InfrastructureChange, ChangeStatus> announce;
    private final Alarms alarms;
    private final Changes changes;

    /** @param announce is told what was before and what was written */
    public StatusWriter(KubernetesClient client, Clock clock, BiConsumer<InfrastructureChange, ChangeStatus> announce) {
        this(client, clock, announce, new Changes(client));
    }

    /** @param changes keeps what is written */
    public StatusWriter(
            KubernetesClient client,
            Clock clock,
            BiConsumer<InfrastructureChange, ChangeStatus> announce,
            Changes changes) {
        this.changes = changes;

        this.json = client.getKubernetesSerialization();
        this.clock = clock;
        this.announce = announce;
        this.alarms = new Alarms(client, clock);
    }

    /** Wakes somebody, whatever the status says. */
    public void alarm(InfrastructureChange about, String what) {
        alarms.raise(about, what);
    }

    /** Whether the status is what the edit makes of it already, as after a write whose answer was lost. */
    public boolean stands(InfrastructureChange seen, Consumer<ChangeStatus> edit) {
        InfrastructureChange copy = json.clone(seen);
        apply(edit, copy.getStatus());
        return json.asJson(copy.getStatus()).equals(json.asJson(seen.getStatus()));
    }

    /** What an engine says about its end may be long; a status that does not fit is refused as a whole, for ever. */
    private static void apply(Consumer<ChangeStatus> edit, ChangeStatus status) {
        edit.accept(status);
        if (status.outcome != null && status.outcome.message != null) {
            status.outcome.message = Excerpt.marked(status.outcome.message, MAX_MESSAGE);
        }
    }

    /** Writes fields that change neither phase, message nor next actor, and announces nothing. */
    public void amend(InfrastructureChange seen, Consumer<ChangeStatus> edit) {
        InfrastructureChange copy = json.clone(seen);
        edit.accept(copy.getStatus());
        changes.updateStatus(copy);
        Telemetry.get().statusWritten(seen, copy.getStatus(), clock.instant());
    }

    /** Reports a reconcile that failed. */
    public void trouble(InfrastructureChange seen, String why, boolean administrator) {
        report(
                seen,
                administrator
                        ? new Hold(why, Actor.PLATFORM, WaitReason.ADMINISTRATOR)
                        : new Hold(why, Actor.HOLDPOINT, WaitReason.OUTAGE),
                status -> {});
    }

    public boolean report(InfrastructureChange seen, Actor actor, String message, Consumer<ChangeStatus> edit) {
        return report(seen, new Hold(message, actor, WaitReason.of(actor)), edit);
    }

    /** Writes the status if the edit changes it. Returns true when something was written. */
    public boolean report(InfrastructureChange seen, Hold hold, Consumer<ChangeStatus> edit) {
        Optional<InfrastructureChange> edited = edited(seen, hold, edit, changes);
        edited.ifPresent(copy -> write(seen, copy));
        return edited.isPresent();
    }

    /** An update that changes only the words and the timings of Holdpoint's own progress. Cached facts can lead to no other write. */
    public final class Rewording {
        private final InfrastructureChange seen;
        private final InfrastructureChange copy;

        private Rewording(InfrastructureChange seen, InfrastructureChange copy) {
            this.seen = seen;
            this.copy = copy;
        }

        void write() {
            StatusWriter.this.write(seen, copy);
        }
    }

    /** The counterpart of {@link #report} for cached facts. It asks for a fresh read if the edit is more than a {@link Rewording}. */
    public Look waits(InfrastructureChange seen, Hold hold, Consumer<ChangeStatus> edit, Duration delay) {
        Optional<InfrastructureChange> edited = edited(seen, hold, edit, changes.cached());
        return edited.filter(copy -> !Actor.HOLDPOINT.word().equals(copy.getStatus().nextActor)
                                || !withoutWords(copy).equals(withoutWords(seen)))
                        .isPresent()
                ? Look.AFRESH
                : new Look.Waits(delay, edited.map(copy -> new Rewording(seen, copy)));
    }

    private String withoutWords(InfrastructureChange change) {
        ChangeStatus status = json.clone(change.getStatus());
        status.message = null;
        status.waiting = null;
        status.timings = null;
        Stream.ofNullable(status.conditions).flatMap(List::stream).forEach(it -> it.setMessage(null));
        return json.asJson(status);
    }

    /** Empty if the status stays as it is. */
    private Optional<InfrastructureChange> edited(
            InfrastructureChange seen, Hold hold, Consumer<ChangeStatus> edit, ChangeLookup others) {
        String message = hold.because();
        InfrastructureChange copy = json.clone(seen);
        ChangeStatus status = copy.getStatus() == null ? new ChangeStatus() : copy.getStatus();
        copy.setStatus(status);
        // These belong to their message.
        status.branchWait = null;
        status.obstacle = null;
        apply(edit, status);
        ChangeStep.afterTransition(
                Objects.requireNonNullElseGet(seen.getStatus(), ChangeStatus::new), status, clock.instant());
        // A rejection that outlasts a revision waits for its author to look again.
        Actor actor = hold.cause().reason() == WaitReason.REJECTION
                        && ChangeProgress.of(status).awaitsRejecters()
                ? Actor.APPROVERS
                : hold.next();
        Optional<PullRequestStatus> troubled =
                Optional.ofNullable(status.pullRequest).filter(pull -> pull.problem != null);
        boolean administrator = troubled.filter(pull -> Actor.PLATFORM.word().equals(pull.nextActor))
                .isPresent();
        Actor next = administrator && actor != Actor.REQUESTER ? Actor.PLATFORM : actor;
        String problem = troubled.filter(pull -> !message.contains(pull.problem))
                .map(pull -> "; pull request: " + pull.problem)
                .orElse("");
        status.message = Excerpt.marked(message + problem, MAX_MESSAGE);
        status.nextActor = next.word();
        status.waiting = WaitStatuses.write(
                        linked(hold.cause(), ChangeProgress.of(seen).cause(), others))
                .orElse(null);
        status.observedGeneration = seen.getMetadata().getGeneration();
        status.stack = seen.getSpec().stacks.getFirst();
        if (status.phase != null) {
            ChangeConditions.set(status, next, seen.getMetadata().getGeneration(), clock.instant());
        }
        return Optional.of(copy).filter(any -> !json.asJson(status).equals(json.asJson(seen.getStatus())));
    }

    private void write(InfrastructureChange seen, InfrastructureChange copy) {
        ChangeStatus status = copy.getStatus();
        changes.updateStatus(copy);
        Telemetry.get().statusWritten(seen, status, clock.instant());
        announce.accept(seen, status);
        LOG.info(
                "change={}/{} round={} phase={} next={} message={}",
                seen.getMetadata().getNamespace(),
                seen.getMetadata().getName(),
                status.round,
                status.phase,
                status.nextActor,
                // An agent's reason to withdraw stands in it: a new line would begin another entry.
                status.message.replaceAll("\\p{Cntrl}+", " "));
    }

    /** Adds the pull request of the change that goes first. */
    private static WaitCause linked(WaitCause cause, WaitCause before, ChangeLookup others) {
        return cause.at(cause.url()
                .or(() -> cause.blocker()
                        .flatMap(id -> before.url()
                                .filter(any -> before.blocker().equals(cause.blocker()))
                                .or(() -> pullRequestOf(id, others)))));
    }

    private static Optional<String> pullRequestOf(String change, ChangeLookup others) {
        return ChangeId.parse(change)
                .flatMap(id -> others.find(id.namespace(), id.name()))
                .map(InfrastructureChange::getStatus)
                .map(status -> status.pullRequest)
                .map(pull -> pull.url);
    }
}

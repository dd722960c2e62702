package dev.holdpoint.e2e.path;

import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import java.util.Optional;

/** The steps of the path, one after the other: at each of them somebody may be killed. */
enum Moment {
    PENDING(Phase.Pending),
    OPEN(Phase.Open),
    PLANNING(Phase.Planning),
    PLAN_POD(RunKind.PLAN, RunEndpoint.OPERATOR),
    RENDER_POD(RunKind.RENDER, RunEndpoint.OPERATOR),
    AWAITING_APPROVAL(Phase.AwaitingApproval),
    ATTESTOR_RENDER_POD(RunKind.RENDER, RunEndpoint.ATTESTOR),
    ONE_VOTE(Phase.AwaitingApproval),
    ALL_VOTES(Phase.AwaitingApproval),
    APPROVED(Phase.Approved),
    APPLY_POD(RunKind.APPLY, RunEndpoint.OPERATOR),
    APPLYING(Phase.Applying, RunKind.APPLY),
    ENGINE_AT_WORK(RunKind.APPLY, RunEndpoint.OPERATOR),
    APPLIED(Phase.Applied, RunKind.APPLY),
    MERGED("applied and merged; waiting for the attestor to record it"),
    RECORDED("deleting its branch and tags");

    private final Optional<Phase> phase;
    private final Optional<String> word;
    private final Optional<RunKind> kind;
    private final String asker;

    Moment(Phase phase) {
        this.phase = Optional.of(phase);
        this.word = Optional.empty();
        this.kind = Optional.empty();
        this.asker = "";
    }

    /** One that a pod writes into the status itself; it may have ended when that is read. */
    Moment(Phase phase, RunKind kind) {
        this.phase = Optional.of(phase);
        this.word = Optional.empty();
        this.kind = Optional.of(kind);
        this.asker = RunEndpoint.OPERATOR;
    }

    /** A step after the apply, by what the status says then. */
    Moment(String word) {
        this.phase = Optional.of(Phase.Applied);
        this.word = Optional.of(word);
        this.kind = Optional.empty();
        this.asker = "";
    }

    Moment(RunKind kind, String asker) {
        this.phase = Optional.empty();
        this.word = Optional.empty();
        this.kind = Optional.of(kind);
        this.asker = asker;
    }

    boolean hasPod() {
        return kind.isPresent();
    }

    /** Whether people have decided. */
    boolean isOfAnOrder() {
        return compareTo(ALL_VOTES) >= 0;
    }

    boolean isApply() {
        return this == APPLY_POD || this == APPLYING || this == ENGINE_AT_WORK;
    }

    /** Leads a new change there; a moment that passes quickly may be over when this returns. */
    Optional<RunPod> lead(TestInstallation place, String change) {
        for (Moment before : values()) {
            if (before.compareTo(this) <= 0) {
                before.vote(place, change);
            }
        }
        return arrive(place, change);
    }

    /** What people do for this step, if it is one of theirs. */
    void vote(TestInstallation place, String change) {
        if (this == ONE_VOTE) {
            place.await(change, Phase.AwaitingApproval);
            place.voter("ada").vote(change, place.status(change).round, "approve");
        }
        if (this == ALL_VOTES) {
            place.voter("ben").vote(change, place.status(change).round, "approve");
        }
    }

    /** Waits until the change is there, or beyond; people have voted. */
    Optional<RunPod> arrive(TestInstallation place, String change) {
        phase.ifPresent(p -> place.reaches(change, p));
        word.ifPresent(said -> place.says(change, said));
        if (phase.isPresent()) {
            return kind.flatMap(k -> RunPod.find(place, change, k, asker));
        }
        Optional<RunPod> pod = kind.map(k -> RunPod.await(place, change, k, asker));
        if (this == ENGINE_AT_WORK) {
            pod.orElseThrow().holdTheEngineInTheMiddle();
        }
        return pod;
    }
}

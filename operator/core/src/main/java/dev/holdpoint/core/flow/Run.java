package dev.holdpoint.core.flow;

import java.time.Instant;
import java.util.List;

/** What is known about one run (plan or render) of the current round. */
public sealed interface Run {
    /** No Job of this name exists and nothing was delivered. */
    record NotStarted(int nextAttempt) implements Run {}

    /**
     * Its Job exists, and its pod has no node yet: others have the room.
     *
     * @param since when its Job was made
     * @param why what it waits for, in the cluster's words; empty while nobody looked for a node
     * @param denied whether the API server refuses its pod
     */
    record Queued(int attempt, Instant since, String why, boolean denied) implements Run {
        public Queued(int attempt, Instant since, String why) {
            this(attempt, since, why, false);
        }

        /** @param starting the message until the cluster has looked for a node: most runs find one in a moment */
        <S> FlowDecision<S> waiting(S wait, WaitReason pod, String run, String starting) {
            if (denied) {
                return new FlowDecision<>(wait, "the pod of " + run + " is denied: " + why, Actor.PLATFORM)
                        .with(RunObstacle.POD_DENIED)
                        .on(pod);
            }
            return why.isEmpty()
                    ? new FlowDecision<>(wait, starting, Actor.HOLDPOINT)
                    : new FlowDecision<>(wait, run + " waits for a node: " + why, Actor.HOLDPOINT)
                            .with(RunObstacle.POD_PENDING)
                            .on(pod);
        }
    }

    /** Its pod has a node and may still deliver. */
    record Running(int attempt) implements Run {}

    /** Its product is stored. */
    record Delivered() implements Run {}

    /** The configuration is wrong: the engine said so, and trying again changes nothing. */
    record Rejected(List<Objection> diagnostics) implements Run {}

    /**
     * Its Job ended without a product, or its product is gone.
     *
     * @param attempt the newest one; the next has the next number
     * @param failures how many attempts failed by themselves. One whose product we lost (the role that started it was
     *     restarted, or kept it no longer) is none of them, and is simply made again
     * @param said what the engine said of the newest one where it need not be the configuration's fault, as when a cloud did
     *     not answer; empty when it said nothing
     */
    record Vanished(int attempt, int failures, String why, List<Objection> said) implements Run {
        /** One of which the engine said nothing. */
        public Vanished(int attempt, int failures, String why) {
            this(attempt, failures, why, List.of());
        }
    }

    /**
     * It timed out, or its attempts failed so often, one right after the other, that the next one is left for later.
     *
     * @param failures how many
     * @param until when it is tried again; settings that are other ones end the rest at once
     */
    record Resting(int failures, Instant until, String why) implements Run {
        /** For whoever can mend what makes it fail. */
        public String words() {
            return (failures == 1 ? "failed: " : "delivered nothing " + failures + " times: ") + why
                    + "; it is tried again at " + until + ", or as soon as the stack's settings change";
        }
    }

    /**
     * It cannot work with the settings that are in force, or in this cluster: trying again changes nothing until these are
     * other ones.
     */
    record Stalled(String why) implements Run {}
}

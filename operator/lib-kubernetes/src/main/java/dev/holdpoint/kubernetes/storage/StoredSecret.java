package dev.holdpoint.kubernetes.storage;

import java.time.Instant;
import java.util.Optional;

/**
 * The metadata of one Secret in state storage, without its contents.
 *
 * @param version see {@code PlanObservation.version}
 * @param bytes its size in etcd
 * @param changeUid the change whose plan or log it is a part of
 * @param stack the stack whose state it is a part of
 * @param expiredAtFence the attestor's mark on a part of an expired state version
 */
public record StoredSecret(
        Kind kind,
        String name,
        String uid,
        String version,
        Instant made,
        long bytes,
        Optional<String> changeUid,
        Optional<String> stack,
        Optional<String> expiredAtFence) {

    /** A Secret without a mark. */
    public StoredSecret(
            Kind kind,
            String name,
            String uid,
            String version,
            Instant made,
            long bytes,
            Optional<String> changeUid,
            Optional<String> stack) {
        this(kind, name, uid, version, made, bytes, changeUid, stack, Optional.empty());
    }
    /** What it is a part of: the type of the Secret, which never changes. */
    public enum Kind {
        STATE("state"),
        CANDIDATE("candidate"),
        PLAN("plan"),
        LOG("log");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }

        /** As the Secret has it. */
        public String type() {
            return "holdpoint.dev/" + word;
        }
    }
}

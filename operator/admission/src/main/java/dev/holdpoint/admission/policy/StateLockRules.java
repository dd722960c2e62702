package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import dev.holdpoint.api.RecoveredStack;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Admission policies L2 and L3: who may take, use and release a stack's lock. The CRD's validation rules (L1) define
 * the lock's valid transitions.
 */
final class StateLockRules {
    private static final List<Resources> STATUS =
            List.of(new Resources(Cel.GROUP, List.of("stackstates/status"), List.of("CREATE", "UPDATE")));

    /** Whoever confirms a forced unlock writes fence and user name here; rule L3. */
    private static final String UNLOCK = "holdpoint.dev/unlock-confirmed-by";

    private StateLockRules() {}

    /**
     * A recovery locks a StackState that has no state, stores one, and releases the lock. It can store only the state in
     * {@code status.recovery}, which the attestor copies from the signed takeover in the ledger.
     */
    private static String recovers(PolicyValues values) {
        String signed = Stream.of("lineage", "serial", "digest")
                .map(field -> "object.status.current." + field + " == oldObject.status.recovery." + field)
                .collect(Collectors.joining(" && "));
        String stores = "!oldObject.?status.?current.hasValue() && object.?status.?current.hasValue() && " + signed
                + " && object.status.current.secrets.all(s, s.startsWith('" + RecoveredStack.SECRET_PREFIX + "'))";
        String locksOrReleases = same("lineage", "current", "established")
                + " && !(oldObject.?status.?current.hasValue() && object.?status.?lock.hasValue())";
        return Cel.installer(values) + " && variables.holder == '" + RecoveredStack.LOCK_HOLDER
                + "' && oldObject.?status.?recovery.hasValue() && " + same("unmerged") + " && ((" + stores + ") || ("
                + locksOrReleases + "))";
    }

    /** L2: the holder writes; the attestor tidies up behind runs that are gone; the installer recovers; nobody else. */
    static AdmissionPolicy holder(PolicyValues values) {
        return AdmissionPolicy.always(
                "l2",
                "anyone else, and another stack's run, writing lock or state",
                STATUS,
                List.of(
                        Cel.POD,
                        Cel.attestor(),
                        new Named(
                                "holder",
                                "has(oldObject.status) && has(oldObject.status.lock) ? oldObject.status.lock.holder"
                                        + " : object.?status.?lock.?holder.orValue('')"),
                        new Named(
                                "apply",
                                "variables.pod != '' && variables.holder == variables.pod"
                                        + " && request.userInfo.username == '" + Cel.APPLY_ACCOUNTS
                                        + "' + oldObject.spec.applyAccount"),
                        new Named(
                                "tidies",
                                "variables.attestor && "
                                        + same("fence", "lastOrder", "lineage", "current", "established")
                                        + " && (!object.?status.?lock.hasValue() || " + same("lock") + ")"
                                        + " && (!object.?status.?unmerged.hasValue() || " + same("unmerged") + ")"),
                        new Named("recovers", recovers(values)),
                        new Named("said", confirmed("oldObject")),
                        new Named(
                                "unlocks",
                                Cel.BREAK_GLASS + " && variables.said.startsWith(" + Cel.FENCE
                                        + ") && variables.said != "
                                        + Cel.FENCE
                                        + " + request.userInfo.username && !object.?status.?lock.hasValue() && "
                                        + same(
                                                "fence",
                                                "lastOrder",
                                                "lineage",
                                                "current",
                                                "established",
                                                "unmerged",
                                                "ledger"))),
                List.of(
                        new Validation(
                                "variables.apply || variables.tidies || variables.unlocks || variables.recovers",
                                "holdpoint/L2: Only the apply pod that holds the lock may update a stack's lock"
                                        + " and state. Freeing a lock by force requires two people of the group"
                                        + " holdpoint-breakglass: see `holdpoint state unlock --help`. By hand, one"
                                        + " annotates this object with " + UNLOCK
                                        + "=<fence>:<their own user name>, and the other clears status.lock."),
                        new Validation(
                                "variables.attestor || " + same("ledger"),
                                "holdpoint/L2: Only the attestor may update status.ledger, which follows the"
                                        + " branch holdpoint-ledger. Leave that field unchanged."),
                        new Validation(
                                "variables.attestor || " + same("recovery"),
                                "holdpoint/L2: Only the attestor may set status.recovery, from a signed"
                                        + " takeover. To recover a stack, see docs/operate/disaster-recovery.md.")));
    }

    /** L3: what one person confirms is one holding of the lock, by its fence; another one frees it under L2. */
    static AdmissionPolicy unlock() {
        return AdmissionPolicy.always(
                "l3",
                "confirming a forced unlock in somebody else's name, or for whoever holds the lock next",
                List.of(new Resources(Cel.GROUP, List.of("stackstates"), List.of("CREATE", "UPDATE"))),
                List.of(new Named("said", confirmed("object"))),
                List.of(new Validation(
                        "variables.said == '' || (oldObject != null && variables.said == " + confirmed("oldObject")
                                + ") || (oldObject != null && " + Cel.BREAK_GLASS
                                + " && oldObject.?status.?lock.hasValue()"
                                + " && variables.said == " + Cel.FENCE + " + request.userInfo.username)",
                        "holdpoint/L3: Only a member of the group holdpoint-breakglass may set " + UNLOCK
                                + ", and only while the stack is locked. Set it to <status.fence>:<your own user"
                                + " name>.")));
    }

    private static String confirmed(String object) {
        return object + ".metadata.?annotations['" + UNLOCK + "'].orValue('')";
    }

    private static String same(String... fields) {
        return Stream.of(fields)
                .map(field -> "object.?status.?" + field + " == oldObject.?status.?" + field)
                .collect(Collectors.joining(" && "));
    }
}

package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import dev.holdpoint.api.RecoveredStack;
import java.util.List;

/** Admission policies D: no single person can delete an object that protects something. */
final class DeletionRules {
    /** All kinds but InfrastructureChange. */
    static final List<String> PROTECTIVE = List.of(
            "infrastructurestacks",
            "changerepositories",
            "changepolicies",
            "approverrosters",
            "deletionguards",
            "stackstates",
            "infrastructureplans",
            "breakglasses");

    private static final String EXCEPTION = "holdpoint.dev/confirmed-by";

    /** Whoever confirmed a deletion said nothing about what was applied since, nor about what the object says since. */
    private static final Named MARK = new Named(
            "mark",
            "request.resource.resource == 'stackstates' ? " + Cel.FENCE
                    + " : string(oldObject.metadata.?generation.orValue(0)) + ':'");

    private DeletionRules() {}

    private static List<Resources> protective(String operation) {
        return List.of(new Resources(Cel.GROUP, PROTECTIVE, List.of(operation)));
    }

    /** D1: one object, named. */
    static AdmissionPolicy byName() {
        return AdmissionPolicy.always(
                "d1",
                "deletecollection: everything of a kind in one request",
                protective("DELETE"),
                List.of(),
                List.of(new Validation(
                        "has(request.name) && request.name != ''",
                        "holdpoint/D1: Protected objects cannot be deleted as a collection. Delete each"
                                + " one by name.")));
    }

    /** D2: two people, and both of the group. */
    static AdmissionPolicy twoPeople() {
        return AdmissionPolicy.always(
                "d2",
                "one person, the garbage collector or an operator's bug deleting what protects",
                protective("DELETE"),
                List.of(
                        MARK,
                        new Named("confirmed", Cel.confirmation("oldObject")),
                        new Named(
                                "plan",
                                "request.resource.resource == 'infrastructureplans' && " + Cel.account("retention"))),
                List.of(new Validation(
                        // Of what is going already, a second request deletes no more.
                        "variables.plan || oldObject.metadata.?deletionTimestamp.hasValue() || (" + Cel.BREAK_GLASS
                                + " && variables.confirmed != ''"
                                + " && variables.confirmed.startsWith(variables.mark)"
                                + " && variables.confirmed != variables.mark + request.userInfo.username)",
                        "holdpoint/D2: Deleting this object requires two people of the group"
                                + " holdpoint-breakglass. One annotates it with " + Cel.CONFIRMATION
                                + "=<metadata.generation>:<their own user name>, and the other deletes it. For a"
                                + " StackState, use status.fence as the number. After an edit or an apply,"
                                + " annotate it again.")));
    }

    /** D3: a confirmation speaks for its writer only. */
    static AdmissionPolicy ownConfirmation() {
        return AdmissionPolicy.always(
                "d3",
                "confirming a deletion in somebody else's name",
                protective("UPDATE"),
                List.of(
                        MARK,
                        new Named("before", Cel.confirmation("oldObject")),
                        new Named("after", Cel.confirmation("object"))),
                List.of(new Validation(
                        "variables.after == variables.before || variables.after == ''"
                                + " || (variables.after == variables.mark + request.userInfo.username && "
                                + Cel.BREAK_GLASS
                                + " && !oldObject.?status.?lock.hasValue())",
                        "holdpoint/D3: Only a member of the group holdpoint-breakglass may set " + Cel.CONFIRMATION
                                + ", and only in their own name. Set it to <metadata.generation>:<your own user"
                                + " name>. For a StackState, use status.fence as the number, and wait until it is"
                                + " unlocked.")));
    }

    /** B1: an exception is two people's: who confirms it says so in their own name, and did not make it. */
    static AdmissionPolicy secondPerson() {
        return AdmissionPolicy.always(
                "b1",
                "an exception that one person makes alone",
                List.of(new Resources(Cel.GROUP, List.of("breakglasses"), List.of("CREATE", "UPDATE"))),
                List.of(
                        new Named("before", "oldObject == null ? '' : " + exception("oldObject")),
                        new Named("after", exception("object"))),
                List.of(new Validation(
                        "variables.after == variables.before || (request.operation == 'UPDATE' && " + Cel.BREAK_GLASS
                                + " && variables.after == request.userInfo.username"
                                + " && object.spec.requester != request.userInfo.username)",
                        "holdpoint/B1: Only a second member of the group holdpoint-breakglass may"
                                + " confirm a BreakGlass. Ask someone other than its requester to set " + EXCEPTION
                                + " to their own user name.")));
    }

    private static String exception(String object) {
        return object + ".metadata.?annotations['" + EXCEPTION + "'].orValue('')";
    }

    /** D4: an object with a dead owner is collected in half a second. */
    static AdmissionPolicy noOwners() {
        return AdmissionPolicy.always(
                "d4",
                "an ownerReference that makes the garbage collector delete what protects",
                protective("UPDATE"),
                List.of(),
                List.of(new Validation(
                        Cel.none("ownerReferences"),
                        "holdpoint/D4: A protected object cannot have ownerReferences, because garbage"
                                + " collection would delete it. Remove them.")));
    }

    /** D6: nothing is born half deleted. */
    static AdmissionPolicy cleanBirth() {
        return AdmissionPolicy.always(
                "d6",
                "planting an owner or a confirmation at creation",
                protective("CREATE"),
                List.of(),
                List.of(
                        new Validation(
                                Cel.none("ownerReferences"),
                                "holdpoint/D6: A protected object cannot have ownerReferences, because garbage"
                                        + " collection would delete it. Remove them."),
                        new Validation(
                                Cel.confirmation("object") + " == ''",
                                "holdpoint/D6: A new object cannot have the annotation " + Cel.CONFIRMATION
                                        + ", which confirms a deletion. Create the object without it.")));
    }

    /** D5: a finalizer of ours is the last word about an object. */
    static AdmissionPolicy ownFinalizers() {
        return AdmissionPolicy.always(
                "d5",
                "stripping a finalizer, so that an object vanishes before it was tidied up behind",
                protective("UPDATE"),
                List.of(
                        Cel.controller(),
                        new Named(
                                "kept",
                                "oldObject.metadata.?finalizers.orValue([]).filter(f, f.startsWith('holdpoint.dev/'))"
                                        + ".all(f, f in object.metadata.?finalizers.orValue([]))")),
                List.of(new Validation(
                        "variables.kept || variables.controller",
                        "holdpoint/D5: Only the operator may remove a holdpoint.dev/ finalizer. Wait"
                                + " until it has finished its cleanup.")));
    }

    /** D7: bytes of states and plans. */
    static AdmissionPolicy stateBytes(PolicyValues values) {
        return AdmissionPolicy.always(
                        "d7",
                        "losing or swapping the bytes of a state or a plan",
                        List.of(new Resources("", List.of("secrets"), List.of("CREATE", "UPDATE", "DELETE"))),
                        List.of(
                                Cel.POD,
                                Cel.controller(),
                                new Named(
                                        "apply",
                                        "request.userInfo.username.startsWith('" + Cel.APPLY_ACCOUNTS
                                                + "') && variables.pod != ''"),
                                // The account of a stack has its name (S1).
                                new Named(
                                        "stack",
                                        "request.userInfo.username.replace('" + Cel.APPLY_ACCOUNTS + "', '')")),
                        List.of(
                                new Validation(
                                        "request.operation != 'CREATE'"
                                                + " || (variables.controller && object.type == 'holdpoint.dev/plan')"
                                                + " || (variables.controller && object.type == 'holdpoint.dev/outputs' && object.metadata.name.startsWith('outputs-'))"
                                                + " || (variables.controller && object.type == 'holdpoint.dev/log' && object.metadata.name.startsWith('log-'))"
                                                + " || (object.type == 'holdpoint.dev/candidate' && object.metadata.name.startsWith('import-') && !request.userInfo.username.startsWith('system:serviceaccount:holdpoint-'))"
                                                + " || (object.type == 'holdpoint.dev/state' && object.metadata.name.startsWith('"
                                                + RecoveredStack.SECRET_PREFIX + "') && " + Cel.installer(values) + ")"
                                                + " || (variables.apply && object.type in ['holdpoint.dev/state',"
                                                + " 'holdpoint.dev/candidate', 'holdpoint.dev/log'])",
                                        "holdpoint/D7: Only Holdpoint may create Secrets in holdpoint-state. To upload"
                                                + " a state, run `holdpoint state import`. Store other Secrets in another"
                                                + " namespace."),
                                new Validation(
                                        // A run that finds a name taken believes that its bytes are there: it can read
                                        // none.
                                        "request.operation != 'CREATE' || !variables.apply"
                                                + " || (object.metadata.?labels[?'holdpoint.dev/stack'].orValue('') == variables.stack"
                                                + " && object.metadata.name.matches('^' + object.type.replace('holdpoint.dev/', '')"
                                                + " + '-' + variables.stack.replace('.', '[.]') + '-[a-z0-9]+-[0-9]+$'))",
                                        "holdpoint/D7: An apply run may create Secrets only for its own stack. Name the"
                                                + " Secret TYPE-STACK-DIGEST-NUMBER, and label it holdpoint.dev/stack=STACK."),
                                new Validation(
                                        "request.operation != 'CREATE' || (object.?immutable.orValue(false) && "
                                                + Cel.none("ownerReferences") + ")",
                                        "holdpoint/D7: A Secret in holdpoint-state must be immutable and have no owner."
                                                + " Set immutable to true, and remove ownerReferences."),
                                new Validation(
                                        // Written again as it is, it is encrypted with the API server's new key.
                                        "request.operation != 'UPDATE' || " + Cel.unchanged() + " || "
                                                + ExpiryMarks.marking(),
                                        "holdpoint/D7: A Secret in holdpoint-state cannot be changed. To return to an"
                                                + " earlier state, run `holdpoint state restore`."),
                                ExpiryMarks.notAtCreation(),
                                new Validation(
                                        "request.operation != 'DELETE' || ((oldObject.?type.orValue('') in"
                                                + " ['holdpoint.dev/plan', 'holdpoint.dev/candidate', 'holdpoint.dev/log'] || "
                                                + ExpiryMarks.marked() + ") && "
                                                + Cel.account("retention") + ")",
                                        "holdpoint/D7: Only retention may delete Secrets in holdpoint-state, and a"
                                                + " state only after the attestor has marked it as expired. To delete old states,"
                                                + " set stateRetention in a ChangePolicy.")))
                .in(List.of(Cel.STATE));
    }

    /** D8: an order that is about to be applied, is being applied or is not merged yet stays visible. */
    static AdmissionPolicy noVanishingOrder() {
        String recorded =
                "oldObject.?status.?conditions.orValue([]).exists(c, c.type == 'Recorded' && c.status == 'True')";
        return AdmissionPolicy.always(
                "d8",
                "deleting a change while its order is out",
                List.of(new Resources(Cel.GROUP, List.of("infrastructurechanges"), List.of("DELETE"))),
                List.of(),
                List.of(
                        new Validation(
                                "!(oldObject.?status.?phase.orValue('') in ['Approved', 'Applying'])"
                                        + " && (oldObject.?status.?phase.orValue('') != 'Applied'"
                                        + " || oldObject.?status.?outcome.?merged.orValue('') != ''"
                                        + " || ((oldObject.?spec.?targets.hasValue() || oldObject.?spec.?refresh.orValue('') == 'Only') && "
                                        + recorded + "))",
                                "holdpoint/D8: A change cannot be deleted while it is Approved, Applying, or"
                                        + " Applied and not merged, because its stack would stay blocked. Withdraw it"
                                        + " with `holdpoint cancel`, or wait until it ends. If it is applied and cannot"
                                        + " be merged, merge it by hand."),
                        new Validation(
                                "!(" + Cel.account("retention") + ") || " + recorded,
                                "holdpoint/D8: Retention cannot delete a change before the ledger has recorded"
                                        + " its end. Wait for the condition Recorded.")));
    }
}

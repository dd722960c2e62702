package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import dev.holdpoint.api.StateVersion;

/** The parts of D7 by which a state is deleted only in two steps: the attestor marks it, and retention deletes it. */
final class ExpiryMarks {
    private static final String LABEL = "'" + StateVersion.EXPIRED_LABEL + "'";
    private static final String IS_STATE = "oldObject.?type.orValue('') == 'holdpoint.dev/state'";

    private ExpiryMarks() {}

    static Validation notAtCreation() {
        return new Validation(
                "request.operation != 'CREATE' || !object.metadata.?labels[?" + LABEL + "].hasValue()",
                "holdpoint/D7: Only the attestor may mark a state as expired. Remove the label "
                        + StateVersion.EXPIRED_LABEL + ".");
    }

    /** The attestor sets or removes the mark, and changes nothing else. */
    static String marking() {
        return "(" + Cel.account("attestor") + " && " + IS_STATE + " && " + Cel.unchanged("labels")
                + " && [object.metadata.?labels.orValue({}), oldObject.metadata.?labels.orValue({})]"
                + ".all(o, o.all(k, k == " + LABEL
                + " || object.metadata.?labels[?k] == oldObject.metadata.?labels[?k])))";
    }

    static String marked() {
        return "(" + IS_STATE + " && oldObject.metadata.?labels[?" + LABEL + "].hasValue())";
    }
}

package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** Lock, fence and pointer to the current state of one stack. */
@JsonClassDescription("The state versions and the lock of one stack. Written by Holdpoint.")
@Group(Holdpoint.GROUP)
@Version(Holdpoint.VERSION)
@Plural("stackstates")
@ShortNames("sstate")
@AdditionalPrinterColumn(name = "Stack", jsonPath = ".spec.stack")
@AdditionalPrinterColumn(
        name = "Serial",
        jsonPath = ".status.current.serial",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Holder", jsonPath = ".status.lock.holder")
@AdditionalPrinterColumn(name = "Fence", jsonPath = ".status.fence", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Last order",
        jsonPath = ".status.lastOrder",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Unmerged", jsonPath = ".status.unmerged", type = AdditionalPrinterColumn.Type.INTEGER)
@ValidationRule(
        value = StateRules.SPEC_IMMUTABLE,
        message = "holdpoint/S1: the spec of a StackState cannot be changed; each stack needs its" + " own StackState")
@ValidationRule(
        value = StateRules.CLAIM,
        message = "holdpoint/L1: taking the lock must raise fence by one and the order by at most"
                + " a million, and unmerged must be empty; propose a change, and its apply takes" + " the lock")
@ValidationRule(
        value = StateRules.NO_STEAL,
        message = "holdpoint/L1: a lock cannot pass to another holder; wait for the apply to end,"
                + " or have two people free the lock (docs/operate/two-person-operations.md)")
@ValidationRule(
        value = StateRules.COUNTERS,
        message = "holdpoint/L1: fence and order can change only when the lock is taken; propose"
                + " a change, and its apply takes the lock")
@ValidationRule(
        value = StateRules.WRITE,
        message = "holdpoint/L1: the state can change only under the lock, with its fence and a"
                + " serial that rises by at most a million; propose a change, and its apply" + " stores the state")
@ValidationRule(
        value = StateRules.LINEAGE,
        message = "holdpoint/L1: a state's lineage cannot be changed; import a different state" + " into a new stack")
@ValidationRule(
        value = StateRules.UNMERGED,
        message = "holdpoint/L1: only the lock's holder may set unmerged, when it releases the"
                + " lock; the attestor clears it once the change is merged")
@ValidationRule(
        value = StateRules.LEDGER,
        message = "holdpoint/L1: the ledger head cannot move backwards; restore the branch"
                + " holdpoint-ledger, and check it with holdpoint verify")
public class StackState extends CustomResource<StackStateSpec, StackStateStatus> implements Namespaced {
    private static final long serialVersionUID = 1L;
}

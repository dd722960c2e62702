package dev.holdpoint.core.plan;

import java.util.List;
import java.util.Optional;

/**
 * The planned action on one resource.
 *
 * @param address its address, with instance keys
 * @param previousAddress its former address, if it moves
 * @param mode the resource's mode, such as managed or data
 * @param type resource type
 * @param provider full name of its provider
 * @param effect what would happen
 * @param importing whether an existing resource is imported
 * @param reason the engine's own word for why; empty when it gave none
 * @param before values before; {@link Value.Null} when there is nothing, or when nothing changes
 * @param after values after; likewise
 * @param replacePaths attributes that make it a replace, as dotted paths
 * @param importId the id or the identity of an import; {@link Value.Null} when the plan gives none
 */
public record PlannedAction(
        String address,
        Optional<String> previousAddress,
        Mode mode,
        String type,
        String provider,
        Effect effect,
        boolean importing,
        String reason,
        Value before,
        Value after,
        List<String> replacePaths,
        Value importId) {
    /** The {@code reason} of an update that counts as no change, because it only marks values as sensitive. */
    public static final String MARKS_ONLY = "marks_only";

    /** The {@code reason} of a predicted removal: the new template lacks the logical id. */
    public static final String NOT_IN_TEMPLATE = "not_in_template";

    /** Likewise: the resource's condition becomes false. */
    public static final String CONDITION_FALSE = "condition_false";

    /** Likewise: its CloudFormation stack is destroyed or replaced. */
    public static final String WITH_STACK = "with_stack";

    /** The {@code reason} of a loss that is assumed, because the template does not rule it out. */
    public static final String UNDECIDED = "undecided";

    /** The {@code reason} of a predicted update that CloudFormation may carry out as a replacement. */
    public static final String MAY_REPLACE = "may_replace";

    /** A type that has its values {@code after} even when it does not change, because they explain the drift of its table. */
    public static final String ROUTE = "aws_route";

    public PlannedAction {
        replacePaths = List.copyOf(replacePaths);
    }

    /** An action without an import id. */
    public PlannedAction(
            String address,
            Optional<String> previousAddress,
            Mode mode,
            String type,
            String provider,
            Effect effect,
            boolean importing,
            String reason,
            Value before,
            Value after,
            List<String> replacePaths) {
        this(
                address,
                previousAddress,
                mode,
                type,
                provider,
                effect,
                importing,
                reason,
                before,
                after,
                replacePaths,
                Value.nothing());
    }

    /** Kind of thing. */
    public enum Mode {
        MANAGED,
        DATA,
        EPHEMERAL,
        /** A kind that this version does not know. */
        OTHER
    }

    /** The same action, of a thing that is read in another way. */
    public PlannedAction of(Value before, Value after) {
        return new PlannedAction(
                address,
                previousAddress,
                mode,
                type,
                provider,
                effect,
                importing,
                reason,
                before,
                after,
                replacePaths,
                importId);
    }

    /** The effect as the plan file has it. */
    public Effect plannedEffect() {
        return reason.equals(MARKS_ONLY) ? Effect.UPDATE : effect;
    }

    /** A managed thing: what a state holds. */
    public boolean managed() {
        return mode == Mode.MANAGED;
    }

    /** Whether it is replaced because the state marks it as tainted. */
    public boolean isTainted() {
        return reason.equals("replace_because_tainted");
    }

    /** Its address in the state, before any move. */
    public String stateAddress() {
        return previousAddress.orElse(address);
    }

    /** Whether its address changes, alone or with other things. */
    public boolean moves() {
        return previousAddress.isPresent();
    }
}

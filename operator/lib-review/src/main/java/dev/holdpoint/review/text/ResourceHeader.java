package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.review.redaction.Redactor;
import java.util.List;

/** The comment lines above a resource in the diff: what happens to it, and why. */
final class ResourceHeader {
    static final int LONGEST_ADDRESS = 300;

    private ResourceHeader() {}

    /** @param staying the attributes with an unknown policy that is proved to stay the same */
    static String of(ClassifiedChange one, List<String> staying, ReviewModel model) {
        Redactor redactor = model.redactor();
        PlannedAction action = one.action();
        String address = address(action.address(), redactor);
        String previous =
                action.previousAddress().map(old -> address(old, redactor)).orElse("");
        boolean onlyMoves = action.effect() == Effect.MOVE;
        return "  # " + (onlyMoves ? previous + " has moved to " + address : address + " " + what(one, model)) + "\n"
                + remark(AccountRemark.of(action, model)) + remark(TemplateText.remark(one, redactor))
                + remark(reason(action.reason(), redactor))
                + remark(
                        staying.isEmpty()
                                ? ""
                                : "the configuration shows that the apply leaves "
                                        + String.join(
                                                " and ",
                                                staying.stream()
                                                        .map(redactor::name)
                                                        .toList()) + " as before")
                + remark(action.moves() && !onlyMoves ? "moved from " + previous : "")
                + remark(action.importing() ? "imported from " + importId(one, redactor) : "");
    }

    static String address(String address, Redactor redactor) {
        return Excerpt.marked(MarkdownText.line(redactor.address(address)), LONGEST_ADDRESS);
    }

    static String what(ClassifiedChange one, ReviewModel model) {
        PlannedAction action = one.action();
        if (model.seen().onlyRefreshes() && action.managed()) {
            return action.effect() == Effect.DELETE ? "has been deleted" : "has changed";
        }
        boolean requested = action.reason().equals("replace_by_request")
                || model.seen()
                        .intent()
                        .filter(intent -> intent.requests(action))
                        .isPresent();
        return switch (action.effect()) {
            case CREATE -> "will be created";
            case UPDATE -> "will be updated in-place";
            case REPLACE_DESTROY_FIRST, REPLACE_CREATE_FIRST ->
                (requested ? "will be replaced, as requested" : "must be replaced")
                        + (one.renewed() ? " (by a new version)" : "");
            case DELETE -> "will be destroyed";
            case DEPOSED_DELETE -> "(deposed object) will be destroyed";
            case FORGET ->
                "will be removed from " + (one.member().isPresent() ? "its stack" : "the state")
                        + ", but will not be destroyed";
            case IMPORT -> "will be imported";
            case MOVE -> "is the new address";
            case RUN -> "will be invoked";
            case READ -> "will be read during apply";
            case UNKNOWN -> "has an action that this version of Holdpoint does not know";
            case OPEN, NOOP -> "does not change";
        };
    }

    /** The plan's {@code action_reason} in words; empty where the first line or "forces replacement" says it. */
    private static String reason(String reason, Redactor redactor) {
        return switch (reason) {
            case "", "replace_because_cannot_update", "replace_by_request" -> "";
            case "replace_because_tainted" -> "because it is tainted";
            case "replace_by_triggers" -> "because of changes in replace_triggered_by";
            case "delete_because_no_resource_config" -> "because it is not in the configuration";
            case "delete_because_no_module" -> "because its module is not in the configuration";
            case "delete_because_no_move_target" ->
                "because it was moved to an address that is not in the configuration";
            case "delete_because_wrong_repetition" -> "because count or for_each was added, removed or exchanged";
            case "delete_because_count_index" -> "because its index is out of range for count";
            case "delete_because_each_key" -> "because its key is not in for_each";
            case "delete_because_enabled_false" -> "because enabled is false";
            case "read_because_config_unknown" -> "config refers to values not yet known";
            case "read_because_dependency_pending" -> "depends on a resource or a module with changes pending";
            case "read_because_check_nested" -> "config will be reloaded to verify a check block";
            case PlannedAction.NOT_IN_TEMPLATE -> "because it is not in the template";
            case PlannedAction.CONDITION_FALSE -> "because its condition becomes false";
            case PlannedAction.WITH_STACK -> "because its CloudFormation stack is destroyed or replaced";
            case PlannedAction.UNDECIDED -> "assumed, because the template does not rule it out";
            case PlannedAction.MAY_REPLACE -> "CloudFormation may replace it instead";
            case PlannedAction.MARKS_ONLY ->
                "the state marks more of it as sensitive, which the apply lists as an update";
            default -> "the engine's reason: " + redactor.show(new Value.Text(reason), LONGEST_ADDRESS);
        };
    }

    private static String importId(ClassifiedChange one, Redactor redactor) {
        return redactor.show(redactor.masked(CloudName.importId(one)), 2_000);
    }

    private static String remark(String text) {
        return text.isEmpty() ? "" : "  # (" + MarkdownText.line(text) + ")\n";
    }
}

package dev.holdpoint.review.engine;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlanOutline;
import dev.holdpoint.core.plan.PlannedAction.Mode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The actions in {@code tfplan}, which is what apply executes. Field numbers as in OpenTofu's
 * {@code internal/plans/internal/planproto/planfile.proto}; Terraform's are the same.
 */
final class PlanMessage {
    private static final int CHANGES = 3;
    private static final int MADE = 21;

    private static final int ADDRESS = 13;
    private static final int PREVIOUS_ADDRESS = 14;
    private static final int DEPOSED_KEY = 7;
    private static final int CHANGE = 9;

    private static final int ACTION = 1;
    private static final int IMPORTING = 5;

    /** By number, in the words of {@code show -json}; 4 was never used. What comes later is unknown. */
    private static final List<String> VERBS = List.of(
            "no-op",
            "create",
            "read",
            "update",
            "",
            "delete",
            "delete+create",
            "create+delete",
            "forget",
            "open",
            "forget+create");

    private PlanMessage() {}

    /** What it does, as the engine would list it. */
    static PlanOutline outline(WireMessage plan) throws InvalidPlanFile {
        Map<String, List<Effect>> effects = new HashMap<>();
        for (byte[] bytes : plan.all(CHANGES)) {
            WireMessage resource = WireMessage.read(bytes);
            String address = resource.text(ADDRESS);
            WireMessage change = WireMessage.read(resource.only(CHANGE, "change of a resource"));
            String verb = verb(change.number(ACTION));
            Mode mode = mode(address);
            // The state forgets a data source; no engine lists that.
            if (mode != Mode.DATA || !verb.equals("delete")) {
                String previous = resource.text(PREVIOUS_ADDRESS);
                boolean moved = !previous.isEmpty() && !previous.equals(address);
                // Terraform gives CREATE_THEN_FORGET the number that OpenTofu gave OPEN.
                String words = mode == Mode.MANAGED && verb.equals("open") ? "create+forget" : verb;
                for (Verbs verbs : new Verbs(words, change.has(IMPORTING)).split()) {
                    effects.computeIfAbsent(address, one -> new ArrayList<>())
                            .add(verbs.effect(mode, moved, resource.has(DEPOSED_KEY)));
                }
            }
        }
        return new PlanOutline(plan.text(MADE), effects);
    }

    private static String verb(long number) {
        return number >= 0 && number < VERBS.size() ? VERBS.get((int) number) : "";
    }

    static Mode mode(String address) {
        return switch (Address.type(address)) {
            case "data" -> Mode.DATA;
            case "ephemeral" -> Mode.EPHEMERAL;
            default -> Mode.MANAGED;
        };
    }
}

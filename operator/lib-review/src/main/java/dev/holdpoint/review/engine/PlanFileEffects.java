package dev.holdpoint.review.engine;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.PlanEffects;
import dev.holdpoint.core.plan.PlannedAction.Mode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reduces {@code tfplan} to what the apply would do. Actions are compared as the engine encoded them, so every value takes part,
 * also in fields that Holdpoint does not know. Only the lists that the format calls unordered are sorted. Field numbers are as in
 * {@link PlanMessage}.
 */
final class PlanFileEffects {
    private static final int RESOURCES = 3;
    private static final int OUTPUTS = 4;
    /** Targets, excludes, the engine's version and forced replacements. */
    private static final List<Integer> OPTIONS = List.of(5, 6, 14, 16);

    private static final int MODE = 17;
    /** Terraform alone has these two. */
    private static final int DEFERRED = 27;

    private static final List<Integer> INVOCATIONS = List.of(30, 31, 32);

    private static final int ADDRESS = 13;
    private static final int PREVIOUS_ADDRESS = 14;
    private static final int RESOURCE_CHANGE = 9;
    private static final int OUTPUT_CHANGE = 2;
    private static final Set<Integer> REPLACE_PATHS = Set.of(11);

    private static final int ACTION = 1;
    private static final int VALUES = 2;
    private static final int SENSITIVE_BEFORE = 3;
    private static final int SENSITIVE_AFTER = 4;
    private static final int IMPORTING = 5;
    private static final Set<Integer> SENSITIVE_PATHS = Set.of(SENSITIVE_BEFORE, SENSITIVE_AFTER);
    private static final int NO_OP = 0;
    private static final int UPDATE = 3;
    private static final int DELETE = 5;

    private PlanFileEffects() {}

    static PlanEffects of(PlanFile file) throws InvalidPlanFile {
        WireMessage plan = WireMessage.read(file.entries().get("tfplan"));
        List<String> lines = new ArrayList<>(List.of("mode " + plan.number(MODE)));
        for (int option : OPTIONS) {
            plan.all(option).forEach(value -> lines.add("option " + option + " " + Sha256.of(value)));
        }
        boolean defers = plan.has(DEFERRED);
        for (byte[] bytes : plan.all(RESOURCES)) {
            WireMessage resource = WireMessage.read(bytes);
            WireMessage change = WireMessage.read(resource.only(RESOURCE_CHANGE, "change of a resource"));
            if (PlanMessage.mode(resource.text(ADDRESS)) != Mode.MANAGED) {
                // A delete only removes a data source from the state.
                defers |= change.number(ACTION) != NO_OP && change.number(ACTION) != DELETE;
            } else if (hasEffect(resource, change)) {
                lines.add("resource " + digest(resource, RESOURCE_CHANGE, REPLACE_PATHS) + " "
                        + digest(change, 0, SENSITIVE_PATHS));
            }
        }
        for (byte[] bytes : plan.all(OUTPUTS)) {
            WireMessage output = WireMessage.read(bytes);
            WireMessage change = WireMessage.read(output.only(OUTPUT_CHANGE, "change of an output"));
            // An output's change does not say whether it adds or removes the sensitive mark, so both count.
            if (change.number(ACTION) != NO_OP) {
                lines.add(
                        "output " + digest(output, OUTPUT_CHANGE, Set.of()) + " " + digest(change, 0, SENSITIVE_PATHS));
            }
        }
        Collections.sort(lines);
        return new PlanEffects(digest(lines), defers, INVOCATIONS.stream().anyMatch(plan::has));
    }

    private static boolean hasEffect(WireMessage resource, WireMessage change) throws InvalidPlanFile {
        String previous = resource.text(PREVIOUS_ADDRESS);
        return (change.number(ACTION) != NO_OP && !onlyAddsMarks(change))
                || change.has(IMPORTING)
                || (!previous.isEmpty() && !previous.equals(resource.text(ADDRESS)));
    }

    /** Such an update calls no provider, and the review counts it as no change. Every plan after an import has it, until one is applied. */
    private static boolean onlyAddsMarks(WireMessage change) throws InvalidPlanFile {
        Set<Sha256> before =
                change.all(SENSITIVE_BEFORE).stream().map(Sha256::of).collect(Collectors.toSet());
        Set<Sha256> after = change.all(SENSITIVE_AFTER).stream().map(Sha256::of).collect(Collectors.toSet());
        return updatesNoValue(change) && after.containsAll(before) && !before.containsAll(after);
    }

    private static boolean updatesNoValue(WireMessage change) throws InvalidPlanFile {
        List<byte[]> values = change.all(VALUES);
        return change.number(ACTION) == UPDATE
                && values.size() == 2
                && Arrays.equals(values.getFirst(), values.getLast());
    }

    /** @param skipped the number of a field that the caller digests itself, or 0 */
    private static Sha256 digest(WireMessage message, int skipped, Set<Integer> unordered) {
        List<String> ordered = new ArrayList<>();
        List<String> sorted = new ArrayList<>();
        for (WireMessage.Field field : message.fields()) {
            if (field.number() != skipped) {
                (unordered.contains(field.number()) ? sorted : ordered)
                        .add(field.number() + " " + field.type() + " " + field.value() + " "
                                + Sha256.of(field.content()));
            }
        }
        Collections.sort(sorted);
        ordered.addAll(sorted);
        return digest(ordered);
    }

    private static Sha256 digest(List<String> lines) {
        return Sha256.of(String.join("\n", lines).getBytes(StandardCharsets.US_ASCII));
    }
}

package dev.holdpoint.review.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What the configuration would change after a state import.
 *
 * @param changes of resources, then of outputs; addresses are already redacted
 */
public record PendingChanges(List<Change> changes) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param effect as in {@code plan.json} */
    public record Change(String address, String effect) {}

    public PendingChanges {
        changes = List.copyOf(changes);
    }

    /** @param summary as {@link PlanSummary} writes it */
    public static PendingChanges read(byte[] summary) {
        JsonNode plan;
        try {
            plan = JSON.readTree(summary);
        } catch (IOException e) {
            throw new UncheckedIOException("PlanSummary writes valid JSON", e);
        }
        List<Change> changes = new ArrayList<>();
        for (JsonNode change : plan.required("changes")) {
            changes.add(new Change(text(change, "address"), text(change, "effect")));
        }
        for (JsonNode output : plan.required("outputs")) {
            changes.add(new Change("output." + text(output, "name"), text(output, "effect")));
        }
        return new PendingChanges(changes);
    }

    private static String text(JsonNode node, String field) {
        return node.required(field).asText();
    }

    /** How many resources would be destroyed or replaced. */
    long destructive() {
        return changes.stream().filter(PendingChanges::isDestructive).count();
    }

    static boolean isDestructive(Change change) {
        return !change.address().startsWith("output.")
                && List.of("delete", "deposed-delete", "replace").contains(change.effect());
    }
}

package dev.holdpoint.review.engine;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads what decides a run's outcome from the engine's events. Taken are addresses, actions, and redacted diagnostics; never
 * snippets, values or outputs, which print secrets.
 */
final class EngineEvents {
    private static final int MAX_DIAGNOSTICS = 100;
    private static final int MAX_ADDRESS = 1024;

    /** In an error that only announces the errors that follow it. */
    private static final String PREAMBLE = "encountered problems during initiali";

    private final Set<String> started = new LinkedHashSet<>();
    private final Set<String> failed = new LinkedHashSet<>();
    private final Set<String> created = new LinkedHashSet<>();
    private final Set<String> deleted = new LinkedHashSet<>();
    private final Map<String, Integer> planned = new LinkedHashMap<>();
    private final Map<String, Integer> running = new LinkedHashMap<>();
    private final List<Diagnostic> diagnostics = new ArrayList<>();

    private boolean misconfigured;
    private boolean unsaved;

    private final Diagnostics redaction;

    private EngineEvents(Engine.Context context) {
        this.redaction = new Diagnostics(context);
    }

    static EngineReport read(InputStream stream, Engine.Context context) throws IOException {
        EngineEvents events = new EngineEvents(context);
        boolean whole = EventStream.read(stream, events::event);
        Set<String> replaced = new LinkedHashSet<>(events.deleted);
        replaced.retainAll(events.created);
        return new EngineReport(
                List.copyOf(events.started),
                above(events.planned),
                List.copyOf(events.failed),
                above(events.running),
                events.created,
                replaced,
                events.diagnostics,
                whole,
                events.misconfigured,
                events.unsaved);
    }

    private static List<String> above(Map<String, Integer> counts) {
        return counts.entrySet().stream()
                .filter(e -> e.getValue() > 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    private void event(JsonNode event) {
        JsonNode hook = event.path("hook");
        switch (event.path("type").asText()) {
            case "planned_change" -> planned(event.path("change"));
            case "apply_start" -> changed(hook, 1);
            case "apply_complete" -> {
                changed(hook, -1);
                planned.computeIfPresent(address(hook), (address, left) -> left - 1);
            }
            case "apply_errored" -> {
                changed(hook, -1);
                failed.add(address(hook));
            }
            case "diagnostic" -> diagnostic(event.path("diagnostic"));
            default -> {
                // progress, versions, logs, outputs: nothing that decides anything
            }
        }
    }

    private void planned(JsonNode change) {
        int steps = switch (change.path("action").asText()) {
            case "create", "update", "delete" -> 1;
            case "replace" -> 2;
            default -> 0;
        };
        planned.merge(address(change), steps, Integer::sum);
    }

    /** Reading a data source at apply time changes nothing, and its event is of the same type. */
    private void changed(JsonNode hook, int by) {
        String action = hook.path("action").asText();
        if (action.equals("read") || action.equals("noop")) {
            return;
        }
        String address = address(hook);
        running.merge(address, by, Integer::sum);
        if (by > 0) {
            started.add(address);
            switch (action) {
                case "create" -> created.add(address);
                case "delete" -> deleted.add(address);
                default -> {
                    // an update makes nothing that another plan would not find
                }
            }
        }
    }

    private static String address(JsonNode holder) {
        String address = holder.path("resource").path("addr").asText();
        return Excerpt.of(address, MAX_ADDRESS);
    }

    private void diagnostic(JsonNode said) {
        String severity = said.path("severity").asText().equals(EngineReport.ERROR) ? EngineReport.ERROR : "warning";
        String summary = said.path("summary").asText();
        misconfigured |= severity.equals(EngineReport.ERROR) && isOfTheLanguage(said);
        unsaved |= severity.equals(EngineReport.ERROR) && EngineReport.SAVE_FAILED.contains(summary);
        if (diagnostics.size() == MAX_DIAGNOSTICS || summary.contains(PREAMBLE)) {
            return;
        }
        diagnostics.add(redaction.redact(said));
    }

    /**
     * Whether the engine itself objects to an expression or a block. A place in the tree alone does not say so: what a
     * provider says, also that its cloud answered 503 or that a login is over, gets the place of its block, and the block's
     * address with it, which the language's own errors never have (OpenTofu, {@code tfdiags/contextual.go} and
     * {@code hcl.go}).
     */
    private static boolean isOfTheLanguage(JsonNode said) {
        return said.path("range").isObject() && said.path("address").asText().isEmpty();
    }
}

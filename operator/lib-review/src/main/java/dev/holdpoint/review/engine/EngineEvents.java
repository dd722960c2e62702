package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Engine;
import dev.holdpoint.ports.EngineReport;
import dev.holdpoint.ports.RunApi.Diagnostic;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the machine-readable UI of OpenTofu and Terraform, one JSON object a line
 * (https://opentofu.org/docs/internals/machine-readable-ui). Taken are addresses, actions, and redacted
 * diagnostics; never snippets, values or outputs, which print secrets.
 */
final class EngineEvents {
    /** The longest line that is looked at; events about resources are short, outputs and details need not be. */
    private static final int MAX_LINE = 1 << 20;

    private static final long MAX_STREAM = 512L << 20;
    private static final int MAX_DIAGNOSTICS = 100;
    private static final int MAX_ADDRESS = 1024;

    /** In an error that only announces the errors that follow it. */
    private static final String PREAMBLE = "encountered problems during initiali";

    private static final ObjectReader JSON = new ObjectMapper().reader();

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
        boolean whole = events.lines(new BufferedInputStream(stream, 1 << 16));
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

    private boolean lines(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        long total = 0;
        boolean tooLong = false;
        for (int c = in.read(); c >= 0; c = in.read()) {
            if (++total > MAX_STREAM) {
                return false;
            }
            if (c != '\n') {
                tooLong |= line.size() >= MAX_LINE;
                if (!tooLong) {
                    line.write(c);
                }
                continue;
            }
            if (!tooLong) {
                line(line.toByteArray());
            }
            line.reset();
            tooLong = false;
        }
        line(line.toByteArray());
        return true;
    }

    private void line(byte[] line) throws IOException {
        if (line.length == 0 || line[0] != '{') {
            return;
        }
        JsonNode event;
        try {
            event = JSON.readTree(line);
        } catch (JsonProcessingException cutOffOrNoEvent) {
            return;
        }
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
        JsonNode range = said.path("range");
        String summary = said.path("summary").asText();
        misconfigured |= severity.equals(EngineReport.ERROR) && isOfTheLanguage(said);
        unsaved |= severity.equals(EngineReport.ERROR) && EngineReport.SAVE_FAILED.contains(summary);
        if (diagnostics.size() == MAX_DIAGNOSTICS || summary.contains(PREAMBLE)) {
            return;
        }
        List<String> values = new ArrayList<>();
        said.path("snippet")
                .path("values")
                .forEach(value -> values.add(value.path("statement").asText()));
        diagnostics.add(redaction.redact(new Diagnostics.Raw(
                severity,
                summary,
                said.path("detail").asText(),
                range.path("filename").asText(),
                range.path("start").path("line").asInt(),
                values)));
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

package dev.holdpoint.review.engine;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.core.apply.ApplyProgress.Action;
import dev.holdpoint.core.apply.ApplyProgress.State;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.EngineReport;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the state of each resource from an apply's events. Ids, values and the engine's own messages are never taken. */
final class ProgressEvents {
    /** Code of the change can write to the stream, so memory must be bounded. */
    static final int MAX_RESOURCES = 50_000;

    private static final int MAX_ADDRESS = 1024;
    private static final int MAX_ERRORS = 100;

    /** Of one step: a year. */
    private static final long MAX_SECONDS = 365 * 86_400L;

    private final Map<String, Steps> resources = new LinkedHashMap<>();
    private final Diagnostics redaction;
    private int errors;
    private boolean tooMany;

    private ProgressEvents(Engine.Context context) {
        this.redaction = new Diagnostics(context);
    }

    /** See {@link Engine#progress}. */
    static ApplyProgress read(InputStream stream, Engine.Context context, boolean ended) throws IOException {
        ProgressEvents events = new ProgressEvents(context);
        if (!EventStream.read(stream, events::event) || events.tooMany) {
            throw new IOException("the apply has too many events or more than " + MAX_RESOURCES + " resources");
        }
        return new ApplyProgress(
                events.resources.entrySet().stream()
                        .map(one -> one.getValue().resource(one.getKey(), ended))
                        .toList(),
                ended);
    }

    private void event(JsonNode event) {
        String type = event.path("type").asText();
        JsonNode hook = event.path("hook");
        switch (type) {
            case "planned_change" -> planned(event.path("change"));
            case "apply_start", "apply_progress", "apply_complete", "apply_errored" ->
                action(hook).ifPresent(step -> find(address(hook)).ifPresent(steps -> steps.add(type, step, hook)));
            case "diagnostic" -> diagnostic(event.path("diagnostic"));
            default -> {
                // versions, logs, provisioners and outputs
            }
        }
    }

    private void planned(JsonNode change) {
        if (resources.size() == MAX_RESOURCES) {
            tooMany = true;
            return;
        }
        action(change)
                .ifPresent(action -> resources
                        .computeIfAbsent(address(change), address -> new Steps(action))
                        .plan(action));
    }

    private void diagnostic(JsonNode said) {
        if (!said.path("severity").asText().equals(EngineReport.ERROR)) {
            return;
        }
        find(bounded(said.path("address").asText())).ifPresent(steps -> {
            steps.failed = true;
            if (steps.error.isEmpty() && errors++ < MAX_ERRORS) {
                steps.error = Optional.of(redaction.redact(said).text());
            }
        });
    }

    private Optional<Steps> find(String address) {
        return Optional.ofNullable(resources.get(address));
    }

    /** Empty for reads, moves, imports and removals from the state, which change no infrastructure. */
    private static Optional<Action> action(JsonNode holder) {
        return switch (holder.path("action").asText()) {
            case "create" -> Optional.of(Action.CREATE);
            case "update" -> Optional.of(Action.UPDATE);
            case "replace" -> Optional.of(Action.REPLACE);
            case "delete" -> Optional.of(Action.DELETE);
            default -> Optional.empty();
        };
    }

    private static String address(JsonNode holder) {
        return bounded(holder.path("resource").path("addr").asText());
    }

    /** The redactor would not recognise half of a key, so long addresses lose their keys whole. */
    private static String bounded(String address) {
        return address.length() <= MAX_ADDRESS
                ? address
                : Excerpt.of(Address.withKeys(address, key -> "…"), MAX_ADDRESS);
    }

    /** The steps of one address. A replacement has two, and each deposed object adds a delete. */
    private static final class Steps {
        private Action action;
        private int planned;
        private int started;
        private int completed;
        private boolean failed;
        private Optional<Action> lastCompleted = Optional.empty();
        private long finishedSeconds;
        private long runningSeconds;
        private Optional<String> error = Optional.empty();

        Steps(Action action) {
            this.action = action;
        }

        void plan(Action next) {
            planned += next == Action.REPLACE ? 2 : 1;
            action = next == Action.DELETE ? action : next;
        }

        void add(String type, Action step, JsonNode hook) {
            long seconds = Math.clamp(hook.path("elapsed_seconds").asLong(), 0, MAX_SECONDS);
            switch (type) {
                case "apply_start" -> started++;
                case "apply_progress" -> runningSeconds = seconds;
                case "apply_complete" -> {
                    finish(seconds);
                    completed++;
                    lastCompleted = Optional.of(step);
                }
                default -> {
                    finish(seconds);
                    failed = true;
                }
            }
        }

        private void finish(long seconds) {
            finishedSeconds += seconds;
            runningSeconds = 0;
        }

        ApplyProgress.Resource resource(String address, boolean ended) {
            // With deposed objects, a completed delete need not be that of the current object.
            boolean halfReplaced = action == Action.REPLACE && planned == 2 && completed == 1;
            return new ApplyProgress.Resource(
                    address,
                    action,
                    state(ended),
                    lastCompleted.filter(step -> halfReplaced),
                    finishedSeconds + runningSeconds,
                    error);
        }

        private State state(boolean ended) {
            if (failed) {
                return State.FAILED;
            }
            if (completed >= planned) {
                return State.DONE;
            }
            if (started == 0) {
                return ended ? State.NOT_STARTED : State.PENDING;
            }
            return ended ? State.INCOMPLETE : State.IN_PROGRESS;
        }
    }
}

package dev.holdpoint.forge.github;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.Annotation;
import dev.holdpoint.ports.forge.Forge.CommitStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Shows Holdpoint's status on a commit: as a check run with annotations for an App, as a commit status for a token. Reads before it
 * writes, because GitHub allows only 500 writes an hour and every status is set again after a restart.
 */
final class GitHubStatuses {
    private static final int ANNOTATIONS_A_CALL = 50;
    private static final int MAX_ANNOTATIONS = 250;
    private static final int MAX_TITLE = 255;
    private static final int MAX_DESCRIPTION = 140;

    /** In characters; the limit is 64 KB. */
    private static final int MAX_MESSAGE = 16_000;

    private GitHubStatuses() {}

    static void set(GitHubApi api, String commit, CommitStatus status) {
        if (api.app().isPresent()) {
            checkRun(api, commit, status);
        } else {
            commitStatus(api, commit, status);
        }
    }

    private static void commitStatus(GitHubApi api, String commit, CommitStatus status) {
        Map<String, String> wanted = Map.of(
                "context", Forge.STATUS_NAME,
                "state", status.state().name().toLowerCase(Locale.ROOT),
                // GitHub refuses characters outside the basic plane here.
                "description",
                        Excerpt.marked(status.description().replaceAll("[^\\x00-\\uFFFF]", "?"), MAX_DESCRIPTION),
                "target_url", status.link());
        boolean shown = api.get(api.repo + "/commits/" + commit + "/status?per_page=100")
                .body()
                .path("statuses")
                .valueStream()
                .anyMatch(has -> wanted.entrySet().stream()
                        .allMatch(field -> has.path(field.getKey()).asText().equals(field.getValue())));
        if (!shown) {
            api.write("POST", api.repo + "/statuses/" + commit, wanted);
        }
    }

    /**
     * An update can only add annotations, and cannot reopen a completed run; a new run of the same name then replaces the old one.
     * A run's {@code external_id} identifies its annotations and its text, and is set last, so an interrupted run is replaced too.
     */
    private static void checkRun(GitHubApi api, String commit, CommitStatus status) {
        List<Map<String, Object>> annotations = status.annotations().stream()
                .sorted(Comparator.comparing(annotation -> !annotation.blocking()))
                .limit(MAX_ANNOTATIONS)
                .map(GitHubStatuses::annotation)
                .toList();
        String annotated = digest(status.annotations().toString()) + "-";
        String id = annotated + digest(status.state() + "\n" + status.description() + "\n" + status.link());
        Optional<JsonNode> latest = latestRun(api, commit);
        if (latest.filter(run -> run.path("external_id").asText().equals(id)).isPresent()) {
            return;
        }
        Optional<Long> run = latest.filter(it -> !it.path("status").asText().equals("completed")
                        && it.path("external_id").asText().startsWith(annotated))
                .map(it -> JsonFields.number(it, "/id"));
        int sent = run.isPresent() ? annotations.size() : 0;
        do {
            int end = Math.min(sent + ANNOTATIONS_A_CALL, annotations.size());
            Map<String, Object> body = new HashMap<>(Map.of(
                    "name",
                    Forge.STATUS_NAME,
                    "details_url",
                    status.link(),
                    "status",
                    "in_progress",
                    "output",
                    output(status, annotations.subList(sent, end))));
            if (end == annotations.size()) {
                body.put("external_id", id);
                body.putAll(result(status));
            }
            if (run.isPresent()) {
                api.write("PATCH", api.repo + "/check-runs/" + run.get(), body);
            } else {
                body.put("head_sha", commit);
                run = Optional.of(JsonFields.number(
                        api.write("POST", api.repo + "/check-runs", body).body(), "/id"));
            }
            sent = end;
        } while (sent < annotations.size());
    }

    /** Another App can have a run of the same name. */
    private static Optional<JsonNode> latestRun(GitHubApi api, String commit) {
        return api.get(api.repo + "/commits/" + commit + "/check-runs?check_name=" + Forge.STATUS_NAME + "&app_id="
                        + api.app().orElseThrow().identity().id())
                .body()
                .path("check_runs")
                .valueStream()
                .max(Comparator.comparingLong(run -> JsonFields.number(run, "/id")));
    }

    private static Map<String, String> result(CommitStatus status) {
        return switch (status.state()) {
            case PENDING -> Map.of();
            case SUCCESS -> Map.of("status", "completed", "conclusion", "success");
            case FAILURE -> Map.of("status", "completed", "conclusion", "failure");
        };
    }

    /** The summary is rendered as Markdown, so it has only our own words. */
    private static Map<String, Object> output(CommitStatus status, List<Map<String, Object>> annotations) {
        int all = status.annotations().size();
        return Map.of(
                "title",
                Excerpt.marked(status.description(), MAX_TITLE),
                "summary",
                "Holdpoint's comment on the pull request has the details."
                        + (all > MAX_ANNOTATIONS
                                ? " " + MAX_ANNOTATIONS + " of " + all + " findings are shown here."
                                : ""),
                "annotations",
                annotations);
    }

    private static Map<String, Object> annotation(Annotation annotation) {
        int line = Math.max(1, annotation.line());
        return Map.of(
                "path",
                annotation.path(),
                "start_line",
                line,
                "end_line",
                line,
                "annotation_level",
                annotation.blocking() ? "failure" : "warning",
                "title",
                Excerpt.marked(annotation.title(), MAX_TITLE),
                "message",
                Excerpt.marked(annotation.message(), MAX_MESSAGE));
    }

    private static String digest(String text) {
        return Sha256.of(text.getBytes(UTF_8)).shortName(20);
    }
}

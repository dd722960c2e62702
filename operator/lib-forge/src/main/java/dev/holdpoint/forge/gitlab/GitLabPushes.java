package dev.holdpoint.forge.gitlab;

import static dev.holdpoint.forge.gitlab.GitLabJson.created;
import static dev.holdpoint.forge.http.JsonFields.number;
import static dev.holdpoint.forge.http.JsonFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.Forge.Push;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds who pushed to a merge request's branch. Its system notes name those who added commits since it was opened. The project's push
 * events also name those who pushed before, or who only removed commits.
 */
final class GitLabPushes {
    private static final Pattern PUSH_NOTE = Pattern.compile("added [0-9]+ commit|(?:restored|deleted) source branch");

    /** Events cannot be filtered by branch, so the search for the branch's creation ends this long before the merge request's. */
    private static final Duration LOOK_BACK = Duration.ofDays(90);

    private static final int MAX_PAGES = 200;
    private static final int MAX_REMEMBERED = 5000;

    private final GitLabProject project;

    /** By merge request, so that later calls read only the pages with new events. */
    private final Map<Long, Search> searches = new ConcurrentHashMap<>();

    /** @param pushes with their times */
    private record Search(Map<Push, Instant> pushes, long newestEvent) {}

    GitLabPushes(GitLabProject project) {
        this.project = project;
    }

    Set<Push> of(long number) {
        // GitLab stores a push's event before its note, so the notes are read first.
        Map<Long, Long> noted = project.systemNotes(number).stream()
                .filter(note -> PUSH_NOTE.matcher(text(note, "/body")).lookingAt())
                .collect(Collectors.groupingBy(GitLabJson::author, Collectors.counting()));
        JsonNode mergeRequest = project.api().get(project.mergeRequest(number)).body();
        Search search = search(mergeRequest, searches.getOrDefault(number, new Search(Map.of(), 0)));
        if (searches.size() >= MAX_REMEMBERED) {
            searches.clear();
        }
        searches.put(number, search);
        Set<Push> pushes = new HashSet<>(search.pushes().keySet());
        noted.forEach((account, notes) -> {
            long events = search.pushes().entrySet().stream()
                    .filter(push -> push.getKey().account() == account
                            && !push.getValue().isBefore(created(mergeRequest)))
                    .count();
            if (events < notes) {
                pushes.add(new Push(account, "", ""));
            }
        });
        long own = project.self();
        pushes.removeIf(push -> push.account() == own);
        return pushes;
    }

    /** Reads events, newest first, back to the branch's creation or to those that are known. */
    private Search search(JsonNode mergeRequest, Search known) {
        String branch = text(mergeRequest, "/source_branch");
        Instant opened = created(mergeRequest);
        String events = "/projects/" + mergeRequest.path("source_project_id").asLong()
                + "/events?action=pushed&sort=desc&after="
                + LocalDate.ofInstant(opened.minus(LOOK_BACK), ZoneOffset.UTC)
                + "&per_page=100";
        int[] privateFork = GitLabJson.isFork(mergeRequest) ? new int[] {403, 404} : new int[0];
        Map<Push, Instant> pushes = new HashMap<>(known.pushes());
        long newest = known.newestEvent();
        for (int page = 1; page <= MAX_PAGES; page++) {
            RestClient.Response response = project.api().get(events + "&page=" + page, privateFork);
            if (!response.ok()) {
                pushes.put(new Push(GitLabJson.author(mergeRequest), "", ""), opened);
                return new Search(pushes, newest);
            }
            boolean last = response.nextPage(events).isEmpty();
            for (JsonNode event : response.rows()) {
                newest = Math.max(newest, number(event, "/id"));
                last |= number(event, "/id") <= known.newestEvent();
                JsonNode push = event.path("push_data");
                boolean named = branch.equals(push.path("ref").textValue());
                // A push of more than three branches leaves one event that names none of them.
                if (push.path("ref_type").asText().equals("branch")
                        && (named || (!push.hasNonNull("ref") && !isAction(push, "removed")))) {
                    pushes.put(
                            new Push(
                                    number(event, "/author_id"),
                                    push.path("commit_from").asText(""),
                                    push.path("commit_to").asText("")),
                            created(event));
                    if (named && isAction(push, "created") && !created(event).isAfter(opened)) {
                        return new Search(pushes, newest);
                    }
                }
            }
            if (last) {
                return new Search(pushes, newest);
            }
        }
        throw new Stalled(
                "the project has had too many pushes since the branch of merge request !" + number(mergeRequest, "/iid")
                        + " was created to tell who pushed to it; open a new merge request from a new branch");
    }

    private static boolean isAction(JsonNode push, String action) {
        return push.path("action").asText().equals(action);
    }
}

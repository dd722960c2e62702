package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the merge requests that changed. Comments, approvals and pushes each leave a note, but a note moves the merge request's
 * {@code updated_at} only if that is more than a minute old. During that minute the notes themselves must be checked.
 */
final class GitLabActivity {
    private static final Duration THROTTLE = Duration.ofMinutes(1);

    /** The Date header has whole seconds, and an update is stamped before its transaction commits. */
    private static final Duration OVERLAP = Duration.ofSeconds(2);

    /** Bounds the requests of one poll. The other merge requests are reported when their minute ends. */
    private static final int MAX_CHECKED = 10;

    private final GitLabProject project;
    private final RestClient api;
    private final String list;

    GitLabActivity(GitLabProject project) {
        this.project = project;
        this.api = project.api();
        this.list = project.path() + "/merge_requests?state=all&order_by=updated_at&sort=desc";
    }

    Forge.Activity since(Optional<Instant> since) {
        String recent = list
                + since.map(time -> "&updated_after=" + time.minus(THROTTLE) + "&per_page=100")
                        .orElse("&per_page=1");
        RestClient.Response first = api.get(recent);
        Instant cursor = first.requiredDate().minus(OVERLAP);
        if (since.isEmpty()) {
            return new Forge.Activity(Set.of(), cursor);
        }
        boolean onePage = first.nextPage(recent).isEmpty();
        Set<Long> changed = new HashSet<>();
        int checked = 0;
        for (JsonNode mergeRequest : onePage ? first.rows() : api.all(recent)) {
            long number = JsonFields.number(mergeRequest, "/iid");
            Instant updated = JsonFields.time(mergeRequest, "/updated_at");
            boolean leavesList = updated.plus(THROTTLE).isBefore(cursor);
            if (!updated.isBefore(since.get())
                    || (checked++ < MAX_CHECKED ? hasNoteSince(number, since.get()) : leavesList)) {
                changed.add(number);
            }
        }
        return new Forge.Activity(changed, cursor);
    }

    private boolean hasNoteSince(long number, Instant since) {
        String notes = project.mergeRequest(number) + "/notes?order_by=updated_at&sort=desc&per_page=1";
        RestClient.Response response = api.get(notes, 404);
        if (!response.ok()) {
            return true;
        }
        List<JsonNode> newest = response.rows();
        // GitLab drops notes that we may not see after it has cut the page, which then says nothing about the others.
        return newest.isEmpty()
                ? response.nextPage(notes).isPresent()
                : !JsonFields.time(newest.getFirst(), "/updated_at").isBefore(since);
    }
}

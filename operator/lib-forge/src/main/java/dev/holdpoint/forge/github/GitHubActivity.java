package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.Forge;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the pull requests that changed. The URLs contain no time, so GitHub answers an idle repository with a 304, which does not
 * count against the rate limit.
 */
final class GitHubActivity {
    /** A listed pull request has about 20 KB. */
    private static final String NEWEST_FIRST = "sort=updated&direction=desc&per_page=20";

    /** GitHub's times have whole seconds, and a replica can list an update before it serves the review behind it. */
    private static final Duration OVERLAP = Duration.ofSeconds(3);

    private static final int MAX_PAGES = 500;
    private static final Pattern ON_PULL_REQUEST = Pattern.compile("/pull/([0-9]{1,18})#");

    private GitHubActivity() {}

    /** @param date GitHub's time before the rows were read */
    private record Updates(List<JsonNode> rows, Instant date) {}

    static Forge.Activity since(GitHubApi api, Optional<Instant> since) {
        Updates pulls = updates(api, api.repo + "/pulls?state=all&" + NEWEST_FIRST, since);
        Instant settled = pulls.date().minus(OVERLAP);
        if (since.isEmpty()) {
            return new Forge.Activity(Set.of(), settled);
        }
        // The edit of a comment does not always update its pull request.
        Updates comments = updates(api, api.repo + "/issues/comments?" + NEWEST_FIRST, since);
        Set<Long> changed = new HashSet<>();
        List<Instant> seen = new ArrayList<>(List.of(since.get()));
        for (JsonNode pull : pulls.rows()) {
            changed.add(JsonFields.number(pull, "/number"));
            seen.add(updated(pull).plusSeconds(1));
        }
        for (JsonNode comment : comments.rows()) {
            Matcher pull = ON_PULL_REQUEST.matcher(JsonFields.text(comment, "/html_url"));
            if (pull.find()) {
                changed.add(Long.parseLong(pull.group(1)));
            }
            seen.add(updated(comment).plusSeconds(1));
        }
        // The cursor stays just behind the newest update, so one that GitHub lists late is still found.
        return new Forge.Activity(changed, Collections.min(List.of(settled, Collections.max(seen))));
    }

    private static Updates updates(GitHubApi api, String path, Optional<Instant> since) {
        RestClient.Response page = api.get(path);
        Updates updates = new Updates(new ArrayList<>(), page.requiredDate());
        for (int count = 1; since.isPresent(); count++) {
            List<JsonNode> recent = page.rows().stream()
                    .filter(row -> !updated(row).isBefore(since.get()))
                    .toList();
            updates.rows().addAll(recent);
            Optional<String> next = page.nextPage(path);
            if (recent.size() < page.body().size() || next.isEmpty()) {
                break;
            }
            if (count == MAX_PAGES) {
                throw new Stalled("GitHub lists more than " + updates.rows().size() + " updates since " + since.get()
                        + "; restart Holdpoint's operator and attestor to read the open pull requests afresh");
            }
            page = api.get(next.get());
        }
        return updates;
    }

    private static Instant updated(JsonNode row) {
        return JsonFields.time(row, "/updated_at");
    }
}

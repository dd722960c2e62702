package dev.holdpoint.forge;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds who pushed to a pull request's branch on Gitea. The timeline names everyone who pushed after the pull request was opened, and
 * credits all earlier pushes to its author. The activity feed of the branch's repository names the earlier ones, except accounts that
 * hide their activity.
 */
final class GiteaPushers {
    private static final int MAX_PAGES = 100;
    private static final int MAX_REMEMBERED = 10_000;

    /** Gitea writes the feed from a queue, so its entries can be out of order by some seconds. */
    private static final Duration OVERLAP = Duration.ofMinutes(1);

    private final RestClient api;
    private final String repo;
    private final Map<Long, Feed> feeds = new ConcurrentHashMap<>();

    /** The pushers of one branch that the feed showed up to a time. */
    private record Feed(Set<Long> pushers, Instant upTo) {}

    /** @param repo the repository's API path */
    GiteaPushers(RestClient api, String repo) {
        this.api = api;
        this.repo = repo;
    }

    Set<Long> of(long number) {
        Feed feed = feed(
                api.get(repo + "/pulls/" + number).body(),
                feeds.getOrDefault(number, new Feed(Set.of(), Instant.EPOCH)));
        if (feeds.size() >= MAX_REMEMBERED) {
            feeds.clear();
        }
        feeds.put(number, feed);

        Set<Long> pushers = new HashSet<>(feed.pushers());
        new GiteaTimeline(api, repo).pushes(number).forEach(push -> pushers.add(JsonFields.number(push, "/user/id")));
        return pushers;
    }

    /** Reads from the newest entry back to the branch's creation, or to the entries that were read before. */
    private Feed feed(JsonNode pull, Feed known) {
        // A deleted fork has no name, and a private one may be hidden from our account.
        String source = pull.at("/head/repo/full_name").asText("");
        if (!source.matches("[-\\w.]+/[-\\w.]+")) {
            return known;
        }
        boolean fork = !pull.at("/head/repo_id").equals(pull.at("/base/repo_id"));
        int[] hidden = fork ? new int[] {403, 404} : new int[0];
        String ref = "refs/heads/" + JsonFields.text(pull, "/head/label");

        Set<Long> pushers = new HashSet<>(known.pushers());
        Instant newest = known.upTo();
        Instant from = known.upTo();
        for (int page = 1; page <= MAX_PAGES; page++) {
            RestClient.Response response =
                    api.get("/repos/" + source + "/activities/feeds?limit=50&page=" + page, hidden);
            if (!response.ok() || GiteaJson.list(response.body()).isEmpty()) {
                break;
            }
            for (JsonNode entry : response.body()) {
                Instant time = JsonFields.time(entry, "/created");
                if (time.isBefore(from.minus(OVERLAP))) {
                    return new Feed(pushers, newest);
                }
                newest = time.isAfter(newest) ? time : newest;
                if (entry.path("op_type").asText().equals("commit_repo")
                        && entry.path("ref_name").asText().equals(ref)) {
                    pushers.add(JsonFields.number(entry, "/act_user_id"));
                    // An entry without content is the branch's creation.
                    if (entry.path("content").asText().isEmpty() && time.isAfter(from)) {
                        from = time;
                    }
                }
            }
        }
        return new Feed(pushers, newest);
    }
}

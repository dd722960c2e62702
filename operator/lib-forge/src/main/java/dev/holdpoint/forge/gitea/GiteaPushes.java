package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.forge.Forge;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds who pushed to a pull request's branch on Gitea. The timeline names everyone who pushed after the pull request was opened, and
 * credits all earlier pushes to its author. The activity feed of the branch's repository names the earlier ones, except accounts that
 * hide their activity.
 */
final class GiteaPushes {
    private static final Pattern COMPARED =
            Pattern.compile("\"CompareURL\":\"[^\"]*/compare/([0-9a-f]{40,64})\\.\\.\\.([0-9a-f]{40,64})\"");
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{40,64}");
    private static final int MAX_PAGES = 100;
    private static final int MAX_REMEMBERED = 10_000;

    /** Gitea writes the feed from a queue, so its entries can be out of order by some seconds. */
    private static final Duration OVERLAP = Duration.ofMinutes(1);

    private final RestClient api;
    private final String repo;
    private final Map<Long, Feed> feeds = new ConcurrentHashMap<>();

    /** The pushes to one branch that the feed showed up to a time. */
    private record Feed(Set<Forge.Push> pushes, Instant upTo) {}

    /** @param repo the repository's API path */
    GiteaPushes(RestClient api, String repo) {
        this.api = api;
        this.repo = repo;
    }

    Set<Forge.Push> of(Forge.PullRequest pull) {
        long number = pull.number();
        Supplier<List<JsonNode>> timeline = Concurrently.start(() -> new GiteaTimeline(api, repo).pushes(number));
        Feed known = feeds.getOrDefault(number, new Feed(Set.of(), Instant.EPOCH));
        Feed feed = pull.head().isEmpty()
                ? feedOfFork(api.get(repo + "/pulls/" + number).body(), known)
                : feed(repo, pull.head(), known);
        if (feeds.size() >= MAX_REMEMBERED) {
            feeds.clear();
        }
        feeds.put(number, feed);

        Set<Forge.Push> pushes = new HashSet<>(feed.pushes());
        String head = "";
        for (JsonNode event : timeline.get()) {
            // The body lists the new commits with the head last or, for a force-push, the old head and the new one.
            String body = event.path("body").asText();
            List<String> commits =
                    COMMIT.matcher(body).results().map(MatchResult::group).toList();
            String before = body.contains("\"is_force_push\":true") && commits.size() == 2 ? commits.getFirst() : head;
            head = commits.isEmpty() ? "" : commits.getLast();
            pushes.add(new Forge.Push(JsonFields.number(event, "/user/id"), before, head));
        }
        return pushes;
    }

    /** The content is JSON text, in which a commit message cannot imitate a field: its quotes are escaped. */
    private static Forge.Push push(JsonNode entry) {
        long account = JsonFields.number(entry, "/act_user_id");
        Matcher range = COMPARED.matcher(entry.path("content").asText());
        return range.find() ? new Forge.Push(account, range.group(1), range.group(2)) : new Forge.Push(account, "", "");
    }

    /** A deleted fork has no name, and a private one may be hidden from our account. */
    private Feed feedOfFork(JsonNode pull, Feed known) {
        String source = pull.at("/head/repo/full_name").asText("");
        return source.matches("[-\\w.]+/[-\\w.]+")
                ? feed("/repos/" + source, JsonFields.text(pull, "/head/label"), known, 403, 404)
                : known;
    }

    /** Reads from the newest entry back to the branch's creation, or to the entries that were read before. */
    private Feed feed(String source, String branch, Feed known, int... hidden) {
        String ref = RefNames.HEADS + branch;
        Set<Forge.Push> pushes = new HashSet<>(known.pushes());
        Instant newest = known.upTo();
        Instant from = known.upTo();
        for (int page = 1; page <= MAX_PAGES; page++) {
            RestClient.Response response = api.get(source + "/activities/feeds?limit=50&page=" + page, hidden);
            if (!response.ok() || GiteaJson.list(response.body()).isEmpty()) {
                break;
            }
            for (JsonNode entry : response.body()) {
                Instant time = JsonFields.time(entry, "/created");
                if (time.isBefore(from.minus(OVERLAP))) {
                    return new Feed(pushes, newest);
                }
                newest = time.isAfter(newest) ? time : newest;
                if (entry.path("op_type").asText().equals("commit_repo")
                        && entry.path("ref_name").asText().equals(ref)) {
                    pushes.add(push(entry));
                    // An entry without content is the branch's creation.
                    if (entry.path("content").asText().isEmpty() && time.isAfter(from)) {
                        from = time;
                    }
                }
            }
        }
        return new Feed(pushes, newest);
    }
}

package dev.holdpoint.forge.github;

import static dev.holdpoint.forge.http.JsonFields.text;
import static dev.holdpoint.forge.http.JsonFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * GitHub's own record of the pushes to a pull request's branch. A push can move the {@code commit_id} of earlier reviews to the new
 * head, so only this record tells which commit a reviewer saw.
 *
 * @param pushes newest first
 * @param head the pull request's head commit
 */
record GitHubPushes(List<Push> pushes, String head) {
    /** GitHub updates a pull request some seconds after the push, and may move the reviews that were submitted in between. */
    static final Duration SETTLING = Duration.ofSeconds(10);

    /** @param actor 0 for a deleted account */
    record Push(String before, String commit, Instant time, long actor, boolean deletion) {}

    /** Empty for a fork that is deleted, or that the credential cannot read. */
    static Optional<GitHubPushes> of(GitHubApi api, JsonNode pullRequest) {
        String query = "/activity?ref=" + RestClient.encode(RefNames.HEADS + text(pullRequest, "/head/ref"));
        Optional<List<JsonNode>> rows = GitHubJson.isFork(pullRequest)
                ? Optional.of(pullRequest.at("/head/repo/full_name").asText(""))
                        .filter(name -> name.matches("[-\\w]+/(?!\\.\\.?$)[-\\w.]+"))
                        .flatMap(name -> api.allIfReadable("/repos/" + name + query))
                : Optional.of(api.all(api.repo + query));
        return rows.map(
                all -> new GitHubPushes(all.stream().map(GitHubPushes::push).toList(), text(pullRequest, "/head/sha")));
    }

    private static Push push(JsonNode json) {
        return new Push(
                text(json, "/before"),
                text(json, "/after"),
                time(json, "/timestamp"),
                json.at("/actor/id").asLong(),
                text(json, "/activity_type").equals("branch_deletion"));
    }

    /** Whether the record and the pull request agree on the head. Either can lag behind a push. */
    boolean isCurrent() {
        return updates().findFirst().filter(push -> push.commit().equals(head)).isPresent();
    }

    boolean lists(String commit) {
        return !timesOf(commit).isEmpty();
    }

    /** All pushes, apart from those to an older branch that was deleted before the pull request was opened. */
    Set<Forge.Push> ofBranch(Instant opened) {
        return pushes.stream()
                .takeWhile(push -> !push.deletion() || !push.time().isBefore(opened))
                .filter(push -> push.actor() > 0)
                .map(push -> new Forge.Push(
                        push.actor(),
                        push.before().replaceFirst("^0+$", ""),
                        push.commit().replaceFirst("^0+$", "")))
                .collect(Collectors.toSet());
    }

    /** The commit that an approval names, if no push can have moved the approval there; otherwise the empty string. */
    String approved(String named, Instant submitted) {
        List<Instant> pushed = timesOf(named);
        boolean sure = isCurrent()
                && !pushed.isEmpty()
                && pushed.stream().noneMatch(time -> time.plus(SETTLING).isAfter(submitted));
        return sure ? named : "";
    }

    /** The commit that a rejection names, unless the record proves that it was pushed later. Doubt must not hide a rejection. */
    String rejected(String named, Instant submitted) {
        Optional<String> headThen = updates()
                .filter(push -> !push.time().isAfter(submitted))
                .findFirst()
                .map(Push::commit);
        if (named.isEmpty()) {
            return isCurrent() ? headThen.orElse(head) : head;
        }
        List<Instant> pushed = timesOf(named);
        boolean moved = !pushed.isEmpty() && pushed.stream().allMatch(time -> time.isAfter(submitted));
        return moved ? headThen.orElse("") : named;
    }

    private List<Instant> timesOf(String commit) {
        return updates()
                .filter(push -> push.commit().equals(commit))
                .map(Push::time)
                .toList();
    }

    private Stream<Push> updates() {
        return pushes.stream().filter(push -> !push.deletion());
    }
}

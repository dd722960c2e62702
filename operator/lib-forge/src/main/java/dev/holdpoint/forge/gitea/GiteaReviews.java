package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads and requests the reviews of a pull request on Gitea.
 *
 * @param repo the repository's API path
 * @param forge the address that qualifies account ids
 */
record GiteaReviews(RestClient api, String repo, String forge) {
    List<ForgeReview> all(long number) {
        return GiteaPages.all(api, repo + "/pulls/" + number + "/reviews").stream()
                .flatMap(json -> GiteaJson.review(json, forge, number).stream())
                .toList();
    }

    /**
     * While a review is requested, Gitea does not count that person's approval. A person can approve between the caller's last read and
     * the request, so the reviews are read afterwards, and a request that voided a current approval is withdrawn. That restores it.
     */
    void request(long number, List<Long> accounts, Instant renewBefore) {
        String pull = repo + "/pulls/" + number;
        Map<Long, String> asked = ask(pull, accounts);
        if (asked.isEmpty()) {
            return;
        }
        List<ForgeReview> voided = ForgeReview.latest(all(number)).stream()
                .filter(review -> asked.containsKey(review.account().id())
                        && review.decision() == Decision.APPROVE
                        && !review.dismissed()
                        && !review.submitted().isBefore(renewBefore))
                .toList();
        if (voided.isEmpty()) {
            return;
        }
        String head = JsonFields.text(api.get(pull).body(), "/head/sha");
        voided.stream()
                .filter(review -> review.commit().equals(head))
                .forEach(review ->
                        send("DELETE", pull, asked.get(review.account().id())));
    }

    /** Returns the logins of the accounts that got a new request. Gitea's response leaves out one that was pending already. */
    private Map<Long, String> ask(String pull, List<Long> accounts) {
        Map<Long, String> asked = new HashMap<>();
        for (JsonNode user : GiteaJson.list(api.get(repo + "/reviewers").body())) {
            long id = user.path("id").asLong();
            String login = user.path("login").asText();
            if (accounts.contains(id)) {
                RestClient.Response created = send("POST", pull, login);
                if (created.ok() && !created.body().isEmpty()) {
                    asked.put(id, login);
                }
            }
        }
        return asked;
    }

    /** One account at a time, because Gitea answers 422 for the whole list if one account cannot be asked. */
    private RestClient.Response send(String method, String pull, String login) {
        return api.send(method, pull + "/requested_reviewers", Map.of("reviewers", List.of(login)), 422);
    }
}

package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.forge.Forge;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The facts about a pull request's reviews that GitHub's REST API does not have, or shows only to administrators. */
record GitHubGraphQl(JsonNode pull) {
    private static final String QUERY = """
            query($owner: String!, $name: String!, $number: Int!, $threads: String) {
              repository(owner: $owner, name: $name) {
                pullRequest(number: $number) {
                  reviewDecision
                  baseRef { refUpdateRule {
                    requiredApprovingReviewCount requiresCodeOwnerReviews requiresConversationResolution requiresLinearHistory
                    requiresSignatures
                  } }
                  latestOpinionatedReviews(first: 100, writersOnly: true) { nodes { state author { login } } }
                  reviewRequests(first: 100) { nodes { asCodeOwner } }
                  reviewThreads(first: 100, after: $threads) { nodes { isResolved } pageInfo { hasNextPage endCursor } }
                }
              }
            }""";

    private static final int MAX_PAGES = 100;

    /** Empty if the credential may not read them. Goes on to the first page of threads that has an unresolved one. */
    static Optional<GitHubGraphQl> read(GitHubApi api, long number) {
        Map<String, Object> variables = new HashMap<>(Map.of("number", number));
        for (int page = 0; page < MAX_PAGES; page++) {
            Optional<GitHubGraphQl> facts = api.query(QUERY, variables)
                    .map(data ->
                            new GitHubGraphQl(JsonFields.field(data, "/repository/pullRequest", JsonNode::isObject)));
            if (facts.isEmpty()
                    || facts.get().hasOpenThread()
                    || !facts.get()
                            .pull
                            .at("/reviewThreads/pageInfo/hasNextPage")
                            .asBoolean()) {
                return facts;
            }
            variables.put("threads", JsonFields.text(facts.get().pull, "/reviewThreads/pageInfo/endCursor"));
        }
        throw new Stalled("pull request " + number + " has too many review threads; close it and open a new one");
    }

    /** Whether the base branch has a classic protection rule with this option. */
    static boolean hasClassic(GitHubApi api, GitHubBranch base, Forge.PullRequest pull, String option) {
        return base.hasClassic()
                && api.waiting
                        .stored(pull.number())
                        .or(() -> read(api, pull.number()))
                        .filter(it -> it.classic(option).asBoolean())
                        .isPresent();
    }

    /** Empty if GitHub gives none, which happens with some rulesets too. */
    String decision() {
        return pull.path("reviewDecision").asText("");
    }

    /** A field of the base branch's classic protection rule. */
    JsonNode classic(String field) {
        return pull.at("/baseRef/refUpdateRule/" + field);
    }

    /** The logins of the writers whose latest verdict is this one. */
    List<String> writersWho(String state) {
        return pull.at("/latestOpinionatedReviews/nodes")
                .valueStream()
                .filter(review -> review.path("state").asText().equals(state))
                .map(review -> review.at("/author/login").asText("a deleted account"))
                .toList();
    }

    boolean awaitsCodeOwner() {
        return pull.at("/reviewRequests/nodes")
                .valueStream()
                .anyMatch(request -> request.path("asCodeOwner").asBoolean());
    }

    boolean hasOpenThread() {
        return pull.at("/reviewThreads/nodes")
                .valueStream()
                .anyMatch(thread -> !thread.path("isResolved").asBoolean());
    }
}

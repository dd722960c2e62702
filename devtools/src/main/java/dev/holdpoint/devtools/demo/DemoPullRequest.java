package dev.holdpoint.devtools.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.install.ExampleShop;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A change's pull request on Gitea, as people see and use it. */
record DemoPullRequest(GiteaServer gitea, ChangeWatch changes, Show show, String change, String number, String url) {
    private static final String REPOSITORY = "/repos/" + ExampleShop.REPOSITORY;
    private static final Set<String> HOPELESS = Set.of("Refused", "Failed");

    /** Waits until the change has one. */
    static DemoPullRequest of(GiteaServer gitea, ChangeWatch changes, Show show, String change) {
        Kube admin = changes.admin();
        changes.await(
                change,
                "get a pull request",
                () -> changes.status(change)
                        .map(status -> status.pullRequest)
                        .map(pull -> pull.url)
                        .isPresent(),
                Set.of("Failed"));
        return new DemoPullRequest(
                gitea,
                changes,
                show,
                change,
                admin.status(change, ".pullRequest.number"),
                admin.status(change, ".pullRequest.url"));
    }

    /** Returns Holdpoint's comment as soon as it contains all the texts. */
    String awaitComment(String... texts) {
        List<String> wanted = List.of(texts);
        changes.await(
                change,
                "get a comment with " + wanted,
                () -> comment(wanted).isPresent(),
                wanted.contains("**Refused**") ? Set.of("AwaitingApproval", "Failed") : HOPELESS);
        return comment(wanted).orElseThrow().replaceAll("<!--.*-->\n", "");
    }

    private Optional<String> comment(List<String> texts) {
        return gitea.admin().get(REPOSITORY + "/issues/" + number + "/comments").findValuesAsText("body").stream()
                .filter(body -> texts.stream().allMatch(body::contains))
                .findFirst();
    }

    /** Holdpoint requests reviews once the pull request's head contains every plan's review. */
    void awaitReviewRequest(String person) {
        changes.await(
                change,
                "ask " + person + " for a review",
                () -> get("").path("requested_reviewers")
                        .findValuesAsText("login")
                        .contains(person),
                HOPELESS);
    }

    void approve(String person) {
        gitea.user(person).review(path(), "APPROVED", get("").at("/head/sha").asText(), "");
        show.typed(person, "# clicks Approve on " + url, "");
    }

    boolean isDraftWithoutReviewers() {
        JsonNode pull = get("");
        return pull.path("draft").asBoolean()
                && pull.path("requested_reviewers").isEmpty();
    }

    boolean isMerged() {
        return get("").path("merged").asBoolean();
    }

    List<String> files() {
        return get("/files").findValuesAsText("filename");
    }

    private JsonNode get(String below) {
        return gitea.admin().get(path() + below);
    }

    private String path() {
        return REPOSITORY + "/pulls/" + number;
    }
}

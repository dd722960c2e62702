package dev.holdpoint.e2e.forge;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeGitHubState.Activity;
import dev.holdpoint.e2e.forge.FakeGitHubState.CheckRun;
import dev.holdpoint.e2e.forge.FakeGitHubState.Comment;
import dev.holdpoint.e2e.forge.FakeGitHubState.Pull;
import dev.holdpoint.e2e.forge.FakeGitHubState.Review;
import java.time.Instant;

/** The fields of GitHub's objects that the fake models. {@link GitHubDescription} adds the other required ones. */
record FakeGitHubJson(FakeGitHubState state) {
    private static final String NO_COMMIT = "0".repeat(40);

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static ObjectNode user(Account account) {
        return object().put("id", account.id)
                .put("login", account.login)
                .put("type", account.bot ? "Bot" : "User")
                .put("site_admin", account.administrator);
    }

    /** Part of every pull request, so a push to any branch changes the ETag of them all. */
    ObjectNode repository() {
        return object().put("id", 1)
                .put("full_name", FakeGitHubState.PATH)
                .put(
                        "pushed_at",
                        (state.activities.isEmpty()
                                        ? Instant.EPOCH
                                        : state.activities.getLast().time())
                                .toString());
    }

    ObjectNode label(String name) {
        return object().put("name", name).put("color", state.labels.get(name));
    }

    ObjectNode listedPull(Pull pull) {
        ObjectNode json = object().put("number", pull.number)
                .put("html_url", page(pull))
                .put("state", pull.open ? "open" : "closed")
                .put("title", pull.title)
                .put("body", pull.body.isEmpty() ? null : pull.body)
                .put("node_id", "PR_" + pull.number)
                .put("draft", pull.draft)
                .put("created_at", pull.created.toString())
                .put("updated_at", pull.updated.toString())
                .put(
                        "merged_at",
                        pull.mergeCommit.map(any -> pull.updated.toString()).orElse(null))
                // Before the merge, this is GitHub's test merge.
                .put("merge_commit_sha", pull.mergeCommit.orElse("e".repeat(40)));
        json.set("user", user(pull.author));
        json.putArray("labels").addAll(pull.labels.stream().map(this::label).toList());
        json.putArray("requested_reviewers")
                .addAll(pull.requested.stream().map(FakeGitHubJson::user).toList());
        json.putObject("base").put("ref", pull.base).set("repo", repository());
        json.putObject("head")
                .put("ref", pull.head)
                .put("sha", pull.commit)
                .set("repo", pull.isFork() ? object().put("id", 2).put("full_name", pull.source) : repository());
        return json;
    }

    ObjectNode pull(Pull pull) {
        Boolean mergeable = (state.computing || !pull.open) ? null : !new FakeGitHubRules(state).conflicts(pull);
        return listedPull(pull).put("merged", pull.mergeCommit.isPresent()).put("mergeable", mergeable);
    }

    static ObjectNode review(Review review) {
        return object().put("id", review.id)
                .put("state", review.state)
                .put("body", review.text)
                .put("commit_id", review.commit)
                .put("submitted_at", review.submitted.toString())
                .set("user", user(review.author));
    }

    static ObjectNode dismissal(Review review) {
        return object().put("id", review.id)
                .put("event", "review_dismissed")
                .put("created_at", review.submitted.toString())
                .set(
                        "dismissed_review",
                        object().put("state", review.dismissed)
                                .put("review_id", review.id)
                                .put("dismissal_message", "Not so."));
    }

    static ObjectNode lineComment(Review review, FakeGitHubState.LineComment comment) {
        return object().put("id", comment.id())
                .put("pull_request_review_id", review.id)
                .put("path", comment.path())
                .put("line", comment.line())
                .put("original_line", comment.line())
                .put("body", comment.text())
                .put("created_at", review.submitted.toString())
                .set("user", user(review.author));
    }

    ObjectNode comment(Comment comment) {
        return object().put("id", comment.id)
                .put("node_id", "IC_" + comment.id)
                .put("body", comment.text)
                .put("html_url", page(comment.pull) + "#issuecomment-" + comment.id)
                .put("created_at", comment.created.toString())
                .put("updated_at", comment.updated.toString())
                .set("user", user(comment.author));
    }

    static ObjectNode activity(Activity activity) {
        return object().put("id", activity.id())
                .put("ref", activity.push().ref())
                .put("before", activity.push().before().orElse(NO_COMMIT))
                .put("after", activity.push().after().orElse(NO_COMMIT))
                .put("timestamp", activity.time().toString())
                .put("activity_type", activity.type())
                .set("actor", user(activity.push().pusher()));
    }

    static ObjectNode checkRun(CheckRun run) {
        ObjectNode json = run.fields().deepCopy().put("id", run.id());
        json.putObject("app").put("id", FakeGitHubApps.id(run.app()));
        json.withObjectProperty("output")
                .put("annotations_count", run.annotations().size());
        return json;
    }

    private String page(Pull pull) {
        return state.server.url() + "/" + FakeGitHubState.PATH + "/pull/" + pull.number;
    }
}

package dev.holdpoint.forge.gitlab;

import static dev.holdpoint.forge.gitlab.GitLabText.CLOSING_WORDS;
import static dev.holdpoint.forge.gitlab.GitLabText.QUICK_ACTIONS;
import static dev.holdpoint.forge.http.JsonFields.number;
import static dev.holdpoint.forge.http.JsonFields.text;
import static dev.holdpoint.forge.http.JsonFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.forge.RemarkList;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.ports.forge.Forge;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads GitLab's merge requests and notes. */
final class GitLabJson {
    private GitLabJson() {}

    static Forge.PullRequest pullRequest(JsonNode json, GitLabProject project) {
        PullRequestState state = state(json);
        return new Forge.PullRequest(
                number(json, "/iid"),
                text(json, "/web_url"),
                state,
                isFork(json) ? "" : text(json, "/source_branch"),
                text(json, "/target_branch"),
                author(json) == project.self(),
                QUICK_ACTIONS.unescape(
                        CLOSING_WORDS.unescape(json.path("description").asText(""))),
                json.path("labels").valueStream().map(JsonNode::asText).collect(Collectors.toSet()),
                Stream.of("merge_commit_sha", "squash_commit_sha")
                        .map(field -> json.path(field).asText(""))
                        .filter(sha -> state == PullRequestState.Merged && sha.matches("[0-9a-f]{40,64}"))
                        .findFirst(),
                text(json, "/title"),
                head(json),
                author(json),
                flag(json, "/draft"),
                project.isBot(author(json)));
    }

    /** A merge request is "locked" while GitLab merges it, and open again if that fails. */
    static PullRequestState state(JsonNode mergeRequest) {
        return switch (text(mergeRequest, "/state")) {
            case "opened", "locked" -> PullRequestState.Open;
            case "merged" -> PullRequestState.Merged;
            default -> PullRequestState.Closed;
        };
    }

    /** The head of the latest diff version, which follows a push a moment later. Empty if the branch never existed. */
    static String head(JsonNode mergeRequest) {
        return mergeRequest.path("sha").asText("");
    }

    /** The source project is null once the fork is deleted. */
    static boolean isFork(JsonNode mergeRequest) {
        return mergeRequest.path("source_project_id").asLong() != number(mergeRequest, "/target_project_id");
    }

    static long author(JsonNode json) {
        return number(json, "/author/id");
    }

    static Instant created(JsonNode json) {
        return time(json, "/created_at");
    }

    static Forge.Comment comment(JsonNode note) {
        return new Forge.Comment(number(note, "/id"), QUICK_ACTIONS.unescape(text(note, "/body")));
    }

    /** GitLab shows no time of an edit, only that of any update, which a reaction causes too. */
    static Forge.UserComment userComment(JsonNode note) {
        return new Forge.UserComment(
                number(note, "/id"),
                author(note),
                text(note, "/body"),
                created(note),
                !time(note, "/updated_at").equals(created(note)));
    }

    /** A review has no text of its own on GitLab: its summary is a comment. */
    static Forge.Remark remark(JsonNode note) {
        JsonNode position = note.path("position");
        return position.hasNonNull("new_path")
                ? RemarkList.onLine(
                        author(note),
                        text(position, "/new_path"),
                        List.of(position.path("new_line"), position.path("old_line")),
                        text(note, "/body"),
                        created(note))
                : RemarkList.text(author(note), Forge.Remark.Kind.COMMENT, text(note, "/body"), created(note));
    }

    static boolean flag(JsonNode json, String pointer) {
        return JsonFields.field(json, pointer, JsonNode::isBoolean).asBoolean();
    }

    static List<JsonNode> list(JsonNode json, String pointer) {
        return JsonFields.field(json, pointer, JsonNode::isArray).valueStream().toList();
    }
}

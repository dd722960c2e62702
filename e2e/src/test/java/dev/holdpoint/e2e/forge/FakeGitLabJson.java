package dev.holdpoint.e2e.forge;

import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeGitLabProject.PushEvent;
import dev.holdpoint.e2e.forge.FakeMergeRequest.Note;
import dev.holdpoint.e2e.forge.FakeMergeRequest.Version;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;

/** The JSON in which GitLab's API shows its records. */
final class FakeGitLabJson {
    /** A self-managed GitLab gives times in the zone of its server. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX").withZone(ZoneOffset.ofHours(1));

    private FakeGitLabJson() {}

    /** @param pairs keys and values in turn; a value may be null */
    static Map<String, Object> object(Object... pairs) {
        return with(Map.of(), pairs);
    }

    static Map<String, Object> with(Map<String, Object> object, Object... pairs) {
        Map<String, Object> more = new LinkedHashMap<>(object);
        for (int i = 0; i < pairs.length; i += 2) {
            more.put((String) pairs[i], pairs[i + 1] instanceof Instant time ? TIME.format(time) : pairs[i + 1]);
        }
        return more;
    }

    /** As lists show a user: without {@code bot}. */
    static Map<String, Object> user(Account account) {
        return object("id", account.id, "username", account.login, "name", account.login, "state", "active");
    }

    static Map<String, Object> mergeRequest(FakeMergeRequest request, String projectPage) {
        return object(
                "id", 900_000 + request.iid,
                "iid", request.iid,
                "project_id", FakeGitLabProject.ID,
                "title", request.title,
                "description", request.description.isEmpty() ? null : request.description,
                "state", request.state,
                "created_at", request.created,
                "updated_at", request.updated,
                "source_branch", request.source,
                "target_branch", request.target,
                "source_project_id", FakeGitLabProject.ID + (request.fork ? 1 : 0),
                "target_project_id", FakeGitLabProject.ID,
                "author", user(request.author),
                "reviewers",
                        request.reviewers.stream().map(FakeGitLabJson::user).toList(),
                "labels", request.labels,
                "draft", request.isDraft(),
                "sha", request.latest().head(),
                "merge_commit_sha", request.mergeCommit,
                "squash_commit_sha", request.squashCommit,
                "web_url", projectPage + "/-/merge_requests/" + request.iid);
    }

    static Map<String, Object> version(Version version) {
        return object(
                "id", version.id(),
                "head_commit_sha", version.head(),
                "base_commit_sha", version.base(),
                "created_at", version.created(),
                "state", version.head().equals(version.base()) ? "empty" : "collected");
    }

    static Map<String, Object> note(Note note) {
        return object(
                "id",
                note.id,
                "body",
                note.body,
                "author",
                user(note.author),
                "created_at",
                note.created,
                "updated_at",
                note.updated,
                "system",
                note.system,
                "position",
                note.position.isEmpty() ? null : note.position,
                "noteable_type",
                "MergeRequest");
    }

    static Map<String, Object> event(PushEvent event) {
        return object(
                "id", event.id(),
                "action_name", event.action().equals("created") ? "pushed new" : "pushed to",
                "author_id", event.author().id,
                "created_at", event.created(),
                "push_data",
                        object(
                                "action",
                                event.action(),
                                "ref_type",
                                "branch",
                                "ref",
                                event.branch(),
                                "commit_from",
                                event.from(),
                                "commit_to",
                                event.to()));
    }
}

package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.FakeGitLab.error;

import dev.holdpoint.e2e.forge.FakeGitLab.Call;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The merge checks of {@link FakeGitLab}, and its merge endpoint. */
final class FakeGitLabMerges {
    private final FakeGitLab gitlab;
    private final FakeGitLabProject project;

    FakeGitLabMerges(FakeGitLab gitlab) {
        this.gitlab = gitlab;
        this.project = gitlab.project;
    }

    /**
     * {@code detailed_merge_status} names one obstacle. DetailedMergeStatusService checks the pipeline last. The fake follows that for a
     * request for changes, and otherwise assumes the worst: the pipeline hides all others.
     */
    String status(FakeMergeRequest request) {
        if (!request.isOpen() || request.approvalsSyncing) {
            return request.isOpen() ? "approvals_syncing" : "not_open";
        }
        if (project.premium && !request.changesRequestedBy.isEmpty()) {
            return "requested_changes";
        }
        String pipeline = gitlab.pipelines
                .shownBy(request)
                .filter(run -> run.head().equals(request.latest().head()))
                .map(gitlab.pipelines::status)
                .orElse("none");
        if (project.pipelinesMustSucceed && !pipeline.equals("success")) {
            return pipeline.equals("running") ? "ci_still_running" : "ci_must_pass";
        }
        return Stream.of(
                        Map.entry("draft_status", request.isDraft()),
                        Map.entry("discussions_not_resolved", isBlockedByThread(request)),
                        Map.entry("not_approved", approvalsLeft(request) > 0),
                        Map.entry("conflict", conflicts(request)),
                        Map.entry("need_rebase", !project.mergeMethod.equals("merge") && isBehind(request)))
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("mergeable");
    }

    long approvalsLeft(FakeMergeRequest request) {
        long given = request.approvals.keySet().stream()
                .filter(it -> gitlab.role(it) >= FakeGitLab.DEVELOPER)
                .count();
        return project.premium ? Math.max(0, project.requiredApprovals - given) : 0;
    }

    boolean isBlockedByThread(FakeMergeRequest request) {
        return project.threadsMustBeResolved && request.notes.stream().anyMatch(note -> !note.position.isEmpty());
    }

    boolean isBehind(FakeMergeRequest request) {
        return !project.git.contains(request.latest().head(), target(request));
    }

    boolean conflicts(FakeMergeRequest request) {
        return request.isOpen()
                && project.git.conflicts(target(request), request.latest().head());
    }

    private String target(FakeMergeRequest request) {
        return project.head(request.target).orElseThrow();
    }

    /** Returns the refusal. Squashing does not replace the merge commit; only the fast-forward method does. */
    Optional<Response> merge(Call call, FakeMergeRequest request) {
        String head = request.latest().head();
        if (project.protectedBranches.containsKey(request.target) && gitlab.role(call.account()) < project.mergeLevel) {
            return Optional.of(error(401, "401 Unauthorized"));
        }
        if (!status(request).equals("mergeable")) {
            return Optional.of(error(405, "405 Method Not Allowed"));
        }
        if (!call.field("sha").orElse(head).equals(head)) {
            return Optional.of(error(409, "SHA does not match HEAD of source branch: " + head));
        }
        boolean squash = call.field("squash").equals(Optional.of("true"));
        if (project.squashOption.equals(squash ? "never" : "always")
                || (squash && breaksPushRule(call.field("squash_commit_message")))
                || (!project.mergeMethod.equals("ff") && breaksPushRule(call.field("merge_commit_message")))) {
            return Optional.of(error(422, "Branch cannot be merged"));
        }
        String commit = head;
        if (squash) {
            String start = project.git.git("merge-base", target(request), head);
            commit = project.git.squashCommit(
                    start, head, call.field("squash_commit_message").orElse(request.title), request.author.login);
            request.squashCommit = commit;
        }
        if (!project.mergeMethod.equals("ff")) {
            commit = project.git.mergeCommit(
                    target(request), commit, call.field("merge_commit_message").orElse("Merge branch"));
            request.mergeCommit = commit;
        }
        project.setState(request, "merged");
        project.push(call.account(), request.target, commit);
        return Optional.empty();
    }

    private boolean breaksPushRule(Optional<String> message) {
        return !Pattern.compile(Objects.toString(project.pushRule.get("commit_message_regex"), ""), Pattern.MULTILINE)
                .matcher(message.orElse(""))
                .find();
    }
}

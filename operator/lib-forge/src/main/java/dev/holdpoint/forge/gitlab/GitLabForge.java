package dev.holdpoint.forge.gitlab;

import static dev.holdpoint.forge.gitlab.GitLabText.CLOSING_WORDS;
import static dev.holdpoint.forge.gitlab.GitLabText.QUICK_ACTIONS;
import static dev.holdpoint.forge.http.RestClient.encode;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.RemarkList;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.ForgeIssues;
import dev.holdpoint.ports.forge.GitLabProfile;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** GitLab in every tier, hosted or self-managed. A pull request is a merge request there, and a comment is a note. */
public final class GitLabForge implements Forge {
    /** GitLab accepts a million characters; a page of this size still renders quickly. */
    private static final int COMMENT_LIMIT = 262_144;

    private static final int TITLE_LIMIT = 255;

    private final GitLabProject project;
    private final RestClient api;
    private final GitLabStatuses statuses;
    private final GitLabRetries retries;
    private final GitLabActivity activity;
    private final GitLabPushes pushes;

    /** @param trust empty for the Java platform's certificate authorities */
    public GitLabForge(ForgeAddress address, Supplier<String> token, Optional<SSLContext> trust, Clock clock) {
        project = new GitLabProject(address, token, trust, clock);
        api = project.api();
        statuses = new GitLabStatuses(project, clock);
        this.retries = new GitLabRetries(project, clock);
        activity = new GitLabActivity(project);
        pushes = new GitLabPushes(project);
    }

    @Override
    public String address() {
        return project.address().forge();
    }

    @Override
    public int commentLimit() {
        return COMMENT_LIMIT;
    }

    @Override
    public String fileUrl(String commit, String path) {
        return project.address().root() + "/" + project.address().path() + "/-/blob/" + commit + "/" + path;
    }

    @Override
    public String headRef(long number) {
        return GitLabProfile.GITLAB.pullRequestRef(String.valueOf(number));
    }

    @Override
    public PullRequest open(String head, String base, String title, String body, boolean draft) {
        String description = description(body);
        RestClient.Response created = api.send(
                "POST",
                project.path() + "/merge_requests",
                Map.of(
                        "source_branch",
                        head,
                        "target_branch",
                        base,
                        "title",
                        (draft ? "Draft: " : "") + title,
                        "description",
                        description),
                409);
        if (created.ok()) {
            return GitLabJson.pullRequest(created.body(), project);
        }
        return list("&source_branch=" + encode(head) + "&target_branch=" + encode(base)).stream()
                .filter(open -> open.head().equals(head))
                .findFirst()
                .orElseThrow(() -> new Unavailable(
                        "GitLab reports a merge request for " + head + " that it does not list; Holdpoint retries"));
    }

    @Override
    public List<PullRequest> listOpen() {
        return list("");
    }

    private List<PullRequest> list(String filter) {
        return api.all(project.path() + "/merge_requests?state=opened&order_by=created_at&sort=asc" + filter).stream()
                .map(json -> GitLabJson.pullRequest(json, project))
                .toList();
    }

    @Override
    public Optional<PullRequest> get(long number) {
        RestClient.Response found = api.get(project.mergeRequest(number), 404);
        if (found.ok()) {
            return Optional.of(GitLabJson.pullRequest(found.body(), project));
        }
        // Lost access gives 404 too, and must not pass for a deleted merge request. This throws then.
        api.get(project.path() + "/merge_requests?per_page=1");
        return Optional.empty();
    }

    @Override
    public void close(long number) {
        api.send("PUT", project.mergeRequest(number), Map.of("state_event", "close"));
    }

    /** GitLab cannot be told. It detects the merge when it processes the push, unless the diff has become empty before. */
    @Override
    public Optional<String> markMerged(long number, String commit) {
        JsonNode mergeRequest = api.get(project.mergeRequest(number)).body();
        PullRequestState state = GitLabJson.state(mergeRequest);
        if (state == PullRequestState.Merged) {
            return Optional.empty();
        }
        if (state == PullRequestState.Open
                && !mergeRequest.at("/diff_refs/base_sha").asText("").equals(GitLabJson.head(mergeRequest))) {
            throw new Lagging("waiting for GitLab to detect the merge; if this stays, close the merge request");
        }
        return Optional.of(
                "GitLab did not detect the merge, so this merge request shows as closed. No action is needed.");
    }

    @Override
    public Optional<Comment> comment(long number, Optional<Long> id, String marker) {
        long self = project.self();
        Stream<JsonNode> notes = id.isPresent()
                ? Stream.of(api.get(project.mergeRequest(number) + "/notes/" + id.get(), 404))
                        .filter(RestClient.Response::ok)
                        .map(RestClient.Response::body)
                : project.userNotes(number);
        return notes.filter(note -> GitLabJson.author(note) == self)
                .map(GitLabJson::comment)
                // GitLab has removed white space from the end of a note.
                .filter(comment -> id.isPresent() || (comment.text() + "\n").startsWith(marker))
                .findFirst();
    }

    @Override
    public List<UserComment> comments(long number) {
        long self = project.self();
        return project.userNotes(number)
                .filter(note -> GitLabJson.author(note) != self)
                .map(GitLabJson::userComment)
                .toList();
    }

    @Override
    public long writeComment(long number, Optional<Long> id, String text) {
        String notes = project.mergeRequest(number) + "/notes";
        Map<String, String> note = Map.of("body", QUICK_ACTIONS.escape(text));
        RestClient.Response written =
                id.isPresent() ? api.send("PUT", notes + "/" + id.get(), note) : api.send("POST", notes, note);
        return JsonFields.number(written.body(), "/id");
    }

    @Override
    public void setLabel(PullRequest pullRequest, Optional<Label> label) {
        Optional<String> wanted = label.map(Label::name);
        Map<String, String> edit = new HashMap<>();
        String obsolete = pullRequest.labels().stream()
                .filter(name -> name.startsWith(LABEL_PREFIX) && !wanted.equals(Optional.of(name)))
                .collect(Collectors.joining(","));
        if (!obsolete.isEmpty()) {
            edit.put("remove_labels", obsolete);
        }
        label.filter(it -> !pullRequest.labels().contains(it.name())).ifPresent(it -> {
            // GitLab would create it too, but in a default colour. 409: the project or one of its groups has it.
            api.send(
                    "POST",
                    project.path() + "/labels",
                    Map.of("name", it.name(), "color", "#" + it.color(), "description", it.description()),
                    409);
            edit.put("add_labels", it.name());
        });
        if (!edit.isEmpty()) {
            api.send("PUT", project.mergeRequest(pullRequest.number()), edit);
        }
    }

    @Override
    public void setStatus(String commit, CommitStatus status) {
        statuses.set(commit, status);
    }

    @Override
    public String saveStatuses() {
        return statuses.save();
    }

    @Override
    public boolean restoreStatuses(String saved) {
        return statuses.restore(saved);
    }

    @Override
    public void keepStatuses() {
        statuses.follow();
        retries.follow();
    }

    @Override
    public void keepChecks(PullRequest before, String pushed) {
        retries.watch(before, pushed);
    }

    @Override
    public boolean isRateLimitLow() {
        return api.isRateLimitLow();
    }

    /** GitLab ignores accounts without access. GitLab Free keeps only the first reviewer, so those that people chose go first. */
    @Override
    public void requestReviews(long number, List<Long> accounts, Renewal renewal) {
        GitLabReviews reviews = new GitLabReviews(project, number);
        // GitLab can only clear all approvals at once.
        clearOutdatedApprovals(
                number, reviews, accounts, renewal.everyone() ? Optional.of(renewal.before()) : Optional.empty());
        if (!reviews.reviewers().containsAll(accounts)) {
            List<Long> reviewers = Stream.concat(reviews.reviewers().stream(), accounts.stream())
                    .distinct()
                    .toList();
            api.send("PUT", project.mergeRequest(number), Map.of("reviewer_ids", reviewers));
        }
    }

    /** Only a new reviewer is notified. GitLab's own "Re-request a review" would also remove an approval, so a mention does it. */
    @Override
    public void requestReviewsAgain(long number, List<Long> accounts, Renewal renewal, String revision) {
        requestReviews(number, accounts, renewal);
        String marker = "<!-- holdpoint:review-again " + revision + " " + accounts + " -->\n";
        if (comment(number, Optional.empty(), marker).isPresent()) {
            return;
        }
        String mentions = accounts.stream()
                .flatMap(account -> project.username(account).stream())
                .map(name -> "@" + name)
                .collect(Collectors.joining(", "));
        if (!mentions.isEmpty()) {
            writeComment(
                    number,
                    Optional.empty(),
                    marker + "\n" + mentions
                            + ": you rejected an earlier version of this change. Please review its new plan.");
        }
    }

    /** GitLab offers no Approve button to a person whose approval it still shows. */
    private void clearOutdatedApprovals(
            long number, GitLabReviews reviews, List<Long> accounts, Optional<Instant> renewBefore) {
        Map<Long, String> outdated = reviews.outdatedApprovers(renewBefore);
        boolean noneCounts = outdated.size() == reviews.approvalCount()
                && (renewBefore.isPresent() || accounts.containsAll(outdated.keySet()));
        String mentions = outdated.entrySet().stream()
                .filter(approver -> accounts.contains(approver.getKey()))
                .map(approver -> "@" + approver.getValue())
                .sorted()
                .collect(Collectors.joining(", "));
        // A reset removes all approvals, the current ones too. 401: only a bot account may reset.
        if (mentions.isEmpty()
                || (noneCounts
                        && api.send("PUT", project.mergeRequest(number) + "/reset_approvals", null, 401, 403)
                                .ok())) {
            return;
        }
        String marker = "<!-- holdpoint:approve-again " + reviews.head()
                + renewBefore.map(time -> " " + time).orElse("") + " -->\n";
        if (comment(number, Optional.empty(), marker).isEmpty()) {
            writeComment(
                    number,
                    Optional.empty(),
                    marker + "\n" + mentions + ": your approval is older than the current plan and does not count."
                            + " Read the plan, select **Revoke approval**, then select **Approve**.");
        }
    }

    @Override
    public List<ForgeReview> reviews(long number) {
        return new GitLabReviews(project, number).all();
    }

    @Override
    public Set<Push> pushes(PullRequest pull) {
        return pushes.of(pull.number());
    }

    @Override
    public void setDraft(long number, boolean draft) {
        String path = project.mergeRequest(number);
        JsonNode request = api.get(path).body();
        if (GitLabJson.flag(request, "/draft") != draft) {
            String title =
                    request.path("title").asText().replaceFirst("(?i)^((draft:|\\[draft]|\\(draft\\))\\s*)+", "");
            api.send("PUT", path, Map.of("title", Excerpt.marked((draft ? "Draft: " : "") + title, TITLE_LIMIT)));
        }
    }

    @Override
    public void edit(long number, String title, String body) {
        String path = project.mergeRequest(number);
        // The title's prefix is all that makes a draft.
        String prefix = GitLabJson.flag(api.get(path).body(), "/draft") && !title.startsWith("Draft:") ? "Draft: " : "";
        api.send(
                "PUT",
                path,
                Map.of("title", Excerpt.marked(prefix + title, TITLE_LIMIT), "description", description(body)));
    }

    private static String description(String body) {
        return CLOSING_WORDS.escape(QUICK_ACTIONS.escape(body));
    }

    @Override
    public List<UnmetRule> unmetRules(PullRequest pull) {
        return new GitLabRules(project).unmet(pull);
    }

    @Override
    public List<UnmetRule> unmetSignatures(PullRequest pull, boolean declared, Predicate<String> byOperator) {
        return declared ? new GitLabRules(project).signatures(pull, byOperator) : List.of();
    }

    @Override
    public List<UnmetRule> omittedChecks(PullRequest pull, List<String> earlier) {
        return earlier.isEmpty() ? List.of() : new GitLabOmittedJobs(project).unmet(pull, earlier);
    }

    @Override
    public boolean hasRequiredReviews(PullRequest pull, Set<String> commits, Set<Long> editors) {
        return new GitLabRules(project).requiredReviews(pull).areGiven(this, project.self(), pull, commits, editors);
    }

    @Override
    public MergeResult merge(PullRequest pull, String head, String title, String body, boolean mayRebase) {
        return new GitLabMerge(project).merge(pull.number(), head, title, body);
    }

    @Override
    public List<Remark> remarks(long number) {
        return RemarkList.of(
                List.of(),
                // An internal note is hidden from some who can read the merge request.
                project.userNotes(number)
                        .filter(note -> !note.path("internal").asBoolean())
                        .map(GitLabJson::remark)
                        .toList(),
                project.self());
    }

    @Override
    public ForgeIssues issues() {
        return new GitLabIssues(project);
    }

    @Override
    public Activity activity(Optional<Instant> since) {
        return statuses.addLost(activity.since(since));
    }
}

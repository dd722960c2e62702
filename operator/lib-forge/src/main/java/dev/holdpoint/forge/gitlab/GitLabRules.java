package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.RequiredReviews;
import dev.holdpoint.forge.UnmetRules;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import dev.holdpoint.ports.forge.GitLabProfile;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds a merge request's unmet rules on GitLab. {@code detailed_merge_status} names only one obstacle, often the pipeline that
 * Holdpoint's own job keeps running, so the common rules are checked one by one.
 */
record GitLabRules(GitLabProject project) {
    /** Values of {@code detailed_merge_status} that end by themselves. */
    static final Set<String> COMPUTING = Set.of("unchecked", "checking", "preparing", "approvals_syncing");

    /** Values of {@code detailed_merge_status} that are checked here from other fields. */
    private static final Set<String> COVERED = Set.of("mergeable", "ci_must_pass", "ci_still_running", "draft_status");

    /** An approval's note is written in the background, and may be dated just after a later request for changes. */
    private static final Duration NOTE_DELAY = Duration.ofSeconds(5);

    private static final String REQUESTED_CHANGES = "requested_changes";
    private static final int DEVELOPER = 30;

    List<UnmetRule> unmet(Forge.PullRequest pull) {
        RestClient api = project.api();
        String path = project.mergeRequest(pull.number());
        JsonNode settings = api.get(project.path()).body();
        JsonNode request =
                api.get(path + "?include_diverged_commits_count=true").body();
        if (!GitLabJson.head(request).equals(pull.headCommit())) {
            return List.of(UnmetRule.OTHER_HEAD);
        }
        JsonNode approvals = api.get(path + "/approvals").body();

        Set<UnmetRule> unmet = new LinkedHashSet<>();
        if (settings.path("only_allow_merge_if_pipeline_succeeds").asBoolean()) {
            unmet.addAll(pipeline(request, settings));
        }
        approvals(approvals).ifPresent(unmet::add);
        String status = request.path("detailed_merge_status").asText("mergeable");
        unmet.addAll(rejections(pull.number(), approvals, status.equals(REQUESTED_CHANGES)));
        if (GitLabJson.flag(request, "/draft")) {
            unmet.add(UnmetRules.DRAFT);
        }
        if (request.path("has_conflicts").asBoolean()) {
            unmet.add(UnmetRule.CONFLICT);
        }
        if (settings.path("only_allow_merge_if_all_discussions_are_resolved").asBoolean()
                && !request.path("blocking_discussions_resolved").asBoolean(true)) {
            unmet.add(UnmetRules.THREADS);
        }
        // GitLab asks for a rebase, but only checks that the head contains the target branch.
        if (!settings.path("merge_method").asText("merge").equals("merge")
                && !settings.path("automatic_rebase_enabled").asBoolean()
                && !settings.path("merge_trains_enabled").asBoolean()
                && request.path("diverged_commits_count").asInt() > 0) {
            unmet.add(UnmetRule.OUTDATED);
        }
        if (!COVERED.contains(status)) {
            UnmetRule named = obstacle(status);
            if (named.kind() == UnmetRule.Kind.MERGE_REFUSED
                    || unmet.stream().noneMatch(rule -> rule.kind() == named.kind())) {
                unmet.add(named);
            }
        }
        return List.copyOf(unmet);
    }

    /** GitLab also lists approvals that satisfy no rule, without saying which. So each listed approval must be a current one. */
    RequiredReviews requiredReviews(Forge.PullRequest pull) {
        JsonNode approvals = project.api()
                .get(project.mergeRequest(pull.number()) + "/approvals")
                .body();
        Set<Long> listed = approvals
                .path("approved_by")
                .valueStream()
                .map(it -> JsonFields.number(it, "/user/id"))
                .collect(Collectors.toSet());
        long required = approvals.path("approvals_required").asLong();
        return new RequiredReviews(required == 0 ? 0 : Math.max(required, listed.size()), listed);
    }

    /** GitLab's own rule acts on pushes and accepts any signature, so only a declared rule needs this. */
    List<UnmetRule> signatures(Forge.PullRequest pull, Predicate<String> byOperator) {
        String commits = project.path() + "/repository/commits";
        return UnmetRules.unverified(
                project
                        .api()
                        .all(commits + "?ref_name=" + RestClient.encode(pull.base() + ".." + pull.headCommit()))
                        .stream()
                        .map(commit -> JsonFields.text(commit, "/id"))
                        .filter(id -> !project.api()
                                .get(commits + "/" + id + "/signature", 404)
                                .body()
                                .path("verification_status")
                                .asText()
                                .startsWith("verified"))
                        .toList(),
                byOperator,
                UnmetRules.KEY_ON_ACCOUNT);
    }

    /** @param status a value of {@code detailed_merge_status} */
    static UnmetRule obstacle(String status) {
        if (COMPUTING.contains(status)) {
            return UnmetRule.CHECKING;
        }
        return switch (status) {
            case "conflict" -> UnmetRule.CONFLICT;
            case "need_rebase" -> UnmetRule.OUTDATED;
            case "discussions_not_resolved" -> UnmetRules.THREADS;
            case "draft_status" -> UnmetRules.DRAFT;
            case "ci_must_pass" -> new UnmetRule(UnmetRule.Kind.CHECK_FAILED, "the pipeline must succeed");
            case "not_approved" -> new UnmetRule(UnmetRule.Kind.REVIEWS, "an approval rule is not met");
            case REQUESTED_CHANGES ->
                UnmetRules.changesRequested("a reviewer", Optional.empty(), GitLabProfile.GITLAB.dismissalAdvice());
            default ->
                new UnmetRule(
                        UnmetRule.Kind.MERGE_REFUSED,
                        "the forge blocks the merge with the status " + UnmetRules.name(status));
        };
    }

    private List<UnmetRule> pipeline(JsonNode request, JsonNode settings) {
        GitLabPipelines pipelines = new GitLabPipelines(project);
        Optional<JsonNode> pipeline = pipelines.current(request);
        Optional<List<JsonNode>> jobs =
                pipeline.isPresent() ? pipelines.otherJobs(pipeline.get()) : Optional.of(List.of());
        if (jobs.isEmpty() || !request.has("head_pipeline")) {
            return List.of(
                    new UnmetRule(
                            UnmetRule.Kind.UNKNOWN,
                            "the pipeline cannot be read; enable CI/CD for members, and give the attestor the Reporter role in the project that runs it"));
        }
        if (pipeline.filter(it -> it.hasNonNull("yaml_errors")).isPresent()) {
            return List.of(new UnmetRule(UnmetRule.Kind.CHECK_FAILED, "the pipeline's configuration is invalid"));
        }
        if (jobs.get().isEmpty()) {
            // A pipeline of the project's own without jobs was skipped, as by "[skip ci]".
            boolean own = pipeline.filter(it -> !it.path("source").asText().equals("external"))
                    .isPresent();
            boolean missing = own
                    ? !settings.path("allow_merge_on_skipped_pipeline").asBoolean()
                    : pipelines.areExpected(JsonFields.text(request, "/target_branch"));
            return missing
                    ? List.of(new UnmetRule(UnmetRule.Kind.CHECK_MISSING, "the required pipeline has not started"))
                    : List.of();
        }
        return jobs.get().stream().flatMap(job -> job(job).stream()).toList();
    }

    /** A job that may fail must still finish, unless it is manual. */
    static Optional<UnmetRule> job(JsonNode job) {
        String name = JsonFields.text(job, "/name");
        boolean required = !job.path("allow_failure").asBoolean();
        return switch (JsonFields.text(job, "/status")) {
            case "success", "skipped" -> Optional.empty();
            case "canceled" -> Optional.of(UnmetRules.cancelled(name)).filter(any -> required);
            case "failed" -> Optional.of(UnmetRules.failed(name)).filter(any -> required);
            case "manual" -> Optional.of(UnmetRules.pending(name)).filter(any -> required);
            default -> Optional.of(UnmetRules.pending(name));
        };
    }

    /** GitLab Free has no required approvals, and leaves these fields out. */
    private static Optional<UnmetRule> approvals(JsonNode approvals) {
        long left = approvals.path("approvals_left").asLong();
        long required = Math.max(left, approvals.path("approvals_required").asLong());
        if (left <= 0) {
            return Optional.empty();
        }
        boolean owners = approvals
                .path("approval_rules_left")
                .valueStream()
                .anyMatch(rule -> rule.path("rule_type").asText().equals("code_owner"));
        return Optional.of(
                owners
                        ? new UnmetRule(
                                UnmetRule.Kind.REVIEWS, "the base branch requires an approving review by a code owner")
                        : UnmetRules.reviews(required, required - left));
    }

    /**
     * A request for changes stands until its author approves, or is removed from the reviewers. Remove and Bypass leave no note.
     *
     * @param blocking whether GitLab refuses the merge for a request. It reports that before the pipeline, and only in paid tiers.
     */
    private List<UnmetRule> rejections(long number, JsonNode approvals, boolean blocking) {
        Map<Long, JsonNode> standing = new LinkedHashMap<>();
        for (JsonNode note : project.systemNotes(number)) {
            String body = JsonFields.text(note, "/body");
            long author = GitLabJson.author(note);
            int removal = body.indexOf("removed review request for ");
            if (body.equals(GitLabReviews.REJECTED)) {
                standing.put(author, note);
            } else if (body.equals(GitLabReviews.APPROVED)) {
                liftIfBefore(standing, author, GitLabJson.created(note).minus(NOTE_DELAY));
            } else if (removal >= 0 && body.matches("(?:requested review from|removed review request for) @.*")) {
                List<String> words = List.of(body.substring(removal).split("[ ,]+"));
                standing.values()
                        .removeIf(it ->
                                words.contains("@" + it.at("/author/username").asText()));
            }
        }
        approvals
                .path("approved_by")
                .valueStream()
                .filter(approval -> approval.hasNonNull("approved_at"))
                .forEach(it ->
                        liftIfBefore(standing, JsonFields.number(it, "/user/id"), JsonFields.time(it, "/approved_at")));
        return standing.values().stream()
                .filter(note -> project.api()
                                .get(project.path() + "/members/all/" + GitLabJson.author(note), 404)
                                .body()
                                .path("access_level")
                                .asInt()
                        >= DEVELOPER)
                .map(note -> UnmetRules.changesRequested(
                        note.at("/author/username").asText(),
                        Optional.of(new UnmetRule.Reviewer(GitLabJson.author(note), blocking)),
                        blocking ? GitLabProfile.GITLAB.dismissalAdvice() : "are removed from the reviewers"))
                .toList();
    }

    private static void liftIfBefore(Map<Long, JsonNode> standing, long author, Instant approved) {
        standing.computeIfPresent(
                author, (any, note) -> GitLabJson.created(note).isBefore(approved) ? null : note);
    }
}

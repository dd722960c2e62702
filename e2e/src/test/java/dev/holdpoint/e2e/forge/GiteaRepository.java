package dev.holdpoint.e2e.forge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.gitea.GiteaForge;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A new repository on the real Gitea that all tests share. The adapter reaches the API through a {@link FaultyProxy}. */
final class GiteaRepository implements HostedRepository {
    private static final AtomicInteger REPOSITORIES = new AtomicInteger();
    private static final Duration PROCESSED_WITHIN = Duration.ofSeconds(60);

    final GiteaServer gitea;
    final FaultyProxy proxy;
    final String name = "infra-" + REPOSITORIES.incrementAndGet();

    /** The repository's API path. */
    final String repo = "/repos/shop/" + name;

    private final Path caFile;
    private final Deque<Runnable> undo = new ArrayDeque<>();
    private volatile Instant adapterTime = Shop.NOW;

    GiteaRepository(GiteaExtension.Running running) throws IOException {
        gitea = running.server();
        caFile = running.authority().certificateFile();
        proxy = new FaultyProxy(running);
        List<String> writers = new ArrayList<>(WRITERS);
        writers.add(BOT);
        gitea.createRepository("shop", name, writers);
    }

    @Override
    public ForgeType type() {
        return ForgeType.Gitea;
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.REVIEWS_NAME_COMMITS);
    }

    @Override
    public String host() {
        return proxy.host();
    }

    @Override
    public Path folder() {
        return gitea.repositoryFolder("shop", name);
    }

    @Override
    public String gitUrl() {
        return gitea.url() + "/shop/" + name + ".git";
    }

    @Override
    public Path caFile() {
        return caFile;
    }

    @Override
    public long id(String account) {
        return gitea.user(account).id();
    }

    @Override
    public String token(String account) {
        return gitea.token(gitea.user(account).name());
    }

    @Override
    public Forge forge(Supplier<String> token) {
        return new GiteaForge(
                new ForgeAddress("https://" + host(), "shop", name),
                token,
                Optional.of(Trust.context(gitea.caBundle())),
                ((InstantSource) () -> adapterTime).withZone(ZoneOffset.UTC));
    }

    @Override
    public long open(String account, String branch, String title, String body) {
        return gitea.user(account)
                .post(repo + "/pulls", Map.of("head", branch, "base", "main", "title", title, "body", body))
                .path("number")
                .asLong();
    }

    @Override
    public long openDraft(String account, String branch, String title) {
        return open(account, branch, "WIP: " + title, "");
    }

    @Override
    public String fork(String account) {
        return gitea.user(account)
                .post(repo + "/forks", Map.of())
                .path("clone_url")
                .asText();
    }

    @Override
    public long openFromFork(String account, String branch, String title) {
        return open(account, account + ":" + branch, title, "");
    }

    /** The API path of a pull request. */
    String pull(long number) {
        return repo + "/pulls/" + number;
    }

    /** Gitea moves a pull request's own ref some time after a push. Waits for that, and returns the commit. */
    private String head(long number) {
        String head = gitea.admin().get(pull(number)).at("/head/sha").asText();
        Wait.until(
                "Gitea has processed the push",
                PROCESSED_WITHIN,
                () -> Processes.must(folder(), "git", "rev-parse", "refs/pull/" + number + "/head")
                        .startsWith(head));
        return head;
    }

    @Override
    public void review(String account, long number, ReviewAction action) {
        review(account, number, action, head(number));
    }

    @Override
    public void review(String account, long number, ReviewAction action, String commit) {
        gitea.user(account)
                .review(pull(number), action == ReviewAction.APPROVE ? "APPROVED" : action.name(), commit, "Seen.");
    }

    @Override
    public void approve(String account, long number, String text) {
        gitea.user(account).review(pull(number), "APPROVED", head(number), text);
    }

    @Override
    public void dismiss(String account, long number) {
        gitea.admin().post(latestReview(account, number, "APPROVED") + "/dismissals", Map.of("message", "Not so."));
    }

    @Override
    public void retractRejection(String account, long number) {
        gitea.user(account).send("DELETE", latestReview(account, number, "REQUEST_CHANGES"), null);
    }

    @Override
    public void blockOnRequestsForChanges() {
        gitea.admin().send("PATCH", repo + "/branch_protections/main", Map.of("block_on_rejected_reviews", true));
    }

    @Override
    public void dismissRejection(String account, long number) {
        gitea.admin()
                .post(
                        latestReview(account, number, "REQUEST_CHANGES") + "/dismissals",
                        Map.of("message", "Withdrawn."));
    }

    private String latestReview(String account, long number, String state) {
        long id = id(account);
        return pull(number) + "/reviews/"
                + all(pull(number) + "/reviews?").stream()
                        .filter(review -> review.at("/user/id").asLong() == id
                                && review.path("state").asText().equals(state))
                        .toList()
                        .getLast()
                        .path("id")
                        .asLong();
    }

    @Override
    public long comment(String account, long number, String text) {
        return gitea.user(account)
                .post(repo + "/issues/" + number + "/comments", Map.of("body", text))
                .path("id")
                .asLong();
    }

    @Override
    public void editComment(String account, long number, long comment, String text) {
        String path = repo + "/issues/comments/" + comment;
        Instant later = OffsetDateTime.parse(
                        gitea.admin().get(path).path("created_at").asText())
                .toInstant()
                .plusSeconds(1);
        Wait.until("a second has passed", PROCESSED_WITHIN, () -> Instant.now().isAfter(later));
        gitea.user(account).send("PATCH", path, Map.of("body", text));
    }

    @Override
    public void closePullRequest(String account, long number) {
        gitea.user(account).send("PATCH", pull(number), Map.of("state", "closed"));
    }

    @Override
    public void merge(String account, long number) {
        Wait.until(
                "Gitea merges",
                PROCESSED_WITHIN,
                () -> gitea.user(account)
                                .attempt("POST", pull(number) + "/merge", Map.of("Do", "merge"))
                                .statusCode()
                        == 200);
    }

    @Override
    public void protect(Protection rules) {
        List<String> checks = new ArrayList<>(rules.requiredChecks());
        checks.add(Forge.STATUS_NAME);
        gitea.admin().attempt("DELETE", repo + "/branch_protections/main", null);
        gitea.admin()
                .post(
                        repo + "/branch_protections",
                        Map.of(
                                "rule_name",
                                "main",
                                "enable_push",
                                rules.operatorMayPush(),
                                "enable_push_whitelist",
                                rules.operatorMayPush(),
                                "push_whitelist_usernames",
                                rules.operatorMayPush() ? List.of("operator") : List.of(),
                                "enable_status_check",
                                true,
                                "status_check_contexts",
                                checks,
                                "required_approvals",
                                rules.requiredReviews(),
                                "dismiss_stale_approvals",
                                rules.dismissStale()));
        boolean others = !rules.squashOnly();
        gitea.admin()
                .send(
                        "PATCH",
                        repo,
                        Map.of(
                                "has_pull_requests", true,
                                "allow_merge_commits", others,
                                "allow_rebase", others,
                                "allow_rebase_explicit", others,
                                "allow_fast_forward_only_merge", others,
                                "allow_squash_merge", true,
                                "default_merge_style", others ? "merge" : "squash"));
    }

    @Override
    public void check(String commit, String name, Forge.CommitStatus.State state) {
        gitea.user(BOT)
                .post(
                        repo + "/statuses/" + commit,
                        Map.of("context", name, "state", state.name().toLowerCase(Locale.ROOT)));
    }

    @Override
    public void requireUpToDate() {
        gitea.admin().send("PATCH", repo + "/branch_protections/main", Map.of("block_on_outdated_branch", true));
    }

    @Override
    public void requireSignedCommits() {
        gitea.admin().send("PATCH", repo + "/branch_protections/main", Map.of("require_signed_commits", true));
    }

    @Override
    public void addSigningKey(String account, String sshPublicKey) {
        String keys = "/admin/users/" + account + "/keys";
        JsonNode key = gitea.admin().post(keys, Map.of("title", "signing", "key", sshPublicKey));
        undo.push(() -> gitea.admin().send("DELETE", keys + "/" + key.path("id").asLong(), null));
        try (GiteaBrowser browser = new GiteaBrowser(gitea, account)) {
            browser.verifyKey(key.path("fingerprint").asText(), Shop.privateKey(sshPublicKey));
        }
    }

    @Override
    public void updateBranch(String account, long number) {
        head(number);
        gitea.user(account).send("POST", pull(number) + "/update?style=merge", null);
        awaitRecorded(number, head(number));
    }

    @Override
    public void awaitRecorded(long number, String head) {
        Wait.until(
                "Gitea has recorded the push",
                PROCESSED_WITHIN,
                () -> gitea.admin()
                        .get(repo + "/issues/" + number + "/timeline")
                        .toString()
                        .contains(head));
    }

    @Override
    public void awaitOutdated(long number) {
        Wait.until(
                "Gitea shows the branch as outdated",
                PROCESSED_WITHIN,
                () -> gitea.admin()
                        .pageWithoutLogin(page(number).url())
                        .body()
                        .contains("out-of-date with the base branch"));
    }

    @Override
    public void setDraft(long number, boolean draft) {
        String title = gitea.admin().get(pull(number)).path("title").asText().replaceFirst("^WIP: ", "");
        gitea.admin().send("PATCH", pull(number), Map.of("title", (draft ? "WIP: " : "") + title));
    }

    @Override
    public void requestChanges(String account, long number, String text, String path, int line, String lineComment) {
        gitea.user(account)
                .post(
                        pull(number) + "/reviews",
                        Map.of(
                                "event",
                                "REQUEST_CHANGES",
                                "commit_id",
                                head(number),
                                "body",
                                text,
                                "comments",
                                List.of(Map.of("path", path, "new_position", line, "body", lineComment))));
    }

    @Override
    public void rename(String account, String login) {
        String before = gitea.user(account).get("/user").path("login").asText();
        renameLogin(before, login);
        undo.push(() -> renameLogin(login, before));
    }

    private void renameLogin(String from, String to) {
        gitea.admin().post("/admin/users/" + from + "/rename", Map.of("new_username", to));
    }

    @Override
    public PullRequestPage page(long number) {
        JsonNode pull = gitea.admin().get(pull(number));
        boolean merged = pull.path("merged").asBoolean();
        PullRequestState unmerged =
                pull.path("state").asText().equals("open") ? PullRequestState.Open : PullRequestState.Closed;
        return new PullRequestPage(
                pull.path("html_url").asText(),
                merged ? PullRequestState.Merged : unmerged,
                pull.path("draft").asBoolean(),
                pull.at("/user/id").asLong(),
                pull.path("body").asText(),
                pull.at("/head/sha").asText(),
                merged ? Optional.of(pull.path("merge_commit_sha").asText()) : Optional.empty(),
                Set.copyOf(pull.path("labels").findValuesAsText("name")),
                pull.path("requested_reviewers")
                        .valueStream()
                        .map(user -> user.path("id").asLong())
                        .collect(Collectors.toSet()));
    }

    @Override
    public List<Long> pullRequests() {
        return all(repo + "/pulls?state=all&").stream()
                .map(pull -> pull.path("number").asLong())
                .toList();
    }

    /** @param path ends where a query parameter can follow */
    private List<JsonNode> all(String path) {
        List<JsonNode> rows = new ArrayList<>();
        for (int page = 1; ; page++) {
            JsonNode more = gitea.admin().get(path + "limit=50&page=" + page);
            if (more.isEmpty()) {
                return rows;
            }
            more.forEach(rows::add);
        }
    }

    @Override
    public List<String> comments(long number) {
        return gitea.admin()
                .get(repo + "/issues/" + number + "/comments")
                .valueStream()
                .map(comment -> comment.path("body").asText())
                .toList();
    }

    @Override
    public Optional<Forge.CommitStatus.State> status(String commit) {
        return gitea.admin()
                .get(repo + "/commits/" + commit + "/status")
                .path("statuses")
                .valueStream()
                .filter(status -> status.path("context").asText().equals("holdpoint"))
                .map(status -> status.path("status").asText().toUpperCase(Locale.ROOT))
                .map(Forge.CommitStatus.State::valueOf)
                .findFirst();
    }

    @Override
    public void failWith(int status) {
        proxy.failWith = status;
    }

    @Override
    public void loseAnswerOf(Creation creation) {
        proxy.loseAnswerOf = switch (creation) {
            case PULL_REQUEST -> "POST .*/pulls";
            case COMMENT -> "POST .*/comments";
        };
    }

    @Override
    public void limitPageSize(int rows) {
        proxy.pageSize = rows;
    }

    @Override
    public List<String> requests() {
        return List.copyOf(proxy.requests);
    }

    @Override
    public void advance(Duration time) {
        adapterTime = adapterTime.plus(time);
    }

    @Override
    public void close() {
        proxy.close();
        undo.forEach(Runnable::run);
    }
}

package dev.holdpoint.e2e.forge;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeGitHubState.Pull;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.github.GitHubApp;
import dev.holdpoint.forge.github.GitHubCredential;
import dev.holdpoint.forge.github.GitHubForge;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A repository on the fake GitHub. The operator and the attestor have exactly the permissions that docs/install/forges.md lists. */
final class GitHubRepository implements HostedRepository {
    private static final Set<String> OPERATOR_APP = Set.of(
            "contents:write", "pull_requests:write", "checks:write", "statuses:write", "issues:write", "actions:read");
    private static final Set<String> OPERATOR_TOKEN =
            Set.of("contents:write", "pull_requests:write", "statuses:write", "issues:write");
    private static final Set<String> ATTESTOR_APP =
            Set.of("contents:write", "pull_requests:read", "checks:read", "statuses:read", "actions:read");
    private static final Set<String> ATTESTOR_TOKEN = Set.of("contents:write", "pull_requests:read", "statuses:read");

    /** The time that a person needs for one action. */
    private static final Duration CLICK = Duration.ofSeconds(15);

    final FakeGitHub github;
    final FakeForgeServer server;
    final FakeGitHubState state;

    /** Whether {@link #remote} bypasses the server, which then does not notice pushes. */
    boolean rolesUseDisk;

    private final Map<String, String> tokens = new HashMap<>();

    private GitHubRepository(Path folder, boolean apps) throws IOException {
        assumeTrue(
                GitHubDescriptionFiles.available(),
                "GitHub's OpenAPI description comes from npm, which is not on the PATH");
        github = new FakeGitHub(folder, Shop.NOW);
        server = github.server;
        state = github.state;
        for (String name : WRITERS) {
            Set<String> permissions = name.equals("attestor") ? ATTESTOR_TOKEN : OPERATOR_TOKEN;
            if (apps && List.of("operator", "attestor").contains(name)) {
                github.apps.install(name, name.equals("operator") ? OPERATOR_APP : ATTESTOR_APP);
            } else {
                state.collaborators.put(server.account(name), "write");
            }
            issue(name, permissions);
        }
        github.apps.install(BOT, OPERATOR_APP);
        issue(BOT, OPERATOR_APP);
        state.collaborators.put(server.account("mallory"), "read");
        issue("mallory", Set.of("contents:write", "pull_requests:write"));
    }

    /** The operator and the attestor are GitHub Apps. */
    static GitHubRepository withApps(Path folder) throws IOException {
        return new GitHubRepository(folder, true);
    }

    /** The operator and the attestor are accounts with fine-grained tokens. */
    static GitHubRepository withTokens(Path folder) throws IOException {
        return new GitHubRepository(folder, false);
    }

    /** Gives the account a new token that never expires. */
    String issue(String account, Set<String> permissions) {
        tokens.put(
                account,
                server.issue(server.account(account), true, permissions, Instant.MAX)
                        .secret());
        return token(account);
    }

    ForgeAddress address() {
        return new ForgeAddress(server.url(), FakeGitHubState.OWNER, FakeGitHubState.NAME);
    }

    GitHubApp app(String account, String pem) {
        long id = github.apps.of(server.account(account)).orElseThrow().id();
        return new GitHubApp(
                address(), String.valueOf(id), Optional.empty(), pem, Optional.of(server.trust()), server.clock());
    }

    GitHubCredential credential(String account) {
        return server.account(account).bot
                ? app(account, FakeGitHubApps.pem(FakeGitHubApps.KEY))
                : new GitHubCredential.Token(token(account));
    }

    Forge forgeWith(Supplier<GitHubCredential> credential) {
        return new GitHubForge(address(), credential, Optional.of(server.trust()), server.clock());
    }

    @Override
    public Forge forge(Supplier<String> token) {
        return forgeWith(() -> new GitHubCredential.Token(token.get()));
    }

    @Override
    public Forge forge(String account) {
        GitHubCredential credential = credential(account);
        return forgeWith(() -> credential);
    }

    @Override
    public ForgeType type() {
        return ForgeType.GitHub;
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.REVIEWS_NAME_COMMITS, Feature.MARKS_BOTS);
    }

    @Override
    public String host() {
        return server.host();
    }

    @Override
    public Path folder() {
        return state.git.folder();
    }

    @Override
    public String gitUrl() {
        return server.url() + "/" + FakeGitHubState.PATH + ".git";
    }

    @Override
    public GitRemote remote(String account) {
        return rolesUseDisk
                ? new GitRemote(
                        folder().toUri().toString(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        GitRemote.Limits.USUAL)
                : HostedRepository.super.remote(account);
    }

    @Override
    public Path caFile() {
        return server.caFile();
    }

    @Override
    public long id(String account) {
        return server.account(account).id;
    }

    @Override
    public String token(String account) {
        return tokens.get(account);
    }

    /** Tests call the fake from one thread, between the adapters' requests; moving the clock synchronizes with the server. */
    private Pull clickOn(long number) {
        server.advance(CLICK);
        return state.pull(number).orElseThrow();
    }

    private Pull open(String account, String source, String branch, String title, String body) {
        server.advance(CLICK);
        return state.open(server.account(account), source, branch, "main", title, body);
    }

    @Override
    public long open(String account, String branch, String title, String body) {
        return open(account, FakeGitHubState.PATH, branch, title, body).number;
    }

    @Override
    public long openDraft(String account, String branch, String title) {
        Pull pull = open(account, FakeGitHubState.PATH, branch, title, "");
        pull.draft = true;
        return pull.number;
    }

    @Override
    public long openFromFork(String account, String branch, String title) {
        return open(account, server.account(account).login + "/" + FakeGitHubState.NAME, branch, title, "").number;
    }

    @Override
    public String fork(String account) {
        try {
            return server.url() + "/" + state.fork(server.account(account)) + ".git";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void review(String account, long number, ReviewAction action) {
        review(account, number, action, state.pull(number).orElseThrow().commit);
    }

    @Override
    public void review(String account, long number, ReviewAction action, String commit) {
        String name = switch (action) {
            case APPROVE -> "APPROVED";
            case REQUEST_CHANGES -> "CHANGES_REQUESTED";
            case COMMENT -> "COMMENTED";
        };
        state.review(clickOn(number), server.account(account), name, commit);
    }

    @Override
    public void approve(String account, long number, String text) {
        String head = state.pull(number).orElseThrow().commit;
        state.review(clickOn(number), server.account(account), "APPROVED", head).text = text;
    }

    @Override
    public void dismiss(String account, long number) {
        dismiss(server.account(account), clickOn(number), "APPROVED");
    }

    @Override
    public void retractRejection(String account, long number) {
        dismiss(server.account(account), clickOn(number), "CHANGES_REQUESTED");
    }

    private void dismiss(Account author, Pull pull, String decision) {
        FakeGitHubState.Review review = pull.reviews.reversed().stream()
                .filter(it -> it.author.equals(author) && it.state.equals(decision))
                .findFirst()
                .orElseThrow();
        review.dismiss();
        pull.updated = state.now();
    }

    @Override
    public long comment(String account, long number, String text) {
        return state.comment(clickOn(number), server.account(account), text).id;
    }

    @Override
    public void editComment(String account, long number, long comment, String text) {
        clickOn(number);
        state.edit(state.comment(comment).orElseThrow(), text);
    }

    @Override
    public void closePullRequest(String account, long number) {
        state.close(clickOn(number), Optional.empty());
    }

    @Override
    public void merge(String account, long number) {
        state.merge(clickOn(number), server.account(account));
    }

    @Override
    public void protect(Protection rules) {
        Account operator = server.account("operator");
        List<Map<String, String>> checks = Stream.concat(rules.requiredChecks().stream(), Stream.of(Forge.STATUS_NAME))
                .map(name -> Map.of("context", name))
                .toList();
        synchronized (server) {
            state.rulesets.removeIf(ruleset -> ruleset.name().equals("main"));
            state.rulesets.add(new FakeGitHubState.Ruleset(
                    "main",
                    "main",
                    List.of("pull_request", "required_status_checks"),
                    rules.operatorMayPush() ? Set.of(operator) : Set.of(),
                    Map.of(
                            "pull_request",
                            Map.of(
                                    "required_approving_review_count",
                                    rules.requiredReviews(),
                                    "dismiss_stale_reviews_on_push",
                                    rules.dismissStale()),
                            "required_status_checks",
                            Map.of("required_status_checks", checks))));
            state.mergeMethods = rules.squashOnly() ? Set.of("squash") : Set.of("merge", "squash", "rebase");
            state.git.restrictPushes("main", Optional.of(operator.login).filter(any -> rules.operatorMayPush()));
        }
    }

    /** Adds a ruleset for {@code main} that nobody may bypass. */
    void rule(String type, Map<String, ?> parameters) {
        synchronized (server) {
            state.rulesets.add(new FakeGitHubState.Ruleset(
                    type, "main", List.of(type), Set.of(), parameters.isEmpty() ? Map.of() : Map.of(type, parameters)));
        }
    }

    /** A check run if the attestor is an App, and otherwise a status: a fine-grained token cannot read check runs. */
    @Override
    public void check(String commit, String name, Forge.CommitStatus.State result) {
        String word = result.name().toLowerCase(Locale.ROOT);
        synchronized (server) {
            if (server.account("attestor").bot) {
                ObjectNode run = FakeGitHubJson.object()
                        .put("head_sha", commit)
                        .put("name", name)
                        .put("status", "in_progress");
                if (result != Forge.CommitStatus.State.PENDING) {
                    run.put("status", "completed").put("conclusion", word);
                }
                state.checkRuns.add(new FakeGitHubState.CheckRun(state.nextId(), server.account(BOT), run, List.of()));
            } else {
                state.statuses
                        .computeIfAbsent(commit, any -> new HashMap<>())
                        .put(name, FakeGitHubJson.object().put("context", name).put("state", word));
            }
        }
    }

    @Override
    public void requireUpToDate() {
        rule(
                "required_status_checks",
                Map.of(
                        "strict_required_status_checks_policy",
                        true,
                        "required_status_checks",
                        List.of(Map.of("context", Forge.STATUS_NAME))));
    }

    @Override
    public void requireSignedCommits() {
        rule("required_signatures", Map.of());
    }

    @Override
    public void addSigningKey(
            String account,
            String sshPublicKey) { // An App has no keys, so for an App this stands for a machine account with that
        // address.
        state.git.addSigner(account + "@shop.example", sshPublicKey);
    }

    @Override
    public void updateBranch(String account, long number) {
        synchronized (server) {
            Pull pull = clickOn(number);
            String base = state.git.at(FakeGitHubState.HEADS + pull.base).orElseThrow();
            state.push(
                    server.account(account),
                    pull.head,
                    state.git.mergeCommit(pull.commit, base, "Merge branch '" + pull.base + "'"));
        }
    }

    @Override
    public void setDraft(long number, boolean draft) {
        synchronized (server) {
            Pull pull = clickOn(number);
            pull.draft = draft;
            pull.updated = state.now();
        }
    }

    @Override
    public void requestChanges(String account, long number, String text, String path, int line, String lineComment) {
        synchronized (server) {
            Pull pull = clickOn(number);
            FakeGitHubState.Review review =
                    state.review(pull, server.account(account), "CHANGES_REQUESTED", pull.commit);
            review.text = text;
            review.lines.add(new FakeGitHubState.LineComment(state.nextId(), path, line, lineComment));
        }
    }

    @Override
    public void rename(String account, String login) {
        server.account(account).login = login;
    }

    @Override
    public PullRequestPage page(long number) {
        Pull pull = state.pull(number).orElseThrow();
        PullRequestState closed = pull.mergeCommit.isPresent() ? PullRequestState.Merged : PullRequestState.Closed;
        return new PullRequestPage(
                server.url() + "/" + FakeGitHubState.PATH + "/pull/" + number,
                pull.open ? PullRequestState.Open : closed,
                pull.draft,
                pull.author.id,
                pull.body,
                pull.commit,
                pull.mergeCommit,
                Set.copyOf(pull.labels),
                pull.requested.stream().map(account -> account.id).collect(Collectors.toSet()));
    }

    @Override
    public List<Long> pullRequests() {
        return state.pulls.stream().map(pull -> pull.number).toList();
    }

    @Override
    public List<String> comments(long number) {
        return state.comments.stream()
                .filter(comment -> comment.pull.number == number)
                .map(comment -> comment.text)
                .toList();
    }

    @Override
    public Optional<Forge.CommitStatus.State> status(String commit) {
        return new FakeGitHubRules(state)
                .check(commit, Forge.STATUS_NAME)
                .map(name -> Forge.CommitStatus.State.valueOf(name.toUpperCase(Locale.ROOT)));
    }

    @Override
    public void failWith(int status) {
        Response failure = Response.empty(status);
        server.failWith =
                status == 0 ? null : status == 429 ? failure.with("Retry-After", RETRY_AFTER.toSeconds()) : failure;
    }

    @Override
    public void loseAnswerOf(Creation creation) {
        server.loseAnswerOf = "POST /api/v3/repos/" + FakeGitHubState.PATH
                + (creation == Creation.COMMENT ? "/issues/1/comments" : "/pulls");
    }

    @Override
    public void limitPageSize(int rows) {
        github.largestPage = rows;
    }

    @Override
    public List<String> requests() {
        return server.requests();
    }

    @Override
    public void advance(Duration time) {
        server.advance(time);
    }

    @Override
    public void close() {
        github.close();
    }
}

package dev.holdpoint.e2e.forge;

import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.gitlab.GitLabForge;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A project in a subgroup of {@link FakeGitLab}. The attestor's token cannot write to the API. */
final class GitLabRepository implements HostedRepository {
    /** How long a person looks at a merge request before they act. */
    private static final Duration READING = Duration.ofSeconds(10);

    final FakeGitLab gitlab;
    final FakeGitLabProject project;
    private final FakeForgeServer server;
    private final Map<String, String> tokens = new HashMap<>();

    private GitLabRepository(Path folder, boolean premium, boolean operatorIsBot) throws IOException {
        gitlab = new FakeGitLab(folder, Shop.NOW, premium);
        project = gitlab.project;
        server = gitlab.server;
        server.account("operator", operatorIsBot);
        server.account(BOT, true);
        WRITERS.forEach(name -> join(name, FakeGitLab.MAINTAINER));
        join(BOT, FakeGitLab.DEVELOPER);
        join("mallory", FakeGitLab.REPORTER);
    }

    /** A push resets approvals, and the operator has a project access token. */
    static GitLabRepository premium(Path folder) throws IOException {
        return new GitLabRepository(folder, true, true);
    }

    /** Approvals survive a push, and the operator has a project access token. */
    static GitLabRepository selfManagedFree(Path folder) throws IOException {
        return new GitLabRepository(folder, false, true);
    }

    /** Approvals survive a push, and the operator cannot reset them: GitLab.com has no project access tokens in this tier. */
    static GitLabRepository hostedFree(Path folder) throws IOException {
        return new GitLabRepository(folder, false, false);
    }

    private void join(String name, int role) {
        project.members.put(account(name), role);
        Set<String> scopes = Set.of(name.equals("attestor") ? "read_api" : "api", "write_repository");
        tokens.put(name, server.issue(account(name), true, scopes, Instant.MAX).secret());
    }

    Account account(String name) {
        return server.account(name);
    }

    ForgeAddress address() {
        return new ForgeAddress(server.url(), "shop/platform", "infra");
    }

    /** Reads a merge request while no request changes it. */
    <T> T read(long number, Function<FakeMergeRequest, T> reading) {
        synchronized (server) {
            return reading.apply(project.mergeRequests.get(number));
        }
    }

    private void act(long number, Consumer<FakeMergeRequest> action) {
        synchronized (server) {
            server.advance(READING);
            action.accept(project.mergeRequests.get(number));
        }
    }

    @Override
    public ForgeType type() {
        return ForgeType.GitLab;
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.MARKS_BOTS);
    }

    @Override
    public String host() {
        return server.host();
    }

    @Override
    public Path folder() {
        return project.git.folder();
    }

    @Override
    public String gitUrl() {
        return server.url() + "/" + FakeGitLabProject.PATH + ".git";
    }

    @Override
    public Path caFile() {
        return server.caFile();
    }

    @Override
    public long id(String account) {
        return account(account).id;
    }

    @Override
    public String token(String account) {
        return tokens.get(account);
    }

    @Override
    public Forge forge(Supplier<String> token) {
        return new GitLabForge(address(), token, Optional.of(server.trust()), server.clock());
    }

    @Override
    public long open(String account, String branch, String title, String body) {
        synchronized (server) {
            return project.open(account(account), branch, "main", title, body).iid;
        }
    }

    @Override
    public long openDraft(String account, String branch, String title) {
        return open(account, branch, "Draft: " + title, "");
    }

    @Override
    public String fork(String account) {
        try {
            return server.url() + "/" + project.fork(account(account)) + ".git";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long openFromFork(String account, String branch, String title) {
        synchronized (server) {
            return project.openFromFork(account(account), branch, "main", title).iid;
        }
    }

    /** A person whose approval is still shown has only the button that revokes it, and selects that first. */
    @Override
    public void review(String account, long number, ReviewAction action) {
        act(number, request -> {
            switch (action) {
                case APPROVE -> {
                    project.revoke(request, account(account));
                    project.approve(request, account(account));
                }
                case REQUEST_CHANGES -> project.requestChanges(request, account(account));
                case COMMENT -> project.addNote(request, account(account), true, "left review comments");
            }
        });
    }

    @Override
    public void review(String account, long number, ReviewAction action, String commit) {
        throw new UnsupportedOperationException("a review on GitLab names no commit");
    }

    @Override
    public void approve(String account, long number, String text) {
        comment(account, number, text);
        review(account, number, ReviewAction.APPROVE);
    }

    @Override
    public void dismiss(String account, long number) {
        act(number, request -> project.revoke(request, account(account)));
    }

    /** Removing a request for changes leaves its system note. */
    @Override
    public void retractRejection(String account, long number) {
        act(number, request -> {
            request.reviewers.remove(account(account));
            request.changesRequestedBy.remove(account(account));
            project.addNote(request, account(account), true, "removed review request for @" + account(account).login);
        });
    }

    /** Remove, by DestroyRequestedChangesService, writes no note. */
    @Override
    public void dismissRejection(String account, long number) {
        act(number, request -> request.changesRequestedBy.remove(account(account)));
    }

    @Override
    public long comment(String account, long number, String text) {
        act(number, request -> project.comment(request, account(account), text));
        return read(number, request -> request.comments().getLast().id);
    }

    @Override
    public void editComment(String account, long number, long comment, String text) {
        act(number, request -> project.edit(request, request.note(comment).orElseThrow(), account(account), text));
    }

    @Override
    public void closePullRequest(String account, long number) {
        act(number, request -> project.setState(request, "closed"));
    }

    @Override
    public void merge(String account, long number) {
        act(number, request -> project.merge(request, account(account)));
    }

    @Override
    public void protect(Protection rules) {
        synchronized (server) {
            project.protectedBranches.put("main", rules.operatorMayPush() ? FakeGitLab.MAINTAINER : FakeGitLab.NO_ONE);
            project.git.restrictPushes(
                    "main", Optional.of(account("operator").login).filter(any -> rules.operatorMayPush()));
            project.pipelinesMustSucceed = true;
            project.requiredApprovals = rules.requiredReviews();
            project.resetApprovalsOnPush = rules.dismissStale();
            project.squashOption = rules.squashOnly() ? "always" : "default_off";
            gitlab.pipelines.configure(rules.requiredChecks());
        }
    }

    @Override
    public void check(String commit, String name, Forge.CommitStatus.State state) {
        synchronized (server) {
            gitlab.pipelines.report(
                    commit,
                    name,
                    switch (state) {
                        case PENDING -> "running";
                        case SUCCESS -> "success";
                        case FAILURE -> "failed";
                    });
        }
    }

    @Override
    public void requireUpToDate() {
        synchronized (server) {
            if (project.mergeMethod.equals("merge")) {
                project.mergeMethod = "rebase_merge";
            }
        }
    }

    @Override
    public void requireSignedCommits() {
        synchronized (server) {
            project.pushRule.put("reject_unsigned_commits", true);
            project.git.refuseUnsigned();
        }
    }

    @Override
    public void addSigningKey(String account, String sshPublicKey) {
        project.git.addSigner(account + "@shop.example", sshPublicKey);
    }

    @Override
    public void updateBranch(String account, long number) {
        act(
                number,
                request -> project.push(
                        account(account),
                        request.source,
                        project.git.mergeCommit(
                                request.latest().head(),
                                project.head(request.target).orElseThrow(),
                                "Merge branch '" + request.target + "'")));
    }

    @Override
    public void setDraft(long number, boolean draft) {
        act(number, request -> {
            request.title = (draft ? "Draft: " : "") + request.title.replaceFirst("^Draft: ", "");
            request.updated = project.tick();
        });
    }

    @Override
    public void requestChanges(String account, long number, String text, String path, int line, String lineComment) {
        act(number, request -> {
            project.comment(request, account(account), text);
            project.comment(request, account(account), lineComment).position =
                    Map.of("new_path", path, "new_line", line);
            project.requestChanges(request, account(account));
        });
    }

    @Override
    public void rename(String account, String login) {
        account(account).login = login;
    }

    @Override
    public PullRequestPage page(long number) {
        return read(
                number,
                request -> new PullRequestPage(
                        server.url() + "/" + FakeGitLabProject.PATH + "/-/merge_requests/" + number,
                        switch (request.state) {
                            case "opened" -> PullRequestState.Open;
                            case "merged" -> PullRequestState.Merged;
                            default -> PullRequestState.Closed;
                        },
                        request.isDraft(),
                        request.author.id,
                        request.description,
                        request.latest().head(),
                        Optional.ofNullable(request.mergeCommit).or(() -> Optional.ofNullable(request.squashCommit)),
                        Set.copyOf(request.labels),
                        request.reviewers.stream().map(reviewer -> reviewer.id).collect(Collectors.toSet())));
    }

    @Override
    public List<Long> pullRequests() {
        synchronized (server) {
            return List.copyOf(project.mergeRequests.keySet());
        }
    }

    @Override
    public List<String> comments(long number) {
        return read(
                number,
                request -> request.comments().stream().map(note -> note.body).toList());
    }

    @Override
    public Optional<Forge.CommitStatus.State> status(String commit) {
        synchronized (server) {
            return gitlab.pipelines.shownFor(commit).stream()
                    .flatMap(pipeline -> gitlab.pipelines.jobs(pipeline).stream())
                    .filter(job -> job.name().equals(Forge.STATUS_NAME))
                    .map(job -> switch (job.state()) {
                        case "pending" -> Forge.CommitStatus.State.PENDING;
                        case "success" -> Forge.CommitStatus.State.SUCCESS;
                        case "failed" -> Forge.CommitStatus.State.FAILURE;
                        default -> throw new AssertionError("the status was left as " + job.state());
                    })
                    .findFirst();
        }
    }

    @Override
    public void failWith(int status) {
        Response response = Response.empty(status);
        server.failWith =
                status == 0 ? null : status == 429 ? response.with("Retry-After", RETRY_AFTER.toSeconds()) : response;
    }

    @Override
    public void loseAnswerOf(Creation creation) {
        server.loseAnswerOf = "POST /api/v4/projects/" + FakeGitLabProject.PATH.replace("/", "%2F") + "/merge_requests"
                + (creation == Creation.COMMENT ? "/" : "");
    }

    @Override
    public void limitPageSize(int rows) {
        gitlab.largestPage = rows;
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
        gitlab.close();
    }
}

package dev.holdpoint.e2e.forge;

import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeForgeServer.Push;
import dev.holdpoint.e2e.forge.FakeMergeRequest.Approval;
import dev.holdpoint.e2e.forge.FakeMergeRequest.Note;
import dev.holdpoint.e2e.forge.FakeMergeRequest.Version;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What GitLab does in a project when somebody pushes, comments or reviews. The comments name the classes of GitLab that do it. */
final class FakeGitLabProject {
    static final long ID = 77;
    static final String PATH = "shop/platform/infra";

    private static final String HEADS = "refs/heads/";
    private static final Pattern QUICK_ACTION = Pattern.compile(
            "^/(approve|close|merge|label|title)(?: [^\n]*)?(?:\n|$)",
            Pattern.MULTILINE | Pattern.UNIX_LINES | Pattern.CASE_INSENSITIVE);
    private static final Pattern CLOSING =
            Pattern.compile("(?i)\\b(?:close[sd]?|fix(?:es|ed)?|resolve[sd]?):? +#([0-9]+)");

    final BareRepository git;
    boolean premium;
    final Map<Long, FakeMergeRequest> mergeRequests = new TreeMap<>();
    final Map<Account, Integer> members = new HashMap<>();
    final Map<String, String> labelColors = new HashMap<>();
    final List<PushEvent> events = new ArrayList<>();

    /** By branch name or wildcard, the lowest access level that may push. The Git server enforces only {@code protect}. */
    final Map<String, Integer> protectedBranches = new HashMap<>();

    /** Every quick action that was run, as {@code ACCOUNT /NAME}. */
    final List<String> quickActions = new ArrayList<>();

    boolean pipelinesMustSucceed;
    boolean threadsMustBeResolved;
    boolean resetApprovalsOnPush = true;
    int requiredApprovals;
    String mergeMethod = "merge";
    String squashOption = "default_off";

    /** The lowest access level that may merge into a protected branch. */
    int mergeLevel = FakeGitLab.MAINTAINER;

    final List<String> protectedTags = new ArrayList<>();

    /** The fields of the project's push rule. */
    final Map<String, Object> pushRule = new HashMap<>();

    /** Runs in the background for each new head of a merge request. */
    Consumer<FakeMergeRequest> onNewHead = request -> {};

    private final FakeForgeServer server;
    private final Queue<Runnable> jobs = new ArrayDeque<>();
    private final Map<Account, BareRepository> forks = new HashMap<>();
    private boolean jobsHeld;
    private long lastId = 5000;

    /** @param branch null for a push of more than three branches */
    record PushEvent(long id, Account author, String action, String branch, Instant created, String from, String to) {
        PushEvent(long id, Account author, String action, String branch, Instant created) {
            this(id, author, action, branch, created, null, null);
        }
    }

    FakeGitLabProject(FakeForgeServer server, boolean premium) throws IOException {
        this.server = server;
        this.premium = premium;
        git = server.createRepository(PATH, this::pushed);
    }

    long nextId() {
        return ++lastId;
    }

    /** Background jobs wait until {@link #runJobs}, as on a busy GitLab. */
    void holdJobs() {
        jobsHeld = true;
    }

    void runJobs() {
        synchronized (server) {
            jobsHeld = false;
            while (!jobs.isEmpty()) {
                jobs.remove().run();
            }
        }
    }

    private void inBackground(Runnable job) {
        if (jobsHeld) {
            jobs.add(job);
        } else {
            job.run();
        }
    }

    /** Each record gets a later time than the one before. */
    Instant tick() {
        server.advance(Duration.ofMillis(7));
        return server.now();
    }

    Optional<String> head(String branch) {
        return git.at(HEADS + branch);
    }

    /** Creates the account's fork and returns its path. */
    String fork(Account owner) throws IOException {
        String path = owner.login + "/infra";
        BareRepository fork = server.createRepository(path, push -> pushedToFork(owner, push));
        fork.git("fetch", "-q", git.folder().toString(), HEADS + "*:" + HEADS + "*");
        forks.put(owner, fork);
        return path;
    }

    FakeMergeRequest openFromFork(Account author, String source, String target, String title) {
        FakeMergeRequest request = add(author, source, target, title);
        request.fork = true;
        addVersion(request, fetchFromFork(author, source));
        return request;
    }

    private void pushedToFork(Account owner, Push push) {
        mergeRequests.values().stream()
                .filter(it -> it.isOpen()
                        && it.fork
                        && it.author.equals(owner)
                        && push.ref().equals(HEADS + it.source))
                .forEach(it -> follow(it, push, fetchFromFork(owner, it.source)));
    }

    private String fetchFromFork(Account owner, String branch) {
        git.git("fetch", "-q", forks.get(owner).folder().toString(), HEADS + branch);
        return forks.get(owner).at(HEADS + branch).orElseThrow();
    }

    private FakeMergeRequest add(Account author, String source, String target, String title) {
        FakeMergeRequest request = new FakeMergeRequest(mergeRequests.size() + 1L, author, source, target, tick());
        mergeRequests.put(request.iid, request);
        request.title = title;
        return request;
    }

    FakeMergeRequest open(Account author, String source, String target, String title, String description) {
        FakeMergeRequest request = add(author, source, target, title);
        addVersion(request, head(source).orElseThrow());
        describe(request, author, description);
        return request;
    }

    void describe(FakeMergeRequest request, Account editor, String description) {
        request.description = runQuickActions(request, editor, description);
    }

    private void addVersion(FakeMergeRequest request, String head) {
        addVersion(request, head, true);
    }

    private void addVersion(FakeMergeRequest request, String head, boolean startsPipeline) {
        String base = git.git("merge-base", HEADS + request.target, head);
        request.versions.add(new Version(nextId(), head, base, tick()));
        git.set("refs/merge-requests/" + request.iid + "/head", head);
        if (startsPipeline) {
            inBackground(() -> onNewHead.accept(request));
        }
    }

    void setState(FakeMergeRequest request, String state) {
        request.state = state;
        request.updated = tick();
    }

    /** ClosingIssueExtractor reads the raw description, code blocks included. */
    List<String> issuesClosedBy(FakeMergeRequest request) {
        return CLOSING.matcher(request.description)
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    Note comment(FakeMergeRequest request, Account author, String text) {
        return addNote(request, author, false, runQuickActions(request, author, text));
    }

    void edit(FakeMergeRequest request, Note note, Account editor, String text) {
        note.body = runQuickActions(request, editor, text);
        note.updated = tick();
        request.touch(note.updated);
    }

    Note addNote(FakeMergeRequest request, Account author, boolean system, String body) {
        Note note = new Note(nextId(), author, system, body, tick());
        request.notes.add(note);
        request.touch(note.created);
        return note;
    }

    /** QuickActions::Extractor, but stricter: it makes no exception for code blocks. Returns the text that is stored. */
    private String runQuickActions(FakeMergeRequest request, Account sender, String text) {
        Matcher actions = QUICK_ACTION.matcher(text.replace("\r", ""));
        return actions.replaceAll(action -> {
                    String name = action.group(1).toLowerCase(Locale.ROOT);
                    quickActions.add(sender.login + " /" + name);
                    if (name.equals("approve")) {
                        approve(request, sender);
                    } else if (name.equals("close")) {
                        setState(request, "closed");
                    }
                    return "";
                })
                .stripTrailing();
    }

    /** ApprovalService. Returns false if the account's approval is still there, however old. */
    boolean approve(FakeMergeRequest request, Account account) {
        if (request.approvals.putIfAbsent(account, new Approval(tick(), patch(request))) != null) {
            return false;
        }
        request.changesRequestedBy.remove(account);
        inBackground(() -> addNote(request, account, true, "approved this merge request"));
        return true;
    }

    /** RemoveApprovalService. */
    void revoke(FakeMergeRequest request, Account account) {
        if (request.approvals.remove(account) != null) {
            addNote(request, account, true, "unapproved this merge request");
        }
    }

    /** UpdateReviewerStateService. Only a listed reviewer loses their approval. */
    void requestChanges(FakeMergeRequest request, Account account) {
        addNote(request, account, true, "requested changes");
        if (members.getOrDefault(account, 0) >= FakeGitLab.DEVELOPER) {
            request.changesRequestedBy.add(account);
        }
        if (request.reviewers.contains(account)) {
            request.approvals.remove(account);
        }
    }

    /** The merge button. */
    void merge(FakeMergeRequest request, Account account) {
        String base = head(request.target).orElseThrow();
        push(account, request.target, git.mergeCommit(base, request.latest().head(), "Merge branch " + request.source));
    }

    /** Moves a branch to a commit that the repository has already. */
    void push(Account account, String branch, String commit) {
        Optional<String> before = head(branch);
        git.set(HEADS + branch, commit);
        pushed(new Push(account, HEADS + branch, before, Optional.of(commit)));
    }

    private String patch(FakeMergeRequest request) {
        return git.git("diff", request.latest().base(), request.latest().head()).replaceAll("(?m)^(index|@@) .*$", "");
    }

    private void pushed(Push push) {
        if (push.ref().startsWith(HEADS)) {
            inBackground(() -> refresh(push, push.ref().substring(HEADS.length())));
        }
    }

    /** MergeRequests::RefreshService. It reads the branches as they are when it runs, not as they were after the push. */
    private void refresh(Push push, String branch) {
        String action = push.before().isEmpty() ? "created" : push.after().isEmpty() ? "removed" : "pushed";
        events.add(new PushEvent(
                nextId(),
                push.pusher(),
                action,
                branch,
                tick(),
                push.before().orElse(null),
                push.after().orElse(null)));
        for (FakeMergeRequest request : mergeRequests.values()) {
            if (request.isOpen() && request.target.equals(branch)) {
                detectMerge(request, push);
            } else if (request.isOpen() && !request.fork && request.source.equals(branch)) {
                head(branch).ifPresentOrElse(head -> follow(request, push, head), () -> setState(request, "closed"));
            }
        }
    }

    /** ManualMergeDetector: the stored head must be among the pushed commits, and the stored diff must not be empty. */
    private void detectMerge(FakeMergeRequest request, Push push) {
        Version stored = request.latest();
        if (!stored.head().equals(stored.base())
                && push.after()
                        .filter(after -> git.contains(after, stored.head()))
                        .isPresent()
                && push.before()
                        .filter(before -> git.contains(before, stored.head()))
                        .isEmpty()) {
            request.mergeCommit = push.after().get();
            setState(request, "merged");
        }
    }

    private void follow(FakeMergeRequest request, Push push, String head) {
        // Git::ProcessRefChangesService starts pipelines for the first four refs of a push only.
        addVersion(request, head, push.index() < 4);
        // A push that only removes commits leaves no note.
        if (push.before().filter(before -> git.contains(before, head)).isEmpty()) {
            addNote(request, push.pusher(), true, "added 1 commit\n\n<ul><li>" + head + "</li></ul>");
        }
        if (premium && resetApprovalsOnPush) {
            request.approvalsSyncing = true;
            inBackground(() -> {
                request.approvals
                        .values()
                        .removeIf(approval -> !approval.patch().equals(patch(request)));
                request.approvalsSyncing = false;
            });
        }
    }
}

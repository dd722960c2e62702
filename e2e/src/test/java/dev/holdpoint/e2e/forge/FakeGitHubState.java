package dev.holdpoint.e2e.forge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeForgeServer.Push;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The fake GitHub's one repository, and how pushes change it. Callers synchronize on the server. */
final class FakeGitHubState {
    static final String OWNER = "shop";
    static final String NAME = "infra";
    static final String PATH = OWNER + "/" + NAME;
    static final String HEADS = "refs/heads/";

    final FakeForgeServer server;
    final BareRepository git;
    final List<Pull> pulls = new ArrayList<>();
    final List<Comment> comments = new ArrayList<>();
    final List<Activity> activities = new ArrayList<>();
    final List<CheckRun> checkRuns = new ArrayList<>();
    final List<WorkflowRun> workflowRuns = new ArrayList<>();
    final List<Ruleset> rulesets = new ArrayList<>();

    /** For these, {@code branches} is one of GitHub's own patterns for tags. */
    final List<Ruleset> tagRulesets = new ArrayList<>();

    /** Whether the token is one of those that may not list collaborators. */
    boolean collaboratorsHidden;

    /** Whether this is a private repository on GitHub Free. */
    boolean freePlan;

    /** By name, the colour. */
    final Map<String, String> labels = new HashMap<>();

    /** By commit, the latest status of each context. */
    final Map<String, Map<String, ObjectNode>> statuses = new HashMap<>();

    /** The role of each collaborator: read, write or admin. */
    final Map<Account, String> collaborators = new LinkedHashMap<>();

    /** By path. */
    final Map<String, BareRepository> forks = new HashMap<>();

    /** The merge methods that the repository's settings allow. */
    Set<String> mergeMethods = Set.of("merge", "squash", "rebase");

    /** The classic protection of main, by the names of GraphQL's {@code RefUpdateRule}; empty for none. */
    Map<String, Object> classic = Map.of();

    /** The one code owner of all files. */
    Optional<Account> codeOwner = Optional.empty();

    /** Whether GitHub has yet to compute {@code mergeable}. */
    boolean computing;

    /** Whether only their owners can read the forks. */
    boolean privateForks;

    /** Pushes at or after this time are not listed yet. */
    Instant activityListedUntil = Instant.MAX;

    private long lastId = 5_000_000_000L;

    static final class Pull {
        long number;
        Account author;

        /** The path of the repository that has the head branch. */
        String source;

        String head;
        String base;
        String commit;
        String title;
        String body;
        boolean draft;
        boolean open = true;
        Optional<String> mergeCommit = Optional.empty();
        Instant created;
        Instant updated;
        final Set<String> labels = new LinkedHashSet<>();
        final Set<Account> requested = new LinkedHashSet<>();
        final List<Review> reviews = new ArrayList<>();

        boolean isFork() {
            return !source.equals(PATH);
        }
    }

    static final class Review {
        long id;
        Account author;
        String state;
        String commit;
        Instant submitted;
        String text = "";
        final List<LineComment> lines = new ArrayList<>();

        /** The state before a dismissal, as its event names it. */
        String dismissed;

        void dismiss() {
            dismissed = state.toLowerCase(Locale.ROOT);
            state = "DISMISSED";
        }
    }

    static final class Comment {
        long id;
        Pull pull;
        Account author;
        String text;
        Instant edited;
        Instant created;
        Instant updated;
    }

    /** Each starts a thread, which stays unresolved. */
    record LineComment(long id, String path, int line, String text) {}

    record WorkflowRun(long suite, String commit, long workflow, String event) {}

    record Activity(long id, String repository, Push push, String type, Instant time) {}

    /** @param fields as the last request left them */
    record CheckRun(long id, Account app, ObjectNode fields, List<ObjectNode> annotations) {}

    /** @param branches a regular expression
     * @param rules their types
     * @param parameters by type; without any, a required status check is named holdpoint */
    record Ruleset(
            String name,
            String branches,
            List<String> rules,
            Set<Account> bypass,
            Map<String, Map<String, ?>> parameters) {
        Ruleset(String name, String branches, List<String> rules, Set<Account> bypass) {
            this(name, branches, rules, bypass, Map.of());
        }
    }

    FakeGitHubState(FakeForgeServer server) throws IOException {
        this.server = server;
        this.git = server.createRepository(PATH, push -> pushed(PATH, push));
    }

    /** Returns the fork's path. A fork shares its objects with the repository, as on GitHub. */
    String fork(Account owner) throws IOException {
        String path = owner.login + "/" + NAME;
        BareRepository fork = server.createRepository(path, push -> {
            push.after()
                    .ifPresent(commit ->
                            git.git("fetch", "-q", forks.get(path).folder().toString(), commit));
            pushed(path, push);
        });
        fork.git("fetch", "-q", git.folder().toString(), HEADS + "*:" + HEADS + "*");
        forks.put(path, fork);
        return path;
    }

    /** GitHub's times have whole seconds. */
    Instant now() {
        return server.now().truncatedTo(ChronoUnit.SECONDS);
    }

    long nextId() {
        return ++lastId;
    }

    Optional<Pull> pull(long number) {
        return number < 1 || number > pulls.size() ? Optional.empty() : Optional.of(pulls.get((int) number - 1));
    }

    Optional<Comment> comment(long id) {
        return comments.stream().filter(comment -> comment.id == id).findFirst();
    }

    Pull open(Account author, String source, String head, String base, String title, String body) {
        Pull pull = new Pull();
        pulls.add(pull);
        pull.number = pulls.size();
        pull.author = author;
        pull.source = source;
        pull.head = head;
        pull.base = base;
        pull.title = title;
        pull.body = body;
        pull.created = now();
        moveHead(pull, forks.getOrDefault(source, git).at(HEADS + head).orElseThrow());
        return pull;
    }

    void close(Pull pull, Optional<String> mergeCommit) {
        pull.open = false;
        pull.mergeCommit = mergeCommit;
        pull.updated = now();
    }

    /** @param commit null for a review whose commit GitHub no longer has */
    Review review(Pull pull, Account author, String state, String commit) {
        Review review = new Review();
        review.id = nextId();
        review.author = author;
        review.state = state;
        review.commit = commit;
        review.submitted = now();
        pull.reviews.add(review);
        pull.requested.remove(author);
        pull.updated = now();
        return review;
    }

    Comment comment(Pull pull, Account author, String text) {
        Comment comment = new Comment();
        comment.id = nextId();
        comment.pull = pull;
        comment.author = author;
        comment.created = now();
        comment.text = text;
        comment.updated = now();
        comments.add(comment);
        pull.updated = now();
        return comment;
    }

    /** Leaves the pull request's own time as it is. */
    void edit(Comment comment, String text) {
        comment.edited = now();
        comment.text = text;
        comment.updated = now();
    }

    /** The merge button. */
    String merge(Pull pull, Account person) {
        return merge(pull, person, "merge", "Merge pull request #" + pull.number);
    }

    /** A rebase is modelled for one commit only: it keeps the head's message. */
    String merge(Pull pull, Account person, String method, String message) {
        String before = git.at(HEADS + pull.base).orElseThrow();
        String merge = method.equals("merge")
                ? git.mergeCommit(before, pull.commit, message)
                : git.squashCommit(
                        before,
                        pull.commit,
                        method.equals("squash") ? message : git.git("log", "-1", "--format=%B", pull.commit),
                        pull.author.login);
        close(pull, Optional.of(merge));
        push(person, pull.base, merge);
        return merge;
    }

    /** Moves a branch to a commit that the repository has already. */
    void push(Account person, String branch, String commit) {
        Optional<String> before = git.at(HEADS + branch);
        git.set(HEADS + branch, commit);
        pushed(PATH, new Push(person, HEADS + branch, before, Optional.of(commit)));
    }

    void pushed(String repository, Push push) {
        if (!push.ref().startsWith(HEADS)) {
            return;
        }
        String type = type(push);
        activities.add(new Activity(nextId(), repository, push, type, now()));
        for (Pull pull : pulls.stream().filter(it -> it.open).toList()) {
            if (repository.equals(pull.source) && push.ref().equals(HEADS + pull.head)) {
                headPushed(pull, push, type.equals("force_push"));
            } else if (repository.equals(PATH)
                    && push.ref().equals(HEADS + pull.base)
                    && push.after()
                            .filter(base -> git.contains(base, pull.commit))
                            .isPresent()) {
                close(pull, push.after());
            }
        }
    }

    private String type(Push push) {
        if (push.before().isEmpty() || push.after().isEmpty()) {
            return push.before().isEmpty() ? "branch_creation" : "branch_deletion";
        }
        return git.contains(push.after().get(), push.before().get()) ? "push" : "force_push";
    }

    /** GitHub is known to move reviews when the diff stays the same. The fake assumes the worst: every force-push moves them. */
    private void headPushed(Pull pull, Push push, boolean forced) {
        if (push.after().isEmpty()) {
            close(pull, Optional.empty());
            return;
        }
        String commit = push.after().get();
        boolean sameFiles = git.git("diff", "--name-only", pull.commit, commit).isEmpty();
        if (!sameFiles && new FakeGitHubRules(this).has(pull.base, "pull_request", "dismiss_stale_reviews_on_push")) {
            pull.reviews.stream()
                    .filter(review -> review.state.equals("APPROVED"))
                    .forEach(Review::dismiss);
        }
        if (forced || sameFiles || keepsDiff(pull, commit)) {
            pull.reviews.stream().filter(review -> review.commit != null).forEach(review -> review.commit = commit);
        }
        moveHead(pull, commit);
        // Only a later push to the base marks a pull request as merged; one that has no commits left is closed.
        if (lastPushed(pull.base).filter(base -> git.contains(base, commit)).isPresent()) {
            close(pull, Optional.empty());
        }
    }

    /** True for a clean merge of the base branch. */
    private boolean keepsDiff(Pull pull, String commit) {
        String since = HEADS + pull.base + "...";
        return git.git("rev-parse", commit + "^@").lines().count() > 1
                && git.git("diff", since + pull.commit).equals(git.git("diff", since + commit));
    }

    private Optional<String> lastPushed(String branch) {
        return activities.reversed().stream()
                .filter(activity -> activity.repository().equals(PATH))
                .map(Activity::push)
                .filter(push -> push.ref().equals(HEADS + branch))
                .findFirst()
                .flatMap(Push::after);
    }

    private void moveHead(Pull pull, String commit) {
        pull.commit = commit;
        pull.updated = now();
        git.set("refs/pull/" + pull.number + "/head", commit);
    }
}

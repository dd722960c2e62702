package dev.holdpoint.reconcile.watch;

import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.ForgeIssues;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One observation of a forge's pull requests, for all their stacks. Each fact is read on first use, and again only after a failure, a
 * write or {@link #forget}. No fact is older than this object. Polls use {@link #source}. Concurrent readers share one request.
 */
public final class ObservedForge implements Forge {
    private final Forge source;
    private final Map<Long, Map<List<Object>, CompletableFuture<Object>>> facts = new ConcurrentHashMap<>();

    public ObservedForge(Forge source) {
        this.source = source;
    }

    public Forge source() {
        return source;
    }

    /** The next reads of this pull request begin after this call. */
    public void forget(long number) {
        facts.remove(number);
    }

    @SuppressWarnings("unchecked") // A key begins with the name of the method, which has one result type.
    private <T> T read(long number, Supplier<T> request, Object... key) {
        Map<List<Object>, CompletableFuture<Object>> known =
                facts.computeIfAbsent(number, any -> new ConcurrentHashMap<>());
        CompletableFuture<Object> own = new CompletableFuture<>();
        CompletableFuture<Object> earlier = known.putIfAbsent(List.of(key), own);
        if (earlier != null) {
            return (T) Concurrently.result(earlier);
        }
        try {
            T fact = request.get();
            own.complete(fact);
            return fact;
        } catch (RuntimeException | Error e) {
            known.remove(List.of(key), own);
            own.completeExceptionally(e);
            throw e;
        }
    }

    @Override
    public Optional<PullRequest> get(long number) {
        return read(number, () -> source.get(number), "get");
    }

    @Override
    public Set<Push> pushes(PullRequest pull) {
        return read(pull.number(), () -> source.pushes(pull), "pushes", pull);
    }

    @Override
    public List<UnmetRule> unmetRules(PullRequest pull) {
        return read(pull.number(), () -> source.unmetRules(pull), "unmetRules", pull);
    }

    @Override
    public List<UnmetRule> omittedChecks(PullRequest pull, List<String> earlier) {
        return read(pull.number(), () -> source.omittedChecks(pull, earlier), "omittedChecks", pull, earlier);
    }

    @Override
    public List<UnmetRule> unmetSignatures(PullRequest pull, boolean declared, Predicate<String> byOperator) {
        return read(
                pull.number(),
                () -> source.unmetSignatures(pull, declared, byOperator),
                "unmetSignatures",
                pull,
                declared);
    }

    @Override
    public List<Remark> remarks(long number) {
        return read(number, () -> source.remarks(number), "remarks");
    }

    @Override
    public Optional<Comment> comment(long number, Optional<Long> id, String marker) {
        return read(number, () -> source.comment(number, id, marker), "comment", id, marker);
    }

    @Override
    public List<UserComment> comments(long number) {
        return read(number, () -> source.comments(number), "comments");
    }

    @Override
    public List<ForgeReview> reviews(long number) {
        return read(number, () -> source.reviews(number), "reviews");
    }

    @Override
    public void requestReviewsAgain(long number, List<Long> accounts, Renewal renewal, String revision) {
        forget(number);
        source.requestReviewsAgain(number, accounts, renewal, revision);
    }

    @Override
    public void setDraft(long number, boolean draft) {
        forget(number);
        source.setDraft(number, draft);
    }

    @Override
    public void edit(long number, String title, String body) {
        forget(number);
        source.edit(number, title, body);
    }

    @Override
    public MergeResult merge(PullRequest pull, String head, String title, String body, boolean mayRebase) {
        forget(pull.number());
        return source.merge(pull, head, title, body, mayRebase);
    }

    @Override
    public void close(long number) {
        forget(number);
        source.close(number);
    }

    @Override
    public Optional<String> markMerged(long number, String commit) {
        forget(number);
        return source.markMerged(number, commit);
    }

    @Override
    public long writeComment(long number, Optional<Long> id, String text) {
        forget(number);
        return source.writeComment(number, id, text);
    }

    @Override
    public void requestReviews(long number, List<Long> accounts, Renewal renewal) {
        forget(number);
        source.requestReviews(number, accounts, renewal);
    }

    @Override
    public void setLabel(PullRequest pull, Optional<Label> label) {
        source.setLabel(pull, label);
    }

    @Override
    public String address() {
        return source.address();
    }

    @Override
    public int commentLimit() {
        return source.commentLimit();
    }

    @Override
    public String fileUrl(String commit, String path) {
        return source.fileUrl(commit, path);
    }

    @Override
    public PullRequest open(String head, String base, String title, String body, boolean draft) {
        return source.open(head, base, title, body, draft);
    }

    @Override
    public List<PullRequest> listOpen() {
        return source.listOpen();
    }

    @Override
    public String headRef(long number) {
        return source.headRef(number);
    }

    @Override
    public boolean hasRequiredReviews(PullRequest pull, Set<String> commits, Set<Long> editors) {
        return source.hasRequiredReviews(pull, commits, editors);
    }

    @Override
    public void setStatus(String commit, CommitStatus status) {
        source.setStatus(commit, status);
    }

    @Override
    public void keepChecks(PullRequest before, String pushed) {
        source.keepChecks(before, pushed);
    }

    @Override
    public Activity activity(Optional<Instant> since) {
        return source.activity(since);
    }

    @Override
    public ForgeIssues issues() {
        return source.issues();
    }
}

package dev.holdpoint.ports.forge;

import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The pull requests of one repository on a forge, as one account sees them. Every call throws {@link Unavailable} when the forge
 * is down or limits our rate, and {@link Stalled} when it refuses the token. Every write is safe to repeat.
 */
public interface Forge {
    /** Holdpoint owns the labels that start with this. */
    String LABEL_PREFIX = "holdpoint/";

    /** The name of Holdpoint's commit status. */
    String STATUS_NAME = "holdpoint";

    /** The address by which the roster names this forge, such as {@code git.example.com}. */
    String address();

    /** The most characters that a comment may have. */
    int commentLimit();

    /** The web page of a file at a commit. */
    String fileUrl(String commit, String path);

    /** Opens a pull request, or returns the open one that the two branches already have. */
    PullRequest open(String head, String base, String title, String body, boolean draft);

    /** Opens one that is ready for review. */
    default PullRequest open(String head, String base, String title, String body) {
        return open(head, base, title, body, false);
    }

    /** Marks a pull request as a draft, or as ready for review. */
    void setDraft(long number, boolean draft);

    /** Empty if the pull request was deleted. */
    Optional<PullRequest> get(long number);

    /** Every open pull request of the repository. */
    List<PullRequest> listOpen();

    /** The ref of this repository that follows a pull request's head, also when its branch is in a fork. */
    String headRef(long number);

    /** Replaces the title and the description. A draft stays a draft. */
    void edit(long number, String title, String body);

    /**
     * The pushes to a pull request's branch by accounts other than ours, also before it was opened as far as the forge tells. In case
     * of doubt a push is included. A push may take some seconds to show.
     */
    Set<Push> pushes(PullRequest pull);

    /** The ids of the accounts in {@link #pushes}. */
    default Set<Long> pushers(PullRequest pullRequest) {
        return pushes(pullRequest).stream().map(Push::account).collect(Collectors.toSet());
    }

    /**
     * The base branch's rules that keep the pull request's head from being merged now, apart from Holdpoint's own status and signatures. Works with
     * a writer's token.
     */
    List<UnmetRule> unmetRules(PullRequest pull);

    /**
     * The unmet checks of earlier commits that the head's pipeline leaves out. Empty on a forge that requires checks by name.
     *
     * @param earlier the commits below the head that have the same edits, newest first
     */
    default List<UnmetRule> omittedChecks(PullRequest pull, List<String> earlier) {
        return List.of();
    }

    /**
     * The reasons for which a rule that requires signed commits refuses the merge.
     *
     * @param declared whether to assume that rule, although the forge does not show it
     * @param byOperator whether the operator has signed a commit
     */
    List<UnmetRule> unmetSignatures(PullRequest pull, boolean declared, Predicate<String> byOperator);

    /**
     * Whether the base branch requires approving reviews, no rule about reviews is unmet, and enough of the approvals that the forge
     * counts were given on these commits by accounts other than ours. False in case of doubt.
     * @param editors the accounts that pushed edits; their approvals and the author's do not count
     */
    boolean hasRequiredReviews(PullRequest pull, Set<String> commits, Set<Long> editors);

    /**
     * Merges with the repository's own method, if {@code head} is still the head. Bypasses no rule. A rebase or fast-forward writes
     * no commit of its own, so the title and body are then unused.
     *
     * @param title without the pull request's number, which is appended
     * @param mayRebase false if a rebase would give other files than a merge; another allowed method is then used
     */
    MergeResult merge(PullRequest pull, String head, String title, String body, boolean mayRebase);

    /** By full ref name, the commits of the merge queue's entries that need Holdpoint's status. Cheap to poll. */
    default Map<String, String> mergeQueue(String baseBranch) {
        return Map.of();
    }

    /** The review texts, line comments and comments by accounts other than ours, oldest first. None is blank or a draft. */
    List<Remark> remarks(long number);

    void close(long number);

    /**
     * Shows a pull request as merged by a commit that is on the base branch already and contains the pull request's head.
     *
     * @return why the forge does not allow that, and what to change; empty when it is done
     */
    Optional<String> markMerged(long number, String commit);

    /** Our comment with this id or, without an id, our first comment that starts with the marker. */
    Optional<Comment> comment(long number, Optional<Long> id, String marker);

    /** The comments by accounts other than ours, oldest first, without the forge's own notes. */
    List<UserComment> comments(long number);

    /** Replaces the text of a comment or, without an id, adds one. Returns its id. */
    long writeComment(long number, Optional<Long> id, String text);

    /** Makes this the only one of Holdpoint's labels on the pull request, and creates it in the repository if needed. */
    void setLabel(PullRequest pullRequest, Optional<Label> label);

    /** On GitLab, a status waits for the project's own pipeline; see {@link #keepStatuses}. */
    void setStatus(String commit, CommitStatus status);

    /** Sets statuses again where the forge no longer shows them, or could not show them yet. Call it with each poll. */
    default void keepStatuses() {}

    /** Holdpoint has pushed a commit without edits onto the head. If that cancels checks for good, {@link #keepStatuses} restarts them. */
    default void keepChecks(PullRequest before, String pushed) {}

    /** Where the statuses are that {@link #keepStatuses} follows, as a short text for {@link #restoreStatuses}. Sends no request. */
    default String saveStatuses() {
        return "";
    }

    /**
     * Follows the statuses from before a restart. If one must be set again, {@link #activity} reports its pull request.
     *
     * @return false if the text cannot be read; the caller must then set all statuses again
     */
    default boolean restoreStatuses(String saved) {
        return true;
    }

    /** Whether polls count against a rate limit that is nearly used up. Sends no request. */
    default boolean isRateLimitLow() {
        return false;
    }

    /**
     * Requests reviews from those of the accounts that can review the repository. Where a person cannot approve twice, their approval
     * of an earlier head is cleared, or they are asked to renew it. A current approval still counts afterwards.
     */
    void requestReviews(long number, List<Long> accounts, Renewal renewal);

    /**
     * The same for people who rejected an earlier revision. They are notified although they are reviewers already.
     *
     * @param revision letters and digits that identify the new revision
     */
    default void requestReviewsAgain(long number, List<Long> accounts, Renewal renewal, String revision) {
        requestReviews(number, accounts, renewal);
    }

    /**
     * The approvals of the current head that a request for reviews outdates.
     *
     * @param before older approvals are outdated
     * @param everyone false if the approvals of accounts that are not asked must be kept
     */
    record Renewal(Instant before, boolean everyone) {
        public static final Renewal NONE = new Renewal(Instant.MIN, false);
    }

    /**
     * All submitted reviews that approve or request changes, dismissed ones included, except those by accounts that the forge marks
     * as bots. A review's commit is the head that the reviewer can have seen, and is empty when that is not certain.
     */
    List<ForgeReview> reviews(long number);

    /**
     * The pull requests that were opened, pushed to, commented on, reviewed, closed or merged.
     *
     * @param since the cursor of the previous call; without one the result has only a cursor
     */
    Activity activity(Optional<Instant> since);

    /** The issues that this account opened. */
    ForgeIssues issues();

    /**
     * A pull request.
     *
     * @param head the branch with the edits; empty if it is in another repository
     * @param own whether this account opened it
     * @param mergeCommit empty unless it is merged
     * @param headCommit may lag behind a push by some seconds
     * @param author the id of the account that opened it
     * @param authorIsBot false if the forge does not tell
     */
    record PullRequest(
            long number,
            String url,
            PullRequestState state,
            String head,
            String base,
            boolean own,
            String body,
            Set<String> labels,
            Optional<String> mergeCommit,
            String title,
            String headCommit,
            long author,
            boolean draft,
            boolean authorIsBot) {
        /** The pull request as it was with an earlier head. */
        public PullRequest at(String commit) {
            return new PullRequest(
                    number,
                    url,
                    state,
                    head,
                    base,
                    own,
                    body,
                    labels,
                    mergeCommit,
                    title,
                    commit,
                    author,
                    draft,
                    authorIsBot);
        }
    }

    /** One update of a pull request's branch. A commit that the forge does not tell is the empty string. */
    record Push(long account, String before, String after) {}

    /**
     * A rule that a pull request does not meet.
     *
     * @param text a lower-case clause that names the cause; contains names from the forge, so escape it for display
     * @param reviewer present for a request for changes whose author the forge names
     */
    record UnmetRule(Kind kind, String text, Optional<Reviewer> reviewer) {
        public static final UnmetRule OUTDATED =
                new UnmetRule(Kind.OUTDATED, "the branch must be up to date with the base branch");

        public static final UnmetRule CONFLICT =
                new UnmetRule(Kind.MERGE_REFUSED, "the pull request conflicts with the base branch");

        public static final UnmetRule CHECKING =
                new UnmetRule(Kind.UNKNOWN, "the forge is still checking whether the pull request can be merged");
        public static final UnmetRule OTHER_HEAD = new UnmetRule(Kind.UNKNOWN, "the pull request has a newer commit");

        public UnmetRule(Kind kind, String text) {
            this(kind, text, Optional.empty());
        }

        /**
         * A person who requests changes.
         *
         * @param blocksMerge whether the forge shows that it refuses the merge for that request
         */
        public record Reviewer(long account, boolean blocksMerge) {}

        /** Whether this is a request for changes that the forge itself does not enforce. */
        public boolean isAdvisory() {
            return reviewer.filter(it -> !it.blocksMerge()).isPresent();
        }

        /** Whether the forge will know more in a moment. */
        public boolean isTransient() {
            return equals(CHECKING) || equals(OTHER_HEAD);
        }

        /** The causes. */
        public enum Kind {
            CHECK_FAILED,
            CHECK_PENDING,
            CHECK_MISSING,
            /** Too few approving reviews, or none by a code owner. */
            REVIEWS,
            /** By anyone with write access, even without branch protection. */
            CHANGES_REQUESTED,
            DRAFT,
            /** The branch must be up to date, and is once the base branch is merged into it. */
            OUTDATED,
            /** A conflict, an unresolved thread or another obstacle that the author can remove. */
            MERGE_REFUSED,
            /** The merge is refused until an administrator changes a setting of the forge or of the operator's account. */
            SETTINGS,
            /** The token may not read a rule, or the forge is still computing it. */
            UNKNOWN
        }
    }

    /** The outcome of {@link #merge}. */
    sealed interface MergeResult {
        MergeResult NO_REBASE = new Refused(
                "the repository allows only a rebase, which would conflict or give other files than the applied ones; squash the branch");

        /** Merged, now or earlier, and possibly by someone else. */
        record Merged(String commit) implements MergeResult {}

        /** The pull request has another head. */
        record HeadMoved() implements MergeResult {}

        /** The forge is still checking. Try again shortly. */
        record NotYet(String why) implements MergeResult {}

        /** @param why the forge's whole reason */
        record Refused(String why) implements MergeResult {}
    }

    /** A text that somebody wrote on a pull request. A line comment has a path, and a line unless it is on a whole file. */
    record Remark(
            long author, Remark.Kind kind, Optional<String> path, Optional<Integer> line, String text, Instant time) {
        /** The verdict of a review's own text. All other texts are comments. */
        public enum Kind {
            APPROVAL,
            REQUEST_CHANGES,
            COMMENT
        }
    }

    /** A comment on a pull request. */
    record Comment(long id, String text) {}

    /**
     * Another account's comment.
     *
     * @param edited true unless the forge shows that it was never edited; an edited text may be by someone other than the author
     */
    record UserComment(long id, long author, String text, Instant created, boolean edited) {}

    /**
     * A label of Holdpoint's.
     *
     * @param name starts with {@link #LABEL_PREFIX}
     * @param color six hexadecimal digits
     */
    record Label(String name, String color, String description) {}

    /**
     * Holdpoint's status on a commit.
     *
     * @param link the page that the status leads to
     * @param annotations shown only by forges that can attach notes to a status
     */
    record CommitStatus(State state, String description, String link, List<Annotation> annotations) {
        public CommitStatus(State state, String description, String link) {
            this(state, description, link, List.of());
        }

        /** The colour of a status. */
        public enum State {
            PENDING,
            SUCCESS,
            FAILURE
        }
    }

    /**
     * A finding on one line of a file.
     *
     * @param path from the repository's root
     * @param blocking whether the finding refuses the change
     */
    record Annotation(String path, int line, boolean blocking, String title, String message) {}

    /** @param cursor for the next call, by the forge's own clock */
    record Activity(Set<Long> changed, Instant cursor) {}
}

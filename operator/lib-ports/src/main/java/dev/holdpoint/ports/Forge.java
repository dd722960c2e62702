package dev.holdpoint.ports;

import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.ForgeReview;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    PullRequest open(String head, String base, String title, String body);

    /** Empty if the pull request was deleted. */
    Optional<PullRequest> get(long number);

    /** Every open pull request of the repository. */
    List<PullRequest> listOpen();

    /** The ref of this repository that follows a pull request's head, also when its branch is in a fork. */
    String headRef(long number);

    /**
     * The ids of the accounts other than ours that pushed to a pull request's branch, also before it was opened as far as the forge
     * tells. In case of doubt an account is included. A push may take some seconds to show.
     */
    Set<Long> pushers(PullRequest pullRequest);

    /** Whether the forge has finished its background work on the push that made this commit the head. May block for a few seconds. */
    default boolean hasProcessed(PullRequest pullRequest, String head) {
        return pullRequest.headCommit().equals(head);
    }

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

    void setStatus(String commit, CommitStatus status);

    /** Requests reviews from those of the accounts that can review the repository. */
    void requestReviews(long number, List<Long> accounts);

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
            boolean draft) {}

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

package dev.holdpoint.e2e.forge;

import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.ports.forge.Forge;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One new, empty repository on a forge, with the default branch {@code main}. Only {@link #forge} uses Holdpoint's adapter; the other
 * methods act and read as people do, ignore injected faults, and return when the forge has processed the action.
 *
 * <p>Accounts are named by their first login. {@link #WRITERS} and {@link #BOT} can push; {@code mallory} can read, comment, review
 * and fork.
 */
interface HostedRepository extends AutoCloseable {
    List<String> WRITERS = List.of("operator", "attestor", "ada", "ben", "carl", "dora");

    /** An account that the forge marks as a bot, if it has {@link Feature#MARKS_BOTS}. */
    String BOT = "bot";

    /** The wait that a 429 from {@link #failWith} asks for. */
    Duration RETRY_AFTER = Duration.ofMinutes(2);

    /** Creates a repository for one test. */
    interface Factory {
        /** @param folder empty, and deleted after the test */
        HostedRepository create(Path folder) throws IOException;
    }

    /** Behaviour that only some forges have. */
    enum Feature {
        /** A reviewer can name an older commit of the pull request. */
        REVIEWS_NAME_COMMITS,
        /** The API tells a bot from a person. */
        MARKS_BOTS
    }

    /** The buttons of a review. */
    enum ReviewAction {
        APPROVE,
        REQUEST_CHANGES,
        COMMENT
    }

    /** Requests that create an object, and so must not take effect twice. */
    enum Creation {
        PULL_REQUEST,
        COMMENT
    }

    /**
     * A pull request as its web page shows it.
     *
     * @param reviewers the ids of the accounts whose review is requested
     */
    record PullRequestPage(
            String url,
            PullRequestState state,
            boolean draft,
            long author,
            String body,
            String headCommit,
            Optional<String> mergeCommit,
            Set<String> labels,
            Set<Long> reviewers) {}

    /**
     * The rules of {@code main}. The status {@code holdpoint} is always required too. GitLab has no named checks: its CI starts the
     * required ones for each head, and the pipeline must succeed. GitLab Free requires no reviews.
     *
     * @param squashOnly on GitLab, a merge commit follows the squashed one
     * @param operatorMayPush nobody else may
     */
    record Protection(
            List<String> requiredChecks,
            int requiredReviews,
            boolean dismissStale,
            boolean squashOnly,
            boolean operatorMayPush) {}

    ForgeType type();

    Set<Feature> features();

    /** The forge as a roster names it. */
    String host();

    /** The bare repository on the server's disk. */
    Path folder();

    /** The HTTPS URL for Git, without credentials. */
    String gitUrl();

    /** The certificate authority of Git and the API. */
    Path caFile();

    long id(String account);

    /** The account's token, for Git and the API. */
    String token(String account);

    /** Holdpoint's adapter. Its clock moves by {@link #advance}. */
    Forge forge(Supplier<String> token);

    default Forge forge(String account) {
        return forge(() -> token(account));
    }

    default GitRemote remote(String account) {
        return new GitRemote(
                gitUrl(),
                Optional.of(TextFile.readIfThere(caFile()).orElseThrow()),
                Optional.empty(),
                Optional.of(new GitRemote.Credential(account, token(account))),
                GitRemote.Limits.USUAL);
    }

    /** A Git URL of this forge with the account's credentials in it. */
    default String withLogin(String url, String account) {
        return "https://" + account + ":" + token(account) + "@" + url.substring("https://".length());
    }

    /** The arguments with which the account's {@code git clone} reaches the repository. */
    default List<String> cloning(String account) {
        return List.of("-c", "http.sslCAInfo=" + caFile(), withLogin(gitUrl(), account));
    }

    /** Opens a pull request from a branch into {@code main} and returns its number. */
    long open(String account, String branch, String title, String body);

    /** The same as a draft. */
    long openDraft(String account, String branch, String title);

    /** Forks the repository, which must have a commit, and returns the fork's Git URL without credentials. */
    String fork(String account);

    /** Opens a pull request from a branch of the account's fork. */
    long openFromFork(String account, String branch, String title);

    /** Reviews the pull request at its current head. */
    void review(String account, long number, ReviewAction action);

    /** Needs {@link Feature#REVIEWS_NAME_COMMITS}. */
    void review(String account, long number, ReviewAction action, String commit);

    /** Approves with a text; where an approval has none, the text is a comment. */
    void approve(String account, long number, String text);

    /** Dismisses the account's latest approval. */
    void dismiss(String account, long number);

    /** Removes the account's request for changes as far as the forge allows: it is deleted, dismissed or left. */
    void retractRejection(String account, long number);

    /** After {@link #protect}: a request for changes blocks the merge. GitHub's rule and GitLab Premium always do that. */
    default void blockOnRequestsForChanges() {}

    /** Ends that block without an approval, with the button that the forge has for it. */
    default void dismissRejection(String account, long number) {
        retractRejection(account, number);
    }

    /** Adds a comment and returns its id. */
    long comment(String account, long number, String text);

    /** Edits a comment at least a second after it was written. {@code ben} can edit other people's. */
    void editComment(String account, long number, long comment, String text);

    void closePullRequest(String account, long number);

    /** Presses the merge button, which makes a merge commit. */
    void merge(String account, long number);

    /** Replaces the rules of {@code main}. */
    void protect(Protection rules);

    /** After {@link #protect}: a branch must contain {@code main} to be merged. GitLab has that as its semi-linear merge method. */
    void requireUpToDate();

    /** After {@link #protect}: commits need a verified signature. GitLab instead refuses every push of an unsigned commit. */
    void requireSignedCommits();

    /**
     * From now on the forge verifies this key's commits if their committer is {@code ACCOUNT@shop.example}.
     *
     * @param sshPublicKey one of the shop's keys, because Gitea asks for a signature by it
     */
    void addSigningKey(String account, String sshPublicKey);

    /** Reports a check's state, as CI does. */
    void check(String commit, String name, Forge.CommitStatus.State state);

    /** Merges {@code main} into the pull request's branch, as the button "Update branch" does. */
    void updateBranch(String account, long number);

    /** Waits for a forge that records pushes in the background. */
    default void awaitRecorded(long number, String head) {}

    /** Waits for a forge that notices a push to {@code main} in the background. */
    default void awaitOutdated(long number) {}

    void setDraft(long number, boolean draft);

    /** Requests changes with a text and one line comment. On GitLab the text is a comment. */
    void requestChanges(String account, long number, String text, String path, int line, String lineComment);

    /** Changes the account's login. Its id, its token and its name in this interface stay. */
    void rename(String account, String login);

    PullRequestPage page(long number);

    /** The numbers of all pull requests, open or not. */
    List<Long> pullRequests();

    /** The text of everyone's comments, oldest first, without reviews and the forge's own notes. */
    List<String> comments(long number);

    /** Holdpoint's current status on a commit. */
    Optional<Forge.CommitStatus.State> status(String commit);

    /** Answers all of the adapter's requests with this HTTP status; 0 ends that. A 429 asks to wait for {@link #RETRY_AFTER}. */
    void failWith(int status);

    /** The adapter's next request of this kind is carried out, but answered with 504. */
    void loseAnswerOf(Creation creation);

    /** From now on a page of a list has at most this many rows, whatever the adapter asks for. */
    void limitPageSize(int rows);

    /** All API requests that adapters have sent, as {@code METHOD URI}. */
    List<String> requests();

    /** Moves the adapters' clock, and a fake forge's own. */
    void advance(Duration time);

    @Override
    void close();
}

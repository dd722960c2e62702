package dev.holdpoint.core.change;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds and parses the names of Holdpoint's refs. They are a released format: signed tags and the ledger contain them.
 *
 * <p>A short name lacks {@code refs/heads/} or {@code refs/tags/}. No namespace and no change's name has an underscore, so the parts
 * that begin with one collide with no change.
 */
public final class RefNames {
    public static final String HEADS = "refs/heads/";
    public static final String TAGS = "refs/tags/";

    /** The short names of the operator's branches and of the approvers' tags begin with this. */
    public static final String OWN = "holdpoint/";

    public static final String OWN_BRANCHES = HEADS + OWN;
    public static final String OWN_TAGS = TAGS + OWN;

    /** Commits that may not be on a branch yet. No forge starts CI for these refs. */
    public static final String HELD = "refs/" + OWN;

    /** Branches that agents may push. */
    public static final String AGENTS = HEADS + "agents/";

    /** Branches with commits of shared modules. */
    public static final String MODULES = HEADS + "modules/";

    /** The branch on which the operator stores the modules that it downloaded. */
    public static final String MODULE_DOWNLOADS = MODULES + "holdpoint.downloads";

    /** The short name of {@link #LEDGER}. */
    public static final String LEDGER_BRANCH = "holdpoint-ledger";

    public static final String LEDGER = HEADS + LEDGER_BRANCH;

    /** A branch without files whose history keeps the applied commits that the forge has squashed or rebased. */
    public static final String APPLIED = OWN_BRANCHES + "_applied";

    /** The branches of the pull requests that Holdpoint opens, as short names. */
    public static final String PULL_REQUEST_BRANCHES = OWN + "_pr/";

    /** The branches on which the CLI drafts edits of settings, as short names. */
    public static final String SETTINGS_BRANCHES = "holdpoint-settings/";

    /** A ref below this asks the operator to open the pull request of the settings branch with the same name. */
    public static final String SETTINGS_REQUESTS = HELD + "_settings/";

    /** The tags that pause and resume. */
    public static final String PAUSE_TAGS = OWN_TAGS + "_pause/";

    /** The tags that withdraw a rejection outside a round. */
    public static final String WITHDRAWAL_TAGS = OWN_TAGS + "_withdraw/";

    private static final int UID_IN_NAME = 8;
    private static final int COMMIT_IN_NAME = 12;
    private static final int PERSON_PART = 6;

    private static final String CHANGE = "([a-z0-9-]+)/([a-z0-9.-]+)";
    private static final Pattern OPERATOR_REF =
            Pattern.compile("refs/(?:heads/)?holdpoint/(?:_pr/|_allowed/)?" + CHANGE + "(?:_[0-9a-f]+|_applied)?");
    private static final Pattern VOTE_OR_STOP = Pattern.compile(OWN_TAGS + CHANGE + "/(?:r[1-9][0-9]*|stop)/.+");
    private static final Pattern BRANCH = Pattern.compile(OWN + "(?:_pr/)?([^/_]+)/([^/_]+)(?:_.*)?");
    private static final Pattern ANY_REF =
            Pattern.compile("refs/(?:heads/|tags/)?holdpoint/(?!_baselines/)(?:_pr/)?([^/]+)/([^/_]+).*");

    private RefNames() {}

    /** The short name of {@link #branchRef}. */
    public static String branch(ChangeId change) {
        return OWN + change;
    }

    /** The branch with a change's commit and its review. */
    public static String branchRef(ChangeId change) {
        return HEADS + branch(change);
    }

    /** The short name of the branch of a change's pull request. */
    public static String pullRequestBranch(ChangeId change) {
        return PULL_REQUEST_BRANCHES + change;
    }

    /** The same while an earlier change with this name still has its branch. */
    public static String pullRequestBranch(ChangeId change, String uid) {
        return pullRequestBranch(change) + "_" + uid.substring(0, UID_IN_NAME);
    }

    /** The short name of the branch of the extra pull request, which has only applied edits. */
    public static String extraBranch(ChangeId change) {
        return pullRequestBranch(change) + "_applied";
    }

    /** The ref of a change's commit that waits for permission. */
    public static String held(ChangeId change) {
        return HELD + change;
    }

    /** Keeps the commit that a comment allowed in Git, as a tag does for its own. The ref itself allows nothing. */
    public static String allowed(ChangeId change) {
        return HELD + "_allowed/" + change;
    }

    /** The ref of the commit that was last allowed and merged on an observing stack. */
    public static String baseline(String stack) {
        return HELD + "_baselines/" + stack;
    }

    /** The prefix of all tags of a change. */
    public static String tags(ChangeId change) {
        return OWN_TAGS + change + "/";
    }

    /** The prefix of a round's approvals and rejections. {@code PERSON/N} follows. */
    public static String voteTags(ChangeId change, int round) {
        return tags(change) + "r" + round + "/";
    }

    /** The prefix of the tags that allow a plan of any of the change's commits. */
    public static String allowTags(ChangeId change) {
        return tags(change) + "allow/";
    }

    /** The prefix of the tags that allow a plan of this commit. The person's name follows. */
    public static String allowTags(ChangeId change, String commit) {
        return allowTags(change) + commit.substring(0, COMMIT_IN_NAME) + "/";
    }

    /** The prefix of the tags that let a round skip staging. The person's name follows. */
    public static String skipStagingTags(ChangeId change, int round) {
        return tags(change) + "skip-staging/r" + round + "/";
    }

    /** The prefix of the tags that stop or kill a change's apply. */
    public static String stopTags(ChangeId change) {
        return tags(change) + "stop/";
    }

    /** The short name of a branch or tag. Other refs have none, and are returned as they are. */
    public static String shortName(String ref) {
        return ref.replaceFirst("^refs/(?:heads|tags)/", "");
    }

    public static boolean isOwn(String shortName) {
        return shortName.startsWith(OWN);
    }

    public static boolean isPullRequestBranch(String shortName) {
        return shortName.startsWith(PULL_REQUEST_BRANCHES);
    }

    public static boolean isSettingsBranch(String shortName) {
        return shortName.startsWith(SETTINGS_BRANCHES);
    }

    /** The short name of the branch for which a ref below {@link #SETTINGS_REQUESTS} asks. */
    public static String settingsBranchOf(String request) {
        return SETTINGS_BRANCHES + request.substring(SETTINGS_REQUESTS.length());
    }

    /** The change that a branch is named after, with any suffix. */
    public static Optional<ChangeId> changeOfBranch(String shortName) {
        return change(BRANCH, shortName);
    }

    /** The change for which the operator writes exactly this ref. Strict, because such a ref may be deleted. */
    public static Optional<ChangeId> changeOfOperatorRef(String ref) {
        return change(OPERATOR_REF, ref);
    }

    /** The change that this tag approves, rejects or stops. */
    public static Optional<ChangeId> changeOfVoteOrStop(String ref) {
        return change(VOTE_OR_STOP, ref);
    }

    /** The part of a vote's tag that should be a person's name; empty if the tag has too few parts. */
    public static String personOfVote(String ref) {
        String[] parts = ref.split("/", -1);
        return parts.length > PERSON_PART ? parts[PERSON_PART] : "";
    }

    /**
     * The only change that a move of this ref can concern. Pauses, settings requests and {@link #allowed} give an id that no change has.
     *
     * @return empty if the name does not tell
     */
    public static Optional<ChangeId> changeConcernedBy(String ref) {
        return change(ANY_REF, ref);
    }

    private static Optional<ChangeId> change(Pattern form, String name) {
        return Optional.of(form.matcher(name))
                .filter(Matcher::matches)
                .map(it -> new ChangeId(it.group(1), it.group(2)));
    }
}
